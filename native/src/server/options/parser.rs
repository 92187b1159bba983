//! Parses a configuration line by line. Each line is accepted, ignored with a warning, or rejected.
//!
//! Parsing continues after an error, so that one start reports all of them. No message quotes a
//! value, because it may be a password.

use std::{fs, path::Path};

use anyhow::bail;
use slotscope_core::config::{Config, ConfigError, find, matches, words};

use super::{
    diagnostics, foreign,
    security::{self, DefaultUser},
    text,
};

/// How deep `include` may nest; a file that includes itself must end somewhere.
const INCLUDE_DEPTH_MAX: u32 = 16;
/// The total number of includes. Files that include each other twice would grow exponentially.
const INCLUDES_MAX: u32 = 1000;
/// The number of errors that are listed. The rest are only counted.
pub(super) const LISTED_MAX: usize = 40;

/// The result of parsing a line.
#[derive(Debug)]
pub(super) enum Verdict {
    /// The line is applied, or matches what the server does anyway.
    Accepted,
    /// The server starts, and logs this warning.
    Warning(String),
    /// The server does not start, for this reason.
    Refused(String),
}

/// The state of parsing, across files.
#[derive(Debug)]
pub(super) struct ConfigParser {
    /// The directives so far.
    pub config: Config,
    notes: Vec<String>,
    errors: Vec<String>,
    /// The location and rules of `user default`. They are checked at the end, against
    /// `requirepass`.
    default_user: Option<(String, DefaultUser)>,
    has_module: bool,
    /// The previous line was rejected and may hold a password, which may continue on this line.
    follows_secret: bool,
    depth: u32,
    includes: u32,
}

impl ConfigParser {
    /// Begins with the defaults in `config`.
    pub(super) const fn new(config: Config) -> Self {
        Self {
            config,
            notes: Vec::new(),
            errors: Vec::new(),
            default_user: None,
            has_module: false,
            follows_secret: false,
            depth: 0,
            includes: 0,
        }
    }

    /// Parses a file's text. Fails only if it is not a configuration at all.
    pub(super) fn parse_file(&mut self, file: &str, text: &str) -> anyhow::Result<()> {
        let lines = || {
            let numbered = (1_usize..).zip(text.lines().map(str::trim));
            numbered.filter(|(_, line)| !line.is_empty() && !line.starts_with('#'))
        };
        if let Some(what) = diagnostics::detect_other_format(lines().map(|(_, line)| line)) {
            bail!("{file} {what}");
        }
        for (number, line) in lines() {
            let location = format!("{file}, line {number}");
            if line.contains(char::REPLACEMENT_CHARACTER) {
                self.record(&location, Verdict::Refused("save the file as UTF-8".into()));
            } else {
                self.parse_line(&location, line);
            }
        }
        Ok(())
    }

    /// Parses the directives from the command line.
    pub(super) fn parse_command_line(&mut self, lines: &[String]) {
        for line in lines {
            self.parse_line("on the command line", line.trim());
        }
    }

    /// Returns the configuration and its warnings, or an error that lists the rejected lines.
    pub(super) fn finish(mut self) -> anyhow::Result<(Config, Vec<String>)> {
        if let Some((location, user)) = self.default_user.take() {
            let verdict = user.apply(&mut self.config);
            self.record(&location, verdict);
        }
        match self.errors.as_slice() {
            [] => Ok((self.config, self.notes)),
            [only] => bail!("{only}"),
            all => {
                let mut text = format!("{} lines of the configuration are wrong.", all.len());
                for error in all.iter().take(LISTED_MAX) {
                    text.push_str(&format!("\n  {error}"));
                }
                if all.len() > LISTED_MAX {
                    text.push_str(&format!("\n  and {} more", all.len() - LISTED_MAX));
                }
                bail!(text)
            }
        }
    }

    fn record(&mut self, location: &str, verdict: Verdict) {
        match verdict {
            Verdict::Accepted => {}
            Verdict::Warning(what) => self.notes.push(format!("{location}: {what}")),
            Verdict::Refused(reason) => self.errors.push(format!("{location}: {reason}")),
        }
    }

