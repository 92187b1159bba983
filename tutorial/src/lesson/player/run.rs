//! One run of one scene: it is done something to, and goes on to the next stop.

use slotscope_core::{
    client::{
        Value,
        router::{SlotMap, redirection},
    },
    endpoint::Addr,
    server::command,
    sim::{Action, HostIdx, World},
    slot::{Slot, key_slot},
    time::Instant,
};

use super::PlayerError;
use crate::{
    action::{self, Act, Filled, Until},
    lesson::clock::{Client, Scene, Stretch},
    predicate::{Env, Event, EventLog, Facts, Predicate, Scope, Source},
};

/// A stop is found within so much world time, or the lesson is wrong.
const LONGEST_MS: u64 = 60_000;
/// Between two presses so much time passes: each stop then has an instant of its own, and what is
/// done after it does not belong to it.
pub(super) const BREATH_MS: u64 = 1;
/// As often as `redis-cli -c` follows.
const REDIRECTIONS_MAX: usize = 5;

/// One run, standing at its last stop.
#[derive(Clone, Debug)]
pub(super) struct Run {
    /// Which scene of the lesson.
    pub(super) scene: usize,
    pub(super) world: World,
    pub(super) you: Option<ReaderClient>,
    /// What that client knew after each of its questions since the last press, and when it asked.
    pub(super) learned: Vec<(Instant, ReaderClient)>,
    /// A question is tried out on it; the run that it was copied from stands still.
    pub(super) is_copy: bool,
}

/// The reader's own client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReaderClient {
    /// Its slot map.
    pub map: SlotMap,
    /// Whom it asks when the map says nothing: whoever answered last.
    pub last: Addr,
}

impl ReaderClient {
    fn new(client: Client, scene: &Scene) -> Self {
        let at = |port: u16| Addr { ip: core::net::Ipv4Addr::LOCALHOST.into(), port };
        let mut ranges = Vec::new();
        for node in scene.plan.nodes.iter().filter(|_| client.map) {
            ranges.extend(node.slots.iter().map(|(from, to)| (*from, *to, at(node.port))));
        }
        Self { map: SlotMap::of(ranges), last: at(client.knows) }
    }

    fn asks(&self, slot: Option<Slot>) -> Addr {
        slot.and_then(|slot| self.map.owner(slot)).unwrap_or(self.last)
    }

    fn learn(&mut self, from: Addr, answer: &Value) {
        self.last = from;
        if let Some(map) = SlotMap::from_reply(answer, from) {
            self.map = map;
        }
        if let Some(to) = redirection(answer, from).filter(|to| !to.asking) {
            self.map.correct(to.slot, to.to);
        }
    }
}

/// What a press led to.
#[derive(Clone, Debug)]
pub(super) struct Outcome {
    /// When it was pressed.
    pub(super) from: Instant,
    /// The stop was found.
    pub(super) found: bool,
    /// What predicates see of it.
    since: u64,
}

impl Run {
    /// The scene at its opening.
    pub(super) fn open(at: usize, scene: &Scene) -> Result<Self, PlayerError> {
        let world = World::new(scene.plan.clone()).map_err(PlayerError::InvalidPlan)?;
        let you = scene.you.map(|client| ReaderClient::new(client, scene));
        let mut run = Self { scene: at, world, you, learned: Vec::new(), is_copy: false };
        for (at, line) in &scene.before {
            run.world.seek(*at);
            run.perform(line, &Filled::new(), 0)?;
        }
        let found = match &scene.open {
            Until::Passed(ms) => {
                run.world.seek(Instant::from_millis(*ms));
                true
            }
            Until::Holds(what) => run.find(what, 0)?,
        };
        if found { Ok(run) } else { Err(PlayerError::SceneTimeout(scene.name.clone())) }
    }

    /// Does these things, then goes on to the end of the stretch.
    pub(super) fn press(
        &mut self,
        acts: &[String],
        filled: &Filled,
        stretch: &Stretch,
    ) -> Result<Outcome, PlayerError> {
        let from = self.world.now();
        self.learned.clear();
        self.world.seek(from.plus_ms(BREATH_MS));
        let since = self.world.next_seq();
        for line in acts {
            self.perform(line, filled, since)?;
        }
        let found = match &stretch.until {
            None => self.find_answers(since),
            Some(Until::Passed(ms)) => {
                self.world.seek(from.plus_ms(*ms));
                true
            }
            Some(Until::Holds(what)) => self.find(what, since)?,
        };
        if stretch.plus_ms > 0 {
            self.world.seek(self.world.now().plus_ms(stretch.plus_ms));
        }
        Ok(Outcome { from, found, since })
    }

