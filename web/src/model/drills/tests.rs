//! Drills through the model and the worker together, without a browser.

use slotscope_tutorial::drill::{DecodedRecording, Folder, Messages, Recording, Step, Verdict};

use super::*;
use crate::{
    model::{FrameEvent, FrameRequest, HistoryCursor, Msg, Recall, Settings},
    worker::{
        WorkerState,
        drill::{
            report::{ListDrills, PreviewLine, ReportRun},
            screen::{Debrief, DrillList, Incident},
        },
    },
};

const FORCE: &str = "redis-cli -p 7005 CLUSTER FAILOVER FORCE";
const NODES: &str = include_str!("../../../../core/tests/cluster-nodes/redis-7.0-failed.txt");

/// A page with its worker and its stored progress.
struct BrowserTab {
    page: Page,
    worker: WorkerState,
    stored: String,
}

impl BrowserTab {
    fn open(fragment: &str) -> Self {
        let page = Page::new(Settings::default(), 42).unwrap();
        let mut tab = Self { page, worker: WorkerState::default(), stored: String::new() };
        tab.navigate(fragment.into());
        tab
    }

    fn next_job(&mut self) -> Option<PlayDrill> {
        let environment = || Environment {
            progress: self.stored.clone(),
            base_url: String::new(),
            year_month: (2026, 1),
        };
        self.page.drills.next_job(&self.page.route, self.page.settings.lang, environment)
    }

    fn respond(&mut self, job: PlayDrill) {
        let update = self.worker.run(job).unwrap();
        for cmd in self.page.update(Msg::Drill(DrillMsg::Response(Box::new(Ok(update))))) {
            if let Cmd::Store(_, text) = cmd {
                self.stored = text;
            }
        }
    }

    /// Sends a message, and runs the jobs that the reader would wait for.
    fn send(&mut self, msg: Msg) {
        self.page.update(msg);
        self.next_job().into_iter().for_each(|job| self.respond(job));
        while self.page.drills.is_busy() {
            let job = self.next_job().unwrap();
            self.respond(job);
        }
        self.finish_seek();
    }

    /// Runs frames that have no time budget until the stage has caught up.
    fn finish_seek(&mut self) {
        while self.page.drills.seek_target().is_some() {
            self.page.frame(0.0, 0.0, 0.0, || false);
        }
    }

    fn navigate(&mut self, fragment: String) {
        self.send(Msg::UrlChanged(fragment));
    }

    fn command(&mut self, command: Command) {
        self.send(Msg::Drill(DrillMsg::Command(command)));
    }

    fn enter(&mut self, line: &str) {
        self.command(Command::Line(line.into()));
    }

    /// Enters a line from a class page, without running the worker.
    fn queue_line(&mut self, line: &str) {
        self.page.update(Msg::FrameRequest(FrameRequest::Drill(Command::Line(line.into()))));
    }

    fn finish_after(&mut self, lines: &[&str]) {
        lines.iter().for_each(|line| self.enter(line));
        self.command(Command::Finish);
    }

    fn complete_debrief(&mut self) {
        while let Some(job) = self.next_job() {
            self.respond(job);
        }
        self.finish_seek();
    }

    fn list(&self) -> &DrillList {
        let Some(Screen::List(list)) = &self.page.drills.screen else { panic!("no list") };
        list
    }

    fn incident(&self) -> &Incident {
        let Some(Screen::Incident(incident)) = &self.page.drills.screen else {
            panic!("no incident")
        };
        incident
    }

    fn debrief(&self) -> &Debrief {
        let Some(Screen::Debrief(debrief)) = &self.page.drills.screen else { panic!("no debrief") };
        debrief
    }

    fn recording(&self) -> Recording {
        let Route::Drills { run: Some(run), .. } = &self.page.route else { panic!("no run") };
        let DecodedRecording::Complete(recording) = Recording::decode(run) else { panic!("{run}") };
        recording
    }
}

fn line(text: &str) -> Step {
    Step::Line(text.into())
}

fn report_run(run: &str) -> ReportRun {
    ReportRun { run: run.into(), lang: Lang::En }
}

