//! The data model of a lesson.

use serde::{Deserialize, Serialize};

use crate::{
    action::{BEGIN_AGAIN, Inputs, fill_placeholders},
    course,
    lesson::plan::{Highlight, Layer, Scene, ScreenPlan, Segment},
    text::Text,
};

/// One lesson in one language. Only the text differs between languages.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lesson {
    /// Two digits: `09`. `00` is the start story.
    pub id: String,
    /// The id of its language: `en`.
    pub lang: String,
    /// Its title.
    pub title: String,
    /// The part of the course, from 1; 0 for the start story.
    pub part: u8,
    /// For a lesson that `course.toml` does not list: the one that it follows. `None`: it ends its part.
    pub after: Option<String>,
    /// How long a learner takes.
    pub minutes: u16,
    /// The learning goal, in one sentence.
    pub goal: String,
    /// A few words that the course map shows instead of the goal.
    pub subtitle: Option<String>,
    /// Its worlds; the first is the main run.
    pub scenes: Vec<Scene>,
    /// Its screens, in order.
    pub screens: Vec<Screen>,
    /// The steps that repeat the lesson on real servers.
    pub worksheet: Vec<WorksheetStep>,
}

/// A step of a worksheet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WorksheetStep {
    /// The instruction.
    pub text: String,
    /// The commands to type.
    pub commands: Vec<CommandLine>,
}

/// A line that is typed into a shell.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandLine {
    /// The line.
    pub command: String,
    /// Text that the output must contain; may be empty.
    pub expected_output: String,
    /// Takes the place of `expected_output` where servers differ.
    pub version_outputs: Vec<super::worksheet::VersionOutput>,
    /// How `slotscope verify` uses the output.
    pub proves: VerifyCondition,
}

/// The meaning of a command's expected output for `slotscope verify`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum VerifyCondition {
    /// The output is temporary, and is not checked.
    Nothing,
    /// The output shows that the cluster is healthy. A new cluster has it too, so it proves no
    /// step.
    Health,
    /// The output proves that the step was done: a new cluster does not have it.
    StepDone,
}

/// One idea, which is read while the world is paused.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Screen {
    /// Unique in the lesson, the same in all languages.
    pub id: String,
    /// The title, for lists and screen readers.
    pub title: String,
    /// The screen's rows in `plan.txt`.
    pub plan: ScreenPlan,
    /// The paragraphs. The last one is shown large, unless a quiz is open.
    pub paragraphs: Vec<Text>,
    /// The caption while the world runs to this screen. If empty, the button's label or the title
    /// is used.
    pub caption: Text,
    /// Commands to show, one a line.
    pub command: Vec<String>,
    /// Client programs, which take the place of the stage.
    pub code: Option<super::code_page::CodePage>,
    /// A timeline of the run's events.
    pub timeline: Vec<TimelineMoment>,
    /// A quiz and an optional second one, which follows a wrong answer; or the facts of a `sort`
    /// block.
    pub quizzes: Vec<Quiz>,
    /// Buttons.
    pub buttons: Vec<ActionButton>,
    /// Where to go from here; on the last screen only.
    pub next_links: Vec<NextLink>,
    /// The tasks of this screen.
    pub checks: Vec<Check>,
    /// The simplifications of the lesson's model; on the last screen only.
    pub simplifications: Text,
}

/// An event on a screen's timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimelineMoment {
    /// A [`crate::predicate::Query`] for the event's time in milliseconds.
    pub query: String,
    /// The description of the event.
    pub text: Text,
}

