//! Everything that the screen depends on, and how it changes: `Page::update` and `Page::frame`.
//!
//! Messages say what happened, never what to do. What has to be done outside of the page (the
//! address, the clipboard, storage, the network) comes back as data in a list of [`Cmd`].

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
pub use lab_actions::{Form, FormField, FormKind, Group, SETTINGS, is_stranger, usual};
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
    source::{
        history::Mark,
        sim::{Sim, lab_plan},
    },
};

/// A part of the inspector.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// One decision.
    Why,
    /// What is so, and what one node believes.
    Node,
    /// What became of each write.
    Writes,
    /// Who thinks what of whom.
    Matrix,
    /// The nodes' logs.
    Log,
    /// Commands, typed.
    Console,
}

/// What the Why card shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhyQuestion {
    /// A decision of the run.
    Record(u64),
    /// Something that did not happen (so far), asked of a node.
    Question(HostIdx, Why),
    /// How a write was lost: application and number.
    Loss(u16, u64),
    /// A decision that does not fall any more, since something was done or undone before it.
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

/// Something laid over the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Overlay {
    /// The keys.
    Keys,
    /// The signs on the line of time.
    Signs,
    /// About this run.
    Run,
    /// What can be taken out of the page.
    Files,
    /// The lesson by hand, with real servers.
    Hands,
    /// Which server the cluster behaves like, and which ones the reader has.
    Versions,
    /// Nothing but black: the class looks at the speaker.
    Blank,
}

/// A sentence for the reader, until it is closed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    /// A link of another version.
    LinkOld,
    /// A link that cannot be read.
    LinkDamaged,
    /// A link of which only the beginning can be read: so many actions.
    LinkPartial(usize),
    /// A link of another version, whose run goes otherwise here.
    LinkDiffers,
    /// The Lab has opened on the cluster of a drill.
    FromDrill,
    /// Nothing interesting lies within a minute.
    Quiet,
    /// Lines for a terminal are in the clipboard.
    LinesCopied,
    /// Another text is.
    TextCopied,
    /// The run's link is in the clipboard.
    Copied {
        /// So many other runs are in it, too.
        carried: usize,
        /// So many other runs are not in it.
        left_out: usize,
    },
    /// The browser put nothing into the clipboard: this was to be copied.
    NotCopied(String),
    /// The run is too long for a link, and was saved.
    Saved,
    /// The link would tell where the servers of somebody's own cluster are.
    TellsAddresses(ShareScope),
    /// A gap of a sentence holds something that does not fit.
    Unclear,
    /// The lesson could not be loaded.
    LessonMissing(String),
    /// The browser keeps nothing.
    NotKept,
    /// What the browser kept of this lesson was written by another version.
    ProgressOld,
    /// What became of progress that was to move: the key of its sentence.
    Luggage(&'static str),
    /// The cluster manager has ended.
    Ended {
        /// Its subcommand.
        job: String,
        /// Whether it did what it was told.
        good: bool,
    },
    /// The world refused to start.
    Core(String),
}

impl Notice {
    /// Reports an unexpected error.
    pub fn error(error: impl std::fmt::Display) -> Self {
        Self::Core(error.to_string())
    }
}

/// The page: its reader, its screens, and the run on its stage.
///
/// What belongs to one run, and is wrong for the next one, is not here but in [`Run`].
#[derive(Debug)]
pub struct Page {
    /// Language, theme and the like.
    pub settings: Settings,
    /// Which screen.
    pub route: Route,
    /// The run on the stage.
    pub run: Run,
    /// The clock.
    pub play: Playback,
    /// Which parts of the world are drawn.
    pub staging: Staging,
    /// The open part of the inspector.
    pub tab: Tab,
    /// The line being typed to a node.
    pub console: Console,
    /// The powers that are shown.
    pub group: Group,
    /// What was last pasted of the reader's own cluster.
    pub pasted: String,
    /// What lies over the page.
    pub overlay: Option<Overlay>,
    /// A sentence for the reader.
    pub notice: Option<Notice>,
    /// The lesson, or the start story.
    pub lesson: LessonState,
    /// The course map: its lessons, and how each stands.
    pub map: Vec<(Entry, Status)>,
    /// Ready situations, once they arrived.
    pub situations: Vec<Situation>,
    /// What depends on the version, once it arrived.
    pub by_version: Vec<LocalizedFact>,
    /// The log that is explained.
    pub pasted_log: Pasted,
    /// The drill, or their shelf.
    pub drills: Drills,
    /// A living cluster.
    pub attached: Attached,
    /// Set by a class page that embeds this page.
    pub frame_mode: FrameMode,
    /// To be done outside of the page, after a frame.
    pub later: Vec<Cmd>,
}

