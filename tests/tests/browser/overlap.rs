//! Tests that labels do not overlap in the Lab, whatever the size of the cluster, and that the
//! layout check would notice if they did. `screens` runs the same check on every lesson screen.

use serde_json::{Value, json};
use slotscope_tests::browser::{self, DESKTOP, PHONE, Page, Window, id, with};

use super::{
    Lab,
    lab::{SCENARIO_TIMEOUT, act_on_node, close_menu, set_playing},
    lab_actions::press,
    open,
    screens::check_layout,
};

/// Returns the place of every server.
const PLACES: &str = "return [...document.querySelectorAll('[data-testid=node]')]
    .map((node) => node.style.transform);";
/// Adds a label to the stage, at an offset from the centre of the first server.
const PLANT_LABEL: &str = "const [x, y, size] = arguments;
    document.querySelector('#planted')?.remove();
    const node = document.querySelector('[data-testid=node]');
    node.ownerSVGElement.insertAdjacentHTML('beforeend', `<text id='planted' x='${x}' y='${y}'
      font-size='${size}' style='transform:${node.style.transform}'>planted</text>`);";

async fn start_cluster(page: &Page, masters: usize, replicas: usize) {
    press(page, "new", "action-size").await;
    let fill = "const field = document.querySelector(arguments[0]);
        field.value = arguments[1];
        field.dispatchEvent(new Event('input', { bubbles: true }));";
    for (gap, value) in [("0", masters), ("1", replicas)] {
        page.run(fill, vec![json!(with("form-gap", &[("data-gap", gap)])), json!(value)]).await;
    }
    page.click(&id("form-done")).await;
    page.poll("the new cluster", async || {
        (page.count(&id("node")).await == masters * (1 + replicas)).then_some(())
    })
    .await;
    close_menu(page).await;
}

/// Plays until an element is there.
async fn play_until(page: &Page, css: &str) {
    page.select(&id("speed"), "30").await;
    set_playing(page, true).await;
    page.wait_for_within(css, SCENARIO_TIMEOUT).await;
    set_playing(page, false).await;
}

async fn check(page: &Page, context: &str, problems: &mut Vec<String>) -> Value {
    check_layout(page, context, problems).await;
    page.run(PLACES, vec![]).await
}

/// Checks clusters of 6, 12 and 30 servers: healthy, and then with a master cut off and replaced
/// and a replica killed.
fn check_cluster_sizes(name: &'static str, lang: &'static str, window: &Window) {
    let lab = Lab::start();
    let url = lab.url(lang, "lab");
    browser::drive(name, window, |page| async move {
        open(&page, &url, lang).await;
        let mut problems = Vec::new();
        for (masters, replicas) in [(3, 1), (4, 2), (15, 1)] {
            let context = format!("{masters} masters");
            start_cluster(&page, masters, replicas).await;
            play_until(&page, &with("ledger", &[("data-failing", "false")])).await;
            let before = check(&page, &context, &mut problems).await;

            press(&page, "network", "action-wall").await;
            page.click(&with("pick", &[("data-port", "7001")])).await;
            page.click(&id("wall-apply")).await;
            act_on_node(&page, &(7000 + masters).to_string(), "action-kill").await;
            play_until(&page, "[data-new-master=true]:not(.pale)").await;
            let after = check(&page, &format!("{context}, partitioned"), &mut problems).await;
            assert_eq!(before, after, "{context}: a server has moved");
            page.wait_for(&id("partition-name")).await;
            for votes in [1, masters - 1] {
                page.wait_for(&with("partition-side", &[("data-votes", &votes.to_string())])).await;
            }
        }
        assert!(problems.is_empty(), "{}", problems.join("\n"));
    });
}

#[test]
fn no_labels_overlap_at_6_12_and_30_servers_on_a_desktop() {
    check_cluster_sizes("sizes-desk", "en", &DESKTOP);
}

#[test]
fn no_labels_overlap_at_6_12_and_30_servers_on_a_phone() {
    check_cluster_sizes("sizes-phone", "zh", &PHONE);
}

#[test]
fn the_layout_check_finds_a_planted_label() {
    let lab = Lab::start();
    let url = lab.url("en", "lab");
    browser::drive("planted", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        set_playing(&page, false).await;
        for (x, y, size, expected) in [
            (150, 0, 14, None),
            (-20, 12, 14, Some("on top of each other")),
            (28, 0, 14, Some("on server 7000")),
            (420, 0, 14, Some("outside of the stage")),
            (150, 0, 10, Some("smaller than 12 px")),
        ] {
            page.run(PLANT_LABEL, vec![json!(x), json!(y), json!(size)]).await;
            let mut problems = Vec::new();
            check_layout(&page, "", &mut problems).await;
            let report = problems.join("\n");
            assert!(
                expected.map_or(report.is_empty(), |text| report.contains(text)),
                "{expected:?}: {report}"
            );
        }
    });
}

#[test]
fn servers_can_be_selected_with_the_keyboard() {
    let lab = Lab::start();
    let url = lab.url("en", "lab");
    browser::drive("stage-keys", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        let focus = "document.querySelector('[data-testid=node][tabindex=\"0\"]').focus()";
        page.run(focus, vec![]).await;
        for (key, port) in [("Enter", "7000"), ("ArrowDown", "7001")] {
            page.key(key).await;
            let selected = with("node", &[("data-node", port), ("data-selected", "true")]);
            page.wait_for(&format!("{selected}:focus")).await;
        }
    });
}
