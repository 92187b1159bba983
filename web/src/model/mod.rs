//! The state of the page, and how it changes: [`Page::update`] and [`Page::frame`].
//!
//! The model never touches the browser. Side effects (URL, clipboard, storage, network) are
//! returned as a list of [`Cmd`], so all of it can be tested on the host.

mod act;
mod addresses;
mod answer;
mod attach;
mod class_follow;
mod clicker;
mod console;
mod counterfactual;
mod drills;
mod files;
mod forecast;
mod iframe;
mod lab_actions;
mod lab_task;
mod lesson;
mod lesson_staging;
mod line_history;
mod log;
mod main_button;
mod motion;
mod msg;
mod playback;
mod progress;
mod progress_transfer;
mod route;
mod run;
mod runs;
mod settings;
mod share;
mod typing;
mod update;
mod user_actions;
mod versions;

pub use act::{QuickAction, Side, Tool, manager_line, spelt_out};
pub use answer::Answer;
pub use attach::{AttachState, Attached};
pub use clicker::NextPress;
pub use console::{Console, ConsoleError, KeyLocation};
pub use counterfactual::CounterfactualSearch;
pub use drills::{DRILLS_KEY, DrillMsg, Drills, OutageForm, OutageMsg};
pub use files::Export;
pub use forecast::Forecast;
pub use iframe::{
    Direction, DrillScreenState, FrameEvent, FrameMode, FrameRequest, FrameState, LessonQuestion,
    LessonScreenState, LineCost,
};
pub use lab_actions::{
    Form, FormField, FormKind, Group, SETTINGS, is_stranger, pasted_machines, usual,
};
pub use lab_task::LabTask;
pub use lesson::{LessonState, STORY};
pub use line_history::{HistoryCursor, Recall};
pub use log::{FIELD_CHARS, LogMsg, Pasted};
pub use main_button::is_task;
pub use motion::Motion;
pub use msg::{ClockMsg, Cmd, ConsoleMsg, FormMsg, LessonMsg, Msg};
pub use playback::{FIXED, Playback, Speed, Tempo, TempoWhy};
pub use progress::{Progress, Status, next_lesson};
pub use progress_transfer::ProgressTransfer;
pub use route::{Query, Route};
pub use run::{Beside, Judgement, Run};
pub use settings::{Settings, Theme};
pub use share::ShareScope;
pub use typing::{Typing, TypingMsg};
pub use versions::{SERVERS_KEY, VERSIONS, VersionMsg, kept_version};

use slotscope_core::{
    explain::Why,
    sim::{Action, Flight, FlightKind, HostIdx, NodePlan, Plan, Runs},
    time::Instant,
};
use slotscope_tutorial::{About, Entry, Highlight, Layer, Situation, versions::LocalizedFact};

use crate::{
    scene::Staging,
    source::sim::{Sim, StartError, lab_plan},
};

/// A tab of the inspector.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// The explanation of one decision.
    Why,
    /// The state of one node, and its view of the cluster.
    Node,
    /// The outcome of each write.
    Writes,
    /// Each node's view of every other node.
    Matrix,
    /// The nodes' logs.
    Log,
    /// A `redis-cli` prompt.
    Console,
}

/// What the Why card shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhyQuestion {
    /// The decision in the record with this sequence number.
    Record(u64),
    /// Why a node has not done something yet.
    Question(HostIdx, Why),
    /// How a write was lost: the index of the application, and the number of the write.
    Loss(u16, u64),
    /// A decision that no longer happens, because an earlier action was added or undone.
    Gone,
}

impl From<About> for WhyQuestion {
    fn from(about: About) -> Self {
        match about {
            About::Decided(seq) => Self::Record(seq),
            About::Asked(host, why) => Self::Question(host, why),
        }
    }
}

/// A dialog on top of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Overlay {
    /// The keyboard shortcuts.
    Keys,
    /// The symbols of the timeline.
    Signs,
    /// About this run.
    Run,
    /// Import and export.
    Files,
    /// The worksheet: the same lesson on real servers.
    Hands,
    /// The version that the cluster simulates, and the version that the reader runs.
    Versions,
    /// A black screen, so that the class looks at the speaker.
    Blank,
}

