//! Installs servers that are newer than Debian's, from conda-forge.
//!
//! From conda-forge, where they are built from their makers' sources. They are installed once, beside
//! what cargo builds. The versions are fixed, so that a test fails for what changed here and not for
//! what was published overnight.

use std::{io, path::PathBuf, process::Command};

use crate::once;

/// `redis-server` 8.8.
#[must_use]
pub fn redis_8() -> PathBuf {
    installed("redis-server", "8.8.0")
}

/// `valkey-server` 9.1.
#[must_use]
pub fn valkey() -> PathBuf {
    installed("valkey-server", "9.1.0")
}

/// Any of these installs the same package in the same way.
const INSTALLERS: [&str; 3] = ["micromamba", "mamba", "conda"];

/// The program of a package that has its name.
fn installed(package: &str, version: &str) -> PathBuf {
    let (program, wanted) = (format!("bin/{package}"), format!("{package}={version}"));
    let folder = once::installed(&format!("servers/{package}-{version}"), &program, |folder| {
        for installer in INSTALLERS {
            let output = Command::new(installer)
                .args(["create", "--yes", "--quiet", "--override-channels", "-c", "conda-forge"])
                .arg("-p")
                .arg(folder)
                .arg(&wanted)
                .output();
            match output {
                Err(error) if error.kind() == io::ErrorKind::NotFound => {}
                Err(error) => panic!("{installer}: {error}"),
                Ok(output) => {
                    let told = String::from_utf8_lossy(&output.stderr);
                    assert!(output.status.success(), "{wanted} cannot be installed: {told}");
                    return;
                }
            }
        }
        panic!("{wanted} comes from conda-forge: install micromamba, and type this again");
    });
    folder.join(program)
}