/// A question about what is on the stage. The run answers it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quiz {
    /// Unique in the lesson, the same in all languages.
    pub id: String,
    /// The introduction of a second quiz.
    pub intro: Text,
    /// The question.
    pub question: Text,
    /// The answers to choose from.
    pub choices: Vec<Choice>,
    /// Action lines that run after the reader answers; see [`crate::action`].
    pub actions: Vec<String>,
    /// The equivalent shell commands, if they cannot be derived from the actions.
    pub shell_lines: Vec<String>,
    /// The segment that decides which choice is right.
    pub segment: Segment,
    /// The caption during that segment. If empty, the question is used.
    pub caption: Text,
    /// Layers that are shown from the result on.
    pub show: Vec<Layer>,
    /// The highlights of the result. If empty, those of the screen are used.
    pub highlights: Vec<Highlight>,
    /// The viewpoint of the result, if it differs from the screen's.
    pub viewpoint: Option<Viewpoint>,
    /// The explanation that follows any answer. If empty, the quiz is a guess about the whole
    /// lesson: the next screen follows directly, and the last screen comments on the guess.
    pub explanation: Text,
    /// The scene of the quiz. `None`: the current run, or a copy of it for a second quiz.
    pub scene: Option<String>,
    /// The quiz plays on a copy, and leaves the reader's run unchanged.
    pub on_copy: bool,
    /// The quiz is one of several facts to sort into two columns. A right answer opens the next
    /// one.
    pub is_sort: bool,
}

/// Whose view of the cluster the stage shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Viewpoint {
    /// The actual state.
    All,
    /// The view of the server with this port.
    Node(u16),
}

/// One answer of a [`Quiz`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    /// The answer.
    pub text: Text,
    /// The choice is right if this predicate holds at the end of the segment.
    pub predicate: Option<String>,
    /// The quiz's explanation is written for this choice. Without a predicate, the choice is always
    /// right. With one, the walk test checks that the run agrees.
    pub is_right: bool,
    /// Feedback if this choice is wrong. For a guess, the comment on the last screen.
    pub feedback: Text,
}

/// A button that does something to the world.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActionButton {
    /// The label.
    pub label: Text,
    /// The action lines, in order; see [`crate::action`].
    pub actions: Vec<String>,
    /// The equivalent shell commands, if they cannot be derived from the actions.
    pub shell_lines: Vec<String>,
    /// The caption while the actions run. If empty, the label is used.
    pub caption: Text,
    /// The inputs that the reader fills in first.
    pub inputs: Vec<ButtonInput>,
    /// A button with its own segment stays on its screen. Any other button leads to the next
    /// screen.
    pub task: Option<Segment>,
}

impl ActionButton {
    /// Whether the button kills a server. Such a button is styled as a warning.
    #[must_use]
    pub fn is_destructive(&self) -> bool {
        self.actions.iter().any(|action| action.starts_with("kill"))
    }

    /// The ports of the servers that the button kills, freezes or sends commands to. `None` if it
    /// also does something that needs no running server.
    #[must_use]
    pub fn target_ports(&self, inputs: &Inputs) -> Option<Vec<u16>> {
        let port = |line: &String| match fill_placeholders(line, inputs)
            .split_whitespace()
            .collect::<Vec<_>>()[..]
        {
            ["kill" | "freeze" | "command", port, ..] => port.parse().ok(),
            _ => None,
        };
        self.actions.iter().filter(|line| !line.starts_with("wait ")).map(port).collect()
    }

    /// Whether the button resets the scene. Such a button is never the main one.
    #[must_use]
    pub fn is_reset(&self) -> bool {
        self.actions.iter().any(|action| action == BEGIN_AGAIN)
    }
}

/// An input of a button. Its value replaces `<name>` in the action lines.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ButtonInput {
    /// Its name.
    pub name: String,
    /// The options to pick from. For a text field: the default, then the value that the walk test
    /// enters.
    pub values: Vec<String>,
    /// The values are shown as buttons, not as a text field.
    pub is_picker: bool,
}

/// A link on the last screen of a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NextLink {
    /// The target.
    pub to: LinkTarget,
    /// The label.
    pub label: Text,
    /// The extra tools that the Lab shows: `commands`, `move`, `network`, or `all`.
    pub tools: Option<String>,
    /// The goal in the Lab: predicates that must all hold.
    pub goal: Vec<String>,
    /// The message when that goal is reached.
    pub success_text: Text,
}

/// Where a [`NextLink`] leads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LinkTarget {
    /// To the lesson with this id.
    Lesson(String),
    /// To the course map.
    Map,
    /// To the Lab, with the current run or with this scene of the lesson.
    Lab(Option<String>),
    /// To the lab with the ready situation of this name.
    Situation(String),
}

