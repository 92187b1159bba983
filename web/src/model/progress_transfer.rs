//! Carries progress to another browser, as one string in a link or a file.
//!
//! ```text
//! 1.<check sum>.04.<as lesson 4 is kept>.09.<…>.drills.<what is kept of drills, in base64>
//! ```
//!
//! Unpacking only adds: of what both browsers have, the better one stays. So it can be done twice, and in both
//! directions. A word that is not whole changes nothing.

use crc::{CRC_32_ISO_HDLC, Crc, NoTable};
use slotscope_tutorial::{ScreenPresses, drill::Verdict};

use super::{Cmd, DRILLS_KEY, LessonState, Notice, Page, Progress, Route, share::LINK_MAX};
use crate::source::base64;

/// An address with progress begins so.
pub(super) const LINK: &str = "#/learn?progress=";
const VERSION: &str = "1.";
/// The row of a drill that was left in the middle.
const OPEN: &str = "open ";

/// What is to be done with the progress that a browser keeps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProgressTransfer {
    /// It goes into a link.
    Link,
    /// It goes into a file.
    File,
    /// This is added to it: a file, or the end of a link.
    Unpack(String),
}

/// What the browser keeps under a key.
type Kept<'a> = &'a dyn Fn(&str) -> Option<String>;

impl ProgressTransfer {
    /// What is said, and what is done.
    #[must_use]
    pub fn carried(&self, kept: Kept<'_>) -> (Notice, Vec<Cmd>) {
        if let Self::Unpack(word) = self {
            return match unpacked(word.trim(), kept) {
                Some(cmds) => (Notice::Luggage("luggage-added"), cmds),
                None => (Notice::Luggage("luggage-damaged"), Vec::new()),
            };
        }
        let Some(whole) = packed(kept, true) else {
            return (Notice::Luggage("luggage-empty"), Vec::new());
        };
        let word = if whole.len() > LINK_MAX { packed(kept, false) } else { Some(whole.clone()) };
        match word.filter(|word| *self == Self::Link && word.len() <= LINK_MAX) {
            Some(word) => {
                (Notice::Luggage("luggage-copied"), vec![Cmd::CopyLink(format!("{LINK}{word}"))])
            }
            None => {
                let save = Cmd::Save("progress.slotscope".into(), whole);
                (Notice::Luggage("luggage-saved"), vec![save])
            }
        }
    }
}

impl Page {
    /// Progress has come: it is added, and the map shows it.
    pub(super) fn unpack(&mut self, word: &str) -> Vec<Cmd> {
        // An open lesson would write its older progress over it.
        self.lesson = LessonState::default();
        let unpack = Cmd::Carry(ProgressTransfer::Unpack(word.into()));
        let mut cmds = vec![unpack, Cmd::Readdress(Route::Map.fragment())];
        cmds.extend(self.went(Route::Map));
        cmds
    }
}

fn sum(parts: &str) -> String {
    format!("{:x}", Crc::<u32, NoTable>::new(&CRC_32_ISO_HDLC).checksum(parts.as_bytes()))
}

/// All that is kept; `None` if that is nothing. A link may have no room for each press, nor for a drill that is
/// under way: what was achieved, and where the reader stands, is in it anyway.
fn packed(kept: Kept<'_>, has_room: bool) -> Option<String> {
    let mut parts = String::new();
    for id in (1..100).map(|n| format!("{n:02}")) {
        let Some(mut progress) = of_lesson(kept, &id) else { continue };
        if !has_room && let Some(last) = progress.way.pop() {
            progress.way.fill(ScreenPresses::default());
            progress.way.push(ScreenPresses::at(&last.screen));
        }
        parts += &format!(".{id}.{}", progress.written());
    }
    if let Some(drills) = kept(DRILLS_KEY) {
        let rows = drills.split_inclusive('\n').filter(|row| has_room || !row.starts_with(OPEN));
        parts += &format!(".{DRILLS_KEY}.{}", base64::encode(rows.collect::<String>().as_bytes()));
    }
    (!parts.is_empty()).then(|| format!("{VERSION}{}{parts}", sum(&parts)))
}

fn of_lesson(kept: Kept<'_>, id: &str) -> Option<Progress> {
    Progress::read(&kept(&format!("lesson-{id}"))?, id)
}

fn unpacked(word: &str, kept: Kept<'_>) -> Option<Vec<Cmd>> {
    // Whoever has a link in a file means the same.
    let word = word.split_once(LINK).map_or(word, |(_, word)| word).strip_prefix(VERSION)?;
    let (said, parts) = word.split_at(word.find('.')?);
    if said != sum(parts) {
        return None;
    }
    let (mut parts, mut cmds) = (parts.split('.').skip(1), Vec::new());
    while let Some((name, value)) = parts.next().zip(parts.next()) {
        if name == DRILLS_KEY {
            let theirs = String::from_utf8(base64::decode_prefix(value).0).ok()?;
            let both = drills(&kept(name).unwrap_or_default(), &theirs);
            cmds.push(Cmd::Remember(name.into(), both));
        } else if name.len() == 2 {
            let both =
                lesson(of_lesson(kept, name).unwrap_or_default(), Progress::read(value, name)?);
            cmds.push(Cmd::Remember(format!("lesson-{name}"), both.written()));
        }
    }
    Some(cmds)
}

/// Every tick, the longer way with what was pressed here, and the hints of whoever has done better.
fn lesson(mut mine: Progress, theirs: Progress) -> Progress {
    let rank = |one: &Progress| (one.passed, one.passed && one.hints.is_empty(), one.way.len());
    if rank(&theirs) > rank(&mine) {
        (mine.passed, mine.hints) = (theirs.passed, theirs.hints);
    }
    mine.ticks.extend(theirs.ticks);
    if theirs.way.len() > mine.way.len() {
        let mut way = theirs.way;
        for (leg, own) in way.iter_mut().zip(mine.way).filter(|(_, own)| !own.made.is_empty()) {
            *leg = own;
        }
        mine.way = way;
    }
    mine
}

/// The rows of both. Of a drill the better verdict counts, and the larger number of plays: a sum would grow each
/// time that the same link is opened.
fn drills(mine: &str, theirs: &str) -> String {
    fn name(row: &str) -> Option<&str> {
        row.split(' ').next()
    }
    let played = |row: &str| {
        let (id, times) = row.split_once(' ')?.1.split_once(' ')?;
        Some((Verdict::from_id(id)?, times.parse::<u32>().ok()?))
    };
    let is_new = |row: &&str| mine.lines().all(|own| name(own) != name(row));
    let mut both = String::new();
    for row in mine.lines().chain(theirs.lines().filter(is_new)) {
        let other = theirs.lines().find(|other| name(other) == name(row));
        both += &match (name(row), played(row), other.and_then(played)) {
            (Some(name), Some(a), Some(b)) => {
                format!("{name} {} {}\n", a.0.min(b.0).id(), a.1.max(b.1))
            }
            _ => format!("{row}\n"),
        };
    }
    both
}

#[cfg(test)]
mod tests;
