//! Merges the logs of all instances by time, starting at the last injected fault, and adds ports to
//! node IDs.

use std::{
    collections::BTreeMap,
    fs::{self, File},
    io::{IsTerminal as _, Read as _, Seek as _, SeekFrom, stdout},
    path::Path,
    thread,
};

use clap::Args;
use jiff::Zoned;

use super::{
    instance::{Instance, POLL_INTERVAL},
    ownership::Process,
};
use crate::terminal::{escape_controls, print_error, print_raw};

/// Lines about persistence are hidden by default, because they would bury the rest.
const PERSISTENCE_KEYWORDS: [&str; 9] = [
    "AOF",
    "append only",
    "appendonly",
    "RDB",
    "DB saved",
    "DB loaded",
    "Fork",
    "saving",
    "configuration saved",
];
/// The length of a node ID.
const ID_LEN: usize = 40;
/// The length of an abbreviated node ID.
const SHORT_ID_LEN: usize = 8;

/// The options of `logs`.
#[derive(Args, Clone, Copy, Debug)]
pub(crate) struct LogArgs {
    /// Keep printing new lines until Ctrl-C.
    #[arg(long, short)]
    pub follow: bool,
    /// Show everything since the first start, including lines about files.
    #[arg(long)]
    pub all: bool,
}

/// The file, next to the instance folders, that holds the time of the last injected fault.
const FAULT_TIME_FILE: &str = "trouble-began";

/// Records that a fault is about to be injected, so that `logs` starts there. While an instance is
/// down or paused, further faults count as part of the first.
pub(crate) fn record_fault_time(dir: &Path) {
    let is_running = |instance: &Instance| matches!(instance.process(), Process::Running(_));
    if Instance::all(dir).unwrap_or_default().iter().all(is_running) {
        let now = Zoned::now().strftime("%Y %m %d %H:%M:%S%.3f").to_string();
        // Without the file, logs are shown from the beginning.
        drop(fs::write(dir.join(FAULT_TIME_FILE), now));
    }
}

/// Removes the record of the last fault.
pub(crate) fn clear_fault_time(dir: &Path) {
    drop(fs::remove_file(dir.join(FAULT_TIME_FILE)));
}

/// Prints the logs, with `follow` until Ctrl-C. `names` returns the node IDs and ports that an
/// instance's files mention.
pub(crate) fn logs(
    dir: &Path,
    instances: &[Instance],
    LogArgs { follow, all }: LogArgs,
    names: impl Fn(&Instance) -> Vec<(String, u16)>,
) -> anyhow::Result<()> {
    let in_colour = stdout().is_terminal() && std::env::var_os("NO_COLOR").is_none();
    let mut offsets: BTreeMap<u16, u64> = BTreeMap::new();
    let since = fs::read_to_string(dir.join(FAULT_TIME_FILE)).ok().filter(|_| !all);
    loop {
        let names: BTreeMap<String, u16> = instances.iter().flat_map(&names).collect();
        let mut entries = Vec::new();
        for (n, instance) in instances.iter().enumerate() {
            let text = read_new_lines(instance, offsets.entry(instance.port).or_default());
            let colour = in_colour.then_some(n);
            entries.extend(Entry::parse_all(&text, instance.port, colour));
        }
        // Lines of one node stay in their order.
        entries.sort_by(|a, b| a.time.cmp(&b.time));
        let total = entries.len();
        if let Some(since) = &since {
            entries.retain(|entry| entry.time >= *since);
        }
        let since_fault = entries.len();
        if !all {
            entries
                .retain(|entry| !PERSISTENCE_KEYWORDS.iter().any(|word| entry.text.contains(word)));
        }
        let text: String = entries.iter().map(|entry| entry.render(&names)).collect();
        if !text.is_empty() {
            print_raw(&text);
        }
        if !follow {
            let omitted = [
                (total - since_fault, "from before the last trouble"),
                (since_fault - entries.len(), "about files"),
            ];
            let omitted: Vec<String> = omitted
                .iter()
                .filter(|(count, _)| *count > 0)
                .map(|(count, label)| format!("{count} lines {label}"))
                .collect();
            if !omitted.is_empty() {
                print_error(&format!("(left out: {}; --all shows them)", omitted.join(", ")));
            }
            return Ok(());
        }
        thread::sleep(POLL_INTERVAL);
    }
}

