//! Errors in the source files of answers, as their authors see them.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use crate::{action::ActionError, lesson::markdown, predicate::PredicateError};

/// An error in a source file, with its location. Line 0 means the file as a whole.
#[derive(Debug, thiserror::Error)]
#[error("{}:{line}: {cause}", .file.display())]
pub struct AnswerError {
    file: PathBuf,
    line: usize,
    cause: Box<Cause>,
}

#[derive(Debug, thiserror::Error)]
pub(super) enum Cause {
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error(transparent)]
    Action(#[from] ActionError),
    #[error(transparent)]
    Predicate(#[from] PredicateError),
    #[error(transparent)]
    Markdown(#[from] markdown::Cause),
    #[error(transparent)]
    Toml(#[from] toml::de::Error),
    #[error("expected {0}")]
    Expected(&'static str),
    #[error("there is no {0} `{1}`")]
    Unknown(&'static str, String),
    #[error("the {0} `{1}` is missing")]
    Missing(&'static str, String),
    #[error("`{0}` appears twice")]
    Duplicate(String),
    #[error("the {part} has {length} {unit}, and the limit is {limit}")]
    TooLong { part: &'static str, length: usize, unit: &'static str, limit: usize },
    #[error("the text says {quoted}, but `{query}` is {actual}")]
    WrongNumber { query: String, quoted: String, actual: String },
    #[error("only the `{lang}` text has {item}")]
    Untranslated { lang: &'static str, item: String },
    #[error("as {0}: {1}")]
    Run(&'static str, RunError),
}

/// Why a row of a script failed.
#[derive(Debug, thiserror::Error)]
pub(super) enum RunError {
    #[error(transparent)]
    Operation(#[from] slotscope_core::sim::OperationError),
    #[error("{0}")]
    InvalidWorld(String),
    #[error("the reply does not contain `{expected}`: {reply}")]
    WrongReply { expected: String, reply: String },
    #[error("the command failed, and no `>` row expects that: {0}")]
    UnexpectedError(String),
    #[error("the command got no reply")]
    NoReply,
    #[error("no log line contains `{expected}`; the log ends with:\n    {tail}")]
    NoLogLine { expected: String, tail: String },
    #[error("`{predicate}` is false; found: {actual}")]
    False { predicate: String, actual: String },
    #[error("`{predicate}` did not become true; found: {actual}")]
    Timeout { predicate: String, actual: String },
    #[error("the simulator has dropped old events of this run; make it shorter")]
    TooManyEvents,
}

/// Collects the errors of one file, so that an author sees all of them at once.
pub(super) struct FileErrors<'a> {
    file: PathBuf,
    all: &'a mut Vec<AnswerError>,
}

impl<'a> FileErrors<'a> {
    pub(super) fn new(file: &Path, all: &'a mut Vec<AnswerError>) -> Self {
        Self { file: file.into(), all }
    }

    pub(super) fn push(&mut self, line: usize, cause: impl Into<Cause>) {
        self.all.push(AnswerError { file: self.file.clone(), line, cause: Box::new(cause.into()) });
    }

    /// Returns the value, or records the error.
    pub(super) fn ok<T>(&mut self, line: usize, result: Result<T, impl Into<Cause>>) -> Option<T> {
        result.map_err(|cause| self.push(line, cause)).ok()
    }

    /// Reads the file, without a byte order mark or carriage returns.
    pub(super) fn read(&mut self) -> Option<String> {
        let text = self.ok(0, fs::read_to_string(&self.file))?;
        Some(text.trim_start_matches('\u{feff}').replace("\r\n", "\n"))
    }
}
