//! Tests the program as people install it: from its packages, and from a git URL.

use std::{env, fs, path::Path, process::Command};

use anyhow::Result;

use crate::{embed, run};

const VERSION: &str = env!("CARGO_PKG_VERSION");
const LIBRARIES: [&str; 2] = ["slotscope-core", "slotscope-tutorial"];

/// Installs the last commit both ways, outside the checkout, and runs the program's tests on each copy.
pub fn check() -> Result<()> {
    let folder = env::temp_dir().join(format!("slotscope-install-{}", std::process::id()));
    fs::create_dir_all(&folder)?;
    let checked = from_packages(&folder).and_then(|()| {
        let url = format!("file://{}", run::root().display());
        install(run::cargo().args(["install", "--locked", "--git", &url, "slotscope"]), &folder)
    });
    checked.and(embed::remove_dir(&folder))
}

fn from_packages(folder: &Path) -> Result<()> {
    let all = || LIBRARIES.into_iter().chain(["slotscope"]);
    // Installing them is the verification.
    let packages = all().flat_map(|name| ["--package", name]);
    run::run(run::cargo().args(["package", "--locked", "--no-verify"]).args(packages))?;
    for name in all() {
        let archive = run::target().join(format!("package/{name}-{VERSION}.crate"));
        run::run(run::command("tar").arg("-xzf").arg(archive).current_dir(folder))?;
    }
    let unpacked = |name: &str| folder.join(format!("{name}-{VERSION}"));
    let mut cargo = run::cargo();
    cargo.args(["install", "--path"]).arg(unpacked("slotscope"));
    for name in LIBRARIES {
        // In place of the registry.
        cargo.arg("--config").arg(format!("patch.crates-io.{name}.path={:?}", unpacked(name)));
    }
    install(&mut cargo, folder)
}

fn install(cargo: &mut Command, folder: &Path) -> Result<()> {
    cargo.args(["--quiet", "--force", "--root"]).arg(folder).current_dir(folder);
    run::run(cargo.env("CARGO_TARGET_DIR", folder.join("target")))?;
    let mut tests = run::cargo();
    tests.args(["test", "--quiet", "--workspace", "--test", "program"]);
    run::run(tests.env("SLOTSCOPE_PROGRAM", folder.join("bin/slotscope")))
}