/// A task. Once it is met, it stays ticked.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Check {
    /// Unique in the lesson, the same in all languages.
    pub id: String,
    /// Earlier ids of this check. A tick saved under one of them counts for this check.
    pub former_ids: Vec<String>,
    /// The task, in one sentence.
    pub text: Text,
    /// Not needed to pass the lesson.
    pub optional: bool,
    /// The check is part of an `album` block: a collection of events that count on any screen.
    pub album: bool,
    /// Predicates that must all hold, with the same variable bindings. If empty, reaching the
    /// screen is enough.
    pub clauses: Vec<String>,
    /// Help, from vague to exact.
    pub hints: Vec<Text>,
}

impl Screen {
    /// Whether the reader types on this screen, or sees the result of an answer or action there.
    #[must_use]
    pub fn is_interactive(&self) -> bool {
        self.plan.is_free_play
            || self.quizzes.iter().any(|quiz| !quiz.explanation.is_empty())
            || self.buttons.iter().any(|button| button.task.is_some())
            || self.buttons.iter().flat_map(|button| &button.inputs).any(|input| !input.is_picker)
    }

    /// The screen's id, then the ids of the screens that it replaces.
    fn ids(&self) -> Vec<String> {
        core::iter::once(&self.id).chain(&self.plan.former_ids).cloned().collect()
    }
}

impl Lesson {
    /// All checks, in order.
    pub fn checks(&self) -> impl Iterator<Item = &Check> {
        self.screens.iter().flat_map(|screen| &screen.checks)
    }

    /// The checks of `album` blocks, in order.
    pub fn album(&self) -> impl Iterator<Item = &Check> {
        self.checks().filter(|check| check.album)
    }

    /// The index of a screen, or of its replacement.
    #[must_use]
    pub fn screen_index(&self, screen: &str) -> Option<usize> {
        screen_index(&self.screens.iter().map(Screen::ids).collect::<Vec<_>>(), screen)
    }

    /// The check with this current or earlier id.
    #[must_use]
    pub fn find_check(&self, id: &str) -> Option<&Check> {
        let known = self.checks().find(|check| check.id == id);
        known.or_else(|| self.checks().find(|check| check.former_ids.iter().any(|was| was == id)))
    }

    /// The index of a scene. The main run has no name.
    #[must_use]
    pub fn scene_index(&self, name: Option<&str>) -> Option<usize> {
        self.scenes.iter().position(|scene| scene.name == name.unwrap_or_default())
    }

    /// The number that readers see. A lesson that `course.toml` does not list shows its id.
    #[must_use]
    pub fn number(&self) -> usize {
        course::number(&self.id).or_else(|| self.id.parse().ok()).unwrap_or_default()
    }

    /// The lesson's entry on the course map.
    #[must_use]
    pub fn entry(&self) -> CourseEntry {
        CourseEntry {
            id: self.id.clone(),
            number: self.number(),
            part: self.part,
            title: self.title.clone(),
            minutes: self.minutes,
            goal: self.goal.clone(),
            subtitle: self.subtitle.clone(),
            screens: self.screens.iter().map(Screen::ids).collect(),
        }
    }
}

/// A lesson on the course map.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CourseEntry {
    /// Two digits.
    pub id: String,
    /// The number that readers see.
    pub number: usize,
    /// The part of the course, from 1.
    pub part: u8,
    /// Its title.
    pub title: String,
    /// How long a learner takes.
    pub minutes: u16,
    /// The learning goal.
    pub goal: String,
    /// A few words that the course map shows instead of the goal.
    pub subtitle: Option<String>,
    /// For each screen, its id and then the ids of the screens that it replaces.
    pub screens: Vec<Vec<String>>,
}

impl CourseEntry {
    /// The index of a screen, or of its replacement.
    #[must_use]
    pub fn screen_index(&self, screen: &str) -> Option<usize> {
        screen_index(&self.screens, screen)
    }
}

/// A current id takes precedence over an earlier one.
fn screen_index(screens: &[Vec<String>], screen: &str) -> Option<usize> {
    let current = screens.iter().position(|ids| ids.first().is_some_and(|id| id == screen));
    current.or_else(|| screens.iter().position(|ids| ids.iter().any(|id| id == screen)))
}
