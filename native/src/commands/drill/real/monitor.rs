//! Queries each server's view of the cluster over persistent connections, as monitoring does.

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

/// The result of querying one server.
#[derive(Clone, Debug)]
pub(super) struct ServerStatus {
    /// The node ID in its last reply.
    pub id: Option<NodeId>,
    pub view: Result<Snapshot, NoReply>,
}

/// The drill's own connections.
#[derive(Debug, Default)]
pub(super) struct Monitor {
    open: BTreeMap<u16, Connection>,
    ids: BTreeMap<u16, NodeId>,
    /// The passwords that were set during the drill, so that the judge can still connect.
    passwords: Vec<String>,
}

impl Monitor {
    /// Notes the password that a command sets.
    pub(super) fn note_passwords(&mut self, args: &[String]) {
        let pairs = args.windows(2).filter(|pair| pair[0].eq_ignore_ascii_case("requirepass"));
        self.passwords.extend(pairs.map(|pair| pair[1].clone()));
    }

    pub(super) fn status(&mut self, instance: &Instance) -> ServerStatus {
        let remote = self.with_connection(instance, node_query::fetch_snapshot);
        let view = remote.and_then(|remote| remote.snapshot(Instant::ZERO).map_err(NoReply::Other));
        self.ids.extend(view.as_ref().ok().map(|view| (instance.port, view.id)));
        ServerStatus { id: self.ids.get(&instance.port).copied(), view }
    }

    /// Sends one command.
    pub(super) fn ask(&mut self, instance: &Instance, args: &[&str]) -> Result<Value, NoReply> {
        self.with_connection(instance, |server| Ok(server.request(args)?))
    }

    fn with_connection<T>(
        &mut self,
        instance: &Instance,
        query: impl Fn(&mut Connection) -> Result<T, NoReply>,
    ) -> Result<T, NoReply> {
        let cached = self.open.remove(&instance.port);
        // A cached connection may lead to a process that has been restarted since.
        let is_cached = cached.is_some();
        let mut server = cached.map_or_else(|| self.connect(instance), Ok)?;
        match query(&mut server) {
            Ok(answer) => {
                self.open.insert(instance.port, server);
                Ok(answer)
            }
            Err(error) if is_cached && error != NoReply::TimedOut => {
                self.with_connection(instance, query)
            }
            Err(error) => Err(error),
        }
    }

    fn connect(&self, instance: &Instance) -> Result<Connection, NoReply> {
        let mut server = node_query::open(&Address { port: instance.port, ..Address::default() })?;
        for password in
            self.passwords.iter().rev().cloned().chain(instance.directive("requirepass"))
        {
            if server.request(&["AUTH", &password])?.as_error().is_none() {
                break;
            }
        }
        Ok(server)
    }
}
