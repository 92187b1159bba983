//! Processes of this machine for a class to break, each with a folder of its own: how they are started
//! and ended, and what befalls them in between.
//!
//! `create_cluster` and `create_sentinels` say which ones, and show what became of them.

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

use self::instance::{Instance, Stopped, control};
pub(crate) use self::start::{Configure, Failures, can_run, start, taken_by};
use crate::{
    lang::t,
    platform::{self, process},
    terminal::say,
};

/// Makes the folder for servers' files, unless it is there.
pub(crate) fn make_folder(folder: &Path) -> anyhow::Result<()> {
    fs::create_dir_all(folder).map_err(|error| {
        anyhow!(
            "cannot make the folder {}: go to a folder that you can write to, or name one with --dir ({})",
            folder.display(),
            platform::error_text(&error)
        )
    })
}

/// Ends processes in good order if they run, and starts them again.
pub(crate) fn restart(places: &[Instance], configure: Configure<'_>) -> anyhow::Result<()> {
    let (ended, left) = end(places)?;
    let mut failures = start(&ended, configure)?;
    failures.join(left);
    failures.none()
}

/// Ends those that run, before they start again: who is down now, and who stays as it is because it cannot end.
pub(crate) fn end(places: &[Instance]) -> anyhow::Result<(Vec<Instance>, Failures)> {
    let (mut ended, mut left) = (Vec::new(), Failures::default());
    for place in places {
        match place.stop()? {
            Stopped::Yes => {
                let port = place.port;
                say(&t!("process-stopped", port));
            }
            Stopped::WasGone => {}
            Stopped::Refuses => {
                left.add(place, &refuses(place));
                continue;
            }
        }
        ended.push(place.clone());
    }
    Ok((ended, left))
}

/// A server does not end before its data is on disk, and this is better so.
fn refuses(place: &Instance) -> String {
    format!(
        "It still runs, because it cannot write its data to disk ({1} says why): ending it would lose what is \
         only in its memory. Make room and try again. `kill {0}` ends it all the same.",
        place.port,
        place.log().display()
    )
}

pub(crate) fn kill(places: &[Instance]) -> anyhow::Result<()> {
    for place in places {
        let port = place.port;
        say(&match place.kill()? {
            true => t!("process-killed", port),
            false => t!("process-not-running", port),
        });
    }
    Ok(())
}

/// Freezes processes; `resume` is the command that lets one go on, without its port.
pub(crate) fn pause(places: &[Instance], resume: &str) -> anyhow::Result<()> {
    for place in places {
        let Some(pid) = place.pid() else { bail!("{} is not running", place.port) };
        control(pid, process::pause)?;
        say(&format!("{0}: paused; `{resume} {0}` lets it go on", place.port));
    }
    Ok(())
}

pub(crate) fn resume(places: &[Instance]) -> anyhow::Result<()> {
    for place in places {
        let Some(pid) = place.pid() else { bail!("{} is not running", place.port) };
        control(pid, process::resume)?;
        say(&format!("{}: goes on", place.port));
    }
    Ok(())
}

/// Ends them in good order. One that fails does not keep the others from ending.
pub(crate) fn stop(places: &[Instance]) -> anyhow::Result<()> {
    let mut left = Vec::new();
    for place in places {
        let port = place.port;
        match place.stop() {
            Ok(Stopped::Yes) => say(&t!("process-stopped", port)),
            Ok(Stopped::WasGone) => match place.stranger() {
                None => say(&t!("process-not-running", port)),
                Some(who) => say(&format!(
                    "{0}: was not running. On port {0} is {who}, which stays.",
                    place.port
                )),
            },
            Ok(Stopped::Refuses) => {
                say(&format!("{}: {}", place.port, refuses(place)));
                left.push(place.port.to_string());
            }
            Err(error) => {
                say(&format!("{}: {error:#}", place.port));
                left.push(place.port.to_string());
            }
        }
    }
    if left.is_empty() { Ok(()) } else { bail!("still running: {}", left.join(", ")) }
}

/// Removes the files of `places`, and their folder if nothing else is in it. As long as one of them is in use,
/// all of them stay: a server that is down belongs to those that run.
pub(crate) fn clean(dir: &Path, places: &[Instance]) -> anyhow::Result<()> {
    let user = |place: &Instance| match place.pid() {
        Some(pid) => Some(format!("{} (pid {pid})", place.port)),
        None => place.is_locked().then(|| place.port.to_string()),
    };
    let used: Vec<String> = places.iter().filter_map(user).collect();
    if !used.is_empty() {
        bail!(
            "nothing was removed, because these still run: {}. `stop` ends them",
            used.join(", ")
        );
    }
    for place in places {
        let kept = place.clean()?;
        let kept = if kept.is_empty() {
            String::new()
        } else {
            format!("; not from a server, so it stays: {}", kept.join(", "))
        };
        say(&format!("{}: files removed{kept}", place.port));
    }
    logs::trouble_is_forgotten(dir);
    drop(fs::remove_dir(dir));
    Ok(())
}

/// Asks everybody who runs the same.
pub(crate) fn call(places: &[Instance], words: &[String]) -> anyhow::Result<()> {
    let running: Vec<&Instance> = places.iter().filter(|place| place.pid().is_some()).collect();
    if running.is_empty() {
        bail!("none of them is running");
    }
    for place in running {
        let reply = place.door().open().and_then(|mut one| one.ask(words));
        let text = reply.map_or_else(|error| error.to_string(), |reply| reply.to_text());
        // An answer of several lines begins on one of its own.
        let gap = if text.trim_end().contains('\n') { '\n' } else { ' ' };
        say(&format!("{}:{gap}{}", place.port, text.trim_end()));
    }
    Ok(())
}

/// Those of `places` that have one of these ports; all of them without any.
pub(crate) fn with_ports(places: Vec<Instance>, ports: &[u16]) -> anyhow::Result<Vec<Instance>> {
    let known = |port: &&u16| places.iter().any(|place| place.port == **port);
    if let Some(stranger) = ports.iter().find(|port| !known(port)) {
        let all: Vec<String> = places.iter().map(|place| place.port.to_string()).collect();
        bail!("there is none on port {stranger}, but on {}", all.join(", "));
    }
    let is_meant = |place: &Instance| ports.is_empty() || ports.contains(&place.port);
    Ok(places.into_iter().filter(is_meant).collect())
}
