//! Plays a lesson: the reader presses something, the run answers, and a new stop is reached.
//!
//! The page and the walk (the test that plays all lessons) use this same player, so what the walk
//! has seen is what a reader gets. Nothing here waits or draws: a press runs the world ahead to
//! the next stop, and the page then shows the way there at its own speed. Equal presses make equal
//! runs, so a list of presses is all that has to be kept of a reader's way.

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
    text::asked,
};
use crate::{
    action::{BEGIN_AGAIN, Filled},
    lesson::{
        clock::{Scene, Stretch},
        command_lines,
        model::{Lesson, Quiz, Screen},
        runner::{CheckReport, CheckState, Runner},
    },
    predicate::Query,
    text::Text,
};

/// What a reader pressed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Press {
    /// An answer of the question.
    Answer(usize),
    /// On to the second question, after a wrong answer.
    Again,
    /// A button of the screen, with what was filled in.
    Deed(usize, Filled),
    /// On to the next screen, where no button does something.
    On,
    /// A line that was typed beside a task.
    Line(TypedLine),
}

/// What a stop shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopContent {
    /// The words of the screen.
    Told,
    /// A question: the first or the second of the screen.
    Asked(usize),
    /// What came of an answer.
    Answered {
        /// Which question.
        quiz: usize,
        /// The answer that was given.
        choice: usize,
        /// The answer that the run gave; `None` if it was not exactly one.
        right: Option<usize>,
    },
}

/// An instant at which the world stands, and what is said there.
#[derive(Clone, Debug, PartialEq)]
pub struct Stop {
    /// Which screen.
    pub screen: usize,
    /// What it shows.
    pub face: StopContent,
    /// Which run is on the stage.
    pub run: usize,
    /// The run of the screen itself: a second question may play elsewhere.
    home: usize,
    /// When it was pressed.
    pub from: Instant,
    /// Where the world stands.
    pub at: Instant,
    /// How long the way there lasts on the screen; 0: the picture just changes.
    pub over_ms: u64,
    /// The condition of the stop was met.
    pub found: bool,
    /// What the reader's client knows.
    pub you: Option<ReaderClient>,
    /// What that client knew after each of its questions on the way here, and when it asked.
    pub learned: Vec<(Instant, ReaderClient)>,
    /// The fact was put into the wrong column just now.
    pub missed: bool,
    /// Tasks of this screen that were done.
    pub done: Vec<usize>,
    /// What one would have typed in a terminal to get here from the stop before.
    pub typed: Vec<String>,
    /// The numbers in the words, as the run had them here.
    numbers: Vec<(String, String)>,
}

impl Stop {
    /// What the run says to a number in the text.
    #[must_use]
    pub fn number(&self, ask: &str) -> Option<&str> {
        let found = self.numbers.iter().find(|(asked, _)| asked == ask);
        found.map(|(_, said)| said.as_str())
    }
}

/// A lesson that is being played.
#[derive(Clone, Debug)]
pub struct Player {
    lesson: Rc<Lesson>,
    runs: Vec<Run>,
    stops: Vec<Stop>,
    presses: Vec<Press>,
    runner: Runner,
    ticks: BTreeSet<String>,
    /// The guess about the whole lesson: screen and answer.
    guess: Option<(usize, usize)>,
}

/// Whether a predicate holds of a run as it stands.
///
/// # Errors
/// It cannot be read.
#[cfg(feature = "parse")]
pub fn holds(what: &str, world: &World) -> Result<bool, PlayerError> {
    run::holds(what, world)
}

/// The world of a scene at its opening.
#[cfg(feature = "parse")]
pub(crate) fn open(scene: &Scene) -> Result<World, PlayerError> {
    Run::open(0, scene).map(|run| run.world)
}

impl Player {
    /// A lesson at its first screen.
    ///
    /// # Errors
    /// The world of the lesson does not start. Lessons that were built here always do.
    pub fn open(lesson: Rc<Lesson>) -> Result<Self, PlayerError> {
        let scene = lesson.scenes.first().ok_or(PlayerError::NoScenes)?;
        let mut runs = vec![Run::open(0, scene)?];
        let first = lesson.screens.first().ok_or(PlayerError::NoScreens)?;
        if let Some(at) = first.clock.scene.as_deref().and_then(|name| lesson.scene(Some(name))) {
            runs.push(Run::open(at, &lesson.scenes[at])?);
        }
        let runner = Runner::new(lesson.checks())?;
        let run = runs.len() - 1;
        let at = runs[run].world.now();
        let face = opening_face(first);
        let mut player = Self {
            lesson,
            runs,
            stops: Vec::new(),
            presses: Vec::new(),
            runner,
            ticks: BTreeSet::new(),
            guess: None,
        };
        player.stand(Stop {
            screen: 0,
            face,
            run,
            home: run,
            from: at,
            at,
            over_ms: 0,
            found: true,
            you: None,
            learned: Vec::new(),
            missed: false,
            done: Vec::new(),
            typed: Vec::new(),
            numbers: Vec::new(),
        });
        Ok(player)
    }

