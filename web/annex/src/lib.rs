//! The annex: work that few visits need, or that would hold up the page.
//!
//! Few visits need such work, so it is a module of its own, which runs in a worker
//! (`worker.js`) and ends with its job. Bytes go in and bytes come out: a [`Request`] names the room, the
//! reader's files follow in pieces, and the room's reply goes back. The page uses this library for those
//! types alone; the linker leaves the rest out.
//!
//! Another room is a variant of [`Request`], a type for its reply, and an arm in [`serve`]. Drills have a worker
//! that stays, and so a module of their own; [`drills`] has only what it and the page say to each other.

pub mod drills;
pub mod explain;

use serde::{Deserialize, Serialize};

/// What the page wants done. Page and annex are always of one build, so this may change freely.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// The files are logs. The reply is an [`explain::Explained`].
    Explain {
        /// The tag of the reader's language.
        lang: String,
    },
}

/// The files of a job, one after the other. None of them has to fit into memory.
pub trait Files {
    /// How many files are still to come.
    fn left(&self) -> usize;
    /// Goes on to the next file and gives its name; `None` behind the last.
    fn next_file(&mut self) -> Option<String>;
    /// The next piece of that file; `None` at its end.
    fn next_piece(&mut self) -> Option<Vec<u8>>;
}

/// Does a job.
///
/// # Errors
/// The bytes are not a [`Request`].
pub fn serve(request: &[u8], files: &mut dyn Files) -> Result<Vec<u8>, postcard::Error> {
    match postcard::from_bytes(request)? {
        Request::Explain { lang } => postcard::to_allocvec(&explain::explain(&lang, files)),
    }
}
