//! Explaining the logs of real servers, and replaying their failover in the Lab.

use std::time::Duration;

use serde_json::json;
use slotscope_tests::{
    browser::{self, DESKTOP, Page, id, with},
    paths,
};

use super::{
    Lab, go,
    lab::{act_on_node, set_playing, set_time},
    open,
    screens::check_layout,
};

/// Long enough for a page that was built without optimisation, on a busy machine.
const TIMEOUT: Duration = Duration::from_secs(180);

/// Two denied votes and one unrecognized line.
const LOG: &str = "\
14818:M 23 Nov 08:35:07.232 # Failover auth denied to 9555a765592418cd9e975ace7df053d202bcc876: its master is up
14818:M 23 Nov 08:35:08.232 # Failover auth denied to 9555a765592418cd9e975ace7df053d202bcc876: its master is up
14818:M 23 Nov 08:35:09.232 # Nobody ever wrote <b>this</b>
";

/// Puts a text into a field, as pasting does.
const PASTE: &str = "const field = document.querySelector(arguments[0]);
    field.value = arguments[1];
    field.dispatchEvent(new InputEvent('input', { bubbles: true }));";

/// Dispatches a clipboard paste event with the text repeated a given number of times.
const PASTE_REPEATED: &str = "const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', arguments[1].repeat(arguments[2]));
    const event = new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true });
    return document.querySelector(arguments[0]).dispatchEvent(event);";

/// Returns the number of fetches of the worker script, and the contents of local storage.
const TRACES: &str = "const names = performance.getEntriesByType('resource').map((one) => one.name);
    return [names.filter((name) => name.includes('/job-worker.js')).length, JSON.stringify(localStorage)];";

/// Opens the Explain view and checks that it explains a short log.
pub(super) async fn assert_explain_works(page: &Page) {
    go(page, "#/explain").await;
    page.wait_for(&id("log")).await;
    page.run(PASTE, vec![json!(id("log")), json!(LOG)]).await;
    page.wait_for(&id("log-answer")).await;
}

#[test]
fn a_pasted_log_is_explained_in_both_languages_and_leads_to_the_lesson() {
    let lab = Lab::start();
    let url = lab.url("en", "explain");
    browser::drive("logs", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        page.wait_for(&id("log")).await;
        page.run(PASTE, vec![json!(id("log")), json!(LOG)]).await;
        let refused = with("told", &[("data-rule", "vote.refused.master-up"), ("data-times", "2")]);
        page.wait_for(&refused).await;
        assert!(
            page.text(&refused).await.unwrap().contains("a working master must not be replaced")
        );
        let unknown = with("told", &[("data-rule", "")]);
        assert!(page.text(&unknown).await.unwrap().contains("Nobody ever wrote <b>this</b>"));
        // The log survives a language switch and navigation.
        page.click(&id("lang-zh")).await;
        page.poll("the explanation in Chinese", async || {
            // Remove the zero-width spaces that mark line break opportunities.
            let text = page.text(&refused).await?.replace('\u{200b}', "");
            text.contains("不投给").then_some(())
        })
        .await;
        page.click(&refused).await;
        page.wait_for(&with("lesson", &[("data-lesson", "10")])).await;
        page.run("history.back()", vec![]).await;
        page.wait_for(&refused).await;
    });
}

#[test]
fn a_pasted_cluster_gets_its_state_its_causes_and_its_repair() {
    let lab = Lab::start();
    let url = lab.url("en", "explain");
    let nodes = include_str!("../../../tutorial/tests/pastes/cases/cluster-is-down.txt");
    browser::drive("logs-state", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        page.wait_for(&id("log")).await;
        page.run(PASTE, vec![json!(id("log")), json!(nodes)]).await;
        page.wait_for(&with("cluster-state", &[("data-state", "down")])).await;
        let line = page.text(&id("cluster-state")).await.unwrap();
        assert!(line.starts_with("DOWN now") && line.contains("5461 slots"), "{line}");
        assert_eq!(page.count(&id("log-candidate")).await, 2);
        assert_eq!(page.count(&format!("{} li", id("log-servers"))).await, 6);
        assert_eq!(page.count(&id("log-repair")).await, 1, "only what the answer names");
        let repair = with("log-repair", &[("data-repair", "start-server")]);
        page.click(&format!("{repair} summary")).await;
        assert!(page.text(&repair).await.unwrap().contains("redis-cli"));
        let mut problems = Vec::new();
        page.run("scrollTo(0, 0)", vec![]).await;
        check_layout(&page, "a state with a repair", &mut problems).await;
        assert_eq!(problems, Vec::<String>::new());

        page.run(PASTE, vec![json!(id("log")), json!("(error) CROSSSLOT Keys in request")]).await;
        page.wait_for(&with("log-answer", &[("data-answer", "error.crossslot")])).await;
        page.wait_for(&with("cluster-state", &[("data-state", "unknown")])).await;
    });
}

