//! A screen that shows client programs instead of the cluster.
//!
//! The lesson's `code` block gives the numbered reasons. The programs are in `tutorial/samples`; the site's build
//! adds them, already highlighted.

use serde::{Deserialize, Serialize};

use crate::text::Text;

/// The content of such a screen.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CodePage {
    /// Why the marked lines matter, in the order of their numbers.
    pub reasons: Vec<Text>,
    /// One program for each tab.
    pub samples: Vec<Sample<HighlightedFile>>,
}

/// A complete program for one client library. `F` is the form in which it holds its files.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Sample<F> {
    /// The name of its folder.
    pub id: String,
    /// The label of its tab.
    pub tab: String,
    /// The client library.
    pub library: String,
    /// The version of the library that its files or commands ask for.
    pub version: String,
    /// Whether it has been run through a failover.
    pub tested: Tested,
    /// The commands that install the library, then the one that starts the program.
    pub commands: Vec<String>,
    /// The file with the client's settings comes first.
    pub files: Vec<F>,
}

/// Whether a [`Sample`] kept writing when a master was killed, and when one was frozen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Tested {
    /// Every run of the tests checks it.
    Always,
    /// It did when its files had this checksum.
    Once(u32),
    /// It has not been run.
    Never,
}

/// A source file, ready to show.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HighlightedFile {
    /// Its path in the reader's project.
    pub path: String,
    /// One element for each line. Its text content is the source.
    pub html: String,
    /// Whether a line carries the number of a reason.
    pub has_marks: bool,
}

impl<F> Sample<F> {
    /// The same sample with its files in another form.
    pub fn with_files<G>(self, files: Vec<G>) -> Sample<G> {
        let Self { id, tab, library, version, tested, commands, files: _ } = self;
        Sample { id, tab, library, version, tested, commands, files }
    }
}
