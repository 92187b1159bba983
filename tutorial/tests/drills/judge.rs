//! Is the judge fair? Lines that stand in for each other, avoidable loss, and gambles.

use slotscope_tutorial::{
    Lang,
    drill::{Debrief, Flaw, Folder, Messages, Price, Step, Variant, Verdict},
};

use crate::{begin, debrief::whole, earlier_expectation, expectation, typed};

const WORDS: Messages = Messages(Lang::En);
const BUMP: &str = "redis-cli -p 7001 CLUSTER BUMPEPOCH";
const TIMEOUT: &str =
    "redis-cli -p 7001 CONFIG SET cluster-node-timeout 5000; redis-cli -p 7001 CONFIG REWRITE";

fn said(price: &Price) -> String {
    WORDS.list(price.say(WORDS).into_iter().map(|(text, _)| text))
}

#[test]
fn a_command_that_is_sent_twice_is_priced_as_one() {
    let once = whole(typed("12", &[BUMP])).prices.remove(0);
    assert!(once.lost < -800 && once.stand_ins.is_empty(), "{once:?}");
    let debrief = whole(typed("12", &[BUMP, "redis-cli -p 7000 CONFIG SET hz 11", BUMP]));
    let [first, unrelated, second] = &debrief.prices[..] else { panic!("{:?}", debrief.prices) };
    assert!(first.lost < -800 && second.lost == first.lost, "{:?}", debrief.prices);
    assert!(said(first).ends_with("together with the line at 00:01:20, which can do the same job"));
    assert_eq!(second.stand_ins, [debrief.session.entries()[0].at]);
    assert_eq!(said(unrelated), "made no difference");
}

#[test]
fn a_line_that_found_its_work_done_stands_in_for_the_one_that_did_it() {
    let debrief = whole(typed("03", &["start 7005", "start 7005", "start 7005"]));
    assert_eq!(debrief.prices.len(), 3, "{:?}", debrief.prices);
    for price in &debrief.prices {
        assert_eq!(price.spared, Some(Flaw::LastReplicaStopped { replica: 7005, master: 7002 }));
    }
}

#[test]
fn different_commands_with_one_effect_are_priced_together() {
    let takeover = |port| format!("redis-cli -p {port} CLUSTER FAILOVER TAKEOVER");
    let debrief = whole(typed("09", &[&takeover(7003), &takeover(7004)]));
    assert_eq!(debrief.prices.len(), 2);
    for price in &debrief.prices {
        assert!(price.errors < -500 && price.stand_ins.len() == 1, "{price:?}");
    }
}

#[test]
fn avoidable_loss_has_its_own_verdict_and_earlier_rows_still_match() {
    let late = Debrief::of(typed("12", &["sleep 4m", TIMEOUT]));
    assert_eq!(late.headline(), "Avoidable data loss");

    let debrief =
        Debrief::of(typed("02", &["redis-cli -p 7002 CLUSTER SETSLOT 15997 STABLE", "app"]));
    assert_eq!(debrief.own.judgement.verdict(), Verdict::Lost);
    assert_eq!(
        debrief.own.judgement.sentences(WORDS)[1],
        "26 keys are orphaned on 7000: it does not own their slot, so no client finds them."
    );
    assert_eq!(expectation(&debrief), "expect lost lost orphaned errors 0 lost 11");
    assert_eq!(earlier_expectation(&debrief).1, "expect holds lost errors 0 lost 11");
}

#[test]
fn each_last_replica_that_is_stopped_is_named_and_priced() {
    let debrief = whole(typed("03", &["stop 7003"]));
    let sentences = debrief.own.judgement.sentences(WORDS).join("\n");
    for (replica, master) in [(7003, 7000), (7005, 7002)] {
        let named = format!("{replica} is not running, and it is the last replica of {master}.");
        assert!(sentences.contains(&named), "{sentences}");
    }
    let caused = Flaw::LastReplicaStopped { replica: 7003, master: 7000 };
    assert_eq!(debrief.prices[0].caused, Some(caused));
}

#[test]
fn a_gamble_is_called_one_with_its_odds_for_each_cause() {
    let debrief = whole(typed("12", &[BUMP, TIMEOUT]));
    assert_eq!(debrief.headline(), "Quiet night, but it was a gamble");
    let odds = debrief.odds().join("\n");
    assert!(odds.contains("of 12 runs") && odds.contains("0 of 6 with another one"), "{odds}");
    assert!(debrief.post_mortem(None).contains(&debrief.odds()[0]));
}

#[test]
fn force_is_a_gamble_only_without_a_look_at_the_old_master() {
    let variant = Variant { twist: Some("dead-disk".into()), ..Variant::default() };
    let session = begin(&Folder::named("08").unwrap(), &variant);
    let force = Step::Line("redis-cli -p 7005 CLUSTER FAILOVER FORCE".into());
    let is_gamble = |steps: &[_]| {
        let mut debrief = Debrief::of(session.with(steps));
        debrief.finish_odds();
        debrief.is_gamble()
    };
    assert!(!is_gamble(&[Step::Line("ls 7002".into()), force.clone()]));
    assert!(is_gamble(&[force]));
}

#[test]
fn no_good_run_is_a_gamble() {
    for folder in Folder::shelf() {
        let twists = begin(&folder, &Variant::default()).drill().script.twists.clone();
        for twist in twists.into_iter().map(Some).chain([None]) {
            let session = begin(&folder, &Variant { twist, ..Variant::default() });
            let mut debrief = Debrief::of(session.with(&session.drill().good));
            debrief.finish_odds();
            assert_eq!(debrief.odds(), [""; 0], "{} {:?}", folder.id, session.drill().variant);
        }
    }
}

#[test]
fn a_command_that_only_reads_is_no_change_even_if_it_is_for_admins() {
    let session = typed(
        "00",
        &[
            "redis-cli -p 7000 latency doctor",
            "redis-cli --cluster call 127.0.0.1:7000 LATENCY LATEST",
            "redis-cli -p 7000 SLOWLOG LEN",
            "redis-cli -p 7000 CLUSTER REPLICAS $(redis-cli -p 7000 CLUSTER MYID)",
            "redis-cli -c -p 7000 SET info 1",
        ],
    );
    let changes: Vec<bool> = session.entries().iter().map(|entry| entry.is_deed).collect();
    assert_eq!(changes, [false, false, false, false, true]);
}
