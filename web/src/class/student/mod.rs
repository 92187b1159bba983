//! The state of a student's page: a join form, then a status bar above the embedded main page.
//!
//! While the teacher leads, the embedded page follows the projector. A click on an answer is only a guess, and
//! is played when the teacher moves on, so that everybody sees the outcome at the same time.

mod group_drill;
mod solo_drill;

use slotscope_tutorial::{
    Lang,
    class::protocol::{Answer, Guess, HandIn, Join, Joined, Propose, Refusal, StudentView},
};

pub use self::group_drill::{DrillInput, GroupDrill};
use self::solo_drill::SoloDrill;
use super::ApiError;
use crate::{
    model::{FrameEvent, FrameMode, FrameRequest, FrameState, Route},
    worker::{WorkerError, drill::report::RunReport},
};

/// The storage key of the student's API key, with which a reloaded page rejoins.
pub const STORED_KEY: &str = "class-key";
/// The storage key of the student's name.
pub const STORED_NAME: &str = "class-name";
/// The storage key of the student's own drill run.
pub const STORED_DRILL: &str = "class-drill";

/// An event on a student's page.
#[derive(Clone, Debug)]
pub enum Msg {
    /// The join form was submitted.
    Join(Join),
    /// The result of [`Cmd::Join`].
    Joined(Join, Result<Joined, ApiError>),
    /// One result of [`Cmd::Poll`].
    Polled(Result<StudentView, ApiError>),
    /// An event from the embedded page.
    Frame(FrameEvent),
    /// Input during a drill that the class plays together.
    Drill(DrillInput),
    /// The result of [`Cmd::Submit`].
    Submitted(Submission, Result<(), ApiError>),
    /// The result of [`Cmd::Report`].
    Reported(Box<Result<RunReport, WorkerError>>),
    /// The hand-in button was clicked.
    HandIn,
    /// The result of [`Cmd::HandIn`].
    HandedIn(HandIn, Result<(), ApiError>),
    /// The timer of [`Cmd::ExpireNotice`] fired.
    NoticeExpired,
}

/// A side effect for the component to execute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cmd {
    /// Joins the class.
    Join(Join),
    /// Long-polls until the server rejects the key.
    Poll,
    /// Writes to local storage.
    Store(&'static str, String),
    /// Sends a request to the embedded page.
    Frame(FrameRequest),
    /// Sends an answer or proposal, and stops retrying the previous one.
    Submit(Submission),
    /// Replays the drill run with this URL fragment.
    Report(String),
    /// Sends a run to the teacher.
    HandIn(HandIn),
    /// Restarts the timer of [`Student::hand_in_notice`].
    ExpireNotice,
    /// Flashes the status bar, which explains why a click had no effect.
    FlashStatus,
    /// Clears the drill's text field.
    ClearInput,
}

/// A student's response to the teacher.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Submission {
    /// A choice.
    Answer(Answer),
    /// A written guess.
    Guess(Guess),
    /// A typed proposal.
    Propose(Propose),
    /// A click on a proposal in the list.
    Second(Propose),
}

/// What the status bar shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The server is not responding.
    Disconnected,
    /// Students are working on their own.
    Free,
    /// The teacher leads, but is not in a lesson or drill.
    Waiting,
    /// The page follows the teacher through a lesson.
    Following,
    /// The class is playing a drill together.
    OnCall,
    /// A question is open.
    Asked,
    /// A question is open, and the student has answered it.
    Answered,
}

impl Status {
    /// The value of the `data-state` attribute.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Disconnected => "lost",
            Self::Free => "free",
            Self::Waiting => "soon",
            Self::Following => "led",
            Self::OnCall => "on-call",
            Self::Asked => "guess",
            Self::Answered => "guessed",
        }
    }
}

/// The state of a student's page.
#[derive(Debug, Default)]
pub struct Student {
    /// The student's language.
    pub lang: Lang,
    /// The API key. Without one, the page shows the join form.
    pub key: Option<String>,
    /// The message id of the last failure to join.
    pub join_error: Option<&'static str>,
    /// The latest state of the class.
    pub class: Option<StudentView>,
    /// The URL fragment with which the iframe loads. `None` until the iframe is needed.
    pub initial_fragment: Option<String>,
    /// The drill that the class is playing together. It is shown instead of the iframe.
    pub group_drill: Option<GroupDrill>,
    /// The message id that replaces the label of the hand-in button for a moment.
    pub hand_in_notice: Option<&'static str>,
    solo_drill: SoloDrill,
    is_disconnected: bool,
    frame: FrameState,
    /// The teacher's fragment that the embedded page was last sent to.
    followed: Option<String>,
    /// The student's choice for the current lesson question.
    guess: Option<usize>,
}

