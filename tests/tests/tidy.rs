//! Does the repository keep its own conventions, as far as a program can tell?
//!
//! Runs first and needs nothing but the files. Each test lists everything that it finds at once,
//! with file and line, so that one run is enough to repair it.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

#[path = "tidy/advice.rs"]
mod advice;
#[path = "tidy/documents.rs"]
mod documents;
#[path = "tidy/once.rs"]
mod once;

use std::{
    collections::BTreeMap,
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
    let list = listed();
    let wanted = list.lines().filter(|path| path.ends_with(extension));
    wanted
        .filter_map(|path| {
            let text = fs::read_to_string(root().join(path)).ok()?;
            Some(File { path: path.to_owned(), text })
        })
        .collect()
}

fn listed() -> String {
    let output = Command::new("git")
        .args(["ls-files", "--cached", "--others", "--exclude-standard"])
        .current_dir(root())
        .output()
        .unwrap();
    assert!(output.status.success(), "not a git work tree");
    String::from_utf8(output.stdout).unwrap()
}

fn none_of(what: &str, found: &[String]) {
    assert!(found.is_empty(), "{what}:\n  {}\n", found.join("\n  "));
}

/// Rust without comments and without what a string literal holds; lines stay where they are.
fn code(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(next) = rest.chars().next() {
        let skipped = if rest.starts_with("//") {
            rest.find('\n').unwrap_or(rest.len())
        } else if rest.starts_with("/*") {
            rest.find("*/").map_or(rest.len(), |end| end + 2)
        } else if rest.starts_with("r#\"") {
            rest.find("\"#").map_or(rest.len(), |end| end + 2)
        } else if next == '"' {
            string_len(rest)
        } else if rest.starts_with("'\"'") || rest.starts_with("'\\'") {
            3
        } else {
            0
        };
        let (skip, keep) = rest.split_at(skipped);
        out.extend(skip.chars().filter(|&c| c == '\n'));
        rest = keep;
        if skipped == 0 {
            out.push(next);
            rest = &rest[next.len_utf8()..];
        }
    }
    out
}

fn string_len(text: &str) -> usize {
    let mut escaped = false;
    for (at, c) in text.char_indices().skip(1) {
        match c {
            _ if escaped => escaped = false,
            '\\' => escaped = true,
            '"' => return at + 1,
            _ => {}
        }
    }
    text.len()
}

/// The part of a source file that is shipped: tests come last, by convention.
fn shipped(code: &str) -> &str {
    code.find("#[cfg(test)]\nmod ").map_or(code, |end| &code[..end])
}

fn is_test_file(path: &str) -> bool {
    path.ends_with("/tests.rs") || path.contains("/tests/") || path.starts_with("tests/")
}

fn line_of(text: &str, at: usize) -> usize {
    text[..at].matches('\n').count() + 1
}

