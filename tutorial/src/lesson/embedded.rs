//! The sheets and titles of the lessons, compiled in by `build.rs` for programs that have no lesson files.

/// The number of each lesson that has a worksheet, and the worksheet's source with `with` rows
/// expanded.
pub static SHEETS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/sheets.rs"));

/// The number, the language and the title of each lesson.
pub static TITLES: &[(&str, &str, &str)] = include!(concat!(env!("OUT_DIR"), "/titles.rs"));
