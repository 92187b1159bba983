//! The files of the page: compiled in, or from a folder.

use std::{
    borrow::Cow,
    fs,
    hash::{DefaultHasher, Hasher as _},
    io::Read as _,
    path::{Component, Path, PathBuf},
};

use anyhow::bail;

use crate::terminal::print_error;

/// The files that `build.rs` embedded, sorted by name. Compressed files are stored only as gzip, which is a third of
/// the size and which all browsers accept.
static EMBEDDED: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/bundle.rs"));

/// Where the files come from.
#[derive(Clone, Debug)]
pub(crate) enum Assets {
    /// Compiled into the program. The list may be empty.
    Embedded,
    /// From a folder, read each time: a rebuilt page shows on reload.
    Folder(PathBuf),
}

/// A file, ready to be served.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Asset {
    /// Its content, encoded as `encoding` says.
    pub bytes: Cow<'static, [u8]>,
    /// `br` or `gzip`, or nothing.
    pub encoding: Option<&'static str>,
    /// Its content type.
    pub mime: String,
    /// Changes with the content.
    pub etag: String,
}

/// The precompressed variants and their file extensions, best first.
const ENCODINGS: [(&str, &str); 2] = [("br", ".br"), ("gzip", ".gz")];

impl Assets {
    /// Uses the page in `dist`, or else the embedded one.
    pub(crate) fn open(dist: Option<&PathBuf>) -> anyhow::Result<Self> {
        let assets = match dist {
            Some(dist) if !dist.join("index.html").is_file() => {
                bail!("{} has no index.html: `cargo lab-build` builds the page", dist.display());
            }
            Some(dist) => Self::Folder(dist.clone()),
            None => Self::Embedded,
        };
        if !assets.contains("index.html") {
            bail!(
                "this program was built without the page of the lab. In the repository, `cargo lab` \
                 builds it and opens it; `cargo lab-build`, then `cargo build --release` puts it into \
                 the program"
            );
        }
        // A package has no source to compare with.
        if option_env!("SLOTSCOPE_SOURCE").is_some_and(|source| !assets.is_built_from(source)) {
            print_error(
                "slotscope: this page was made from another source than this program. In the repository, \
                 `cargo lab` builds and starts a pair that matches.",
            );
        }
        Ok(assets)
    }

    /// Whether the page was built from sources with this digest.
    fn is_built_from(&self, source: &str) -> bool {
        let stamp = match self {
            Self::Embedded => include_str!("../../../page/made-from").to_owned(),
            Self::Folder(dist) => fs::read_to_string(dist.join(".made-from")).unwrap_or_default(),
        };
        stamp.split_whitespace().last() == Some(source)
    }

    /// Whether there is such a file.
    pub(crate) fn contains(&self, name: &str) -> bool {
        match self {
            Self::Embedded => {
                self.read(name).or_else(|| self.read(&format!("{name}.gz"))).is_some()
            }
            Self::Folder(_) => self.read(name).is_some(),
        }
    }

    /// Reads a file for a client that accepts no compression.
    fn read_uncompressed(&self, name: &str) -> Option<Cow<'static, [u8]>> {
        if let (None, Self::Embedded) = (self.read(name), self) {
            let compressed = self.read(&format!("{name}.gz"))?;
            let mut bytes = Vec::new();
            flate2::read::GzDecoder::new(&*compressed).read_to_end(&mut bytes).ok()?;
            return Some(Cow::Owned(bytes));
        }
        self.read(name)
    }

    /// The file for `path` of a request, which for a folder is its index; `accepted` is its `Accept-Encoding`.
    pub(super) fn find(&self, path: &str, accepted: &str) -> Option<Asset> {
        let name = path.trim_start_matches('/');
        let index = if name.is_empty() || name.ends_with('/') { "index.html" } else { "" };
        let name = &format!("{name}{index}");
        if !self.contains(name) {
            return None;
        }
        let compressed = ENCODINGS
            .into_iter()
            .filter(|(encoding, _)| accepts(accepted, encoding))
            .find_map(|(encoding, suffix)| {
                self.read(&format!("{name}{suffix}")).map(|bytes| (bytes, Some(encoding)))
            });
        let (bytes, encoding) = match compressed {
            Some(compressed) => compressed,
            None => (self.read_uncompressed(name)?, None),
        };
        let mut hasher = DefaultHasher::new();
        hasher.write(&bytes);
        let etag = format!("\"{:016x}\"", hasher.finish());
        Some(Asset { bytes, encoding, mime: mime(name), etag })
    }

    fn read(&self, name: &str) -> Option<Cow<'static, [u8]>> {
        match self {
            Self::Embedded => EMBEDDED
                .binary_search_by_key(&name, |(known, _)| known)
                .ok()
                .and_then(|index| EMBEDDED.get(index))
                .map(|(_, bytes)| Cow::Borrowed(*bytes)),
            Self::Folder(folder) => {
                let name = Path::new(name);
                // Prevent path traversal.
                let is_inside = name.components().all(|part| matches!(part, Component::Normal(_)));
                let path = folder.join(name);
                (is_inside && path.is_file()).then(|| fs::read(path).ok()).flatten().map(Cow::Owned)
            }
        }
    }
}

