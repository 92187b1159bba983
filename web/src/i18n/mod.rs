//! The translated messages of the main page, from `web/locales/<language>/*.ftl`.
//!
//! The bundler fills in missing translations with English. An id that English lacks too is displayed as `⟨id⟩`, and
//! fails a test.

use std::fmt;

use fluent_bundle::{FluentArgs, FluentBundle, FluentResource, FluentValue};
use unic_langid::LanguageIdentifier;

pub mod applications;
pub mod pasted_cluster;
pub mod reason;

pub use slotscope_tutorial::{Lang, Script};

/// Reads a language's source files. In a browser, the page fetches the bundled file.
#[cfg(not(target_arch = "wasm32"))]
fn read_ftl(lang: Lang) -> String {
    let folder = format!("{}/locales/{}", env!("CARGO_MANIFEST_DIR"), lang.id());
    let paths = std::fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    let files = paths.filter(|path| path.extension().is_some_and(|it| it == "ftl"));
    files.flat_map(std::fs::read_to_string).map(|text| text + "\n").collect()
}

/// A value in a message.
#[derive(Clone, Debug)]
pub enum Arg {
    /// A number, to which plural rules apply.
    Number(u64),
    /// Text.
    Text(String),
}

impl From<u64> for Arg {
    fn from(n: u64) -> Self {
        Self::Number(n)
    }
}

impl From<u32> for Arg {
    fn from(n: u32) -> Self {
        Self::Number(u64::from(n))
    }
}

impl From<u16> for Arg {
    fn from(n: u16) -> Self {
        Self::Number(u64::from(n))
    }
}

impl From<usize> for Arg {
    fn from(n: usize) -> Self {
        Self::Number(n as u64)
    }
}

impl From<&str> for Arg {
    fn from(s: &str) -> Self {
        Self::Text(s.into())
    }
}

impl From<String> for Arg {
    fn from(s: String) -> Self {
        Self::Text(s)
    }
}

/// Formats a message: `t!(messages, "key")`, `t!(messages, "key", n = 3)`.
#[macro_export]
macro_rules! t {
    ($messages:expr, $key:expr) => { $messages.format($key, &[]) };
    ($messages:expr, $key:expr, $($name:ident = $value:expr),+ $(,)?) => {
        $messages.format($key, &[$((stringify!($name), $crate::i18n::Arg::from($value))),+])
    };
}

/// The messages of one language.
pub struct Messages {
    lang: Lang,
    bundle: FluentBundle<FluentResource>,
}

impl fmt::Debug for Messages {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Messages({})", self.lang.id())
    }
}

impl Messages {
    /// Loads the messages of `lang` from the source tree.
    #[cfg(not(target_arch = "wasm32"))]
    #[must_use]
    pub fn new(lang: Lang) -> Self {
        // A later message overrides an earlier one with the same id.
        Self::parse(lang, read_ftl(Lang::FIRST) + &read_ftl(lang))
    }

    /// Parses the content of a Fluent file.
    #[must_use]
    pub fn parse(lang: Lang, text: String) -> Self {
        // After a syntax error, the other messages are still usable.
        let resource = match FluentResource::try_new(text) {
            Ok(resource) | Err((resource, _)) => resource,
        };
        let tag: LanguageIdentifier = lang.id().parse().unwrap_or_default();
        let mut bundle = FluentBundle::new(vec![tag]);
        // Unicode isolation marks would end up in attributes and in copied text.
        bundle.set_use_isolating(false);
        bundle.add_resource_overriding(resource);
        Self { lang, bundle }
    }

    /// The language of these messages.
    #[must_use]
    pub const fn lang(&self) -> Lang {
        self.lang
    }

    /// Formats a number with the language's thousands separator: `16,384`.
    #[must_use]
    pub fn format_number(&self, n: u64) -> String {
        group_digits(n, self.lang.thousands())
    }

    /// Whether there is such a message.
    #[must_use]
    pub fn contains(&self, key: &str) -> bool {
        self.bundle.get_message(key).is_some_and(|m| m.value().is_some())
    }

    /// Formats a message. See [`t!`](crate::t).
    #[must_use]
    pub fn format(&self, key: &str, args: &[(&str, Arg)]) -> String {
        let Some(pattern) = self.bundle.get_message(key).and_then(|m| m.value()) else {
            return format!("⟨{key}⟩");
        };
        let mut values = FluentArgs::with_capacity(args.len());
        for (name, value) in args {
            match value {
                Arg::Number(n) => values.set(*name, FluentValue::from(*n)),
                Arg::Text(s) => values.set(*name, FluentValue::from(s.as_str())),
            }
        }
        let mut errors = Vec::new();
        self.bundle.format_pattern(pattern, Some(&values), &mut errors).into_owned()
    }
}

fn group_digits(n: u64, separator: &str) -> String {
    let digits = n.to_string();
    let mut out = String::with_capacity(digits.len() + digits.len() / 3);
    for (i, c) in digits.chars().enumerate() {
        if i > 0 && (digits.len() - i).is_multiple_of(3) {
            out.push_str(separator);
        }
        out.push(c);
    }
    out
}

/// Formats milliseconds as seconds, with one decimal unless it is zero: `3.1`, `5`.
#[must_use]
pub fn format_seconds(ms: u64) -> String {
    if ms % 1000 < 100 {
        return (ms / 1000).to_string();
    }
    format!("{}.{}", ms / 1000, ms % 1000 / 100)
}

#[cfg(test)]
pub(crate) mod tests;
