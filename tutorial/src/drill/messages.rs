//! The sentences that all drills share, from the text files in `drills`.

use std::fmt::Display;

use slotscope_core::time::Instant;

use crate::Lang;

/// Rows of `id language text`. A row `id.one` stands in where the gap `{n}` is 1.
const WORDS: &str = concat!(
    include_str!("../../drills/words.txt"),
    include_str!("../../drills/page.txt"),
    include_str!("../../drills/terminal.txt"),
);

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
    pub fn with(self, id: &str, gaps: &[(&str, &dyn Display)]) -> String {
        let is_one = gaps.iter().any(|(name, value)| *name == "n" && value.to_string() == "1");
        let find = |id: &str, lang: Lang| {
            let head = format!("{id} {} ", lang.id());
            WORDS.lines().find_map(|row| row.strip_prefix(&head))
        };
        let said =
            |lang| is_one.then(|| find(&format!("{id}.one"), lang)).flatten().or(find(id, lang));
        let row = said(self.0).or_else(|| said(Lang::FIRST)).unwrap_or(id).replace("\\n", "\n");
        // In one pass: what fills a gap may have braces of its own.
        let mut parts = row.split('{');
        let mut text = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let gap = part.split_once('}').and_then(|(name, rest)| {
                gaps.iter().find(|(known, _)| *known == name).map(|(_, value)| (value, rest))
            });
            text +=
                &gap.map_or_else(|| format!("{{{part}"), |(value, rest)| format!("{value}{rest}"));
        }
        text
    }

    /// Names or numbers in a row: Chinese has a comma of its own for that.
    #[must_use]
    pub fn enumerate(self, things: impl IntoIterator<Item = impl Display>) -> String {
        self.list(things).replace('，', "、")
    }

    /// Phrases in a row, with the commas of the language.
    #[must_use]
    pub fn list(self, things: impl IntoIterator<Item = impl Display>) -> String {
        let things: Vec<String> = things.into_iter().map(|one| one.to_string()).collect();
        things.join(match self.0.script() {
            crate::Script::Spaced => ", ",
            crate::Script::Han => "，",
        })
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
    fn each_sentence_is_there_in_chinese_with_the_same_gaps() {
        let gaps = |text: &str| {
            let names = text.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0));
            names.map(str::to_owned).collect::<std::collections::BTreeSet<_>>()
        };
        let rows = WORDS.lines().filter_map(|row| row.split_once(" en "));
        for (id, english) in rows.filter(|(id, _)| !id.ends_with(".one") && !id.contains(' ')) {
            assert_eq!(WORDS.matches(&format!("\n{id} zh ")).count(), 1, "{id}");
            assert_eq!(gaps(english), gaps(&Messages(Lang::Zh).say(id)), "{id}");
        }
    }

    #[test]
    fn one_is_singular_and_a_filling_is_never_a_gap() {
        let words = Messages(Lang::En);
        assert_eq!(words.count("n-errors", 1), "1 failed write");
        assert_eq!(words.count("n-errors", "{n}"), "{n} failed writes");
    }
}