    /// A lesson with these presses made again, as far as they fit: the lesson may have changed.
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

    /// The same lesson in another language.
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
    pub fn last(&self) -> &Stop {
        &self.stops[self.stops.len() - 1]
    }

    /// What was pressed so far.
    #[must_use]
    pub fn presses(&self) -> &[Press] {
        &self.presses
    }

    /// How a check fares on this run, clause by clause.
    #[must_use]
    pub fn report(&self, check: &str) -> Option<&CheckReport> {
        self.runner.checks().iter().find(|report| report.id == check)
    }

    /// Ids of the checks that were met. Nothing takes one back.
    #[must_use]
    pub const fn ticks(&self) -> &BTreeSet<String> {
        &self.ticks
    }

    /// Puts in what was achieved at another time.
    pub fn remember(&mut self, ticks: impl IntoIterator<Item = String>) {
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

    /// Whether a stop shows a cluster to try things in, not the reader's own.
    #[must_use]
    pub fn is_test(&self, stop: &Stop) -> bool {
        self.scene_of(stop).is_test || self.runs[stop.run].is_copy
    }

    /// The world of a stop. Its journal leads up to where its run stands now.
    #[must_use]
    pub fn world(&self, stop: &Stop) -> World {
        self.runs[stop.run].world.fork()
    }

    /// The scene of the lesson that this door opens, at its opening.
    ///
    /// # Errors
    /// It does not open.
    pub fn scene(&self, name: &str) -> Result<World, PlayerError> {
        let at =
            self.lesson.scene(Some(name)).ok_or_else(|| PlayerError::UnknownScene(name.into()))?;
        Run::open(at, &self.lesson.scenes[at]).map(|run| run.world)
    }

    /// What the last screen says to the guess that was made about the whole lesson.
    #[must_use]
    pub fn verdict(&self, stop: &Stop) -> Option<&Text> {
        let (screen, choice) =
            self.guess.filter(|_| stop.screen + 1 == self.lesson.screens.len())?;
        Some(&self.lesson.screens[screen].quizzes.first()?.choices.get(choice)?.why)
    }

    /// Lets the main run go on to this instant: for screens on which the world runs.
    pub fn catch_up(&mut self, at: Instant) {
        let Some(stop) = self.stops.last_mut() else { return };
        let run = &mut self.runs[stop.run];
        run.world.seek(at.max(run.world.now()));
        stop.at = run.world.now();
    }

    /// Looks at a run that the reader leads by hand: what is achieved there counts, too.
    pub fn observe(&mut self, world: &World) -> bool {
        let before = self.ticks.len();
        self.runner.observe(world);
        let met = self.runner.checks().iter().filter(|check| check.state == CheckState::Met);
        // An earlier screen may show a cluster in which all is well: that solves no task that is still to come.
        // Only an album fills on the way.
        let to_come = self.lesson.screens.iter().skip(self.last().screen + 1);
        let to_come: Vec<_> = to_come.flat_map(|screen| &screen.checks).collect();
        let met =
            met.filter(|check| to_come.iter().all(|later| later.album || later.id != check.id));
        self.ticks.extend(met.map(|check| check.id.clone()));
        self.ticks.len() > before
    }

    /// Something was pressed: the world runs to the next stop.
    ///
    /// # Errors
    /// It does not fit the present stop.
    pub fn press(&mut self, press: &Press) -> Result<(), PlayerError> {
        match press {
            Press::Answer(choice) => self.answer(*choice)?,
            Press::Again => self.again()?,
            Press::Deed(at, filled) => {
                let deeds = &self.screen(self.last()).deeds;
                let deed = deeds.get(*at).cloned().ok_or(PlayerError::UnknownButton)?;
                match &deed.task {
                    Some(stretch) => self.task(*at, &deed.acts, filled, stretch)?,
                    None => self.on(&deed.acts, filled)?,
                }
                self.note_typed(&deed.lines, &deed.acts, filled);
            }
            Press::On => self.on(&[], &Filled::new())?,
            Press::Line(keyed) => self.key_in(keyed)?,
        }
        self.presses.push(press.clone());
        Ok(())
    }

    fn answer(&mut self, choice: usize) -> Result<(), PlayerError> {
        let mut stop = self.last().clone();
        let StopContent::Asked(at) = stop.face else { return Err(PlayerError::NoOpenQuiz) };
        let quiz = self.screen(&stop).quizzes.get(at).cloned().unwrap_or_default();
        if choice >= quiz.choices.len() {
            return Err(PlayerError::UnknownChoice);
        }
        stop.typed.clear();
        if quiz.rule.is_empty() {
            self.guess = Some((stop.screen, choice));
            return self.leave(&[], &Filled::new());
        }
        if quiz.sorts {
            self.sort(stop, (at, choice), &quiz);
            return Ok(());
        }
        if quiz.on_copy {
            self.runs.push(Run { is_copy: true, ..self.runs[stop.run].clone() });
            stop.run = self.runs.len() - 1;
        }
        let outcome = self.go(&mut stop, &quiz.acts, &Filled::new(), &quiz.stretch)?;
        let right = self.right(&quiz, stop.run, &outcome)?;
        stop.face = StopContent::Answered { quiz: at, choice, right };
        self.stand(stop);
        self.note_typed(&quiz.lines, &quiz.acts, &Filled::new());
        Ok(())
    }

    /// A fact in the right column makes room for the next one; in the wrong one it is told why.
    fn sort(&mut self, mut stop: Stop, (at, choice): (usize, usize), quiz: &Quiz) {
        let is_last = at + 1 == self.screen(&stop).quizzes.len();
        stop.missed = !quiz.choices[choice].right;
        stop.face = match (stop.missed, is_last) {
            (true, _) => StopContent::Asked(at),
            (false, false) => StopContent::Asked(at + 1),
            (false, true) => StopContent::Answered { quiz: at, choice, right: Some(choice) },
        };
        (stop.from, stop.over_ms) = (stop.at, 0);
        self.stand(stop);
    }

    /// All that one would have typed in a terminal so far.
    #[must_use]
    pub fn typed(&self) -> Vec<&str> {
        self.stops.iter().flat_map(|stop| &stop.typed).map(String::as_str).collect()
    }

    /// Notes what one would have typed: what the lesson says, or what follows from the actions.
    fn note_typed(&mut self, lines: &[String], acts: &[String], filled: &Filled) {
        let lines = if lines.is_empty() {
            command_lines::lines(acts, filled)
        } else {
            lines.iter().map(|line| crate::action::fill(line, filled)).collect()
        };
        if let Some(stop) = self.stops.last_mut() {
            stop.typed = lines;
        }
    }

    /// The same outcome for somebody who gave another answer: the run does not depend on it. The
    /// walk tries all answers with this.
    pub fn instead(&mut self, other: usize) {
        if let Some(Press::Answer(choice)) = self.presses.last_mut()
            && let Some(Stop { face: StopContent::Answered { choice: shown, .. }, .. }) =
                self.stops.last_mut()
        {
            (*choice, *shown) = (other, other);
        }
    }

    /// The one answer that the run agrees with.
    fn right(
        &self,
        quiz: &Quiz,
        run: usize,
        outcome: &Outcome,
    ) -> Result<Option<usize>, PlayerError> {
        let mut right = Vec::new();
        for (at, choice) in quiz.choices.iter().enumerate() {
            let holds = match &choice.holds {
                Some(what) => self.runs[run].holds(what, outcome)?,
                None => choice.right,
            };
            if holds {
                right.push(at);
            }
        }
        Ok(if right.len() == 1 { right.pop() } else { None })
    }

    /// A second situation of the same idea, on a run of its own.
    fn again(&mut self) -> Result<(), PlayerError> {
        let mut stop = self.last().clone();
        let asked = matches!(stop.face, StopContent::Answered { quiz: 0, choice, right }
            if right.is_some_and(|right| right != choice));
        let quiz = self.screen(&stop).quizzes.get(1).filter(|_| asked);
        let scene = quiz.ok_or(PlayerError::NoFollowUpQuiz)?.scene.clone();
        let run = match scene.and_then(|name| self.lesson.scene(Some(&name))) {
            Some(at) => Run::open(at, &self.lesson.scenes[at])?,
            None => self.runs[stop.run].clone(),
        };
        self.runs.push(run);
        stop.run = self.runs.len() - 1;
        stop.face = StopContent::Asked(1);
        stop.typed.clear();
        stop.at = self.runs[stop.run].world.now();
        stop.from = stop.at;
        stop.over_ms = 0;
        self.stand(stop);
        Ok(())
    }

    fn task(
        &mut self,
        at: usize,
        acts: &[String],
        filled: &Filled,
        stretch: &Stretch,
    ) -> Result<(), PlayerError> {
        let mut stop = self.last().clone();
        stop.typed.clear();
        stop.run = stop.home;
        if acts.iter().any(|act| act == BEGIN_AGAIN) {
            let scene = self.runs[stop.home].scene;
            self.runs.push(Run::open(scene, &self.lesson.scenes[scene])?);
            stop.run = self.runs.len() - 1;
            stop.home = stop.run;
            stop.at = self.runs[stop.run].world.now();
            (stop.from, stop.over_ms) = (stop.at, 0);
            stop.done.clear();
            self.stand(stop);
            return Ok(());
        }
        let outcome = self.go(&mut stop, acts, filled, stretch)?;
        // Where the reader looks for a way, a tick on a rejected command would say that it was a step.
        let is_refused = self.screen(&stop).checks.iter().any(|one| one.optional && !one.album)
            && self.runs[stop.run].holds(r#"T: saw Answer{text:"ERR"}"#, &outcome)?;
        if !is_refused && !stop.done.contains(&at) {
            stop.done.push(at);
        }
        self.stand(stop);
        Ok(())
    }

    fn on(&mut self, acts: &[String], filled: &Filled) -> Result<(), PlayerError> {
        if matches!(self.last().face, StopContent::Asked(_)) {
            return Err(PlayerError::QuizOpen);
        }
        self.leave(acts, filled)
    }

    /// To the next screen.
    fn leave(&mut self, acts: &[String], filled: &Filled) -> Result<(), PlayerError> {
        let before = self.last().clone();
        let screen = before.screen + 1;
        let next = self.lesson.screens.get(screen).ok_or(PlayerError::LastScreen)?;
        let clock = next.clock.clone();
        let face = opening_face(next);
        let wanted = self
            .lesson
            .scene(clock.scene.as_deref())
            .ok_or_else(|| PlayerError::UnknownScene(clock.scene.clone().unwrap_or_default()))?;
        let run = if self.runs[before.home].scene == wanted {
            before.home
        } else if wanted == 0 {
            0
        } else {
            self.runs.push(Run::open(wanted, &self.lesson.scenes[wanted])?);
            self.runs.len() - 1
        };
        let mut stop = Stop {
            screen,
            face,
            run,
            home: run,
            missed: false,
            done: Vec::new(),
            typed: Vec::new(),
            ..before
        };
        let acts: Vec<String> = acts.iter().chain(&clock.acts).cloned().collect();
        if acts.is_empty() && clock.stretch.until.is_none() {
            stop.at = self.runs[run].world.now();
            stop.from = stop.at;
            stop.over_ms = 0;
            stop.found = true;
        } else {
            self.go(&mut stop, &acts, filled, &clock.stretch)?;
        }
        self.stand(stop);
        Ok(())
    }

    /// Plays a stretch in the run of `stop`.
    fn go(
        &mut self,
        stop: &mut Stop,
        acts: &[String],
        filled: &Filled,
        stretch: &Stretch,
    ) -> Result<Outcome, PlayerError> {
        // What goes wrong half way leaves nothing behind.
        let mut run = self.runs[stop.run].clone();
        let outcome = run.press(acts, filled, stretch)?;
        self.runs[stop.run] = run;
        stop.from = outcome.from;
        stop.at = self.runs[stop.run].world.now();
        stop.over_ms = stretch.over_ms;
        stop.found = outcome.found;
        stop.learned.clone_from(&self.runs[stop.run].learned);
        Ok(outcome)
    }

    fn stand(&mut self, mut stop: Stop) {
        let screen = &self.lesson.screens[stop.screen];
        let run = &self.runs[stop.run];
        stop.you.clone_from(&run.you);
        stop.numbers = asked(screen, stop.face)
            .into_iter()
            .filter_map(|ask| {
                let said = Query::parse(&ask).ok()?.of(&run.world, stop.from);
                Some((ask, said))
            })
            .collect();
        text::blank(screen, &run.world, &mut stop.numbers);
        if !matches!(stop.face, StopContent::Asked(_)) {
            let reached = screen.checks.iter().filter(|check| check.clauses.is_empty());
            self.ticks.extend(reached.map(|check| check.id.clone()));
        }
        let world = run.world.fork();
        self.stops.push(stop);
        self.observe(&world);
    }
}

fn opening_face(screen: &Screen) -> StopContent {
    if screen.quizzes.is_empty() { StopContent::Told } else { StopContent::Asked(0) }
}
