//! Compresses the bundle, and checks the size of the first load.
//!
//! Each file gets a `.br` and a `.gz` at build time, so that the server only has to pick one.

use std::{
    fs,
    io::Write as _,
    path::{Path, PathBuf},
};

use anyhow::{Context as _, Result, ensure};
use brotli::enc::BrotliEncoderParams;

/// The folder with the facts about versions, a file for each language.
pub const FACTS: &str = "facts";
/// Files and folders that the first screen does not need.
const LOADED_LATER: [&str; 8] =
    ["worker.js", "job-worker.js", "drills.css", "images", "class", "answers", "search", "vendor"];
/// Smaller files only count towards the sums.
const LISTED_MIN: u64 = 10_000;
/// The build fails if the first load is larger, in bytes of brotli.
const FIRST_LOAD_MAX: u64 = 2_500_000;

/// Makes `.br` and `.gz` for everything under `dist`, and prints the sizes.
pub fn pack(dist: &Path) -> Result<()> {
    let mut files = Vec::new();
    list(dist, &mut files)?;
    files.retain(|path| !path.ends_with("card.png"));
    files.sort();
    println!("{:>10} {:>10} {:>10}", "raw", "gzip", "brotli");
    let (mut total, mut first_load, mut lesson, mut language) = ([0_u64; 3], 0, 0, 0);
    let (mut facts, mut page) = (0, 0);
    for path in &files {
        let bytes = fs::read(path).with_context(|| format!("cannot read {}", path.display()))?;
        let gzip = write(path, "gz", &gzip(&bytes)?)?;
        let brotli = write(path, "br", &brotli(&bytes)?)?;
        let raw = u64::try_from(bytes.len())?;
        let name = path.strip_prefix(dist).unwrap_or(path);
        if brotli >= LISTED_MIN {
            println!("{raw:>10} {gzip:>10} {brotli:>10}  {}", name.display());
        }
        for (sum, size) in total.iter_mut().zip([raw, gzip, brotli]) {
            *sum += size;
        }
        let is_in = |folder: &str| name.iter().any(|part| part == folder);
        if is_in("index.html") {
            page = page.max(brotli);
        } else if is_in("lessons") {
            lesson = lesson.max(brotli);
        } else if is_in("words") {
            language = language.max(brotli);
        } else if is_in(FACTS) {
            facts = facts.max(brotli);
        } else if !LOADED_LATER.into_iter().any(is_in) {
            first_load += brotli;
        }
    }
    println!("{:>10} {:>10} {:>10}  in all", total[0], total[1], total[2]);
    first_load += page + lesson + language + facts;
    println!("{first_load:>32}  first load");
    ensure!(
        first_load <= FIRST_LOAD_MAX,
        "the first load is {first_load} bytes, over {FIRST_LOAD_MAX}"
    );
    Ok(())
}

/// All files below `folder`, except compressed copies.
pub fn list(folder: &Path, found: &mut Vec<PathBuf>) -> Result<()> {
    let entries =
        fs::read_dir(folder).with_context(|| format!("cannot list {}", folder.display()))?;
    for entry in entries {
        let path = entry?.path();
        if path.is_dir() {
            list(&path, found)?;
        } else if path.extension().is_none_or(|ext| ext != "br" && ext != "gz") {
            found.push(path);
        }
    }
    Ok(())
}

fn write(path: &Path, extension: &str, bytes: &[u8]) -> Result<u64> {
    let mut name = path.as_os_str().to_owned();
    name.push(".");
    name.push(extension);
    fs::write(&name, bytes).with_context(|| format!("cannot write {}", name.display()))?;
    Ok(u64::try_from(bytes.len())?)
}

fn gzip(bytes: &[u8]) -> Result<Vec<u8>> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::best());
    encoder.write_all(bytes)?;
    Ok(encoder.finish()?)
}

fn brotli(bytes: &[u8]) -> Result<Vec<u8>> {
    let params = BrotliEncoderParams { quality: 11, lgwin: 22, ..Default::default() };
    let mut packed = Vec::new();
    brotli::BrotliCompress(&mut &*bytes, &mut packed, &params)?;
    Ok(packed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compressed_files_round_trip() {
        let dir = tempfile::tempdir().unwrap();
        let text = "slot 7638 ".repeat(1000);
        fs::write(dir.path().join("a.css"), &text).unwrap();
        pack(dir.path()).unwrap();
        let packed = fs::read(dir.path().join("a.css.br")).unwrap();
        let mut back = Vec::new();
        brotli::BrotliDecompress(&mut packed.as_slice(), &mut back).unwrap();
        assert_eq!(back, text.as_bytes());
        let packed = fs::File::open(dir.path().join("a.css.gz")).unwrap();
        let back = std::io::read_to_string(flate2::read::GzDecoder::new(packed)).unwrap();
        assert_eq!(back, text);
        // A second run does not compress the compressed copies.
        pack(dir.path()).unwrap();
        assert!(!dir.path().join("a.css.br.br").exists());
    }
}
