//! The steps of the operations that change the members of a cluster.

use slotscope_core::sim::{Action, HostIdx};

use super::{Goal, Problem, Step};
use crate::{
    model::{Run, quick_actions::address},
    scene::{Role, Segment},
};

impl Run {
    /// The number of slots that a server owns.
    #[must_use]
    pub fn slot_count(&self, host: HostIdx) -> u32 {
        self.scene.ruler.iter().filter(|it| it.owner == Some(host)).map(Segment::len).sum()
    }

    /// The port after the highest one in use.
    pub(in crate::model) fn next_port(&self) -> u16 {
        let ports = self.picture.present_hosts().map(|host| self.picture.port(host));
        ports.max().map_or(7000, |port| port.saturating_add(1))
    }

    /// The address at which the manager enters the cluster: a running master, if there is one.
    pub(in crate::model) fn entry_address(&self) -> String {
        let best = self.scene.nodes.iter().min_by_key(|node| (!node.up, node.role != Role::Voter));
        address(best.map_or(7000, |node| node.port))
    }

    /// Adds a running server to the cluster, with these options of `add-node`.
    pub(in crate::model) fn join_steps(&self, port: u16, options: &str) -> Vec<Step> {
        let line = format!("add-node {} {}{options}", address(port), self.entry_address());
        vec![Step::manage(&line), Step::Await(Goal::Joined(port))]
    }

    pub(in crate::model) fn rebalance_step(&self) -> Step {
        Step::manage(&format!("rebalance {} --cluster-use-empty-masters", self.entry_address()))
    }

    /// Starts a master and its replica, and gives them an equal share of the slots.
    pub(in crate::model) fn add_shard_steps(&self, master: u16, replica: u16) -> Vec<Step> {
        let mut steps = vec![Step::Apply(vec![Action::Add(master), Action::Add(replica)])];
        steps.extend(self.join_steps(master, ""));
        steps.extend(
            self.join_steps(replica, &format!(" --cluster-slave --cluster-master-id {master}")),
        );
        steps.push(self.rebalance_step());
        steps
    }

    /// Creates a cluster from all running servers, with replicas if there are enough.
    pub(in crate::model) fn create_step(&self) -> Step {
        let running = self.scene.nodes.iter().filter(|node| node.up);
        let all: Vec<String> = running.map(|node| address(node.port)).collect();
        let replicas = u8::from(all.len() >= 6);
        Step::manage(&format!(
            "create {} --cluster-replicas {replicas} --cluster-yes",
            all.join(" ")
        ))
    }

    /// Moves slots, with these further options of `reshard`.
    pub(in crate::model) fn reshard_step(
        &self,
        from: HostIdx,
        to: HostIdx,
        slots: u32,
        options: &str,
    ) -> Result<Step, Problem> {
        self.cluster_obstacle().map_or(Ok(()), Err)?;
        self.require_member(to)?;
        let (from, to) = (self.picture.port(from), self.picture.port(to));
        Ok(Step::manage(&format!(
            "reshard {} --cluster-from {from} --cluster-to {to} --cluster-slots {slots} \
             --cluster-yes{options}",
            address(to)
        )))
    }

    /// Moves a server's slots away, and then makes the cluster forget it.
    pub(in crate::model) fn remove_steps(
        &self,
        removed: HostIdx,
        recipient: HostIdx,
    ) -> Result<Vec<Step>, Problem> {
        if self.is_outsider(removed) {
            return Ok(vec![Step::Apply(vec![Action::Remove(removed)])]);
        }
        self.require_responsive(removed)?;
        self.require_responsive(recipient)?;
        let slots = self.slot_count(removed);
        let reshard =
            (slots > 0).then(|| self.reshard_step(removed, recipient, slots, "")).transpose()?;
        let (port, entry) = (self.picture.port(removed), address(self.picture.port(recipient)));
        Ok(reshard.into_iter().chain([Step::manage(&format!("del-node {entry} {port}"))]).collect())
    }
}
