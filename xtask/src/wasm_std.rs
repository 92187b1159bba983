//! Finds or installs the standard library for wasm.
//!
//! The usual way is rustup. Where rustup cannot download, or must not (`RUSTUP_AUTO_INSTALL=0`), a
//! Debian machine builds it from source: see [`crate::debian`].

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Result, bail};

use crate::{debian, packages, run};

/// What the page is compiled for.
pub const TARGET: &str = "wasm32-unknown-unknown";

/// The toolchain that builds wasm on this machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WasmToolchain {
    /// The toolchain that builds everything else.
    Pinned,
    /// Debian's, which rustup knows under [`debian::TOOLCHAIN`].
    Debian,
}

impl WasmToolchain {
    /// `cargo` of this toolchain. It has its own target folder, so that two toolchains neither
    /// share a lock nor invalidate each other's cache.
    pub fn cargo(self) -> Command {
        let mut command = run::cargo();
        command.env("CARGO_TARGET_DIR", folder());
        if self == Self::Debian {
            command.env("RUSTUP_TOOLCHAIN", debian::TOOLCHAIN);
        }
        command
    }
}

/// Where cargo puts what it builds for the page.
pub fn folder() -> PathBuf {
    run::target().join("web")
}

/// Flags that remove the builder's home folder from panic locations, because the module is
/// committed.
pub fn remap_path_flags() -> String {
    let libraries = run::cargo_home().join("registry/src");
    if !libraries.exists() {
        // The first download creates the folder. Without a network, the build reports the error.
        drop(run::run(run::cargo().args(["fetch", "--quiet", "--locked"])));
    }
    let registries = fs::read_dir(&libraries).into_iter().flatten().flatten();
    let mut folders: Vec<PathBuf> = registries.map(|entry| entry.path()).collect();
    folders.sort();
    let renamed =
        folders.iter().map(|folder| format!("--remap-path-prefix={}=lib", folder.display()));
    renamed.collect::<Vec<_>>().join(" ")
}

/// Finds the standard library, or gets it.
pub fn ensure() -> Result<WasmToolchain> {
    if has_target(None) {
        return Ok(WasmToolchain::Pinned);
    }
    if debian::is_current() && has_target(Some(debian::TOOLCHAIN)) {
        return Ok(WasmToolchain::Debian);
    }
    let may_download = env::var_os("RUSTUP_AUTO_INSTALL").is_none_or(|value| value != "0");
    if may_download && run::is_on_path("rustup") {
        run::status("adding the wasm standard library: rustup target add wasm32-unknown-unknown");
        if run::run(run::command("rustup").args(["target", "add", TARGET])).is_ok()
            && has_target(None)
        {
            return Ok(WasmToolchain::Pinned);
        }
    }
    if !packages::is_debian() {
        bail!("please run this once, then try again: rustup target add {TARGET}");
    }
    debian::install(&remap_path_flags(), &folder())?;
    if !has_target(Some(debian::TOOLCHAIN)) {
        bail!("the wasm standard library is still not where rustc looks for it");
    }
    Ok(WasmToolchain::Debian)
}

fn has_target(toolchain: Option<&str>) -> bool {
    let mut rustc = run::command("rustc");
    if let Some(toolchain) = toolchain {
        rustc.env("RUSTUP_TOOLCHAIN", toolchain);
    }
    run::quiet(rustc.args(["--print", "target-libdir", "--target", TARGET]))
        .is_some_and(|dir| Path::new(&dir).exists())
}
