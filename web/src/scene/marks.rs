//! The indicators around a node: failure reports (the halo), votes (the ballot), and the election
//! delay.

use slotscope_core::{
    explain::{Reason, VoteRefusal},
    node::{Health, Snapshot},
    sim::{HostIdx, What},
    time::Instant,
};

use super::id_of;
use crate::source::{
    history::{History, MarkKind},
    picture::Picture,
};

/// How long a ballot stays on the stage after the election was won.
const BALLOT_LINGERS_MS: u64 = 3000;

/// How long the winner of an election is called the new master.
const NEW_MASTER_MS: u64 = 60_000;

/// Failure reports about a node: one segment for each voter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Halo {
    /// The voters, in the order of the plan, and whether each reports the node as failing.
    pub segments: Vec<(HostIdx, bool)>,
    /// The number of reports that are needed for FAIL.
    pub needed: usize,
    /// Whether a node has marked it as FAIL, which closes the ring.
    pub closed: bool,
}

impl Halo {
    /// The number of voters that report the node as failing.
    #[must_use]
    pub fn filled(&self) -> usize {
        self.segments.iter().filter(|s| s.1).count()
    }
}

/// One voter's box on the ballot ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoteState {
    /// No answer so far.
    Open,
    /// It cannot answer: its process is down or stopped.
    Silent,
    /// A vote is on its way.
    Given,
    /// A vote was counted.
    Counted,
    /// Refused, and why.
    Refused(VoteRefusal),
}

/// The votes that a candidate asked for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ballot {
    /// The epoch of the election.
    pub epoch: u64,
    /// One box for each voter at the time.
    pub boxes: Vec<(HostIdx, VoteState)>,
    /// The number of votes that are needed to win.
    pub needed: usize,
    /// Whether the candidate has won.
    pub won: bool,
    /// The time of the vote request.
    pub asked: Instant,
}

impl Ballot {
    /// Votes counted by the candidate.
    #[must_use]
    pub fn votes(&self) -> usize {
        self.boxes.iter().filter(|b| b.1 == VoteState::Counted).count()
    }
}

/// The delay before a replica requests votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ElectionWait {
    /// The fixed part, which lets the FAIL message spread.
    pub fixed_ms: u64,
    /// The random part, which keeps replicas from asking at the same time.
    pub random_ms: u64,
    /// The number of replicas with more data.
    pub rank: u32,
    /// The total delay.
    pub total_ms: u64,
    /// The remaining delay.
    pub left_ms: u64,
    /// Whether the delay is over and the replica has requested votes.
    pub asked: bool,
}

/// The voters and their majority.
pub(super) struct Electorate<'a> {
    pub voters: &'a [HostIdx],
    pub majority: usize,
}

pub(super) fn halo(
    picture: &Picture,
    viewpoint: Option<HostIdx>,
    electorate: &Electorate<'_>,
    host: HostIdx,
    closed: bool,
) -> Option<Halo> {
    let id = id_of(picture, host)?;
    let suspects = |observer: HostIdx| {
        let peer = picture.view(observer).and_then(|v| v.peer(id));
        observer != host && peer.is_some_and(|p| p.health != Health::Ok)
    };
    let seen = viewpoint.and_then(|e| picture.view(e)?.peer(id).map(|p| (e, p)));
    let segments: Vec<(HostIdx, bool)> = electorate
        .voters
        .iter()
        .map(|voter| {
            let reported = match seen {
                // From one node's viewpoint, only its own opinion and the reports that it has
                // received count.
                Some((me, peer)) => {
                    (*voter == me && peer.health != Health::Ok)
                        || id_of(picture, *voter).is_some_and(|v| peer.reporters.contains(&v))
                }
                None => suspects(*voter),
            };
            (*voter, reported)
        })
        .collect();
    let shown = closed || segments.iter().any(|s| s.1);
    shown.then_some(Halo { segments, needed: electorate.majority, closed })
}

