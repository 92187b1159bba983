//! The page's side of a drill: it queues commands for the worker, and holds the screen that comes back.
//!
//! The run itself is in the URL. The stage replays it in the page, so playback never waits for the worker.

mod outage_form;

pub use outage_form::{OutageForm, OutageMsg};

use std::{collections::VecDeque, ops::Range};

use slotscope_core::time::Instant;
use slotscope_tutorial::{
    Highlight, Layer,
    drill::{Entry, Scene},
};

use super::{Cmd, LessonState, Notice, Page, Route, Speed};
use crate::{
    i18n::Lang,
    scene::Staging,
    source::sim::Sim,
    worker::{
        WorkerError,
        drill::{
            Action, Command, DrillAddress, DrillUpdate, Environment, PlayDrill,
            report::RunReport,
            screen::{Incident, Screen},
        },
    },
};

/// The storage key of the reader's results.
pub const DRILLS_KEY: &str = "drills";
/// A longer replay runs at a higher speed.
const SHORT_REPLAY_MS: u64 = 30_000;
/// While seeking, the frame budget is checked after this much simulated time.
const SEEK_STEP_MS: u64 = 500;
/// The application has its own chart below the stage, and heartbeats would hide what happened.
const LAYERS: [Layer; 7] = [
    Layer::Nodes,
    Layer::Ruler,
    Layer::Owners,
    Layer::Copies,
    Layer::Halo,
    Layer::Wait,
    Layer::Ballot,
];

/// A message from a drill screen or from the worker.
#[derive(Clone, Debug)]
pub enum DrillMsg {
    /// Send a command to the run.
    Command(Command),
    /// Load the screen again after the worker has failed.
    Retry,
    /// Move the stage to this time, and pause.
    Seek(Instant),
    /// Play this part of the run on the stage.
    Replay(Range<Instant>),
    /// Pause the stage, or play it.
    TogglePlay {
        /// The end of the run.
        end: Instant,
    },
    /// Copy the link to the run.
    CopyLink,
    /// Copy the post-mortem of the debrief.
    CopyPostMortem,
    /// The worker has answered or failed.
    Response(Box<Result<DrillUpdate, WorkerError>>),
}

/// The state of the drill screens.
#[derive(Debug, Default)]
pub struct Drills {
    /// `None` until the worker's first response.
    pub screen: Option<Screen>,
    /// Why the worker failed. No job is sent until the reader acts again.
    pub failure: Option<WorkerError>,
    /// Each job needs the address that the one before it returns, so they are sent one at a time.
    queue: VecDeque<Action>,
    in_flight: Option<InFlight>,
    /// The language of the last job.
    lang: Option<Lang>,
    staged: Option<StagedRun>,
    /// Whether the reader has moved the clock of the stage.
    has_seeked: bool,
    seek_target: Option<Instant>,
}

/// The kind of job that the worker is running.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum InFlight {
    /// The reader is waiting for it.
    Foreground,
    /// It computes more of the debrief.
    Background,
    /// The reader has left its address.
    Stale,
}

/// The run on the stage, and the moment and servers that the worker has pointed out.
#[derive(Debug, PartialEq, Eq)]
struct StagedRun {
    address: DrillAddress,
    at: Instant,
    highlighted_ports: Vec<u16>,
}

