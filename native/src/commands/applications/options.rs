//! The seed node argument of the example applications.

use std::net::{IpAddr, Ipv4Addr};

use anyhow::Context as _;
use clap::Args;
use slotscope_core::endpoint::Addr;

const PORT: u16 = 7000;

#[derive(Args, Clone, Debug)]
pub(crate) struct SeedNode {
    /// Any node of the cluster: `127.0.0.1 7000`, `127.0.0.1:7000` or `7000` [default: 7000].
    #[arg(value_name = "HOST PORT", num_args = 0..=2)]
    address: Vec<String>,
}

impl SeedNode {
    /// The given node, and the next port in case it is down.
    pub(super) fn nodes(&self) -> anyhow::Result<Vec<Addr>> {
        let text = self.address.join(":");
        let (host, port) = match text.rsplit_once(':') {
            Some((host, port)) => (host, port),
            None if text.contains('.') => (text.as_str(), ""),
            None => ("", text.as_str()),
        };
        let invalid = || format!("`{text}` is no address such as 127.0.0.1:7000");
        let ip = match host {
            "" | "localhost" => IpAddr::V4(Ipv4Addr::LOCALHOST),
            host => host.parse().with_context(invalid)?,
        };
        let port = if port.is_empty() { PORT } else { port.parse().with_context(invalid)? };
        Ok([port, port.saturating_add(1)].map(|port| Addr { ip, port }).to_vec())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn common_address_forms_are_accepted() {
        let first = |args: &[&str]| {
            let address = args.iter().map(ToString::to_string).collect();
            SeedNode { address }.nodes().map(|nodes| nodes[0].to_string()).ok()
        };
        assert_eq!(first(&[]).as_deref(), Some("127.0.0.1:7000"));
        assert_eq!(first(&["7003"]).as_deref(), Some("127.0.0.1:7003"));
        assert_eq!(first(&["localhost:7003"]).as_deref(), Some("127.0.0.1:7003"));
        assert_eq!(first(&["127.0.0.2", "7003"]).as_deref(), Some("127.0.0.2:7003"));
        assert_eq!(first(&["127.0.0.2"]).as_deref(), Some("127.0.0.2:7000"));
        assert_eq!(first(&["nowhere", "7003"]), None);
    }
}
