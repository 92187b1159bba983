//! Loads the worksheet of a lesson folder. [`crate::lesson::worksheet`] describes the format.

use std::path::Path;

use super::{LessonError, Wrong, text};
use crate::lesson::{
    model::WorksheetStep,
    worksheet::{parse_row, rows},
};

/// The steps of a lesson folder in one language; none without the file.
pub(super) fn load(folder: &Path, lang: &str) -> Result<Vec<WorksheetStep>, LessonError> {
    // `hands.txt` is the earlier name. The course has no such file, so it is a teacher's and comes first.
    let files = ["hands.txt", "worksheet.txt"].map(|name| folder.join(name));
    let Some(file) = files.into_iter().find(|file| file.exists()) else { return Ok(Vec::new()) };
    let mut steps = Vec::new();
    for (line, (row, of_row)) in (1..).zip(rows(&text(&file)?, lang)) {
        if let Some(name) = row.strip_prefix("with ") {
            let shared = folder.with_file_name(format!("{name}.txt"));
            for (line, (row, lang)) in (1..).zip(rows(&text(&shared)?, lang)) {
                parse_row(row, lang, &mut steps)
                    .map_err(|what| Wrong::at(line, what).within(&shared))?;
            }
            continue;
        }
        parse_row(row, of_row, &mut steps).map_err(|what| Wrong::at(line, what).within(&file))?;
    }
    Ok(steps)
}
