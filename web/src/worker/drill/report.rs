//! Jobs that describe drills and runs to the class pages. None of them changes a run.
//!
//! Times count from the start of the drill's simulation. In texts, backticks mark code.

use serde::{Deserialize, Serialize};
use slotscope_tutorial::{
    Lang,
    drill::{
        Debrief, Drill, DrillSession, Entry, Folder, Recording, Step, Variant, Verdict,
        WriteTimeline,
    },
};

use super::{DrillError, address};
use crate::worker::{Files, Job, WorkerError, WorkerState};

/// Lists all drills.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListDrills {
    /// The language of the texts.
    pub lang: Lang,
}

/// Plays a run and reports on it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportRun {
    /// A URL fragment, an encoded run, or the number of a drill.
    pub run: String,
    /// The language of the texts.
    pub lang: Lang,
}

/// Finds out what a line would print at the end of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PreviewLine {
    /// As in [`ReportRun::run`].
    pub run: String,
    /// The line for the drill's terminal.
    pub line: String,
    /// The language of the output.
    pub lang: Lang,
}

/// A drill in a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrillSummary {
    /// Two digits.
    pub number: String,
    /// The difficulty, from 1.
    pub level: u8,
    /// How long the drill takes.
    pub minutes: u8,
    /// The ids of the lessons that it builds on.
    pub lessons: Vec<String>,
    /// The title, which gives the cause away.
    pub title: String,
    /// Who raised the alert.
    pub from: String,
    /// The alert.
    pub alert: String,
    /// The possible causes of the alert, the default one first.
    pub causes: Vec<Cause>,
}

/// One possible cause of a drill's alert.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cause {
    /// Its name; `None` for the default cause.
    pub twist: Option<String>,
    /// The URL fragment of a new run with this cause.
    pub fragment: String,
}

/// The state of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunReport {
    /// The number of the drill, or [`PASTED_OUTAGE_ID`](super::PASTED_OUTAGE_ID).
    pub drill: String,
    /// As in [`Cause::twist`].
    pub twist: Option<String>,
    /// Selects the ports of the servers.
    pub seed: u32,
    /// The URL fragment of the run.
    pub fragment: String,
    /// The URL fragment of its debrief.
    pub debrief_fragment: String,
    /// When the alert was raised.
    pub alert_at_ms: u64,
    /// The current time.
    pub now_ms: u64,
    /// The prompt of the terminal.
    pub prompt: String,
    /// The ports of all servers.
    pub ports: Vec<u16>,
    /// How many writes of the application failed.
    pub errors: u64,
    /// How many acknowledged writes were lost.
    pub lost: u64,
    /// Both numbers as a phrase.
    pub impact: String,
    /// The writes and steps over time.
    pub timeline: Timeline,
    /// The last line that was typed.
    pub last_line: Option<LineOutput>,
    /// The texts of the drill.
    pub story: Story,
    /// The steps of the reference solution.
    pub good_steps: Vec<Step>,
    /// The result; `None` until the run is finished.
    pub outcome: Option<Outcome>,
}

/// The result of a finished run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outcome {
    /// The verdict.
    pub verdict: Verdict,
    /// The verdict as a phrase, which mentions a gamble.
    pub headline: String,
    /// Whether the same steps end worse with other seeds.
    pub is_gamble: bool,
    /// The reasons for the verdict, the main one first.
    pub reasons: Vec<String>,
    /// Pairs of label and client impact: this run first, then the reference solution.
    pub numbers: Vec<(String, String)>,
    /// The timeline of the reference solution.
    pub good_timeline: Timeline,
}

/// The application's writes and the operator's steps over time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timeline {
    /// How many writes succeeded in each second.
    pub ok: Vec<u16>,
    /// How many writes failed in each second.
    pub failed: Vec<u16>,
    /// When each lost write was acknowledged.
    pub lost_at_ms: Vec<u64>,
    /// The steps, oldest first.
    pub marks: Vec<Mark>,
}

/// A step on a [`Timeline`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mark {
    /// When it was taken.
    pub at_ms: u64,
    /// The step.
    pub step: Step,
    /// Whether it changed the cluster.
    pub is_change: bool,
}

/// A typed line and its output.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineOutput {
    /// When it was typed.
    pub at_ms: u64,
    /// The prompt at which it was typed.
    pub prompt: String,
    /// The line.
    pub line: String,
    /// What the terminal printed.
    pub output: String,
    /// Whether it changed the cluster.
    pub is_change: bool,
}

/// The texts of a drill. Lists hold paragraphs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Story {
    /// The title, which gives the cause away.
    pub title: String,
    /// Who raised the alert.
    pub from: String,
    /// The alert.
    pub alert: String,
    /// Background to the alert.
    pub context: Vec<String>,
    /// The hints, in order.
    pub hints: Vec<String>,
    /// The root cause.
    pub cause: Vec<String>,
    /// How to repair it.
    pub repair: Vec<String>,
    /// The speaker's notes.
    pub notes: Vec<String>,
    /// Where to find each repair procedure that the texts name.
    pub procedures: Vec<String>,
}

impl Job for ListDrills {
    type Output = Vec<DrillSummary>;

    fn run(self, _: &mut WorkerState, _: &mut dyn Files) -> Result<Self::Output, WorkerError> {
        Ok(Folder::built_in()
            .iter()
            .filter_map(|folder| DrillSummary::load(folder, self.lang))
            .collect())
    }
}

impl Job for ReportRun {
    type Output = RunReport;