    fn parse_line(&mut self, location: &str, line: &str) {
        let verdict = match words(line).as_deref() {
            Ok([]) => Verdict::Accepted,
            Ok([name, values @ ..]) => {
                let values: Vec<&str> = values.iter().map(String::as_str).collect();
                self.directive(location, &name.to_ascii_lowercase(), &values)
            }
            Err(what) => Verdict::Refused((*what).into()),
        };
        self.follows_secret =
            diagnostics::is_secret(line) && matches!(verdict, Verdict::Refused(_));
        self.record(location, verdict);
    }

    fn directive(&mut self, location: &str, name: &str, values: &[&str]) -> Verdict {
        match (name, values) {
            ("include", [pattern]) => self.include(pattern),
            ("include", _) => Verdict::Refused("'include' takes one file name".into()),
            ("rename-command", _) => security::rename(&mut self.config.renamed, values),
            ("user", ["default", rules @ ..]) => {
                self.default_user = Some((location.into(), DefaultUser::read(rules)));
                Verdict::Accepted
            }
            ("user", _) => security::other_user(values),
            ("loadmodule", _) => {
                self.has_module = true;
                foreign::module(values)
            }
            ("sentinel", _) => Verdict::Refused(
                "this line is for a sentinel: put it into the sentinel's own file, and start that \
                 with --sentinel"
                    .into(),
            ),
            _ => self.apply_setting(name, values),
        }
    }

    fn apply_setting(&mut self, name: &str, values: &[&str]) -> Verdict {
        match self.config.set(foreign::redis_name(name), values) {
            Ok(()) => security::warn_if_unenforced(&self.config, name),
            Err(ConfigError::Value { what, .. }) => foreign::value(&mut self.config, name, values)
                .unwrap_or_else(|| {
                    Verdict::Refused(format!("'{name}': {what}{}", diagnostics::hint(values)))
                }),
            // Finding a suggestion is slow, so skip it for errors that are only counted.
            Err(_) => foreign::directive(name, values, self.has_module).unwrap_or_else(|| {
                let is_listed = self.errors.len() < LISTED_MAX;
                let reason = is_listed
                    .then(|| diagnostics::unknown_directive(name, values, self.follows_secret));
                Verdict::Refused(reason.unwrap_or_default())
            }),
        }
    }

    fn include(&mut self, pattern: &str) -> Verdict {
        for path in expand_glob(pattern) {
            self.includes += 1;
            if self.depth >= INCLUDE_DEPTH_MAX || self.includes > INCLUDES_MAX {
                return Verdict::Refused(format!("files include each other too deeply: {path}"));
            }
            self.depth += 1;
            let read = text::read_file(&path).and_then(|text| self.parse_file(&path, &text));
            self.depth -= 1;
            if let Err(reason) = read {
                return Verdict::Refused(format!("{reason:#}"));
            }
        }
        Verdict::Accepted
    }
}

/// Whether any server has a directive of this name, in lower case.
pub(super) fn is_directive(name: &str) -> bool {
    find(name).is_some() || foreign::names().any(|known| known == name)
}

/// The files of an `include`. The last path component may be a glob, which may match nothing.
fn expand_glob(pattern: &str) -> Vec<String> {
    let (folder, name) = pattern.split_at(pattern.rfind('/').map_or(0, |at| at + 1));
    if !name.contains(['*', '?', '[']) || folder.contains('*') || Path::new(pattern).exists() {
        return vec![pattern.into()];
    }
    let entries = fs::read_dir(Path::new(".").join(folder)).into_iter().flatten().flatten();
    let mut found: Vec<String> = entries
        .filter_map(|entry| entry.file_name().into_string().ok())
        .filter(|file| !file.starts_with('.') && matches(name, file))
        .map(|file| format!("{folder}{file}"))
        .collect();
    found.sort();
    found
}