/// Every place where `needle` stands as a whole word (as far as its ends are letters).
fn places(text: &str, needle: &str) -> Vec<usize> {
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

/// The layers of a room of core, as its own file lists them: `// Layer n: …` and the modules below.
fn layers(file: &str) -> BTreeMap<String, u32> {
    let text = fs::read_to_string(root().join("core/src").join(file)).unwrap_or_default();
    let mut layers = BTreeMap::new();
    let mut layer = None;
    for line in text.lines() {
        if let Some(rest) = line.strip_prefix("// Layer ") {
            layer = rest.split(':').next().and_then(|number| number.parse().ok());
        } else if let (Some(name), Some(layer)) = (module_name(line), layer) {
            layers.insert(name.to_owned(), layer);
        }
    }
    layers
}

/// `pub(crate) mod name;` names a module that is a file.
fn module_name(line: &str) -> Option<&str> {
    let line = line.trim();
    let Some(("" | "pub " | "pub(crate) " | "pub(super) ", rest)) = line.split_once("mod ") else {
        return None;
    };
    rest.strip_suffix(';')
}

/// The paths that `code` names after `crate::` or `super::`, from the root of the crate on; the code
/// is in `module`.
fn named(code: &str, module: &[&str]) -> Vec<(usize, Vec<String>)> {
    let mut found = Vec::new();
    for at in places(code, "crate::").into_iter().chain(places(code, "super::")) {
        if code[..at].ends_with("super::") {
            continue;
        }
        let (mut rest, mut above) = (&code[at..], 0);
        while let Some(outer) = rest.strip_prefix("super::") {
            (rest, above) = (outer, above + 1);
        }
        let from = match rest.strip_prefix("crate::") {
            Some(inner) => {
                rest = inner;
                &[]
            }
            None => &module[..module.len().saturating_sub(above)],
        };
        let from: Vec<String> = from.iter().map(|&name| name.to_owned()).collect();
        let mut paths = Vec::new();
        spread(&mut rest, from, &mut paths);
        found.extend(paths.into_iter().map(|path| (at, path)));
    }
    found
}

/// `a::{b, c::d}` is `a::b` and `a::c::d`.
fn spread(rest: &mut &str, mut path: Vec<String>, into: &mut Vec<Vec<String>>) {
    loop {
        if let Some(group) = rest.strip_prefix('{') {
            *rest = group.trim_start();
            while !rest.is_empty() && !rest.starts_with('}') {
                spread(rest, path.clone(), into);
                *rest = rest.trim_start().trim_start_matches(',').trim_start();
            }
            *rest = rest.get(1..).unwrap_or_default();
            return;
        }
        let is_word = |c: char| c.is_alphanumeric() || c == '_';
        let end = rest.find(|c| !is_word(c)).unwrap_or(rest.len());
        path.push(rest[..end].to_owned());
        *rest = &rest[end..];
        let Some(inner) = rest.strip_prefix("::") else { break };
        *rest = inner;
    }
    // `as name`, `*` and whatever else stands before the next path.
    let end = rest.find([',', '}', ';', '\n']).unwrap_or(rest.len());
    *rest = &rest[end..];
    into.push(path);
}

/// A room of core imports only from itself and from those before it, and so does each layer within
/// a room.
#[test]
fn rooms_of_core_hold() {
    let mut rooms = layers("lib.rs");
    assert!(rooms.len() > 5, "core/src/lib.rs no longer lists its rooms: {rooms:?}");
    let inside: BTreeMap<String, BTreeMap<String, u32>> =
        rooms.keys().map(|room| (room.clone(), layers(&format!("{room}/mod.rs")))).collect();
    // What everybody speaks is named without its room.
    let words = inside["types"].clone();
    let first = rooms["types"];
    rooms.extend(words.keys().map(|name| (name.clone(), first)));
    let mut found = Vec::new();
    for file in files(".rs").iter().filter(|file| file.path.starts_with("core/src/")) {
        let path = file.path.trim_start_matches("core/src/").trim_end_matches(".rs");
        let module: Vec<&str> = path.split('/').filter(|part| *part != "mod").collect();
        let Some(&own) = rooms.get(module[0]) else {
            if module != ["lib"] {
                found.push(format!("{}: its room is not in core/src/lib.rs", file.path));
            }
            continue;
        };
        if is_test_file(&file.path) {
            continue;
        }
        let code = code(&file.text);
        let code = shipped(&code);
        let layer = |room: &str, name: Option<&str>| inside.get(room)?.get(name?).copied();
        let mine = layer(module[0], module.get(1).copied());
        for (at, path) in named(code, &module) {
            let (room, name) = match path.as_slice() {
                [word, ..] if words.contains_key(word) => ("types", Some(word.as_str())),
                [room, name, ..] => (room.as_str(), Some(name.as_str())),
                [room] => (room.as_str(), None),
                [] => continue,
            };
            let theirs = if room == "Node" { rooms.get("node") } else { rooms.get(room) };
            let is_above = theirs.is_some_and(|&theirs| theirs > own)
                || room == module[0] && layer(room, name).zip(mine).is_some_and(|(a, b)| a > b);
            if is_above {
                found.push(format!(
                    "{}:{}: names {}, which comes later",
                    file.path,
                    line_of(code, at),
                    path.join("::")
                ));
            }
        }
    }
    none_of("core imports from a room or a layer that comes later", &found);
}

/// A file that is longer than one sitting answers more than one question.
#[test]
fn files_are_short() {
    let found: Vec<String> = files(".rs")
        .iter()
        .map(|file| (file, file.text.lines().count()))
        .filter(|&(_, lines)| lines > 600)
        .map(|(file, lines)| format!("{}: {lines} lines, at most 600", file.path))
        .collect();
    none_of("a file is too long", &found);
}

/// Each file begins by saying what question it answers.
#[test]
fn files_say_what_they_are_for() {
    let found: Vec<String> = files(".rs")
        .iter()
        .filter(|file| !file.text.starts_with("//! "))
        .map(|file| file.path.clone())
        .collect();
    none_of("a file has no `//!` head", &found);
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
    none_of("a file belongs to no module", &found);
}

/// What must not be named, where, and why.
#[test]
fn nothing_forbidden_is_named() {
    let in_core = |path: &str| path.starts_with("core/src/");
    let outside_platform = |path: &str| {
        path.starts_with("web/src/")
            && !path.starts_with("web/src/platform/")
            && !path.starts_with("web/src/paint/")
    };
    let portable = |path: &str| {
        path.starts_with("native/src/")
            && !["native/src/platform/", "native/src/commands/drill/real/"]
                .iter()
                .any(|it| path.starts_with(it))
    };
    let anywhere = |_: &str| true;
    type Rule<'a> = (&'a str, &'a dyn Fn(&str) -> bool, &'a str);
    let rules: [Rule<'_>; 13] = [
        (concat!("to", "do!"), &anywhere, "nothing unfinished is merged"),
        (concat!("un", "implemented!"), &anywhere, "nothing unfinished is merged"),
        (concat!("db", "g!"), &anywhere, "left over from debugging"),
        ("std::time", &in_core, "time is an input of the core"),
        ("std::net", &in_core, "the core has no sockets"),
        ("std::fs", &in_core, "the core has no files"),
        ("std::collections::HashMap", &in_core, "its order differs from run to run"),
        ("std::collections::HashSet", &in_core, "its order differs from run to run"),
        ("rustix", &portable, "only platform/ differs between systems"),
        ("windows_sys", &portable, "only platform/ differs between systems"),
        ("sysinfo", &portable, "only platform/ differs between systems"),
        ("fs::rename", &portable, "platform::fs::rename waits for Windows"),
        ("web_sys", &outside_platform, "only platform/ and paint/ touch the browser"),
    ];
    let mut found = Vec::new();
    for file in files(".rs") {
        let code = code(&file.text);
        for (needle, applies, why) in &rules {
            if applies(&file.path) {
                found.extend(
                    places(&code, needle)
                        .into_iter()
                        .map(|at| format!("{}:{}: {needle}: {why}", file.path, line_of(&code, at))),
                );
            }
        }
    }
    none_of("something is named that must not be", &found);
}

