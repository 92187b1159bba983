//! One run of a scene: applies action lines, and advances the world to the next stop.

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
    action::{self, Inputs, LessonAction, Until},
    lesson::plan::{ClientSetup, Scene, Segment},
    predicate::{EventLog, Mode, Predicate, Watcher, run_until},
};

/// A stop must be reached within this much simulated time; otherwise the lesson has a bug.
const STOP_TIMEOUT_MS: u64 = 60_000;
/// Time that passes before each press, so that its actions are not part of the previous stop's
/// instant.
pub(super) const PRESS_GAP_MS: u64 = 1;
/// The most redirections that `say -c` follows.
const REDIRECTIONS_MAX: usize = 5;

/// A run, paused at its latest stop.
#[derive(Clone, Debug)]
pub(super) struct Run {
    /// The index of the scene.
    pub(super) scene: usize,
    pub(super) world: World,
    pub(super) client: Option<ReaderClient>,
    /// The time of each client request since the last press, and the client's state after the
    /// reply.
    pub(super) client_history: Vec<(Instant, ReaderClient)>,
    /// The run is a copy for a quiz. The original stays paused.
    pub(super) is_copy: bool,
}

/// The reader's own client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReaderClient {
    /// Its slot map.
    pub map: SlotMap,
    /// The server that replied last. It gets the commands that the slot map cannot route.
    pub last_server: Addr,
}

impl ReaderClient {
    fn new(client: ClientSetup, scene: &Scene) -> Self {
        let local = |port: u16| Addr { ip: core::net::Ipv4Addr::LOCALHOST.into(), port };
        let mut ranges = Vec::new();
        for node in scene.plan.nodes.iter().filter(|_| client.has_slot_map) {
            ranges.extend(node.slots.iter().map(|(from, to)| (*from, *to, local(node.port))));
        }
        Self { map: SlotMap::of(ranges), last_server: local(client.seed_port) }
    }

    fn route(&self, slot: Option<Slot>) -> Addr {
        slot.and_then(|slot| self.map.owner(slot)).unwrap_or(self.last_server)
    }

    fn handle_reply(&mut self, from: Addr, reply: &Value) {
        self.last_server = from;
        if let Some(map) = SlotMap::from_reply(reply, from) {
            self.map = map;
        }
        if let Some(to) = redirection(reply, from).filter(|to| !to.asking) {
            self.map.correct(to.slot, to.to);
        }
    }
}

/// The result of running a segment.
#[derive(Clone, Debug)]
pub(super) struct Outcome {
    /// The time of the press.
    pub(super) from: Instant,
    /// The stop's condition was met in time.
    pub(super) is_reached: bool,
    /// The sequence number of the segment's first record.
    since: u64,
}

impl Run {
    /// Runs a scene up to its opening.
    pub(super) fn open(at: usize, scene: &Scene) -> Result<Self, PlayerError> {
        let world = World::new(scene.plan.clone()).map_err(PlayerError::InvalidPlan)?;
        let you = scene.client.map(|client| ReaderClient::new(client, scene));
        let mut run =
            Self { scene: at, world, client: you, client_history: Vec::new(), is_copy: false };
        for (at, line) in &scene.setup {
            run.world.seek(*at);
            run.apply_line(line, &Inputs::new(), 0)?;
        }
        let found = match &scene.open {
            Until::ElapsedMs(ms) => {
                run.world.seek(Instant::from_millis(*ms));
                true
            }
            Until::Holds(condition) => run.run_until_holds(condition, 0)?,
        };
        if found { Ok(run) } else { Err(PlayerError::SceneTimeout(scene.name.clone())) }
    }

    /// Applies the action lines, then runs to the end of the segment.
    pub(super) fn press(
        &mut self,
        action_lines: &[String],
        inputs: &Inputs,
        segment: &Segment,
    ) -> Result<Outcome, PlayerError> {
        let from = self.world.now();
        self.client_history.clear();
        self.world.seek(from.plus_ms(PRESS_GAP_MS));
        let since = self.world.next_seq();
        for line in action_lines {
            self.apply_line(line, inputs, since)?;
        }
        let found = match &segment.until {
            None => self.run_until_replied(since),
            Some(Until::ElapsedMs(ms)) => {
                self.world.seek(from.plus_ms(*ms));
                true
            }
            Some(Until::Holds(condition)) => self.run_until_holds(condition, since)?,
        };
        if segment.extra_ms > 0 {
            self.world.seek(self.world.now().plus_ms(segment.extra_ms));
        }
        Ok(Outcome { from, is_reached: found, since })
    }

