//! Tests the client programs at the end of the lesson about clients: tabs, Copy, a phone, and no JavaScript.

use fantoccini::key::Key;
use serde_json::json;
use slotscope_tests::{
    browser::{self, DESKTOP, PHONE, Page, with},
    paths,
};
use slotscope_tutorial::{
    lesson::code_page::{Sample, Tested},
    samples::{self, SourceFile},
};

use super::{Lab, open};

const PANEL: &str = ".code-page [data-selected]";

fn all_samples() -> Vec<Sample<SourceFile>> {
    samples::load(&paths::root().join("tutorial/samples")).unwrap()
}

/// Presses a Copy button of the selected tab, and waits until the clipboard holds `expected`.
async fn assert_copies(page: &Page, part: &str, expected: &str) {
    page.click(&format!("{PANEL} {part} .code-copy")).await;
    page.poll(expected, async || {
        let copied =
            page.run_async("navigator.clipboard.readText().then(arguments[0])", vec![]).await;
        (copied.unwrap() == expected).then_some(())
    })
    .await;
}

#[test]
fn each_tab_copies_the_files_and_commands_that_the_tests_run() {
    let lab = Lab::start();
    let url = format!("{}/en/learn/clients/#end", lab.address);
    browser::drive("code-copy", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        let permissions =
            json!({ "permissions": ["clipboardReadWrite", "clipboardSanitizedWrite"] });
        page.devtools("Browser.grantPermissions", permissions).await;
        for sample in all_samples() {
            page.click(&format!("#code-tab-{}", sample.id)).await;
            for (number, file) in (1..).zip(&sample.files) {
                let part = format!(".code-file:nth-child({number})");
                if file.marks.iter().all(Option::is_none) {
                    page.click(&format!("{PANEL} {part} summary")).await;
                }
                assert_copies(&page, &part, &file.text).await;
            }
            assert_copies(&page, "li:nth-child(2)", &(sample.commands.join("\n") + "\n")).await;
            assert!(page.count(&format!("{PANEL} .code-keyword")).await > 0, "{}", sample.id);
            let status = page.text(&format!("{PANEL} .code-tested")).await.unwrap();
            let claim = match sample.tested {
                Tested::Always => "Tested with",
                Tested::Once(_) => "Tested once with",
                Tested::Never => "not run",
            };
            assert!(status.contains(claim) && status.contains(&sample.version), "{status}");
        }
    });
}

#[test]
fn arrow_keys_change_the_tab_and_every_tab_fits_a_phone() {
    let lab = Lab::start();
    let url = format!("{}/zh/learn/clients/#end", lab.address);
    browser::drive("code-phone", &PHONE, |page| async move {
        open(&page, &url, "zh").await;
        page.click("#code-tab-python").await;
        for sample in all_samples().iter().rev() {
            page.type_keys(&Key::Left).await;
            page.wait_for(&format!("#code-tab-{}[aria-selected=true]:focus", sample.id)).await;
            assert!(page.find(&format!("#code-{}", sample.id)).await.is_displayed().await.unwrap());
            assert_eq!(
                page.run("return document.documentElement.scrollWidth", vec![]).await,
                PHONE.0
            );
        }
        assert!(!page.find("#code-rust").await.is_displayed().await.unwrap());
        // Elsewhere, the left arrow goes back one screen.
        assert_eq!(page.count(&with("lesson", &[("data-screen", "end")])).await, 1);
        page.click(&format!("{PANEL} .code-try a")).await;
        page.poll("the install page", async || {
            page.url().await.ends_with("/zh/install/").then_some(())
        })
        .await;
    });
}

#[test]
fn without_javascript_all_programs_show() {
    let lab = Lab::start();
    let url = format!("{}/en/learn/clients/", lab.address);
    browser::drive("code-static", &DESKTOP, |page| async move {
        page.disable_javascript().await;
        page.goto(&url).await;
        for sample in all_samples() {
            let line = page.find(&format!("#code-{} [data-reason]", sample.id)).await;
            assert!(line.is_displayed().await.unwrap(), "{}", sample.id);
        }
        for control in [".code-tabs", ".code-copy"] {
            assert!(!page.find(control).await.is_displayed().await.unwrap(), "{control}");
        }
    });
}
