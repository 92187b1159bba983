//! What happened, why, and what is to be done?
//!
//! The diagnoses of `tutorial/logs/answers` are tried in their order, each on the latest line that it can
//! begin with; [`story`] says which of those that hold is the answer. A cause is named only if its own clauses
//! hold; the last cause of each diagnosis has none, and says what is usual as what is usual.

use std::collections::BTreeSet;

use super::{
    Answer, Book, Event, Proof, Report, Sentence, Told, Weight,
    clause::{Bound, Clause, Log, Need, Side, speaker, subject},
    form,
    story::{self, Finding, Gravity},
};

/// Answers in a report, with the first.
const ANSWERS: usize = 3;
/// They are chosen from so many.
const FINDINGS: usize = 8;
/// So many of the latest lines are tried as the anchor of a diagnosis.
const ANCHORS: usize = 24;
/// Lines that are quoted for one clause, and servers that a sentence names.
const QUOTED: usize = 4;

/// Something that happens to servers.
#[derive(Debug)]
pub(super) struct Case<'a> {
    pub(super) id: &'a str,
    pub(super) lesson: &'a str,
    pub(super) gravity: Gravity,
    pub(super) what: &'a str,
    /// The first finds the anchor.
    pub(super) clauses: Vec<Clause<'a>>,
    pub(super) causes: Vec<Cause<'a>>,
}

/// A reason for it, and its remedy.
#[derive(Debug)]
pub(super) struct Cause<'a> {
    pub(super) id: &'a str,
    pub(super) why: &'a str,
    pub(super) next: &'a str,
    pub(super) clauses: Vec<Clause<'a>>,
}

/// What words of the operating system, or names of parts of a server, mean in whatever line they stand.
#[derive(Debug)]
pub(super) struct Reason<'a> {
    pub(super) id: &'a str,
    pub(super) why: &'a str,
    pub(super) next: &'a str,
    /// The words in small letters, with `|` between them.
    pub(super) signs: &'a str,
}

/// One diagnosis on one anchor.
#[derive(Clone)]
struct Trial<'a> {
    book: &'a Book<'a>,
    log: &'a Log<'a>,
    anchor: usize,
    bound: Bound<'a>,
    /// The servers that a clause has counted.
    crowd: Vec<String>,
    /// Whether this is the second round, for trouble that is over.
    may_have_ended: bool,
}

impl Reason<'_> {
    /// Its meaning, where no sentence has quoted it.
    fn alone(&self, book: &Book<'_>) -> String {
        joined_tightly(&[book.phrase("reason"), self.why].join(" "))
    }
}

impl<'a> Case<'a> {
    /// Cases whose ids begin alike are views of one thing.
    fn family(&self) -> &'a str {
        self.id.split('.').next().unwrap_or_default()
    }
}

/// The answer, then what else there is to say.
pub(super) fn find(book: &Book<'_>, report: &Report, alarm: Option<&Told>) -> Vec<Answer> {
    let log = Log::new(&report.events);
    let (quiet, loud): (Vec<_>, Vec<_>) =
        book.cases.iter().partition(|case| case.family() == "quiet");
    let mut findings = diagnose(book, &log, &loud, false);
    let is_calm = findings.iter().all(|it| it.gravity == Gravity::Usual);
    if is_calm {
        let ended = diagnose(book, &log, &loud, true).into_iter().next();
        findings.extend(ended.filter(|it| findings.is_empty() || it.gravity < Gravity::Usual));
    }
    let mut answers = story::in_order(findings);
    // An error that no diagnosis covers may be the very trouble.
    let errors = || {
        report.groups.iter().filter(|told| told.weight == Weight::Bad && !is_advice(told, report))
    };
    let has_reason = |told: &&Told| book.reason(&told.line).is_some();
    let bad = errors().rfind(has_reason).or_else(|| errors().next_back());
    if answers.is_empty() && bad.is_none() && alarm.is_none() {
        answers = story::in_order(diagnose(book, &log, &quiet, false));
    }
    answers.truncate(ANSWERS);
    if answers.is_empty() && report.lines > 0 {
        answers.push(without_diagnosis(book, report, bad, alarm));
    }
    // No diagnosis can have used a line that is not known, however plain its reason is.
    let mut is_told = answers.first().is_some_and(|first| first.id.starts_with("alarming"));
    let has_no_cause = |first: &&mut Answer| first.id.ends_with("/not-shown") && !is_calm;
    if let Some((first, alarm)) = answers.first_mut().filter(has_no_cause).zip(alarm) {
        first.why.text = joined_tightly(&[&first.why.text, book.phrase("but")].join(" "));
        first.why.proof.push(proof(alarm));
        is_told = book.reason(&alarm.line).is_none();
    }
    let matters = alarm.is_some_and(|alarm| is_calm || has_reason(&alarm));
    if !is_told && answers.len() < ANSWERS && matters {
        answers.push(without_diagnosis(book, report, None, alarm));
    }
    answers
}

