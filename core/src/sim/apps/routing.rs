//! An application's slot map with replicas, and when it is renewed.
//!
//! A busy application renews its map in the background, so that one slow server does not delay the
//! requests for the others. An idle one sends nothing, and renews its map before its next request.

use alloc::{collections::BTreeMap, vec::Vec};

use super::Target;
use crate::{
    client::{
        Value,
        router::{Redirect, SlotMap},
    },
    endpoint::Addr,
    sim::HostIdx,
    time::Instant,
};

/// The age at which a map is renewed. No redirection tells a client about a new replica.
const RENEW_MS: u64 = 1000;

/// The same after an error. It keeps a failing cluster from being asked once for each request.
const RENEW_SUSPECT_MS: u64 = 100;

/// The age from which requests wait for the new map. Only an idle application's map gets so old.
const EXPIRE_MS: u64 = 2 * RENEW_MS;

#[derive(Clone, Debug, Default)]
pub(super) struct Routing {
    masters: SlotMap,
    /// The replicas of each master.
    replicas: BTreeMap<Addr, Vec<Addr>>,
    /// How many requests were spread over each master's shard.
    turns: BTreeMap<Addr, u32>,
    /// When the last renewal ended, with or without a map.
    renewed_at: Option<Instant>,
    /// Whether an error suggests that the map is out of date.
    pub is_suspect: bool,
    /// The server to ask for the map.
    pub seed: Option<HostIdx>,
    /// During a renewal, how many servers have failed to give a map.
    pub failed_seeds: Option<usize>,
}

impl Routing {
    fn has_age(&self, ms: u64, now: Instant) -> bool {
        self.renewed_at.is_none_or(|at| now.ms_since(at) >= ms)
    }

    pub const fn expire(&mut self) {
        self.renewed_at = None;
    }

    pub fn is_expired(&self, now: Instant) -> bool {
        self.has_age(EXPIRE_MS, now)
    }

    pub fn needs_renewal(&self, now: Instant) -> bool {
        let ms = if self.is_suspect { RENEW_SUSPECT_MS } else { RENEW_MS };
        self.failed_seeds.is_none() && self.has_age(ms, now)
    }

    pub const fn end_renewal(&mut self, now: Instant) {
        self.renewed_at = Some(now);
        self.is_suspect = false;
        self.failed_seeds = None;
    }

    /// Takes the map from a `CLUSTER SLOTS` reply. Returns false if it names no slots.
    pub fn load(&mut self, reply: &Value, from: Addr) -> bool {
        let map = SlotMap::from_reply(reply, from);
        let Some(masters) = map.filter(|map| !map.ranges().is_empty()) else { return false };
        let address = |node: &Value| {
            let port = u16::try_from(node.as_array()?.get(1)?.as_int()?).ok()?;
            Some(Addr { port, ..from })
        };
        let shard = |range: &Value| {
            let [_, _, master, replicas @ ..] = range.as_array()? else { return None };
            let mut replicas: Vec<Addr> = replicas.iter().filter_map(address).collect();
            replicas.sort_unstable();
            Some((address(master)?, replicas))
        };
        self.masters = masters;
        self.replicas = reply.as_array().unwrap_or_default().iter().filter_map(shard).collect();
        true
    }

    pub fn follow(&mut self, redirect: Redirect) {
        if !redirect.asking {
            self.masters.correct(redirect.slot, redirect.to);
            self.is_suspect = true;
        }
    }

    /// Chooses the server for a request for a slot.
    pub fn choose(&mut self, target: Target) -> Option<Addr> {
        let master = self.masters.owner(target.slot()?)?;
        let replicas = self.replicas.get(&master).map_or(&[][..], Vec::as_slice);
        let choices = match target {
            Target::Replicas(_) => replicas.len().max(1),
            Target::Shard(_) => replicas.len() + 1,
            Target::Master(_) | Target::Server(_) | Target::Connection(..) => return Some(master),
        };
        let turn = self.turns.entry(master).or_default();
        let chosen = replicas.get(*turn as usize % choices).copied();
        *turn = turn.wrapping_add(1);
        Some(chosen.unwrap_or(master))
    }
}
