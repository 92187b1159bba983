//! Chooses and orders the answers of a report: what happened, why, and what to do.
//!
//! Answers come from `findings` about the timeline, and from the rules that `matcher` finds. If
//! there are none, the most important line is explained instead.

use std::cmp::Reverse;

use super::{
    Answer, Certainty, Event, LineGroup, QuotedLine, Report, Sentence, Weight,
    findings::{Analysis, Finding, Severity},
    matcher::{Match, Matcher},
    render::{Renderer, join_sentences},
    rule_set::{Importance, RULE_SET},
    timeline::{Episode, EpisodeKind, Line, Timeline, has_id},
};
use crate::diagnose::{messages::MESSAGES, status::State};

/// The most answers in a report.
const ANSWERS_MAX: usize = 3;
/// A problem that begins this long after the last line of another is not a consequence of it.
const UNRELATED_MS: i64 = 3_600_000;

/// The priority of an answer, highest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// A break-in.
    Lasting,
    DataLoss,
    /// A server does not start, has crashed or cannot save, which explains much else.
    Broken,
    Down,
    /// Any other problem that has not ended.
    Ongoing,
    /// A failure that is over.
    Over,
    /// A replication link that broke and works again.
    Recovered,
    Minor,
    /// A problem that ended long before another one began.
    Old,
    Routine,
    Trivial,
}

/// An answer with its sort keys.
struct Entry {
    answer: Answer,
    rank: Rank,
    first: Line,
    last: Line,
}

/// The main answer, followed by the secondary ones.
pub(super) fn find(
    renderer: &Renderer<'_>,
    analysis: &Analysis<'_>,
    report: &Report,
    unknown_error: Option<&LineGroup>,
) -> Vec<Answer> {
    let timeline = renderer.timeline;
    let matcher = Matcher::new(renderer, &analysis.explained);
    let (quiet, problems): (Vec<_>, Vec<_>) =
        RULE_SET.rules.iter().partition(|rule| rule.family() == "quiet");
    let matches = |rules, may_have_ended| {
        matcher.matches(rules, may_have_ended).into_iter().map(|it| Entry::from_match(timeline, it))
    };
    let mut entries: Vec<Entry> =
        analysis.findings.iter().filter_map(|it| Entry::from_finding(renderer, it)).collect();
    // Among problems that are over, the latest comes first.
    entries.sort_by_key(|it| (it.rank, Reverse((it.rank >= Rank::Over).then_some(it.first))));
    entries.extend(matches(&problems, false));
    if entries.iter().all(|it| it.rank > Rank::Over) {
        let ended =
            matches(&problems, true).find(|it| it.rank <= Rank::Recovered || entries.is_empty());
        entries.extend(ended.map(|it| Entry { rank: it.rank.max(Rank::Over), ..it }));
    }
    let is_routine = entries.iter().all(|it| it.rank >= Rank::Routine);
    // An error that no diagnosis covers may be the actual problem.
    let errors = || {
        let is_explained = |group: &LineGroup| {
            analysis.explained.iter().any(|&it| timeline.events[it].line == group.line)
        };
        report.groups.iter().filter(move |group| {
            group.weight == Weight::Problem && !is_harmless(group, report) && !is_explained(group)
        })
    };
    let has_system_error = |group: &&LineGroup| RULE_SET.system_error(&group.line).is_some();
    let known_error = errors().rfind(has_system_error).or_else(|| errors().next_back());
    if known_error.is_none()
        && unknown_error.is_none()
        && entries.iter().all(|it| it.rank == Rank::Trivial)
    {
        match analysis.no_failure() {
            Some(finding) => entries.extend(Entry::from_finding(renderer, &finding)),
            None if entries.is_empty() => entries.extend(matches(&quiet, false)),
            None => {}
        }
    }
    let mut answers = sort_by_rank(timeline, entries);
    answers.truncate(ANSWERS_MAX);
    if answers.is_empty() && report.lines > 0 {
        answers.push(fallback_answer(renderer, report, known_error, unknown_error));
    }
    // No diagnosis takes unknown lines into account, so one that looks like an error is pointed
    // out.
    let mut is_reported = answers.first().is_some_and(|first| first.id.starts_with("alarming"));
    let has_no_cause = |first: &&mut Answer| {
        first.certainty == Certainty::Undecided && first.id.contains('/') && !is_routine
    };
    if let Some((first, unknown_error)) =
        answers.first_mut().filter(has_no_cause).zip(unknown_error)
    {
        first.why.text = join_sentences(&first.why.text, &renderer.text("answer-unknown-error"));
        first.why.proof.push(proof(unknown_error));
        is_reported = RULE_SET.system_error(&unknown_error.line).is_none();
    }
    let matters =
        unknown_error.is_some_and(|unknown_error| is_routine || has_system_error(&unknown_error));
    if !is_reported && answers.len() < ANSWERS_MAX && matters {
        answers.push(fallback_answer(renderer, report, None, unknown_error));
    }
    answers
}

