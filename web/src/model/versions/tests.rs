//! Choosing and comparing versions in the Lab.

use std::path::Path;

use slotscope_core::{
    config::Version::{Redis7, Redis8, Slotscope, Valkey9},
    sim::{Action, HostIdx},
    time::Instant,
};
use slotscope_tutorial::load_situations;

use super::*;
use crate::{
    model::{ClockMsg, FormKind, FormMsg, Msg, QuickAction, Run, Settings},
    source::sim::{Sim, lab_plan},
};

fn lab(servers: Option<Version>) -> Page {
    let mut page =
        Page::new(Settings { reader_version: servers, ..Settings::default() }, 42).unwrap();
    page.update(Msg::UrlChanged("#/lab".into()));
    page
}

fn send(page: &mut Page, msg: VersionMsg) -> Vec<Cmd> {
    page.update(Msg::Version(msg))
}

fn sides(page: &Page) -> (Version, Option<Version>) {
    (page.run.version(), page.run.twin().map(Run::version))
}

fn wait(page: &mut Page, ms: u64) {
    page.pause_at(page.now().plus_ms(ms));
}

/// Each side must equal a fresh replay of the left side's actions under its own version.
fn assert_in_step(page: &Page) {
    let journal = page.run.sim.world().operations();
    for run in [&page.run, page.run.twin().unwrap()] {
        let alone =
            Sim::replay(with_version(lab_plan(42), run.version()), journal, page.now()).unwrap();
        assert_eq!(run.picture.digest, alone.world().digest(), "{:?}", run.version());
    }
}

/// Another page, which has opened the link of this one.
fn reopen_from_link(page: &mut Page, servers: Option<Version>) -> Page {
    let Some(Cmd::CopyLink(link)) = page.update(Msg::Share).pop() else { panic!("no link") };
    let mut other = lab(servers);
    other.update(Msg::UrlChanged(link));
    assert_eq!((other.run.picture.digest, &other.notice), (page.run.picture.digest, &None));
    other
}

#[test]
fn a_new_cluster_is_like_the_servers_of_its_reader() {
    assert_eq!(lab(Some(Redis8)).run.version(), Redis8);
    let mut page = lab(None);
    let cmds = send(&mut page, VersionMsg::SetReaderVersion(Some(Valkey9)));
    assert_eq!(cmds, [Cmd::Store("servers".into(), "valkey-9".into())]);
    // The current run keeps its version, even after a restart.
    page.update(Msg::Restart);
    assert_eq!(page.run.version(), Redis7);
    page.update(Msg::Form(FormMsg::Open(FormKind::Size)));
    page.update(Msg::Form(FormMsg::Submit));
    assert_eq!(page.run.version(), Valkey9);
}

#[test]
fn an_unknown_stored_version_is_ignored() {
    let read = ["redis-8", "", "slotscope", "valkey-12"].map(parse_reader_version);
    assert_eq!(read, [Some(Redis8), None, None, None]);
}

#[test]
fn a_link_overrides_the_version_of_the_reader() {
    let mut page = lab(None);
    send(&mut page, VersionMsg::Simulate(Redis8));
    assert_eq!(sides(&reopen_from_link(&mut page, Some(Valkey9))), (Redis8, None));
    // Older links name none.
    page.replace_run(Sim::replay(lab_plan(42), &[], Instant::from_millis(3000)).unwrap());
    assert_eq!(sides(&reopen_from_link(&mut page, Some(Valkey9))), (Slotscope, None));
    send(&mut page, VersionMsg::CompareWith(Redis8));
    assert_eq!(sides(&reopen_from_link(&mut page, None)), (Slotscope, Some(Redis8)));
}

#[test]
fn past_and_new_actions_apply_to_both_sides() {
    let mut page = lab(None);
    page.act(Action::Kill(HostIdx(5)));
    wait(&mut page, 1000);
    send(&mut page, VersionMsg::CompareWith(Valkey9));
    page.act(Action::Command(HostIdx(0), ["CLUSTER", "FORGET", "@n5"].map(Into::into).to_vec()));
    assert_eq!(page.run.stale_twin(), None, "a further deed needs no replay");
    wait(&mut page, 4000);
    assert_in_step(&page);
    let known = |run: &Run| run.picture.view(HostIdx(1)).unwrap().peers.len();
    assert_eq!((known(&page.run), known(page.run.twin().unwrap())), (6, 5));
    // Switching the twin's version replays the same actions.
    send(&mut page, VersionMsg::CompareWith(Redis8));
    assert_eq!(sides(&page), (Redis7, Some(Redis8)));
    assert_in_step(&page);
    assert_in_step(&reopen_from_link(&mut page, None));
}

#[test]
fn the_twin_follows_into_other_branches() {
    let mut page = lab(None);
    send(&mut page, VersionMsg::CompareWith(Valkey9));
    page.update(Msg::NodeClicked(HostIdx(2)));
    assert_eq!(page.run.twin().unwrap().selected, Some(HostIdx(2)));
    page.update(Msg::QuickAction(QuickAction::Kill));
    wait(&mut page, 2000);
    let is_up = |page: &Page| page.run.twin().unwrap().picture.is_up(HostIdx(2));
    for (msg, up) in [
        (Msg::QuickAction(QuickAction::Undo), true),
        (Msg::QuickAction(QuickAction::Redo), false),
        (Msg::SelectBranch(1), true),
        (Msg::Restart, true),
    ] {
        page.update(msg);
        wait(&mut page, 500);
        assert_eq!((is_up(&page), sides(&page)), (up, (Redis7, Some(Valkey9))));
        assert_in_step(&page);
    }
    let branch_count = page.run.branches.others.len();
    page.update(Msg::CompareBranch(None));
    assert_eq!((sides(&page), page.run.branches.others.len()), ((Redis7, None), branch_count));
}

#[test]
fn a_version_is_never_compared_with_itself() {
    let mut page = lab(None);
    for (msg, expected) in [
        (VersionMsg::CompareWith(Redis7), (Redis7, None)),
        (VersionMsg::CompareWith(Valkey9), (Redis7, Some(Valkey9))),
        (VersionMsg::Simulate(Valkey9), (Valkey9, Some(Redis7))),
        (VersionMsg::CompareWith(Valkey9), (Redis7, Some(Valkey9))),
        (VersionMsg::Simulate(Redis8), (Redis8, Some(Valkey9))),
    ] {
        send(&mut page, msg);
        assert_eq!(sides(&page), expected, "{msg:?}");
    }
}

#[test]
fn situations_about_versions_open_side_by_side_and_stop_at_their_end() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tutorial/situations");
    let all = load_situations(&folder).unwrap().into_iter();
    let mut all = all.map(|mut written| written.translations.remove(0).1);
    let situation = all.find(|situation| situation.compared_version.is_some()).unwrap();
    let mut page = lab(Some(Redis8));
    page.update(Msg::UrlChanged(format!("#/situations/{}", situation.id)));
    page.update(Msg::SituationsLoaded(vec![situation.clone()]));
    page.update(Msg::UrlChanged("#/lab".into()));
    let other = situation.compared_version.as_deref().and_then(Version::named);
    assert_eq!(
        (sides(&page), page.playback.playing),
        ((plan_version(&situation.plan), other), false)
    );
    assert_eq!(page.run.twin().unwrap().sim.world().operations(), situation.journal);
    page.update(Msg::Clock(ClockMsg::TogglePlay));
    assert_eq!(page.playback.until, Some(situation.ends_at));
    page.update(Msg::CompareBranch(None));
    assert_eq!(page.run.situation, None);
}
