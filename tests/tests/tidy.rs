//! Conventions that neither the compiler nor clippy checks.
//!
//! Each test lists all its findings with file and line.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

#[path = "tidy/advice.rs"]
mod advice;
#[path = "tidy/documents.rs"]
mod documents;
#[path = "tidy/imports.rs"]
mod imports;
#[path = "tidy/styles.rs"]
mod styles;
#[path = "tidy/syntax.rs"]
mod syntax;
#[path = "tidy/wording.rs"]
mod wording;

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use slotscope_tests::paths::root;

/// A file of the repository, with its path as git prints it.
struct File {
    path: String,
    text: String,
}

/// Everything that is tracked, or new and not ignored, and is text.
fn files(extension: &str) -> Vec<File> {
    let list = tracked_paths();
    let wanted = list.lines().filter(|path| path.ends_with(extension));
    wanted
        .filter_map(|path| {
            let text = fs::read_to_string(root().join(path)).ok()?;
            Some(File { path: path.to_owned(), text })
        })
        .collect()
}

fn tracked_paths() -> String {
    let output = Command::new("git")
        .args(["ls-files", "--cached", "--others", "--exclude-standard"])
        .current_dir(root())
        .output()
        .unwrap();
    assert!(output.status.success(), "not a git work tree");
    String::from_utf8(output.stdout).unwrap()
}

fn assert_none(what: &str, found: &[String]) {
    assert!(found.is_empty(), "{what}:\n  {}\n", found.join("\n  "));
}

fn is_test_file(path: &str) -> bool {
    path.ends_with("/tests.rs") || path.contains("/tests/") || path.starts_with("tests/")
}

fn line_of(text: &str, at: usize) -> usize {
    text[..at].matches('\n').count() + 1
}

/// The offsets at which `needle` occurs as a whole word.
fn find_word(text: &str, needle: &str) -> Vec<usize> {
    let is_word = |c: char| c.is_alphanumeric() || c == '_';
    let (first, last) = (needle.chars().next().unwrap(), needle.chars().next_back().unwrap());
    text.match_indices(needle)
        .map(|(at, _)| at)
        .filter(|&at| {
            let before = text[..at].chars().next_back();
            let after = text[at + needle.len()..].chars().next();
            let joined_before = is_word(first) && before.is_some_and(is_word);
            let joined_after = is_word(last) && after.is_some_and(is_word);
            !joined_before && !joined_after
        })
        .collect()
}

/// `pub(crate) mod name;` names a module that is a file.
fn module_name(line: &str) -> Option<&str> {
    let line = line.trim();
    let Some(("" | "pub " | "pub(crate) " | "pub(super) ", rest)) = line.split_once("mod ") else {
        return None;
    };
    rest.strip_suffix(';')
}

/// A longer file has more than one job.
#[test]
fn files_are_short() {
    let found: Vec<String> = files(".rs")
        .iter()
        .map(|file| (file, file.text.lines().count()))
        .filter(|&(_, lines)| lines > 600)
        .map(|(file, lines)| format!("{}: {lines} lines, at most 600", file.path))
        .collect();
    assert_none("a file is too long", &found);
}

#[test]
fn files_say_what_they_are_for() {
    let found: Vec<String> = files(".rs")
        .iter()
        .filter(|file| !file.text.starts_with("//! "))
        .map(|file| file.path.clone())
        .collect();
    assert_none("a file has no `//!` head", &found);
}

/// A file that no `mod` reaches is not compiled, and nobody notices.
#[test]
fn files_are_reached() {
    let all = files(".rs");
    let mut found = Vec::new();
    for file in &all {
        let path = Path::new(&file.path);
        let Some(inside) = file.path.split_once("src/").map(|(_, inside)| inside) else { continue };
        let (folder, stem) = (path.parent().unwrap(), path.file_stem().unwrap().to_str().unwrap());
        if ["lib.rs", "main.rs"].contains(&inside) || inside.starts_with("bin/") {
            continue;
        }
        let (name, above) = match stem {
            "mod" => (folder.file_name().unwrap().to_str().unwrap(), folder.parent().unwrap()),
            stem => (stem, folder),
        };
        let parents = [
            above.join("mod.rs"),
            above.join("lib.rs"),
            above.join("main.rs"),
            above.with_extension("rs"),
        ];
        let is_reached = all
            .iter()
            .filter(|parent| parents.iter().any(|path| path == Path::new(&parent.path)))
            .any(|parent| {
                parent.text.lines().any(|line| module_name(line) == Some(name))
                    || parent.text.contains(&format!("path = \"{name}.rs\""))
            });
        if !is_reached {
            found.push(file.path.clone());
        }
    }
    assert_none("a file belongs to no module", &found);
}

