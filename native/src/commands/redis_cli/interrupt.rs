//! What does Ctrl-C end? The program; but while messages are read at the prompt, only the reading.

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

/// The watch over Ctrl-C. Without [`Interrupt::begin`] the system does what it always does: it ends
/// the program.
#[derive(Clone, Debug, Default)]
pub(super) struct Interrupt {
    /// The connection whose reading ends with it.
    ends: Arc<Mutex<Option<TcpStream>>>,
    has_come: Arc<AtomicBool>,
}

/// While it lives, Ctrl-C ends the reading.
#[derive(Debug)]
pub(super) struct Watch(Interrupt);

impl Interrupt {
    /// Takes Ctrl-C over.
    pub(super) fn begin(&self) {
        let own = self.clone();
        thread::spawn(move || {
            let Ok(runtime) = runtime::Builder::new_current_thread().enable_all().build() else {
                return;
            };
            while runtime.block_on(signal::ctrl_c()).is_ok() {
                let held = own.ends.lock().ok().and_then(|mut held| held.take());
                let Some(stream) = held else { process::exit(1) };
                own.has_come.store(true, Ordering::Release);
                drop(stream.shutdown(Shutdown::Both));
            }
        });
    }

    /// From now on it ends the reading from this connection.
    pub(super) fn ends(&self, reading: Option<TcpStream>) -> Watch {
        self.has_come.store(false, Ordering::Release);
        self.hold(reading);
        Watch(self.clone())
    }

    /// Whether it has ended the reading.
    pub(super) fn has_come(&self) -> bool {
        self.has_come.load(Ordering::Acquire)
    }

    fn hold(&self, reading: Option<TcpStream>) {
        if let Ok(mut held) = self.ends.lock() {
            *held = reading;
        }
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        self.0.hold(None);
    }
}
