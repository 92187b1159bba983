//! Extracts the events that show roles and failovers.

use std::collections::BTreeMap;

use super::names::{Names, ServerName};
use crate::diagnose::logs::{Event, Report};

/// If time jumps back by more than this, another server's log has begun in the same text.
const TIME_JUMP_MS: i64 = 1000;

/// An event that matters for a replay.
#[derive(Clone, Debug)]
pub(super) struct Clue {
    /// Its time, or that of the line before.
    pub ms: i64,
    /// The time of day, or empty.
    pub time_of_day: String,
    /// The server that wrote the line.
    pub writer: ServerName,
    /// `M` or `S`, if the line says so.
    pub role: Option<char>,
    pub observation: Observation,
}

/// The meaning of a clue. "The writer" is the server that logged it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Observation {
    /// The writer is starting.
    Started,
    /// The writer is shutting down.
    Stopping,
    /// The writer connects to this master.
    Follows(ServerName),
    /// This replica has synced with the writer.
    Serves(ServerName),
    /// The first is a replica of the second.
    ReplicaOf(ServerName, ServerName),
    /// The writer has lost the link to its master.
    LinkLost,
    /// The writer's master refuses connections.
    Refused,
    /// This server is marked FAIL.
    Failed(ServerName),
    /// This server answers again.
    Back(ServerName),
    /// The writer stops serving clients.
    Down,
    /// The writer serves clients.
    Up,
    /// The writer is a candidate to replace its master.
    Candidate,
    /// The writer asks for votes in this epoch.
    RequestsVotes(u64),
    /// The writer needs this many votes.
    NeedsVotes(u16),
    /// The writer votes for this replica in this epoch.
    Votes(ServerName, u64),
    /// The writer does not vote for this replica.
    Denies(ServerName),
    /// The writer is a master now. The line may name the old master.
    Won(Option<ServerName>),
    /// This server is a master now.
    Promoted(ServerName),
    /// The writer now follows this server, which has taken the slots of its shard.
    Reconfigured(ServerName),
    /// The writer received `CLUSTER FAILOVER`, with this option.
    ManualFailover(Option<&'static str>),
    /// This replica of the writer received `CLUSTER FAILOVER`.
    FailoverRequested(ServerName),
}

/// The clues in chronological order, and the servers that they name.
pub(super) fn read(report: &Report) -> (Vec<Clue>, Names) {
    let (mut clues, mut names, mut ms) = (Vec::new(), Names::default(), 0);
    let parts = parts(report);
    for event in report.events.iter().filter(|event| event.role != Some('X')) {
        ms = event.time_ms.unwrap_or(ms);
        let own = parts.get(event.server.as_str());
        let part = own.and_then(|own| own.get(&event.number)).copied().unwrap_or_default();
        let is_shared = own.and_then(|own| own.values().next_back()).is_some_and(|last| *last > 0);
        let writer = if event.server.is_empty() || is_shared {
            names.unnamed_writer(&event.server, part, event.pid)
        } else {
            names.named_writer(&event.server)
        };
        if let Some(observation) = observation(event, writer, &mut names) {
            clues.push(Clue {
                ms,
                time_of_day: event.at.clone(),
                writer,
                role: event.role,
                observation,
            });
        }
    }
    (clues, names)
}

/// Numbers the logs that are concatenated in one file. Maps file name and line number to the log's
/// number. In containers every server has PID 1, so only a jump in time shows the boundary.
fn parts(report: &Report) -> BTreeMap<&str, BTreeMap<u64, u32>> {
    let mut times: BTreeMap<&str, BTreeMap<u64, Option<i64>>> = BTreeMap::new();
    for event in &report.events {
        times.entry(&event.server).or_default().insert(event.number, event.time_ms);
    }
    let split = |times: BTreeMap<u64, Option<i64>>| {
        let (mut part, mut latest) = (0, None);
        let mut part_at = |ms: Option<i64>| {
            let step = ms.zip(latest).map_or(0, |(ms, was): (i64, i64)| ms.saturating_sub(was));
            part += u32::from(if report.is_newest_first {
                step > TIME_JUMP_MS
            } else {
                step < -TIME_JUMP_MS
            });
            latest = ms.or(latest);
            part
        };
        times.into_iter().map(|(number, ms)| (number, part_at(ms))).collect()
    };
    times.into_iter().map(|(who, times)| (who, split(times))).collect()
}

/// Classifies an event, and records in `names` what it shows about identities.
fn observation(event: &Event, writer: ServerName, names: &mut Names) -> Option<Observation> {
    let epoch = || event.value("epoch").and_then(|epoch| epoch.parse().ok());
    // Register every mentioned server, because the line may pair its ID with its address.
    let mut named = |capture: &str| names.parse(event.value(capture)?);
    let (who, _) = (named("who"), named("by"));
    Some(match event.id.as_str() {
        "server.starting" => Observation::Started,
        "stop.signal" | "stop.asked" | "stop.done" => Observation::Stopping,
        "myself.new" | "myself.loaded" => {
            names.merge(writer, who?);
            Observation::Started
        }
        "server.listening" => {
            names.set_port(writer, event.value("port")?.parse().ok()?);
            Observation::Started
        }
        "myself.address" => {
            names.set_ip(writer, event.value("ip")?);
            return None;
        }
        "replica.connecting" => Observation::Follows(named("addr")?),
        "master.synced" => Observation::Serves(who?),
        "role.replica" => Observation::ReplicaOf(who?, named("of")?),
        "replica.link-lost" => Observation::LinkLost,
        "replica.unreachable" if event.line.contains("refused") => Observation::Refused,
        "failure.failed" | "failure.heard" => Observation::Failed(who?),
        "serving.fail" | "serving.uncovered" | "serving.minority" => Observation::Down,
        "serving.ok" => Observation::Up,
        "election.votes-asked" => Observation::RequestsVotes(epoch()?),
        "election.won" | "election.old-master" | "election.epoch-set" => Observation::Won(who),
        "vote.granted" => Observation::Votes(who?, epoch()?),
        "role.master" | "claim.failed-over" => Observation::Promoted(who?),
        "follow.slots-lost" => Observation::Reconfigured(who?),
        "manual.asked.default" => Observation::ManualFailover(None),
        "manual.asked.force" => Observation::ManualFailover(Some("FORCE")),
        "manual.asked.takeover" => Observation::ManualFailover(Some("TAKEOVER")),
        "manual.requested" => Observation::FailoverRequested(who?),
        id if id.starts_with("failure.forgiven") => Observation::Back(who?),
        id if id.starts_with("vote.refused") => Observation::Denies(who?),
        id if id.starts_with("election.") => event
            .value("needed")
            .and_then(|n| n.parse().ok())
            .map_or(Observation::Candidate, Observation::NeedsVotes),
        _ => return None,
    })
}
