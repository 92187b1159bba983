//! The lock as a viewer sees it: what each application believes, and what each server stores.

use alloc::{collections::BTreeSet, string::String, vec::Vec};

use super::{
    Exchange, Hold, HolderStatus, LOCK_KEY, LockCounters, LockOptions, StoreWrite, TOKEN_KEY,
    commands::lock_slot,
};
use crate::{
    server::store::Value,
    sim::{HostIdx, World, conn::ConnEndRef, host::Host},
};

/// How much of a value is shown. Another client may store megabytes under the key.
const VALUE_LEN_MAX: usize = 64;

/// The lock and its recent history. Each list has its oldest entry first.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct LockView<'a> {
    /// The totals.
    pub counters: LockCounters,
    /// The applications, including stopped ones.
    pub holders: Vec<HolderView<'a>>,
    /// When they believed that they held the lock.
    pub holds: &'a [Hold],
    /// Their commands.
    pub exchanges: &'a [Exchange],
    /// Their writes to the database.
    pub writes: &'a [StoreWrite],
    /// The highest token that the database has seen.
    pub highest_token: Option<u64>,
}

/// One lock application.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct HolderView<'a> {
    /// Its name.
    pub name: &'a str,
    /// How it uses the lock.
    pub options: &'a LockOptions,
    /// What it believes.
    pub status: HolderStatus,
    /// Whether it is paused.
    pub is_paused: bool,
    /// Whether it has ended.
    pub is_stopped: bool,
}

/// A server that stores the lock, or should.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LockServer {
    /// The machine.
    pub host: HostIdx,
    /// The server that it replicates.
    pub master: Option<HostIdx>,
    /// Whether packets from that server are dropped.
    pub is_cut_off: bool,
    /// The value of [`LOCK_KEY`], unless that has expired.
    pub value: Option<String>,
    /// The value of [`TOKEN_KEY`].
    pub counter: Option<String>,
}

impl World {
    /// The lock applications and their history.
    #[must_use]
    pub fn lock(&self) -> LockView<'_> {
        let state = self.state();
        let resource = &state.lock.resource;
        let holders = state.lock.holders.iter().map(|(id, holder)| {
            let app = state.applications.get(*id);
            HolderView {
                name: &app.name,
                options: &holder.options,
                status: holder.status,
                is_paused: app.is_paused(),
                is_stopped: app.is_stopped(),
            }
        });
        LockView {
            counters: resource.checker.counters,
            holders: holders.collect(),
            holds: &resource.checker.holds,
            exchanges: &resource.exchanges,
            writes: &resource.writes,
            highest_token: resource.store.highest_token,
        }
    }

    /// The servers of Redlock, or else the current and the previous master of the lock with their
    /// replicas.
    #[must_use]
    pub fn lock_servers(&self) -> Vec<LockServer> {
        let state = self.state();
        let running = self.lock().holders.into_iter().filter(|holder| !holder.is_stopped);
        let redlock: BTreeSet<_> = running.flat_map(|holder| &holder.options.redlock).collect();
        let hosts = || state.hosts.iter().filter(|host| !host.is_removed);
        let owners =
            hosts().filter_map(|host| self.host_of(host.node.as_ref()?.owner(lock_slot())?));
        let masters: BTreeSet<_> = owners.chain(state.lock.resource.grantors.clone()).collect();
        let is_involved = |server: &LockServer| {
            if redlock.is_empty() {
                masters.contains(&server.master.unwrap_or(server.host))
            } else {
                redlock.contains(&server.host)
            }
        };
        hosts().map(|host| self.lock_server(host)).filter(is_involved).collect()
    }

    fn lock_server(&self, host: &Host) -> LockServer {
        let (state, node) = (self.state(), host.node.as_ref());
        let master = node.and_then(|node| {
            let port = node.master_addr()?.port;
            state.hosts.iter().find(|other| other.port == port).map(|other| other.idx)
        });
        let get = |key: &str| {
            let now = host.clock(state.now).wall;
            let value = node?.server.store.get(lock_slot(), key.as_bytes(), now)?;
            let Value::Str(string) = value else { return None };
            let mut digits = itoa::Buffer::new();
            let bytes = string.as_bytes(&mut digits);
            Some(String::from_utf8_lossy(&bytes[..bytes.len().min(VALUE_LEN_MAX)]).into_owned())
        };
        let is_cut_off = master.is_some_and(|master| {
            !state.net.is_reachable(ConnEndRef::Host(master), ConnEndRef::Host(host.idx))
        });
        LockServer {
            host: host.idx,
            master,
            is_cut_off,
            value: get(LOCK_KEY),
            counter: get(TOKEN_KEY),
        }
    }
}
