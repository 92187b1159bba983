//! How soon the start page and an answer page show their text and picture, on a first visit.
//!
//! Each measurement has a new browser, whose network and processor are slowed down.

use anyhow::Result;
use serde_json::json;
use slotscope_tests::{browser, site::Lab};

use crate::table::median;

const PAGES: [&str; 5] =
    ["", "en/", "zh/", "en/answers/lock-failover/", "zh/answers/lock-failover/"];
/// 10 Mbit/s.
const BYTES_PER_SECOND: u32 = 1_250_000;
const LATENCY_MS: u32 = 40;
const CPU_SLOWDOWN: u32 = 4;
const PROMISED_MS: f64 = 1000.0;

/// Runs before the page's own scripts. `shown` gives the time at which a frame with the heading and
/// a drawing with labels has been painted.
const OBSERVER: &str = "{
    const isVisible = (css) => [...document.querySelectorAll(css)]
      .some((element) => element.checkVisibility({ opacityProperty: true, visibilityProperty: true }));
    const drawn = new Promise(function check(resolve) {
      requestAnimationFrame(() => isVisible('h1') && isVisible('svg text')
        ? setTimeout(() => resolve(performance.now())) : check(resolve));
    });
    const painted = new Promise((resolve) => new PerformanceObserver((list) => {
      for (const entry of list.getEntriesByName('first-contentful-paint')) resolve(entry.startTime);
    }).observe({ type: 'paint', buffered: true }));
    window.shown = Promise.all([drawn, painted]).then((times) => Math.max(...times));
}";

/// Measures and prints.
pub fn run(rounds: usize) -> Result<()> {
    let lab = Lab::start();
    println!(
        "\nmilliseconds until text and picture show, at 10 Mbit/s with {LATENCY_MS} ms of latency \
         and a {CPU_SLOWDOWN} times slower processor, medians of {rounds}"
    );
    println!("{:<28} {:>9} {:>9}", "", "measured", "promised");
    for path in PAGES {
        let times = (0..rounds).map(|_| first_visit_ms(format!("{}/{path}", lab.address)));
        let ms = median(times.collect::<Result<Vec<_>>>()?);
        let mark = if ms > PROMISED_MS { "  short" } else { "" };
        println!("/{path:<27} {ms:>9.0} {PROMISED_MS:>9.0}{mark}");
    }
    Ok(())
}

fn first_visit_ms(url: String) -> Result<f64> {
    browser::drive("site", &browser::DESKTOP, |page| async move {
        let network = json!({
            "offline": false,
            "latency": LATENCY_MS,
            "downloadThroughput": BYTES_PER_SECOND,
            "uploadThroughput": BYTES_PER_SECOND,
        });
        page.devtools("Network.enable", json!({})).await;
        page.devtools("Network.emulateNetworkConditions", network).await;
        page.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": CPU_SLOWDOWN })).await;
        page.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": OBSERVER })).await;
        page.goto(&url).await;
        let shown = page.run_async("window.shown.then(arguments[0])", vec![]).await?;
        Ok(serde_json::from_value(shown)?)
    })
}
