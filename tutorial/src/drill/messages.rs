//! The messages that all drills share, from `locales/<language>/drill`.

use std::fmt::Display;

use slotscope_core::time::Instant;

use crate::{
    Lang,
    i18n::{Args, Catalog, LOCALES},
};

static CATALOG: Catalog = Catalog::new(&LOCALES, "drill");

/// The words in one language; what it lacks is said in English.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Messages(pub Lang);

impl Messages {
    /// A sentence without gaps. Backticks mark what can be typed.
    #[must_use]
    pub fn say(self, id: &str) -> String {
        self.with(id, &[])
    }

    /// A sentence about a number, its gap `{n}`.
    #[must_use]
    pub fn count(self, id: &str, n: impl Display) -> String {
        self.with(id, &[("n", &n)])
    }

    /// A sentence with its gaps filled, by name.
    #[must_use]
    pub fn with(self, id: &str, args: &Args<'_>) -> String {
        CATALOG.format(self.0, id, args)
    }

    /// Names or numbers in a row: Chinese has a comma of its own for that.
    #[must_use]
    pub fn enumerate(self, things: impl IntoIterator<Item = impl Display>) -> String {
        self.join(things, "name-separator")
    }

    /// Phrases in a row, with the commas of the language.
    #[must_use]
    pub fn list(self, things: impl IntoIterator<Item = impl Display>) -> String {
        self.join(things, "phrase-separator")
    }

    fn join(self, things: impl IntoIterator<Item = impl Display>, separator_id: &str) -> String {
        let things: Vec<String> = things.into_iter().map(|item| item.to_string()).collect();
        things.join(&self.say(separator_id))
    }
}

/// A moment of a drill as its clocks show it: `00:01:52`.
#[must_use]
pub fn clock(at: Instant) -> String {
    let seconds = at.as_millis() / 1000;
    format!("{:02}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_message_is_translated_with_the_same_variables() {
        assert_eq!(CATALOG.problems(), [""; 0]);
    }

    #[test]
    fn one_is_singular_and_a_filling_is_never_a_gap() {
        let words = Messages(Lang::En);
        assert_eq!(words.count("n-errors", 1), "1 failed write");
        assert_eq!(words.count("n-errors", "{n}"), "{n} failed writes");
    }
}
