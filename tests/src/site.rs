//! The built site: its pages, and `slotscope lab` serving it.

use std::{fs, path::Path, process::Command, time::Duration};

use tempfile::TempDir;

use crate::{
    paths, ports,
    process::{Process, wait_for},
};

/// `slotscope lab` on a free port.
#[derive(Debug)]
pub struct Lab {
    /// Its origin, without a slash at the end.
    pub address: String,
    _process: Process,
    _folder: TempDir,
}

impl Lab {
    /// Serves the bundle under test.
    #[must_use]
    pub fn start() -> Self {
        Self::with_dist(Some(paths::dist()))
    }

    /// Serves the page in `dist`, or the page embedded in the binary if `dist` is `None`.
    #[must_use]
    pub fn with_dist(dist: Option<&Path>) -> Self {
        let folder = TempDir::new().unwrap();
        let port = ports::free().to_string();
        let mut command = Command::new(paths::slotscope());
        command.args(["lab", "--no-open", "--port", &port]);
        if let Some(dist) = dist {
            command.arg("--dist").arg(dist);
        }
        let mut process = Process::spawn("lab", &mut command, folder.path());
        let address = wait_for("the lab prints its address", Duration::from_secs(20), || {
            assert_eq!(process.exit_status(), None, "{}", process.log());
            let log = process.log();
            let rest = &log[log.find("http://127.0.0.1:")?..];
            // The line must be complete.
            let (line, _) = rest.split_once('\n')?;
            line.split_whitespace().next().map(|url| url.trim_end_matches('/').to_owned())
        });
        Self { address, _process: process, _folder: folder }
    }

    /// The URL of a `#/` route, with reduced motion. The app replaces it with the page's address.
    #[must_use]
    pub fn url(&self, lang: &str, route: &str) -> String {
        format!("{}/?lang={lang}&motion=reduced#/{route}", self.address)
    }
}

/// The sorted paths of all pages of a language, such as `en/answers/wait/`.
#[must_use]
pub fn pages(dist: &Path, lang: &str) -> Vec<String> {
    let (mut pages, mut pending) = (Vec::new(), vec![format!("{lang}/")]);
    while let Some(folder) = pending.pop() {
        for entry in fs::read_dir(dist.join(&folder)).unwrap().map(Result::unwrap) {
            if entry.path().is_dir() {
                pending.push(format!("{folder}{}/", entry.file_name().display()));
            } else if entry.file_name() == "index.html" {
                pages.push(folder.clone());
            }
        }
    }
    pages.sort();
    pages
}
