//! Plays a lesson: the reader presses something, the run answers, and a new stop is reached.
//!
//! The page and the walk (the test that plays all lessons) use the same player, so the test sees
//! what a reader sees. The player never waits or draws: a press runs the world to the next stop,
//! and the page then animates that segment at its own speed. Runs are deterministic, so the list of
//! presses is all that has to be saved.

mod attempt;
mod error;
mod history;
mod run;
mod stage;
mod text;
mod typed_line;

use std::{collections::BTreeSet, rc::Rc};

use serde::{Deserialize, Serialize};
use slotscope_core::{sim::World, time::Instant};

pub use self::{
    error::PlayerError,
    history::{RecordedPress, ScreenPresses},
    run::ReaderClient,
    text::texts,
    typed_line::{LineRequest, TypedLine},
};
use self::{
    run::{Outcome, Run},
    text::queries,
};
use crate::{
    action::Inputs,
    lesson::{
        command_lines,
        model::{Lesson, Quiz, Screen},
        plan::{Scene, Segment},
        runner::{CheckReport, CheckRunner, CheckState},
        verdict::Verdict,
    },
    predicate::Query,
    text::Text,
};

/// An input from the reader. The serialised names are part of saved progress.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Press {
    /// Picks a choice of the open quiz.
    Answer(usize),
    /// Opens the second quiz after a wrong answer.
    #[serde(rename = "again")]
    SecondQuiz,
    /// Presses an action button, with the values of its inputs.
    #[serde(rename = "deed")]
    Button(usize, Inputs),
    /// Goes to the next screen without an action.
    #[serde(rename = "on")]
    Next,
    /// A line that was typed beside a task.
    Line(TypedLine),
}

/// What a stop shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopContent {
    /// The text of the screen.
    Told,
    /// The quiz with this index.
    Asked(usize),
    /// The result of a quiz.
    Answered {
        /// The index of the quiz.
        quiz: usize,
        /// The answer that was given.
        choice: usize,
        /// The choice that the run confirmed. `None` unless there is exactly one.
        right: Option<usize>,
    },
}

/// An instant at which the world is paused, and the content that is shown there.
#[derive(Clone, Debug, PartialEq)]
pub struct Stop {
    /// The index of the screen.
    pub screen: usize,
    /// The content that is shown.
    pub content: StopContent,
    /// The index of the run on the stage.
    pub run: usize,
    /// The index of the screen's own run. A quiz may play on another one.
    screen_run: usize,
    /// The time of the press that led here.
    pub from: Instant,
    /// The time at which the world is paused.
    pub at: Instant,
    /// How long the animation to this stop lasts; 0 for none.
    pub animation_ms: u64,
    /// The condition of the stop was met.
    pub is_reached: bool,
    /// The state of the reader's client.
    pub client: Option<ReaderClient>,
    /// The time of each request of that client since the press, and its state after the reply.
    pub client_history: Vec<(Instant, ReaderClient)>,
    /// The fact was put into the wrong column just now.
    pub is_missorted: bool,
    /// The indexes of this screen's buttons that are ticked.
    pub ticked_buttons: Vec<usize>,
    /// The shell commands that are equivalent to the press.
    pub shell_lines: Vec<String>,
    /// How the attempt at the screen's task stands.
    pub verdict: Verdict,
    /// Each query in the text, with its value at this stop.
    values: Vec<(String, String)>,
}

impl Stop {
    /// The value of a query in the text.
    #[must_use]
    pub fn value(&self, query: &str) -> Option<&str> {
        let found = self.values.iter().find(|(known, _)| known == query);
        found.map(|(_, value)| value.as_str())
    }
}

/// A lesson that is being played.
#[derive(Clone, Debug)]
pub struct Player {
    lesson: Rc<Lesson>,
    runs: Vec<Run>,
    stops: Vec<Stop>,
    presses: Vec<Press>,
    runner: CheckRunner,
    ticks: BTreeSet<String>,
    /// The guess about the whole lesson: screen and answer.
    guess: Option<(usize, usize)>,
}