/// Browsers refuse WebAssembly and modules of the wrong type, and text needs a charset.
fn mime(name: &str) -> String {
    let mime = mime_guess::from_path(name).first_or_octet_stream();
    match (mime.type_().as_str(), mime.subtype().as_str()) {
        ("text", _) | (_, "json" | "javascript") => {
            format!("{}; charset=utf-8", mime.essence_str())
        }
        _ => mime.essence_str().to_owned(),
    }
}

/// Whether an `Accept-Encoding` header allows `encoding`.
fn accepts(header: &str, encoding: &str) -> bool {
    header.split(',').any(|offer| {
        let mut parts = offer.split(';').map(str::trim);
        let matches_name = parts.next().is_some_and(|name| name.eq_ignore_ascii_case(encoding));
        let is_refused = parts
            .filter_map(|part| part.strip_prefix("q="))
            .any(|q| q.parse::<f32>().is_ok_and(|q| q <= 0.0));
        matches_name && !is_refused
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_built_from_other_sources_is_detected() {
        let folder = tempfile::tempdir().unwrap();
        let assets = Assets::Folder(folder.path().into());
        assert!(!assets.is_built_from("12ab"));
        fs::write(folder.path().join(".made-from"), "Release 12ab").unwrap();
        assert!(assets.is_built_from("12ab") && !assets.is_built_from("34cd"));
    }

    #[test]
    fn the_best_accepted_encoding_is_served() {
        let dir = tempfile::tempdir().unwrap();
        for (name, text) in [
            ("index.html", "page"),
            ("app.wasm", "wasm"),
            ("app.wasm.br", "b"),
            ("app.wasm.gz", "g"),
        ] {
            fs::write(dir.path().join(name), text).unwrap();
        }
        let assets = Assets::Folder(dir.path().to_owned());
        assert!(assets.contains("index.html"));
        let get = |path: &str, accepted: &str| {
            let asset = assets.find(path, accepted).unwrap();
            (String::from_utf8(asset.bytes.into_owned()).unwrap(), asset.encoding, asset.mime)
        };
        let wasm = String::from("application/wasm");
        assert_eq!(get("/app.wasm", "gzip, deflate, br"), ("b".into(), Some("br"), wasm.clone()));
        assert_eq!(get("/app.wasm", "gzip"), ("g".into(), Some("gzip"), wasm.clone()));
        assert_eq!(get("/app.wasm", "br;q=0"), ("wasm".into(), None, wasm));
        assert_eq!(get("/", "br"), ("page".into(), None, "text/html; charset=utf-8".into()));
    }

    #[test]
    fn paths_cannot_escape_the_folder() {
        let dir = tempfile::tempdir().unwrap();
        let inside = dir.path().join("dist");
        fs::create_dir(&inside).unwrap();
        fs::write(dir.path().join("secret"), "s").unwrap();
        let assets = Assets::Folder(inside);
        for path in ["/../secret", "/./../secret", "//etc/passwd", "/", "/nothing", "/.."] {
            assert_eq!(assets.find(path, ""), None, "{path}");
        }
        assert!(!assets.contains("index.html"));
    }

    #[test]
    fn text_types_have_a_charset() {
        assert_eq!(mime("a/b.js"), "text/javascript; charset=utf-8");
        assert_eq!(mime("style/tokens.css"), "text/css; charset=utf-8");
        assert_eq!(mime("fonts/a.woff2"), "font/woff2");
        assert_eq!(mime("x"), "application/octet-stream");
    }
}
