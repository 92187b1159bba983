//! Forms, the list, and whether every diagnosis can be reached.

use std::collections::BTreeSet;

use super::{
    clause::{Clause, Need, Side},
    *,
};

const ID: &str = "fea781a76cf0dc84b047bdee3f82112be362d483";

fn told(log: &str) -> Vec<LineGroup> {
    RuleSet::read(&source::edition("en")).explain(log)
}

#[test]
fn what_stands_in_front_of_a_line_does_not_matter() {
    let heads = [
        ("1058:S 23 Nov 08:35:10.091 # ", "08:35:10.091"),
        ("7941:M 20 Nov 2026 03:05:27.317 * ", "03:05:27.317"),
        ("[82462] 26 Nov 11:56:55.329 * ", "11:56:55.329"),
        ("redis-1  | 1:M 20 Nov 2026 03:05:27.317 - ", "03:05:27.317"),
        ("03:05:27.317 7001 # ", "03:05:27.317 7001"),
        ("", ""),
    ];
    for (head, at) in heads {
        let all = told(&format!("{head}Starting a failover election for epoch 13.\r\n"));
        assert_eq!((all.len(), all[0].weight), (1, Weight::New), "{head}");
        assert_eq!(all[0].at, at);
        assert_eq!(all[0].rule, "election.votes-asked");
        assert!(all[0].words.contains("13"), "{}", all[0].words);
    }
}

#[test]
fn gaps_hold_what_stands_there() {
    let fit = |form, text| template::Template::new(form).fit(text);
    assert_eq!(fit("a {x} b {y}", "a 1 b 2 b 3"), Some(vec![("x", "1"), ("y", "2 b 3")]));
    assert_eq!(fit("{x} of {y}.", "3 of 4."), Some(vec![("x", "3"), ("y", "4")]));
    assert_eq!(fit("all", "all"), Some(vec![]));
    assert_eq!(fit("a {x}a", "a a"), Some(vec![("x", "")]));
    for (form, text) in [("all", "all of it"), ("a{x}a", "a"), ("{x} of {y}.", "3 of 4")] {
        assert_eq!(fit(form, text), None, "{form}: {text}");
    }
    let value = |gap: &str| Some(if gap == "who" { template::short(ID) } else { "who" }.to_owned());
    assert_eq!(
        template::fill("{who} is {x}, says who?", value).unwrap(),
        "fea781a7 is who, says who?"
    );
}

#[test]
fn lines_that_say_the_same_are_one_and_unknown_ones_stay_as_they_are() {
    let all = told(
        "1:S 23 Nov 08:34:51.240 * MASTER <-> SLAVE sync started\n\
         1:S 23 Nov 08:34:52.240 * MASTER <-> REPLICA sync started\n\n\
         1:S 23 Nov 08:34:53.240 # Nobody ever wrote this\n\
         1:S 23 Nov 08:34:54.240 # Nobody ever wrote this\n",
    );
    let seen: Vec<_> = all.iter().map(|told| (told.line.as_str(), told.times)).collect();
    assert_eq!(seen, [("MASTER <-> SLAVE sync started", 2), ("Nobody ever wrote this", 2)]);
    assert_eq!((all[1].weight, all[1].words.as_str()), (Weight::Unknown, ""));
}

