//! Formatted text: plain text, code, glossary terms, version facts, links, and values from the run.

use serde::{Deserialize, Serialize};

/// A paragraph or a label.
pub type Text = Vec<Span>;

/// A part of a [`Text`] with one format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Span {
    /// Plain text.
    Text {
        /// The visible text.
        text: String,
    },
    /// A command, flag or reply. It is shown in monospace, and never translated.
    Code {
        /// The visible text.
        text: String,
    },
    /// Emphasised text. It is shown in bold, because Chinese has no italics.
    Emphasis {
        /// The visible text.
        text: String,
    },
    /// A glossary term, at the place where the lesson introduces it.
    Term {
        /// Its id in the glossary.
        id: String,
        /// The visible text.
        text: String,
        /// The definition, in the lesson's language.
        line: String,
    },
    /// A statement that depends on the server version.
    Fact {
        /// Its id in `versions/facts.toml`.
        id: String,
        /// The visible text.
        text: String,
        /// One line for each range of versions, in the lesson's language.
        lines: Vec<String>,
    },
    /// A link to another page.
    Link {
        /// The visible text.
        text: String,
        /// The URL.
        to: String,
    },
    /// A number that this reader's run fills in.
    Run {
        /// The value in the walk test's run. It is shown when there is no run.
        text: String,
        /// A [`crate::predicate::Query`], or the conditions of a [`crate::lesson::VerdictSentence`].
        ask: String,
    },
}

impl Span {
    /// The visible text, without formatting.
    #[must_use]
    pub fn text(&self) -> &str {
        match self {
            Self::Text { text }
            | Self::Code { text }
            | Self::Emphasis { text }
            | Self::Term { text, .. }
            | Self::Fact { text, .. }
            | Self::Link { text, .. }
            | Self::Run { text, .. } => text,
        }
    }
}

/// The visible text, without formatting.
#[must_use]
pub fn plain_text(text: &Text) -> String {
    text.iter().map(Span::text).collect()
}
