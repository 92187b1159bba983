//! What a lesson does to a world, written as a line of text.
//!
//! | line | what happens |
//! | --- | --- |
//! | `kill 7002`, `restart`, `freeze`, `thaw` | to the process |
//! | `disk-full 7002`, `disk-free 7002` | there is no room on its disk any more; there is again |
//! | `cut 7002 7005`, `join 7002 7005` | nothing passes from the first to the second any more; it does again |
//! | `cut-line 7000 7002`, `join-line 7000 7002` | the same in both directions |
//! | `deafen 7003` | nothing reaches it any more |
//! | `wall 7000,7001 7002` | nothing passes between the groups; `heal` takes all walls and cuts away |
//! | `latency 7000 7001 20ms` | one way, both directions |
//! | `clock 7002 3600s` | its wall clock jumps ahead |
//! | `app every 100ms keys 100 timeout 1000ms tag b` | an application begins; its keys carry this hash tag |
//! | `app every 100ms keys 100 timeout 1000ms knows 26379,26380` | one without a slot map begins: it asks these sentinels for the master, or writes to this one server |
//! | `app … tag b writes pairs`, `… beside 7001`, `… shares 0`, `… trusts map` | one that writes two keys at once; that stands on this server's side of a wall; that also reads the keys of application 0; that tries no other server than its slot map names |
//! | `command 7000 SET foo bar` | typed at a server; `@7002` stands for the name of that one |
//! | `command all CONFIG SET …` | typed at every server |
//! | `move 5461-5960 7000` | slots with their keys, as `redis-cli --cluster reshard` does |
//! | `fix` | open slots are closed and lost ones given to somebody, as `redis-cli --cluster fix` does |
//! | `say SET foo bar`, `say -c …` | typed into the reader's client, which picks the server |
//! | `wait T: saw Elected{replaced:7002}`, `wait 2s` | the next line comes when this holds, or so much later |
//! | `begin-again` | the scene is at its opening again; for a button that stays on its screen |
//!
//! `<name>` stands for what the reader filled in.

use serde::{Deserialize, Serialize};
use slotscope_core::{
    config,
    sim::{Action, AppPlan, ClientPlan, HostIdx, Plan, WorkloadOptions},
    slot::Slot,
};

use crate::predicate::Predicate;

/// What an action line asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Act {
    /// Actions of the world, all at once.
    World(Vec<Action>),
    /// Slots go to a server, one after the other.
    Move(Vec<(Slot, Slot)>, HostIdx),
    /// The reader's client sends a command, and may follow redirections.
    Say { follows: bool, words: Vec<String> },
    /// The next one waits for this.
    Wait(Until),
    /// The scene opens anew.
    BeginAgain,
}

/// How far a stretch goes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Until {
    /// For so many milliseconds.
    Passed(u64),
    /// Up to the first instant at which this predicate holds.
    Holds(String),
}

/// What the reader filled in, by name.
pub type Filled = Vec<(String, String)>;

/// A line with what the reader has filled in.
#[must_use]
pub(crate) fn fill(line: &str, filled: &Filled) -> String {
    let put =
        |line: String, (name, value): &(String, String)| line.replace(&format!("<{name}>"), value);
    filled.iter().fold(line.to_owned(), put)
}

/// The line that opens the scene anew.
pub(crate) const BEGIN_AGAIN: &str = "begin-again";

const EXPECTED: &str = "an action of the plan's nodes expected: kill, restart, freeze, thaw, deafen, \
     disk-full, disk-free with a port; cut, join, cut-line, join-line with two; wall with groups of \
     ports; heal; fix; latency with two and a time; clock with a port and a time; app with its rows; command with a port (or \
     all) and its words; move with slots and a port; say with words; wait with a predicate or a \
     time; begin-again";

