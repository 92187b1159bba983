//! Decides which parts of the cluster are shown: the layers that a lesson has introduced, and its
//! highlights.

use slotscope_core::{
    sim::{Action, FlightKind, HostIdx, Record, What, World},
    slot::{Slot, key_slot},
    time::Instant,
};
use slotscope_tutorial::{Highlight, Layer, ReaderClient, lesson::FigureKind};

use super::{
    Handover,
    message_animations::{DotKind, is_foreground},
};
use crate::source::{history::History, picture::Picture};

/// The display options of the stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Staging {
    /// The visible layers; `None` for the lab's default set.
    pub layers: Option<Vec<Layer>>,
    /// Extra layers that the lab shows when it is opened from a lesson.
    pub extra_layers: Vec<Layer>,
    /// The highlighted parts. Everything else is dimmed, unless this is empty.
    pub highlights: Vec<Highlight>,
    /// Whether highlighted parts get a ring.
    pub ringed: bool,
    /// Commands typed since then are shown.
    pub since: Instant,
    /// The reader's client.
    pub client: Option<ReaderClient>,
    /// The server that the pointer is on, here or in the list of answers.
    pub hovered: Option<u16>,
    /// Whether to omit parts that are not highlighted, as on a phone or a projector.
    pub sparse: bool,
    /// Whether this is a scratch cluster instead of the reader's own.
    pub is_test: bool,
}

impl Staging {
    /// Whether a layer is shown.
    #[must_use]
    pub fn shows(&self, layer: &Layer) -> bool {
        let in_lab = || is_lab_layer(layer) || self.extra_layers.contains(layer);
        self.layers.as_ref().map_or_else(in_lab, |layers| layers.contains(layer))
    }

    /// The key whose values are shown.
    #[must_use]
    pub fn key(&self) -> Option<&str> {
        self.layers.iter().flatten().find_map(|layer| match layer {
            Layer::Values(key) => Some(key.as_str()),
            _ => None,
        })
    }

    /// The lesson's figure beside the stage, and its variant.
    #[must_use]
    pub fn figure(&self) -> Option<(FigureKind, &str)> {
        self.layers.iter().flatten().find_map(|layer| match layer {
            Layer::Figure(kind, variant) => Some((*kind, variant.as_str())),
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

    /// The server whose heartbeat timers are shown.
    #[must_use]
    pub fn clocks_of(&self) -> Option<u16> {
        self.layers.iter().flatten().find_map(|layer| match layer {
            Layer::Age(port) => Some(*port),
            _ => None,
        })
    }

    /// The server about which gossip is shown spreading.
    #[must_use]
    pub fn gossip_subject(&self) -> Option<u16> {
        self.layers.iter().flatten().find_map(|layer| match layer {
            Layer::Knows(port) => Some(*port),
            _ => None,
        })
    }

    /// The servers whose slot maps are shown, each on its own bar.
    pub fn slot_map_ports(&self) -> impl Iterator<Item = u16> + '_ {
        self.layers.iter().flatten().filter_map(|layer| match layer {
            Layer::Believes(port) => Some(*port),
            _ => None,
        })
    }

    /// Two servers that are shown alone, and whether with their machines.
    #[must_use]
    pub fn two_machines(&self) -> Option<((u16, u16), bool)> {
        let pair = self.layers.iter().flatten().find_map(|layer| match layer {
            Layer::Between(from, to) => Some((*from, *to)),
            _ => None,
        });
        pair.map(|pair| (pair, self.shows(&Layer::Machines)))
    }

    /// The servers that are outlined as one server room.
    #[must_use]
    pub fn room(&self) -> Option<&[u16]> {
        self.layers.iter().flatten().find_map(|layer| match layer {
            Layer::Room(ports) => Some(ports.as_slice()),
            _ => None,
        })
    }

    /// How many masters there will be, if the lesson says it.
    #[must_use]
    pub fn planned_masters(&self) -> Option<u8> {
        self.layers.iter().flatten().find_map(|layer| match layer {
            Layer::Seats(count) => Some(*count),
            _ => None,
        })
    }

    /// Whether a heartbeat between these ports is drawn. While one server's timers are shown, only
    /// its PINGs and their PONGs are.
    #[must_use]
    pub fn shows_heartbeat(&self, kind: FlightKind, from: u16, to: u16) -> bool {
        match (self.clocks_of(), kind) {
            (None, _) => true,
            (Some(port), FlightKind::Ping) => from == port,
            (Some(port), FlightKind::Pong) => to == port,
            (Some(_), _) => false,
        }
    }

    /// Whether this part is highlighted, or nothing is.
    #[must_use]
    pub fn is_in_focus(&self, highlight: Highlight) -> bool {
        self.highlights.is_empty() || self.highlights.contains(&highlight)
    }

    /// Whether there is room for something beside the servers.
    #[must_use]
    pub fn has_room(&self, highlight: Highlight) -> bool {
        !self.sparse || self.is_in_focus(highlight)
    }

    /// Whether messages of this kind are drawn, which depends on the visible layers.
    #[must_use]
    pub fn shows_message(&self, dot_kind: DotKind) -> bool {
        match dot_kind {
            DotKind::Request | DotKind::Ack | DotKind::Refusal => {
                self.shows(&Layer::App) && self.has_room(Highlight::App)
            }
            DotKind::Message(FlightKind::Replication) => self.shows(&Layer::Copies),
            DotKind::Message(FlightKind::Migration) => self.shows(&Layer::Nodes),
            DotKind::Message(kind) => {
                // Suspicions, votes and claims come as messages.
                let protocol_layers = [Layer::Halo, Layer::Ballot, Layer::Flags];
                let shows_protocol = protocol_layers.iter().any(|layer| self.shows(layer));
                self.shows(&Layer::Bus) || (shows_protocol && is_foreground(kind))
            }
        }
    }

    /// The CSS class that dims a part that is not highlighted.
    #[must_use]
    pub fn dim_class(&self, highlight: Highlight) -> Option<&'static str> {
        (!self.is_in_focus(highlight)).then_some("pale")
    }
}

/// Whether the lab shows a layer by default. The other layers are for lessons.
const fn is_lab_layer(layer: &Layer) -> bool {
    match layer {
        Layer::Nodes
        | Layer::Bus
        | Layer::Ruler
        | Layer::Owners
        | Layer::Copies
        | Layer::App
        | Layer::Apps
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
        | Layer::Figure(..)
        | Layer::AnyFigure
        | Layer::Formula
        | Layer::Countdown(_)
        | Layer::Believes(_)
        | Layer::Seats(_)
        | Layer::Room(_) => false,
    }
}

/// The data that some layers need in addition to the picture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LayerData {
    /// Commands typed since the last press.
    pub exchanges: Vec<CommandExchange>,
    /// The value of the displayed key on each host that has it.
    pub values: Vec<(HostIdx, String)>,
    /// The keys of the enlarged slot on each host that has any.
    pub keys: Vec<(HostIdx, Vec<String>)>,
    /// The last change of the enlarged slot's owner.
    pub handover: Option<Handover>,
    /// How often each server was started again.
    pub restarts: Vec<(HostIdx, u32)>,
}

