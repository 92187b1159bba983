//! Which drills are there? Those of `drills/` are in the library; anybody's folder can be read alike.

use super::{Script, Variant};

/// The name of each folder, and its files by their names.
const SHELF: &[(&str, &[(&str, &str)])] = include!(concat!(env!("OUT_DIR"), "/drills.rs"));

/// The files of one drill.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Folder {
    /// Its name, as `08-too-old`.
    pub id: String,
    /// Name and text of each.
    pub files: Vec<(String, String)>,
}

impl Folder {
    /// All drills of the course, easy ones first.
    #[must_use]
    pub fn shelf() -> Vec<Self> {
        let folder = |(id, files): &(&str, &[(&str, &str)])| Self {
            id: (*id).into(),
            files: files.iter().map(|(name, text)| ((*name).into(), (*text).into())).collect(),
        };
        SHELF.iter().map(folder).collect()
    }

    /// The one that is called `08-too-old`, `08`, `8` or `too-old`.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::shelf().into_iter().find(|folder| {
            let (number, words) = folder.id.split_once('-').unwrap_or((&folder.id, &folder.id));
            let is_number = name.parse::<u8>().is_ok_and(|asked| number.parse() == Ok(asked));
            folder.id == name || words == name || is_number
        })
    }

    /// What its name begins with: `08`. The rest of the name gives the cause away.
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

/// The drill of a month (1 to 12), the same for everybody. Each comes once before any comes again, and then
/// with its next cause.
#[must_use]
pub fn of_month(year: u16, month: u8) -> Option<(Folder, Variant)> {
    let mut shelf = Folder::shelf();
    let months = usize::from(year) * 12 + usize::from(month);
    let round = months.checked_div(shelf.len())?;
    // Easy and hard ones take turns.
    let turn = months % shelf.len();
    let folder =
        shelf.remove(if turn.is_multiple_of(2) { turn / 2 } else { shelf.len() - 1 - turn / 2 });
    let twists = Script::read(folder.file("plan.txt")?, None).ok()?.twists;
    let twist = twists.get(round % (twists.len() + 1)).cloned();
    Some((
        folder,
        Variant { twist, seed: u32::from(year) * 100 + u32::from(month), ..Variant::default() },
    ))
}
