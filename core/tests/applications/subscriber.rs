//! Subscribers, and the messages that they miss.

use slotscope_core::sim::{HostIdx, OperationError, World, apps::subscriber::SubscriberView};

use super::{apply, assert_replays, cluster, parse, run};

/// S subscribes on the channel's master 7002, and T on 7000.
fn publishing() -> World {
    let mut world = cluster(1);
    apply(&mut world, "subscriber start S");
    apply(&mut world, "subscriber start T server 7000");
    run(&mut world, 500);
    apply(&mut world, "subscriber publisher P server 7001 every 100ms");
    run(&mut world, 2000);
    world
}

fn finish(mut world: World) -> [SubscriberView; 2] {
    run(&mut world, 20_050);
    assert_replays(&world);
    world.pub_sub().subscribers.try_into().unwrap()
}

#[test]
fn a_subscriber_misses_exactly_what_was_published_while_it_was_away() {
    for fault in ["kill 7002", "freeze 7002"] {
        let mut world = publishing();
        apply(&mut world, fault);
        let [away, connected] = finish(world);
        assert_eq!((away.server, connected.missed), (Some(HostIdx(5)), 0), "{fault}");
        assert!(away.missed > 0, "{fault}");
        assert_eq!(away.received + away.missed, connected.received, "{fault}");
    }
}

#[test]
fn a_short_pause_only_delays_messages() {
    let mut world = publishing();
    apply(&mut world, "pause S 1s");
    let [paused, other] = finish(world);
    assert_eq!((paused.missed, paused.received), (0, other.received));
}

#[test]
fn publish_goes_to_all_servers_and_spublish_to_one_shard() {
    let mut world = cluster(1);
    for line in
        ["start S sharded yes", "publisher P", "publish P", "publisher Q sharded yes", "publish Q"]
    {
        apply(&mut world, &format!("subscriber {line}"));
        run(&mut world, 500);
    }
    let view = world.pub_sub();
    assert_eq!((view.plain.messages, view.sharded.messages), (5, 1));
    assert_eq!((view.subscribers[0].received, view.subscribers[0].missed), (1, 0));
}

#[test]
fn a_sharded_subscriber_follows_its_slot() {
    let mut world = cluster(1);
    for line in ["subscriber start S sharded yes", "move 12182 7000"] {
        apply(&mut world, line);
        run(&mut world, 4000);
    }
    assert_eq!(world.pub_sub().subscribers[0].server, Some(HostIdx(0)));
}

#[test]
fn absurd_rates_are_refused() {
    for line in ["subscriber publisher P every 1ms", "subscriber start S retry 1ms"] {
        assert!(matches!(parse(&cluster(1), line), Err(OperationError::Limit { .. })), "{line}");
    }
}
