//! Does Markdown become the screens that it should, and is a mistake told with its line?

use slotscope_core::{sim::World, time::Instant};

use super::*;
use crate::{
    action::Act,
    lesson::model::LinkTarget,
    predicate::{Facts, Query},
    text::Span,
};

const FRONT: &str = "---\nid: 01\nlang: en\ntitle: T\nminutes: 5\ncan: to know\n---\n";
const WORLD: &str = "seed 1\nnode 7000 slots 0-16383\nnode 7001 replicates 7000\nopen 2s\n";

/// A lesson of one screen, `#one`, whose body begins on line 10.
fn read(body: &str) -> Result<Lesson, (usize, String)> {
    read_with(&format!("## One {{#one}}\n\n{body}"), "screen one\n")
}

fn read_with(body: &str, clock: &str) -> Result<Lesson, (usize, String)> {
    let script = plan::parse(&format!("{WORLD}{clock}"))
        .map_err(|wrong| (wrong.line, wrong.cause.to_string()))?;
    parse(&format!("{FRONT}{body}"), &script).map_err(|fault| match fault {
        Fault::Words(wrong) | Fault::Plan(wrong) => (wrong.line, wrong.cause.to_string()),
    })
}

#[track_caller]
fn refuses(body: &str, line: usize, what: &str) {
    let (at, said) = read(body).expect_err("it should be refused");
    assert!(said.contains(what), "{said}");
    assert_eq!(at, line, "{said}");
}

#[test]
fn a_screen_has_words_buttons_and_doors() {
    let body = "One [suspects](term:pfail) `7000`, *twice*, at \
        [12](run:S:node(7000).offset).\n\nAnd so on.\n\n\
        ```command\nredis-cli -p 7000 PING\n```\n\n\
        ```do\nlabel: Kill 7001\naction: kill 7001\n```\n\n\
        ```do\nlabel: Ask\nblank: key = shoe | hat\naction: command 7000 GET <key>\nuntil: 10ms\n```\n\n\
        ```check\nid: dead\nwords: 7001 is down.\nclause: T: saw kill{node:7001}\nhint: Press.\n```\n\n\
        ```doors\nto: lesson 02\nlabel: Next\nto: lab\nlabel: Play\n```\n\n\
        ```leaves-out\nDisks.\n```\n";
    let lesson = read(body).unwrap();
    let screen = &lesson.screens[0];
    assert_eq!(screen.told.len(), 2);
    let said = &screen.told[0];
    assert!(matches!(&said[1], Span::Term { id, line, .. } if id == "pfail" && !line.is_empty()));
    assert!(matches!(&said[3], Span::Code { text } if text == "7000"));
    assert!(matches!(&said[5], Span::Emphasis { text } if text == "twice"));
    assert!(matches!(&said[7], Span::Run { ask, .. } if ask == "S:node(7000).offset"));
    assert_eq!(screen.command, ["redis-cli -p 7000 PING"]);
    assert!(screen.deeds[0].breaks() && screen.deeds[0].task.is_none());
    assert!(screen.deeds[1].task.is_some() && screen.deeds[1].blanks[0].values == ["shoe", "hat"]);
    assert_eq!(screen.doors[0].to, LinkTarget::Lesson("02".into()));
    assert_eq!(screen.checks[0].hints.len(), 1);
    let packed = postcard::to_allocvec(&lesson).unwrap();
    assert_eq!(postcard::from_bytes::<Lesson>(&packed).unwrap(), lesson);
}

#[test]
fn mistakes_are_named_with_their_line() {
    refuses("<b>x</b>\n", 10, "raw HTML");
    refuses("<div>\n</div>\n", 10, "raw HTML");
    refuses("![p](p.png)\n", 10, "cannot stand");
    refuses("- a\n- b\n", 10, "needs no list");
    refuses("[x](term:nothing)\n", 10, "no word `nothing`");
    refuses("[x](run:S:node(7000).ofset)\n", 10, "ofset");
    refuses("```chek\nid: a\n```\n", 11, "unknown type");
    refuses("```do\nlabel: x\naction: kil 7000\n```\n", 12, "an action of the plan's nodes");
    refuses("```do\nlabel: x\naction: kill 7009\n```\n", 12, "an action of the plan's nodes");
    refuses("```do\nlabel: x\naction: command 7000 GET <key>\n```\n", 11, "no `blank:` fills");
    refuses("```check\nid: a\nwords: w\nclause: L: lost ==\n```\n", 13, "column");
    refuses("```doors\nto: lessn 02\n```\n", 11, "lesson 04 | map");
    refuses("### Deep\n", 10, "only heading");
    let (line, what) = read_with("words\n", "screen one\n").unwrap_err();
    assert_eq!((line, what.contains("a screen begins with")), (8, true), "{what}");
}

#[test]
fn words_and_clock_have_the_same_screens() {
    let two = "## One {#one}\n\na\n\n## Two {#two}\n\nb\n";
    let lesson = read_with(two, "screen one\nscreen two\nuntil 3s\nover 1s\n").unwrap();
    assert_eq!(lesson.screens[1].clock.stretch.over_ms, 1000);
    for (clock, line, what) in [
        ("screen one\n", 12, "no row `screen two`"),
        ("screen one\nscreen three\n", 6, "here the lesson has the screen `two`"),
        ("screen one\nscreen two\nscreen three\n", 7, "the lesson has no screen `three`"),
        ("screen one\nuntl 3s\n", 6, "expected: in scene"),
        ("screen one\nuntil T: saw Fial\n", 6, "Fial"),
    ] {
        let (at, said) = read_with(two, clock).unwrap_err();
        assert!(said.contains(what), "{said}");
        assert_eq!(at, line, "{said}");
    }
}

