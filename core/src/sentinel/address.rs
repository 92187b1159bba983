//! Where is a server? At an address, or behind a name whose address may change.
//!
//! A name stays when its address changes: whoever is known by one is the same server wherever it leads.

use alloc::{
    string::{String, ToString as _},
    sync::Arc,
};
use core::net::{IpAddr, Ipv4Addr};

use crate::endpoint::Addr;

/// Where somebody is.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Address {
    /// The name that stands for the address, if one was given.
    pub host: Option<Arc<str>>,
    /// The address; `None` as long as the name has none.
    pub ip: Option<IpAddr>,
    /// The port.
    pub port: u16,
}

impl Address {
    /// Whether both are the same place: by name, or by address.
    pub fn is(&self, other: &Self) -> bool {
        let by_name = self.host.as_ref().zip(other.host.as_ref());
        let is_named_so = by_name.is_some_and(|(one, other)| one.eq_ignore_ascii_case(other));
        self.port == other.port && (is_named_so || self.ip.is_some() && self.ip == other.ip)
    }

    /// For whoever knows addresses only: `0.0.0.0` stands for one that nobody knows.
    pub fn addr(&self) -> Addr {
        Addr { ip: self.ip.unwrap_or(IpAddr::V4(Ipv4Addr::UNSPECIFIED)), port: self.port }
    }

    /// What others are told: the name if names are announced, else the address. Empty while a name has
    /// none.
    pub fn told(&self, by_name: bool) -> String {
        match &self.host {
            Some(host) if by_name => String::from(&**host),
            _ => self.ip.map(|ip| ip.to_string()).unwrap_or_default(),
        }
    }

    /// What the configuration file keeps: the name, if there is one.
    pub fn kept(&self) -> String {
        self.told(true)
    }
}

impl From<Addr> for Address {
    fn from(addr: Addr) -> Self {
        Self { host: None, ip: Some(addr.ip), port: addr.port }
    }
}
