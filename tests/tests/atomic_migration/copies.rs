//! A slot import as the target's replicas and files see it. Valkey is the source, and is configured
//! not to pause.

use slotscope_tests::{
    paths,
    process::wait_for,
    server::{
        Server,
        ServerKind::{self, Slotscope, Valkey},
    },
    slot_migration::{self, TIMEOUT, await_state, id, key, node, start_migration},
};
use tempfile::TempDir;

use super::{ask, assert_whole, pair};

/// Begins to move a hundred keys, and waits until all of them are at the target.
fn half_way(source: &Server, target: &Server) {
    slot_migration::fill(source.port, 0..=9, 10);
    assert_eq!(ask(source, "DEBUG SLOTMIGRATION PREVENT-PAUSE 1"), "+OK");
    assert_eq!(start_migration(source, &id(target), &(0..=9)), "+OK");
    await_state(source, "waiting-to-pause");
}

fn replica(make: ServerKind, of: &Server, folder: &TempDir) -> Server {
    let (replica, master) = (node(make, folder.path(), &[]), id(of));
    slot_migration::meet(&replica, of);
    wait_for("it follows", TIMEOUT, || {
        (ask(&replica, &format!("CLUSTER REPLICATE {master}")) == "+OK").then_some(())
    });
    wait_for("it is in step", TIMEOUT, || {
        (replica.info("master_link_status")? == "up").then_some(())
    });
    // Valkey follows an import only if it knows who owns the slots.
    slot_migration::await_known(&[&replica]);
    replica
}

/// Waits until a server holds so many keys of slot 3, and shows so many keys in all.
fn await_keys(server: &Server, held: u32, shown: u32) {
    wait_for(&format!("{:?} holds {held} and shows {shown}", server.kind), TIMEOUT, || {
        let have = (ask(server, "CLUSTER COUNTKEYSINSLOT 3"), ask(server, "DBSIZE"));
        (have == (format!(":{held}"), format!(":{shown}"))).then_some(())
    });
}

/// One replica hears of the import in its stream, the other in its snapshot.
fn replicas_hide_the_keys_until_the_end(target: ServerKind, copies: ServerKind) {
    let (source, target, folder) = pair([Valkey, target], &[]);
    let early = replica(copies, &target, &folder);
    half_way(&source, &target);
    // Valkey cannot read our note in a snapshot, and during an import sends none to a replica as old as 7.0.
    let late = (copies == target.kind).then(|| replica(copies, &target, &folder));
    let all = || [&target, &early].into_iter().chain(&late);
    for server in all() {
        await_keys(server, 10, 0);
        let looks = ["KEYS *", "RANDOMKEY", "SCAN 0 COUNT 1000"].map(|line| ask(server, line));
        assert_eq!(looks, ["*0", "nil", "*2\n0\n*0"], "{:?}", server.kind);
    }
    assert!(ask(&target, &format!("GET {}", key(3, 0))).starts_with("-MOVED"));
    assert_eq!(ask(&target, "CLUSTER SETSLOT 100 STABLE"), "-ERR Slot import in progress.");
    assert_eq!(ask(&source, "CLUSTER CANCELSLOTMIGRATIONS"), "+OK");
    for server in all() {
        await_state(server, "failed");
        await_keys(server, 0, 0);
    }
    half_way(&source, &target);
    assert_eq!(ask(&source, "DEBUG SLOTMIGRATION PREVENT-PAUSE 0"), "+OK");
    all().for_each(|server| await_keys(server, 10, 100));
    await_state(&source, "success");
    slot_migration::migrate_atomically(&target, &source, &(0..=9));
    all().for_each(|server| await_keys(server, 0, 0));
}

#[test]
fn our_replicas_of_our_target() {
    replicas_hide_the_keys_until_the_end(Slotscope, Slotscope);
}

#[test]
fn our_replicas_of_a_valkey_target() {
    replicas_hide_the_keys_until_the_end(Valkey, Slotscope);
}

#[test]
fn a_valkey_replica_of_our_target() {
    replicas_hide_the_keys_until_the_end(Slotscope, Valkey);
}

#[test]
fn a_promoted_replica_deletes_what_had_arrived() {
    let (source, target, folder) = pair([Valkey, Slotscope], &[]);
    let successor = replica(Slotscope, &target, &folder);
    half_way(&source, &target);
    await_keys(&successor, 10, 0);
    assert_eq!(ask(&successor, "CLUSTER FAILOVER TAKEOVER"), "+OK");
    for server in [&successor, &target, &source] {
        await_state(server, "failed");
    }
    await_keys(&successor, 0, 0);
    await_keys(&target, 0, 0);
    await_keys(&source, 10, 100);
}

#[test]
fn a_snapshot_of_valkey_tells_which_keys_were_only_arriving() {
    let (source, target, folder) = pair([Valkey, Valkey], &[]);
    assert_eq!(ask(&target, &format!("SET {} 1", key(16_100, "own"))), "+OK");
    half_way(&source, &target);
    assert_eq!(ask(&target, "SAVE"), "+OK");
    let mut ours = node(Slotscope, folder.path(), &[]);
    ours.kill();
    std::fs::copy(target.folder.join("dump.rdb"), ours.folder.join("dump.rdb")).unwrap();
    ours.restart();
    await_state(&ours, "failed");
    await_keys(&ours, 0, 1);
}

/// `tests/data/import` is what a target left that was killed: `bar` had arrived, `hello` was arriving.
#[test]
fn the_files_of_an_earlier_target_are_read() {
    let (stored, folder) = (paths::root().join("tests/data/import"), TempDir::new().unwrap());
    for logs in ["yes", "no"] {
        let mut ours = node(Slotscope, folder.path(), &["--appendonly", logs]);
        ours.kill();
        let mut copy = std::process::Command::new("cp");
        assert!(copy.arg("-R").arg(stored.join(".")).arg(&ours.folder).status().unwrap().success());
        ours.restart();
        await_state(&ours, "failed");
        assert_eq!(ask(&ours, "KEYS *"), "*1\nbar", "appendonly {logs}");
        assert_eq!(ask(&ours, "CLUSTER COUNTKEYSINSLOT 866"), ":0");
    }
}

#[test]
fn a_restart_drops_half_an_import_and_keeps_a_whole_one() {
    let log = ["--appendonly", "yes", "--appendfsync", "always"];
    let commands = [&log[..], &["--aof-use-rdb-preamble", "no"]].concat();
    for (directives, saves) in
        [(&[][..], "SAVE"), (&log, "PING"), (&log, "BGREWRITEAOF"), (&commands, "BGREWRITEAOF")]
    {
        let (source, mut target, _folder) = pair([Valkey, Slotscope], directives);
        let restart = |target: &mut Server| {
            assert!(ask(target, saves).starts_with('+'));
            wait_for("it is written", TIMEOUT, || {
                (target.info("aof_rewrite_in_progress")? == "0").then_some(())
            });
            target.restart();
            wait_for("it has loaded", TIMEOUT, || (target.info("loading")? == "0").then_some(()));
        };
        half_way(&source, &target);
        restart(&mut target);
        assert!(await_state(&target, "failed").contains("restart"), "{directives:?} {saves}");
        await_keys(&target, 0, 0);
        await_state(&source, "failed");
        assert_eq!(ask(&source, "DEBUG SLOTMIGRATION PREVENT-PAUSE 0"), "+OK");
        slot_migration::migrate_atomically(&source, &target, &(0..=9));
        restart(&mut target);
        await_keys(&target, 10, 100);
        assert_whole(&source);
    }
}
