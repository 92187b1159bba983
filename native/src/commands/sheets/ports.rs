//! On which ports is a sheet done? On those of its text, or on eight others in a row: then several people can share
//! one machine.

use std::{fs, ops::Range, path::Path};

use super::Sheet;
use crate::processes::login::USUAL_FOLDER;

/// So many ports a sheet needs at most.
pub(super) const COUNT: u16 = 8;
/// Distance of the bus port.
pub(super) const BUS_OFFSET: u16 = 10_000;
/// Where a first port may lie: lower ones are the system's, and the last bus port has to exist.
pub(super) const FIRST: Range<i64> = 1024..55_529;

/// Where the clusters of the texts begin.
const CLUSTER: u16 = 7000;
/// Where three watched servers begin, and their three sentinels: the ports that Redis has by itself.
const WATCHED: u16 = 6379;
const SENTINELS: u16 = 26_379;
/// In a row of eight the sentinels begin here.
const SENTINELS_AT: u16 = 4;

/// The ports of one person.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Ports {
    /// The first one in the text.
    told: u16,
    /// The first one on this machine.
    pub first: u16,
}

impl Ports {
    /// From `first` on; without it, as in the text.
    pub(super) fn of(sheet: &Sheet, first: Option<u16>) -> Self {
        let told = if sheet.has_sentinels() { WATCHED } else { CLUSTER };
        Self { told, first: first.unwrap_or(told) }
    }

    /// Those of the servers whose files are in this folder.
    pub(super) fn in_folder(sheet: &Sheet, folder: &Path) -> Option<Self> {
        let lowest = |folder: &Path, end: &str| {
            let names = fs::read_dir(folder).ok()?.flatten().filter(|one| {
                // A folder `2024` with somebody's photos is no server's.
                !end.is_empty() || one.path().join("nodes.conf").exists()
            });
            let ports =
                names.filter_map(|one| one.file_name().to_str()?.strip_suffix(end)?.parse().ok());
            ports.min()
        };
        let first: u16 = if sheet.has_sentinels() {
            let port: u16 = lowest(folder, ".conf")?;
            if port == SENTINELS { WATCHED } else { port.checked_sub(SENTINELS_AT)? }
        } else {
            lowest(folder, "").or_else(|| lowest(&folder.join(USUAL_FOLDER), ""))?
        };
        FIRST.contains(&first.into()).then(|| Self::of(sheet, Some(first)))
    }

    /// What commands need to find them: ` --port 7100`, or nothing.
    pub(super) fn option(self) -> String {
        if self.first == self.told { String::new() } else { format!(" --port {}", self.first) }
    }

    /// All on which the sheet may start something.
    pub(super) fn all(self) -> Vec<u16> {
        let told: Vec<u16> = match self.told {
            WATCHED => (WATCHED..WATCHED + 3).chain(SENTINELS..SENTINELS + 3).collect(),
            first => (first..first + COUNT).collect(),
        };
        told.into_iter().map(|port| self.port(port)).collect()
    }

    /// What stands here for a number of the text, be it a port or not.
    pub(super) fn port(self, told: u16) -> u16 {
        let from = |start: u16, count: u16| told.checked_sub(start).filter(|at| *at < count);
        let distance = match self.told {
            _ if self.first == self.told => None,
            WATCHED => from(WATCHED, 3).or_else(|| Some(from(SENTINELS, 3)? + SENTINELS_AT)),
            start => {
                from(start, COUNT).or_else(|| Some(from(start + BUS_OFFSET, COUNT)? + BUS_OFFSET))
            }
        };
        distance.map_or(told, |distance| self.first.saturating_add(distance))
    }

    /// A text with these ports.
    pub(super) fn moved(self, text: &str) -> String {
        let mut out = String::new();
        for part in text.split_inclusive(|c: char| !c.is_ascii_digit()) {
            let number = part.trim_end_matches(|c: char| !c.is_ascii_digit());
            match number.parse().ok().filter(|told| self.port(*told) != *told) {
                Some(told) => out.push_str(&part.replacen(number, &self.port(told).to_string(), 1)),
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
        Ports::of(&Sheet::of(lesson).unwrap(), Some(first))
    }

    #[test]
    fn ports_are_moved_once() {
        let moved = |first, text| ports("09", first).moved(text);
        assert_eq!(moved(7000, "redis-cli -p 7001 ROLE"), "redis-cli -p 7001 ROLE");
        assert_eq!(moved(7001, "127.0.0.1:7000@17000 7002"), "127.0.0.1:7001@17001 7003");
        assert_eq!(moved(30001, "杀掉 7002。5000 007 70000"), "杀掉 30003。5000 007 70000");
        assert_eq!(
            ports("18", 7100).moved("6379 6381 26379.conf 7000"),
            "7100 7102 7104.conf 7000"
        );
        assert_eq!(ports("18", 6379).all(), [6379, 6380, 6381, 26379, 26380, 26381]);
    }

    #[test]
    fn a_folder_tells_its_ports() {
        let folder = tempfile::tempdir().unwrap();
        let first = |lesson| Ports::in_folder(&Sheet::of(lesson).unwrap(), folder.path());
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
