//! `--scan`: lists keys incrementally, so that the server is not blocked.

use std::thread;

use slotscope_core::client::quoted;

use super::{
    options::Options,
    session::{Failed, Session},
};
use crate::terminal::{print_bytes, print_error};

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
