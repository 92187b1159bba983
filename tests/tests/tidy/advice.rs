//! Checks that only the repair procedures recommend actions that can lose data.
//!
//! A passage that names such an action must refer to a procedure, or `tests/data/not-advice.txt` must quote the
//! words and say why they are not advice. `advice/passages.rs` finds the passages. The actions are found by
//! patterns, so a new way to say "restart it" needs a new pattern.

#[path = "advice/passages.rs"]
mod passages;

use std::{collections::BTreeMap, fs, sync::LazyLock};

use regex_lite::Regex;
use slotscope_tutorial::{Lang, repairs};

use self::passages::{Kind, Passage};
use super::{File, assert_none, files, root};

const DECLARATIONS: &str = "tests/data/not-advice.txt";

fn regex(alternatives: &[&str]) -> Regex {
    Regex::new(&alternatives.join("|")).unwrap()
}

/// Commands, settings and tools that can drop data.
static COMMAND: LazyLock<Regex> = LazyLock::new(|| {
    regex(&[
        r"\b(FORCE|TAKEOVER|FORGET|RESET|REPLICATE|REPLICAOF|SLAVEOF|SETSLOT|BUMPEPOCH)\b",
        r"\b(FLUSH(ALL|DB|SLOTS)|(ADD|DEL)SLOTS(RANGE)?|SENTINEL (FAILOVER|REMOVE|MONITOR))\b",
        r"(?i:\bcluster (failover (force|takeover)|forget|reset|replicate|setslot)\b|\b(replica|slave)of no one)",
        r"\b(master|prim\w+)auth\b|validity-factor|cluster[ -]fix|--fix\b|\bdel-node\b",
    ])
});

/// The same actions as instructions in plain words, and the lines that throw a server away.
static INSTRUCTION: LazyLock<Regex> = LazyLock::new(|| {
    let english = [
        r"restart( (it|them|that|this|the|each|one|all|both)\b| [{\d]|[;.,])",
        r"start (it|them|those|both|one of|the (\w+ )?(server|master|replica|node)s?)\b|start [{\d]",
        r"bring [^.;,]* back|promote (a|the|it|one|that)\b|(repoint|reset) (it|the|them)\b|fail over\b",
        r"(delete|remove|move) (the |its |that |this )?(\w+ )?(files?|nodes\.conf|dump\.rdb|appendonlydir)\b",
        r"restore [^.;,]*\b(backup|file|data)\b",
    ];
    let clause = r"(^|[.;:,!?] |\b(and|then|or|first|please|you can|you should) )";
    regex(&[
        &format!("(?i:{clause}({}))", english.join("|")),
        r"(请|再|然后|或者)先?(重启|重新启动|启动(它|主节点|旧|节点|服务器))",
        r"(请|再|然后|或者)先?(删除|删掉|移走)[^，。；]*(文件|nodes\.conf)",
        r"\brm -|\bNOSAVE\b",
        r"从备份恢复|恢复备份|手动提升",
    ])
});

/// What turns a report that names a command into advice.
static RECOMMENDS: LazyLock<Regex> = LazyLock::new(|| {
    regex(&[
        r"(^|[.;:,] |\b(then|please|should|must|can) )(?i:run|send|use|type|try|set|remove) ",
        r"cluster fix|请(执行|运行|发送|用|先)|应该(执行|运行|发送|用)|可以用",
    ])
});

/// `[repair:ID]`, a lesson's `[words](repair:ID)`, or the command that prints the procedure.
static REFERENCE: LazyLock<Regex> =
    LazyLock::new(|| regex(&[r"(?:[\[(]repair:|slotscope repairs )([a-z][a-z-]*)"]));

/// Words that name an action and recommend nothing, in the files whose path begins with `path`.
struct Declaration {
    line: usize,
    path: String,
    words: String,
}

fn declarations(text: &str) -> Vec<Declaration> {
    let mut path = "";
    let mut all = Vec::new();
    for (line, row) in (1..).zip(text.lines()).filter(|(_, row)| !row.starts_with('#')) {
        match row.trim().split_once(' ') {
            None => assert!(row.is_empty(), "{DECLARATIONS}:{line}: words expected"),
            Some(("in", rest)) => path = rest,
            Some(("describes" | "warns" | "simulator" | "lab", words)) => {
                all.push(Declaration { line, path: path.into(), words: words.trim().into() });
            }
            Some((other, _)) => panic!("{DECLARATIONS}:{line}: unknown reason `{other}`"),
        }
    }
    all
}

