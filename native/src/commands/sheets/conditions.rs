//! The conditions by which `verify` recognises a finished step: the `?` rows of `worksheet.txt`,
//! which learners never see.
//!
//! ```text
//! ? 7002 down                                    or `runs`, or `frozen`
//! ? 7002 ROLE > slave                            the reply contains this text
//! ? 7001 CLUSTER NODES ! :7006@                  the reply does not contain it
//! ? any INFO commandstats > cmdstat_readonly     `any` and `none` range over all servers of the sheet
//! ```
//!
//! A step's conditions all hold once it is done, and never before. They need not last: the
//! student's position is the last step whose conditions hold. `INFO commandstats` lists the
//! commands that a server has received since it started, so it also reveals a restart.

use super::{
    ports::Ports,
    servers::{Servers, State, format_reply},
};

/// The commands that a condition may send. None of them changes a server.
const READ_ONLY_COMMANDS: [&str; 8] = [
    "CLIENT LIST",
    "CLUSTER INFO",
    "CLUSTER NODES",
    "CONFIG GET ",
    "GET ",
    "INFO ",
    "ROLE",
    "SENTINEL MASTER ",
];

/// The servers that a condition applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Subject {
    Port(u16),
    Any,
    None,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum ConditionKind {
    Is(State),
    Replies { command: String, needle: String, is_present: bool },
}

/// An observable property of the servers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Condition(Subject, ConditionKind);

impl Condition {
    /// The condition of a step that stops all servers in the middle of a sheet.
    pub(super) const NONE_RUNNING: Self = Self(Subject::None, ConditionKind::Is(State::Running));

    /// Parses the text after `?`.
    pub(super) fn parse(row: &str) -> Option<Self> {
        let (subject, kind) = row.split_once(' ')?;
        let subject = match subject {
            "any" => Subject::Any,
            "none" => Subject::None,
            port => Subject::Port(port.parse().ok()?),
        };
        let replies = |sign: &str, is_present| {
            let (command, needle) = kind.split_once(sign)?;
            let is_read_only = READ_ONLY_COMMANDS.iter().any(|ask| command.starts_with(ask));
            is_read_only.then(|| ConditionKind::Replies {
                command: command.into(),
                needle: needle.into(),
                is_present,
            })
        };
        let kind = match kind {
            "runs" => ConditionKind::Is(State::Running),
            "frozen" => ConditionKind::Is(State::Frozen),
            "down" => ConditionKind::Is(State::Down),
            _ => replies(" > ", true).or_else(|| replies(" ! ", false))?,
        };
        Some(Self(subject, kind))
    }

    /// Whether the condition allows this server to be frozen.
    pub(super) fn allows_frozen(&self, port: u16) -> bool {
        self.1 == ConditionKind::Is(State::Frozen)
            && [Subject::Port(port), Subject::Any].contains(&self.0)
    }

    /// Evaluates the condition on the servers.
    pub(super) fn holds(&self, servers: &mut Servers, ports: Ports) -> bool {
        let mut holds_on = |port: u16| match &self.1 {
            ConditionKind::Is(state) => servers.ports_in_state(*state).contains(&port),
            ConditionKind::Replies { command, needle, is_present } => {
                let reply = servers.ask(port, &command.split(' ').collect::<Vec<_>>());
                reply.filter(|reply| reply.as_error().is_none()).is_some_and(|reply| {
                    // A name and its value may be two items of a list.
                    format_reply(&reply).replace('\n', " ").contains(needle) == *is_present
                })
            }
        };
        match self.0 {
            Subject::Port(port) => holds_on(port),
            Subject::Any => ports.all().into_iter().any(holds_on),
            Subject::None => !ports.all().into_iter().any(holds_on),
        }
    }
}

/// The `?` rows of each step. A step begins with `step`, or with inline English text.
pub(super) fn rows(text: &str) -> Vec<Vec<&str>> {
    let mut steps: Vec<Vec<&str>> = Vec::new();
    for row in text.lines() {
        if row.starts_with("step ") || row.starts_with("en ") {
            steps.push(Vec::new());
        } else if let (Some(condition), Some(step)) = (row.strip_prefix("? "), steps.last_mut()) {
            step.push(condition);
        }
    }
    steps
}

#[cfg(test)]
mod tests {
    use super::{super::Sheet, *};

    #[test]
    fn every_condition_of_every_sheet_parses() {
        for sheet in Sheet::all() {
            for row in rows(sheet.text).concat() {
                assert!(Condition::parse(row).is_some(), "lesson {}: ? {row}", sheet.id);
            }
        }
    }

    #[test]
    fn only_a_condition_on_that_server_allows_it_to_be_frozen() {
        let rows = ["7001 frozen", "any frozen", "7002 frozen", "none frozen", "7001 runs"];
        let allowed = rows.map(|row| Condition::parse(row).unwrap().allows_frozen(7001));
        assert_eq!(allowed, [true, true, false, false, false]);
    }

    #[test]
    fn a_condition_only_sends_read_only_commands() {
        assert_eq!(Condition::parse("none runs"), Some(Condition::NONE_RUNNING));
        for row in ["7000 SET a b > OK", "7000 CLUSTER RESET > OK", "7000 ROLE", "some runs"] {
            assert_eq!(Condition::parse(row), None, "{row}");
        }
    }
}
