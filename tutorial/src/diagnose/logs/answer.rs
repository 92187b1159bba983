//! What happened, why, and what is to be done?
//!
//! Two sources answer: the `findings` about the timeline, and the `rules` for what single messages say. Here
//! they are put in one order. If neither has anything, the weightiest line speaks for itself.

use std::cmp::Reverse;

use super::{
    Answer, Certainty, Event, LineGroup, Proof, Report, Sentence, Weight,
    findings::{Analysis, Finding, Severity},
    render::{Renderer, join_sentences},
    rule_set::{Importance, RULE_SET},
    rules::{Match, Rules},
    timeline::{Episode, Kind, Line, Timeline, has_id},
};
use crate::diagnose::{messages::MESSAGES, status::State};

/// Answers in a report, with the first.
const ANSWERS: usize = 3;
/// Trouble that began so long after the last line of other trouble is no consequence of it.
const UNRELATED_MS: i64 = 3_600_000;

/// What comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// A break-in.
    Lasting,
    DataLoss,
    /// A server does not start, has crashed or cannot save, which explains much else.
    Broken,
    Down,
    /// Other trouble that has not ended.
    Ongoing,
    /// A failure that is over.
    Over,
    /// A replication link that broke and works again.
    Recovered,
    Nuisance,
    /// It was over long before other trouble began.
    Old,
    Routine,
    Usual,
}

/// An answer, and what decides its place.
struct Entry {
    answer: Answer,
    rank: Rank,
    first: Line,
    last: Line,
}

/// The answer, then what else there is to say.
pub(super) fn find(
    renderer: &Renderer<'_>,
    analysis: &Analysis<'_>,
    report: &Report,
    alarm: Option<&LineGroup>,
) -> Vec<Answer> {
    let timeline = renderer.timeline;
    let rules = Rules::new(renderer, &analysis.explained);
    let (quiet, loud): (Vec<_>, Vec<_>) =
        RULE_SET.rules.iter().partition(|case| case.family() == "quiet");
    let matches = |cases, may_have_ended| {
        rules.matches(cases, may_have_ended).into_iter().map(|it| Entry::of_match(timeline, it))
    };
    let mut entries: Vec<Entry> =
        analysis.findings.iter().filter_map(|it| Entry::of_finding(renderer, it)).collect();
    // Of what is over, the latest is told first.
    entries.sort_by_key(|it| (it.rank, Reverse((it.rank >= Rank::Over).then_some(it.first))));
    entries.extend(matches(&loud, false));
    if entries.iter().all(|it| it.rank > Rank::Over) {
        let ended =
            matches(&loud, true).find(|it| it.rank <= Rank::Recovered || entries.is_empty());
        entries.extend(ended.map(|it| Entry { rank: it.rank.max(Rank::Over), ..it }));
    }
    let is_calm = entries.iter().all(|it| it.rank >= Rank::Routine);
    // An error that no diagnosis covers may be the very trouble.
    let errors = || {
        let is_explained = |told: &LineGroup| {
            analysis.explained.iter().any(|&it| timeline.events[it].line == told.line)
        };
        report.groups.iter().filter(move |told| {
            told.weight == Weight::Bad && !is_harmless(told, report) && !is_explained(told)
        })
    };
    let has_reason = |told: &&LineGroup| RULE_SET.system_error(&told.line).is_some();
    let bad = errors().rfind(has_reason).or_else(|| errors().next_back());
    if bad.is_none() && alarm.is_none() && entries.iter().all(|it| it.rank == Rank::Usual) {
        match analysis.no_failure() {
            Some(finding) => entries.extend(Entry::of_finding(renderer, &finding)),
            None if entries.is_empty() => entries.extend(matches(&quiet, false)),
            None => {}
        }
    }
    let mut answers = in_order(timeline, entries);
    answers.truncate(ANSWERS);
    if answers.is_empty() && report.lines > 0 {
        answers.push(without_diagnosis(renderer, report, bad, alarm));
    }
    // No diagnosis can have used a line that is not known, however plain its reason is.
    let mut is_told = answers.first().is_some_and(|first| first.id.starts_with("alarming"));
    let has_no_cause = |first: &&mut Answer| {
        first.certainty == Certainty::Undecided && first.id.contains('/') && !is_calm
    };
    if let Some((first, alarm)) = answers.first_mut().filter(has_no_cause).zip(alarm) {
        first.why.text = join_sentences(&first.why.text, &renderer.text("answer-unknown-error"));
        first.why.proof.push(proof(alarm));
        is_told = RULE_SET.system_error(&alarm.line).is_none();
    }
    let matters = alarm.is_some_and(|alarm| is_calm || has_reason(&alarm));
    if !is_told && answers.len() < ANSWERS && matters {
        answers.push(without_diagnosis(renderer, report, None, alarm));
    }
    answers
}

impl Entry {
    fn of_finding(renderer: &Renderer<'_>, finding: &Finding) -> Option<Self> {
        let rank = match (finding.severity, finding.state) {
            (Severity::DataLoss, _) => Rank::DataLoss,
            (_, State::Down) => Rank::Down,
            (_, State::Degraded | State::Unknown) => Rank::Ongoing,
            (Severity::Incident, State::Up) => Rank::Over,
            (Severity::Minor, State::Up) => Rank::Recovered,
            (Severity::Routine, State::Up) => Rank::Routine,
            (Severity::Trivial, State::Up) => Rank::Usual,
        };
        let (first, last) = finding.span();
        let answer = finding.answer(renderer);
        debug_assert!(answer.is_some(), "a text or a value is missing for {finding:?}");
        Some(Self { answer: answer?, rank, first, last })
    }