/// The first action that `text` names.
fn action(text: &str, kind: Kind) -> Option<&str> {
    let (command, instruction) = (COMMAND.find(text), || INSTRUCTION.find(text));
    let found = match kind {
        Kind::Instruction | Kind::Text => command.or_else(instruction),
        Kind::Report => command.filter(|_| RECOMMENDS.is_match(text)),
        Kind::LabStep => command,
    };
    found.map(|found| found.as_str())
}

/// The language that a path names, and the path of the English original.
fn split_language(path: &str) -> (Lang, String) {
    let translation = Lang::ALL.into_iter().find_map(|lang| {
        let id = lang.id();
        let english = path.replace(&format!(".{id}."), ".en.").replace(&format!("/{id}/"), "/en/");
        (english != path).then_some((lang, english))
    });
    translation.unwrap_or_else(|| (Lang::En, path.to_owned()))
}

/// Everything that is wrong with these files.
fn violations(files: &[File], declarations: &[Declaration]) -> Vec<String> {
    let mut found = Vec::new();
    let mut unused: Vec<&Declaration> = declarations.iter().collect();
    // How many more times English refers to a procedure than Chinese, in a file and its translation.
    let mut surplus: BTreeMap<(String, String), i32> = BTreeMap::new();
    for file in files {
        let (lang, english_path) = split_language(&file.path);
        // Messages in the code are in English only, and other translations may be incomplete.
        let is_paired = !file.path.ends_with(".rs") && [Lang::En, Lang::Zh].contains(&lang);
        for Passage { line, kind, mut text } in passages::extract(file, files) {
            let location = format!("{}:{line}", file.path);
            let ids: Vec<String> = REFERENCE.captures_iter(&text).map(|it| it[1].into()).collect();
            for id in &ids {
                if repairs::ids().all(|known| known != id) {
                    found.push(format!("{location}: there is no procedure `{id}`"));
                }
                if is_paired {
                    let is_chinese = text.contains(passages::is_han);
                    *surplus.entry((english_path.clone(), id.clone())).or_default() +=
                        if is_chinese { -1 } else { 1 };
                }
            }
            if !ids.is_empty() || action(&text, kind).is_none() {
                continue;
            }
            let applies =
                |it: &&Declaration| kind != Kind::Instruction && english_path.starts_with(&it.path);
            for declaration in declarations.iter().filter(applies) {
                if text.contains(&declaration.words) {
                    text = text.replace(&declaration.words, "_");
                    unused.retain(|it| it.line != declaration.line);
                }
            }
            found.extend(
                action(&text, kind).map(|action| format!("{location}: `{action}` in: {text}")),
            );
        }
    }
    let uneven = surplus.iter().filter(|(_, surplus)| **surplus != 0);
    found.extend(uneven.map(|((path, id), _)| format!("{path}: one language lacks `{id}`")));
    found.extend(unused.iter().map(|it| format!("{DECLARATIONS}:{}: no text needs this", it.line)));
    found
}

#[test]
fn advice_that_can_lose_data_refers_to_the_catalogue() {
    let declared = declarations(&fs::read_to_string(root().join(DECLARATIONS)).unwrap());
    assert_none(
        "refer to a repair procedure (docs/writing-diagnoses.md, \"Repair procedures\")",
        &violations(&files(""), &declared),
    );
}

fn check(path: &str, text: &str, declared: &str) -> Vec<String> {
    violations(&[File { path: path.into(), text: text.into() }], &declarations(declared))
}

