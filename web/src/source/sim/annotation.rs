//! What the terminal knows about a run beyond its records. Links do not carry it, so a shared run
//! shows the commands that the servers received.

use std::ops::Range;

use slotscope_core::time::Instant;

/// A note on the records that a typed line or a button caused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Annotation {
    /// When the line was entered or the button was pressed.
    pub at: Instant,
    /// The records that it replaces in the transcript. An empty range only gives its position.
    pub records: Range<u64>,
    /// What happened.
    pub kind: AnnotationKind,
}

/// The kinds of [`Annotation`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnnotationKind {
    /// A button caused the next action. Holds the message id of its label.
    Button(String),
    /// A line was typed.
    Line {
        /// The server of the prompt.
        port: u16,
        /// The line.
        line: String,
        /// What it printed at once.
        output: String,
        /// The shell's own error messages in the output.
        errors: Vec<String>,
    },
    /// `clear` was typed.
    Clear,
}
