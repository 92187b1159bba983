//! Our `--cluster fix` keeps every key reachable on Redis 7.0, Redis 8.8 and Valkey 9.1.
//!
//! Redis 8.8 hides the keys of a slot that it neither owns nor imports, so this reads each key as a client
//! would, and compares the sum of DBSIZE to find keys that were left behind.

use std::collections::{BTreeMap, BTreeSet};

use slotscope_tests::server::ServerKind;

use super::{STATES, Side, ask, order, ours_with_yes, tag, text};

/// Further states. In most, the keys that have moved are on a master that no longer imports the slot.
const CANCELLED: &[(&str, &str)] = &[
    ("cancelled at the target, more keys at the source", "A:a A:c B:b A>B"),
    ("cancelled at the target, more keys there", "A:a B:b B:c A>B"),
    ("cancelled at the target, all keys there", "B:b B:c A>B"),
    ("cancelled at the target, a key twice with other values", "A:k=1 B:k=2 A>B"),
    ("cancelled at two targets", "A:a B:b C:c A>B"),
    ("cancelled at one target, open at another", "A:a B:b C<A C:c A>C"),
    ("cancelled at the target, nobody has it", "A:a B:b A>B A- B- C-"),
    ("cancelled at the target, nobody has it, all keys at the source", "A:a A>B A- B- C-"),
    ("nobody has it, open at both", "A:a A>B A- B- C- B<A"),
];

#[test]
fn fix_strands_no_key_on_redis_7() {
    fix_each_state(ServerKind::Redis);
}

#[test]
fn fix_strands_no_key_on_redis_8() {
    fix_each_state(ServerKind::Redis8);
}

#[test]
fn fix_strands_no_key_on_valkey() {
    fix_each_state(ServerKind::Valkey);
}

fn fix_each_state(make: ServerKind) {
    let side = Side::start(make, ours_with_yes, [1, 2, 3]);
    for (slot, (what, state)) in (100..).zip(STATES.iter().chain(CANCELLED)) {
        // Valkey rejects a move from a node to itself.
        if make == ServerKind::Valkey && state.contains("A>A") {
            continue;
        }
        let (tag, before) = (tag(slot), stored_keys(&side));
        side.set_up(state, &slot.to_string(), &tag);
        let keys = keys_of(state);
        // Without an open or unassigned slot, only the search for several owners finds the keys.
        let is_open = state.contains(['<', '>', '-']);
        let line = if is_open { "fix" } else { "fix --cluster-search-multiple-owners" };
        let stored = stored_keys(&side);
        let mut output = side.run(line).join("\n");
        if keys.values().any(|values| values.len() > 1) {
            assert!(output.contains("having different values"), "{what}:\n{output}");
            assert_eq!(stored_keys(&side), stored, "{what}: both values are kept\n{output}");
            side.settle();
            output = side.run("fix --cluster-replace").join("\n");
        }
        side.settle();
        for (key, values) in &keys {
            let key = format!("{{{tag}}}{key}");
            let replies = side.servers.iter().map(|server| ask(server, &[&["GET", &key]]));
            let found = replies.filter(|reply| values.contains(text(reply))).count();
            assert_eq!(found, 1, "{what}: masters that serve {key}\n{output}");
        }
        let added = usize::try_from(stored_keys(&side) - before).unwrap();
        assert_eq!(added, keys.len(), "{what}: keys in all masters\n{output}");
        let check = side.run("check").join("\n");
        let is_closed = !check.contains("[WARNING]") && check.contains("All 16384 slots covered");
        assert!(is_closed, "{what}:\n{output}\nand then:\n{check}");
    }
}

/// A check cannot see hidden keys, and says so. A fix finds them even where it may not run a script.
#[test]
fn hidden_keys_are_reported_by_check_and_found_without_scripts() {
    let side = Side::start(ServerKind::Redis8, ours_with_yes, [1, 2, 3]);
    side.set_up("A:a A:c B:b A>B", "100", &tag(100));
    let output = side.run("check --cluster-search-multiple-owners").join("\n");
    assert_eq!(output.matches("may have keys of slots").count(), 1, "{output}");
    assert!(
        output.contains("Node B may have") && !output.contains("No multiple owners"),
        "{output}"
    );

    for server in &side.servers {
        order(server, &["ACL", "SETUSER", "default", "-@scripting"]);
    }
    let output = side.run("fix").join("\n");
    let sizes: Vec<_> =
        side.servers.iter().map(|server| ask(server, &[&["DBSIZE"]]).as_int()).collect();
    assert_eq!(sizes, [Some(3), Some(0), Some(0)], "{output}");
}

/// The keys that a state writes, each with the values that it gets.
fn keys_of(state: &str) -> BTreeMap<&str, BTreeSet<&str>> {
    let mut keys: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (_, key) in state.split(' ').filter_map(|step| step.split_once(':')) {
        let (key, value) = key.split_once('=').unwrap_or((key, "x"));
        keys.entry(key).or_default().insert(value);
    }
    keys
}

fn stored_keys(side: &Side) -> i64 {
    side.servers.iter().map(|server| ask(server, &[&["DBSIZE"]]).as_int().unwrap()).sum()
}
