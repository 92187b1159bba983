//! Tests of the lesson parser: its output, and the line and cause of its errors.

use slotscope_core::{sim::World, time::Instant};

use super::*;
use crate::{
    action::LessonAction,
    lesson::{TaskState, model::LinkTarget, player::Press},
    predicate::{Query, WorldState},
    text::Span,
};

const FRONT: &str = "---\nid: 01\nlang: en\ntitle: T\nminutes: 5\ncan: to know\n---\n";
const WORLD: &str = "seed 1\nnode 7000 slots 0-16383\nnode 7001 replicates 7000\nopen 2s\n";

/// A lesson of one screen, `#one`, whose body begins on line 10.
fn parse_screen(body: &str) -> Result<Lesson, (usize, String)> {
    parse_lesson(&format!("## One {{#one}}\n\n{body}"), "screen one\n")
}

fn parse_lesson(body: &str, screen_plan: &str) -> Result<Lesson, (usize, String)> {
    let lesson_plan = plan::parse(&format!("{WORLD}{screen_plan}"))
        .map_err(|error| (error.line, error.cause.to_string()))?;
    parse(&format!("{FRONT}{body}"), &lesson_plan).map_err(|source_error| match source_error {
        SourceError::Markdown(error) | SourceError::Plan(error) => {
            (error.line, error.cause.to_string())
        }
    })
}

#[track_caller]
fn assert_rejected(body: &str, line: usize, cause: &str) {
    let (at, message) = parse_screen(body).expect_err("it should be refused");
    assert!(message.contains(cause), "{message}");
    assert_eq!(at, line, "{message}");
}

#[test]
fn a_screen_has_text_buttons_and_links() {
    let body = "One [suspects](term:pfail) `7000`, *twice*, at \
        [12](run:S:node(7000).offset).\n\nAnd so on.\n\n\
        ```command\nredis-cli -p 7000 PING\n```\n\n\
        ```do\nlabel: Kill 7001\naction: kill 7001\n```\n\n\
        ```do\nlabel: Ask\nblank: key = shoe | hat\naction: command 7000 GET <key>\nuntil: 10ms\n```\n\n\
        ```check\nid: dead\nwords: 7001 is down.\nclause: T: saw kill{node:7001}\nhint: Press.\n```\n\n\
        ```doors\nto: lesson 02\nlabel: Next\nto: lab\nlabel: Play\n```\n\n\
        ```leaves-out\nDisks.\n```\n";
    let lesson = parse_screen(body).unwrap();
    let screen = &lesson.screens[0];
    assert_eq!(screen.paragraphs.len(), 2);
    let spans = &screen.paragraphs[0];
    assert!(matches!(&spans[1], Span::Term { id, line, .. } if id == "pfail" && !line.is_empty()));
    assert!(matches!(&spans[3], Span::Code { text } if text == "7000"));
    assert!(matches!(&spans[5], Span::Emphasis { text } if text == "twice"));
    assert!(matches!(&spans[7], Span::Run { ask, .. } if ask == "S:node(7000).offset"));
    assert_eq!(screen.command, ["redis-cli -p 7000 PING"]);
    assert!(screen.buttons[0].is_destructive() && screen.buttons[0].task.is_none());
    assert!(
        screen.buttons[1].task.is_some() && screen.buttons[1].inputs[0].values == ["shoe", "hat"]
    );
    assert_eq!(screen.next_links[0].to, LinkTarget::Lesson("02".into()));
    assert_eq!(screen.checks[0].hints.len(), 1);
    let packed = postcard::to_allocvec(&lesson).unwrap();
    assert_eq!(postcard::from_bytes::<Lesson>(&packed).unwrap(), lesson);
}

#[test]
fn errors_have_their_line_and_cause() {
    assert_rejected("<b>x</b>\n", 10, "raw HTML");
    assert_rejected("<div>\n</div>\n", 10, "raw HTML");
    assert_rejected("![p](p.png)\n", 10, "cannot stand");
    assert_rejected("- a\n- b\n", 10, "needs no list");
    assert_rejected("[x](term:nothing)\n", 10, "no word `nothing`");
    assert_rejected("[x](run:S:node(7000).ofset)\n", 10, "ofset");
    assert_rejected("```chek\nid: a\n```\n", 11, "unknown type");
    assert_rejected(
        "```do\nlabel: x\naction: kil 7000\n```\n",
        12,
        "an action of the plan's nodes",
    );
    assert_rejected(
        "```do\nlabel: x\naction: kill 7009\n```\n",
        12,
        "an action of the plan's nodes",
    );
    assert_rejected(
        "```do\nlabel: x\naction: command 7000 GET <key>\n```\n",
        11,
        "no `blank:` fills",
    );
    assert_rejected("```check\nid: a\nwords: w\nclause: L: lost ==\n```\n", 13, "column");
    assert_rejected("```doors\nto: lessn 02\n```\n", 11, "lesson 04 | map");
    assert_rejected("### Deep\n", 10, "only heading");
    let (line, cause) = parse_lesson("words\n", "screen one\n").unwrap_err();
    assert_eq!((line, cause.contains("a screen begins with")), (8, true), "{cause}");
}

