//! What can happen to the page, and what it asks of the world outside.

use slotscope_core::{explain::Why, sim::HostIdx, time::Instant};
use slotscope_tutorial::{Entry, Lesson, LineRequest, Press, Situation, versions::LocalizedFact};

use super::{
    DrillMsg, Export, FormKind, FrameEvent, FrameRequest, Group, LogMsg, Notice, Overlay,
    ProgressTransfer, QuickAction, Route, ShareScope, Speed, Status, Tab, TypingMsg, VersionMsg,
};
use crate::{i18n::Lang, source::report::Report, worker::drill::Focus};

/// Something that happened.
#[derive(Clone, Debug)]
pub enum Msg {
    /// The address changed, or the page opened with it.
    Went(String),
    /// Another screen was asked for.
    Sent(Route),
    /// A machine was chosen (again: let go).
    NodeChosen(HostIdx),
    /// A machine was reached by the keyboard.
    NodeFocused(HostIdx),
    /// The stage was clicked where nothing is, or Escape was pressed.
    LetGo,
    /// The next observer's eyes, or back to the god view.
    EyesTurned {
        /// Straight back to the god view.
        god: bool,
    },
    /// A tool was taken, a thing done.
    Did(QuickAction),
    /// The wall was confirmed.
    WallBuilt,
    /// Other powers were asked for.
    GroupChosen(Group),
    /// All tools were asked for, where a door has opened only some.
    AllToolsWanted,
    /// Something about a power that has to know more.
    Form(FormMsg),
    /// Another future was asked for, by its number.
    BranchChosen(u32),
    /// Another future beside this one, or no longer.
    Compared(Option<u32>),
    /// The clock was touched.
    Clock(ClockMsg),
    /// A part of the inspector was opened.
    TabChosen(Tab),
    /// A question about something that did not happen.
    Asked(HostIdx, Why),
    /// `W`: why, for the selected node; again: why not.
    WhyPressed,
    /// The run in which the decision on the Why card falls the other way.
    Turned,
    /// Only this node's log.
    LogFiltered(Option<HostIdx>),
    /// A language was chosen.
    LangChosen(Lang),
    /// Light to dark, or back.
    ThemeFlipped,
    /// The stage as the server at this port sees it; none: as it is.
    EyesChosen(Option<u16>),
    /// On the projector, or back from it.
    ProfileFlipped,
    /// Lanes above the line of time, or no longer.
    LanesFlipped,
    /// Something was laid over the page, or taken away.
    Overlaid(Option<Overlay>),
    /// A file was asked for.
    FileWanted(Export),
    /// The link of this run was asked for.
    SharePressed,
    /// A link of this was asked for, by somebody who knows what it tells.
    Shared(ShareScope),
    /// An article shows a part of the page: all of it was asked for, with the same run.
    WantedInFull,
    /// The lines that put this run into an article were asked for.
    ExcerptCopied,
    /// The page that holds this one in a frame asks for something.
    Wished(FrameRequest),
    /// Something has to be told.
    Noticed(Notice),
    /// The notice was read.
    NoticeClosed,
    /// A fresh run was asked for.
    Restarted,
    /// A run that was kept in a file.
    FileOpened(String),
    /// Progress is wanted for another browser.
    ProgressWanted(ProgressTransfer),
    /// A file with the progress of another browser.
    ProgressBrought(String),
    /// A ready situation was chosen, by its place.
    SituationChosen(usize),
    /// A ready situation was chosen for its rule: it is played with and without it.
    RuleChosen(usize),
    /// The ready situations arrived.
    SituationsCame(Vec<Situation>),
    /// Something about versions.
    Version(VersionMsg),
    /// What depends on the version arrived, in this language.
    FactsCame(Lang, Vec<LocalizedFact>),
    /// Something about a log that is explained.
    Log(LogMsg),
    /// Something about a drill.
    Drill(DrillMsg),
    /// The newest state of a living cluster; none: nobody is there who has it.
    Heard(Option<Box<Report>>),
    /// A copy of the living cluster is wanted in the lab.
    CopyWanted,
    /// How a write was lost.
    LossAsked(u16, u64),
    /// Something about the console.
    Console(ConsoleMsg),
    /// Something about the lesson.
    Lesson(LessonMsg),
    /// Something about the terminal beside its task.
    Typing(TypingMsg),
    /// The window became narrow, or wide.
    Resized {
        /// That of a phone.
        narrow: bool,
    },
}

/// A sentence with gaps.
#[derive(Clone, Debug)]
pub enum FormMsg {
    /// A power was chosen that has to know more.
    Opened(FormKind),
    /// A gap was filled.
    Filled(usize, String),
    /// The sentence is right.
    Done,
}