    fn run(self, state: &mut WorkerState, _: &mut dyn Files) -> Result<RunReport, WorkerError> {
        let recording = parse_run(&self.run, self.lang)?;
        if recording.is_done {
            let debrief = state.runs.debrief(&recording, self.lang)?;
            debrief.finish_gamble_check();
            Ok(RunReport::new(&debrief.session, Some(debrief)))
        } else {
            Ok(RunReport::new(state.runs.session(&recording, self.lang)?, None))
        }
    }
}

impl Job for PreviewLine {
    type Output = LineOutput;

    fn run(self, state: &mut WorkerState, _: &mut dyn Files) -> Result<LineOutput, WorkerError> {
        let recording = parse_run(&self.run, self.lang)?;
        let mut session = state.runs.session(&recording, self.lang)?.clone();
        let entry = session.execute(Step::Line(self.line)).map_err(DrillError::step_rejected)?;
        Ok(LineOutput::new(entry))
    }
}

impl DrillSummary {
    pub(super) fn load(folder: &Folder, lang: Lang) -> Option<Self> {
        let Drill { source, script, story, .. } =
            Drill::load(folder, &Variant::default(), lang).ok()?;
        let cause = |twist: Option<String>| {
            let variant = Variant { twist: twist.clone(), ..Variant::default() };
            Cause { twist, fragment: address::new_run_fragment(source.clone(), variant) }
        };
        let twists = [None].into_iter().chain(script.twists.into_iter().map(Some));
        Some(Self {
            number: folder.number().into(),
            level: script.level,
            minutes: script.minutes,
            lessons: script.lessons,
            title: story.title,
            from: story.sender,
            alert: story.alert,
            causes: twists.map(cause).collect(),
        })
    }
}

impl RunReport {
    pub(super) fn new(session: &DrillSession, debrief: Option<&Debrief>) -> Self {
        let drill = session.drill();
        let (impact, writes) = match debrief {
            Some(debrief) => (debrief.outcome.findings.impact, &debrief.outcome.timeline),
            None => (session.impact(), &session.timeline()),
        };
        let last_line = session.entries().iter().rfind(|entry| matches!(entry.step, Step::Line(_)));
        Self {
            drill: address::drill_id(&drill.source),
            twist: drill.variant.twist.clone(),
            seed: drill.variant.seed,
            fragment: address::fragment(&session.recording(debrief.is_some())),
            debrief_fragment: address::fragment(&session.recording(true)),
            alert_at_ms: drill.script.alert_at.as_millis(),
            now_ms: session.now().as_millis(),
            prompt: session.prompt().to_string(),
            ports: drill.script.ports(),
            errors: impact.errors,
            lost: impact.lost,
            impact: impact.describe(drill.messages),
            timeline: Timeline::new(writes, session),
            last_line: last_line.map(LineOutput::new),
            story: Story::new(drill),
            good_steps: drill.solution.clone(),
            outcome: debrief.map(Outcome::new),
        }
    }
}

impl Outcome {
    pub(super) fn new(debrief: &Debrief) -> Self {
        let judgement = &debrief.outcome.judgement;
        Self {
            verdict: judgement.verdict(),
            headline: debrief.headline(),
            is_gamble: debrief.is_gamble(),
            reasons: [
                judgement.sentences(debrief.session.drill().messages),
                debrief.gamble_remarks(),
            ]
            .concat(),
            numbers: debrief.impact_rows(),
            good_timeline: Timeline::new(
                &debrief.solution_outcome.timeline,
                &debrief.solution_session,
            ),
        }
    }
}

impl Timeline {
    fn new(writes: &WriteTimeline, session: &DrillSession) -> Self {
        let mark = |entry: &Entry| Mark {
            at_ms: entry.at.as_millis(),
            step: entry.step.clone(),
            is_change: entry.is_change,
        };
        Self {
            ok: writes.seconds.iter().map(|second| second.ok).collect(),
            failed: writes.seconds.iter().map(|second| second.failed).collect(),
            lost_at_ms: writes.lost.iter().map(|at| at.as_millis()).collect(),
            marks: session.entries().iter().map(mark).collect(),
        }
    }
}

impl LineOutput {
    fn new(entry: &Entry) -> Self {
        Self {
            at_ms: entry.at.as_millis(),
            prompt: entry.prompt.to_string(),
            line: typed_line(&entry.step).unwrap_or_default().into(),
            output: entry.output.clone(),
            is_change: entry.is_change,
        }
    }
}

impl Story {
    fn new(drill: &Drill) -> Self {
        let story = drill.story.clone();
        Self {
            title: story.title,
            from: story.sender,
            alert: story.alert,
            context: story.context,
            hints: story.hints,
            cause: story.cause,
            repair: story.repair,
            notes: story.notes,
            procedures: (story.procedures.iter())
                .map(|procedure| procedure.reference(drill.messages))
                .collect(),
        }
    }
}

/// The line that a step types, if it types one.
#[must_use]
pub fn typed_line(step: &Step) -> Option<&str> {
    match step {
        Step::Line(line) => Some(line),
        Step::Wait(_) | Step::Hint | Step::Stage => None,
    }
}

/// Accepts a URL fragment, an encoded run, or the number of a drill.
fn parse_run(run: &str, lang: Lang) -> Result<Recording, DrillError> {
    let run = run.strip_prefix("#/drills/").unwrap_or(run);
    let encoded = match run.split_once("?run=") {
        None if run.len() <= 2 => return address::first_run(run, lang),
        None => run,
        Some((_, encoded)) => encoded,
    };
    address::decode(encoded, lang).map(|(recording, _)| recording)
}
