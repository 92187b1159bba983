//! Determines why a server was unavailable.
//!
//! The best evidence is the server's own log: how its process ended, or what the process wrote
//! meanwhile. An isolated server logs that it is isolated; a paused one writes nothing until it
//! resumes.

use super::{
    Absence, Cause,
    absence::{DETECTION_MS, REACTION_MS},
};
use crate::diagnose::logs::timeline::{End, EpisodeKind, Line, Outcome, Process, Timeline};

/// A server that comes back writes its first line within this time of the others noticing it.
const RESUME_MS: i64 = 10_000;

pub(super) fn find(timeline: &Timeline<'_>, absence: &Absence<'_>) -> Cause {
    let evidence = absence.began.into_iter().chain(absence.refused);
    let own = absence.process.and_then(|process| {
        if absence.has_ended {
            failed_start(timeline, absence, process).or_else(|| exit_cause(timeline, process))
        } else {
            silence_cause(timeline, absence, process)
        }
    });
    own.unwrap_or_else(|| match absence.refused {
        Some(_) => Cause::new("not-listening", evidence),
        None => Cause::new("silent", absence.marked_fail),
    })
}

/// Whether the process of a server is known to have ended, so that it has to be started.
pub(super) fn is_stopped(cause: &Cause) -> bool {
    !matches!(cause.id, "silent" | "cut-off" | "script" | "disk" | "fork" | "paused")
}

/// The cause, if the server stayed away because it failed to start again.
fn failed_start(
    timeline: &Timeline<'_>,
    absence: &Absence<'_>,
    process: &Process,
) -> Option<Cause> {
    let later = timeline.processes_of(process.server).filter(|it| it.first() > process.first());
    let End::Fatal(error) = later.take_while(|it| it.never_ran()).last()?.end else { return None };
    let id = if timeline.is(error, "port.*") {
        "port-taken"
    } else if timeline.is(error, "load.*") {
        "files-unreadable"
    } else {
        "no-start"
    };
    let detail = timeline.lines(timeline.process(error), "port.error").next();
    Some(Cause::new(id, [absence.first, detail.unwrap_or(error)]))
}

fn exit_cause(timeline: &Timeline<'_>, process: &Process) -> Option<Cause> {
    Some(match process.end {
        End::NotLogged => return None,
        End::Shutdown(line) => match timeline.lines(process, "stop.signal").next_back() {
            Some(signal) => Cause::new("signal", [signal, line]),
            None => Cause::new("shutdown", [line]),
        },
        End::Crash(line) => {
            let reason = timeline.lines(process, "crash.signal|crash.check|crash.memory").next();
            Cause::new("crash", [reason.unwrap_or(line)])
        }
        End::Fatal(line) => Cause::new("fatal", [line]),
        End::Killed(restart) => Cause::new("killed", [process.last(), restart]),
    })
}

/// The cause, if the process logged no end before its peers lost contact.
fn silence_cause(
    timeline: &Timeline<'_>,
    absence: &Absence<'_>,
    process: &Process,
) -> Option<Cause> {
    let noticed = absence.marked_fail.unwrap_or(absence.first);
    let since = timeline.ms(noticed) - DETECTION_MS;
    let until = absence.back.map_or(i64::MAX, |back| timeline.ms(back));
    let own = |ids| {
        timeline.lines(process, ids).filter(move |&it| (since..until).contains(&timeline.ms(it)))
    };
    let last_before = process.lines.iter().copied().rfind(|&line| line < noticed);
    // A script that had ended would have let the server write something else.
    let script = own("script.slow").rfind(|&line| Some(line) >= last_before);
    if let Some(line) = script {
        return Some(Cause::new("script", [line]));
    }
    let is_isolated = |&line: &Line| {
        let outage = timeline.episode(line);
        timeline.ms(line) < until.saturating_sub(REACTION_MS)
            && outage.is_none_or(|it| it.success().is_none_or(|end| end > noticed))
    };
    if let Some(line) = own("serving.fail|serving.minority").find(is_isolated) {
        return Some(Cause::new("cut-off", [line].into_iter().chain(absence.marked_fail)));
    }
    let Some(resumed) = process.lines.iter().copied().find(|&line| line > noticed) else {
        // This log may just have been copied before the others. A closed connection proves that the
        // process ended.
        let lines = [process.last()].into_iter().chain(absence.began).chain(absence.refused);
        let is_closed = absence.refused.is_some()
            || absence.began.is_some_and(|line| timeline.is(line, "master.link-lost"));
        let is_whole = absence.back.is_none() && process.end == End::NotLogged;
        return (is_closed && is_whole).then(|| Cause::new("gone", lines));
    };
    if absence.refused.is_some() || (timeline.ms(resumed) - until).saturating_abs() > RESUME_MS {
        return None;
    }
    let lines = last_before.into_iter().chain([resumed]);
    let is_forking = last_before.and_then(|line| timeline.episode(line)).is_some_and(|episode| {
        matches!(episode.kind, EpisodeKind::ServeSync | EpisodeKind::Save | EpisodeKind::Rewrite)
            && !matches!(episode.outcome, Outcome::Succeeded(end) | Outcome::Failed(end) if end < noticed)
            && timeline.ms(episode.first()) >= since
    });
    Some(match own("disk.slow").rfind(|&line| Some(line) >= last_before) {
        Some(line) => Cause::new("disk", [line]),
        None if is_forking => Cause::new("fork", lines),
        None => Cause::new("paused", lines),
    })
}