#[test]
fn markdown_and_plan_must_have_the_same_screens() {
    let two = "## One {#one}\n\na\n\n## Two {#two}\n\nb\n";
    let lesson = parse_lesson(two, "screen one\nscreen two\nuntil 3s\nover 1s\n").unwrap();
    assert_eq!(lesson.screens[1].plan.segment.animation_ms, 1000);
    for (screen_plan, line, cause) in [
        ("screen one\n", 12, "no row `screen two`"),
        ("screen one\nscreen three\n", 6, "here the lesson has the screen `two`"),
        ("screen one\nscreen two\nscreen three\n", 7, "the lesson has no screen `three`"),
        ("screen one\nuntl 3s\n", 6, "expected: in scene"),
        ("screen one\nuntil T: saw Fial\n", 6, "Fial"),
    ] {
        let (at, message) = parse_lesson(two, screen_plan).unwrap_err();
        assert!(message.contains(cause), "{message}");
        assert_eq!(at, line, "{message}");
    }
}

#[test]
fn a_quiz_is_answered_by_the_run_or_by_its_author() {
    let quiz = |rows: &str| format!("```gate\nid: g\nquestion: q?\n{rows}```\n");
    let answers = "right: a\nholds: T: saw kill{node:7001}\nchoice: b\n";
    assert!(parse_screen(&quiz(&format!("{answers}rule: So.\n"))).is_ok());
    assert!(parse_screen(&quiz("right: a\nchoice: b\nrule: So.\n")).is_ok());
    assert_rejected(&quiz("choice: a\nchoice: b\nrule: So.\n"), 11, "one answer is `right:`");
    assert_rejected(&quiz(answers), 11, "a gate has a `rule`");
    assert_rejected(&quiz("right: a\nrule: So.\n"), 11, "at least two choices");
    // A guess about the whole lesson: the last screen comes back to it.
    assert!(parse_screen(&quiz("choice: a\nwhy: yes\nchoice: b\nwhy: no\n")).is_ok());
}

#[test]
fn chinese_lines_join_without_a_space() {
    let lesson = parse_screen("它没有\n回答 `PING`\nfor\nlong\n").unwrap();
    let spans = &lesson.screens[0].paragraphs[0];
    assert_eq!(spans[0], Span::Text { text: "它没有回答 ".into() });
    assert_eq!(spans[2], Span::Text { text: " for long".into() });
}

/// Authors copy this example, so it has to parse.
#[test]
fn the_example_in_the_guide_parses() {
    let guide = include_str!("../../../../docs/writing-lessons.md");
    let between = |from: &str, to: &str| {
        let (_, rest) = guide.split_once(from).expect("it begins");
        rest.split_once(to).expect("it ends").0.to_owned() + "\n"
    };
    let lesson_plan = plan::parse(&between("```text\n", "\n```")).expect("the plan is good");
    let lesson =
        parse(&between("````markdown\n", "\n````"), &lesson_plan).expect("so are the words");
    assert_eq!(lesson.screens.len(), 3);
}

