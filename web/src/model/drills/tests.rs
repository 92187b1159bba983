//! The page and the worker of the drills together, without a browser.

use slotscope_annex::drills::{Node, Request};
use slotscope_drills::{Runs, WorkerState, report};
use slotscope_tutorial::drill::{Opened, Recording, Step};

use crate::{
    i18n::Lang,
    model::{Cmd, DrillMsg, FrameEvent, FrameRequest, Msg, Notice, Page, Route, Settings},
};

const FORCE: &str = "redis-cli -p 7005 CLUSTER FAILOVER FORCE";
const NODES: &str = include_str!("../../../../core/tests/cluster-nodes/redis-7.0-failed.txt");

/// A page with its worker, and what its browser keeps.
struct Tab {
    page: Page,
    desk: WorkerState,
    kept: String,
}

impl Tab {
    fn at(fragment: &str) -> Self {
        let page = Page::new(Settings::default(), 42).unwrap();
        let mut tab = Self { page, desk: WorkerState::default(), kept: String::new() };
        tab.say(Msg::Went(fragment.into()));
        tab
    }

    fn answer(&mut self, request: Request) {
        let request = Request { kept: self.kept.clone(), months: 2026 * 12, ..request };
        let reply = postcard::to_allocvec(&self.desk.serve(&request)).unwrap();
        for cmd in self.page.update(Msg::Drill(DrillMsg::Replied(Ok(reply)))) {
            if let Cmd::Remember(_, text) = cmd {
                self.kept = text;
            }
        }
    }

    /// Says something, and lets the worker answer all that follows, but for prices.
    fn say(&mut self, msg: Msg) {
        self.page.update(msg);
        self.page.drill_request().into_iter().for_each(|request| self.answer(request));
        while self.page.drills.is_busy() {
            let request = self.page.drill_request().unwrap();
            self.answer(request);
        }
        self.settle();
    }

    /// Frames without any time to spare, until the stage is where it belongs.
    fn settle(&mut self) {
        while self.page.drills.bound_for().is_some() {
            self.page.frame(0.0, 0.0, 0.0, || false);
        }
    }

    fn wish(&mut self, wish: &str) {
        self.say(Msg::Drill(DrillMsg::Wished(wish.into())));
    }

    fn price_all(&mut self) {
        while let Some(request) = self.page.drill_request() {
            self.answer(request);
        }
        self.settle();
    }

    fn all(&self, test_id: &str) -> Vec<&Node> {
        let mut all = vec![&self.page.drills.shown.as_ref().unwrap().screen];
        for at in 0.. {
            let Some(node) = all.get(at) else { break };
            all.extend(&node.children);
        }
        all.retain(|node| node.attribute("data-testid") == Some(test_id));
        all
    }

    fn text(&self, test_id: &str) -> String {
        self.all(test_id).into_iter().map(text).collect()
    }

    fn attribute(&self, test_id: &str, name: &str) -> String {
        self.all(test_id)[0].attribute(name).unwrap().into()
    }

    fn follow(&mut self, test_id: &str) {
        self.say(Msg::Went(self.attribute(test_id, "href")));
    }

    fn recording(&self) -> Recording {
        let Route::Drills { run: Some(run), .. } = &self.page.route else { panic!("no run") };
        let Opened::Whole(recording) = Recording::open(run) else { panic!("{run}") };
        recording
    }
}

fn text(node: &Node) -> String {
    node.text.clone() + &node.children.iter().map(text).collect::<String>()
}

fn line(text: &str) -> Step {
    Step::Line(text.into())
}

#[test]
fn a_trap_gets_its_price_and_another_try_begins_before_it() {
    let mut tab = Tab::at("#/drills/08");
    assert!(!tab.page.route.fragment().contains("too-old"));
    for wish in ["line app", &format!("line {FORCE}"), "line start 7002", "done"] {
        tab.wish(wish);
    }
    assert_eq!(tab.attribute("drill", "data-left"), "2");
    tab.price_all();
    assert_eq!(tab.attribute("drill-price", "data-harm"), "true");
    assert_eq!(tab.kept, "08 lost 1\n");

    // The stage stands before the line, and plays the same run on from there.
    let role =
        |tab: &Tab| tab.page.run.scene.nodes.iter().find(|it| it.port == 7005).unwrap().master;
    assert!(role(&tab).is_some());
    tab.wish(&format!("seek {}", tab.page.now().as_millis() + 4000));
    assert_eq!(role(&tab), None);

    tab.follow("drill-again");
    assert_eq!(tab.recording().steps, [line("app")]);
    tab.wish("line start 7002");
    tab.wish("done");
    assert_eq!(tab.kept, "08 quiet 2\n");
    tab.say(Msg::Went("#/drills".into()));
    let played = tab.all("drill-cell").into_iter().filter(|it| text(it).contains("Quiet night"));
    assert_eq!((played.count(), tab.all("drill-cell").len()), (1, 13));
}

