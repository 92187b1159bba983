//! Tests of the `judge` functions against the Redis Cluster specification.

use alloc::{format, vec, vec::Vec};

use super::{candidacy, claim, delay, failure, serving, vote};
use crate::{
    cluster::state::{Attempt, ClusterState, Condition, Peer, PeerIdx, Report, Role},
    config::{Config, DisabledGuard},
    epoch::Epoch,
    explain::{Back, DelayedElection, VoteRefusal},
    id::NodeId,
    slot::{Slot, SlotSet},
    time::Instant,
};

const NODE_TIMEOUT_MS: u64 = 1000;
const NOW: Instant = Instant::from_millis(100_000);

fn id(n: u16) -> NodeId {
    format!("{n:040}").parse().unwrap()
}

fn slot(n: u16) -> Slot {
    Slot::new(n).unwrap()
}

/// An election that needs two votes and has none yet.
fn open_election() -> Attempt {
    let delay = DelayedElection {
        fixed_ms: 500,
        random_ms: 0,
        rank: 0,
        master_rank: 0,
        step_ms: 500,
        offset: 0,
    };
    let (planned, epoch) = (NOW, Some(Epoch(8)));
    Attempt { scheduled_at: planned, asks_at: NOW, delay, epoch, needed: 2, votes: Vec::new() }
}

/// Node 0 is this one. Masters 0, 1, 2 own a third each with config epochs 1, 2, 3; 3, 4, 5 are
/// their replicas; 6 is a master without slots.
fn cluster() -> ClusterState {
    let mut cluster = ClusterState::new(id(0), Instant::ZERO);
    for n in 1..7 {
        cluster.peers.add(Peer::new(id(n), Instant::ZERO)).unwrap();
    }
    for n in 0..3u16 {
        let master = PeerIdx(n);
        cluster.peers.get_mut(master).unwrap().config_epoch = Epoch(u64::from(n) + 1);
        for number in n * 5461..(n + 1) * 5461 {
            cluster.assign(slot(number), master);
        }
        cluster.set_master(PeerIdx(n + 3), master);
    }
    cluster.assign(slot(16383), PeerIdx(2));
    cluster.current_epoch = Epoch(7);
    cluster
}

fn fail(cluster: &mut ClusterState, n: u16) {
    cluster.peers.get_mut(PeerIdx(n)).unwrap().condition = Condition::Fail { since: NOW };
}

/// Replica 5 asks node 0 for its vote, to replace master 2.
fn request_vote(
    cluster: &ClusterState,
    current: u64,
    config: u64,
    forced: bool,
) -> Option<VoteRefusal> {
    let slots = SlotSet::clone(&cluster.peers.get(PeerIdx(2)).unwrap().slots);
    let request = vote::VoteRequest {
        from: PeerIdx(5),
        current_epoch: Epoch(current),
        config_epoch: Epoch(config),
        slots: &slots,
        forced,
    };
    vote::judge(cluster, &request, NOW, &test_config()).unwrap().refused
}

fn test_config() -> Config {
    Config { cluster_node_timeout_ms: NODE_TIMEOUT_MS, ..Config::default() }
}

#[test]
fn a_vote_is_granted_when_every_guard_holds() {
    let mut cluster = cluster();
    fail(&mut cluster, 2);
    assert_eq!(request_vote(&cluster, 7, 3, false), None);
}

