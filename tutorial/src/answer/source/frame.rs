//! The `frame` row of a script: what to draw, and how it is read from the world.

use slotscope_core::{
    sim::{Plan, World},
    slot::key_slot,
};

use super::error::Cause;
use crate::{
    action::host_by_port,
    answer::model::{AppCounts, Entry, Frame, Label},
    snapshot::{ClusterSnapshot, Process, Role, Server},
};

#[derive(Debug)]
pub(super) struct FramePlan {
    pub(super) id: String,
    /// Empty for all servers.
    ports: Vec<u16>,
    label: Option<LabelKind>,
    shows_apps: bool,
}

#[derive(Debug)]
enum LabelKind {
    Key(String),
    Slots,
    Keys,
    Epoch,
    Offset,
    Known,
}

impl FramePlan {
    pub(super) fn parse(text: &str, plan: &Plan) -> Result<Self, Cause> {
        let mut args = text.split_whitespace();
        let id = args
            .next()
            .filter(|id| *id != "note")
            .ok_or(Cause::Expected("a frame id other than `note`"))?;
        let mut frame = Self { id: id.into(), ports: Vec::new(), label: None, shows_apps: false };
        for arg in args {
            if let Ok(port) = arg.parse() {
                host_by_port(plan, port).ok_or_else(|| Cause::Unknown("server", arg.into()))?;
                frame.ports.push(port);
            } else if arg == "app" {
                frame.shows_apps = true;
            } else if frame.label.replace(LabelKind::parse(arg)?).is_some() {
                return Err(Cause::Expected("at most one label"));
            }
        }
        Ok(frame)
    }

    /// Captures the frame, without its caption.
    pub(super) fn capture(&self, world: &World, last: Option<Entry>) -> Frame {
        let mut cluster = ClusterSnapshot::capture(world);
        if !self.ports.is_empty() {
            cluster.servers =
                self.ports.iter().filter_map(|port| cluster.server(*port)).cloned().collect();
        }
        let labels = (cluster.servers.iter())
            .filter(|server| server.process != Process::Dead && server.role != Role::Sentinel)
            .filter_map(|server| Some((server.port, self.label.as_ref()?.read(server, world)?)))
            .collect();
        let apps = (0..world.apps())
            .filter_map(|app| world.ledger(app).filter(|_| self.shows_apps))
            .map(|ledger| AppCounts {
                acked: ledger.acked,
                errors: ledger.errors,
                lost: ledger.lost,
            })
            .collect();
        Frame {
            id: self.id.clone(),
            at: world.now(),
            caption: String::new(),
            cluster,
            labels,
            apps,
            last,
        }
    }
}

impl LabelKind {
    fn parse(text: &str) -> Result<Self, Cause> {
        Ok(match text {
            "slots" => Self::Slots,
            "keys" => Self::Keys,
            "epoch" => Self::Epoch,
            "offset" => Self::Offset,
            "known" => Self::Known,
            _ => {
                let expected = "a port, app, key:NAME, slots, keys, epoch, offset or known";
                Self::Key(text.strip_prefix("key:").ok_or(Cause::Expected(expected))?.into())
            }
        })
    }

    fn read(&self, server: &Server, world: &World) -> Option<Label> {
        Some(match self {
            Self::Key(name) => {
                let keys = world
                    .keys_in(host_by_port(world.plan(), server.port)?, key_slot(name.as_bytes()));
                let found = keys.into_iter().find(|(key, _)| key == name);
                // Only strings have a value to show.
                let value = found.map(|(_, value)| value.unwrap_or_else(|| "…".into()));
                Label::Key { name: name.clone(), value }
            }
            Self::Slots if server.role == Role::Replica => return None,
            Self::Slots => Label::Slots(server.slots.clone()),
            Self::Keys => Label::Keys(server.keys),
            Self::Epoch => Label::Epoch(server.epoch),
            Self::Offset => Label::Offset(server.offset),
            Self::Known => Label::Known(server.known.clone()),
        })
    }
}