impl Student {
    /// Restores the state from local storage.
    #[must_use]
    pub fn new(lang: Lang, load: impl Fn(&str) -> Option<String>) -> Self {
        Self {
            lang,
            key: load(STORED_KEY).filter(|key| !key.is_empty()),
            solo_drill: SoloDrill::new(load(STORED_DRILL).unwrap_or_default()),
            ..Self::default()
        }
    }

    /// Applies a message, and returns its side effects.
    pub fn update(&mut self, msg: Msg) -> Vec<Cmd> {
        let mode = self.frame_mode();
        let mut cmds = Vec::new();
        self.handle(msg, &mut cmds);
        if mode != self.frame_mode() {
            cmds.push(Cmd::Frame(FrameRequest::SetMode(self.frame_mode())));
        }
        if let (Some(key), Some(class)) = (&self.key, &self.class) {
            self.solo_drill.sync(key, class, &self.frame, &mut cmds);
        }
        cmds
    }

    /// What the status bar shows.
    #[must_use]
    pub fn status(&self) -> Status {
        let Some(class) = self.class.as_ref().filter(|_| !self.is_disconnected) else {
            return Status::Disconnected;
        };
        match &self.group_drill {
            Some(drill) => drill.status(),
            None if !class.is_led => Status::Free,
            None if !self.is_following() => Status::Waiting,
            None if !class.is_open => Status::Following,
            None if self.guess.is_none() => Status::Asked,
            None => Status::Answered,
        }
    }

    /// The text of the status bar.
    #[must_use]
    pub fn status_text(&self) -> String {
        let id = match self.status() {
            Status::Disconnected => "status-disconnected",
            Status::Free => self.solo_drill.status.unwrap_or("status-free"),
            Status::Waiting => "status-waiting",
            Status::Following => "status-following",
            Status::OnCall => "status-on-call",
            Status::Asked if self.group_drill.as_ref().is_some_and(GroupDrill::wants_text) => {
                "write-guess"
            }
            Status::Asked => "status-asked",
            Status::Answered => "status-answered",
        };
        tr!(self.lang, id)
    }

    /// Whether the student is working alone in the Lab.
    #[must_use]
    pub fn can_hand_in(&self) -> bool {
        self.class.as_ref().is_some_and(|class| !class.is_led)
            && self.frame.fragment.starts_with("#/lab")
    }

    fn is_following(&self) -> bool {
        self.class.as_ref().is_some_and(|class| class.is_led && class.fragment.contains("?at="))
    }

    fn frame_mode(&self) -> FrameMode {
        if self.is_following() {
            FrameMode::Following { guess: self.guess }
        } else {
            FrameMode::Free
        }
    }

    fn handle(&mut self, msg: Msg, cmds: &mut Vec<Cmd>) {
        match msg {
            Msg::Join(request) => cmds.push(Cmd::Join(request)),
            // The form was submitted twice.
            Msg::Joined(..) if self.key.is_some() => {}
            Msg::Joined(request, Ok(Joined { key })) => {
                (self.key, self.join_error) = (Some(key.clone()), None);
                let name = request.name.unwrap_or_default();
                cmds.extend([
                    Cmd::Store(STORED_KEY, key),
                    Cmd::Store(STORED_NAME, name),
                    Cmd::Poll,
                ]);
            }
            Msg::Joined(_, Err(error)) => self.join_error = Some(join_error_id(error)),
            Msg::Polled(Ok(class)) => self.on_class(class, cmds),
            Msg::Polled(Err(ApiError::Network)) => self.is_disconnected = true,
            // The key is from another class, or the server has restarted.
            Msg::Polled(Err(ApiError::Refused(_))) => {
                (self.key, self.class, self.group_drill) = (None, None, None);
                cmds.push(Cmd::Store(STORED_KEY, String::new()));
            }
            Msg::Frame(event) => self.on_frame(event, cmds),
            Msg::Drill(input) => {
                cmds.extend(self.group_drill.as_mut().and_then(|drill| drill.on_input(input)));
            }
            Msg::Submitted(submission, result) => {
                cmds.extend(
                    self.group_drill
                        .as_mut()
                        .and_then(|drill| drill.on_submitted(submission, result)),
                );
            }
            Msg::Reported(result) => {
                if let Some(drill) = &mut self.group_drill {
                    drill.on_report(*result);
                }
            }
            Msg::HandIn => cmds.push(Cmd::Frame(FrameRequest::Run)),
            Msg::HandedIn(HandIn { run }, result) if run.starts_with("#/lab") => {
                cmds.push(self.show_notice(if result.is_ok() {
                    "handed-in"
                } else {
                    "not-handed-in"
                }));
            }
            Msg::HandedIn(HandIn { run }, result) => self.solo_drill.on_handed_in(&run, result),
            Msg::NoticeExpired => self.hand_in_notice = None,
        }
    }

