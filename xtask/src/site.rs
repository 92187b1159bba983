//! `cargo lab-site`: builds the site for a public address, with preview cards and a sitemap.
//!
//! It has a folder of its own, because `web/dist` goes into the program and the cards must not.

use std::path::{self, PathBuf};

use anyhow::{Context as _, Result, ensure};
use lexopt::{Arg, ValueExt as _};

use crate::{
    build::{self, Flavour},
    embed, packages, run,
};

/// Builds the site as the command line says.
pub fn build(mut parser: lexopt::Parser) -> Result<()> {
    let (mut url, mut out) = (None, None);
    while let Some(arg) = parser.next()? {
        match arg {
            Arg::Long("url") => url = Some(public_url(&parser.value()?.string()?)?),
            Arg::Long("out") => out = Some(path::absolute(parser.value()?)?),
            other => return Err(other.unexpected().into()),
        }
    }
    let url = url.context("name the site's address: cargo lab-site --url https://example.org/")?;
    let out = output_folder(out)?;
    packages::ensure(&[packages::CHINESE_FONT])?;
    let module = build::compile_page(Flavour::Release)?;
    run::status("writing the pages and their preview cards");
    let mut bundler = run::cargo();
    bundler.args(["run", "--quiet", "--package", "slotscope-bundler", "--features", "cards"]);
    run::run(bundler.args(["--", "--url", &url]).arg(module).arg(&out))?;
    run::status(&format!("{} is ready to be published at {url}", out.display()));
    Ok(())
}

/// A folder that does not exist yet. Only the default folder is ever deleted.
fn output_folder(named: Option<PathBuf>) -> Result<PathBuf> {
    if let Some(folder) = named {
        ensure!(!folder.exists(), "{} exists: remove it, or name another folder", folder.display());
        return Ok(folder);
    }
    let folder = run::target().join("site");
    embed::remove_dir(&folder)?;
    Ok(folder)
}

/// Checks the address before the long build, and ends it with one slash.
fn public_url(text: &str) -> Result<String> {
    let url = text.trim_end_matches('/');
    let has_scheme = url.starts_with("https://") || url.starts_with("http://");
    ensure!(
        has_scheme && !url.contains(|c: char| c.is_whitespace() || "?#\"<>".contains(c)),
        "--url needs the address of a folder, such as https://example.org/slotscope/: {text}"
    );
    Ok(format!("{url}/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_public_address_is_that_of_a_folder() {
        for text in ["https://example.org/lab", "https://example.org/lab/"] {
            assert_eq!(public_url(text).unwrap(), "https://example.org/lab/");
        }
        for text in ["", "example.org", "https://", "https://example.org/#/lab"] {
            assert!(public_url(text).is_err(), "{text}");
        }
    }
}
