//! Paths and names of earlier releases, kept for programs that use them.
//!
//! Each refers to the same item as its current name, which new code should use.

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