/// The cases that hold; none of them begins with a kind of line that an earlier one has quoted.
fn diagnose<'e>(
    book: &Book<'_>,
    log: &Log<'e>,
    cases: &[&Case<'_>],
    may_have_ended: bool,
) -> Vec<Finding<'e>> {
    let (mut answers, mut families, mut quoted) = (Vec::new(), BTreeSet::new(), BTreeSet::new());
    let id = |place: usize| log.events.get(place).map(|event| event.id.as_str());
    for case in cases {
        let is_open = answers.len() < FINDINGS && !families.contains(case.family());
        let Some(first) = case.clauses.first().filter(|_| is_open) else { continue };
        let candidates = first.candidates(log, &Bound::new());
        let anchors = candidates.iter().copied().rev().take(ANCHORS);
        let found = anchors.filter(|&anchor| !quoted.contains(&id(anchor))).find_map(|anchor| {
            let (bound, crowd) = (vec![("", anchor)], Vec::new());
            Trial { book, log, anchor, bound, crowd, may_have_ended }
                .run(case)
                .zip(log.events.get(anchor))
        });
        if let Some(((answer, places), anchor)) = found {
            families.insert(case.family());
            quoted.extend(places.into_iter().map(id));
            let began_ms = candidates.iter().find_map(|&place| log.events.get(place)?.time_ms);
            answers.push(Finding { answer, gravity: case.gravity, anchor, began_ms });
        }
    }
    answers
}

/// Whether a line only warns of a setting of the machine, or of a server that a script did not reach yet.
fn is_advice(told: &Told, report: &Report) -> bool {
    let is_mild =
        |id: &str| id.starts_with("advice.") || matches!(id, "cli.unreachable" | "app.unreachable");
    // A server goes on without an address that is optional.
    let is_passed = |event: &Event| {
        event.id == "port.error"
            && report.events.iter().any(|it| {
                it.id == "server.ready"
                    && it.pid == event.pid
                    && it.number > event.number
                    && it.who == event.who
            })
    };
    report
        .events
        .iter()
        .any(|event| event.line == told.line && (is_mild(&event.id) || is_passed(event)))
}

/// The latest of the known lines that matter most.
fn weightiest(report: &Report) -> Option<&Told> {
    let of = |weight| report.groups.iter().rfind(|told| told.weight == weight);
    [Weight::Bad, Weight::New, Weight::Step].into_iter().find_map(of)
}

fn proof(told: &Told) -> Proof {
    let who = told.who.first().cloned().unwrap_or_default();
    Proof { who, at: told.at.clone(), number: told.number, line: told.line.clone() }
}

/// The weightiest line speaks for itself.
fn without_diagnosis(
    book: &Book<'_>,
    report: &Report,
    bad: Option<&Told>,
    alarm: Option<&Told>,
) -> Answer {
    // With nothing else to tell, the line of a start script counts as much as a server's.
    let alarm = alarm.or_else(|| report.unknown.iter().rfind(|it| book.reason(&it.line).is_some()));
    let (id, told) = match (bad, report.unknown.last()) {
        (Some(bad), _) => ("other", Some(bad)),
        (None, _) if alarm.is_some() => ("alarming", alarm),
        (None, Some(unknown)) if report.groups.is_empty() => ("unknown", Some(unknown)),
        (None, _) => ("routine", weightiest(report)),
    };
    let sentence = |part: &str| Sentence {
        text: book.phrase(&format!("{id}-{part}")).into(),
        proof: Vec::new(),
    };
    let (mut what, why, next) = (sentence("what"), sentence("why"), sentence("next"));
    if let Some(told) = told {
        what.text = joined_tightly([&*what.text, &told.words].join(" ").trim_end());
        what.proof.push(proof(told));
    }
    let lesson = told.map(|told| told.lesson.clone()).unwrap_or_default();
    let mut answer = Answer { id: id.into(), what, why, next, lesson, ..Answer::default() };
    let line = told.filter(|_| id != "routine").map_or("", |told| &told.line);
    let reason = book.reason(line).map(|it| (it, it.alone(book)));
    let topic = || book.topic(line).filter(|_| id != "unknown").map(|it| (it, it.why.into()));
    if let Some((reason, why)) = reason.or_else(topic) {
        answer.id = format!("{id}/{}", reason.id);
        (answer.why.text, answer.next.text) = (why, reason.next.into());
    }
    answer
}

