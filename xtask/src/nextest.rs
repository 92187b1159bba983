//! Who runs the tests beside each other? cargo-nextest, with `tests/nextest.toml`.
//!
//! The one on the path is taken; else it comes from conda-forge, once, into the folder of what cargo builds.

use std::{fs, path::PathBuf, process::Command};

use anyhow::{Context as _, Result};

use crate::{conda, embed, run};

/// Its release.
const VERSION: &str = "0.9.132";

/// `cargo nextest run`, for the whole workspace; compiles what is not up to date.
pub fn command() -> Result<Command> {
    let mut command = start("run")?;
    command.args(["--workspace", "--features", run::FEATURE]);
    Ok(command)
}

/// Compiles all tests, and keeps the list of their programs for [`compiled`].
pub fn compile() -> Result<()> {
    let mut list = start("list")?;
    list.args(["--workspace", "--features", run::FEATURE, "--cargo-quiet"]);
    let programs =
        run::output(list.args(["--list-type", "binaries-only", "--message-format", "json"]))?;
    let packages = run::output(run::cargo().args(["metadata", "--format-version", "1"]))?;
    let [to_programs, to_packages] = lists();
    fs::write(&to_programs, programs)
        .with_context(|| format!("cannot write {}", to_programs.display()))?;
    fs::write(&to_packages, packages)
        .with_context(|| format!("cannot write {}", to_packages.display()))
}

/// `cargo nextest run`, with what [`compile`] has made: it asks cargo nothing, and so need not wait for whoever
/// compiles something else meanwhile.
pub fn compiled() -> Result<Command> {
    let (mut command, [programs, packages]) = (start("run")?, lists());
    command.arg("--binaries-metadata").arg(programs).arg("--cargo-metadata").arg(packages);
    Ok(command)
}

fn lists() -> [PathBuf; 2] {
    ["test-programs.json", "packages.json"].map(|name| run::target().join(name))
}

fn start(action: &str) -> Result<Command> {
    let mut command = run::command(program()?);
    command.args(["nextest", action, "--config-file", "tests/nextest.toml"]);
    // Tests then ask nobody whether these are up to date.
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
