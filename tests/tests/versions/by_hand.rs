//! Manual failovers: in a row, with a time limit, and at shutdown.

use std::collections::BTreeSet;

use slotscope_tests::server::ServerKind;

use super::rig::{LONG, Rig, SHORT, compare, shape};

#[derive(Debug, PartialEq)]
struct InARow {
    /// The replaced master told the others of its new role without being asked.
    announced: bool,
    /// How often the replica that won twice has asked for votes.
    elections: usize,
    /// It is still the master afterwards.
    stays: bool,
    /// A third node got a vote about a master that had just been voted on.
    voted_again: bool,
}

/// Rows: "a manual failover right after another", "a second election", "the pause between two votes",
/// "words of the log".
#[test]
fn failovers_in_a_row() {
    let redis = |announced| InARow { announced, elections: 1, stays: false, voted_again: false };
    let valkey = InARow { announced: true, elections: 2, stays: true, voted_again: true };
    compare((3, &[Some(0), Some(0)]), in_a_row, &[redis(false), redis(true), valkey]);
}

/// PONGs that were no answers.
fn unasked(rig: &Rig, n: usize) -> u64 {
    let info = rig.ask(n, "CLUSTER INFO");
    let count = |what| Rig::number(&info, &format!("cluster_stats_messages_{what}"));
    count("pong_sent") - count("ping_received") - count("meet_received")
}

/// A manual failover, under a node timeout within which all earlier ones lie.
fn hand_to(rig: &mut Rig, n: usize, wins: usize) {
    rig.in_sync(n);
    rig.timeout(LONG);
    rig.order(n, "CLUSTER FAILOVER");
    rig.logs(n, "Failover election won", wins);
    rig.timeout(SHORT);
    rig.agree();
}

/// In a handover, a replica of Redis 8.8 that hears the old master before the new one goes on following the old
/// one. As the replica of a replica it never asks for votes. No other make is helped.
fn put_behind(rig: &mut Rig, replica: usize, master: usize) {
    let follows = rig.sees(replica, replica).and_then(|line| line.master);
    if rig.servers[replica].kind == ServerKind::Redis8 && follows.as_ref() != Some(&rig.ids[master])
    {
        rig.order(replica, &format!("CLUSTER REPLICATE {}", rig.ids[master]));
        rig.in_sync(replica);
        rig.agree();
    }
}

fn in_a_row(rig: &mut Rig) -> (InARow, BTreeSet<String>) {
    let (first, second, third) = (0, 3, 4);
    let before = unasked(rig, first);
    hand_to(rig, second, 1);
    // Two votes of three are enough, so one of these may have come too late.
    let voter = if rig.lines(1, "Failover auth granted").is_empty() { 2 } else { 1 };
    let announced = unasked(rig, first) > before;
    hand_to(rig, first, 1);
    hand_to(rig, second, 2);
    let elections = rig.lines(second, "Starting a failover election").len();
    let stays = rig.has_flag(voter, second, "master");
    put_behind(rig, third, if stays { second } else { first });

    rig.timeout(LONG);
    rig.order(third, "CLUSTER FAILOVER FORCE");
    let about_third = format!(" to {}", rig.ids[third]);
    let answer = rig.logs(voter, &about_third, 1);
    let mut words = rig.wording(&[
        (second, "Manual failover user request accepted"),
        (first, "Manual failover requested by"),
        (second, "Received replication offset"),
        (second, "replication stream processed"),
        (second, "Start of election delayed"),
        (second, "Starting a failover election"),
        (voter, "Failover auth granted"),
        (second, "Failover election won"),
        (second, "after successful failover"),
        (first, "Configuration change detected"),
        (first, "REPLICA sync started"),
        (third, "Forced failover"),
    ]);
    words.insert(shape(&answer));
    (InARow { announced, elections, stays, voted_again: answer.contains("granted") }, words)
}

/// Row: "how long a manual failover may take".
#[test]
fn the_time_limit_of_a_manual_failover() {
    compare((3, &[Some(0), Some(0)]), time_limit, &[None, None, Some(true)]);
}

/// Whether the replica with the longer limit still waits when the other one, asked later, has given up.
fn time_limit(rig: &mut Rig) -> (Option<bool>, BTreeSet<String>) {
    let (patient, hasty) = (3, 4);
    let set = |n, ms| rig.ask(n, &format!("CONFIG SET cluster-manual-failover-timeout {ms}"));
    let output = BTreeSet::from([
        set(hasty, "0"),
        set(patient, LONG),
        rig.ask(hasty, "CONFIG GET cluster-manual-failover-timeout"),
    ]);
    if !output.contains("+OK") {
        return (None, output);
    }
    rig.timeout(LONG);
    rig.servers[0].process().signal("STOP");
    rig.order(patient, "CLUSTER FAILOVER");
    // Twice, so that a tick of the other one lies between five seconds and the look at its log.
    for (count, ms) in [(1, "5000"), (2, "300")] {
        rig.order(hasty, &format!("CONFIG SET cluster-manual-failover-timeout {ms}"));
        rig.order(hasty, "CLUSTER FAILOVER");
        rig.logs(hasty, "Manual failover timed out", count);
    }
    (Some(rig.lines(patient, "Manual failover timed out").is_empty()), output)
}

/// Row: "a master that shuts down".
#[test]
fn failover_on_shutdown() {
    compare((3, &[Some(0), Some(0)]), shutdown, &[None, None, Some("kept".into())]);
}

/// The last promoted node's reply for a key of the first master. No node is ever suspected.
fn shutdown(rig: &mut Rig) -> (Option<String>, BTreeSet<String>) {
    let key = rig.write(0, &[3, 4]);
    rig.timeout(LONG);
    let mut output = BTreeSet::from([
        rig.ask(3, "CONFIG SET shutdown-on-sigterm failover"),
        rig.ask(4, "CONFIG SET shutdown-on-sigterm failover"),
        rig.ask(0, "SHUTDOWN FAILOVER"),
    ]);
    if !output.contains("no answer") {
        return (None, output);
    }
    let order = rig.logs(0, "Perform auto failover", 1);
    let (successor, other) = if order.contains(&rig.ids[3]) { (3, 4) } else { (4, 3) };
    rig.logs(successor, "Failover election won", 1);
    rig.until("the other replica follows", |rig| {
        let info = rig.ask(successor, "INFO replication");
        info.contains("state=online") && rig.has_flag(other, successor, "master")
    });
    rig.until("the first master has ended", |rig| rig.running().len() == 4);
    rig.timeout(SHORT);
    rig.agree();
    rig.write(successor, &[other]);
    rig.timeout(LONG);
    rig.servers[successor].process().signal("TERM");
    rig.logs(other, "Failover election won", 1);
    rig.until("both masters have ended", |rig| rig.running().len() == 3);
    output.insert(shape(&order));
    rig.until("it serves", |rig| rig.ask(other, "CLUSTER INFO").contains("cluster_state:ok"));
    (Some(rig.ask(other, &format!("GET {key}"))), output)
}
