//! The state of client-side caching (CLIENT TRACKING).

use alloc::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    vec::Vec,
};

use crate::id::ClientId;

/// Which keys a client tracks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Mode {
    /// Every key that the client reads.
    #[default]
    Read,
    /// Keys read immediately after `CLIENT CACHING YES`.
    OptIn,
    /// Every key read, except immediately after `CLIENT CACHING NO`.
    OptOut,
    /// Every key that matches one of the client's prefixes.
    Broadcast,
}

/// The tracking options of one client.
#[derive(Clone, Debug, Default)]
pub(crate) struct TrackingOptions {
    pub mode: Mode,
    /// The client that receives the invalidations instead.
    pub redirect: Option<ClientId>,
    /// The redirect target has disconnected and missed a message.
    pub is_redirect_broken: bool,
    /// NOLOOP: no invalidations for the client's own writes.
    pub noloop: bool,
    /// Prefixes of the keys it tracks, in byte order.
    pub prefixes: Vec<Vec<u8>>,
    /// `CLIENT CACHING` holds for the next command.
    pub caching: bool,
}

/// Keys in byte order.
pub(crate) type Keys = BTreeSet<Arc<[u8]>>;

/// The tracking clients and the keys that they have read.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tracking {
    pub clients: BTreeMap<ClientId, TrackingOptions>,
    /// The clients in BCAST mode, which every write checks.
    pub broadcasting: BTreeSet<ClientId>,
    /// The clients that have read each key since its last change.
    pub readers: BTreeMap<Arc<[u8]>, BTreeSet<ClientId>>,
    /// Changed keys to send at the end of the turn, by client and prefix.
    pub pending: BTreeMap<(ClientId, Vec<u8>), Keys>,
    /// The client whose command is running.
    pub current: Option<ClientId>,
    /// Invalidations for the current client, which are sent after its reply.
    pub deferred: Vec<u8>,
}

impl Tracking {
    /// Disables tracking for a client. Its entries in `readers` are removed lazily.
    pub fn disable(&mut self, client: ClientId) {
        self.broadcasting.remove(&client);
        if self.clients.remove(&client).is_some() && self.clients.is_empty() {
            self.readers.clear();
        }
    }

    /// Enables tracking for a client.
    pub fn enable(&mut self, client: ClientId, options: TrackingOptions) {
        if options.mode == Mode::Broadcast {
            self.broadcasting.insert(client);
        }
        self.clients.insert(client, options);
    }

    /// Records that a client has read a key.
    pub fn record_read(&mut self, client: ClientId, key: &[u8]) {
        match self.readers.get_mut(key) {
            Some(readers) => drop(readers.insert(client)),
            None => drop(self.readers.insert(Arc::from(key), BTreeSet::from([client]))),
        }
    }
}
