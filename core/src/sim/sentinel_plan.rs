//! Simulator support for plain servers and their sentinels: roles, display, and whether they have
//! settled.

use alloc::{format, string::String, vec::Vec};

use super::{
    FlightKind, HostIdx, Runs, World,
    conn::{Conn, ConnEndRef},
    host::Host,
    world_state::{State, Turn},
};
use crate::{
    Node,
    endpoint::Addr,
    explain::{SentinelStep, SentinelVerdict},
    node::{MasterLink, Snapshot},
    sentinel::{MasterView, SentinelView},
};

impl State {
    /// The machine that `host` replicates.
    pub(super) fn master_of(&self, host: HostIdx) -> Option<HostIdx> {
        let host = self.hosts.get(usize::from(host.0))?;
        let node = host.node.as_ref()?;
        if host.runs.is_node() {
            return self.hosts_by_id.get(&node.master()?).copied();
        }
        self.server_at(node.master_addr()?)
    }

    fn server_at(&self, addr: Addr) -> Option<HostIdx> {
        let is_there = |host: &&Host| host.port == addr.port && addr.ip == super::host::IP;
        self.hosts.iter().find(is_there).map(|host| host.idx)
    }
}

impl Turn<'_> {
    /// Maps a sentinel's pings, vote requests and votes to the matching cluster messages, for
    /// display.
    pub(super) fn sentinel_flight_kind(&self, conn: &Conn, bytes: &[u8]) -> Option<FlightKind> {
        let has = |part: &[u8]| bytes.windows(part.len()).any(|at| at == part);
        // `IS-MASTER-DOWN-BY-ADDR ip port epoch id` requests a vote unless the ID is `*`.
        if has(b"is-master-down-by-addr") {
            return (!bytes.ends_with(b"*\r\n")).then_some(FlightKind::AuthRequest);
        }
        // `[is down, leader, epoch]` counts as a vote only if the leader is the requester.
        if bytes.starts_with(b"*3\r\n:") {
            let ConnEndRef::Host(requester) = conn.ends[0].owner else { return None };
            let requester =
                self.state.hosts[usize::from(requester.0)].node.as_ref().map(Node::id)?;
            return has(requester.as_bytes()).then_some(FlightKind::AuthAck);
        }
        match bytes {
            b"*1\r\n$4\r\nPING\r\n" => Some(FlightKind::Ping),
            b"+PONG\r\n" => Some(FlightKind::Pong),
            _ => None,
        }
    }

    /// Records the demotion of a plain server, which discards its unreplicated writes.
    pub(super) fn track_role(&mut self, idx: HostIdx) {
        let host = &mut self.state.hosts[usize::from(idx.0)];
        if host.runs != Runs::Single {
            return;
        }
        let is_replica = host.node.as_ref().is_some_and(|node| node.role_letter() == 'S');
        if !core::mem::replace(&mut host.was_replica, is_replica) && is_replica {
            self.state.checks.record_demotion(idx);
        }
    }
}

impl World {
    /// The view of a machine's sentinel, or `None` if no sentinel is running there.
    #[must_use]
    pub fn sentinel(&self, host: HostIdx) -> Option<SentinelView> {
        self.node(host)?.sentinel_view()
    }

    /// Fills in the role and master ID of a plain server, which knows its master only by address.
    pub(super) fn with_roles(&self, host: HostIdx, mut view: Snapshot) -> Snapshot {
        let master = self.state().master_of(host);
        if let Some(own) = view.peers.first_mut() {
            own.is_replica = self.node(host).is_some_and(|node| node.role_letter() == 'S');
            own.master = master.and_then(|master| self.id_at(master));
        }
        view.serving.ok = true;
        view
    }

    /// Appends the remaining problems of sentinels and the servers that they monitor.
    pub(super) fn check_sentinels_settled(&self, problems: &mut Vec<String>) {
        let hosts = (0_u16..).map(HostIdx).zip(self.hosts());
        let mut masters: Vec<(HostIdx, MasterView)> = Vec::new();
        for (at, host) in hosts.filter(|(_, host)| !host.gone && !host.runs.is_node()) {
            if !host.up || host.frozen {
                problems.push(format!("machine {} does not run", at.0));
            }
            let Some(view) = self.sentinel(at) else { continue };
            if view.is_tilted {
                problems.push(format!("sentinel {} does not trust its clock", at.0));
            }
            masters.extend(view.masters.into_iter().map(|master| (at, master)));
        }
        for (at, master) in &masters {
            self.check_monitored_master(*at, master, &masters, problems);
        }
    }