/// Whether a predicate holds in the world's current state.
///
/// # Errors
/// The predicate is malformed.
#[cfg(feature = "parse")]
pub fn holds(predicate: &str, world: &World) -> Result<bool, PlayerError> {
    run::holds(predicate, world)
}

/// The world of a scene at its opening.
#[cfg(feature = "parse")]
pub(crate) fn open(scene: &Scene) -> Result<World, PlayerError> {
    Run::open(0, scene).map(|run| run.world)
}

impl Player {
    /// Opens a lesson at its first screen.
    ///
    /// # Errors
    /// The lesson's world does not start. The parser rejects such lessons.
    pub fn open(lesson: Rc<Lesson>) -> Result<Self, PlayerError> {
        let scene = lesson.scenes.first().ok_or(PlayerError::NoScenes)?;
        let mut runs = vec![Run::open(0, scene)?];
        let first = lesson.screens.first().ok_or(PlayerError::NoScreens)?;
        if let Some(at) =
            first.plan.scene.as_deref().and_then(|name| lesson.scene_index(Some(name)))
        {
            runs.push(Run::open(at, &lesson.scenes[at])?);
        }
        let runner = CheckRunner::new(lesson.checks())?;
        let run = runs.len() - 1;
        let at = runs[run].world.now();
        let face = initial_content(first);
        let mut player = Self {
            lesson,
            runs,
            stops: Vec::new(),
            presses: Vec::new(),
            runner,
            ticks: BTreeSet::new(),
            guess: None,
        };
        player.push_stop(Stop {
            screen: 0,
            content: face,
            run,
            screen_run: run,
            from: at,
            at,
            animation_ms: 0,
            is_reached: true,
            client: None,
            client_history: Vec::new(),
            is_missorted: false,
            ticked_buttons: Vec::new(),
            shell_lines: Vec::new(),
            verdict: Verdict::default(),
            values: Vec::new(),
        });
        Ok(player)
    }

    /// Opens a lesson and replays presses up to the first that fails: the lesson may have changed.
    ///
    /// # Errors
    /// As [`Player::open`].
    pub fn replay(lesson: Rc<Lesson>, presses: &[Press]) -> Result<Self, PlayerError> {
        let mut player = Self::open(lesson)?;
        for press in presses {
            if player.press(press).is_err() {
                break;
            }
        }
        Ok(player)
    }

    /// The lesson.
    #[must_use]
    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// Switches to a translation of the same lesson.
    pub fn translate(&mut self, lesson: Rc<Lesson>) {
        self.lesson = lesson;
    }

    /// All stops so far, the present one last. There is always one.
    #[must_use]
    pub fn stops(&self) -> &[Stop] {
        &self.stops
    }

    /// The present stop.
    #[must_use]
    pub fn current_stop(&self) -> &Stop {
        &self.stops[self.stops.len() - 1]
    }

    /// All presses so far.
    #[must_use]
    pub fn presses(&self) -> &[Press] {
        &self.presses
    }

    /// The state of a check and of its clauses in the current run.
    #[must_use]
    pub fn report(&self, check: &str) -> Option<&CheckReport> {
        self.runner.checks().iter().find(|report| report.id == check)
    }

    /// The ids of the checks that were met. The set only grows.
    #[must_use]
    pub const fn ticks(&self) -> &BTreeSet<String> {
        &self.ticks
    }

    /// Adds ticks from saved progress.
    pub fn restore_ticks(&mut self, ticks: impl IntoIterator<Item = String>) {
        self.ticks.extend(ticks);
    }

    /// The screen of a stop.
    #[must_use]
    pub fn screen(&self, stop: &Stop) -> &Screen {
        &self.lesson.screens[stop.screen]
    }

    /// The scene that a stop shows.
    #[must_use]
    pub fn scene_of(&self, stop: &Stop) -> &Scene {
        &self.lesson.scenes[self.runs[stop.run].scene]
    }

