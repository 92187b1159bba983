//! Loads `example/`, unchanged and with one mistake at a time.

use std::{
    fs,
    path::{Path, PathBuf},
};

use slotscope_tutorial::{
    Lang, Span,
    answer::{self, Answer, Block, Checker, Entry, Label},
    plain_text,
};

use super::source;

const PLAN: &str = "plan.txt";
const ENGLISH: &str = "answer.en.md";
const CHINESE: &str = "answer.zh.md";

fn example(lang: Lang) -> Answer {
    answer::load_dir(&source("tests/answers"), lang).unwrap().remove(0)
}

/// Copies the example into the folder of answers `name`. `edit` gets each file's name and text.
fn copy(name: &str, slug: &str, edit: impl Fn(&str, String) -> String) -> PathBuf {
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join("answers").join(name);
    fs::create_dir_all(dir.join(slug)).unwrap();
    for file in [PLAN, ENGLISH, CHINESE] {
        let text = fs::read_to_string(source("tests/answers/example").join(file)).unwrap();
        fs::write(dir.join(slug).join(file), edit(file, text)).unwrap();
    }
    dir
}

fn check(dir: &Path) -> String {
    let report = Checker::new(dir, &source(".")).unwrap().check("example");
    Vec::from_iter(report.errors.iter().map(ToString::to_string)).join("\n")
}

/// Each case has the text to replace, its replacement, and the line and cause of the error.
fn assert_reported(file: &str, cases: &[(&str, &str, &str)]) {
    assert_eq!(check(&source("tests/answers")), "");
    for (old, new, expected) in cases {
        let errors = check(&copy(file, "example", |name, text| {
            if name == file { text.replacen(old, new, 1) } else { text }
        }));
        assert!(errors.contains(&format!("{file}:{expected}")), "{new}: {errors}");
    }
}

#[test]
fn a_script_yields_a_transcript_and_frames() {
    let run = example(Lang::En).runs.remove(0);
    let [set, wait, info] = &run.exchanges[..] else { panic!("{:?}", run.exchanges) };
    assert_eq!((&*set.command, &*set.reply), ("SET foo A", "OK"));
    assert!(wait.at >= set.at.plus_ms(499), "an exchange has the simulated time of its reply");
    assert_eq!((&*info.reply, info.is_shortened), ("role:master", true));
    assert!(matches!(&run.transcript[3], Entry::Action { text, .. } if text == "7002 is killed."));
    let key =
        |value: Option<&str>| Label::Key { name: "foo".into(), value: value.map(String::from) };
    assert_eq!(run.frames[0].labels, [(7002, key(Some("A"))), (7005, key(None))]);
    assert_eq!(run.frames[1].caption, "The replica takes over");
    assert_eq!(run.frames[1].last, Some(Entry::Exchange(info.clone())));
}

#[test]
fn a_translation_has_the_same_run_and_resolved_links() {
    let answer = example(Lang::Zh);
    assert_eq!(answer.runs[0].journal, example(Lang::En).runs[0].journal);
    assert_eq!(plain_text(&answer.short), "会。主节点先回复，再复制。");
    let spans = answer.blocks().flat_map(Block::texts).flatten();
    let links =
        spans.filter_map(|span| if let Span::Link { to, .. } = span { Some(to) } else { None });
    assert_eq!(Vec::from_iter(links), ["answers/example/", "settings/#cluster-node-timeout"]);
}

#[test]
fn files_from_windows_mean_the_same() {
    let dir =
        copy("windows", "example", |_, text| format!("\u{feff}{}", text.replace('\n', "\r\n")));
    assert_eq!(answer::load_dir(&dir, Lang::Zh).unwrap(), [example(Lang::Zh)]);
}

#[test]
fn a_missing_translation_falls_back_to_english() {
    let dir = copy("untranslated", "example", |_, text| text);
    fs::remove_file(dir.join("example").join(CHINESE)).unwrap();
    assert_eq!(answer::load_dir(&dir, Lang::Zh).unwrap()[0].short, example(Lang::En).short);
}

