//! Requests from outside to end this process.

use std::io;

use slotscope_core::io::Signal;
#[cfg(unix)]
use tokio::signal::unix::{self, SignalKind};
#[cfg(windows)]
use tokio::signal::windows;

/// Receives SIGTERM and Ctrl-C, which then no longer end the process.
#[cfg(unix)]
#[derive(Debug)]
pub(crate) struct ShutdownSignals {
    terminate: unix::Signal,
    interrupt: unix::Signal,
}

#[cfg(unix)]
impl ShutdownSignals {
    pub(crate) fn listen() -> io::Result<Self> {
        Ok(Self {
            terminate: unix::signal(SignalKind::terminate())?,
            interrupt: unix::signal(SignalKind::interrupt())?,
        })
    }

    pub(crate) async fn next(&mut self) -> Signal {
        tokio::select! {
            _ = self.terminate.recv() => Signal::Term,
            _ = self.interrupt.recv() => Signal::Int,
        }
    }
}

/// A signal that would have ended the process.
#[cfg(unix)]
#[derive(Clone, Copy, Debug)]
pub(crate) struct ExitSignal {
    pub number: i32,
    /// Whether a key sends it: Ctrl-C or Ctrl-\.
    pub is_from_keyboard: bool,
}

/// From now on, SIGINT, SIGQUIT, SIGTERM and SIGHUP call `handler` on a background thread.
#[cfg(unix)]
pub(crate) fn on_exit_signal(
    handler: impl Fn(ExitSignal) + Clone + Send + 'static,
) -> io::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    for (kind, is_from_keyboard) in [
        (SignalKind::interrupt(), true),
        (SignalKind::quit(), true),
        (SignalKind::terminate(), false),
        (SignalKind::hangup(), false),
    ] {
        let mut signals = runtime.block_on(async { unix::signal(kind) })?;
        let handler = handler.clone();
        runtime.spawn(async move {
            while signals.recv().await.is_some() {
                handler(ExitSignal { number: kind.as_raw_value(), is_from_keyboard });
            }
        });
    }
    std::thread::spawn(move || runtime.block_on(std::future::pending::<()>()));
    Ok(())
}

/// Receives Ctrl-C. Ctrl-Break and closing the window count as SIGTERM.
#[cfg(windows)]
#[derive(Debug)]
pub(crate) struct ShutdownSignals {
    ctrl_c: windows::CtrlC,
    ctrl_break: windows::CtrlBreak,
    close: windows::CtrlClose,
}

#[cfg(windows)]
impl ShutdownSignals {
    pub(crate) fn listen() -> io::Result<Self> {
        Ok(Self {
            ctrl_c: windows::ctrl_c()?,
            ctrl_break: windows::ctrl_break()?,
            close: windows::ctrl_close()?,
        })
    }

    pub(crate) async fn next(&mut self) -> Signal {
        tokio::select! {
            _ = self.ctrl_c.recv() => Signal::Int,
            _ = self.ctrl_break.recv() => Signal::Term,
            _ = self.close.recv() => Signal::Term,
        }
    }
}