#[test]
fn a_quiz_is_answered_by_the_run_or_by_its_author() {
    let quiz = |rows: &str| format!("```gate\nid: g\nquestion: q?\n{rows}```\n");
    let answers = "right: a\nholds: T: saw kill{node:7001}\nchoice: b\n";
    assert!(read(&quiz(&format!("{answers}rule: So.\n"))).is_ok());
    assert!(read(&quiz("right: a\nchoice: b\nrule: So.\n")).is_ok());
    refuses(&quiz("choice: a\nchoice: b\nrule: So.\n"), 11, "one answer is `right:`");
    refuses(&quiz(answers), 11, "a gate has a `rule`");
    refuses(&quiz("right: a\nrule: So.\n"), 11, "at least two choices");
    // A guess about the whole lesson: the last screen comes back to it.
    assert!(read(&quiz("choice: a\nwhy: yes\nchoice: b\nwhy: no\n")).is_ok());
}

#[test]
fn chinese_lines_join_without_a_space() {
    let lesson = read("它没有\n回答 `PING`\nfor\nlong\n").unwrap();
    let said = &lesson.screens[0].told[0];
    assert_eq!(said[0], Span::Text { text: "它没有回答 ".into() });
    assert_eq!(said[2], Span::Text { text: " for long".into() });
}

/// Whoever copies the example of the README has a lesson.
#[test]
fn the_example_of_the_readme_is_a_lesson() {
    let readme = include_str!("../../../../docs/writing-lessons.md");
    let between = |from: &str, to: &str| {
        let (_, rest) = readme.split_once(from).expect("it begins");
        rest.split_once(to).expect("it ends").0.to_owned() + "\n"
    };
    let script = plan::parse(&between("```text\n", "\n```")).expect("the plan is good");
    let lesson = parse(&between("````markdown\n", "\n````"), &script).expect("so are the words");
    assert_eq!(lesson.screens.len(), 3);
}

/// A cluster and sentinels in one world, and what lessons may ask of both.
#[test]
fn a_plan_may_have_sentinels_beside_a_cluster() {
    let text = "seed 10\ncluster 3 1\nconfig cluster-node-timeout 5000\nnode 6379 single\n\
        node 6380 copies 6379\nsentinel 26379 watches 6379 quorum 2\n\
        sentinel 26380 watches 6379 quorum 2\nsentinel 26381 watches 6379 quorum 2\n\
        config sentinel down-after-milliseconds m 5000\n\
        client every 100ms keys 100 timeout 1000ms\n\
        client every 100ms keys 100 timeout 1000ms knows 26379,26380\n\
        at 1s command 6380 PING\nat 8s kill 6379\nopen 16s\nscene other\nopen 1s\n";
    let script = plan::parse(text).unwrap();
    assert_eq!(script.scenes[1].before.len(), 1, "the application is there, too");
    let scene = &script.scenes[0];
    let mut world = World::new(scene.plan.clone()).unwrap();
    for (at, line) in &scene.before {
        world.seek(*at);
        let act = plan::check_act(line, &scene.plan).unwrap();
        let Act::World(actions) = act else { panic!("{act:?}") };
        actions.into_iter().for_each(|action| world.act(action));
    }
    world.seek(Instant::from_millis(16_000));
    let ask = |query: &str| Query::parse(query).unwrap().of(&world, Instant::ZERO);
    assert_eq!(ask("S:node(26380).master"), "6380");
    assert_eq!(ask("S:node(6380).role"), "master");
    assert_eq!(ask("T:count(Sentinel{sdown, about:6379, node:26379})"), "1");
    assert_eq!(ask("T:count(Sentinel{leads})"), "1");
    assert_eq!(ask("T:first(Sentinel{odown}.needed)"), "2");
    assert_eq!(ask("L:app(0).errors"), "0", "the cluster was left alone");
    assert_ne!(ask("L:app(1).errors"), "0");
    assert_eq!(ask("S:voters"), "3");
    assert_eq!(Facts::of(&world).running().count(), 6, "`for all n` means the cluster");
}

#[test]
fn a_link_leads_to_a_repair_procedure() {
    let lesson = read("First [check](repair:takeover).\n").unwrap();
    let link = Span::Link { text: "check".into(), to: "#/repairs/takeover".into() };
    assert_eq!(lesson.screens[0].told[0][1], link);
    refuses("First [check](repair:none).\n", 10, "no repair procedure `none`");
}

#[test]
fn what_depends_on_the_version_is_said_for_each() {
    let lesson = read("Tell [`all` of them](fact:forget).\n").unwrap();
    let Span::Fact { id, text, lines } = &lesson.screens[0].told[0][1] else {
        panic!("{:?}", lesson.screens[0].told)
    };
    assert_eq!((id.as_str(), text.as_str()), ("forget", "all of them"));
    assert!(lines[0].starts_with("Redis before 7.2: "), "{lines:?}");
    refuses("Tell [all](fact:none).\n", 10, "no fact `none`");
}
