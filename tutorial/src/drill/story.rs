//! `drill.en.md`: the words of one drill in one language.
//!
//! Sections are named by `{#id}` behind their heading, and `{#id@twist}` replaces one for that twist. They hold
//! paragraphs or the items of a list, and backticks are their only markup: the page shows them as text.
//! `[repair:ID]` stands for the title of a repair procedure.

use super::{FileError, Messages, ParseError};
use crate::{Lang, repairs};

/// What a drill says.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Story {
    /// Its name, which gives the cause away: it is shown afterwards.
    pub title: String,
    /// Who raises the alert, and how urgently: `P1 cart-api`.
    pub from: String,
    /// The alert's first line.
    pub alert: String,
    /// Its second line, and what other teams say.
    pub context: Vec<String>,
    /// What a colleague says: where to look, the idea, the command.
    pub hints: Vec<String>,
    /// What one hears about a machine that cannot be reached.
    pub away: Option<String>,
    /// What was wrong.
    pub cause: Vec<String>,
    /// What helps.
    pub repair: Vec<String>,
    /// What the second fault is.
    pub again: Option<String>,
    /// For the speaker in a class.
    pub notes: Vec<String>,
    /// The repair procedures that these texts name, each once.
    pub procedures: Vec<Procedure>,
}

/// A procedure of the catalogue in [`crate::repairs`].
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Procedure {
    /// As in `slotscope repairs ID`.
    pub id: String,
    /// Its title, in quotes, as the texts name it.
    pub title: String,
}

impl Procedure {
    /// Its title, and the command that prints it.
    #[must_use]
    pub fn how_to_read(&self, words: Messages) -> String {
        words.with("read-procedure", &[("title", &self.title), ("id", &self.id)])
    }
}

pub(super) const SECTIONS: [&str; 7] =
    ["page", "hints", "away", "cause", "repair", "again", "notes"];

impl Story {
    /// Replaces each `[repair:ID]` with the title of that procedure, and lists the procedures.
    pub(super) fn resolved(mut self, lang: Lang) -> Self {
        let lists = [
            &mut self.repair,
            &mut self.hints,
            &mut self.cause,
            &mut self.context,
            &mut self.notes,
        ];
        let texts = lists.into_iter().flatten().chain(&mut self.away).chain(&mut self.again);
        for text in texts.chain([&mut self.alert]) {
            let resolved = repairs::resolve(text, lang);
            *text = resolved.text;
            for id in resolved.ids {
                if self.procedures.iter().all(|known| known.id != id) {
                    let title = repairs::resolve(&format!("[repair:{id}]"), lang).text;
                    self.procedures.push(Procedure { id, title });
                }
            }
        }
        self
    }

    /// The procedures that one of its texts names.
    pub fn procedures_in<'a>(&'a self, text: &'a str) -> impl Iterator<Item = &'a Procedure> {
        self.procedures.iter().filter(move |procedure| text.contains(&procedure.title))
    }

    pub(super) fn read(text: &str, twist: Option<&str>) -> Result<Self, FileError> {
        let mut title = None;
        let mut sections: Vec<(&str, Vec<String>)> = Vec::new();
        let mut goes_on = false;
        for (line, row) in (1..).zip(text.lines().map(str::trim)) {
            if let Some(id) = repairs::markers(row).find(|id| repairs::ids().all(|it| it != *id)) {
                return Err(FileError::at(line, ParseError::UnknownProcedure(id.into())));
            }
            if let Some(words) = row.strip_prefix("# ") {
                title = Some(words);
            } else if row.starts_with("## ") {
                let id = row.strip_suffix('}').and_then(|row| row.rsplit_once("{#"));
                let is_known = |id: &&str| SECTIONS.contains(&id.split('@').next().unwrap_or(id));
                let id = id
                    .map(|(_, id)| id)
                    .filter(is_known)
                    .ok_or_else(|| FileError::at(line, ParseError::UnknownSection))?;
                sections.push((id, Vec::new()));
            } else if !row.is_empty() {
                let (_, parts) = sections
                    .last_mut()
                    .ok_or_else(|| FileError::at(line, ParseError::TextOutsideSection))?;
                match (row.strip_prefix("- "), parts.last_mut()) {
                    (None, Some(last)) if goes_on => *last = format!("{last} {row}"),
                    (item, _) => parts.push(item.unwrap_or(row).into()),
                }
            }
            goes_on = !row.is_empty();
        }
        let section = |id: &str| {
            let find = |id: &str| sections.iter().find(|(known, _)| *known == id);
            let own = twist.and_then(|twist| find(&format!("{id}@{twist}")));
            own.or_else(|| find(id)).map(|(_, parts)| parts.clone()).unwrap_or_default()
        };
        let page = section("page");
        let (from, alert) = page
            .first()
            .and_then(|first| first.split_once(": ").or_else(|| first.split_once('：')))
            .ok_or_else(|| FileError::new(ParseError::MissingAlert))?;
        Ok(Self {
            title: title.ok_or_else(|| FileError::at(1, ParseError::MissingTitle))?.into(),
            from: from.into(),
            alert: alert.into(),
            context: page[1..].to_vec(),
            hints: section("hints"),
            away: section("away").pop(),
            cause: section("cause"),
            repair: section("repair"),
            again: section("again").pop(),
            notes: section("notes"),
            procedures: Vec::new(),
        })
    }
}
