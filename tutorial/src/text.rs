//! Running text: words, commands, terms of the glossary, facts that depend on the version, and numbers
//! that the run fills in.

use serde::{Deserialize, Serialize};

/// Running text.
pub type Text = Vec<Span>;

/// A stretch of running text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Span {
    /// Plain.
    Text {
        /// The words.
        text: String,
    },
    /// A command, a flag, an answer: set in the code face, never translated.
    Code {
        /// The words.
        text: String,
    },
    /// Stressed. Chinese has no italics: shown by weight.
    Emphasis {
        /// The words.
        text: String,
    },
    /// A word of the glossary, where the lesson introduces it.
    Term {
        /// Its id in the glossary.
        id: String,
        /// The words as they stand in the sentence.
        text: String,
        /// What it means, in one line of the lesson's language.
        line: String,
    },
    /// Something that is not so on every server.
    Fact {
        /// Its id in `versions/facts.txt`.
        id: String,
        /// The words as they stand in the sentence.
        text: String,
        /// What is so on which versions, a line for each, in the lesson's language.
        lines: Vec<String>,
    },
    /// A link to another page.
    Link {
        /// The words.
        text: String,
        /// Where to.
        to: String,
    },
    /// A number that this reader's run fills in.
    Run {
        /// The number as the walk's run has it; shown where there is no run.
        text: String,
        /// What to ask of the run, see [`crate::predicate::Query`]. Behind `if:` stand conditions
        /// instead: then `text` is a sentence, and the run blanks it unless it is the first that fits.
        ask: String,
    },
}

impl Span {
    /// Its words, without what they are marked as.
    #[must_use]
    pub fn words(&self) -> &str {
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

/// The words of a text, one after the other.
#[must_use]
pub fn plain(text: &Text) -> String {
    text.iter().map(Span::words).collect()
}
