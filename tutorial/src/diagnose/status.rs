//! The status line that begins every diagnosis: down, degraded or up.

use serde::{Deserialize, Serialize};

use super::messages::MESSAGES;
use crate::Lang;

/// How a cluster is doing, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum State {
    /// Some slot is not served.
    #[serde(alias = "down")]
    Down,
    /// All slots are served, but a server or a replication link is missing.
    #[serde(alias = "degraded")]
    Degraded,
    /// Nothing is wrong.
    #[serde(alias = "up")]
    Up,
    /// The text does not show it.
    #[serde(alias = "unknown")]
    Unknown,
}

impl State {
    /// Its name in rule files, JSON and the page's attributes.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Down => "down",
            Self::Degraded => "degraded",
            Self::Up => "up",
            Self::Unknown => "unknown",
        }
    }

    /// The word that a status line begins with.
    pub(super) fn text(self, lang: Lang) -> String {
        let id = match self {
            Self::Down => "state-down",
            Self::Degraded => "state-degraded",
            Self::Up => "state-up",
            Self::Unknown => "state-unknown",
        };
        MESSAGES.text(lang, id)
    }
}

/// A state with its status line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Status {
    /// The state.
    pub state: State,
    /// The whole line. In every language it begins with `DOWN`, `DEGRADED`, `UP` or `UNKNOWN`.
    pub text: String,
}
