//! The ground truth of incidents that were staged on real servers.
//!
//! An incident is a folder with one log for each server, and a [`Truth`]. `tests/incidents` stages them;
//! [`judge`] compares the truth with what `slotscope explain` makes of the logs.

pub mod judge;

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context as _, Result};
use serde::{Deserialize, Serialize};
use slotscope_tutorial::diagnose::status::State;

/// The file that makes a folder an incident.
pub const TRUTH_FILE: &str = "truth.json";

/// What was done to a cluster, and its effects.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Truth {
    /// The kind of incident: `master-killed`.
    pub kind: String,
    /// The server and its version: `valkey-9.1`.
    pub version: String,
    /// The seed of all random choices.
    pub seed: u64,
    /// The cause, in one sentence.
    pub cause: String,
    /// The servers that the cause is about, named as their logs are.
    pub servers: Vec<String>,
    /// How many writes were acknowledged.
    pub keys_written: usize,
    /// How many of their keys are gone.
    pub keys_lost: usize,
    /// How many more no running master has, while a replica or the files of a stopped server do.
    pub keys_unavailable: usize,
    /// The state when the logs end, by what the servers answered.
    pub state: State,
    /// Why it is not up.
    pub problems: Vec<String>,
    /// The longest time for which writes to one shard failed.
    pub outage: Option<Outage>,
    /// How the cluster was set up.
    pub setup: String,
    /// All that was done, harmless or not, with the time of day.
    pub steps: Vec<String>,
}

/// A time without an acknowledged write. An attempt may take a second to fail, so it is exact to about that.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Outage {
    /// Its length.
    pub duration_ms: u64,
    /// Whether it lasts until the logs end.
    pub is_ongoing: bool,
}

impl Truth {
    /// Reads the truth from an incident's folder.
    ///
    /// # Errors
    /// If the folder has none, or a damaged one.
    pub fn read(folder: &Path) -> Result<Self> {
        let path = folder.join(TRUTH_FILE);
        let read = || -> Result<Self> { Ok(serde_json::from_slice(&fs::read(&path)?)?) };
        read().with_context(|| format!("cannot read {}", path.display()))
    }
}

/// What is in a folder, sorted by name.
fn entries(folder: &Path) -> Result<Vec<PathBuf>> {
    let list = fs::read_dir(folder).with_context(|| format!("cannot read {}", folder.display()))?;
    let mut paths = list.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}
