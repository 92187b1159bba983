//! `--scan`, `--hotkeys` and `--bigkeys`: go through the keys incrementally, so that the server is
//! not blocked.

use std::{thread, time::Duration};

use slotscope_core::client::{Value, quoted};
use slotscope_tutorial::key_scan::{KeyScan, ScanError, ScanIo};

use super::{
    options::Options,
    session::{Failed, Session},
};
use crate::terminal::{print_bytes, print_error};

/// `--hotkeys` and `--bigkeys` sleep for the time of `-i` after this many SCAN commands.
const SCANS_PER_PAUSE: u64 = 100;

/// Prints one key per line.
pub(super) fn run(session: &mut Session, options: &Options) -> Result<(), Failed> {
    session.connect()?;
    let mut cursor = "0".to_owned();
    loop {
        let mut args = vec!["SCAN".to_owned(), cursor];
        if let Some(pattern) = &options.pattern {
            args.extend(["MATCH".to_owned(), pattern.clone()]);
        }
        let reply = session.ask(&args)?;
        let Some([next, keys]) = reply.as_array() else {
            print_error(&format!("ERROR: {}", reply.as_str().unwrap_or_default()));
            return Err(Failed);
        };
        let mut text = Vec::new();
        for key in keys.as_array().unwrap_or_default() {
            let name = key.as_bytes().unwrap_or_default();
            if session.is_on_terminal() {
                text.extend_from_slice(quoted(name).as_bytes());
            } else {
                text.extend_from_slice(name);
            }
            text.push(b'\n');
        }
        print_bytes(&text).map_err(|_| Failed)?;
        cursor = next.as_str().unwrap_or("0").to_owned();
        if cursor == "0" {
            return Ok(());
        }
        thread::sleep(options.interval);
    }
}

/// Prints the hottest or the biggest keys.
pub(super) fn find_keys(
    session: &mut Session,
    options: &Options,
    scan: KeyScan,
) -> Result<(), Failed> {
    session.connect()?;
    let mut io = SessionIo { session, pause: options.interval, scans: 0 };
    scan.run(options.pattern.as_deref(), &mut io).map_err(|error| {
        // The session reports a broken connection itself.
        if !matches!(error, ScanError::Io) {
            print_error(&error.to_string());
        }
        Failed
    })
}

struct SessionIo<'a> {
    session: &'a mut Session,
    pause: Duration,
    scans: u64,
}

impl ScanIo for SessionIo<'_> {
    fn request(&mut self, args: &[&[u8]]) -> Option<Value> {
        if matches!(args, [b"SCAN", ..]) {
            self.scans += 1;
            if self.scans.is_multiple_of(SCANS_PER_PAUSE) {
                thread::sleep(self.pause);
            }
        }
        self.session.ask(args).ok()
    }

    fn print(&mut self, text: &str) -> Option<()> {
        print_bytes(text.as_bytes()).ok()
    }
}