    /// Whether a predicate holds now. It only sees the events since the press.
    pub(super) fn holds(&self, condition: &str, outcome: &Outcome) -> Result<bool, PlayerError> {
        Ok(watch(condition, outcome.since)?(&self.world))
    }

    fn apply_line(&mut self, line: &str, inputs: &Inputs, since: u64) -> Result<(), PlayerError> {
        match action::parse(line, self.world.plan(), inputs)? {
            LessonAction::World(actions) | LessonAction::Move(actions) => {
                actions.into_iter().for_each(|action| self.world.act(action));
            }
            LessonAction::Operations(operations) => {
                for operation in operations {
                    self.world.apply(operation).map_err(action::ActionError::from)?;
                }
            }
            LessonAction::Say { follows, words } => self.send_from_client(follows, &words),
            LessonAction::Wait(Until::ElapsedMs(ms)) => {
                self.world.seek(self.world.now().plus_ms(ms));
            }
            LessonAction::Wait(Until::Holds(condition)) => {
                if !self.run_until_holds(&condition, since)? {
                    return Err(PlayerError::WaitTimeout(condition));
                }
            }
            // The player handles this by opening a new run.
            LessonAction::BeginAgain => {}
        }
        Ok(())
    }

    /// The reader's client sends a command to the server that its map names.
    fn send_from_client(&mut self, follows: bool, command_line: &[String]) {
        let Some(mut client) = self.client.take() else { return };
        let args: Vec<&[u8]> = command_line.iter().map(String::as_bytes).collect();
        let key = command::first_key(&args).and_then(|at| command_line.get(at));
        let mut to = client.route(key.map(|key| key_slot(key.as_bytes())));
        for _ in 0..=REDIRECTIONS_MAX {
            let Some(host) = self.host(to) else { break };
            // Give each request its own instant, so that the page can show the world between two
            // requests.
            self.world.seek(Instant::from_micros(self.world.now().as_micros() + 1));
            let sent_at = self.world.now();
            let Some(reply) = self.world.ask(host, command_line.to_vec()) else { break };
            client.handle_reply(to, &reply);
            self.client_history.push((sent_at, client.clone()));
            let Some(next) = redirection(&reply, to).filter(|_| follows) else { break };
            to = next.to;
            if next.asking
                && let Some(host) = self.host(to)
            {
                self.world.act(Action::Command(host, vec!["ASKING".into()]));
            }
        }
        self.client = Some(client);
    }

    fn host(&self, addr: Addr) -> Option<HostIdx> {
        action::host_by_port(self.world.plan(), addr.port)
    }

    /// Runs to the first instant at which the predicate holds. Returns false on timeout.
    fn run_until_holds(&mut self, condition: &str, since: u64) -> Result<bool, PlayerError> {
        Ok(run_until(&mut self.world, STOP_TIMEOUT_MS, watch(condition, since)?))
    }

    /// Runs until every command has its reply. Returns false on timeout.
    fn run_until_replied(&mut self, since: u64) -> bool {
        let mut log = EventLog::new(vec!["command", "Answer"], since);
        run_until(&mut self.world, STOP_TIMEOUT_MS, |world| {
            log.read(world);
            let count = |name| log.events().iter().filter(|event| event.name == name).count();
            count("Answer") >= count("command")
        })
    }
}

/// Whether a predicate holds in the world's current state.
pub(super) fn holds(condition: &str, world: &World) -> Result<bool, PlayerError> {
    Ok(watch(condition, 0)?(world))
}

/// A function that tests a predicate on the events from record `since` on. `never` negates it.
fn watch(condition: &str, since: u64) -> Result<impl FnMut(&World) -> bool, PlayerError> {
    let predicate = Predicate::parse(condition)?;
    let is_negated = matches!(predicate.mode, Mode::Never { .. });
    let mut watcher = Watcher::new(predicate, since);
    Ok(move |world: &World| watcher.evaluate(world).holds() != is_negated)
}