#[test]
fn each_vote_guard_denies_with_its_reason() {
    let mut up = cluster();
    assert_eq!(request_vote(&up, 7, 3, false), Some(VoteRefusal::MasterUp));
    assert_eq!(
        request_vote(&up, 7, 3, true),
        None,
        "a forced request is granted although it is up"
    );
    fail(&mut up, 2);
    assert_eq!(request_vote(&up, 6, 3, false), Some(VoteRefusal::EpochBehind));

    let mut voted = up.clone();
    voted.last_vote_epoch = Epoch(7);
    assert_eq!(request_vote(&voted, 7, 3, false), Some(VoteRefusal::AlreadyVoted));

    let mut master = up.clone();
    master.set_as_master(PeerIdx(5));
    assert_eq!(request_vote(&master, 7, 3, false), Some(VoteRefusal::NotReplica));

    let mut orphan = up.clone();
    orphan.peers.get_mut(PeerIdx(5)).unwrap().role = Role::Replica { of: None };
    assert_eq!(request_vote(&orphan, 7, 3, false), Some(VoteRefusal::MasterUnknown));

    let mut soon = up.clone();
    soon.peers.get_mut(PeerIdx(2)).unwrap().voted_at = Some(NOW.minus_ms(1999));
    assert_eq!(request_vote(&soon, 7, 3, false), Some(VoteRefusal::TooSoon { wait_ms: 1 }));
    assert_eq!(
        request_vote(&soon, 7, 3, true),
        Some(VoteRefusal::TooSoon { wait_ms: 1 }),
        "forced, too"
    );
    soon.peers.get_mut(PeerIdx(2)).unwrap().voted_at = Some(NOW.minus_ms(2000));
    assert_eq!(request_vote(&soon, 7, 3, false), None);

    let stale = VoteRefusal::StaleClaim { slot: slot(10922), owner: Epoch(3), request: Epoch(2) };
    assert_eq!(request_vote(&up, 7, 2, false), Some(stale));

    let mut replica = up.clone();
    replica.unassign_all(PeerIdx::ME);
    assert_eq!(request_vote(&replica, 7, 3, false), Some(VoteRefusal::NotVoter));
}

#[test]
fn unclaimed_slots_do_not_make_a_request_stale() {
    let mut cluster = cluster();
    fail(&mut cluster, 2);
    for n in 10922..=16383 {
        cluster.owners.set_claimed(slot(n), false);
    }
    assert_eq!(request_vote(&cluster, 7, 0, false), None);
}

#[test]
fn pfail_needs_a_ping_older_than_the_timeout_and_nothing_else_heard() {
    let silence = |ping_ms, data_ms| failure::Silence { ping_ms, data_ms };
    assert_eq!(
        failure::judge_silence(&silence(None, 9999), NODE_TIMEOUT_MS),
        None,
        "no ping waits"
    );
    assert_eq!(
        failure::judge_silence(&silence(Some(1000), 9999), NODE_TIMEOUT_MS),
        None,
        "not longer than"
    );
    assert_eq!(failure::judge_silence(&silence(Some(1001), 9999), NODE_TIMEOUT_MS), Some(1001));
    assert_eq!(
        failure::judge_silence(&silence(Some(5000), 900), NODE_TIMEOUT_MS),
        None,
        "it speaks"
    );
}

#[test]
fn fail_needs_the_majority_of_masters_with_slots_within_two_timeouts() {
    let mut cluster = cluster();
    let judge = |cluster: &ClusterState| {
        failure::judge_quorum(cluster, cluster.peers.get(PeerIdx(2)).unwrap(), NOW, &test_config())
    };
    let report = |cluster: &mut ClusterState, by, at| {
        cluster.peers.get_mut(PeerIdx(2)).unwrap().reports.push(Report { by: PeerIdx(by), at });
    };
    cluster.peers.get_mut(PeerIdx(2)).unwrap().condition = Condition::Pfail;
    assert!(!judge(&cluster).failed, "own opinion is one of two");
    report(&mut cluster, 1, NOW.minus_ms(2001));
    assert!(!judge(&cluster).failed, "the report is too old");
    report(&mut cluster, 1, NOW.minus_ms(2000));
    assert!(judge(&cluster).failed);
    assert_eq!((judge(&cluster).needed, judge(&cluster).size), (2, 3));
    cluster.peers.get_mut(PeerIdx(2)).unwrap().condition = Condition::Ok;
    assert!(!judge(&cluster).failed, "without an opinion of its own, reports do not convince");
}

#[test]
fn fail_is_cleared_immediately_for_nodes_without_slots() {
    let mut cluster = cluster();
    let judge = |cluster: &ClusterState, n, ms| {
        let peer = cluster.peers.get(PeerIdx(n)).unwrap();
        failure::judge_clear_fail(peer, NOW.minus_ms(ms), NOW, NODE_TIMEOUT_MS).back
    };
    assert_eq!(judge(&cluster, 5, 0), Some(Back::Replica));
    assert_eq!(judge(&cluster, 6, 0), Some(Back::Slotless));
    assert_eq!(judge(&cluster, 2, 2000), None);
    assert_eq!(judge(&cluster, 2, 2001), Some(Back::NobodyServed));
    cluster.unassign_all(PeerIdx(2));
    assert_eq!(judge(&cluster, 2, 0), Some(Back::Slotless));
}

