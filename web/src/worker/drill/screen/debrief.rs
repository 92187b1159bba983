//! A finished run: its verdict, the price of each line, and where to go next.

use std::ops::Range;

use serde::{Deserialize, Serialize};
use slotscope_core::time::Instant;
use slotscope_tutorial::drill::{
    self, Entry, Folder, GRACE_MS, Procedure, Source, Step, TurningPoint, Variant,
};

use crate::worker::drill::{
    address,
    report::{Outcome, RunReport},
};

/// The replay starts this long before the event that it shows.
const LEAD_IN_MS: u64 = 2000;
/// The replay skips faults that happened longer than this before the alert.
const FAULT_AGE_MAX_MS: u64 = 120_000;
/// The replay continues this long after a line that lost writes.
const LEAD_OUT_MS: u64 = 15_000;

/// A finished run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Debrief {
    /// The texts and the timeline.
    pub report: RunReport,
    /// The verdict.
    pub outcome: Outcome,
    /// The main reason for the verdict.
    pub reason: String,
    /// Further reasons and observations.
    pub remarks: Vec<String>,
    /// All steps with their output.
    pub entries: Vec<Entry>,
    /// The lines that changed the cluster, or would have without another line.
    pub priced_lines: Vec<PricedLine>,
    /// How many prices have not been computed yet.
    pub prices_left: usize,
    /// Whether all prices and odds have been computed.
    pub is_complete: bool,
    /// The client impact of the reference solution, as a phrase.
    pub good_impact: String,
    /// A description of the second fault, if the repair was tested with one.
    pub second_fault: Option<String>,
    /// The repair procedures that the drill names.
    pub procedures: Vec<Procedure>,
    /// The moment that decided the run.
    pub turning_point: Option<TurningPoint>,
    /// The part of the run that the main button replays on the stage.
    pub replay: Range<Instant>,
    /// Whether the stage highlights the servers that caused the incident.
    pub has_culprits: bool,
    /// The post-mortem, as Markdown.
    pub post_mortem: String,
    /// Where to go next.
    pub links: Links,
}

/// A line in the list of prices.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PricedLine {
    /// When it was typed.
    pub at: Instant,
    /// The line.
    pub step: Step,
    /// `None` until it has been computed.
    pub price: Option<Price>,
}

/// The difference that a line made.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Price {
    /// Its effects, each with whether it is harmful.
    pub effects: Vec<(String, bool)>,
    /// Whether the line did harm.
    pub is_harm: bool,
    /// The URL fragment of the run just before the line.
    pub retry_fragment: String,
}

/// The links of a debrief.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Links {
    /// The URL fragment of this run before it went wrong.
    pub retry: String,
    /// The URL fragment of a new run with the same cause.
    pub restart: String,
    /// The URL fragment of a new run with another cause.
    pub other_cause: Option<String>,
    /// The number of the next drill.
    pub next_drill: Option<String>,
    /// The id of the lesson that explains the cause.
    pub lesson: Option<String>,
}

impl Debrief {
    pub(crate) fn new(debrief: &drill::Debrief, base_url: &str) -> Self {
        let drill = debrief.session.drill();
        let report = RunReport::new(&debrief.session, Some(debrief));
        let mut reasons = debrief.outcome.judgement.sentences(drill.messages).into_iter();
        Self {
            outcome: Outcome::new(debrief),
            reason: reasons.next().unwrap_or_default(),
            remarks: reasons.chain(debrief.remarks()).collect(),
            entries: debrief.session.entries().to_vec(),
            priced_lines: priced_lines(debrief),
            prices_left: debrief.effects_left(),
            is_complete: debrief.is_complete(),
            good_impact: debrief.solution_outcome.findings.impact.describe(drill.messages),
            second_fault: drill
                .story
                .second_fault
                .clone()
                .filter(|_| debrief.outcome.findings.second_fault.is_some()),
            procedures: drill.story.procedures.clone(),
            turning_point: debrief.turning_point(),
            replay: replay_range(debrief),
            has_culprits: !drill.script.culprits.is_empty(),
            post_mortem: debrief.post_mortem(Some(&format!("{base_url}{}", report.fragment))),
            links: Links::new(debrief),
            report,
        }
    }

    /// The id of the message on the button that plays [`Debrief::replay`].
    #[must_use]
    pub fn replay_label_id(&self) -> &'static str {
        let shows_lost_writes = self.turning_point.is_some_and(|point| point.entry.is_some());
        if shows_lost_writes { "page-see-lost" } else { "page-see" }
    }
}

impl Links {
    fn new(debrief: &drill::Debrief) -> Self {
        let drill = debrief.session.drill();
        let new_run = |variant| address::new_run_fragment(drill.source.clone(), variant);
        let (seed, next_drill) = match &drill.source {
            Source::Pasted(_) => (0, None),
            Source::Folder(id) => (
                drill.variant.seed.wrapping_add(1),
                Folder::built_in().into_iter().skip_while(|folder| folder.id != *id).nth(1),
            ),
        };
        Self {
            retry: fragment_before(debrief, debrief.retry_index()),
            restart: new_run(Variant { seed, ..drill.variant.clone() }),
            other_cause: drill.next_variant().map(new_run),
            next_drill: next_drill.map(|folder| folder.number().into()),
            lesson: drill.script.explained_in.clone(),
        }
    }
}

fn priced_lines(debrief: &drill::Debrief) -> Vec<PricedLine> {
    let priced_line = |(index, entry): (usize, &Entry)| {
        let price = debrief.effects.iter().find(|price| price.entry == index).map(|price| Price {
            effects: price.describe(debrief.session.drill().messages),
            is_harm: price.is_harmful(),
            retry_fragment: fragment_before(debrief, index),
        });
        (entry.is_change || price.is_some()).then(|| PricedLine {
            at: entry.at,
            step: entry.step.clone(),
            price,
        })
    };
    debrief.session.entries().iter().enumerate().filter_map(priced_line).collect()
}

/// The time around the line that lost writes, or else the whole incident.
fn replay_range(debrief: &drill::Debrief) -> Range<Instant> {
    let script = &debrief.session.drill().script;
    let (start, end) = match debrief.turning_point().filter(|turn| turn.entry.is_some()) {
        Some(turn) => (turn.at, turn.at.plus_ms(LEAD_OUT_MS)),
        None => {
            let mut faults = script.faults.iter().map(|fault| fault.at);
            let first = faults.find(|at| at.plus_ms(FAULT_AGE_MAX_MS) >= script.alert_at);
            (
                first.unwrap_or(script.alert_at).min(script.alert_at),
                debrief.outcome.closed_at.plus_ms(GRACE_MS),
            )
        }
    };
    Instant::from_millis(start.as_millis().saturating_sub(LEAD_IN_MS))..end
}

fn fragment_before(debrief: &drill::Debrief, entry: usize) -> String {
    let mut recording = debrief.session.recording(false);
    recording.steps.truncate(entry);
    address::fragment(&recording)
}