impl Drills {
    /// Whether the reader is waiting for the worker.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        self.in_flight == Some(InFlight::Foreground) || !self.queue.is_empty()
    }

    /// The time that the stage is seeking to.
    #[must_use]
    pub const fn seek_target(&self) -> Option<Instant> {
        self.seek_target
    }

    /// The run on the screen.
    #[must_use]
    pub fn report(&self) -> Option<&RunReport> {
        match self.screen.as_ref()? {
            Screen::Incident(incident) => Some(&incident.report),
            Screen::Debrief(debrief) => Some(&debrief.report),
            Screen::List(_) | Screen::OutageForm => None,
        }
    }

    /// The run in progress.
    #[must_use]
    pub fn incident(&self) -> Option<&Incident> {
        if let Some(Screen::Incident(incident)) = &self.screen { Some(incident) } else { None }
    }

    /// The steps that the terminal shows.
    pub(super) fn entries(&self) -> &[Entry] {
        match &self.screen {
            Some(Screen::Incident(incident)) => incident.visible_entries(),
            Some(Screen::Debrief(debrief)) => &debrief.entries,
            Some(Screen::List(_) | Screen::OutageForm) | None => &[],
        }
    }

    /// Takes the job that is due, if there is one. Its result must come back as [`DrillMsg::Response`].
    pub fn next_job(
        &mut self,
        route: &Route,
        lang: Lang,
        environment: impl FnOnce() -> Environment,
    ) -> Option<PlayDrill> {
        let Route::Drills { id, run } = route else { return None };
        if self.in_flight.is_some() || self.failure.is_some() {
            return None;
        }
        let (in_flight, action) = match (self.queue.pop_front(), &self.screen) {
            (Some(action), _) => (InFlight::Foreground, action),
            _ if self.lang != Some(lang) => (InFlight::Foreground, Action::Refresh),
            (_, Some(Screen::Debrief(debrief))) if !debrief.is_complete => {
                (InFlight::Background, Action::ContinueDebrief)
            }
            _ => return None,
        };
        (self.in_flight, self.lang) = (Some(in_flight), Some(lang));
        let address = DrillAddress { id: id.clone(), run: run.clone() };
        Some(PlayDrill { address, action, lang, environment: environment() })
    }

    pub(super) fn staging(&self) -> Staging {
        let staged = self.staged.iter().filter(|_| !self.has_seeked);
        let ports = staged.flat_map(|staged| &staged.highlighted_ports);
        Staging {
            layers: Some(LAYERS.into()),
            highlights: ports.copied().map(Highlight::Node).collect(),
            ringed: true,
            since: Instant::NEVER,
            ..Staging::default()
        }
    }

    pub(super) fn on_navigate(&mut self, route: &Route) {
        if matches!(route, Route::Drills { .. }) {
            self.in_flight = self.in_flight.map(|_| InFlight::Stale);
            self.queue.clear();
            self.enqueue(Action::Refresh);
        } else {
            *self = Self::default();
        }
    }

    /// Seeks for at most one frame, because ten simulated minutes at once would freeze the page. Returns true when
    /// the target is reached.
    pub(super) fn continue_seek(
        &mut self,
        sim: &mut Sim,
        mut has_time: impl FnMut() -> bool,
    ) -> bool {
        while let Some(target) = self.seek_target {
            sim.seek(target.min(sim.now().plus_ms(SEEK_STEP_MS)));
            if sim.now() >= target {
                self.seek_target = None;
            } else if !has_time() {
                return false;
            }
        }
        true
    }

    fn enqueue(&mut self, action: Action) {
        self.failure = None;
        self.queue.push_back(action);
    }

    fn fail(&mut self, error: WorkerError) {
        (self.failure, self.in_flight) = (Some(error), None);
        self.queue.clear();
    }
}

