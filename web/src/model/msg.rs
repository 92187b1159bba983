//! The inputs ([`Msg`]) and outputs ([`Cmd`]) of the model.

use slotscope_core::{explain::Why, sim::HostIdx, time::Instant};
use slotscope_tutorial::{Entry, Lesson, LineRequest, Press, Situation, versions::LocalizedFact};

use super::{
    DrillMsg, Export, FormKind, FrameEvent, FrameRequest, Group, LogMsg, Notice, Overlay,
    ProgressTransfer, QuickAction, Route, ShareScope, Speed, Status, Tab, TypingMsg, VersionMsg,
};
use crate::{i18n::Lang, source::report::Report, worker::drill::Focus};

/// An input from the reader or the browser.
#[derive(Clone, Debug)]
pub enum Msg {
    /// The URL fragment has changed, or the page has opened with it.
    Went(String),
    /// Go to another screen.
    Sent(Route),
    /// A node was clicked. A second click deselects it.
    NodeChosen(HostIdx),
    /// A node was selected with the keyboard.
    NodeFocused(HostIdx),
    /// The background of the stage was clicked, or Escape was pressed.
    LetGo,
    /// Show the cluster as the next node sees it; after the last node, as it really is.
    EyesTurned {
        /// Go straight back to the real state.
        god: bool,
    },
    /// Apply an action, or pick up its tool.
    Did(QuickAction),
    /// The sides of a partition were confirmed.
    WallBuilt,
    /// Open another group of actions.
    GroupChosen(Group),
    /// Show all tools, although the lesson's task needs only some.
    AllToolsWanted,
    /// A message for the form of an action.
    Form(FormMsg),
    /// Switch to the branch with this id.
    BranchChosen(u32),
    /// Show this branch beside the current one; `None` ends the comparison.
    Compared(Option<u32>),
    /// A message for the playback controls.
    Clock(ClockMsg),
    /// Open a tab of the inspector.
    TabChosen(Tab),
    /// Ask a node why something has not happened.
    Asked(HostIdx, Why),
    /// `W` was pressed: explain the selected node's last decision, or on a second press its current
    /// state.
    WhyPressed,
    /// Open the run in which the decision on the Why card goes the other way.
    Turned,
    /// Show only the log of this node; `None` shows all.
    LogFiltered(Option<HostIdx>),
    /// A language was chosen.
    LangChosen(Lang),
    /// Switch between the light and the dark theme.
    ThemeFlipped,
    /// Show the cluster as the node with this port sees it; `None` shows the real state.
    EyesChosen(Option<u16>),
    /// Switch projector mode on or off.
    ProfileFlipped,
    /// Show or hide the lanes of the timeline.
    LanesFlipped,
    /// Open a dialog; `None` closes it.
    Overlaid(Option<Overlay>),
    /// Download an export.
    FileWanted(Export),
    /// Copy the link to this run, unless it would reveal addresses.
    SharePressed,
    /// Copy a link, without warning about addresses.
    Shared(ShareScope),
    /// Open the embedded run in a full page.
    WantedInFull,
    /// Copy the HTML that embeds this run in an article.
    ExcerptCopied,
    /// A request from the class page that embeds this page.
    Wished(FrameRequest),
    /// Show a notification.
    Noticed(Notice),
    /// Close the notification.
    NoticeClosed,
    /// Start a new run.
    Restarted,
    /// The reader has opened a file with a run.
    FileOpened(String),
    /// Export the progress for another browser.
    ProgressWanted(ProgressTransfer),
    /// Import the progress from the contents of a file.
    ProgressBrought(String),
    /// Open the situation with this index.
    SituationChosen(usize),
    /// Open the situation with this index, with and without the rule that it demonstrates.
    RuleChosen(usize),
    /// The situations have been loaded.
    SituationsCame(Vec<Situation>),
    /// A message about server versions.
    Version(VersionMsg),
    /// The facts about versions have been loaded in this language.
    FactsCame(Lang, Vec<LocalizedFact>),
    /// A message for the screen that explains logs.
    Log(LogMsg),
    /// A message for the drill screens.
    Drill(DrillMsg),
    /// The latest state of the live cluster; `None` if `slotscope attach` did not answer.
    Heard(Option<Box<Report>>),
    /// Simulate a copy of the live cluster in the Lab.
    CopyWanted,
    /// Explain a lost write: the index of the application, and the number of the write.
    LossAsked(u16, u64),
    /// A message for the console.
    Console(ConsoleMsg),
    /// A message for the lesson.
    Lesson(LessonMsg),
    /// A message for the terminal of a lesson's task.
    Typing(TypingMsg),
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
    Opened(FormKind),
    /// The field with this index has a new value.
    Filled(usize, String),
    /// Submit the form.
    Done,
}

