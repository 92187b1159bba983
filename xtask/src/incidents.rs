//! `cargo lab-incidents`: installs Redis and the network tools, then runs `tests/incidents`.

use std::ffi::OsString;

use anyhow::Result;

use crate::{packages, run};

/// Runs the generator with the caller's options.
pub fn incidents(options: &[OsString]) -> Result<()> {
    if options.first().is_some_and(|command| command == "stage") {
        packages::ensure(packages::REDIS)?;
        packages::ensure(packages::NETWORK)?;
    }
    let mut cargo = run::cargo();
    cargo.args(["run", "--quiet", "--features", run::FEATURE, "--bin", "slotscope-incidents"]);
    run::replace(cargo.arg("--").args(options))
}