impl<'a> Trial<'a> {
    /// The answer, and the places of the lines that it quotes.
    fn run(mut self, case: &'a Case<'a>) -> Option<(Answer, Vec<usize>)> {
        let shown = self.holds(&case.clauses)?;
        let mut what = self.sentence(case.what, &shown)?;
        // Whatever had not ended was found in the first round.
        if self.may_have_ended {
            what.text = form::fill(self.book.phrase("ended"), |_| Some(what.text.clone()))?;
        }
        case.causes.iter().find_map(|cause| {
            let mut trial = self.clone();
            let mut because = trial.holds(&cause.clauses)?;
            because.retain(|place| !shown.contains(place));
            let mut why = trial.sentence(cause.why, &because)?;
            let only_quotes = matches!(cause.id, "system" | "said");
            if let Some(reason) = self.book.reason(&why.text).filter(|_| only_quotes) {
                why.text = joined_tightly(&[&why.text, reason.why].join(" "));
            }
            let mut next = trial.sentence(cause.next, &[])?;
            // The first line may say itself what no cause has asked it for.
            let own = self.log.events.get(self.anchor).and_then(|it| self.book.reason(&it.line));
            if let Some(reason) = own.filter(|_| cause.id == "not-shown") {
                (why.text, next.text) = (reason.alone(self.book), reason.next.into());
            }
            let answer = Answer {
                id: format!("{}/{}", case.id, cause.id),
                what: what.clone(),
                why,
                next,
                lesson: case.lesson.into(),
                ..Answer::default()
            };
            Some((answer, [shown.clone(), because].concat()))
        })
    }

