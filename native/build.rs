//! Writes what is compiled into the program: its version, and the files of the web bundle.
//!
//! The page lies ready-made in `page`: `cargo lab-build` puts it there.

use std::{
    env,
    fmt::Write as _,
    fs, io,
    path::{Path, PathBuf},
};

use anyhow::Context as _;

/// What lies beside the page and is not served.
const OTHERS: [&str; 3] = [".gitattributes", "README.md", "made-from"];

fn main() -> anyhow::Result<()> {
    println!("cargo::rerun-if-changed=build.rs");
    // `include_dir!` does not notice new files by itself.
    println!("cargo::rerun-if-changed=locales");
    let variable = |name: &str| env::var(name).with_context(|| name.to_owned());
    let (here, out) = (variable("CARGO_MANIFEST_DIR")?, variable("OUT_DIR")?);
    // In a package, the rest of the repository is not there.
    let repository = Some(Path::new(&here).join("..")).filter(|root| source::is_repository(root));
    commit::tell(repository.as_deref(), &variable("CARGO_PKG_VERSION")?);
    if let Some(root) = &repository {
        tell_source(root).context("the page's source")?;
    }
    println!("cargo::rerun-if-changed=page");
    let (page, mut files) = (Path::new(&here).join("page"), Vec::new());
    list(&page, &page, &mut files).with_context(|| page.display().to_string())?;
    files.retain(|(name, _)| !OTHERS.contains(&name.as_str()));
    files.sort();
    let mut table = String::from("&[\n");
    for (name, path) in files {
        // Writing to a string cannot fail.
        let _infallible = writeln!(table, "    ({name:?}, include_bytes!({path:?})),");
    }
    table.push_str("]\n");
    fs::write(Path::new(&out).join("bundle.rs"), table).context("the table of embedded files")
}

/// `SLOTSCOPE_SOURCE`: what a page was made from if it belongs to this program.
fn tell_source(root: &Path) -> io::Result<()> {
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
