//! Translates commands of Valkey and Redis 8 for the simulator, which is close to Redis 7.0, and
//! decides whether a command may have changed the real servers.

use std::collections::BTreeSet;

use slotscope_core::client::Value;
use slotscope_tutorial::drill::is_read_only;

use crate::server::redis_name;

/// The positions of the flags and the subcommands in an entry of `COMMAND`.
const FLAGS: usize = 2;
const SUBCOMMANDS: usize = 9;

/// The commands and directives that the real servers support.
#[derive(Debug, Default)]
pub(super) struct Dialect {
    /// The commands that may change something: `del`, `cluster|setslot`.
    mutating: BTreeSet<String>,
    directives: BTreeSet<String>,
}

impl Dialect {
    /// From the replies to `COMMAND` and `CONFIG GET *`.
    pub(super) fn from_replies(commands: &Value, config: &Value) -> Self {
        fn items(value: Option<&Value>) -> &[Value] {
            value.and_then(Value::as_array).unwrap_or_default()
        }
        let rows = items(Some(commands)).iter().filter_map(Value::as_array);
        let rows = rows.flat_map(|row| {
            items(row.get(SUBCOMMANDS)).iter().filter_map(Value::as_array).chain([row])
        });
        let changes = |row: &&[Value]| {
            items(row.get(FLAGS))
                .iter()
                .any(|flag| matches!(flag.as_str(), Some("write" | "admin")))
        };
        let name = |value: &Value| value.as_str().map(str::to_ascii_lowercase);
        Self {
            mutating: rows.filter(changes).filter_map(|row| name(row.first()?)).collect(),
            directives: items(Some(config)).iter().step_by(2).filter_map(name).collect(),
        }
    }

    /// Whether these `redis-cli` arguments hold a command that the real servers support and that
    /// may change them.
    pub(super) fn may_change(&self, args: &[String]) -> bool {
        let command: Vec<String> =
            args[command_start(args)..].iter().map(|arg| arg.to_ascii_lowercase()).collect();
        match &command[..] {
            [config, set, pairs @ ..] if config == "config" && set == "set" => {
                pairs.iter().step_by(2).all(|name| self.directives.contains(name))
            }
            _ if is_read_only(&command) => false,
            [name, second, ..] if self.mutating.contains(&format!("{name}|{second}")) => true,
            [name, ..] => self.mutating.contains(name),
            [] => false,
        }
    }
}

/// The index of the command in the arguments of `redis-cli`: after `-p PORT -a PASSWORD` or
/// `--cluster call NODE`.
fn command_start(args: &[String]) -> usize {
    let mut at = 0;
    while let Some(arg) = args.get(at).filter(|arg| arg.starts_with('-')) {
        at += match arg.as_str() {
            "--cluster" if args.get(at + 1).is_some_and(|next| next == "call") => 3,
            "--cluster" => return args.len(),
            "-p" | "-h" | "-a" => 2,
            _ => 1,
        };
    }
    at.min(args.len())
}

/// Translates the arguments of `redis-cli` to those of Redis 7.0.
pub(super) fn translate(args: &[String]) -> Vec<String> {
    let option = |arg: &String| {
        if arg.starts_with("--cluster-") {
            arg.replace("primaries", "masters").replace("primary", "master")
        } else {
            arg.clone()
        }
    };
    let mut args: Vec<String> = args.iter().map(option).collect();
    let start = command_start(&args);
    let lower: Vec<String> = args[start..].iter().map(|arg| arg.to_ascii_lowercase()).collect();
    let lower: Vec<&str> = lower.iter().map(String::as_str).collect();
    let mut replace = |at: usize, new: &str| {
        if new != lower[at] {
            args[start + at] = new.into();
        }
    };
    match lower[..] {
        ["config", verb @ ("get" | "set"), ..] => {
            let names = (2..lower.len()).step_by(if verb == "set" { 2 } else { 1 });
            names.for_each(|at| replace(at, redis_name(lower[at])));
        }
        ["client", "kill" | "list", ..] => {
            let types = (3..lower.len()).filter(|at| lower[at - 1..=*at] == ["type", "primary"]);
            types.for_each(|at| replace(at, "master"));
        }
        // Only Valkey has this timeout, for replicating the change.
        ["cluster", "setslot", .., "timeout", _] => args.truncate(args.len() - 2),
        _ => {}
    }
    args
}

#[cfg(test)]
mod tests {
    use super::*;

    fn args(line: &str) -> Vec<String> {
        line.split(' ').map(Into::into).collect()
    }

    #[test]
    fn valkey_names_are_translated_but_values_are_not() {
        for (theirs, ours) in [
            ("-p 1 config set PrimaryAuth primaryauth", "-p 1 config set masterauth primaryauth"),
            (
                "--cluster call h:1 CONFIG SET primaryuser a",
                "--cluster call h:1 CONFIG SET masteruser a",
            ),
            ("-p 1 -a pw CLIENT KILL TYPE primary", "-p 1 -a pw CLIENT KILL TYPE master"),
            ("-p 1 CLUSTER SETSLOT 5 STABLE TIMEOUT 9", "-p 1 CLUSTER SETSLOT 5 STABLE"),
            (
                "--cluster fix h:1 --cluster-fix-with-unreachable-primaries",
                "--cluster fix h:1 --cluster-fix-with-unreachable-masters",
            ),
            ("-p 1 SET primaryauth primary", "-p 1 SET primaryauth primary"),
        ] {
            assert_eq!(translate(&args(theirs)), args(ours));
        }
    }
}