/// A notification that stays until it is closed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    /// A link of another version.
    LinkOld,
    /// A link that cannot be read.
    LinkDamaged,
    /// A truncated link, of which this many actions could be read.
    LinkPartial(usize),
    /// A link from another version, whose run has a different outcome in this one.
    LinkDiffers,
    /// The Lab has opened on the cluster of a drill.
    FromDrill,
    /// No notable event happens within the next minute.
    Quiet,
    /// Lines for a terminal are in the clipboard.
    LinesCopied,
    /// Some other text is in the clipboard.
    TextCopied,
    /// The run's link is in the clipboard.
    Copied {
        /// How many other runs the link includes.
        carried: usize,
        /// How many other runs it omits.
        left_out: usize,
    },
    /// The browser denied access to the clipboard. Holds the text, to be copied by hand.
    NotCopied(String),
    /// The run is too long for a link, and was saved.
    Saved,
    /// The link would reveal the addresses of a pasted cluster.
    TellsAddresses(ShareScope),
    /// A form has an invalid value.
    Unclear,
    /// The lesson could not be loaded.
    LessonMissing(String),
    /// The browser denied access to its storage.
    NotKept,
    /// The stored progress of this lesson is from an unknown version.
    ProgressOld,
    /// The result of a progress transfer, as a message id.
    Luggage(&'static str),
    /// The cluster manager has exited.
    Ended {
        /// Its subcommand.
        job: String,
        /// Whether it succeeded.
        good: bool,
    },
    /// An unexpected error, such as a simulation that could not start.
    Core(String),
}

impl Notice {
    /// Reports an unexpected error.
    pub fn error(error: impl std::fmt::Display) -> Self {
        Self::Core(error.to_string())
    }
}

/// The root of the model.
///
/// State that is valid for only one run belongs in [`Run`].
#[derive(Debug)]
pub struct Page {
    /// Language, theme and the like.
    pub settings: Settings,
    /// The current screen.
    pub route: Route,
    /// The run on the stage.
    pub run: Run,
    /// The clock.
    pub play: Playback,
    /// The layers and highlights of the stage.
    pub staging: Staging,
    /// The open tab of the inspector.
    pub tab: Tab,
    /// The Lab's console.
    pub console: Console,
    /// The open group of Lab actions.
    pub group: Group,
    /// The `CLUSTER NODES` output that the reader pasted last.
    pub pasted: String,
    /// The open dialog.
    pub overlay: Option<Overlay>,
    /// The current notification.
    pub notice: Option<Notice>,
    /// The lesson, or the start story.
    pub lesson: LessonState,
    /// The course map: each lesson with the reader's status.
    pub map: Vec<(Entry, Status)>,
    /// The prepared situations; empty until they are loaded.
    pub situations: Vec<Situation>,
    /// The facts that differ between versions; empty until they are loaded.
    pub by_version: Vec<LocalizedFact>,
    /// The screen that explains logs.
    pub pasted_log: Pasted,
    /// The drill screens.
    pub drills: Drills,
    /// The screen that shows a live cluster.
    pub attached: Attached,
    /// Set by a class page that embeds this page.
    pub frame_mode: FrameMode,
    /// Commands to execute after the next frame.
    pub later: Vec<Cmd>,
}

impl Page {
    /// Creates the page, with a new run from `seed`.
    ///
    /// # Errors
    /// The simulation could not start.
    pub fn new(settings: Settings, seed: u64) -> Result<Self, StartError> {
        let plan = versions::for_reader(lab_plan(seed), settings.servers);
        let mut page = Self {
            settings,
            route: Route::Start,
            run: Run::new(opened(plan)?),
            play: Playback::default(),
            staging: Staging::default(),
            tab: Tab::Node,
            console: Console::default(),
            group: Group::default(),
            pasted: String::new(),
            overlay: None,
            notice: None,
            lesson: LessonState::default(),
            map: Vec::new(),
            situations: Vec::new(),
            by_version: Vec::new(),
            pasted_log: Pasted::default(),
            drills: Drills::default(),
            attached: Attached::default(),
            frame_mode: FrameMode::Free,
            later: Vec::new(),
        };
        page.dress_stage();
        page.jumped();
        Ok(page)
    }