    fn of_match(timeline: &Timeline<'_>, found: Match<'_>) -> Self {
        let Match { case, answer, anchor, first } = found;
        let has_synced = || {
            let mut syncs = timeline
                .episodes
                .iter()
                .filter(|it| matches!(it.kind, Kind::Sync | Kind::ServeSync));
            let last = syncs.rfind(|it| timeline.server(it.first()) == timeline.server(anchor));
            last.and_then(Episode::success).is_some_and(|line| line > anchor)
        };
        let rank = match (case.importance, case.family()) {
            (Importance::Lasting, _) => Rank::Lasting,
            (Importance::Major, "start" | "crash" | "save") => Rank::Broken,
            (Importance::Major, "copy" | "resync") if has_synced() => Rank::Recovered,
            (Importance::Major, _) => Rank::Ongoing,
            (Importance::Minor, _) => Rank::Nuisance,
            (Importance::Routine, _) => Rank::Usual,
        };
        Self { answer, rank, first, last: anchor }
    }
}

/// The answers, what the reader came for first. Within a rank they keep their order, which has causes before
/// their consequences; of several that are alike, one is enough.
fn in_order(timeline: &Timeline<'_>, mut entries: Vec<Entry>) -> Vec<Answer> {
    // The clocks of different servers may be hours apart, so the server's own log has to go on that long.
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
    // Beside a failure, the timeline is the place for routine.
    if entries.first().is_some_and(|it| it.rank <= Rank::Over) {
        entries.retain(|it| it.rank < Rank::Routine);
    }
    // What is lost comes first, but an outage cannot wait for the restore.
    if let [first, second, ..] = &mut entries[..]
        && (first.rank, second.rank) == (Rank::DataLoss, Rank::Down)
    {
        first.answer.next.text = join_sentences(&second.answer.next.text, &first.answer.next.text);
        let own = std::mem::replace(&mut first.answer.repairs, second.answer.repairs.clone());
        first.answer.add_repairs(own);
    }
    entries.dedup_by(|a, b| a.answer.id == b.answer.id && a.rank >= Rank::Over);
    entries.into_iter().map(|it| it.answer).collect()
}

/// Whether a line only warns of a setting of the machine, or of a server that a script did not reach yet.
fn is_harmless(told: &LineGroup, report: &Report) -> bool {
    let is_mild = |event: &Event| has_id(event, "advice.*|cli.unreachable|app.unreachable");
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
        .any(|event| event.line == told.line && (is_mild(event) || is_passed(event)))
}

/// The latest of the known lines that matter most.
fn weightiest(report: &Report) -> Option<&LineGroup> {
    let of = |weight| report.groups.iter().rfind(|told| told.weight == weight);
    [Weight::Bad, Weight::New, Weight::Step].into_iter().find_map(of)
}

fn proof(told: &LineGroup) -> Proof {
    let who = told.who.first().cloned().unwrap_or_default();
    Proof { who, at: told.at.clone(), number: told.number, line: told.line.clone() }
}

/// The weightiest line speaks for itself.
fn without_diagnosis(
    renderer: &Renderer<'_>,
    report: &Report,
    bad: Option<&LineGroup>,
    alarm: Option<&LineGroup>,
) -> Answer {
    // With nothing else to tell, the line of a start script counts as much as a server's.
    let alarm = alarm
        .or_else(|| report.unknown.iter().rfind(|it| RULE_SET.system_error(&it.line).is_some()));
    let (message, told) = match (bad, report.unknown.last()) {
        (Some(bad), _) => ("fallback-other", Some(bad)),
        (None, _) if alarm.is_some() => ("fallback-alarming", alarm),
        (None, Some(unknown)) if report.groups.is_empty() => ("fallback-unknown", Some(unknown)),
        (None, _) => ("fallback-routine", weightiest(report)),
    };
    let id = message.trim_start_matches("fallback-");
    let sentence = |attribute: &str| Sentence {
        text: MESSAGES
            .try_format(renderer.lang, &format!("{message}.{attribute}"), &[])
            .unwrap_or_default(),
        proof: Vec::new(),
    };
    let (mut what, why, next) = (sentence("what"), sentence("why"), sentence("advice"));
    if let Some(told) = told {
        what.text = join_sentences(&what.text, &told.words);
        what.proof.push(proof(told));
    }
    let lesson = told.map(|told| told.lesson.clone()).unwrap_or_default();
    let mut answer = Answer { id: id.into(), what, why, next, lesson, ..Answer::default() };
    let line = told.filter(|_| id != "routine").map_or("", |told| &told.line);
    if let Some(reason) = RULE_SET.system_error(line) {
        answer.id = format!("{id}/{reason}");
        renderer.apply_system_error(&mut answer, reason);
    } else if let Some(topic) = RULE_SET.topic(line).filter(|_| id != "unknown") {
        answer.id = format!("{id}/{topic}");
        renderer.apply_topic(&mut answer, topic);
    }
    answer
}
