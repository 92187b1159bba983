//! The page without a browser.

mod lessons;

use slotscope_core::sim::{HostIdx, Runs};
use slotscope_tutorial::{Lesson, Press, StopContent, load_dir};

use super::*;
use crate::{i18n::Lang, scene};

fn page() -> Page {
    Page::new(Settings::default(), 42).unwrap()
}

/// Plays `seconds` of screen time at 60 frames a second.
pub(super) fn play(page: &mut Page, seconds: u32) {
    for frame in 0..seconds * 60 {
        page.frame(f64::from(frame) * 16.67, 16.67, 200.0, || true);
    }
}

fn set_speed(page: &mut Page, speed: &str) {
    page.update(Msg::Clock(ClockMsg::Speed(Speed::from_id(speed).unwrap())));
}

/// A page on which this lesson has been opened.
pub(super) fn at_lesson(id: &str, stored: Option<String>) -> Page {
    let mut page = page();
    let cmds = page.update(Msg::UrlChanged(format!("#/learn/{id}")));
    assert_eq!(cmds, [Cmd::FetchLesson { id: id.into(), lang: Lang::En }]);
    page.update(Msg::Lesson(LessonMsg::Loaded(Box::new(lesson(id, "en")), stored)));
    page
}

fn lesson(id: &str, lang: &str) -> Lesson {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../tutorial/lessons");
    let mut all = load_dir(&folder).unwrap().into_iter();
    all.find(|(of, lesson)| of == lang && lesson.id == id).unwrap().1
}

pub(super) fn press(page: &mut Page, press: Press) -> Vec<Cmd> {
    page.update(Msg::Lesson(LessonMsg::Pressed(press)))
}

pub(super) fn screen(page: &Page) -> &str {
    &page.lesson.screen().unwrap().id
}

/// Seeking to before the kill and forward again gives the same digest.
#[test]
fn stepping_back_and_playing_again_is_the_same_run() {
    let mut page = page();
    page.update(Msg::UrlChanged("#/lab".into()));
    set_speed(&mut page, "5");
    page.playback.playing = true;
    play(&mut page, 1);
    page.update(Msg::NodeClicked(HostIdx(2)));
    page.update(Msg::QuickAction(QuickAction::Kill));
    let killed_at = page.now();
    play(&mut page, 4);
    page.update(Msg::Clock(ClockMsg::TogglePlay));
    let (then, digest, seq) = (page.now(), page.run.picture.digest, page.run.picture.seq);
    page.update(Msg::Clock(ClockMsg::To(Instant::from_millis(1000))));
    assert!(page.now() < killed_at && page.run.picture.is_up(HostIdx(2)));
    assert_ne!(page.run.picture.digest, digest);
    page.update(Msg::Clock(ClockMsg::To(then)));
    assert_eq!((page.run.picture.digest, page.run.picture.seq), (digest, seq));
}

#[test]
fn undo_goes_to_before_the_last_action_and_redo_brings_it_back() {
    let mut page = page();
    page.update(Msg::UrlChanged("#/lab".into()));
    page.update(Msg::Clock(ClockMsg::To(Instant::from_millis(0))));
    for _ in 0..30 {
        page.update(Msg::Clock(ClockMsg::Step));
    }
    page.update(Msg::NodeClicked(HostIdx(1)));
    page.update(Msg::QuickAction(QuickAction::Kill));
    assert!(!page.run.picture.is_up(HostIdx(1)));
    page.update(Msg::QuickAction(QuickAction::Undo));
    assert!(page.run.picture.is_up(HostIdx(1)));
    assert!(page.run.sim.world().journal().is_empty() && page.run.branches.can_redo());
    page.update(Msg::QuickAction(QuickAction::Redo));
    assert!(!page.run.picture.is_up(HostIdx(1)));
}

/// The link of a run opens the same moment of the same run.
#[test]
fn a_shared_link_opens_the_same_moment() {
    let mut page = page();
    page.update(Msg::UrlChanged("#/lab".into()));
    set_speed(&mut page, "10");
    page.playback.playing = true;
    play(&mut page, 1);
    page.update(Msg::NodeClicked(HostIdx(2)));
    page.update(Msg::QuickAction(QuickAction::Kill));
    play(&mut page, 1);
    let Some(Cmd::CopyLink(fragment)) = page.update(Msg::Share).pop() else { panic!("no link") };
    let mut other = Page::new(Settings::default(), 1).unwrap();
    other.update(Msg::UrlChanged(fragment));
    assert_eq!(other.notice, None);
    assert_eq!(other.run.picture.digest, page.run.picture.digest);
    assert_eq!(other.now(), page.now());
}

