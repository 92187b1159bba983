//! Classifies, formats and applies an [`Action`].

use core::fmt;

use alloc::{string::String, vec::Vec};

use super::{
    Action, AppPlan, ClientPlan, HostIdx, NodePlan, Runs, check,
    conn::ConnEndRef,
    host::{Host, IP},
    world_state::Turn,
};
use crate::{client::Value, endpoint::Addr};

/// The most machines in a world, limited by what the page can draw.
const MACHINES_MAX: usize = 128;

/// What an action does to the health of a process, a link, a disk or a clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultEffect {
    /// The action injects a fault.
    Breaks,
    /// The action repairs a fault.
    Mends,
    /// An operator's or an application's work.
    Neither,
}

impl Action {
    /// The machines that this action refers to.
    #[must_use]
    pub fn hosts(&self) -> Vec<HostIdx> {
        match self {
            Self::Kill(host)
            | Self::Restart(host)
            | Self::Freeze(host)
            | Self::Thaw(host)
            | Self::DiskFull(host, _)
            | Self::ClockStep(host, _)
            | Self::Command(host, _)
            | Self::Move(_, host)
            | Self::Remove(host)
            | Self::Leave(host, _, _) => alloc::vec![*host],
            Self::Cut(from, to)
            | Self::Join(from, to)
            | Self::Latency(from, to, _)
            | Self::Loss(from, to, _) => alloc::vec![*from, *to],
            Self::PlainApp(_, known_hosts) => known_hosts.clone(),
            Self::AppWith(_, options) => options.beside.into_iter().collect(),
            Self::Partition(groups) => groups.iter().flatten().copied().collect(),
            Self::Heal
            | Self::Fix
            | Self::Add(_)
            | Self::App(_)
            | Self::AppEnds(_)
            | Self::Manage(_)
            | Self::Type(_)
            | Self::Interrupt => Vec::new(),
        }
    }

    /// Whether this action injects a fault, repairs one, or does neither.
    #[must_use]
    pub const fn fault_effect(&self) -> FaultEffect {
        match self {
            Self::Kill(_)
            | Self::Freeze(_)
            | Self::Cut(..)
            | Self::Partition(_)
            | Self::Latency(..)
            | Self::Loss(..)
            | Self::DiskFull(_, true)
            | Self::ClockStep(..)
            | Self::Remove(_)
            | Self::Leave(..) => FaultEffect::Breaks,
            Self::Restart(_)
            | Self::Thaw(_)
            | Self::Join(..)
            | Self::Heal
            | Self::DiskFull(_, false)
            | Self::Fix => FaultEffect::Mends,
            Self::Command(..)
            | Self::Move(..)
            | Self::Add(_)
            | Self::App(_)
            | Self::PlainApp(..)
            | Self::AppWith(..)
            | Self::AppEnds(_)
            | Self::Manage(_)
            | Self::Type(_)
            | Self::Interrupt => FaultEffect::Neither,
        }
    }

    /// Whether an action changes the cluster or what it runs on.
    #[must_use]
    pub fn is_mutating(&self) -> bool {
        match self {
            Self::Command(_, args) => {
                let args: Vec<&[u8]> = args.iter().map(String::as_bytes).collect();
                crate::server::command::may_change(&args)
            }
            Self::Manage(args) => {
                !matches!(args.first().map(String::as_str), Some("check" | "info" | "help"))
            }
            Self::Type(_) | Self::Interrupt => false,
            Self::Kill(_)
            | Self::Restart(_)
            | Self::Freeze(_)
            | Self::Thaw(_)
            | Self::Cut(..)
            | Self::Join(..)
            | Self::Partition(_)
            | Self::Heal
            | Self::Latency(..)
            | Self::DiskFull(..)
            | Self::ClockStep(..)
            | Self::Move(..)
            | Self::Fix
            | Self::Leave(..)
            | Self::Add(_)
            | Self::Remove(_)
            | Self::Loss(..)
            | Self::App(_)
            | Self::AppEnds(_)
            | Self::AppWith(..)
            | Self::PlainApp(..) => true,
        }
    }
}

impl fmt::Display for HostIdx {
    /// `n3`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "n{}", self.0)
    }
}

