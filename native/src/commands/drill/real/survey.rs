//! What does each server believe right now? Asked on connections that are kept, as monitoring does.

use std::collections::BTreeMap;

use slotscope_core::{client::Value, id::NodeId, node::Snapshot, time::Instant};

use crate::{
    client::{
        ask::{self, Silence},
        conversation::Conversation,
    },
    commands::redis_cli::address::Address,
    processes::place::Place,
};

/// One server.
#[derive(Clone, Debug)]
pub(super) struct Look {
    /// The name that it had when it last answered.
    pub id: Option<NodeId>,
    pub said: Result<Snapshot, Silence>,
}

/// The drill's own connections.
#[derive(Debug, Default)]
pub(super) struct Survey {
    open: BTreeMap<u16, Conversation>,
    ids: BTreeMap<u16, NodeId>,
    /// Those that were set while the drill ran: the judge is let in, whoever else is not.
    passwords: Vec<String>,
}

impl Survey {
    /// Notes the password that a command sets.
    pub(super) fn overhear(&mut self, words: &[String]) {
        let pairs = words.windows(2).filter(|pair| pair[0].eq_ignore_ascii_case("requirepass"));
        self.passwords.extend(pairs.map(|pair| pair[1].clone()));
    }

    pub(super) fn look(&mut self, place: &Place) -> Look {
        let told = self.with(place, ask::ask);
        let said = told.and_then(|told| told.snapshot(Instant::ZERO).map_err(Silence::Other));
        self.ids.extend(said.as_ref().ok().map(|view| (place.port, view.id)));
        Look { id: self.ids.get(&place.port).copied(), said }
    }

    /// One command.
    pub(super) fn ask(&mut self, place: &Place, words: &[&str]) -> Result<Value, Silence> {
        self.with(place, |server| Ok(server.ask(words)?))
    }

    fn with<T>(
        &mut self,
        place: &Place,
        talk: impl Fn(&mut Conversation) -> Result<T, Silence>,
    ) -> Result<T, Silence> {
        let kept = self.open.remove(&place.port);
        // A connection that was kept may be one to the process before.
        let is_kept = kept.is_some();
        let mut server = kept.map_or_else(|| self.connect(place), Ok)?;
        match talk(&mut server) {
            Ok(answer) => {
                self.open.insert(place.port, server);
                Ok(answer)
            }
            Err(why) if is_kept && why != Silence::Late => self.with(place, talk),
            Err(why) => Err(why),
        }
    }

    fn connect(&self, place: &Place) -> Result<Conversation, Silence> {
        let mut server = ask::open(&Address { port: place.port, ..Address::default() })?;
        for password in self.passwords.iter().rev().cloned().chain(place.directive("requirepass")) {
            if server.ask(&["AUTH", &password])?.as_error().is_none() {
                break;
            }
        }
        Ok(server)
    }
}
