//! Tests of the judge's fairness: substitute lines, avoidable loss, and gambles.

use slotscope_tutorial::{
    Lang,
    drill::{Debrief, Flaw, Folder, LineEffect, Messages, Step, Variant, Verdict},
};

use crate::{begin, debrief::full_debrief, expectation, legacy_expectation, session_after};

const MESSAGES: Messages = Messages(Lang::En);
const BUMP: &str = "redis-cli -p 7001 CLUSTER BUMPEPOCH";
const TIMEOUT: &str =
    "redis-cli -p 7001 CONFIG SET cluster-node-timeout 5000; redis-cli -p 7001 CONFIG REWRITE";

fn describe(effect: &LineEffect) -> String {
    MESSAGES.join_phrases(effect.describe(MESSAGES).into_iter().map(|(text, _)| text))
}

#[test]
fn a_repeated_command_has_one_shared_effect() {
    let once = full_debrief(session_after("12", &[BUMP])).effects.remove(0);
    assert!(once.lost < -800 && once.substitutes.is_empty(), "{once:?}");
    let debrief =
        full_debrief(session_after("12", &[BUMP, "redis-cli -p 7000 CONFIG SET hz 11", BUMP]));
    let [first, unrelated, second] = &debrief.effects[..] else { panic!("{:?}", debrief.effects) };
    assert!(first.lost < -800 && second.lost == first.lost, "{:?}", debrief.effects);
    assert!(
        describe(first)
            .ends_with("together with the command at 00:01:20, which can do the same job")
    );
    assert_eq!(second.substitutes, [debrief.session.entries()[0].at]);
    assert_eq!(describe(unrelated), "made no difference");
}

#[test]
fn a_repetition_that_changed_nothing_counts_as_a_substitute() {
    let debrief = full_debrief(session_after("03", &["start 7005", "start 7005", "start 7005"]));
    assert_eq!(debrief.effects.len(), 3, "{:?}", debrief.effects);
    for effect in &debrief.effects {
        assert_eq!(
            effect.prevented,
            Some(Flaw::LastReplicaStopped { replica: 7005, master: 7002 })
        );
    }
}

#[test]
fn different_commands_with_one_effect_are_grouped() {
    let takeover = |port| format!("redis-cli -p {port} CLUSTER FAILOVER TAKEOVER");
    let debrief = full_debrief(session_after("09", &[&takeover(7003), &takeover(7004)]));
    assert_eq!(debrief.effects.len(), 2);
    for effect in &debrief.effects {
        assert!(effect.errors < -500 && effect.substitutes.len() == 1, "{effect:?}");
    }
}

#[test]
fn avoidable_loss_has_its_own_verdict_and_earlier_rows_still_match() {
    let late = Debrief::new(session_after("12", &["sleep 4m", TIMEOUT]));
    assert_eq!(late.headline(), "Avoidable data loss");

    let debrief = Debrief::new(session_after(
        "02",
        &["redis-cli -p 7002 CLUSTER SETSLOT 15997 STABLE", "app"],
    ));
    assert_eq!(debrief.outcome.judgement.verdict(), Verdict::Lost);
    assert_eq!(
        debrief.outcome.judgement.sentences(MESSAGES)[1],
        "26 keys are orphaned on 7000: it does not own their slot, so no client finds them."
    );
    assert_eq!(expectation(&debrief), "expect lost lost orphaned errors 0 lost 11");
    assert_eq!(legacy_expectation(&debrief).1, "expect holds lost errors 0 lost 11");
}

#[test]
fn each_stopped_last_replica_is_reported_and_attributed() {
    let debrief = full_debrief(session_after("03", &["stop 7003"]));
    let sentences = debrief.outcome.judgement.sentences(MESSAGES).join("\n");
    for (replica, master) in [(7003, 7000), (7005, 7002)] {
        let named = format!("{replica} is not running, and it is the last replica of {master}.");
        assert!(sentences.contains(&named), "{sentences}");
    }
    let caused = Flaw::LastReplicaStopped { replica: 7003, master: 7000 };
    assert_eq!(debrief.effects[0].caused, Some(caused));
}

#[test]
fn a_gamble_is_reported_with_its_odds_for_each_cause() {
    let debrief = full_debrief(session_after("12", &[BUMP, TIMEOUT]));
    assert_eq!(debrief.headline(), "Resolved (depended on luck)");
    let odds = debrief.gamble_remarks().join("\n");
    assert!(odds.contains("of 12 runs") && odds.contains("0 of 6 with another one"), "{odds}");
    assert!(debrief.post_mortem(None).contains(&debrief.gamble_remarks()[0]));
}

#[test]
fn force_is_a_gamble_only_without_a_look_at_the_old_master() {
    let variant = Variant { twist: Some("dead-disk".into()), ..Variant::default() };
    let session = begin(&Folder::find("08").unwrap(), &variant);
    let force = Step::Line("redis-cli -p 7005 CLUSTER FAILOVER FORCE".into());
    let is_gamble = |steps: &[_]| {
        let mut debrief = Debrief::new(session.replay(steps));
        debrief.finish_gamble_check();
        debrief.is_gamble()
    };
    assert!(!is_gamble(&[Step::Line("ls 7002".into()), force.clone()]));
    assert!(is_gamble(&[force]));
}

#[test]
fn no_good_run_is_a_gamble() {
    for folder in Folder::built_in() {
        let twists = begin(&folder, &Variant::default()).drill().script.twists.clone();
        for twist in twists.into_iter().map(Some).chain([None]) {
            let session = begin(&folder, &Variant { twist, ..Variant::default() });
            let mut debrief = Debrief::new(session.replay(&session.drill().solution));
            debrief.finish_gamble_check();
            assert_eq!(
                debrief.gamble_remarks(),
                [""; 0],
                "{} {:?}",
                folder.id,
                session.drill().variant
            );
        }
    }
}

#[test]
fn a_read_only_admin_command_is_not_a_change() {
    let session = session_after(
        "00",
        &[
            "redis-cli -p 7000 latency doctor",
            "redis-cli --cluster call 127.0.0.1:7000 LATENCY LATEST",
            "redis-cli -p 7000 SLOWLOG LEN",
            "redis-cli -p 7000 CLUSTER REPLICAS $(redis-cli -p 7000 CLUSTER MYID)",
            "redis-cli -c -p 7000 SET info 1",
        ],
    );
    let changes: Vec<bool> = session.entries().iter().map(|entry| entry.is_change).collect();
    assert_eq!(changes, [false, false, false, false, true]);
}
