//! Runs processes that do not run yet. One that fails is told with its reason, and the others go on: they may
//! hold the rest of a cluster's keys.

use std::{
    process::Child,
    time::{Duration, Instant},
};

use anyhow::bail;
use tokio::{runtime, signal, time};

use super::{
    instance::{Instance, LOOK_AGAIN},
    login::Greeting,
    ownership::Process,
};
use crate::{
    lang::t,
    platform::{
        net::{is_airplay_port, is_free},
        process::{Pid, find_program},
    },
    shell::Shell,
    terminal::say,
};

/// What does not answer within this time has failed, unless it is reading its data.
const START_PATIENCE: Duration = Duration::from_secs(30);
/// A port still taken after this time is used by others.
const PORT_PATIENCE: Duration = Duration::from_secs(2);

/// Writes a place's files before its process starts.
pub(crate) type Configure<'a> = &'a dyn Fn(&Instance) -> anyhow::Result<()>;

/// Those that did not start. Each was told with its reason.
#[derive(Debug, Default)]
#[must_use]
pub(crate) struct Failures(Vec<u16>);

impl Failures {
    /// Tells one.
    pub(crate) fn add(&mut self, place: &Instance, why: &str) {
        self.0.push(place.port);
        say(&told(place, why));
    }

    /// Their ports.
    pub(crate) fn ports(&self) -> &[u16] {
        &self.0
    }

    /// Takes the others' over.
    pub(crate) fn join(&mut self, others: Self) {
        self.0.extend(others.0);
    }

    /// An error with all of them, if there are any.
    pub(crate) fn none(self) -> anyhow::Result<()> {
        if self.0.is_empty() {
            return Ok(());
        }
        let ports: Vec<String> = self.0.iter().map(u16::to_string).collect();
        bail!("did not start: {}", ports.join(", "))
    }
}

/// Runs what does not run yet. If the person stops it, those that this call began are ended; those that ran
/// before stay.
pub(crate) fn start(places: &[Instance], configure: Configure<'_>) -> anyhow::Result<Failures> {
    let runtime = runtime::Builder::new_current_thread().enable_all().build()?;
    let mut started = Vec::new();
    let ended = runtime.block_on(async {
        tokio::select! {
            failures = start_all(places, configure, &mut started) => Some(failures),
            _ = signal::ctrl_c() => None,
        }
    });
    if let Some(failures) = ended {
        return Ok(failures);
    }
    for (_, child) in &mut started {
        drop(child.kill());
        drop(child.wait());
    }
    bail!("interrupted")
}

async fn start_all(
    places: &[Instance],
    configure: Configure<'_>,
    started: &mut Vec<(Instance, Child)>,
) -> Failures {
    let mut failures = Failures::default();
    for place in places {
        match begin(place, configure).await {
            Ok(Some(child)) => started.push((place.clone(), child)),
            Ok(None) => {}
            Err(why) => failures.add(place, &format!("{why:#}")),
        }
    }
    for (place, child) in started {
        let port = place.port;
        match wait_for(place, child).await {
            Ok(pid) => say(&t!("process-ready", port, pid)),
            Err(why) => {
                failures.add(place, &format!("{why:#}"));
                drop(child.kill());
                drop(child.wait());
            }
        }
    }
    failures
}

/// Why one did not start, and what helps if its files are the reason.
fn told(place: &Instance, why: &str) -> String {
    let (port, folder) = (place.port, Shell::here().quote(&place.folder));
    let is_damaged =
        ["append only file", "AOF", "RDB", "rdb file"].iter().any(|word| why.contains(word));
    if !is_damaged {
        return format!("{port}: did not start. {why}");
    }
    // Its log names the one file; here all of them are meant, by a shorter name.
    let why = why.split_once(" What can be saved of it: ").map_or(why, |(why, _)| why);
    format!("{port}: did not start. {why}\n       What can be saved: slotscope check {folder}")
}

/// Starts one, unless it runs.
async fn begin(place: &Instance, configure: Configure<'_>) -> anyhow::Result<Option<Child>> {
    let port = place.port;
    if let Some(pid) = survivor(place).await {
        say(&t!("process-already-running", port, pid));
        return Ok(None);
    }
    await_port(place).await?;
    configure(place)?;
    let folder = place.folder.display();
    say(&t!("process-starting", port, folder));
    place.start().map(Some)
}

/// The pid of what runs here. One that was killed a moment ago still looks alive, but it
/// does not answer any more.
async fn survivor(place: &Instance) -> Option<Pid> {
    let begun = Instant::now();
    loop {
        let pid = match place.process() {
            Process::Gone => return None,
            Process::Paused(pid) => return Some(pid),
            Process::Runs(pid) => pid,
        };
        if place.door().knock() != Greeting::Silence || begun.elapsed() > START_PATIENCE {
            return Some(pid);
        }
        time::sleep(LOOK_AGAIN).await;
    }
}

/// Whether there is a program of this name or path.
pub(crate) fn can_run(program: &str) -> bool {
    find_program(program).is_some()
}

/// One that was killed a moment ago still holds its port.
async fn await_port(place: &Instance) -> anyhow::Result<()> {
    let begun = Instant::now();
    while !is_free(place.port) {
        if begun.elapsed() > PORT_PATIENCE {
            bail!("Port {} is taken by {}.", place.port, taken_by(place));
        }
        time::sleep(LOOK_AGAIN).await;
    }
    Ok(())
}

/// Who has a place's port, as far as it says.
pub(crate) fn taken_by(place: &Instance) -> String {
    match place.stranger() {
        Some(stranger) => stranger.to_string(),
        None if is_airplay_port(place.port) => {
            "another program, on a Mac usually AirPlay Receiver (a switch in System Settings)"
                .into()
        }
        None => "another program".into(),
    }
}

/// Waits until the process answers, and gives its pid; if it ends instead, fails with what it said last.
async fn wait_for(place: &Instance, child: &mut Child) -> anyhow::Result<Pid> {
    let mut begun = Instant::now();
    let mut is_told = false;
    loop {
        if let Some(status) = child.try_wait()? {
            // With `daemonize yes` in its file another process goes on.
            if !status.success() || place.pid().is_none() {
                bail!("{}", place.last_words());
            }
        }
        match place.door().knock() {
            Greeting::Ready(own) => {
                // Our own process must be the one that answers.
                let pid = place.pid().filter(|pid| own.is_none_or(|own| own == *pid));
                if let Some(pid) = pid {
                    place.has_started()?;
                    return Ok(pid);
                }
            }
            Greeting::Loads => {
                begun = Instant::now();
                if !std::mem::replace(&mut is_told, true) {
                    say(&format!("{}: is reading its data", place.port));
                }
            }
            Greeting::Silence => {}
        }
        if begun.elapsed() > START_PATIENCE {
            bail!("It does not answer: {}", place.last_words());
        }
        time::sleep(LOOK_AGAIN).await;
    }
}
