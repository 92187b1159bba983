//! Slots that are half moved, or have no owner.

use slotscope_tests::{server::ServerKind, wire::Wire};

use super::{
    servers::{SLOTS, Servers},
    starts,
};

const MOVE: [(&str, usize); 2] = [("source", 0), ("target", 1)];

/// Three moves from 0 to 1 were given up halfway: with both marks left, with one, and with none.
pub fn moves_were_abandoned(make: ServerKind) {
    let mut servers = Servers::cluster(make, &[0]);

    let (slot, _) = move_half(&mut servers, "f");
    servers.kill(1);
    servers
        .follow("close-slot", &MOVE)
        .with("slot", slot)
        .stops_at("agree", "[repair:start-server]");
    servers.follow("start-server", &[("server", 1)]).completes();
    servers.await_answer(1, "CLUSTER INFO", "cluster_state:ok");
    servers.await_answer(0, "CLUSTER INFO", "cluster_state:ok");
    servers.follow("close-slot", &MOVE).with("slot", slot).completes();
    servers.assert_healthy();

    let (slot, moved) = move_half(&mut servers, "j");
    servers.order(1, &format!("CLUSTER SETSLOT {slot} STABLE"));
    // Why `--cluster fix` leaves these keys behind on Redis 8.8.
    let counted = servers.ask(1, &format!("CLUSTER COUNTKEYSINSLOT {slot}"));
    let visible = if make == ServerKind::Redis8 { 0 } else { moved.len() };
    assert_eq!(counted.trim_start_matches(':'), visible.to_string());
    servers.follow("close-slot", &MOVE).with("slot", slot).completes();
    servers.assert_healthy();

    // The application has missed a stranded key, and has written it again.
    let (slot, moved) = move_half(&mut servers, "n");
    [0, 1].into_iter().for_each(|n| servers.order(n, &format!("CLUSTER SETSLOT {slot} STABLE")));
    servers.order(0, &format!("SET {} newer", moved[0]));
    servers.expected.insert(moved[0].clone(), "newer".to_owned());
    servers
        .follow("close-slot", &MOVE)
        .with("slot", slot)
        .stops_at("migrate", "delete the wrong one");
    let mut target = Wire::open(servers.nodes[1].port);
    target.query(&["ASKING"]);
    assert!(target.query(&["DEL", &moved[0]]).ends_with('1'));
    servers.follow("close-slot", &MOVE).with("slot", slot).from("migrate").completes();
    servers.assert_healthy();
}

/// Fills the slot of this tag with more keys than one MIGRATE takes, and moves some. Returns the slot and these.
fn move_half(servers: &mut Servers, tag: &str) -> (u16, Vec<String>) {
    let mut keys = servers.write_tagged(0, tag, 150);
    keys.truncate(30);
    let slot =
        servers.ask(0, &format!("CLUSTER KEYSLOT {tag}")).trim_start_matches(':').parse().unwrap();
    let (source, target) = (&servers.nodes[0], &servers.nodes[1]);
    servers.order(1, &format!("CLUSTER SETSLOT {slot} IMPORTING {}", source.id));
    servers.order(0, &format!("CLUSTER SETSLOT {slot} MIGRATING {}", target.id));
    servers
        .order(0, &format!("MIGRATE 127.0.0.1 {}  0 60000 KEYS {}", target.port, keys.join(" ")));
    (slot, keys)
}

/// A colleague has sent FORGET for a dead master that still owned slots. Its replica has the only copy.
pub fn the_owner_was_forgotten(make: ServerKind) {
    let names = [("server", 0), ("replica", 3), ("other", 1)];
    let mut servers = Servers::cluster(make, &[0]);
    servers.kill(0);
    servers
        .follow("cover-slots", &names)
        .taking(&["owner-has-no-files"])
        .stops_at("owner-has-no-files", "[repair:start-server]");
    starts::start_master(&mut servers, 0, 3);
    servers.assert_healthy();

    servers.kill(0);
    servers.lose_data(0);
    for n in [1, 2] {
        // Since Redis 7.2 the second one may know it already.
        servers.ask(n, &format!("CLUSTER FORGET {}", servers.nodes[0].id));
        servers.await_answer(n, "CLUSTER INFO", "cluster_slots_assigned:10923");
    }
    servers.follow("cover-slots", &names).taking(&["owner-has-no-files", "take-over"]).completes();
    super::members::forget(&mut servers, 0, &[1, 2, 3]);
    servers.assert_healthy();
}

/// DELSLOTS was sent for slots whose keys are still there. Then a master without a replica is lost.
pub fn slots_were_dropped_or_lost(make: ServerKind) {
    let mut servers = Servers::cluster(make, &[]);
    let (first, last) = SLOTS[2];
    for n in [2, 1, 0] {
        servers.ask(n, &format!("CLUSTER DELSLOTSRANGE {first} {last}"));
    }
    servers.await_answer(2, "CLUSTER INFO", "cluster_state:fail");
    servers
        .follow("cover-slots", &[("master", 2), ("other", 1)])
        .with("first", first)
        .with("last", last)
        .taking(&["add"])
        .completes();
    servers.assert_healthy();

    servers.kill(2);
    servers.lose_data(2);
    servers
        .follow("cover-slots", &[("server", 2), ("old", 2), ("master", 0), ("other", 1)])
        .with("first", first)
        .with("last", last)
        .each("server", &[0, 1])
        .taking(&["owner-has-no-files", "forget", "add"])
        .completes();
    servers.expected.retain(|key, _| !key.starts_with("{a}"));
    servers.assert_healthy();
}
