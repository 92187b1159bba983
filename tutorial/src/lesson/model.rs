//! What is a lesson?

use serde::{Deserialize, Serialize};

use crate::{
    action::BEGIN_AGAIN,
    lesson::clock::{Clock, Highlight, Layer, Scene, Stretch},
    text::Text,
};

/// One lesson in one language. Everything but the words is the same in all languages.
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
    /// On the map it stands behind this lesson; `None`: at the place of its number.
    pub after: Option<String>,
    /// How long a learner takes.
    pub minutes: u16,
    /// What one can say afterwards, in one sentence.
    pub can: String,
    /// Its worlds; the first is the main run.
    pub scenes: Vec<Scene>,
    /// What one has in front of oneself, one after the other.
    pub screens: Vec<Screen>,
    /// The same by hand, with real servers.
    pub hands: Vec<WorksheetStep>,
}

/// A step with real servers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WorksheetStep {
    /// What it is about.
    pub words: String,
    /// What is typed.
    pub typed: Vec<CommandLine>,
}

/// A line that is typed into a shell.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandLine {
    /// The line.
    pub command: String,
    /// What is to be seen in its output; empty: nothing in particular.
    pub shows: String,
    /// What it tells whoever looks at the cluster later.
    pub proves: VerifyCondition,
}

/// What `slotscope verify` makes of something that can be seen at the end of a sheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum VerifyCondition {
    /// It was so only then.
    Nothing,
    /// All is well: so it was before the sheet, too, so it proves no step.
    Health,
    /// Somebody did what the step says: a new cluster does not look like this.
    Deed,
}

/// One idea, read while the world stands.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Screen {
    /// Unique in the lesson, the same in all languages.
    pub id: String,
    /// Its name, for lists and for those who hear the page.
    pub title: String,
    /// How the world gets here.
    pub clock: Clock,
    /// The words. The last paragraph is the large line, unless a question is asked.
    pub told: Vec<Text>,
    /// What is said while the world moves to this screen. Without it: what was pressed, or the title.
    pub meanwhile: Text,
    /// Commands to show, one a line.
    pub command: Vec<String>,
    /// What happened one after the other, with the time that each part took.
    pub beats: Vec<TimelineMoment>,
    /// A question; a second one is asked only after a wrong answer to the first. Or facts to sort.
    pub quizzes: Vec<Quiz>,
    /// Buttons.
    pub deeds: Vec<ActionButton>,
    /// Where to go from here; on the last screen only.
    pub doors: Vec<NextLink>,
    /// What can be achieved here.
    pub checks: Vec<Check>,
    /// What this model leaves out; on the last screen.
    pub leaves_out: Text,
}

/// A moment on the line of time at the end of a story.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimelineMoment {
    /// What to ask of the run for its time in milliseconds, see [`crate::predicate::Query`].
    pub ask: String,
    /// What happened then.
    pub text: Text,
}

/// A question about what is on the stage. The run answers it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quiz {
    /// Unique in the lesson, the same in all languages.
    pub id: String,
    /// What leads to the question, if it is the second one.
    pub lead: Text,
    /// The question.
    pub question: Text,
    /// The answers to choose from.
    pub choices: Vec<Choice>,
    /// Done when the answer is given; see [`crate::action`].
    pub acts: Vec<String>,
    /// What one would type for them, where that is not what the actions say.
    pub lines: Vec<String>,
    /// The stretch that decides.
    pub stretch: Stretch,
    /// What is said while it is shown. Without it the question stands there.
    pub meanwhile: Text,
    /// Layers that come with the outcome and stay.
    pub show: Vec<Layer>,
    /// What the outcome speaks of; empty: what the screen speaks of.
    pub point: Vec<Highlight>,
    /// Through whose eyes the outcome is seen, if not through those of the question.
    pub eyes: Option<Viewpoint>,
    /// The one idea, said to everybody afterwards. Without it the question is a guess about the
    /// whole lesson: the next screen follows, and the last one comes back to it.
    pub rule: Text,
    /// The scene in which it plays. `None`: here, and for a second question on a copy of it.
    pub scene: Option<String>,
    /// It plays on a copy: the run of the reader stays where it was.
    pub on_copy: bool,
    /// One of several facts that are sorted into two columns. The next one is asked as soon as this one
    /// stands in the right one.
    pub sorts: bool,
}

/// Through whose eyes the stage is seen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Viewpoint {
    /// As it is.
    All,
    /// As the server with this port believes.
    Node(u16),
}

/// One answer of a [`Quiz`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    /// The answer.
    pub text: Text,
    /// It is right if this predicate holds at the end of the stretch; the run decides.
    pub holds: Option<String>,
    /// The rule of the question is written for this answer. Without `holds` it is right whatever
    /// the run does; otherwise the walk compares.
    pub right: bool,
    /// What to say to somebody who chose it, if it is wrong; of a guess, on the last screen.
    pub why: Text,
}

