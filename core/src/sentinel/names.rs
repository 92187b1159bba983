//! Names of servers: what the driver found when it looked them up.

use alloc::{collections::BTreeMap, string::String, vec::Vec};
use core::net::IpAddr;

use super::{
    address::Address,
    state::{KNOWN_MAX, State},
};
use crate::{id::ClientId, time::Instant};

/// The longest name there is.
const LONGEST: usize = 253;

/// Names with their addresses.
#[derive(Clone, Debug, Default)]
pub(crate) struct Names {
    /// In lower case.
    known: BTreeMap<String, Known>,
    /// Clients whose request waits for a name.
    pub waiting: Vec<ClientId>,
}

#[derive(Clone, Debug, Default)]
struct Known {
    /// The last answer; the inner `None` means that the name has no address.
    answer: Option<Option<IpAddr>>,
    /// When it came.
    at: Option<Instant>,
    /// The driver is looking it up.
    is_open: bool,
}

impl Names {
    /// What was found before the sentinel started.
    pub fn learn(&mut self, host: &str, ip: Option<IpAddr>) {
        let answer = Known { answer: Some(ip), ..Known::default() };
        self.known.insert(host.to_ascii_lowercase(), answer);
    }

    /// The last answer; `None` if there is none yet.
    pub fn answer(&self, host: &str) -> Option<Option<IpAddr>> {
        self.known.get(&host.to_ascii_lowercase())?.answer
    }

    /// Whether a name is being looked up.
    pub fn is_open(&self, host: &str) -> bool {
        self.known.get(&host.to_ascii_lowercase()).is_some_and(|known| known.is_open)
    }

    /// Whether a name is to be looked up: that was not done within so many ms. Then it counts as begun.
    pub fn begin(&mut self, host: &str, now: Instant, period_ms: u64) -> bool {
        let key = host.to_ascii_lowercase();
        // Forged messages must not fill the memory.
        if self.known.len() >= KNOWN_MAX && !self.known.contains_key(&key) {
            return false;
        }
        let known = self.known.entry(key).or_default();
        let is_old = known.at.is_none_or(|then| now.ms_since(then) >= period_ms);
        let is_due = is_old && !known.is_open;
        known.is_open |= is_due;
        is_due
    }

    /// The answer came; whether it is the first one.
    pub fn end(&mut self, host: &str, now: Instant, ip: Option<IpAddr>) -> bool {
        let Some(known) = self.known.get_mut(&host.to_ascii_lowercase()) else { return false };
        let before = core::mem::take(known);
        *known = Known { answer: Some(ip), at: Some(now), is_open: false };
        before.answer.is_none()
    }
}

/// Whether this could be the name of a machine. Names stand in the configuration file, as they are.
fn is_name(host: &str) -> bool {
    (1..=LONGEST).contains(&host.len())
        && host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-_".contains(&byte))
}

impl State {
    /// Where that is, as far as is known: an address, or a name if names are allowed.
    pub fn site(&self, host: &str, port: u16) -> Option<Address> {
        if let Ok(ip) = host.parse() {
            return Some(Address { host: None, ip: Some(ip), port });
        }
        let is_allowed = self.settings.takes_names() && is_name(host);
        let ip = self.names.answer(host).flatten();
        is_allowed.then(|| Address { host: Some(host.into()), ip, port })
    }

    /// How clients, servers and other sentinels are told of it.
    pub fn told(&self, site: &Address) -> String {
        site.told(self.settings.announces_names)
    }
}
