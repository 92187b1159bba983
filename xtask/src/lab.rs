//! `cargo lab`: builds the program and serves the page.

use std::ffi::OsString;

use anyhow::Result;

use crate::{build, embed, run};

/// Runs `slotscope lab` with the caller's options. If the embedded page is out of date, a new one
/// is built and served from `web/dist`.
pub fn lab(options: &[OsString]) -> Result<()> {
    let mut lab = run::command(run::target().join("release/slotscope"));
    lab.arg("lab");
    if !embed::is_current()? {
        run::status("the page has changed since native/page was made: building it");
        lab.arg("--dist").arg(build::build(build::Flavour::Release)?);
    }
    run::status("building the program (slow only the first time)");
    run::run(run::cargo().args(["build", "--release", "--package", "slotscope"]))?;
    run::run(lab.args(options))
}
