//! Runs a sentinel's notification and reconfiguration scripts.
//!
//! Each script has a task that waits for it to exit, and kills it on request. The sentinel does not
//! wait for scripts when it shuts down.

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

/// The running scripts, each with a channel to kill it.
#[derive(Debug, Default)]
pub(super) struct SentinelScripts(RefCell<BTreeMap<ScriptId, oneshot::Sender<()>>>);

/// Runs, checks or kills a script, as the sentinel requests.
pub(super) fn handle_order(driver: &Rc<Driver>, order: ScriptOrder) {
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
            if let Some(kill) = driver.sentinel_scripts.0.borrow_mut().remove(&id) {
                // An error means that the script has exited already.
                let _ = kill.send(());
            }
        }
    }
}

async fn run(driver: Rc<Driver>, id: ScriptId, argv: Vec<String>) {
    let notify = |report| driver.handle(Input::Script { id, report });
    let Some((program, argv)) = argv.split_first() else { return notify(ScriptReport::NOT_RUN) };
    // A bare name refers to the working directory, and is not looked up in `PATH`.
    let mut command = Command::new(Path::new(".").join(program));
    set_name(&mut command, program).args(argv).stdin(Stdio::null());
    let Ok(mut child) = tokio::process::Command::from(command).spawn() else {
        return notify(ScriptReport::NOT_RUN);
    };
    let (kill, killed) = oneshot::channel();
    driver.sentinel_scripts.0.borrow_mut().insert(id, kill);
    notify(ScriptReport::Started { pid: child.id().unwrap_or_default() });
    let status = tokio::select! {
        status = child.wait() => status,
        Ok(()) = killed => {
            drop(child.start_kill());
            child.wait().await
        }
    };
    driver.sentinel_scripts.0.borrow_mut().remove(&id);
    notify(status.map_or(ScriptReport::NOT_RUN, |status| ScriptReport::Ended {
        code: status.code().unwrap_or(0),
        signal: exit_signal(status).unwrap_or(0),
    }));
}