#[test]
fn a_broken_answer_is_left_out_with_all_its_errors() {
    copy("two", "example", |_, text| text.replace("order 90", "order 90\nrelated broken"));
    let dir = copy("two", "broken", |_, text| text.replace("> OK", "> NO").replace("[0]", "[1]"));
    let (answers, errors) = answer::load_each(&dir, Lang::En);
    assert_eq!((answers, errors.len()), (vec![example(Lang::En)], 2));
    assert!(answer::load_dir(&dir, Lang::En).is_err());
}

#[test]
fn mistakes_in_a_plan_are_reported() {
    assert_reported(
        PLAN,
        &[
            ("topic lost-writes", "", "0: the row `topic` is missing"),
            ("06 power", "06 nowhere", "3: there is no screen `nowhere`"),
            ("lesson 06 power", "related nothing", "3: there is no answer `nothing`"),
            ("timeout 5000", "timeout soon", "5: as redis-7.0: "),
            ("frame lost", "# frame lost", "5: expected 2 or 3 frames"),
            ("SET foo A\n> OK", "SET bar A", "12: as redis-7.0: the command failed"),
            ("> OK", "> MOVED", "13: as redis-8: the reply does not contain `MOVED`: OK"),
            ("WAIT 1 500", "WAIT 1 0", "14: as redis-7.0: the command got no reply"),
            ("written 7002", "written 7009", "16: there is no server `7009`"),
            ("kill 7002", "kill 7009", "17: an action of the plan's nodes expected"),
            (
                "kill 7002",
                "wait T: saw Down",
                "17: as redis-7.0: `T: saw Down` did not become true",
            ),
            // Only Valkey words this differently.
            ("Failover election won", "the new master", "18: as valkey-9: no log line contains"),
            ("about:7001", "about:7002", "19: as redis-7.0: `T: never Fail{about:7002}` is false"),
            (
                "T: never Fail{about:7001}",
                "S: voters == 9",
                "19: as valkey-9: `S: voters == 9` is false; found: 3",
            ),
            (
                "T: never Fail{about:7001}",
                "S: always voters == 3",
                "19: expected a predicate without a mode",
            ),
            (
                "frame lost",
                "scene idle\ncluster 3 1\nframe lost",
                "22: expected a `>`, `log` or `holds` row",
            ),
        ],
    );
}

#[test]
fn mistakes_in_a_text_are_reported() {
    assert_reported(
        ENGLISH,
        &[
            ("verdict:", "verdikt:", "4: there is no key `verdikt`"),
            ("**Yes.**", "Yes.", "7: expected the verdict first"),
            ("copy.", &"word ".repeat(43), "7: the short answer has 51 words"),
            ("lost: The replica takes over", "", "9: the key `lost` is missing"),
            ("[0]", "[1]", "16: the text says 1, but `S:node(7005).keys` is 0"),
            ("```transcript", "```transcript\nscene: other", "18: there is no scene `other`"),
            ("```transcript\n```", "```transcript", "18: expected ``` at the end"),
            ("```transcript", "```mistake\nclaim: Never.", "18: expected a paragraph that refutes"),
            ("{#do}", "{#other}", "0: the section `{#do}` is missing"),
            ("answer:example", "answer:nothing", "25: there is no answer `nothing`"),
            ("answer:example", "anser:example", "25: there is no link target"),
            ("setting:cluster-node-timeout", "setting:timeot", "26: there is no setting `timeot`"),
        ],
    );
}

#[test]
fn a_translation_that_differs_is_reported() {
    assert_reported(
        CHINESE,
        &[
            ("```transcript\n```", "", "0: only the `en` text has the transcript of scene 1"),
            ("node(7005)", "node(7004)", "0: only the `zh` text has the number"),
            ("[0]", "[2]", "16: the text says 2"),
            ("** 主", "**主", "7: expected a space after"),
            ("再复制", &"字".repeat(95), "7: the short answer has 101 characters"),
        ],
    );
}
