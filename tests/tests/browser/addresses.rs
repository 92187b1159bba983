//! Tests the site's addresses: old links lead to the new pages, and the address follows the reader.

use slotscope_tests::browser::{self, DESKTOP, Page, id, with};

use super::{Lab, file_server::FileServer, lessons::advance, open, reload};

/// Each old form of a link, the address that replaces it, and an element that only that screen has.
/// Links with runs and progress are in `releases.rs`.
const OLD_LINKS: [(&str, &str, &str); 15] = [
    ("#/", "en/", "[data-lesson='00']"),
    ("#/nowhere", "en/", "[data-lesson='00']"),
    ("#/learn", "en/learn/", "[data-testid=map-lesson]"),
    ("#/learn/09", "en/learn/failover/#spares", "[data-screen=spares]"),
    ("#/learn/09-failover", "en/learn/failover/#spares", "[data-screen=spares]"),
    ("#/learn/05?at=turn", "en/learn/resharding/#turn", "[data-screen=turn]"),
    ("#/situations", "en/situations/", "[data-testid=situation]"),
    ("#/lab", "en/lab/", "[data-testid=tab-log]"),
    ("#/explain", "en/your-cluster/", "[data-testid=explain]"),
    ("#/attach", "en/your-cluster/#attach", "[data-testid=attach-command]"),
    ("#/repairs", "en/repairs/", "[data-testid=repairs]"),
    ("#/repairs/takeover", "en/repairs/takeover/", "[data-testid=repair][data-repair=takeover]"),
    ("#/drills", "en/drills/", "[data-testid=drill-cell]"),
    ("#/drills/01", "en/drills/password/", "[data-testid=drill][data-drill='01']"),
    ("index.html?lang=zh&theme=dark#/lab", "zh/lab/?theme=dark", "[data-lang=zh][data-theme=dark]"),
];

/// Waits for an address. A drill adds its run to it.
async fn await_url(page: &Page, url: &str) {
    let is_there = async || (page.url().await.split("#run=").next() == Some(url)).then_some(());
    page.poll(&format!("the address is {url}"), is_there).await;
}

#[test]
fn every_old_link_leads_to_a_page_that_survives_a_reload() {
    let server = FileServer::start();
    let site = server.address.clone();
    browser::drive("old-forms", &DESKTOP, |page| async move {
        for (old, new, element) in OLD_LINKS {
            page.goto(&format!("{site}/{old}")).await;
            await_url(&page, &format!("{site}/{new}")).await;
            page.wait_for(&format!("#slotscope {element}")).await;
            reload(&page).await;
            page.wait_for(&format!("#slotscope {element}")).await;
        }
    });
}

#[test]
fn the_address_follows_the_screen_and_the_language() {
    let lab = Lab::start();
    let site = lab.address.clone();
    browser::drive("addresses", &DESKTOP, |page| async move {
        open(&page, &format!("{site}/en/learn/"), "en").await;
        page.run("window.isSameDocument = true", vec![]).await;
        page.click(&with("map-lesson", &[("data-lesson", "09")])).await;
        await_url(&page, &format!("{site}/en/learn/failover/#spares")).await;
        assert!(advance(&page, 0).await);
        await_url(&page, &format!("{site}/en/learn/failover/#unnoticed")).await;

        // Screens add no history entries, so one step back leaves the lesson.
        page.run("history.back()", vec![]).await;
        page.wait_for(&with("app", &[("data-fragment", "#/learn")])).await;
        page.click(&id("lang-zh")).await;
        await_url(&page, &format!("{site}/zh/learn/")).await;
        assert_eq!(page.run("return window.isSameDocument", vec![]).await, true);

        // The root opens the language that the reader chose.
        page.goto(&format!("{site}/")).await;
        await_url(&page, &format!("{site}/zh/")).await;
    });
}