impl Entry {
    fn from_finding(renderer: &Renderer<'_>, finding: &Finding) -> Option<Self> {
        let rank = match (finding.severity, finding.state) {
            (Severity::DataLoss, _) => Rank::DataLoss,
            (_, State::Down) => Rank::Down,
            (_, State::Degraded | State::Unknown) => Rank::Ongoing,
            (Severity::Incident, State::Up) => Rank::Over,
            (Severity::Minor, State::Up) => Rank::Recovered,
            (Severity::Routine, State::Up) => Rank::Routine,
            (Severity::Trivial, State::Up) => Rank::Trivial,
        };
        let (first, last) = finding.span();
        let answer = finding.answer(renderer);
        debug_assert!(answer.is_some(), "a text or a value is missing for {finding:?}");
        Some(Self { answer: answer?, rank, first, last })
    }

    fn from_match(timeline: &Timeline<'_>, found: Match<'_>) -> Self {
        let Match { rule, answer, anchor, first } = found;
        let has_synced = || {
            let mut syncs = timeline
                .episodes
                .iter()
                .filter(|it| matches!(it.kind, EpisodeKind::Sync | EpisodeKind::ServeSync));
            let last = syncs.rfind(|it| timeline.server(it.first()) == timeline.server(anchor));
            last.and_then(Episode::success).is_some_and(|line| line > anchor)
        };
        let rank = match (rule.importance, rule.family()) {
            (Importance::Lasting, _) => Rank::Lasting,
            (Importance::Major, "start" | "crash" | "save") => Rank::Broken,
            (Importance::Major, "copy" | "resync") if has_synced() => Rank::Recovered,
            (Importance::Major, _) => Rank::Ongoing,
            (Importance::Minor, _) => Rank::Minor,
            (Importance::Routine, _) => Rank::Trivial,
        };
        Self { answer, rank, first, last: anchor }
    }
}

/// Sorts the answers by rank, and drops repeats. The sort is stable, so causes stay before their
/// consequences.
fn sort_by_rank(timeline: &Timeline<'_>, mut entries: Vec<Entry>) -> Vec<Answer> {
    // The clocks of different servers may be hours apart, so the server's own log must span the
    // interval.
    let is_old = |own: &Entry| {
        let server = timeline.processes_of(timeline.server(own.last));
        let logged_until = server.map(|it| timeline.ms(it.last())).max().unwrap_or_default();
        let mut others = entries.iter().filter(|it| it.rank <= own.rank.max(Rank::Over));
        let is_later = |other: &Entry| {
            let began = timeline.ms(other.first);
            began - timeline.ms(own.last) > UNRELATED_MS && logged_until + UNRELATED_MS >= began
        };
        !matches!(own.rank, Rank::Lasting | Rank::Down) && others.any(is_later)
    };
    let are_old: Vec<bool> = entries.iter().map(is_old).collect();
    for (entry, _) in entries.iter_mut().zip(are_old).filter(|(_, is_old)| *is_old) {
        entry.rank = entry.rank.max(Rank::Old);
    }
    entries.sort_by_key(|it| it.rank);
    // If there is a failure, routine events appear only in the timeline.
    if entries.first().is_some_and(|it| it.rank <= Rank::Over) {
        entries.retain(|it| it.rank < Rank::Routine);
    }
    // Data loss is reported first, but the advice for the outage is more urgent than a restore.
    if let [first, second, ..] = &mut entries[..]
        && (first.rank, second.rank) == (Rank::DataLoss, Rank::Down)
    {
        first.answer.advice.text =
            join_sentences(&second.answer.advice.text, &first.answer.advice.text);
        let own = std::mem::replace(&mut first.answer.repairs, second.answer.repairs.clone());
        first.answer.add_repairs(own);
    }
    entries.dedup_by(|a, b| a.answer.id == b.answer.id && a.rank >= Rank::Over);
    entries.into_iter().map(|it| it.answer).collect()
}

