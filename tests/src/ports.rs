//! Finds free ports.
//!
//! A node needs a data port and, 10000 above it, a bus port. The range is below the ephemeral
//! ports, so that an outgoing connection cannot take a port that was found free.

use std::{
    net::{Ipv4Addr, TcpListener},
    sync::atomic::{AtomicU16, Ordering},
};

const FIRST: u16 = 11_000;
const COUNT: u16 = 10_000;
/// Distance of the bus port, as in Redis.
pub const BUS_OFFSET: u16 = 10_000;

/// Concurrent tests each get a part of the range, by their nextest slot. There are far fewer slots
/// than this.
const PARTS: u16 = 32;

/// The next offset in this test's part.
static NEXT: AtomicU16 = AtomicU16::new(0);

/// The first port and the length of this test's part. Without nextest, that is the whole range.
fn own_range() -> (u16, u16) {
    match std::env::var("NEXTEST_TEST_GLOBAL_SLOT").map(|slot| slot.parse::<u16>()) {
        Ok(Ok(slot)) => (FIRST + slot % PARTS * (COUNT / PARTS), COUNT / PARTS),
        _ => (FIRST, COUNT),
    }
}

/// A data port that is free now, with a free bus port.
#[must_use]
pub fn free() -> u16 {
    free_run(1)
}

/// `count` of them.
#[must_use]
pub fn free_many(count: usize) -> Vec<u16> {
    (0..count).map(|_| free()).collect()
}

/// The first of `count` ports in a row that are free, each with a free bus port.
#[must_use]
pub fn free_run(count: u16) -> u16 {
    let (first, len) = own_range();
    let start = u16::try_from(std::process::id().wrapping_mul(7919) % u32::from(len)).unwrap();
    for _ in 0..len {
        // Reserve them in one step, because other threads may be asking too.
        let step = NEXT.fetch_add(count, Ordering::Relaxed);
        let port = first + (start + step % len) % len;
        let is_inside = port + count <= first + len;
        if is_inside && (port..port + count).all(|port| is_free(port) && is_free(port + BUS_OFFSET))
        {
            return port;
        }
    }
    panic!("no {count} free ports in a row from {first} to {}", first + len);
}

fn is_free(port: u16) -> bool {
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok()
}
