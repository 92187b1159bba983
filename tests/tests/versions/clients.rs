//! What subscribers and blocked clients are told when the role of their server changes.

use std::collections::BTreeSet;

use slotscope_tests::wire::Wire;

use super::rig::{LONG, Rig, compare};

/// A key and a channel of the first master: slot 3300.
const NAME: &str = "b";

#[derive(Debug, PartialEq)]
struct Replies {
    /// Who got `sunsubscribe`: the subscribers on the old master, on the promoted replica, and on a replica
    /// that was given another master.
    unsubscribed: [bool; 3],
    /// The reply to BLPOP on the old master, with `NEW` for the new master's port.
    blpop: String,
    /// That client can still send commands.
    stays_connected: bool,
}

/// Rows: "shard subscribers on a replica", "blocked clients of a replaced master".
#[test]
fn subscribers_and_blocked_clients_in_a_failover() {
    let redis = |newer| Replies {
        unsubscribed: [true, newer, newer],
        blpop:
            "-UNBLOCKED force unblock from blocking operation, instance state changed (master -> \
                replica?)"
                .into(),
        stays_connected: false,
    };
    let blpop = "-MOVED 3300 127.0.0.1:NEW".into();
    let valkey = Replies { unsubscribed: [true; 3], blpop, stays_connected: true };
    compare((3, &[Some(0), Some(0)]), scenario, &[redis(false), redis(true), valkey]);
}

fn scenario(rig: &mut Rig) -> (Replies, BTreeSet<String>) {
    let (master, promoted, moved) = (0, 3, 4);
    let subscribers = [master, promoted, moved].map(|n| {
        let mut wire = Wire::open(rig.servers[n].port);
        assert!(wire.query(&["SSUBSCRIBE", NAME]).contains("ssubscribe"));
        wire
    });
    let mut blocked = Wire::open(rig.servers[master].port);
    blocked.queue(&["BLPOP", NAME, "0"]);
    blocked.send().unwrap();
    rig.until("the client is blocked", |rig| {
        Rig::number(&rig.ask(master, "INFO clients"), "blocked_clients") == 1
    });

    rig.order(moved, &format!("CLUSTER REPLICATE {}", rig.ids[1]));
    rig.agree();
    rig.timeout(LONG);
    rig.order(promoted, "CLUSTER FAILOVER");
    rig.until("the master is replaced", |rig| rig.has_flag(master, master, "slave"));

    // What was pushed comes before the reply.
    let unsubscribed = subscribers.map(|mut wire| wire.query(&["PING"]).contains("sunsubscribe"));
    let blpop =
        blocked.read_reply().unwrap().replace(&format!(":{}", rig.servers[promoted].port), ":NEW");
    blocked.queue(&["PING"]);
    let stays_connected = blocked.send().and_then(|()| blocked.read_reply()).is_ok();
    (Replies { unsubscribed, blpop, stays_connected }, BTreeSet::new())
}