impl LayerData {
    /// Collects the data for the layers of `staging`.
    #[must_use]
    pub fn collect(
        staging: &Staging,
        picture: &Picture,
        history: &History,
        world: &World,
        previous: &Self,
    ) -> Self {
        let exchanges = command_exchanges(history.until(picture.now), staging.since);
        let values = staging.key().map(|key| {
            let at_host = |host| {
                let keys = world.keys_in(host, key_slot(key.as_bytes()));
                let value = keys.into_iter().find(|(name, _)| name == key)?.1?;
                Some((host, value))
            };
            picture.all_hosts().filter_map(at_host).collect()
        });
        let keys = staging.slot().and_then(Slot::new).map(|slot| {
            let at_host = |host| {
                let names = world.keys_in(host, slot).into_iter().map(|(name, _)| name).collect();
                (host, names)
            };
            picture
                .all_hosts()
                .map(at_host)
                .filter(|(_, names): &(_, Vec<String>)| !names.is_empty())
                .collect()
        });
        let restarts = if staging.shows(&Layer::Version) {
            let past = history.until(picture.now);
            let at_host = |host| (host, restarts(past, host));
            picture.all_hosts().map(at_host).collect()
        } else {
            Vec::new()
        };
        let (values, keys) = (values.unwrap_or_default(), keys.unwrap_or_default());
        let handover = staging.slot().and_then(Slot::new).and_then(|slot| {
            Handover::find(slot, history.until(picture.now), world, previous.handover.as_ref())
        });
        Self { exchanges, values, keys, handover, restarts }
    }
}

fn restarts(past: &[Record], host: HostIdx) -> u32 {
    let is_restart =
        |record: &&Record| matches!(&record.what, What::Did(Action::Restart(of)) if *of == host);
    u32::try_from(past.iter().filter(is_restart).count()).unwrap_or(u32::MAX)
}

/// A typed command and its reply.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommandExchange {
    /// The server that received the command.
    pub host: HostIdx,
    /// The command.
    pub args: Vec<String>,
    /// When it was typed.
    pub asked_at: Instant,
    /// The answer, once it is there.
    pub answer: Option<String>,
    /// The time of the reply.
    pub answered_at: Option<Instant>,
}

impl CommandExchange {
    /// Whether this is an operator's command, as opposed to an application's.
    #[must_use]
    pub fn is_admin(&self) -> bool {
        let is = |at: usize, name: &str| {
            self.args.get(at).is_some_and(|word| word.eq_ignore_ascii_case(name))
        };
        is(0, "MIGRATE") || (is(0, "CLUSTER") && !is(1, "SLOTS"))
    }

    /// If the reply is a redirection: whether it is ASK, and the target port.
    #[must_use]
    pub fn redirection(&self) -> Option<(bool, u16)> {
        parse_redirection(self.answer.as_deref()?)
    }
}

/// Parses a redirection such as `(error) MOVED 12182 127.0.0.1:7002`. Returns whether it is ASK,
/// and the port.
#[must_use]
pub fn parse_redirection(answer: &str) -> Option<(bool, u16)> {
    let mut words = answer.strip_prefix("(error) ")?.split(' ');
    let is_ask = match words.next()? {
        "MOVED" => false,
        "ASK" => true,
        _ => return None,
    };
    let (_, port) = words.nth(1)?.rsplit_once(':')?;
    Some((is_ask, port.parse().ok()?))
}

/// The commands that were typed after `since`, with the replies so far.
#[must_use]
pub fn command_exchanges(past: &[Record], since: Instant) -> Vec<CommandExchange> {
    let mut exchanges: Vec<CommandExchange> = Vec::new();
    for record in &past[past.partition_point(|record| record.at <= since)..] {
        match &record.what {
            What::Did(Action::Command(host, words)) => {
                exchanges.push(CommandExchange {
                    host: *host,
                    args: words.clone(),
                    asked_at: record.at,
                    answer: None,
                    answered_at: None,
                });
            }
            What::Answer(text) => {
                let asked = |exchange: &&mut CommandExchange| {
                    Some(exchange.host) == record.host && exchange.answer.is_none()
                };
                if let Some(exchange) = exchanges.iter_mut().find(asked) {
                    exchange.answer = Some(text.clone());
                    exchange.answered_at = Some(record.at);
                }
            }
            _ => {}
        }
    }
    exchanges
}