    /// The lines that show it, if all clauses hold.
    fn holds(&mut self, clauses: &'a [Clause<'a>]) -> Option<Vec<usize>> {
        let mut shown = BTreeSet::new();
        for clause in clauses {
            let mut found = clause.found(self.log, self.anchor, &self.bound);
            match (clause.need, found.first()) {
                (Need::Must, None) | (Need::MustNot, Some(_)) => return None,
                (Need::Ends, Some(_)) if !self.may_have_ended => return None,
                (Need::Must | Need::May, Some(&nearest)) if !clause.label.is_empty() => {
                    self.bound.push((clause.label, nearest));
                }
                (Need::Must | Need::May | Need::MustNot | Need::Ends, _) => {}
            }
            if clause.servers.max(clause.subjects) > 1 && clause.side != Side::Here {
                self.count(&mut found, clause.subjects > 1);
                shown.extend(found.into_iter().take(QUOTED));
            } else {
                shown.extend(found.into_iter().take(clause.times.min(QUOTED)));
            }
        }
        Some(shown.into_iter().collect())
    }

    /// Keeps one line for each server that writes, or that is written about, and remembers their names.
    fn count(&mut self, found: &mut Vec<usize>, by_subject: bool) {
        let events = self.log.events;
        let key = |it: &'a Event| if by_subject { (subject(it), 0, None) } else { speaker(it) };
        let mut seen = BTreeSet::new();
        found.retain(|&at| events.get(at).is_some_and(|it| seen.insert(key(it))));
        let name = |event: &Event| {
            let writer = || self.name(event).or_else(|| Some(format!("pid {}", event.pid?)));
            let name =
                if by_subject { event.value("who").map(|it| self.called(it)) } else { writer() };
            name.unwrap_or_else(|| self.book.phrase("server").into())
        };
        let in_order: BTreeSet<usize> = found.iter().copied().collect();
        self.crowd = in_order.into_iter().filter_map(|at| events.get(at)).map(name).collect();
    }

    fn sentence(&self, words: &str, shown: &[usize]) -> Option<Sentence> {
        let mut text = form::fill(words, |gap| self.value(gap))?;
        // A name keeps its small letter; "the replica" does not.
        let is_role = ["master", "replica", "sentinel", "server"]
            .iter()
            .any(|role| text.starts_with(self.book.phrase(role)));
        if let Some(first) = text.get_mut(..1).filter(|_| is_role) {
            first.make_ascii_uppercase();
        }
        let quote = |event: &Event| Proof {
            who: self.name(event).unwrap_or_default(),
            at: event.at.clone(),
            number: event.number,
            line: event.line.clone(),
        };
        let proof =
            shown.iter().filter_map(|&place| self.log.events.get(place)).map(quote).collect();
        Some(Sentence { text: joined_tightly(&text), proof })
    }

    fn value(&self, gap: &str) -> Option<String> {
        if gap == "all" {
            return self.all();
        }
        let (label, gap) = gap.split_once('.').unwrap_or(("", gap));
        let event = self.log.labelled(&self.bound, label)?;
        if gap == "I" {
            let role = match event.role {
                Some('X') => "sentinel",
                Some('S') => "replica",
                Some('M') if !label.is_empty() => "master",
                None if event.id.starts_with("sentinel.") => "sentinel",
                None if event.id.starts_with("replica.") || event.id.starts_with("election.") => {
                    "replica"
                }
                _ => "server",
            };
            return Some(if event.who.is_empty() {
                self.book.phrase(role).into()
            } else {
                event.who.clone()
            });
        }
        if gap == "span" {
            let seconds =
                (event.time_ms? - self.log.events.get(self.anchor)?.time_ms?).abs() / 1000;
            let (unit, n) =
                if seconds < 120 { ("seconds", seconds) } else { ("minutes", seconds / 60) };
            return form::fill(self.book.phrase(unit), |_| Some(n.to_string()));
        }
        event.value(gap).filter(|value| !value.is_empty()).map(|value| self.called(value))
    }

    /// A value for reading. A server that says its ID when it starts is called by its name.
    fn called(&self, value: &str) -> String {
        let is_it =
            |it: &&Event| it.id.starts_with("myself.") && it.value("who") == form::node_id(value);
        let own = self.log.events.iter().rfind(is_it).filter(|it| !it.who.is_empty());
        own.map_or_else(|| form::short(value).into(), |own| own.who.clone())
    }

    /// What the writer of a line is called, if it has a name or needs one.
    fn name(&self, event: &Event) -> Option<String> {
        if !event.who.is_empty() {
            return Some(event.who.clone());
        }
        let unnamed = &self.log.unnamed;
        let place =
            unnamed.iter().position(|it| *it == event.writer).filter(|_| unnamed.len() > 1)?;
        form::fill(self.book.phrase("nth"), |_| Some((place + 1).to_string()))
    }

    /// `redis-4 and redis-5`
    fn all(&self) -> Option<String> {
        let mut names = self.crowd.clone();
        if names.len() > QUOTED + 1 {
            let more = names.split_off(QUOTED).len();
            names.push(form::fill(self.book.phrase("others"), |_| Some(more.to_string()))?);
        }
        let two = |phrase: &str, a: String, b: String| {
            form::fill(self.book.phrase(phrase), |gap| {
                Some(if gap == "a" { a.clone() } else { b.clone() })
            })
        };
        let (last, mut names) = (names.pop()?, names.into_iter());
        let first = names.next()?;
        two("and", names.try_fold(first, |list, name| two("comma", list, name))?, last)
    }
}

/// Chinese has a blank beside a name in letters, but none beside a name in its own characters.
fn joined_tightly(text: &str) -> String {
    let is_wide = |c: Option<char>| {
        c.is_some_and(|c| matches!(c, '\u{3000}'..='\u{9fff}' | '\u{ff00}'..='\u{ffef}'))
    };
    let mut out = String::new();
    for piece in text.split(' ') {
        if !(out.is_empty() || is_wide(out.chars().next_back()) && is_wide(piece.chars().next())) {
            out.push(' ');
        }
        out.push_str(piece);
    }
    out
}
