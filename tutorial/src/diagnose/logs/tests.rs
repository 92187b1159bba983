//! Tests of patterns and grouping, and that the data files are complete and every rule is
//! reachable.

use std::{collections::BTreeSet, fs};

use slotscope_core::explain::REASON_IDS;

use super::{
    clause::{Clause, ParseClauseError, Presence, Side},
    line_kinds::{EXPLANATIONS, LINE_KINDS},
    rule_set::{RULE_MESSAGES, RULE_SET},
    *,
};
use crate::{Lang, diagnose::messages::format_with};

const ID: &str = "fea781a76cf0dc84b047bdee3f82112be362d483";

fn explain(log: &str) -> Vec<LineGroup> {
    explain_lines(log, Lang::En)
}

/// A line that matches `pattern`, with these values in its placeholders.
fn example_line(pattern: &str, value: impl Fn(&str) -> String) -> String {
    let pattern = pattern::Pattern::new(pattern);
    let rest = pattern.rest.iter().map(|(name, literal)| value(name) + literal);
    pattern.head.to_owned() + &rest.collect::<String>()
}

#[test]
fn any_prefix_is_ignored() {
    let heads = [
        ("1058:S 23 Nov 08:35:10.091 # ", "08:35:10.091"),
        ("7941:M 20 Nov 2026 03:05:27.317 * ", "03:05:27.317"),
        ("[82462] 26 Nov 11:56:55.329 * ", "11:56:55.329"),
        ("redis-1  | 1:M 20 Nov 2026 03:05:27.317 - ", "03:05:27.317"),
        ("03:05:27.317 7001 # ", "03:05:27.317 7001"),
        ("", ""),
    ];
    for (head, at) in heads {
        let all = explain(&format!("{head}Starting a failover election for epoch 13.\r\n"));
        assert_eq!((all.len(), all[0].weight), (1, Weight::Change), "{head}");
        assert_eq!(all[0].at, at);
        assert_eq!(all[0].decision, "election.votes-asked");
        assert!(all[0].explanation.contains("13"), "{}", all[0].explanation);
    }
}

#[test]
fn placeholders_capture_the_text_between_literals() {
    let fit = |pattern, text| pattern::Pattern::new(pattern).captures(text);
    assert_eq!(fit("a {x} b {y}", "a 1 b 2 b 3"), Some(vec![("x", "1"), ("y", "2 b 3")]));
    assert_eq!(fit("{x} of {y}.", "3 of 4."), Some(vec![("x", "3"), ("y", "4")]));
    assert_eq!(fit("all", "all"), Some(vec![]));
    assert_eq!(fit("a {x}a", "a a"), Some(vec![("x", "")]));
    for (pattern, text) in [("all", "all of it"), ("a{x}a", "a"), ("{x} of {y}.", "3 of 4")] {
        assert_eq!(fit(pattern, text), None, "{pattern}: {text}");
    }
    assert_eq!(pattern::abbreviate(ID), "fea781a7");
}

#[test]
fn equivalent_lines_are_grouped_and_unknown_lines_are_kept() {
    let all = explain(
        "1:S 23 Nov 08:34:51.240 * MASTER <-> SLAVE sync started\n\
         1:S 23 Nov 08:34:52.240 * MASTER <-> REPLICA sync started\n\n\
         1:S 23 Nov 08:34:53.240 # Nobody ever wrote this\n\
         1:S 23 Nov 08:34:54.240 # Nobody ever wrote this\n",
    );
    let seen: Vec<_> = all.iter().map(|group| (group.line.as_str(), group.count)).collect();
    assert_eq!(seen, [("MASTER <-> SLAVE sync started", 2), ("Nobody ever wrote this", 2)]);
    assert_eq!((all[1].weight, all[1].explanation.as_str()), (Weight::Unknown, ""));
}

