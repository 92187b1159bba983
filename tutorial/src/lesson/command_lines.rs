//! The shell commands that would do what a lesson's button does.
//!
//! Commands are typed at a server; what happens to machines and cables is not typed at all. Where
//! one line of a tool stands for many commands, the lesson says it.

use crate::action::{Filled, fill};

/// The lines for these actions.
#[must_use]
pub(crate) fn lines(acts: &[String], filled: &Filled) -> Vec<String> {
    acts.iter().filter_map(|act| line(act, filled)).collect()
}

fn line(act: &str, filled: &Filled) -> Option<String> {
    let (to, words) = act.strip_prefix("command ")?.split_once(' ')?;
    let id = |word: &str| match word.strip_prefix('@') {
        Some(port) => format!("$(redis-cli -p {port} CLUSTER MYID)"),
        None => word.to_owned(),
    };
    let words = words.split(' ').map(id).collect::<Vec<_>>().join(" ");
    let line = match to {
        "all" => format!("redis-cli --cluster call 127.0.0.1:7000 {words}"),
        port => format!("redis-cli -p {port} {words}"),
    };
    Some(fill(&line, filled))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_deed_is_what_one_would_type() {
        let acts = ["kill 7000", "command 7005 CLUSTER REPLICATE @7001", "command all PING <word>"];
        let filled = vec![("word".to_owned(), "hello".to_owned())];
        assert_eq!(
            lines(&acts.map(str::to_owned), &filled),
            [
                "redis-cli -p 7005 CLUSTER REPLICATE $(redis-cli -p 7001 CLUSTER MYID)",
                "redis-cli --cluster call 127.0.0.1:7000 PING hello",
            ]
        );
    }
}
