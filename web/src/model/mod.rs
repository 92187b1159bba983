//! The state of the page, and how it changes: [`Page::update`] and [`Page::frame`].
//!
//! The model never touches the browser. Side effects (URL, clipboard, storage, network) are
//! returned as a list of [`Cmd`], so all of it can be tested on the host.

mod addresses;
mod answer;
mod attach;
mod class_follow;
mod clicker;
mod console;
mod counterfactual;
mod drills;
mod figure;
mod files;
mod forecast;
mod iframe;
mod lab;
mod lab_actions;
mod lab_task;
mod lesson;
mod lesson_staging;
mod log_explainer;
mod main_button;
mod msg;
mod playback;
mod position;
mod progress;
mod progress_transfer;
mod quick_actions;
mod route;
mod run;
mod runs;
mod settings;
mod share;
mod transition;
mod update;
mod url;
mod user_actions;
mod versions;

pub use answer::WhyAnswer;
pub use attach::{AttachState, Attached};
pub use clicker::NextPress;
pub use console::{
    Completion, Console, ConsoleMsg, Exchange, HISTORY_KEY, HistoryCursor, KeyLocation, Label,
    LessonTerminal, LineHistory, PanelSize, PromptState, Recall, Row, complete, quote_arg,
};
pub use counterfactual::CounterfactualSearch;
pub use drills::{DRILLS_KEY, DrillMsg, Drills, OutageForm, OutageMsg};
pub use files::Export;
pub use forecast::Forecast;
pub use iframe::{
    Direction, DrillScreenState, FrameEvent, FrameMode, FrameRequest, FrameState, LessonQuestion,
    LessonScreenState, LineCost,
};
pub use lab::{
    AppControl, AppForm, LabAction, LabControls, LabMsg, Menu, Operation, PANEL_ID, Phase, Problem,
    Section,
};
pub use lab_actions::{
    ActionGroup, Form, FormField, FormKind, Outcome, SETTINGS, default_setting, has_no_peers,
    pasted_machines,
};
pub use lab_task::LabTask;
pub use lesson::{LessonState, START_STORY_ID};
pub use log_explainer::{FIELD_CHARS_MAX, LogExplainer, LogMsg};
pub use main_button::is_task;
pub use msg::{ClockMsg, Cmd, FormMsg, LessonMsg, Msg};
pub use playback::{FIXED_SPEEDS, Playback, Speed, Tempo, TempoReason};
pub use progress::{LessonStatus, Progress, next_lesson};
pub use progress_transfer::ProgressTransfer;
pub use quick_actions::{QuickAction, Side, Tool, expand_node_ref, manager_line};
pub use route::{Query, Route};
pub use run::{ComparedRun, Judgement, Run};
pub use settings::{Settings, Theme};
pub use share::{ShareContent, ShareScope};
pub use transition::Transition;
pub use url::{EMBED_PATH, Links, fragment_to_url, url_to_fragment};
pub use versions::{READER_VERSION_KEY, VERSIONS, VersionMsg, parse_reader_version};

use slotscope_core::{
    explain::Why,
    sim::{Action, Flight, FlightKind, HostIdx, NodePlan, Plan, Runs},
    time::Instant,
};
use slotscope_tutorial::{
    CourseEntry, FeaturedDecision, Highlight, Layer, Situation, versions::LocalizedFact,
};

use crate::{
    scene::Staging,
    source::sim::{Sim, StartError, lab_plan},
};

/// A tab of the Lab's terminal panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// The key events.
    Events,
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
    LostWrite(u16, u64),
    /// A decision that no longer happens, because an earlier action was added or undone.
    Obsolete,
}

impl From<FeaturedDecision> for WhyQuestion {
    fn from(about: FeaturedDecision) -> Self {
        match about {
            FeaturedDecision::Decided(seq) => Self::Record(seq),
            FeaturedDecision::Asked(host, why) => Self::Question(host, why),
        }
    }
}

/// A dialog on top of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Overlay {
    /// The keyboard shortcuts.
    Shortcuts,
    /// The symbols of the timeline.
    TimelineLegend,
    /// About this run.
    RunInfo,
    /// Import and export.
    Files,
    /// The worksheet: the same lesson on real servers.
    Worksheet,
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
    NoEventAhead,
    /// Lines for a terminal are in the clipboard.
    LinesCopied,
    /// Some other text is in the clipboard.
    TextCopied,
    /// The run's link is in the clipboard.
    LinkCopied {
        /// How many other runs the link includes.
        included: usize,
        /// How many other runs it omits.
        left_out: usize,
    },
    /// The browser denied access to the clipboard. Holds the text, to be copied by hand.
    ClipboardDenied(String),
    /// The run is too long for a link, and was saved.
    Saved,
    /// The link would reveal the addresses of a pasted cluster.
    RevealsAddresses(ShareScope),
    /// The lesson could not be loaded.
    LessonMissing(String),
    /// The browser denied access to its storage.
    StorageDenied,
    /// The stored progress of this lesson is from an unknown version.
    ProgressOld,
    /// The result of a progress transfer, as a message id.
    ProgressTransfer(&'static str),
    /// An unexpected error, such as a simulation that could not start.
    Error(String),
}

