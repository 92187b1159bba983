//! Operations and events in the journal, in rewinds and in counterfactuals.

use slotscope_core::{
    sim::{Action, Change, HostIdx, TimedOperation, Watch, apps::AppOperation},
    time::Instant,
};

use super::{Operation, OperationError, World, apply, assert_replays, cluster, parse, run};

/// One line each second, from the fourth second on.
fn mixed_run() -> World {
    let mut world = cluster(1);
    for line in ["lock start A", "kill 7003", "reader start R", "restart 7003", "pause A 1s"] {
        run(&mut world, 1000);
        apply(&mut world, line);
    }
    run(&mut world, 2000);
    world
}

#[test]
fn the_journal_shows_only_the_actions() {
    let mut world = mixed_run();
    assert_eq!((world.operations().len(), world.journal().len()), (5, 2));
    world.seek(Instant::from_millis(5500));
    assert_eq!(world.scheduled(), &world.operations()[2..]);
    assert_eq!(world.ahead(), &world.journal()[1..]);
    world.interject(Action::Heal);
    assert_eq!(world.scheduled().len(), 3);
    apply(&mut world, "stop A");
    let actions: Vec<_> = world.journal().iter().map(|entry| entry.action.clone()).collect();
    assert_eq!(actions, [Action::Kill(HostIdx(3)), Action::Heal]);
    run(&mut world, 3000);
    assert_replays(&world);
}

#[test]
fn records_and_events_share_one_sequence() {
    let world = mixed_run();
    let records = world.records(0).iter().map(|record| record.seq);
    let mut all: Vec<u64> = records.chain(world.events(0).iter().map(|it| it.seq)).collect();
    all.sort_unstable();
    assert!(all.into_iter().eq(0..world.next_seq()));
}

#[test]
fn a_rewind_hides_later_events_and_brings_them_back() {
    let original = mixed_run();
    let mut world = original.fork();
    world.seek(Instant::from_millis(3500));
    assert!(world.events(0).is_empty() && world.applications().is_empty());
    world.seek(original.now());
    assert_eq!((world.digest(), world.events(0)), (original.digest(), original.events(0)));
}

#[test]
fn recording_does_not_change_the_run() {
    let world = mixed_run();
    let mut unwatched = World::watched(world.plan().clone(), Watch::Nobody).unwrap();
    unwatched.schedule(world.operations());
    unwatched.seek(world.now());
    assert_eq!(unwatched.digest(), world.digest());
}

#[test]
fn a_counterfactual_keeps_the_other_operations() {
    let mut world = mixed_run();
    let mut expected = world.operations().to_vec();
    world.change(&Change::Without(expected.remove(1).to_action().unwrap()));
    assert_eq!(world.operations(), expected);
    run(&mut world, 5000);
    assert_replays(&world);
}

#[test]
fn an_invalid_operation_is_refused_when_applied_and_skipped_when_scheduled() {
    let mut world = mixed_run();
    let too_long = Operation::App(AppOperation::Pause { app: "A".into(), ms: Some(u64::MAX) });
    let nowhere = Operation::App(AppOperation::Place { app: "A".into(), beside: HostIdx(6) });
    let (digest, seq) = (world.digest(), world.next_seq());
    assert_eq!(world.apply(too_long.clone()).err(), parse(&world, "pause A 999min").err());
    assert_eq!(world.apply(nowhere.clone()), Err(OperationError::UnknownServer("n6".into())));
    assert_eq!((world.digest(), world.operations().len()), (digest, 5));
    world.schedule(&[too_long, nowhere].map(|it| TimedOperation::new(world.now(), it)));
    run(&mut world, 0);
    assert!(world.scheduled().is_empty() && world.events(seq).is_empty());
}
