//! Speed of the simulator: idle clusters of several sizes, natively and as wasm in Chromium.
//!
//! What it costs to build a world is not counted: each is run for a short time and for a long one,
//! and the difference is what counts.

use std::{fs, process::Command};

use anyhow::{Context as _, Result};
use serde_json::json;
use slotscope_tests::{browser, paths};

use crate::table::median;

/// Nodes, node timeout, seconds of virtual time, and what is promised natively; the page promises a
/// third of it.
const CLUSTERS: [(u16, u32, u32, f64); 5] = [
    (6, 5, 2000, 1000.0),
    (30, 5, 200, 150.0),
    (60, 5, 100, 150.0),
    (100, 15, 100, 50.0),
    (200, 15, 20, 5.0),
];
/// The short run: by then all nodes have met.
const SHORT_S: u32 = 5;

/// Answers with the milliseconds that an idle cluster takes.
const SCRIPT: &str = "
    const [base64, nodes, timeout, seconds, done] = arguments;
    const bytes = Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));
    WebAssembly.instantiate(bytes, {}).then(({ instance }) => {
      const from = performance.now();
      instance.exports.slotscope_idle(nodes, timeout, seconds);
      done(performance.now() - from);
    });";

/// Measures and prints.
pub fn run(rounds: usize) -> Result<()> {
    eprintln!("world: building the core for this machine and as wasm");
    let module = browser::base64(&fs::read(paths::probe_wasm())?);
    paths::probe();
    println!("\nhow many times faster than real time idle clusters run, medians of {rounds}");
    println!("{:<14} {:>9} {:>9} {:>9} {:>9}", "", "natively", "promised", "the page", "promised");
    browser::drive("world", &browser::DESKTOP, move |page| async move {
        page.goto("about:blank").await;
        for (nodes, timeout_s, seconds, promised) in CLUSTERS {
            let (mut natively, mut in_page) = (Vec::new(), Vec::new());
            for _ in 0..rounds {
                let long = native_s(nodes, timeout_s, SHORT_S + seconds)?;
                natively.push(f64::from(seconds) / (long - native_s(nodes, timeout_s, SHORT_S)?));
                let mut took_s = [0.0; 2];
                for (took_s, seconds) in took_s.iter_mut().zip([SHORT_S, SHORT_S + seconds]) {
                    let words = vec![json!(module), nodes.into(), timeout_s.into(), seconds.into()];
                    let took_ms = page.run_async(SCRIPT, words).await?;
                    *took_s = took_ms.as_f64().context("the page measured nothing")? / 1000.0;
                }
                in_page.push(f64::from(seconds) / (took_s[1] - took_s[0]));
            }
            let (natively, in_page) = (median(natively), median(in_page));
            let third = promised / 3.0;
            let is_short = natively < promised || in_page < third;
            let mark = if is_short { "  short" } else { "" };
            let what = format!("{nodes} nodes");
            println!(
                "{what:<14} {natively:>9.0} {promised:>9.0} {in_page:>9.0} {third:>9.0}{mark}"
            );
        }
        Ok(())
    })
}

/// Seconds that an idle cluster takes natively.
fn native_s(nodes: u16, timeout_s: u32, seconds: u32) -> Result<f64> {
    let numbers = [nodes.into(), timeout_s, seconds].map(|number: u32| number.to_string());
    let output = Command::new(paths::probe()).arg("idle").args(numbers).output()?;
    let text = String::from_utf8(output.stdout)?;
    let took_us: f64 = text.split(' ').next().unwrap_or_default().parse()?;
    Ok(took_us / 1_000_000.0)
}
