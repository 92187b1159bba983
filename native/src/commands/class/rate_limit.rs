//! Limits the rate of requests from one address.
//!
//! Each has a bucket of requests that fills up again by and by. A class that opens the page at once
//! fits into it, also behind one router; a flood does not, and costs the others next to nothing.

use std::{collections::HashMap, net::IpAddr};

/// Opening the page takes some thirty requests; one in a hurry opens it again a few times.
const AT_ONCE: u64 = 400;
/// A page that follows the class asks a few times a second at most.
const EACH_SECOND: u64 = 40;
/// Addresses that are remembered. A stranger with more of them only makes full buckets forgotten.
const ADDRESSES_MAX: usize = 2048;

/// The buckets, by address: requests in thousandths, and when that was.
#[derive(Debug, Default)]
pub(super) struct RateLimiter {
    buckets: HashMap<IpAddr, (u64, u64)>,
}

impl RateLimiter {
    /// Whether this address may ask now; `times` as much if a class sits behind it.
    pub(super) fn allows(&mut self, address: IpAddr, times: u64, now_ms: u64) -> bool {
        let (full, each_ms) = (AT_ONCE * times * 1000, EACH_SECOND * times);
        let filled = |&(had, at): &(u64, u64)| {
            let came = now_ms.saturating_sub(at).saturating_mul(each_ms);
            had.saturating_add(came).min(full)
        };
        if self.buckets.len() >= ADDRESSES_MAX && !self.buckets.contains_key(&address) {
            self.buckets.retain(|_, bucket| filled(bucket) < full);
            if self.buckets.len() >= ADDRESSES_MAX {
                return false;
            }
        }
        let has = self.buckets.get(&address).map_or(full, filled);
        let left = has.checked_sub(1000);
        self.buckets.insert(address, (left.unwrap_or(has), now_ms));
        left.is_some()
    }
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use super::*;

    #[test]
    fn a_flood_is_slowed_and_the_neighbour_is_not() {
        let mut pace = RateLimiter::default();
        let [loud, calm] = [1, 2].map(|n| IpAddr::from(Ipv4Addr::new(10, 0, 0, n)));
        let allowed = (0..10_000).filter(|n| pace.allows(loud, 1, n / 10)).count();
        // A second has passed.
        assert_eq!(u64::try_from(allowed).unwrap(), AT_ONCE + EACH_SECOND - 1);
        assert!(pace.allows(calm, 1, 1000));
        assert!(pace.allows(loud, 1, 2000));
    }

    #[test]
    fn many_addresses_take_no_memory() {
        let mut pace = RateLimiter::default();
        for n in 0..10_000_u32 {
            pace.allows(IpAddr::from(Ipv4Addr::from(n)), 1, 0);
        }
        assert_eq!(pace.buckets.len(), ADDRESSES_MAX);
        assert!(pace.allows(IpAddr::from(Ipv4Addr::from(20_000)), 1, 60_000));
    }
}
