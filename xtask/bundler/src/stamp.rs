//! Cache busting: names the folder of a build after a digest of its files.
//!
//! An open page, an HTTP cache and the service worker (`web/worker.js`) may each be one build behind, but never mix
//! the module of one build with the lessons of another. Only the HTML pages and the service worker have fixed names,
//! and each of them refers to its own build's folder.

use std::{
    fs,
    hash::{DefaultHasher, Hash as _, Hasher as _},
    path::{Path, PathBuf},
};

use anyhow::{Context as _, Result};
use slotscope_site::BUILD_PLACEHOLDER;

use crate::pack;

/// The service worker, which is outside the build's folder.
const WORKER: &str = "worker.js";

/// The folder of the class pages.
pub const CLASS_DIR: &str = "class";
/// The names that `ClassRoute` in the web crate recognizes.
const CLASS_PAGES: [&str; 3] = ["index", "teach", "notes"];

/// Renames `files` after its digest, and writes the pages and the service worker from `web` into `dist`.
pub fn stamp(web: &Path, dist: &Path, files: &Path, pages: &[(String, String)]) -> Result<()> {
    let worker = fs::read_to_string(web.join(WORKER)).context("cannot read web/worker.js")?;
    let mut paths = Vec::new();
    pack::list(files, &mut paths)?;
    paths.sort();
    let mut hasher = DefaultHasher::new();
    let mut names = Vec::new();
    for path in paths {
        let name = url_path(&path, files)?;
        hasher.write(name.as_bytes());
        hasher.write(&fs::read(&path)?);
        names.push(name);
    }
    pages.hash(&mut hasher);
    hasher.write(worker.as_bytes());
    let build = format!("build-{:016x}", hasher.finish());
    fs::rename(files, dist.join(&build)).context("cannot name the folder of the build")?;
    for (name, html) in pages {
        let path = dist.join(name);
        path.parent().map(fs::create_dir_all).transpose()?;
        fs::write(path, html.replace(BUILD_PLACEHOLDER, &build))?;
    }
    let folders = pages.iter().filter_map(|(name, _)| name.strip_suffix("index.html"));
    let folders = serde_json::to_string(&Vec::from_iter(folders.filter(|it| !it.is_empty())))?;
    let names = serde_json::to_string(&names)?;
    let worker =
        format!("const BUILD = \"{build}\", FILES = {names}, PAGES = {folders};\n{worker}");
    fs::write(dist.join(WORKER), worker).context("cannot write the worker")?;
    write_class_pages(&web.join(CLASS_DIR), &dist.join(CLASS_DIR), &build)
        .context("cannot write the class pages")
}

/// Writes each class page from their shared template, and copies their style sheets.
fn write_class_pages(source: &Path, out: &Path, build: &str) -> Result<()> {
    fs::create_dir_all(out)?;
    let template = fs::read_to_string(source.join("page.html"))?.replace(BUILD_PLACEHOLDER, build);
    for name in CLASS_PAGES {
        fs::write(out.join(format!("{name}.html")), template.replace("PAGE_NAME", name))?;
    }
    for entry in fs::read_dir(source)? {
        let entry = entry?;
        if entry.path().extension().is_some_and(|extension| extension == "css") {
            fs::copy(entry.path(), out.join(entry.file_name()))?;
        }
    }
    Ok(())
}

/// The path relative to `folder`, with forward slashes.
fn url_path(path: &Path, folder: &Path) -> Result<String> {
    let parts: PathBuf = path.strip_prefix(folder)?.to_owned();
    let parts: Vec<_> = parts.iter().map(|part| part.to_string_lossy()).collect();
    Ok(parts.join("/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds a page of one lesson; returns the folder's name, the page and the worker.
    fn build_bundle(lesson: &str) -> (String, String, String) {
        let dir = tempfile::tempdir().unwrap();
        let [web, dist] = ["web", "dist"].map(|name| dir.path().join(name));
        fs::create_dir(&web).unwrap();
        let pages = ["index.html", "en/index.html"]
            .map(|name| (name.into(), "<link href=\"__BUILD__/a.css\">".into()));
        fs::write(web.join("worker.js"), "keep(FILES)").unwrap();
        fs::create_dir(web.join(CLASS_DIR)).unwrap();
        fs::write(web.join("class/page.html"), "../__BUILD__/a.css PAGE_NAME").unwrap();
        fs::create_dir_all(dist.join("new/lessons")).unwrap();
        fs::write(dist.join("new/a.css"), "a").unwrap();
        fs::write(dist.join("new/lessons/01.en"), lesson).unwrap();
        stamp(&web, &dist, &dist.join("new"), &pages).unwrap();
        let page = fs::read_to_string(dist.join("index.html")).unwrap();
        let build = page.split(['"', '/']).nth(1).unwrap().to_owned();
        let class = fs::read_to_string(dist.join("class/index.html")).unwrap();
        assert_eq!(class, format!("../{build}/a.css index"));
        assert_eq!(fs::read_to_string(dist.join(&build).join("lessons/01.en")).unwrap(), lesson);
        (build, page, fs::read_to_string(dist.join("worker.js")).unwrap())
    }

    #[test]
    fn page_and_worker_name_the_folder_of_their_build() {
        let (build, page, worker) = build_bundle("one");
        assert_eq!(page, format!("<link href=\"{build}/a.css\">"));
        let first = format!(
            "const BUILD = \"{build}\", FILES = [\"a.css\",\"lessons/01.en\"], PAGES = [\"en/\"];\n"
        );
        assert_eq!(worker, format!("{first}keep(FILES)"));
    }

    #[test]
    fn the_folder_name_depends_on_the_content() {
        assert_eq!(build_bundle("one").0, build_bundle("one").0);
        assert_ne!(build_bundle("one").0, build_bundle("two").0);
    }
}