    /// Whether a stop shows a test cluster rather than the reader's own.
    #[must_use]
    pub fn is_test(&self, stop: &Stop) -> bool {
        self.scene_of(stop).is_test || self.runs[stop.run].is_copy
    }

    /// A fork of the stop's world. Its journal extends to the latest stop of that run.
    #[must_use]
    pub fn world(&self, stop: &Stop) -> World {
        self.runs[stop.run].world.fork()
    }

    /// Opens the scene with this name, for a link to the Lab.
    ///
    /// # Errors
    /// The scene does not exist or does not open.
    pub fn open_scene(&self, name: &str) -> Result<World, PlayerError> {
        let index = self
            .lesson
            .scene_index(Some(name))
            .ok_or_else(|| PlayerError::UnknownScene(name.into()))?;
        Run::open(index, &self.lesson.scenes[index]).map(|run| run.world)
    }

    /// On the last screen, the comment on the reader's guess about the whole lesson.
    #[must_use]
    pub fn guess_feedback(&self, stop: &Stop) -> Option<&Text> {
        let (screen, choice) =
            self.guess.filter(|_| stop.screen + 1 == self.lesson.screens.len())?;
        Some(&self.lesson.screens[screen].quizzes.first()?.choices.get(choice)?.feedback)
    }

    /// Advances the current run to `at`, for screens on which the world keeps running.
    pub fn catch_up(&mut self, at: Instant) {
        let Some(stop) = self.stops.last_mut() else { return };
        let run = &mut self.runs[stop.run];
        run.world.seek(at.max(run.world.now()));
        stop.at = run.world.now();
    }

    /// Evaluates the checks on a world, such as one that the reader controls. Returns true if a new
    /// check is met.
    pub fn observe(&mut self, world: &World) -> bool {
        let before = self.ticks.len();
        self.runner.observe(world);
        let met = self.runner.checks().iter().filter(|check| check.state == CheckState::Met);
        // A healthy cluster on an earlier screen must not solve a later task. Only album checks can
        // be met early.
        let upcoming = self.lesson.screens.iter().skip(self.current_stop().screen + 1);
        let upcoming: Vec<_> = upcoming.flat_map(|screen| &screen.checks).collect();
        let met =
            met.filter(|check| upcoming.iter().all(|later| later.album || later.id != check.id));
        self.ticks.extend(met.map(|check| check.id.clone()));
        self.ticks.len() > before
    }

    /// Applies a press, and runs the world to the next stop.
    ///
    /// # Errors
    /// The press is not valid at the current stop.
    pub fn press(&mut self, press: &Press) -> Result<(), PlayerError> {
        match press {
            Press::Answer(choice) => self.answer(*choice)?,
            Press::SecondQuiz => self.open_second_quiz()?,
            Press::Button(index, inputs) => {
                let buttons = &self.screen(self.current_stop()).buttons;
                let button = buttons.get(*index).cloned().ok_or(PlayerError::UnknownButton)?;
                match &button.task {
                    Some(segment) => self.run_task(*index, &button.actions, inputs, segment)?,
                    None => self.advance(&button.actions, inputs)?,
                }
                self.record_commands(&button.shell_lines, &button.actions, inputs);
            }
            Press::Next => self.advance(&[], &Inputs::new())?,
            Press::Line(typed_line) => self.apply_typed_line(typed_line)?,
        }
        self.presses.push(press.clone());
        Ok(())
    }

