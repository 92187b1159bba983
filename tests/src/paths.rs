//! The paths of the programs and files under test.

use std::{
    fs::{self, File},
    path::{Path, PathBuf},
    process::Command,
    sync::OnceLock,
};

/// The repository.
#[must_use]
pub fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap().to_path_buf()
}

/// Where cargo builds.
#[must_use]
pub fn target() -> PathBuf {
    let named = std::env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into());
    root().join(named)
}

/// `slotscope`, in release, built now if it is not up to date. `SLOTSCOPE_PROGRAM` names another one: a test that
/// is being written need not wait for a release.
pub fn slotscope() -> &'static Path {
    SLOTSCOPE.get_or_init(|| {
        let named = std::env::var_os("SLOTSCOPE_PROGRAM");
        named.map_or_else(|| build_release("slotscope"), PathBuf::from)
    })
}

/// Selects another `slotscope` program. This has no effect after the first call of [`slotscope`].
pub fn use_program(path: PathBuf) {
    drop(SLOTSCOPE.set(path));
}

static SLOTSCOPE: OnceLock<PathBuf> = OnceLock::new();

/// `slotscope-probe`, in release; built now if it is not up to date.
pub fn probe() -> &'static Path {
    static PATH: OnceLock<PathBuf> = OnceLock::new();
    PATH.get_or_init(|| build_release("slotscope-probe"))
}

fn build_release(program: &str) -> PathBuf {
    // Always with `slotscope`, so that the core has the same features and is compiled once.
    let packages = ["-p", "slotscope", "-p", program];
    let status = cargo().args(["build", "--quiet", "--release"]).args(packages).status();
    assert!(status.unwrap().success(), "{program} does not build");
    target().join("release").join(program)
}

/// The bundle; built now if it is not up to date. `SLOTSCOPE_PAGE` names the folder of another one; with
/// `embedded` it is the page that the program brings along, unpacked.
pub fn dist() -> &'static Path {
    static PATH: OnceLock<PathBuf> = OnceLock::new();
    PATH.get_or_init(|| {
        match std::env::var_os("SLOTSCOPE_PAGE") {
            Some(page) if page == "embedded" => return unpack_embedded(),
            Some(folder) => return folder.into(),
            None => {}
        }
        let status = cargo().args(["lab-build"]).status().unwrap();
        assert!(status.success(), "the page does not build");
        root().join("web/dist")
    })
}

/// Unpacks the embedded page. Concurrent tests each unpack a copy, and the first rename wins.
fn unpack_embedded() -> PathBuf {
    let page = root().join("native/page");
    let digest = fs::read_to_string(page.join("made-from")).unwrap();
    let folder = target().join("pages").join(digest.trim());
    if !folder.exists() {
        let scratch = folder.with_extension(std::process::id().to_string());
        unpack(&page, &scratch);
        fs::write(scratch.join(".made-from"), &digest).unwrap();
        if fs::rename(&scratch, &folder).is_err() {
            fs::remove_dir_all(&scratch).unwrap();
        }
    }
    folder
}

fn unpack(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap() {
        let path = entry.unwrap().path();
        let copy = to.join(path.file_name().unwrap());
        if path.is_dir() {
            unpack(&path, &copy);
            continue;
        }
        fs::copy(&path, &copy).unwrap();
        if path.extension().is_some_and(|ext| ext == "gz") {
            let mut plain = File::create(copy.with_extension("")).unwrap();
            let mut packed = flate2::read::GzDecoder::new(File::open(&path).unwrap());
            std::io::copy(&mut packed, &mut plain).unwrap();
        }
    }
}

/// The folder of the bundle that is named after the build and holds all but the page itself.
pub fn build_of(dist: &Path) -> PathBuf {
    let entries = fs::read_dir(dist).unwrap().map(|entry| entry.unwrap().path());
    let is_build =
        |path: &PathBuf| path.file_name().unwrap().to_string_lossy().starts_with("build-");
    let mut builds = entries.filter(|path| path.is_dir() && is_build(path));
    let build = builds.next().unwrap();
    assert_eq!(builds.next(), None, "two builds in one bundle");
    build
}

/// The core as wasm, without any binding.
pub fn probe_wasm() -> &'static Path {
    static PATH: OnceLock<PathBuf> = OnceLock::new();
    PATH.get_or_init(|| {
        let output = cargo().args(["lab-build", "--probe"]).output().unwrap();
        let path = String::from_utf8(output.stdout).unwrap();
        let path = PathBuf::from(path.trim());
        assert!(path.exists(), "no probe: {}", String::from_utf8_lossy(&output.stderr));
        path
    })
}

/// `cargo` in the repository, without the package variables that the outer cargo set.
#[must_use]
pub fn cargo() -> Command {
    let mut command = Command::new("cargo");
    command.current_dir(root());
    for (name, _) in std::env::vars() {
        let leaked = name.starts_with("CARGO_PKG_") || name.starts_with("CARGO_BIN_EXE_");
        if leaked || ["CARGO", "CARGO_MANIFEST_DIR", "CARGO_MANIFEST_PATH"].contains(&&*name) {
            command.env_remove(name);
        }
    }
    command
}
