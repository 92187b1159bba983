//! The rules of `tutorial/logs/rules`, and the IDs of their messages.
//!
//! `docs/writing-diagnoses.md` describes the files.

use std::sync::LazyLock;

use serde::Deserialize;

use super::{Certainty, clause::Clause};
use crate::{
    diagnose::messages::message_id,
    i18n::{Catalog, LOCALES},
};

/// Rules of equal importance are tried in this order: a server that is not running comes before data at risk,
/// and that comes before a change of master.
const FILES: [&str; 13] = [
    include_str!("../../../logs/rules/findings.toml"),
    include_str!("../../../logs/rules/system-errors.toml"),
    include_str!("../../../logs/rules/topics.toml"),
    include_str!("../../../logs/rules/server.toml"),
    include_str!("../../../logs/rules/cluster.toml"),
    include_str!("../../../logs/rules/slots.toml"),
    include_str!("../../../logs/rules/members.toml"),
    include_str!("../../../logs/rules/sentinel.toml"),
    include_str!("../../../logs/rules/replication.toml"),
    include_str!("../../../logs/rules/minor.toml"),
    include_str!("../../../logs/rules/clients.toml"),
    include_str!("../../../logs/rules/routine.toml"),
    include_str!("../../../logs/rules/quiet.toml"),
];

pub(super) static RULE_SET: LazyLock<RuleSet> = LazyLock::new(RuleSet::load);
pub(super) static RULE_MESSAGES: Catalog = Catalog::new(&LOCALES, "log-rules");

/// The contents of one rule file, or of all of them together.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct RuleSet {
    #[serde(rename = "rule")]
    pub(super) rules: Vec<Rule>,
    #[serde(rename = "finding")]
    pub(super) findings: Vec<FindingKind>,
    #[serde(rename = "cause")]
    pub(super) finding_causes: Vec<Cause>,
    #[serde(rename = "system_error")]
    pub(super) system_errors: Vec<KeywordRule>,
    #[serde(rename = "topic")]
    pub(super) topics: Vec<KeywordRule>,
}

/// Something that happens to servers, and the lines that show it.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Rule {
    pub(super) id: String,
    #[serde(default)]
    pub(super) lesson: String,
    #[serde(default)]
    pub(super) importance: Importance,
    /// The first clause finds the anchor.
    #[serde(rename = "when")]
    pub(super) clauses: Vec<Clause>,
    /// The first cause whose clauses hold is reported. The last one always holds.
    #[serde(rename = "cause")]
    pub(super) causes: Vec<Cause>,
}

/// How much a rule matters, most first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Importance {
    /// Matters however long ago it happened.
    Lasting,
    #[default]
    Major,
    Minor,
    Routine,
}

/// A possible cause of a rule or a finding.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Cause {
    pub(super) id: String,
    pub(super) certainty: Certainty,
    #[serde(default, rename = "when")]
    pub(super) clauses: Vec<Clause>,
    /// The IDs of more specific causes that all fit the lines.
    #[serde(default)]
    pub(super) candidates: Vec<String>,
}

/// A kind of incident that code in `findings` detects.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct FindingKind {
    pub(super) id: String,
    #[serde(default)]
    pub(super) lesson: String,
}

/// A rule for any line, known or not, that contains one of the keywords.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct KeywordRule {
    pub(super) id: String,
    /// In lower case.
    keywords: Vec<String>,
}

impl RuleSet {
    fn load() -> Self {
        let mut all = Self::default();
        for text in FILES {
            let file: Self =
                toml::from_str(text).expect("the unit tests parse every embedded file");
            all.rules.extend(file.rules);
            all.findings.extend(file.findings);
            all.finding_causes.extend(file.finding_causes);
            all.system_errors.extend(file.system_errors);
            all.topics.extend(file.topics);
        }
        all.rules.sort_by_key(|rule| rule.importance);
        all
    }

    /// The ID of the operating system's error that a line quotes.
    pub(super) fn system_error(&self, line: &str) -> Option<&str> {
        find_by_keyword(&self.system_errors, line)
    }

    /// The ID of the part of a server that a line is about.
    pub(super) fn topic(&self, line: &str) -> Option<&str> {
        find_by_keyword(&self.topics, line)
    }
}

impl Rule {
    /// The ID up to its first dot. At most one rule of a family is reported.
    pub(super) fn family(&self) -> &str {
        self.id.split('.').next().unwrap_or_default()
    }

    /// The message that has the attribute `what`.
    pub(super) fn message(&self) -> String {
        message_id(&self.id)
    }

    /// The message that has the attributes `why` and `advice`.
    pub(super) fn cause_message(&self, cause: &Cause) -> String {
        format!("{}--{}", self.message(), cause.id)
    }
}

impl FindingKind {
    /// The message that has the attribute `what`.
    pub(super) fn message(&self) -> String {
        format!("finding-{}", message_id(&self.id))
    }
}

fn find_by_keyword<'r>(rules: &'r [KeywordRule], line: &str) -> Option<&'r str> {
    let line = line.to_ascii_lowercase();
    let rule = rules.iter().find(|rule| rule.keywords.iter().any(|word| line.contains(word)))?;
    Some(&rule.id)
}
