//! Findings about keys that are lost, or are about to be.
//!
//! If a master restarts with less data and stays the master, its replicas lose the same data in
//! their next full sync. The keys that a process loads at startup say nothing about any sync.

use super::{
    Analysis, Cause, Finding, PING_BYTES, SAME_EVENT_MS, Severity, absence::promotions, has_no_link,
};
use crate::diagnose::{
    logs::timeline::{End, Episode, EpisodeKind, Line, Loaded, Node, Process, Timeline},
    status::State,
};

/// Only this many of the latest processes and syncs are examined.
const RECENT_MAX: usize = 200;
/// The default interval at which a master pings its replicas.
const PING_MS: i64 = 10_000;

pub(super) fn find(analysis: &mut Analysis<'_>) {
    let timeline = analysis.timeline;
    let recent = timeline.processes.iter().rev().take(RECENT_MAX);
    let restarts = recent.filter(|it| it.first() >= timeline.complete_from);
    let mut findings: Vec<Finding> =
        restarts.filter_map(|it| LossyRestart::detect(timeline, it)?.finding(analysis)).collect();
    let syncs =
        timeline.episodes.iter().rev().filter(|it| it.kind == EpisodeKind::Sync).take(RECENT_MAX);
    let is_new = |sync: &&Episode| !findings.iter().any(|it| it.proof.contains(&sync.last()));
    let emptied = syncs.filter(is_new).find_map(|sync| find_emptied_replica(analysis, sync));
    findings.extend(emptied);
    findings
        .extend(promotions(timeline).filter_map(|won| find_empty_promotion(analysis, won)).last());
    // Servers that lose their data together have one cause.
    findings.dedup_by_key(|it| it.id);
    analysis.findings.extend(findings.into_iter().map(|it| it.severity(Severity::DataLoss)));
}

/// A master that has restarted without its data, or with an old snapshot.
struct LossyRestart<'t> {
    timeline: &'t Timeline<'t>,
    /// The process after the restart.
    master: &'t Process,
    /// The process before the restart, if the log has it.
    previous: Option<&'t Process>,
    ready: Line,
    cause: Cause,
    /// The line at which the master became a replica, if it did.
    demoted: Option<Line>,
    replicas: Vec<&'t Process>,
}

impl<'t> LossyRestart<'t> {
    fn detect(timeline: &'t Timeline<'t>, master: &'t Process) -> Option<Self> {
        let (ready, previous) = (master.ready?, timeline.previous(master));
        let cause = match master.loaded {
            Loaded::Nothing => empty_start(timeline, master)?,
            Loaded::Snapshot(line) => {
                let unsaved = previous.filter(|it| ended_without_saving(timeline, it))?;
                Cause::new("old-snapshot", [unsaved.last(), line])
            }
            Loaded::AppendOnlyFile(_) | Loaded::Unknown => return None,
        };
        let was_master = match previous {
            Some(previous) => timeline.role(previous, previous.last()) == Some('M'),
            // Without earlier lines, only the nodes.conf shows that the server has run before.
            None => timeline.lines(master, "myself.loaded").next().is_some(),
        };
        let mut demotions =
            timeline.lines(master, "follow.slots-lost|role.told-replica|replica.connecting");
        was_master.then(|| Self {
            timeline,
            master,
            previous,
            ready,
            cause,
            demoted: demotions.next(),
            replicas: replicas_of(timeline, master),
        })
    }

    /// Reports the replica that has lost its data as well, or that still holds the last copy.
    fn finding(&self, analysis: &Analysis<'_>) -> Option<Finding> {
        let finding = if self.replicas.is_empty() {
            self.loss_in_master_log()
        } else if let Some(sync) = self.replicas.iter().find_map(|it| self.received_sync(it)) {
            self.loss_in_replica_log(analysis, sync)
        } else {
            self.last_copy(analysis)
        };
        Some(finding?.with("who", analysis.name(Node::Logged(self.master.server))))
    }

    /// The master has sent a full sync to a replica whose own log is missing.
    fn loss_in_master_log(&self) -> Option<Finding> {
        let (timeline, sync) = (self.timeline, self.served_sync()?);
        let replica = timeline.value(sync.first(), "who")?;
        let had_replica = self
            .previous
            .is_some_and(|it| timeline.lines(it, "master.synced|sync.partial").next().is_some());
        let had_history =
            sync.find(timeline, "sync.full.other-history|sync.full.lost-writes").is_some();
        (had_replica || had_history).then(|| self.loss(sync).with("replica", replica))
    }

    fn loss_in_replica_log(&self, analysis: &Analysis<'_>, sync: &Episode) -> Option<Finding> {
        let timeline = self.timeline;
        // A partial resync has none of these lines, and proves that nothing was missing.
        let loaded = sync
            .find(timeline, "load.keys")
            .or_else(|| sync.find(timeline, "replica.loading|replica.full-sync"))?;
        had_writes(timeline, sync)
            .then(|| self.loss(sync).quote([loaded]).with("replica", analysis.writer(sync.last())))
    }

