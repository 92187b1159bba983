//! Keeps `native/page`, the built page that the program embeds, up to date.
//!
//! The page is committed so that `cargo install` needs no WebAssembly tools. `cargo lab-build`
//! replaces it when its sources have changed, and a test fails if that was forgotten.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context as _, Result, bail, ensure};

use crate::{run, source};

/// The file with the digest of the page's sources.
pub const DIGEST_FILE: &str = "made-from";

/// A published crate may have 10 MB. The page is compressed already, and the program's sources need
/// the rest.
const PAGE_MAX_BYTES: u64 = 9_000_000;

fn folder() -> PathBuf {
    run::root().join("native/page")
}

/// Whether the embedded page was built from the current sources.
pub fn is_current() -> Result<bool> {
    let digest = source::digest(&run::root())?;
    Ok(fs::read_to_string(folder().join(DIGEST_FILE)).is_ok_and(|note| note.trim() == digest))
}

/// Replaces the embedded page with `dist`, unless it is current. A different compiler alone is no
/// reason to commit a new page.
pub fn update(dist: &Path) -> Result<()> {
    if is_current()? {
        return Ok(());
    }
    let (page, fresh) = (folder(), folder().with_extension("new"));
    remove_dir(&fresh)?;
    let size = copy_gzipped(dist, &fresh)?;
    if size > PAGE_MAX_BYTES {
        remove_dir(&fresh)?;
        bail!("the page has {size} bytes, and the program's package has room for {PAGE_MAX_BYTES}");
    }
    fs::write(fresh.join(DIGEST_FILE), source::digest(&run::root())? + "\n")?;
    for name in [".gitattributes", "README.md"] {
        fs::copy(page.join(name), fresh.join(name)).with_context(|| format!("no {name}"))?;
    }
    remove_dir(&page)?;
    fs::rename(&fresh, &page).context("cannot put the new page into the program's folder")?;
    run::status("native/page is renewed: the next build of the program has this page; commit it");
    Ok(())
}

/// Checks that the embedded page has the same assets as the new build in `dist`.
///
/// The module and its bindings depend on the compiler, so only their presence is checked.
pub fn compare(dist: &Path) -> Result<()> {
    let rebuilt = run::target().join("rebuilt-page");
    remove_dir(&rebuilt)?;
    copy_gzipped(dist, &rebuilt)?;
    let (old, new) = (assets(&folder())?, assets(&rebuilt)?);
    let different: BTreeSet<_> =
        old.keys().chain(new.keys()).filter(|name| old.get(*name) != new.get(*name)).collect();
    ensure!(different.is_empty(), "native/page differs from a new build in {different:?}");
    Ok(())
}

/// The contents of the files in a page's `build-<digest>` folder.
fn assets(page: &Path) -> Result<BTreeMap<PathBuf, Vec<u8>>> {
    let build = (fs::read_dir(page)?.flatten())
        .find(|entry| entry.file_name().to_string_lossy().starts_with("build-"))
        .with_context(|| format!("{} has no build folder", page.display()))?
        .path();
    let (mut assets, mut pending) = (BTreeMap::new(), vec![build.clone()]);
    while let Some(path) = pending.pop() {
        if path.is_dir() {
            pending.extend(fs::read_dir(&path)?.flatten().map(|entry| entry.path()));
            continue;
        }
        let name = path.strip_prefix(&build)?;
        let is_compiled = name.to_string_lossy().starts_with("slotscope-web");
        assets.insert(name.to_owned(), if is_compiled { Vec::new() } else { fs::read(&path)? });
    }
    Ok(assets)
}

/// Copies one encoding of each file: gzip, which browsers also accept over plain HTTP. Returns the
/// number of bytes.
fn copy_gzipped(from: &Path, to: &Path) -> Result<u64> {
    let mut size = 0;
    fs::create_dir_all(to).with_context(|| format!("cannot make {}", to.display()))?;
    for entry in fs::read_dir(from).with_context(|| format!("cannot list {}", from.display()))? {
        let (path, name) = entry.map(|entry| (entry.path(), entry.file_name()))?;
        let name = name.to_string_lossy();
        if path.is_dir() {
            size += copy_gzipped(&path, &to.join(&*name))?;
        } else if !name.starts_with('.')
            && !name.ends_with(".br")
            && !from.join(format!("{name}.gz")).exists()
        {
            size +=
                fs::copy(&path, to.join(&*name)).with_context(|| format!("cannot copy {name}"))?;
        }
    }
    Ok(size)
}

/// Removes a folder that may not be there.
pub fn remove_dir(folder: &Path) -> Result<()> {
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