    /// Recomputes everything that is drawn from the current state of the simulation.
    pub fn look(&mut self) {
        if self.route == Route::Attach {
            return self.look_at_living();
        }
        self.run.look(&self.settings, &self.route, &self.staging);
        if let Some(motion) = &self.lesson.motion {
            motion.hide_travelling(&mut self.run.details.talks);
        }
        self.watch_by_hand();
    }

    /// The in-flight messages to draw while the run is paused. A lesson shows only those between
    /// highlighted servers.
    #[must_use]
    pub fn flights_of(&self, run: &Run) -> Vec<Flight> {
        // The bus messages of a live cluster cannot be observed.
        if self.route == Route::Attach {
            return Vec::new();
        }
        let mut flights = run.sim.world().flights();
        if !matches!(self.route, Route::Lab { .. }) {
            let port = |host| run.picture.port(host);
            let is_highlighted = |host| self.staging.points.contains(&Highlight::Node(port(host)));
            flights.retain(|flight| {
                is_highlighted(flight.from)
                    && is_highlighted(flight.to)
                    // The symbol of the vote is drawn in that place.
                    && !(self.staging.shows(&Layer::Ballot)
                        && run.scene.has_voted(flight.from, flight.to))
                    && self.staging.follows(flight.kind, port(flight.from), port(flight.to))
            });
        }
        if self.is_on_wall() {
            let shown_kinds = [FlightKind::Fail, FlightKind::AuthRequest, FlightKind::AuthAck];
            flights.retain(|flight| shown_kinds.contains(&flight.kind));
        }
        flights
    }

    /// The in-flight messages to draw for the run on the stage.
    #[must_use]
    pub fn flights(&self) -> Vec<Flight> {
        self.flights_of(&self.run)
    }

    /// Whether the timeline has a lane for each server.
    #[must_use]
    pub const fn has_lanes(&self) -> bool {
        let settings = &self.settings;
        settings.lanes && !settings.narrow && !settings.excerpt && self.run.beside.is_none()
    }

    /// The moment on the screen.
    #[must_use]
    pub const fn now(&self) -> Instant {
        self.run.now()
    }

    /// Replaces the run on the stage, and drops its branches.
    pub fn show(&mut self, sim: Sim) {
        self.run = Run::new(sim);
        self.jumped();
    }

    /// Replaces the run on the stage. If the reader acted in the old run, it is kept as a branch.
    pub(crate) fn change(&mut self, sim: Sim) {
        let old = core::mem::replace(&mut self.run, Run::new(sim));
        self.run.branches = old.set_aside();
        self.tab = Tab::Node;
        self.overlay = None;
        self.jumped();
    }

    /// Must be called after the time has changed other than by playing.
    pub(crate) fn jumped(&mut self) {
        self.run.jumped();
        self.play.clock_us = self.run.sim.now().as_micros();
        self.look();
    }

    /// Applies an action at the current time.
    pub fn act(&mut self, action: Action) {
        self.act_all(vec![action]);
    }

    /// Applies several actions at the same instant.
    pub fn act_all(&mut self, actions: Vec<Action>) {
        self.run.act(actions);
        self.look();
    }
}

/// Starts a run and skips its first seconds, during which a new cluster does not serve clients yet.
fn opened(plan: Plan) -> Result<Sim, StartError> {
    // A pasted cluster may be in the middle of a failover, which must not be skipped.
    let is_failed_master = |node: &NodePlan| {
        !node.slots.is_empty() && matches!(&node.runs, Runs::Known(known) if known.is_down())
    };
    let at_ms =
        if plan.nodes.iter().any(is_failed_master) { OPENING_IN_FAILOVER_MS } else { OPENING_MS };
    Sim::open(plan, &[], Instant::from_millis(at_ms))
}

/// The time at which a new run opens. The reader can still seek back to zero.
const OPENING_MS: u64 = 5000;
/// The opening time if a master with slots is down: the other nodes are connected, but have decided
/// nothing yet.
const OPENING_IN_FAILOVER_MS: u64 = 200;

#[cfg(test)]
mod tests;
