//! The inputs ([`Msg`]) and outputs ([`Cmd`]) of the model.

use slotscope_core::{explain::Why, sim::HostIdx, time::Instant};
use slotscope_tutorial::{
    CourseEntry, Lesson, LineRequest, Press, Situation, answer::AnswerRun, versions::LocalizedFact,
};

use super::{
    ConsoleMsg, DrillMsg, Export, FormKind, FrameEvent, FrameRequest, LabMsg, LessonStatus, LogMsg,
    Notice, Overlay, ProgressTransfer, QuickAction, Route, ShareScope, Speed, Tab, VersionMsg,
};
use crate::{i18n::Lang, source::report::Report, worker::drill::Focus};

/// An input from the reader or the browser.
#[derive(Clone, Debug)]
pub enum Msg {
    /// The URL fragment has changed, or the page has opened with it.
    UrlChanged(String),
    /// Go to another screen.
    Navigate(Route),
    /// A node was clicked. A second click deselects it.
    NodeClicked(HostIdx),
    /// A node was selected with the keyboard.
    NodeFocused(HostIdx),
    /// The background of the stage was clicked, or Escape was pressed.
    Dismiss,
    /// Show the cluster as the next node sees it; after the last node, as it really is.
    NextObserver {
        /// Go straight back to the real state.
        reset: bool,
    },
    /// Apply an action, or pick up its tool.
    QuickAction(QuickAction),
    /// The sides of a partition were confirmed.
    ConfirmPartition,
    /// A message for the controls of the Lab.
    Lab(LabMsg),
    /// Show all tools, although the lesson's task needs only some.
    ShowAllTools,
    /// A message for the form of an action.
    Form(FormMsg),
    /// Switch to the branch with this id.
    SelectBranch(u32),
    /// Show this branch beside the current one; `None` ends the comparison.
    CompareBranch(Option<u32>),
    /// A message for the playback controls.
    Clock(ClockMsg),
    /// Open a tab of the Lab's terminal panel.
    SelectTab(Tab),
    /// Ask a node why something has not happened.
    AskWhy(HostIdx, Why),
    /// `W` was pressed: explain the selected node's last decision, or on a second press its current
    /// state.
    WhyPressed,
    /// Open the run in which the decision on the Why card goes the other way.
    OpenCounterfactual,
    /// Show only the log of this node; `None` shows all.
    FilterLog(Option<HostIdx>),
    /// A language was chosen.
    SetLang(Lang),
    /// Switch between the light and the dark theme.
    ToggleTheme,
    /// Show the cluster as the node with this port sees it; `None` shows the real state.
    SetObserver(Option<u16>),
    /// Switch projector mode on or off.
    ToggleProjector,
    /// Show or hide the lanes of the timeline.
    ToggleLanes,
    /// Open a dialog; `None` closes it.
    SetOverlay(Option<Overlay>),
    /// Download an export.
    Export(Export),
    /// Copy the link to this run, unless it would reveal addresses.
    Share,
    /// Copy a link, without warning about addresses.
    ShareConfirmed(ShareScope),
    /// Open the embedded run in a full page.
    OpenFullPage,
    /// Play the run of an answer's figure.
    PlayFigure(Box<AnswerRun>),
    /// The filter of the situations has changed.
    FilterSituations(Option<String>),
    /// A request from the class page that embeds this page.
    FrameRequest(FrameRequest),
    /// Show a notification.
    ShowNotice(Notice),
    /// Close the notification.
    CloseNotice,
    /// Start a new run.
    Restart,
    /// The reader has opened a file with a run.
    ImportRun(String),
    /// Export the progress for another browser.
    ExportProgress(ProgressTransfer),
    /// Import the progress from the contents of a file.
    ImportProgress(String),
    /// Open the situation with this index.
    OpenSituation(usize),
    /// Open the situation with this index, with and without the rule that it demonstrates.
    CompareWithoutRule(usize),
    /// The situations have been loaded.
    SituationsLoaded(Vec<Situation>),
    /// A message about server versions.
    Version(VersionMsg),
    /// The facts about versions have been loaded in this language.
    VersionFactsLoaded(Lang, Vec<LocalizedFact>),
    /// A message for the screen that explains logs.
    Log(LogMsg),
    /// A message for the drill screens.
    Drill(DrillMsg),
    /// The latest state of the live cluster; `None` if `slotscope attach` did not answer.
    LiveReport(Option<Box<Report>>),
    /// Simulate a copy of the live cluster in the Lab.
    SimulateLiveCluster,
    /// Explain a lost write: the index of the application, and the number of the write.
    ExplainLostWrite(u16, u64),
    /// A message for the console.
    Console(ConsoleMsg),
    /// A message for the lesson.
    Lesson(LessonMsg),
    /// The window was resized.
    Resized {
        /// Whether it now has the width of a phone.
        narrow: bool,
    },
}

