//! The terminal in a lesson, in the Lab and in a drill.

use slotscope_core::sim::HostIdx;
use slotscope_tutorial::Press;

use super::*;
use crate::{
    model::{
        ClockMsg, LessonMsg, Msg, Settings,
        tests::{at_lesson, press},
    },
    worker::{WorkerState, drill::Environment},
};

impl Page {
    /// The output of the last command in the terminal.
    pub(crate) fn last_output(&self) -> String {
        match self.transcript().pop() {
            Some(Row::Command(exchange)) => exchange.output.trim_end().into(),
            Some(Row::Separator(_)) | None => String::new(),
        }
    }
}

/// A page with its worker.
struct Browser {
    page: Page,
    worker: WorkerState,
}

impl Browser {
    fn open(fragment: &str) -> Self {
        let page = if fragment == LESSON {
            at_lesson("05", None)
        } else {
            Page::new(Settings::default(), 1).unwrap()
        };
        let mut browser = Self { page, worker: WorkerState::default() };
        browser.page.update(Msg::UrlChanged(fragment.into()));
        browser.serve(Vec::new());
        browser
    }

    fn serve(&mut self, mut cmds: Vec<Cmd>) {
        let Self { page, worker } = self;
        while let Some(Cmd::RunLine(job)) = cmds.pop() {
            cmds = page.update(Msg::Console(ConsoleMsg::Response(worker.run(*job))));
        }
        while let Some(job) =
            page.drills.next_job(&page.route, page.settings.lang, Environment::default)
        {
            page.update(Msg::Drill(DrillMsg::Response(Box::new(worker.run(job)))));
        }
        page.update(Msg::Lesson(LessonMsg::SkipAnimation));
    }

    fn enter(&mut self, line: &str) -> Vec<Cmd> {
        self.page.update(Msg::Console(ConsoleMsg::Run(line.into())))
    }

    fn run(&mut self, line: &str) -> String {
        let cmds = self.enter(line);
        self.serve(cmds);
        self.page.last_output()
    }
}

const LESSON: &str = "#/learn/05?at=turn";
const LAB: &str = "#/lab";
const DRILL: &str = "#/drills/01";

#[test]
fn the_same_lines_work_in_a_lesson_in_the_lab_and_in_a_drill() {
    for place in [LESSON, LAB, DRILL] {
        let mut browser = Browser::open(place);
        for (line, start) in [
            ("ping", "PONG"),
            ("$ valkey-cli -h localhost -p 7000 PING", "PONG"),
            ("ＣＬＵＳＴＥＲ　ＫＥＹＳＬＯＴ foo", "(integer) 12182"),
            ("CLUSTER NODES | grep myself | wc -l", "1"),
            ("ECHO 'a | b'", "\"a | b\""),
            ("ECHO <$5&>", "\"<$5&>\""),
            ("ECHO \"a", "A quote is not closed"),
            ("connect 7001", "Commands now go to 7001"),
            ("CONFIG GET port | tail -1", "7001"),
            ("127.0.0.1:7000> CONFIG GET port | tail -1", "7000"),
            ("127.0.0.1:6379> PING", "PONG"),
            ("MULTI", "OK"),
            ("PING", "QUEUED"),
            ("EXEC", "1) PONG"),
            ("redis-cli --cluster check | grep -c Performing", "1"),
            ("help", "GET foo"),
            ("clsuter nodes", "clsuter: command not found. Did you mean CLUSTER?"),
            ("connect 9", "There is no server 9"),
        ] {
            let output = browser.run(line);
            assert!(output.starts_with(start), "{place}: {line}: {output}");
        }
        assert!(browser.run("CLUSTER NDOES").ends_with("Did you mean CLUSTER NODES?"), "{place}");
        let id = browser.run("CLUSTER MYID | cut -c1-8");
        assert!(browser.run(&format!("CLUSTER FORGET {id}…")).contains("myself"), "{place}");
        browser.run("clear");
        assert_eq!(browser.page.transcript(), [], "{place}");
    }
}

#[test]
fn the_link_of_a_drill_keeps_the_server_of_each_bare_command() {
    let mut browser = Browser::open(DRILL);
    // The second line is typed before the first has been answered.
    browser.enter("connect 7001");
    assert_eq!(browser.run("CONFIG GET port | tail -1"), "7001");
    browser.run("log");
    assert_eq!(
        Browser::open(&browser.page.route.fragment()).page.transcript(),
        browser.page.transcript()
    );
}

#[test]
fn the_lab_follows_redirections_adds_servers_and_rewinds() {
    let mut lab = Browser::open(LAB);
    assert_eq!(lab.run("SET foo bar"), "(error) MOVED 12182 127.0.0.1:7002");
    assert!(lab.run("redis-cli -c -p 7001 SET foo bar").ends_with("\nOK"));
    assert_eq!(lab.run("GET foo"), "\"bar\"");
    lab.page.update(Msg::NodeClicked(HostIdx(1)));
    assert_eq!(lab.page.prompt_port(), 7001);
    lab.run("redis-cli -c");
    assert!(lab.run("GET foo").ends_with("\n\"bar\""));
    lab.run("valkey-server ./7006/valkey.conf");
    assert_eq!(lab.run("redis-cli -p 7006 DBSIZE"), "(integer) 0");
    lab.page.update(Msg::Clock(ClockMsg::StepBack));
    assert_eq!(lab.page.transcript(), []);
}

