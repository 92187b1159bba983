//! `slotscope example`: writes `foo1`, `foo2`, … and shows what it reads back, ten times a second.

use std::{thread, time::Duration};

use super::{ErrorReporter, client::Client, options::SeedNode};
use crate::terminal::print_line;

/// Slow enough to be read.
const INTERVAL: Duration = Duration::from_millis(100);
/// The key that stores the count, so that a second run continues from it.
const LAST_KEY: &str = "__last__";

/// Runs until Ctrl-C.
pub(crate) fn run(seed: &SeedNode) -> anyhow::Result<()> {
    let mut cluster = Client::new(seed.nodes()?);
    let mut errors = ErrorReporter::default();
    let mut last: u64 = loop {
        match cluster.ask(&["GET", LAST_KEY]) {
            Ok(value) => break value.as_str().and_then(|text| text.parse().ok()).unwrap_or(0),
            Err(error) => errors.report(format!("error {error}")),
        }
    };
    loop {
        last = last.saturating_add(1);
        match write_and_read(&mut cluster, last) {
            Ok(value) => print_line(&value),
            Err(error) => errors.report(format!("error {error}")),
        }
        thread::sleep(INTERVAL);
    }
}

fn write_and_read(cluster: &mut Client, n: u64) -> anyhow::Result<String> {
    let (key, value) = (format!("foo{n}"), n.to_string());
    cluster.ask(&["SET", &key, &value])?;
    let read = cluster.ask(&["GET", &key])?;
    cluster.ask(&["SET", LAST_KEY, &value])?;
    Ok(read.as_str().unwrap_or("(nil)").into())
}
