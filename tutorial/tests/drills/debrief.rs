//! Tests of the debrief, of links to runs, and of pasted outages.

use std::rc::Rc;

use slotscope_core::sim::World;
use slotscope_tutorial::{
    Lang,
    drill::{
        Debrief, DecodedRecording, Drill, DrillSession, Flaw, Folder, Recording, Step, Variant,
        Verdict, pasted_outage,
    },
};

use crate::{begin, session_after};

pub(crate) fn full_debrief(session: DrillSession) -> Debrief {
    let mut debrief = Debrief::new(session);
    debrief.finish();
    debrief
}

const FORCED: [&str; 3] = ["app", "redis-cli -p 7005 CLUSTER FAILOVER FORCE", "start 7002"];

#[test]
fn the_effect_of_a_line_is_the_difference_to_a_run_without_it() {
    let mut debrief = Debrief::new(session_after("08", &FORCED));
    assert_eq!((debrief.effects_left(), debrief.turning_point()), (2, None));
    debrief.advance();
    debrief.advance();
    let [force, start] = debrief.effects.as_slice() else { panic!("{:?}", debrief.effects) };
    let lost = debrief.outcome.findings.impact.lost;
    assert!(lost > 10 && force.lost == lost.cast_signed() && force.errors < 0, "{force:?}");
    assert!(!start.is_harmful() && start.prevented.is_some(), "{start:?}");
    assert_eq!((debrief.turning_point().unwrap().entry, debrief.retry_index()), (Some(1), 1));
    // The lost writes were acknowledged long before the alert.
    assert!(
        debrief
            .outcome
            .timeline
            .lost
            .iter()
            .all(|at| *at < debrief.session.drill().script.alert_at)
    );
    let text = debrief.post_mortem(Some("http://x"));
    assert!(
        text.contains(&format!("FORCE`: {} fewer errors, {lost} writes lost", -force.errors)),
        "{text}"
    );
}

#[test]
fn a_line_is_not_blamed_for_what_a_dead_disk_took() {
    let variant = Variant { twist: Some("dead-disk".into()), ..Variant::default() };
    let session = begin(&Folder::find("08").unwrap(), &variant);
    let debrief = full_debrief(session.replay(&session.drill().solution));
    assert!(
        debrief.outcome.findings.impact.lost > 10 && !debrief.effects[0].is_harmful(),
        "{:?}",
        debrief.effects
    );
    assert_eq!(debrief.turning_point().unwrap().entry, None);
}

#[test]
fn wiping_the_last_copy_is_harmful_and_recovering_it_is_not() {
    let effect = |line| full_debrief(session_after("11", &[line])).effects.remove(0);
    assert!(effect("redis-cli -p 7006 CONFIG SET masterauth ''").wiped > 100);
    let rescue = effect("redis-cli -p 7006 CLUSTER FAILOVER FORCE");
    assert!(rescue.lost < -100 && !rescue.is_harmful(), "{rescue:?}");
}

#[test]
fn a_slow_repair_is_not_reported_as_harmful() {
    let debrief = full_debrief(session_after("08", &["sleep 2m", "start 7002"]));
    assert!(matches!(debrief.outcome.judgement.flaws[..], [Flaw::TooManyErrors(_)]));
    assert!(debrief.remarks()[0].starts_with("None of your commands did harm"));
    assert!(debrief.idle_outcome.unwrap().findings.failing.is_some());
}

#[test]
fn the_scene_and_the_link_reproduce_the_run() {
    let debrief = full_debrief(session_after("08", &FORCED));
    let scene = debrief.scene();
    let end = slotscope_core::time::Instant::from_millis(
        1000 * debrief.outcome.timeline.seconds.len() as u64,
    );
    let world = World::replay_operations(scene.plan, &scene.journal, end).unwrap();
    let failed: u64 =
        debrief.outcome.timeline.seconds.iter().map(|second| u64::from(second.failed)).sum();
    assert_eq!(world.ledger(0).unwrap().errors, failed);

    let DecodedRecording::Complete(recording) =
        Recording::decode(&debrief.session.recording(true).encode())
    else {
        panic!()
    };
    let drill = Drill::from_recording(&recording, Lang::Zh).unwrap();
    let again = Debrief::new(DrillSession::start(Rc::new(drill)).unwrap().replay(&recording.steps));
    assert_eq!(again.outcome.timeline, debrief.outcome.timeline);
}

