//! The address of an instance: an IP address, or a hostname whose IP address may change.
//!
//! An instance that is known by its hostname keeps its identity when its IP address changes.

use alloc::{
    string::{String, ToString as _},
    sync::Arc,
};
use core::net::{IpAddr, Ipv4Addr};

use crate::endpoint::Addr;

/// The address of a master, replica or sentinel.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Address {
    /// The hostname, if one was given.
    pub host: Option<Arc<str>>,
    /// `None` until the hostname resolves.
    pub ip: Option<IpAddr>,
    pub port: u16,
}

impl Address {
    /// Whether the ports match, and either the hostnames or the IP addresses do.
    pub fn matches(&self, other: &Self) -> bool {
        let by_name = self.host.as_ref().zip(other.host.as_ref());
        let same_hostname = by_name.is_some_and(|(host, other)| host.eq_ignore_ascii_case(other));
        self.port == other.port && (same_hostname || self.ip.is_some() && self.ip == other.ip)
    }

    /// The socket address, with `0.0.0.0` for an unresolved hostname.
    pub fn addr(&self) -> Addr {
        Addr { ip: self.ip.unwrap_or(IpAddr::V4(Ipv4Addr::UNSPECIFIED)), port: self.port }
    }

    /// The hostname if there is one and `by_name` is set, otherwise the IP address (empty while
    /// unresolved).
    pub fn host_string(&self, by_name: bool) -> String {
        match &self.host {
            Some(host) if by_name => String::from(&**host),
            _ => self.ip.map(|ip| ip.to_string()).unwrap_or_default(),
        }
    }

    /// The host to write to the configuration file: the hostname, if there is one.
    pub fn config_host(&self) -> String {
        self.host_string(true)
    }
}

impl From<Addr> for Address {
    fn from(addr: Addr) -> Self {
        Self { host: None, ip: Some(addr.ip), port: addr.port }
    }
}
