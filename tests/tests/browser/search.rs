//! Tests search: its ranking on the built index, its dialog, and the page for an unknown address.

use std::fs;

use serde_json::{Value, json};
use slotscope_tests::{
    browser::{self, DESKTOP, Page, id},
    paths,
};

use super::{
    Lab,
    file_server::FileServer,
    hosting::assert_requests_stay_below,
    open,
    screens::{audit_source, strings},
};

const FIELD: &str = "#search-dialog[open] input";
const LANGUAGES: [&str; 2] = ["en", "zh"];

/// The addresses of the first three rows for each query.
fn rank(name: &str, lang: &str, queries: Vec<String>) -> Vec<Vec<String>> {
    let script = "const [queries, answer] = arguments, { files, lang } = document.documentElement.dataset;
        (async () => {
            const { Engine } = await import(`${files}js/search/engine.js`);
            const { groupResults } = await import(`${files}js/search/groups.js`);
            const engine = new Engine(await (await fetch(`${files}search/${lang}.json`)).json());
            const rows = (query) => groupResults(engine.search(query)).flatMap((it) => it.entries.slice(0, it.shown));
            answer(queries.map((query) => rows(query).slice(0, 3).map((entry) => entry.url)));
        })();";
    let lab = Lab::start();
    let url = format!("{}/{lang}/glossary/", lab.address);
    browser::drive(name, &DESKTOP, |page| async move {
        page.goto(&url).await;
        serde_json::from_value(page.run_async(script, vec![json!(queries)]).await.unwrap()).unwrap()
    })
}

