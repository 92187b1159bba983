//! The lines of a configuration, one after the other: each is taken, passed over or refused.
//!
//! Reading goes on behind a refused line, so that one start tells all that has to be changed. No
//! message quotes a value, since any of them may be a password.

use std::{fs, path::Path};

use anyhow::bail;
use slotscope_core::config::{Config, ConfigError, find, matches, words};

use super::{
    foreign, mistakes,
    security::{self, DefaultUser},
    text,
};

/// How deep `include` may nest; a file that includes itself must end somewhere.
const INCLUDE_DEPTH_MAX: u32 = 16;
/// How many files may be included: those that include each other twice would double at each depth.
const INCLUDES_MAX: u32 = 1000;
/// So many refused lines are listed; the rest is counted.
pub(super) const LISTED_MAX: usize = 40;

/// What becomes of a line.
#[derive(Debug)]
pub(super) enum Verdict {
    /// It is in force, or asks for what holds anyway.
    Taken,
    /// The server starts, and its log has these words.
    Noted(String),
    /// The server does not start, for this reason.
    Refused(String),
}

/// A configuration while it is read.
#[derive(Debug)]
pub(super) struct Reading {
    /// The directives so far.
    pub config: Config,
    notes: Vec<String>,
    refusals: Vec<String>,
    /// What `user default` asks for, and where: it is judged at the end, beside `requirepass`.
    default_user: Option<(String, DefaultUser)>,
    has_module: bool,
    /// The line before was refused and had to do with a password, so this one may be the rest of it.
    is_behind_secret: bool,
    depth: u32,
    includes: u32,
}

impl Reading {
    /// Begins with the defaults in `config`.
    pub(super) const fn new(config: Config) -> Self {
        Self {
            config,
            notes: Vec::new(),
            refusals: Vec::new(),
            default_user: None,
            has_module: false,
            is_behind_secret: false,
            depth: 0,
            includes: 0,
        }
    }

    /// Goes through the text of a file. The error is for a text that is something else altogether.
    pub(super) fn text(&mut self, file: &str, text: &str) -> anyhow::Result<()> {
        let lines = || {
            let numbered = (1_usize..).zip(text.lines().map(str::trim));
            numbered.filter(|(_, line)| !line.is_empty() && !line.starts_with('#'))
        };
        if let Some(what) = mistakes::other_kind(lines().map(|(_, line)| line)) {
            bail!("{file} {what}");
        }
        for (number, line) in lines() {
            let place = format!("{file}, line {number}");
            if line.contains(char::REPLACEMENT_CHARACTER) {
                self.keep(&place, Verdict::Refused("save the file as UTF-8".into()));
            } else {
                self.line(&place, line);
            }
        }
        Ok(())
    }

    /// Goes through the directives of the command line.
    pub(super) fn command_line(&mut self, lines: &[String]) {
        for line in lines {
            self.line("on the command line", line.trim());
        }
    }

    /// The directives in force and the lines for the log, or all that was refused.
    pub(super) fn finish(mut self) -> anyhow::Result<(Config, Vec<String>)> {
        if let Some((place, user)) = self.default_user.take() {
            let verdict = user.apply(&mut self.config);
            self.keep(&place, verdict);
        }
        match self.refusals.as_slice() {
            [] => Ok((self.config, self.notes)),
            [one] => bail!("{one}"),
            all => {
                let mut text = format!("{} lines of the configuration are wrong.", all.len());
                for refusal in all.iter().take(LISTED_MAX) {
                    text.push_str(&format!("\n  {refusal}"));
                }
                if all.len() > LISTED_MAX {
                    text.push_str(&format!("\n  and {} more", all.len() - LISTED_MAX));
                }
                bail!(text)
            }
        }
    }

    fn keep(&mut self, place: &str, verdict: Verdict) {
        match verdict {
            Verdict::Taken => {}
            Verdict::Noted(what) => self.notes.push(format!("{place}: {what}")),
            Verdict::Refused(why) => self.refusals.push(format!("{place}: {why}")),
        }
    }

    fn line(&mut self, place: &str, line: &str) {
        let verdict = match words(line).as_deref() {
            Ok([]) => Verdict::Taken,
            Ok([name, values @ ..]) => {
                let values: Vec<&str> = values.iter().map(String::as_str).collect();
                self.directive(place, &name.to_ascii_lowercase(), &values)
            }
            Err(what) => Verdict::Refused((*what).into()),
        };
        self.is_behind_secret = mistakes::is_secret(line) && matches!(verdict, Verdict::Refused(_));
        self.keep(place, verdict);
    }

    fn directive(&mut self, place: &str, name: &str, values: &[&str]) -> Verdict {
        match (name, values) {
            ("include", [pattern]) => self.include(pattern),
            ("include", _) => Verdict::Refused("'include' takes one file name".into()),
            ("rename-command", _) => security::rename(&mut self.config.renamed, values),
            ("user", ["default", rules @ ..]) => {
                self.default_user = Some((place.into(), DefaultUser::read(rules)));
                Verdict::Taken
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
            _ => self.setting(name, values),
        }
    }

    fn setting(&mut self, name: &str, values: &[&str]) -> Verdict {
        match self.config.set(foreign::our_name(name), values) {
            Ok(()) => security::unprotected(&self.config, name),
            Err(ConfigError::Value { what, .. }) => foreign::value(&mut self.config, name, values)
                .unwrap_or_else(|| {
                    Verdict::Refused(format!("'{name}': {what}{}", mistakes::hint(values)))
                }),
            // Looking for the name that was meant takes time: not for lines that are only counted.
            Err(_) => foreign::directive(name, values, self.has_module).unwrap_or_else(|| {
                let is_listed = self.refusals.len() < LISTED_MAX;
                let why = is_listed.then(|| mistakes::unknown(name, values, self.is_behind_secret));
                Verdict::Refused(why.unwrap_or_default())
            }),
        }
    }

    fn include(&mut self, pattern: &str) -> Verdict {
        for path in files(pattern) {
            self.includes += 1;
            if self.depth >= INCLUDE_DEPTH_MAX || self.includes > INCLUDES_MAX {
                return Verdict::Refused(format!("files include each other too deeply: {path}"));
            }
            self.depth += 1;
            let read = text::of_file(&path).and_then(|text| self.text(&path, &text));
            self.depth -= 1;
            if let Err(why) = read {
                return Verdict::Refused(format!("{why:#}"));
            }
        }
        Verdict::Taken
    }
}

/// Whether any server has a directive of this name, in lower case.
pub(super) fn is_directive(name: &str) -> bool {
    find(name).is_some() || foreign::names().any(|known| known == name)
}

/// The files that an `include` names. The last part of its path may be a pattern, which may fit none.
fn files(pattern: &str) -> Vec<String> {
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
