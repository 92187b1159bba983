//! Builds `web/dist` from `web/`: compiles the module, then runs the bundler.
//!
//! Nothing is done if no source has changed. The bundle is built in a temporary folder and then
//! renamed, so that a running lab never serves half of it.

use std::{fs, path::PathBuf, time::Instant};

use anyhow::{Context as _, Result};

use crate::{embed, run, source, wasm_std};

/// The build profile of the bundle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flavour {
    /// Small and packed.
    Release,
    /// Made quickly, with names in backtraces.
    Dev,
}

/// The file in the bundle that records its profile and the digest of its sources.
const FINGERPRINT_FILE: &str = ".made-from";

/// Builds the bundle, unless it is up to date. Returns its folder.
pub fn build(flavour: Flavour) -> Result<PathBuf> {
    let started = Instant::now();
    let (fresh, dist) = (run::root().join("web/dist.new"), run::root().join("web/dist"));
    let made_from = format!("{flavour:?} {}", source::digest(&run::root())?);
    if fs::read_to_string(dist.join(FINGERPRINT_FILE)).is_ok_and(|note| note == made_from) {
        run::status(&format!("web/dist is up to date ({:.1} s)", started.elapsed().as_secs_f32()));
        return Ok(dist);
    }
    let module = compile_page(flavour)?;
    embed::remove_dir(&fresh)?;
    run::status("binding and packing");
    let mut bundler = run::workspace_program("slotscope-bundler")?;
    if flavour == Flavour::Dev {
        bundler.arg("--dev");
    }
    run::run(bundler.arg(module).arg(&fresh))?;
    fs::write(fresh.join(FINGERPRINT_FILE), &made_from)?;
    embed::remove_dir(&dist)?;
    fs::rename(&fresh, &dist).context("cannot put the new bundle into its place")?;
    run::status(&format!("web/dist is ready ({:.1} s)", started.elapsed().as_secs_f32()));
    Ok(dist)
}

/// `cargo lab-build`: builds the bundle. A release build also updates `native/page`.
pub fn build_and_embed(flavour: Flavour) -> Result<()> {
    let dist = build(flavour)?;
    if flavour == Flavour::Release { embed::update(&dist) } else { Ok(()) }
}

/// Builds the core as wasm without any page, for the tests, and prints where it is.
pub fn probe() -> Result<()> {
    let wasm = compile(wasm_std::ensure()?, "slotscope-probe", Flavour::Release)?;
    println!("{}", wasm.display());
    Ok(())
}

/// Compiles the page, and returns the path of its module.
pub fn compile_page(flavour: Flavour) -> Result<PathBuf> {
    let toolchain = wasm_std::ensure()?;
    run::status("compiling the page to wasm");
    compile(toolchain, "slotscope-web", flavour)
}

/// Compiles a package to WebAssembly, and returns the path of the module.
fn compile(toolchain: wasm_std::WasmToolchain, package: &str, flavour: Flavour) -> Result<PathBuf> {
    let profile = match flavour {
        Flavour::Release => "wasm",
        Flavour::Dev => "wasm-dev",
    };
    let mut cargo = toolchain.cargo();
    cargo.args(["build", "--quiet", "--package", package]);
    cargo.args(["--target", wasm_std::TARGET, "--profile", profile]);
    if flavour == Flavour::Release {
        cargo.env("RUSTFLAGS", wasm_std::remap_path_flags());
    }
    run::run(&mut cargo).with_context(|| format!("{package} does not compile"))?;
    let folder = wasm_std::folder().join(wasm_std::TARGET).join(profile);
    // Cargo replaces hyphens in the name of a library, but not of a binary. The library is preferred.
    let paths =
        [&package.replace('-', "_"), package].map(|name| folder.join(name).with_extension("wasm"));
    paths
        .into_iter()
        .find(|path| path.exists())
        .with_context(|| format!("{package} has neither a binary nor a cdylib"))
}