/// A hash map may be asked, never walked: its order is no part of a run.
#[test]
fn core_never_walks_a_hash_map() {
    let mut found = Vec::new();
    for file in files(".rs").iter().filter(|file| file.path.starts_with("core/src/")) {
        let code = code(&file.text);
        let code = shipped(&code);
        let maps = ["HashMap<", "HashSet<"].into_iter().flat_map(|kind| code.match_indices(kind));
        for (at, _) in maps {
            // `name: HashMap<` and `name: hashbrown::HashMap<` declare; other places do not.
            let before = code[..at].trim_end_matches("hashbrown::").trim_end();
            let Some(before) = before.strip_suffix(':') else { continue };
            let name: Vec<char> =
                before.chars().rev().take_while(|c| c.is_alphanumeric() || *c == '_').collect();
            let name: String = name.into_iter().rev().collect();
            for walk in ["iter", "iter_mut", "keys", "values", "values_mut", "drain", "into_iter"] {
                for at in places(code, &format!("{name}.{walk}(")) {
                    found.push(format!("{}:{}: {name}.{walk}()", file.path, line_of(code, at)));
                }
            }
        }
    }
    none_of("a hash map is walked in core", &found);
}

/// What an effect means is decided by the three drivers and nowhere else.
#[test]
fn only_drivers_match_effects() {
    let drivers = ["core/src/sim/", "core/src/io/", "native/src/server/"];
    let mut found = Vec::new();
    for file in files(".rs") {
        if drivers.iter().any(|driver| file.path.starts_with(driver)) || is_test_file(&file.path) {
            continue;
        }
        let code = code(&file.text);
        let code = shipped(&code);
        for at in places(code, "Effect::") {
            // An arm: the pattern, then `=>` before the statement could end.
            let rest = &code[at..];
            let end = rest.find([';']).unwrap_or(rest.len());
            let arrow = rest[..end].find("=>");
            let is_arm = arrow.is_some_and(|arrow| {
                !rest[..arrow].contains(')') || {
                    let pattern = &rest[..arrow];
                    pattern.matches('(').count() == pattern.matches(')').count()
                        && !pattern.contains("push")
                }
            });
            if is_arm {
                found.push(format!("{}:{}", file.path, line_of(code, at)));
            }
        }
    }
    none_of("an effect is matched outside of the drivers", &found);
}

