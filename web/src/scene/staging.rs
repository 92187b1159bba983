//! What of the world is shown: layers that the lesson has reached, and what its words speak of.

use slotscope_core::{
    sim::{Action, FlightKind, HostIdx, Record, What, World},
    slot::{Slot, key_slot},
    time::Instant,
};
use slotscope_tutorial::{Highlight, Layer, ReaderClient};

use super::message_animations::{DotKind, is_foreground};
use crate::source::{history::History, picture::Picture};

/// What the stage shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Staging {
    /// Layers; `None`: all that a cluster has, as in the lab.
    pub layers: Option<Vec<Layer>>,
    /// What the lab shows beside them, for whoever comes from a lesson.
    pub also: Vec<Layer>,
    /// What the words speak of; everything else pales. Empty: nothing pales.
    pub points: Vec<Highlight>,
    /// A ring is drawn round what the words speak of.
    pub ringed: bool,
    /// Commands typed since then are shown.
    pub since: Instant,
    /// The reader's client.
    pub you: Option<ReaderClient>,
    /// The server that the pointer is on, here or in the list of answers.
    pub pointed: Option<u16>,
    /// A small stage, or a large one in front of many: what the words do not speak of is left out.
    pub sparse: bool,
    /// This is not the reader's cluster but one to try things in.
    pub is_test: bool,
}

impl Staging {
    /// Whether a layer is shown.
    #[must_use]
    pub fn shows(&self, layer: &Layer) -> bool {
        let of_lab = || is_of_lab(layer) || self.also.contains(layer);
        self.layers.as_ref().map_or_else(of_lab, |layers| layers.contains(layer))
    }

    /// The key whose values are shown.
    #[must_use]
    pub fn key(&self) -> Option<&str> {
        self.layers.iter().flatten().find_map(|layer| match layer {
            Layer::Values(key) => Some(key.as_str()),
            _ => None,
        })
    }

    /// The slot that is enlarged.
    #[must_use]
    pub fn slot(&self) -> Option<u16> {
        self.layers.iter().flatten().find_map(|layer| match layer {
            Layer::Lens(slot) => Some(*slot),
            _ => None,
        })
    }

    /// Whose clocks are shown: how old its news of the others is.
    #[must_use]
    pub fn clocks_of(&self) -> Option<u16> {
        self.layers.iter().flatten().find_map(|layer| match layer {
            Layer::Age(port) => Some(*port),
            _ => None,
        })
    }

    /// About whom news spreads.
    #[must_use]
    pub fn news_of(&self) -> Option<u16> {
        self.layers.iter().flatten().find_map(|layer| match layer {
            Layer::Knows(port) => Some(*port),
            _ => None,
        })
    }

    /// Whose beliefs about the slots are shown, each on a ruler of its own.
    pub fn believers(&self) -> impl Iterator<Item = u16> + '_ {
        self.layers.iter().flatten().filter_map(|layer| match layer {
            Layer::Believes(port) => Some(*port),
            _ => None,
        })
    }

    /// Two servers that are shown alone, and whether with their machines.
    #[must_use]
    pub fn apart(&self) -> Option<((u16, u16), bool)> {
        let pair = self.layers.iter().flatten().find_map(|layer| match layer {
            Layer::Between(from, to) => Some((*from, *to)),
            _ => None,
        });
        pair.map(|pair| (pair, self.shows(&Layer::Machines)))
    }

    /// The room whose walls are shown.
    #[must_use]
    pub fn room(&self) -> Option<&[u16]> {
        self.layers.iter().flatten().find_map(|layer| match layer {
            Layer::Room(ports) => Some(ports.as_slice()),
            _ => None,
        })
    }

    /// How many masters there will be, if the lesson says it.
    #[must_use]
    pub fn seats(&self) -> Option<u8> {
        self.layers.iter().flatten().find_map(|layer| match layer {
            Layer::Seats(count) => Some(*count),
            _ => None,
        })
    }

    /// Whether a heartbeat between these two is drawn: where one server's clocks are shown, only
    /// what it asks, and the answers to it.
    #[must_use]
    pub fn follows(&self, kind: FlightKind, from: u16, to: u16) -> bool {
        match (self.clocks_of(), kind) {
            (None, _) => true,
            (Some(port), FlightKind::Ping) => from == port,
            (Some(port), FlightKind::Pong) => to == port,
            (Some(_), _) => false,
        }
    }

    /// Whether the words speak of this, or of nothing in particular.
    #[must_use]
    pub fn means(&self, point: Highlight) -> bool {
        self.points.is_empty() || self.points.contains(&point)
    }

    /// Whether there is room for something beside the servers.
    #[must_use]
    pub fn has_room(&self, point: Highlight) -> bool {
        !self.sparse || self.means(point)
    }

    /// Whether a message of this kind is drawn: what a layer shows also moves.
    #[must_use]
    pub fn carries(&self, ink: DotKind) -> bool {
        match ink {
            DotKind::Ask | DotKind::Ack | DotKind::Refusal => {
                self.shows(&Layer::App) && self.has_room(Highlight::App)
            }
            DotKind::Message(FlightKind::Replication) => self.shows(&Layer::Copies),
            DotKind::Message(FlightKind::Migration) => self.shows(&Layer::Nodes),
            DotKind::Message(kind) => {
                // Suspicions, votes and claims come as messages.
                let told = [Layer::Halo, Layer::Ballot, Layer::Flags];
                let tells = told.iter().any(|layer| self.shows(layer));
                self.shows(&Layer::Bus) || (tells && is_foreground(kind))
            }
        }
    }

    /// The class of a thing that the words may not speak of.
    #[must_use]
    pub fn tone(&self, point: Highlight) -> Option<&'static str> {
        (!self.means(point)).then_some("pale")
    }
}

