//! Which lines say something about who was who, and about a failover?

use std::collections::BTreeMap;

use super::names::{Names, ServerName};
use crate::diagnose::logs::{Event, Report};

/// Time that falls by more than this between two lines of a text has the beginning of another log
/// between them.
const SEAM_MS: i64 = 1000;

/// A line, as far as it matters here.
#[derive(Clone, Debug)]
pub(super) struct Clue {
    /// Its time, or that of the line before.
    pub ms: i64,
    /// Its time of day, or nothing.
    pub shown: String,
    /// Who wrote it.
    pub by: ServerName,
    /// `M` or `S`, if the line says so.
    pub role: Option<char>,
    pub sign: Sign,
}

/// What a server says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Sign {
    /// Its process begins.
    Started,
    /// It was told to end.
    Stops,
    /// It connects to this master.
    Follows(ServerName),
    /// This replica connects to it.
    Serves(ServerName),
    /// The first is a replica of the second.
    Pair(ServerName, ServerName),
    /// The link to its master has closed.
    Lost,
    /// Nobody listens at its master's port.
    Refused,
    /// This server counts as down.
    Failed(ServerName),
    /// This server answers again.
    Back(ServerName),
    /// It serves no clients.
    Down,
    /// It serves clients.
    Up,
    /// It would like to replace its master.
    Stands,
    /// It asks for votes in this epoch.
    Asks(u64),
    /// It needs so many votes.
    Needs(u16),
    /// It votes for this replica in this epoch.
    Votes(ServerName, u64),
    /// It does not vote for this replica.
    Denies(ServerName),
    /// It is a master now, perhaps with the name of its old one.
    Won(Option<ServerName>),
    /// This server is a master now.
    Rose(ServerName),
    /// It follows this server from now on, which has taken the slots of its shard.
    Yields(ServerName),
    /// It was sent `CLUSTER FAILOVER`.
    Told(Option<&'static str>),
    /// This replica of it was sent `CLUSTER FAILOVER`.
    Paused(ServerName),
}

/// The clues in the order of time, and all that they name.
pub(super) fn read(report: &Report) -> (Vec<Clue>, Names) {
    let (mut clues, mut names, mut ms) = (Vec::new(), Names::default(), 0);
    let parts = parts(report);
    for event in report.events.iter().filter(|event| event.role != Some('X')) {
        ms = event.time_ms.unwrap_or(ms);
        let own = parts.get(event.who.as_str());
        let part = own.and_then(|own| own.get(&event.number)).copied().unwrap_or_default();
        let is_shared = own.and_then(|own| own.values().next_back()).is_some_and(|last| *last > 0);
        let by = if event.who.is_empty() || is_shared {
            names.unnamed(&event.who, part, event.pid)
        } else {
            names.speaker(&event.who)
        };
        if let Some(sign) = sign(event, by, &mut names) {
            clues.push(Clue { ms, shown: event.at.clone(), by, role: event.role, sign });
        }
    }
    (clues, names)
}

/// Which of several logs in one text or file each line belongs to, by the name of that and the line's
/// number. In containers every server is process 1, so only the time tells.
fn parts(report: &Report) -> BTreeMap<&str, BTreeMap<u64, u32>> {
    let mut times: BTreeMap<&str, BTreeMap<u64, Option<i64>>> = BTreeMap::new();
    for event in &report.events {
        times.entry(&event.who).or_default().insert(event.number, event.time_ms);
    }
    let split = |times: BTreeMap<u64, Option<i64>>| {
        let (mut part, mut latest) = (0, None);
        let mut part_at = |ms: Option<i64>| {
            let step = ms.zip(latest).map_or(0, |(ms, was): (i64, i64)| ms.saturating_sub(was));
            part +=
                u32::from(if report.is_newest_first { step > SEAM_MS } else { step < -SEAM_MS });
            latest = ms.or(latest);
            part
        };
        times.into_iter().map(|(number, ms)| (number, part_at(ms))).collect()
    };
    times.into_iter().map(|(who, times)| (who, split(times))).collect()
}

/// What the event says; what it says of its writer's names goes to `names`.
fn sign(event: &Event, by: ServerName, names: &mut Names) -> Option<Sign> {
    let epoch = || event.value("epoch").and_then(|epoch| epoch.parse().ok());
    // A server that is only mentioned has its ID beside its address, too.
    let mut named = |gap: &str| names.mentioned(event.value(gap)?);
    let (who, _) = (named("who"), named("by"));
    Some(match event.id.as_str() {
        "server.starting" => Sign::Started,
        "stop.signal" | "stop.asked" | "stop.done" => Sign::Stops,
        "myself.new" | "myself.loaded" => {
            names.join(by, who?);
            Sign::Started
        }
        "server.listening" => {
            names.listens(by, event.value("port")?.parse().ok()?);
            Sign::Started
        }
        "myself.address" => {
            names.lives(by, event.value("ip")?);
            return None;
        }
        "replica.connecting" => Sign::Follows(named("addr")?),
        "master.synced" => Sign::Serves(who?),
        "role.replica" => Sign::Pair(who?, named("of")?),
        "replica.link-lost" => Sign::Lost,
        "replica.unreachable" if event.line.contains("refused") => Sign::Refused,
        "failure.failed" | "failure.heard" => Sign::Failed(who?),
        "serving.fail" | "serving.uncovered" | "serving.minority" => Sign::Down,
        "serving.ok" => Sign::Up,
        "election.votes-asked" => Sign::Asks(epoch()?),
        "election.won" | "election.old-master" | "election.epoch-set" => Sign::Won(who),
        "vote.granted" => Sign::Votes(who?, epoch()?),
        "role.master" | "claim.failed-over" => Sign::Rose(who?),
        "follow.slots-lost" => Sign::Yields(who?),
        "manual.asked.default" => Sign::Told(None),
        "manual.asked.force" => Sign::Told(Some("FORCE")),
        "manual.asked.takeover" => Sign::Told(Some("TAKEOVER")),
        "manual.requested" => Sign::Paused(who?),
        id if id.starts_with("failure.forgiven") => Sign::Back(who?),
        id if id.starts_with("vote.refused") => Sign::Denies(who?),
        id if id.starts_with("election.") => {
            event.value("needed").and_then(|n| n.parse().ok()).map_or(Sign::Stands, Sign::Needs)
        }
        _ => return None,
    })
}
