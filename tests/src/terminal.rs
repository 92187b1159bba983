//! Runs a program in a pseudo-terminal.
//!
//! In a terminal, `redis-cli` shows prompts and redirections, and reads answers line by line. With
//! `TERM=dumb`, its input and output form one plain transcript.

use std::{
    fs::File,
    io::{Read as _, Write as _},
    process::{Child, Command, ExitStatus, Stdio},
    sync::{Arc, Mutex},
    thread,
    time::Duration,
};

use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};

use crate::process::wait_for;

/// A program at a terminal. Killed when dropped.
#[derive(Debug)]
pub struct Terminal {
    child: Child,
    keyboard: File,
    transcript: Arc<Mutex<Vec<u8>>>,
    /// How much of the transcript has been read.
    read: usize,
    timeout: Duration,
}

impl Terminal {
    /// Starts `command` in a terminal. `timeout` limits each wait.
    pub fn open(command: &mut Command, timeout: Duration) -> Self {
        let ours = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY).unwrap();
        grantpt(&ours).unwrap();
        unlockpt(&ours).unwrap();
        let name = ptsname(&ours, Vec::new()).unwrap();
        let theirs = File::options().read(true).write(true).open(name.to_str().unwrap()).unwrap();
        let child = command
            .env("TERM", "dumb")
            .stdin(Stdio::from(theirs.try_clone().unwrap()))
            .stdout(Stdio::from(theirs.try_clone().unwrap()))
            .stderr(Stdio::from(theirs))
            .spawn()
            .unwrap_or_else(|error| panic!("cannot start {command:?}: {error}"));
        let transcript = Arc::new(Mutex::new(Vec::new()));
        let screen = Arc::clone(&transcript);
        let mut reader = File::from(ours);
        let keyboard = reader.try_clone().unwrap();
        // Reading fails when the program exits, which ends the thread.
        thread::spawn(move || {
            let mut part = [0; 4096];
            while let Ok(count @ 1..) = reader.read(&mut part) {
                screen.lock().unwrap().extend_from_slice(&part[..count]);
            }
        });
        Self { child, keyboard, transcript, read: 0, timeout }
    }

    /// Waits for `text` in the unread output, and returns the output up to its end.
    pub fn await_text(&mut self, text: &str) -> String {
        let (transcript, read, child) = (&self.transcript, &mut self.read, &mut self.child);
        wait_for(&format!("the terminal shows {text:?}"), self.timeout, || {
            let has_ended = child.try_wait().unwrap().is_some();
            let transcript = transcript.lock().unwrap();
            let rest = String::from_utf8_lossy(&transcript[*read..]).into_owned();
            let Some(at) = rest.find(text) else {
                assert!(!has_ended, "it ended without {text:?}, after:\n{rest}");
                return None;
            };
            // The offsets agree because the output is valid UTF-8.
            *read += at + text.len();
            Some(rest[..at + text.len()].replace("\r\n", "\n"))
        })
    }

    /// Types a line.
    pub fn type_line(&mut self, line: &str) {
        self.press(&format!("{line}\n"));
    }

    /// Presses keys, without Enter.
    pub fn press(&mut self, keys: &str) {
        self.keyboard.write_all(keys.as_bytes()).unwrap();
    }

    /// Waits for the exit. Returns the status and the unread output.
    pub fn await_end(mut self) -> (ExitStatus, String) {
        let child = &mut self.child;
        let status = wait_for("the program ends", self.timeout, || child.try_wait().unwrap());
        // What it wrote last may still be on its way through the terminal.
        let mut len = usize::MAX;
        wait_for("the screen is still", self.timeout, || {
            let now = self.transcript.lock().unwrap().len();
            let is_still = now == std::mem::replace(&mut len, now);
            is_still.then_some(())
        });
        let transcript = self.transcript.lock().unwrap();
        (status, String::from_utf8_lossy(&transcript[self.read..]).replace("\r\n", "\n"))
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        // An error means that it has ended by itself.
        if self.child.kill().is_ok() {
            self.child.wait().unwrap();
        }
    }
}