/// Reads a line.
pub(crate) fn parse(line: &str, plan: &Plan, filled: &Filled) -> Result<Act, String> {
    if let Some(what) = line.strip_prefix("wait ") {
        if let Some(us) = micros(what) {
            return Ok(Act::Wait(Until::Passed(u64::from(us / 1000))));
        }
        let read = Predicate::parse(what).map_err(|error| error.to_string())?;
        return Ok(Act::Wait(Until::Holds(read.text().into())));
    }
    let mut words = config::words(line).map_err(str::to_owned)?;
    for word in &mut words {
        *word = fill(word, filled);
    }
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    read(&words, plan).ok_or_else(|| EXPECTED.to_owned())
}

fn read(words: &[&str], plan: &Plan) -> Option<Act> {
    let node = |port: &str| host(plan, port.parse().ok()?);
    let owned = |words: &[&str]| words.iter().map(|word| (*word).to_owned()).collect();
    let one = |action: Action| vec![action];
    Some(Act::World(match words {
        ["kill", a] => one(Action::Kill(node(a)?)),
        ["restart", a] => one(Action::Restart(node(a)?)),
        ["freeze", a] => one(Action::Freeze(node(a)?)),
        ["thaw", a] => one(Action::Thaw(node(a)?)),
        ["disk-full", a] => one(Action::DiskFull(node(a)?, true)),
        ["disk-free", a] => one(Action::DiskFull(node(a)?, false)),
        ["cut", a, b] => one(Action::Cut(node(a)?, node(b)?)),
        ["join", a, b] => one(Action::Join(node(a)?, node(b)?)),
        ["cut-line", a, b] => {
            let (a, b) = (node(a)?, node(b)?);
            vec![Action::Cut(a, b), Action::Cut(b, a)]
        }
        ["join-line", a, b] => {
            let (a, b) = (node(a)?, node(b)?);
            vec![Action::Join(a, b), Action::Join(b, a)]
        }
        ["deafen", a] => {
            let deaf = node(a)?;
            hosts(plan).filter(|from| *from != deaf).map(|from| Action::Cut(from, deaf)).collect()
        }
        ["wall", groups @ ..] if !groups.is_empty() => {
            let group = |ports: &&str| ports.split(',').map(node).collect::<Option<Vec<_>>>();
            one(Action::Partition(groups.iter().map(group).collect::<Option<_>>()?))
        }
        ["heal"] => one(Action::Heal),
        ["fix"] => one(Action::Fix),
        ["latency", a, b, time] => one(Action::Latency(node(a)?, node(b)?, micros(time)?)),
        ["clock", a, time] => one(Action::ClockStep(node(a)?, i64::from(micros(time)? / 1000))),
        ["app", "every", every, "keys", keys, "timeout", timeout, rest @ ..] => {
            let client = ClientPlan {
                every_us: micros(every)?,
                keys: keys.parse().ok()?,
                timeout_ms: micros(timeout)? / 1000,
            };
            one(application(AppPlan::of(client), rest, plan)?)
        }
        ["command", to, words @ ..] if !words.is_empty() => {
            // The world knows a node's name by the place of its machine.
            let named = |word: &&str| match word.strip_prefix('@').and_then(node) {
                Some(host) => format!("@{host}"),
                None => (*word).to_owned(),
            };
            let to = if *to == "all" { hosts(plan).collect() } else { vec![node(to)?] };
            let words: Vec<String> = words.iter().map(named).collect();
            to.into_iter().map(|host| Action::Command(host, words.clone())).collect()
        }
        ["move", slots, to] => {
            let slots = slots.split(',').map(range).collect::<Option<_>>()?;
            return Some(Act::Move(slots, node(to)?));
        }
        ["say", "-c", words @ ..] if !words.is_empty() => {
            return Some(Act::Say { follows: true, words: owned(words) });
        }
        ["say", words @ ..] if !words.is_empty() => {
            return Some(Act::Say { follows: false, words: owned(words) });
        }
        [BEGIN_AGAIN] => return Some(Act::BeginAgain),
        _ => return None,
    }))
}