/// Reads the complete lines after `offset`, and advances it.
fn read_new_lines(instance: &Instance, offset: &mut u64) -> String {
    let mut read = || {
        let mut file = File::open(instance.log())?;
        if file.metadata()?.len() < *offset {
            // The file has shrunk, so the node was recreated.
            *offset = 0;
        }
        file.seek(SeekFrom::Start(*offset))?;
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes)?;
        std::io::Result::Ok(bytes)
    };
    // A node that has not run yet has no log.
    let mut bytes = read().unwrap_or_default();
    bytes.truncate(bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end + 1));
    *offset += bytes.len() as u64;
    String::from_utf8_lossy(&bytes).into_owned()
}

/// A line of a log: `12981:M 22 Dec 2026 10:55:08.165 * what happened`.
#[derive(Debug)]
struct Entry {
    /// Year, month, day and time, so that the string sorts chronologically.
    time: String,
    port: u16,
    colour: Option<usize>,
    /// The level mark and the message.
    text: String,
}

impl Entry {
    fn parse_all(text: &str, port: u16, colour: Option<usize>) -> Vec<Self> {
        let mut entries: Vec<Self> = Vec::new();
        for line in text.lines() {
            let (time, text) = split_timestamp(line).unwrap_or_else(|| {
                // Continuation lines, as in the logo or a crash report, have no timestamp.
                (entries.last().map(|last| last.time.clone()).unwrap_or_default(), line)
            });
            entries.push(Self { time, port, colour, text: text.into() });
        }
        entries
    }

    fn render(&self, names: &BTreeMap<String, u16>) -> String {
        let time = self.time.split(' ').next_back().unwrap_or_default();
        let port = match self.colour {
            Some(n) => format!("\x1b[{}m{}\x1b[0m", 31 + n % 6, self.port),
            None => self.port.to_string(),
        };
        format!("{time:<12} {port} {}\n", escape_controls(&annotate_ids(&self.text, names)))
    }
}

/// Splits a line into a sortable timestamp and the rest.
fn split_timestamp(line: &str) -> Option<(String, &str)> {
    const MONTHS: &str = "JanFebMarAprMayJunJulAugSepOctNovDec";
    let mut words = line.splitn(6, ' ');
    let (_pid, day, month) = (words.next()?, words.next()?, words.next()?);
    let (year, time, text) = (words.next()?, words.next()?, words.next()?);
    let month = MONTHS.find(month).filter(|_| month.len() == 3)? / 3 + 1;
    let day: u8 = day.parse().ok()?;
    Some((format!("{year} {month:02} {day:02} {time}"), text))
}

/// Abbreviates known node IDs and appends their ports. The result has no space, so `explain` still
/// reads it as one ID.
fn annotate_ids(text: &str, names: &BTreeMap<String, u16>) -> String {
    let mut output = String::new();
    let mut rest = text;
    while let Some(start) = rest.find(|c: char| c.is_ascii_hexdigit()) {
        let length = rest[start..].find(|c: char| !c.is_ascii_hexdigit());
        let end = length.map_or(rest.len(), |length| start + length);
        let word = &rest[start..end];
        output.push_str(&rest[..start]);
        match names.get(word) {
            Some(port) if word.len() == ID_LEN => {
                output.push_str(&format!("{}…({port})", &word[..SHORT_ID_LEN]));
            }
            Some(_) | None => output.push_str(word),
        }
        rest = &rest[end..];
    }
    output + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_are_put_in_order_with_ports_for_ids() {
        let id = "64bd3395".repeat(5);
        let names = BTreeMap::from([(id.clone(), 7002)]);
        let early = format!("9:M 31 Dec 2026 23:59:59.999 * FAIL message received about {id}, bad");
        let mut entries =
            Entry::parse_all("7:S 01 Jan 2027 00:00:00.001 # later\nmore", 7000, None);
        entries.extend(Entry::parse_all(&early, 7001, None));
        entries.sort_by(|a, b| a.time.cmp(&b.time));
        assert_eq!(
            entries[0].time, "2026 12 31 23:59:59.999",
            "as the beginning of trouble is noted"
        );
        let text: String = entries.iter().map(|entry| entry.render(&names)).collect();
        assert_eq!(
            text,
            "23:59:59.999 7001 * FAIL message received about 64bd3395…(7002), bad\n\
             00:00:00.001 7000 # later\n00:00:00.001 7000 more\n"
        );
    }
}
