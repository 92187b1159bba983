//! `cargo lab-bench`: installs Redis, then runs the benchmark in `tests/bench`.

use std::ffi::OsString;

use anyhow::Result;

use crate::{packages, run};

/// Runs the benchmark with the caller's options.
pub fn bench(options: &[OsString]) -> Result<()> {
    packages::ensure(packages::REDIS)?;
    let mut cargo = run::cargo();
    cargo.args(["run", "--quiet", "--features", run::FEATURE, "--bin", "slotscope-bench"]);
    run::replace(cargo.arg("--").args(options))
}