/// A message for the form of an action.
#[derive(Clone, Debug)]
pub enum FormMsg {
    /// Open the form for an action that needs parameters.
    Open(FormKind),
    /// The field with this index has a new value.
    SetField(usize, String),
    /// Submit the form.
    Submit,
}

/// A message for the playback controls.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ClockMsg {
    /// Play or pause.
    TogglePlay,
    /// The forward key of a presentation clicker.
    ClickerForward,
    /// The back key of a presentation clicker.
    ClickerBack,
    /// One step.
    Step,
    /// One step back.
    StepBack,
    /// To the next interesting moment.
    Next,
    /// To the last interesting moment.
    Previous,
    /// The timeline was dragged to this time.
    Dragged(Instant),
    /// To the start.
    ToStart,
    /// To the latest time that has been simulated.
    ToEnd,
    /// A moment was chosen.
    To(Instant),
    /// A mark, or a line of a log, was chosen.
    ToRecord(u64, Instant),
    /// A speed was chosen.
    Speed(Speed),
    /// Zoom the timeline.
    Zoom {
        /// Zoom in rather than out.
        closer: bool,
    },
    /// Select the next slower or faster speed.
    ShiftSpeed {
        /// Faster.
        up: bool,
    },
}

/// A message for the lesson.
#[derive(Clone, Debug)]
pub enum LessonMsg {
    /// A lesson has been loaded, with its stored progress.
    Loaded(Box<Lesson>, Option<String>),
    /// A file of the course could not be loaded, for this reason.
    LoadFailed(String),
    /// The course map has been loaded, with the status of each lesson.
    MapLoaded(Vec<(CourseEntry, LessonStatus)>),
    /// The reader pressed an answer, an action button, or Next.
    Pressed(Press),
    /// Skip the running animation.
    SkipAnimation,
    /// Review the previous screen.
    Back,
    /// Go forward again while reviewing.
    Forward,
    /// Replay the animation that led here.
    ReplayAnimation,
    /// A field has changed: the index of its button, its own index, and its text.
    SetField(usize, usize, String),
    /// Reveal the next hint of the check with this id.
    Hint(String),
    /// The pointer is on a server, on the stage or among the answers.
    Hover(Option<u16>),
    /// The pointer has moved, so hovering is now intentional.
    PointerMoved,
    /// Start the lesson over.
    StartOver,
    /// Resume the unfinished task of this screen.
    ResumeTask,
    /// Returns to the beginning of the attempt on the screen.
    RetryTask,
    /// Follow the link with this index on the last screen.
    FollowLink(usize),
    /// Copy the shell commands of the lesson.
    CopyCommands,
}

/// A side effect that the model asks the browser to perform.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cmd {
    /// Store a value under a key. Writes are debounced.
    Store(String, String),
    /// Export or import the stored progress.
    TransferProgress(ProgressTransfer),
    /// Close the notification after a delay.
    CloseNoticeLater,
    /// Navigate to this fragment.
    Navigate(String),
    /// Replace the URL's fragment without navigating.
    ReplaceFragment(String),
    /// Opens a URL fragment without adding to the browser's history.
    Redirect(String),
    /// After the next render, scroll to a drill's newest output and move the focus.
    RevealDrillOutput(Option<Focus>),
    /// Run a line of a lesson's terminal in the worker.
    RunLine(Box<LineRequest>),
    /// Download a file: its name and its text.
    Download(String, String),
    /// Create an export and download it.
    Export(Export),
    /// Copy the page's URL with this fragment.
    CopyLink(String),
    /// Put this text into the clipboard.
    Copy(String),
    /// Copy the shell commands of a lesson, below a warning.
    CopyCommands(String),
    /// Open this path of the site in a new window.
    OpenWindow(String),
    /// Send an event to the class page that embeds this page.
    PostToParent(FrameEvent),
    /// Fetch a lesson.
    FetchLesson {
        /// Two digits.
        id: String,
        /// Its language.
        lang: Lang,
    },
    /// Fetch the run of an answer's figure.
    FetchFigure {
        /// The id of the run.
        id: String,
        /// The language of its captions.
        lang: Lang,
    },
    /// Fetch the list of lessons.
    FetchMap(Lang),
    /// Fetch the situations.
    FetchSituations(Lang),
    /// Have the worker explain the reader's logs.
    ExplainLogs(Lang),
    /// Add this log as a file, because it is too long for the text field.
    AddLogFile(String),
    /// Poll `slotscope attach` for the state of the live cluster.
    PollLiveCluster {
        /// Wait for a state that is newer than this one.
        since: u64,
        /// The delay before the request.
        after_ms: u32,
    },
    /// Focus the console's input line, or the text field of an open form.
    FocusConsole,
    /// Focus the node with this port.
    FocusNode(u16),
}
