//! The logs of all processes as one: in order of time, with ports beside the IDs, from the last trouble on.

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
    instance::{Instance, LOOK_AGAIN},
    ownership::Process,
};
use crate::terminal::{complain, escaped, print_raw};

/// What they say about their files: it would bury the rest.
const FILES: [&str; 9] = [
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
/// Characters of an ID.
const ID: usize = 40;
/// So many characters of an ID are enough to know it again.
const ID_SHOWN: usize = 8;

/// What of the logs is shown.
#[derive(Args, Clone, Copy, Debug)]
pub(crate) struct LogArgs {
    /// Keep printing new lines until Ctrl-C.
    #[arg(long, short)]
    pub follow: bool,
    /// Show everything since the first start, including lines about files.
    #[arg(long)]
    pub all: bool,
}

/// In the folder of all places: when the last trouble began.
const TROUBLE: &str = "trouble-began";

/// Notes that somebody is about to make trouble: who reads the logs then wants to know what came of it.
/// A second kill while one of them is away belongs to the first.
pub(crate) fn trouble_begins(dir: &Path) {
    let is_running = |place: &Instance| matches!(place.process(), Process::Runs(_));
    if Instance::all(dir).unwrap_or_default().iter().all(is_running) {
        let now = Zoned::now().strftime("%Y %m %d %H:%M:%S%.3f").to_string();
        // Without it, logs are shown from their beginning.
        drop(fs::write(dir.join(TROUBLE), now));
    }
}

/// Forgets it, with the logs.
pub(crate) fn trouble_is_forgotten(dir: &Path) {
    drop(fs::remove_file(dir.join(TROUBLE)));
}

/// Shows the logs; with `follow`, goes on until Ctrl-C. `names` are the ports by ID, as far as the files
/// of a place tell them.
pub(crate) fn logs(
    dir: &Path,
    places: &[Instance],
    LogArgs { follow, all }: LogArgs,
    names: impl Fn(&Instance) -> Vec<(String, u16)>,
) -> anyhow::Result<()> {
    let in_colour = stdout().is_terminal() && std::env::var_os("NO_COLOR").is_none();
    let mut read: BTreeMap<u16, u64> = BTreeMap::new();
    let since = fs::read_to_string(dir.join(TROUBLE)).ok().filter(|_| !all);
    loop {
        let names: BTreeMap<String, u16> = places.iter().flat_map(&names).collect();
        let mut entries = Vec::new();
        for (n, place) in places.iter().enumerate() {
            let text = news(place, read.entry(place.port).or_default());
            let colour = in_colour.then_some(n);
            entries.extend(Entry::all(&text, place.port, colour));
        }
        // Lines of one node stay in their order.
        entries.sort_by(|a, b| a.time.cmp(&b.time));
        let from_the_start = entries.len();
        if let Some(since) = &since {
            entries.retain(|entry| entry.time >= *since);
        }
        let whole = entries.len();
        if !all {
            entries.retain(|entry| !FILES.iter().any(|word| entry.text.contains(word)));
        }
        let text: String = entries.iter().map(|entry| entry.shown(&names)).collect();
        if !text.is_empty() {
            print_raw(&text);
        }
        if !follow {
            let left = [
                (from_the_start - whole, "from before the last trouble"),
                (whole - entries.len(), "about files"),
            ];
            let left: Vec<String> = left
                .iter()
                .filter(|(count, _)| *count > 0)
                .map(|(count, what)| format!("{count} lines {what}"))
                .collect();
            if !left.is_empty() {
                complain(&format!("(left out: {}; --all shows them)", left.join(", ")));
            }
            return Ok(());
        }
        thread::sleep(LOOK_AGAIN);
    }
}

/// The whole lines that a log has since `from`.
fn news(place: &Instance, from: &mut u64) -> String {
    let mut read = || {
        let mut file = File::open(place.log())?;
        if file.metadata()?.len() < *from {
            // The node was made anew.
            *from = 0;
        }
        file.seek(SeekFrom::Start(*from))?;
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes)?;
        std::io::Result::Ok(bytes)
    };
    // A node that has not run yet has no log.
    let mut bytes = read().unwrap_or_default();
    bytes.truncate(bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end + 1));
    *from += bytes.len() as u64;
    String::from_utf8_lossy(&bytes).into_owned()
}

