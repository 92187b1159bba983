//! Conditional writes, slot statistics and access counters: the replies, and what replicas get.

use std::{
    collections::BTreeSet,
    io::{BufRead as _, BufReader, Write as _},
    net::{Ipv4Addr, TcpStream},
    time::Duration,
};

use slotscope_core::config::words;
use slotscope_tests::wire::Wire;

use super::rig::{Rig, compare};

const CONDITIONAL_WRITES: &str = "
    SET a 1 IFEQ 0; SET a 1 IFEQ 0 GET; SET a 1; SET a 2 IFEQ 01; SET a 2 IFEQ 1
    SET a 3 IFEQ 1 GET; SET a 3 IFEQ 2 GET; SET a 4 IFEQ 3 PX 600000
    SET a 5 IFEQ 4 KEEPTTL; PERSIST a; SET a 6 XX IFEQ 5; SET a 6 IFEQ; GET a
    DELEX a IFEQ; DELEX a IFEQ 1 IFEQ 2; DELEX a IFEQ 4; DELEX a IFEQ 5; DELEX a IFEQ 5
    DELIFEQ a; DELIFEQ a 4; DELIFEQ a 5; DELIFEQ a 5; EXISTS a
    SADD s 1; SET s 1 IFEQ 1; DELEX s IFEQ 1; DELIFEQ s 1
    SET b 1; MULTI; DELEX b IFEQ 1; EXEC; COMMAND INFO delex delifeq
    CONFIG GET lazyfree-lazy-user-del";

const SLOT_STATS: &str = "
    CONFIG GET cluster-slot-stats-enabled; SET foo 1
    CLUSTER SLOT-STATS SLOTSRANGE 12181 12182; CLUSTER SLOT-STATS ORDERBY cpu-usec
    CONFIG SET cluster-slot-stats-enabled yes; CONFIG SET cluster-slot-stats-enabled 'net cpu'
    CONFIG SET cluster-slot-stats-enabled bad; CONFIG GET cluster-slot-stats-enabled
    SET sale 12; GET sale; GET foo
    CLUSTER SLOT-STATS ORDERBY network-bytes-in LIMIT 3
    CLUSTER SLOT-STATS ORDERBY key-count ASC LIMIT 2
    CLUSTER SLOT-STATS ORDERBY key-count LIMIT 0; CLUSTER SLOT-STATS ORDERBY key-count LIMIT
    CLUSTER SLOT-STATS ORDERBY key-count ASC DESC; CLUSTER SLOT-STATS SLOTSRANGE 2 1
    CLUSTER SLOT-STATS SLOTSRANGE 2 20000; CLUSTER SLOT-STATS SLOTSRANGE 2; CLUSTER SLOT-STATS
    CONFIG RESETSTAT; CLUSTER SLOT-STATS SLOTSRANGE 1974 1974; SETRANGE sale 1000000 x";

/// With a factor of 0 every access counts, so the counters do not depend on chance.
const FREQUENCIES: &str = "
    SET old x; OBJECT FREQ old; OBJECT FREQ none
    CONFIG SET maxmemory-policy allkeys-lfu lfu-log-factor 0 lfu-decay-time 0
    SET k x; OBJECT FREQ k; GET k; STRLEN k; OBJECT FREQ k; OBJECT IDLETIME k
    EXISTS k; TYPE k; TTL k; OBJECT FREQ k; DEL k; SET k x; OBJECT FREQ k
    GET k; FLUSHALL; SADD k a; SADD k b; SMEMBERS none; SCARD k";

/// Rows: "compare and delete", "`SET … IFEQ`", "`lazyfree-lazy-user-del`".
#[test]
fn conditional_writes_reply_and_replicate_alike() {
    let scenario = |rig: &mut Rig| {
        let mut replica = TcpStream::connect((Ipv4Addr::LOCALHOST, rig.servers[0].port)).unwrap();
        replica.set_read_timeout(Some(Duration::from_secs(90))).unwrap();
        replica.write_all(b"SYNC\r\n").unwrap();
        rig.until("the replica is online", |rig| rig.ask(0, "INFO replication").contains("online"));
        rig.order(0, "SET mark first");
        let mut seen = transcript(rig, CONDITIONAL_WRITES);
        rig.order(0, "SET mark last");
        let stream: Vec<String> = BufReader::new(replica)
            .split(b'\n')
            .map(|line| String::from_utf8_lossy(&line.unwrap()).trim().to_owned())
            .skip_while(|line| line != "first")
            .take_while(|line| line != "last")
            // Expiry times depend on the clock.
            .filter(|line| !line.parse::<u64>().is_ok_and(|number| number > 600_000))
            .collect();
        seen.insert(stream.join(" "));
        (stream.iter().filter(|word| *word == "DEL").count(), seen)
    };
    compare((1, &[]), scenario, &[0, 2, 1]);
}

/// Row: "`CLUSTER SLOT-STATS`".
#[test]
fn slot_statistics_find_the_busy_slot() {
    let scenario = |rig: &mut Rig| {
        let mut seen = transcript(rig, SLOT_STATS);
        let unlimited = rig.ask(0, "CLUSTER SLOT-STATS ORDERBY key-count");
        seen.extend(unlimited.lines().next().map(String::from));
        (rig.ask(0, "CLUSTER SLOT-STATS ORDERBY cpu-usec LIMIT 1").contains(":1974\n"), seen)
    };
    compare((1, &[]), scenario, &[false, true, true]);
}

#[test]
fn an_lfu_policy_counts_accesses() {
    let scenario = |rig: &mut Rig| {
        let seen = transcript(rig, FREQUENCIES);
        (rig.servers[0].cli(&["--hotkeys"]).contains("counter: 7\tkeyname: \"k\""), seen)
    };
    compare((1, &[]), scenario, &[true; 3]);
}

/// Each command with its position and its reply, without measured times.
fn transcript(rig: &Rig, script: &str) -> BTreeSet<String> {
    let mut wire = Wire::open(rig.servers[0].port);
    let mut seen = BTreeSet::new();
    for (n, line) in script.trim().split([';', '\n']).map(str::trim).enumerate() {
        let args = words(line).unwrap();
        let reply = wire.query(&args.iter().map(String::as_str).collect::<Vec<_>>());
        let mut previous = "";
        let items =
            reply.lines().filter(|item| std::mem::replace(&mut previous, item) != "cpu-usec");
        seen.insert(format!("{n:02} {line} -> {}", items.collect::<Vec<_>>().join(" ")));
    }
    seen
}
