//! Parses the arguments after `--cluster`: a subcommand, then nodes and options in any order.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};
use core::net::{IpAddr, Ipv4Addr};

use super::{Command, Pairs};
use crate::endpoint::Addr;

/// What `--cluster help` prints.
pub(super) const HELP: &str = "\
Cluster Manager Commands:
  create         host1:port1 ... hostN:portN
                 --cluster-replicas <arg>
  check          <host:port> or <host> <port>
                 --cluster-search-multiple-owners
  info           <host:port> or <host> <port>
  fix            <host:port> or <host> <port>
                 --cluster-search-multiple-owners
                 --cluster-fix-with-unreachable-masters
  reshard        <host:port> or <host> <port>
                 --cluster-from <arg>
                 --cluster-to <arg>
                 --cluster-slots <arg>
                 --cluster-yes
                 --cluster-timeout <arg>
                 --cluster-pipeline <arg>
                 --cluster-replace
                 --cluster-use-atomic-slot-migration
  rebalance      <host:port> or <host> <port>
                 --cluster-weight <node1=w1...nodeN=wN>
                 --cluster-use-empty-masters
                 --cluster-timeout <arg>
                 --cluster-simulate
                 --cluster-pipeline <arg>
                 --cluster-threshold <arg>
                 --cluster-replace
                 --cluster-use-atomic-slot-migration
  add-node       new_host:new_port existing_host:existing_port
                 --cluster-slave
                 --cluster-master-id <arg>
  del-node       host:port node_id
  call           host:port command arg arg .. arg
                 --cluster-only-masters
                 --cluster-only-replicas
  set-timeout    host:port milliseconds
  import         host:port
                 --cluster-from <arg>
                 --cluster-from-user <arg>
                 --cluster-from-pass <arg>
                 --cluster-from-askpass
                 --cluster-copy
                 --cluster-replace
  backup         host:port backup_directory
  help           

For check, fix, reshard, del-node, set-timeout, import you can specify the host and port of any working node in the cluster.
";

/// The fixed-point value of 1, for decimal options such as weights.
pub(super) const ONE: u64 = 1_000_000;

/// Why the arguments were rejected. The messages match `redis-cli`.
#[derive(Debug, thiserror::Error)]
pub(super) enum UsageError {
    #[error("Unknown --cluster subcommand")]
    Subcommand,
    #[error("[ERR] Wrong number of arguments for specified --cluster sub command")]
    Arity,
    #[error("Unrecognized option or bad number of args for: '{0}'")]
    Option(String),
    #[error(
        "Invalid arguments: you need to pass either a valid address (ie. 120.0.0.1:7000) or \
         space separated IP and port (ie. 120.0.0.1 7000)"
    )]
    Address,
}

/// The parsed arguments.
#[derive(Clone, Debug)]
pub(super) struct Options {
    /// The node addresses. For most subcommands, only the entry node.
    pub nodes: Vec<Addr>,
    /// The remaining positional arguments.
    pub args: Vec<String>,
    pub yes: bool,
    pub replicas: usize,
    pub pairs: Pairs,
    pub from: Option<String>,
    pub to: Option<String>,
    pub slots: Option<u16>,
    pub timeout_ms: u64,
    /// Keys in one MIGRATE.
    pub pipeline: u32,
    pub replace: bool,
    /// `--cluster-use-atomic-slot-migration`.
    pub atomic: bool,
    /// `--cluster-copy`: `import` leaves the keys on the source.
    pub copy: bool,
    /// The AUTH arguments for MIGRATE. Empty without a password.
    pub auth_args: Vec<String>,
    pub slave: bool,
    pub master_id: Option<String>,
    /// Nodes (or ID prefixes) and their weights, scaled by [`ONE`].
    pub weights: Vec<(String, u64)>,
    pub use_empty: bool,
    pub simulate: bool,
    /// A percentage, scaled by [`ONE`].
    pub threshold: u64,
    pub with_unreachable: bool,
    /// The nodes are those of a simulation.
    pub is_simulated: bool,
    /// `--cluster-search-multiple-owners`.
    pub search_owners: bool,
    /// The credentials for the source of `import`.
    pub from_user: Option<String>,
    pub from_pass: Option<String>,
    /// Whether to prompt for the source's password.
    pub from_askpass: bool,
    pub only: Option<CallTargets>,
}