/// A line of a log: `12981:M 22 Dec 2026 10:55:08.165 * what happened`.
#[derive(Debug)]
struct Entry {
    /// Year, month, day and time: in order as text.
    time: String,
    port: u16,
    colour: Option<usize>,
    /// The sign of its level, and what happened.
    text: String,
}

impl Entry {
    fn all(text: &str, port: u16, colour: Option<usize>) -> Vec<Self> {
        let mut entries: Vec<Self> = Vec::new();
        for line in text.lines() {
            let (time, text) = dated(line).unwrap_or_else(|| {
                // Pictures and reports of several lines carry one date.
                (entries.last().map(|last| last.time.clone()).unwrap_or_default(), line)
            });
            entries.push(Self { time, port, colour, text: text.into() });
        }
        entries
    }

    fn shown(&self, names: &BTreeMap<String, u16>) -> String {
        let time = self.time.split(' ').next_back().unwrap_or_default();
        let port = match self.colour {
            Some(n) => format!("\x1b[{}m{}\x1b[0m", 31 + n % 6, self.port),
            None => self.port.to_string(),
        };
        format!("{time:<12} {port} {}\n", escaped(&with_ports(&self.text, names)))
    }
}

/// When it was, and what it says.
fn dated(line: &str) -> Option<(String, &str)> {
    const MONTHS: &str = "JanFebMarAprMayJunJulAugSepOctNovDec";
    let mut words = line.splitn(6, ' ');
    let (_pid, day, month) = (words.next()?, words.next()?, words.next()?);
    let (year, time, text) = (words.next()?, words.next()?, words.next()?);
    let month = MONTHS.find(month).filter(|_| month.len() == 3)? / 3 + 1;
    let day: u8 = day.parse().ok()?;
    Some((format!("{year} {month:02} {day:02} {time}"), text))
}

/// IDs, shortened, with the ports that people know their owners by: one word still, for `explain`.
fn with_ports(text: &str, names: &BTreeMap<String, u16>) -> String {
    let mut shown = String::new();
    let mut rest = text;
    while let Some(start) = rest.find(|c: char| c.is_ascii_hexdigit()) {
        let length = rest[start..].find(|c: char| !c.is_ascii_hexdigit());
        let end = length.map_or(rest.len(), |length| start + length);
        let word = &rest[start..end];
        shown.push_str(&rest[..start]);
        match names.get(word) {
            Some(port) if word.len() == ID => {
                shown.push_str(&format!("{}…({port})", &word[..ID_SHOWN]));
            }
            Some(_) | None => shown.push_str(word),
        }
        rest = &rest[end..];
    }
    shown + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_are_put_in_order_with_ports_for_ids() {
        let id = "64bd3395".repeat(5);
        let names = BTreeMap::from([(id.clone(), 7002)]);
        let early = format!("9:M 31 Dec 2026 23:59:59.999 * FAIL message received about {id}, bad");
        let mut entries = Entry::all("7:S 01 Jan 2027 00:00:00.001 # later\nmore", 7000, None);
        entries.extend(Entry::all(&early, 7001, None));
        entries.sort_by(|a, b| a.time.cmp(&b.time));
        assert_eq!(
            entries[0].time, "2026 12 31 23:59:59.999",
            "as the beginning of trouble is noted"
        );
        let text: String = entries.iter().map(|entry| entry.shown(&names)).collect();
        assert_eq!(
            text,
            "23:59:59.999 7001 * FAIL message received about 64bd3395…(7002), bad\n\
             00:00:00.001 7000 # later\n00:00:00.001 7000 more\n"
        );
    }
}
