//! Persistence in the simulator: which data survives a restart under which directives.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use slotscope_core::{
    sim::{Action, HostIdx, Invariant, Plan, What, World},
    time::Instant,
};

const NODE: HostIdx = HostIdx(0);

const fn secs(seconds: u64) -> Instant {
    Instant::from_millis(seconds * 1000)
}

/// One master that owns all slots, with these directives and no application.
fn world(directives: &[(&str, &str)]) -> World {
    let mut plan = Plan::cluster(7, 1, 0);
    plan.clients.clear();
    plan.config.extend(directives.iter().map(|(name, value)| ((*name).into(), (*value).into())));
    let mut world = World::new(plan).unwrap();
    world.seek(secs(5));
    world
}

fn send(world: &mut World, line: &str) {
    world.act(Action::Command(NODE, line.split(' ').map(str::to_owned).collect()));
}

/// The last reply to an operator's command.
fn last_reply(world: &World) -> String {
    let reply = world.records(0).iter().rev().find_map(|record| match &record.what {
        What::Answer(text) => Some(text.clone()),
        _ => None,
    });
    reply.unwrap()
}

fn is_logged(world: &World, part: &str) -> bool {
    let has = |what: &What| matches!(what, What::Log { line, .. } if line.contains(part));
    world.records(0).iter().any(|record| has(&record.what))
}

fn advance(world: &mut World, ms: u64) {
    world.seek(Instant::from_micros(world.now().as_micros() + ms * 1000));
}

fn kill_and_restart(world: &mut World) {
    world.act(Action::Kill(NODE));
    advance(world, 1000);
    world.act(Action::Restart(NODE));
    advance(world, 10_000);
}

fn dbsize(world: &mut World) -> String {
    send(world, "DBSIZE");
    advance(world, 10);
    last_reply(world)
}

#[test]
fn without_directives_a_restart_finds_nothing() {
    let mut world = world(&[]);
    send(&mut world, "SET a 1");
    advance(&mut world, 5000);
    kill_and_restart(&mut world);
    assert!(dbsize(&mut world).contains('0'));
}

#[test]
fn acknowledged_writes_survive_with_always() {
    let mut world = world(&[("appendonly", "yes"), ("appendfsync", "always")]);
    send(&mut world, "SET a 1");
    send(&mut world, "SET b 2");
    advance(&mut world, 2);
    assert_eq!(last_reply(&world), "OK");
    send(&mut world, "BGREWRITEAOF");
    advance(&mut world, 100);
    assert!(is_logged(&world, "Background AOF rewrite finished successfully"));
    send(&mut world, "SET c 3");
    advance(&mut world, 2);
    kill_and_restart(&mut world);
    assert!(dbsize(&mut world).contains('3'));
}

#[test]
fn an_answer_waits_for_the_disk_with_always() {
    let mut world = world(&[("appendonly", "yes"), ("appendfsync", "always")]);
    send(&mut world, "DBSIZE");
    send(&mut world, "SET a 1");
    // The write is not acknowledged yet, so a crash may lose it.
    assert_ne!(last_reply(&world), "OK");
    kill_and_restart(&mut world);
    assert!(dbsize(&mut world).contains('0'));
}

/// The same fault is provoked on sockets, in `tests/tests/disk_order.rs`.
#[test]
fn without_the_queue_an_answer_leaves_before_its_write() {
    let is_ok_and_lost = |guard: &str| {
        let always = [("appendonly", "yes"), ("appendfsync", "always"), ("slotscope-break", guard)];
        let mut world = world(&always);
        send(&mut world, "DBSIZE");
        world.act(Action::DiskFull(NODE, true));
        send(&mut world, "SET a 1");
        advance(&mut world, 100);
        let is_ok = last_reply(&world) == "OK";
        world.act(Action::Kill(NODE));
        world.act(Action::DiskFull(NODE, false));
        kill_and_restart(&mut world);
        is_ok && dbsize(&mut world).contains('0')
    };
    assert!(!is_ok_and_lost("nothing"));
    assert!(is_ok_and_lost("no-write-first"));
}

/// This fault is also tested on sockets.
#[test]
fn without_the_queue_a_vote_leaves_before_its_sync() {
    let wins_and_is_caught = |guard: &str| {
        let mut plan = Plan::cluster(7, 1, 1);
        plan.config.push(("slotscope-break".into(), guard.into()));
        let (mut world, replica) = (World::new(plan).unwrap(), HostIdx(1));
        world.seek(secs(5));
        world.act(Action::DiskFull(NODE, true));
        world
            .act(Action::Command(replica, ["CLUSTER", "FAILOVER", "FORCE"].map(Into::into).into()));
        world.seek(secs(15));
        assert!(world.snapshot(NODE).is_none(), "a voter that cannot remember ends");
        (
            !world.snapshot(replica).unwrap().myself().is_replica,
            world.has_broken(Invariant::DiskFirst),
        )
    };
    assert_eq!(wins_and_is_caught("nothing"), (false, false));
    assert_eq!(wins_and_is_caught("no-barrier"), (true, true));
}

#[test]
fn a_snapshot_keeps_what_came_before_it() {
    let mut world = world(&[("save", "3600 1")]);
    send(&mut world, "SET a 1");
    send(&mut world, "BGSAVE");
    advance(&mut world, 100);
    send(&mut world, "SET b 2");
    advance(&mut world, 100);
    kill_and_restart(&mut world);
    assert!(dbsize(&mut world).contains('1'));
}

#[test]
fn a_full_disk_stops_writes_until_space_is_freed() {
    let mut world = world(&[("appendonly", "yes")]);
    world.act(Action::DiskFull(NODE, true));
    send(&mut world, "SET a 1");
    advance(&mut world, 100);
    send(&mut world, "SET b 2");
    assert!(last_reply(&world).contains("MISCONF Errors writing to the AOF file: No space left"));
    world.act(Action::DiskFull(NODE, false));
    advance(&mut world, 3000);
    send(&mut world, "SET b 2");
    advance(&mut world, 100);
    assert_eq!(last_reply(&world), "OK");
    kill_and_restart(&mut world);
    assert!(dbsize(&mut world).contains('2'));
    assert!(is_logged(&world, "AOF write error looks solved, Redis can write again."));
}

#[test]
fn a_world_with_disks_is_the_same_run_every_time() {
    let run = || {
        let mut plan = Plan::cluster(11, 3, 1);
        plan.config.push(("appendonly".into(), "yes".into()));
        plan.config.push(("auto-aof-rewrite-min-size".into(), "1kb".into()));
        let mut world = World::new(plan).unwrap();
        world.seek(secs(20));
        world.act(Action::Kill(HostIdx(1)));
        world.seek(secs(21));
        world.act(Action::Restart(HostIdx(1)));
        world.seek(secs(40));
        assert!(world.violations().is_empty(), "{:?}", world.violations());
        world.digest()
    };
    assert_eq!(run(), run());
}
