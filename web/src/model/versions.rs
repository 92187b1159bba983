//! The version that a run simulates, and the version that the reader runs.
//!
//! The first is part of the run's plan, and so of its links. The second is a stored setting: it
//! highlights the facts that apply to the reader, and is the default for new clusters. Comparing
//! two versions is in `run/twin.rs`.

use slotscope_core::{config::Version, sim::Plan};

use super::{Cmd, Notice, Operation, Page, Route};
use crate::source::sim::{plan_version, with_version};

/// The selectable versions. Lessons and older links use Slotscope's own rules.
pub const VERSIONS: [Version; 3] = [Version::Redis7, Version::Redis8, Version::Valkey9];

/// The storage key of the reader's version.
pub const READER_VERSION_KEY: &str = "servers";

/// A message about server versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VersionMsg {
    /// Make this the reader's version, and in the Lab replay the run under it.
    Choose(Version),
    /// Replay the run under this version.
    Simulate(Version),
    /// Show the same run under this version beside it.
    CompareWith(Version),
    /// Set or clear the reader's version.
    SetReaderVersion(Option<Version>),
}

/// Parses the stored version of the reader.
#[must_use]
pub fn parse_reader_version(stored: &str) -> Option<Version> {
    Version::named(stored).filter(|version| VERSIONS.contains(version))
}

/// Applies the reader's version to a plan that names none.
pub(super) fn with_reader_version(plan: Plan, reader_version: Option<Version>) -> Plan {
    match plan_version(&plan) {
        Version::Slotscope => with_version(plan, reader_version.unwrap_or(Version::Redis7)),
        Version::Redis7 | Version::Redis8 | Version::Valkey9 => plan,
    }
}

impl Page {
    pub(super) fn update_versions(&mut self, msg: VersionMsg) -> Vec<Cmd> {
        let (own, other) = (self.run.version(), self.run.twin().map(super::Run::version));
        // Choosing the version of the other side swaps the sides.
        let (own, other) = match msg {
            VersionMsg::Choose(version) => {
                if matches!(self.route, Route::Lab { .. }) {
                    self.update_versions(VersionMsg::Simulate(version));
                }
                return self.update_versions(VersionMsg::SetReaderVersion(Some(version)));
            }
            VersionMsg::SetReaderVersion(reader_version) => {
                self.settings.reader_version = reader_version;
                let name = reader_version.map_or("", Version::name);
                return vec![Cmd::Store(READER_VERSION_KEY.into(), name.into())];
            }
            VersionMsg::Simulate(new) if other == Some(new) => (new, Some(own)),
            VersionMsg::Simulate(new) => (new, other),
            VersionMsg::CompareWith(new) if new == own => {
                (other.unwrap_or(own), other.map(|_| new))
            }
            VersionMsg::CompareWith(new) => (own, Some(new)),
        };
        self.lab.close_menu();
        self.set_versions(own, other);
        Vec::new()
    }

    /// Sets the version of the run, and optionally of a twin.
    pub(super) fn set_versions(&mut self, own: Version, other: Option<Version>) {
        let result = self.run.set_version(own);
        let result = result.and_then(|()| other.map_or(Ok(()), |other| self.run.pair_with(other)));
        if let Err(error) = result {
            self.notice = Some(Notice::error(error));
        }
        self.run.question = None;
        self.run.operations.retain(Operation::is_running);
        self.after_seek();
    }

    /// Brings the twin up to date after a message.
    pub(super) fn sync_twin(&mut self) {
        if let Some(version) = self.run.stale_twin() {
            self.set_versions(self.run.version(), Some(version));
        }
        if self.run.twin().is_none() {
            // The description of this situation needs both sides.
            self.run.situation.take_if(|situation| situation.compared_version.is_some());
        }
        self.run.sync_twin_selection();
    }
}

#[cfg(test)]
mod tests;