/// The nodes that `call` is limited to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CallTargets {
    Masters,
    Replicas,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            nodes: Vec::new(),
            args: Vec::new(),
            yes: false,
            replicas: 0,
            pairs: Pairs::Original,
            from: None,
            to: None,
            slots: None,
            timeout_ms: 60_000,
            pipeline: 10,
            replace: false,
            atomic: false,
            copy: false,
            auth_args: Vec::new(),
            slave: false,
            master_id: None,
            weights: Vec::new(),
            use_empty: false,
            simulate: false,
            threshold: 2 * ONE,
            with_unreachable: false,
            is_simulated: false,
            search_owners: false,
            from_user: None,
            from_pass: None,
            from_askpass: false,
            only: None,
        }
    }
}

impl Options {
    /// The node to start from. `parse` ensures that there is one.
    pub(super) fn entry(&self) -> Addr {
        self.nodes.first().copied().unwrap_or_else(|| localhost(0))
    }
}

const fn localhost(port: u16) -> Addr {
    Addr { ip: IpAddr::V4(Ipv4Addr::LOCALHOST), port }
}

/// `127.0.0.1:7000`, `localhost:7000`, or the port alone for this machine.
pub(super) fn parse_address(arg: &str) -> Option<Addr> {
    let Some((host, port)) = arg.rsplit_once(':') else {
        return arg.parse().ok().filter(|port| *port > 0).map(localhost);
    };
    let port = port.split('@').next()?.parse().ok()?;
    let ip = if host == "localhost" { localhost(port).ip } else { host.parse().ok()? };
    Some(Addr { ip, port })
}

/// Parses a decimal number, scaled by [`ONE`].
pub(super) fn parse_decimal(text: &str) -> Option<u64> {
    let (whole, part) = text.split_once('.').unwrap_or((text, ""));
    let digits = part.bytes().all(|b| b.is_ascii_digit()) && part.len() <= 6;
    let part: u64 = format!("{part:0<6}").parse().ok().filter(|_| digits)?;
    let whole: u64 = if whole.is_empty() { 0 } else { whole.parse().ok()? };
    whole.checked_mul(ONE)?.checked_add(part)
}

/// The minimum number of positional arguments, and how many are node addresses.
const fn arity(command: Command) -> (usize, usize) {
    match command {
        Command::Create => (1, usize::MAX),
        Command::Check
        | Command::Info
        | Command::Fix
        | Command::Reshard
        | Command::Rebalance
        | Command::Import => (1, 1),
        Command::AddNode => (2, 2),
        Command::DelNode | Command::Call | Command::SetTimeout => (2, 1),
        Command::Help => (0, 0),
    }
}

fn parse_command(name: &str) -> Option<Command> {
    Some(match name {
        "create" => Command::Create,
        "check" => Command::Check,
        "info" => Command::Info,
        "fix" => Command::Fix,
        "reshard" => Command::Reshard,
        "rebalance" => Command::Rebalance,
        "add-node" => Command::AddNode,
        "del-node" => Command::DelNode,
        "call" => Command::Call,
        "set-timeout" => Command::SetTimeout,
        "import" => Command::Import,
        "help" => Command::Help,
        _ => return None,
    })
}

