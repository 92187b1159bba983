//! The state of each write: sent, acknowledged, replicated, failed or lost.
//!
//! A write becomes unrecoverable before a read notices the loss: when the last server that has it
//! dies, or when a server without it takes over. This module finds that moment.

use std::collections::BTreeMap;

use slotscope_core::{
    explain::{ManualMode, ManualStep, ManualVerdict, Reason},
    sim::{Action, ClientEvent, HostIdx, What},
    slot::Slot,
    time::Instant,
};

use super::{history::History, picture::Picture};

/// The state of a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WriteState {
    /// No answer yet.
    Sent,
    /// It failed with this error.
    Failed(String),
    /// It was acknowledged.
    Acked,
    /// It was acknowledged, but a read did not find it.
    Lost {
        /// The time of that read.
        seen: Instant,
    },
}

impl WriteState {
    /// The stable name that tests and style sheets use.
    #[must_use]
    pub const fn id(&self) -> &'static str {
        match self {
            Self::Sent => "sent",
            Self::Failed(_) => "failed",
            Self::Acked => "confirmed",
            Self::Lost { .. } => "lost",
        }
    }
}

/// A write of an application.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Write {
    /// Which application.
    pub app: u16,
    /// Its number; the key is set to it.
    pub number: u64,
    /// The key.
    pub key: String,
    /// Its slot.
    pub slot: Slot,
    /// The server that it was last sent to.
    pub to: HostIdx,
    /// When it was sent.
    pub sent: Instant,
    /// When it was acknowledged.
    pub acked_at: Option<Instant>,
    /// The time and host of its first replication.
    pub replicated: Option<(Instant, HostIdx)>,
    /// Its current state.
    pub state: WriteState,
}

/// Why a write became unrecoverable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossCause {
    /// Its server died without persistence, before replicating it.
    Died(HostIdx),
    /// The first server was replaced by the second, which never had the write.
    Replaced(HostIdx, HostIdx),
    /// The first server acknowledged it after the second had taken over.
    StaleMaster(HostIdx, HostIdx),
    /// Its server restarted empty, and the replicas synced from it.
    RestartedEmpty(HostIdx),
}

/// The applications' writes up to `now`: first all lost ones, then the others among the newest
/// `limit`.
#[must_use]
pub fn writes(history: &History, now: Instant, limit: usize) -> Vec<Write> {
    // Keyed by write number and application.
    let mut found: BTreeMap<(u64, u16), Write> = BTreeMap::new();
    for record in history.until(now) {
        let What::Client { client, event } = &record.what else { continue };
        let (app, at) = (*client, record.at);
        let mut update = |write: &u64, change: &mut dyn FnMut(&mut Write)| {
            if let Some(write) = found.get_mut(&(*write, app)) {
                change(write);
            }
        };
        match event {
            ClientEvent::Sent { write, key, slot, to } => {
                let write = Write {
                    app,
                    number: *write,
                    key: key.clone(),
                    slot: *slot,
                    to: *to,
                    sent: at,
                    acked_at: None,
                    replicated: None,
                    state: WriteState::Sent,
                };
                found.insert((write.number, app), write);
            }
            ClientEvent::Moved { write, to } => update(write, &mut |write| write.to = *to),
            ClientEvent::Acked { write } => update(write, &mut |write| {
                (write.acked_at, write.state) = (Some(at), WriteState::Acked);
            }),
            ClientEvent::Copied { write, to } => update(write, &mut |write| {
                write.replicated.get_or_insert((at, *to));
            }),
            ClientEvent::Error { write, text } => {
                update(write, &mut |write| write.state = WriteState::Failed(text.clone()));
            }
            ClientEvent::LostWrite { write, .. } => {
                update(write, &mut |write| write.state = WriteState::Lost { seen: at });
            }
            ClientEvent::MapLoaded(_) | ClientEvent::Stale { .. } => {}
        }
    }
    let mut writes: Vec<Write> = found.into_values().collect();
    writes.sort_by_key(|write| core::cmp::Reverse((write.sent, write.app)));
    let is_lost = |write: &Write| matches!(write.state, WriteState::Lost { .. });
    let mut left = limit;
    writes.retain(|write| {
        let shown = left > 0 || is_lost(write);
        left = left.saturating_sub(1);
        shown
    });
    writes.sort_by_key(|write| !is_lost(write));
    writes
}