#[test]
fn line_kinds_are_complete_and_none_hides_another() {
    /// Words that the lessons avoid, too.
    const BANNED: [&str; 8] = ["所有者", "主张", "要票", "拒票", "大多数", "舞台", "账本", "死"];
    let mut messages = Vec::from_iter(LINE_KINDS.iter().map(|kind| kind.message.as_str()));
    messages.sort_unstable();
    assert_eq!(messages, EXPLANATIONS.ids());
    let lessons: BTreeSet<String> = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/lessons"))
        .unwrap()
        .map(|entry| entry.unwrap().file_name().to_string_lossy().chars().take(2).collect())
        .collect();
    for kind in LINE_KINDS.iter() {
        assert!(kind.lesson.is_empty() || lessons.contains(&kind.lesson), "{kind:?}");
        assert!(kind.decision.is_empty() || REASON_IDS.contains(&&*kind.decision), "{kind:?}");
        for lang in Lang::ALL {
            // A number is not a word of any other pattern.
            let expected = format_with(&EXPLANATIONS, lang, &kind.message, &|_| Some("7".into()));
            let expected = expected.unwrap().text;
            assert_eq!(BANNED.iter().find(|word| expected.contains(**word)), None, "{expected}");
            for pattern in &kind.patterns {
                for name in kind.variables() {
                    assert!(pattern.contains(&format!("{{{name}}}")), "{pattern} lacks {name}");
                }
                let groups = explain_lines(&example_line(pattern, |_| "7".into()), lang);
                let explanations = Vec::from_iter(groups.iter().map(|group| &group.explanation));
                assert_eq!(explanations, [&expected], "another kind matches {pattern}");
            }
        }
    }
}

#[test]
fn the_rules_use_exactly_the_messages_of_the_catalog() {
    let mut used = BTreeSet::new();
    let mut add = |message: String, attributes: &[&str]| {
        for attribute in attributes {
            assert!(used.insert(format!("{message}.{attribute}")), "{message} is used twice");
        }
    };
    let mut candidates = BTreeSet::new();
    for rule in &RULE_SET.rules {
        add(rule.message(), &["what"]);
        for cause in &rule.causes {
            add(rule.cause_message(cause), &["why", "advice"]);
            candidates.extend(&cause.candidates);
        }
    }
    for finding in &RULE_SET.findings {
        add(finding.message(), &["what"]);
    }
    for cause in &RULE_SET.finding_causes {
        let has_advice = RULE_MESSAGES.contains(&format!("cause-{}.advice", cause.id));
        add(format!("cause-{}", cause.id), if has_advice { &["why", "advice"] } else { &["why"] });
        candidates.extend(&cause.candidates);
    }
    for id in candidates {
        add(format!("candidate-{id}"), &["why", "check"]);
    }
    for (prefix, rules) in [("system-error", &RULE_SET.system_errors), ("topic", &RULE_SET.topics)]
    {
        for rule in rules {
            add(format!("{prefix}-{}", rule.id), &["why", "advice"]);
        }
    }
    // Code chooses the advice of a finding. The integration tests reach all of it.
    let defined = RULE_MESSAGES.ids().into_iter().filter(|id| !id.starts_with("advice-")).collect();
    assert_eq!(Vec::from_iter(used.symmetric_difference(&defined)), [""; 0]);
}

#[test]
fn clauses_name_known_events_and_the_last_cause_always_holds() {
    for rule in &RULE_SET.rules {
        let clauses = rule.causes.iter().flat_map(|cause| &cause.clauses).chain(&rule.clauses);
        for id in clauses.flat_map(|clause| &clause.ids) {
            let is_known = LINE_KINDS.iter().any(|kind| timeline::matches_id(id, kind.event_id()));
            assert!(is_known, "{}: there is no event `{id}`", rule.id);
        }
        let last = rule.causes.last().unwrap();
        assert!(
            last.clauses.iter().all(|clause| clause.presence == Presence::Optional),
            "{}",
            rule.id
        );
    }
}

