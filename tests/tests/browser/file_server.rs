//! Python's file server, with a copy of the built site under a sub-path.

use std::{
    fs,
    net::TcpStream,
    path::{Path, PathBuf},
    process::Command,
    time::Duration,
};

use slotscope_tests::{
    paths, ports,
    process::{Process, wait_for},
};
use tempfile::TempDir;

/// An ordinary file server. WebAssembly waits as long as the file `hold` exists.
const PLAIN_SERVER: &str = "
import http.server, os, sys, time
class Plain(http.server.SimpleHTTPRequestHandler):
    def send_head(self):
        while self.path.endswith('.wasm') and os.path.exists('hold'):
            time.sleep(0.05)
        return super().send_head()
http.server.ThreadingHTTPServer(('127.0.0.1', int(sys.argv[1])), Plain).serve_forever()
";
/// A worst-case file server. It serves WebAssembly as `application/octet-stream`, and serves a
/// directory's index without redirecting to a trailing slash.
const MINIMAL_SERVER: &str = "
import http.server, os, sys
class Crude(http.server.SimpleHTTPRequestHandler):
    extensions_map = {'': 'application/octet-stream', '.html': 'text/html',
                      '.js': 'text/javascript', '.css': 'text/css', '.svg': 'image/svg+xml'}
    def send_head(self):
        self.path = self.path.split('?')[0]
        if os.path.isdir(self.translate_path(self.path)) and not self.path.endswith('/'):
            self.path += '/index.html'
        return super().send_head()
http.server.ThreadingHTTPServer(('127.0.0.1', int(sys.argv[1])), Crude).serve_forever()
";
/// The site's path on the file server.
const SUB_PATH: &str = "some/where";

pub(super) struct FileServer {
    /// The address of the site, without a slash at the end.
    pub address: String,
    process: Process,
    folder: TempDir,
}

impl FileServer {
    pub(super) fn start() -> Self {
        let server = Self::empty();
        server.publish();
        server
    }

    pub(super) fn minimal() -> Self {
        let server = Self::spawn(MINIMAL_SERVER);
        server.publish();
        server
    }

    /// A server without the site.
    pub(super) fn empty() -> Self {
        Self::spawn(PLAIN_SERVER)
    }

    fn spawn(script: &str) -> Self {
        let (folder, port) = (TempDir::new().unwrap(), ports::free());
        let mut command = Command::new("python3");
        command.args(["-c", script, &port.to_string()]).current_dir(folder.path());
        let mut process = Process::spawn("files", &mut command, folder.path());
        wait_for("the file server answers", Duration::from_secs(20), || {
            assert_eq!(process.exit_status(), None, "{}", process.log());
            TcpStream::connect(("127.0.0.1", port)).ok()
        });
        Self { address: format!("http://127.0.0.1:{port}/{SUB_PATH}"), process, folder }
    }

    /// The folder that is served at `address`.
    pub(super) fn root(&self) -> PathBuf {
        self.folder.path().join(SUB_PATH)
    }

    /// Copies the built site to the server.
    pub(super) fn publish(&self) {
        copy(paths::dist(), &self.root());
    }

    pub(super) fn write(&self, name: &str, text: &str) {
        fs::create_dir_all(self.root()).unwrap();
        fs::write(self.root().join(name), text).unwrap();
    }

    pub(super) fn hold_module(&self) {
        fs::write(self.folder.path().join("hold"), "").unwrap();
    }

    pub(super) fn release_module(&self) {
        fs::remove_file(self.folder.path().join("hold")).unwrap();
    }

    /// One line for each request so far, including those of service workers.
    pub(super) fn log(&self) -> String {
        self.process.log()
    }
}

/// Copies a directory, except for dotfiles and precompressed files, which only our own server uses.
pub(super) fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_name().unwrap().to_str().unwrap();
        if path.is_dir() {
            copy(&path, &to.join(name));
        } else if !name.starts_with('.') && !name.ends_with(".br") && !name.ends_with(".gz") {
            fs::copy(&path, to.join(name)).unwrap();
        }
    }
}
