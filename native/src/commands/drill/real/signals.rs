//! What if the drill is ended from outside? Its servers and its folder go with it.

use std::{
    io::{self, IsTerminal as _},
    process,
    sync::Arc,
    thread,
};

use slotscope_tutorial::drill::Messages;
use tokio::{
    runtime,
    signal::unix::{SignalKind, signal},
};

use super::servers::Servers;
use crate::terminal::complain;

/// A shell reports a program that a signal has ended as this plus the signal's number.
const SIGNALLED: i32 = 128;

/// Takes over Ctrl-C, Ctrl-\, SIGTERM and SIGHUP, from the moment that it returns.
pub(super) fn watch(servers: &Arc<Servers>, words: Messages) -> io::Result<()> {
    let runtime = runtime::Builder::new_current_thread().enable_all().build()?;
    let kinds = [
        SignalKind::interrupt(),
        SignalKind::quit(),
        SignalKind::terminate(),
        SignalKind::hangup(),
    ];
    for (kind, is_key) in kinds.into_iter().zip([true, true, false, false]) {
        let mut signals = runtime.block_on(async { signal(kind) })?;
        let servers = Arc::clone(servers);
        runtime.spawn(async move {
            while signals.recv().await.is_some() {
                // While a person sits at the shell, keys are for the command that runs there.
                if !(is_key && servers.has_shell() && io::stdin().is_terminal()) {
                    leave(&servers, words, kind.as_raw_value());
                }
            }
        });
    }
    thread::spawn(move || runtime.block_on(std::future::pending::<()>()));
    Ok(())
}

/// Ends the program as that signal would, with nothing left behind.
pub(super) fn leave(servers: &Servers, words: Messages, signal: i32) -> ! {
    servers.clean_up(|| {
        complain(&format!("\n{}", words.say("real-interrupted")));
        process::exit(SIGNALLED + signal)
    })
}