#[test]
fn lines_that_are_typed_ahead_wait_for_their_turn() {
    let mut tab = Tab::at("#/drills/08");
    tab.page.update(Msg::Wished(FrameRequest::Line("app".into())));
    let first = tab.page.drill_request().unwrap();
    tab.page.update(Msg::Wished(FrameRequest::Line("map".into())));
    assert_eq!(tab.page.drill_request(), None);
    tab.answer(first);
    tab.wish("line clear");
    assert_eq!(tab.recording().steps, [line("app"), line("map")]);
    assert!(tab.all("drill-entry").is_empty());
    let recalled = [true, true, true, false, false]
        .map(|back| tab.page.drills.typed.borrow_mut().recall(back));
    assert_eq!(recalled, ["map", "app", "app", "map", ""]);
}

#[test]
fn a_page_follows_the_place_of_another_in_its_own_language_and_keeps_nothing() {
    let (mut front, mut student) = (Tab::at("#/drills/08"), Tab::at("#/drills/08"));
    student.say(Msg::LangChosen(Lang::Zh));
    for wish in ["line redis-cli -p 7005 DBSIZE", "hint", "done"] {
        front.wish(wish);
        student.say(Msg::Went(front.page.place().unwrap()));
        assert_eq!(student.text("drill-said"), front.text("drill-said"));
        assert_eq!(student.recording(), front.recording());
    }
    assert_eq!(
        (student.text("drill-verdict").as_str(), student.kept.as_str()),
        ("告警还会再来", "")
    );
}

#[test]
fn the_answer_to_an_address_that_was_left_is_not_shown() {
    let mut tab = Tab::at("#/drills/08");
    tab.page.update(Msg::Wished(FrameRequest::Line("app".into())));
    let late = tab.page.drill_request().unwrap();
    tab.page.update(Msg::Went("#/drills".into()));
    tab.answer(late);
    assert_eq!(tab.page.route.fragment(), "#/drills");
    tab.wish("");
    tab.follow("drill-go-on");
    assert_eq!(tab.recording().steps, [line("app")]);
}

#[test]
fn the_stage_costs_once_and_tells_nothing_of_what_comes() {
    let mut tab = Tab::at("#/drills/08");
    for wish in ["stage", "back", "stage", "interrupt"] {
        tab.wish(wish);
    }
    assert_eq!(tab.recording().steps, [Step::Stage]);
    assert_eq!(slotscope_tutorial::drill::clock(tab.page.now()), tab.text("drill-clock"));
    assert_eq!(tab.page.run.sim.end(), tab.page.now());
    assert!(tab.page.staging.points.is_empty());
}

#[test]
fn what_cannot_be_done_is_said_and_one_can_go_on() {
    let mut tab = Tab::at("#/drills/08");
    tab.wish("line app");
    tab.wish(&format!("line {}", "x".repeat(3000)));
    assert!(tab.text("drill-notice").contains("longer than"));
    let whole = tab.page.route.fragment();
    let links = [
        ("#/drills/77", "does not have the drill “77”", "shelf"),
        ("#/drills/08?run=2AAAA", "later version", "shelf"),
        ("#/drills/08?run=what", "cannot be read", "shelf"),
        (&whole[..whole.len() - 3], "could be read: 0", "incident"),
    ];
    for (link, sentence, face) in links {
        tab.say(Msg::Went(link.into()));
        assert!(tab.text("drill-notice").contains(sentence), "{link}");
        let screen = &tab.page.drills.shown.as_ref().unwrap().screen;
        assert_eq!(screen.attribute("data-face"), Some(face));
    }

    tab.wish("line app");
    tab.page.update(Msg::Wished(FrameRequest::Line("map".into())));
    tab.page.drill_request().unwrap();
    tab.page.update(Msg::Drill(DrillMsg::Replied(Err("out of memory".into()))));
    assert_eq!((tab.page.drill_request(), tab.page.drills.is_busy()), (None, false));
    tab.desk = WorkerState::default();
    tab.wish("line jobs");
    assert_eq!(
        (tab.recording().steps, tab.page.drills.failure),
        (vec![line("app"), line("jobs")], None)
    );
}

