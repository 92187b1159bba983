//! Writes what is compiled into the program: the lab sheets, and the files of the web bundle.
//!
//! The page lies ready-made in `page`: `cargo lab-build` puts it there.

use std::{
    env,
    fmt::Write as _,
    fs, io,
    path::{Path, PathBuf},
};

/// What lies beside the page and is not served.
const OTHERS: [&str; 3] = [".gitattributes", "README.md", "made-from"];

fn main() -> Result<(), String> {
    println!("cargo::rerun-if-changed=build.rs");
    let variable = |name: &str| env::var(name).map_err(|error| format!("{name}: {error}"));
    let (here, out) = (variable("CARGO_MANIFEST_DIR")?, variable("OUT_DIR")?);
    commit::tell(&Path::new(&here).join(".."), &variable("CARGO_PKG_VERSION")?);
    let lessons = Path::new(&here).join("../tutorial/lessons");
    println!("cargo::rerun-if-changed={}", lessons.display());
    let table = sheets(&lessons).map_err(|error| format!("{}: {error}", lessons.display()))?;
    fs::write(Path::new(&out).join("sheets.rs"), table)
        .map_err(|error| format!("the table of sheets: {error}"))?;
    let table = titles(&lessons).map_err(|error| format!("{}: {error}", lessons.display()))?;
    fs::write(Path::new(&out).join("titles.rs"), table)
        .map_err(|error| format!("the table of titles: {error}"))?;
    tell_source(&Path::new(&here).join(".."))
        .map_err(|error| format!("the page's source: {error}"))?;
    println!("cargo::rerun-if-changed=page");
    let (page, mut files) = (Path::new(&here).join("page"), Vec::new());
    list(&page, &page, &mut files).map_err(|error| format!("{}: {error}", page.display()))?;
    files.retain(|(name, _)| !OTHERS.contains(&name.as_str()));
    files.sort();
    let mut table = String::from("&[\n");
    for (name, path) in files {
        // Writing to a string cannot fail.
        let _infallible = writeln!(table, "    ({name:?}, include_bytes!({path:?})),");
    }
    table.push_str("]\n");
    fs::write(Path::new(&out).join("bundle.rs"), table)
        .map_err(|error| format!("the table of embedded files: {error}"))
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

/// The sheet of each lesson that has one: its number and its steps.
fn sheets(lessons: &Path) -> io::Result<String> {
    let mut table = String::from("&[\n");
    for folder in sorted(lessons)?.iter().filter(|folder| folder.join("hands.txt").is_file()) {
        let name = folder.file_name().unwrap_or_default().to_string_lossy();
        let id = name.split('-').next().unwrap_or_default();
        let mut text = String::new();
        for row in fs::read_to_string(folder.join("hands.txt"))?.lines() {
            // `with start` stands for the steps of `start.txt`.
            match row.strip_prefix("with ") {
                Some(name) => text += &fs::read_to_string(lessons.join(format!("{name}.txt")))?,
                None => text += row,
            }
            text.push('\n');
        }
        // Writing to a string cannot fail.
        let _infallible = writeln!(table, "    Sheet {{ id: {id:?}, text: {text:?} }},");
    }
    table.push_str("]\n");
    Ok(table)
}

/// The number, the language and the title of each lesson.
fn titles(lessons: &Path) -> io::Result<String> {
    let mut titles = Vec::new();
    for folder in sorted(lessons)?.iter().filter(|folder| folder.is_dir()) {
        let name = folder.file_name().unwrap_or_default().to_string_lossy();
        let id = name.split('-').next().unwrap_or_default().to_owned();
        for file in sorted(folder)? {
            let name = file.file_name().unwrap_or_default().to_string_lossy();
            if let Some(lang) = name.strip_prefix("lesson.").and_then(|n| n.strip_suffix(".md")) {
                let text = fs::read_to_string(&file)?;
                let title = text.lines().find_map(|line| line.strip_prefix("title: "));
                titles.push((id.clone(), lang.to_owned(), title.unwrap_or_default().to_owned()));
            }
        }
    }
    Ok(format!("&{titles:?}\n"))
}

fn sorted(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths: Vec<PathBuf> =
        fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<io::Result<_>>()?;
    paths.sort();
    Ok(paths)
}

#[path = "build/commit.rs"]
mod commit;
#[path = "build/source.rs"]
mod source;