/// A message for the playback controls.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ClockMsg {
    /// Play or pause.
    Play,
    /// The forward key of a presentation clicker.
    On,
    /// The back key of a presentation clicker.
    Back,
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
    Zoomed {
        /// Zoom in rather than out.
        closer: bool,
    },
    /// Select the next slower or faster speed.
    Shift {
        /// Faster.
        up: bool,
    },
}

/// A message for the console.
#[derive(Clone, Debug)]
pub enum ConsoleMsg {
    /// Open and focus the console.
    Opened,
    /// The input line has changed.
    Typed(String),
    /// A button appends this text to the line.
    Piece(&'static str),
    /// Complete the last word.
    Complete,
    /// Interrupt the running program (Ctrl-C).
    Interrupted,
    /// Run the input line.
    Entered,
    /// Run this suggested line.
    Ready(String),
    /// Recall the previous line of the history.
    Earlier,
    /// Recall the next line of the history.
    Later,
    /// Switch the following of redirections on or off.
    FollowFlipped,
}

/// A message for the lesson.
#[derive(Clone, Debug)]
pub enum LessonMsg {
    /// A lesson has been loaded, with its stored progress.
    Came(Box<Lesson>, Option<String>),
    /// A file of the course could not be loaded, for this reason.
    Lost(String),
    /// The course map has been loaded, with the status of each lesson.
    Map(Vec<(Entry, Status)>),
    /// The reader pressed an answer, an action button, or Next.
    Pressed(Press),
    /// Skip the running animation.
    Skipped,
    /// Review the previous screen.
    Back,
    /// Go forward again while reviewing.
    Forth,
    /// Replay the animation that led here.
    SeenAgain,
    /// A field has changed: the index of its button, its own index, and its text.
    Field(usize, usize, String),
    /// Reveal the next hint of the check with this id.
    Hint(String),
    /// The pointer is on a server, on the stage or among the answers.
    Pointed(Option<u16>),
    /// The pointer has moved, so hovering is now intentional.
    Aimed,
    /// Start the lesson over.
    StartedOver,
    /// Resume the unfinished task of this screen.
    TakenUp,
    /// Follow the link with this index on the last screen.
    Door(usize),
    /// Copy the shell commands of the lesson.
    LinesCopied,
}

/// A side effect that the model asks the browser to perform.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cmd {
    /// Store a value under a key. Writes are debounced.
    Remember(String, String),
    /// Export or import the stored progress.
    Carry(ProgressTransfer),
    /// Close the notification after a delay.
    CloseNotice,
    /// Navigate to this fragment.
    Address(String),
    /// Replace the URL's fragment without navigating.
    Readdress(String),
    /// Opens a URL fragment without adding to the browser's history.
    Redirect(String),
    /// After the next render, scroll to a drill's newest output and move the focus.
    ShowDrill(Option<Focus>),
    /// Run a line of a lesson's terminal in the worker.
    RunLine(Box<LineRequest>),
    /// Download a file: its name and its text.
    Save(String, String),
    /// Create an export and download it.
    Make(Export),
    /// Copy the page's URL with this fragment.
    CopyLink(String),
    /// Put this text into the clipboard.
    Copy(String),
    /// Copy the shell commands of a lesson, below a warning.
    CopyTyped(String),
    /// Copy the HTML that embeds the page with this query and fragment.
    CopyExcerpt(String),
    /// Open the page with this query and fragment in a new window.
    Open(String),
    /// Send an event to the class page that embeds this page.
    Tell(FrameEvent),
    /// Fetch a lesson.
    Fetch {
        /// Two digits.
        id: String,
        /// Its language.
        lang: Lang,
    },
    /// Fetch the list of lessons.
    FetchMap(Lang),
    /// Fetch the situations.
    FetchSituations(Lang),
    /// Have the worker explain the reader's logs.
    Explain(Lang),
    /// Add this log as a file, because it is too long for the text field.
    Bring(String),
    /// Poll `slotscope attach` for the state of the live cluster.
    Listen {
        /// Wait for a state that is newer than this one.
        since: u64,
        /// The delay before the request.
        after_ms: u32,
    },
    /// Focus the console's input line, or the text field of an open form.
    FocusConsole,
    /// Focus the node with this port.
    Focus(u16),
}
