//! Turns the compiled module into the folder that a web server serves.
//!
//! `slotscope-bundler [--dev] [--url URL] <page.wasm> <folder>` generates the bindings, copies static files,
//! renders the site and compresses everything. It is a separate program because its libraries are
//! slow to compile, and only changes to the page need it.

mod bindgen;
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
use lexopt::{Arg, ValueExt as _};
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
const STATIC: [&str; 7] =
    ["job-worker.js", "manifest.json", "style", "images", "fonts", "js", "vendor"];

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
    let mut url = None;
    while let Some(arg) = parser.next()? {
        match arg {
            Arg::Long("dev") => flavour = Flavour::Dev,
            Arg::Long("url") => {
                url = Some(format!("{}/", parser.value()?.string()?.trim_end_matches('/')));
            }
            Arg::Value(path) => paths.push(PathBuf::from(path)),
            other => return Err(other.unexpected().into()),
        }
    }
    let [page, folder] = paths.as_slice() else {
        bail!("usage: slotscope-bundler [--dev] [--url URL] <page.wasm> <folder>");
    };
    bundle(flavour, page, folder, url.as_deref())
}

/// Makes `folder`, which must not exist.
fn bundle(flavour: Flavour, page: &Path, folder: &Path, public_url: Option<&str>) -> Result<()> {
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
    let site = slotscope_site::build(&slotscope_site::Options {
        tutorial_dir: &root.join("tutorial"),
        dist: folder,
        files: &files,
        public_url,
        is_draft: flavour == Flavour::Dev,
    })?;
    lessons::copy_pictures(&written, &files.join("lessons"))?;
    lessons::write_facts(&langs, &files.join(pack::FACTS))?;
    stamp::stamp(&web, folder, &files, &site.documents)?;
    notes::write(&written, &langs, &folder.join(stamp::CLASS_DIR).join("notes"))?;
    if flavour == Flavour::Release {
        pack::pack(folder)?;
    }
    Ok(())
}

/// Copies a file or a folder; a missing one is skipped, as are type declarations and READMEs.
fn copy(from: &Path, to: &Path) -> Result<()> {
    if from.is_dir() {
        fs::create_dir_all(to)?;
        for entry in fs::read_dir(from)? {
            let entry = entry?;
            copy(&entry.path(), &to.join(entry.file_name()))?;
        }
    } else if from.exists() && from.extension().is_none_or(|it| it != "ts" && it != "md") {
        fs::copy(from, to).with_context(|| format!("cannot copy {}", from.display()))?;
    }
    Ok(())
}
