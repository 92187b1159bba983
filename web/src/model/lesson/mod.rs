//! The state of the open lesson: which stop is shown, and the animation that leads to it.
//!
//! A press makes the player compute the next stop. The page then animates the run up to that stop,
//! and changes the text only when the animation ends. Reviewing shows an earlier stop on a copy of
//! its run, and changes nothing.

mod task;

use std::{
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

use slotscope_core::sim::HostIdx;
use slotscope_tutorial::{
    ActionButton, Check, Lesson, LinkTarget, Player, Press, Screen, Stop, StopContent, plain_text,
};

use super::{
    Cmd, Form, FormKind, LabTask, LessonMsg, LessonTerminal, Notice, Page, Progress, Route, Run,
    Tempo, TempoReason, Transition,
};
use crate::{
    scene::reader_client::{self, Packet},
    source::{picture, sim::Sim},
};

/// The lesson that is the start story.
pub const START_STORY_ID: &str = "00";

/// State of the lesson page.
#[derive(Debug, Default)]
pub struct LessonState {
    /// The lesson as far as it was played.
    pub player: Option<Player>,
    /// The index of the stop on the screen: the last one, unless the reader is reviewing.
    pub shown: usize,
    /// The running animation.
    pub transition: Option<Transition>,
    /// What the reader typed into the fields of the screen, by button and field.
    pub fields: BTreeMap<(usize, usize), String>,
    /// How many hints were revealed, by check id.
    pub hints: Vec<(String, usize)>,
    /// Whether the lesson was passed earlier. Replaying a part of it does not undo that.
    pub was_passed: bool,
    /// Whether a press is being computed.
    pub is_computing: bool,
    /// The terminal beside a task.
    pub terminal: LessonTerminal,
    /// The verdict on a screen of free play.
    pub live_verdict: Option<task::LiveVerdict>,
    /// The server under the pointer.
    pub hovered_port: Option<u16>,
    /// Whether the pointer has moved since the text changed. Until then it only rests where the
    /// last button was.
    pub has_pointer_moved: bool,
}

impl LessonState {
    /// The stop on the screen.
    #[must_use]
    pub fn stop(&self) -> Option<&Stop> {
        self.player.as_ref()?.stops().get(self.shown)
    }

    /// The screen of that stop.
    #[must_use]
    pub fn screen(&self) -> Option<&Screen> {
        let player = self.player.as_ref()?;
        Some(player.screen(player.stops().get(self.shown)?))
    }

    /// How many hints of a check have been revealed.
    #[must_use]
    pub fn hints_of(&self, check: &str) -> usize {
        self.hints.iter().find(|(id, _)| id == check).map_or(0, |(_, count)| *count)
    }

    /// The stop that the animation leads to.
    #[must_use]
    pub fn next_stop(&self) -> Option<&Stop> {
        self.player.as_ref()?.stops().get(self.transition.as_ref()?.stop)
    }

    /// The index of the stop that the animation leads to, unless its text is already shown.
    #[must_use]
    pub fn target_stop(&self) -> Option<usize> {
        self.transition.as_ref().map(|motion| motion.stop).filter(|stop| *stop != self.shown)
    }

    /// The length of the animation in milliseconds: in simulated time, and in screen time.
    #[must_use]
    pub fn transition_lengths(&self) -> Option<(u64, u64)> {
        let stop = self.next_stop()?;
        Some((stop.at.ms_since(stop.from), stop.animation_ms))
    }

    /// Whether the reader is reviewing an earlier stop.
    #[must_use]
    pub fn is_reviewing(&self) -> bool {
        self.player.as_ref().is_some_and(|player| self.shown + 1 < player.stops().len())
    }

    /// Whether the reader controls the clock on this screen.
    #[must_use]
    pub fn is_free(&self) -> bool {
        self.screen().is_some_and(|screen| screen.plan.is_free_play)
    }

    /// Whether the screen asks for more than reading and pressing Next.
    #[must_use]
    pub fn is_interactive(&self) -> bool {
        self.screen().is_some_and(Screen::is_interactive)
    }

    /// Whether the lesson is passed: its last screen reached, and every needed check met.
    #[must_use]
    pub fn is_passed(&self) -> bool {
        let Some(player) = &self.player else { return false };
        let lesson = player.lesson();
        let mut needed = lesson.checks().filter(|check| !check.optional);
        player.current_stop().screen + 1 == lesson.screens.len()
            && needed.all(|check| player.ticks().contains(&check.id))
    }

    /// Whether this screen has an unfinished task.
    #[must_use]
    pub fn has_unfinished_task(&self) -> bool {
        let screen = self.screen();
        screen
            .zip(self.player.as_ref())
            .is_some_and(|(screen, player)| has_unfinished_task(screen, player))
    }

    /// Whether this screen has buttons that can be pressed repeatedly, or a choice between actions.
    #[must_use]
    pub fn has_repeatable_buttons(&self) -> bool {
        let can_be_repeated = |button: &ActionButton| {
            button.task.is_some() || button.inputs.iter().any(|blank| blank.is_picker)
        };
        self.screen().is_some_and(|screen| screen.buttons.iter().any(can_be_repeated))
    }

    /// The last stop of the first screen that has an unfinished task.
    fn first_unfinished(&self) -> Option<usize> {
        let player = self.player.as_ref()?;
        let screens = &player.lesson().screens;
        let open = screens.iter().position(|screen| has_unfinished_task(screen, player))?;
        player.stops().iter().rposition(|stop| stop.screen == open)
    }

    /// The progress to store.
    #[must_use]
    pub fn progress(&self) -> Progress {
        let Some(player) = &self.player else { return Progress::default() };
        Progress {
            presses: player.history(),
            passed_checks: player.ticks().clone(),
            hints: self.hints.clone(),
            passed: self.was_passed || self.is_passed(),
        }
    }

    /// The stops that reviewing visits: only the last one of each question or task.
    fn pages(&self) -> Vec<usize> {
        let stops = self.player.as_ref().map_or(&[][..], Player::stops);
        let page_of = |stop: &Stop| match stop.content {
            StopContent::Asked(quiz) | StopContent::Answered { quiz, .. } => (stop.screen, quiz),
            StopContent::Told => (stop.screen, 0),
        };
        let is_last =
            |at: &usize| stops.get(at + 1).is_none_or(|next| page_of(next) != page_of(&stops[*at]));
        (0..stops.len()).filter(is_last).collect()
    }

    fn before(&self) -> Option<usize> {
        self.pages().into_iter().rfind(|page| *page < self.shown)
    }

    fn after(&self) -> Option<usize> {
        self.pages().into_iter().find(|page| *page > self.shown)
    }
}

/// The checks that stay passed when the lesson is replayed from screen `from`: those of the album,
/// and those of earlier screens. Later tasks have to be done again in the new run.
fn retained_checks(player: &Player, from: usize) -> BTreeSet<String> {
    let screens = (0..).zip(&player.lesson().screens);
    let stays = |at: usize, check: &Check| check.album || at < from;
    let checks =
        screens.flat_map(|(at, screen)| screen.checks.iter().filter(move |check| stays(at, check)));
    let mut ticks = player.ticks().clone();
    let stay: Vec<&String> = checks.map(|check| &check.id).collect();
    ticks.retain(|id| stay.contains(&id));
    ticks
}

/// Whether a screen has a required task that was never passed.
fn has_unfinished_task(screen: &Screen, player: &Player) -> bool {
    let needs = |check: &Check| {
        !check.optional && !check.clauses.is_empty() && !player.ticks().contains(&check.id)
    };
    screen.checks.iter().any(needs)
}

impl Page {
    pub(super) fn update_lesson(&mut self, msg: LessonMsg) -> Vec<Cmd> {
        match msg {
            LessonMsg::Loaded(lesson, stored) => {
                return self.open_lesson(*lesson, stored.as_deref());
            }
            LessonMsg::LoadFailed(error) => self.notice = Some(Notice::LessonMissing(error)),
            LessonMsg::MapLoaded(entries) => self.course_map = entries,
            LessonMsg::Pressed(press) => return self.press(&press),
            LessonMsg::SkipAnimation => self.finish_animation(),
            LessonMsg::Back => self.show_stop(self.lesson.before()),
            LessonMsg::Forward => self.show_stop(self.lesson.after()),
            LessonMsg::ReplayAnimation => {
                if self.lesson.transition.is_none() {
                    self.animate_to(self.lesson.shown);
                }
            }
            LessonMsg::SetField(button, blank, text) => {
                self.lesson.fields.insert((button, blank), to_half_width(&text));
            }
            LessonMsg::PointerMoved => self.lesson.has_pointer_moved = true,
            LessonMsg::Hint(check) => {
                match self.lesson.hints.iter_mut().find(|(known, _)| *known == check) {
                    Some((_, count)) => *count += 1,
                    None => self.lesson.hints.push((check, 1)),
                }
                return self.store_progress();
            }
            LessonMsg::Hover(port) => {
                self.lesson.hovered_port = port.filter(|_| self.lesson.has_pointer_moved);
            }
            LessonMsg::StartOver => return self.start_over(),
            LessonMsg::ResumeTask => return self.rewind_to(self.lesson.shown),
            LessonMsg::RetryTask => return self.retry_task(),
            LessonMsg::FollowLink(at) => return self.follow_link(at),
            LessonMsg::CopyCommands => {
                let Some(player) = &self.lesson.player else { return Vec::new() };
                self.notice = Some(Notice::LinesCopied);
                return vec![
                    Cmd::CloseNoticeLater,
                    Cmd::CopyCommands(player.shell_lines().join("\n")),
                ];
            }
        }
        self.update_staging();
        Vec::new()
    }

    /// Opens a loaded lesson at the stored position.
    fn open_lesson(&mut self, lesson: Lesson, stored: Option<&str>) -> Vec<Cmd> {
        let lesson = Rc::new(lesson);
        if let Some(player) = self.lesson.player.as_mut().filter(|p| p.lesson().id == lesson.id) {
            // The same lesson in another language keeps the reader's place.
            player.translate(lesson);
            return Vec::new();
        }
        let read = stored.map(|stored| Progress::decode(stored, &lesson.id));
        if read == Some(None) {
            self.notice = Some(Notice::ProgressOld);
        }
        let progress = read.flatten().unwrap_or_default();
        let mut player = match Player::restore(&lesson, &progress.presses) {
            Ok(player) => player,
            Err(error) => {
                self.notice = Some(Notice::error(error));
                return Vec::new();
            }
        };
        // The check may have been renamed since the progress was stored.
        let current_id = |id: String| lesson.find_check(&id).map_or(id, |check| check.id.clone());
        player.restore_ticks(progress.passed_checks.into_iter().map(current_id));
        let shown = player.stops().len() - 1;
        self.lesson = LessonState {
            player: Some(player),
            shown,
            hints: progress.hints.into_iter().map(|(id, count)| (current_id(id), count)).collect(),
            was_passed: progress.passed,
            ..LessonState::default()
        };
        // A reader who has reached the end without passing returns to the first unfinished task.
        let is_over = self.lesson.screen().is_some_and(|screen| !screen.next_links.is_empty());
        let is_left = is_over && !self.lesson.was_passed;
        if let Some(open) = self.lesson.first_unfinished().filter(|_| is_left) {
            self.lesson.shown = open;
        }
        self.load_stop();
        match &self.route {
            Route::Lesson { at: Some(at), .. } => self.open_position(&at.clone()),
            _ => Vec::new(),
        }
    }

    /// The answer that a click on this node gives, while a question is open.
    #[must_use]
    pub fn quiz_answer_for(&self, host: HostIdx) -> Option<Press> {
        let StopContent::Asked(quiz) = self.lesson.stop()?.content else { return None };
        let port = self.run.picture.port(host).to_string();
        let is_free = self.lesson.transition.is_none() && !self.lesson.is_reviewing();
        let choices = &self.lesson.screen()?.quizzes.get(quiz)?.choices;
        let at = choices.iter().position(|choice| plain_text(&choice.text) == port)?;
        (is_free && matches!(self.route, Route::Lesson { .. })).then_some(Press::Answer(at))
    }

    pub(super) fn press(&mut self, press: &Press) -> Vec<Cmd> {
        if self.lesson.interrupts_animation(press) {
            self.finish_animation();
        }
        if self.lesson.transition.is_some() || self.lesson.is_reviewing() {
            return Vec::new();
        }
        let now = self.run.sim.now();
        let Some(player) = &mut self.lesson.player else { return Vec::new() };
        if player.screen(player.current_stop()).plan.keeps_running {
            player.catch_up(now);
        }
        if let Err(error) = player.press(press) {
            self.notice = Some(Notice::error(error));
            return Vec::new();
        }
        let stop = player.stops().len() - 1;
        let screen = player.current_stop().screen;
        // Fields keep their text until the screen changes.
        if self.lesson.stop().is_none_or(|before| before.screen != screen) {
            self.lesson.fields.clear();
        }
        self.lesson.hovered_port = None;
        self.lesson.has_pointer_moved = false;
        self.animate_to(stop);
        self.store_progress()
    }

    /// Starts the animation that leads to a stop.
    fn animate_to(&mut self, to: usize) {
        let Some(player) = &self.lesson.player else { return };
        let Some(stop) = player.stops().get(to).cloned() else { return };
        let simulated_ms = stop.at.ms_since(stop.from);
        if stop.animation_ms == 0 || simulated_ms == 0 || self.settings.reduced_motion {
            self.lesson.shown = to;
            return self.load_stop();
        }
        let world = player.world(&stop);
        let motion = Transition::to_stop(to, &stop, &world, &player.layers(&stop));
        let mut sim = Sim::from_world(world);
        sim.seek(stop.from);
        self.run = Run::new(sim);
        // Also animate the messages that are already in flight.
        let hops = self.run.sim.history().hops_since(0);
        let flying = hops.iter().find(|hop| hop.arrives_at > stop.from);
        self.run.seen_seq = flying.map_or_else(|| self.run.sim.world().next_seq(), |hop| hop.seq);
        self.playback.tempo = Tempo { speed: motion.speed(), why: TempoReason::Normal };
        self.playback.playing = true;
        self.lesson.transition = Some(motion);
        self.run.observer = None;
        self.update_staging();
        self.refresh();
    }

    /// Advances the animation by one frame. Returns true when it is over.
    pub(super) fn advance_animation(
        &mut self,
        elapsed_ms: f64,
        has_time: impl FnMut() -> bool,
    ) -> bool {
        let Some(motion) = &mut self.lesson.transition else { return false };
        motion.elapsed_ms += elapsed_ms;
        let (to, is_over) = (motion.to, motion.elapsed_ms >= motion.duration_ms);
        let is_paused = motion.current_request().is_some();
        self.playback.tempo.speed = motion.speed();
        self.run.sim.advance(motion.at(), has_time);
        self.playback.clock_us = self.run.sim.now().as_micros();
        if is_paused {
            self.run.animations.delay(elapsed_ms);
            self.update_staging();
        }
        is_over && self.run.sim.now() >= to
    }

    /// Ends or skips the animation, and shows the text of its stop.
    pub(super) fn finish_animation(&mut self) {
        let Some(motion) = self.lesson.transition.take() else { return };
        if self.run.sim.now() < motion.to {
            self.run.sim.seek(motion.to);
        }
        self.lesson.shown = motion.stop;
        self.apply_stop_settings();
        self.after_seek();
    }

    fn show_stop(&mut self, stop: Option<usize>) {
        if let Some(stop) = stop.filter(|_| self.lesson.transition.is_none()) {
            self.lesson.shown = stop;
            self.load_stop();
        }
    }

    /// Loads the run of the shown stop, without animation.
    pub(super) fn load_stop(&mut self) {
        self.lesson.transition = None;
        let Some((player, stop)) = self.lesson.player.as_ref().zip(self.lesson.stop()) else {
            return;
        };
        let mut world = player.world(stop);
        world.seek(stop.at);
        self.run = Run::new(Sim::from_world(world));
        self.apply_stop_settings();
        self.after_seek();
    }

    /// Applies the settings of the shown stop: its observer, its layers, and whether the clock
    /// runs.
    fn apply_stop_settings(&mut self) {
        self.lesson.live_verdict = None;
        let Some((player, stop)) = self.lesson.player.as_ref().zip(self.lesson.stop()) else {
            return;
        };
        let eyes = player.viewpoint(stop);
        let clock = &player.screen(stop).plan;
        self.playback.playing =
            clock.is_free_play || (clock.keeps_running && !self.lesson.is_reviewing());
        let nodes = &self.run.sim.world().plan().nodes;
        let at = eyes.and_then(|eyes| nodes.iter().position(|node| node.port == eyes));
        self.run.observer = at.map(picture::host);
        self.update_staging();
    }

    /// Recomputes which layers of the stage are drawn.
    pub(super) fn update_staging(&mut self) {
        self.staging = match &self.route {
            Route::Drills { .. } => self.drills.staging(),
            route if route.shows_all() => self.lesson.lab_staging(self.run.lab_task.is_some()),
            _ => self.lesson.staging(&self.settings),
        };
    }

    /// The request or reply of the reader's client that is being animated.
    #[must_use]
    pub fn client_packet(&self) -> Option<Packet> {
        let motion = self.lesson.transition.as_ref()?;
        reader_client::packet_at(&self.run.scene, motion.current_request()?, motion.is_crowded())
    }

    fn start_over(&mut self) -> Vec<Cmd> {
        let Some(player) = &self.lesson.player else { return Vec::new() };
        let ticks = retained_checks(player, 0);
        let lesson = Rc::new(player.lesson().clone());
        let was_passed = self.lesson.progress().passed;
        if let Ok(mut player) = Player::open(lesson) {
            player.restore_ticks(ticks);
            let player = Some(player);
            self.lesson = LessonState { player, was_passed, ..LessonState::default() };
            self.load_stop();
        }
        self.store_progress()
    }

    /// Follows a link of the last screen.
    fn follow_link(&mut self, at: usize) -> Vec<Cmd> {
        let Some(link) = self.lesson.screen().and_then(|screen| screen.next_links.get(at)) else {
            return Vec::new();
        };
        let (to, opens, lab_task) = (link.to.clone(), link.tools.clone(), LabTask::new(at, link));
        let route = match to {
            LinkTarget::Lesson(id) => Route::Lesson { id, at: None },
            LinkTarget::Map => Route::Map,
            LinkTarget::Situation(id) => Route::Situations { id: Some(id), filter: None },
            LinkTarget::Lab(scene) => {
                let scene = scene.as_ref().zip(self.lesson.player.as_ref());
                match scene.map(|(name, player)| player.open_scene(name)) {
                    Some(Ok(world)) => {
                        self.run = Run::new(Sim::from_world(world));
                        // The scene starts paused, as in the lesson.
                        self.playback.playing = false;
                    }
                    Some(Err(error)) => self.notice = Some(Notice::error(error)),
                    // The current run continues.
                    None => {}
                }
                self.route = Route::Lab { run: None };
                self.run.lab_task = Some(lab_task);
                self.update_staging();
                self.after_seek();
                self.run.form =
                    (opens.as_deref() == Some("move")).then(|| Form::new(FormKind::Reshard, self));
                Route::Lab { run: None }
            }
        };
        vec![Cmd::Navigate(route.fragment())]
    }

    /// Evaluates the checks against the actions that the reader takes in the Lab or on a free
    /// screen.
    pub(super) fn evaluate_checks(&mut self) {
        if let Some(lab_task) = &mut self.run.lab_task {
            lab_task.evaluate(self.run.sim.world());
        }
        if !matches!(self.route, Route::Lesson { .. }) || !self.lesson.is_free() {
            return;
        }
        if let Some(player) = &mut self.lesson.player
            && player.observe(self.run.sim.world())
        {
            let keep = self.store_progress();
            self.deferred.extend(keep);
        }
        self.lesson.judge_free_play(self.run.sim.world());
    }

    pub(super) fn store_progress(&self) -> Vec<Cmd> {
        let Some(player) = &self.lesson.player else { return Vec::new() };
        let id = &player.lesson().id;
        // An article that embeds a screen must not move the reader's place in the course.
        if id == START_STORY_ID || self.settings.embedded {
            return Vec::new();
        }
        vec![Cmd::Store(format!("lesson-{id}"), self.lesson.progress().encode())]
    }
}

/// Converts the full-width characters of an East Asian input method to ASCII.
fn to_half_width(text: &str) -> String {
    let letter = |c: char| match u32::from(c) {
        0x3000 => ' ',
        code @ 0xFF01..=0xFF5E => char::from_u32(code - 0xFEE0).unwrap_or(c),
        _ => c,
    };
    text.chars().map(letter).collect()
}
