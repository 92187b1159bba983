//! Queries servers for their role, and sentinels for their view of the other instances.

use std::collections::BTreeMap;

use anyhow::Context as _;
use slotscope_core::client::Value;

use super::MASTER_NAME;
use crate::processes::{
    instance::{Instance, Kind},
    ownership::Process,
};

/// The state that a server reports.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Server {
    /// The port of its master, if the server is a replica.
    pub master: Option<u16>,
    pub has_link: bool,
    pub keys: i64,
}

/// The state that a sentinel reports.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Sentinel {
    /// The port of the current master.
    pub master: u16,
    /// The flags of the other instances, by port: `s_down,o_down,master`.
    pub flags: BTreeMap<u16, String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Reply {
    Server(Server),
    Sentinel(Sentinel),
}

/// An instance's process state, and its reply if it answers.
#[derive(Clone, Debug)]
pub(super) struct InstanceStatus {
    pub port: u16,
    pub kind: Kind,
    pub process: Process,
    pub reply: Option<Reply>,
}

/// Queries all running instances.
pub(super) fn survey(instances: &[Instance]) -> Vec<InstanceStatus> {
    let check = |instance: &Instance| {
        let (kind, process) = (instance.kind(), instance.process());
        let ask = || match kind {
            Kind::Server => query_server(instance).map(Reply::Server),
            Kind::Sentinel => query_sentinel(instance).map(Reply::Sentinel),
        };
        // A frozen process would keep us waiting.
        let reply = matches!(process, Process::Running(_)).then(|| ask().ok()).flatten();
        InstanceStatus { port: instance.port, kind, process, reply }
    };
    instances.iter().map(check).collect()
}

fn query_server(instance: &Instance) -> anyhow::Result<Server> {
    let mut connection = instance.login().open()?;
    let info = connection.request(&["INFO", "replication"])?;
    let info = info.as_str().context("an answer without text")?;
    let field = |name: &str| {
        let mut fields = info.lines().filter_map(|line| line.trim().split_once(':'));
        fields.find(|(known, _)| *known == name).map(|(_, value)| value)
    };
    Ok(Server {
        master: field("master_port").and_then(|port| port.parse().ok()),
        has_link: field("master_link_status") == Some("up"),
        keys: connection.request(&["DBSIZE"])?.as_int().unwrap_or(0),
    })
}

fn query_sentinel(instance: &Instance) -> anyhow::Result<Sentinel> {
    let mut connection = instance.login().open()?;
    let mut ask = |subcommand: &str| connection.request(&["SENTINEL", subcommand, MASTER_NAME]);
    let address = ask("GET-MASTER-ADDR-BY-NAME")?;
    let master = address.as_array().and_then(|address| address.get(1)?.as_str()?.parse().ok());
    let mut flags = BTreeMap::from_iter(port_and_flags(&ask("MASTER")?));
    for others in ["REPLICAS", "SENTINELS"] {
        flags.extend(ask(others)?.as_array().unwrap_or_default().iter().filter_map(port_and_flags));
    }
    Ok(Sentinel { master: master.context("it does not know the master")?, flags })
}

/// Extracts the port and flags from an entry of SENTINEL MASTER, REPLICAS or SENTINELS.
fn port_and_flags(fields: &Value) -> Option<(u16, String)> {
    let fields = fields.as_array()?;
    let field = |name: &str| {
        let mut pairs = fields.chunks(2).filter(|pair| pair[0].as_str() == Some(name));
        pairs.next()?.get(1)?.as_str()
    };
    Some((field("port")?.parse().ok()?, field("flags")?.to_owned()))
}
