//! Embeds the drills, and the worksheets and titles of the lessons, so that adding a drill or a
//! lesson needs no change of code.

use std::{
    env,
    fmt::Write as _,
    fs, io,
    path::{Path, PathBuf},
};

fn main() -> io::Result<()> {
    let variable = |name| env::var_os(name).map(PathBuf::from).ok_or(io::ErrorKind::NotFound);
    let (here, out) = (variable("CARGO_MANIFEST_DIR")?, variable("OUT_DIR")?);
    println!("cargo::rerun-if-changed=drills");
    println!("cargo::rerun-if-changed=lessons");
    // `include_dir!` does not notice new files.
    println!("cargo::rerun-if-changed=locales");
    fs::write(out.join("drills.rs"), drills(&here.join("drills"))?)?;
    fs::write(out.join("sheets.rs"), sheets(&here.join("lessons"))?)?;
    fs::write(out.join("titles.rs"), titles(&here.join("lessons"))?)
}

/// The name of each drill, and its files.
fn drills(drills: &Path) -> io::Result<String> {
    let mut table = String::from("&[\n");
    for folder in sorted(drills)? {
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
    Ok(table + "]\n")
}

/// The sheet of each lesson that has one: its number and its steps.
fn sheets(lessons: &Path) -> io::Result<String> {
    let mut table = String::from("&[\n");
    for folder in &sorted(lessons)? {
        // The same order as in `src/lesson/markdown/worksheet.rs`.
        let files = ["hands.txt", "worksheet.txt"].map(|name| folder.join(name));
        let Some(file) = files.iter().find(|file| file.is_file()) else { continue };
        let id = number(folder);
        let mut text = String::new();
        for row in fs::read_to_string(file)?.lines() {
            // `with start` stands for the steps of `start.txt`.
            match row.strip_prefix("with ") {
                Some(name) => text += &fs::read_to_string(lessons.join(format!("{name}.txt")))?,
                None => text += row,
            }
            text.push('\n');
        }
        // Writing to a string cannot fail.
        let _infallible = writeln!(table, "    ({id:?}, {text:?}),");
    }
    table.push_str("]\n");
    Ok(table)
}

/// The number, the language and the title of each lesson.
fn titles(lessons: &Path) -> io::Result<String> {
    let mut titles = Vec::new();
    for folder in sorted(lessons)?.iter().filter(|folder| folder.is_dir()) {
        let id = number(folder);
        for file in sorted(folder)? {
            let name = name(&file);
            if let Some(lang) = name.strip_prefix("lesson.").and_then(|n| n.strip_suffix(".md")) {
                let text = fs::read_to_string(&file)?;
                let title = text.lines().find_map(|line| line.strip_prefix("title: "));
                titles.push((id.clone(), lang.to_owned(), title.unwrap_or_default().to_owned()));
            }
        }
    }
    Ok(format!("&{titles:?}\n"))
}

/// `09` of `09-failover`.
fn number(lesson: &Path) -> String {
    name(lesson).split('-').next().unwrap_or_default().to_owned()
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
