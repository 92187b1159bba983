//! Which cases of `tutorial/logs/answers` hold?
//!
//! They are tried in their order, each on the latest line that it can begin with. A cause is named only if
//! its own clauses hold; the last cause of each case has none.

use std::collections::BTreeSet;

use super::{
    Answer, Event, Sentence,
    clause::{Bound, Clause, Log, Need, Side, speaker, subject},
    render::Renderer,
    rule_set::{RULE_MESSAGES, RULE_SET, Rule},
    timeline::Line,
};

/// So many cases are told apart in one log.
const MATCHES: usize = 8;
/// So many of the latest lines are tried as the anchor of a case.
const ANCHORS: usize = 24;
/// Lines that are quoted for one clause.
const QUOTED: usize = 4;

/// Tries cases on one log.
#[derive(Debug)]
pub(super) struct Rules<'a> {
    renderer: &'a Renderer<'a>,
    log: Log<'a>,
    /// The lines that a finding accounts for. No case begins with one.
    explained: &'a BTreeSet<Line>,
}

/// A case that holds.
#[derive(Debug)]
pub(super) struct Match<'a> {
    pub(super) case: &'a Rule,
    pub(super) answer: Answer,
    /// The line that it begins with, and the first that it could begin with.
    pub(super) anchor: Line,
    pub(super) first: Line,
}

/// One case on one anchor.
#[derive(Clone)]
struct Trial<'a> {
    renderer: &'a Renderer<'a>,
    log: &'a Log<'a>,
    anchor: Line,
    bound: Bound<'a>,
    /// The servers that a clause has counted.
    crowd: Vec<String>,
    /// Whether this is the second round, for trouble that is over.
    may_have_ended: bool,
}

impl<'a> Rules<'a> {
    pub(super) fn new(renderer: &'a Renderer<'a>, explained: &'a BTreeSet<Line>) -> Self {
        Self { renderer, log: Log::new(renderer.timeline), explained }
    }

    /// The cases that hold; none of them begins with a kind of line that an earlier one has quoted.
    pub(super) fn matches(&self, cases: &[&'a Rule], may_have_ended: bool) -> Vec<Match<'a>> {
        let (mut matches, mut families, mut quoted) =
            (Vec::new(), BTreeSet::new(), BTreeSet::new());
        let (renderer, log) = (self.renderer, &self.log);
        let id = |line: Line| log.events[line].id.as_str();
        for &case in cases {
            let is_open = matches.len() < MATCHES && !families.contains(case.family());
            let Some(first) = case.clauses.first().filter(|_| is_open) else { continue };
            let mut candidates = first.candidates(log, &Bound::new());
            candidates.retain(|line| !self.explained.contains(line));
            let anchors = candidates.iter().copied().rev().take(ANCHORS);
            let found = anchors.filter(|&line| !quoted.contains(id(line))).find_map(|anchor| {
                let (bound, crowd) = (vec![("", anchor)], Vec::new());
                let trial = Trial { renderer, log, anchor, bound, crowd, may_have_ended };
                Some((trial.run(case)?, anchor))
            });
            if let Some(((answer, lines), anchor)) = found {
                families.insert(case.family());
                quoted.extend(lines.into_iter().map(id));
                matches.push(Match { case, answer, anchor, first: candidates[0] });
            }
        }
        matches
    }
}

impl<'a> Trial<'a> {
    /// The answer, and the lines that it quotes.
    fn run(mut self, case: &'a Rule) -> Option<(Answer, Vec<Line>)> {
        let renderer = self.renderer;
        let shown = self.holds(&case.clauses)?;
        let id = format!("{}.what", case.message());
        let mut text = renderer.sentence(&RULE_MESSAGES, &id, &|gap| self.value(gap))?;
        // Whatever had not ended was found in the first round.
        if self.may_have_ended {
            text = renderer.format("answer-ended", &[("what", &text)]);
        }
        let what = Sentence { text, proof: renderer.quotes(&shown) };
        case.causes.iter().find_map(|cause| {
            let mut trial = self.clone();
            let mut because = trial.holds(&cause.clauses)?;
            because.retain(|line| !shown.contains(line));
            let message = case.cause_message(cause);
            let mut answer =
                renderer.cause(cause, &message, Vec::new(), &|gap| trial.value(gap))?;
            answer.why.proof = renderer.quotes(&because);
            let only_quotes = matches!(cause.id.as_str(), "system" | "said");
            if let Some(reason) = RULE_SET.system_error(&answer.why.text).filter(|_| only_quotes) {
                answer.why.text = renderer.explain_system_error(&answer.why.text, reason);
            }
            // The first line may say itself what no cause has asked it for.
            let own = RULE_SET.system_error(&self.log.events[self.anchor].line);
            if let Some(reason) = own.filter(|_| cause.id == "not-shown") {
                renderer.apply_system_error(&mut answer, reason);
            }
            if self.may_have_ended {
                answer.next.text =
                    renderer.format("answer-if-again", &[("advice", &answer.next.text)]);
            }
            let (id, lesson) = (format!("{}/{}", case.id, cause.id), case.lesson.clone());
            let answer = Answer { id, what: what.clone(), lesson, ..answer };
            Some((answer, [shown.clone(), because].concat()))
        })
    }

    /// The lines that show it, if all clauses hold.
    fn holds(&mut self, clauses: &'a [Clause]) -> Option<Vec<usize>> {
        let mut shown = BTreeSet::new();
        for clause in clauses {
            let mut found = clause.found(self.log, self.anchor, &self.bound);
            match (clause.need, found.first()) {
                (Need::Must, None) | (Need::MustNot, Some(_)) => return None,
                (Need::Ends, Some(_)) if !self.may_have_ended => return None,
                (Need::Must | Need::May, Some(&nearest)) if !clause.label.is_empty() => {
                    self.bound.push((&clause.label, nearest));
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
    fn count(&mut self, found: &mut Vec<Line>, by_subject: bool) {
        let (events, renderer) = (self.log.events, self.renderer);
        let key = |it: &'a Event| if by_subject { (subject(it), 0, None) } else { speaker(it) };
        let mut seen = BTreeSet::new();
        found.retain(|&line| seen.insert(key(&events[line])));
        let name = |line: Line| {
            let name = if by_subject {
                events[line].value("who").map(|who| renderer.value(who))
            } else {
                renderer.writer(line).or_else(|| Some(format!("pid {}", events[line].pid?)))
            };
            name.unwrap_or_else(|| renderer.text("unnamed-server"))
        };
        self.crowd = found.iter().copied().collect::<BTreeSet<_>>().into_iter().map(name).collect();
    }

    fn value(&self, gap: &str) -> Option<String> {
        let renderer = self.renderer;
        if gap == "all" {
            return (self.crowd.len() > 1).then(|| renderer.list(self.crowd.clone()));
        }
        let (label, gap) = gap.split_once('-').unwrap_or(("", gap));
        let line = self.bound.iter().find(|(name, _)| *name == label)?.1;
        let event = &self.log.events[line];
        match gap {
            "writer" if !label.is_empty() && event.role == Some('M') => {
                renderer.writer(line).or_else(|| Some(renderer.text("unnamed-master")))
            }
            "writer" => Some(renderer.writer_or_role(line)),
            "span" => Some(renderer.duration(renderer.timeline.elapsed_ms(self.anchor, line)?)),
            _ => event.value(gap).filter(|it| !it.is_empty()).map(|it| renderer.value(it)),
        }
    }
}
