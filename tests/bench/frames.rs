//! The Lab's frame rate under load, beside that of the paused Lab in the same browser.

use anyhow::{Context as _, Result};
use serde_json::{Value, json};
use slotscope_tests::{
    browser::{self, Page, id, with},
    site::Lab,
};

use crate::table::median;

const SERVERS: [usize; 3] = [6, 12, 30];
/// The added application's pause between writes.
const WRITE_INTERVAL_MS: u32 = 10;
const ROUND_MS: u32 = 5000;

/// Answers with frames a second, the longest frame in milliseconds, and simulated time over real time.
const MEASURE: &str = "const [duration, answer] = arguments;
    const simulated = () => document.querySelector('[data-testid=app]').dataset.timeUs / 1000;
    requestAnimationFrame(async (start) => {
      const from = simulated(), frames = [];
      let last = start;
      while (last - start < duration) {
        const now = await new Promise(requestAnimationFrame);
        frames.push(now - last);
        last = now;
      }
      answer([frames.length * 1000 / (last - start), Math.max(...frames), (simulated() - from) / (last - start)]);
    });";

/// Measures and prints.
pub fn run(rounds: usize) -> Result<()> {
    let lab = Lab::start();
    println!(
        "\nthe Lab at 1x, with a second application that writes every {WRITE_INTERVAL_MS} ms, \
         medians of {rounds}; the aim is 60 frames a second"
    );
    println!("{:<20} frames/s  longest ms  speed  script %  style and layout %", "");
    for servers in SERVERS {
        let url = format!("{}/en/lab/?seed=1", lab.address);
        browser::drive("frames", &browser::DESKTOP, move |page| async move {
            page.goto(&url).await;
            start_load(&page, servers).await;
            measure(&page, &format!("{servers} servers"), rounds).await?;
            page.click(&id("play")).await;
            measure(&page, "  paused", 1).await
        })?;
    }
    Ok(())
}

async fn start_load(page: &Page, servers: usize) {
    page.click(&id("menu-new")).await;
    page.click(&id(&format!("size-{servers}"))).await;
    let is_built = async || (page.count(&id("node")).await == servers).then_some(());
    page.poll("the cluster has its servers", is_built).await;
    page.click(&id("menu-programs")).await;
    page.click(&id("action-program")).await;
    let backspaces = "\u{e003}".repeat(3);
    let interval = with("form-gap", &[("data-gap", "0")]);
    page.enter(&interval, &format!("{backspaces}{WRITE_INTERVAL_MS}")).await;
    page.wait_for(&with("result", &[("data-action", "program"), ("data-state", "done")])).await;
    page.key("Escape").await;
    page.select(&id("speed"), "1").await;
    page.wait_for(&with("app", &[("data-playing", "true")])).await;
}

async fn measure(page: &Page, label: &str, rounds: usize) -> Result<()> {
    page.devtools("Performance.enable", json!({})).await;
    let before = page.devtools("Performance.getMetrics", json!({})).await;
    let mut samples: Vec<[f64; 3]> = Vec::new();
    for _ in 0..rounds {
        samples
            .push(serde_json::from_value(page.run_async(MEASURE, vec![json!(ROUND_MS)]).await?)?);
    }
    let after = page.devtools("Performance.getMetrics", json!({})).await;
    let seconds = |name| anyhow::Ok(metric(&after, name)? - metric(&before, name)?);
    let percent = |name| anyhow::Ok(100.0 * seconds(name)? / seconds("Timestamp")?);
    let [rate, longest, speed] =
        [0, 1, 2].map(|at| median(samples.iter().map(|it| it[at]).collect::<Vec<_>>()));
    let script = percent("ScriptDuration")?;
    let layout = percent("RecalcStyleDuration")? + percent("LayoutDuration")?;
    println!("{label:<20} {rate:>8.1} {longest:>11.0} {speed:>6.2} {script:>9.0} {layout:>19.0}");
    Ok(())
}

fn metric(reply: &Value, name: &str) -> Result<f64> {
    let mut metrics = reply["metrics"].as_array().into_iter().flatten();
    let value = metrics.find(|it| it["name"] == name).and_then(|it| it["value"].as_f64());
    value.with_context(|| format!("Chromium does not report {name}"))
}
