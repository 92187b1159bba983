//! Parses the `sentinel` lines of a configuration, and reports all errors in Redis's wording.

use std::{cell::RefCell, collections::HashMap, net::ToSocketAddrs as _, path::Path};

use anyhow::anyhow;
use slotscope_core::sentinel::{Refused, Start};

use super::{foreign, parser::LISTED_MAX};
use crate::platform::fs::is_executable;

/// Lines that are known to hold no secret, and are quoted whole.
const PUBLIC: [&str; 9] = [
    "monitor",
    "down-after-milliseconds",
    "failover-timeout",
    "parallel-syncs",
    "known-replica",
    "known-sentinel",
    "myid",
    "notification-script",
    "client-reconfig-script",
];

/// Replaces Valkey's names for sentinel options with Redis's.
pub(super) fn normalize_names(text: &str) -> String {
    let normalize = |line: &str| match line.split_whitespace().nth(1) {
        Some(word) if line.trim_start().to_ascii_lowercase().starts_with("sentinel") => {
            line.replacen(word, foreign::redis_name(word), 1) + "\n"
        }
        Some(_) | None => format!("{line}\n"),
    };
    text.lines().map(normalize).collect()
}

/// Parses the sentinel's initial state. Script paths are relative to `dir`.
pub(super) fn parse(text: &str, dir: &str) -> anyhow::Result<Start> {
    // The text is parsed again after each error, so cache DNS lookups.
    let addresses = RefCell::new(HashMap::new());
    let resolve = |host: &str| {
        *addresses.borrow_mut().entry(host.to_owned()).or_insert_with(|| {
            let found = (host, 0).to_socket_addrs().ok().and_then(|mut all| all.next());
            found.map(|found| found.ip().to_canonical())
        })
    };
    let mut remaining = text.to_owned();
    let mut errors: Vec<Refused> = Vec::new();
    while errors.len() < LISTED_MAX {
        let mut start = Start::split(&remaining).0;
        start.look_up(resolve);
        match start.check(|path| is_executable(&Path::new(dir).join(path))) {
            Ok(()) if errors.is_empty() => return Ok(start),
            Ok(()) => break,
            Err(refused) => {
                remaining = blank_rejected(&remaining, &refused);
                errors.push(refused);
            }
        }
    }
    errors.sort_by_key(|refused| refused.line);
    let messages: Vec<String> =
        errors.into_iter().map(|refused| redact(refused).to_string()).collect();
    Err(anyhow!("\n*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***\n{}", messages.join("\n\n")))
}

/// Blanks a rejected line. For `monitor`, also blanks the other lines about that master, which
/// would all fail for the same reason.
fn blank_rejected(text: &str, refused: &Refused) -> String {
    let word =
        |line: &str, index: usize| line.split_whitespace().nth(index).map(str::to_ascii_lowercase);
    let master =
        word(&refused.text, 2).filter(|_| word(&refused.text, 1).as_deref() == Some("monitor"));
    let is_gone = |number: usize, line: &str| {
        number == refused.line || (master.is_some() && word(line, 2) == master)
    };
    let lines = (1..).zip(text.lines());
    let lines = lines.map(|(number, line)| if is_gone(number, line) { "" } else { line });
    lines.collect::<Vec<_>>().join("\n")
}

/// Removes anything that may be a password from an error.
fn redact(mut refused: Refused) -> Refused {
    let option = refused.text.split_whitespace().nth(1).unwrap_or_default().to_ascii_lowercase();
    if !PUBLIC.contains(&option.as_str()) {
        let name: String =
            option.chars().take_while(|c| c.is_ascii_lowercase() || *c == '-').collect();
        refused.text = format!("sentinel {name} ...");
    }
    refused
}
