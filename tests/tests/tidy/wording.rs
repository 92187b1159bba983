//! Checks that the texts for readers use the usual terms of Redis, in English and in Chinese.
//!
//! Each retired term is listed with what to write instead. Ids, comments and search synonyms may still contain it.

use std::sync::LazyLock;

use regex_lite::Regex;

use super::{File, assert_none, files, find_word, is_test_file};

/// Retired words in lower case, separated by `|`, and what replaces them.
const ENGLISH: &[(&str, &str)] = &[
    ("whom|whoever", "which server, any server that"),
    ("mend|mends|mended", "repair"),
    ("anew|once more", "again"),
    ("begin again|begins again", "start over"),
    ("go on|goes on|went on", "continue, keep"),
    ("by lot", "at random"),
    ("in vain", "without success"),
    ("for ever", "forever"),
    ("for want of", "for lack of"),
    ("shall", "should"),
    ("blow", "fault"),
    ("same instant", "same moment"),
    ("wall|walls|walled", "partition, projector"),
    ("the stage|the world|ledger", "the picture, the simulated cluster, the application"),
    ("a person", "an operator, you"),
    ("had its ok|had their ok", "was acknowledged"),
    ("share out|shares out|shared out", "assign, divide"),
    ("what becomes of", "what happens to"),
    ("hear of|hears of", "learn about"),
    ("16,384", "16384"),
];

const CHINESE: &[(&str, &str)] = &[
    ("副本", "从节点 for a server, 数据副本 for data"),
    ("停了", "宕机, 关闭, 挂起"),
    ("回音", "响应"),
    ("接替", "接管"),
    ("冻结|解冻", "挂起, 恢复运行"),
    ("剪断", "断开连接"),
    ("隔开|砌墙", "网络分区, 隔离"),
    ("拉票", "发起选举, 请求投票"),
    ("全量重同步|部分重同步", "全量同步, 增量同步"),
    ("流言", "Gossip 消息"),
    ("初始地址", "种子节点"),
    ("保管", "存储, 负责"),
    ("舞台|账本", "画面, 写入记录"),
];

/// Phrases in which a retired word is right: the name of a tab, a synonym, a copy of data, and a pause.
const ALLOWED: &str = "who sees whom|叫副本|份副本|数据副本|数据的副本|唯一副本|暂停了";

fn is_for_readers(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap();
    let is_translated = name.contains(".en.") || name.contains(".zh.");
    let is_search_data = path.starts_with("tutorial/search/");
    (name.ends_with(".ftl") || is_translated || path == "README.md")
        && !is_search_data
        && !is_test_file(path)
}

/// The numbered lines of `file` in lower case, without what readers do not see.
fn visible_lines(file: &File) -> Vec<(usize, String)> {
    static HIDDEN: LazyLock<Regex> = LazyLock::new(|| {
        let ids = r"^ *\.?[\w-]+ =|\{#[^}]*\}|\$[\w-]+|\]\([^)]*\)|^[\w-]+(?: [\w-]+)?:";
        Regex::new(&format!("^(?:id|action|also): .*|{ids}|{ALLOWED}")).unwrap()
    });
    let mut lines = Vec::new();
    let mut in_synonyms = false;
    for (number, line) in (1..).zip(file.text.lines()) {
        in_synonyms = line.contains("-synonyms =") || in_synonyms && line.starts_with(' ');
        let is_comment = line.starts_with('#') && !file.path.ends_with(".md");
        if in_synonyms || is_comment {
            continue;
        }
        // After its first name, a glossary term lists the other names that people use.
        let names = line.split_once('|').filter(|_| line.contains(".names ="));
        let line = names.map_or(line, |(first, _)| first).to_lowercase();
        lines.push((number, HIDDEN.replace_all(&line, " ").into_owned()));
    }
    lines
}

fn retired_terms(file: &File) -> Vec<String> {
    let mut found = Vec::new();
    for (number, line) in visible_lines(file) {
        // Chinese has no spaces between its words.
        let occurs = |term: &&str| {
            line.contains(term) && (!term.is_ascii() || !find_word(&line, term).is_empty())
        };
        for (terms, better) in ENGLISH.iter().chain(CHINESE) {
            for term in terms.split('|').filter(occurs) {
                found.push(format!("{}:{number}: `{term}` (write: {better})", file.path));
            }
        }
    }
    found
}