/// A button that does something to the world.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActionButton {
    /// What the button says.
    pub label: Text,
    /// What it does, in order; see [`crate::action`].
    pub acts: Vec<String>,
    /// What one would type for it, where that is not what the actions say.
    pub lines: Vec<String>,
    /// What is said while it happens. Without it: what the button says.
    pub meanwhile: Text,
    /// What the reader fills in first.
    pub blanks: Vec<Blank>,
    /// With a stretch of its own it stays on its screen; without, it leads to the next.
    pub task: Option<Stretch>,
}

impl ActionButton {
    /// Whether it breaks something: then the button warns.
    #[must_use]
    pub fn breaks(&self) -> bool {
        self.acts.iter().any(|act| act.starts_with("kill"))
    }

    /// Whether it takes back what was done: then it is not the strong button.
    #[must_use]
    pub fn begins_again(&self) -> bool {
        self.acts.iter().any(|act| act == BEGIN_AGAIN)
    }
}

/// Something that the reader fills in: `<name>` stands for it in the actions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Blank {
    /// Its name.
    pub name: String,
    /// What can be chosen; or what stands in the field, and then what the walk puts there.
    pub values: Vec<String>,
    /// Buttons instead of a field.
    pub picks: bool,
}

/// A way on, at the end of a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NextLink {
    /// Where to.
    pub to: LinkTarget,
    /// What it says.
    pub label: Text,
    /// What is open in the lab: `commands`, `move`, `network`, or `all`.
    pub opens: Option<String>,
    /// What the lab looks like once its task is done; all of these hold.
    pub done: Vec<String>,
    /// What is said then.
    pub learned: Text,
}

/// Where a [`NextLink`] leads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LinkTarget {
    /// To the lesson with this id.
    Lesson(String),
    /// To the course map.
    Map,
    /// To the lab, where the present run goes on, or where this scene of the lesson opens.
    Lab(Option<String>),
    /// To the lab with the ready situation of this name.
    Situation(String),
}

/// Something to be achieved. Achieved once, it stays.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Check {
    /// Unique in the lesson, the same in all languages.
    pub id: String,
    /// Checks that are gone, and were the same task: whoever has met them has met this one.
    pub was: Vec<String>,
    /// In one sentence.
    pub words: Text,
    /// Not needed to pass the lesson.
    pub optional: bool,
    /// It is a picture of the album: one of several things to come across, wherever that happens.
    pub album: bool,
    /// All of these must hold, with the same meaning of their variables. None: to get here is all.
    pub clauses: Vec<String>,
    /// Help, from vague to exact.
    pub hints: Vec<Text>,
}

impl Screen {
    /// Its id, then those of the screens whose place it took.
    fn names(&self) -> Vec<String> {
        core::iter::once(&self.id).chain(&self.clock.was).cloned().collect()
    }
}

impl Lesson {
    /// All checks, in order.
    pub fn checks(&self) -> impl Iterator<Item = &Check> {
        self.screens.iter().flat_map(|screen| &screen.checks)
    }

    /// The pictures of the album, in their order.
    pub fn album(&self) -> impl Iterator<Item = &Check> {
        self.checks().filter(|check| check.album)
    }

    /// The place of a screen, or of the one that took its place.
    #[must_use]
    pub fn place(&self, screen: &str) -> Option<usize> {
        place(&self.screens.iter().map(Screen::names).collect::<Vec<_>>(), screen)
    }

    /// The check that is met by whoever once met this one.
    #[must_use]
    pub fn check_of(&self, id: &str) -> Option<&Check> {
        let known = self.checks().find(|check| check.id == id);
        known.or_else(|| self.checks().find(|check| check.was.iter().any(|was| was == id)))
    }

    /// The place of a scene; the main run has no name.
    #[must_use]
    pub fn scene(&self, name: Option<&str>) -> Option<usize> {
        self.scenes.iter().position(|scene| scene.name == name.unwrap_or_default())
    }

    /// What the course map says of it.
    #[must_use]
    pub fn entry(&self) -> Entry {
        Entry {
            id: self.id.clone(),
            part: self.part,
            title: self.title.clone(),
            minutes: self.minutes,
            can: self.can.clone(),
            screens: self.screens.iter().map(Screen::names).collect(),
        }
    }
}

/// A lesson on the course map.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// Two digits.
    pub id: String,
    /// The part of the course, from 1.
    pub part: u8,
    /// Its title.
    pub title: String,
    /// How long a learner takes.
    pub minutes: u16,
    /// What one can say afterwards.
    pub can: String,
    /// Its screens: the id of each, then those of screens whose place it took.
    pub screens: Vec<Vec<String>>,
}

impl Entry {
    /// The place of a screen, or of the one that took its place.
    #[must_use]
    pub fn place(&self, screen: &str) -> Option<usize> {
        place(&self.screens, screen)
    }
}

/// A screen that is there goes before one that took its name over.
fn place(screens: &[Vec<String>], screen: &str) -> Option<usize> {
    let named = screens.iter().position(|names| names.first().is_some_and(|id| id == screen));
    named.or_else(|| screens.iter().position(|names| names.iter().any(|id| id == screen)))
}