/// Predicates can query a cluster and sentinels in the same world.
#[test]
fn a_plan_may_have_sentinels_beside_a_cluster() {
    let text = "seed 10\ncluster 3 1\nconfig cluster-node-timeout 5000\nnode 6379 single\n\
        node 6380 copies 6379\nsentinel 26379 watches 6379 quorum 2\n\
        sentinel 26380 watches 6379 quorum 2\nsentinel 26381 watches 6379 quorum 2\n\
        config sentinel down-after-milliseconds m 5000\n\
        client every 100ms keys 100 timeout 1000ms\n\
        client every 100ms keys 100 timeout 1000ms knows 26379,26380\n\
        at 1s command 6380 PING\nat 8s kill 6379\nopen 16s\nscene other\nopen 1s\n";
    let lesson_plan = plan::parse(text).unwrap();
    assert_eq!(lesson_plan.scenes[1].setup.len(), 1, "the application is there, too");
    let scene = &lesson_plan.scenes[0];
    let mut world = World::new(scene.plan.clone()).unwrap();
    for (at, line) in &scene.setup {
        world.seek(*at);
        let act = plan::validate_action(line, &scene.plan).unwrap();
        let LessonAction::World(actions) = act else { panic!("{act:?}") };
        actions.into_iter().for_each(|action| world.act(action));
    }
    world.seek(Instant::from_millis(16_000));
    let ask = |query: &str| Query::parse(query).unwrap().evaluate(&world, Instant::ZERO);
    assert_eq!(ask("S:node(26380).master"), "6380");
    assert_eq!(ask("S:node(6380).role"), "master");
    assert_eq!(ask("T:count(Sentinel{sdown, about:6379, node:26379})"), "1");
    assert_eq!(ask("T:count(Sentinel{leads})"), "1");
    assert_eq!(ask("T:first(Sentinel{odown}.needed)"), "2");
    assert_eq!(ask("L:app(0).errors"), "0", "the cluster was left alone");
    assert_ne!(ask("L:app(1).errors"), "0");
    assert_eq!(ask("S:voters"), "3");
    assert_eq!(WorldState::capture(&world).running().count(), 6, "`for all n` means the cluster");
}

#[test]
fn a_link_leads_to_a_repair_procedure() {
    let lesson = parse_screen("First [check](repair:takeover).\n").unwrap();
    let link = Span::Link { text: "check".into(), to: "#/repairs/takeover".into() };
    assert_eq!(lesson.screens[0].paragraphs[0][1], link);
    assert_rejected("First [check](repair:none).\n", 10, "no repair procedure `none`");
}

#[test]
fn a_fact_link_has_a_line_for_each_version() {
    let lesson = parse_screen("Tell [`all` of them](fact:forget).\n").unwrap();
    let Span::Fact { id, text, lines } = &lesson.screens[0].paragraphs[0][1] else {
        panic!("{:?}", lesson.screens[0].paragraphs)
    };
    assert_eq!((id.as_str(), text.as_str()), ("forget", "all of them"));
    assert!(lines[0].starts_with("Redis before 7.2: "), "{lines:?}");
    assert_rejected("Tell [all](fact:none).\n", 10, "no fact `none`");
}

/// The verdict after pressing buttons of a task: 0 passes it, 1 fails it, and 2 resets it.
fn verdict_after(sentences: &str, buttons: &[usize]) -> (TaskState, Option<String>) {
    let body = format!(
        "{sentences}\n\nStop the replica.\n\n\
        ```do\nlabel: Replica\naction: kill 7001\nuntil: 1s\n```\n\n\
        ```do\nlabel: Master\naction: kill 7000\nuntil: 1s\n```\n\n\
        ```do\nlabel: Reset\naction: begin-again\n```\n\n\
        ```check\nid: stop\nwords: Only 7001 is down.\noptional: yes\n\
        clause: T: saw kill{{7001}}\nclause: T: never kill{{7000}}\n```\n"
    );
    let mut player = Player::open(parse_screen(&body).unwrap().into()).unwrap();
    for button in buttons {
        player.press(&Press::Button(*button, Vec::new())).unwrap();
    }
    let stop = player.current_stop();
    (stop.verdict.state, player.screen(stop).explain(stop.verdict).map(|it| it.text.to_owned()))
}

#[test]
fn the_first_matching_verdict_is_shown_and_a_pass_lasts_until_the_reset() {
    let text =
        "[No](<failed:T: saw kill{7000}>) [Yes](<passed:T: saw kill>) [Go](<if:T: never kill>)";
    for (buttons, state, sentence) in [
        (&[][..], TaskState::Open, "Go"),
        (&[1], TaskState::Failed, "No"),
        (&[0, 1], TaskState::Passed, "Yes"),
        (&[0, 2], TaskState::Open, "Go"),
        (&[1, 2, 0], TaskState::Passed, "Yes"),
    ] {
        assert_eq!(verdict_after(text, buttons), (state, Some(sentence.into())), "{buttons:?}");
    }
}

#[test]
fn the_check_decides_where_verdicts_are_missing_or_wrong() {
    assert_eq!(verdict_after("", &[0]), (TaskState::Passed, None));
    assert_eq!(
        verdict_after("[Down](<if:T: saw kill>)", &[1]),
        (TaskState::Failed, Some("Down".into()))
    );
    assert_eq!(verdict_after("[Yes](<passed:T: saw kill>)", &[1]), (TaskState::Failed, None));
}