fn outage(died: &[u16], is_for_good: bool) -> DrillSession {
    let session = session_after("05", &["redis-cli -p 7000 CLUSTER NODES"]);
    let outage = pasted_outage::Outage {
        nodes: session.entries()[0].output.clone(),
        died: died.into(),
        is_permanent: is_for_good,
    };
    let session =
        DrillSession::start(Rc::new(pasted_outage::drill(&outage, Lang::En).unwrap())).unwrap();
    let DecodedRecording::Complete(recording) =
        Recording::decode(&session.recording(false).encode())
    else {
        panic!()
    };
    assert_eq!(
        Drill::from_recording(&recording, Lang::En).unwrap().solution,
        session.drill().solution
    );
    session
}

#[test]
fn a_pasted_outage_needs_a_repair_and_has_a_solution() {
    for (died, is_for_good, line) in [
        (&[7002][..], false, "start 7002"),
        (&[7000, 7001], true, "TAKEOVER"),
        (&[7002, 7005], true, "--cluster fix"),
    ] {
        let debrief = Debrief::new(outage(died, is_for_good));
        assert_eq!(debrief.solution_outcome.judgement.flaws, [], "{died:?}");
        assert_ne!(debrief.outcome.judgement.verdict(), Verdict::Quiet, "{died:?}");
        let good = &debrief.session.drill().solution;
        assert!(
            good.iter().any(|step| matches!(step, Step::Line(it) if it.contains(line))),
            "{good:?}"
        );
    }
    assert!(
        pasted_outage::servers("Call me Ishmael.", Lang::En)
            .unwrap_err()
            .to_string()
            .starts_with("No node was found")
    );
}

#[test]
fn pasted_addresses_work_in_commands_and_define_the_machines() {
    let mut nodes =
        session_after("05", &["redis-cli -p 7000 CLUSTER NODES"]).entries()[0].output.clone();
    for n in 0..6 {
        let address = format!("10.0.0.{}:{}", n % 3, 6379 + n / 3);
        nodes = nodes.replace(&format!("127.0.0.1:700{n}@1700{n}"), &format!("{address}@16379"));
    }
    let died = vec![pasted_outage::servers(&nodes, Lang::En).unwrap().0[0].port];
    let drill =
        pasted_outage::drill(&pasted_outage::Outage { nodes, died, is_permanent: false }, Lang::En)
            .unwrap();
    assert!(drill.script.machines.iter().all(|machine| machine.ports.len() == 2));
    let lines = [
        "redis-cli -h 10.0.0.0 PING",
        "redis-cli -h 10.0.0.0 -p 6380 PING",
        "redis-cli --cluster check 10.0.0.1:6379",
    ];
    let session = DrillSession::start(Rc::new(drill))
        .unwrap()
        .replay(&lines.map(|line| Step::Line(line.into())));
    for (entry, output) in
        session.entries().iter().zip(["Connection refused", "PONG", "All 16384 slots covered"])
    {
        assert!(entry.output.contains(output), "{entry:?}");
    }
}

#[test]
fn a_server_is_found_by_any_name_that_the_paste_gives_it() {
    let mut nodes =
        session_after("05", &["redis-cli -p 7000 CLUSTER NODES"]).entries()[0].output.clone();
    let id = nodes.lines().find(|line| line.contains(":7002@")).unwrap()[..40].to_owned();
    for n in 0..6 {
        let address = format!("10.42.{n}.11:6379@16379,redis-{n}.cache.svc.cluster.local");
        nodes = nodes.replace(&format!("127.0.0.1:700{n}@1700{n}"), &address);
    }
    let named = |word: &str| pasted_outage::find_servers(&nodes, word, Lang::En).unwrap();
    for word in [
        "10.42.2.11",
        "10.42.2.11:6379",
        "10.42.2.11:6379@16379",
        "redis-2",
        "redis-2.cache",
        "Redis-2.cache.svc.cluster.local.",
        "redis-2.cache.svc.cluster.local:6379",
        "7002",
        &id,
        &id[..8],
    ] {
        assert_eq!(named(word), [7002], "{word}");
    }
    for word in ["10.42.2.1", "10.42", "redis", "10.42.2.11:6380", ""] {
        assert_eq!(named(word), [0; 0], "{word}");
    }

    let outage = pasted_outage::Outage { nodes, died: vec![7002], is_permanent: false };
    let lines = ["redis-cli -h 10.42.1.11 PING", "start redis-2.cache.svc.cluster.local"];
    let session =
        DrillSession::start(Rc::new(pasted_outage::drill(&outage, Lang::En).unwrap())).unwrap();
    let session = session.replay(&lines.map(|line| Step::Line(line.into())));
    let output: Vec<&str> = session.entries().iter().map(|entry| entry.output.as_str()).collect();
    assert_eq!(output, ["PONG", "7002 has started."]);
    assert!(session.drill().story.procedures.iter().any(|it| it.id == "start-server"));
}
