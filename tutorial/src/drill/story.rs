//! Parses `drill.<language>.md`, the texts of one drill.
//!
//! A section is named by `{#id}` after its heading, and `{#id@twist}` replaces it for that twist.
//! Sections hold paragraphs or list items. Backticks are the only markup, because the page shows
//! the rest as plain text. `[repair:ID]` is replaced with the title of a repair procedure.

use super::{FileError, Messages, ParseError};
use crate::{Lang, repairs};

/// The texts of a drill.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Story {
    /// The title. It gives the cause away, so it is shown only afterwards.
    pub title: String,
    /// The alert's priority and sender: `P1 cart-api`.
    pub sender: String,
    /// The alert's first line.
    pub alert: String,
    /// The rest of the alert, and reports from other teams.
    pub context: Vec<String>,
    /// A colleague's hints: where to look, the idea, the command.
    pub hints: Vec<String>,
    /// The note that is shown when a machine cannot be reached.
    pub unreachable_note: Option<String>,
    /// The paragraphs that explain the cause.
    pub cause: Vec<String>,
    /// The paragraphs that explain the repair.
    pub repair: Vec<String>,
    /// The description of the second fault.
    pub second_fault: Option<String>,
    /// The wording of the plan's `judge` rows, each as `NAME: condition`.
    pub checks: Vec<String>,
    /// The speaker's notes for a class.
    pub notes: Vec<String>,
    /// The repair procedures that these texts name, each once.
    pub procedures: Vec<Procedure>,
}

/// A procedure of the catalogue in [`crate::repairs`].
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Procedure {
    /// As in `slotscope repairs ID`.
    pub id: String,
    /// The title in quotes, as it appears in the texts.
    pub title: String,
}

impl Procedure {
    /// The title, and the command that prints the procedure.
    #[must_use]
    pub fn reference(&self, messages: Messages) -> String {
        messages.format("read-procedure", &[("title", &self.title), ("id", &self.id)])
    }
}

pub(super) const SECTIONS: [&str; 8] =
    ["page", "hints", "away", "cause", "repair", "again", "checks", "notes"];

impl Story {
    /// Replaces each `[repair:ID]` with the title of that procedure, and lists the procedures.
    pub(super) fn resolve_procedures(mut self, lang: Lang) -> Self {
        let lists = [
            &mut self.repair,
            &mut self.hints,
            &mut self.cause,
            &mut self.context,
            &mut self.notes,
        ];
        let texts = lists
            .into_iter()
            .flatten()
            .chain(&mut self.unreachable_note)
            .chain(&mut self.second_fault);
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

    /// The wording of the check with this name, or else the name.
    pub(super) fn describe_check(&self, name: &str) -> String {
        let wording = self.checks.iter().find_map(|row| row.strip_prefix(name)?.strip_prefix(": "));
        wording.unwrap_or(name).into()
    }

    /// The procedures that `text` mentions.
    pub fn procedures_in<'a>(&'a self, text: &'a str) -> impl Iterator<Item = &'a Procedure> {
        self.procedures.iter().filter(move |procedure| text.contains(&procedure.title))
    }

    pub(super) fn parse(text: &str, twist: Option<&str>) -> Result<Self, FileError> {
        let mut title = None;
        let mut sections: Vec<(&str, Vec<String>)> = Vec::new();
        let mut continues_paragraph = false;
        for (line, row) in (1..).zip(text.lines().map(str::trim)) {
            if let Some(id) =
                repairs::markers(row).find(|id| repairs::ids().all(|known| known != *id))
            {
                return Err(FileError::at(line, ParseError::UnknownProcedure(id.into())));
            }
            if let Some(heading) = row.strip_prefix("# ") {
                title = Some(heading);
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
                    (None, Some(last)) if continues_paragraph => *last = format!("{last} {row}"),
                    (item, _) => parts.push(item.unwrap_or(row).into()),
                }
            }
            continues_paragraph = !row.is_empty();
        }
        let section = |id: &str| {
            let find = |id: &str| sections.iter().find(|(known, _)| *known == id);
            let for_twist = twist.and_then(|twist| find(&format!("{id}@{twist}")));
            for_twist.or_else(|| find(id)).map(|(_, parts)| parts.clone()).unwrap_or_default()
        };
        let page = section("page");
        let (from, alert) = page
            .first()
            .and_then(|first| first.split_once(": ").or_else(|| first.split_once('：')))
            .ok_or_else(|| FileError::new(ParseError::MissingAlert))?;
        Ok(Self {
            title: title.ok_or_else(|| FileError::at(1, ParseError::MissingTitle))?.into(),
            sender: from.into(),
            alert: alert.into(),
            context: page[1..].to_vec(),
            hints: section("hints"),
            unreachable_note: section("away").pop(),
            cause: section("cause"),
            repair: section("repair"),
            second_fault: section("again").pop(),
            checks: section("checks"),
            notes: section("notes"),
            procedures: Vec::new(),
        })
    }
}