/// Each case is a query, and the address that must come first.
fn assert_first(name: &str, lang: &str, cases: &[(String, String)]) {
    let found = rank(name, lang, cases.iter().map(|(query, _)| query.clone()).collect());
    let wrong: Vec<_> =
        cases.iter().zip(found).filter(|((_, url), rows)| rows.first() != Some(url)).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn each_answer_is_first_for_its_wordings_and_errors() {
    for lang in LANGUAGES {
        let path = paths::build_of(paths::dist()).join(format!("search/{lang}.json"));
        let index: Value = serde_json::from_slice(&fs::read(path).unwrap()).unwrap();
        let entries = index["entries"].as_array().unwrap().iter();
        let answers: Vec<_> =
            entries.filter(|it| it["kind"] == "answer" || it["kind"] == "error").collect();
        let folders = fs::read_dir(paths::root().join("tutorial/answers")).unwrap();
        assert_eq!(
            answers.len(),
            folders.filter(|it| it.as_ref().unwrap().path().is_dir()).count()
        );
        let mut cases = Vec::new();
        for answer in answers {
            let errors = answer.get("errors").map(strings).unwrap_or_default();
            let in_traces = errors
                .iter()
                .map(|it| format!("Caused by: {it}\n\tat shop.Cart.add(Cart.java:81)"));
            let queries = in_traces.chain(errors.clone()).chain(strings(&answer["also"]));
            cases.extend(queries.map(|query| (query, answer["url"].as_str().unwrap().to_owned())));
        }
        assert_first("search-wordings", lang, &cases);
    }
}

#[test]
fn nine_of_ten_everyday_questions_have_their_answer_in_the_first_three_rows() {
    let lines =
        include_str!("../../data/search-questions.txt").lines().filter(|it| !it.starts_with('#'));
    let cases: Vec<Vec<&str>> = lines.map(|line| line.split(" | ").collect()).collect();
    for (column, lang) in (1..).zip(LANGUAGES) {
        let found =
            rank("search-questions", lang, cases.iter().map(|it| it[column].into()).collect());
        let fits = |slugs: &str, url: &str| {
            slugs.split(' ').any(|slug| {
                ["answers", "errors"]
                    .iter()
                    .any(|folder| url.starts_with(&format!("{folder}/{slug}/")))
            })
        };
        let missed: Vec<_> = cases
            .iter()
            .zip(found)
            .filter(|(case, rows)| !rows.iter().any(|url| fits(case[0], url)))
            .collect();
        assert!(missed.len() * 10 <= cases.len(), "{lang}: {missed:#?}");
    }
}

#[test]
fn pasted_errors_aliases_and_typos_find_their_page() {
    let trace = "  File \"cluster.py\", line 12, in retry_after_timeout\n".repeat(2000)
        + "ResponseError: MOVED 1 [::1]:6380";
    let cases = [
        (trace.as_str(), "errors/moved/"),
        ("JedisMovedDataException: MOVED 3999 cache-2.example:6381", "errors/moved/"),
        (r#"{"message":"ASK 77 10.1.2.3:6379","retry":3}"#, "errors/ask/"),
        ("(error) CLUSTERDOWN The cluster is down", "errors/clusterdown/"),
        ("ReplyError: NOAUTH Authentication required.", "settings/#requirepass"),
        ("slave", "glossary/#replica"),
        ("min-slaves-max-lag", "settings/#min-replicas-max-lag"),
        ("crosslot", "errors/crossslot/"),
        ("sentinal vs clsuter", "answers/sentinel-vs-cluster/"),
        ("ＮＯＲＥＰＬ", "errors/noreplicas/"),
        ("install", "install/"),
    ];
    for lang in LANGUAGES {
        assert_first("search-pasted", lang, &cases.map(|(query, url)| (query.into(), url.into())));
    }
}

async fn type_query(page: &Page, text: &str, is_composing: bool) {
    let script = "const [css, value, isComposing] = arguments;
        Object.assign(document.querySelector(css), { value }).dispatchEvent(new InputEvent('input', { isComposing }));";
    page.run(script, vec![json!(FIELD), json!(text), json!(is_composing)]).await;
}

#[test]
fn the_dialog_loads_on_demand_and_works_by_keyboard() {
    let (server, axe) = (FileServer::start(), audit_source());
    let site = server.address.clone();
    browser::drive("search-keyboard", &DESKTOP, |page| async move {
        page.goto(&format!("{site}/en/glossary/")).await;
        let has_loaded =
            async |end: &str| page.requests().await.iter().any(|url| url.ends_with(end));
        assert!(!has_loaded("search/en.json").await && !has_loaded("engine.js").await);
        page.key("/").await;
        type_query(&page, "timeout", false).await;
        page.wait_for("#search-results mark").await;
        assert!(has_loaded("search/en.json").await && !has_loaded(".wasm").await);
        assert_requests_stay_below(&page, &site).await;
        page.run(&axe, vec![]).await;
        let audit = "axe.run('#search-dialog').then((it) => arguments[0](it.violations.map((rule) => rule.id)));";
        assert_eq!(page.run_async(audit, vec![]).await.unwrap(), json!([]));

        page.key("ArrowDown").await;
        page.wait_for(&format!("{FIELD}[aria-activedescendant=search-results-1]")).await;
        let target = page.attr("#search-results-1[aria-selected=true]", "href").await.unwrap();
        page.enter(FIELD, "").await;
        page.poll("the second result", async || (page.url().await == target).then_some(())).await;
    });
}

#[test]
fn typing_stays_text_and_stays_in_the_dialog() {
    let lab = Lab::start();
    let url = format!("{}/zh/lab/", lab.address);
    browser::drive("search-typing", &DESKTOP, |page| async move {
        open(&page, &url, "zh").await;
        page.click(&id("search-open")).await;
        page.wait_for("#search-panel[data-state=count]").await;
        page.run("window.keys = 0; addEventListener('keydown', () => window.keys++);", vec![])
            .await;
        page.key(" ").await;
        assert_eq!(page.run("return window.keys", vec![]).await, 0);

        for text in ["مرحبا 🙂", "(((*[\\", &"z".repeat(100_000)] {
            type_query(&page, text, false).await;
            page.wait_for("#search-panel[data-state=none]").await;
            type_query(&page, "<img src=x> __proto__ constructor 脑裂", false).await;
            page.wait_for("#search-results a[href*='answers/split-brain']").await;
            assert_eq!(page.count("#search-dialog img").await, 0);
        }

        // An input method's unfinished text is not searched, and its Enter opens nothing.
        let before = page.text("#search-results").await;
        type_query(&page, "shaobing", true).await;
        let confirm = "document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', isComposing: true }));";
        page.run(confirm, vec![]).await;
        assert_eq!((page.count(FIELD).await, page.text("#search-results").await), (1, before));
    });
}

#[test]
fn an_unknown_address_suggests_pages() {
    let lab = Lab::start();
    let site = lab.address.clone();
    browser::drive("search-not-found", &DESKTOP, |page| async move {
        page.goto(&format!("{site}/zh/answers/lock-failovr/")).await;
        page.wait_for("#suggestions-results-0[href$='/zh/answers/lock-failover/']").await;
        page.goto(&format!("{site}/en/404/#%E0%A4%")).await;
        page.wait_for("#suggestions-panel[data-state=none] a[role=option]").await;
    });
}
