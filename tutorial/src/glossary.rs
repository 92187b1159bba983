//! The terms of the course.
//!
//! `glossary.toml` lists them, and `locales/<language>/glossary.ftl` has their text. Lessons refer
//! to a term by its id, and the parser rejects an unknown id.

use std::sync::LazyLock;

use serde::Deserialize;

use crate::{
    Lang,
    i18n::{Catalog, LOCALES},
};

static MESSAGES: Catalog = Catalog::new(&LOCALES, "glossary");

/// An entry of the glossary.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Term {
    /// The id, such as `pfail`.
    pub id: String,
    /// Its section of the glossary page. A term without one is not listed there.
    pub topic: Option<String>,
    /// The slug of the answer that explains it best.
    pub answer: Option<String>,
    #[serde(default)]
    aliases: Vec<String>,
}

impl Term {
    /// A definition in one line. It may link to version facts.
    #[must_use]
    pub fn definition(&self, lang: Lang) -> String {
        MESSAGES.text(lang, &self.id)
    }

    /// The name that the course uses, followed by its synonyms.
    #[must_use]
    pub fn names(&self, lang: Lang) -> Vec<String> {
        let names = MESSAGES.text(lang, &format!("{}.names", self.id));
        names.split('|').map(|name| name.trim().to_owned()).chain(self.aliases.clone()).collect()
    }
}

#[derive(Deserialize)]
struct Glossary {
    terms: Vec<Term>,
}

/// All terms, in the order of the course.
#[must_use]
pub fn terms() -> &'static [Term] {
    static GLOSSARY: LazyLock<Glossary> = LazyLock::new(|| {
        toml::from_str(include_str!("../glossary.toml")).expect("a test parses glossary.toml")
    });
    &GLOSSARY.terms
}

/// The term with this id.
#[must_use]
pub fn term(id: &str) -> Option<&'static Term> {
    terms().iter().find(|term| term.id == id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_term_has_a_unique_id_a_name_and_a_definition() {
        let mut ids = Vec::new();
        for Term { id, .. } in terms() {
            assert!(id.bytes().all(|b| b.is_ascii_lowercase() || b == b'-'), "{id}");
            ids.extend([id.clone(), format!("{id}.names")]);
        }
        ids.sort();
        assert_eq!(ids, MESSAGES.ids());
    }

    #[test]
    fn cluster_and_sentinel_terms_have_different_names() {
        let pfail = term("pfail").unwrap().names(Lang::Zh);
        assert_eq!(pfail[..2], ["疑似下线", "主观下线"]);
        assert_eq!(term("sdown-odown").unwrap().names(Lang::Zh), ["主观下线 / 客观下线"]);
    }
}
