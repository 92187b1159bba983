//! What became of each write: sent, confirmed, copied, kept or lost.
//!
//! A lost write was doomed before anybody noticed: when the last server that had it ended, or when
//! another one took over that never had it. That moment is found here.

use std::collections::BTreeMap;

use slotscope_core::{
    explain::{ManualMode, ManualStep, ManualVerdict, Reason},
    sim::{Action, ClientEvent, HostIdx, What},
    slot::Slot,
    time::Instant,
};

use super::{history::History, picture::Picture};

/// How far a write has come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WriteState {
    /// No answer yet.
    Sent,
    /// It ended in an error: nothing was promised.
    Failed(String),
    /// It has its OK.
    Confirmed,
    /// A read showed that it is gone, though it had its OK.
    Lost {
        /// When that was seen.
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
            Self::Confirmed => "confirmed",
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
    /// Who was asked last.
    pub to: HostIdx,
    /// When it was sent.
    pub sent: Instant,
    /// When the application had its OK.
    pub confirmed: Option<Instant>,
    /// The first copy: when, and where.
    pub copied: Option<(Instant, HostIdx)>,
    /// What became of it.
    pub fate: WriteState,
}

/// Why a write could not be saved any more.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossCause {
    /// Its server ended before anybody had a copy, and had nothing on disk.
    Ended(HostIdx),
    /// The second took over from the first and never had it.
    Replaced(HostIdx, HostIdx),
    /// It was confirmed by a server that had been replaced already.
    TooLate(HostIdx, HostIdx),
    /// Its server started again with nothing, and its replicas copied that.
    Empty(HostIdx),
}

/// The writes of the applications up to `now`: lost ones first, however old, then `most` of the newest.
#[must_use]
pub fn writes(history: &History, now: Instant, most: usize) -> Vec<Write> {
    // By number first: so most come at the end.
    let mut found: BTreeMap<(u64, u16), Write> = BTreeMap::new();
    for record in history.until(now) {
        let What::Client { client, event } = &record.what else { continue };
        let (app, at) = (*client, record.at);
        let mut with = |write: &u64, change: &mut dyn FnMut(&mut Write)| {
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
                    confirmed: None,
                    copied: None,
                    fate: WriteState::Sent,
                };
                found.insert((write.number, app), write);
            }
            ClientEvent::Moved { write, to } => with(write, &mut |write| write.to = *to),
            ClientEvent::Acked { write } => with(write, &mut |write| {
                (write.confirmed, write.fate) = (Some(at), WriteState::Confirmed);
            }),
            ClientEvent::Copied { write, to } => with(write, &mut |write| {
                write.copied.get_or_insert((at, *to));
            }),
            ClientEvent::Error { write, text } => {
                with(write, &mut |write| write.fate = WriteState::Failed(text.clone()));
            }
            ClientEvent::LostWrite { write, .. } => {
                with(write, &mut |write| write.fate = WriteState::Lost { seen: at });
            }
            ClientEvent::MapLoaded(_) | ClientEvent::Stale { .. } => {}
        }
    }
    let mut writes: Vec<Write> = found.into_values().collect();
    writes.sort_by_key(|write| core::cmp::Reverse((write.sent, write.app)));
    let is_lost = |write: &Write| matches!(write.fate, WriteState::Lost { .. });
    let mut left = most;
    writes.retain(|write| {
        let shown = left > 0 || is_lost(write);
        left = left.saturating_sub(1);
        shown
    });
    writes.sort_by_key(|write| !is_lost(write));
    writes
}

/// When and why a lost write could not be saved any more.
#[must_use]
pub fn loss_cause(
    history: &History,
    picture: &Picture,
    write: &Write,
) -> Option<(Instant, u64, LossCause)> {
    let confirmed = write.confirmed?;
    let mut replaced: Option<(Instant, u64, HostIdx)> = None;
    for record in history.items() {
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
                } else if write.copied.is_none_or(|(at, to)| at > record.at || to != new) {
                    return Some((record.at, record.seq, LossCause::Replaced(write.to, new)));
                }
            }
            What::Process { up: true } if record.host == Some(write.to) => replaced = None,
            What::Process { up: false }
                if record.host == Some(write.to)
                    && !picture.keeps
                    && record.at >= confirmed.minus_ms(1000)
                    && write.copied.is_none_or(|(at, _)| at > record.at) =>
            {
                return Some((record.at, record.seq, LossCause::Ended(write.to)));
            }
            _ => {}
        }
        if record.at > confirmed
            && let Some((_, seq, new)) = replaced
        {
            return Some((confirmed, seq, LossCause::TooLate(write.to, new)));
        }
    }
    let began = history.items().iter().find(|record| {
        record.at > confirmed
            && record.host == Some(write.to)
            && matches!(record.what, What::Process { up: true })
    });
    began.map(|record| (record.at, record.seq, LossCause::Empty(write.to)))
}

/// What was done to the network of its server last, before the write was confirmed: why there is no
/// copy.
#[must_use]
pub fn trouble<'h>(history: &'h History, write: &Write) -> Option<(Instant, &'h Action)> {
    let past = history.until(write.confirmed?).iter().rev();
    let done = past.filter_map(|record| match &record.what {
        What::Did(action) => Some((record.at, action)),
        _ => None,
    });
    let ours = |host: &HostIdx| *host == write.to;
    done.take_while(|(_, action)| !matches!(action, Action::Heal)).find(
        |(_, action)| match action {
            Action::Cut(a, b) | Action::Latency(a, b, _) | Action::Loss(a, b, _) => {
                ours(a) || ours(b)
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

    /// Two masters walled off with the application: what they confirm after the others chose anew is
    /// lost, and the ledger says since when.
    #[test]
    fn a_lost_write_knows_when_it_was_doomed() {
        let mut plan = lab_plan(5);
        plan.clients[0].every_us = 20_000;
        let mut sim = Sim::new(plan).unwrap();
        sim.seek(Instant::from_millis(6000));
        // The link to its replica is cut, then the master dies: what it confirmed meanwhile is gone.
        sim.act(Action::Cut(HostIdx(2), HostIdx(5)));
        sim.seek(Instant::from_millis(6400));
        sim.act(Action::Kill(HostIdx(2)));
        sim.act(Action::Join(HostIdx(2), HostIdx(5)));
        sim.seek(Instant::from_millis(30_000));
        let lost = sim.world().ledger(0).unwrap().lost;
        assert!(lost > 0, "nothing was lost");
        let (history, picture) = (sim.history(), Picture::of(sim.world()));
        let writes = writes(history, sim.now(), 10);
        let gone: Vec<&Write> =
            writes.iter().filter(|write| matches!(write.fate, WriteState::Lost { .. })).collect();
        assert_eq!(gone.len() as u64, lost);
        for write in gone {
            let (at, _, loss_cause) = loss_cause(history, &picture, write).unwrap();
            // Until then its server could have been started again, with all its data.
            assert_eq!(loss_cause, LossCause::Replaced(HostIdx(2), HostIdx(5)));
            assert!(at > Instant::from_millis(9000), "{at}");
        }
        assert_eq!(World::new(lab_plan(5)).unwrap().apps(), 1);
    }
}