impl Notice {
    /// Reports an unexpected error.
    pub fn error(error: impl std::fmt::Display) -> Self {
        Self::Error(error.to_string())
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
    pub playback: Playback,
    /// The layers and highlights of the stage.
    pub staging: Staging,
    /// The open tab of the Lab's terminal panel.
    pub tab: Tab,
    /// The terminal.
    pub console: Console,
    /// The menus and sections of the Lab.
    pub lab: LabControls,
    /// The `CLUSTER NODES` output that the reader pasted last.
    pub pasted_nodes: String,
    /// The open dialog.
    pub overlay: Option<Overlay>,
    /// What the share menu offered when it was last opened.
    pub share: ShareContent,
    /// The current notification.
    pub notice: Option<Notice>,
    /// The lesson, or the start story.
    pub lesson: LessonState,
    /// The course map: each lesson with the reader's status.
    pub course_map: Vec<(CourseEntry, LessonStatus)>,
    /// The prepared situations; empty until they are loaded.
    pub situations: Vec<Situation>,
    /// The facts that differ between versions; empty until they are loaded.
    pub version_facts: Vec<LocalizedFact>,
    /// The screen that explains logs.
    pub log_explainer: LogExplainer,
    /// The drill screens.
    pub drills: Drills,
    /// The screen that shows a live cluster.
    pub attached: Attached,
    /// Set by a class page that embeds this page.
    pub frame_mode: FrameMode,
    /// Commands to execute after the next frame.
    pub deferred: Vec<Cmd>,
}

impl Page {
    /// Creates the page, with a new run from `seed`.
    ///
    /// # Errors
    /// The simulation could not start.
    pub fn new(settings: Settings, seed: u64) -> Result<Self, StartError> {
        let plan = versions::with_reader_version(lab_plan(seed), settings.reader_version);
        let mut page = Self {
            settings,
            route: Route::Start,
            run: Run::new(start_sim(plan)?),
            playback: Playback::default(),
            staging: Staging::default(),
            tab: Tab::Console,
            console: Console::default(),
            lab: LabControls::default(),
            pasted_nodes: String::new(),
            overlay: None,
            share: ShareContent::default(),
            notice: None,
            lesson: LessonState::default(),
            course_map: Vec::new(),
            situations: Vec::new(),
            version_facts: Vec::new(),
            log_explainer: LogExplainer::default(),
            drills: Drills::default(),
            attached: Attached::default(),
            frame_mode: FrameMode::Free,
            deferred: Vec::new(),
        };
        page.update_staging();
        page.after_seek();
        Ok(page)
    }

    /// Recomputes everything that is drawn from the current state of the simulation.
    pub fn refresh(&mut self) {
        if self.route == Route::Attach {
            return self.refresh_live_cluster();
        }
        self.run.refresh(&self.settings, &self.route, &self.staging);
        if let Some(motion) = &self.lesson.transition {
            motion.hide_pending(&mut self.run.details.exchanges);
        }
        self.evaluate_checks();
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
            let is_highlighted =
                |host| self.staging.highlights.contains(&Highlight::Node(port(host)));
            flights.retain(|flight| {
                is_highlighted(flight.from)
                    && is_highlighted(flight.to)
                    // The symbol of the vote is drawn in that place.
                    && !(self.staging.shows(&Layer::Ballot)
                        && run.scene.has_voted(flight.from, flight.to))
                    && self.staging.shows_heartbeat(flight.kind, port(flight.from), port(flight.to))
            });
        }
        if self.is_lab_projected() {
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
        settings.lanes && !settings.narrow && !settings.embedded && self.run.beside.is_none()
    }

    /// The moment on the screen.
    #[must_use]
    pub const fn now(&self) -> Instant {
        self.run.now()
    }

    /// Replaces the run on the stage, and drops its branches.
    pub fn replace_run(&mut self, sim: Sim) {
        self.run = Run::new(sim);
        self.after_seek();
    }

    /// Replaces the run on the stage. If the reader acted in the old run, it is kept as a branch.
    pub(crate) fn switch_run(&mut self, sim: Sim) {
        let old = core::mem::replace(&mut self.run, Run::new(sim));
        self.run.branches = old.into_branches();
        self.overlay = None;
        self.after_seek();
    }

    /// Must be called after the time has changed other than by playing.
    pub(crate) fn after_seek(&mut self) {
        self.run.after_seek();
        self.playback.clock_us = self.run.sim.now().as_micros();
        self.refresh();
    }

    /// Applies an action at the current time.
    pub fn act(&mut self, action: Action) {
        self.act_all(vec![action]);
    }

    /// Applies several actions at the same instant.
    pub fn act_all(&mut self, actions: Vec<Action>) {
        self.run.act(actions);
        self.refresh();
    }
}

/// Starts a run and skips its first seconds, during which a new cluster does not serve clients yet.
fn start_sim(plan: Plan) -> Result<Sim, StartError> {
    // A pasted cluster may be in the middle of a failover, which must not be skipped.
    let is_failed_master = |node: &NodePlan| {
        !node.slots.is_empty() && matches!(&node.runs, Runs::Known(known) if known.is_down())
    };
    let at_ms =
        if plan.nodes.iter().any(is_failed_master) { OPENING_IN_FAILOVER_MS } else { OPENING_MS };
    Sim::replay(plan, &[], Instant::from_millis(at_ms))
}

/// The time at which a new run opens. The reader can still seek back to zero.
const OPENING_MS: u64 = 5000;
/// The opening time if a master with slots is down: the other nodes are connected, but have decided
/// nothing yet.
const OPENING_IN_FAILOVER_MS: u64 = 200;

#[cfg(test)]
mod tests;
