//! Starts instances that are not running. A failure is reported and the others still start, because
//! they may hold the rest of a cluster's keys.

use std::{
    process::Child,
    time::{Duration, Instant},
};

use anyhow::bail;
use tokio::{runtime, signal, time};

use super::{
    instance::{Instance, POLL_INTERVAL},
    login::Readiness,
    ownership::Process,
};
use crate::{
    lang::t,
    platform::{
        net::{is_airplay_port, is_free},
        process::{Pid, find_program},
    },
    shell::Shell,
    terminal::print_line,
};

/// A process that does not answer within this time has failed, unless it is loading.
const START_TIMEOUT: Duration = Duration::from_secs(30);
/// How long to wait for a port to be released.
const PORT_TIMEOUT: Duration = Duration::from_secs(2);

/// Writes an instance's files before its process starts.
pub(crate) type Configure<'a> = &'a dyn Fn(&Instance) -> anyhow::Result<()>;

/// The ports of instances that did not start. The reasons have been printed.
#[derive(Debug, Default)]
#[must_use]
pub(crate) struct Failures(Vec<u16>);

impl Failures {
    /// Records a failure and prints its reason.
    pub(crate) fn add(&mut self, instance: &Instance, reason: &str) {
        self.0.push(instance.port);
        print_line(&failure_message(instance, reason));
    }

    pub(crate) fn ports(&self) -> &[u16] {
        &self.0
    }

    /// Adds the failures of another attempt.
    pub(crate) fn join(&mut self, others: Self) {
        self.0.extend(others.0);
    }

    /// An error that lists the ports, if there are any.
    pub(crate) fn into_result(self) -> anyhow::Result<()> {
        if self.0.is_empty() {
            return Ok(());
        }
        let ports: Vec<String> = self.0.iter().map(u16::to_string).collect();
        bail!("did not start: {}", ports.join(", "))
    }
}

/// Starts the instances that are not running. Ctrl-C kills only the processes that this call
/// spawned.
pub(crate) fn start(instances: &[Instance], configure: Configure<'_>) -> anyhow::Result<Failures> {
    let runtime = runtime::Builder::new_current_thread().enable_all().build()?;
    let mut started = Vec::new();
    let outcome = runtime.block_on(async {
        tokio::select! {
            failures = start_all(instances, configure, &mut started) => Some(failures),
            _ = signal::ctrl_c() => None,
        }
    });
    if let Some(failures) = outcome {
        return Ok(failures);
    }
    for (_, child) in &mut started {
        drop(child.kill());
        drop(child.wait());
    }
    bail!("interrupted")
}

async fn start_all(
    instances: &[Instance],
    configure: Configure<'_>,
    started: &mut Vec<(Instance, Child)>,
) -> Failures {
    let mut failures = Failures::default();
    for instance in instances {
        match spawn_if_stopped(instance, configure).await {
            Ok(Some(child)) => started.push((instance.clone(), child)),
            Ok(None) => {}
            Err(reason) => failures.add(instance, &format!("{reason:#}")),
        }
    }
    for (instance, child) in started {
        let port = instance.port;
        match wait_until_ready(instance, child).await {
            Ok(pid) => print_line(&t!("process-ready", port, pid)),
            Err(reason) => {
                failures.add(instance, &format!("{reason:#}"));
                drop(child.kill());
                drop(child.wait());
            }
        }
    }
    failures
}

/// The message for a failed start, with advice if a data file is damaged.
fn failure_message(instance: &Instance, reason: &str) -> String {
    let (port, folder) = (instance.port, Shell::detect().quote(&instance.folder));
    let is_damaged =
        ["append only file", "AOF", "RDB", "rdb file"].iter().any(|word| reason.contains(word));
    if !is_damaged {
        return format!("{port}: did not start. {reason}");
    }
    // The log suggests checking one file. Suggest the whole folder instead.
    let reason =
        reason.split_once(" What can be saved of it: ").map_or(reason, |(reason, _)| reason);
    format!("{port}: did not start. {reason}\n       What can be saved: slotscope check {folder}")
}

/// Spawns the process, unless it is running already.
async fn spawn_if_stopped(
    instance: &Instance,
    configure: Configure<'_>,
) -> anyhow::Result<Option<Child>> {
    let port = instance.port;
    if let Some(pid) = live_pid(instance).await {
        print_line(&t!("process-already-running", port, pid));
        return Ok(None);
    }
    await_port(instance).await?;
    configure(instance)?;
    let folder = instance.folder.display();
    print_line(&t!("process-starting", port, folder));
    instance.start().map(Some)
}

/// The pid of the instance's process. A process that was just killed still looks alive, so this
/// waits until it answers or disappears.
async fn live_pid(instance: &Instance) -> Option<Pid> {
    let started_at = Instant::now();
    loop {
        let pid = match instance.process() {
            Process::NotRunning => return None,
            Process::Paused(pid) => return Some(pid),
            Process::Running(pid) => pid,
        };
        if instance.login().probe() != Readiness::NoAnswer || started_at.elapsed() > START_TIMEOUT {
            return Some(pid);
        }
        time::sleep(POLL_INTERVAL).await;
    }
}

/// Whether there is a program of this name or path.
pub(crate) fn can_run(program: &str) -> bool {
    find_program(program).is_some()
}

/// Waits for the port, which a process that was just killed may still hold.
async fn await_port(instance: &Instance) -> anyhow::Result<()> {
    let started_at = Instant::now();
    while !is_free(instance.port) {
        if started_at.elapsed() > PORT_TIMEOUT {
            bail!("Port {} is taken by {}.", instance.port, describe_port_owner(instance));
        }
        time::sleep(POLL_INTERVAL).await;
    }
    Ok(())
}

/// Describes the process that occupies an instance's port.
pub(crate) fn describe_port_owner(instance: &Instance) -> String {
    match instance.foreign_server() {
        Some(foreign) => foreign.to_string(),
        None if is_airplay_port(instance.port) => {
            "another program, on a Mac usually AirPlay Receiver (a switch in System Settings)"
                .into()
        }
        None => "another program".into(),
    }
}

/// Waits until the process answers, and returns its pid. If it exits instead, the error has its
/// last output.
async fn wait_until_ready(instance: &Instance, child: &mut Child) -> anyhow::Result<Pid> {
    let mut started_at = Instant::now();
    let mut is_reported = false;
    loop {
        if let Some(status) = child.try_wait()? {
            // With `daemonize yes`, the child exits and another process continues.
            if !status.success() || instance.pid().is_none() {
                bail!("{}", instance.startup_error());
            }
        }
        match instance.login().probe() {
            Readiness::Ready(reported) => {
                // Our own process must be the one that answers.
                let pid =
                    instance.pid().filter(|pid| reported.is_none_or(|reported| reported == *pid));
                if let Some(pid) = pid {
                    instance.finish_startup()?;
                    return Ok(pid);
                }
            }
            Readiness::Loading => {
                started_at = Instant::now();
                if !std::mem::replace(&mut is_reported, true) {
                    print_line(&format!("{}: is reading its data", instance.port));
                }
            }
            Readiness::NoAnswer => {}
        }
        if started_at.elapsed() > START_TIMEOUT {
            bail!("It does not answer: {}", instance.startup_error());
        }
        time::sleep(POLL_INTERVAL).await;
    }
}