/// What a cluster has at any time; the rest belongs to lessons.
const fn is_of_lab(layer: &Layer) -> bool {
    match layer {
        Layer::Nodes
        | Layer::Bus
        | Layer::Ruler
        | Layer::Owners
        | Layer::Copies
        | Layer::App
        | Layer::Lost
        | Layer::Halo
        | Layer::Wait
        | Layer::Ballot => true,
        Layer::Ports
        | Layer::Machines
        | Layer::Between(..)
        | Layer::Names
        | Layer::Needle
        | Layer::Key(_)
        | Layer::Values(_)
        | Layer::You
        | Layer::Lens(_)
        | Layer::Absent(_)
        | Layer::Age(_)
        | Layer::Suspects
        | Layer::Knows(_)
        | Layer::Clocks
        | Layer::Flags
        | Layer::Rounds
        | Layer::Initials
        | Layer::Lids
        | Layer::Keys
        | Layer::Version
        | Layer::Shell
        | Layer::Waits
        | Layer::Believes(_)
        | Layer::Seats(_)
        | Layer::Room(_) => false,
    }
}

/// What some layers need beside the picture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Details {
    /// Commands typed since the last press.
    pub talks: Vec<CommandExchange>,
    /// What the key of the values layer holds, where it is.
    pub values: Vec<(HostIdx, String)>,
    /// The keys of the enlarged slot, where they are.
    pub keys: Vec<(HostIdx, Vec<String>)>,
    /// How often each server was started again.
    pub restarts: Vec<(HostIdx, u32)>,
}

impl Details {
    /// Looks for what `staging` shows.
    #[must_use]
    pub fn of(staging: &Staging, picture: &Picture, history: &History, world: &World) -> Self {
        let talks = talks(history.until(picture.now), staging.since);
        let values = staging.key().map(|key| {
            let of = |host| {
                let keys = world.keys_in(host, key_slot(key.as_bytes()));
                let value = keys.into_iter().find(|(name, _)| name == key)?.1?;
                Some((host, value))
            };
            picture.each().filter_map(of).collect()
        });
        let keys = staging.slot().and_then(Slot::new).map(|slot| {
            let of = |host| {
                let names = world.keys_in(host, slot).into_iter().map(|(name, _)| name).collect();
                (host, names)
            };
            picture
                .each()
                .map(of)
                .filter(|(_, names): &(_, Vec<String>)| !names.is_empty())
                .collect()
        });
        let restarts = if staging.shows(&Layer::Version) {
            let past = history.until(picture.now);
            let of = |host| (host, restarts(past, host));
            picture.each().map(of).collect()
        } else {
            Vec::new()
        };
        let (values, keys) = (values.unwrap_or_default(), keys.unwrap_or_default());
        Self { talks, values, keys, restarts }
    }
}

fn restarts(past: &[Record], host: HostIdx) -> u32 {
    let is_one =
        |record: &&Record| matches!(&record.what, What::Did(Action::Restart(of)) if *of == host);
    u32::try_from(past.iter().filter(is_one).count()).unwrap_or(u32::MAX)
}

/// A command that somebody typed, and its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommandExchange {
    /// Where.
    pub host: HostIdx,
    /// The command.
    pub words: Vec<String>,
    /// When it was typed.
    pub asked_at: Instant,
    /// The answer, once it is there.
    pub answer: Option<String>,
    /// When that came.
    pub answered_at: Option<Instant>,
}

impl CommandExchange {
    /// A command of the person who runs the cluster, not of a program that uses it.
    #[must_use]
    pub fn is_admin(&self) -> bool {
        let is = |at: usize, name: &str| {
            self.words.get(at).is_some_and(|word| word.eq_ignore_ascii_case(name))
        };
        is(0, "MIGRATE") || (is(0, "CLUSTER") && !is(1, "SLOTS"))
    }

    /// Whether to ask elsewhere for once only, and the port to ask.
    #[must_use]
    pub fn redirected(&self) -> Option<(bool, u16)> {
        redirected(self.answer.as_deref()?)
    }
}

/// `(error) MOVED 12182 127.0.0.1:7002` or ASK: whether it is for once only, and the port.
#[must_use]
pub fn redirected(answer: &str) -> Option<(bool, u16)> {
    let mut words = answer.strip_prefix("(error) ")?.split(' ');
    let asks = match words.next()? {
        "MOVED" => false,
        "ASK" => true,
        _ => return None,
    };
    let (_, port) = words.nth(1)?.rsplit_once(':')?;
    Some((asks, port.parse().ok()?))
}

/// What was typed since `since`, with the answers so far.
#[must_use]
pub fn talks(past: &[Record], since: Instant) -> Vec<CommandExchange> {
    let mut talks: Vec<CommandExchange> = Vec::new();
    for record in &past[past.partition_point(|record| record.at <= since)..] {
        match &record.what {
            What::Did(Action::Command(host, words)) => {
                talks.push(CommandExchange {
                    host: *host,
                    words: words.clone(),
                    asked_at: record.at,
                    answer: None,
                    answered_at: None,
                });
            }
            What::Answer(text) => {
                let asked = |talk: &&mut CommandExchange| {
                    Some(talk.host) == record.host && talk.answer.is_none()
                };
                if let Some(talk) = talks.iter_mut().find(asked) {
                    talk.answer = Some(text.clone());
                    talk.answered_at = Some(record.at);
                }
            }
            _ => {}
        }
    }
    talks
}