/// One click explains the logs of the lab's nodes.
#[test]
fn the_log_of_the_lab_is_explained() {
    let lab = Lab::start();
    let url = lab.url("en", "lab");
    browser::drive("logs-lab", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        page.click(&id("tab-log")).await;
        page.click(&id("log-explain")).await;
        page.wait_for(&with("told", &[("data-rule", "serving.ok")])).await;
        // Every line that the simulator logs is recognized.
        let unknown = "return [...document.querySelectorAll(arguments[0])]
            .filter((line) => !line.querySelector('b').innerText).map((line) => line.innerText);";
        assert_eq!(page.run(unknown, vec![json!(id("told"))]).await, json!([]));
    });
}

/// Uses the logs of three `redis-server` processes. One, a master, was killed and restarted.
#[test]
fn a_real_failover_is_replayed_and_can_be_prevented() {
    let lab = Lab::start();
    let url = lab.url("en", "explain");
    let folder = paths::root().join("tests/data/incidents/killed").canonicalize().unwrap();
    let files = ["23100", "23101", "23103"].map(|port| format!("{}/{port}.log", folder.display()));
    browser::drive("logs-incident", &DESKTOP, |page| async move {
        let node = |port, name, value| with("node", &[("data-node", port), (name, value)]);
        let mut problems = Vec::new();
        open(&page, &url, "en").await;
        page.find(&id("log-choose")).await.send_keys(&files.join("\n")).await.unwrap();
        page.wait_for(&id("log-proof")).await;
        assert_eq!(page.count(&id("log-file")).await, 3);
        check_layout(&page, "an answer", &mut problems).await;

        page.click(&id("log-stage")).await;
        page.wait_for(&node("23103", "data-master", "23100")).await;
        page.wait_for(&node("23104", "data-master", "23101")).await;
        assert_eq!(page.count(&id("node")).await, 6);
        page.click(&format!("{} summary", id("incident"))).await;
        check_layout(&page, "an incident", &mut problems).await;
        assert_eq!(problems, Vec::<String>::new());
        let facts = page.text(&id("incident")).await.unwrap();
        let (known, guessed) = facts.split_once("Guessed").unwrap();
        assert!(known.contains("23100 ended. The first sign is at 18:28:16.517"), "{known}");
        assert!(guessed.contains("3000 ms") && guessed.contains("7000 is a master that was added"));

        page.click(&format!("{} summary", id("incident"))).await;

        // Replay unchanged: the replica takes over, and the old master rejoins as its replica.
        page.click(&id("begin")).await;
        page.wait_for_within(&node("23100", "data-master", "23103"), TIMEOUT).await;

        // Replay with a manual failover first, so that the killed server is only a replica.
        go(&page, "#/explain").await;
        page.click(&id("log-stage")).await;
        page.wait_for(&node("23103", "data-master", "23100")).await;
        act_on_node(&page, "23103", "action-hand-over").await;
        page.click(&id("form-done")).await;
        set_playing(&page, false).await;
        set_time(&page, 11_000).await;
        page.wait_for(&node("23100", "data-up", "false")).await;
        page.wait_for(&node("23103", "data-role", "master")).await;
    });
}

#[test]
fn long_log_bypasses_the_text_field_and_is_not_stored() {
    let lab = Lab::start();
    let url = lab.url("en", "explain");
    browser::drive("logs-long", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        page.wait_for(&id("log")).await;
        let before = page.run(TRACES, vec![]).await;
        assert_eq!(before[0], 0, "the worker starts before it has a job");
        let reaches_field =
            page.run(PASTE_REPEATED, vec![json!(id("log")), json!(LOG), json!(10_000)]);
        assert_eq!(reaches_field.await, false);
        page.wait_for_within(&with("told", &[("data-times", "20000")]), TIMEOUT).await;
        assert_eq!(page.text(&id("log-status")).await.unwrap(), "Lines read: 30000");
        assert_eq!(page.run(TRACES, vec![]).await[1], before[1]);

        page.click(&id("log-clear")).await;
        page.poll("all is put away", async || (page.count(&id("told")).await == 0).then_some(()))
            .await;
        let novel = json!("It was late, and the cook was awake.\n");
        page.run(PASTE_REPEATED, vec![json!(id("log")), novel, json!(20_000)]).await;
        page.wait_for(&id("log-wrong")).await;
        assert_eq!(page.count(&id("told")).await, 0);
    });
}
