//! The action lines of lessons, situations and drills.
//!
//! A line is an action of the simulator (see [`slotscope_core::sim::syntax`]), another
//! [`Operation`], or one of these:
//!
//! | line | effect |
//! | --- | --- |
//! | `say SET foo bar`, `say -c …` | the reader's client sends a command, and picks the server |
//! | `wait T: saw Elected{replaced:7002}`, `wait 2s` | delays the next line until the predicate holds, or by this time |
//! | `begin-again` | resets the scene to its opening; for a button that stays on its screen |
//!
//! Arguments are quoted as in `redis.conf`. `<name>` is a placeholder for the reader's input.

use serde::{Deserialize, Serialize};
pub(crate) use slotscope_core::sim::syntax::parse_micros as micros;
use slotscope_core::{
    config,
    sim::{
        Action, HostIdx, Operation, OperationError, Plan,
        syntax::{ParseActionError, parse_actions},
    },
};

use crate::predicate::{Predicate, PredicateError};

/// A parsed action line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LessonAction {
    /// Simulator actions that happen at the same instant.
    World(Vec<Action>),
    /// Operations on named applications or on replication.
    Operations(Vec<Operation>),
    /// Slot migrations, which run one after the other. Drills cannot use these.
    Move(Vec<Action>),
    /// The reader's client sends a command, and may follow redirections.
    Say { follows: bool, words: Vec<String> },
    /// Delays the next line.
    Wait(Until),
    /// Resets the scene to its opening.
    BeginAgain,
}

/// How long the world runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Until {
    /// For this many milliseconds.
    ElapsedMs(u64),
    /// Up to the first instant at which this predicate holds.
    Holds(String),
}

impl Until {
    /// Parses a duration or a predicate.
    pub(crate) fn parse(text: &str) -> Result<Self, PredicateError> {
        Ok(match micros(text) {
            Some(us) => Self::ElapsedMs(u64::from(us / 1000)),
            None => Self::Holds(Predicate::parse(text)?.text().into()),
        })
    }
}

/// The reader's input for each placeholder: name and value.
pub type Inputs = Vec<(String, String)>;

/// Replaces each `<name>` with the reader's input.
#[must_use]
pub(crate) fn fill_placeholders(line: &str, inputs: &Inputs) -> String {
    let replace =
        |line: String, (name, value): &(String, String)| line.replace(&format!("<{name}>"), value);
    inputs.iter().fold(line.to_owned(), replace)
}

/// The line that resets the scene.
pub(crate) const BEGIN_AGAIN: &str = "begin-again";

const EXPECTED: &str = "an action of the plan's nodes expected: kill, restart, freeze, thaw, deafen, \
     disk-full, disk-free with a port; cut, join, cut-line, join-line with two; wall with groups of \
     ports; heal; fix; latency with two and a time; clock with a port and a time; app with its rows; command with a port (or \
     all) and its words; move with slots and a port; say with words; wait with a predicate or a \
     time; begin-again; lock, reader, load, pipeline, subscriber, sync, pause, resume, stop or place";

