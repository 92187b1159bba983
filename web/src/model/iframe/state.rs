//! What the main page reports about its screen to the class page that embeds it.

use serde::{Deserialize, Serialize};
use slotscope_tutorial::{
    Quiz, Span, Stop, StopContent,
    class::notes::Phase,
    drill::{self, HINT_MS, STAGE_MS},
};

use super::FrameRequest;
use crate::{
    i18n::Messages,
    model::Page,
    worker::drill::{
        Command,
        screen::{Debrief, Incident, Screen, step_label},
    },
};

/// Keeps a question id small enough for a request, and for a column header in the results.
const MAX_QUESTION_ID_CHARS: usize = 400;

/// What the embedded page shows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FrameState {
    /// The URL fragment that takes another page to the same position.
    pub fragment: String,
    /// The label of the button that a clicker presses.
    pub next_label: Option<String>,
    /// Present in a lesson.
    pub lesson: Option<LessonScreenState>,
    /// Empty outside a drill.
    pub drill: DrillScreenState,
}

/// The screen of a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonScreenState {
    /// The id of the lesson.
    pub id: String,
    /// The id of the screen.
    pub screen: String,
    /// The phase of the screen.
    pub phase: Phase,
    /// Whether the lesson is moving to its next stop.
    pub is_animating: bool,
    /// The open question. It closes as soon as the animation starts to reveal the outcome.
    pub question: Option<LessonQuestion>,
}

/// A multiple-choice question of a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonQuestion {
    /// `<lesson>/<screen>/<text>`. The text distinguishes the questions of one screen.
    pub id: String,
    /// The text of each choice.
    pub answers: Vec<String>,
}

/// The parts of a drill's screen that are not in the report on its run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrillScreenState {
    /// Whether the screen is the debrief of the run in [`FrameState::fragment`].
    pub is_finished: bool,
    /// The buttons that the speaker's window repeats: their labels and requests.
    pub controls: Vec<(String, FrameRequest)>,
    /// The costs that the debrief has calculated so far.
    pub line_costs: Vec<LineCost>,
    /// Why the last command failed.
    pub notice: Option<String>,
}

/// What one line of a finished run cost or saved.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineCost {
    /// The line.
    pub line: String,
    /// Its effects, as phrases.
    pub effects: Vec<String>,
    /// The URL fragment of the run just before the line.
    pub retry_fragment: String,
}

impl FrameState {
    /// The open lesson question.
    #[must_use]
    pub fn question(&self) -> Option<&LessonQuestion> {
        self.lesson.as_ref()?.question.as_ref()
    }
}

impl Page {
    /// The state for the class page. `None` while a lesson is loading.
    #[must_use]
    pub fn frame_state(&self, messages: &Messages) -> Option<FrameState> {
        Some(FrameState {
            fragment: self.position_fragment()?,
            next_label: self.main_button_label(messages),
            lesson: self.lesson_screen_state(),
            drill: self.drill_screen_state(),
        })
    }

    pub(super) fn open_quiz(&self) -> Option<&Quiz> {
        let StopContent::Asked(index) = self.lesson.stop()?.content else { return None };
        self.lesson.screen()?.quizzes.get(index).filter(|_| self.route.is_lesson())
    }

    fn lesson_screen_state(&self) -> Option<LessonScreenState> {
        let player = self.lesson.player.as_ref().filter(|_| self.route.is_lesson())?;
        let stop = self.lesson.stop()?;
        let (id, screen) = (player.lesson().id.clone(), player.screen(stop).id.clone());
        let is_animating = self.lesson.transition.is_some() || self.lesson.is_computing;
        let question = self.open_quiz().filter(|_| !is_animating).map(|quiz| {
            let id = format!("{id}/{screen}/{}", render_text(&quiz.question, stop));
            LessonQuestion {
                id: id.chars().take(MAX_QUESTION_ID_CHARS).collect(),
                answers: quiz
                    .choices
                    .iter()
                    .map(|choice| render_text(&choice.text, stop))
                    .collect(),
            }
        });
        let phase = match stop.content {
            StopContent::Told => Phase::Text,
            StopContent::Asked(_) => Phase::Asked,
            StopContent::Answered { .. } => Phase::Answered,
        };
        Some(LessonScreenState { id, screen, phase, is_animating, question })
    }

    fn drill_screen_state(&self) -> DrillScreenState {
        let messages = drill::Messages(self.settings.lang);
        match self.drills.screen.as_ref().filter(|_| !self.is_pasted_outage()) {
            Some(Screen::Incident(incident)) => incident_state(incident, messages),
            // While the worker is busy, the URL may already be that of another run.
            Some(Screen::Debrief(debrief)) => {
                debrief_state(debrief, !self.drills.is_busy(), messages)
            }
            Some(Screen::List(_) | Screen::OutageForm) | None => DrillScreenState::default(),
        }
    }
}

fn incident_state(incident: &Incident, messages: drill::Messages) -> DrillScreenState {
    let control = |id, command, cost_ms: Option<u64>| {
        let label = match cost_ms {
            Some(ms) => {
                format!("{} {}", messages.text(id), messages.count("page-seconds", ms / 1000))
            }
            None => messages.text(id),
        };
        (label, FrameRequest::Drill(command))
    };
    let controls = vec![
        control("page-wait-10", Command::SHORT_WAIT, None),
        control("page-wait-60", Command::LONG_WAIT, None),
        control("page-ask", Command::Hint, (incident.hints_left > 0).then_some(HINT_MS)),
        if incident.shows_stage {
            control("page-back", Command::ShowTerminal, None)
        } else {
            control("page-stage", Command::ShowStage, (!incident.is_stage_paid).then_some(STAGE_MS))
        },
    ];
    let notice = incident.error.as_ref().map(ToString::to_string);
    DrillScreenState { controls, notice, ..DrillScreenState::default() }
}

fn debrief_state(
    debrief: &Debrief,
    is_finished: bool,
    messages: drill::Messages,
) -> DrillScreenState {
    let controls = vec![
        (
            messages.text(debrief.replay_label_id()),
            FrameRequest::ReplayDrill(debrief.replay.clone()),
        ),
        (messages.text("page-try-again"), FrameRequest::Navigate(debrief.links.retry.clone())),
    ];
    let line_costs = debrief.priced_lines.iter().filter_map(|line| {
        let price = line.price.as_ref()?;
        Some(LineCost {
            line: step_label(&line.step, messages),
            effects: price.effects.iter().map(|(text, _)| text.clone()).collect(),
            retry_fragment: price.retry_fragment.clone(),
        })
    });
    DrillScreenState { is_finished, controls, line_costs: line_costs.collect(), notice: None }
}

/// Plain text, with the numbers of this run filled in.
fn render_text(text: &[Span], stop: &Stop) -> String {
    let parts = text.iter().map(|span| match span {
        Span::Run { text, ask } => stop.value(ask).unwrap_or(text),
        _ => span.text(),
    });
    parts.collect::<String>().trim().into()
}