impl Page {
    /// The page as it opens, with a fresh run from `seed`.
    ///
    /// # Errors
    /// The world refused the plan, in words.
    pub fn new(settings: Settings, seed: u64) -> Result<Self, String> {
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

    /// Looks at the world again.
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

    /// Messages of a run that are drawn while the world stands: in a lesson those between servers of which
    /// the words speak.
    #[must_use]
    pub fn flights_of(&self, run: &Run) -> Vec<Flight> {
        // Nobody sees the messages of a living cluster from outside.
        if self.route == Route::Attach {
            return Vec::new();
        }
        let mut flights = run.sim.world().flights();
        if !matches!(self.route, Route::Lab { .. }) {
            let port = |host| run.picture.port(host);
            let meant = |host| self.staging.points.contains(&Highlight::Node(port(host)));
            flights.retain(|flight| {
                meant(flight.from)
                    && meant(flight.to)
                    // There the mark of the vote lies.
                    && !(self.staging.shows(&Layer::Ballot)
                        && run.scene.has_voted(flight.from, flight.to))
                    && self.staging.follows(flight.kind, port(flight.from), port(flight.to))
            });
        }
        if self.is_on_wall() {
            let told = [FlightKind::Fail, FlightKind::AuthRequest, FlightKind::AuthAck];
            flights.retain(|flight| told.contains(&flight.kind));
        }
        flights
    }

    /// Those of the run on the stage.
    #[must_use]
    pub fn flights(&self) -> Vec<Flight> {
        self.flights_of(&self.run)
    }

    /// Whether each server has a line of its own below the stage.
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

    /// The moment at which the future beside this one stands.
    #[must_use]
    pub fn there(&self) -> Instant {
        self.run.there()
    }

    /// The most telling of the marks at which the clock stands, if it stands at some.
    #[must_use]
    pub fn mark_here(&self) -> Option<Mark> {
        let marks = self.run.sim.history().marks();
        let now = self.now();
        let first = marks.partition_point(|m| m.at < now);
        let last = marks.partition_point(|m| m.at <= now);
        marks[first..last].iter().max_by_key(|m| m.kind.weight()).copied()
    }

    /// A new run on the stage.
    pub fn show(&mut self, sim: Sim) {
        self.run = Run::new(sim);
        self.jumped();
    }

    /// Another run on the stage; one in which something was done can be gone back to.
    pub(crate) fn change(&mut self, sim: Sim) {
        let old = core::mem::replace(&mut self.run, Run::new(sim));
        self.run.branches = old.set_aside();
        self.tab = Tab::Node;
        self.overlay = None;
        self.jumped();
    }

    /// After the clock moved by something else than running.
    pub(crate) fn jumped(&mut self) {
        self.run.jumped();
        self.play.clock_us = self.run.sim.now().as_micros();
        self.look();
    }

    /// Does something to the world, now.
    pub fn act(&mut self, action: Action) {
        self.act_all(vec![action]);
    }

    /// Does several things at once.
    pub fn act_all(&mut self, actions: Vec<Action>) {
        self.run.act(actions);
        self.look();
    }
}

/// A run past its first seconds, in which a cluster that just started serves nobody and the
/// application waits for it.
fn opened(plan: Plan) -> Result<Sim, String> {
    // Somebody's own cluster may have been printed in the middle of a failover: its rest is still to come.
    let is_missed = |node: &NodePlan| {
        !node.slots.is_empty() && matches!(&node.runs, Runs::Known(known) if known.is_down())
    };
    let at_ms = if plan.nodes.iter().any(is_missed) { MISSED_MS } else { OPENING_MS };
    Sim::open(plan, &[], Instant::from_millis(at_ms))
}

/// Where a fresh run opens; its beginning can still be gone back to.
const OPENING_MS: u64 = 5000;
/// The same where a master with slots does not run: the others have met, and nothing is decided yet.
const MISSED_MS: u64 = 200;

#[cfg(test)]
mod tests;