    fn check_monitored_master(
        &self,
        at: HostIdx,
        master: &MasterView,
        masters: &[(HostIdx, MasterView)],
        problems: &mut Vec<String>,
    ) {
        let me = at.0;
        let all = master.replicas.iter().chain(&master.sentinels);
        for (addr, _) in all.filter(|(_, is_down)| *is_down) {
            problems.push(format!("sentinel {me} holds {} for down", addr.port));
        }
        if master.is_down || master.failover.is_some() {
            problems.push(format!("sentinel {me} is not done with {}", master.addr.port));
        }
        for (other, other_view) in
            masters.iter().filter(|(_, other_view)| other_view.name == master.name)
        {
            if (other_view.addr, other_view.config_epoch) != (master.addr, master.config_epoch) {
                problems.push(format!("sentinels {me} and {} do not agree on the master", other.0));
            }
        }
        let Some(server) = self.state().server_at(master.addr) else { return };
        if self.state().master_of(server).is_some() {
            problems.push(format!("the master of sentinel {me} is a replica"));
        }
        for (addr, _) in &master.replicas {
            let Some(replica) = self.state().server_at(*addr) else { continue };
            if self.state().master_of(replica) != Some(server) {
                problems.push(format!("{} does not follow {}", addr.port, master.addr.port));
            } else if self.snapshot(replica).is_none_or(|view| view.repl.link != MasterLink::Up) {
                problems.push(format!("{} does not replicate", addr.port));
            } else if self.dataset_digest(replica) != self.dataset_digest(server) {
                problems.push(format!("{} does not hold the data of its master", addr.port));
            }
        }
    }

    /// Formats a sentinel's view.
    pub(super) fn sentinel_lines(&self, host: HostIdx, view: &SentinelView) -> Vec<String> {
        let name = |addr: Addr| self.addr_label(addr);
        let list = |all: &[(Addr, bool)]| -> String {
            let labels = all.iter().map(|(addr, is_down)| {
                format!(" {}{}", name(*addr), if *is_down { " (down)" } else { "" })
            });
            labels.collect()
        };
        let head = format!("{host} is a sentinel: epoch={}", view.current_epoch);
        let masters = view.masters.iter().map(|master| {
            let state = match (master.is_agreed, master.is_down) {
                (true, _) => "odown",
                (false, true) => "sdown",
                (false, false) => "fine",
            };
            format!(
                "  master {} {state} epoch={} replicas:{} sentinels:{}",
                name(master.addr),
                master.config_epoch,
                list(&master.replicas),
                list(&master.sentinels)
            )
        });
        core::iter::once(head).chain(masters).collect()
    }

    /// `n7`, or the address itself if no machine has it.
    fn addr_label(&self, addr: Addr) -> String {
        let host = self.state().server_at(addr);
        host.map_or_else(|| format!("{addr}"), |host| format!("{host}"))
    }

    /// Formats a sentinel's decision.
    pub(super) fn format_sentinel(&self, verdict: &SentinelVerdict) -> String {
        let SentinelVerdict { step, about, leader, epoch, have, needed } = *verdict;
        let mark = step.id();
        let about = self.addr_label(about);
        let leader = leader.map_or_else(|| "?".into(), |leader| self.node_label(leader));
        match step {
            SentinelStep::Sdown => {
                format!("holds {about} for down because {mark} silent={have} limit={needed}")
            }
            SentinelStep::SdownOver => format!("trusts {about} again because {mark}"),
            SentinelStep::Odown => {
                format!("finds others who miss {about} because {mark} agree={have} quorum={needed}")
            }
            SentinelStep::OdownOver => {
                format!("is alone about {about} because {mark} agree={have} quorum={needed}")
            }
            SentinelStep::Stands => {
                format!("asks for votes to replace {about} because {mark} epoch={epoch}")
            }
            SentinelStep::Vote => format!("votes for {leader} because {mark} epoch={epoch}"),
            SentinelStep::VoteHeard => {
                format!("hears of a vote for {leader} because {mark} epoch={epoch}")
            }
            SentinelStep::Leads => {
                format!(
                    "replaces {about} because {mark} epoch={epoch} votes={have} needed={needed}"
                )
            }
            SentinelStep::GivesUp => {
                format!("gives up replacing {about} because {mark} votes={have} needed={needed}")
            }
            SentinelStep::Picks => {
                format!("picks {about} because {mark} priority={have} next={needed}")
            }
            SentinelStep::Promoted => {
                format!("sees that {about} is a master because {mark} epoch={epoch}")
            }
            SentinelStep::Switched => format!("sends clients to {about} because {mark}"),
            SentinelStep::Corrects => format!("puts {about} right because {mark}"),
        }
    }
}
