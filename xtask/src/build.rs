//! How does `web/` become `web/dist`?
//!
//! Compile (cargo knows what changed), then the bundler does the rest. Nothing of it happens when no source
//! has changed since the folder was made; the folder is made complete in a scratch place first and then put
//! where it belongs, so that a running lab never serves half of it.

use std::{fs, path::PathBuf, time::Instant};

use anyhow::{Context as _, Result, bail};

use crate::{embed, run, source, wasm_std};

/// For whom the bundle is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flavour {
    /// Small and packed.
    Release,
    /// Made quickly, with names in backtraces.
    Dev,
}

/// Kept in the bundle's folder: what it was made from.
const NOTE: &str = ".made-from";

/// Builds the bundle, if it is not already what it should be. Returns its folder.
pub fn build(flavour: Flavour) -> Result<PathBuf> {
    let started = Instant::now();
    let (fresh, dist) = (run::root().join("web/dist.new"), run::root().join("web/dist"));
    let made_from = format!("{flavour:?} {}", source::digest(&run::root())?);
    if fs::read_to_string(dist.join(NOTE)).is_ok_and(|note| note == made_from) {
        run::say(&format!("web/dist is up to date ({:.1} s)", started.elapsed().as_secs_f32()));
        return Ok(dist);
    }
    let toolchain = wasm_std::ensure()?;
    run::say("compiling the page to wasm");
    let packages = ["slotscope-web", "slotscope-annex", "slotscope-drills"];
    let modules = compile(toolchain, packages, flavour)?;
    embed::remove(&fresh)?;
    run::say("binding and packing");
    let mut bundler = run::built("slotscope-bundler")?;
    if flavour == Flavour::Dev {
        bundler.arg("--dev");
    }
    run::run(bundler.args(modules).arg(&fresh))?;
    fs::write(fresh.join(NOTE), &made_from)?;
    embed::remove(&dist)?;
    fs::rename(&fresh, &dist).context("cannot put the new bundle into its place")?;
    run::say(&format!("web/dist is ready ({:.1} s)", started.elapsed().as_secs_f32()));
    Ok(dist)
}

/// `cargo lab-build`: the bundle, and with it the page in the program, if that is an older one.
pub fn offer(flavour: Flavour) -> Result<()> {
    let dist = build(flavour)?;
    if flavour == Flavour::Release { embed::renew(&dist) } else { Ok(()) }
}

/// Builds the core as wasm without any page, for the tests, and prints where it is.
pub fn probe() -> Result<()> {
    let [wasm] = compile(wasm_std::ensure()?, ["slotscope-probe"], Flavour::Release)?;
    println!("{}", wasm.display());
    Ok(())
}

/// Where cargo puts the modules. Built in one go, they share what they are made of.
fn compile<const N: usize>(
    toolchain: wasm_std::WasmToolchain,
    packages: [&str; N],
    flavour: Flavour,
) -> Result<[PathBuf; N]> {
    let profile = match flavour {
        Flavour::Release => "wasm",
        Flavour::Dev => "wasm-dev",
    };
    let mut cargo = toolchain.cargo();
    cargo.args(["build", "--quiet"]).args(packages.iter().flat_map(|name| ["--package", name]));
    cargo.args(["--target", wasm_std::TARGET, "--profile", profile]);
    if flavour == Flavour::Release {
        cargo.env("RUSTFLAGS", wasm_std::nameless());
    }
    run::run(&mut cargo).with_context(|| format!("{} does not compile", packages.join(" or ")))?;
    let folder = wasm_std::folder().join(wasm_std::TARGET).join(profile);
    // A library's name has no hyphens, a program keeps its own. Who has both offers the library.
    let modules = packages.map(|package| {
        let library = folder.join(package.replace('-', "_")).with_extension("wasm");
        if library.exists() { library } else { folder.join(package).with_extension("wasm") }
    });
    match modules.iter().find(|path| !path.exists()) {
        Some(path) => bail!("there is no {}; it needs a binary or a cdylib", path.display()),
        None => Ok(modules),
    }
}
