//! Did a server lose keys, or is it about to?
//!
//! A replica copies whatever its master has. So a master that restarts with less than it had, and is still the
//! master, takes the same from its replicas with their next full sync. Keys that a process loads when it
//! starts say nothing about any sync.

use super::{Analysis, Cause, Finding, Severity, absence::promotions, has_no_link};
use crate::diagnose::{
    logs::timeline::{End, Episode, Kind, Line, Loaded, Node, Process, Timeline},
    status::State,
};

/// So many of the latest processes and syncs are looked at.
const LATEST: usize = 200;
/// A master pings its replicas every ten seconds by default, which moves the offset by so many bytes.
const PING_BYTES: i64 = 14;
const PING_MS: i64 = 10_000;

pub(super) fn find(analysis: &mut Analysis<'_>) {
    let timeline = analysis.timeline;
    let recent = timeline.processes.iter().rev().take(LATEST);
    let restarts = recent.filter(|it| it.first() >= timeline.complete_from);
    let mut findings: Vec<Finding> =
        restarts.filter_map(|it| master_with_less(analysis, it)).collect();
    let syncs = timeline.episodes.iter().rev().filter(|it| it.kind == Kind::Sync).take(LATEST);
    let is_new = |sync: &&Episode| !findings.iter().any(|it| it.proof.contains(&sync.last()));
    let emptied = syncs.filter(is_new).find_map(|sync| emptied_replica(analysis, sync));
    findings.extend(emptied);
    findings.extend(promotions(timeline).filter_map(|won| empty_winner(analysis, won)).last());
    // Servers that lose their data together have one cause.
    findings.dedup_by_key(|it| it.id);
    analysis.findings.extend(findings.into_iter().map(|it| it.severity(Severity::DataLoss)));
}

/// A master has restarted without its data, or with an old snapshot, and has stayed the master.
fn master_with_less(analysis: &Analysis<'_>, master: &Process) -> Option<Finding> {
    let timeline = analysis.timeline;
    let (ready, before) = (master.ready?, timeline.previous(master));
    let last = before.map(Process::last);
    let is_unsaved = |before: &Process| match before.end {
        End::Shutdown(stop) => !timeline.lines(before, "save.done").any(|line| line > stop),
        End::Crash(_) | End::Fatal(_) | End::Killed(_) => true,
        End::NotLogged => false,
    };
    let cause = match master.loaded {
        Loaded::Nothing => empty_start(timeline, master)?,
        Loaded::Snapshot(line) if before.is_some_and(is_unsaved) => {
            Cause::new("old-snapshot", last.into_iter().chain([line]))
        }
        Loaded::Snapshot(_) | Loaded::AppendOnlyFile(_) | Loaded::Unknown => return None,
    };
    // Without its earlier lines, only its nodes.conf shows that it has run before.
    let was_master = before.map_or_else(
        || timeline.lines(master, "myself.loaded").next().is_some(),
        |before| timeline.role(before, before.last()) == Some('M'),
    );
    if !was_master {
        return None;
    }
    let demoted =
        timeline.lines(master, "follow.slots-lost|role.told-replica|replica.connecting").next();
    let served = timeline.episodes_of(master, Kind::ServeSync).find(|it| {
        it.find(timeline, "master.synced").is_some_and(|line| demoted.is_none_or(|at| line < at))
    });
    let name = analysis.name(Node::Logged(master.server));
    let replicas = replicas_of(timeline, master);
    let copied = replicas.iter().find_map(|replica| {
        let later =
            timeline.processes_of(replica.server).filter(|it| it.first() >= replica.first());
        let syncs = later.flat_map(|it| timeline.episodes_of(it, Kind::Sync));
        let sync = syncs.filter(|it| it.last() > ready).find(|it| it.success().is_some())?;
        let source = timeline.directory.source(timeline, sync);
        let is_from_it = source.map_or(served.is_some(), |it| it == master.server);
        (is_from_it && demoted.is_none_or(|at| sync.first() < at)).then_some(sync)
    });
    if let Some(sync) = copied {
        // A partial resync proves that nothing was missing.
        let loaded = sync.find(timeline, "load.keys|replica.loading|replica.full-sync")?;
        let finding = Finding::new("data-loss", sync.last(), cause)
            .quote(sync.find(timeline, "load.keys").or(Some(loaded)));
        let finding = finding.with("who", name).with("replica", analysis.writer(sync.last()));
        return had_writes(timeline, sync).then(|| finding.advise(["restore"]));
    }
    let is_replaced = replicas.iter().any(|replica| {
        promotions(timeline).any(|won| Some(won) > last && timeline.server(won) == replica.server)
    });
    if let Some(sync) = served.filter(|_| replicas.is_empty()) {
        let replica = timeline.value(sync.first(), "who")?;
        let had_replica = before
            .is_some_and(|it| timeline.lines(it, "master.synced|sync.partial").next().is_some());
        let is_old = sync.find(timeline, "sync.full.other-history|sync.full.lost-writes").is_some();
        let finding = Finding::new("data-loss", sync.last(), cause)
            .with("who", name)
            .with("replica", replica);
        return (had_replica || is_old).then(|| finding.advise(["restore"]));
    }
    let is_current = timeline.next(master).is_none() && master.end == End::NotLogged;
    let last_copy =
        replicas.iter().find(|it| it.end == End::NotLogged && has_no_link(timeline, it))?;
    let has_data = timeline.episodes_of(last_copy, Kind::Sync).any(|it| it.success().is_some());
    (is_current && has_data && !is_replaced && demoted.is_none()).then(|| {
        let finding = Finding::new("last-copy", ready, cause).with("who", name);
        let finding =
            finding.with("replica", analysis.writer(last_copy.last())).quote([last_copy.last()]);
        finding.advise(["keep-last-copy"]).state(State::Degraded)
    })
}

