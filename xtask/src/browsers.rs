//! Runs browser tests in Firefox and in WebKit.

use std::{env, process::Command};

use anyhow::Result;

use crate::{
    conda, nextest,
    packages::{self, Requirement},
    run,
};

/// These need nothing that only Chromium's driver can do.
const TESTS: &str = "binary(system) and test(/^browser::keyboard::/)";

/// Debian's Firefox.
pub fn firefox() -> Result<()> {
    let firefox = Requirement { program: "firefox-esr", package: "firefox-esr" };
    packages::ensure(&[firefox, packages::CHINESE_FONT])?;
    let bin = conda::install("geckodriver", &["geckodriver=0.37.1"], "install micromamba")?;
    let path = env::var_os("PATH").unwrap_or_default();
    let path = env::join_paths(env::split_paths(&path).chain([bin]))?;
    test(nextest::command()?.env("PATH", path), "firefox")
}

/// Debian's GTK port of WebKit. It has no headless mode, so it gets a virtual display.
pub fn webkit() -> Result<()> {
    packages::ensure(&[
        Requirement { program: "WebKitWebDriver", package: "webkit2gtk-driver" },
        Requirement { program: "xvfb-run", package: "xvfb" },
        Requirement { program: "xauth", package: "xauth" },
        packages::CHINESE_FONT,
    ])?;
    let tests = nextest::command()?;
    let mut display = run::command("xvfb-run");
    display.args(["--auto-servernum", "--server-args=-screen 0 1600x1200x24"]);
    display.envs(tests.get_envs().filter_map(|(name, value)| Some((name, value?))));
    test(display.arg(tests.get_program()).args(tests.get_args()), "webkit")
}

/// One test at a time, because only one window has the keyboard.
fn test(nextest: &mut Command, browser: &str) -> Result<()> {
    run::run(nextest.env("SLOTSCOPE_BROWSER", browser).args(["--test-threads=1", "-E", TESTS]))
}
