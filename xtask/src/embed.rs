//! The page that the program brings along: who puts it into `native/page`, and is it today's?
//!
//! It lies in the repository ready-made, so that whoever only wants to learn compiles one program and no
//! WebAssembly, also by `cargo install`. `cargo lab-build` renews it when a source of it has changed, and a
//! test fails when somebody has forgotten that.

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context as _, Result};

use crate::{run, source};

/// Beside a page: the digest of its sources.
pub const NOTE: &str = "made-from";

fn folder() -> PathBuf {
    run::root().join("native/page")
}

/// Whether the page in the program was made from what is there now.
pub fn is_current() -> Result<bool> {
    let digest = source::digest(&run::root())?;
    Ok(fs::read_to_string(folder().join(NOTE)).is_ok_and(|note| note.trim() == digest))
}

/// Takes over a packed bundle, if the page that is there belongs to another source. The same source gives
/// the same page, but for what another compiler makes of it: it stays.
pub fn renew(dist: &Path) -> Result<()> {
    if is_current()? {
        return Ok(());
    }
    let (page, fresh) = (folder(), folder().with_extension("new"));
    remove(&fresh)?;
    take(dist, &fresh)?;
    fs::write(fresh.join(NOTE), source::digest(&run::root())? + "\n")?;
    for name in [".gitattributes", "README.md"] {
        fs::copy(page.join(name), fresh.join(name)).with_context(|| format!("no {name}"))?;
    }
    remove(&page)?;
    fs::rename(&fresh, &page).context("cannot put the new page into the program's folder")?;
    run::say("native/page is renewed: the next build of the program has this page; commit it");
    Ok(())
}

/// One form of each file: the one that all browsers take, and over plain http, too.
fn take(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to).with_context(|| format!("cannot make {}", to.display()))?;
    for entry in fs::read_dir(from).with_context(|| format!("cannot list {}", from.display()))? {
        let (path, name) = entry.map(|entry| (entry.path(), entry.file_name()))?;
        let name = name.to_string_lossy();
        if path.is_dir() {
            take(&path, &to.join(&*name))?;
        } else if !name.starts_with('.')
            && !name.ends_with(".br")
            && !from.join(format!("{name}.gz")).exists()
        {
            fs::copy(&path, to.join(&*name)).with_context(|| format!("cannot copy {name}"))?;
        }
    }
    Ok(())
}

/// Removes a folder that may not be there.
pub fn remove(folder: &Path) -> Result<()> {
    match fs::remove_dir_all(folder) {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
            Err(error).with_context(|| format!("cannot remove {}", folder.display()))
        }
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_in_the_program_is_that_of_this_source() {
        assert!(
            is_current().unwrap(),
            "a source of the page has changed since native/page was made: run `cargo lab-build`, \
             then commit native/page"
        );
    }
}
