//! Why was a server away?
//!
//! Its own log tells most: how its process ended, or what the same process wrote meanwhile. A server that is
//! cut off notices it and says so; one that is paused writes nothing until it is back.

use super::{
    Absence, Cause,
    absence::{ANSWER_MS, NOTICE_MS},
};
use crate::diagnose::logs::timeline::{End, Kind, Line, Outcome, Process, Timeline};

/// A server that comes back writes its first line within this time of the others noticing it.
const WAKE_MS: i64 = 10_000;

pub(super) fn of(timeline: &Timeline<'_>, absence: &Absence<'_>) -> Cause {
    let witnesses = absence.began.into_iter().chain(absence.refused);
    let own = absence.process.and_then(|process| {
        if absence.has_ended {
            failed_start(timeline, absence, process).or_else(|| ending(timeline, process))
        } else {
            silence(timeline, absence, process)
        }
    });
    own.unwrap_or_else(|| match absence.refused {
        Some(_) => Cause::new("not-listening", witnesses),
        None => Cause::new("silent", absence.declared),
    })
}

/// Whether the process of a server is known to have ended, so that it has to be started.
pub(super) fn is_stopped(cause: &Cause) -> bool {
    !matches!(cause.id, "silent" | "cut-off" | "script" | "disk" | "fork" | "paused")
}

/// What kept it away was that it could not start again.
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

fn ending(timeline: &Timeline<'_>, process: &Process) -> Option<Cause> {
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

/// The process logged no end before the others missed it.
fn silence(timeline: &Timeline<'_>, absence: &Absence<'_>, process: &Process) -> Option<Cause> {
    let noticed = absence.declared.unwrap_or(absence.first);
    let since = timeline.ms(noticed) - NOTICE_MS;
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
    let is_alone = |&line: &Line| {
        let outage = timeline.episode(line);
        timeline.ms(line) < until.saturating_sub(ANSWER_MS)
            && outage.is_none_or(|it| it.success().is_none_or(|end| end > noticed))
    };
    if let Some(line) = own("serving.fail|serving.minority").find(is_alone) {
        return Some(Cause::new("cut-off", [line].into_iter().chain(absence.declared)));
    }
    let Some(wakes) = process.lines.iter().copied().find(|&line| line > noticed) else {
        // Its log may just be older than the others; a connection that closes shows that it ended then.
        let lines = [process.last()].into_iter().chain(absence.began).chain(absence.refused);
        let is_closed = absence.refused.is_some()
            || absence.began.is_some_and(|line| timeline.is(line, "master.link-lost"));
        let is_whole = absence.back.is_none() && process.end == End::NotLogged;
        return (is_closed && is_whole).then(|| Cause::new("gone", lines));
    };
    if absence.refused.is_some() || (timeline.ms(wakes) - until).saturating_abs() > WAKE_MS {
        return None;
    }
    let lines = last_before.into_iter().chain([wakes]);
    let is_forking = last_before.and_then(|line| timeline.episode(line)).is_some_and(|episode| {
        matches!(episode.kind, Kind::ServeSync | Kind::Save | Kind::Rewrite)
            && !matches!(episode.outcome, Outcome::Succeeded(end) | Outcome::Failed(end) if end < noticed)
            && timeline.ms(episode.first()) >= since
    });
    Some(match own("disk.slow").rfind(|&line| Some(line) >= last_before) {
        Some(line) => Cause::new("disk", [line]),
        None if is_forking => Cause::new("fork", lines),
        None => Cause::new("paused", lines),
    })
}
