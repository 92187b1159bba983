//! Loads data files into a private node, as a server does at startup, but continues after damage.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
    time::{SystemTime, UNIX_EPOCH},
};

use slotscope_core::{
    Node,
    config::Config,
    io::{Dataset, Outbox},
    node::{RdbLoad, RdbPart, Replay, ReplayError},
    rng::Seed,
    server::formats::aof::{self, AofItem},
    time::{Instant, Now, UnixMillis},
};

use super::files::is_snapshot;

/// A generous limit, because the file may come from any server.
const DATABASES: u32 = 1024;
/// The number of damaged spots that are listed. The rest are only counted.
const DAMAGE_LISTED_MAX: usize = 5;

/// The result of reading one file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Report {
    pub path: PathBuf,
    pub bytes: u64,
    /// The number of AOF commands that were read.
    pub commands: u64,
    /// What is wrong, and where.
    pub damage: Vec<String>,
    /// The number of unreadable bytes.
    pub lost: u64,
    /// The file ends within a command, as after a power failure. A server tolerates that.
    pub is_truncated: bool,
}

/// Reads files, one after the other.
#[derive(Debug)]
pub(super) struct Reader {
    node: Node,
    now: Now,
    out: Outbox,
    /// Unsupported commands, with their counts.
    pub unknown: BTreeMap<String, u64>,
}

impl Reader {
    pub(super) fn new() -> Self {
        let wall = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_millis();
        let wall = UnixMillis(u64::try_from(wall).unwrap_or(u64::MAX));
        let now = Now { mono: Instant::from_micros(0), wall };
        let config = Config { databases: DATABASES, ..Config::default() };
        let mut out = Outbox::new();
        // The node has no peers, so its ID need not be unique.
        let node = Node::new(config, Seed::from_u64(0), now, &mut out);
        Self { node, now, out, unknown: BTreeMap::new() }
    }

    /// Keys that were read so far.
    pub(super) fn keys(&self) -> u64 {
        self.node.keys()
    }

    /// All data read so far.
    pub(super) fn dataset(&mut self) -> Dataset {
        self.node.dataset(self.now, &mut self.out)
    }

    /// Reads one file, a snapshot or commands.
    pub(super) fn read(&mut self, path: &Path) -> Report {
        let mut report = Report { path: path.into(), ..Report::default() };
        let read = is_snapshot(path).and_then(|is_snapshot| Ok((is_snapshot, fs::read(path)?)));
        let (is_snapshot, bytes) = match read {
            Ok(read) => read,
            Err(error) => {
                report.damage.push(format!("cannot be read: {error}"));
                return report;
            }
        };
        report.bytes = bytes.len() as u64;
        let from = if is_snapshot { self.load_snapshot(&bytes, &mut report) } else { Some(0) };
        if let Some(from) = from {
            self.replay_commands(&bytes, from, &mut report);
        }
        self.out.drain().for_each(drop);
        report
    }

    /// Loads a snapshot, and returns the offset of its end, where commands may follow.
    fn load_snapshot(&mut self, bytes: &[u8], report: &mut Report) -> Option<usize> {
        // Keep expired keys. The server that loads the result expires them.
        let mut load = RdbLoad::new(RdbPart::AofBase);
        match self.node.load_rdb(self.now, &mut load, bytes, true, &mut self.out) {
            Ok(_) => Some(bytes.len() - load.rest().len()),
            Err(error) => {
                let at = load.position();
                report.lost = report.bytes.saturating_sub(at);
                report.damage.push(format!("byte {at}: {error}"));
                None
            }
        }
    }

