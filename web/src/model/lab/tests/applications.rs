//! The named applications in the Lab: their forms, counters, terminal lines and links.

use slotscope_core::{config::Version, slot::key_slot};

use super::*;
use crate::{
    i18n::applications::describe_event,
    model::{ConsoleMsg, FormField},
};

const FORMS: [AppForm; 7] = [
    AppForm::Lock,
    AppForm::Reader,
    AppForm::Load,
    AppForm::Pipeline,
    AppForm::Subscriber,
    AppForm::Writer,
    AppForm::LinkSpeed,
];

fn start(form: AppForm, values: &[&str]) -> Page {
    let mut page = lab();
    submit(&mut page, FormKind::Named(form), values);
    assert_eq!(finish(&mut page), None);
    wait(&mut page, 2000);
    page
}

fn type_line(page: &mut Page, line: &str) -> String {
    page.update(Msg::Console(ConsoleMsg::Run(line.into())));
    page.last_output()
}

fn count_events(page: &Page, text: &str) -> usize {
    let messages = Messages::new(Lang::En);
    let records = page.run.sim.notable_events().iter();
    let lines = records.filter_map(|it| describe_event(&messages, &page.run.picture, &it.event));
    lines.filter(|line| line.contains(text)).count()
}

/// Pauses the holder for longer than the default lease, and returns its index.
fn pause_holder(page: &mut Page) -> usize {
    let name = page.run.sim.world().lock().holds.last().unwrap().app.clone();
    let index = page.run.picture.applications.iter().position(|it| it.name == name).unwrap();
    page.update(Msg::Lab(LabMsg::ControlApp(index, AppControl::Pause)));
    wait(page, 17_000);
    index
}

#[test]
fn every_choice_and_limit_of_a_form_is_accepted_and_nothing_beyond() {
    let (mut page, messages) = (lab(), Messages::new(Lang::En));
    for form in FORMS {
        assert!(messages.contains(&format!("form-{}", form.id())), "{form:?}");
        let (fields, defaults): (Vec<_>, Vec<_>) = form.fields().into_iter().unzip();
        for (at, field) in fields.into_iter().enumerate() {
            let mut problem = |value: &str| {
                fill(&mut page, FormKind::Named(form), &[&defaults[..at], &[value]].concat())
            };
            if let FormField::Number(min, max) = field {
                assert_eq!([min, max].map(|n| problem(&n.to_string())), [None, None], "{form:?}");
                assert_eq!(problem(&(max + 1).to_string()), Some(Problem::OutOfRange(min, max)));
            } else if let FormField::Choice(choices) = field {
                for choice in choices {
                    assert_eq!(problem(choice), None, "{choice}");
                    assert!(messages.contains(&format!("choice-{choice}")), "{choice}");
                }
            }
        }
    }
}

#[test]
fn all_applications_run_together_in_a_twin_and_from_a_link() {
    let mut page = lab();
    page.run.pair_with(Version::Valkey9).unwrap();
    for form in FORMS {
        submit(&mut page, FormKind::Named(form), &[]);
        assert_eq!(finish(&mut page), None, "{form:?}");
        wait(&mut page, 300);
    }
    wait(&mut page, 3000);
    assert_eq!(page.run.picture.ledgers[0].lost, 0, "an application overwrote the keys of another");
    let twin = page.run.twin().unwrap();
    assert_eq!([&page.run, twin].map(|run| run.picture.applications.len()), [8, 8]);
    let Some(Cmd::CopyLink(link)) = page.update(Msg::Share).pop() else { panic!("no link") };
    let mut other = lab();
    other.update(Msg::UrlChanged(link));
    assert_eq!((other.run.picture.digest, other.notice), (page.run.picture.digest, None));
    for index in 0..8 {
        page.update(Msg::Lab(LabMsg::ControlApp(index, AppControl::Stop)));
    }
    assert!(page.run.picture.applications.iter().all(|app| app.is_stopped));
}

