//! Every word that a person reads, from the message files in `web/locales/<language>`.
//!
//! Plural rules come from the library. The bundler fills up a language with the English messages that it
//! lacks. A key that English lacks, too, is shown as itself, never as a blank page; the tests below make sure
//! that it does not happen.

use std::fmt;

use fluent_bundle::{FluentArgs, FluentBundle, FluentResource, FluentValue};
use unic_langid::LanguageIdentifier;

pub mod pasted_cluster;
pub mod reason;

pub use slotscope_tutorial::{Lang, Script};

/// The messages of a language as they are written, for tests. The page fetches those of the one that is read.
#[cfg(not(target_arch = "wasm32"))]
fn file(lang: Lang) -> String {
    let path = format!("{}/locales/{}/page.ftl", env!("CARGO_MANIFEST_DIR"), lang.id());
    std::fs::read_to_string(path).unwrap_or_default()
}

/// A value in a message.
#[derive(Clone, Debug)]
pub enum Arg {
    /// A number: plural rules see it.
    N(u64),
    /// Text.
    S(String),
}

impl From<u64> for Arg {
    fn from(n: u64) -> Self {
        Self::N(n)
    }
}

impl From<u32> for Arg {
    fn from(n: u32) -> Self {
        Self::N(u64::from(n))
    }
}

impl From<u16> for Arg {
    fn from(n: u16) -> Self {
        Self::N(u64::from(n))
    }
}

impl From<usize> for Arg {
    fn from(n: usize) -> Self {
        Self::N(n as u64)
    }
}

impl From<&str> for Arg {
    fn from(s: &str) -> Self {
        Self::S(s.into())
    }
}

impl From<String> for Arg {
    fn from(s: String) -> Self {
        Self::S(s)
    }
}

/// Shorthand for a message: `t!(words, "key")`, `t!(words, "key", n = 3)`.
#[macro_export]
macro_rules! t {
    ($words:expr, $key:expr) => { $words.say($key, &[]) };
    ($words:expr, $key:expr, $($name:ident = $value:expr),+ $(,)?) => {
        $words.say($key, &[$((stringify!($name), $crate::i18n::Arg::from($value))),+])
    };
}

/// The messages of one language.
pub struct Messages {
    lang: Lang,
    bundle: FluentBundle<FluentResource>,
}

impl fmt::Debug for Messages {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Words({})", self.lang.id())
    }
}

impl Messages {
    /// The messages of `lang`.
    #[cfg(not(target_arch = "wasm32"))]
    #[must_use]
    pub fn new(lang: Lang) -> Self {
        // Of two messages with one key the later one counts.
        Self::read(lang, file(Lang::FIRST) + &file(lang))
    }

    /// The messages of `lang`, as they stand in its file.
    #[must_use]
    pub fn read(lang: Lang, text: String) -> Self {
        // The parser keeps every message that it could read beside its errors.
        let file = match FluentResource::try_new(text) {
            Ok(file) | Err((file, _)) => file,
        };
        let tag: LanguageIdentifier = lang.id().parse().unwrap_or_default();
        let mut bundle = FluentBundle::new(vec![tag]);
        // The marks would end up in attributes and in copied text.
        bundle.set_use_isolating(false);
        bundle.add_resource_overriding(file);
        Self { lang, bundle }
    }

    /// Which language.
    #[must_use]
    pub const fn lang(&self) -> Lang {
        self.lang
    }

    /// A large number for reading: `16,384`, and `16384` in Chinese, which groups no digits.
    #[must_use]
    pub fn number(&self, n: u64) -> String {
        grouped(n, self.lang.thousands())
    }

    /// Whether there is such a message.
    #[must_use]
    pub fn has(&self, key: &str) -> bool {
        self.bundle.get_message(key).is_some_and(|m| m.value().is_some())
    }

    /// A message; see [`t!`](crate::t).
    #[must_use]
    pub fn say(&self, key: &str, args: &[(&str, Arg)]) -> String {
        let Some(pattern) = self.bundle.get_message(key).and_then(|m| m.value()) else {
            return format!("⟨{key}⟩");
        };
        let mut values = FluentArgs::with_capacity(args.len());
        for (name, value) in args {
            match value {
                Arg::N(n) => values.set(*name, FluentValue::from(*n)),
                Arg::S(s) => values.set(*name, FluentValue::from(s.as_str())),
            }
        }
        let mut errors = Vec::new();
        self.bundle.format_pattern(pattern, Some(&values), &mut errors).into_owned()
    }
}

/// A number with separators for reading: `16,384`.
fn grouped(n: u64, between: &str) -> String {
    let digits = n.to_string();
    let mut out = String::with_capacity(digits.len() + digits.len() / 3);
    for (i, c) in digits.chars().enumerate() {
        if i > 0 && (digits.len() - i).is_multiple_of(3) {
            out.push_str(between);
        }
        out.push(c);
    }
    out
}

/// Milliseconds as seconds, with a digit unless it is naught: `3.1`, `5`.
#[must_use]
pub fn seconds(ms: u64) -> String {
    if ms % 1000 < 100 {
        return (ms / 1000).to_string();
    }
    format!("{}.{}", ms / 1000, ms % 1000 / 100)
}

#[cfg(test)]
mod tests;