impl Page {
    pub(super) fn update_drill(&mut self, msg: DrillMsg) -> Vec<Cmd> {
        if !matches!(self.route, Route::Drills { .. }) {
            return Vec::new();
        }
        let now = self.drills.seek_target.unwrap_or(self.run.sim.now());
        match msg {
            DrillMsg::Command(command) => self.drills.enqueue(Action::Command(command)),
            DrillMsg::Retry => self.drills.enqueue(Action::Refresh),
            DrillMsg::Seek(at) => self.replay_drill(at..at),
            DrillMsg::Replay(range) => self.replay_drill(range),
            DrillMsg::TogglePlay { .. } if self.playback.playing => self.replay_drill(now..now),
            DrillMsg::TogglePlay { end } if now < end => self.replay_drill(now..end),
            DrillMsg::TogglePlay { end } => self.replay_drill(Instant::ZERO..end),
            DrillMsg::CopyLink => {
                self.notice = Some(Notice::LinkCopied { included: 0, left_out: 0 });
                return vec![Cmd::CopyLink(self.route.fragment()), Cmd::CloseNoticeLater];
            }
            DrillMsg::CopyPostMortem => {
                if let Some(Screen::Debrief(debrief)) = &self.drills.screen {
                    self.notice = Some(Notice::TextCopied);
                    return vec![Cmd::Copy(debrief.post_mortem.clone()), Cmd::CloseNoticeLater];
                }
            }
            DrillMsg::Response(response) => match *response {
                Ok(update) => return self.apply_drill_update(update),
                Err(error) => self.drills.fail(error),
            },
        }
        Vec::new()
    }

    fn replay_drill(&mut self, Range { start, end }: Range<Instant>) {
        (self.drills.has_seeked, self.drills.seek_target) = (true, Some(start));
        self.update_staging();
        let speed = if end.ms_since(start) > SHORT_REPLAY_MS { "5" } else { "2" };
        self.playback.speed = Speed::from_id(speed).unwrap_or_default();
        (self.playback.playing, self.playback.until) = (start < end, Some(end));
    }

    fn apply_drill_update(&mut self, update: DrillUpdate) -> Vec<Cmd> {
        let DrillUpdate { address, screen, focus, scene, progress } = update;
        let mut cmds = Vec::from_iter(progress.map(|text| Cmd::Store(DRILLS_KEY.into(), text)));
        match self.drills.in_flight.take() {
            Some(InFlight::Foreground) => cmds.push(Cmd::RevealDrillOutput(focus)),
            Some(InFlight::Background) => {}
            Some(InFlight::Stale) | None => return cmds,
        }
        let route = Route::Drills { id: address.id.clone(), run: address.run.clone() };
        if route != self.route {
            cmds.push(Cmd::ReplaceFragment(route.fragment()));
            self.route = route;
        }
        match scene {
            Some(scene) => self.stage_drill(address, scene),
            None => self.playback.playing = false,
        }
        self.drills.screen = Some(screen);
        self.sync_drill_prompt(focus.is_some());
        cmds
    }

    fn sync_drill_prompt(&mut self, is_opening: bool) {
        let Some(incident) = self.drills.incident() else { return };
        if is_opening {
            incident.history().iter().for_each(|line| self.console.history.push_unstored(line));
        }
        let Some(connection) = incident.connection else { return };
        self.set_connection(connection);
        // Lines that were typed ahead go to the server that the prompt has by then.
        for action in &mut self.drills.queue {
            if let Action::Command(Command::LineAt { port, .. }) = action {
                *port = connection.port;
            }
        }
    }

    fn stage_drill(&mut self, address: DrillAddress, scene: Scene) {
        let staged = StagedRun { address, at: scene.at, highlighted_ports: scene.highlighted };
        let previous = self.drills.staged.as_ref();
        if previous.is_none_or(|previous| previous.address != staged.address) {
            match Sim::replay(scene.plan, &scene.journal, Instant::ZERO) {
                Ok(sim) => {
                    self.switch_run(sim);
                    self.run.is_from_drill = true;
                }
                Err(error) => self.notice = Some(Notice::error(error)),
            }
            (self.lesson, self.drills.has_seeked) = (LessonState::default(), false);
        } else if self.drills.has_seeked || previous == Some(&staged) {
            // A new price may point out another moment, but must not override the reader's choice.
            return;
        }
        (self.drills.seek_target, self.drills.staged) = (Some(staged.at), Some(staged));
        self.playback.playing = false;
        self.update_staging();
    }
}

#[cfg(test)]
mod tests;
