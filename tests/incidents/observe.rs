//! Asks the servers for the cluster's state and the remaining keys.

use std::{collections::HashSet, ops::RangeInclusive};

use anyhow::{Context as _, Result};
use slotscope_core::slot::{SLOTS, key_slot};
use slotscope_tutorial::diagnose::status::State;

use crate::server::{Server, command, field};

/// A line of `CLUSTER NODES`. It is read here so that the truth shares no fault with the program.
pub struct Node {
    pub id: String,
    pub master_id: String,
    pub slots: Vec<RangeInclusive<usize>>,
    flags: Vec<String>,
    epoch: u64,
}

impl Node {
    fn parse(line: &str) -> Option<Self> {
        let words: Vec<&str> = line.split(' ').collect();
        let [id, _, flags, master_id, _, _, epoch, _, slots @ ..] = &words[..] else { return None };
        let range = |word: &&str| {
            let (first, last) = word.split_once('-').unwrap_or((word, word));
            Some(first.parse().ok()?..=last.parse().ok()?)
        };
        Some(Self {
            id: (*id).to_owned(),
            master_id: (*master_id).to_owned(),
            slots: slots.iter().filter_map(range).collect(),
            flags: flags.split(',').map(str::to_owned).collect(),
            epoch: epoch.parse().ok()?,
        })
    }

    pub fn has_flag(&self, flag: &str) -> bool {
        self.flags.iter().any(|own| own == flag)
    }

    pub fn owns(&self, slot: usize) -> bool {
        self.slots.iter().any(|range| range.contains(&slot))
    }

    pub fn slot_count(&self) -> usize {
        self.slots.iter().map(|range| range.end() + 1 - range.start()).sum()
    }
}

/// The node table of a server; empty if it does not answer.
pub fn nodes(server: &Server) -> Vec<Node> {
    server.ask("CLUSTER NODES").unwrap_or_default().lines().filter_map(Node::parse).collect()
}

/// Its own line.
pub fn myself(server: &Server) -> Option<Node> {
    nodes(server).into_iter().find(|node| node.has_flag("myself"))
}

/// The state of a cluster, and the reasons for it.
pub struct Health {
    pub state: State,
    pub problems: Vec<String>,
}

/// What one server answers.
struct View {
    nodes: Vec<Node>,
    /// Why it would refuse a write to one of its own slots.
    refusal: Option<String>,
    is_link_down: bool,
}

fn view(server: &Server) -> Result<View> {
    let mut connection = server.connect()?;
    let mut ask = |line: &str| command(line).query::<String>(&mut connection);
    let nodes = ask("CLUSTER NODES")?.lines().filter_map(Node::parse).collect();
    let is_ok = field(&ask("CLUSTER INFO")?, "cluster_state") == Some("ok");
    let is_link_down = field(&ask("INFO replication")?, "master_link_status") == Some("down");
    // A server that refuses writes for its disk also refuses PING.
    let refusal = match ask("PING") {
        Err(error) => Some(format!("answers {}", error.code().context("no answer")?)),
        Ok(_) => (!is_ok).then(|| "has cluster_state:fail".to_owned()),
    };
    Ok(View { nodes, refusal, is_link_down })
}

/// Down: no master takes writes for some slot, or a master redirects them to no address. Degraded: anything
/// else is wrong with a server, a link or a node table.
pub fn health(servers: &[Server]) -> Health {
    let (mut problems, mut is_misdirected) = (Vec::new(), false);
    let mut served = Vec::new();
    for server in servers {
        let mut report = |problem: &str| problems.push(format!("{} {problem}", server.name));
        let Ok(view) = view(server) else {
            report("does not answer");
            continue;
        };
        if let Some(refusal) = &view.refusal {
            report(refusal);
        }
        if view.is_link_down {
            report("has no link to its master");
        }
        if !servers.iter().all(|other| view.nodes.iter().any(|node| node.id == other.id())) {
            report("does not know every server");
        }
        for flag in ["fail", "fail?", "noaddr", "handshake"] {
            if view.nodes.iter().any(|node| node.has_flag(flag)) {
                report(&format!("lists a node as {flag}"));
            }
        }
        let own = view.nodes.iter().find(|node| node.has_flag("myself") && !node.slots.is_empty());
        if let Some(own) = own.filter(|_| view.refusal.is_none()) {
            served.extend(own.slots.iter().cloned());
            if view.nodes.iter().any(|node| node.has_flag("noaddr") && !node.slots.is_empty()) {
                report("redirects clients to a master without an address");
                is_misdirected = true;
            }
        }
    }
    let unserved = uncovered(served);
    if unserved > 0 {
        problems.insert(0, format!("no master takes writes for {unserved} slots"));
    }
    let state = if unserved > 0 || is_misdirected {
        State::Down
    } else if problems.is_empty() {
        State::Up
    } else {
        State::Degraded
    };
    Health { state, problems }
}

/// How many slots are in none of the ranges.
fn uncovered(mut ranges: Vec<RangeInclusive<usize>>) -> usize {
    ranges.sort_by_key(|range| *range.start());
    let (mut missing, mut next) = (0, 0);
    for range in ranges {
        missing += range.start().saturating_sub(next);
        next = next.max(range.end() + 1);
    }
    missing + usize::from(SLOTS) - next
}

/// How many of the keys are lost, and how many are only unavailable. This ends the incident: stopped servers
/// are started outside of the cluster, to see what their files hold.
pub fn count_missing(servers: &mut [Server], keys: &[String]) -> Result<(usize, usize)> {
    let keys_of = |server: &Server| server.query::<Vec<String>>(&command("KEYS *"));
    let own_lines: Vec<Option<Node>> = servers.iter().map(myself).collect();
    let masters: Vec<&Node> =
        own_lines.iter().flatten().filter(|it| !it.slots.is_empty()).collect();
    let (mut on_masters, mut elsewhere) = (HashSet::new(), HashSet::new());
    for (server, own) in servers.iter_mut().zip(&own_lines) {
        if let Some(own) = own {
            // A master that was replaced without knowing it will drop what only it has.
            let is_replaced = |slot| masters.iter().any(|it| it.epoch > own.epoch && it.owns(slot));
            let is_owner = own.slots.first().is_some_and(|range| !is_replaced(*range.start()));
            if is_owner { &mut on_masters } else { &mut elsewhere }.extend(keys_of(server)?);
        } else {
            server.kill();
            server.address.set_port(server.address.port() + 1000);
            server.spawn(&["--cluster-enabled", "no"]);
            // Files that no server can load hold no keys.
            if server.wait_ready().is_ok() {
                elsewhere.extend(keys_of(server)?);
            }
        }
    }
    let (unavailable, lost): (Vec<&String>, Vec<&String>) =
        keys.iter().filter(|key| !on_masters.contains(*key)).partition(|key| {
            let slot = key_slot(key.as_bytes()).index();
            elsewhere.contains(*key) && !masters.iter().any(|master| master.owns(slot))
        });
    Ok((lost.len(), unavailable.len()))
}