#[test]
fn a_harmful_line_is_priced_and_a_retry_starts_before_it() {
    let mut tab = BrowserTab::open("#/drills/08");
    assert!(!tab.page.route.fragment().contains("too-old"));
    tab.finish_after(&["app", FORCE, "start 7002"]);
    assert_eq!(tab.debrief().prices_left, 2);
    tab.complete_debrief();
    assert!(tab.debrief().priced_lines[0].price.as_ref().unwrap().is_harm);
    assert_eq!(tab.stored, "08 lost 1\n");

    // The stage is paused just before the line, and continues the same run from there.
    let master = |tab: &BrowserTab| {
        tab.page.run.scene.nodes.iter().find(|node| node.port == 7005).unwrap().master
    };
    assert!(master(&tab).is_some());
    tab.send(Msg::Drill(DrillMsg::Seek(tab.page.now().plus_ms(4000))));
    assert_eq!(master(&tab), None);

    tab.navigate(tab.debrief().links.retry.clone());
    assert_eq!(tab.recording().steps, [line("app")]);
    tab.finish_after(&["start 7002"]);
    assert_eq!(tab.stored, "08 quiet 2\n");
    tab.navigate("#/drills".into());
    let verdicts: Vec<Verdict> = tab.list().drills.iter().filter_map(|drill| drill.best).collect();
    assert_eq!((verdicts.len(), tab.list().drills.len()), (1, Folder::built_in().len()));
    assert_eq!(verdicts[0].label(Messages(Lang::En)), "Resolved");
}

#[test]
fn lines_typed_ahead_are_queued_and_clear_keeps_the_history() {
    let mut tab = BrowserTab::open("#/drills/08");
    tab.queue_line("app");
    let first = tab.next_job().unwrap();
    tab.queue_line("map");
    assert_eq!(tab.next_job(), None);
    tab.respond(first);
    tab.enter("clear");
    assert_eq!(tab.recording().steps, [line("app"), line("map")]);
    assert!(tab.incident().visible_entries().is_empty());
    let mut cursor = HistoryCursor::default();
    let recalled =
        [Recall::Earlier, Recall::Earlier, Recall::Earlier, Recall::Later, Recall::Later]
            .map(|direction| cursor.recall(&tab.incident().history(), direction));
    assert_eq!(recalled, ["map", "app", "app", "map", ""]);
}

#[test]
fn a_student_follows_the_teacher_in_another_language_and_stores_nothing() {
    let [mut teacher, mut student] = ["#/drills/08"; 2].map(BrowserTab::open);
    student.send(Msg::SetLang(Lang::Zh));
    let last_line = |tab: &BrowserTab| tab.page.drills.report().unwrap().last_line.clone().unwrap();
    for command in
        [Command::Line("redis-cli -p 7005 DBSIZE".into()), Command::Hint, Command::Finish]
    {
        teacher.command(command);
        student.navigate(teacher.page.position_fragment().unwrap());
        assert_eq!(last_line(&student), last_line(&teacher));
        assert_eq!(student.recording(), teacher.recording());
    }
    assert_eq!(student.debrief().outcome.headline, "告警还会触发");
    assert_eq!(student.stored, "");
}

#[test]
fn a_response_after_navigating_away_is_stored_but_not_shown() {
    let mut tab = BrowserTab::open("#/drills/08");
    tab.queue_line("app");
    let late = tab.next_job().unwrap();
    tab.page.update(Msg::UrlChanged("#/drills".into()));
    tab.respond(late);
    assert_eq!(tab.page.route.fragment(), "#/drills");
    tab.send(Msg::Drill(DrillMsg::Retry));
    tab.navigate(tab.list().unfinished.clone().unwrap().fragment);
    assert_eq!(tab.recording().steps, [line("app")]);
}

#[test]
fn the_stage_costs_time_once_and_does_not_reveal_the_future() {
    let mut tab = BrowserTab::open("#/drills/08");
    for command in [Command::ShowStage, Command::ShowTerminal, Command::ShowStage] {
        tab.command(command);
    }
    assert_eq!(tab.recording().steps, [Step::Stage]);
    assert_eq!(tab.page.now().as_millis(), tab.incident().report.now_ms);
    assert_eq!(tab.page.run.sim.end(), tab.page.now());
    assert!(tab.page.staging.highlights.is_empty());
}

#[test]
fn bad_lines_bad_links_and_crashes_are_reported_and_the_drill_continues() {
    let mut tab = BrowserTab::open("#/drills/08");
    let error = |tab: &BrowserTab| tab.incident().error.as_ref().unwrap().to_string();
    tab.enter("app");
    tab.enter(&"x".repeat(3000));
    assert!(error(&tab).contains("longer than"));
    let complete = tab.page.route.fragment();
    for (link, expected) in [
        ("#/drills/77", "does not have the drill “77”"),
        ("#/drills/08?run=2AAAA", "later version"),
        ("#/drills/08?run=what", "cannot be read"),
    ] {
        tab.navigate(link.into());
        assert!(tab.list().error.as_ref().unwrap().to_string().contains(expected), "{link}");
    }
    tab.navigate(complete[..complete.len() - 3].into());
    assert!(error(&tab).contains("could be read: 0"));

    tab.enter("app");
    tab.queue_line("map");
    tab.next_job().unwrap();
    let crash = WorkerError::Crashed("out of memory".into());
    tab.page.update(Msg::Drill(DrillMsg::Response(Box::new(Err(crash)))));
    assert_eq!((tab.next_job(), tab.page.drills.is_busy()), (None, false));
    tab.worker = WorkerState::default();
    tab.enter("jobs");
    assert_eq!(tab.recording().steps, [line("app"), line("jobs")]);
    assert_eq!(tab.page.drills.failure, None);
}

