//! The shell commands that would do what a lesson's button does.
//!
//! Only `command` actions on ports have an equivalent: faults of machines and links are not typed.
//! If one call of a tool replaces many commands, the lesson gives that line itself.

use crate::action::{Inputs, fill_placeholders};

/// The shell commands for these action lines.
#[must_use]
pub(crate) fn lines(actions: &[String], inputs: &Inputs) -> Vec<String> {
    actions.iter().filter_map(|action| line(action, inputs)).collect()
}

fn line(action: &str, inputs: &Inputs) -> Option<String> {
    let (to, args) = action.strip_prefix("command ")?.split_once(' ')?;
    let expand_node_id = |word: &str| match word.strip_prefix('@') {
        Some(port) => format!("$(redis-cli -p {port} CLUSTER MYID)"),
        None => word.to_owned(),
    };
    let args = args.split(' ').map(expand_node_id).collect::<Vec<_>>().join(" ");
    let line = match to {
        "all" => format!("redis-cli --cluster call 127.0.0.1:7000 {args}"),
        index if index.starts_with('n') => return None,
        port => format!("redis-cli -p {port} {args}"),
    };
    Some(fill_placeholders(&line, inputs))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn command_actions_become_redis_cli_lines() {
        let actions =
            ["kill 7000", "command 7005 CLUSTER REPLICATE @7001", "command all PING <word>"];
        let inputs = vec![("word".to_owned(), "hello".to_owned())];
        assert_eq!(
            lines(&actions.map(str::to_owned), &inputs),
            [
                "redis-cli -p 7005 CLUSTER REPLICATE $(redis-cli -p 7001 CLUSTER MYID)",
                "redis-cli --cluster call 127.0.0.1:7000 PING hello",
            ]
        );
    }
}
