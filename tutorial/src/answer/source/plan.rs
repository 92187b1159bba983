//! Parses an answer's `plan.txt`: the header, then the world and script of each scene.

use slotscope_core::{
    config::Version,
    sim::{Action, HostIdx, Operation, Plan},
};

use super::{
    error::{Cause, FileErrors},
    frame::FramePlan,
};
use crate::{
    action::{self, Inputs, LessonAction, Until},
    answer::model::{Answer, LessonLink, Topic},
    predicate::{Mode, Predicate, Source},
    world_rows,
};

/// The versions under which a scene must hold, unless it names others.
const VERSIONS: [Version; 3] = [Version::Redis7, Version::Redis8, Version::Valkey9];

/// What the languages of an answer share.
#[derive(Debug, Default)]
pub(super) struct AnswerPlan {
    /// The answer without text or runs.
    pub(super) header: Answer,
    /// The names of the real transcripts.
    pub(super) real: Vec<String>,
    pub(super) scenes: Vec<Scene>,
    /// The keyword and line of each row.
    keywords: Vec<(String, usize)>,
}

#[derive(Debug)]
pub(super) struct Scene {
    /// Empty for the first scene.
    pub(super) name: String,
    pub(super) line: usize,
    /// Never empty. The page shows the first.
    pub(super) versions: Vec<Version>,
    pub(super) plan: Plan,
    /// The script, with line numbers.
    pub(super) steps: Vec<(usize, Step)>,
}

#[derive(Debug)]
pub(super) enum Step {
    Start,
    Act { actions: Vec<Action>, is_quiet: bool },
    Apply { operations: Vec<Operation>, is_quiet: bool },
    Command(CommandStep),
    Sleep { ms: u64 },
    Wait(Predicate),
    Holds(Predicate),
    Log { host: HostIdx, text: String },
    Frame(FramePlan),
}

#[derive(Debug)]
pub(super) struct CommandStep {
    /// Several for `command all`.
    pub(super) requests: Vec<(HostIdx, Vec<String>)>,
    /// The `>` rows, with line numbers.
    pub(super) expected: Vec<(usize, String)>,
    pub(super) is_quiet: bool,
}

impl AnswerPlan {
    pub(super) fn parse(text: &str, errors: &mut FileErrors<'_>) -> Self {
        let mut plan = Self::default();
        for (line, row) in (1..).zip(text.lines()) {
            // A comment begins a line or follows a space, because a key may contain `#`.
            let row = row.split(" # ").next().unwrap_or_default().trim();
            if !row.is_empty() && !row.starts_with('#') {
                errors.ok(line, plan.parse_row(line, row));
            }
        }
        plan.validate(errors);
        plan
    }

    /// The line of a header row, or 0.
    pub(super) fn line_of(&self, keyword: &str) -> usize {
        self.keywords.iter().find(|(known, _)| known == keyword).map_or(0, |(_, line)| *line)
    }

    fn parse_row(&mut self, line: usize, row: &str) -> Result<(), Cause> {
        let (keyword, rest) = split_word(row);
        self.keywords.push((keyword.into(), line));
        let header = &mut self.header;
        match keyword {
            "lesson" | "error" | "label" if rest.is_empty() => {
                return Err(Cause::Expected("a value"));
            }
            "topic" => {
                let topic = Topic::ALL.into_iter().find(|topic| topic.id() == rest);
                header.topic = topic.ok_or_else(|| Cause::Unknown("topic", rest.into()))?;
            }
            "order" => header.order = rest.parse().map_err(|_| Cause::Expected("a number"))?,
            "lesson" => {
                let (id, screen) = split_word(rest);
                let screen = (!screen.is_empty()).then(|| screen.into());
                header.lesson = Some(LessonLink { id: id.into(), screen });
            }
            "related" => header.related.extend(rest.split_whitespace().map(String::from)),
            "error" if header.error.is_none() => header.error = Some(rest.into()),
            "error" => header.other_errors.push(rest.into()),
            "label" => header.label = Some(rest.into()),
            "real" => self.real.push(parse_name(rest)?),
            "scene" => {
                let is_taken = self.scenes.iter().any(|scene| scene.name == rest);
                self.scenes.push(Scene::new(parse_name(rest)?, line));
                if is_taken {
                    return Err(Cause::Duplicate(row.into()));
                }
            }
            _ => {
                let mut scene =
                    self.scenes.pop().unwrap_or_else(|| Scene::new(String::new(), line));
                let result = scene.parse_row(line, row);
                self.scenes.push(scene);
                return result;
            }
        }
        Ok(())
    }

    fn validate(&self, errors: &mut FileErrors<'_>) {
        let label = self.header.error.as_ref().map(|_| "label");
        for keyword in ["topic", "order"].into_iter().chain(label) {
            if self.line_of(keyword) == 0 {
                errors.push(0, Cause::Missing("row", keyword.into()));
            }
        }
        match self.scenes.first() {
            None if self.real.is_empty() => {
                errors.push(0, Cause::Expected("a scene or a `real` row"));
            }
            Some(first) if !(2..=3).contains(&first.frame_ids().count()) => {
                errors.push(first.line, Cause::Expected("2 or 3 frames in the first scene"));
            }
            _ => {}
        }
        for scene in &self.scenes {
            if !scene.steps.iter().any(|(_, step)| step.is_assertion()) {
                errors
                    .push(scene.line, Cause::Expected("a `>`, `log` or `holds` row in this scene"));
            }
        }
    }
}