pub(super) fn wait(picture: &Picture, view: &Snapshot) -> Option<ElectionWait> {
    let election = view.election.as_ref()?;
    let left_ms = election.asks_at.ms_since(picture.now);
    let asked = election.epoch.is_some();
    if !asked && left_ms == 0 {
        return None;
    }
    let total_ms = election.asks_at.ms_since(election.scheduled_at).max(1);
    Some(ElectionWait {
        fixed_ms: election.delay.fixed_ms,
        random_ms: election.delay.random_ms,
        rank: election.delay.rank,
        total_ms,
        left_ms: if asked { 0 } else { left_ms },
        asked,
    })
}

/// The time of the last event of this kind at `host`.
fn last_mark(
    picture: &Picture,
    history: &History,
    host: HostIdx,
    kind: MarkKind,
) -> Option<Instant> {
    let mut past = history.marks().iter().rev().skip_while(|mark| mark.at > picture.now);
    past.find(|mark| mark.kind == kind && mark.host == Some(host)).map(|mark| mark.at)
}

pub(super) fn was_just_elected(picture: &Picture, history: &History, host: HostIdx) -> bool {
    last_mark(picture, history, host, MarkKind::Elected)
        .is_some_and(|at| picture.now.ms_since(at) < NEW_MASTER_MS)
}

/// The last election of `host`, while it is recent.
pub(super) fn ballot(
    picture: &Picture,
    history: &History,
    electorate: &Electorate<'_>,
    host: HostIdx,
) -> Option<Ballot> {
    // The marks are far fewer than the records, and most servers have never asked for votes.
    let last_election = last_mark(picture, history, host, MarkKind::Election)?;
    let timeout = picture.view(host).map_or(5000, |v| v.node_timeout_ms);
    let election_ms = (timeout * 2).max(2000);
    if picture.now.ms_since(last_election) > election_ms + BALLOT_LINGERS_MS {
        return None;
    }
    let past = history.until(picture.now);
    let asked = past.iter().rposition(|r| {
        r.host == Some(host) && matches!(r.what, What::Decided(Reason::VotesAsked { .. }))
    })?;
    let What::Decided(Reason::VotesAsked { epoch, master }) = &past[asked].what else {
        return None;
    };
    let mut boxes: Vec<(HostIdx, VoteState)> = electorate
        .voters
        .iter()
        .copied()
        // The winner has replaced its master as a voter, but the ballot shows the old master.
        .map(|v| if v == host { picture.ids.get(master).copied().unwrap_or(v) } else { v })
        .map(|v| {
            let host = picture.hosts.get(usize::from(v.0));
            let mute = host.is_none_or(|h| !h.up || h.frozen);
            (v, if mute { VoteState::Silent } else { VoteState::Open })
        })
        .collect();
    let mut won: Option<Instant> = None;
    let mut mark = |voter: Option<HostIdx>, mark: VoteState| {
        if let Some(place) = boxes.iter_mut().find(|b| Some(b.0) == voter) {
            place.1 = mark;
        }
    };
    for record in &past[asked..] {
        // The next action after the win hides the ballot.
        if won.is_some() && matches!(record.what, What::Did(_)) {
            return None;
        }
        let What::Decided(reason) = &record.what else { continue };
        let mine = record.host == Some(host);
        if let Reason::Vote(vote) = reason {
            let about = picture.ids.get(&vote.candidate) == Some(&host);
            if about && vote.request_epoch == *epoch {
                mark(record.host, vote.refused.map_or(VoteState::Given, VoteState::Refused));
            }
        } else if let Reason::VoteCounted { from, epoch: of, .. } = reason {
            if mine && of == epoch {
                mark(picture.ids.get(from).copied(), VoteState::Counted);
            }
        } else if let Reason::Elected { epoch: of, .. } = reason
            && mine
            && of == epoch
        {
            won = Some(record.at);
        }
    }
    let visible_until = match won {
        Some(at) => at.plus_ms(BALLOT_LINGERS_MS),
        None => past[asked].at.plus_ms(election_ms),
    };
    (picture.now < visible_until).then(|| Ballot {
        epoch: epoch.0,
        boxes,
        needed: electorate.majority,
        won: won.is_some(),
        asked: past[asked].at,
    })
}
