//! A run alone, beside another one, judged, and in a link.

use slotscope_core::sim::{Invariant, InvariantState};

use super::*;
use crate::{
    model::{Msg, Page, ShareScope},
    source::{
        link::{self, DecodedLink},
        sim::lab_plan,
    },
};

fn at(ms: u64) -> Instant {
    Instant::from_millis(ms)
}

/// The Lab at 30 s. 7002 was killed at 6 s, and another branch has no actions.
fn lab() -> Page {
    let mut page = Page::new(Settings::default(), 42).unwrap();
    page.update(Msg::UrlChanged("#/lab".into()));
    page.pause_at(at(30_000));
    page.pause_at(at(6000));
    page.act(Action::Kill(HostIdx(2)));
    page.pause_at(at(30_000));
    page
}

/// Every run numbers its writes from one, so a question about a write must not outlive its run.
#[test]
fn a_new_run_has_no_open_question() {
    let mut page = lab();
    page.run.question = Some(WhyQuestion::LostWrite(0, 7));
    page.act(Action::Heal);
    assert_eq!(page.run.retried_loss, Some(WhyQuestion::LostWrite(0, 7)));
    page.start_run(lab_plan(1));
    assert_eq!((page.run.question, page.run.retried_loss), (None, None));
    assert_eq!(page.run.branches.others.len(), 2);
}

#[test]
fn two_branches_are_judged_separately() {
    let mut page = lab();
    page.update(Msg::CompareBranch(Some(page.run.branches.others[0].origin.id)));
    let calm = page.run.other().unwrap().judge(&[]);
    assert_eq!((calm.errors, calm.outage_ms, calm.last_election), (0, 0, None));
    let hit = page.run.judge(&[Invariant::Served]);
    assert!(hit.errors > 0 && hit.outage_ms > 0, "{hit:?}");
    assert_eq!(hit.last_election.and_then(|mark| mark.host), Some(HostIdx(5)));
    assert_eq!(hit.invariants, [(Invariant::Served, InvariantState::Yes)]);
    // Events after the moment on the screen do not count in either run.
    page.pause_at(at(5000));
    assert_eq!(page.run.other().unwrap().now(), at(5000));
    assert_eq!(page.run.judge(&[]), calm);
}

/// The compared run has no settings of its own that could become stale.
#[test]
fn resizing_applies_to_both_runs() {
    let mut page = lab();
    page.update(Msg::CompareBranch(Some(page.run.branches.others[0].origin.id)));
    let wide = page.run.scene.frame.size;
    page.update(Msg::Resized { narrow: true });
    assert_ne!(page.run.scene.frame.size, wide);
    assert_eq!(page.run.other().unwrap().scene.frame.size, page.run.scene.frame.size);
}

#[test]
fn a_run_out_of_a_link_is_judged_the_same() {
    let mut run = lab().run;
    let DecodedLink::Complete(link) = link::decode(&run.encode_link(ShareScope::All)) else {
        panic!("not whole")
    };
    let again = Run::from_link(link).unwrap();
    assert_eq!(again.judge(&Invariant::ALL), run.judge(&Invariant::ALL));
    assert_eq!(again.branches.others.len(), 1);
}