impl fmt::Display for Action {
    /// As scenario files write it: `kill n1`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Kill(host) => write!(f, "kill {host}"),
            Self::Restart(host) => write!(f, "restart {host}"),
            Self::Freeze(host) => write!(f, "freeze {host}"),
            Self::Thaw(host) => write!(f, "thaw {host}"),
            Self::Cut(from, to) => write!(f, "cut {from} {to}"),
            Self::Join(from, to) => write!(f, "join {from} {to}"),
            Self::Partition(groups) => {
                f.write_str("partition")?;
                groups.iter().try_for_each(|hosts| {
                    f.write_str(" ")?;
                    write_hosts(f, hosts)
                })
            }
            Self::Heal => f.write_str("heal"),
            Self::Latency(a, b, us) => write!(f, "latency {a} {b} {us}"),
            Self::DiskFull(host, true) => write!(f, "disk-full {host}"),
            Self::DiskFull(host, false) => write!(f, "disk-free {host}"),
            Self::ClockStep(host, ms) => write!(f, "clock {host} {ms}"),
            Self::Move(slot, host) => write!(f, "move {slot} {host}"),
            Self::Fix => f.write_str("fix"),
            Self::Leave(host, ms, follows) => {
                write!(f, "leave {host} {ms} {}", if *follows { "replica" } else { "master" })
            }
            Self::Command(host, args) => {
                write!(f, "tell {host}")?;
                args.iter().try_for_each(|arg| write!(f, " {arg}"))
            }
            Self::Add(port) => write!(f, "add {port}"),
            Self::Remove(host) => write!(f, "remove {host}"),
            Self::Loss(a, b, permille) => write!(f, "loss {a} {b} {permille}"),
            Self::App(app) => write_app(f, app),
            Self::AppEnds(app) => write!(f, "app-ends {app}"),
            Self::Manage(args) => {
                f.write_str("manage")?;
                args.iter().try_for_each(|arg| write!(f, " {arg}"))
            }
            Self::Type(line) => write!(f, "type {line}"),
            Self::Interrupt => f.write_str("interrupt"),
            Self::PlainApp(app, known_hosts) => {
                write_app(f, app)?;
                f.write_str(" knows=")?;
                write_hosts(f, known_hosts)
            }
            Self::AppWith(app, options) => {
                write_app(f, app)?;
                f.write_str(if options.pairs { " pairs=yes" } else { "" })?;
                f.write_str(if options.trusts { " trusts=yes" } else { "" })?;
                options.beside.iter().try_for_each(|host| write!(f, " beside={host}"))?;
                options.shares.iter().try_for_each(|other| write!(f, " shares={other}"))
            }
        }
    }
}

/// `app every=100000 keys=100 wait=0 tag=b`
fn write_app(f: &mut fmt::Formatter<'_>, app: &AppPlan) -> fmt::Result {
    let ClientPlan { every_us, keys, .. } = app.client;
    write!(f, "app every={every_us} keys={keys} wait={}", app.wait)?;
    app.tag.iter().try_for_each(|tag| write!(f, " tag={tag}"))
}

/// `n0,n3`
fn write_hosts(f: &mut fmt::Formatter<'_>, hosts: &[HostIdx]) -> fmt::Result {
    hosts
        .iter()
        .enumerate()
        .try_for_each(|(n, host)| write!(f, "{}{host}", if n == 0 { "" } else { "," }))
}

