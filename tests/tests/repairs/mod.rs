//! Follows each repair procedure on real servers.
//!
//! A scenario puts real servers into the worst state that the procedure's trigger allows. Then the commands and
//! checks of `tutorial/repairs` are run as they are written there (`operator.rs`). At the end the cluster must be
//! healthy and hold exactly the keys that were written, but for the loss that the procedure announces.

#![expect(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

mod failover;
mod files;
mod members;
mod operator;
mod replication;
mod sentinel;
mod servers;
mod slots;
mod starts;

use slotscope_tests::server::ServerKind;
use slotscope_tutorial::repairs;

/// Three tests for each procedure, one on each real server.
macro_rules! procedures {
    ($($name:ident: $($scenario:path),+;)+) => {
        const TESTED: &[&str] = &[$(stringify!($name)),+];

        $(mod $name {
            use super::*;

            fn on(make: ServerKind) {
                $($scenario(make);)+
                operator::assert_all_was_tried(&stringify!($name).replace('_', "-"));
            }

            #[test]
            fn on_redis_7() {
                on(ServerKind::Redis);
            }

            #[test]
            fn on_redis_8() {
                on(ServerKind::Redis8);
            }

            #[test]
            fn on_valkey_9() {
                on(ServerKind::Valkey);
            }
        })+
    };
}

procedures! {
    start_server: starts::only_the_files_have_the_keys, starts::only_the_replica_has_the_keys,
        starts::an_empty_replica_has_taken_over, starts::a_stopped_replica_has_the_last_copy;
    restart_server: starts::the_sync_is_slow, starts::a_lone_master_cannot_save;
    force_failover: failover::the_master_has_the_better_copy, failover::the_master_is_gone_for_good;
    takeover: failover::two_masters_have_the_better_copies, failover::two_masters_are_gone;
    repair_replication: replication::the_master_came_back_empty, replication::the_link_is_broken,
        replication::a_single_master_has_moved;
    keep_last_copy: replication::the_master_came_back_empty, replication::a_single_master_came_back_empty,
        members::all_have_moved_and_a_master_is_empty;
    meet_nodes: members::all_have_moved_and_a_master_is_empty, members::addresses_were_swapped;
    rejoin_node: members::a_master_lost_its_node_id, members::an_unjoined_server_has_the_only_copy;
    forget_node: members::the_dead_still_own_slots_and_replicas;
    close_slot: slots::moves_were_abandoned;
    cover_slots: slots::the_owner_was_forgotten, slots::slots_were_dropped_or_lost;
    repair_files: files::the_replica_has_a_whole_copy, files::the_only_copy_is_damaged,
        files::a_backup_is_restored;
    sentinel_failover: sentinel::dead_sentinels_block_the_election, sentinel::one_replica_has_the_last_copy;
}

#[test]
fn every_procedure_is_followed_on_real_servers() {
    let tested: Vec<String> = TESTED.iter().map(|name| name.replace('_', "-")).collect();
    assert_eq!(tested, repairs::ids().collect::<Vec<_>>());
}
