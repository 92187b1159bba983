//! Translated messages, in [Fluent](https://projectfluent.org).
//!
//! Each crate keeps its messages in `locales/<language>/`. A [`Catalog`] is one file there, or one folder of files.
//! A message that a language lacks is shown in English.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::{self, Display},
    sync::OnceLock,
};

use fluent_bundle::{FluentArgs, FluentResource, FluentValue, concurrent::FluentBundle};
use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement};
use include_dir::{Dir, File, include_dir};

use crate::Lang;

/// The messages of this crate.
pub static LOCALES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/locales");

/// The values of a message's variables, by name.
pub type Args<'a> = [(&'a str, &'a dyn Display)];

/// The messages about one subject, in every language. A language is parsed when it is first used.
///
/// An id is the name of a message, or `message.attribute`.
pub struct Catalog {
    locales: &'static Dir<'static>,
    name: &'static str,
    bundles: [OnceLock<FluentBundle<FluentResource>>; Lang::ALL.len()],
}

impl Catalog {
    /// The messages in `<language>/<name>.ftl` and `<language>/<name>/*.ftl`.
    #[must_use]
    pub const fn new(locales: &'static Dir<'static>, name: &'static str) -> Self {
        Self { locales, name, bundles: [const { OnceLock::new() }; Lang::ALL.len()] }
    }

    /// A message without variables.
    #[must_use]
    pub fn text(&self, lang: Lang, id: &str) -> String {
        self.format(lang, id, &[])
    }

    /// A message that has to exist. If it does not, a release build shows the id.
    ///
    /// # Panics
    /// In a debug build, if there is no such message.
    #[must_use]
    pub fn format(&self, lang: Lang, id: &str, args: &Args<'_>) -> String {
        let text = self.try_format(lang, id, args);
        debug_assert!(text.is_some(), "the catalog {} has no message {id}", self.name);
        text.unwrap_or_else(|| id.to_owned())
    }

    /// A message that may not exist. A variable without a value is shown as `{$name}`.
    #[must_use]
    pub fn try_format(&self, lang: Lang, id: &str, args: &Args<'_>) -> Option<String> {
        let (lang, pattern) = self.find(lang, id)?;
        let args: FluentArgs<'_> =
            args.iter().map(|(name, value)| (*name, fluent_value(value.to_string()))).collect();
        Some(self.bundle(lang).format_pattern(pattern, Some(&args), &mut Vec::new()).into_owned())
    }

    /// Whether there is such a message.
    #[must_use]
    pub fn contains(&self, id: &str) -> bool {
        self.find(Lang::FIRST, id).is_some()
    }

    /// The variables that a message uses.
    #[must_use]
    pub fn variables(&self, lang: Lang, id: &str) -> BTreeSet<&str> {
        self.find(lang, id).map(|(_, pattern)| variables(pattern)).unwrap_or_default()
    }

    /// The ids of all messages and attributes, sorted.
    #[must_use]
    pub fn ids(&self) -> Vec<String> {
        self.index(Lang::FIRST, &mut Vec::new()).into_keys().collect()
    }

    /// For tests: syntax errors, duplicate ids, missing translations, and variables that differ from English.
    #[must_use]
    pub fn problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        let indexes = Lang::ALL.map(|lang| self.index(lang, &mut problems));
        let english = &indexes[Lang::FIRST as usize];
        if english.is_empty() {
            problems.push(format!("{} has no messages", self.name));
        }
        for (lang, index) in Lang::ALL.into_iter().zip(&indexes) {
            let ids: BTreeSet<_> = english.keys().chain(index.keys()).collect();
            for id in ids {
                let problem = match (english.get(id), index.get(id)) {
                    (None, _) => "does not exist in English",
                    (_, None) => "is missing",
                    (Some(expected), Some(found)) if expected != found => "has other variables",
                    _ => continue,
                };
                problems.push(format!("{}/{}: {id} {problem}", lang.id(), self.name));
            }
        }
        problems
    }

    /// The variables of each message of a language.
    fn index(&self, lang: Lang, problems: &mut Vec<String>) -> BTreeMap<String, BTreeSet<&str>> {
        let mut index = BTreeMap::new();
        for file in self.files(lang) {
            let path = file.path().display();
            let parsed = fluent_syntax::parser::parse(source(file));
            for entry in parsed.unwrap_or_else(|(resource, _)| resource).body {
                if let Entry::Junk { content } = entry {
                    problems.push(format!("{path}: not Fluent: {}", content.trim()));
                }
                let Entry::Message(message) = entry else { continue };
                let name = message.id.name;
                let value = message.value.map(|value| (name.to_owned(), value));
                let attributes = (message.attributes.into_iter())
                    .map(|attribute| (format!("{name}.{}", attribute.id.name), attribute.value));
                for (id, pattern) in value.into_iter().chain(attributes) {
                    if index.insert(id.clone(), variables(&pattern)).is_some() {
                        problems.push(format!("{path}: {id} is defined twice"));
                    }
                }
            }
        }
        index
    }

    fn find(&self, lang: Lang, id: &str) -> Option<(Lang, &Pattern<&str>)> {
        [lang, Lang::FIRST].into_iter().find_map(|lang| {
            let bundle = self.bundle(lang);
            let pattern = match id.split_once('.') {
                Some((id, attribute)) => bundle.get_message(id)?.get_attribute(attribute)?.value(),
                None => bundle.get_message(id)?.value()?,
            };
            Some((lang, pattern))
        })
    }

    fn bundle(&self, lang: Lang) -> &FluentBundle<FluentResource> {
        self.bundles[lang as usize].get_or_init(|| {
            let mut bundle =
                FluentBundle::new_concurrent(vec![lang.id().parse().unwrap_or_default()]);
            // Unicode isolation marks would end up in commands that people copy.
            bundle.set_use_isolating(false);
            for file in self.files(lang) {
                // A syntax error loses one message, and `problems` reports it.
                let parsed = FluentResource::try_new(source(file).replace("\r\n", "\n"));
                bundle.add_resource_overriding(parsed.unwrap_or_else(|(resource, _)| resource));
            }
            bundle
        })
    }

    fn files(&self, lang: Lang) -> impl Iterator<Item = &'static File<'static>> {
        let path = format!("{}/{}", lang.id(), self.name);
        let file = self.locales.get_file(format!("{path}.ftl"));
        let folder = self.locales.get_dir(path).into_iter().flat_map(Dir::files);
        folder.filter(|file| file.path().extension().is_some_and(|ext| ext == "ftl")).chain(file)
    }
}

