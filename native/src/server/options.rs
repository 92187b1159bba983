//! From the command line and the configuration files to a [`Config`].
//!
//! `server [file] [--directive value...]...`, as `redis-server` takes it: directives on the
//! command line come after those of the file, so they win. Values run up to the next `--word`.
//!
//! [`text`] decodes files, and [`parser`] processes their lines. [`foreign`] handles the directives
//! of other servers, [`security`] those that protect a server, and [`sentinel_lines`] those of a
//! sentinel. [`diagnostics`] explains rejected lines.

mod diagnostics;
pub(super) mod foreign;
mod parser;
mod security;
mod sentinel_lines;
#[cfg(test)]
mod tests;
pub(super) mod text;

use std::{fs, io};

use anyhow::{anyhow, bail};
use slotscope_core::{config::Config, sentinel};

use self::parser::ConfigParser;
use crate::platform::error_text;

/// The result of the command line.
#[derive(Debug)]
pub(super) struct Options {
    /// The effective configuration.
    pub config: Config,
    /// The path of the configuration file, as given.
    pub file: Option<String>,
    /// What was read from standard input (`-`).
    pub piped: Option<String>,
    /// The `sentinel` lines of the file, in sentinel mode.
    pub sentinel: Option<sentinel::Start>,
    /// Log lines about ignored directives.
    pub notes: Vec<String>,
}

/// Reads `args` (without the program's name) and the files that they name: first the file, then
/// standard input if the first or last word is `-`, then the directives of the command line.
pub(super) fn parse(args: &[String]) -> anyhow::Result<Options> {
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
    let mut parser = ConfigParser::new(Config::default());
    if let Some(file) = &file {
        parser.parse_file(file, &text::read_file(file)?)?;
    }
    if let Some(text) = &piped {
        parser.parse_file("-", text)?;
    }
    parser.parse_command_line(&args_to_lines(directives));
    let (config, notes) = parser.finish()?;
    Ok(Options { config, file, piped, sentinel: None, notes })
}

/// Like [`parse`] for a sentinel, whose file must exist and be writable.
pub(super) fn parse_sentinel(args: &[String]) -> anyhow::Result<Options> {
    let Some((file, directives)) = args.split_first().filter(|(file, _)| !file.starts_with("--"))
    else {
        bail!("Sentinel needs config file on disk to save state. Exiting...");
    };
    let opened = fs::File::open(file).map_err(|error| {
        anyhow!("Fatal error, can't open config file '{file}': {}", error_text(&error))
    })?;
    let text = sentinel_lines::normalize_names(&text::read(file, opened)?);
    fs::OpenOptions::new().append(true).open(file).map_err(|error| {
        anyhow!("Sentinel config file {file} is not writable: {}. Exiting...", error_text(&error))
    })?;
    let mut config = Config::default();
    // A sentinel has its own default port, accepts remote clients, and has no dataset.
    let defaults =
        [("port", "26379"), ("protected-mode", "no"), ("save", ""), ("appendonly", "no")];
    for (name, value) in defaults {
        config.set(name, &[value])?;
    }
    let mut parser = ConfigParser::new(config);
    parser.parse_file(file, &sentinel::Start::split(&text).1)?;
    parser.parse_command_line(&args_to_lines(directives));
    let start = sentinel_lines::parse(&text, &parser.config.dir);
    match (parser.finish(), start) {
        (Ok((config, notes)), Ok(start)) => {
            let file = Some(file.clone());
            Ok(Options { config, file, piped: None, sentinel: Some(start), notes })
        }
        (Err(common), Err(own)) => Err(anyhow!("{common:#}\n{own:#}")),
        (Err(error), Ok(_)) | (Ok(_), Err(error)) => Err(error),
    }
}

/// Converts arguments to configuration lines, as `redis-server` does: `--name` starts a line,
/// unless it is the first value of a directive. `--port 7000` may be a single argument.
fn args_to_lines(args: &[String]) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    let mut has_value = true;
    for (index, arg) in args.iter().enumerate() {
        match (arg.strip_prefix("--"), lines.last_mut()) {
            (Some(name), _) if has_value => {
                let next_is_name = args.get(index + 1).is_none_or(|next| next.starts_with("--"));
                let is_bare = !name.trim().contains(char::is_whitespace);
                // `--save` without a value disables snapshots.
                let saves_nothing = next_is_name && name.eq_ignore_ascii_case("save");
                lines.push(if saves_nothing { "save \"\"".to_owned() } else { name.to_owned() });
                has_value = !is_bare || saves_nothing;
            }
            (_, Some(line)) => {
                line.push_str(&format!(" \"{}\"", escape(arg)));
                has_value = true;
            }
            (_, None) => lines.push(arg.clone()),
        }
    }
    lines
}

/// Escapes a value for use inside double quotes.
fn escape(word: &str) -> String {
    word.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n")
}
