//! What a key costs: resident memory before and after a million values of 64 bytes.
//!
//! The servers' own estimates (`used_memory` of INFO) count different things, so they are only
//! mentioned.

use anyhow::{Context as _, Result};
use slotscope_tests::server::ServerKind;
use tempfile::TempDir;

use crate::{
    Options, PEERS, fill,
    table::{self, Row, Target},
};

const SIZE: usize = 64;

/// Measures and prints.
pub fn run(options: &Options) -> Result<()> {
    let ours = measure(options, ServerKind::Slotscope)?;
    let mut rows = Vec::new();
    for peer in PEERS {
        let theirs = measure(options, peer)?;
        rows.push(Row {
            what: format!("RSS growth to {peer:?}"),
            ours,
            theirs,
            ratio: ours / theirs,
        });
    }
    let title = format!("bytes per key, {} values of {SIZE} bytes", options.memory_keys);
    table::print(&title, Target::AtMost(1.0), 1, &rows);
    Ok(())
}

fn measure(options: &Options, make: ServerKind) -> Result<f64> {
    let folder = TempDir::new().context("no temporary folder")?;
    let mut server = fill::sole_node(make, folder.path());
    // Threads, buffers and tables of an empty server are no cost of keys.
    let before = server.process().memory();
    fill::fill(server.port, "key:", options.memory_keys, SIZE)?;
    let grown = server.process().memory().saturating_sub(before);
    let info = server.info("used_memory").unwrap_or_default();
    eprintln!("memory: {make:?} grew by {grown} bytes; its used_memory is {info}");
    #[expect(clippy::cast_precision_loss, reason = "memory sizes are far below 2^52")]
    let per_key = grown as f64 / options.memory_keys as f64;
    Ok(per_key)
}
