//! Tests of the two barriers.

use alloc::{format, string::String, vec, vec::Vec};

use super::*;
use crate::{
    id::{ClientId, LinkId},
    io::{Image, Level},
};

const NOW: Instant = Instant::from_millis(1000);

fn queue(appendfsync: Fsync, disabled_guard: DisabledGuard) -> Queue<&'static str> {
    let mut queue = Queue::default();
    queue.follow(&Config { appendfsync, broken: disabled_guard, ..Config::default() });
    queue
}

fn turn(effects: impl IntoIterator<Item = Effect>) -> Outbox {
    let mut out = Outbox::new();
    effects.into_iter().for_each(|effect| out.push(effect));
    out
}

fn persist(text: &str, durability: Durability) -> Effect {
    Effect::Persist { image: Image(text.into()), durability }
}

fn vote() -> Effect {
    Effect::Send { link: LinkId(1), frame: [].into() }
}

fn push() -> Effect {
    Effect::Push { client: ClientId(2), bytes: [].into() }
}

/// Drains the items that are ready at `now`, as short labels.
fn drain(queue: &mut Queue<&'static str>, now: Instant) -> Vec<String> {
    let mut all = Vec::new();
    while queue.next_order(now).is_some() {
        all.push(format!("append {}", queue.appended()));
    }
    all.extend(core::iter::from_fn(|| queue.next(now)).map(|next| match next {
        Leaving::Effect(Effect::Persist { image, durability }) => {
            format!("{} {durability:?}", image.0)
        }
        Leaving::Effect(Effect::Send { .. }) => "vote".into(),
        Leaving::Effect(Effect::Push { .. }) => "push".into(),
        Leaving::Effect(_) => "line".into(),
        Leaving::Replies(replies) => replies.into(),
    }));
    all
}

/// Queues a write with a notification for subscribers, as a driver would.
fn write(queue: &mut Queue<&'static str>, now: Instant, after_persist: bool) -> Option<Wait> {
    let mut out = turn([push(), Effect::Disk(DiskOrder::Append { bytes: vec![1] })]);
    out.touch();
    let wait = queue.judge(now, &mut out, after_persist);
    match wait {
        Some(wait) => queue.take_with(&mut out, wait, "OK"),
        None => queue.take(&mut out),
    }
    wait
}

#[test]
fn a_vote_and_its_log_line_wait_for_the_file() {
    let mut queue = queue(Fsync::No, DisabledGuard::Nothing);
    let line = Effect::Log { level: Level::Notice, line: String::new() };
    queue.take(&mut turn([persist("a", Durability::Synced), vote(), line]));
    assert_eq!(drain(&mut queue, NOW), ["a Synced"]);
    queue.persisted();
    assert_eq!(drain(&mut queue, NOW), ["vote", "line"]);
    assert!(queue.is_empty());
}

#[test]
fn queued_images_merge_into_the_newest_with_the_highest_durability() {
    let mut queue = queue(Fsync::No, DisabledGuard::Nothing);
    queue.take(&mut turn([persist("a", Durability::Written)]));
    assert_eq!(drain(&mut queue, NOW), ["a Written"]);
    queue.take(&mut turn([persist("b", Durability::Synced), vote()]));
    queue.take(&mut turn([persist("c", Durability::Written), push()]));
    queue.persisted();
    assert_eq!(drain(&mut queue, NOW), ["c Synced"]);
    queue.persisted();
    assert_eq!(drain(&mut queue, NOW), ["vote", "push"]);
}

#[test]
fn with_always_clients_wait_for_the_log_and_the_bus_does_not() {
    let mut queue = queue(Fsync::Always, DisabledGuard::Nothing);
    assert_eq!(write(&mut queue, NOW, false), Some(Wait::Log));
    queue.push(vote());
    assert_eq!(drain(&mut queue, NOW), ["append 1", "vote"]);
    write(&mut queue, NOW, false);
    assert_eq!(drain(&mut queue, NOW), ["append 2"]);
    assert_eq!(queue.judge(NOW, &mut Outbox::new(), false), None, "PING shows no data");
    queue.synced(1);
    assert_eq!(drain(&mut queue, NOW), ["OK", "push"]);
}

#[test]
fn a_reply_can_wait_for_both_barriers() {
    let mut queue = queue(Fsync::Always, DisabledGuard::Nothing);
    queue.take(&mut turn([persist("a", Durability::Synced)]));
    assert_eq!(write(&mut queue, NOW, true), Some(Wait::File));
    assert_eq!(drain(&mut queue, NOW), ["append 1", "a Synced"]);
    let mut other = queue.clone();
    queue.synced(1);
    other.persisted();
    assert!(drain(&mut queue, NOW).is_empty() && drain(&mut other, NOW).is_empty());
    queue.persisted();
    assert_eq!(drain(&mut queue, NOW), ["push", "OK"]);
}

#[test]
fn with_everysec_clients_wait_only_for_a_slow_disk_that_still_works() {
    let mut queue = queue(Fsync::EverySecond, DisabledGuard::Nothing);
    assert_eq!(write(&mut queue, NOW, false), None);
    assert_eq!(drain(&mut queue, NOW), ["append 1", "push"]);
    let late = NOW.plus_ms(LAG_MAX_MS + 1);
    assert_eq!(write(&mut queue, late, false), Some(Wait::Log));
    assert_eq!(drain(&mut queue, late), ["append 2"]);
    let mut full = queue.clone();
    full.set_failing(true);
    assert_eq!(drain(&mut full, late), ["OK", "push"]);
    queue.synced(1);
    assert_eq!(drain(&mut queue, late), ["OK", "push"]);
}

#[test]
fn each_barrier_can_be_disabled() {
    let mut unguarded = queue(Fsync::No, DisabledGuard::NoBarrier);
    unguarded.take(&mut turn([persist("a", Durability::Synced), vote()]));
    assert_eq!(drain(&mut unguarded, NOW), ["vote", "a Synced"]);
    let mut unguarded = queue(Fsync::Always, DisabledGuard::NoWriteFirst);
    assert_eq!(write(&mut unguarded, NOW, false), None);
    assert_eq!(drain(&mut unguarded, NOW), ["append 1", "push"]);
}
