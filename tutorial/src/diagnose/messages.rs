//! The messages that all diagnoses share: states, labels, and the sentences around an answer.
//!
//! The texts of individual rules are in other catalogs, which are declared next to those rules.

use std::fmt::Display;

use crate::{
    Lang,
    i18n::{Catalog, LOCALES},
    repairs::{self, Resolved},
};

pub(super) static MESSAGES: Catalog = Catalog::new(&LOCALES, "diagnose");

/// Looks up the value of a message's variable.
pub(super) type Values<'v> = &'v dyn Fn(&str) -> Option<String>;

/// The caption of a part of a report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Label {
    /// What happened.
    What,
    /// The cause.
    Why,
    /// A cause that the input does not prove.
    LikelyCause,
    /// How to confirm a candidate cause.
    Check,
    /// What to do now.
    Advice,
    /// How long clients were not served.
    Outage,
    /// The timeline.
    Timeline,
    /// The answers after the first.
    Also,
}

impl Label {
    /// The label as a heading.
    #[must_use]
    pub fn text(self, lang: Lang) -> String {
        let id = match self {
            Self::What => "label-what",
            Self::Why => "label-why",
            Self::LikelyCause => "label-likely-cause",
            Self::Check => "label-check",
            Self::Advice => "label-advice",
            Self::Outage => "label-outage",
            Self::Timeline => "label-timeline",
            Self::Also => "label-also",
        };
        MESSAGES.text(lang, id)
    }

    /// The label at the start of a line, with its colon and any space after that.
    #[must_use]
    pub fn prefix(self, lang: Lang) -> String {
        MESSAGES.format(lang, "label-prefix", &[("label", &self.text(lang))])
    }
}

/// The message ID for the ID of a rule. Fluent does not allow dots in names.
pub(super) fn message_id(rule_id: &str) -> String {
    rule_id.replace('.', "-")
}

/// Formats a message with values from the user's input, and resolves its `[repair:ID]` markers.
///
/// Returns `None` if the message does not exist or one of its variables has no value.
pub(super) fn format_with(
    catalog: &Catalog,
    lang: Lang,
    id: &str,
    values: Values<'_>,
) -> Option<Resolved> {
    // A marker in the input must not recommend a procedure, so brackets in values are masked
    // while markers are resolved. The input is cleaned of control characters.
    const MASK: &str = "\0";
    let masked = |name| Some((name, values(name)?.replace('[', MASK)));
    let values: Vec<_> =
        catalog.variables(lang, id).into_iter().map(masked).collect::<Option<_>>()?;
    let args: Vec<_> = values.iter().map(|(name, value)| (*name, value as &dyn Display)).collect();
    let resolved = repairs::resolve(&catalog.try_format(lang, id, &args)?, lang);
    Some(Resolved { text: resolved.text.replace(MASK, "["), ..resolved })
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use include_dir::{Dir, include_dir};
    use regex_lite::Regex;

    use super::*;

    fn source_code(folder: &Dir<'_>) -> String {
        let files = folder.files().filter_map(|file| file.contents_utf8().map(str::to_owned));
        files.chain(folder.dirs().map(source_code)).collect()
    }

    #[test]
    fn the_code_uses_exactly_the_messages_of_the_catalog() {
        let ids = MESSAGES.ids();
        let defined: BTreeSet<&str> = ids.iter().filter_map(|id| id.split('.').next()).collect();
        let groups: BTreeSet<&str> = defined.iter().filter_map(|id| id.split('-').next()).collect();
        let literal = format!(r#""((?:{})-[a-z-]+)""#, Vec::from_iter(groups).join("|"));
        let literal = Regex::new(&literal).unwrap();
        let code = source_code(&include_dir!("$CARGO_MANIFEST_DIR/src/diagnose"));
        let used = literal.captures_iter(&code).map(|it| it.get(1).unwrap().as_str()).collect();
        assert_eq!(Vec::from_iter(defined.symmetric_difference(&used).copied()), [""; 0]);
    }

    #[test]
    fn a_value_is_never_interpreted() {
        let value = |name: &str| Some(format!("{name} {{ $item }} [repair:takeover]"));
        let resolved = format_with(&MESSAGES, Lang::En, "list-and", &value).unwrap();
        let text = "list { $item } [repair:takeover] and item { $item } [repair:takeover]";
        assert_eq!(resolved, Resolved { text: text.into(), ids: Vec::new() });
    }

    #[test]
    fn a_message_with_a_missing_value_is_not_formatted() {
        assert_eq!(format_with(&MESSAGES, Lang::En, "list-and", &|_| None), None);
    }

    #[test]
    fn translations_refer_to_the_same_procedures() {
        for name in ["log-rules", "pastes", "repairs"] {
            let catalog = Catalog::new(&LOCALES, name);
            for id in catalog.ids() {
                let texts = Lang::ALL.map(|lang| catalog.text(lang, &id));
                let ids = texts.each_ref().map(|text| BTreeSet::from_iter(repairs::markers(text)));
                assert!(ids.iter().all(|other| *other == ids[0]), "{name}: {id}");
            }
        }
    }
}