/// Why an action line cannot be parsed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ActionError {
    /// The line cannot be split into arguments.
    #[error("{0}")]
    Quoting(&'static str),
    /// The line is not an action on the plan's hosts.
    #[error("{EXPECTED}")]
    Syntax(ParseActionError),
    /// Only scenario files can use this action.
    #[error("{EXPECTED}")]
    Unsupported,
    /// An operation is malformed, or exceeds a limit.
    #[error(transparent)]
    Operation(#[from] OperationError),
    /// The predicate of `wait` is malformed.
    #[error(transparent)]
    Predicate(#[from] PredicateError),
}

/// Parses a line. An input is always one argument, even if it contains spaces.
pub(crate) fn parse(line: &str, plan: &Plan, inputs: &Inputs) -> Result<LessonAction, ActionError> {
    if let Some(condition) = line.strip_prefix("wait ") {
        return Ok(LessonAction::Wait(Until::parse(condition)?));
    }
    let mut owned = config::words(line).map_err(ActionError::Quoting)?;
    for arg in &mut owned {
        *arg = fill_placeholders(arg, inputs);
    }
    let args: Vec<&str> = owned.iter().map(String::as_str).collect();
    let ports: Vec<u16> = plan.nodes.iter().map(|node| node.port).collect();
    let actions = || parse_actions(&args, &ports).map_err(ActionError::Syntax);
    match args[..] {
        ["say", "-c", _, ..] => Ok(LessonAction::Say { follows: true, words: owned[2..].to_vec() }),
        ["say", _, ..] => Ok(LessonAction::Say { follows: false, words: owned[1..].to_vec() }),
        [BEGIN_AGAIN] => Ok(LessonAction::BeginAgain),
        ["move", ..] => actions().map(LessonAction::Move),
        // Lessons and drills have a fixed set of hosts, and no events or views for these actions.
        ["add" | "remove" | "leave" | "loss" | "app-ends" | "type" | "interrupt", ..] => {
            Err(ActionError::Unsupported)
        }
        [first, ..] if Operation::is_keyword(first) => {
            Ok(LessonAction::Operations(Operation::parse(&args, &ports)?))
        }
        _ => actions().map(LessonAction::World),
    }
}

/// The host with this port.
pub(crate) fn host_by_port(plan: &Plan, port: u16) -> Option<HostIdx> {
    let index = plan.nodes.iter().position(|node| node.port == port)?;
    u16::try_from(index).ok().map(HostIdx)
}

#[cfg(test)]
mod tests {
    use slotscope_core::slot::Slot;

    use super::*;

    fn parse_line(line: &str) -> Result<LessonAction, ActionError> {
        let inputs =
            vec![("key".to_owned(), "a b".to_owned()), ("by".to_owned(), "7001".to_owned())];
        parse(line, &Plan::cluster(1, 3, 0), &inputs)
    }

    #[test]
    fn lines_are_actions() {
        let world = |actions: &[Action]| Ok(LessonAction::World(actions.to_vec()));
        assert_eq!(parse_line("kill 7002"), world(&[Action::Kill(HostIdx(2))]));
        let (zero, one, two) = (HostIdx(0), HostIdx(1), HostIdx(2));
        let partition = Action::Partition(vec![vec![zero, one], vec![two]]);
        assert_eq!(parse_line("wall 7000,7001 7002"), world(&[partition]));
        let both = [Action::Cut(zero, two), Action::Cut(two, zero)];
        assert_eq!(parse_line("cut-line 7000 7002"), world(&both));
        let deaf = [Action::Cut(zero, two), Action::Cut(one, two)];
        assert_eq!(parse_line("deafen 7002"), world(&deaf));
        assert!(
            matches!(parse_line("command all PING"), Ok(LessonAction::World(all)) if all.len() == 3)
        );
        let moves = (5..=9).map(|slot| Action::Move(Slot::new(slot).unwrap(), zero)).collect();
        assert_eq!(parse_line("move 5-9 7000"), Ok(LessonAction::Move(moves)));
        assert!(matches!(
            parse_line("say -c GET foo"),
            Ok(LessonAction::Say { follows: true, .. })
        ));
        assert!(matches!(parse_line("wait T: saw Fail{7002}"), Ok(LessonAction::Wait(_))));
        for malformed in ["kill", "kill 7009", "wall", "move 9-5 7000", "wait T: saw Fial", "say"] {
            assert!(parse_line(malformed).is_err(), "{malformed}");
        }
    }

    #[test]
    fn both_spellings_of_an_action_mean_the_same() {
        let app = "app every 20ms keys 5 timeout 1s";
        for (lesson, scenario) in [
            ("kill 7002", "kill n2"),
            ("wall 7000,7001 7002", "partition n0,n1 n2"),
            ("latency 7000 7001 20ms", "latency n0 n1 20000"),
            ("clock 7002 3s", "clock n2 3000"),
            ("move 7,5-7 7001", "move 5,6,7 n1"),
            ("command 7000 CLUSTER FORGET @7002", "tell n0 CLUSTER FORGET @n2"),
            (&format!("{app} tag b beside 7001"), "app every=20000 keys=5 tag=b beside=n1"),
            (&format!("{app} knows 7000,7001"), "app every=20000 keys=5 knows=n0,n1"),
        ] {
            assert_eq!(parse_line(lesson).unwrap(), parse_line(scenario).unwrap(), "{lesson}");
        }
    }

    #[test]
    fn an_error_names_its_cause() {
        for (line, cause) in [
            ("kill n3", ParseActionError::UnknownHost),
            ("kill 7003", ParseActionError::UnknownHost),
            ("kill x", ParseActionError::InvalidHost("x".into())),
            ("clock 7000 1h", ParseActionError::InvalidNumber("1h".into())),
            ("clock 7000 5", ParseActionError::InvalidNumber("5".into())),
            ("latency 7000 7001 20", ParseActionError::InvalidNumber("20".into())),
            ("move 16384 7000", ParseActionError::InvalidSlots),
            ("app evry 20ms", ParseActionError::UnknownAction),
            ("", ParseActionError::UnknownAction),
        ] {
            assert_eq!(parse_line(line), Err(ActionError::Syntax(cause)), "{line}");
        }
        assert_eq!(parse_line("add 7006"), Err(ActionError::Unsupported));
    }

    #[test]
    fn an_input_with_spaces_stays_one_argument() {
        let words = vec!["SET".to_owned(), "a b".to_owned(), "1".to_owned()];
        assert_eq!(
            parse_line("command <by> SET <key> 1"),
            Ok(LessonAction::World(vec![Action::Command(HostIdx(1), words)]))
        );
    }
}
