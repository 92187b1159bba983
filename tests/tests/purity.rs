//! The core does no I/O.
//!
//! A wasm module without imports cannot read a clock, get entropy or open a file.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use std::{collections::BTreeMap, fs, path::Path};

use slotscope_tests::paths;
use wasmparser::{Parser, Payload};

/// The imports of a module, counted by the module that they come from.
fn imports(path: &Path) -> BTreeMap<String, usize> {
    let wasm = fs::read(path).unwrap();
    let mut found = BTreeMap::new();
    for payload in Parser::new(0).parse_all(&wasm) {
        if let Payload::ImportSection(section) = payload.unwrap() {
            for import in section.into_imports() {
                *found.entry(import.unwrap().module.to_owned()).or_default() += 1;
            }
        }
    }
    found
}

/// The core and its simulator, as wasm, import nothing.
#[test]
fn the_core_imports_nothing() {
    let path = paths::probe_wasm();
    let found = imports(path);
    let size = fs::metadata(path).unwrap().len();
    println!("core as wasm: {} imports, {size} bytes", found.values().sum::<usize>());
    assert!(found.is_empty(), "the core asks the outside for something: {found:?}");
}

/// The page imports only what wasm-bindgen writes for it.
#[test]
fn the_page_imports_only_its_bindings() {
    let path = paths::build_of(paths::dist()).join("slotscope-web_bg.wasm");
    let found = imports(&path);
    println!("page as wasm: imports {found:?}");
    let foreign: Vec<&String> =
        found.keys().filter(|module| !module.starts_with("./slotscope-web_bg.js")).collect();
    assert!(foreign.is_empty(), "the page imports from elsewhere: {foreign:?}");
}
