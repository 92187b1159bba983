//! `slotscope example`: writes `foo1`, `foo2`, … and shows what it reads back, ten times a second.

use std::{thread, time::Duration};

use super::{Errors, client::Client, options::SeedNode};
use crate::terminal::say;

/// Slow enough to be read.
const EVERY: Duration = Duration::from_millis(100);
/// Where the count is kept, so that a second run goes on with it.
const LAST: &str = "__last__";

/// Runs until Ctrl-C.
pub(crate) fn run(entry: &SeedNode) -> anyhow::Result<()> {
    let mut cluster = Client::new(entry.nodes()?);
    let mut errors = Errors::default();
    let mut last: u64 = loop {
        match cluster.ask(&["GET", LAST]) {
            Ok(value) => break value.as_str().and_then(|text| text.parse().ok()).unwrap_or(0),
            Err(why) => errors.say(format!("error {why}")),
        }
    };
    loop {
        last = last.saturating_add(1);
        match write_and_read(&mut cluster, last) {
            Ok(value) => say(&value),
            Err(why) => errors.say(format!("error {why}")),
        }
        thread::sleep(EVERY);
    }
}

fn write_and_read(cluster: &mut Client, n: u64) -> anyhow::Result<String> {
    let (key, value) = (format!("foo{n}"), n.to_string());
    cluster.ask(&["SET", &key, &value])?;
    let read = cluster.ask(&["GET", &key])?;
    cluster.ask(&["SET", LAST, &value])?;
    Ok(read.as_str().unwrap_or("(nil)").into())
}