    fn answer(&mut self, choice: usize) -> Result<(), PlayerError> {
        let mut stop = self.current_stop().clone();
        let StopContent::Asked(index) = stop.content else { return Err(PlayerError::NoOpenQuiz) };
        let quiz = self.screen(&stop).quizzes.get(index).cloned().unwrap_or_default();
        if choice >= quiz.choices.len() {
            return Err(PlayerError::UnknownChoice);
        }
        stop.shell_lines.clear();
        if quiz.explanation.is_empty() {
            self.guess = Some((stop.screen, choice));
            return self.enter_next_screen(&[], &Inputs::new());
        }
        if quiz.is_sort {
            self.sort_fact(stop, (index, choice), &quiz);
            return Ok(());
        }
        if quiz.on_copy {
            self.runs.push(Run { is_copy: true, ..self.runs[stop.run].clone() });
            stop.run = self.runs.len() - 1;
        }
        let outcome = self.run_segment(&mut stop, &quiz.actions, &Inputs::new(), &quiz.segment)?;
        let right = self.right_choice(&quiz, stop.run, &outcome)?;
        stop.content = StopContent::Answered { quiz: index, choice, right };
        self.push_stop(stop);
        self.record_commands(&quiz.shell_lines, &quiz.actions, &Inputs::new());
        Ok(())
    }

    /// Sorts a fact. The right column opens the next fact, and the wrong column shows the feedback.
    fn sort_fact(&mut self, mut stop: Stop, (index, choice): (usize, usize), quiz: &Quiz) {
        let is_last = index + 1 == self.screen(&stop).quizzes.len();
        stop.is_missorted = !quiz.choices[choice].is_right;
        stop.content = match (stop.is_missorted, is_last) {
            (true, _) => StopContent::Asked(index),
            (false, false) => StopContent::Asked(index + 1),
            (false, true) => StopContent::Answered { quiz: index, choice, right: Some(choice) },
        };
        (stop.from, stop.animation_ms) = (stop.at, 0);
        self.push_stop(stop);
    }

    /// The shell commands that are equivalent to all presses so far.
    #[must_use]
    pub fn shell_lines(&self) -> Vec<&str> {
        self.stops.iter().flat_map(|stop| &stop.shell_lines).map(String::as_str).collect()
    }

    /// Stores the shell commands of the last press: `lines`, or else those derived from the
    /// actions.
    fn record_commands(&mut self, lines: &[String], actions: &[String], inputs: &Inputs) {
        let lines = if lines.is_empty() {
            command_lines::lines(actions, inputs)
        } else {
            lines.iter().map(|line| crate::action::fill_placeholders(line, inputs)).collect()
        };
        if let Some(stop) = self.stops.last_mut() {
            stop.shell_lines = lines;
        }
    }

    /// Replaces the last answer without running again, since the run does not depend on the answer.
    /// The walk test tries all choices this way.
    pub fn replace_answer(&mut self, other: usize) {
        if let Some(Press::Answer(choice)) = self.presses.last_mut()
            && let Some(Stop { content: StopContent::Answered { choice: shown, .. }, .. }) =
                self.stops.last_mut()
        {
            (*choice, *shown) = (other, other);
        }
    }

    /// The choice that the run confirms, if there is exactly one.
    fn right_choice(
        &self,
        quiz: &Quiz,
        run: usize,
        outcome: &Outcome,
    ) -> Result<Option<usize>, PlayerError> {
        let mut right = Vec::new();
        for (index, choice) in quiz.choices.iter().enumerate() {
            let holds = match &choice.predicate {
                Some(predicate) => self.runs[run].holds(predicate, outcome)?,
                None => choice.is_right,
            };
            if holds {
                right.push(index);
            }
        }
        Ok(if right.len() == 1 { right.pop() } else { None })
    }

    /// Opens the second quiz, on a run of its own.
    fn open_second_quiz(&mut self) -> Result<(), PlayerError> {
        let mut stop = self.current_stop().clone();
        let was_wrong = matches!(stop.content, StopContent::Answered { quiz: 0, choice, right }
            if right.is_some_and(|right| right != choice));
        let quiz = self.screen(&stop).quizzes.get(1).filter(|_| was_wrong);
        let scene = quiz.ok_or(PlayerError::NoFollowUpQuiz)?.scene.clone();
        let run = match scene.and_then(|name| self.lesson.scene_index(Some(&name))) {
            Some(index) => Run::open(index, &self.lesson.scenes[index])?,
            None => self.runs[stop.run].clone(),
        };
        self.runs.push(run);
        stop.run = self.runs.len() - 1;
        stop.content = StopContent::Asked(1);
        stop.shell_lines.clear();
        stop.at = self.runs[stop.run].world.now();
        stop.from = stop.at;
        stop.animation_ms = 0;
        self.push_stop(stop);
        Ok(())
    }