    fn on_class(&mut self, class: StudentView, cmds: &mut Vec<Cmd>) {
        let previous = self.class.take();
        self.is_disconnected = false;
        if class.is_led && class.drill.is_some() {
            self.followed = None;
            self.group_drill
                .get_or_insert_with(|| GroupDrill::new(self.lang))
                .on_class(&class, cmds);
        } else {
            self.group_drill = None;
            cmds.extend(self.steer_frame(&class, previous.as_ref()).map(Cmd::Frame));
        }
        if previous.is_none_or(|previous| previous.question != class.question) {
            self.guess = class.answer;
        }
        self.class = Some(class);
    }

    /// Decides where the embedded page goes after a change in the class.
    fn steer_frame(
        &mut self,
        class: &StudentView,
        previous: Option<&StudentView>,
    ) -> Option<FrameRequest> {
        let target = if class.is_led {
            let last = self.followed.replace(class.fragment.clone());
            self.followed.clone().filter(|fragment| Some(fragment) != last.as_ref())
        } else {
            self.solo_drill.start(self.key.as_deref()?, class, previous, &self.frame)
        };
        if self.initial_fragment.is_none() {
            self.initial_fragment = Some(target.unwrap_or_else(|| Route::Map.fragment()));
            return None;
        }
        let target = target?;
        let choices = self.frame.question().map_or(0, |question| question.answers.len());
        // A student who has guessed sees the outcome of their own answer, not of the teacher's.
        Some(match self.guess {
            Some(guess) if class.is_led && !class.is_open && guess < choices => {
                FrameRequest::Answer(guess)
            }
            _ => FrameRequest::Redirect(target),
        })
    }

    fn on_frame(&mut self, event: FrameEvent, cmds: &mut Vec<Cmd>) {
        match event {
            FrameEvent::Ready => cmds.push(Cmd::Frame(FrameRequest::SetMode(self.frame_mode()))),
            FrameEvent::State(state) => self.frame = *state,
            FrameEvent::Run(run) => cmds.push(Cmd::HandIn(HandIn { run })),
            FrameEvent::Private => cmds.push(self.show_notice("stays-private")),
            FrameEvent::Guessed(answer) => {
                if let Some(class) = self.class.as_ref().filter(|class| class.is_open) {
                    self.guess = Some(answer);
                    let question = Some(class.question);
                    cmds.push(Cmd::Submit(Submission::Answer(Answer { question, answer })));
                }
            }
            FrameEvent::Blocked => cmds.push(Cmd::FlashStatus),
            FrameEvent::Clicker(_) | FrameEvent::PointerMoved(..) | FrameEvent::PointerDown => {}
        }
    }

    fn show_notice(&mut self, id: &'static str) -> Cmd {
        self.hand_in_notice = Some(id);
        Cmd::ExpireNotice
    }
}

const fn join_error_id(error: ApiError) -> &'static str {
    match error {
        ApiError::Refused(Refusal::WrongCode) => "error-wrong-code",
        ApiError::Refused(Refusal::Full) => "error-device-full",
        ApiError::Refused(Refusal::Unauthorized | Refusal::BadRequest) => "error-bad-request",
        ApiError::Network => "error-network",
    }
}

#[cfg(test)]
mod tests;
