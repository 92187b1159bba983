//! Anti-affinity: `--cluster create` swaps replicas between masters so that as few nodes of a shard
//! as possible share a host.
//!
//! As in `redis-cli`, a host is an IP address, and nothing is printed if the first assignment is
//! good. Only replicas move, so most masters may still be on one host.

use alloc::vec::Vec;
use core::{mem, net::IpAddr};

use super::conversation::Conversation;

/// The penalty for a replica on its master's host. It outweighs any number of replicas that share another one.
const WITH_MASTER: usize = 10_000;

/// Improves the assignment and reports on it. Nodes are indices of `hosts`; `replicas[n]` are those of node `n`.
pub(super) fn optimize(io: &mut Conversation<'_>, hosts: &[IpAddr], replicas: &mut [Vec<usize>]) {
    if total_penalty(hosts, replicas) == 0 {
        return;
    }
    io.println(">>> Trying to optimize slaves allocation for anti-affinity");
    // Each swap lowers the penalty, so this ends.
    while (0..replicas.len()).filter(|master| improve(hosts, replicas, *master)).count() > 0 {}
    io.println(match total_penalty(hosts, replicas) {
        0 => "[OK] Perfect anti-affinity obtained!",
        1..WITH_MASTER => "[WARNING] Some slaves of the same master are in the same host",
        _ => "[WARNING] Some slaves are in the same host as their master",
    });
}

fn total_penalty(hosts: &[IpAddr], replicas: &[Vec<usize>]) -> usize {
    replicas.iter().enumerate().map(|(master, own)| penalty(hosts, master, own)).sum()
}

fn penalty(hosts: &[IpAddr], master: usize, replicas: &[usize]) -> usize {
    let replica_penalty = |replica: &usize| {
        let host = hosts[*replica];
        if host == hosts[master] {
            return WITH_MASTER;
        }
        usize::from(replicas.iter().any(|other| other != replica && hosts[*other] == host))
    };
    replicas.iter().map(replica_penalty).sum()
}

/// Swaps a replica of `master` for one of another master, if there is a swap that lowers the penalty.
fn improve(hosts: &[IpAddr], replicas: &mut [Vec<usize>], master: usize) -> bool {
    if penalty(hosts, master, &replicas[master]) == 0 {
        return false;
    }
    for other in 0..replicas.len() {
        let Ok([own, other_replicas]) = replicas.get_disjoint_mut([master, other]) else {
            continue;
        };
        let pair_penalty = |own: &[usize], other_replicas: &[usize]| {
            penalty(hosts, master, own) + penalty(hosts, other, other_replicas)
        };
        let before = pair_penalty(own, other_replicas);
        for give in 0..own.len() {
            for take in 0..other_replicas.len() {
                mem::swap(&mut own[give], &mut other_replicas[take]);
                if pair_penalty(own, other_replicas) < before {
                    return true;
                }
                mem::swap(&mut own[give], &mut other_replicas[take]);
            }
        }
    }
    false
}
