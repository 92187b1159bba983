//! Ctrl-C handling. It exits the program, except during SUBSCRIBE or MONITOR at the prompt, where
//! it ends only that command.

use std::{
    net::{Shutdown, TcpStream},
    process,
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, Ordering},
    },
    thread,
};

use tokio::{runtime, signal};

/// The Ctrl-C handler. Before [`Interrupt::install`], Ctrl-C has its default effect.
#[derive(Clone, Debug, Default)]
pub(super) struct Interrupt {
    /// The connection that Ctrl-C shuts down.
    target: Arc<Mutex<Option<TcpStream>>>,
    was_triggered: Arc<AtomicBool>,
}

/// While this guard lives, Ctrl-C interrupts the read instead of exiting.
#[derive(Debug)]
pub(super) struct InterruptGuard(Interrupt);

impl Interrupt {
    /// Installs the handler.
    pub(super) fn install(&self) {
        let handler = self.clone();
        thread::spawn(move || {
            let Ok(runtime) = runtime::Builder::new_current_thread().enable_all().build() else {
                return;
            };
            while runtime.block_on(signal::ctrl_c()).is_ok() {
                let target = handler.target.lock().ok().and_then(|mut target| target.take());
                let Some(stream) = target else { process::exit(1) };
                handler.was_triggered.store(true, Ordering::Release);
                drop(stream.shutdown(Shutdown::Both));
            }
        });
    }

    /// Makes Ctrl-C shut down this connection, until the guard is dropped.
    pub(super) fn watch(&self, stream: Option<TcpStream>) -> InterruptGuard {
        self.was_triggered.store(false, Ordering::Release);
        self.set_target(stream);
        InterruptGuard(self.clone())
    }

    /// Whether Ctrl-C has interrupted the read.
    pub(super) fn was_triggered(&self) -> bool {
        self.was_triggered.load(Ordering::Acquire)
    }

    fn set_target(&self, stream: Option<TcpStream>) {
        if let Ok(mut target) = self.target.lock() {
            *target = stream;
        }
    }
}

impl Drop for InterruptGuard {
    fn drop(&mut self) {
        self.0.set_target(None);
    }
}