    /// Whether a predicate holds now. Of events it sees those since the press.
    pub(super) fn holds(&self, what: &str, outcome: &Outcome) -> Result<bool, PlayerError> {
        Ok(Witness::new(what, outcome.since)?.holds(&self.world))
    }

    fn perform(&mut self, line: &str, filled: &Filled, since: u64) -> Result<(), PlayerError> {
        match action::parse(line, self.world.plan(), filled)? {
            Act::World(actions) | Act::Move(actions) => {
                actions.into_iter().for_each(|action| self.world.act(action));
            }
            Act::Say { follows, words } => self.say(follows, &words),
            Act::Wait(Until::Passed(ms)) => self.world.seek(self.world.now().plus_ms(ms)),
            Act::Wait(Until::Holds(what)) => {
                if !self.find(&what, since)? {
                    return Err(PlayerError::WaitTimeout(what));
                }
            }
            // The player has opened a fresh run for it.
            Act::BeginAgain => {}
        }
        Ok(())
    }

    /// The reader's client sends a command to the server that its map names.
    fn say(&mut self, follows: bool, words: &[String]) {
        let Some(mut you) = self.you.take() else { return };
        let args: Vec<&[u8]> = words.iter().map(String::as_bytes).collect();
        let key = command::first_key(&args).and_then(|at| words.get(at));
        let mut to = you.asks(key.map(|key| key_slot(key.as_bytes())));
        for _ in 0..=REDIRECTIONS_MAX {
            let Some(host) = self.host(to) else { break };
            // Each question has an instant of its own: one can look at the world between two of them.
            self.world.seek(Instant::from_micros(self.world.now().as_micros() + 1));
            let asked_at = self.world.now();
            let Some(answer) = self.world.ask(host, words.to_vec()) else { break };
            you.learn(to, &answer);
            self.learned.push((asked_at, you.clone()));
            let Some(next) = redirection(&answer, to).filter(|_| follows) else { break };
            to = next.to;
            if next.asking
                && let Some(host) = self.host(to)
            {
                self.world.act(Action::Command(host, vec!["ASKING".into()]));
            }
        }
        self.you = Some(you);
    }

    fn host(&self, addr: Addr) -> Option<HostIdx> {
        action::host(self.world.plan(), addr.port)
    }

    /// Runs to the first instant at which this holds.
    fn find(&mut self, what: &str, since: u64) -> Result<bool, PlayerError> {
        let mut witness = Witness::new(what, since)?;
        Ok(self.run_to(|world| witness.holds(world)))
    }

    /// Runs until every command that was typed has its answer.
    fn find_answers(&mut self, since: u64) -> bool {
        let mut seen = EventLog::new(vec!["command", "Answer"], since);
        self.run_to(|world| {
            seen.read(world);
            let count = |name| seen.events().iter().filter(|event| event.name == name).count();
            count("Answer") >= count("command")
        })
    }

    fn run_to(&mut self, mut is_there: impl FnMut(&World) -> bool) -> bool {
        let limit = self.world.now().plus_ms(LONGEST_MS);
        loop {
            if is_there(&self.world) {
                return true;
            }
            let next = self.world.next_event_at();
            if next > limit {
                self.world.seek(limit);
                return false;
            }
            self.world.seek(next);
        }
    }
}

/// Whether a predicate holds of a run as it stands.
pub(super) fn holds(what: &str, world: &World) -> Result<bool, PlayerError> {
    Ok(Witness::new(what, 0)?.holds(world))
}

/// Looks at a run with one predicate.
struct Witness {
    predicate: Predicate,
    seen: EventLog,
    last: bool,
    looked: bool,
}

impl Witness {
    fn new(what: &str, since: u64) -> Result<Self, PlayerError> {
        let predicate = Predicate::parse(what)?;
        let seen = EventLog::new(predicate.names().collect(), since);
        Ok(Self { predicate, seen, last: false, looked: false })
    }

    fn holds(&mut self, world: &World) -> bool {
        // Where nothing was recorded, nothing changed.
        if !self.seen.read(world) && self.looked {
            return self.last;
        }
        self.looked = true;
        let of_state = matches!(self.predicate.source(), Source::State | Source::Ledger);
        let facts = if of_state { Facts::of(world) } else { Facts::default() };
        let events: &[Event] = self.seen.events();
        let scope = Scope { facts: &facts, events, from: Instant::ZERO, until: Instant::NEVER };
        self.last = scope.solve(&self.predicate.expr, &Env::default()).holds();
        self.last
    }
}
