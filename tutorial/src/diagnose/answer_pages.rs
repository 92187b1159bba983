//! Finds the answer page that gives the background of a diagnosis.

use std::{collections::BTreeMap, sync::LazyLock};

/// The diagnoses that lead to each page.
static PAGES: LazyLock<BTreeMap<String, Vec<String>>> = LazyLock::new(|| {
    toml::from_str(include_str!("../../answers/diagnoses.toml")).expect("a test parses this file")
});

/// The address of the page for a diagnosis, such as `errors/moved/` for `error.moved`.
#[must_use]
pub fn answer_page(diagnosis_id: &str) -> Option<&'static str> {
    let find = |id: &str| PAGES.iter().find(|(_, ids)| ids.iter().any(|known| known == id));
    let (path, _) = find(diagnosis_id).or_else(|| find(diagnosis_id.split_once('/')?.0))?;
    Some(path)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cause_takes_precedence_over_its_rule() {
        assert_eq!(answer_page("no-failover/too-old"), Some("errors/replica-too-old/"));
        assert_eq!(answer_page("no-failover/no-votes"), Some("answers/no-failover/"));
        assert_eq!(answer_page("start.port/taken"), None);
    }
}
