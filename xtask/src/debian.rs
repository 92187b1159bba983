//! Builds the wasm standard library on Debian, for machines where rustup cannot download it.
//!
//! Debian packages a current compiler with its library source (`rustc-web`, `rust-web-src`). We
//! build the library once and install it beside that compiler, which rustup then knows as the
//! toolchain `wasm`. The package version is recorded with the library: another compiler cannot use
//! it (E0514), so a new package needs a new build.

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context as _, Result, bail};

use crate::{embed, packages, run};

/// The name under which rustup knows Debian's compiler.
pub const TOOLCHAIN: &str = "wasm";

const PACKAGES: [&str; 5] =
    ["rustc-web", "cargo-web", "rust-web-src", "rust-web-clippy", "rustfmt-web"];
/// The oldest compiler that builds the workspace.
const MIN_RUST_VERSION: &str = env!("CARGO_PKG_RUST_VERSION");
const RUSTC: &str = "/usr/bin/rustc";
const SOURCE: &str = "/usr/lib/rustlib/src/rust";
const LIBRARY: &str = "/usr/lib/rustlib/wasm32-unknown-unknown";
/// A file in [`LIBRARY`] with the package version that built it.
const VERSION_FILE: &str = "built-by";

/// Whether the library is there and belongs to the installed compiler.
pub fn is_current() -> bool {
    let noted = fs::read_to_string(Path::new(LIBRARY).join(VERSION_FILE)).ok();
    noted.is_some() && noted == package_version()
}

/// Installs the packages, builds the library, makes it known to rustup.
///
/// `rustflags` are added when the library is compiled. `stale` is the folder of what was built with the old one.
pub fn install(rustflags: &str, stale: &Path) -> Result<()> {
    if !packages::can_be_root() {
        bail!(
            "please run `rustup target add wasm32-unknown-unknown` once; the other way, by \
             Debian's packages, needs root or sudo"
        );
    }
    packages::confirm_root(&format!(
        "apt-get install {}, then a copy of the wasm standard library into {LIBRARY}",
        PACKAGES.join(" ")
    ))?;
    if package_version().is_none() || !Path::new(SOURCE).exists() || is_old(rustc_version()) {
        packages::install(&PACKAGES)?;
    }
    if let Some((major, minor)) = rustc_version().filter(|found| is_old(Some(*found))) {
        bail!(
            "Debian's rustc-web is {major}.{minor}, and {MIN_RUST_VERSION} or newer is needed; please run \
             `rustup target add wasm32-unknown-unknown` once, or bring the list of packages up to \
             date with `apt-get update`, then try again"
        );
    }
    let linker = linker()?;
    if !is_current() {
        build(rustflags)?;
        // Cargo does not notice that the standard library has changed.
        embed::remove_dir(stale)?;
    }
    let bin = "/usr/lib/rustlib/x86_64-unknown-linux-gnu/bin";
    run::run(packages::as_root("mkdir").args(["-p", bin]))?;
    run::run(packages::as_root("ln").arg("-sf").arg(linker).arg(format!("{bin}/rust-lld")))?;
    if !run::is_on_path("rustup") {
        bail!("please install Rust by rustup: the toolchains are chosen through it");
    }
    run::run(run::command("rustup").args(["toolchain", "link", TOOLCHAIN, "/usr"]))
}

/// The major and minor version of Debian's compiler.
fn rustc_version() -> Option<(u32, u32)> {
    let version = run::quiet(run::command(RUSTC).arg("-vV"))?;
    major_minor(version.lines().find_map(|line| line.strip_prefix("release: "))?)
}

fn major_minor(version: &str) -> Option<(u32, u32)> {
    let mut numbers = version.split('.').map(str::parse);
    Some((numbers.next()?.ok()?, numbers.next()?.ok()?))
}