#[test]
fn the_guard_finds_advice_in_every_kind_of_text() {
    let answers = "tutorial/locales/en/log-rules/new.ftl";
    let advice = [
        (answers, "  .advice = If it is gone for good, send CLUSTER FORGET."),
        (answers, "  .advice = 请去掉 masterauth。"),
        (answers, "  .advice = Free some space, then restart it."),
        (answers, "  .advice = 腾出空间，然后重启。"),
        (answers, "  .advice = Delete nodes.conf."),
        (answers, "  .why = It is stuck. Run CLUSTER RESET."),
        (
            "tutorial/locales/en/log-lines/slots.ftl",
            "line = \"redis-cli --cluster fix\" finishes it.",
        ),
        ("tutorial/locales/en/diagnose/new.ftl", "old-ids = CLUSTER FORGET removes them."),
        ("native/locales/en/new.ftl", "a = { $n ->\n  *[other] Restart them.\n}"),
        ("tutorial/new/kind.toml", "advice = \"Type cluster failover force\""),
        ("tutorial/drills/90-x/drill.en.md", "## Hints {#hints}\n\n- Look.\n- Use FORCE."),
        ("tutorial/lessons/90-x/lesson.zh.md", "## 一 {#a}\n\n用 TAKEOVER。"),
        ("tutorial/lessons/90-x/lesson.en.md", "```gate\nrule: Always use FORCE.\n```"),
        ("tutorial/lessons/90-x/hands.txt", "en Repair it.\n$ redis-cli --cluster fix :7000"),
        ("tutorial/situations/90-x.txt", "en story: Send REPLICAOF NO ONE."),
        ("tutorial/locales/en/facts.ftl", "fact =\n  .redis = send CLUSTER FORGET"),
        ("tutorial/lessons/90-x/notes.en.txt", "say Restart it."),
        ("web/locales/en/page.ftl", "tip = Try SETSLOT STABLE."),
        (
            "native/src/new.rs",
            "fn f() { say('\"', \"To keep them, type CLUSTER \\\n FAILOVER TAKEOVER\") }",
        ),
    ];
    for (path, text) in advice {
        assert_eq!(check(path, text, "").len(), 1, "{path}: {text}");
    }
}

#[test]
fn an_answer_may_ask_about_a_command_but_not_recommend_it() {
    let path = "tutorial/answers/new/answer.en.md";
    for advice in [
        "---\nverdict: Use TAKEOVER.\n---",
        "**Restart it.** That helps.",
        "## Why {#why}\nIt is stuck.\nSend `CLUSTER RESET`.",
        "## What to do {#do}\n### Delete nodes.conf",
        "## What to do {#do}\n- `CLUSTER FORGET` helps.",
    ] {
        assert_eq!(check(path, advice, "").len(), 1, "{advice}");
    }
    let questions = "---\nalso: use FORCE\n---\n### Is FORCE safe?";
    assert_eq!(check(path, questions, ""), [""; 0]);
    let found = check(path, "```command\nFLUSHALL\n```", "in tutorial/\ndescribes FLUSHALL");
    assert!(found[0].contains("`FLUSHALL`"), "{found:?}");
}

#[test]
fn a_worksheet_command_needs_a_reference_in_the_text_of_its_own_step() {
    let files = [
        (
            "tutorial/lessons/90-x/worksheet.txt",
            "step a\n$ CLUSTER FORGET\nstep b\n$ CLUSTER RESET",
        ),
        (
            "tutorial/locales/en/worksheets.ftl",
            "a = [repair:forget-node]\nb = Type:\nc = Use FORCE.",
        ),
        ("tutorial/locales/zh/worksheets.ftl", "a = 见[repair:forget-node]\nb = 输入："),
    ];
    let found =
        violations(&files.map(|(path, text)| File { path: path.into(), text: text.into() }), &[]);
    let actions = Vec::from_iter(found.iter().filter_map(|it| it.split('`').nth(1)));
    assert_eq!(actions, ["CLUSTER RESET", "CLUSTER RESET", "FORCE"]);
}

#[test]
fn the_guard_accepts_known_references_in_both_languages() {
    let path = "tutorial/locales/en/log-rules/new.ftl";
    let both = "  .advice = Restart it: [repair:restart-server].\n  .advice = 请重启：[repair:restart-server]。";
    assert_eq!(check(path, both, ""), [""; 0]);
    assert!(check(path, &both.replace("restart-server", "reboot"), "")[0].contains("no procedure"));
    assert!(check(path, both.lines().next().unwrap(), "")[0].contains("one language lacks"));
    assert_eq!(check(path, "  .why = Somebody sent SENTINEL FAILOVER.", ""), [""; 0]);
}

#[test]
fn a_declaration_covers_its_words_only_and_no_instruction_of_explain() {
    let (words, declared) = ("web/locales/en/page.ftl", "in web/\ndescribes got FORCE");
    assert_eq!(check(words, "a = It got FORCE.", declared), [""; 0]);
    assert!(check(words, "a = It got FORCE. Use TAKEOVER.", declared)[0].contains("`TAKEOVER`"));
    assert!(check(words, "a = Nothing.", declared)[0].contains("no text needs this"));
    let declared = &declared.replace("web/", "tutorial/");
    let found =
        check("tutorial/locales/en/log-rules/new.ftl", "  .advice = It got FORCE.", declared);
    assert!(found[0].contains("`FORCE`"), "{found:?}");
}