impl Turn<'_> {
    /// Expands `@n2` and `@master` to node IDs. Other arguments are returned unchanged.
    pub(super) fn expand_placeholder(&self, idx: HostIdx, arg: String) -> String {
        let Some(name) = arg.strip_prefix('@') else { return arg };
        // The ID of a dead node is on its disk.
        let id_on_disk = |host: &Host| check::own_id(host.disk.image.as_deref()?)?.parse().ok();
        let node =
            |host: &Host| host.node.as_ref().map(crate::Node::id).or_else(|| id_on_disk(host));
        let id = if name == "master" {
            let host = &self.state.hosts[usize::from(idx.0)];
            let view = host.node.as_ref().map(|node| node.snapshot(host.clock(self.state.now)));
            view.and_then(|view| {
                let replicas =
                    |id| view.peers.iter().filter(|peer| peer.master == Some(id)).count();
                let masters = view.peers.iter().filter(|peer| !peer.slots.is_empty());
                masters.map(|peer| peer.id).min_by_key(|id| (replicas(*id), *id))
            })
        } else {
            let n = name.strip_prefix('n').and_then(|n| n.parse::<usize>().ok());
            n.and_then(|n| node(self.state.hosts.get(n)?))
        };
        id.map_or(arg, |id| id.as_str().into())
    }

    /// Adds a machine with an empty node, unless the port is in use.
    fn add_machine(&mut self, port: u16) {
        let Some(cport) = port.checked_add(10_000) else { return };
        let taken = |port| self.listener(Addr { ip: IP, port }, false) != ConnEndRef::Nowhere;
        let Ok(n) = u16::try_from(self.state.hosts.len()) else { return };
        if port == 0 || taken(port) || self.state.hosts.len() >= MACHINES_MAX {
            return;
        }
        let plan = NodePlan { port, slots: Vec::new(), master: None, runs: Runs::Stranger };
        self.state.hosts.push(Host::new(HostIdx(n), &plan, cport));
        self.boot(HostIdx(n));
    }

    /// Applies an action whose machines exist. Returns the reply if it was a command.
    pub(super) fn apply(&mut self, action: Action) -> Option<Value> {
        match action {
            Action::Kill(host) => self.kill(host),
            Action::Restart(host) => self.boot(host),
            Action::Freeze(host) => {
                let host = &mut self.state.hosts[usize::from(host.0)];
                host.frozen = host.node.is_some();
            }
            Action::Thaw(host) => self.thaw(host),
            Action::Cut(from, to) => {
                if !self.state.net.cuts.contains(&(from, to)) {
                    self.state.net.cuts.push((from, to));
                }
                self.drop_blocked_packets();
            }
            Action::Join(from, to) => {
                self.state.net.cuts.retain(|cut| *cut != (from, to));
                self.reset_broken_conns();
            }
            Action::Partition(groups) => {
                self.state.net.partition = groups;
                self.drop_blocked_packets();
                self.reset_broken_conns();
            }
            Action::Heal => {
                self.state.net.clear();
                self.reset_broken_conns();
            }
            Action::Latency(a, b, us) => self.state.net.set_latency(a, b, us),
            Action::DiskFull(host, full) => self.state.hosts[usize::from(host.0)].disk.full = full,
            Action::ClockStep(host, ms) => {
                let host = &mut self.state.hosts[usize::from(host.0)];
                host.clock_offset_ms = host.clock_offset_ms.saturating_add(ms);
            }
            Action::Command(host, args) => {
                let args: Vec<String> =
                    args.into_iter().map(|arg| self.expand_placeholder(host, arg)).collect();
                return self.run_operator_command(host, &args);
            }
            Action::Move(slot, to) => self.move_slot(slot, to),
            Action::Fix => self.fix(),
            Action::Leave(host, away_ms, follows) => self.leave(host, away_ms, follows),
            Action::Add(port) => self.add_machine(port),
            Action::Remove(host) => {
                self.kill(host);
                self.host(host).is_removed = true;
            }
            Action::Loss(a, b, permille) => self.state.net.set_loss(a, b, permille),
            Action::App(plan) => self.start_app(plan, Vec::new()),
            Action::PlainApp(plan, known_hosts) => self.start_app(plan, known_hosts),
            Action::AppWith(plan, options) => self.start_app_with(plan, options),
            Action::AppEnds(app) => {
                if let Some(app) = self.state.apps.get_mut(usize::from(app)) {
                    app.is_stopped = true;
                    app.ledger.over = true;
                }
            }
            Action::Manage(args) => self.manage(&args),
            Action::Type(line) => self.type_line(line),
            Action::Interrupt => self.interrupt(),
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        sim::{Plan, World},
        time::Instant,
    };

    /// A node to be forgotten is usually dead.
    #[test]
    fn a_dead_node_can_be_named() {
        let mut world = World::new(Plan::cluster(1, 3, 1)).unwrap();
        world.seek(Instant::from_millis(5000));
        world.act(Action::Kill(HostIdx(5)));
        world.seek(Instant::from_millis(6000));
        let args = ["CLUSTER", "FORGET", "@n5"].map(String::from);
        let reply = world.ask(HostIdx(0), args.to_vec()).unwrap();
        assert_eq!(reply.to_text(), "OK");
    }
}
