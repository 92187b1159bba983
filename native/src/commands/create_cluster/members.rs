//! Finds the members of the cluster that `add`, `remove` and `replace` change, and sends them
//! commands.
//!
//! A member is any node that a running server of the folder knows. On a shared machine, a server
//! with another ID may answer on a member's port. It belongs to another user, and is never changed.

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
    command_line,
    options::ClusterArgs,
    select_instances,
    survey::{NodeReply, NodeStatus, State, survey, survey_with_foreign},
};
use crate::{
    client::{cluster_manager, connection::localhost},
    lang::t,
    processes::{
        instance::{Instance, POLL_INTERVAL},
        labels::list_ports,
        login::PASSWORD_VAR,
    },
    terminal::print_line,
};

/// Gossip takes a node timeout to spread, and a failover takes several. This is enough for the
/// Redis default of 15 s on a busy machine.
const WAIT_TIMEOUT: Duration = Duration::from_secs(90);
/// The number of slots between progress messages: a few seconds' worth.
const PROGRESS_SLOTS: usize = 500;

/// The members of a cluster at the last poll.
#[derive(Debug)]
pub(super) struct Members<'a> {
    pub args: &'a ClusterArgs,
    /// A running server of the folder. New nodes meet it and inherit its configuration.
    pub entry: Instance,
    /// Each member's own line of CLUSTER NODES, or the entry node's if the member does not answer.
    pub lines: Vec<NodeLine>,
    pub statuses: Vec<NodeStatus>,
}

impl<'a> Members<'a> {
    /// Finds the folder's cluster. If there are several, prefers the one that contains port
    /// `target`.
    pub(super) fn find(args: &'a ClusterArgs, target: Option<u16>) -> anyhow::Result<Self> {
        let instances = select_instances(args, &[])?;
        let statuses = survey(&instances);
        let is_member = |reply: &NodeReply| {
            reply.lines.len() > 1 && reply.lines.iter().any(NodeLine::has_slots)
        };
        let knows =
            |reply: &NodeReply| reply.lines.iter().any(|line| Some(line.endpoint.port) == target);
        let all = instances
            .iter()
            .zip(&statuses)
            .filter_map(|(instance, node)| Some((instance, node.reply.as_ref()?)));
        let members = all.filter(|(_, reply)| is_member(reply));
        let best =
            members.min_by_key(|(instance, reply)| (!knows(reply), Some(instance.port) == target));
        let Some((entry, _)) = best else {
            let status = command_line(args, "status");
            bail!(t!("cluster-not-running", status));
        };
        Self::from_entry(args, entry.clone())
    }

    fn from_entry(args: &'a ClusterArgs, entry: Instance) -> anyhow::Result<Self> {
        let port = entry.port;
        let reply = survey(std::slice::from_ref(&entry)).pop().and_then(|node| node.reply);
        let mut lines = reply.with_context(|| t!("cluster-node-unreachable", port))?.lines;
        lines.retain(|line| !line.is(NodeFlags::HANDSHAKE) && line.endpoint.port != 0);
        lines.sort_by_key(|line| line.endpoint.port);
        let instances: Vec<Instance> =
            lines.iter().map(|line| Instance::new(&args.dir, line.endpoint.port)).collect();
        let mut statuses = survey_with_foreign(&instances, port);
        for (line, node) in lines.iter_mut().zip(&mut statuses) {
            match node.reply.as_ref().and_then(NodeReply::myself) {
                Some(myself) if myself.id == line.id => line.clone_from(myself),
                Some(_) => (node.state, node.reply) = (State::Down, None),
                None => {}
            }
        }
        Ok(Self { args, entry, lines, statuses })
    }

    pub(super) fn refresh(&mut self) -> anyhow::Result<()> {
        *self = Self::from_entry(self.args, self.entry.clone())?;
        Ok(())
    }

    /// Polls until `condition` holds.
    pub(super) fn wait_until(
        &mut self,
        timeout_message: &str,
        condition: impl Fn(&Self) -> bool,
    ) -> anyhow::Result<()> {
        let started_at = Instant::now();
        loop {
            self.refresh()?;
            if condition(self) {
                return Ok(());
            }
            if started_at.elapsed() > WAIT_TIMEOUT {
                let status = command_line(self.args, "status");
                bail!(t!("cluster-wait-timed-out", problem = timeout_message, status));
            }
            thread::sleep(POLL_INTERVAL * 4);
        }
    }

    /// The member on this port.
    pub(super) fn at(&self, port: u16) -> anyhow::Result<NodeLine> {
        self.lines.iter().find(|line| line.endpoint.port == port).cloned().ok_or_else(|| {
            let all = list_ports(self.lines.iter().map(|line| line.endpoint.port));
            anyhow!(t!("cluster-unknown-port", port, ports = all))
        })
    }

    /// The members that answer, with their replies.
    pub(super) fn running(&self) -> impl Iterator<Item = (&NodeLine, &NodeReply)> + Clone {
        self.lines
            .iter()
            .zip(&self.statuses)
            .filter_map(|(line, node)| Some((line, node.reply.as_ref()?)))
    }

