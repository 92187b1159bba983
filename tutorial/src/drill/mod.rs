//! On-call drills: the user gets an alert and a terminal, and repairs a cluster without seeing it.
//! `docs/writing-drills.md` describes the file formats.
//!
//! | module | purpose |
//! | --- | --- |
//! | `folder`, `script`, `story`, `variant` | the files of a [`Drill`], and the choice of cause and ports |
//! | `pasted_outage`, `names` | a drill generated from the user's own cluster, and its server names |
//! | `recording` | the user's steps, as a file and as a link |
//! | `session`, `world`, `monitoring`, `slow_sync` | a simulated run, its cluster, and its logs and writes |
//! | `shell`, `lesson_shell`, `lab_shell`, `read_only` | the simulated shell, its use in lessons and the Lab, and read-only commands |
//! | `tools`, `log` | the output of the tools that simulated and real drills share |
//! | `observation`, `outcome`, `judge` | collecting [`Findings`], and the verdict on them |
//! | `debrief`, `postmortem` | the analysis of a run, and its Markdown form |
//! | `effect`, `attribution`, `gamble` | the effect of each line, and whether success was luck |
//! | `messages`, `error` | shared messages and errors |

mod attribution;
mod debrief;
mod effect;
mod error;
mod folder;
mod gamble;
mod judge;
mod lab_shell;
mod lesson_shell;
mod log;
mod messages;
mod monitoring;
mod names;
mod observation;
mod outcome;
pub mod pasted_outage;
mod postmortem;
mod read_only;
mod recording;
mod script;
mod session;
mod shell;
mod slow_sync;
mod story;
mod tools;
mod variant;
mod world;

pub use crate::prompt::{is_server_command, split_prompt};
pub use debrief::{Debrief, TurningPoint};
pub use effect::LineEffect;
pub use error::{DrillError, FileError};
pub use folder::{Folder, monthly_drill};
pub use judge::{ClientImpact, Findings, Flaw, Judgement, SecondFault, Server, Setting, Verdict};
pub use lab_shell::{AddressBook, LabLine, LabShell};
pub use lesson_shell::{LessonShell, LineResult};
pub use log::{LogLine, fold_log};
pub use messages::{Messages, format_clock};
pub use monitoring::{WriteCounts, WriteTimeline};
pub use names::ServerNames;
pub use observation::{GRACE_MS, ObservedCluster, observe};
pub use outcome::Outcome;
pub use postmortem::PostMortem;
pub use read_only::is_read_only;
pub use recording::{DecodedRecording, Recording, Source, Step};
pub use script::{Fault, FaultTarget, Job, Machine, Requirement, Rules, Script};
pub use session::{DrillSession, Entry, HINT_MS, LINE_MS, STAGE_MS};
pub use shell::{Connection, Prompt, expand_node_id, programs, strip_prompt};
pub use story::{Procedure, Story};
pub use tools::{APP_WINDOW_MS, sleep_ms};
pub use variant::Variant;
pub use world::Scene;

use std::sync::Arc;

use crate::Lang;
use error::ParseError;

/// One variant of a drill, in one language.
#[derive(Clone, Debug)]
pub struct Drill {
    /// The folder or outage that the drill was made from.
    pub source: Source,
    /// The chosen cause and ports.
    pub variant: Variant,
    /// The cluster, the faults and the judge's rules.
    pub script: Script,
    /// The texts of this drill.
    pub story: Story,
    /// The messages that all drills share, in the same language.
    pub messages: Messages,
    /// The steps of the model solution, `good.run`.
    pub solution: Vec<Step>,
    /// The source files, from which other twists are loaded.
    folder: Option<Arc<Folder>>,
}

impl Drill {
    /// Loads a drill from the files of a folder.
    ///
    /// # Errors
    /// The first mistake, with its file and line.
    pub fn load(folder: &Folder, variant: &Variant, lang: Lang) -> Result<Self, FileError> {
        let twist = variant.twist.as_deref();
        let file = |names: &[String]| {
            let found = names.iter().find_map(|name| Some((name.clone(), folder.file(name)?)));
            let last = names.last().map_or("", String::as_str);
            found.ok_or_else(|| FileError::new(ParseError::MissingFile).in_file(folder, last))
        };
        let (name, plan) = file(&["plan.txt".into()])?;
        let written = Script::parse(plan, twist).map_err(|error| error.in_file(folder, &name))?;
        let ports = variant.ports(&written);
        let script = Script::parse_with_ports(plan, twist, &ports)
            .map_err(|error| error.in_file(folder, &name))?;
        let (name, text) =
            file(&[lang, Lang::FIRST].map(|lang| format!("drill.{}.md", lang.id())))?;
        let story = Story::parse(&ports.apply(text), twist)
            .map_err(|error| error.in_file(folder, &name))?;
        let story = story.resolve_procedures(lang);
        let (name, text) = file(&[format!("good@{}.run", twist.unwrap_or("")), "good.run".into()])?;
        let good =
            Step::parse_all(&ports.apply(text)).map_err(|error| error.in_file(folder, &name))?;
        let source = Source::Folder(folder.id.clone());
        let folder = Some(Arc::new(folder.clone()));
        Ok(Self {
            source,
            variant: variant.clone(),
            script,
            story,
            messages: Messages(lang),
            solution: good,
            folder,
        })
    }

    /// The drill that a recording was made in.
    ///
    /// # Errors
    /// If this version lacks the drill, or the recorded outage is not usable.
    pub fn from_recording(recording: &Recording, lang: Lang) -> Result<Self, DrillError> {
        match &recording.source {
            Source::Pasted(outage) => pasted_outage::drill(outage, lang),
            Source::Folder(id) => {
                let unknown = || DrillError::UnknownDrill(Messages(lang), id.clone());
                let folder = Folder::find(id).ok_or_else(unknown)?;
                Self::load(&folder, &recording.variant, lang).map_err(|_| unknown())
            }
        }
    }

    /// Replaces the ports in a text that was written for `folder`, such as a run, with those of
    /// `variant`.
    #[must_use]
    pub fn remap_ports(folder: &Folder, variant: &Variant, text: &str) -> String {
        let script =
            folder.file("plan.txt").map(|plan| Script::parse(plan, variant.twist.as_deref()));
        script
            .and_then(Result::ok)
            .map_or_else(|| text.into(), |script| variant.ports(&script).apply(text))
    }

    /// The next cause behind the same alert, on other ports; `None` if there is only one.
    #[must_use]
    pub fn next_variant(&self) -> Option<Variant> {
        let twists = &self.script.twists;
        let current = twists.iter().position(|name| Some(name) == self.variant.twist.as_ref());
        let twist = twists.get(current.map_or(0, |index| index + 1)).cloned();
        let seed = self.variant.seed.wrapping_add(1);
        (!twists.is_empty()).then(|| Variant { twist, seed, ..self.variant.clone() })
    }
}