/// One word an idea: what Redis 7.0 calls master is not also called something else.
#[test]
fn one_word_for_a_master() {
    let banned = concat!("prim", "ary");
    let mut found = Vec::new();
    for file in [files(".rs"), files(".md"), files(".ftl")].concat_all() {
        // These write the lines of Valkey's log and read its commands, word for word.
        if ["core/src/cluster/log_wording.rs", "native/src/commands/drill/real/dialect.rs"]
            .contains(&&*file.path)
        {
            continue;
        }
        let text = file.text.to_lowercase();
        for at in places(&text, banned) {
            found.push(format!("{}:{}", file.path, line_of(&text, at)));
        }
    }
    none_of("the word is `master`", &found);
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
    none_of("a machine is named", &found);
}

/// A repository is cloned by everybody: nothing in it is large, but for the page that the program brings along.
#[test]
fn no_file_is_large() {
    let list = listed();
    let found: Vec<String> = list
        .lines()
        .filter(|path| !path.starts_with("native/page/build-"))
        .filter_map(|path| Some((path, fs::metadata(root().join(path)).ok()?.len())))
        .filter(|&(_, size)| size > 200_000)
        .map(|(path, size)| format!("{path}: {size} bytes"))
        .collect();
    none_of("a file is larger than 200 KB", &found);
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
    let list = listed();
    let mut found: Vec<String> = list
        .lines()
        .map(|path| PathBuf::from(path).iter().next().unwrap().to_str().unwrap().to_owned())
        .filter(|top| !known.contains(&top.as_str()))
        .collect();
    found.dedup();
    none_of("something new stands at the top level", &found);
}

/// Words that stop a reader whose second language is English. Ids may have them.
#[test]
fn readers_are_told_in_plain_english() {
    let hard = [
        "whom",
        "Whom",
        "whoever",
        "Whoever",
        "mend",
        "mended",
        "anew",
        "once more",
        "Once more",
        "by lot",
        "in vain",
        "shall",
    ];
    let kinds = ["lesson.en.md", ".txt", "en/page.ftl", "en/class.json"];
    let is_read = |file: &File| {
        let is_text = ["tutorial/", "web/"].iter().any(|folder| file.path.starts_with(folder));
        // These hold ids, and lines of servers.
        let others = ["/plan.txt", "versions/screens.txt"];
        is_text && !is_test_file(&file.path) && !others.iter().any(|end| file.path.ends_with(end))
    };
    let mut found = Vec::new();
    for file in kinds.map(files).concat_all().into_iter().filter(is_read) {
        let is_comment = |row: &str| !file.path.ends_with(".md") && row.starts_with('#');
        let rows = (1..).zip(file.text.lines());
        for (line, row) in rows.filter(|(_, row)| !is_comment(row) && !row.starts_with("id: ")) {
            // An id stands behind a title, or before a message.
            let said = row.split(" {#").next().unwrap_or_default();
            let said = said
                .split_once(" = ")
                .filter(|_| file.path.ends_with(".ftl"))
                .map_or(said, |it| it.1);
            let words = hard.iter().filter(|word| !places(said, word).is_empty());
            found.extend(words.map(|word| format!("{}:{line}: `{word}`", file.path)));
        }
    }
    none_of("say it as you would to a colleague", &found);
}

trait ConcatAll<T> {
    fn concat_all(self) -> Vec<T>;
}

impl<T, const N: usize> ConcatAll<T> for [Vec<T>; N] {
    fn concat_all(self) -> Vec<T> {
        self.into_iter().flatten().collect()
    }
}

/// The reader of Rust that the rules above stand on does what they need.
#[test]
fn the_reader_reads() {
    let paths = |text: &str, module: &[&str]| -> Vec<String> {
        named(&code(text), module).into_iter().map(|(_, path)| path.join("::")).collect()
    };
    let text = "use crate::{a::{b, c::D as E}, d::*}; crate::e::f(1) // crate::g";
    assert_eq!(paths(text, &["x"]), ["a::b", "a::c::D", "d::", "e::f"]);
    assert_eq!(paths("super::super::sim::X; super::y", &["a", "b", "c"]), ["a::sim::X", "a::b::y"]);
    assert_eq!(code("a\"x\\\"y\"b // c\nd"), "ab \nd");
    assert_eq!(places("web_sys::A my_web_sys", "web_sys"), [0]);
    assert_eq!(module_name("    pub(crate) mod store;"), Some("store"));
}