#[test]
fn diagnoses_are_complete_in_both_languages() {
    let ids: Vec<&str> = source::entries().map(|entry| entry.id).collect();
    let gaps = |words: &str| {
        words.split(['{', '}']).skip(1).step_by(2).map(String::from).collect::<BTreeSet<_>>()
    };
    let blocks = source::blocks();
    for (at, block) in blocks.iter().enumerate() {
        let parts: &[&str] = match block.sort {
            "case" | "finding" => &["what"],
            "because" | "reason" | "topic" | "candidate" => &["why", "do"],
            "cause" if block.words.len() > 2 => &["why", "do"],
            "cause" => &["why"],
            "advice" => &["do"],
            "phrase" => &["say"],
            other => panic!("`{other}` begins no block"),
        };
        let (_, gravity) = block.about.split_once(' ').unwrap_or_default();
        assert!(block.sort != "case" || rule_set::Importance::of(gravity).is_some(), "{block:?}");
        for part in parts {
            let of = |lang| {
                block.words.iter().find(|it| (it.0, it.1) == (*part, lang)).map(|it| gaps(it.2))
            };
            assert!(of("en").is_some() && of("en") == of("zh"), "{block:?}");
        }
        let is_cause = matches!(block.sort, "because" | "cause") && block.id != "not-shown";
        assert!(!is_cause || ["shown", "likely", "undecided"].contains(&block.about), "{block:?}");
        let (lists, clauses): (Vec<&str>, Vec<&str>) =
            block.clauses.iter().partition(|row| row.starts_with("candidates "));
        for id in lists.iter().flat_map(|row| row.split(' ').skip(1)) {
            let is_it = |other: &source::Block| (other.sort, other.id) == ("candidate", id);
            assert!(blocks.iter().any(is_it), "no candidate is called `{id}`");
        }
        for text in &clauses {
            let clause = Clause::read(text).unwrap_or_else(|| panic!("`{text}` is no clause"));
            for own in &clause.ids {
                let names = |id: &&str| timeline::matches_id(own, id);
                assert!(ids.iter().any(names), "no line is called `{own}`");
            }
        }
        let is_last = blocks.get(at + 1).is_none_or(|next| next.sort != "because");
        let always_holds = clauses.iter().all(|clause| clause.starts_with("show-"));
        assert!(block.sort != "because" || !is_last || always_holds, "{block:?} may not hold");
    }
}

/// A line that passes the tests of these clauses, in each form that it may have.
fn lines_for(clauses: &[&Clause<'_>]) -> Vec<String> {
    let entries =
        source::entries().filter(|entry| clauses.iter().all(|clause| clause.names(entry.id)));
    let tests = || clauses.iter().flat_map(|clause| &clause.tests);
    let value = |gap: &str| {
        let wanted = tests().filter_map(|test| match (test.is_reference, test.is_negated) {
            (true, true) if test.gap == gap => Some("8".to_owned()),
            (false, false)
                if test.gap == gap
                    || test.gap == "line" && ["why", "more", "dir", "addr"].contains(&gap) =>
            {
                let piece =
                    test.wanted.split('|').next()?.trim_start_matches('^').replace('_', " ");
                Some(piece.replace("@public", "203.0.113.7").replace("@huge", "9000000000000"))
            }
            _ => None,
        });
        let wanted = wanted.collect::<Vec<_>>().join(" ");
        Some(if wanted.is_empty() {
            if ["n", "offset"].contains(&gap) { "0" } else { "7" }.into()
        } else {
            wanted
        })
    };
    entries.flat_map(|entry| entry.forms).filter_map(|form| template::fill(form, value)).collect()
}

/// Each cause is the answer to some log that has just the lines that it asks for.
#[test]
fn no_diagnosis_hides_another() {
    let edition = source::edition("en");
    let rule_set = RuleSet::read(&edition);
    let mut hidden = Vec::new();
    for (case, cause) in
        rule_set.cases.iter().flat_map(|case| case.causes.iter().map(move |it| (case, it)))
    {
        let needed =
            || case.clauses.iter().chain(&cause.clauses).filter(|it| it.need == Need::Must);
        let anchors = lines_for(&needed().filter(|it| it.side == Side::Here).collect::<Vec<_>>());
        let around = |is_after: bool, variant: usize| {
            let clauses =
                needed().filter(|it| it.side != Side::Here && (it.side == Side::After) == is_after);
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
        let id = format!("{}/{}", case.id, cause.id);
        let role = needed().flat_map(|it| &it.tests).find(|test| test.gap == "role");
        let role = role.map_or("m", |test| test.wanted).to_uppercase();
        let is_reached = (0..8).any(|variant| {
            anchors.iter().any(|anchor| {
                let lines =
                    [around(false, variant), vec![(7, 0, anchor.clone())], around(true, variant)]
                        .concat();
                let mut reader = Reader::new(&rule_set);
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
