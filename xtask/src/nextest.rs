//! Runs cargo-nextest with `tests/nextest.toml`. If it is not on the path, it comes from conda-forge.

use std::{path::PathBuf, process::Command};

use anyhow::Result;

use crate::{conda, embed, run};

const VERSION: &str = "0.9.132";

/// `cargo nextest run`, for the whole workspace; compiles what is not up to date.
pub fn command() -> Result<Command> {
    let mut command = run::command(program()?);
    command.args(["nextest", "run", "--config-file", "tests/nextest.toml", "--cargo-quiet"]);
    command.args(["--workspace", "--features", run::FEATURE]);
    // Without these variables, each test would ask cargo to build the program and the page.
    command.env("SLOTSCOPE_PROGRAM", run::target().join("release/slotscope"));
    if embed::is_current()? {
        command.env("SLOTSCOPE_PAGE", "embedded");
    }
    Ok(command)
}

fn program() -> Result<PathBuf> {
    if run::is_on_path("cargo-nextest") {
        return Ok("cargo-nextest".into());
    }
    let (name, package) = (format!("cargo-nextest-{VERSION}"), format!("cargo-nextest={VERSION}"));
    let folder = conda::install(&name, &[&package], "cargo install --locked cargo-nextest")?;
    Ok(folder.join("cargo-nextest"))
}