/// The application that the words behind its timeout describe.
fn application(mut app: AppPlan, mut words: &[&str], plan: &Plan) -> Option<Action> {
    let node = |port: &str| host(plan, port.parse().ok()?);
    let mut habits = WorkloadOptions::default();
    loop {
        match words {
            [] if habits == WorkloadOptions::default() => return Some(Action::App(app)),
            [] => return Some(Action::AppWith(app, habits)),
            ["knows", ports] if habits == WorkloadOptions::default() => {
                return Some(Action::PlainApp(
                    app,
                    ports.split(',').map(node).collect::<Option<_>>()?,
                ));
            }
            ["tag", tag, ..] => app.tag = Some((*tag).to_owned()),
            ["writes", "pairs", ..] => habits.pairs = true,
            ["trusts", "map", ..] => habits.trusts = true,
            ["beside", port, ..] => habits.beside = Some(node(port)?),
            ["shares", other, ..] => habits.shares = Some(other.parse().ok()?),
            _ => return None,
        }
        words = &words[2..];
    }
}

fn hosts(plan: &Plan) -> impl Iterator<Item = HostIdx> + use<> {
    (0..u16::try_from(plan.nodes.len()).unwrap_or(u16::MAX)).map(HostIdx)
}

/// The machine of a port.
pub(crate) fn host(plan: &Plan, port: u16) -> Option<HostIdx> {
    let at = plan.nodes.iter().position(|node| node.port == port)?;
    u16::try_from(at).ok().map(HostIdx)
}

/// `0-5460` or `866`
pub(crate) fn range(text: &str) -> Option<(Slot, Slot)> {
    let (from, to) = text.split_once('-').unwrap_or((text, text));
    let (from, to) = (Slot::new(from.parse().ok()?)?, Slot::new(to.parse().ok()?)?);
    (from <= to).then_some((from, to))
}

/// `8s`, `100ms` or `500us`
pub(crate) fn micros(text: &str) -> Option<u32> {
    let number = |digits: &str, by: u32| digits.parse::<u32>().ok()?.checked_mul(by);
    if let Some(digits) = text.strip_suffix("ms") {
        return number(digits, 1000);
    }
    if let Some(digits) = text.strip_suffix("us") {
        return number(digits, 1);
    }
    number(text.strip_suffix('s')?, 1_000_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(line: &str) -> Result<Act, String> {
        let filled =
            vec![("key".to_owned(), "a b".to_owned()), ("by".to_owned(), "7001".to_owned())];
        parse(line, &Plan::cluster(1, 3, 0), &filled)
    }

    #[test]
    fn lines_are_actions() {
        let world = |actions: &[Action]| Ok(Act::World(actions.to_vec()));
        assert_eq!(read("kill 7002"), world(&[Action::Kill(HostIdx(2))]));
        let (zero, one, two) = (HostIdx(0), HostIdx(1), HostIdx(2));
        let wall = Action::Partition(vec![vec![zero, one], vec![two]]);
        assert_eq!(read("wall 7000,7001 7002"), world(&[wall]));
        let both = [Action::Cut(zero, two), Action::Cut(two, zero)];
        assert_eq!(read("cut-line 7000 7002"), world(&both));
        let deaf = [Action::Cut(zero, two), Action::Cut(one, two)];
        assert_eq!(read("deafen 7002"), world(&deaf));
        assert!(matches!(read("command all PING"), Ok(Act::World(all)) if all.len() == 3));
        let slots = vec![(Slot::new(5).unwrap(), Slot::new(9).unwrap())];
        assert_eq!(read("move 5-9 7000"), Ok(Act::Move(slots, zero)));
        assert!(matches!(read("say -c GET foo"), Ok(Act::Say { follows: true, .. })));
        assert!(matches!(read("wait T: saw Fail{7002}"), Ok(Act::Wait(_))));
        for wrong in ["kill", "kill 7009", "wall", "move 9-5 7000", "wait T: saw Fial", "say"] {
            assert!(read(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn what_was_filled_in_stays_one_word() {
        let words = vec!["SET".to_owned(), "a b".to_owned(), "1".to_owned()];
        assert_eq!(
            read("command <by> SET <key> 1"),
            Ok(Act::World(vec![Action::Command(HostIdx(1), words)]))
        );
    }
}
