//! Checks the invariants of sentinels, from outside the nodes.
//!
//! A sentinel votes once per epoch, and saves the vote before sending it. An epoch has one leader,
//! which has the votes of a majority of all sentinels unless an operator forced the failover. Saved
//! epochs never decrease. `sentinel_plan` checks that one master remains in the end.

use alloc::{collections::BTreeMap, format};

use super::{HostIdx, Invariant, world_state::Turn};
use crate::{
    client::Value,
    id::NodeId,
    sentinel::{FailoverStep, MasterView},
};

/// The state of these checks, kept outside the sentinels.
#[derive(Clone, Debug, Default)]
pub(super) struct SentinelChecks {
    /// The candidate that each sentinel reported voting for in each epoch.
    votes: BTreeMap<(HostIdx, u64), NodeId>,
    /// The failover leader of each epoch.
    leaders: BTreeMap<u64, HostIdx>,
    /// The epochs in a sentinel's file: the current one, the master's, that of the last vote.
    files: BTreeMap<HostIdx, [u64; 3]>,
}

/// The epochs of a sentinel's file, as [`SentinelChecks`] keeps them. A fresh file has none.
fn epochs_of(file: &str) -> [u64; 3] {
    ["current-epoch ", "config-epoch ", "leader-epoch "].map(|name| {
        let line = file.lines().find_map(|line| line.strip_prefix("sentinel ")?.strip_prefix(name));
        let number = line.and_then(|rest| rest.split(' ').next_back());
        number.and_then(|number| number.parse().ok()).unwrap_or(0)
    })
}

impl Turn<'_> {
    /// Checks the replies that a sentinel sends.
    pub(super) fn check_sentinel_replies(&mut self, idx: HostIdx, mut bytes: &[u8]) {
        while let Ok((reply, used)) = Value::parse(bytes) {
            self.check_sentinel_reply(idx, &reply);
            bytes = &bytes[used..];
        }
    }

    /// Checks a reply of the form `[is down, leader, epoch]`, and ignores others.
    fn check_sentinel_reply(&mut self, idx: HostIdx, reply: &Value) {
        let Some([Value::Integer(_), leader, Value::Integer(epoch)]) = reply.as_array() else {
            return;
        };
        let leader = leader.as_str().and_then(|id| NodeId::from_bytes(id.as_bytes()));
        let (Some(leader), Ok(epoch)) = (leader, u64::try_from(*epoch)) else { return };
        let checks = &mut self.state.checks.sentinels;
        let before = checks.votes.insert((idx, epoch), leader);
        let [.., on_disk] = checks.files.get(&idx).copied().unwrap_or_default();
        if before.is_some_and(|before| before != leader) {
            let text = format!("sentinel {} voted twice in epoch {epoch}", idx.0);
            self.report_violation(Invariant::OneVote, text);
        }
        if epoch > on_disk {
            let text = format!("a vote of sentinel {} left before it was in its file", idx.0);
            self.report_violation(Invariant::DiskFirst, text);
        }
    }

    /// Checks a sentinel's commands for a promotion without a valid election.
    pub(super) fn check_sentinel_commands(&mut self, idx: HostIdx, bytes: &[u8]) {
        const PROMOTE: &[u8] = b"SLAVEOF\r\n$2\r\nNO\r\n";
        if !bytes.windows(PROMOTE.len()).any(|at| at == PROMOTE) {
            return;
        }
        let view = self.host(idx).node.as_ref().and_then(crate::Node::sentinel_view);
        let Some(view) = view else { return };
        let leads = |master: &MasterView| {
            let failover = master.failover.filter(|one| one.step == FailoverStep::Promotes)?;
            (!failover.is_forced).then_some(failover.epoch.0)
        };
        let Some(epoch) = view.masters.iter().find_map(leads) else { return };
        let sentinels = self.state.hosts.iter();
        let all = sentinels.filter(|host| host.runs.is_sentinel()).count();
        let checks = &mut self.state.checks.sentinels;
        let votes = checks
            .votes
            .iter()
            .filter(|((_, vote_epoch), to)| *vote_epoch == epoch && **to == view.id);
        // The leader's own vote is observed only if another sentinel asks for it.
        let own = usize::from(!checks.votes.contains_key(&(idx, epoch)));
        let votes = votes.count() + own;
        let other = checks.leaders.insert(epoch, idx).filter(|other| *other != idx);
        if votes < all / 2 + 1 {
            let text = format!("sentinel {} led epoch {epoch} with {votes} of {all} votes", idx.0);
            self.report_violation(Invariant::Majority, text);
        }
        if let Some(other) = other {
            let text = format!("epoch {epoch} was led by sentinels {} and {}", other.0, idx.0);
            self.report_violation(Invariant::OneWinner, text);
        }
    }

    /// Checks a sentinel's file that has reached the disk.
    pub(super) fn check_sentinel_file(&mut self, idx: HostIdx, file: &str) {
        let epochs = epochs_of(file);
        let before = self.state.checks.sentinels.files.insert(idx, epochs).unwrap_or_default();
        if before.iter().zip(epochs).any(|(before, now)| now < *before) {
            let text = format!("sentinel {}: epochs fell from {before:?} to {epochs:?}", idx.0);
            self.report_violation(Invariant::Epochs, text);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_epochs_of_a_file_are_found() {
        let file = "port 1\nsentinel monitor m 127.0.0.1 1 2\nsentinel config-epoch m 4\n\
                    sentinel leader-epoch m 5\nsentinel current-epoch 6\n";
        assert_eq!(epochs_of(file), [6, 4, 5]);
        assert_eq!(epochs_of("sentinel monitor m 127.0.0.1 1 2\n"), [0; 3]);
    }
}
