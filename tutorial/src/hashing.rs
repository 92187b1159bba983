//! Ways to spread keys over servers, and how many keys each one moves when a server joins.
//!
//! A good hash spreads keys evenly over its values, so a share of the values is a share of the keys.

use sha1::{Digest as _, Sha1};
use slotscope_core::{
    cluster::bus::{GOSSIP_LEN, HEADER_LEN},
    slot::{SLOTS, Slot},
};

/// The number of servers before one more joins.
pub const SERVERS: u8 = 3;
/// The remainders of a division by three and by four repeat after this many hashes.
pub const MODULO_PERIOD: u8 = SERVERS * (SERVERS + 1);
/// The points for each server on a ring with virtual nodes, as in the ketama library.
pub const VIRTUAL_NODES: u16 = 160;
/// The number of positions on a ring.
pub const RING_SIZE: u64 = 1 << 32;

/// The port that names a server.
#[must_use]
pub fn port(server: u8) -> u16 {
    7000 + u16::from(server)
}

/// `part` of `whole` in percent, rounded.
#[must_use]
pub fn percent(part: u64, whole: u64) -> u64 {
    (part * 100 + whole / 2) / whole.max(1)
}

/// Whether the key with this hash moves when the divisor grows by one.
#[must_use]
pub const fn moves_with_modulo(hash: u8) -> bool {
    hash % SERVERS != hash % (SERVERS + 1)
}

/// How many of [`MODULO_PERIOD`] consecutive hashes move.
#[must_use]
pub fn moved_with_modulo() -> u64 {
    (0..MODULO_PERIOD).map(|hash| u64::from(moves_with_modulo(hash))).sum()
}

/// The part of a ring that ends at a server's point, and so belongs to that server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RingArc {
    /// The position of the point.
    pub end: u32,
    /// The distance from the point before it.
    pub length: u32,
    /// The owner.
    pub server: u8,
}

/// A hash ring of two or more servers.
#[derive(Clone, Debug)]
pub struct Ring {
    /// Its parts, clockwise.
    pub arcs: Vec<RingArc>,
}

impl Ring {
    /// Places `points` points for each server, at the hashes of its address with a running number.
    #[must_use]
    pub fn new(servers: u8, points: u16) -> Self {
        let point = |server, n| {
            let hash = Sha1::digest(format!("127.0.0.1:{}#{n}", port(server)));
            (u32::from_be_bytes([hash[0], hash[1], hash[2], hash[3]]), server)
        };
        let mut all: Vec<_> =
            (0..servers).flat_map(|server| (0..points).map(move |n| point(server, n))).collect();
        all.sort_unstable();
        let previous = all.last().into_iter().chain(&all);
        let arcs = all.iter().zip(previous).map(|(&(end, server), &(start, _))| RingArc {
            end,
            length: end.wrapping_sub(start),
            server,
        });
        Self { arcs: arcs.collect() }
    }

    /// The number of positions that a server owns.
    #[must_use]
    pub fn owned_by(&self, server: u8) -> u64 {
        self.arcs.iter().filter(|arc| arc.server == server).map(|arc| u64::from(arc.length)).sum()
    }
}

/// How many servers lose keys when one more joins a ring with so many points for each.
#[must_use]
pub fn ring_donors(points: u16) -> u64 {
    let (before, after) = (Ring::new(SERVERS, points), Ring::new(SERVERS + 1, points));
    (0..SERVERS).map(|server| u64::from(after.owned_by(server) < before.owned_by(server))).sum()
}

/// The bytes of a heartbeat in a cluster of six nodes, as Redis 7.0 sends it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Heartbeat {
    /// One bit for each slot.
    pub bitmap: u64,
    /// The rest of the header, and the gossip about three other nodes.
    pub rest: u64,
}

impl Heartbeat {
    /// The heartbeat if there were this many slots.
    #[must_use]
    pub fn with_slots(slots: u64) -> Self {
        let actual = (HEADER_LEN + 3 * GOSSIP_LEN) as u64;
        Self { bitmap: slots / 8, rest: actual - u64::from(SLOTS) / 8 }
    }

    /// The size of the whole message.
    #[must_use]
    pub const fn total(self) -> u64 {
        self.bitmap + self.rest
    }
}

/// How many of the slots that a server started with it no longer owns.
#[must_use]
pub fn slots_given_away(initial: &[(Slot, Slot)], owned: &[(Slot, Slot)]) -> u64 {
    let count = |first: Slot, last: Slot| u64::from((last.get() + 1).saturating_sub(first.get()));
    let given_away = |&(first, last): &(Slot, Slot)| {
        let kept = owned.iter().map(|&(from, to)| count(first.max(from), last.min(to)));
        count(first, last) - kept.sum::<u64>()
    };
    initial.iter().map(given_away).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ring_is_covered_once_and_keys_move_only_to_the_new_server() {
        for points in [1, 2, 7, VIRTUAL_NODES] {
            let (before, after) = (Ring::new(3, points), Ring::new(4, points));
            assert_eq!((0..4).map(|server| after.owned_by(server)).sum::<u64>(), RING_SIZE);
            assert!((0..3).all(|server| after.owned_by(server) <= before.owned_by(server)));
        }
        assert_eq!([ring_donors(1), ring_donors(VIRTUAL_NODES)], [1, 3]);
    }

    #[test]
    fn the_heartbeat_has_the_size_that_redis_7_sends() {
        assert_eq!(Heartbeat::with_slots(SLOTS.into()).total(), 2568);
    }
}
