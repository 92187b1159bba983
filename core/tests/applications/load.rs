//! Uneven load, fills, and the cost of commands. The keys sale and {sale}:fans belong to 7000.

use slotscope_core::{
    client::Value,
    sim::{
        Event, HostIdx, Operation, Plan, World,
        apps::load::{LoadEvent, LoadOperation, LoadOption, LoadView},
    },
};

use super::{apply, assert_replays, cluster, events, parse, run, start};

/// Applies lines, and lets the application measure a whole second after them.
fn measure(world: &mut World, lines: &[&str]) -> LoadView {
    for line in lines {
        apply(world, line);
    }
    run(world, 2100);
    world.load().unwrap()
}

fn ask(world: &mut World, host: u16, line: &str) -> Value {
    world.ask(HostIdx(host), line.split(' ').map(String::from).collect()).unwrap()
}

fn values(load: &LoadView) -> Vec<&str> {
    load.last_second.hot_values.keys().map(|value| value.as_deref().unwrap_or("nil")).collect()
}

fn with_big_key(mut world: World) -> World {
    measure(&mut world, &["load fill-set {sale}:fans 10000", "load cost 1ms 50us", "load start"]);
    world
}

#[test]
fn a_fill_reaches_masters_and_replicas() {
    let mut world = cluster(1);
    apply(&mut world, "load fill 300 size 1kb");
    run(&mut world, 500);
    let sizes = [0, 1, 2, 3, 4, 5].map(|host| ask(&mut world, host, "DBSIZE").as_int().unwrap());
    assert_eq!(sizes, [101, 92, 107, 101, 92, 107]);
    assert_eq!(ask(&mut world, 0, "STRLEN key:0"), Value::Integer(1024));
    apply(&mut world, "kill 7001");
    apply(&mut world, "load fill 300");
    let partly = Event::Load(LoadEvent::Filled { written: 208, failed: 92 });
    assert_eq!(events(&world).last(), Some(&partly));
}

#[test]
fn repeated_fills_end_at_the_limit_of_the_run() {
    let mut world = start(Plan::cluster(1, 3, 0));
    let refused = [(); 5].map(|()| {
        apply(&mut world, "load fill 15 size 1mb");
        events(&world).last() == Some(&Event::Load(LoadEvent::FillRefused))
    });
    assert_eq!(refused, [false, false, false, false, true]);
}

#[test]
fn the_busiest_share_follows_the_options() {
    let mut world = cluster(2);
    run(&mut world, 12_000);
    for (line, expected) in [
        ("load start rate 500", 33..=37),
        ("load set share 60", 71..=76),
        ("load set from both", 35..=39),
        ("load set from replicas", 71..=76),
        ("load set from masters cache 10s", 12..=17),
        ("load set cache off copies 8", 33..=46),
        ("load set share 0 name {shop}:%d", 100..=100),
    ] {
        let load = measure(&mut world, &[line]);
        let share = load.last_second.busiest_share();
        assert!(expected.contains(&share), "{line}: {share}");
        assert!(load.last_second.reads.abs_diff(500) <= 20, "{line}");
        assert_eq!(load.errors, 0, "{line}");
    }
    assert_replays(&world);
}

#[test]
fn copies_begin_with_the_existing_value_and_change_separately() {
    let mut world = cluster(3);
    measure(&mut world, &["command 7000 SET sale 70", "load start share 60"]);
    assert_eq!(values(&measure(&mut world, &["load set copies 8"])), ["70"]);
    let owner = world.hot_copies()[0].server.unwrap();
    ask(&mut world, owner.0, "SET sale:0 80");
    assert_eq!(values(&measure(&mut world, &[])), ["70", "80"]);
    assert_eq!(values(&measure(&mut world, &["load write 90"])), ["90"]);
}

#[test]
fn a_cached_value_is_stale_until_it_expires() {
    let mut world = cluster(4);
    measure(&mut world, &["load start share 60 cache 4500ms"]);
    assert_eq!(values(&measure(&mut world, &["command 7000 SET sale 80"])), ["100"]);
    assert_eq!(values(&measure(&mut world, &[])), ["80"]);
}

#[test]
fn slow_work_delays_the_other_keys_of_that_server_only() {
    for (like, line, is_slow) in [
        ("redis-7.0", "command 7000 DEL {sale}:fans", true),
        ("redis-7.0", "command 7000 UNLINK {sale}:fans", false),
        ("redis-7.0", "command 7001 DEL {sale}:fans", false),
        ("valkey-9", "command 7000 DEL {sale}:fans", false),
        ("valkey-9", "load set big {sale}:fans", true),
    ] {
        let mut plan = Plan::cluster(5, 3, 0);
        plan.config.push(("slotscope-like".into(), like.into()));
        let mut world = with_big_key(start(plan));
        let load = measure(&mut world, &[line]);
        let slow = [0, 1, 2].map(|host| load.recent_wait_ms(HostIdx(host)) > 400);
        assert_eq!(slow, [is_slow, false, false], "{like}: {line}");
        assert_eq!(ask(&mut world, 0, "SLOWLOG GET").to_text().contains("fans"), is_slow);
        assert_eq!(load.errors, 0);
    }
}

#[test]
fn an_overloaded_server_recovers_when_the_load_falls() {
    let mut world = cluster(6);
    measure(&mut world, &["load cost 10ms 0us", "load start share 90"]);
    run(&mut world, 6000);
    assert!(measure(&mut world, &["load set share 0"]).errors > 0);
    run(&mut world, 15_000);
    let counts = world.load().unwrap().last_second;
    assert!(counts.errors == 0 && counts.reads > 180 && counts.mean_wait_ms() < 150, "{counts:?}");
}

#[test]
fn a_busy_server_works_again_after_a_freeze_or_a_crash() {
    for (fault, repair) in [("freeze 7000", "thaw 7000"), ("kill 7000", "restart 7000")] {
        let mut world = with_big_key(cluster(7));
        apply(&mut world, "command 7000 DEL {sale}:fans");
        run(&mut world, 100);
        measure(&mut world, &[fault]);
        measure(&mut world, &[repair]);
        let counts = measure(&mut world, &[]).last_second;
        assert!(counts.errors == 0 && counts.share(HostIdx(0)) > 25, "{fault}");
        assert_replays(&world);
    }
}

#[test]
fn absurd_values_are_refused_with_the_limit() {
    let mut world = cluster(8);
    for (line, expected) in [
        ("load start rate 1000000", "rate must be from 1 to 2000"),
        ("load set copies 0", "copies must be from 1 to 16"),
        ("load fill 20000 size 1mb", "keys * size must be from 1 to 16mb"),
        ("load fill-set fans 9999999", "members must be from 1 to 50000"),
        ("load cost 1s 0us", "command cost must be from 0us to 100ms"),
        ("load fill 10 name same", "usage: name"),
        ("load set rate 1 rate 2", "usage: load start|set"),
    ] {
        let error = parse(&world, line).unwrap_err().to_string();
        assert!(error.starts_with(expected), "{line}: {error}");
    }
    let from_link = LoadOperation::Start(vec![LoadOption::Keys(0)]);
    assert!(world.apply(Operation::Load(from_link)).is_err());
}

#[test]
fn filling_the_keys_of_a_writer_violates_no_invariant() {
    let mut world = cluster(1);
    for line in ["app every 20ms keys 100 timeout 1000ms", "load fill 100"] {
        apply(&mut world, line);
        run(&mut world, 3000);
    }
    assert!(world.losses().by_hand > 0);
    assert!(world.violations().is_empty(), "{:?}", world.violations());
}
