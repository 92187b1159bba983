//! `cargo lab-bench`: installs what it needs, then runs the benchmark in `tests/bench`.

use std::ffi::OsString;

use anyhow::Result;

use crate::{packages, run};

/// Runs the benchmark with the caller's options.
pub fn bench(options: &[OsString]) -> Result<()> {
    packages::ensure(packages::REDIS)?;
    if options.iter().any(|option| option == "site" || option == "world" || option == "frames") {
        packages::ensure(packages::BROWSER)?;
    }
    let mut cargo = run::cargo();
    cargo.args(["run", "--quiet", "--features", run::FEATURE, "--bin", "slotscope-bench"]);
    run::replace(cargo.arg("--").args(options))
}