/// The time, the record and the cause with which a lost write became unrecoverable.
#[must_use]
pub fn loss_cause(
    history: &History,
    picture: &Picture,
    write: &Write,
) -> Option<(Instant, u64, LossCause)> {
    let confirmed = write.acked_at?;
    let mut replaced: Option<(Instant, u64, HostIdx)> = None;
    for record in history.records() {
        match &record.what {
            What::Decided(
                Reason::Elected { replaced: old, .. }
                | Reason::Manual(ManualVerdict {
                    step: ManualStep::Asked(ManualMode::Takeover),
                    with: old,
                    ..
                }),
            ) if picture.ids.get(old) == Some(&write.to) => {
                let Some(new) = record.host else { continue };
                if record.at <= confirmed {
                    replaced = Some((record.at, record.seq, new));
                } else if write.replicated.is_none_or(|(at, to)| at > record.at || to != new) {
                    return Some((record.at, record.seq, LossCause::Replaced(write.to, new)));
                }
            }
            What::Process { up: true } if record.host == Some(write.to) => replaced = None,
            What::Process { up: false }
                if record.host == Some(write.to)
                    && !picture.is_persistent
                    && record.at >= confirmed.minus_ms(1000)
                    && write.replicated.is_none_or(|(at, _)| at > record.at) =>
            {
                return Some((record.at, record.seq, LossCause::Died(write.to)));
            }
            _ => {}
        }
        if record.at > confirmed
            && let Some((_, seq, new)) = replaced
        {
            return Some((confirmed, seq, LossCause::StaleMaster(write.to, new)));
        }
    }
    let restart = history.records().iter().find(|record| {
        record.at > confirmed
            && record.host == Some(write.to)
            && matches!(record.what, What::Process { up: true })
    });
    restart.map(|record| (record.at, record.seq, LossCause::RestartedEmpty(write.to)))
}

/// The last network fault of the write's server before the acknowledgement. It explains why the
/// write was not replicated.
#[must_use]
pub fn last_network_fault<'h>(
    history: &'h History,
    write: &Write,
) -> Option<(Instant, &'h Action)> {
    let past = history.until(write.acked_at?).iter().rev();
    let done = past.filter_map(|record| match &record.what {
        What::Did(action) => Some((record.at, action)),
        _ => None,
    });
    let is_its_server = |host: &HostIdx| *host == write.to;
    done.take_while(|(_, action)| !matches!(action, Action::Heal)).find(
        |(_, action)| match action {
            Action::Cut(a, b) | Action::Latency(a, b, _) | Action::Loss(a, b, _) => {
                is_its_server(a) || is_its_server(b)
            }
            Action::Partition(_) => true,
            _ => false,
        },
    )
}

#[cfg(test)]
mod tests {
    use slotscope_core::sim::World;

    use super::*;
    use crate::source::sim::{Sim, lab_plan};

    /// Writes that a master could not replicate become unrecoverable when its replica takes over.
    #[test]
    fn a_lost_write_has_a_cause_and_a_time() {
        let mut plan = lab_plan(5);
        plan.clients[0].every_us = 20_000;
        let mut sim = Sim::new(plan).unwrap();
        sim.seek(Instant::from_millis(6000));
        // The replication link is cut, and then the master dies.
        sim.act(Action::Cut(HostIdx(2), HostIdx(5)));
        sim.seek(Instant::from_millis(6400));
        sim.act(Action::Kill(HostIdx(2)));
        sim.act(Action::Join(HostIdx(2), HostIdx(5)));
        sim.seek(Instant::from_millis(30_000));
        let lost = sim.world().ledger(0).unwrap().lost;
        assert!(lost > 0, "nothing was lost");
        let (history, picture) = (sim.history(), Picture::from_world(sim.world()));
        let writes = writes(history, sim.now(), 10);
        let lost_writes: Vec<&Write> =
            writes.iter().filter(|write| matches!(write.state, WriteState::Lost { .. })).collect();
        assert_eq!(lost_writes.len() as u64, lost);
        for write in lost_writes {
            let (at, _, loss_cause) = loss_cause(history, &picture, write).unwrap();
            // Until the failover, a restart of the master would have recovered the write.
            assert_eq!(loss_cause, LossCause::Replaced(HostIdx(2), HostIdx(5)));
            assert!(at > Instant::from_millis(9000), "{at}");
        }
        assert_eq!(World::new(lab_plan(5)).unwrap().apps(), 1);
    }
}