#[test]
fn an_outage_of_one_s_own_is_played_but_neither_kept_nor_told() {
    let mut tab = Tab::at("#/drills/own");
    tab.wish("paste good morning");
    assert_eq!((tab.all("drill-notice").len(), tab.all("own-died").len()), (1, 0));
    tab.wish(&format!("paste {NODES}"));
    assert!(tab.all("own-begin").is_empty());
    let mut wishes = tab.all("own-died").into_iter().filter_map(|it| it.attribute("data-wish"));
    let wish = wishes.find(|wish| !wish.is_empty()).unwrap().to_owned();
    tab.wish(&wish);
    tab.follow("own-begin");
    tab.wish("line app");
    tab.wish("done");
    assert_eq!((tab.attribute("drill", "data-face").as_str(), tab.kept.as_str()), ("debrief", ""));
    assert_eq!(tab.page.place().unwrap(), "#/drills");
    assert_eq!(tab.page.update(Msg::Wished(FrameRequest::Run)), [Cmd::Tell(FrameEvent::Private)]);
}

#[test]
fn a_class_is_told_of_a_run_and_may_peek_without_changing_it() {
    let (mut tab, mut runs) = (Tab::at("#/drills/08"), Runs::default());
    let before = tab.page.route.fragment();
    let peeked = report::peek(&mut runs, &before, FORCE, "en").unwrap();
    assert!(report::run(&mut runs, &before, "en").unwrap()["last"].is_null());
    tab.wish(&format!("line {FORCE}"));
    let told = report::run(&mut runs, &tab.page.route.fragment(), "en").unwrap();
    assert_eq!((&told["last"], peeked["output"].as_str()), (&peeked, Some("OK")));
    let closed = report::run(&mut runs, told["closed"].as_str().unwrap(), "en").unwrap();
    tab.wish("done");
    assert_eq!(closed["verdict"]["words"], tab.text("drill-verdict"));
    assert!(!closed["strip"]["lost"].as_array().unwrap().is_empty());
    assert!(report::run(&mut runs, "what", "en").unwrap_err().contains("cannot be read"));
}

#[test]
fn a_debrief_links_to_its_procedures_and_the_lab_says_whose_cluster_it_shows() {
    let mut tab = Tab::at("#/drills/08");
    tab.wish("done");
    assert_eq!(tab.attribute("drill-procedure", "href"), "#/repairs/start-server");
    assert!(!tab.text("drill").contains("[repair:"));
    for (fragment, notice) in [("#/learn", None), ("#/lab", Some(Notice::FromDrill))] {
        tab.page.update(Msg::Went(fragment.into()));
        assert_eq!(tab.page.notice, notice);
    }
}

#[test]
fn the_page_and_a_class_call_a_gamble_one() {
    let mut tab = Tab::at("#/drills/12");
    for command in ["CLUSTER BUMPEPOCH", "CONFIG SET cluster-node-timeout 5000", "CONFIG REWRITE"] {
        tab.wish(&format!("line redis-cli -p 7001 {command}"));
    }
    tab.wish("done");
    tab.price_all();
    assert_eq!(tab.text("drill-verdict"), "Quiet night, but it was a gamble");
    assert!(tab.text("drill-remark").contains("of 12 runs"));
    let told = report::run(&mut Runs::default(), &tab.page.route.fragment(), "en").unwrap();
    assert_eq!(told["verdict"]["words"], tab.text("drill-verdict"));
}

#[test]
fn a_line_that_changed_nothing_is_listed_with_the_one_that_it_stands_in_for() {
    let mut tab = Tab::at("#/drills/08");
    for wish in ["line start 7002", "line start 7002", "done"] {
        tab.wish(wish);
    }
    tab.price_all();
    let prices = tab.all("drill-price").into_iter().map(text);
    assert_eq!(prices.filter(|it| it.contains("together with the line at")).count(), 2);
}