/// Why a process has no data, if it has loaded none.
fn empty_start(timeline: &Timeline<'_>, process: &Process) -> Option<Cause> {
    let is_new = timeline.lines(process, "myself.new").next();
    let lines = [is_new.or(process.start)?, process.ready?];
    let id = if is_new.is_some() { "lost-volume" } else { "empty-master" };
    (process.loaded == Loaded::Nothing).then(|| Cause::new(id, lines))
}

/// The processes that were following a master's server when this process of it started.
fn replicas_of<'t>(timeline: &'t Timeline<'t>, master: &Process) -> Vec<&'t Process> {
    let (start, node) = (master.first(), Node::Logged(master.server));
    let processes = (0..timeline.servers.len()).filter_map(|it| timeline.process_at(it, start));
    let follows = |process: &&Process| {
        process.server != master.server
            && timeline.directory.master_of(timeline, process, start) == Some(node)
            && timeline.role(process, start) == Some('S')
    };
    processes.filter(follows).collect()
}

/// A replica has reconnected to the same address and has copied an empty server. Either it got no keys, or
/// that server's log begins with an empty start.
fn emptied_replica(analysis: &Analysis<'_>, sync: &Episode) -> Option<Finding> {
    let timeline = analysis.timeline;
    let keys = sync.find(timeline, "load.keys")?;
    let replica = timeline.process(keys);
    let changes = timeline.lines(replica, "replica.link-lost|replica.synced|replica.resumed|follow.*|role.told-replica|migration.moves");
    let changes: Vec<Line> = changes.filter(|&line| line < sync.first()).collect();
    let lost = changes.last().copied().filter(|&line| timeline.is(line, "replica.link-lost"))?;
    let ms = timeline.ms(lost);
    let is_redirected =
        changes.iter().any(|&it| ms - timeline.ms(it) < 1000 && !timeline.is(it, "replica.*"));
    if is_redirected
        || sync.find(timeline, "replica.full-sync").is_none()
        || !had_writes(timeline, sync)
    {
        return None;
    }
    let source = timeline.directory.source(timeline, sync);
    let finding = match source.and_then(|server| timeline.process_at(server, keys)) {
        // A master that has been running all the time has lost nothing.
        Some(master) if master.start.is_none_or(|start| start < lost) => return None,
        Some(master)
            if timeline.lines(master, "replica.synced|replica.resumed").next().is_none() =>
        {
            let finding = Finding::new("data-loss", sync.last(), empty_start(timeline, master)?);
            finding.with("who", analysis.name(Node::Logged(master.server)))
        }
        None if timeline.value(keys, "n") == Some("0") => {
            Finding::new("data-loss.replica", sync.last(), Cause::new("empty-copy", [lost]))
                .state(State::Unknown)
        }
        Some(_) | None => return None,
    };
    Some(finding.quote([keys]).with("replica", analysis.writer(keys)).advise(["restore"]))
}

/// Whether the replica may have held keys before this sync. It did not if it had loaded none, and its offset
/// has only moved by the master's pings.
fn had_writes(timeline: &Timeline<'_>, sync: &Episode) -> bool {
    let replica = timeline.process(sync.first());
    let earlier = timeline
        .episodes_of(replica, Kind::Sync)
        .rfind(|it| it.last() < sync.first() && it.find(timeline, "replica.full-sync").is_some());
    let number = |episode: &Episode, ids, gap| {
        timeline.value(episode.find(timeline, ids)?, gap)?.parse::<i64>().ok()
    };
    let was_empty = earlier.and_then(|earlier| {
        let (keys, from) =
            (number(earlier, "load.keys", "n")?, number(earlier, "replica.full-sync", "offset")?);
        let moved = number(sync, "replica.asking", "offset")?.checked_sub(from)?.checked_sub(1)?;
        let pings = timeline.elapsed_ms(earlier.first(), sync.first())? / PING_MS + 1;
        Some(keys == 0 && moved % PING_BYTES == 0 && moved / PING_BYTES <= pings)
    });
    was_empty != Some(true)
}

/// A replica has taken over before it had any data.
fn empty_winner(analysis: &Analysis<'_>, won: Line) -> Option<Finding> {
    let timeline = analysis.timeline;
    let replica = timeline.process(won);
    let syncs = || timeline.episodes_of(replica, Kind::Sync).filter(|it| it.first() < won);
    let began = syncs().next()?.first();
    let at_zero = timeline
        .episode(won)?
        .lines
        .iter()
        .copied()
        .find(|&it| timeline.value(it, "offset") == Some("0"));
    let is_empty = replica.loaded == Loaded::Nothing
        || replica.loaded == Loaded::Unknown
            && at_zero.is_some()
            && syncs()
                .any(|it| it.find(timeline, "replica.full-sync|replica.no-history").is_some());
    (is_empty && syncs().all(|it| it.success().is_none())).then(|| {
        let finding = Finding::new(
            "failover.empty",
            won,
            Cause::new("no-sync", [began].into_iter().chain(at_zero)),
        );
        finding.with("new", analysis.writer(won)).advise(["save-old-master"])
    })
}
