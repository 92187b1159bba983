//! `--cluster`: provides connections and user input to the core's cluster manager.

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
    terminal::{print_error, prompt_password},
};

/// The reply timeout. A server may be busy this long with MIGRATE.
const REPLY_TIMEOUT: Duration = Duration::from_secs(70);

/// Runs a subcommand, with the same credentials for all servers.
pub(super) fn run(args: &[String], credentials: &Address) -> ExitCode {
    let resolved = expand_askpass(resolve_hosts(args));
    let mut args: Vec<&str> = resolved.iter().map(String::as_str).collect();
    if env::var("REDISCLI_CLUSTER_YES").is_ok_and(|yes| yes == "1") {
        args.push("--cluster-yes");
    }
    // The manager does only the check of a backup. The files are written here.
    let backup = match args.as_slice() {
        ["backup", entry, folder] => entry.parse().ok().map(|at: SocketAddr| (at, *folder)),
        _ => None,
    };
    let backup = backup.map(|(at, folder)| (Addr { ip: at.ip(), port: at.port() }, folder));
    let manager = match backup {
        Some((entry, _)) => Ok(Manager::check(entry)),
        None if args.first() == Some(&"backup") => {
            Err("[ERR] Wrong number of arguments for specified --cluster sub command".into())
        }
        None => Manager::new(&args),
    };
    let manager = match manager {
        Ok(manager) => manager,
        Err(error) => {
            print_error(&error);
            return ExitCode::FAILURE;
        }
    };
    let manager = match &credentials.pass {
        Some(pass) => manager.signed_in(credentials.user.as_deref(), pass),
        None => manager,
    };
    let import_source = manager.signs_in_at();
    let open_node = |to| {
        // The source of an import has its own password, which the manager sends.
        if import_source == Some(to) { connect(to) } else { open(to, credentials) }
    };
    let outcome = cluster_manager::run(manager, open_node, read_answer);
    if let Some((entry, folder)) = backup.filter(|_| outcome.is_success)
        && let Err(error) = backup::save(entry, credentials, folder)
    {
        print_error(&format!("{error:#}"));
        return ExitCode::FAILURE;
    }
    if outcome.is_success { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Resolves host names, because the manager needs addresses: `db:7000` becomes `10.0.0.2:7000`.
fn resolve_hosts(args: &[String]) -> Vec<String> {
    // The arguments after the node of `call` are the command, and stay unchanged.
    let nodes = if args.first().is_some_and(|name| name == "call") { 2 } else { args.len() };
    let (first, rest) = args.split_at(nodes.min(args.len()));
    let mut resolved: Vec<String> = Vec::new();
    for arg in first {
        let is_secret = resolved
            .last()
            .is_some_and(|last| ["--cluster-from-user", "--cluster-from-pass"].contains(&&**last));
        let known = if is_secret { None } else { resolve_host(arg) };
        resolved.push(known.unwrap_or_else(|| arg.clone()));
    }
    resolved.extend_from_slice(rest);
    resolved
}

/// Replaces `--cluster-from-askpass` with a password from a prompt.
fn expand_askpass(args: Vec<String>) -> Vec<String> {
    let is_askpass = |arg: &&String| *arg == "--cluster-from-askpass";
    if args.first().is_none_or(|name| name != "import") || !args.iter().any(|arg| is_askpass(&arg))
    {
        return args;
    }
    let mut expanded: Vec<String> = args.into_iter().filter(|arg| !is_askpass(&arg)).collect();
    expanded.push("--cluster-from-pass".into());
    expanded.push(prompt_password("Please input import source node password: "));
    expanded
}

fn resolve_host(arg: &str) -> Option<String> {
    let (host, port) = arg.rsplit_once(':')?;
    port.parse::<u16>().ok()?;
    if host.is_empty() || host.parse::<IpAddr>().is_ok() {
        return None;
    }
    let found: Vec<SocketAddr> = arg.to_socket_addrs().ok()?.collect();
    // Prefer IPv4: `localhost` has both kinds of address, and most servers listen on IPv4.
    found.iter().find(|addr| addr.is_ipv4()).or(found.first()).map(ToString::to_string)
}

fn connect(to: Addr) -> io::Result<Connection> {
    Connection::open(to)?.with_read_timeout(Some(REPLY_TIMEOUT))
}

pub(super) fn open(to: Addr, credentials: &Address) -> io::Result<Connection> {
    let mut node = connect(to)?;
    if let Some(args) = credentials.auth_command()
        && let Some(error) = node.request(&args)?.as_error()
    {
        // Continue: the server may not need a password.
        print_error(&format!("AUTH failed: {error}"));
    }
    Ok(node)
}

/// Reads a line from the user. `None` at the end of the input.
fn read_answer() -> Option<String> {
    let mut line = String::new();
    let read = io::stdin().read_line(&mut line).ok()?;
    (read > 0).then_some(line)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn servers_can_be_named() {
        let args = |line: &str| {
            let args: Vec<String> = line.split(' ').map(Into::into).collect();
            resolve_hosts(&args).join(" ")
        };
        assert_eq!(args("check localhost:7000"), "check 127.0.0.1:7000");
        assert_eq!(args("call localhost:1 get localhost:1"), "call 127.0.0.1:1 get localhost:1");
        for same in ["check 127.0.0.1:7000", "check 7000", "reshard --cluster-from a"] {
            assert_eq!(args(same), same);
        }
    }
}