/// Whether a line only warns of a setting of the machine, or of a server that a script did not reach yet.
fn is_harmless(group: &LineGroup, report: &Report) -> bool {
    let is_warning = |event: &Event| has_id(event, "advice.*|cli.unreachable|app.unreachable");
    // A server keeps running if it cannot bind an optional address.
    let is_optional_address = |event: &Event| {
        event.id == "port.error"
            && report.events.iter().any(|it| {
                it.id == "server.ready"
                    && it.pid == event.pid
                    && it.number > event.number
                    && it.server == event.server
            })
    };
    report
        .events
        .iter()
        .any(|event| event.line == group.line && (is_warning(event) || is_optional_address(event)))
}

/// The latest known line of the highest weight.
fn most_important_line(report: &Report) -> Option<&LineGroup> {
    let latest = |weight| report.groups.iter().rfind(|group| group.weight == weight);
    [Weight::Problem, Weight::Change, Weight::Routine].into_iter().find_map(latest)
}

fn proof(group: &LineGroup) -> QuotedLine {
    let who = group.servers.first().cloned().unwrap_or_default();
    QuotedLine { who, at: group.at.clone(), number: group.number, line: group.line.clone() }
}

/// An answer that only explains the most important line.
fn fallback_answer(
    renderer: &Renderer<'_>,
    report: &Report,
    known_error: Option<&LineGroup>,
    unknown_error: Option<&LineGroup>,
) -> Answer {
    // Without a diagnosis, an error of a startup script counts as much as a server's.
    let unknown_error = unknown_error
        .or_else(|| report.unknown.iter().rfind(|it| RULE_SET.system_error(&it.line).is_some()));
    let (message, group) = match (known_error, report.unknown.last()) {
        (Some(known_error), _) => ("fallback-other", Some(known_error)),
        (None, _) if unknown_error.is_some() => ("fallback-alarming", unknown_error),
        (None, Some(unknown)) if report.groups.is_empty() => ("fallback-unknown", Some(unknown)),
        (None, _) => ("fallback-routine", most_important_line(report)),
    };
    let id = message.trim_start_matches("fallback-");
    let sentence = |attribute: &str| Sentence {
        text: MESSAGES
            .try_format(renderer.lang, &format!("{message}.{attribute}"), &[])
            .unwrap_or_default(),
        proof: Vec::new(),
    };
    let (mut what, why, next) = (sentence("what"), sentence("why"), sentence("advice"));
    if let Some(group) = group {
        what.text = join_sentences(&what.text, &group.explanation);
        what.proof.push(proof(group));
    }
    let lesson = group.map(|group| group.lesson.clone()).unwrap_or_default();
    let mut answer = Answer { id: id.into(), what, why, advice: next, lesson, ..Answer::default() };
    let line = group.filter(|_| id != "routine").map_or("", |group| &group.line);
    if let Some(system_error) = RULE_SET.system_error(line) {
        answer.id = format!("{id}/{system_error}");
        renderer.apply_system_error(&mut answer, system_error);
    } else if let Some(topic) = RULE_SET.topic(line).filter(|_| id != "unknown") {
        answer.id = format!("{id}/{topic}");
        renderer.apply_topic(&mut answer, topic);
    }
    answer
}
