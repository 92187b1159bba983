//! What does `--cluster` do? The cluster manager of `core` decides; here are its connections, and
//! the answers to its questions.

use std::{
    env, io,
    net::{IpAddr, SocketAddr, ToSocketAddrs as _},
    process::ExitCode,
    time::Duration,
};

use slotscope_core::{client::manager::Manager, endpoint::Addr};

use super::backup;
use crate::client::address::Address;
use crate::{
    client::{cluster_manager, connection::Connection},
    terminal::{ask_secretly, complain},
};

/// A server may be busy for so long with the keys that it sends to another one.
const PATIENCE: Duration = Duration::from_secs(70);

/// Runs a subcommand. All servers are asked as the same user.
pub(super) fn run(words: &[String], who: &Address) -> ExitCode {
    let named = with_password(with_addresses(words));
    let mut words: Vec<&str> = named.iter().map(String::as_str).collect();
    if env::var("REDISCLI_CLUSTER_YES").is_ok_and(|yes| yes == "1") {
        words.push("--cluster-yes");
    }
    // A backup is a check of the cluster, and then files, of which the manager knows nothing.
    let backup = match words.as_slice() {
        ["backup", entry, folder] => entry.parse().ok().map(|at: SocketAddr| (at, *folder)),
        _ => None,
    };
    let backup = backup.map(|(at, folder)| (Addr { ip: at.ip(), port: at.port() }, folder));
    let manager = match backup {
        Some((entry, _)) => Ok(Manager::check(entry)),
        None if words.first() == Some(&"backup") => {
            Err("[ERR] Wrong number of arguments for specified --cluster sub command".into())
        }
        None => Manager::new(&words),
    };
    let manager = match manager {
        Ok(manager) => manager,
        Err(why) => {
            complain(&why);
            return ExitCode::FAILURE;
        }
    };
    let manager = match &who.pass {
        Some(pass) => manager.signed_in(who.user.as_deref(), pass),
        None => manager,
    };
    let stranger = manager.signs_in_at();
    let open_as_told = |to| {
        // Its password is another one, and the manager says it.
        if stranger == Some(to) { patient(to) } else { open(to, who) }
    };
    let ended = cluster_manager::run(manager, open_as_told, answer);
    if let Some((entry, folder)) = backup.filter(|_| ended.good)
        && let Err(error) = backup::save(entry, who, folder)
    {
        complain(&format!("{error:#}"));
        return ExitCode::FAILURE;
    }
    if ended.good { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// The manager knows servers by address: `db:7000` becomes `10.0.0.2:7000`.
fn with_addresses(words: &[String]) -> Vec<String> {
    // What follows the server of a `call` is a command for all.
    let nodes = if words.first().is_some_and(|name| name == "call") { 2 } else { words.len() };
    let (first, rest) = words.split_at(nodes.min(words.len()));
    let mut named: Vec<String> = Vec::new();
    for word in first {
        let is_secret = named
            .last()
            .is_some_and(|last| ["--cluster-from-user", "--cluster-from-pass"].contains(&&**last));
        let known = if is_secret { None } else { addressed(word) };
        named.push(known.unwrap_or_else(|| word.clone()));
    }
    named.extend_from_slice(rest);
    named
}

/// `--cluster-from-askpass` becomes the password that the person types.
fn with_password(words: Vec<String>) -> Vec<String> {
    let asks = |word: &&String| *word == "--cluster-from-askpass";
    if words.first().is_none_or(|name| name != "import") || !words.iter().any(|word| asks(&word)) {
        return words;
    }
    let mut told: Vec<String> = words.into_iter().filter(|word| !asks(&word)).collect();
    told.push("--cluster-from-pass".into());
    told.push(ask_secretly("Please input import source node password: "));
    told
}

fn addressed(word: &str) -> Option<String> {
    let (host, port) = word.rsplit_once(':')?;
    port.parse::<u16>().ok()?;
    if host.is_empty() || host.parse::<IpAddr>().is_ok() {
        return None;
    }
    let found: Vec<SocketAddr> = word.to_socket_addrs().ok()?.collect();
    // A name of this machine has two; servers mostly listen at the older kind.
    found.iter().find(|addr| addr.is_ipv4()).or(found.first()).map(ToString::to_string)
}

fn patient(to: Addr) -> io::Result<Connection> {
    Connection::open(to)?.waiting(Some(PATIENCE))
}

pub(super) fn open(to: Addr, who: &Address) -> io::Result<Connection> {
    let mut node = patient(to)?;
    if let Some(words) = who.sign_in()
        && let Some(why) = node.ask(&words)?.as_error()
    {
        // What it answers without a password decides whether this matters.
        complain(&format!("AUTH failed: {why}"));
    }
    Ok(node)
}

/// The next line that the person types; none at the end of the input.
fn answer() -> Option<String> {
    let mut line = String::new();
    let read = io::stdin().read_line(&mut line).ok()?;
    (read > 0).then_some(line)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn servers_can_be_named() {
        let words = |line: &str| {
            let words: Vec<String> = line.split(' ').map(Into::into).collect();
            with_addresses(&words).join(" ")
        };
        assert_eq!(words("check localhost:7000"), "check 127.0.0.1:7000");
        assert_eq!(words("call localhost:1 get localhost:1"), "call 127.0.0.1:1 get localhost:1");
        for same in ["check 127.0.0.1:7000", "check 7000", "reshard --cluster-from a"] {
            assert_eq!(words(same), same);
        }
    }
}
