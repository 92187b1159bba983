//! The `sentinel` lines of a sentinel's file: all that are wrong, each in the words of Redis.

use std::{cell::RefCell, collections::HashMap, net::ToSocketAddrs as _, path::Path};

use anyhow::anyhow;
use slotscope_core::sentinel::{Refused, Start};

use super::{foreign, reading::LISTED_MAX};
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

/// The text with the words that Valkey has changed as both servers read it.
pub(super) fn in_our_words(text: &str) -> String {
    let ours = |line: &str| match line.split_whitespace().nth(1) {
        Some(word) if line.trim_start().to_ascii_lowercase().starts_with("sentinel") => {
            line.replacen(word, foreign::our_name(word), 1) + "\n"
        }
        Some(_) | None => format!("{line}\n"),
    };
    text.lines().map(ours).collect()
}

/// What the sentinel starts with. Its scripts run in `dir`, and their paths begin there.
pub(super) fn start(text: &str, dir: &str) -> anyhow::Result<Start> {
    // The text is read again for each wrong line; a name server is asked once.
    let addresses = RefCell::new(HashMap::new());
    let find = |host: &str| {
        *addresses.borrow_mut().entry(host.to_owned()).or_insert_with(|| {
            let found = (host, 0).to_socket_addrs().ok().and_then(|mut all| all.next());
            found.map(|found| found.ip().to_canonical())
        })
    };
    let mut left = text.to_owned();
    let mut wrong: Vec<Refused> = Vec::new();
    while wrong.len() < LISTED_MAX {
        let mut start = Start::split(&left).0;
        start.look_up(find);
        match start.check(|path| is_executable(&Path::new(dir).join(path))) {
            Ok(()) if wrong.is_empty() => return Ok(start),
            Ok(()) => break,
            Err(refused) => {
                left = without(&left, &refused);
                wrong.push(refused);
            }
        }
    }
    wrong.sort_by_key(|refused| refused.line);
    let told: Vec<String> =
        wrong.into_iter().map(|refused| discreet(refused).to_string()).collect();
    Err(anyhow!("\n*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***\n{}", told.join("\n\n")))
}

/// The text with that line empty. If it named a master, so are the other lines about that master:
/// they would all be refused for the same mistake.
fn without(text: &str, refused: &Refused) -> String {
    let word = |line: &str, at: usize| line.split_whitespace().nth(at).map(str::to_ascii_lowercase);
    let master =
        word(&refused.text, 2).filter(|_| word(&refused.text, 1).as_deref() == Some("monitor"));
    let is_gone = |number: usize, line: &str| {
        number == refused.line || (master.is_some() && word(line, 2) == master)
    };
    let lines = (1..).zip(text.lines());
    let lines = lines.map(|(number, line)| if is_gone(number, line) { "" } else { line });
    lines.collect::<Vec<_>>().join("\n")
}

/// The refusal without what may be a password.
fn discreet(mut refused: Refused) -> Refused {
    let what = refused.text.split_whitespace().nth(1).unwrap_or_default().to_ascii_lowercase();
    if !PUBLIC.contains(&what.as_str()) {
        let name: String =
            what.chars().take_while(|c| c.is_ascii_lowercase() || *c == '-').collect();
        refused.text = format!("sentinel {name} ...");
    }
    refused
}
