//! Checks the invariants of sentinels, from outside the nodes.
//!
//! A sentinel votes once in an epoch, and the vote is in its file before it leaves; an epoch has one leader;
//! who leads has the votes of a majority of all sentinels, unless a person asked for the failover; the epochs
//! in a file never fall. That one master is left in the end is looked at in `sentinel_plan`.

use alloc::{collections::BTreeMap, format};

use super::{HostIdx, Invariant, turn::Turn};
use crate::{
    client::Value,
    id::NodeId,
    sentinel::{FailoverStep, MasterView},
};

/// What is remembered of sentinels, outside of them.
#[derive(Clone, Debug, Default)]
pub(super) struct SentinelChecks {
    /// Whom a sentinel said that it voted for in an epoch.
    votes: BTreeMap<(HostIdx, u64), NodeId>,
    /// Who led a failover in an epoch.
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
    /// Answers of a sentinel leave.
    pub(super) fn sentinel_answers(&mut self, idx: HostIdx, mut bytes: &[u8]) {
        while let Ok((answer, used)) = Value::parse(bytes) {
            self.sentinel_answer(idx, &answer);
            bytes = &bytes[used..];
        }
    }

    /// `[down, who got its vote, in which epoch]`, if it is one about votes.
    fn sentinel_answer(&mut self, idx: HostIdx, answer: &Value) {
        let Some([Value::Integer(_), leader, Value::Integer(epoch)]) = answer.as_array() else {
            return;
        };
        let leader = leader.as_str().and_then(|id| NodeId::from_bytes(id.as_bytes()));
        let (Some(leader), Ok(epoch)) = (leader, u64::try_from(*epoch)) else { return };
        let watching = &mut self.s.checks.watching;
        let before = watching.votes.insert((idx, epoch), leader);
        let [.., on_disk] = watching.files.get(&idx).copied().unwrap_or_default();
        if before.is_some_and(|before| before != leader) {
            let text = format!("sentinel {} voted twice in epoch {epoch}", idx.0);
            self.violated(Invariant::OneVote, text);
        }
        if epoch > on_disk {
            let text = format!("a vote of sentinel {} left before it was in its file", idx.0);
            self.violated(Invariant::DiskFirst, text);
        }
    }

    /// A sentinel speaks to a server: does it make a replica the master?
    pub(super) fn sentinel_orders(&mut self, idx: HostIdx, bytes: &[u8]) {
        const ORDER: &[u8] = b"SLAVEOF\r\n$2\r\nNO\r\n";
        if !bytes.windows(ORDER.len()).any(|at| at == ORDER) {
            return;
        }
        let view = self.host(idx).node.as_ref().and_then(crate::Node::sentinel_view);
        let Some(view) = view else { return };
        let leads = |master: &MasterView| {
            let failover = master.failover.filter(|one| one.step == FailoverStep::Promotes)?;
            (!failover.is_forced).then_some(failover.epoch.0)
        };
        let Some(epoch) = view.masters.iter().find_map(leads) else { return };
        let sentinels = self.s.hosts.iter();
        let all = sentinels.filter(|host| host.runs.is_sentinel()).count();
        let watching = &mut self.s.checks.watching;
        let votes = watching.votes.iter().filter(|((_, of), to)| *of == epoch && **to == view.id);
        // Its own vote leaves only if somebody asks for it.
        let own = usize::from(!watching.votes.contains_key(&(idx, epoch)));
        let votes = votes.count() + own;
        let other = watching.leaders.insert(epoch, idx).filter(|other| *other != idx);
        if votes < all / 2 + 1 {
            let text = format!("sentinel {} led epoch {epoch} with {votes} of {all} votes", idx.0);
            self.violated(Invariant::Majority, text);
        }
        if let Some(other) = other {
            let text = format!("epoch {epoch} was led by sentinels {} and {}", other.0, idx.0);
            self.violated(Invariant::OneWinner, text);
        }
    }

    /// A sentinel's file reached the disk.
    pub(super) fn sentinel_saved(&mut self, idx: HostIdx, file: &str) {
        let epochs = epochs_of(file);
        let before = self.s.checks.watching.files.insert(idx, epochs).unwrap_or_default();
        if before.iter().zip(epochs).any(|(before, now)| now < *before) {
            let text = format!("sentinel {}: epochs fell from {before:?} to {epochs:?}", idx.0);
            self.violated(Invariant::Epochs, text);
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
