//! Do the nodes of a shard share a host? `--cluster create` swaps replicas between masters until as few as
//! possible do.
//!
//! As in `redis-cli`, a host is an IP address, and nothing is printed if the first assignment is good. Only
//! replicas are looked at: most masters may still be on one host.

use alloc::vec::Vec;
use core::{mem, net::IpAddr};

use super::conversation::Conversation;

/// The penalty for a replica on its master's host. It outweighs any number of replicas that share another one.
const WITH_MASTER: usize = 10_000;

/// Improves the assignment and reports on it. Nodes are indices of `hosts`; `replicas[n]` are those of node `n`.
pub(super) fn optimize(talk: &mut Conversation<'_>, hosts: &[IpAddr], replicas: &mut [Vec<usize>]) {
    if total_penalty(hosts, replicas) == 0 {
        return;
    }
    talk.say(">>> Trying to optimize slaves allocation for anti-affinity");
    // Each swap lowers the penalty, so this ends.
    while (0..replicas.len()).filter(|master| improve(hosts, replicas, *master)).count() > 0 {}
    talk.say(match total_penalty(hosts, replicas) {
        0 => "[OK] Perfect anti-affinity obtained!",
        1..WITH_MASTER => "[WARNING] Some slaves of the same master are in the same host",
        _ => "[WARNING] Some slaves are in the same host as their master",
    });
}

fn total_penalty(hosts: &[IpAddr], replicas: &[Vec<usize>]) -> usize {
    replicas.iter().enumerate().map(|(master, own)| penalty(hosts, master, own)).sum()
}

fn penalty(hosts: &[IpAddr], master: usize, replicas: &[usize]) -> usize {
    let of_replica = |replica: &usize| {
        let host = hosts[*replica];
        if host == hosts[master] {
            return WITH_MASTER;
        }
        usize::from(replicas.iter().any(|other| other != replica && hosts[*other] == host))
    };
    replicas.iter().map(of_replica).sum()
}

/// Swaps a replica of `master` for one of another master, if there is a swap that lowers the penalty.
fn improve(hosts: &[IpAddr], replicas: &mut [Vec<usize>], master: usize) -> bool {
    if penalty(hosts, master, &replicas[master]) == 0 {
        return false;
    }
    for other in 0..replicas.len() {
        let Ok([own, theirs]) = replicas.get_disjoint_mut([master, other]) else { continue };
        let both = |own: &[usize], theirs: &[usize]| {
            penalty(hosts, master, own) + penalty(hosts, other, theirs)
        };
        let before = both(own, theirs);
        for give in 0..own.len() {
            for take in 0..theirs.len() {
                mem::swap(&mut own[give], &mut theirs[take]);
                if both(own, theirs) < before {
                    return true;
                }
                mem::swap(&mut own[give], &mut theirs[take]);
            }
        }
    }
    false
}
