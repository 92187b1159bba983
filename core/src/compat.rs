//! Paths and names of earlier releases, kept for programs that use them.
//!
//! Each refers to the same item as its current name, which new code should use.

use crate::config::{Config, DisabledGuard, Version, VersionBehavior};
#[cfg(feature = "sim")]
use crate::sim::{Action, FaultEffect};

/// Messages of the cluster bus.
#[deprecated(since = "0.2.0", note = "use `slotscope_core::cluster::bus`")]
pub mod bus {
    pub use crate::cluster::bus::*;
}

/// Requests of clients.
#[deprecated(since = "0.2.0", note = "use `slotscope_core::server::command`")]
pub mod command {
    pub use crate::server::command::{Args, Outcome, first_key};
}

/// The protocol between clients and servers.
#[deprecated(since = "0.2.0", note = "use `slotscope_core::server::resp`")]
pub mod resp {
    pub use crate::server::resp::*;
}

/// Scripts, and what they may ask of their server.
#[deprecated(since = "0.2.0", note = "use `slotscope_core::server::script`")]
pub mod script {
    pub use crate::server::script::{WhileBusy as Met, *};
}

/// File formats.
#[deprecated(
    since = "0.2.0",
    note = "use `slotscope_core::server::formats` and `slotscope_core::cluster::nodes_conf`"
)]
pub mod store_formats {
    pub use crate::{cluster::nodes_conf, server::formats::*};
}

impl Config {
    /// The earlier name of [`Config::behavior`].
    #[must_use]
    pub const fn manners(&self) -> VersionBehavior {
        self.behavior()
    }
}

impl Version {
    /// The earlier name of [`Version::behavior`].
    #[must_use]
    pub const fn manners(self) -> VersionBehavior {
        self.behavior()
    }
}

impl DisabledGuard {
    /// The earlier name of [`DisabledGuard::enforces`].
    #[must_use]
    pub fn stands(self, guard: Self) -> bool {
        self.enforces(guard)
    }
}

#[cfg(feature = "sim")]
impl Action {
    /// The earlier name of [`Action::fault_effect`].
    #[must_use]
    pub const fn care(&self) -> FaultEffect {
        self.fault_effect()
    }

    /// The earlier name of [`Action::is_mutating`].
    #[must_use]
    pub fn is_deed(&self) -> bool {
        self.is_mutating()
    }
}