impl fmt::Debug for Catalog {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Catalog").field("name", &self.name).finish_non_exhaustive()
    }
}

/// The text of a file, without the byte order mark that some editors add.
fn source(file: &'static File<'static>) -> &'static str {
    file.contents_utf8().unwrap_or_default().trim_start_matches('\u{feff}')
}

/// Plural rules apply only to numbers. Text such as `007` would change as a number, so it stays text.
fn fluent_value(text: String) -> FluentValue<'static> {
    match text.parse::<u32>() {
        Ok(number) if number.to_string() == text => number.into(),
        _ => text.into(),
    }
}

/// The variables that a pattern prints or selects on.
fn variables<'a>(pattern: &Pattern<&'a str>) -> BTreeSet<&'a str> {
    let mut names = BTreeSet::new();
    for element in &pattern.elements {
        let PatternElement::Placeable { expression } = element else { continue };
        let (Expression::Inline(inline) | Expression::Select { selector: inline, .. }) = expression;
        if let InlineExpression::VariableReference { id } = inline {
            names.insert(id.name);
        }
        if let Expression::Select { variants, .. } = expression {
            names.extend(variants.iter().flat_map(|variant| variables(&variant.value)));
        }
    }
    names
}

#[cfg(test)]
mod tests {
    use include_dir::DirEntry;

    use super::*;

    const ENGLISH: &str = "\
keys = { $n ->
    [one] one key
   *[other] { $n } keys
  }
port = port { $port }
    .hint = a hint
";
    const CHINESE: &str = "\u{feff}port = 端口 { $prot }\r\nextra = 1\r\nextra = 2\r\n}\r\n";
    static FILES: Dir<'_> = Dir::new(
        "",
        &[
            DirEntry::File(File::new("en/test.ftl", ENGLISH.as_bytes())),
            DirEntry::File(File::new("zh/test.ftl", CHINESE.as_bytes())),
        ],
    );
    static CATALOG: Catalog = Catalog::new(&FILES, "test");

    #[test]
    fn a_missing_translation_is_english_with_english_plurals() {
        assert_eq!(CATALOG.format(Lang::Zh, "keys", &[("n", &1)]), "one key");
        assert_eq!(CATALOG.text(Lang::Zh, "port.hint"), "a hint");
        assert_eq!(CATALOG.try_format(Lang::Zh, "unknown", &[]), None);
    }

    #[test]
    fn values_are_inserted_unchanged() {
        for value in ["16384", "007", "+1", "1.50", "18446744073709551615", "{ $port }", "a\nb"] {
            let text = CATALOG.format(Lang::En, "port", &[("port", &value)]);
            assert_eq!(text, format!("port {value}"));
        }
    }

    #[test]
    fn each_kind_of_mistake_in_a_translation_is_reported() {
        let mut problems = CATALOG.problems();
        problems.retain(|problem| problem.starts_with("zh/"));
        assert_eq!(
            problems,
            [
                "zh/test.ftl: extra is defined twice",
                "zh/test.ftl: not Fluent: }",
                "zh/test: extra does not exist in English",
                "zh/test: keys is missing",
                "zh/test: port has other variables",
                "zh/test: port.hint is missing",
            ]
        );
    }

    #[test]
    fn every_catalog_of_this_crate_is_complete() {
        for entry in LOCALES.get_dir(Lang::FIRST.id()).unwrap().entries() {
            let name = entry.path().file_stem().unwrap().to_str().unwrap();
            assert_eq!(Catalog::new(&LOCALES, name).problems(), [""; 0]);
        }
    }
}
