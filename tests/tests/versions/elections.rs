//! Elections after a master has died: who waits how long, and what voters answer.

use std::{
    collections::BTreeSet,
    time::{Duration, Instant},
};

use super::rig::{LONG, Rig, SHORT, compare, shape};

/// The delay that a replica states in its log.
#[derive(Debug, PartialEq)]
enum Delay {
    None,
    /// A few thirtieths of the short node timeout.
    UnderHalfASecond,
    UnderASecond,
    Longer,
}

/// Allows a replica to start an election, and returns its first log line about it.
fn allow_election(rig: &mut Rig, n: usize) -> String {
    rig.order(n, "CONFIG SET cluster-replica-no-failover no");
    rig.logs(n, "Start of election delayed", 1)
}

fn delay(line: &str) -> Delay {
    let ms: u32 = line.split(' ').find_map(|word| word.parse().ok()).unwrap();
    // Real servers read the clock twice, and state a little less than they drew.
    match ms {
        0 => Delay::None,
        1..=400 => Delay::UnderHalfASecond,
        401..1000 => Delay::UnderASecond,
        _ => Delay::Longer,
    }
}

/// Rows: "the delay before an election", "several failed masters", "words of the log".
#[test]
fn delays_when_two_masters_have_failed() {
    let redis = || (Delay::UnderASecond, false, Delay::UnderASecond);
    let valkey = (Delay::UnderHalfASecond, true, Delay::None);
    compare((5, &[Some(0), Some(1)]), two_failed, &[redis(), redis(), valkey]);
}

/// The delay of the shard with the larger name and whether it queues behind the other one; then the delay of
/// that one, which is alone by then.
fn two_failed(rig: &mut Rig) -> ((Delay, bool, Delay), BTreeSet<String>) {
    rig.write(0, &[5]);
    rig.write(1, &[6]);
    let is_larger = rig.ask(0, "CLUSTER MYSHARDID") > rig.ask(1, "CLUSTER MYSHARDID");
    let (later, sooner) = if is_larger { (5, 6) } else { (6, 5) };
    // A replica suspects them first, so that it has something to log about that.
    rig.timeout(LONG);
    rig.order(later, &format!("CONFIG SET cluster-node-timeout {SHORT}"));
    for dead in [0, 1] {
        rig.servers[dead].kill();
    }
    rig.until("the replica suspects", |rig| rig.has_flag(later, 0, "fail?"));
    rig.timeout(SHORT);
    rig.until("both are FAIL everywhere", |rig| {
        (2..7).all(|n| rig.has_flag(n, 0, "fail") && rig.has_flag(n, 1, "fail"))
    });
    let first = allow_election(rig, later);
    rig.logs(later, "Failover election won", 1);
    rig.agree();
    let second = allow_election(rig, sooner);
    rig.logs(sooner, "Failover election won", 1);

    let mut words = BTreeSet::from([shape(&first)]);
    for n in 2..7 {
        for part in
            ["Marking node", "FAIL message received", "state changed: fail", "down: At least"]
        {
            words.extend(rig.lines(n, part).iter().map(|line| shape(line)));
        }
    }
    words.extend(rig.lines(later, "possibly failing").iter().map(|line| shape(line)));
    ((delay(&first), first.contains(" rank #1, offset"), delay(&second)), words)
}

/// Row: "replicas with equal offsets".
#[test]
fn a_tie_between_replicas() {
    compare((3, &[Some(0), Some(0)]), tie, &[false, false, true]);
}

/// Whether the replica with the larger name lets the other one go first.
fn tie(rig: &mut Rig) -> (bool, BTreeSet<String>) {
    let (smaller, larger) = if rig.ids[3] < rig.ids[4] { (3, 4) } else { (4, 3) };
    rig.write(0, &[3, 4]);
    // A replica that may not stand has no rank. This one never gets to it.
    rig.timeout(LONG);
    rig.order(smaller, "CONFIG SET cluster-replica-no-failover no");
    rig.order(larger, &format!("CONFIG SET cluster-node-timeout {SHORT}"));
    rig.await_gossip(smaller, larger);
    rig.servers[smaller].kill();
    rig.servers[0].kill();
    rig.timeout(SHORT);
    (allow_election(rig, larger).contains("(rank #1"), BTreeSet::new())
}

/// Rows: "a replica with an old epoch", "a voter that has just started".
#[test]
fn what_a_voter_answers() {
    compare((3, &[Some(0)]), answers, &[(false, false), (false, false), (true, true)]);
}

/// Whether a refused replica learns its master's epoch, and whether a voter refuses because it is new.
fn answers(rig: &mut Rig) -> ((bool, bool), BTreeSet<String>) {
    let (master, voter, replica) = (0, 1, 3);
    rig.servers[replica].kill();
    let bumped = rig.ask(master, "CLUSTER BUMPEPOCH");
    let epoch: u64 = bumped.strip_prefix("+BUMPED ").unwrap().parse().unwrap();
    let knows = |rig: &Rig, n| rig.sees(n, master).is_some_and(|line| line.epoch == epoch);
    rig.until("the voters know the epoch", |rig| knows(rig, 1) && knows(rig, 2));
    rig.servers[master].kill();
    rig.servers[replica].restart();
    rig.until("the voter has its own link to the replica", |rig| {
        let info = rig.ask(replica, "CLUSTER INFO");
        Rig::number(&info, "cluster_stats_messages_ping_received") > 0
    });
    rig.await_gossip(voter, replica);
    rig.order(replica, "CLUSTER FAILOVER FORCE");
    let refusal = rig.logs(voter, "Failover auth", 1);
    rig.await_gossip(voter, replica);
    let corrected = knows(rig, replica);

    rig.servers[2].kill();
    let mut answer = String::new();
    rig.until("a request arrives within two seconds of a start", |rig| {
        rig.servers[voter].kill();
        // Redis lets a replica ask only once.
        rig.servers[replica].restart();
        let before = rig.lines(voter, "Failover auth").len();
        let started = Instant::now();
        rig.servers[voter].restart();
        rig.until("the replica has a link to the voter", |rig| {
            Rig::number(&rig.ask(voter, "CLUSTER INFO"), "cluster_stats_messages_ping_received") > 0
        });
        rig.order(replica, "CLUSTER FAILOVER FORCE");
        answer = rig.logs(voter, "Failover auth", before + 1);
        // On a busy machine the moment has passed, and the answer says nothing: once more.
        started.elapsed() < Duration::from_secs(2)
    });
    let is_new = answer.contains("not safe to vote");
    let words = [Some(shape(&refusal)), is_new.then(|| shape(&answer))];
    ((corrected, is_new), words.into_iter().flatten().collect())
}
