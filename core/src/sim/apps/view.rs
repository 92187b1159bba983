//! The named applications, as a viewer sees them.

use alloc::{string::String, vec::Vec};

use super::AppId;
use crate::sim::{HostIdx, World};

/// What an application does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum AppKind {
    /// It takes a lock.
    Lock,
    /// It writes a key and reads it back, usually from replicas.
    Reader,
    /// It sends many reads.
    Load,
    /// It sends batches of commands.
    Pipeline,
    /// It subscribes or publishes to a channel.
    Subscriber,
    /// It writes values at a fixed byte rate.
    Writer,
}

/// A named application at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct AppView {
    /// Its name.
    pub name: String,
    /// What it does.
    pub kind: AppKind,
    /// Whether it is paused.
    pub is_paused: bool,
    /// Whether it has ended.
    pub is_stopped: bool,
    /// The servers that it is connected to for commands or subscriptions, ascending.
    pub servers: Vec<HostIdx>,
    /// The machine on whose side of a partition it stays. Without one, it is in the first group.
    pub beside: Option<HostIdx>,
}

impl World {
    /// The named applications, including stopped ones, in the order of their first start.
    #[must_use]
    pub fn applications(&self) -> Vec<AppView> {
        let state = self.state();
        let view = |(id, app): (AppId, &super::runtime::App)| AppView {
            name: app.name.clone(),
            kind: app.kind,
            is_paused: app.is_paused(),
            is_stopped: app.is_stopped(),
            servers: app.client.servers(),
            beside: state.net.placed_apps.get(&id).copied(),
        };
        state.applications.iter().map(view).collect()
    }
}