#[test]
fn a_pause_gives_two_holders_in_every_mode_and_only_fencing_refuses_the_late_write() {
    for (mode, fencing, verdict, servers) in [
        ("lock-master", "no-fencing", "database accepts", 6),
        ("lock-wait", "fencing", "database refuses", 6),
        ("lock-redlock", "no-fencing", "database accepts", 5),
    ] {
        let mut page = start(AppForm::Lock, &["15", mode, fencing]);
        assert_eq!(page.run.picture.hosts.len(), servers);
        assert_eq!(page.run.has_only_independent_servers(), mode == "lock-redlock");
        let holder = pause_holder(&mut page);
        assert_eq!(page.run.picture.app_counts.double_holders, Some(1), "{mode}");
        page.update(Msg::Lab(LabMsg::ControlApp(holder, AppControl::Resume)));
        wait(&mut page, 1000);
        assert_eq!(count_events(&page, verdict), 1, "{mode}");
    }
}

#[test]
fn an_undo_removes_a_pause_with_its_events() {
    let mut page = start(AppForm::Lock, &[]);
    pause_holder(&mut page);
    assert_eq!(count_events(&page, "both believe"), 1);
    page.update(Msg::QuickAction(QuickAction::Undo));
    wait(&mut page, 20_000);
    assert_eq!(page.run.picture.app_counts.double_holders, Some(0));
    assert_eq!(count_events(&page, "both believe"), 0);
}

#[test]
fn a_slow_link_makes_only_unconfirmed_replica_reads_stale() {
    for (source, is_stale) in
        [("read-replica", true), ("read-after-wait", false), ("read-master", false)]
    {
        let mut page = start(AppForm::Reader, &["500", source]);
        let master = page.run.sim.world().owner_of(key_slot(b"item:R")).unwrap();
        page.act(Action::Latency(master, HostIdx(master.0 + 3), 500_000));
        wait(&mut page, 3000);
        assert_eq!(page.run.picture.app_counts.stale_reads > Some(1), is_stale, "{source}");
        assert_eq!(count_events(&page, "stale value"), usize::from(is_stale), "{source}");
    }
}

#[test]
fn a_subscriber_misses_messages_while_its_server_is_down() {
    let mut page = start(AppForm::Subscriber, &[]);
    assert_eq!(page.run.picture.app_counts.missed_messages, Some(0));
    let server = page.run.sim.world().pub_sub().subscribers[0].server.unwrap();
    page.act(Action::Kill(server));
    wait(&mut page, 15_000);
    assert!(page.run.picture.app_counts.missed_messages > Some(0));
    assert_eq!(count_events(&page, "has missed"), 1);
}

#[test]
fn the_terminal_controls_applications_and_names_a_limit_in_both_languages() {
    let mut page = lab();
    assert_eq!(type_line(&mut page, "load start rate 9999999"), "“rate” must be from 1 to 2000.");
    assert!(page.run.sim.world().operations().is_empty());
    assert_eq!(type_line(&mut page, "pause A"), "No application named A is running.");
    assert_eq!(type_line(&mut page, "reader start A"), "OK");
    submit(&mut page, FormKind::Named(AppForm::Lock), &[]);
    assert!(matches!(finish(&mut page), Some(Problem::Refused(_))));
    type_line(&mut page, "stop A; stop 7005");
    assert!(page.run.picture.applications[0].is_stopped && !page.run.picture.is_up(HostIdx(5)));
    page.settings.lang = Lang::Zh;
    assert_eq!(
        type_line(&mut page, "lock start C lease 0s"),
        "“lease”必须在 100ms 到 10min 之间。"
    );
}

#[test]
fn every_line_of_the_help_works() {
    for lang in [Lang::En, Lang::Zh] {
        let mut page = lab();
        page.settings.lang = lang;
        let help = type_line(&mut page, "help apps");
        let examples: Vec<_> = help.lines().filter_map(|line| line.split_once('#')).collect();
        assert!(examples.len() > 5, "{help}");
        for (line, _) in examples {
            assert_eq!(type_line(&mut page, line), "OK", "{line}");
        }
    }
}