#[test]
fn a_malformed_clause_is_rejected() {
    let error = |text: &str| Clause::try_from(text.to_owned()).unwrap_err();
    assert_eq!(error("not-after a"), ParseClauseError::UnknownVerb("not-after".into()));
    assert_eq!(error("see"), ParseClauseError::MissingIds);
    assert_eq!(error("near a anybody"), ParseClauseError::UnknownOption("anybody".into()));
    assert!(matches!(error("near a within=1s"), ParseClauseError::Number(_)));
}

/// One line for each pattern that these clauses match, with values that pass their tests.
fn lines_for(clauses: &[&Clause]) -> Vec<String> {
    let entries = LINE_KINDS
        .iter()
        .filter(|entry| clauses.iter().all(|clause| clause.matches_event(entry.event_id())));
    let tests = || clauses.iter().flat_map(|clause| &clause.tests);
    let value = |capture: &str| {
        let expected = tests().filter_map(|test| match (test.is_reference, test.is_negated) {
            (true, true) if test.capture == capture => Some("8".to_owned()),
            (false, false)
                if test.capture == capture
                    || test.capture == "line"
                        && ["why", "more", "dir", "addr"].contains(&capture) =>
            {
                let piece =
                    test.expected.split('|').next()?.trim_start_matches('^').replace('_', " ");
                Some(piece.replace("@public", "203.0.113.7").replace("@huge", "9000000000000"))
            }
            _ => None,
        });
        let expected = expected.collect::<Vec<_>>().join(" ");
        if expected.is_empty() {
            if ["n", "offset"].contains(&capture) { "0" } else { "7" }.into()
        } else {
            expected
        }
    };
    entries.flat_map(|entry| &entry.patterns).map(|pattern| example_line(pattern, value)).collect()
}

/// Each cause must be the answer for a log with just the lines that its clauses require.
#[test]
fn no_diagnosis_hides_another() {
    let mut hidden = Vec::new();
    for (rule, cause) in
        RULE_SET.rules.iter().flat_map(|rule| rule.causes.iter().map(move |it| (rule, it)))
    {
        let needed = || {
            rule.clauses.iter().chain(&cause.clauses).filter(|it| it.presence == Presence::Required)
        };
        let anchors = lines_for(&needed().filter(|it| it.side == Side::Anchor).collect::<Vec<_>>());
        let around = |is_after: bool, variant: usize| {
            let clauses = needed()
                .filter(|it| it.side != Side::Anchor && (it.side == Side::After) == is_after);
            let lines = clauses.flat_map(|clause| {
                let lines = lines_for(&[clause]);
                let line = lines[variant % lines.len()].clone();
                let apart_s = clause.apart_s.unwrap_or(0) * if is_after { 1 } else { -1 };
                (0..clause.times.max(clause.servers).max(clause.subjects)).map(move |n| {
                    let about = (7 + n % clause.subjects).to_string();
                    (7 + n % clause.servers, apart_s, line.replace('7', &about))
                })
            });
            lines.collect::<Vec<_>>()
        };
        let id = format!("{}/{}", rule.id, cause.id);
        let role = needed().flat_map(|it| &it.tests).find(|test| test.capture == "role");
        let role = role.map_or("m", |test| &test.expected).to_uppercase();
        let is_reached = (0..8).any(|variant| {
            anchors.iter().any(|anchor| {
                let lines =
                    [around(false, variant), vec![(7, 0, anchor.clone())], around(true, variant)]
                        .concat();
                let mut reader = Reader::new(Lang::En);
                for (pid, apart_s, line) in lines {
                    let (minute, second) = ((1800 + apart_s) / 60, (1800 + apart_s) % 60);
                    let stamp = format!("{pid}:{role} 21 May 2025 19:{minute:02}:{second:02}.458");
                    reader.feed(format!("{stamp} # {line}\n").as_bytes()).unwrap();
                }
                let report = reader.finish();
                report.answer.iter().chain(&report.also).any(|answer| answer.id == id)
            })
        });
        if !is_reached {
            hidden.push(id);
        }
    }
    assert!(hidden.is_empty(), "no log gives {hidden:#?}");
}