    /// The ports of the members that do not answer.
    pub(super) fn unreachable_ports(&self) -> impl Iterator<Item = u16> {
        self.statuses.iter().filter(|node| node.reply.is_none()).map(|node| node.port)
    }

    /// The masters that own slots and answer.
    pub(super) fn owners(&self) -> impl Iterator<Item = &NodeLine> + Clone {
        self.running().map(|(line, _)| line).filter(|line| line.has_slots() && !line.is_replica())
    }

    /// The ports of a master's replicas that answer.
    pub(super) fn replicas_of(&self, master: NodeId) -> Vec<u16> {
        let replicas = self.running().filter(|(line, _)| line.master == Some(master));
        replicas.map(|(line, _)| line.endpoint.port).collect()
    }

    /// The master with the fewest replicas.
    pub(super) fn master_with_fewest_replicas(&self) -> anyhow::Result<NodeLine> {
        let master = self.owners().min_by_key(|line| self.replicas_of(line.id).len());
        master.cloned().with_context(|| t!("cluster-no-master-answers"))
    }

    /// Fails unless all members answer, which resharding requires.
    pub(super) fn require_all_reachable(&self) -> anyhow::Result<()> {
        let Some(port) = self.unreachable_ports().next() else { return Ok(()) };
        let [restart, replace] =
            ["restart", "replace"].map(|action| command_line(self.args, action));
        bail!(t!("cluster-all-nodes-needed", port, restart, replace))
    }

    /// Sends a command to a member, and prints it so that the user can learn the manual steps.
    pub(super) fn execute(&self, port: u16, command: &[&str]) -> anyhow::Result<()> {
        let line = command.join(" ");
        print_line(&format!("{port}: {line}"));
        let reply = Instance::new(&self.args.dir, port)
            .login()
            .open()
            .and_then(|mut connection| connection.request(command));
        match reply.with_context(|| format!("{port}: {line}"))?.as_error() {
            Some(error) => bail!("{port}: {line}: {error}"),
            None => Ok(()),
        }
    }

    /// Moves `count` slots with their keys. `from` is a master's ID, or `all`.
    pub(super) fn move_slots(
        &mut self,
        count: usize,
        from: &str,
        to: &NodeLine,
    ) -> anyhow::Result<()> {
        self.wait_for_agreement()?;
        let entry = localhost(self.entry.port);
        self.run_manager(&format!(
            "reshard {entry} --cluster-from {from} --cluster-to {} --cluster-slots {count} --cluster-yes",
            to.id
        ))?;
        self.wait_for_agreement()
    }

    /// Waits until all members have the same slot map, which the cluster manager requires.
    pub(super) fn wait_for_agreement(&mut self) -> anyhow::Result<()> {
        let timeout_message = t!("cluster-slots-disagree");
        self.wait_until(&timeout_message, |members| {
            let knows = |reply: &NodeReply, line: &NodeLine| {
                let is_same = |own: &NodeLine| {
                    (own.id, &own.slots, own.master) == (line.id, &line.slots, line.master)
                };
                reply.lines.iter().any(is_same)
            };
            let all = members.running();
            all.clone()
                .all(|(_, reply)| reply.is_ok && all.clone().all(|(line, _)| knows(reply, line)))
        })
    }

    /// Runs a `redis-cli --cluster` command. Of its thousands of output lines, only errors and
    /// warnings are shown, on failure.
    pub(super) fn run_manager(&self, line: &str) -> anyhow::Result<()> {
        print_line(&format!("slotscope cli --cluster {line}"));
        let mut manager =
            Manager::new(&line.split(' ').collect::<Vec<_>>()).map_err(|reason| anyhow!(reason))?;
        let password =
            self.entry.directive("requirepass").or_else(|| std::env::var(PASSWORD_VAR).ok());
        if let Some(password) = password.filter(|password| !password.is_empty()) {
            manager = manager.signed_in(None, &password);
        }
        let open = |at: slotscope_core::endpoint::Addr| {
            Instance::new(&self.args.dir, at.port).login().open()
        };
        let (mut problems, mut moved) = (String::new(), 0_usize);
        let outcome = cluster_manager::run_with_output(
            manager,
            open,
            || None,
            |text| {
                if text.starts_with("Moving slot ") {
                    moved += 1;
                    if moved % PROGRESS_SLOTS == 0 {
                        print_line(&t!("cluster-reshard-progress", moved));
                    }
                }
                let is_problem =
                    |line: &&str| ["[ERR]", "[WARNING]"].iter().any(|mark| line.starts_with(mark));
                problems.extend(text.lines().filter(is_problem).flat_map(|line| [line, "\n"]));
            },
        );
        if outcome.is_success {
            return Ok(());
        }
        let (last, status) = (outcome.last_output.trim(), command_line(self.args, "status"));
        let output = if problems.contains(last) { problems } else { format!("{problems}{last}\n") };
        bail!(t!("cluster-manager-failed", output, status))
    }
}