#[test]
fn a_damaged_link_shows_a_notice_and_a_new_run() {
    let mut page = page();
    page.update(Msg::UrlChanged("#/lab?run=1AAAA".into()));
    assert_eq!(page.notice, Some(Notice::LinkDamaged));
    page.update(Msg::UrlChanged("#/lab?run=7xyz".into()));
    assert_eq!(page.notice, Some(Notice::LinkOld));
    play(&mut page, 1);
    assert_eq!(page.run.picture.hosts.len(), 6);
}

#[test]
fn the_clock_stops_at_decisions_and_opens_their_card() {
    let mut page = page();
    page.update(Msg::UrlChanged("#/lab".into()));
    page.update(Msg::NodeClicked(HostIdx(2)));
    page.update(Msg::QuickAction(QuickAction::Kill));
    let mut suspected = false;
    for _ in 0..40 {
        page.update(Msg::Clock(ClockMsg::Next));
        if let Some(WhyQuestion::Record(seq)) = page.run.question {
            let record = page.run.sim.history().record(seq).unwrap();
            assert_eq!(record.at, page.now());
            suspected |= page
                .run
                .sim
                .history()
                .marks()
                .iter()
                .any(|m| m.seq == seq && m.kind == crate::source::history::MarkKind::Pfail);
        }
    }
    assert!(suspected && !page.playback.playing);
}

#[test]
fn a_partition_is_chosen_applied_and_healed() {
    let mut page = page();
    page.update(Msg::UrlChanged("#/lab".into()));
    page.update(Msg::QuickAction(QuickAction::Partition));
    page.update(Msg::ConfirmPartition);
    assert!(page.run.picture.partition.is_empty(), "a wall with nobody beyond it");
    page.update(Msg::NodeClicked(HostIdx(1)));
    page.update(Msg::NodeClicked(HostIdx(4)));
    page.update(Msg::ConfirmPartition);
    assert!(page.run.scene.is_partitioned());
    page.update(Msg::QuickAction(QuickAction::Heal));
    assert!(!page.run.scene.is_partitioned());
}

#[test]
fn a_language_is_remembered() {
    let mut page = page();
    let cmds = page.update(Msg::SetLang(Lang::Zh));
    assert_eq!(cmds.first(), Some(&Cmd::Store("lang".into(), "zh".into())));
    assert_eq!(page.settings.lang, Lang::Zh);
}

/// Drawing sees every message once and forgets what has landed.
#[test]
fn messages_are_animated_until_they_arrive() {
    let mut page = page();
    page.update(Msg::UrlChanged("#/lab".into()));
    page.playback.playing = true;
    play(&mut page, 3);
    assert!(!page.run.animations.is_empty());
    let dots = page.run.animations.dots(&page.run.scene, 3.0 * 60.0 * 16.67);
    assert!(dots.iter().all(|d| d.x.is_finite() && d.y.is_finite()));
    page.run.animations.remove_finished(1e9);
    assert!(page.run.animations.is_empty());
}

/// Runs until the program in the console exits or asks a question.
fn finish(page: &mut Page) {
    for _ in 0..600 {
        play(page, 1);
        if page.run.picture.terminal != slotscope_core::sim::Terminal::Busy {
            return;
        }
    }
    panic!("the program does not end: {}", printed(page));
}

fn printed(page: &Page) -> String {
    let past = page.run.sim.history().until(page.now()).iter();
    past.filter_map(|record| match &record.what {
        slotscope_core::sim::What::Printed(text) => Some(text.as_str()),
        _ => None,
    })
    .collect()
}

fn type_line(page: &mut Page, line: &str) {
    page.update(Msg::Console(ConsoleMsg::Run(line.into())));
}

