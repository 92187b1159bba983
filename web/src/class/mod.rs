//! The pages of `slotscope class`: a student's device, the teacher's projector window, and the speaker's notes.
//!
//! ```text
//! Student ──HTTP── slotscope class ──HTTP── Teacher ──BroadcastChannel── Speaker
//!    │ postMessage                             │ postMessage
//! the main page, in an iframe               the main page, in an iframe
//! ```
//!
//! [`student`], [`teacher`] and [`speaker`] are plain state, tested on the host: `update` takes a message and
//! returns commands. The components in `view` render that state and execute the commands through `browser`.

/// Formats a message of `class.ftl`: `tr!(lang, "id", name = value)`.
macro_rules! tr {
    ($lang:expr, $id:expr $(, $name:ident = $value:expr)* $(,)?) => {
        slotscope_tutorial::class::MESSAGES.format($lang, $id, &[$((stringify!($name), &$value)),*])
    };
}

pub mod format;
pub mod speaker;
pub mod student;
pub mod teacher;

#[cfg(target_arch = "wasm32")]
mod browser;
#[cfg(target_arch = "wasm32")]
mod view;

use slotscope_tutorial::class::protocol::Refusal;

#[cfg(target_arch = "wasm32")]
pub use self::view::{current_route, start};

/// Which class page a document is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClassRoute {
    /// `class/#<join code>`
    Student,
    /// `class/teach.html#<key>`
    Teacher,
    /// `class/notes.html#<key>`
    Speaker,
}

impl ClassRoute {
    /// The route of `class/<name>.html`.
    #[must_use]
    pub fn from_page_name(name: &str) -> Option<Self> {
        match name {
            "index" => Some(Self::Student),
            "teach" => Some(Self::Teacher),
            "notes" => Some(Self::Speaker),
            _ => None,
        }
    }
}

/// Why a request to the class server failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ApiError {
    /// The server rejected the request, and would reject it again.
    #[error(transparent)]
    Refused(Refusal),
    /// The request was lost, timed out or hit the rate limit. A retry may work.
    #[error("no response from the class server")]
    Network,
}

#[cfg(test)]
mod tests;
