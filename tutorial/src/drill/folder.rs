//! The files of a drill: one of the built-in folders in `drills/`, or a user's own.

use super::{Script, Variant};

/// The name of each built-in folder, with the name and text of its files.
const BUILT_IN: &[(&str, &[(&str, &str)])] = include!(concat!(env!("OUT_DIR"), "/drills.rs"));

/// The files of one drill.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Folder {
    /// The folder's name, such as `08-too-old`.
    pub id: String,
    /// The name and text of each file.
    pub files: Vec<(String, String)>,
}

impl Folder {
    /// All drills of the course, easy ones first.
    #[must_use]
    pub fn built_in() -> Vec<Self> {
        let folder = |(id, files): &(&str, &[(&str, &str)])| Self {
            id: (*id).into(),
            files: files.iter().map(|(name, text)| ((*name).into(), (*text).into())).collect(),
        };
        BUILT_IN.iter().map(folder).collect()
    }

    /// Finds a built-in drill by a name such as `08-too-old`, `08`, `8` or `too-old`.
    #[must_use]
    pub fn find(name: &str) -> Option<Self> {
        Self::built_in().into_iter().find(|folder| {
            let (number, slug) = folder.id.split_once('-').unwrap_or((&folder.id, &folder.id));
            let is_number = name.parse::<u8>().is_ok_and(|wanted| number.parse() == Ok(wanted));
            folder.id == name || slug == name || is_number
        })
    }

    /// The number at the start of the name: `08`. The rest of the name gives the cause away.
    #[must_use]
    pub fn number(&self) -> &str {
        self.id.split('-').next().unwrap_or_default()
    }

    /// The text of a file, without a byte-order mark.
    #[must_use]
    pub fn file(&self, name: &str) -> Option<&str> {
        let (_, text) = self.files.iter().find(|(known, _)| known == name)?;
        Some(text.trim_start_matches('\u{feff}'))
    }
}

/// The drill of a month (1 to 12), the same for all users. The months cycle through all drills, and
/// each cycle uses the next cause.
#[must_use]
pub fn monthly_drill(year: u16, month: u8) -> Option<(Folder, Variant)> {
    let mut drills = Folder::built_in();
    let months = usize::from(year) * 12 + usize::from(month);
    let round = months.checked_div(drills.len())?;
    // Easy and hard ones take turns.
    let position = months % drills.len();
    let folder = drills.remove(if position.is_multiple_of(2) {
        position / 2
    } else {
        drills.len() - 1 - position / 2
    });
    let twists = Script::parse(folder.file("plan.txt")?, None).ok()?.twists;
    let twist = twists.get(round % (twists.len() + 1)).cloned();
    Some((
        folder,
        Variant { twist, seed: u32::from(year) * 100 + u32::from(month), ..Variant::default() },
    ))
}