/// Follows the Redis cluster tutorial: creates a cluster from six empty servers, and reshards it
/// under load.
#[test]
fn the_manager_is_typed_as_redis_cli() {
    let mut page = page();
    page.update(Msg::UrlChanged("#/lab".into()));
    let mut plan = lab_plan(5);
    for node in &mut plan.nodes {
        (node.slots, node.master, node.runs) = (Vec::new(), None, Runs::Stranger);
    }
    page.replace_run(Sim::new(plan).unwrap());
    set_speed(&mut page, "5");
    let all: Vec<String> = (7000..7006).map(|port| format!("127.0.0.1:{port}")).collect();
    type_line(
        &mut page,
        &format!("redis-cli --cluster create {} --cluster-replicas 1", all.join(" ")),
    );
    finish(&mut page);
    type_line(&mut page, "yes");
    finish(&mut page);
    assert!(printed(&page).ends_with("[OK] All 16384 slots covered.\n"), "{}", printed(&page));
    let errors = page.run.picture.ledgers[0].errors;
    type_line(&mut page, "redis-cli --cluster reshard 127.0.0.1:7000");
    finish(&mut page);
    for answer in ["1000", "7001", "all", "yes"] {
        type_line(&mut page, answer);
        finish(&mut page);
    }
    assert_eq!(page.run.picture.ledgers[0].errors, errors, "the program saw an error");
    let of_7001: u32 = page
        .run
        .scene
        .ruler
        .iter()
        .filter(|s| s.owner == Some(HostIdx(1)))
        .map(scene::Segment::len)
        .sum();
    assert_eq!(of_7001, 5462 + 1000);
}

/// Uses forms to add a node, move slots to it, and remove it again.
#[test]
fn forms_add_and_remove_a_node() {
    let mut page = page();
    page.update(Msg::UrlChanged("#/lab".into()));
    set_speed(&mut page, "5");
    let press = |page: &mut Page, kind: FormKind, values: &[&str]| {
        page.update(Msg::Form(FormMsg::Open(kind)));
        for (at, value) in values.iter().enumerate() {
            page.update(Msg::Form(FormMsg::SetField(at, (*value).into())));
        }
        page.update(Msg::Form(FormMsg::Submit));
        for _ in 0..600 {
            if page.run.operations[0].is_running() {
                play(page, 1);
            }
        }
        assert_eq!(page.run.operations[0].phase(page.now()), Phase::Done, "{}", printed(page));
    };
    let slots = |page: &Page, port| {
        let host = page.run.picture.by_port(port);
        page.run
            .scene
            .ruler
            .iter()
            .filter(|s| s.owner == host)
            .map(scene::Segment::len)
            .sum::<u32>()
    };
    press(&mut page, FormKind::AddNode, &["7006", "as-master"]);
    press(&mut page, FormKind::Reshard, &["500", "7000", "7006"]);
    assert_eq!(slots(&page, 7006), 500, "{}", printed(&page));
    press(&mut page, FormKind::RemoveNode, &["7006", "7002"]);
    assert_eq!((slots(&page, 7006), slots(&page, 7002)), (0, 5461 + 500), "{}", printed(&page));
    page.run.selected = page.run.picture.by_port(7006);
    page.update(Msg::QuickAction(QuickAction::Remove));
    assert_eq!(page.run.picture.by_port(7006), None);
}

/// A link can include other branches.
#[test]
fn a_link_with_two_branches_opens_both() {
    let mut page = page();
    page.update(Msg::UrlChanged("#/lab".into()));
    page.update(Msg::NodeClicked(HostIdx(2)));
    page.update(Msg::QuickAction(QuickAction::Kill));
    page.update(Msg::Clock(ClockMsg::To(page.now().plus_ms(20_000))));
    set_speed(&mut page, "10");
    page.playback.playing = true;
    play(&mut page, 2);
    let (then, digest) = (page.now(), page.run.picture.digest);
    page.update(Msg::Clock(ClockMsg::To(Instant::from_millis(3000))));
    page.update(Msg::NodeClicked(HostIdx(1)));
    page.update(Msg::QuickAction(QuickAction::Kill));
    assert_eq!(page.run.branches.others.len(), 1);
    let Some(Cmd::CopyLink(fragment)) = page.update(Msg::ShareConfirmed(ShareScope::All)).pop()
    else {
        panic!("no link")
    };
    let mut other = Page::new(Settings::default(), 1).unwrap();
    other.update(Msg::UrlChanged(fragment));
    assert_eq!(other.run.picture.digest, page.run.picture.digest);
    let old = other.run.branches.others[0].origin.id;
    other.update(Msg::SelectBranch(old));
    assert_eq!((other.now(), other.run.picture.digest), (then, digest));
}

