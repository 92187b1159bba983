//! Compiles the folders of `drills` into the library, so that a new drill is a new folder and nothing else.

use std::{
    env,
    fmt::Write as _,
    fs, io,
    path::{Path, PathBuf},
};

fn main() -> io::Result<()> {
    let variable = |name| env::var_os(name).map(PathBuf::from).ok_or(io::ErrorKind::NotFound);
    println!("cargo::rerun-if-changed=drills");
    let mut table = String::from("&[\n");
    for folder in sorted(&variable("CARGO_MANIFEST_DIR")?.join("drills"))? {
        if folder.is_dir() {
            let is_shipped = |file: &PathBuf| {
                // Only good runs are compared with a learner's; the others are for the tests.
                !name(file).starts_with('.')
                    && (!name(file).ends_with(".run") || name(file).starts_with("good"))
            };
            let row = |file: PathBuf| format!("({:?}, include_str!({file:?}))", name(&file));
            let files: Vec<String> =
                sorted(&folder)?.into_iter().filter(is_shipped).map(row).collect();
            // Writing to a string cannot fail.
            let _infallible = writeln!(table, "({:?}, &[{}]),", name(&folder), files.join(", "));
        }
    }
    fs::write(variable("OUT_DIR")?.join("drills.rs"), table + "]\n")
}

fn sorted(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths =
        fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}

fn name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}