    fn replay_commands(&mut self, bytes: &[u8], from: usize, report: &mut Report) {
        let mut at = from;
        let mut replay = Replay::behind(at as u64);
        while let Some(rest) = bytes.get(at..).filter(|rest| !rest.is_empty()) {
            let replayed = self.node.replay(self.now, rest, &mut replay, &mut self.out);
            let what = match replayed {
                Ok(used) if at + used == bytes.len() => {
                    report.commands += count_complete(rest).0;
                    break;
                }
                Ok(_) => "a command without its end",
                Err(ReplayError::Malformed { what, .. }) => what,
                Err(ReplayError::Unknown { at: unknown_at, name }) => {
                    let unknown_at = usize::try_from(unknown_at).unwrap_or(bytes.len());
                    report.commands +=
                        count_complete(bytes.get(at..unknown_at).unwrap_or_default()).0;
                    *self.unknown.entry(name.to_uppercase()).or_default() += 1;
                    let next = bytes.get(unknown_at..).and_then(|rest| aof::next(rest).ok()?);
                    at = next.map_or(bytes.len(), |(_, length)| unknown_at + length);
                    replay.skip_to(at as u64);
                    continue;
                }
            };
            let (commands, length) = count_complete(rest);
            report.commands += commands;
            let damage_at = at + length;
            let rest = bytes.get(damage_at..).unwrap_or_default();
            let Some(gap) = aof::next_whole(rest) else {
                report.lost += rest.len() as u64;
                report.is_truncated = matches!(aof::next(rest), Ok(None));
                report.damage.push(format!("byte {damage_at}: {what}"));
                break;
            };
            report.lost += gap as u64;
            report
                .damage
                .push(format!("byte {damage_at}: {what}; it resumes at byte {}", damage_at + gap));
            at = damage_at + gap;
            replay.skip_to(at as u64);
        }
        if replay.is_open() {
            report.damage.push("a transaction (MULTI) has no end, so none of it counts".into());
        }
        let more = report.damage.len().saturating_sub(DAMAGE_LISTED_MAX);
        if more > 0 {
            report.damage.truncate(DAMAGE_LISTED_MAX);
            report.damage.push(format!("and {more} more"));
        }
    }
}

/// The number and total length of the complete commands at the start of `bytes`.
fn count_complete(bytes: &[u8]) -> (u64, usize) {
    let (mut count, mut at) = (0, 0);
    while let Some(Ok(Some((item, length)))) = bytes.get(at..).map(aof::next) {
        count += u64::from(matches!(item, AofItem::Command(_)));
        at += length;
    }
    (count, at)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(bytes: &[u8]) -> (Reader, Report) {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("a.aof");
        fs::write(&path, bytes).unwrap();
        let mut reader = Reader::new();
        let report = reader.read(&path);
        (reader, report)
    }

    fn set(key: &str) -> Vec<u8> {
        format!("*3\r\n$3\r\nSET\r\n$1\r\n{key}\r\n$1\r\n1\r\n").into_bytes()
    }

    #[test]
    fn commands_after_damage_are_recovered() {
        let (reader, report) = read(&[set("a"), b"*3\r\n?garbage\r\n".to_vec(), set("b")].concat());
        assert_eq!((reader.keys(), report.commands, report.lost), (2, 2, 14));
        assert!(report.damage[0].ends_with("it resumes at byte 41"), "{report:?}");
        assert!(!report.is_truncated);
    }

    #[test]
    fn truncation_is_distinguished_from_damage() {
        let whole = [set("a"), set("b")].concat();
        let (reader, report) = read(&whole[..whole.len() - 4]);
        assert_eq!((reader.keys(), report.is_truncated, report.damage.len()), (1, true, 1));
        let (reader, report) = read(&whole);
        assert_eq!((reader.keys(), report.damage.len(), report.lost), (2, 0, 0));
    }

    #[test]
    fn commands_of_other_servers_are_counted() {
        let other = b"*2\r\n$4\r\nXYZZ\r\n$1\r\ns\r\n".to_vec();
        let (reader, report) = read(&[other.clone(), set("a"), other].concat());
        assert_eq!((reader.keys(), report.commands, report.damage.len()), (1, 1, 0));
        assert_eq!(reader.unknown.into_iter().collect::<Vec<_>>(), [("XYZZ".to_owned(), 2)]);
    }
}
