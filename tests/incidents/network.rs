//! Drops packets between servers, with nftables in the incident's network namespace.
//!
//! Rules name the servers' addresses. Clients call from 127.0.0.1, so they still reach everybody.

use std::{env, net::IpAddr, process::Command};

use anyhow::{Context as _, Result, ensure};

/// Which connections a rule is for.
#[derive(Clone, Copy)]
pub enum Traffic {
    All,
    /// Those to this port.
    Port(u16),
    /// The same, and the caller is told at once.
    RejectedPort(u16),
}

/// Runs a tool of the system. A user's `PATH` may lack the folders of `ip` and `nft`.
pub fn run_tool(tool: &str, args: &[&str]) -> Result<()> {
    let path = format!("{}:/usr/sbin:/sbin", env::var("PATH").unwrap_or_default());
    let output = Command::new(tool).args(args).env("PATH", path).output();
    let output = output.with_context(|| format!("cannot start {tool}"))?;
    let error = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{tool} {}: {}", args.join(" "), error.trim());
    Ok(())
}

/// Blocks traffic between two groups, in both directions.
pub fn block(one: &[IpAddr], other: &[IpAddr], traffic: Traffic) -> Result<()> {
    let actions = match traffic {
        Traffic::All => vec!["drop".to_owned()],
        Traffic::Port(port) => {
            vec![format!("tcp dport {port} drop"), format!("tcp sport {port} drop")]
        }
        Traffic::RejectedPort(port) => vec![format!("tcp dport {port} reject with tcp reset")],
    };
    let set = |ips: &[IpAddr]| ips.iter().map(IpAddr::to_string).collect::<Vec<_>>().join(", ");
    let mut script = vec![
        "add table ip incident".to_owned(),
        "add chain ip incident input { type filter hook input priority 0; }".to_owned(),
    ];
    for (from, to) in [(set(one), set(other)), (set(other), set(one))] {
        script.extend(actions.iter().map(|action| {
            format!("add rule ip incident input ip saddr {{ {from} }} ip daddr {{ {to} }} {action}")
        }));
    }
    run_tool("nft", &[&script.join("; ")])
}

/// Removes all that [`block`] has set.
pub fn unblock() -> Result<()> {
    run_tool("nft", &["delete table ip incident"])
}
