//! Local server and sentinel processes, each in its own folder: starting, stopping, pausing and
//! killing them.
//!
//! `create_cluster` and `create_sentinels` decide which processes exist, and show their state.

pub(crate) mod action;
pub(crate) mod instance;
pub(crate) mod labels;
pub(crate) mod login;
pub(crate) mod logs;
pub(crate) mod ownership;
mod start;
pub(crate) mod watch;

use std::{fs, path::Path};

use anyhow::{anyhow, bail};

use self::instance::{Instance, StopOutcome, control};
pub(crate) use self::start::{Configure, Failures, can_run, describe_port_owner, start};
use crate::{
    lang::t,
    platform::{self, process},
    terminal::print_line,
};

/// Creates a folder for server files, if it does not exist.
pub(crate) fn create_folder(folder: &Path) -> anyhow::Result<()> {
    fs::create_dir_all(folder).map_err(|error| {
        anyhow!(
            "cannot make the folder {}: go to a folder that you can write to, or name one with --dir ({})",
            folder.display(),
            platform::error_text(&error)
        )
    })
}

/// Shuts down the running instances, then starts all of them.
pub(crate) fn restart(instances: &[Instance], configure: Configure<'_>) -> anyhow::Result<()> {
    let (stopped, still_running) = stop_for_restart(instances)?;
    let mut failures = start(&stopped, configure)?;
    failures.join(still_running);
    failures.into_result()
}

/// Stops instances before a restart. Returns the stopped ones, and those that refused to stop.
pub(crate) fn stop_for_restart(
    instances: &[Instance],
) -> anyhow::Result<(Vec<Instance>, Failures)> {
    let (mut stopped, mut still_running) = (Vec::new(), Failures::default());
    for instance in instances {
        match instance.stop()? {
            StopOutcome::Stopped => {
                let port = instance.port;
                print_line(&t!("process-stopped", port));
            }
            StopOutcome::NotRunning => {}
            StopOutcome::CannotSave => {
                still_running.add(instance, &save_failed_message(instance));
                continue;
            }
        }
        stopped.push(instance.clone());
    }
    Ok((stopped, still_running))
}

/// The message for a server that does not shut down because it cannot save.
fn save_failed_message(instance: &Instance) -> String {
    format!(
        "It still runs, because it cannot write its data to disk ({1} says why): ending it would lose what is \
         only in its memory. Make room and try again. `kill {0}` ends it all the same.",
        instance.port,
        instance.log().display()
    )
}

pub(crate) fn kill(instances: &[Instance]) -> anyhow::Result<()> {
    for instance in instances {
        let port = instance.port;
        print_line(&match instance.kill()? {
            true => t!("process-killed", port),
            false => t!("process-not-running", port),
        });
    }
    Ok(())
}

/// Freezes processes. `resume` is the command line to suggest for unfreezing, without the port.
pub(crate) fn pause(instances: &[Instance], resume: &str) -> anyhow::Result<()> {
    for instance in instances {
        let Some(pid) = instance.pid() else { bail!("{} is not running", instance.port) };
        control(pid, process::pause)?;
        print_line(&format!("{0}: paused; `{resume} {0}` lets it go on", instance.port));
    }
    Ok(())
}

pub(crate) fn resume(instances: &[Instance]) -> anyhow::Result<()> {
    for instance in instances {
        let Some(pid) = instance.pid() else { bail!("{} is not running", instance.port) };
        control(pid, process::resume)?;
        print_line(&format!("{}: goes on", instance.port));
    }
    Ok(())
}

/// Shuts the instances down. A failure does not prevent the others from stopping.
pub(crate) fn stop(instances: &[Instance]) -> anyhow::Result<()> {
    let mut still_running = Vec::new();
    for instance in instances {
        let port = instance.port;
        match instance.stop() {
            Ok(StopOutcome::Stopped) => print_line(&t!("process-stopped", port)),
            Ok(StopOutcome::NotRunning) => match instance.foreign_server() {
                None => print_line(&t!("process-not-running", port)),
                Some(foreign) => print_line(&format!(
                    "{0}: was not running. On port {0} is {foreign}, which stays.",
                    instance.port
                )),
            },
            Ok(StopOutcome::CannotSave) => {
                print_line(&format!("{}: {}", instance.port, save_failed_message(instance)));
                still_running.push(instance.port.to_string());
            }
            Err(error) => {
                print_line(&format!("{}: {error:#}", instance.port));
                still_running.push(instance.port.to_string());
            }
        }
    }
    if still_running.is_empty() {
        Ok(())
    } else {
        bail!("still running: {}", still_running.join(", "))
    }
}

/// Removes the instances' files, and `dir` if it is then empty. Removes nothing while any instance
/// is running, because the stopped ones are still part of its cluster.
pub(crate) fn clean(dir: &Path, instances: &[Instance]) -> anyhow::Result<()> {
    let describe_if_in_use = |instance: &Instance| match instance.pid() {
        Some(pid) => Some(format!("{} (pid {pid})", instance.port)),
        None => instance.is_locked().then(|| instance.port.to_string()),
    };
    let used: Vec<String> = instances.iter().filter_map(describe_if_in_use).collect();
    if !used.is_empty() {
        bail!(
            "nothing was removed, because these still run: {}. `stop` ends them",
            used.join(", ")
        );
    }
    for instance in instances {
        let kept = instance.clean()?;
        let kept = if kept.is_empty() {
            String::new()
        } else {
            format!("; not from a server, so it stays: {}", kept.join(", "))
        };
        print_line(&format!("{}: files removed{kept}", instance.port));
    }
    logs::clear_fault_time(dir);
    drop(fs::remove_dir(dir));
    Ok(())
}

/// Sends a command to every running instance, and prints the replies.
pub(crate) fn call(instances: &[Instance], command: &[String]) -> anyhow::Result<()> {
    let running: Vec<&Instance> =
        instances.iter().filter(|instance| instance.pid().is_some()).collect();
    if running.is_empty() {
        bail!("none of them is running");
    }
    for instance in running {
        let reply = instance.login().open().and_then(|mut connection| connection.request(command));
        let text = reply.map_or_else(|error| error.to_string(), |reply| reply.to_text());
        // A multi-line reply starts on its own line.
        let separator = if text.trim_end().contains('\n') { '\n' } else { ' ' };
        print_line(&format!("{}:{separator}{}", instance.port, text.trim_end()));
    }
    Ok(())
}

/// Selects the instances with these ports, or all if `ports` is empty.
pub(crate) fn select_by_port(
    instances: Vec<Instance>,
    ports: &[u16],
) -> anyhow::Result<Vec<Instance>> {
    let known = |port: &&u16| instances.iter().any(|instance| instance.port == **port);
    if let Some(unknown) = ports.iter().find(|port| !known(port)) {
        let all: Vec<String> = instances.iter().map(|instance| instance.port.to_string()).collect();
        bail!("there is none on port {unknown}, but on {}", all.join(", "));
    }
    let is_selected = |instance: &Instance| ports.is_empty() || ports.contains(&instance.port);
    Ok(instances.into_iter().filter(is_selected).collect())
}