/// The clock was touched.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ClockMsg {
    /// Play was pressed.
    Play,
    /// The clicker's key that goes on.
    On,
    /// Its key that goes back.
    Back,
    /// One step.
    Step,
    /// One step back.
    StepBack,
    /// To the next interesting moment.
    Next,
    /// To the last interesting moment.
    Previous,
    /// The line of time was dragged to here.
    Dragged(Instant),
    /// To the start.
    ToStart,
    /// To what lies furthest ahead.
    ToEnd,
    /// A moment was chosen.
    To(Instant),
    /// A mark, or a line of a log, was chosen.
    ToRecord(u64, Instant),
    /// A speed was chosen.
    Speed(Speed),
    /// A shorter part of the run on the line of time, or a longer one.
    Zoomed {
        /// Shorter.
        closer: bool,
    },
    /// Slower or faster by one.
    Shift {
        /// Faster.
        up: bool,
    },
}

/// Something about the console.
#[derive(Clone, Debug)]
pub enum ConsoleMsg {
    /// It was asked for, by its key.
    Opened,
    /// The line is this now.
    Typed(String),
    /// A button put something into the line.
    Piece(&'static str),
    /// The word that is being typed is to be completed.
    Complete,
    /// The program that runs is to end (Ctrl-C).
    Interrupted,
    /// The line is done.
    Entered,
    /// A line that was ready to be pressed.
    Ready(String),
    /// An earlier line.
    Earlier,
    /// A later line.
    Later,
    /// Redirections are followed, or not any more.
    FollowFlipped,
}

/// Something about the lesson.
#[derive(Clone, Debug)]
pub enum LessonMsg {
    /// A lesson arrived, with what the browser keeps of it.
    Came(Box<Lesson>, Option<String>),
    /// A lesson did not arrive.
    Lost(String),
    /// The list of lessons arrived, with how each stands.
    Map(Vec<(Entry, Status)>),
    /// An answer, a button, or on to the next screen.
    Pressed(Press),
    /// The reader does not want to watch.
    Skipped,
    /// The screen before, with its picture.
    Back,
    /// The screen after it again.
    Forth,
    /// The stretch that led here, once more.
    SeenAgain,
    /// A field was typed into: button, field, text.
    Field(usize, usize, String),
    /// The next hint of a check.
    Hint(String),
    /// The pointer is on a server, on the stage or among the answers.
    Pointed(Option<u16>),
    /// The pointer moved: what lies under it is meant.
    Aimed,
    /// From the first screen again.
    StartedOver,
    /// The task of this screen was left open, and is taken up again.
    TakenUp,
    /// A door of the last screen.
    Door(usize),
    /// What one would have typed goes into the clipboard.
    LinesCopied,
}

/// Something to be done outside of the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cmd {
    /// Keep something for the next visit, a moment later: changes come in bunches.
    Remember(String, String),
    /// Do this with what is kept.
    Carry(ProgressTransfer),
    /// Take the notice away after a while.
    CloseNotice,
    /// Put this fragment into the address.
    Address(String),
    /// Put it in the place of the one that is there: the page is there already.
    Readdress(String),
    /// Opens a URL fragment without adding to the browser's history.
    Redirect(String),
    /// Bring the newest part of a drill into sight, and give the focus to the element with this id.
    ShowDrill(Option<Focus>),
    /// Have the shell run a line of a lesson: a packed `Attempt`.
    RunLine(Box<LineRequest>),
    /// Save this text under this name.
    Save(String, String),
    /// Make this file and save it.
    Make(Export),
    /// Put this text into the clipboard (relative links are completed).
    CopyLink(String),
    /// Put this text into the clipboard.
    Copy(String),
    /// The same with what was typed in a lesson.
    CopyTyped(String),
    /// Put the lines into the clipboard that show this part of the page in an article.
    CopyExcerpt(String),
    /// Open this part of the page in a window of its own.
    Open(String),
    /// Say this to the page that holds this one in a frame.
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
    /// Fetch the ready situations.
    FetchSituations(Lang),
    /// Have the logs explained that the reader has brought.
    Explain(Lang),
    /// Take this log like a file: it is too long for the field.
    Bring(String),
    /// Ask for the state of a living cluster.
    Listen {
        /// A newer one than this.
        since: u64,
        /// So much later.
        after_ms: u32,
    },
    /// Move the focus to where one types: to the console's line, or to an open text field.
    FocusConsole,
    /// Move the focus to a node.
    Focus(u16),
}
