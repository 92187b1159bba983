//! Who is who: servers are asked for their role, sentinels for what they think of everybody.

use std::collections::BTreeMap;

use anyhow::Context as _;
use slotscope_core::client::Value;

use super::MASTER;
use crate::processes::{
    instance::{Instance, Kind},
    ownership::Process,
};

/// What a server says of itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Server {
    /// The port of the master that it copies, unless it is one.
    pub master: Option<u16>,
    pub has_link: bool,
    pub keys: i64,
}

/// What a sentinel says.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Sentinel {
    /// Where it sends clients.
    pub master: u16,
    /// What it thinks of the others, by port: `s_down,o_down,master`.
    pub flags: BTreeMap<u16, String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Reply {
    Server(Server),
    Sentinel(Sentinel),
}

/// A place, its process, and what it says if it answers.
#[derive(Clone, Debug)]
pub(super) struct InstanceStatus {
    pub port: u16,
    pub kind: Kind,
    pub process: Process,
    pub said: Option<Reply>,
}

/// Asks everybody who runs.
pub(super) fn survey(places: &[Instance]) -> Vec<InstanceStatus> {
    let look = |place: &Instance| {
        let (kind, process) = (place.kind(), place.process());
        let ask = || match kind {
            Kind::Server => server(place).map(Reply::Server),
            Kind::Sentinel => sentinel(place).map(Reply::Sentinel),
        };
        // A frozen process would keep us waiting.
        let said = matches!(process, Process::Runs(_)).then(|| ask().ok()).flatten();
        InstanceStatus { port: place.port, kind, process, said }
    };
    places.iter().map(look).collect()
}

fn server(place: &Instance) -> anyhow::Result<Server> {
    let mut conversation = place.door().open()?;
    let info = conversation.ask(&["INFO", "replication"])?;
    let info = info.as_str().context("an answer without text")?;
    let field = |name: &str| {
        let mut fields = info.lines().filter_map(|line| line.trim().split_once(':'));
        fields.find(|(known, _)| *known == name).map(|(_, value)| value)
    };
    Ok(Server {
        master: field("master_port").and_then(|port| port.parse().ok()),
        has_link: field("master_link_status") == Some("up"),
        keys: conversation.ask(&["DBSIZE"])?.as_int().unwrap_or(0),
    })
}

fn sentinel(place: &Instance) -> anyhow::Result<Sentinel> {
    let mut conversation = place.door().open()?;
    let mut ask = |what: &str| conversation.ask(&["SENTINEL", what, MASTER]);
    let address = ask("GET-MASTER-ADDR-BY-NAME")?;
    let master = address.as_array().and_then(|address| address.get(1)?.as_str()?.parse().ok());
    let mut flags = BTreeMap::from_iter(opinion(&ask("MASTER")?));
    for others in ["REPLICAS", "SENTINELS"] {
        flags.extend(ask(others)?.as_array().unwrap_or_default().iter().filter_map(opinion));
    }
    Ok(Sentinel { master: master.context("it does not know the master")?, flags })
}

/// Port and flags, among the names and values that a sentinel lists of somebody.
fn opinion(fields: &Value) -> Option<(u16, String)> {
    let fields = fields.as_array()?;
    let field = |name: &str| {
        let mut pairs = fields.chunks(2).filter(|pair| pair[0].as_str() == Some(name));
        pairs.next()?.get(1)?.as_str()
    };
    Some((field("port")?.parse().ok()?, field("flags")?.to_owned()))
}
