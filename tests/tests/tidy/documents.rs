//! Links and paths in the documents exist.

use super::{File, assert_none, files, find_word, line_of, root, tracked_paths};

/// Every relative link in a Markdown file leads somewhere.
#[test]
fn links_lead_somewhere() {
    let mut found = Vec::new();
    for file in files(".md") {
        let folder = root().join(&file.path);
        let folder = folder.parent().unwrap();
        for (at, _) in file.text.match_indices("](") {
            let Some((target, _)) = file.text[at + 2..].split_once(')') else { continue };
            let path = target.split(['#', '?', ' ']).next().unwrap();
            let is_elsewhere = path.is_empty()
                || target.contains("://")
                || path.starts_with("mailto")
                || ([
                    "term:", "fact:", "repair:", "answer:", "setting:", "run:", "seconds:",
                    "stretch:", "last-", "<if:", "<passed:", "<failed:",
                ]
                .iter()
                .any(|kind| path.starts_with(kind))
                    && ["tutorial/", "docs/writing-"].iter().any(|it| file.path.starts_with(it)));
            // Addresses inside code (`[x](y)` as an example) are rare and would be found here too.
            if !is_elsewhere && !folder.join(path).exists() {
                found.push(format!("{}:{}: {target}", file.path, line_of(&file.text, at)));
            }
        }
    }
    assert_none("a link leads nowhere", &found);
}

/// The documents; lessons are for learners, and name files of theirs.
fn documents() -> Vec<File> {
    let mut all = files(".md");
    all.retain(|file| !file.path.contains("/lesson."));
    all
}

/// A path in backticks is the end of a file's or a folder's path; `*` stands for one name.
#[test]
fn paths_in_backticks_are_there() {
    // What is built, or made by a reader.
    const MADE: [&str; 4] = ["web/dist", "target/", "lessons/NN-name/", "lessons/90-example/"];
    let list = tracked_paths();
    let paths: Vec<Vec<&str>> = list.lines().map(|path| path.split('/').collect()).collect();
    let is_there = |path: &str| {
        let wanted: Vec<&str> = path.trim_end_matches('/').split('/').collect();
        let is_it = |part: &[&str]| {
            part.iter().zip(&wanted).all(|(name, want)| name == want || *want == "*")
        };
        paths.iter().any(|path| path.windows(wanted.len()).any(is_it))
    };
    let mut found = Vec::new();
    for file in documents() {
        let mut at = 0;
        for (n, part) in file.text.split('`').enumerate() {
            let is_plain = part.bytes().all(|b| b.is_ascii_alphanumeric() || b"_-./*".contains(&b));
            let is_path = part.ends_with(".rs")
                || part.contains('/') && part.starts_with(|c: char| c.is_ascii_lowercase());
            if n % 2 == 1
                && is_plain
                && is_path
                && !MADE.iter().any(|made| part.starts_with(made))
                && !is_there(part)
            {
                found.push(format!("{}:{}: {part}", file.path, line_of(&file.text, at)));
            }
            at += part.len() + 1;
        }
    }
    assert_none("a path leads nowhere", &found);
}

/// `docs/differences.md` links to every file with a `Differs from Redis` comment.
#[test]
fn differences_are_on_their_page() {
    let page = &files("docs/differences.md")[0].text;
    let differs = |file: &File| {
        let mut said = find_word(&file.text, "Differs from Redis").into_iter();
        said.any(|at| !file.text[at..].starts_with("Differs from Redis: nothing"))
    };
    let mut all = files(".rs");
    all.retain(|file| !file.path.starts_with("tests/") && differs(file));
    let link = |file: &File| format!("(../{})", file.path);
    let found: Vec<String> = all
        .iter()
        .filter(|file| !page.contains(&link(file)))
        .map(|file| file.path.clone())
        .collect();
    assert_none("docs/differences.md does not lead to", &found);
}