#[test]
fn a_pasted_outage_is_played_but_neither_stored_nor_shared_with_a_class() {
    let mut tab = BrowserTab::open("#/drills/own");
    assert_eq!(tab.page.drills.screen, Some(Screen::OutageForm));
    let mut form = OutageForm::default();
    form.update(OutageMsg::Pasted("good morning".into()));
    assert!(form.servers(Lang::En).is_err());
    form.update(OutageMsg::Pasted(NODES.into()));
    assert_eq!(form.start_fragment(), None);
    let (servers, _) = form.servers(Lang::En).unwrap();
    form.update(OutageMsg::ServerToggled(
        servers.iter().find(|server| !server.is_down).unwrap().port,
    ));
    tab.navigate(form.start_fragment().unwrap());
    tab.finish_after(&["app"]);
    assert_eq!((tab.debrief().report.drill.as_str(), tab.stored.as_str()), ("own", ""));
    assert_eq!(tab.page.position_fragment().unwrap(), "#/drills");
    assert_eq!(
        tab.page.update(Msg::FrameRequest(FrameRequest::Run)),
        [Cmd::PostToParent(FrameEvent::Private)]
    );
}

#[test]
fn a_class_gets_reports_and_a_preview_does_not_change_the_run() {
    let (mut tab, mut worker) = (BrowserTab::open("#/drills/08"), WorkerState::default());
    for lang in Lang::ALL {
        assert_eq!(worker.run(ListDrills { lang }).unwrap().len(), Folder::built_in().len());
    }
    let before = tab.page.route.fragment();
    let preview = worker
        .run(PreviewLine { run: before.clone(), line: FORCE.into(), lang: Lang::En })
        .unwrap();
    assert_eq!(preview.output, "OK");
    assert_eq!(worker.run(report_run(&before)).unwrap().last_line, None);
    tab.enter(FORCE);
    let report = worker.run(report_run(&tab.page.route.fragment())).unwrap();
    assert_eq!(report.last_line, Some(preview));
    let finished = worker.run(report_run(&report.debrief_fragment)).unwrap();
    tab.command(Command::Finish);
    assert_eq!(finished.outcome.unwrap().headline, tab.debrief().outcome.headline);
    assert!(!finished.timeline.lost_at_ms.is_empty());
    assert!(worker.run(report_run("what")).unwrap_err().to_string().contains("cannot be read"));
}

#[test]
fn a_debrief_names_its_procedures_and_the_lab_notes_that_its_cluster_is_from_a_drill() {
    let mut tab = BrowserTab::open("#/drills/08");
    tab.command(Command::Finish);
    assert_eq!(tab.debrief().procedures[0].id, "start-server");
    assert!(!format!("{:?}", tab.debrief()).contains("[repair:"));
    for (fragment, notice) in [("#/learn", None), ("#/lab", Some(Notice::FromDrill))] {
        tab.page.update(Msg::UrlChanged(fragment.into()));
        assert_eq!(tab.page.notice, notice);
    }
}

#[test]
fn the_debrief_and_the_class_report_both_flag_a_gamble() {
    let mut tab = BrowserTab::open("#/drills/12");
    for command in ["CLUSTER BUMPEPOCH", "CONFIG SET cluster-node-timeout 5000", "CONFIG REWRITE"] {
        tab.enter(&format!("redis-cli -p 7001 {command}"));
    }
    tab.command(Command::Finish);
    tab.complete_debrief();
    assert_eq!(tab.debrief().outcome.headline, "Resolved (depended on luck)");
    assert!(tab.debrief().remarks.concat().contains("of 12 runs"));
    let report = WorkerState::default().run(report_run(&tab.page.route.fragment())).unwrap();
    assert_eq!(report.outcome.unwrap().headline, tab.debrief().outcome.headline);
}

#[test]
fn a_redundant_line_is_priced_together_with_the_line_that_it_repeats() {
    let mut tab = BrowserTab::open("#/drills/08");
    tab.finish_after(&["start 7002", "start 7002"]);
    tab.complete_debrief();
    let prices = tab.debrief().priced_lines.iter().flat_map(|line| &line.price);
    let joint = prices.filter(|price| {
        price.effects.iter().any(|(text, _)| text.contains("together with the command at"))
    });
    assert_eq!(joint.count(), 2);
}
