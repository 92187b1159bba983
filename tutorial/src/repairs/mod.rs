//! The catalogue of procedures that repair a cluster without losing data.
//!
//! Each procedure is a file in `tutorial/repairs`: when it applies, what to check first, the commands, how to see
//! that they worked, and what can be lost. A text that recommends something that can drop data does not spell it
//! out, but carries the marker `[repair:ID]`, which [`resolve`] replaces with the procedure's title. The system
//! tests run the commands and checks of these same files on real servers.

mod source;
#[cfg(test)]
mod tests;
mod text;

use serde::{Deserialize, Serialize};

use crate::Lang;

/// The start of a marker; the ID and `]` follow.
const MARKER: &str = "[repair:";

/// A repair procedure in one language. Markers in its sentences are resolved.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Procedure {
    /// As in markers, routes and `slotscope repairs ID`.
    pub id: String,
    /// A short name for the repair.
    pub title: String,
    /// The situation in which the procedure applies.
    pub when: String,
    /// What the placeholders in its commands stand for.
    pub placeholders: String,
    /// The checks, the repair, and how to see that it worked, in this order.
    pub sections: Vec<Section>,
    /// The heading of [`Procedure::loss`].
    pub loss_heading: String,
    /// What can be lost although every step is followed.
    pub loss: String,
    /// The heading of [`Procedure::see_also`].
    pub see_also_heading: String,
    /// The other procedures that this one refers to.
    pub see_also: Vec<Reference>,
}

/// Steps under one heading. They are numbered through all sections.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Section {
    /// "Check first", for example.
    pub heading: String,
    /// In the order in which they are taken.
    pub steps: Vec<Step>,
}

/// One step of a procedure.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    /// Unique in its procedure.
    pub id: String,
    /// What to do, and why.
    pub text: String,
    /// Whether the text begins with a condition, without which the step is skipped.
    pub is_optional: bool,
    /// The step is repeated for each value of this placeholder.
    pub each: Option<String>,
    /// Lines for a shell. `<name>` is a placeholder; `# <name>` at the end gives the answer that name.
    pub commands: Vec<String>,
    /// What the commands must show before the next step is taken.
    pub check: Option<Check>,
}

/// The condition for continuing after a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Check {
    /// The condition.
    pub expect: Expect,
    /// Whether the commands are repeated until it holds.
    pub is_awaited: bool,
    /// The condition as a sentence, made from `expect`.
    pub text: String,
    /// What to do if it does not hold.
    pub otherwise: Option<String>,
}

/// A condition on what the commands of a step print. Its strings may hold placeholders.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Expect {
    /// The output contains one of these.
    Shows(Vec<String>),
    /// The output contains none of these.
    Lacks(Vec<String>),
    /// There is no output.
    Nothing,
    /// The first number is not smaller than the second.
    AtLeast(String, String),
    /// The first number is greater than the second.
    Above(String, String),
    /// The two numbers are the same.
    Equal(String, String),
}

/// A procedure by name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reference {
    /// Its ID.
    pub id: String,
    /// Its title, without quotes.
    pub title: String,
}

/// A text whose markers have been replaced.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Resolved {
    /// The text, with a quoted title for each marker.
    pub text: String,
    /// The procedures that it names, each once, in the order of the text.
    pub ids: Vec<String>,
}

impl Procedure {
    /// The steps of all sections, in order.
    pub fn steps(&self) -> impl Iterator<Item = &Step> {
        self.sections.iter().flat_map(|section| &section.steps)
    }
}

/// The IDs of all procedures, in the order of the catalogue.
pub fn ids() -> impl Iterator<Item = &'static str> {
    source::FILES.iter().map(|&(id, _)| id)
}

/// The procedure with this ID.
#[must_use]
pub fn find(id: &str, lang: Lang) -> Option<Procedure> {
    source::procedure(id, lang)
}

/// All procedures.
#[must_use]
pub fn all(lang: Lang) -> Vec<Procedure> {
    ids().filter_map(|id| find(id, lang)).collect()
}

/// The IDs in the markers of `text`, known or not.
pub fn markers(text: &str) -> impl Iterator<Item = &str> {
    text.split(MARKER).skip(1).filter_map(|rest| Some(rest.split_once(']')?.0))
}

/// Replaces each `[repair:ID]` with the quoted title of that procedure. A marker with an unknown ID stays as it is.
#[must_use]
pub fn resolve(text: &str, lang: Lang) -> Resolved {
    let mut pieces = text.split(MARKER);
    let mut resolved =
        Resolved { text: pieces.next().unwrap_or_default().to_owned(), ids: Vec::new() };
    for piece in pieces {
        let known = piece
            .split_once(']')
            .and_then(|(id, rest)| Some((id, source::quoted_title(id, lang)?, rest)));
        let Some((id, title, rest)) = known else {
            resolved.text.extend([MARKER, piece]);
            continue;
        };
        resolved.text.extend([title.as_str(), rest]);
        if !resolved.ids.iter().any(|named| named == id) {
            resolved.ids.push(id.to_owned());
        }
    }
    resolved
}
