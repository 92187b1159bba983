//! Removes the servers and their folder when a signal ends the drill.

use std::{
    io::{self, IsTerminal as _},
    process,
    sync::Arc,
};

use slotscope_tutorial::drill::Messages;

use super::servers::Servers;
use crate::{platform::signal::on_exit_signal, terminal::print_error};

/// By shell convention, the exit code after a signal is this plus the signal's number.
const SIGNAL_EXIT_BASE: i32 = 128;

/// Handles Ctrl-C, Ctrl-\, SIGTERM and SIGHUP from now on.
pub(super) fn watch(servers: &Arc<Servers>, messages: Messages) -> io::Result<()> {
    let servers = Arc::clone(servers);
    on_exit_signal(move |signal| {
        // In an interactive shell, Ctrl-C is meant for the running command.
        if !(signal.is_from_keyboard && servers.has_shell() && io::stdin().is_terminal()) {
            exit_on_signal(&servers, messages, signal.number);
        }
    })
}

/// Cleans up, and exits with the code for this signal.
pub(super) fn exit_on_signal(servers: &Servers, messages: Messages, signal: i32) -> ! {
    servers.clean_up(|| {
        print_error(&format!("\n{}", messages.text("real-interrupted")));
        process::exit(SIGNAL_EXIT_BASE + signal)
    })
}
