//! Reads the client programs in `tutorial/samples`, for the site that shows them and the tests that run them.
//!
//! A line that ends in the comment `(2)` is marked with the lesson's second reason. The comment is not part of the
//! program that readers copy.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use serde::Deserialize;

use crate::lesson::code_page::Sample;

/// A file of a sample.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SourceFile {
    /// Its path in the sample's folder.
    pub path: String,
    /// Its content without the marks.
    pub text: String,
    /// For each line, the number of its reason.
    pub marks: Vec<Option<usize>>,
}

/// Why the samples cannot be loaded.
#[derive(Debug, thiserror::Error)]
pub enum SampleError {
    /// A file is missing or unreadable.
    #[error("cannot read {}: {}", .0.display(), .1)]
    Read(PathBuf, io::Error),
    /// The list of samples has a mistake.
    #[error("samples.toml: {0}")]
    List(#[from] toml::de::Error),
}

#[derive(Deserialize)]
struct List {
    sample: Vec<Sample<String>>,
}

/// Loads the samples that `samples.toml` in `folder` lists.
///
/// # Errors
/// The list has a mistake, or a file cannot be read.
pub fn load(folder: &Path) -> Result<Vec<Sample<SourceFile>>, SampleError> {
    let read =
        |path: PathBuf| fs::read_to_string(&path).map_err(|error| SampleError::Read(path, error));
    let list: List = toml::from_str(&read(folder.join("samples.toml"))?)?;
    let mut samples = Vec::new();
    for sample in list.sample {
        let mut files = Vec::new();
        for path in &sample.files {
            let source = read(folder.join(&sample.id).join(path))?;
            let (lines, marks): (Vec<_>, _) = source.lines().map(split_mark).unzip();
            files.push(SourceFile { path: path.clone(), text: lines.join("\n") + "\n", marks });
        }
        samples.push(sample.with_files(files));
    }
    Ok(samples)
}

fn split_mark(line: &str) -> (&str, Option<usize>) {
    let marked = [" // (", " # ("].into_iter().find_map(|start| {
        let (code, number) = line.strip_suffix(')')?.rsplit_once(start)?;
        Some((code.trim_end(), Some(number.parse().ok()?)))
    });
    marked.unwrap_or((line, None))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_comment_with_a_number_is_a_mark() {
        assert_eq!(split_mark("  retry(40)  // (2)"), ("  retry(40)", Some(2)));
        assert_eq!(split_mark("timeout: 5s # (3)"), ("timeout: 5s", Some(3)));
        for line in ["sleep(1)", "sleep(1) # (seconds)"] {
            assert_eq!(split_mark(line), (line, None));
        }
    }
}
