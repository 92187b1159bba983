//! The version that a run simulates, and the version that the reader runs.
//!
//! The first is part of the run's plan, and so of its links. The second is a stored setting: it
//! highlights the facts that apply to the reader, and is the default for new clusters. Comparing
//! two versions is in `run/twin.rs`.

use slotscope_core::{config::Version, sim::Plan};

use super::{Cmd, Notice, Page, Tab};
use crate::source::sim::{like, like_of};

/// The selectable versions. Lessons and older links use Slotscope's own rules.
pub const VERSIONS: [Version; 3] = [Version::Redis7, Version::Redis8, Version::Valkey9];

/// The storage key of the reader's version.
pub const SERVERS_KEY: &str = "servers";

/// A message about server versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VersionMsg {
    /// Replay the run under this version.
    Like(Version),
    /// Show the same run under this version beside it.
    Beside(Version),
    /// Set or clear the reader's version.
    Mine(Option<Version>),
}

/// Parses the stored version of the reader.
#[must_use]
pub fn kept_version(stored: &str) -> Option<Version> {
    Version::named(stored).filter(|version| VERSIONS.contains(version))
}

/// Applies the reader's version to a plan that names none.
pub(super) fn for_reader(plan: Plan, reader_version: Option<Version>) -> Plan {
    match like_of(&plan) {
        Version::Slotscope => like(plan, reader_version.unwrap_or(Version::Redis7)),
        Version::Redis7 | Version::Redis8 | Version::Valkey9 => plan,
    }
}

impl Page {
    pub(super) fn about_versions(&mut self, msg: VersionMsg) -> Vec<Cmd> {
        let (own, other) = (self.run.like(), self.run.twin().map(super::Run::like));
        // Choosing the version of the other side swaps the sides.
        let (own, other) = match msg {
            VersionMsg::Mine(reader_version) => {
                self.settings.servers = reader_version;
                let name = reader_version.map_or("", Version::name);
                return vec![Cmd::Remember(SERVERS_KEY.into(), name.into())];
            }
            VersionMsg::Like(new) if other == Some(new) => (new, Some(own)),
            VersionMsg::Like(new) => (new, other),
            VersionMsg::Beside(new) if new == own => (other.unwrap_or(own), other.map(|_| new)),
            VersionMsg::Beside(new) => (own, Some(new)),
        };
        self.overlay = None;
        self.stand_as(own, other);
        Vec::new()
    }

    /// Sets the version of the run, and optionally of a twin.
    pub(super) fn stand_as(&mut self, own: Version, other: Option<Version>) {
        let result = self.run.become_like(own);
        let result = result.and_then(|()| other.map_or(Ok(()), |other| self.run.pair_with(other)));
        if let Err(error) = result {
            self.notice = Some(Notice::error(error));
        }
        if self.tab == Tab::Why {
            self.tab = Tab::Node;
        }
        self.jumped();
    }

    /// Brings the twin up to date after a message.
    pub(super) fn keep_twin(&mut self) {
        if let Some(version) = self.run.stale_twin() {
            self.stand_as(self.run.like(), Some(version));
        }
        if self.run.twin().is_none() {
            // The description of this situation needs both sides.
            self.run.situation.take_if(|situation| situation.beside.is_some());
        }
        self.run.point_twin();
    }
}

#[cfg(test)]
mod tests;
