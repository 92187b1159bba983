//! Servers outside of a cluster, and the sentinels that watch them: who copies whom, what is on its way
//! between them, and whether they have come to rest.

use alloc::{format, string::String, vec::Vec};

use super::{
    FlightKind, HostIdx, Runs, World,
    conn::{Conn, ConnEndRef},
    host::Host,
    turn::{State, Turn},
};
use crate::{
    Node,
    endpoint::Addr,
    explain::{SentinelStep, SentinelVerdict},
    node::{MasterLink, Snapshot},
    sentinel::{MasterView, SentinelView},
};

impl State {
    /// The machine that another one copies.
    pub(super) fn followed(&self, host: HostIdx) -> Option<HostIdx> {
        let host = self.hosts.get(usize::from(host.0))?;
        let node = host.node.as_ref()?;
        if host.runs.is_node() {
            return self.names.get(&node.master()?).copied();
        }
        self.server_at(node.master_addr()?)
    }

    fn server_at(&self, addr: Addr) -> Option<HostIdx> {
        let is_there = |host: &&Host| host.port == addr.port && addr.ip == super::host::IP;
        self.hosts.iter().find(is_there).map(|host| host.idx)
    }
}

impl Turn<'_> {
    /// What a watcher sees of the talk of sentinels: heartbeats, and the questions and answers of their
    /// elections in the shapes that those of a cluster have.
    pub(super) fn watch_kind(&self, conn: &Conn, bytes: &[u8]) -> Option<FlightKind> {
        let has = |part: &[u8]| bytes.windows(part.len()).any(|at| at == part);
        // `IS-MASTER-DOWN-BY-ADDR ip port epoch name`; without a name it asks for an opinion only.
        if has(b"is-master-down-by-addr") {
            return (!bytes.ends_with(b"*\r\n")).then_some(FlightKind::AuthRequest);
        }
        // `[down, who got the vote, epoch]`: a vote for somebody else is none for who asked.
        if bytes.starts_with(b"*3\r\n:") {
            let ConnEndRef::Host(asker) = conn.ends[0].place else { return None };
            let asker = self.s.hosts[usize::from(asker.0)].node.as_ref().map(Node::id)?;
            return has(asker.as_bytes()).then_some(FlightKind::AuthAck);
        }
        match bytes {
            b"*1\r\n$4\r\nPING\r\n" => Some(FlightKind::Ping),
            b"+PONG\r\n" => Some(FlightKind::Pong),
            _ => None,
        }
    }

    /// A server outside of a cluster may have become a replica, which throws away what it alone had.
    pub(super) fn note_role(&mut self, idx: HostIdx) {
        let host = &mut self.s.hosts[usize::from(idx.0)];
        if host.runs != Runs::Single {
            return;
        }
        let copies = host.node.as_ref().is_some_and(|node| node.role_letter() == 'S');
        if !core::mem::replace(&mut host.copies, copies) && copies {
            self.s.checks.was_demoted(idx);
        }
    }
}

impl World {
    /// What the sentinel on a machine believes; `None` if there is none, or while it is down.
    #[must_use]
    pub fn sentinel(&self, host: HostIdx) -> Option<SentinelView> {
        self.node(host)?.sentinel_view()
    }

    /// A server outside of a cluster knows its master by address; here it gets the name, as in a cluster.
    pub(super) fn with_roles(&self, host: HostIdx, mut view: Snapshot) -> Snapshot {
        let master = self.state().followed(host);
        if let Some(own) = view.peers.first_mut() {
            own.is_replica = self.node(host).is_some_and(|node| node.role_letter() == 'S');
            own.master = master.and_then(|master| self.name_at(master));
        }
        view.serving.ok = true;
        view
    }

    /// What is still wrong around a master that sentinels watch; nothing in a world without sentinels.
    pub(super) fn unsettled_watch(&self, wrong: &mut Vec<String>) {
        let hosts = (0_u16..).map(HostIdx).zip(self.hosts());
        let mut told: Vec<(HostIdx, MasterView)> = Vec::new();
        for (at, host) in hosts.filter(|(_, host)| !host.gone && !host.runs.is_node()) {
            if !host.up || host.frozen {
                wrong.push(format!("machine {} does not run", at.0));
            }
            let Some(view) = self.sentinel(at) else { continue };
            if view.is_tilted {
                wrong.push(format!("sentinel {} does not trust its clock", at.0));
            }
            told.extend(view.masters.into_iter().map(|master| (at, master)));
        }
        for (at, master) in &told {
            self.look_at_watched(*at, master, &told, wrong);
        }
    }

    fn look_at_watched(
        &self,
        at: HostIdx,
        master: &MasterView,
        told: &[(HostIdx, MasterView)],
        wrong: &mut Vec<String>,
    ) {
        let me = at.0;
        let all = master.replicas.iter().chain(&master.sentinels);
        for (addr, _) in all.filter(|(_, is_down)| *is_down) {
            wrong.push(format!("sentinel {me} holds {} for down", addr.port));
        }
        if master.is_down || master.failover.is_some() {
            wrong.push(format!("sentinel {me} is not done with {}", master.addr.port));
        }
        for (other, theirs) in told.iter().filter(|(_, theirs)| theirs.name == master.name) {
            if (theirs.addr, theirs.config_epoch) != (master.addr, master.config_epoch) {
                wrong.push(format!("sentinels {me} and {} do not agree on the master", other.0));
            }
        }
        let Some(server) = self.state().server_at(master.addr) else { return };
        if self.state().followed(server).is_some() {
            wrong.push(format!("the master of sentinel {me} is a replica"));
        }
        for (addr, _) in &master.replicas {
            let Some(replica) = self.state().server_at(*addr) else { continue };
            if self.state().followed(replica) != Some(server) {
                wrong.push(format!("{} does not follow {}", addr.port, master.addr.port));
            } else if self.snapshot(replica).is_none_or(|view| view.repl.link != MasterLink::Up) {
                wrong.push(format!("{} does not replicate", addr.port));
            } else if self.dataset_digest(replica) != self.dataset_digest(server) {
                wrong.push(format!("{} does not hold the data of its master", addr.port));
            }
        }
    }

    /// What a sentinel believes, as lines.
    pub(super) fn sentinel_lines(&self, of: HostIdx, view: &SentinelView) -> Vec<String> {
        let name = |addr: Addr| self.label(addr);
        let seen = |all: &[(Addr, bool)]| -> String {
            let words = all.iter().map(|(addr, is_down)| {
                format!(" {}{}", name(*addr), if *is_down { " (down)" } else { "" })
            });
            words.collect()
        };
        let head = format!("{of} is a sentinel: epoch={}", view.current_epoch);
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
                seen(&master.replicas),
                seen(&master.sentinels)
            )
        });
        core::iter::once(head).chain(masters).collect()
    }

    /// `n7`, or the address where no machine is.
    fn label(&self, addr: Addr) -> String {
        let host = self.state().server_at(addr);
        host.map_or_else(|| format!("{addr}"), |host| format!("{host}"))
    }

    /// The words for a decision of a sentinel.
    pub(super) fn on_sentinel(&self, verdict: &SentinelVerdict) -> String {
        let SentinelVerdict { step, about, leader, epoch, have, needed } = *verdict;
        let mark = step.id();
        let about = self.label(about);
        let leader = leader.map_or_else(|| "?".into(), |leader| self.who(leader));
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
