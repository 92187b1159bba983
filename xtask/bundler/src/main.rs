//! Turns the compiled module into the folder that a web server serves.
//!
//! `slotscope-bundler [--dev] <page.wasm> <folder>` generates the bindings, copies static files,
//! parses the lessons and compresses everything. It is a separate program because its libraries are
//! slow to compile, and only changes to the page need it.

mod bindgen;
mod failure_text;
mod lessons;
mod locales;
mod notes;
mod pack;
mod stamp;
mod style;

use std::{
    fs,
    path::{Path, PathBuf},
    process::ExitCode,
};

use anyhow::{Context as _, Result, bail};
use lexopt::Arg;
use slotscope_tutorial::Lang;

/// The build profile of the bundle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Flavour {
    /// Small and packed.
    Release,
    /// Made quickly, with names in backtraces.
    Dev,
}

/// The files and folders of `web/` that are copied into the build's folder.
const STATIC: [&str; 4] = ["job-worker.js", "manifest.json", "style", "images"];

fn main() -> ExitCode {
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("slotscope-bundler: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run() -> Result<()> {
    let mut parser = lexopt::Parser::from_env();
    let (mut flavour, mut paths) = (Flavour::Release, Vec::new());
    while let Some(arg) = parser.next()? {
        match arg {
            Arg::Long("dev") => flavour = Flavour::Dev,
            Arg::Value(path) => paths.push(PathBuf::from(path)),
            other => return Err(other.unexpected().into()),
        }
    }
    let [page, folder] = paths.as_slice() else {
        bail!("usage: slotscope-bundler [--dev] <page.wasm> <folder>");
    };
    bundle(flavour, page, folder)
}

/// Makes `folder`, which must not exist.
fn bundle(flavour: Flavour, page: &Path, folder: &Path) -> Result<()> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let (web, written) = (root.join("web"), root.join("tutorial/lessons"));
    let files = folder.join("files");
    fs::create_dir_all(&files).with_context(|| format!("cannot make {}", files.display()))?;
    bindgen::bind(page, &files, flavour)?;
    for name in STATIC {
        copy(&web.join(name), &files.join(name))?;
    }
    let langs = Lang::ALL.map(Lang::id);
    locales::write(&web.join("locales"), &langs, &files.join("words"))?;
    style::join(&files.join("style"))?;
    let count = lessons::write(&written, &langs, &files)?;
    eprintln!("lessons: {count} files");
    lessons::write_facts(&langs, &files.join(pack::FACTS))?;
    stamp::stamp(&web, folder, &files)?;
    notes::write(&written, &langs, &folder.join(stamp::CLASS_DIR).join("notes"))?;
    failure_text::insert(&folder.join("index.html"))?;
    if flavour == Flavour::Release {
        pack::pack(folder)?;
    }
    Ok(())
}

/// Copies a file or a folder; a missing one is skipped.
fn copy(from: &Path, to: &Path) -> Result<()> {
    if from.is_dir() {
        fs::create_dir_all(to)?;
        for entry in fs::read_dir(from)? {
            let entry = entry?;
            copy(&entry.path(), &to.join(entry.file_name()))?;
        }
    } else if from.exists() {
        fs::copy(from, to).with_context(|| format!("cannot copy {}", from.display()))?;
    }
    Ok(())
}
