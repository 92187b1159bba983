//! Loads the worksheet of a lesson folder. [`crate::lesson::worksheet`] describes the format.

use std::path::Path;

use super::{LessonError, LineError, read_file};
use crate::lesson::{
    model::WorksheetStep,
    worksheet::{parse_row, rows},
};

/// The steps of a lesson in one language. Empty if the lesson has no worksheet.
pub(super) fn load(folder: &Path, lang: &str) -> Result<Vec<WorksheetStep>, LessonError> {
    // `hands.txt` is the earlier name. The course has no such file, so it is a teacher's and comes first.
    let files = ["hands.txt", "worksheet.txt"].map(|name| folder.join(name));
    let Some(file) = files.into_iter().find(|file| file.exists()) else { return Ok(Vec::new()) };
    let mut steps = Vec::new();
    for (line, (row, row_lang)) in (1..).zip(rows(&read_file(&file)?, lang)) {
        if let Some(name) = row.strip_prefix("with ") {
            let shared = folder.with_file_name(format!("{name}.txt"));
            for (line, (row, lang)) in (1..).zip(rows(&read_file(&shared)?, lang)) {
                parse_row(row, lang, &mut steps)
                    .map_err(|cause| LineError::at(line, cause).in_file(&shared))?;
            }
            continue;
        }
        parse_row(row, row_lang, &mut steps)
            .map_err(|cause| LineError::at(line, cause).in_file(&file))?;
    }
    Ok(steps)
}
