//! Checks the drill catalog against the message IDs in the source code.

use std::{fs, path::Path};

use regex_lite::Regex;
use slotscope_tutorial::i18n::{Catalog, LOCALES};

static CATALOG: Catalog = Catalog::new(&LOCALES, "drill");

/// The folders whose code uses the catalog.
const SOURCES: [&str; 5] = [
    "tutorial/src/drill",
    "native/src/commands/drill",
    "web/src/model/drills",
    "web/src/view/drills",
    "web/src/worker/drill",
];
/// The code builds IDs by appending a name to these.
const PREFIXES: [&str; 5] = ["", "flaw-", "verdict-", "list-head.", "page-key-"];

fn read_tree(path: &Path) -> String {
    if path.is_file() {
        return fs::read_to_string(path).unwrap();
    }
    fs::read_dir(path).unwrap().map(|entry| read_tree(&entry.unwrap().path())).collect()
}

fn source_code() -> String {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap();
    SOURCES.map(|folder| read_tree(&root.join(folder))).concat()
}

#[test]
fn every_id_in_the_code_has_a_message() {
    let call =
        Regex::new(r#"(?:(?:messages|words| \.0)\s*\.\w+|Usage)\(\s*"([a-z][a-z0-9-]+)""#).unwrap();
    let code = source_code();
    let mut ids: Vec<&str> =
        call.captures_iter(&code).map(|call| call.get(1).unwrap().as_str()).collect();
    assert!(ids.len() > 100, "the pattern finds only {} calls", ids.len());
    ids.retain(|id| !CATALOG.contains(id));
    assert_eq!(ids, [""; 0]);
}

/// This also catches a misspelt ID that reaches the catalog through a variable.
#[test]
fn every_message_is_used() {
    let code = source_code();
    let is_used = |id: &str| {
        let mut names = PREFIXES.iter().filter_map(|prefix| id.strip_prefix(prefix));
        names.any(|name| code.contains(&format!("\"{name}\"")))
    };
    let mut ids = CATALOG.ids();
    ids.retain(|id| !is_used(id.trim_end_matches("-short")) && !id.starts_with("page-level-"));
    assert_eq!(ids, [""; 0]);
}
