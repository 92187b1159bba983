//! The messages that all drills share, from `locales/<language>/drill`.

use std::fmt::Display;

use slotscope_core::time::Instant;

use crate::{
    Lang,
    i18n::{Args, Catalog, LOCALES},
};

static CATALOG: Catalog = Catalog::new(&LOCALES, "drill");

/// The drill messages in one language. A missing translation falls back to English.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Messages(pub Lang);

impl Messages {
    /// A message without variables. Backticks mark commands.
    #[must_use]
    pub fn text(self, id: &str) -> String {
        self.format(id, &[])
    }

    /// A message whose only variable is `$n`.
    #[must_use]
    pub fn count(self, id: &str, n: impl Display) -> String {
        self.format(id, &[("n", &n)])
    }

    /// A message with named variables.
    #[must_use]
    pub fn format(self, id: &str, args: &Args<'_>) -> String {
        CATALOG.format(self.0, id, args)
    }

    /// Joins names or numbers. Some languages use a special comma for them.
    #[must_use]
    pub fn join_names(self, items: impl IntoIterator<Item = impl Display>) -> String {
        self.join(items, "name-separator")
    }

    /// Joins phrases with the language's comma.
    #[must_use]
    pub fn join_phrases(self, items: impl IntoIterator<Item = impl Display>) -> String {
        self.join(items, "phrase-separator")
    }

    fn join(self, items: impl IntoIterator<Item = impl Display>, separator_id: &str) -> String {
        let items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
        items.join(&self.text(separator_id))
    }
}

/// Formats a time on the drill's clock: `00:01:52`.
#[must_use]
pub fn format_clock(at: Instant) -> String {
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
    fn one_is_singular_and_values_are_not_expanded() {
        let messages = Messages(Lang::En);
        assert_eq!(messages.count("n-errors", 1), "1 failed write");
        assert_eq!(messages.count("n-errors", "{n}"), "{n} failed writes");
    }
}
