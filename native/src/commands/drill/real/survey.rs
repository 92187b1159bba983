//! What does each server believe right now? Asked on connections that are kept, as monitoring does.

use std::collections::BTreeMap;

use slotscope_core::{client::Value, id::NodeId, node::Snapshot, time::Instant};

use crate::{
    client::{
        address::Address,
        connection::Connection,
        node_query::{self, NoReply},
    },
    processes::instance::Instance,
};

/// One server.
#[derive(Clone, Debug)]
pub(super) struct ServerStatus {
    /// The name that it had when it last answered.
    pub id: Option<NodeId>,
    pub said: Result<Snapshot, NoReply>,
}

/// The drill's own connections.
#[derive(Debug, Default)]
pub(super) struct Survey {
    open: BTreeMap<u16, Connection>,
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

    pub(super) fn look(&mut self, place: &Instance) -> ServerStatus {
        let told = self.with(place, node_query::ask);
        let said = told.and_then(|told| told.snapshot(Instant::ZERO).map_err(NoReply::Other));
        self.ids.extend(said.as_ref().ok().map(|view| (place.port, view.id)));
        ServerStatus { id: self.ids.get(&place.port).copied(), said }
    }

    /// One command.
    pub(super) fn ask(&mut self, place: &Instance, words: &[&str]) -> Result<Value, NoReply> {
        self.with(place, |server| Ok(server.ask(words)?))
    }

    fn with<T>(
        &mut self,
        place: &Instance,
        talk: impl Fn(&mut Connection) -> Result<T, NoReply>,
    ) -> Result<T, NoReply> {
        let kept = self.open.remove(&place.port);
        // A connection that was kept may be one to the process before.
        let is_kept = kept.is_some();
        let mut server = kept.map_or_else(|| self.connect(place), Ok)?;
        match talk(&mut server) {
            Ok(answer) => {
                self.open.insert(place.port, server);
                Ok(answer)
            }
            Err(why) if is_kept && why != NoReply::Late => self.with(place, talk),
            Err(why) => Err(why),
        }
    }

    fn connect(&self, place: &Instance) -> Result<Connection, NoReply> {
        let mut server = node_query::open(&Address { port: place.port, ..Address::default() })?;
        for password in self.passwords.iter().rev().cloned().chain(place.directive("requirepass")) {
            if server.ask(&["AUTH", &password])?.as_error().is_none() {
                break;
            }
        }
        Ok(server)
    }
}