    fn advance(&mut self, actions: &[String], inputs: &Inputs) -> Result<(), PlayerError> {
        if matches!(self.current_stop().content, StopContent::Asked(_)) {
            return Err(PlayerError::QuizOpen);
        }
        self.enter_next_screen(actions, inputs)
    }

    /// Goes to the next screen.
    fn enter_next_screen(
        &mut self,
        actions: &[String],
        inputs: &Inputs,
    ) -> Result<(), PlayerError> {
        let before = self.current_stop().clone();
        let screen = before.screen + 1;
        let next = self.lesson.screens.get(screen).ok_or(PlayerError::LastScreen)?;
        let screen_plan = next.plan.clone();
        let face = initial_content(next);
        let scene = self.lesson.scene_index(screen_plan.scene.as_deref()).ok_or_else(|| {
            PlayerError::UnknownScene(screen_plan.scene.clone().unwrap_or_default())
        })?;
        let run = if self.runs[before.screen_run].scene == scene {
            before.screen_run
        } else if scene == 0 {
            0
        } else {
            self.runs.push(Run::open(scene, &self.lesson.scenes[scene])?);
            self.runs.len() - 1
        };
        let mut stop = Stop {
            screen,
            content: face,
            run,
            screen_run: run,
            is_missorted: false,
            ticked_buttons: Vec::new(),
            shell_lines: Vec::new(),
            ..before
        };
        let actions: Vec<String> = actions.iter().chain(&screen_plan.actions).cloned().collect();
        if actions.is_empty() && screen_plan.segment.until.is_none() {
            stop.at = self.runs[run].world.now();
            stop.from = stop.at;
            stop.animation_ms = 0;
            stop.is_reached = true;
        } else {
            self.run_segment(&mut stop, &actions, inputs, &screen_plan.segment)?;
        }
        self.push_stop(stop);
        Ok(())
    }

    /// Runs a segment in the run of `stop`.
    fn run_segment(
        &mut self,
        stop: &mut Stop,
        actions: &[String],
        inputs: &Inputs,
        segment: &Segment,
    ) -> Result<Outcome, PlayerError> {
        // Work on a clone, so that an error leaves the run unchanged.
        let mut run = self.runs[stop.run].clone();
        let outcome = run.press(actions, inputs, segment)?;
        self.runs[stop.run] = run;
        stop.from = outcome.from;
        stop.at = self.runs[stop.run].world.now();
        stop.animation_ms = segment.animation_ms;
        stop.is_reached = outcome.is_reached;
        stop.client_history.clone_from(&self.runs[stop.run].client_history);
        Ok(outcome)
    }

    fn push_stop(&mut self, mut stop: Stop) {
        let screen = &self.lesson.screens[stop.screen];
        let run = &self.runs[stop.run];
        stop.client.clone_from(&run.client);
        stop.values = queries(screen, stop.content)
            .into_iter()
            .filter_map(|query| {
                let value = Query::parse(&query).ok()?.evaluate(&run.world, stop.from);
                Some((query, value))
            })
            .collect();
        if !matches!(stop.content, StopContent::Asked(_)) {
            let reached = screen.checks.iter().filter(|check| check.clauses.is_empty());
            self.ticks.extend(reached.map(|check| check.id.clone()));
        }
        let world = run.world.fork();
        self.stops.push(stop);
        self.observe(&world);
        let verdict = self.judge_current_stop(&world);
        if let Some(stop) = self.stops.last_mut() {
            stop.verdict = verdict;
            text::hide_other_verdicts(&self.lesson.screens[stop.screen], stop);
        }
    }
}

fn initial_content(screen: &Screen) -> StopContent {
    if screen.quizzes.is_empty() { StopContent::Told } else { StopContent::Asked(0) }
}
