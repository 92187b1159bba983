//! CLIENT TRACKING: which client caches which keys?

use alloc::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    vec::Vec,
};

use crate::id::ClientId;

/// Which keys a client tracks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Mode {
    /// Those that it has read.
    #[default]
    Read,
    /// Those that it reads right behind `CLIENT CACHING YES`.
    OptIn,
    /// Those that it reads, but for those right behind `CLIENT CACHING NO`.
    OptOut,
    /// All that begin with one of its prefixes.
    Broadcast,
}

/// What one client has asked for.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tracked {
    /// Which keys.
    pub mode: Mode,
    /// Who is told instead.
    pub redirect: Option<ClientId>,
    /// That client is gone, and missed a message.
    pub is_broken: bool,
    /// Not for its own writes.
    pub skips_own: bool,
    /// Prefixes of the keys it tracks, in byte order.
    pub prefixes: Vec<Vec<u8>>,
    /// `CLIENT CACHING` holds for the next command.
    pub caching: bool,
}

/// Keys in byte order.
pub(crate) type Keys = BTreeSet<Arc<[u8]>>;

/// All clients that have asked, and what they have read.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tracking {
    /// By client.
    pub clients: BTreeMap<ClientId, Tracked>,
    /// Those of them with prefixes: every write looks at these.
    pub broadcasting: BTreeSet<ClientId>,
    /// Who has read a key since it was changed last.
    pub readers: BTreeMap<Arc<[u8]>, BTreeSet<ClientId>>,
    /// Changed keys to send at the end of the turn, by client and prefix.
    pub pending: BTreeMap<(ClientId, Vec<u8>), Keys>,
    /// Whose command is running.
    pub current: Option<ClientId>,
    /// Messages to that client about its own command: they follow the reply.
    pub own: Vec<u8>,
}

impl Tracking {
    /// A client is gone, or stops tracking. A key that it read is forgotten when it changes.
    pub fn forget(&mut self, client: ClientId) {
        self.broadcasting.remove(&client);
        if self.clients.remove(&client).is_some() && self.clients.is_empty() {
            self.readers.clear();
        }
    }

    /// A client starts tracking.
    pub fn follow(&mut self, client: ClientId, wish: Tracked) {
        if wish.mode == Mode::Broadcast {
            self.broadcasting.insert(client);
        }
        self.clients.insert(client, wish);
    }

    /// A client has read a key.
    pub fn read(&mut self, client: ClientId, key: &[u8]) {
        match self.readers.get_mut(key) {
            Some(readers) => drop(readers.insert(client)),
            None => drop(self.readers.insert(Arc::from(key), BTreeSet::from([client]))),
        }
    }
}
