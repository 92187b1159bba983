//! Transfers between two simulated browser storages.

use std::collections::BTreeMap;

use slotscope_tutorial::{Press, RecordedPress};

use super::*;
use crate::model::{
    Msg, Page, Settings,
    tests::{at_lesson, press, screen},
};

#[derive(Clone, Debug, Default, PartialEq)]
struct Browser(BTreeMap<String, String>);

impl Browser {
    fn with(mut self, key: &str, value: &str) -> Self {
        self.0.insert(key.into(), value.into());
        self
    }

    fn run(&self, transfer: &ProgressTransfer) -> (Notice, Vec<Cmd>) {
        transfer.execute(&|key| self.0.get(key).cloned())
    }

    fn link(&self) -> String {
        let Some(Cmd::CopyLink(link)) = self.run(&ProgressTransfer::Link).1.pop() else {
            panic!("no link")
        };
        link
    }

    /// Handles a message that imports progress, and returns the notice.
    fn import(&mut self, msg: Msg) -> Notice {
        let mut page = Page::new(Settings::default(), 1).unwrap();
        let cmds = page.update(msg);
        // The map is read after the progress has been added.
        let [Cmd::TransferProgress(transfer), Cmd::ReplaceFragment(_), Cmd::FetchMap(_), ..] =
            &cmds[..]
        else {
            panic!("{cmds:?}")
        };
        let (notice, cmds) = self.run(transfer);
        for cmd in cmds {
            let Cmd::Store(key, value) = cmd else { panic!("{cmd:?}") };
            self.0.insert(key, value);
        }
        notice
    }

    fn lesson(&self, id: &str) -> Progress {
        Progress::decode(&self.0[&format!("lesson-{id}")], id).unwrap()
    }
}

/// The progress and the screen of lesson 9 after this many presses.
fn played(presses: usize) -> (String, String) {
    let mut page = at_lesson("09", None);
    page.settings.reduced_motion = true;
    let way = [Press::Button(0, Vec::new()), Press::Button(0, Vec::new()), Press::Next];
    way.into_iter().take(presses).for_each(|input| drop(press(&mut page, input)));
    (page.lesson.progress().encode(), screen(&page).into())
}

fn achieved(tick: &str, hints: usize, passed: bool) -> String {
    let (ticks, hints) = ([tick.into()].into(), vec![(tick.into(), 1); hints]);
    Progress { presses: vec![ScreenPresses::new("end")], passed_checks: ticks, hints, passed }
        .encode()
}

#[test]
fn both_browsers_end_with_the_best_of_both_however_often_it_is_opened() {
    let ((near, _), (far, far_screen)) = (played(1), played(3));
    let home = Browser::default()
        .with("lesson-09", &far)
        .with("lesson-04", &achieved("hops", 1, true))
        .with("drills", "08 rings 3\n02 quiet 1\nopen 05 1AB\n");
    let work = Browser::default()
        .with("lesson-09", &near)
        .with("lesson-04", &achieved("map", 0, true))
        .with("lesson-12", &achieved("turn", 0, false))
        .with("drills", "08 holds 1\nopen 03 1CD\nstreak 7\n");
    for (mut here, other) in [(work.clone(), &home), (home.clone(), &work)] {
        assert_eq!(
            here.import(Msg::UrlChanged(other.link())),
            Notice::ProgressTransfer("luggage-added")
        );
        assert_eq!(screen(&at_lesson("09", here.0.get("lesson-09").cloned())), far_screen);
        let four = here.lesson("04");
        assert_eq!((four.passed, four.hints.len(), four.passed_checks.len()), (true, 0, 2));
        assert!(here.lesson("12").passed_checks.contains("turn"));
        let rows: Vec<&str> = here.0["drills"].lines().collect();
        assert!(["08 holds 3", "02 quiet 1", "streak 7"].iter().all(|row| rows.contains(row)));
        let open = if *other == home { "open 03 1CD" } else { "open 05 1AB" };
        assert!(rows.contains(&open) && rows.len() == 4, "{rows:?}");
        let once = here.clone();
        here.import(Msg::UrlChanged(other.link()));
        assert_eq!(here, once);
    }
}

#[test]
fn a_shortened_link_keeps_the_position_and_a_file_keeps_everything() {
    let (stored, far_screen) = played(3);
    let mut long = Progress::decode(&stored, "09").unwrap();
    let press = Press::Button(0, vec![("key".into(), "x".repeat(LINK_MAX))]);
    long.presses[0].presses.push(RecordedPress { press, is_right: false });
    let home = Browser::default().with("lesson-09", &long.encode());
    let mut work = Browser::default().with("lesson-09", &played(1).0);
    work.import(Msg::UrlChanged(home.link()));
    assert_eq!(screen(&at_lesson("09", work.0.get("lesson-09").cloned())), far_screen);
    assert_eq!(work.lesson("09").passed_checks, long.passed_checks);
    let Some(Cmd::Download(_, file)) = home.run(&ProgressTransfer::File).1.pop() else {
        panic!("no file")
    };
    let mut fresh = Browser::default();
    fresh.import(Msg::ImportProgress(file + "\r\n"));
    assert_eq!(fresh, home);
}

#[test]
fn a_damaged_link_is_reported_and_changes_nothing() {
    let home = Browser::default().with("lesson-04", &achieved("hops", 0, true));
    let link = home.with("drills", "08 holds 1\n").link();
    let mut work = Browser::default();
    let cut = (LINK.len()..link.len()).step_by(7).map(|end| link[..end].to_owned());
    for damaged in cut.chain([link.replace(".04.", ".05."), format!("{LINK}2.进度")]) {
        assert_eq!(
            work.import(Msg::UrlChanged(damaged)),
            Notice::ProgressTransfer("luggage-damaged")
        );
    }
    assert_eq!(
        work.run(&ProgressTransfer::Link),
        (Notice::ProgressTransfer("luggage-empty"), Vec::new())
    );
}

/// Such links and files exist, so this format must always open.
#[test]
fn an_export_of_the_first_version_opens() {
    let mut work = Browser::default();
    work.import(Msg::ImportProgress(
        "1.d1f26ae4.04.3AQNlbmQAAQRob3BzAAE.drills.MDggaG9sZHMgMQo".into(),
    ));
    assert!(work.lesson("04").passed && work.0["drills"] == "08 holds 1\n");
}
