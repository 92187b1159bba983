//! Limits the rate of requests from one address.
//!
//! Each address has a token bucket. A whole class can open the page at the same time, even behind one router. A flood
//! empties only its own bucket.

use std::{collections::HashMap, net::IpAddr};

/// Loading the page takes about thirty requests, and an impatient student reloads a few times.
const BURST: u64 = 400;
/// A page polls a few times a second at most.
const PER_SECOND: u64 = 40;
/// Bounds memory. At this limit, full buckets are evicted.
const MAX_ADDRESSES: usize = 2048;

/// For each address: its tokens, in thousandths of a request, and when they were counted.
#[derive(Debug, Default)]
pub(super) struct RateLimiter {
    buckets: HashMap<IpAddr, (u64, u64)>,
}

impl RateLimiter {
    /// Takes a token if there is one. `multiplier` scales the limits for an address that a class shares.
    pub(super) fn try_acquire(&mut self, address: IpAddr, multiplier: u64, now_ms: u64) -> bool {
        let (capacity, refill_per_ms) = (BURST * multiplier * 1000, PER_SECOND * multiplier);
        let refill = |&(tokens, updated_ms): &(u64, u64)| {
            let added = now_ms.saturating_sub(updated_ms).saturating_mul(refill_per_ms);
            tokens.saturating_add(added).min(capacity)
        };
        if self.buckets.len() >= MAX_ADDRESSES && !self.buckets.contains_key(&address) {
            self.buckets.retain(|_, bucket| refill(bucket) < capacity);
            if self.buckets.len() >= MAX_ADDRESSES {
                return false;
            }
        }
        let tokens = self.buckets.get(&address).map_or(capacity, refill);
        let remaining = tokens.checked_sub(1000);
        self.buckets.insert(address, (remaining.unwrap_or(tokens), now_ms));
        remaining.is_some()
    }
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use super::*;

    #[test]
    fn a_flood_is_slowed_and_the_neighbour_is_not() {
        let mut limiter = RateLimiter::default();
        let [flooder, neighbour] = [1, 2].map(|n| IpAddr::from(Ipv4Addr::new(10, 0, 0, n)));
        let allowed = (0..10_000).filter(|n| limiter.try_acquire(flooder, 1, n / 10)).count();
        // A second has passed.
        assert_eq!(u64::try_from(allowed).unwrap(), BURST + PER_SECOND - 1);
        assert!(limiter.try_acquire(neighbour, 1, 1000));
        assert!(limiter.try_acquire(flooder, 1, 2000));
    }

    #[test]
    fn the_number_of_buckets_is_bounded() {
        let mut limiter = RateLimiter::default();
        for n in 0..10_000_u32 {
            limiter.try_acquire(IpAddr::from(Ipv4Addr::from(n)), 1, 0);
        }
        assert_eq!(limiter.buckets.len(), MAX_ADDRESSES);
        assert!(limiter.try_acquire(IpAddr::from(Ipv4Addr::from(20_000)), 1, 60_000));
    }
}
