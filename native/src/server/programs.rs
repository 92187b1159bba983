//! Programs that a sentinel has run: its notification and reconfiguration scripts.
//!
//! Each has a task that waits for its end, and kills it on request. Nothing waits for them when the sentinel ends.

use std::{
    cell::RefCell,
    collections::BTreeMap,
    path::Path,
    process::{Command, Stdio},
    rc::Rc,
};

use slotscope_core::io::{Input, ScriptId, ScriptOrder, ScriptReport};
use tokio::{sync::oneshot, task};

use super::driver::Driver;
use crate::platform::{
    fs::is_executable,
    process::{exit_signal, set_name},
};

/// Those that run, each with the way to have it killed.
#[derive(Debug, Default)]
pub(super) struct Programs(RefCell<BTreeMap<ScriptId, oneshot::Sender<()>>>);

/// Carries out what the sentinel wants.
pub(super) fn obey(driver: &Rc<Driver>, order: ScriptOrder) {
    match order {
        ScriptOrder::Run { id, words } => {
            task::spawn_local(run(Rc::clone(driver), id, words));
        }
        ScriptOrder::Find { id, path } => {
            let driver = Rc::clone(driver);
            task::spawn_local(async move {
                let report = ScriptReport::Found { can_run: is_executable(Path::new(&path)) };
                driver.handle(Input::Script { id, report });
            });
        }
        ScriptOrder::Kill { id } => {
            if let Some(kill) = driver.programs.0.borrow_mut().remove(&id) {
                // An error means that it has ended by itself.
                let _ = kill.send(());
            }
        }
    }
}

async fn run(driver: Rc<Driver>, id: ScriptId, words: Vec<String>) {
    let tell = |report| driver.handle(Input::Script { id, report });
    let Some((program, words)) = words.split_first() else { return tell(ScriptReport::NOT_RUN) };
    // A name alone is a file of the working directory, too, and no command to be looked for.
    let mut command = Command::new(Path::new(".").join(program));
    set_name(&mut command, program).args(words).stdin(Stdio::null());
    let Ok(mut child) = tokio::process::Command::from(command).spawn() else {
        return tell(ScriptReport::NOT_RUN);
    };
    let (kill, killed) = oneshot::channel();
    driver.programs.0.borrow_mut().insert(id, kill);
    tell(ScriptReport::Started { pid: child.id().unwrap_or_default() });
    let status = tokio::select! {
        status = child.wait() => status,
        Ok(()) = killed => {
            drop(child.start_kill());
            child.wait().await
        }
    };
    driver.programs.0.borrow_mut().remove(&id);
    tell(status.map_or(ScriptReport::NOT_RUN, |status| ScriptReport::Ended {
        code: status.code().unwrap_or(0),
        signal: exit_signal(status).unwrap_or(0),
    }));
}