/// One word an idea: what Redis 7.0 calls master is not also called something else.
#[test]
fn one_word_for_a_master() {
    let banned = concat!("prim", "ary");
    let mut found = Vec::new();
    for file in [".rs", ".md", ".ftl"].into_iter().flat_map(files) {
        // These write the lines of Valkey's log and read its commands, word for word.
        if ["core/src/cluster/log_wording.rs", "native/src/commands/drill/real/dialect.rs"]
            .contains(&&*file.path)
        {
            continue;
        }
        // These quote Valkey's word, or let people search for it.
        if file.path.ends_with("/facts.ftl") || file.path.starts_with("tutorial/answers/") {
            continue;
        }
        let text = file.text.to_lowercase();
        for at in find_word(&text, banned) {
            found.push(format!("{}:{}", file.path, line_of(&text, at)));
        }
    }
    assert_none("the word is `master`", &found);
}

/// Nothing here knows the machine that it was written on.
#[test]
fn no_machine_is_named() {
    let banned = [
        concat!("/ro", "ot/"),
        concat!("/ho", "me/"),
        concat!("/wo", "rk/"),
        concat!("arti", "factory"),
        concat!("index.", "crates.io"),
    ];
    let mut found = Vec::new();
    for extension in
        ["rs", "md", "toml", "lock", "html", "css", "ftl", "txt", "json", "run", "conf"]
    {
        for file in files(extension) {
            for needle in banned {
                for (at, _) in file.text.match_indices(needle) {
                    let line = line_of(&file.text, at);
                    // Cargo.lock names the registry by its public index, the same everywhere.
                    let line_text = file.text.lines().nth(line - 1).unwrap_or_default();
                    if !line_text.contains("registry+https://github.com/rust-lang/") {
                        found.push(format!("{}:{line}: {needle}", file.path));
                    }
                }
            }
        }
    }
    assert_none("a machine is named", &found);
}

/// A repository is cloned by everybody: nothing in it is large, but for the page that the program brings along.
#[test]
fn no_file_is_large() {
    let list = tracked_paths();
    let found: Vec<String> = list
        .lines()
        .filter(|path| !path.starts_with("native/page/build-"))
        .filter_map(|path| Some((path, fs::metadata(root().join(path)).ok()?.len())))
        .filter(|&(_, size)| size > 200_000)
        .map(|(path, size)| format!("{path}: {size} bytes"))
        .collect();
    assert_none("a file is larger than 200 KB", &found);
}

/// The top level is fixed: a newcomer reads it at a glance.
#[test]
fn the_top_level_is_what_it_is() {
    let known = [
        ".cargo",
        ".ci",
        ".clippy.toml",
        ".gitattributes",
        ".github",
        ".gitignore",
        ".rustfmt.toml",
        "CHANGELOG.md",
        "CONTRIBUTING.md",
        "Cargo.lock",
        "Cargo.toml",
        "LICENSE-APACHE",
        "LICENSE-MIT",
        "README.md",
        "README.zh.md",
        "core",
        "docs",
        "native",
        "rust-toolchain.toml",
        "tests",
        "tutorial",
        "web",
        "xtask",
    ];
    let list = tracked_paths();
    let mut found: Vec<String> = list
        .lines()
        .map(|path| PathBuf::from(path).iter().next().unwrap().to_str().unwrap().to_owned())
        .filter(|top| !known.contains(&top.as_str()))
        .collect();
    found.dedup();
    assert_none("something new stands at the top level", &found);
}