/// Parses a command line.
pub(super) fn parse(args: &[&str]) -> Result<(Command, Options), UsageError> {
    let Some((name, rest)) = args.split_first() else {
        return Err(UsageError::Arity);
    };
    let command = parse_command(name).ok_or(UsageError::Subcommand)?;
    let mut options = Options::default();
    let mut positional: Vec<&str> = Vec::new();
    let mut rest = rest.iter().copied().peekable();
    while let Some(arg) = rest.next() {
        let Some(option) = arg.strip_prefix("--cluster-") else {
            positional.push(arg);
            continue;
        };
        let bad_option = || UsageError::Option(arg.into());
        if option == "weight" {
            while let Some((node, weight)) = rest.peek().and_then(|arg| arg.split_once('=')) {
                let weight = parse_decimal(weight).ok_or_else(bad_option)?;
                options.weights.push((node.into(), weight));
                rest.next();
            }
        } else if !options.set_flag(option) {
            let value = rest.next().ok_or_else(bad_option)?;
            options.set(option, value).ok_or_else(bad_option)?;
        }
    }
    let (min_args, nodes) = arity(command);
    // `check 127.0.0.1 7000` is `check 127.0.0.1:7000`.
    let pair = match positional.as_slice() {
        [host, port] if nodes == 1 && min_args == 1 => parse_address(&format!("{host}:{port}")),
        _ => None,
    };
    if let Some(addr) = pair {
        options.nodes.push(addr);
        return Ok((command, options));
    }
    if positional.len() < min_args {
        return Err(UsageError::Arity);
    }
    for arg in positional.iter().take(nodes) {
        options.nodes.push(parse_address(arg).ok_or(UsageError::Address)?);
    }
    options.args = positional.iter().skip(nodes).map(ToString::to_string).collect();
    Ok((command, options))
}

impl Options {
    /// Sets an option that takes no value. Returns false if `option` is not one.
    fn set_flag(&mut self, option: &str) -> bool {
        match option {
            "yes" => self.yes = true,
            "replace" => self.replace = true,
            "use-atomic-slot-migration" => self.atomic = true,
            "copy" => self.copy = true,
            "slave" => self.slave = true,
            "use-empty-masters" => self.use_empty = true,
            "simulate" => self.simulate = true,
            "fix-with-unreachable-masters" => self.with_unreachable = true,
            "search-multiple-owners" => self.search_owners = true,
            "from-askpass" => self.from_askpass = true,
            "only-masters" => self.only = Some(CallTargets::Masters),
            "only-replicas" => self.only = Some(CallTargets::Replicas),
            _ => return false,
        }
        true
    }

    fn set(&mut self, option: &str, value: &str) -> Option<()> {
        match option {
            "replicas" => self.replicas = value.parse().ok()?,
            "from" => self.from = Some(value.into()),
            "from-user" => self.from_user = Some(value.into()),
            "from-pass" => self.from_pass = Some(value.into()),
            "to" => self.to = Some(value.into()),
            "slots" => self.slots = Some(value.parse().ok()?),
            "timeout" => self.timeout_ms = value.parse().ok()?,
            "pipeline" => self.pipeline = value.parse().ok().filter(|n| *n > 0)?,
            "master-id" => self.master_id = Some(value.into()),
            "threshold" => self.threshold = parse_decimal(value)?,
            _ => return None,
        }
        Some(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nodes_are_named_in_four_ways() {
        for args in [
            ["check", "127.0.0.1:7000"].as_slice(),
            &["check", "localhost:7000"],
            &["check", "127.0.0.1", "7000"],
            &["check", "7000"],
        ] {
            assert_eq!(parse(args).unwrap().1.nodes, [localhost(7000)], "{args:?}");
        }
    }

    #[test]
    fn decimals_are_kept_exactly() {
        assert_eq!(parse_decimal("1"), Some(ONE));
        assert_eq!(parse_decimal("0.25"), Some(ONE / 4));
        assert_eq!(parse_decimal(".5"), Some(ONE / 2));
        for no in ["", "x", "1.x", "-1", "1.0000001"] {
            assert_eq!(parse_decimal(no), None.or_else(|| (no.is_empty()).then_some(0)), "{no}");
        }
    }

    #[test]
    fn errors_match_redis_cli() {
        let error = |args: &[&str]| parse(args).unwrap_err().to_string();
        assert_eq!(error(&["nosuch", "7000"]), "Unknown --cluster subcommand");
        assert!(error(&["check"]).starts_with("[ERR] Wrong number of arguments"));
        assert!(error(&["reshard", "7000", "--cluster-slots", "x"]).contains("--cluster-slots"));
        assert!(error(&["check", "nobody:x"]).starts_with("Invalid arguments"));
    }
}
