//! A cache of the hostname lookups that the driver has made.

use alloc::{collections::BTreeMap, string::String, vec::Vec};
use core::net::IpAddr;

use super::{
    address::Address,
    state::{INSTANCES_MAX, State},
};
use crate::{id::ClientId, time::Instant};

/// The maximum length of a DNS name.
const HOSTNAME_LEN_MAX: usize = 253;

/// Hostnames and their IP addresses.
#[derive(Clone, Debug, Default)]
pub(crate) struct DnsCache {
    /// Keyed by lower-case hostname.
    entries: BTreeMap<String, CacheEntry>,
    /// Clients whose request is waiting for a lookup.
    pub waiting: Vec<ClientId>,
}

#[derive(Clone, Debug, Default)]
struct CacheEntry {
    /// The last result. The inner `None` means that the hostname did not resolve.
    result: Option<Option<IpAddr>>,
    /// When the result arrived.
    at: Option<Instant>,
    /// A lookup is in progress.
    is_pending: bool,
}

impl DnsCache {
    /// Stores the result of a lookup made before the sentinel started.
    pub fn insert(&mut self, host: &str, ip: Option<IpAddr>) {
        let entry = CacheEntry { result: Some(ip), ..CacheEntry::default() };
        self.entries.insert(host.to_ascii_lowercase(), entry);
    }

    /// The last result, or `None` if there is none yet.
    pub fn get(&self, host: &str) -> Option<Option<IpAddr>> {
        self.entries.get(&host.to_ascii_lowercase())?.result
    }

    /// Whether a name is being looked up.
    pub fn is_pending(&self, host: &str) -> bool {
        self.entries.get(&host.to_ascii_lowercase()).is_some_and(|entry| entry.is_pending)
    }

    /// Marks a lookup as pending and returns `true`, unless one is pending already or finished
    /// within `period_ms`.
    pub fn start_lookup(&mut self, host: &str, now: Instant, period_ms: u64) -> bool {
        let key = host.to_ascii_lowercase();
        // Forged messages must not fill the memory.
        if self.entries.len() >= INSTANCES_MAX && !self.entries.contains_key(&key) {
            return false;
        }
        let entry = self.entries.entry(key).or_default();
        let is_old = entry.at.is_none_or(|then| now.ms_since(then) >= period_ms);
        let is_due = is_old && !entry.is_pending;
        entry.is_pending |= is_due;
        is_due
    }

    /// Stores the result of a lookup. Returns whether it is the first for this hostname.
    pub fn finish_lookup(&mut self, host: &str, now: Instant, ip: Option<IpAddr>) -> bool {
        let Some(entry) = self.entries.get_mut(&host.to_ascii_lowercase()) else { return false };
        let before = core::mem::take(entry);
        *entry = CacheEntry { result: Some(ip), at: Some(now), is_pending: false };
        before.result.is_none()
    }
}

/// Validates a hostname, which is written to the configuration file without quoting.
fn is_valid_hostname(host: &str) -> bool {
    (1..=HOSTNAME_LEN_MAX).contains(&host.len())
        && host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-_".contains(&byte))
}

impl State {
    /// Parses an IP address or, if hostnames are enabled, a hostname with its cached IP address.
    pub fn parse_address(&self, host: &str, port: u16) -> Option<Address> {
        if let Ok(ip) = host.parse() {
            return Some(Address { host: None, ip: Some(ip), port });
        }
        let is_allowed = self.settings.allows_hostnames() && is_valid_hostname(host);
        let ip = self.dns.get(host).flatten();
        is_allowed.then(|| Address { host: Some(host.into()), ip, port })
    }

    /// The host to announce to clients, servers and other sentinels.
    pub fn announced_host(&self, address: &Address) -> String {
        address.host_string(self.settings.announce_hostnames)
    }
}
