//! How an application without a slot map finds its server: it asks a sentinel, or knows one address.
//!
//! It behaves like a common client library: it asks the sentinels one after the other for the address of
//! the master, and asks again after an error and when its connection is gone. Without an answer from any
//! of them a write fails.

use super::{
    HostIdx, MASTER_NAME,
    workload::{App, Job},
    world_state::Turn,
};
use crate::{
    client::{Value, encode_command, router::SlotMap},
    endpoint::Addr,
    slot::Slot,
};

/// Encodes the request for the master's address.
pub(super) fn master_addr_request() -> alloc::vec::Vec<u8> {
    encode_command(&["SENTINEL", "get-master-addr-by-name", MASTER_NAME])
}

/// Parses `[ip, port]`. Returns `None` if the sentinel does not know the master.
fn parse_address(reply: &Value) -> Option<Addr> {
    let [ip, port] = reply.as_array()? else { return None };
    Some(Addr { ip: ip.as_str()?.parse().ok()?, port: port.as_str()?.parse().ok()? })
}

/// A slot map that sends all keys to one server.
fn single_server_map(addr: Addr) -> SlotMap {
    let ends = Slot::new(0).zip(Slot::new(crate::slot::SLOTS - 1));
    SlotMap::of(ends.map(|(first, last)| (first, last, addr)).into_iter().collect())
}

impl App {
    /// Whether this application is a client without cluster support.
    pub(super) const fn is_plain(&self) -> bool {
        !self.known_hosts.is_empty()
    }
}

impl Turn<'_> {
    /// Finds the server for the next write. The first `asked` sentinels have given no answer.
    pub(super) fn app_discover(&mut self, app: u16, asked: usize) {
        let known_hosts = &self.state.apps[usize::from(app)].known_hosts;
        let Some(host) = known_hosts.get(asked).copied() else {
            // A write that cannot even be sent.
            let (n, key) = self.app_next_write(app);
            return self.app_write_failed(app, n, key, "no sentinel knows the master".into());
        };
        if self.is_sentinel(host) {
            return self.app_start(app, Job::FindMaster { asked }, host, 0, false);
        }
        let port = self.host(host).port;
        self.set_app_map(app, single_server_map(Addr { ip: super::host::IP, port }));
        self.app_write(app);
    }

    /// Handles a sentinel's reply.
    pub(super) fn on_discovery_reply(&mut self, app: u16, asked: usize, reply: &Value) {
        match parse_address(reply) {
            Some(addr) => {
                self.set_app_map(app, single_server_map(addr));
                self.app_write(app);
            }
            None => self.app_discover(app, asked + 1),
        }
    }

    fn is_sentinel(&self, host: HostIdx) -> bool {
        self.state.hosts[usize::from(host.0)].runs.is_sentinel()
    }
}