#[test]
fn a_claim_wins_unowned_slots_and_beats_older_epochs() {
    let mut cluster = cluster();
    let judge = |cluster: &ClusterState, n, epoch, s| {
        claim::judge(cluster, PeerIdx(n), Epoch(epoch), slot(s), DisabledGuard::Nothing)
    };
    assert_eq!(judge(&cluster, 2, 3, 16383), claim::Judgement::AlreadyOwner);
    assert_eq!(judge(&cluster, 6, 3, 16383), claim::Judgement::Stale, "equal is not newer");
    assert_eq!(judge(&cluster, 6, 4, 16383), claim::Judgement::Won);
    cluster.owners.set_claimed(slot(16383), false);
    assert_eq!(judge(&cluster, 6, 0, 16383), claim::Judgement::Won, "its owner gave it up");
    cluster.unassign(slot(0));
    assert_eq!(judge(&cluster, 6, 0, 0), claim::Judgement::Won);
    cluster.owners.importing.insert(slot(0), PeerIdx(1));
    assert_eq!(judge(&cluster, 6, 9, 0), claim::Judgement::Importing);
}

#[test]
fn clients_are_served_while_slots_are_covered_and_a_majority_is_in_reach() {
    let mut cluster = cluster();
    assert!(serving::judge(&cluster, true).ok);
    cluster.peers.get_mut(PeerIdx(2)).unwrap().condition = Condition::Pfail;
    assert!(serving::judge(&cluster, true).ok, "PFAIL does not uncover slots");
    fail(&mut cluster, 2);
    assert!(!serving::judge(&cluster, true).ok);
    assert!(serving::judge(&cluster, false).ok, "full coverage is not required");
    fail(&mut cluster, 1);
    let alone = serving::judge(&cluster, false);
    assert!(!alone.ok, "one of three is no majority");
    assert_eq!((alone.reachable, alone.needed), (1, 2));
}

#[test]
fn a_majority_does_not_shrink_within_an_election() {
    let mut cluster = cluster();
    cluster.set_master(PeerIdx::ME, PeerIdx(2));
    assert_eq!(candidacy::majority(&cluster), 2, "no election: that of the moment");
    cluster.election.attempt = Some(open_election());
    cluster.unassign_all(PeerIdx(1));
    assert_eq!(cluster.majority(), 1);
    assert_eq!(candidacy::majority(&cluster), 2, "asked when two were needed");
}

#[test]
fn a_duplicate_vote_counts_once() {
    let mut plan = open_election();
    assert_eq!([plan.add_vote(id(1)), plan.add_vote(id(1)), plan.add_vote(id(2))], [1, 1, 2]);
}

#[test]
fn rank_counts_siblings_with_more_data() {
    let mut cluster = cluster();
    cluster.set_master(PeerIdx::ME, PeerIdx(2));
    cluster.set_master(PeerIdx(6), PeerIdx(2));
    for (n, offset) in [(5, 120), (6, 100), (4, 999)] {
        cluster.peers.get_mut(PeerIdx(n)).unwrap().offset = offset;
    }
    let ranks = vec![90, 100, 110, 120].into_iter().map(|own| delay::rank(&cluster, own, false));
    assert_eq!(ranks.collect::<Vec<_>>(), [2, 1, 1, 0]);
    cluster.peers.get_mut(PeerIdx(5)).unwrap().nofailover = true;
    assert_eq!(delay::rank(&cluster, 90, false), 1, "those that will not stand do not count");
}

#[test]
fn a_shard_keeps_its_id_when_its_master_changes() {
    let mut cluster = cluster();
    let shard =
        |cluster: &ClusterState, n| cluster.shard_of(cluster.peers.get(PeerIdx(n)).unwrap());
    assert_eq!((shard(&cluster, 1), shard(&cluster, 4)), (id(1), id(1)));
    // The replica takes over, and the old master follows it.
    cluster.set_as_master(PeerIdx(4));
    cluster.set_master(PeerIdx(1), PeerIdx(4));
    assert_eq!((shard(&cluster, 1), shard(&cluster, 4)), (id(1), id(1)));
    // A replica belongs to the shard of its new master.
    cluster.set_master(PeerIdx(3), PeerIdx(4));
    assert_eq!(shard(&cluster, 3), id(1));
    assert_eq!(cluster.explicit_shard_id(), None);
    cluster.unassign_all(PeerIdx::ME);
    cluster.set_master(PeerIdx::ME, PeerIdx(4));
    assert_eq!(cluster.explicit_shard_id(), Some(id(1)), "its master has another name");
}