impl Scene {
    fn new(name: String, line: usize) -> Self {
        Self {
            name,
            line,
            versions: VERSIONS.into(),
            plan: world_rows::empty_plan(),
            steps: Vec::new(),
        }
    }

    pub(super) fn frame_ids(&self) -> impl Iterator<Item = &str> {
        self.steps.iter().filter_map(|(_, step)| {
            if let Step::Frame(frame) = step { Some(&*frame.id) } else { None }
        })
    }

    fn parse_row(&mut self, line: usize, row: &str) -> Result<(), Cause> {
        let args: Vec<&str> = row.split_whitespace().collect();
        match args[..] {
            ["versions", _, ..] => {
                let parse = |name: &&str| {
                    let version = Version::named(name).filter(|version| VERSIONS.contains(version));
                    version.ok_or(Cause::Expected("redis-7.0, redis-8 or valkey-9"))
                };
                self.versions = args[1..].iter().map(parse).collect::<Result<_, _>>()?;
            }
            ["config", "slotscope-like", ..] => {
                return Err(Cause::Expected("a `versions` row instead"));
            }
            ["client", .., "knows", _] => {
                return Err(Cause::Expected("`app … knows …` in the script instead"));
            }
            ["seed" | "config" | "jitter" | "cluster" | "node" | "sentinel" | "client", ..]
            | ["latency", _] => {
                if !self.steps.is_empty() {
                    return Err(Cause::Expected("the world's rows before the script"));
                }
                world_rows::parse_row(&mut self.plan, &args)
                    .ok_or(Cause::Expected("a world row as in docs/writing-lessons.md"))?;
            }
            [">", _, ..] => {
                let Some((_, Step::Command(command))) = self.steps.last_mut() else {
                    return Err(Cause::Expected("a `command` before `>`"));
                };
                command.expected.push((line, split_word(row).1.into()));
            }
            _ => self.steps.push((line, self.parse_step(row)?)),
        }
        Ok(())
    }

    fn parse_step(&self, row: &str) -> Result<Step, Cause> {
        Ok(match split_word(row) {
            ("start", "") => {
                if self.steps.iter().any(|(_, step)| matches!(step, Step::Start | Step::Frame(_))) {
                    return Err(Cause::Expected("one `start`, before the first frame"));
                }
                Step::Start
            }
            ("holds", predicate) => Step::Holds(parse_predicate(predicate)?),
            ("log", rest) => {
                let (port, text) = split_word(rest);
                let host =
                    port.parse().ok().and_then(|port| action::host_by_port(&self.plan, port));
                let host = host.filter(|_| !text.is_empty());
                Step::Log {
                    host: host.ok_or(Cause::Expected("a server's port and a text"))?,
                    text: text.into(),
                }
            }
            ("frame", rest) => {
                let frame = FramePlan::parse(rest, &self.plan)?;
                if self.frame_ids().any(|id| id == frame.id) {
                    return Err(Cause::Duplicate(frame.id));
                }
                Step::Frame(frame)
            }
            ("quiet", rest) => self.parse_action(rest, true)?,
            _ => self.parse_action(row, false)?,
        })
    }

    fn parse_action(&self, row: &str, is_quiet: bool) -> Result<Step, Cause> {
        Ok(match action::parse(row, &self.plan, &Inputs::new())? {
            LessonAction::World(actions) if split_word(row).0 == "command" => {
                let requests = actions.into_iter().filter_map(|action| {
                    if let Action::Command(host, args) = action { Some((host, args)) } else { None }
                });
                Step::Command(CommandStep {
                    requests: requests.collect(),
                    expected: Vec::new(),
                    is_quiet,
                })
            }
            LessonAction::World(actions) | LessonAction::Move(actions) => {
                Step::Act { actions, is_quiet }
            }
            LessonAction::Operations(operations) => Step::Apply { operations, is_quiet },
            LessonAction::Wait(Until::ElapsedMs(ms)) => Step::Sleep { ms },
            LessonAction::Wait(Until::Holds(predicate)) => Step::Wait(parse_predicate(&predicate)?),
            LessonAction::Say { .. } | LessonAction::BeginAgain => {
                return Err(Cause::Expected("another action: this one is for lessons only"));
            }
        })
    }
}

impl Step {
    const fn is_assertion(&self) -> bool {
        matches!(self, Self::Holds(_) | Self::Log { .. })
            || matches!(self, Self::Command(command) if !command.expected.is_empty())
    }
}

/// A script evaluates a predicate at one moment, so modes that need earlier states are refused.
fn parse_predicate(text: &str) -> Result<Predicate, Cause> {
    let predicate = Predicate::parse(text)?;
    match (&predicate.mode, predicate.source()) {
        (Mode::Now, _)
        | (Mode::Never { since: None, for_ms: 0 }, Source::Trace | Source::Actions) => {
            Ok(predicate)
        }
        _ => Err(Cause::Expected("a predicate without a mode, or `T: never …`")),
    }
}

/// Checks a name that becomes part of an address or a file name.
pub(super) fn parse_name(name: &str) -> Result<String, Cause> {
    let is_word = |word: &str| {
        !word.is_empty() && word.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9'))
    };
    let name = name.split('-').all(is_word).then(|| name.into());
    name.ok_or(Cause::Expected("a name of lower-case letters, digits and single hyphens"))
}

fn split_word(text: &str) -> (&str, &str) {
    text.split_once(char::is_whitespace).map_or((text, ""), |(word, rest)| (word, rest.trim()))
}
