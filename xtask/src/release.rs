//! `cargo lab-release`: the program as one file that runs on any machine of this kind, and the archive that a
//! release publishes.
//!
//! The C library is linked in, so it needs no particular glibc on Linux and no Visual C++ runtime on Windows.

use std::{
    env::consts::EXE_SUFFIX,
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context as _, Result};
use sha2::{Digest as _, Sha256};

use crate::{build, embed, run};

const DOCUMENTS: [&str; 3] = ["README.md", "LICENSE-APACHE", "LICENSE-MIT"];
/// Each shell, and the name under which it looks for completions.
const COMPLETIONS: [(&str, &str); 4] = [
    ("bash", "slotscope.bash"),
    ("zsh", "_slotscope"),
    ("fish", "slotscope.fish"),
    ("powershell", "_slotscope.ps1"),
];

/// Builds `target/slotscope-<machine>`, and its archive and checksum in `target/archives`.
pub fn release() -> Result<()> {
    if !embed::is_current()? {
        build::build_and_embed(build::Flavour::Release)?;
    }
    run::status("building the program as one file (slow only the first time)");
    let host = run::host()?;
    run::run(
        run::cargo()
            .args(["build", "--locked", "--profile", "dist", "--package", "slotscope"])
            // With a target, the flags do not reach build scripts and macros. macOS ignores them.
            .args(["--target", &host])
            .env("RUSTFLAGS", "-Ctarget-feature=+crt-static"),
    )?;
    let program = run::target().join(&host).join(format!("dist/slotscope{EXE_SUFFIX}"));
    let name = format!("slotscope-{host}");
    let named = run::target().join(format!("{name}{EXE_SUFFIX}"));
    let size =
        fs::copy(&program, &named).with_context(|| format!("cannot copy {}", program.display()))?;
    println!("{} ({:.1} MB)", named.display(), size as f64 / 1e6);
    println!("{}", archive(&program, &name)?.display());
    Ok(())
}

/// The layout is the one that `package.metadata.binstall` of the program describes.
fn archive(program: &Path, name: &str) -> Result<PathBuf> {
    let archives = run::target().join("archives");
    let folder = archives.join(name);
    embed::remove_dir(&archives)?;
    fs::create_dir_all(folder.join("completions"))?;
    fs::copy(program, folder.join(format!("slotscope{EXE_SUFFIX}")))?;
    for document in DOCUMENTS {
        fs::copy(run::root().join(document), folder.join(document))?;
    }
    for (shell, file) in COMPLETIONS {
        let script = run::output(run::command(program).args(["completions", shell]))?;
        fs::write(folder.join("completions").join(file), script)?;
    }
    run::output(run::command(program).args(["man", "--out"]).arg(folder.join("man")))?;
    // Explorer opens a zip file, and the tar of Windows writes one.
    let file = format!("{name}.{}", if cfg!(windows) { "zip" } else { "tar.gz" });
    run::run(run::command("tar").args(["-caf", &file, name]).current_dir(&archives))?;
    embed::remove_dir(&folder)?;
    let sum = Sha256::digest(fs::read(archives.join(&file))?);
    fs::write(archives.join(format!("{file}.sha256")), format!("{sum:x}  {file}\n"))?;
    Ok(archives.join(file))
}
