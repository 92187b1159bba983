//! Carries progress to another browser, as one string in a link or a file.
//!
//! ```text
//! 1.<checksum>.04.<progress of lesson 4>.09.<…>.drills.<progress of drills, in base64>
//! ```
//!
//! An import merges, and keeps the better result of the two browsers. So it can be repeated, and
//! done in both directions. A damaged string changes nothing.

use crc::{CRC_32_ISO_HDLC, Crc, NoTable};
use slotscope_tutorial::{ScreenPresses, drill::Verdict};

use super::{Cmd, DRILLS_KEY, Notice, Progress, share::LINK_MAX};
use crate::source::base64;

/// The prefix of a fragment that carries progress.
pub(super) const LINK: &str = "#/learn?progress=";
const VERSION: &str = "1.";
/// The prefix of the row of an unfinished drill.
const OPEN: &str = "open ";

/// An export or import of the stored progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProgressTransfer {
    /// Export as a link.
    Link,
    /// Export as a file.
    File,
    /// Import the contents of a file, or the end of a link.
    Import(String),
}

/// Reads a key from the browser's storage.
type Storage<'a> = &'a dyn Fn(&str) -> Option<String>;

impl ProgressTransfer {
    /// Returns the notification and the side effects of the transfer.
    #[must_use]
    pub fn execute(&self, storage: Storage<'_>) -> (Notice, Vec<Cmd>) {
        if let Self::Import(encoded) = self {
            return match import(encoded.trim(), storage) {
                Some(cmds) => (Notice::ProgressTransfer("luggage-added"), cmds),
                None => (Notice::ProgressTransfer("luggage-damaged"), Vec::new()),
            };
        }
        let Some(whole) = export(storage, true) else {
            return (Notice::ProgressTransfer("luggage-empty"), Vec::new());
        };
        let encoded =
            if whole.len() > LINK_MAX { export(storage, false) } else { Some(whole.clone()) };
        match encoded.filter(|encoded| *self == Self::Link && encoded.len() <= LINK_MAX) {
            Some(encoded) => (
                Notice::ProgressTransfer("luggage-copied"),
                vec![Cmd::CopyLink(format!("{LINK}{encoded}"))],
            ),
            None => {
                let save = Cmd::Download("progress.slotscope".into(), whole);
                (Notice::ProgressTransfer("luggage-saved"), vec![save])
            }
        }
    }
}

fn checksum(parts: &str) -> String {
    format!("{:x}", Crc::<u32, NoTable>::new(&CRC_32_ISO_HDLC).checksum(parts.as_bytes()))
}

/// Encodes all progress; `None` if there is none. To fit into a link, single presses and an
/// unfinished drill can be left out. Results and positions are always included.
fn export(storage: Storage<'_>, is_complete: bool) -> Option<String> {
    let mut parts = String::new();
    for id in (1..100).map(|n| format!("{n:02}")) {
        let Some(mut progress) = load_lesson(storage, &id) else { continue };
        if !is_complete && let Some(last) = progress.presses.pop() {
            progress.presses.fill(ScreenPresses::default());
            progress.presses.push(ScreenPresses::new(&last.screen));
        }
        parts += &format!(".{id}.{}", progress.encode());
    }
    if let Some(drills) = storage(DRILLS_KEY) {
        let rows = drills.split_inclusive('\n').filter(|row| is_complete || !row.starts_with(OPEN));
        parts += &format!(".{DRILLS_KEY}.{}", base64::encode(rows.collect::<String>().as_bytes()));
    }
    (!parts.is_empty()).then(|| format!("{VERSION}{}{parts}", checksum(&parts)))
}

fn load_lesson(storage: Storage<'_>, id: &str) -> Option<Progress> {
    Progress::decode(&storage(&format!("lesson-{id}"))?, id)
}

fn import(encoded: &str, storage: Storage<'_>) -> Option<Vec<Cmd>> {
    // A file may contain a whole link.
    let encoded =
        encoded.split_once(LINK).map_or(encoded, |(_, encoded)| encoded).strip_prefix(VERSION)?;
    let (expected, parts) = encoded.split_at(encoded.find('.')?);
    if expected != checksum(parts) {
        return None;
    }
    let (mut parts, mut cmds) = (parts.split('.').skip(1), Vec::new());
    while let Some((name, value)) = parts.next().zip(parts.next()) {
        if name == DRILLS_KEY {
            let imported = String::from_utf8(base64::decode_prefix(value).0).ok()?;
            let merged = merge_drills(&storage(name).unwrap_or_default(), &imported);
            cmds.push(Cmd::Store(name.into(), merged));
        } else if name.len() == 2 {
            let merged = merge_lesson(
                load_lesson(storage, name).unwrap_or_default(),
                Progress::decode(value, name)?,
            );
            cmds.push(Cmd::Store(format!("lesson-{name}"), merged.encode()));
        }
    }
    Some(cmds)
}

/// Keeps all passed checks, the further position with the local presses, and the hints of the
/// better result.
fn merge_lesson(mut local: Progress, imported: Progress) -> Progress {
    let rank = |progress: &Progress| {
        (progress.passed, progress.passed && progress.hints.is_empty(), progress.presses.len())
    };
    if rank(&imported) > rank(&local) {
        (local.passed, local.hints) = (imported.passed, imported.hints);
    }
    local.passed_checks.extend(imported.passed_checks);
    if imported.presses.len() > local.presses.len() {
        let mut way = imported.presses;
        for (presses, own) in
            way.iter_mut().zip(local.presses).filter(|(_, own)| !own.presses.is_empty())
        {
            *presses = own;
        }
        local.presses = way;
    }
    local
}

/// Keeps the better verdict of each drill, and the larger number of plays. A sum would grow each
/// time that the same link is opened.
fn merge_drills(local: &str, imported: &str) -> String {
    fn name(row: &str) -> Option<&str> {
        row.split(' ').next()
    }
    let played = |row: &str| {
        let (id, times) = row.split_once(' ')?.1.split_once(' ')?;
        Some((Verdict::from_id(id)?, times.parse::<u32>().ok()?))
    };
    let is_new = |row: &&str| local.lines().all(|own| name(own) != name(row));
    let mut merged = String::new();
    for row in local.lines().chain(imported.lines().filter(is_new)) {
        let other = imported.lines().find(|other| name(other) == name(row));
        merged += &match (name(row), played(row), other.and_then(played)) {
            (Some(name), Some(a), Some(b)) => {
                format!("{name} {} {}\n", a.0.min(b.0).id(), a.1.max(b.1))
            }
            _ => format!("{row}\n"),
        };
    }
    merged
}

#[cfg(test)]
mod tests;
