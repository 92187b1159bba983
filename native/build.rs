//! Generates the program's version, and the table of embedded web files.
//!
//! `cargo lab-build` puts the built page in `page`.

use std::{
    env,
    fmt::Write as _,
    fs, io,
    path::{Path, PathBuf},
};

use anyhow::Context as _;

/// Files in `page` that are not served.
const NOT_SERVED: [&str; 3] = [".gitattributes", "README.md", "made-from"];

fn main() -> anyhow::Result<()> {
    println!("cargo::rerun-if-changed=build.rs");
    // `include_dir!` does not notice new files by itself.
    println!("cargo::rerun-if-changed=locales");
    let variable = |name: &str| env::var(name).with_context(|| name.to_owned());
    let (manifest_dir, out) = (variable("CARGO_MANIFEST_DIR")?, variable("OUT_DIR")?);
    // In a package, the rest of the repository is not there.
    let repository =
        Some(Path::new(&manifest_dir).join("..")).filter(|root| source::is_repository(root));
    commit::emit_version(repository.as_deref(), &variable("CARGO_PKG_VERSION")?);
    if let Some(root) = &repository {
        emit_source_digest(root).context("the page's source")?;
    }
    println!("cargo::rerun-if-changed=page");
    let (page, mut files) = (Path::new(&manifest_dir).join("page"), Vec::new());
    list(&page, &page, &mut files).with_context(|| page.display().to_string())?;
    files.retain(|(name, _)| !NOT_SERVED.contains(&name.as_str()));
    files.sort();
    let mut table = String::from("&[\n");
    for (name, path) in files {
        // Writing to a string cannot fail.
        let _infallible = writeln!(table, "    ({name:?}, include_bytes!({path:?})),");
    }
    table.push_str("]\n");
    fs::write(Path::new(&out).join("bundle.rs"), table).context("the table of embedded files")
}

/// Sets `SLOTSCOPE_SOURCE` to the digest of the page's sources, to detect a page from another
/// version.
fn emit_source_digest(root: &Path) -> io::Result<()> {
    for name in source::files(root)? {
        println!("cargo::rerun-if-changed={}", root.join(name).display());
    }
    println!("cargo::rustc-env=SLOTSCOPE_SOURCE={}", source::digest(root)?);
    Ok(())
}

/// All files under `folder` with their names relative to `root`, with forward slashes.
fn list(root: &Path, folder: &Path, files: &mut Vec<(String, PathBuf)>) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            list(root, &path, files)?;
        } else if let Ok(name) = path.strip_prefix(root) {
            files.push((name.display().to_string().replace('\\', "/"), path));
        }
    }
    Ok(())
}

#[path = "build/commit.rs"]
mod commit;
#[path = "build/source.rs"]
mod source;