/// Every form and every choice has a message.
#[test]
fn every_form_is_translated() {
    let page = page();
    let all = [
        FormKind::Reshard,
        FormKind::Failover,
        FormKind::AddNode,
        FormKind::RemoveNode,
        FormKind::Replicate,
        FormKind::Size,
        FormKind::PastedCluster,
        FormKind::Latency,
        FormKind::PacketLoss,
        FormKind::OneWay,
        FormKind::Machine,
        FormKind::App,
        FormKind::Setting(0),
    ];
    for messages in Lang::ALL.map(crate::i18n::Messages::new) {
        let has = |key: String| assert!(messages.contains(&key), "no {key}");
        ActionGroup::ALL.iter().for_each(|group| has(format!("group-{}", group.id())));
        for kind in all {
            has(format!("form-{}", kind.id()));
            for field in Form::new(kind, &page).fields(&page) {
                if let FormField::Choice(choices) = field {
                    choices.iter().for_each(|choice| has(format!("choice-{choice}")));
                }
            }
        }
    }
}

/// The forward key alone leads through a whole failover, and pauses at each event.
#[test]
fn a_clicker_shows_a_failover() {
    let mut page = page();
    page.settings.projector = true;
    page.update(Msg::UrlChanged("#/lab".into()));
    let opened = page.now();
    play(&mut page, 5);
    assert_eq!(page.now(), opened);
    let Some(NextPress::Apply(Action::Kill(dead))) = page.run.next_press.clone() else {
        panic!("{page:?}")
    };
    page.update(Msg::Clock(ClockMsg::ClickerForward));
    let mut events = Vec::new();
    while page.run.next_press != Some(NextPress::Apply(Action::Restart(dead))) {
        page.update(Msg::Clock(ClockMsg::ClickerForward));
        play(&mut page, 20);
        assert!(!page.playback.playing, "it stands until it was read");
        events.push(page.run.current_mark().unwrap().kind.id());
    }
    assert_eq!(events, ["client", "pfail", "fail", "election", "elected", "serving"]);
    let (served, at) = (page.run.scene.served, page.now());
    assert_eq!(served, 16_384);
    // Going back and forward again creates no branch.
    page.update(Msg::Clock(ClockMsg::ClickerBack));
    assert!(page.now() < at);
    for _ in 0..2 {
        page.update(Msg::Clock(ClockMsg::ClickerForward));
    }
    assert_eq!(page.now(), at);
    assert!(page.run.branches.others.is_empty());
}

/// Without a selection, an action waits for a node instead of doing nothing.
#[test]
fn an_action_without_a_selection_waits_for_a_node() {
    let mut page = page();
    page.update(Msg::UrlChanged("#/lab".into()));
    page.update(Msg::QuickAction(QuickAction::Kill));
    assert_eq!(page.run.tool, Tool::PickNode(QuickAction::Kill));
    assert!(page.run.sim.world().journal().is_empty());
    page.update(Msg::NodeClicked(HostIdx(1)));
    assert!(!page.run.picture.is_up(HostIdx(1)));
    assert_eq!((page.run.tool.clone(), page.run.selected), (Tool::None, Some(HostIdx(1))));
}

/// Two clusters of different sizes can be compared, and shared in one link.
#[test]
fn a_new_cluster_keeps_the_old_run_as_a_branch() {
    let mut page = page();
    page.update(Msg::UrlChanged("#/lab".into()));
    page.act(Action::Kill(HostIdx(1)));
    let first = page.run.picture.digest;
    page.update(Msg::Form(FormMsg::Open(FormKind::Size)));
    page.update(Msg::Form(FormMsg::SetField(0, "2".into())));
    page.update(Msg::Form(FormMsg::Submit));
    assert_eq!(page.run.scene.voters, 2);
    let Some(Cmd::CopyLink(link)) = page.update(Msg::ShareConfirmed(ShareScope::All)).pop() else {
        panic!()
    };
    let mut other = Page::new(Settings::default(), 1).unwrap();
    other.update(Msg::UrlChanged(link));
    for page in [&mut page, &mut other] {
        let old = page.run.branches.others[0].origin.id;
        page.update(Msg::SelectBranch(old));
        assert_eq!(page.run.picture.digest, first);
        let new = page.run.branches.others[0].origin.id;
        page.update(Msg::CompareBranch(Some(new)));
        assert_eq!(page.run.other().unwrap().scene.voters, 2);
    }
}
