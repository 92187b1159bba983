//! Maps the ports in a sheet's text to eight other consecutive ports, so that several students can
//! share a machine.

use std::{fs, ops::Range, path::Path};

use super::Sheet;
use crate::processes::login::DEFAULT_CLUSTER_DIR;

/// The most ports that a sheet needs.
pub(super) const COUNT: u16 = 8;
/// The offset from a client port to its bus port.
pub(super) const BUS_OFFSET: u16 = 10_000;
/// The valid first ports. Lower ones are privileged, and higher ones leave no room for the last bus
/// port.
pub(super) const FIRST: Range<i64> = 1024..55_529;

/// The first port of a cluster in the sheets.
const CLUSTER: u16 = 7000;
/// The first ports of the three monitored servers and of their three sentinels: the defaults of
/// Redis.
const MONITORED: u16 = 6379;
const SENTINELS: u16 = 26_379;
/// The offset of the sentinels within a student's eight ports.
const SENTINEL_OFFSET: u16 = 4;

/// The ports of one student.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Ports {
    /// The first port in the sheet's text.
    original: u16,
    /// The first port on this machine.
    pub first: u16,
}

impl Ports {
    /// Ports that begin at `first`, or else as in the sheet's text.
    pub(super) fn new(sheet: &Sheet, first: Option<u16>) -> Self {
        let original = if sheet.has_sentinels() { MONITORED } else { CLUSTER };
        Self { original, first: first.unwrap_or(original) }
    }

    /// Detects the ports from the server files in a folder.
    pub(super) fn in_folder(sheet: &Sheet, folder: &Path) -> Option<Self> {
        let lowest = |folder: &Path, suffix: &str| {
            let names = fs::read_dir(folder).ok()?.flatten().filter(|entry| {
                // A folder such as `2024` may have nothing to do with a server.
                !suffix.is_empty() || entry.path().join("nodes.conf").exists()
            });
            let ports = names
                .filter_map(|entry| entry.file_name().to_str()?.strip_suffix(suffix)?.parse().ok());
            ports.min()
        };
        let first: u16 = if sheet.has_sentinels() {
            let port: u16 = lowest(folder, ".conf")?;
            if port == SENTINELS { MONITORED } else { port.checked_sub(SENTINEL_OFFSET)? }
        } else {
            lowest(folder, "").or_else(|| lowest(&folder.join(DEFAULT_CLUSTER_DIR), ""))?
        };
        FIRST.contains(&first.into()).then(|| Self::new(sheet, Some(first)))
    }

    /// The option that selects these ports, such as ` --port 7100`. Empty for the default ports.
    pub(super) fn option(self) -> String {
        if self.first == self.original { String::new() } else { format!(" --port {}", self.first) }
    }

    /// All ports that the sheet may use.
    pub(super) fn all(self) -> Vec<u16> {
        let original: Vec<u16> = match self.original {
            MONITORED => (MONITORED..MONITORED + 3).chain(SENTINELS..SENTINELS + 3).collect(),
            first => (first..first + COUNT).collect(),
        };
        original.into_iter().map(|port| self.port(port)).collect()
    }

    /// Maps a number from the sheet's text. Numbers that are not its ports stay unchanged.
    pub(super) fn port(self, original: u16) -> u16 {
        let from = |start: u16, count: u16| original.checked_sub(start).filter(|at| *at < count);
        let offset = match self.original {
            _ if self.first == self.original => None,
            MONITORED => from(MONITORED, 3).or_else(|| Some(from(SENTINELS, 3)? + SENTINEL_OFFSET)),
            start => {
                from(start, COUNT).or_else(|| Some(from(start + BUS_OFFSET, COUNT)? + BUS_OFFSET))
            }
        };
        offset.map_or(original, |offset| self.first.saturating_add(offset))
    }

    /// Maps every port in a text.
    pub(super) fn remap(self, text: &str) -> String {
        let mut out = String::new();
        for part in text.split_inclusive(|c: char| !c.is_ascii_digit()) {
            let number = part.trim_end_matches(|c: char| !c.is_ascii_digit());
            match number.parse().ok().filter(|original| self.port(*original) != *original) {
                Some(original) => {
                    out.push_str(&part.replacen(number, &self.port(original).to_string(), 1));
                }
                None => out.push_str(part),
            }
        }
        out
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ports(lesson: &str, first: u16) -> Ports {
        Ports::new(&Sheet::find(lesson).unwrap(), Some(first))
    }

    #[test]
    fn ports_are_moved_once() {
        let remap = |first, text| ports("09", first).remap(text);
        assert_eq!(remap(7000, "redis-cli -p 7001 ROLE"), "redis-cli -p 7001 ROLE");
        assert_eq!(remap(7001, "127.0.0.1:7000@17000 7002"), "127.0.0.1:7001@17001 7003");
        assert_eq!(remap(30001, "杀掉 7002。5000 007 70000"), "杀掉 30003。5000 007 70000");
        assert_eq!(
            ports("18", 7100).remap("6379 6381 26379.conf 7000"),
            "7100 7102 7104.conf 7000"
        );
        assert_eq!(ports("18", 6379).all(), [6379, 6380, 6381, 26379, 26380, 26381]);
    }

    #[test]
    fn ports_are_detected_from_a_folder() {
        let folder = tempfile::tempdir().unwrap();
        let first = |lesson| Ports::in_folder(&Sheet::find(lesson).unwrap(), folder.path());
        fs::create_dir(folder.path().join("2024")).unwrap();
        assert_eq!((first("09"), first("18")), (None, None));
        for port in ["7101", "7100"] {
            fs::create_dir(folder.path().join(port)).unwrap();
            fs::write(folder.path().join(port).join("nodes.conf"), "").unwrap();
        }
        fs::write(folder.path().join("7204.conf"), "").unwrap();
        assert_eq!((first("09"), first("18")), (Some(ports("09", 7100)), Some(ports("18", 7200))));
    }
}
