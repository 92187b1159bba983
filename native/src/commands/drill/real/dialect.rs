//! How is a command for Valkey or Redis 8 said to a simulated server, which is close to Redis 7.0? And would it
//! have changed anything on the real servers, if the simulation does not know it?

use std::collections::BTreeSet;

use slotscope_core::client::Value;
use slotscope_tutorial::drill::is_read_only;

use crate::server::our_name;

/// Where a row of `COMMAND` has its flags and its subcommands.
const FLAGS: usize = 2;
const SUBCOMMANDS: usize = 9;

/// What the real servers know.
#[derive(Debug, Default)]
pub(super) struct Dialect {
    /// The commands that may change something: `del`, `cluster|setslot`.
    changing: BTreeSet<String>,
    directives: BTreeSet<String>,
}

impl Dialect {
    /// From the replies to `COMMAND` and `CONFIG GET *`.
    pub(super) fn of(commands: &Value, config: &Value) -> Self {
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
            changing: rows.filter(changes).filter_map(|row| name(row.first()?)).collect(),
            directives: items(Some(config)).iter().step_by(2).filter_map(name).collect(),
        }
    }

    /// Whether the real servers know the command in these words of `redis-cli`, and it may change something.
    pub(super) fn may_change(&self, words: &[String]) -> bool {
        let command: Vec<String> =
            words[command_start(words)..].iter().map(|word| word.to_ascii_lowercase()).collect();
        match &command[..] {
            [config, set, pairs @ ..] if config == "config" && set == "set" => {
                pairs.iter().step_by(2).all(|name| self.directives.contains(name))
            }
            _ if is_read_only(&command) => false,
            [name, second, ..] if self.changing.contains(&format!("{name}|{second}")) => true,
            [name, ..] => self.changing.contains(name),
            [] => false,
        }
    }
}

/// Where the command begins among the words of `redis-cli`: behind `-p PORT -a PASSWORD`, or `--cluster call NODE`.
fn command_start(words: &[String]) -> usize {
    let mut at = 0;
    while let Some(word) = words.get(at).filter(|word| word.starts_with('-')) {
        at += match word.as_str() {
            "--cluster" if words.get(at + 1).is_some_and(|it| it == "call") => 3,
            "--cluster" => return words.len(),
            "-p" | "-h" | "-a" => 2,
            _ => 1,
        };
    }
    at.min(words.len())
}

/// The words of `redis-cli` as Redis 7.0 has them.
pub(super) fn translated(words: &[String]) -> Vec<String> {
    let option = |word: &String| {
        if word.starts_with("--cluster-") {
            word.replace("primaries", "masters").replace("primary", "master")
        } else {
            word.clone()
        }
    };
    let mut words: Vec<String> = words.iter().map(option).collect();
    let start = command_start(&words);
    let lower: Vec<String> = words[start..].iter().map(|word| word.to_ascii_lowercase()).collect();
    let lower: Vec<&str> = lower.iter().map(String::as_str).collect();
    let mut replace = |at: usize, new: &str| {
        if new != lower[at] {
            words[start + at] = new.into();
        }
    };
    match lower[..] {
        ["config", verb @ ("get" | "set"), ..] => {
            let names = (2..lower.len()).step_by(if verb == "set" { 2 } else { 1 });
            names.for_each(|at| replace(at, our_name(lower[at])));
        }
        ["client", "kill" | "list", ..] => {
            let types = (3..lower.len()).filter(|at| lower[at - 1..=*at] == ["type", "primary"]);
            types.for_each(|at| replace(at, "master"));
        }
        // How long Valkey waits for its replicas to hear of the change.
        ["cluster", "setslot", .., "timeout", _] => words.truncate(words.len() - 2),
        _ => {}
    }
    words
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(line: &str) -> Vec<String> {
        line.split(' ').map(Into::into).collect()
    }

    #[test]
    fn valkeys_words_are_translated_and_values_are_not() {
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
            assert_eq!(translated(&words(theirs)), words(ours));
        }
    }
}
