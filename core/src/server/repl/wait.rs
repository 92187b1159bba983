//! WAIT: clients that stay blocked until enough replicas acknowledged what they wrote.

use alloc::vec::Vec;

use super::master::Replicas;
use crate::{id::ClientId, time::Instant};

/// One blocked client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Waiter {
    pub client: ClientId,
    /// The number of replicas that must acknowledge.
    pub needed: u64,
    /// The offset of the client's last write.
    pub offset: u64,
    /// The deadline; [`Instant::NEVER`] without a timeout.
    pub until: Instant,
}

/// All blocked clients.
#[derive(Clone, Debug, Default)]
pub(crate) struct Waiters {
    blocked: Vec<Waiter>,
    /// A `REPLCONF GETACK *` goes out at the end of this turn.
    pub send_getack: bool,
}

impl Waiters {
    /// Blocks a client.
    pub fn block(&mut self, waiter: Waiter) {
        // A blocked client runs nothing; if a driver lets it, only its last WAIT counts.
        self.remove(waiter.client);
        self.blocked.push(waiter);
        self.send_getack = true;
    }

    /// Removes a disconnected client.
    pub fn remove(&mut self, client: ClientId) {
        self.blocked.retain(|waiter| waiter.client != client);
    }

    /// Whether `client` is blocked in WAIT.
    pub fn contains(&self, client: ClientId) -> bool {
        self.blocked.iter().any(|waiter| waiter.client == client)
    }

    pub fn len(&self) -> usize {
        self.blocked.len()
    }

    /// Removes and returns one client.
    pub fn take(&mut self, client: ClientId) -> Option<Waiter> {
        let at = self.blocked.iter().position(|waiter| waiter.client == client)?;
        Some(self.blocked.remove(at))
    }

    /// Removes the clients that have enough acknowledgements or have timed out, and returns each
    /// with its count.
    pub fn take_ready(&mut self, replicas: &Replicas, now: Instant) -> Vec<(ClientId, u64)> {
        let mut done = Vec::new();
        self.blocked.retain(|waiter| {
            let reached = replicas.count_acked(waiter.offset) as u64;
            let over = reached >= waiter.needed || waiter.until <= now;
            if over {
                done.push((waiter.client, reached));
            }
            !over
        });
        done
    }

    /// Removes and returns all clients.
    pub fn take_all(&mut self) -> Vec<Waiter> {
        self.send_getack = false;
        core::mem::take(&mut self.blocked)
    }

    /// The earliest deadline.
    pub fn deadline(&self) -> Instant {
        self.blocked.iter().map(|waiter| waiter.until).min().unwrap_or(Instant::NEVER)
    }
}
