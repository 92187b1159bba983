//! Installs servers that are newer than Debian's, from conda-forge.
//!
//! They are installed once, in cargo's target folder. Versions are pinned, so that a new release
//! cannot break a test.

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

/// Installs a package and returns the program of the same name.
fn installed(package: &str, version: &str) -> PathBuf {
    let (program, spec) = (format!("bin/{package}"), format!("{package}={version}"));
    let folder = once::installed(&format!("servers/{package}-{version}"), &program, |folder| {
        for installer in INSTALLERS {
            let output = Command::new(installer)
                .args(["create", "--yes", "--quiet", "--override-channels", "-c", "conda-forge"])
                .arg("-p")
                .arg(folder)
                .arg(&spec)
                .output();
            match output {
                Err(error) if error.kind() == io::ErrorKind::NotFound => {}
                Err(error) => panic!("{installer}: {error}"),
                Ok(output) => {
                    let stderr = String::from_utf8_lossy(&output.stderr);
                    assert!(output.status.success(), "{spec} cannot be installed: {stderr}");
                    return;
                }
            }
        }
        panic!("{spec} comes from conda-forge: install micromamba, and type this again");
    });
    folder.join(program)
}
