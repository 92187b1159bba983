//! `cargo lab-release`: how does the program become one file that runs on any machine?
//!
//! With the page inside, and on Linux with the C library, too. Only the last step, in which all is
//! linked, is told so: whatever a release build has compiled before is taken as it is.

use std::fs;

use anyhow::{Context as _, Result};

use crate::{build, run};

/// Builds `target/slotscope-<machine>`.
pub fn release() -> Result<()> {
    build::offer(build::Flavour::Release)?;
    run::say("building the program as one file (slow only the first time)");
    run::run(
        run::cargo()
            .args([
                "rustc",
                "--locked",
                "--profile",
                "dist",
                "--package",
                "slotscope",
                "--bin",
                "slotscope",
            ])
            // Where a system has no C library to link like that (macOS), the first changes nothing.
            .args(["--", "-Ctarget-feature=+crt-static", "-Cstrip=symbols"]),
    )?;
    let made = run::target().join("dist/slotscope");
    let named = run::target().join(format!("slotscope-{}", run::host()?));
    fs::copy(&made, &named).with_context(|| format!("cannot copy {}", made.display()))?;
    let size = fs::metadata(&named)?.len();
    println!("{} ({:.1} MB)", named.display(), size as f64 / 1e6);
    Ok(())
}
