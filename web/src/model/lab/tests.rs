//! Every action reports what really happened, and its way out works.

mod applications;

use super::*;
use crate::{
    i18n::{Lang, Messages},
    model::{ClockMsg, Cmd, Msg, Settings, Speed},
    scene::Role,
};

fn lab() -> Page {
    let mut page = Page::new(Settings::default(), 42).unwrap();
    page.update(Msg::UrlChanged("#/lab".into()));
    page.update(Msg::Clock(ClockMsg::Speed(Speed::from_id("2").unwrap())));
    page
}

fn press(page: &mut Page, action: QuickAction, host: Option<u16>) {
    page.run.selected = host.map(HostIdx);
    page.update(Msg::Lab(LabMsg::Press(LabAction::Quick(action), None)));
}

/// Fills in a form, and returns the problem that it shows.
fn fill(page: &mut Page, kind: FormKind, values: &[&str]) -> Option<Problem> {
    page.update(Msg::Form(FormMsg::Open(kind)));
    for (at, value) in values.iter().enumerate() {
        page.update(Msg::Form(FormMsg::SetField(at, (*value).into())));
    }
    page.run.form.as_ref().unwrap().outcome(page).err()
}

fn submit(page: &mut Page, kind: FormKind, values: &[&str]) {
    assert_eq!(fill(page, kind, values), None);
    page.update(Msg::Form(FormMsg::Submit));
}

/// Plays until all operations have ended, and returns the problem of the oldest.
fn finish(page: &mut Page) -> Option<Problem> {
    for _ in 0..3000 {
        if !page.run.operations.iter().any(Operation::is_running) {
            let operation = &page.run.operations[0];
            for key in ["action", "result"].map(|kind| format!("{kind}-{}", operation.name)) {
                assert!(Messages::new(Lang::En).contains(&key), "{key}");
            }
            let Phase::Failed(problem) = operation.phase(page.now()) else { return None };
            return Some(problem.clone());
        }
        page.frame(0.0, 100.0, 100.0, || true);
    }
    panic!("no result: {:?}", page.run.operations)
}

fn wait(page: &mut Page, ms: u64) {
    page.pause_at(page.now().plus_ms(ms));
}

fn remedy(page: &mut Page, problem: &Problem) {
    let (action, host) = page.run.remedy(problem).unwrap();
    page.update(Msg::Lab(LabMsg::Remedy(action, host)));
}

/// A restarted master still claims its old slots, and the manager would reject the cluster.
#[test]
fn a_server_joins_and_gets_slots_right_after_an_old_master_returns() {
    let mut page = lab();
    press(&mut page, QuickAction::Kill, Some(2));
    wait(&mut page, 15_000);
    press(&mut page, QuickAction::Restart, Some(2));
    submit(&mut page, FormKind::AddNode, &["7006", "as-master"]);
    assert_eq!(page.run.operations[0].phase(page.now()), Phase::Settling);
    assert_eq!(finish(&mut page), None);
    submit(&mut page, FormKind::Reshard, &["50", "7001", "7006"]);
    assert_eq!(finish(&mut page), None);
    assert_eq!((page.run.slot_count(HostIdx(6)), page.run.operations[0].moved_slots), (50, 50));
}

#[test]
fn one_press_adds_a_shard_that_a_link_replays_and_one_undo_removes() {
    let mut page = lab();
    press(&mut page, QuickAction::AddShard, None);
    assert_eq!(page.run.cluster_obstacle(), Some(Problem::Busy));
    assert_eq!(finish(&mut page), None);
    assert_eq!(page.run.slot_count(HostIdx(6)), 4096);
    assert_eq!(page.run.scene.nodes[7].master, Some(HostIdx(6)));
    let Some(Cmd::CopyLink(link)) = page.update(Msg::Share).pop() else { panic!("no link") };
    let mut other = lab();
    other.update(Msg::UrlChanged(link));
    assert_eq!(other.run.picture.digest, page.run.picture.digest);
    page.update(Msg::QuickAction(QuickAction::Undo));
    assert_eq!((page.run.picture.hosts.len(), page.run.operations.len()), (6, 0));
}

