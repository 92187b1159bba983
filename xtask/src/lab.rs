//! `cargo lab`: the program is built, and serves the page.

use std::ffi::OsString;

use anyhow::Result;

use crate::{build, embed, run};

/// Hands over to `slotscope lab` with the caller's own options. The page comes with the program; only who has
/// changed it builds it anew, and it is then served from its folder.
pub fn lab(options: &[OsString]) -> Result<()> {
    let mut lab = run::command(run::target().join("release/slotscope"));
    lab.arg("lab");
    if !embed::is_current()? {
        run::say("the page has changed since native/page was made: building it");
        lab.arg("--dist").arg(build::build(build::Flavour::Release)?);
    }
    run::say("building the program (slow only the first time)");
    run::run(run::cargo().args(["build", "--release", "--package", "slotscope"]))?;
    run::run(lab.args(options))
}
