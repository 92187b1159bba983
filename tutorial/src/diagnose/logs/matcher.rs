//! Finds the rules that match a log.
//!
//! Rules are tried in order, each on its latest possible anchors. The first cause whose clauses
//! hold is reported.

use std::collections::BTreeSet;

use super::{
    Answer, Event, Sentence,
    clause::{Bindings, Clause, EventIndex, Presence, Side, subject, writer_key},
    render::Renderer,
    rule_set::{RULE_MESSAGES, RULE_SET, Rule},
    timeline::Line,
};

/// The most rules that are matched in one log.
const MATCHES_MAX: usize = 8;
/// Only this many of the latest candidates are tried as a rule's anchor.
const ANCHORS_MAX: usize = 24;
/// The most lines that are quoted for one clause.
const QUOTED_MAX: usize = 4;

/// Matches rules against one log.
#[derive(Debug)]
pub(super) struct Matcher<'a> {
    renderer: &'a Renderer<'a>,
    log: EventIndex<'a>,
    /// The lines that a finding explains. They cannot be anchors.
    explained: &'a BTreeSet<Line>,
}

/// A rule that matches.
#[derive(Debug)]
pub(super) struct Match<'a> {
    pub(super) rule: &'a Rule,
    pub(super) answer: Answer,
    /// The anchor that matched, and the earliest candidate for it.
    pub(super) anchor: Line,
    pub(super) first: Line,
}

/// The evaluation of one rule on one anchor.
#[derive(Clone)]
struct Evaluation<'a> {
    renderer: &'a Renderer<'a>,
    log: &'a EventIndex<'a>,
    anchor: Line,
    bindings: Bindings<'a>,
    /// The servers that a clause has counted.
    counted_servers: Vec<String>,
    /// Whether this is the second pass, which looks for problems that have ended.
    may_have_ended: bool,
}

impl<'a> Matcher<'a> {
    pub(super) fn new(renderer: &'a Renderer<'a>, explained: &'a BTreeSet<Line>) -> Self {
        Self { renderer, log: EventIndex::new(renderer.timeline), explained }
    }

