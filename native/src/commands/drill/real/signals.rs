//! What if the drill is ended from outside? Its servers and its folder go with it.

use std::{
    io::{self, IsTerminal as _},
    process,
    sync::Arc,
};

use slotscope_tutorial::drill::Messages;

use super::servers::Servers;
use crate::{platform::signal::on_exit_signal, terminal::complain};

/// A shell reports a program that a signal has ended as this plus the signal's number.
const SIGNALLED: i32 = 128;

/// Takes over Ctrl-C, Ctrl-\, SIGTERM and SIGHUP, from the moment that it returns.
pub(super) fn watch(servers: &Arc<Servers>, words: Messages) -> io::Result<()> {
    let servers = Arc::clone(servers);
    on_exit_signal(move |signal| {
        // In an interactive shell, Ctrl-C is meant for the running command.
        if !(signal.is_from_keyboard && servers.has_shell() && io::stdin().is_terminal()) {
            leave(&servers, words, signal.number);
        }
    })
}

/// Ends the program as that signal would, with nothing left behind.
pub(super) fn leave(servers: &Servers, words: Messages, signal: i32) -> ! {
    servers.clean_up(|| {
        complain(&format!("\n{}", words.say("real-interrupted")));
        process::exit(SIGNALLED + signal)
    })
}