#[test]
fn a_form_names_its_problem_before_it_is_submitted_and_the_remedy_works() {
    let mut page = lab();
    submit(&mut page, FormKind::AddNode, &["7006", "as-stranger"]);
    for (kind, values, problem) in [
        (FormKind::AddNode, &["7001"][..], Problem::PortTaken),
        (FormKind::Replicate, &["7000", "7001"], Problem::OwnsSlots(HostIdx(0))),
        (FormKind::Setting(0), &["5 s"], Problem::OutOfRange(100, 60_000)),
        (FormKind::Reshard, &["9000", "7000", "7001"], Problem::OutOfRange(1, 5461)),
        (FormKind::Reshard, &["5", "7000", "7000"], Problem::SameServer),
        (FormKind::Reshard, &["5", "7000", "7006"], Problem::NotJoined(HostIdx(6))),
    ] {
        assert_eq!(fill(&mut page, kind, values), Some(problem));
    }
    remedy(&mut page, &Problem::NotJoined(HostIdx(6)));
    assert_eq!(finish(&mut page), None);
    page.update(Msg::Form(FormMsg::Submit));
    assert_eq!((finish(&mut page), page.run.slot_count(HostIdx(6))), (None, 5));
}

#[test]
fn a_refused_action_changes_nothing() {
    for (fault, problem) in [
        (QuickAction::Kill, Problem::Down(HostIdx(1))),
        (QuickAction::Freeze, Problem::Frozen(HostIdx(1))),
    ] {
        let mut page = lab();
        press(&mut page, fault, Some(1));
        press(&mut page, QuickAction::AddShard, None);
        assert_eq!((finish(&mut page), page.run.picture.hosts.len()), (Some(problem.clone()), 6));
        remedy(&mut page, &problem);
        assert_eq!(page.run.cluster_obstacle(), None);
    }
}

#[test]
fn a_crash_during_a_migration_is_reported_in_the_words_of_the_manager() {
    let mut page = lab();
    submit(&mut page, FormKind::Reshard, &["3000", "7000", "7001"]);
    wait(&mut page, 200);
    press(&mut page, QuickAction::Kill, Some(1));
    page.playback.playing = true;
    let problem = finish(&mut page);
    assert!(
        matches!(&problem, Some(Problem::ManagerFailed(line)) if !line.is_empty()),
        "{problem:?}"
    );
}

/// `CLUSTER FAILOVER` replies OK before anything has happened.
#[test]
fn a_failover_counts_only_when_the_replica_has_taken_over() {
    let mut page = lab();
    press(&mut page, QuickAction::Partition, Some(3));
    page.update(Msg::ConfirmPartition);
    submit(&mut page, FormKind::Failover, &["7003"]);
    let problem = finish(&mut page).unwrap();
    assert_eq!(problem, Problem::NotPromoted(HostIdx(3)));
    remedy(&mut page, &problem);
    wait(&mut page, 30_000);
    submit(&mut page, FormKind::Failover, &["7003"]);
    assert_eq!((finish(&mut page), page.run.scene.nodes[3].role), (None, Role::Voter));
}

#[test]
fn writes_are_at_risk_only_if_the_application_is_cut_off_with_the_master() {
    for cuts_off_apps in [false, true] {
        let mut page = lab();
        press(&mut page, QuickAction::Partition, Some(1));
        page.lab.cuts_off_apps = cuts_off_apps;
        page.update(Msg::ConfirmPartition);
        wait(&mut page, 15_000);
        assert!(page.run.is_in_minority(HostIdx(1)) && !page.run.is_in_minority(HostIdx(0)));
        assert_eq!(page.run.replacement_of(HostIdx(1)), Some(HostIdx(4)));
        assert_eq!(page.run.writes_at_risk(HostIdx(1)) > 0, cuts_off_apps);
    }
}

#[test]
fn every_form_with_its_defaults_reports_success() {
    use FormKind::*;
    for kind in [
        Failover,
        AddNode,
        RemoveNode,
        Replicate,
        Latency,
        PacketLoss,
        OneWay,
        Machine,
        App,
        Setting(0),
        Setting(1),
        Size,
        DisableRule,
    ] {
        let mut page = lab();
        submit(&mut page, kind, &[]);
        assert_eq!(finish(&mut page), None, "{kind:?}");
    }
}

#[test]
fn a_shard_is_not_added_during_a_partition() {
    let mut page = lab();
    press(&mut page, QuickAction::Partition, Some(3));
    page.update(Msg::ConfirmPartition);
    press(&mut page, QuickAction::AddShard, None);
    assert_eq!((finish(&mut page), page.run.picture.hosts.len()), (Some(Problem::SplitBrain), 6));
}

#[test]
fn a_late_failure_stays_until_it_is_closed() {
    let mut page = lab();
    submit(&mut page, FormKind::Reshard, &["1000", "7000", "7001"]);
    page.act(Action::Kill(HostIdx(1)));
    let problem = finish(&mut page).unwrap();
    page.update(Msg::NodeClicked(HostIdx(3)));
    press(&mut page, QuickAction::Freeze, Some(3));
    assert_eq!(finish(&mut page), Some(problem));
    page.update(Msg::Lab(LabMsg::ClosePanel));
    assert_eq!(page.run.operations, []);
}
