//! Tests that exported files are self-contained and describe the run.

use std::{fs, process::Command};

use serde_json::json;
use slotscope_tests::{
    browser::{self, DESKTOP, Page, id, with},
    paths,
};
use tempfile::TempDir;

use super::{
    Lab,
    lab::{ALL_SLOTS, SCENARIO_TIMEOUT, act_on_node, set_playing},
    open,
};

/// Checks that an SVG is well-formed, has no external references and names every node.
async fn check_svg(page: &Page, svg: &str) {
    let read = "const read = new DOMParser().parseFromString(arguments[0], 'image/svg+xml');
        const wrong = read.querySelector('parsererror');
        return wrong ? wrong.textContent : read.documentElement.tagName;";
    assert_eq!(page.run(read, vec![json!(svg)]).await, json!("svg"));
    for (at, _) in svg.match_indices("url(") {
        assert!(svg[at..].starts_with("url(#"), "{}", &svg[at..at + 60]);
    }
    let links = svg.matches("://").count();
    assert_eq!((links, svg.matches("xmlns=\"http://").count()), (1, 1));
    for word in ["href", "<style", "class=", "<script", "<image", "var(", "color-mix", "color("] {
        assert!(!svg.contains(word), "{word}");
    }
    for port in 7000..=7005 {
        assert!(svg.contains(&format!(">{port}<")), "{port}");
    }
}

/// Extracts the files of an uncompressed ZIP archive.
fn unzip(mut archive: &[u8]) -> Vec<(String, Vec<u8>)> {
    let mut files = Vec::new();
    while let Some(rest) = archive.strip_prefix(b"PK\x03\x04") {
        let number = |at: usize, bytes: usize| {
            rest[at..at + bytes].iter().rev().fold(0_usize, |n, byte| n << 8 | usize::from(*byte))
        };
        let (size, name) = (number(14, 4), number(22, 2));
        let (name, rest) = rest[26..].split_at(name);
        let (file, rest) = rest.split_at(size);
        files.push((String::from_utf8(name.to_vec()).unwrap(), file.to_vec()));
        archive = rest;
    }
    files
}

/// Checks that `slotscope explain` recognizes every exported log line.
fn check_logs(archive: &[u8]) {
    let files = unzip(archive);
    let names: Vec<&str> = files.iter().map(|(name, _)| name.as_str()).collect();
    assert_eq!(names, ["7000.log", "7001.log", "7002.log", "7003.log", "7004.log", "7005.log"]);
    let folder = TempDir::new().unwrap();
    let mut explain = Command::new(paths::slotscope());
    explain.args(["explain", "--lang", "en"]);
    for (name, log) in &files {
        let path = folder.path().join(name);
        fs::write(&path, log).unwrap();
        explain.arg(path);
    }
    let output = String::from_utf8(explain.output().unwrap().stdout).unwrap();
    assert!(output.contains(", 0 lines without an explanation."), "{output}");
    assert!(output.contains("Failover election won"), "{output}");
}

#[test]
fn a_failover_is_exported_as_picture_diagram_and_logs() {
    let lab = Lab::start();
    let url = format!("{}&theme=dark#/lab", lab.url("en", "lab").trim_end_matches("#/lab"));
    browser::drive_with_downloads("files", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        act_on_node(&page, "7002", "action-kill").await;
        page.select(&id("speed"), "10").await;
        set_playing(&page, true).await;
        // Wait for a lasting state, because polling can miss a transient one.
        let winner = with("node", &[("data-node", "7005"), ("data-role", "master")]);
        page.wait_for_within(&winner, SCENARIO_TIMEOUT).await;
        page.wait_for_within(&with("app", &[("data-covered", ALL_SLOTS)]), SCENARIO_TIMEOUT).await;
        page.click(&id("menu")).await;
        page.click(&id("files")).await;
        page.wait_for(&with("app", &[("data-playing", "false")])).await;
        page.save_screenshot("files-card").await;

        page.click(&id("save-picture")).await;
        let picture = String::from_utf8(page.download("cluster.svg").await).unwrap();
        check_svg(&page, &picture).await;
        // The export uses the light theme even when the page is dark.
        assert!(!picture.contains("rgb(16, 20, 29)"), "{picture}");
        page.wait_for(&with("app", &[("data-theme", "dark")])).await;
        let read_theme = "return document.documentElement.dataset.theme";
        assert_eq!(page.run(read_theme, vec![]).await, json!("dark"));

        page.click(&id("save-diagram")).await;
        let diagram = String::from_utf8(page.download("messages.svg").await).unwrap();
        check_svg(&page, &diagram).await;
        for word in ["PFAIL", "FAIL", "AUTH_REQUEST", "AUTH_ACK", "epoch", "replaces 7002"] {
            assert!(diagram.contains(word), "{word}: {diagram}");
        }

        page.click(&id("save-logs")).await;
        check_logs(&page.download("logs.zip").await);
    });
}
