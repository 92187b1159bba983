//! What a simulated application can do besides setting one key at a time.
//!
//! Some faults are visible only to a multi-key command (`TRYAGAIN` in a half-migrated slot), or to
//! two applications that read each other's writes (a partition with a master on each side).

use alloc::{format, string::String, vec, vec::Vec};

use super::{AppPlan, HostIdx, workload::App, world_state::Turn};
use crate::client::Value;

/// Optional behaviour of an application.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct WorkloadOptions {
    /// Pairs each key with `<key>:sum`, and uses `MSET` and `MGET`. Requires a hash tag.
    pub pairs: bool,
    /// In a partition, the application is on this machine's side. By default it is in the first
    /// group.
    pub beside: Option<HostIdx>,
    /// Shares the keys with the application at this index, which must refer back to this one. One
    /// writes the even keys and the other the odd ones, and both read all keys.
    pub shares: Option<u16>,
    /// Writes only to the address in the slot map, as most libraries do. Otherwise the application
    /// tries another server if nothing listens there.
    pub trusts: bool,
}

impl WorkloadOptions {
    /// The command that sets a key to the number of a write.
    #[must_use]
    pub fn write(self, key: String, number: u64) -> Vec<String> {
        let number = format!("{number}");
        if self.pairs {
            let paired_key = paired_key(&key);
            vec!["MSET".into(), key, number.clone(), paired_key, number]
        } else {
            vec!["SET".into(), key, number]
        }
    }

    /// The command that reads a key back.
    #[must_use]
    pub fn read(self, key: String) -> Vec<String> {
        if self.pairs {
            let paired_key = paired_key(&key);
            vec!["MGET".into(), key, paired_key]
        } else {
            vec!["GET".into(), key]
        }
    }

    /// The write number in a reply to [`Self::read`]. For a pair, the lower one.
    #[must_use]
    pub fn found(reply: &Value) -> u64 {
        let number = |value: &Value| value.as_str().and_then(|text| text.parse().ok()).unwrap_or(0);
        reply
            .as_array()
            .map_or_else(|| number(reply), |both| both.iter().map(number).min().unwrap_or(0))
    }

    /// The nearest key that the application `app` may write.
    pub(super) fn writable_key(self, app: u16, key: u32) -> u32 {
        self.shares.map_or(key, |other| key & !1 | u32::from(app > other))
    }
}

fn paired_key(key: &str) -> String {
    format!("{key}:sum")
}

impl Turn<'_> {
    /// Starts an application with options.
    pub(super) fn start_app_with(&mut self, plan: AppPlan, options: WorkloadOptions) {
        let before = self.state.apps.len();
        self.start_app(plan, Vec::new());
        if let (Some(App { options: own, .. }), Ok(app)) =
            (self.state.apps.get_mut(before), before.try_into())
        {
            *own = options;
            self.state.net.colocated_apps.extend(options.beside.map(|host| (app, host)));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        sim::{Action, ClientEvent, ClientPlan, Plan, What, World},
        time::Instant,
    };

    fn world_with(options: &[WorkloadOptions]) -> World {
        let mut world = World::new(Plan { clients: Vec::new(), ..Plan::cluster(1, 3, 1) }).unwrap();
        world.seek(Instant::from_millis(3000));
        let client = ClientPlan { every_us: 100_000, keys: 4, timeout_ms: 1000 };
        for options in options {
            // Slot 15997, of the third master.
            let plan = AppPlan { tag: Some("cart".into()), ..AppPlan::of(client) };
            world.act(Action::AppWith(plan, *options));
        }
        world.seek(Instant::from_millis(8000));
        world
    }

    fn run_command(world: &mut World, host: u16, line: &str) {
        world.act(Action::Command(HostIdx(host), line.split(' ').map(String::from).collect()));
    }

    #[test]
    fn a_half_migrated_pair_gets_tryagain() {
        let mut world =
            world_with(&[WorkloadOptions { pairs: true, ..WorkloadOptions::default() }]);
        assert_eq!(world.ledger(0).unwrap().errors, 0);
        run_command(&mut world, 0, "CLUSTER SETSLOT 15997 IMPORTING @n2");
        run_command(&mut world, 2, "CLUSTER SETSLOT 15997 MIGRATING @n0");
        run_command(&mut world, 2, "MIGRATE 127.0.0.1 7000 {cart}:1 0 1000");
        world.seek(Instant::from_millis(12_000));
        let ledger = world.ledger(0).unwrap();
        assert!(ledger.last_error.as_ref().unwrap().starts_with("TRYAGAIN"), "{ledger:?}");
        assert_eq!(ledger.lost, 0);
    }

    #[test]
    fn a_wrong_address_keeps_failing_only_if_the_map_is_trusted() {
        let mut world = world_with(&[]);
        run_command(&mut world, 2, "CONFIG SET cluster-announce-port 7999");
        world.seek(Instant::from_millis(15_000));
        for (tag, trusts) in [("cart", false), ("foo", true)] {
            let plan =
                AppPlan { tag: Some(tag.into()), ..AppPlan::of(Plan::cluster(1, 3, 1).clients[0]) };
            world.act(Action::AppWith(
                plan,
                WorkloadOptions { trusts, ..WorkloadOptions::default() },
            ));
        }
        world.seek(Instant::from_millis(25_000));
        assert!(!world.ledger(0).unwrap().failing);
        assert_eq!(world.ledger(1).unwrap().acked, 0);
    }

    #[test]
    fn only_two_masters_of_one_slot_give_stale_answers() {
        let stale = |world: &World| {
            let is_stale =
                |what: &What| matches!(what, What::Client { event: ClientEvent::Stale { .. }, .. });
            world.records(0).iter().filter(|record| is_stale(&record.what)).count()
        };
        let at = |host, other| WorkloadOptions {
            beside: Some(HostIdx(host)),
            shares: Some(other),
            ..WorkloadOptions::default()
        };
        let mut world = world_with(&[at(2, 1), at(0, 0)]);
        assert_eq!(stale(&world), 0);
        run_command(&mut world, 2, "CONFIG SET cluster-node-timeout 900000");
        world.act(Action::Partition(vec![vec![HostIdx(2)]]));
        world.seek(Instant::from_millis(30_000));
        assert!(stale(&world) > 10);
        assert!(!world.ledger(0).unwrap().failing && !world.ledger(1).unwrap().failing);
    }
}
