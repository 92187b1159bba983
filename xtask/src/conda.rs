//! Tools from conda-forge. Each set is installed once, into cargo's target folder.

use std::{fs, path::PathBuf};

use anyhow::{Context as _, Result};

use crate::{embed, run};

/// Any of these installs a package in the same way.
const INSTALLERS: [&str; 3] = ["micromamba", "mamba", "conda"];
/// Written last: an interrupted installation is repeated.
const MARKER_FILE: &str = ".installed";

/// Installs the packages in `arguments` and returns their `bin` folder. Without conda, the error
/// suggests the command `fallback`.
pub fn install(name: &str, arguments: &[&str], fallback: &str) -> Result<PathBuf> {
    let folder = run::target().join("tools").join(name);
    if !folder.join(MARKER_FILE).exists() {
        let installer = INSTALLERS.into_iter().find(|name| run::is_on_path(name));
        let installer = installer
            .with_context(|| format!("please run this once, then try again: {fallback}"))?;
        run::status(&format!("installing {name} from conda-forge"));
        embed::remove_dir(&folder)?;
        run::run(
            run::command(installer)
                .args(["create", "--yes", "--quiet", "--override-channels", "-c", "conda-forge"])
                .arg("-p")
                .arg(&folder)
                .args(arguments),
        )?;
        fs::write(folder.join(MARKER_FILE), "")?;
    }
    Ok(folder.join("bin"))
}
