//! Completes the last word of a line.

use slotscope_core::server::command;
use slotscope_tutorial::drill::{is_server_command, programs};

/// The most common options of the cluster manager.
const OPTIONS: [&str; 12] = [
    "--cluster-replicas",
    "--cluster-yes",
    "--cluster-from",
    "--cluster-to",
    "--cluster-slots",
    "--cluster-slave",
    "--cluster-master-id",
    "--cluster-use-empty-masters",
    "--cluster-weight",
    "--cluster-simulate",
    "--cluster-threshold",
    "--cluster-fix-with-unreachable-masters",
];
/// The subcommands of the cluster manager.
const SUBCOMMANDS: [&str; 10] = [
    "create",
    "check",
    "info",
    "fix",
    "reshard",
    "rebalance",
    "add-node",
    "del-node",
    "call",
    "help",
];
/// The words that a node ID follows.
const BEFORE_ID: &str = "replicate forget importing migrating node replicas count-failure-reports \
                         --cluster-from --cluster-to --cluster-master-id";

/// The result of pressing Tab.
#[derive(Debug, PartialEq, Eq)]
pub struct Completion {
    /// The line, completed as far as there is no choice.
    pub line: String,
    /// The choices that remain.
    pub choices: Vec<String>,
}

/// Completes a line. `servers` has each port with its node ID, if the reader may know it. Where a
/// node ID is due, a port becomes that ID.
#[must_use]
pub fn complete(line: &str, servers: &[(u16, Option<String>)]) -> Completion {
    let before = line.trim_end_matches(|ch| !" |;(".contains(ch));
    let start = &line[before.len()..];
    let lower = before.rsplit(['|', ';', '(', '&']).next().unwrap_or_default().to_ascii_lowercase();
    let words: Vec<&str> = lower.split_whitespace().collect();
    let wants_id = words.last().is_some_and(|last| BEFORE_ID.split(' ').any(|word| word == *last));
    let mut choices: Vec<String> = if wants_id {
        let offer = |(port, id): &(u16, Option<String>)| {
            let (port, id) = (port.to_string(), id.clone()?);
            let is_named = port == start || !start.is_empty() && id.starts_with(start);
            if is_named { Some(id) } else { port.starts_with(start).then_some(port) }
        };
        servers.iter().filter_map(offer).collect()
    } else {
        let is_match =
            |word: &String| word.to_ascii_lowercase().starts_with(&start.to_ascii_lowercase());
        let is_piped = before.trim_end().ends_with('|');
        let all = if is_piped {
            programs().map(Into::into).collect()
        } else {
            candidates(&words, start, servers)
        };
        all.into_iter().filter(is_match).collect()
    };
    choices.sort_by_key(|word| word.to_ascii_lowercase());
    choices.dedup_by(|a, b| a.eq_ignore_ascii_case(b));
    match choices.as_slice() {
        [] => Completion { line: line.into(), choices },
        [one] => Completion { line: format!("{before}{one} "), choices: Vec::new() },
        [first, .., last] => {
            let shared = first
                .bytes()
                .zip(last.bytes())
                .take_while(|(a, b)| a.eq_ignore_ascii_case(b))
                .count();
            let word = if shared > start.len() { &first[..shared] } else { start };
            Completion { line: format!("{before}{word}"), choices }
        }
    }
}

/// The words that can follow `words`, which are in lower case.
fn candidates(words: &[&str], start: &str, servers: &[(u16, Option<String>)]) -> Vec<String> {
    let list = |words: &str| words.split(' ').map(Into::into).collect();
    let ports = |host: &str| servers.iter().map(|(port, _)| format!("{host}{port}")).collect();
    let commands = |container| command::names_like(container, "").map(str::to_ascii_uppercase);
    let is_manager = words.contains(&"--cluster");
    match words {
        [.., "--cluster"] => SUBCOMMANDS.map(Into::into).into(),
        _ if is_manager && start.starts_with('-') => OPTIONS.map(Into::into).into(),
        _ if is_manager => ports("127.0.0.1:"),
        _ if start.starts_with("--") => list("--cluster --raw --scan --pipe"),
        [] => commands(None).chain(programs().map(Into::into)).collect(),
        [.., "-p"] | ["connect" | "log" | "start" | "stop" | "restart" | "kill", ..] => ports(""),
        [.., "cluster", "failover"] => list("FORCE TAKEOVER"),
        [.., "setslot", _] => list("IMPORTING MIGRATING NODE STABLE"),
        [first, ..] => match words.iter().position(|word| is_server_command(word)) {
            None if first.ends_with("-cli") => commands(None).collect(),
            Some(at) if at + 1 == words.len() => commands(Some(words[at])).collect(),
            Some(_) | None => Vec::new(),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_are_completed_as_far_as_there_is_no_choice() {
        let servers = [(7000, Some("aaaa".into())), (7001, Some("bbbb".into()))];
        for (line, completed) in [
            ("CLUSTER KEYS", "CLUSTER KEYSLOT "),
            ("redis-cli -p 7000 cluster no", "redis-cli -p 7000 cluster NODES "),
            ("redis-cli --cluster res", "redis-cli --cluster reshard "),
            ("redis-cli --cluster check 127", "redis-cli --cluster check 127.0.0.1:700"),
            ("CLUSTER REPLICATE 7001", "CLUSTER REPLICATE bbbb "),
            ("INFO |g", "INFO |grep "),
            ("GET é", "GET é"),
        ] {
            assert_eq!(complete(line, &servers).line, completed);
        }
        assert_eq!(
            complete("CLUSTER COUNT", &servers).choices,
            ["COUNT-FAILURE-REPORTS", "COUNTKEYSINSLOT"]
        );
    }
}
