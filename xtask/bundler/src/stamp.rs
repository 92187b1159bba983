//! How does a browser tell one build of the page from the next?
//!
//! By the name of the folder that holds all of its files: a digest of them. A page that is open, a
//! cache on the way and the worker that keeps the page for later (`web/worker.js`) may each be a
//! build behind, and still nobody ever gets the module of one build and the lessons of another.
//! Only the page, the worker and the pages of the classroom have names that stay, and all of them say
//! which folder is theirs.

use std::{
    fs,
    hash::{DefaultHasher, Hasher as _},
    path::{Path, PathBuf},
};

use anyhow::{Context as _, Result};

use crate::pack;

/// Stands in the page for the folder's name.
const PLACE: &str = "BUILD";
/// The page, and the worker that keeps it.
pub const OUTSIDE: [&str; 2] = ["index.html", "worker.js"];

/// The pages with which `slotscope class` holds the page.
pub const CLASS: &str = "class";

/// Gives the folder `files` in `dist` its name, and puts the page and the worker from `web` beside it.
pub fn stamp(web: &Path, dist: &Path, files: &Path) -> Result<()> {
    let [page, worker] = OUTSIDE.map(|name| {
        fs::read_to_string(web.join(name)).with_context(|| format!("cannot read web/{name}"))
    });
    let (page, worker) = (page?, worker?);
    let mut inside = Vec::new();
    pack::list(files, &mut inside)?;
    inside.sort();
    let mut hasher = DefaultHasher::new();
    let mut names = Vec::new();
    for path in inside {
        let name = relative(&path, files)?;
        hasher.write(name.as_bytes());
        hasher.write(&fs::read(&path)?);
        names.push(name);
    }
    hasher.write(page.as_bytes());
    hasher.write(worker.as_bytes());
    let build = format!("build-{:016x}", hasher.finish());
    fs::rename(files, dist.join(&build)).context("cannot name the folder of the build")?;
    fs::write(dist.join(OUTSIDE[0]), page.replace(PLACE, &build))?;
    let names = serde_json::to_string(&names)?;
    let worker = format!("const BUILD = \"{build}\", FILES = {names};\n{worker}");
    fs::write(dist.join(OUTSIDE[1]), worker).context("cannot write the worker")?;
    let mut class = Vec::new();
    if web.join(CLASS).is_dir() {
        pack::list(&web.join(CLASS), &mut class)?;
    }
    for path in class {
        let to = dist.join(relative(&path, web)?);
        fs::create_dir_all(to.parent().unwrap_or(dist))?;
        let text = fs::read_to_string(&path)?;
        let is_page = path.extension().is_some_and(|ext| ext == "html");
        fs::write(to, if is_page { text.replace(PLACE, &build) } else { text })?;
    }
    Ok(())
}

/// As it stands in an address.
fn relative(path: &Path, folder: &Path) -> Result<String> {
    let parts: PathBuf = path.strip_prefix(folder)?.to_owned();
    let parts: Vec<_> = parts.iter().map(|part| part.to_string_lossy()).collect();
    Ok(parts.join("/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds a page of one lesson; returns the folder's name, the page and the worker.
    fn built(lesson: &str) -> (String, String, String) {
        let dir = tempfile::tempdir().unwrap();
        let [web, dist] = ["web", "dist"].map(|name| dir.path().join(name));
        fs::create_dir(&web).unwrap();
        fs::write(web.join("index.html"), "<link href=\"BUILD/a.css\">").unwrap();
        fs::write(web.join("worker.js"), "keep(FILES)").unwrap();
        fs::create_dir(web.join(CLASS)).unwrap();
        fs::write(web.join("class/index.html"), "../BUILD/a.css").unwrap();
        fs::create_dir_all(dist.join("new/lessons")).unwrap();
        fs::write(dist.join("new/a.css"), "a").unwrap();
        fs::write(dist.join("new/lessons/01.en"), lesson).unwrap();
        stamp(&web, &dist, &dist.join("new")).unwrap();
        let page = fs::read_to_string(dist.join("index.html")).unwrap();
        let build = page.split(['"', '/']).nth(1).unwrap().to_owned();
        let class = fs::read_to_string(dist.join("class/index.html")).unwrap();
        assert_eq!(class, format!("../{build}/a.css"));
        assert_eq!(fs::read_to_string(dist.join(&build).join("lessons/01.en")).unwrap(), lesson);
        (build, page, fs::read_to_string(dist.join("worker.js")).unwrap())
    }

    #[test]
    fn page_and_worker_name_the_folder_of_their_build() {
        let (build, page, worker) = built("one");
        assert_eq!(page, format!("<link href=\"{build}/a.css\">"));
        let first = format!("const BUILD = \"{build}\", FILES = [\"a.css\",\"lessons/01.en\"];\n");
        assert_eq!(worker, format!("{first}keep(FILES)"));
    }

    #[test]
    fn another_lesson_makes_another_build() {
        assert_eq!(built("one").0, built("one").0);
        assert_ne!(built("one").0, built("two").0);
    }
}