#[test]
fn readers_see_no_retired_terms() {
    let texts = files("").into_iter().filter(|file| is_for_readers(&file.path));
    let found: Vec<String> = texts.flat_map(|file| retired_terms(&file)).collect();
    assert_none("a text uses a retired term", &found);
}

/// The labels that `notes` tell the teacher to press, and that end no line of `texts`.
fn unknown_buttons<'a>(notes: &'a str, texts: &[&str]) -> Vec<&'a str> {
    let pressed = Regex::new(r#"(?:[Pp]ress "|按「)([^"」\[]+)["」]"#).unwrap();
    let is_known = |label: &str| {
        let label = format!(" {label}");
        texts.iter().flat_map(|text| text.lines()).any(|line| line.ends_with(&label))
    };
    let labels = pressed.captures_iter(notes).map(|found| found.get(1).unwrap().as_str());
    labels.filter(|label| !is_known(label)).collect()
}

#[test]
fn speakers_notes_name_buttons_that_exist() {
    assert_eq!(unknown_buttons("do Press \"Next\", 按「跳过」", &["next = Next"]), ["跳过"]);
    let all = Vec::from_iter(files("").into_iter().filter(|file| is_for_readers(&file.path)));
    let mut found = Vec::new();
    for notes in all.iter().filter(|file| file.path.contains("/notes.")) {
        let lesson = notes.path.replace("/notes.", "/lesson.").replace(".txt", ".md");
        let sources = all.iter().filter(|file| file.path == lesson || file.path.ends_with(".ftl"));
        let texts = Vec::from_iter(sources.map(|file| file.text.as_str()));
        let labels = unknown_buttons(&notes.text, &texts);
        found.extend(labels.iter().map(|label| format!("{}: {label}", notes.path)));
    }
    assert_none("the speaker's notes name a button that does not exist", &found);
}

fn count(path: &str, text: &str) -> usize {
    assert!(is_for_readers(path), "{path}");
    retired_terms(&File { path: path.into(), text: text.into() }).len()
}

#[test]
fn retired_terms_are_found_in_every_kind_of_text() {
    for (path, text) in [
        ("web/locales/en/new.ftl", "repair = Mend the link"),
        ("web/locales/zh/new.ftl", "a-synonyms = 宕机\nb =\n    .title = 主节点停了"),
        ("native/locales/zh/cli/new.ftl", "role = 副本保存一份副本"),
        ("tutorial/locales/zh/glossary.ftl", "    .names = 副本 | 从节点"),
        ("tutorial/lessons/90-x/lesson.en.md", "## Behind the wall {#a}"),
        ("tutorial/lessons/90-x/lesson.zh.md", "```do\nfreeze: 冻结 7002\n```"),
        ("tutorial/lessons/90-x/notes.zh.txt", "say 谁来接替？"),
        ("tutorial/reference/glossary.en.toml", "slot = \"One of 16,384 groups\""),
    ] {
        assert_eq!(count(path, text), 1, "{path}: {text}");
    }
}

#[test]
fn ids_synonyms_and_longer_words_are_accepted() {
    for (path, text) in [
        ("web/locales/en/new.ftl", "# The stage.\ndid-wall = A firewall blocks { $whom }"),
        ("web/locales/zh/new.ftl", "a-synonyms = 接管 接替\n    宕机 停了"),
        ("web/locales/zh/new.ftl", "a = 主节点暂停了写入，从节点有一份副本"),
        ("tutorial/locales/zh/glossary.ftl", "    .names = 从节点 | 副本"),
        ("tutorial/lessons/90-x/lesson.en.md", "## Partition {#wall}\n[Writes](term:ledger)"),
        ("tutorial/answers/new/answer.zh.md", "also: 副本漂移"),
    ] {
        assert_eq!(count(path, text), 0, "{path}: {text}");
    }
}
