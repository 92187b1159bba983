//! The conditions by which `verify` recognises a finished step: the `?` rows of `hands.txt`, which learners never
//! see.
//!
//! ```text
//! ? 7002 down                                    or `runs`, or `frozen`
//! ? 7002 ROLE > slave                            its reply has these words
//! ? 7001 CLUSTER NODES ! :7006@                  it replies, and without them
//! ? any INFO commandstats > cmdstat_readonly     `any` and `none` speak of all servers of the sheet
//! ```
//!
//! Together the marks of a step hold when it is done, and at no time before. They need not hold to the end: the
//! last step whose marks hold is where somebody stands. `INFO commandstats` tells what a server was
//! asked since its start, and so also that it was started again.

use super::{
    ports::Ports,
    servers::{Servers, State, plain},
};

/// What a mark may ask: nothing of it changes a server.
const ASKS: [&str; 8] = [
    "CLIENT LIST",
    "CLUSTER INFO",
    "CLUSTER NODES",
    "CONFIG GET ",
    "GET ",
    "INFO ",
    "ROLE",
    "SENTINEL MASTER ",
];

/// Of which servers a mark speaks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Subject {
    Port(u16),
    Any,
    None,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum ConditionKind {
    Is(State),
    Replies { command: String, words: String, has_them: bool },
}

/// Something that can be seen of the servers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Condition(Subject, ConditionKind);

impl Condition {
    /// What a step in the middle of a sheet leaves that stops all servers.
    pub(super) const NOBODY: Self = Self(Subject::None, ConditionKind::Is(State::Runs));

    /// Reads what stands behind `?`.
    pub(super) fn read(row: &str) -> Option<Self> {
        let (who, what) = row.split_once(' ')?;
        let who = match who {
            "any" => Subject::Any,
            "none" => Subject::None,
            port => Subject::Port(port.parse().ok()?),
        };
        let replies = |sign: &str, has_them| {
            let (command, words) = what.split_once(sign)?;
            let is_question = ASKS.iter().any(|ask| command.starts_with(ask));
            is_question.then(|| ConditionKind::Replies {
                command: command.into(),
                words: words.into(),
                has_them,
            })
        };
        let what = match what {
            "runs" => ConditionKind::Is(State::Runs),
            "frozen" => ConditionKind::Is(State::Frozen),
            "down" => ConditionKind::Is(State::Down),
            _ => replies(" > ", true).or_else(|| replies(" ! ", false))?,
        };
        Some(Self(who, what))
    }

    /// Whether it says that this server may be frozen.
    pub(super) fn freezes(&self, port: u16) -> bool {
        self.1 == ConditionKind::Is(State::Frozen)
            && [Subject::Port(port), Subject::Any].contains(&self.0)
    }

    /// Whether it is so.
    pub(super) fn holds(&self, servers: &mut Servers, ports: Ports) -> bool {
        let mut is_so = |port: u16| match &self.1 {
            ConditionKind::Is(state) => servers.that(*state).contains(&port),
            ConditionKind::Replies { command, words, has_them } => {
                let reply = servers.ask(port, &command.split(' ').collect::<Vec<_>>());
                reply.filter(|reply| reply.as_error().is_none()).is_some_and(|reply| {
                    // A name and its value may be two items of a list.
                    plain(&reply).replace('\n', " ").contains(words) == *has_them
                })
            }
        };
        match self.0 {
            Subject::Port(port) => is_so(port),
            Subject::Any => ports.all().into_iter().any(is_so),
            Subject::None => !ports.all().into_iter().any(is_so),
        }
    }
}

/// The rows behind `?` of each step. Every step has words in English.
pub(super) fn rows(text: &str) -> Vec<Vec<&str>> {
    let mut steps: Vec<Vec<&str>> = Vec::new();
    for row in text.lines() {
        if row.starts_with("step ") || row.starts_with("en ") {
            steps.push(Vec::new());
        } else if let (Some(mark), Some(step)) = (row.strip_prefix("? "), steps.last_mut()) {
            step.push(mark);
        }
    }
    steps
}

#[cfg(test)]
mod tests {
    use super::{super::Sheet, *};

    #[test]
    fn every_mark_of_every_sheet_can_be_read() {
        for sheet in Sheet::all() {
            for row in rows(sheet.text).concat() {
                assert!(Condition::read(row).is_some(), "lesson {}: ? {row}", sheet.id);
            }
        }
    }

    #[test]
    fn only_a_mark_of_that_server_excuses_a_frozen_one() {
        let rows = ["7001 frozen", "any frozen", "7002 frozen", "none frozen", "7001 runs"];
        let excuses = rows.map(|row| Condition::read(row).unwrap().freezes(7001));
        assert_eq!(excuses, [true, true, false, false, false]);
    }

    #[test]
    fn a_mark_only_asks() {
        assert_eq!(Condition::read("none runs"), Some(Condition::NOBODY));
        for row in ["7000 SET a b > OK", "7000 CLUSTER RESET > OK", "7000 ROLE", "some runs"] {
            assert_eq!(Condition::read(row), None, "{row}");
        }
    }
}
