//! From the command line and the configuration files to a [`Config`].
//!
//! `server [file] [--directive value...]...`, as `redis-server` takes it: directives on the
//! command line come after those of the file, so they win. Values run up to the next `--word`.
//!
//! [`text`] makes text of bytes and [`reading`] goes through its lines. [`foreign`] knows what other
//! servers have, [`security`] what protects a server, [`mistakes`] what is wrong with the rest, and
//! [`sentinel_lines`] checks the lines of a sentinel.

pub(super) mod foreign;
mod mistakes;
mod reading;
mod security;
mod sentinel_lines;
#[cfg(test)]
mod tests;
pub(super) mod text;

use std::{fs, io};

use anyhow::{anyhow, bail};
use slotscope_core::{config::Config, sentinel};

use self::reading::Reading;
use crate::platform::error_text;

/// The result of the command line.
#[derive(Debug)]
pub(super) struct Options {
    /// The directives in force.
    pub config: Config,
    /// The configuration file as it was named.
    pub file: Option<String>,
    /// What was read from standard input (`-`).
    pub piped: Option<String>,
    /// The `sentinel` lines of the file, if it is to be one.
    pub sentinel: Option<sentinel::Start>,
    /// What was passed over, for the log: a line each.
    pub notes: Vec<String>,
}

/// Reads `args` (without the program's name) and the files that they name: first the file, then
/// standard input if the first or last word is `-`, then the directives of the command line.
pub(super) fn read(args: &[String]) -> anyhow::Result<Options> {
    let input = || text::read("standard input", io::stdin()).map(Some);
    let (args, piped) = match (args.split_first(), args.split_last()) {
        (Some((first, rest)), _) if first == "-" => (rest, input()?),
        (_, Some((last, rest))) if last == "-" => (rest, input()?),
        _ => (args, None),
    };
    let (file, directives) = match args.split_first() {
        Some((first, rest)) if !first.starts_with("--") => (Some(first.clone()), rest),
        _ => (None, args),
    };
    let mut reading = Reading::new(Config::default());
    if let Some(file) = &file {
        reading.text(file, &text::of_file(file)?)?;
    }
    if let Some(text) = &piped {
        reading.text("-", text)?;
    }
    reading.command_line(&lines(directives));
    let (config, notes) = reading.finish()?;
    Ok(Options { config, file, piped, sentinel: None, notes })
}

/// The same for a sentinel: its file has lines of its own, and it has to be there to be written to.
pub(super) fn read_sentinel(args: &[String]) -> anyhow::Result<Options> {
    let Some((file, directives)) = args.split_first().filter(|(file, _)| !file.starts_with("--"))
    else {
        bail!("Sentinel needs config file on disk to save state. Exiting...");
    };
    let opened = fs::File::open(file).map_err(|error| {
        anyhow!("Fatal error, can't open config file '{file}': {}", error_text(&error))
    })?;
    let text = sentinel_lines::in_our_words(&text::read(file, opened)?);
    fs::OpenOptions::new().append(true).open(file).map_err(|error| {
        anyhow!("Sentinel config file {file} is not writable: {}. Exiting...", error_text(&error))
    })?;
    let mut config = Config::default();
    // It listens elsewhere than a server, to everybody, and has nothing to save.
    let usual = [("port", "26379"), ("protected-mode", "no"), ("save", ""), ("appendonly", "no")];
    for (name, value) in usual {
        config.set(name, &[value])?;
    }
    let mut reading = Reading::new(config);
    reading.text(file, &sentinel::Start::split(&text).1)?;
    reading.command_line(&lines(directives));
    let start = sentinel_lines::start(&text, &reading.config.dir);
    match (reading.finish(), start) {
        (Ok((config, notes)), Ok(start)) => {
            let file = Some(file.clone());
            Ok(Options { config, file, piped: None, sentinel: Some(start), notes })
        }
        (Err(common), Err(own)) => Err(anyhow!("{common:#}\n{own:#}")),
        (Err(one), Ok(_)) | (Ok(_), Err(one)) => Err(one),
    }
}

/// The words of the command line as lines of a file, as `redis-server` joins them: a word with two
/// dashes begins a line, unless it is the first value of a directive. `--port 7000` may be one
/// word.
fn lines(args: &[String]) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    let mut has_value = true;
    for (at, arg) in args.iter().enumerate() {
        match (arg.strip_prefix("--"), lines.last_mut()) {
            (Some(name), _) if has_value => {
                let next_is_name = args.get(at + 1).is_none_or(|next| next.starts_with("--"));
                let is_bare = !name.trim().contains(char::is_whitespace);
                // `--save` alone stands for no snapshots.
                let saves_nothing = next_is_name && name.eq_ignore_ascii_case("save");
                lines.push(if saves_nothing { "save \"\"".to_owned() } else { name.to_owned() });
                has_value = !is_bare || saves_nothing;
            }
            (_, Some(line)) => {
                line.push_str(&format!(" \"{}\"", escaped(arg)));
                has_value = true;
            }
            (_, None) => lines.push(arg.clone()),
        }
    }
    lines
}

/// A word within quotes.
fn escaped(word: &str) -> String {
    word.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n")
}