    /// The rules that match. An event ID that one match quotes cannot anchor a later one.
    pub(super) fn matches(&self, rules: &[&'a Rule], may_have_ended: bool) -> Vec<Match<'a>> {
        let (mut matches, mut families, mut quoted) =
            (Vec::new(), BTreeSet::new(), BTreeSet::new());
        let (renderer, log) = (self.renderer, &self.log);
        let id = |line: Line| log.events[line].id.as_str();
        for &rule in rules {
            let is_open = matches.len() < MATCHES_MAX && !families.contains(rule.family());
            let Some(first) = rule.clauses.first().filter(|_| is_open) else { continue };
            let mut candidates = first.candidates(log, &Bindings::new());
            candidates.retain(|line| !self.explained.contains(line));
            let anchors = candidates.iter().copied().rev().take(ANCHORS_MAX);
            let found = anchors.filter(|&line| !quoted.contains(id(line))).find_map(|anchor| {
                let (bindings, counted_servers) = (vec![("", anchor)], Vec::new());
                let evaluation =
                    Evaluation { renderer, log, anchor, bindings, counted_servers, may_have_ended };
                Some((evaluation.run(rule)?, anchor))
            });
            if let Some(((answer, lines), anchor)) = found {
                families.insert(rule.family());
                quoted.extend(lines.into_iter().map(id));
                matches.push(Match { rule, answer, anchor, first: candidates[0] });
            }
        }
        matches
    }
}

impl<'a> Evaluation<'a> {
    /// The answer, and the lines that it quotes.
    fn run(mut self, rule: &'a Rule) -> Option<(Answer, Vec<Line>)> {
        let renderer = self.renderer;
        let evidence = self.evaluate(&rule.clauses)?;
        let id = format!("{}.what", rule.message());
        let mut text = renderer.sentence(&RULE_MESSAGES, &id, &|variable| self.value(variable))?;
        // A problem that has not ended would have matched in the first pass.
        if self.may_have_ended {
            text = renderer.format("answer-ended", &[("what", &text)]);
        }
        let what = Sentence { text, proof: renderer.quotes(&evidence) };
        rule.causes.iter().find_map(|cause| {
            let mut evaluation = self.clone();
            let mut cause_lines = evaluation.evaluate(&cause.clauses)?;
            cause_lines.retain(|line| !evidence.contains(line));
            let message = rule.cause_message(cause);
            let mut answer = renderer
                .cause(cause, &message, Vec::new(), &|variable| evaluation.value(variable))?;
            answer.why.proof = renderer.quotes(&cause_lines);
            let only_quotes = matches!(cause.id.as_str(), "system" | "said");
            if let Some(error) = RULE_SET.system_error(&answer.why.text).filter(|_| only_quotes) {
                answer.why.text = renderer.explain_system_error(&answer.why.text, error);
            }
            // The anchor may quote a system error that none of the causes tests for.
            let quoted_error = RULE_SET.system_error(&self.log.events[self.anchor].line);
            if let Some(error) = quoted_error.filter(|_| cause.id == "not-shown") {
                renderer.apply_system_error(&mut answer, error);
            }
            if self.may_have_ended {
                answer.advice.text =
                    renderer.format("answer-if-again", &[("advice", &answer.advice.text)]);
            }
            let (id, lesson) = (format!("{}/{}", rule.id, cause.id), rule.lesson.clone());
            let answer = Answer { id, what: what.clone(), lesson, ..answer };
            Some((answer, [evidence.clone(), cause_lines].concat()))
        })
    }

    /// The lines to quote, or `None` if a clause does not hold.
    fn evaluate(&mut self, clauses: &'a [Clause]) -> Option<Vec<usize>> {
        let mut evidence = BTreeSet::new();
        for clause in clauses {
            let mut found = clause.find_around(self.log, self.anchor, &self.bindings);
            match (clause.presence, found.first()) {
                (Presence::Required, None) | (Presence::Forbidden, Some(_)) => return None,
                (Presence::EndsProblem, Some(_)) if !self.may_have_ended => return None,
                (Presence::Required | Presence::Optional, Some(&nearest))
                    if !clause.label.is_empty() =>
                {
                    self.bindings.push((&clause.label, nearest));
                }
                (
                    Presence::Required
                    | Presence::Optional
                    | Presence::Forbidden
                    | Presence::EndsProblem,
                    _,
                ) => {}
            }
            if clause.servers.max(clause.subjects) > 1 && clause.side != Side::Anchor {
                self.count_servers(&mut found, clause.subjects > 1);
                evidence.extend(found.into_iter().take(QUOTED_MAX));
            } else {
                evidence.extend(found.into_iter().take(clause.times.min(QUOTED_MAX)));
            }
        }
        Some(evidence.into_iter().collect())
    }

    /// Keeps one line for each server that writes, or that is written about, and remembers their names.
    fn count_servers(&mut self, found: &mut Vec<Line>, by_subject: bool) {
        let (events, renderer) = (self.log.events, self.renderer);
        let key = |it: &'a Event| if by_subject { (subject(it), 0, None) } else { writer_key(it) };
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
        self.counted_servers =
            found.iter().copied().collect::<BTreeSet<_>>().into_iter().map(name).collect();
    }

    fn value(&self, variable: &str) -> Option<String> {
        let renderer = self.renderer;
        if variable == "all" {
            return (self.counted_servers.len() > 1)
                .then(|| renderer.list(self.counted_servers.clone()));
        }
        let (label, variable) = variable.split_once('-').unwrap_or(("", variable));
        let line = self.bindings.iter().find(|(name, _)| *name == label)?.1;
        let event = &self.log.events[line];
        match variable {
            "writer" if !label.is_empty() && event.role == Some('M') => {
                renderer.writer(line).or_else(|| Some(renderer.text("unnamed-master")))
            }
            "writer" => Some(renderer.writer_or_role(line)),
            "span" => Some(renderer.duration(renderer.timeline.elapsed_ms(self.anchor, line)?)),
            _ => event.value(variable).filter(|it| !it.is_empty()).map(|it| renderer.value(it)),
        }
    }
}
