//! Tests the controls of an answer page, and that the text of every figure fits.

use serde_json::json;
use slotscope_tests::browser::{self, DESKTOP, id};

use super::{Lab, file_server::FileServer};

const ANSWER: &str = "en/answers/lock-failover/";

#[test]
fn the_simulator_loads_only_when_the_figure_is_played() {
    let server = FileServer::start();
    browser::drive("answer-play", &DESKTOP, |page| async move {
        let has_sent_wasm = || server.log().contains(".wasm");
        page.goto(&format!("{}/{ANSWER}", server.address)).await;
        page.wait_for(".answer-contents [aria-current]").await;
        assert_eq!(page.count(".answer-frames svg[aria-label]").await, 3);
        assert!(!has_sent_wasm());

        page.click(&id("play-run")).await;
        page.click(&id("close-run")).await;
        assert_eq!(page.count("iframe, .answer-still[hidden]").await, 0);

        page.click(&id("play-run")).await;
        page.enter_frame(".answer-figure iframe").await;
        page.wait_for(&id("figure-again")).await;
        assert!(page.text(".site-terminal").await.unwrap().starts_with("7005>"));
        assert!(has_sent_wasm());
    });
}

#[test]
fn the_readers_version_is_marked_and_remembered() {
    let lab = Lab::start();
    let url = format!("{}/{ANSWER}", lab.address);
    browser::drive("answer-version", &DESKTOP, |page| async move {
        let marked = "h3:has(.answer-yours:not([hidden]))";
        page.goto(&url).await;
        assert_eq!(page.count(marked).await, 0);
        page.select(".answer-contents select", "valkey-9").await;
        page.wait_for(marked).await;
        assert_eq!(page.run("return localStorage['slotscope-servers']", vec![]).await, "valkey-9");
        page.reload().await;
        page.wait_for(marked).await;
        assert_eq!(page.count(marked).await, 1);
        assert!(page.text(marked).await.unwrap().contains("Valkey 9"));
    });
}

#[test]
fn the_figure_is_exported_as_one_light_picture() {
    let script = "const answer = arguments[0], { dataset } = document.documentElement;
        dataset.theme = 'dark';
        import(dataset.files + 'js/figure-export.js').then(async ({ pictureSvg }) => {
            const svg = pictureSvg(), image = new Image();
            image.src = 'data:image/svg+xml,' + encodeURIComponent(svg);
            await image.decode();
            answer([image.naturalWidth, svg.split('>7005<').length - 1, svg.includes('rgb(23, 124, 82)'), dataset.theme]);
        });";
    let lab = Lab::start();
    let url = format!("{}/{ANSWER}", lab.address);
    browser::drive("answer-picture", &DESKTOP, |page| async move {
        page.goto(&url).await;
        assert_eq!(page.run_async(script, vec![]).await.unwrap(), json!([800, 3, true, "dark"]));
    });
}

/// The build only estimates the width of text, so a browser has to measure it.
#[test]
fn no_text_of_a_figure_overlaps_or_leaves_its_frame() {
    let script = "const answer = arguments[0], faults = [];
        const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top + 4 < b.bottom && b.top + 4 < a.bottom;
        (async () => {
            let frames = 0;
            for (const { href } of document.querySelectorAll('.answers-errors a, .answers-topics a')) {
                const other = new DOMParser().parseFromString(await (await fetch(href)).text(), 'text/html');
                for (const svg of other.querySelectorAll('.answer-frames svg')) {
                    svg.setAttribute('width', svg.viewBox.baseVal.width);
                    document.body.replaceChildren(svg);
                    const frame = svg.getBoundingClientRect(), boxes = [];
                    await document.fonts.ready;
                    for (const text of svg.querySelectorAll('text')) {
                        const box = text.getBoundingClientRect();
                        const isOutside = box.left < frame.left || box.right > frame.right || box.bottom > frame.bottom;
                        if (isOutside || boxes.some((it) => overlap(it, box))) faults.push(`${href}: ${text.textContent}`);
                        boxes.push(box);
                    }
                    frames += 1;
                }
            }
            answer({ frames, faults });
        })();";
    let lab = Lab::start();
    let address = lab.address.clone();
    browser::drive("answer-figures", &DESKTOP, |page| async move {
        for lang in ["en", "zh"] {
            page.goto(&format!("{address}/{lang}/answers/")).await;
            let found = page.run_async(script, vec![]).await.unwrap();
            assert!(found["frames"].as_u64().unwrap() > 100, "{found}");
            assert_eq!(found["faults"], json!([]));
        }
    });
}
