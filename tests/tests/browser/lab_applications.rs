//! Tests the Lab's named applications: two holders of one lock, shared links, and refused values.

use slotscope_tests::browser::{self, DESKTOP, Page, id, with};

use super::{
    Lab, is_han,
    lab::{SCENARIO_TIMEOUT, close_menu, digest, set_playing},
    lab_actions::{press, wait_for_success},
    open,
};

async fn assert_two_holders(page: &Page) {
    let counter = format!("{} .bad", id("lab-fact-double-holders"));
    page.wait_for_within(&counter, SCENARIO_TIMEOUT).await;
    page.click(&id("tab-events")).await;
    page.wait_for(".lab-events").await;
    let events = page.text(".lab-events").await.unwrap();
    assert!(events.contains("both believe that they hold the lock"), "{events}");
}

#[test]
fn a_paused_holder_shares_the_lock_and_a_link_replays_that() {
    let lab = Lab::start();
    let url = lab.url("en", "lab");
    let (link, expected) = browser::drive("two-holders", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        press(&page, "programs", "action-lock").await;
        page.click(&id("form-done")).await;
        wait_for_success(&page, "lock").await;
        page.click(&id("panel-close")).await;
        let holder = with("lab-app", &[("data-status", "holding")]);
        page.wait_for(&holder).await;
        let counter = format!("{} dd", id("lab-fact-double-holders"));
        assert_eq!(page.text(&counter).await.as_deref(), Some("0"));
        page.click(&format!("{holder} {}", id("lab-app-pause"))).await;
        page.select(&id("speed"), "10").await;
        assert_two_holders(&page).await;
        set_playing(&page, false).await;

        // A headless browser's clipboard cannot be read, so the call is intercepted.
        let watch = "navigator.clipboard.writeText = async (text) => { window.copied = text; }";
        page.run(watch, vec![]).await;
        page.click(&id("share-menu")).await;
        page.click(&id("share")).await;
        let link = page.run("return window.copied", vec![]).await;
        (link.as_str().unwrap().to_owned(), digest(&page).await)
    });
    browser::drive("two-holders-again", &DESKTOP, |page| async move {
        open(&page, &link, "en").await;
        assert_two_holders(&page).await;
        assert_eq!(digest(&page).await, expected);
    });
}

#[test]
fn an_absurd_rate_is_refused_with_the_limit() {
    let lab = Lab::start();
    let urls = ["en", "zh"].map(|lang| (lang, lab.url(lang, "lab")));
    browser::drive("refused-rate", &DESKTOP, |page| async move {
        for (lang, url) in urls {
            open(&page, &url, lang).await;
            press(&page, "programs", "action-load").await;
            page.enter(&with("form-gap", &[("data-gap", "0")]), "999999999999").await;
            page.wait_for(&id("form-problem")).await;
            let problem = page.text(&id("form-problem")).await.unwrap();
            assert!(problem.contains("2000"), "{problem}");
            assert_eq!(problem.chars().any(is_han), lang == "zh", "{problem}");
            close_menu(&page).await;
            assert_eq!(page.count(&id("lab-app")).await, 0);
        }
    });
}