    fn loss(&self, sync: &Episode) -> Finding {
        Finding::new("data-loss", sync.last(), self.cause.clone()).advise(["restore"])
    }

    /// A replica with data has not reconnected yet, and will lose that data when it does.
    fn last_copy(&self, analysis: &Analysis<'_>) -> Option<Finding> {
        let timeline = self.timeline;
        let replica = self
            .replicas
            .iter()
            .find(|it| it.end == End::NotLogged && has_no_link(timeline, it))?;
        let has_data =
            timeline.episodes_of(replica, EpisodeKind::Sync).any(|it| it.success().is_some());
        let is_running = timeline.next(self.master).is_none() && self.master.end == End::NotLogged;
        let is_replaced = promotions(timeline).any(|won| {
            Some(won) > self.previous.map(Process::last)
                && self.replicas.iter().any(|it| it.server == timeline.server(won))
        });
        (is_running && has_data && !is_replaced && self.demoted.is_none()).then(|| {
            Finding::new("last-copy", self.ready, self.cause.clone())
                .with("replica", analysis.writer(replica.last()))
                .quote([replica.last()])
                .advise(["keep-last-copy"])
                .state(State::Degraded)
        })
    }

    /// The first full sync that the master completed, in its own log.
    fn served_sync(&self) -> Option<&'t Episode> {
        self.timeline.episodes_of(self.master, EpisodeKind::ServeSync).find(|sync| {
            sync.find(self.timeline, "master.synced").is_some_and(|line| self.is_master_at(line))
        })
    }

    /// A replica's first successful sync after the restart, if this master was its source.
    fn received_sync(&self, replica: &Process) -> Option<&'t Episode> {
        let timeline = self.timeline;
        let sync = timeline
            .processes_of(replica.server)
            .filter(|process| process.first() >= replica.first())
            .flat_map(|process| timeline.episodes_of(process, EpisodeKind::Sync))
            .find(|sync| sync.last() > self.ready && sync.success().is_some())?;
        let is_from_master = match timeline.directory.source(timeline, sync) {
            Some(server) => server == self.master.server,
            None => self.served_sync().is_some(),
        };
        (is_from_master && self.is_master_at(sync.first())).then_some(sync)
    }

    fn is_master_at(&self, line: Line) -> bool {
        self.demoted.is_none_or(|demoted| line < demoted)
    }
}

fn ended_without_saving(timeline: &Timeline<'_>, process: &Process) -> bool {
    match process.end {
        End::Shutdown(stop) => !timeline.lines(process, "save.done").any(|line| line > stop),
        End::Crash(_) | End::Fatal(_) | End::Killed(_) => true,
        End::NotLogged => false,
    }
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
fn find_emptied_replica(analysis: &Analysis<'_>, sync: &Episode) -> Option<Finding> {
    let timeline = analysis.timeline;
    let keys = sync.find(timeline, "load.keys")?;
    let replica = timeline.process(keys);
    let changes = timeline.lines(replica, "replica.link-lost|replica.synced|replica.resumed|follow.*|role.told-replica|migration.moves");
    let changes: Vec<Line> = changes.filter(|&line| line < sync.first()).collect();
    let lost = changes.last().copied().filter(|&line| timeline.is(line, "replica.link-lost"))?;
    let ms = timeline.ms(lost);
    let is_redirected = changes
        .iter()
        .any(|&it| ms - timeline.ms(it) < SAME_EVENT_MS && !timeline.is(it, "replica.*"));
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
        .episodes_of(replica, EpisodeKind::Sync)
        .rfind(|it| it.last() < sync.first() && it.find(timeline, "replica.full-sync").is_some());
    let number = |episode: &Episode, ids, capture| {
        timeline.value(episode.find(timeline, ids)?, capture)?.parse::<i64>().ok()
    };
    let was_empty = earlier.and_then(|earlier| {
        let (keys, from) =
            (number(earlier, "load.keys", "n")?, number(earlier, "replica.full-sync", "offset")?);
        let moved = number(sync, "replica.asking", "offset")?.checked_sub(from)?.checked_sub(1)?;
        let pings = timeline.elapsed_ms(earlier.first(), sync.first())? / PING_MS + 1;
        let ping_bytes = i64::from(PING_BYTES);
        Some(keys == 0 && moved % ping_bytes == 0 && moved / ping_bytes <= pings)
    });
    was_empty != Some(true)
}

/// A replica has taken over before it had any data.
fn find_empty_promotion(analysis: &Analysis<'_>, won: Line) -> Option<Finding> {
    let timeline = analysis.timeline;
    let replica = timeline.process(won);
    let syncs = || timeline.episodes_of(replica, EpisodeKind::Sync).filter(|it| it.first() < won);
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
