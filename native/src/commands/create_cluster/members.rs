//! Who belongs to the cluster that `add`, `remove` and `replace` change, and how are they told?
//!
//! A member is whoever a running server of the folder knows. A server that answers at a member's port under
//! another ID is somebody else's, on a machine that students share, and is never told anything.

use std::{
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context as _, anyhow, bail};
use slotscope_core::{
    client::manager::Manager,
    cluster::{bus::NodeFlags, nodes_conf::syntax::NodeLine},
    id::NodeId,
};

use super::{
    chosen, next,
    options::ClusterArgs,
    survey::{NodeReply, NodeStatus, State, look_around, survey},
};
use crate::{
    client::{cluster_manager, connection::here},
    lang::t,
    processes::{
        instance::{Instance, LOOK_AGAIN},
        labels::listed,
        login::PASSWORD,
    },
    terminal::say,
};

/// News needs a node timeout to get round, and a failover a few: this is enough for the 15 s that Redis has by
/// itself, on a busy machine.
const PATIENCE: Duration = Duration::from_secs(90);
/// Slots between two signs of life: a few seconds.
const TOLD_EVERY: usize = 500;

/// One look at a cluster.
#[derive(Debug)]
pub(super) struct Members<'a> {
    pub args: &'a ClusterArgs,
    /// A server of the folder that runs: newcomers are introduced to it, and configured like it.
    pub entry: Instance,
    /// All members: each as it describes itself, or as the entry does if it is silent.
    pub lines: Vec<NodeLine>,
    pub seen: Vec<NodeStatus>,
}

impl<'a> Members<'a> {
    /// The cluster of the folder; where there are several, that of the server on port `about`.
    pub(super) fn find(args: &'a ClusterArgs, about: Option<u16>) -> anyhow::Result<Self> {
        let places = chosen(args, &[])?;
        let seen = survey(&places);
        let is_member =
            |said: &NodeReply| said.lines.len() > 1 && said.lines.iter().any(NodeLine::has_slots);
        let knows =
            |said: &NodeReply| said.lines.iter().any(|line| Some(line.endpoint.port) == about);
        let all =
            places.iter().zip(&seen).filter_map(|(place, seen)| Some((place, seen.said.as_ref()?)));
        let members = all.filter(|(_, said)| is_member(said));
        let best = members.min_by_key(|(place, said)| (!knows(said), Some(place.port) == about));
        let Some((entry, _)) = best else {
            let status = next(args, "status");
            bail!(t!("cluster-not-running", status));
        };
        Self::of(args, entry.clone())
    }

    fn of(args: &'a ClusterArgs, entry: Instance) -> anyhow::Result<Self> {
        let port = entry.port;
        let said = survey(std::slice::from_ref(&entry)).pop().and_then(|seen| seen.said);
        let mut lines = said.with_context(|| t!("cluster-node-unreachable", port))?.lines;
        lines.retain(|line| !line.is(NodeFlags::HANDSHAKE) && line.endpoint.port != 0);
        lines.sort_by_key(|line| line.endpoint.port);
        let places: Vec<Instance> =
            lines.iter().map(|line| Instance::new(&args.dir, line.endpoint.port)).collect();
        let mut seen = look_around(&places, port);
        for (line, seen) in lines.iter_mut().zip(&mut seen) {
            match seen.said.as_ref().and_then(NodeReply::itself) {
                Some(itself) if itself.id == line.id => line.clone_from(itself),
                Some(_) => (seen.state, seen.said) = (State::Down, None),
                None => {}
            }
        }
        Ok(Self { args, entry, lines, seen })
    }

    pub(super) fn look_again(&mut self) -> anyhow::Result<()> {
        *self = Self::of(self.args, self.entry.clone())?;
        Ok(())
    }

    /// Looks again until `is_so`; `what` says what for, should it not come.
    pub(super) fn until(
        &mut self,
        what: &str,
        is_so: impl Fn(&Self) -> bool,
    ) -> anyhow::Result<()> {
        let begun = Instant::now();
        loop {
            self.look_again()?;
            if is_so(self) {
                return Ok(());
            }
            if begun.elapsed() > PATIENCE {
                let status = next(self.args, "status");
                bail!(t!("cluster-wait-timed-out", problem = what, status));
            }
            thread::sleep(LOOK_AGAIN * 4);
        }
    }

    /// The member on this port.
    pub(super) fn at(&self, port: u16) -> anyhow::Result<NodeLine> {
        self.lines.iter().find(|line| line.endpoint.port == port).cloned().ok_or_else(|| {
            let all = listed(self.lines.iter().map(|line| line.endpoint.port));
            anyhow!(t!("cluster-unknown-port", port, ports = all))
        })
    }

