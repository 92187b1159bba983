//! Tools from conda-forge. Each set is installed once, into the folder of what cargo builds.

use std::{fs, path::PathBuf};

use anyhow::{Context as _, Result};

use crate::{embed, run};

/// Any of these installs a package in the same way.
const INSTALLERS: [&str; 3] = ["micromamba", "mamba", "conda"];
/// Written last: an interrupted installation is repeated.
const MARK: &str = ".installed";

/// The folder with the programs. `arguments` are packages and options; `otherwise` is the way without conda.
pub fn install(name: &str, arguments: &[&str], otherwise: &str) -> Result<PathBuf> {
    let folder = run::target().join("tools").join(name);
    if !folder.join(MARK).exists() {
        let installer = INSTALLERS.into_iter().find(|name| run::is_there(name));
        let installer = installer
            .with_context(|| format!("please run this once, then try again: {otherwise}"))?;
        run::say(&format!("installing {name} from conda-forge"));
        embed::remove(&folder)?;
        run::run(
            run::command(installer)
                .args(["create", "--yes", "--quiet", "--override-channels", "-c", "conda-forge"])
                .arg("-p")
                .arg(&folder)
                .args(arguments),
        )?;
        fs::write(folder.join(MARK), "")?;
    }
    Ok(folder.join("bin"))
}