/// Whether the compiler is missing, or older than the workspace's `rust-version`.
fn is_old(found: Option<(u32, u32)>) -> bool {
    found < major_minor(MIN_RUST_VERSION)
}

/// The linker must understand the compiler's LLVM, so it has the same version.
fn linker() -> Result<PathBuf> {
    let version = run::output(run::command(RUSTC).arg("-vV"))?;
    let llvm = version
        .lines()
        .find_map(|line| line.strip_prefix("LLVM version: ")?.split('.').next())
        .context("rustc -vV does not name its LLVM version")?;
    let package = format!("lld-{llvm}");
    let path = Path::new("/usr/bin").join(&package);
    if !path.exists() {
        packages::install(&[&package])?;
    }
    Ok(path)
}

fn build(rustflags: &str) -> Result<()> {
    run::status("building the wasm standard library from Debian's sources (half a minute, once)");
    let scratch = run::target().join("wasm-std");
    // `dist` embeds bitcode, so link-time optimisation can reach into the library.
    run::run(
        run::command("/usr/bin/cargo")
            .current_dir(SOURCE)
            .args(["build", "--quiet", "--manifest-path", "library/sysroot/Cargo.toml"])
            .args(["--locked", "--profile", "dist", "--target", "wasm32-unknown-unknown"])
            .arg("--target-dir")
            .arg(&scratch)
            .env_remove("RUSTUP_TOOLCHAIN")
            .env("RUSTC", RUSTC)
            .env("RUSTC_BOOTSTRAP", "1")
            .env("RUSTFLAGS", format!("-Zforce-unstable-if-unmarked {rustflags}"))
            .env("__CARGO_DEFAULT_LIB_METADATA", "std")
            .env("CARGO_PROFILE_DIST_DEBUG", "0"),
    )?;
    // Swap in a complete folder, so that a concurrent build never sees half a library.
    let (fresh, old) = (format!("{LIBRARY}.new"), format!("{LIBRARY}.old"));
    run::run(packages::as_root("rm").args(["-rf", &fresh, &old]))?;
    run::run(packages::as_root("mkdir").arg("-p").arg(format!("{fresh}/lib")))?;
    let deps = scratch.join("wasm32-unknown-unknown/dist/deps");
    let mut copy = packages::as_root("cp");
    for entry in fs::read_dir(&deps).with_context(|| format!("cannot list {}", deps.display()))? {
        let path = entry?.path();
        if path.extension().is_some_and(|ext| ext == "rlib") {
            copy.arg(path);
        }
    }
    run::run(copy.arg(format!("{fresh}/lib/")))?;
    let note = scratch.join(VERSION_FILE);
    fs::write(&note, package_version().context("rustc-web is not installed")?)?;
    run::run(packages::as_root("cp").arg(&note).arg(format!("{fresh}/{VERSION_FILE}")))?;
    if Path::new(LIBRARY).exists() {
        run::run(packages::as_root("mv").args([LIBRARY, &old]))?;
    }
    run::run(packages::as_root("mv").args([&fresh, LIBRARY]))?;
    run::run(packages::as_root("rm").args(["-rf", &old]))?;
    fs::remove_dir_all(&scratch).context("cannot remove the scratch folder")
}

/// The package version. The suffix marks a library built with remapped paths, so that one without
/// them is rebuilt.
fn package_version() -> Option<String> {
    let mut query = run::command("dpkg-query");
    run::quiet(query.args(["-W", "-f=${db:Status-Abbrev} ${Version}", "rustc-web"])).and_then(
        |line| line.strip_prefix("ii ").map(|version| format!("{} nameless", version.trim())),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_compiler_older_than_the_workspace_asks_for_is_replaced() {
        assert!(is_old(None) && is_old(major_minor("1.85.0")));
        assert!(!is_old(major_minor(MIN_RUST_VERSION)) && !is_old(major_minor("2.0.0")));
        assert_eq!(major_minor("1.96.0-nightly"), Some((1, 96)));
    }
}