    /// Those who answer, with what they say.
    pub(super) fn running(&self) -> impl Iterator<Item = (&NodeLine, &NodeReply)> + Clone {
        self.lines
            .iter()
            .zip(&self.seen)
            .filter_map(|(line, seen)| Some((line, seen.said.as_ref()?)))
    }

    /// The ports of those who do not.
    pub(super) fn silent(&self) -> impl Iterator<Item = u16> {
        self.seen.iter().filter(|seen| seen.said.is_none()).map(|seen| seen.port)
    }

    /// Masters with slots that answer.
    pub(super) fn owners(&self) -> impl Iterator<Item = &NodeLine> + Clone {
        self.running().map(|(line, _)| line).filter(|line| line.has_slots() && !line.is_replica())
    }

    /// The ports of its replicas that answer.
    pub(super) fn replicas_of(&self, master: NodeId) -> Vec<u16> {
        let replicas = self.running().filter(|(line, _)| line.master == Some(master));
        replicas.map(|(line, _)| line.endpoint.port).collect()
    }

    /// The master with the fewest replicas.
    pub(super) fn neediest(&self) -> anyhow::Result<NodeLine> {
        let master = self.owners().min_by_key(|line| self.replicas_of(line.id).len());
        master.cloned().with_context(|| t!("cluster-no-master-answers"))
    }

    /// Slots move only while everybody can hear of it.
    pub(super) fn need_all(&self) -> anyhow::Result<()> {
        let Some(port) = self.silent().next() else { return Ok(()) };
        let [restart, replace] = ["restart", "replace"].map(|action| next(self.args, action));
        bail!(t!("cluster-all-nodes-needed", port, restart, replace))
    }

    /// Sends one of them a command, and shows it: that is what a person would have typed.
    pub(super) fn order(&self, port: u16, words: &[&str]) -> anyhow::Result<()> {
        let line = words.join(" ");
        say(&format!("{port}: {line}"));
        let reply =
            Instance::new(&self.args.dir, port).door().open().and_then(|mut one| one.ask(words));
        match reply.with_context(|| format!("{port}: {line}"))?.as_error() {
            Some(error) => bail!("{port}: {line}: {error}"),
            None => Ok(()),
        }
    }

    /// Moves so many slots with their keys; `from` is a master's ID, or `all`.
    pub(super) fn move_slots(
        &mut self,
        count: usize,
        from: &str,
        to: &NodeLine,
    ) -> anyhow::Result<()> {
        self.agree()?;
        let entry = here(self.entry.port);
        self.manage(&format!(
            "reshard {entry} --cluster-from {from} --cluster-to {} --cluster-slots {count} --cluster-yes",
            to.id
        ))?;
        self.agree()
    }

    /// The cluster manager refuses to begin before all have the same table.
    pub(super) fn agree(&mut self) -> anyhow::Result<()> {
        let what = t!("cluster-slots-disagree");
        self.until(&what, |members| {
            let knows = |said: &NodeReply, line: &NodeLine| {
                let is_same = |own: &NodeLine| {
                    (own.id, &own.slots, own.master) == (line.id, &line.slots, line.master)
                };
                said.lines.iter().any(is_same)
            };
            let all = members.running();
            all.clone()
                .all(|(_, said)| said.is_ok && all.clone().all(|(line, _)| knows(said, line)))
        })
    }

    /// Runs a line of `redis-cli --cluster`. Of its thousands of lines only those of a failure are shown.
    pub(super) fn manage(&self, line: &str) -> anyhow::Result<()> {
        say(&format!("slotscope cli --cluster {line}"));
        let mut manager =
            Manager::new(&line.split(' ').collect::<Vec<_>>()).map_err(|why| anyhow!(why))?;
        let password = self.entry.directive("requirepass").or_else(|| std::env::var(PASSWORD).ok());
        if let Some(password) = password.filter(|password| !password.is_empty()) {
            manager = manager.signed_in(None, &password);
        }
        let open = |at: slotscope_core::endpoint::Addr| {
            Instance::new(&self.args.dir, at.port).door().open()
        };
        let (mut troubles, mut moved) = (String::new(), 0_usize);
        let ended = cluster_manager::run_telling(
            manager,
            open,
            || None,
            |text| {
                if text.starts_with("Moving slot ") {
                    moved += 1;
                    if moved % TOLD_EVERY == 0 {
                        say(&t!("cluster-reshard-progress", moved));
                    }
                }
                let is_trouble =
                    |line: &&str| ["[ERR]", "[WARNING]"].iter().any(|mark| line.starts_with(mark));
                troubles.extend(text.lines().filter(is_trouble).flat_map(|line| [line, "\n"]));
            },
        );
        if ended.good {
            return Ok(());
        }
        let (last, status) = (ended.last_words.trim(), next(self.args, "status"));
        let told = if troubles.contains(last) { troubles } else { format!("{troubles}{last}\n") };
        bail!(t!("cluster-manager-failed", output = told, status))
    }
}