#[test]
fn a_task_is_done_by_lines_typed_ahead_and_opens_again_without_a_shell() {
    let mut lesson = Browser::open(LESSON);
    let is_met = |page: &Page| page.lesson.player.as_ref().unwrap().ticks().contains("turn");
    let first = lesson.enter("TO=$(redis-cli -p 7002 CLUSTER MYID)");
    lesson.enter("redis-cli -p 7002 CLUSTER SETSLOT 866 IMPORTING $(CLUSTER MYID)");
    lesson.enter("7000> CLUSTER SETSLOT 866 MIGRATING $TO");
    lesson.enter("MIGRATE 127.0.0.1 7002 '' 0 1000 KEYS $(CLUSTER GETKEYSINSLOT 866 9)");
    lesson.serve(first);
    assert_eq!((lesson.page.last_output().as_str(), is_met(&lesson.page)), ("OK", false));
    lesson.run("for p in 7002 7000; do redis-cli -p $p CLUSTER SETSLOT 866 NODE $TO; done");
    assert!(is_met(&lesson.page));
    let again = at_lesson("05", Some(lesson.page.lesson.progress().encode()));
    assert_eq!(again.run.picture.digest, lesson.page.run.picture.digest);
}

#[test]
fn the_transcript_survives_a_button_and_a_new_attempt() {
    let mut lesson = Browser::open(LESSON);
    lesson.run("clear");
    lesson.run("PING");
    let buttons = &lesson.page.lesson.screen().unwrap().buttons;
    let button =
        buttons.iter().position(|it| it.actions.iter().any(|line| line.contains("IMPORTING")));
    press(&mut lesson.page, Press::Button(button.unwrap(), Vec::new()));
    lesson.serve(Vec::new());
    let mut rows = lesson.page.transcript();
    assert!(transcript::to_text(&rows).starts_with("7000> PING\nPONG\n"));
    assert!(matches!(&rows[1], Row::Command(Exchange { origin: Some(Label::Text(_)), .. })));
    rows.push(Row::Separator(Label::Message("terminal-new-attempt".into())));
    lesson.page.update(Msg::Lesson(LessonMsg::RetryTask));
    assert_eq!(lesson.page.transcript(), rows);
}

#[test]
fn a_late_answer_or_a_failure_changes_nothing() {
    let mut lesson = Browser::open(LESSON);
    let late = lesson.enter("kill -9 7000");
    press(&mut lesson.page, Press::Next);
    let progress = lesson.page.lesson.progress();
    lesson.serve(late);
    assert_eq!(lesson.page.lesson.progress(), progress);
    let mut lesson = Browser::open(LESSON);
    lesson.enter("kill -9 7000");
    lesson.page.update(Msg::Console(ConsoleMsg::Response(Err(WorkerError::Load))));
    assert_eq!(lesson.page.lesson.terminal.failure, Some(WorkerError::Load));
    assert_eq!(lesson.run("PING"), "PONG");
}

#[test]
fn lines_outside_a_task_run_on_a_copy_that_lasts_for_the_screen() {
    let mut lesson = Browser::open(LESSON);
    lesson.page.update(Msg::Lesson(LessonMsg::Back));
    let state = |page: &Page| (page.lesson.progress(), page.run.picture.digest);
    let before = state(&lesson.page);
    lesson.run("redis-cli -c SET mine 1");
    let note = Row::Separator(Label::Message("terminal-on-copy".into()));
    assert_eq!(lesson.page.transcript().pop(), Some(note));
    assert_eq!(lesson.run("INCR mine"), "(integer) 2");
    assert_eq!(state(&lesson.page), before);
    lesson.page.update(Msg::Lesson(LessonMsg::Back));
    assert!(lesson.run("redis-cli -c GET mine").ends_with("(nil)"));
}

#[test]
fn the_prompt_starts_on_a_server_in_the_picture() {
    let mut page = at_lesson("06", None);
    page.update(Msg::UrlChanged("#/learn/06?at=turn".into()));
    assert_eq!(page.prompt_port(), 7002);
}

#[test]
fn a_late_reply_appears_once_below_its_command() {
    let mut lab = Browser::open(LAB);
    lab.run("CLUSTER SAVECONFIG");
    lab.run("BLPOP hello 1");
    lab.page.pause_at(lab.page.now().plus_ms(100));
    lab.run("7001> PING");
    lab.page.pause_at(lab.page.now().plus_ms(2000));
    assert_eq!(
        transcript::to_text(&lab.page.transcript()),
        "7000> CLUSTER SAVECONFIG\nOK\n7000> BLPOP hello 1\n(nil)\n7001> PING\nPONG\n"
    );
}
