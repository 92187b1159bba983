//! `hands.txt`: the same with real servers, command by command, for all languages at once.
//!
//! ```text
//! en Ask the wrong server.
//! zh 问错一台试试。
//! $ redis-cli -p 7000 SET foo bar
//! > MOVED 12182
//! ```
//!
//! `with start` puts in the steps of `lessons/start.txt`. A test types every command against a
//! node of ours and one of Redis, and sees what stands behind `>`. What stands behind `=` is so to
//! the end of the sheet, and in no new cluster: by it `slotscope verify 09` sees that the step was done.
//! What stands behind `&` is so to the end as well, and proves nothing: only its absence is told.
//! Rows behind `?` are shown to nobody: by them `verify` finds the next step (`native/src/commands/sheets/conditions.rs`).

use std::path::Path;

use super::{LessonError, Wrong, text};
use crate::lesson::{
    model::WorksheetStep,
    worksheet::{rows, take},
};

/// The steps of a lesson folder in one language; none without the file.
pub(super) fn load(folder: &Path, lang: &str) -> Result<Vec<WorksheetStep>, LessonError> {
    let file = folder.join("hands.txt");
    if !file.exists() {
        return Ok(Vec::new());
    }
    let mut steps = Vec::new();
    for (line, (row, of_row)) in (1..).zip(rows(&text(&file)?, lang)) {
        if let Some(name) = row.strip_prefix("with ") {
            let shared = folder.with_file_name(format!("{name}.txt"));
            for (line, (row, lang)) in (1..).zip(rows(&text(&shared)?, lang)) {
                take(row, lang, &mut steps)
                    .map_err(|what| Wrong::at(line, what).within(&shared))?;
            }
            continue;
        }
        take(row, of_row, &mut steps).map_err(|what| Wrong::at(line, what).within(&file))?;
    }
    Ok(steps)
}
