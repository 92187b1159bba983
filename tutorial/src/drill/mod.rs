//! Drills: an alert, a terminal, and a cluster that nobody can see. `docs/writing-drills.md` says how one is written.
//!
//! | file | what it answers |
//! | --- | --- |
//! | `folder`, `script`, `story`, `variant` | what a [`Drill`] is made from, and on which ports it plays |
//! | `pasted_outage`, `names` | how somebody's own outage becomes one; what its servers are called |
//! | `recording` | what a person did, as a file and as a link |
//! | `session` | one run, step by step; `world` is its world, `monitoring` its monitoring, `shell` its terminal |
//! | `slow_sync` | how a full sync takes time in a simulation |
//! | `tools` | what `app`, `map` and `jobs` print, in a world and on real processes |
//! | `judge` | what a repair is worth, from [`Findings`]; `aftermath` gets those from a world, the program also from real processes |
//! | `debrief`, `postmortem` | what each line was worth, and the same as a text to copy |
//! | `price`, `pricing`, `odds` | the difference that lines make; which are left out together; whether a run was a gamble |
//! | `commands` | which commands only read |
//! | `practice` | how the same terminal serves the task of a lesson |
//! | `messages` | all sentences that are the same in every drill |

mod aftermath;
mod commands;
mod debrief;
mod error;
mod folder;
mod judge;
mod log;
mod messages;
mod monitoring;
mod names;
mod observation;
mod odds;
pub mod pasted_outage;
mod postmortem;
mod practice;
mod price;
mod pricing;
mod recording;
mod script;
mod session;
mod shell;
mod slow_sync;
mod story;
mod tools;
mod variant;
mod world;

pub use aftermath::Outcome;
pub use commands::is_read_only;
pub use debrief::{Debrief, TurningPoint};
pub use error::{DrillError, FileError};
pub use folder::{Folder, of_month};
pub use judge::{ClientImpact, Findings, Flaw, Judgement, SecondFault, Server, Setting, Verdict};
pub use log::{LogLine, fold_log};
pub use messages::{Messages, clock};
pub use monitoring::{Second, WriteTimeline};
pub use names::ServerNames;
pub use observation::{GRACE_MS, ObservedCluster, observe};
pub use postmortem::PostMortem;
pub use practice::{LineResult, Practice};
pub use price::Price;
pub use recording::{Opened, Recording, Source, Step};
pub use script::{Fault, FaultTarget, Job, Machine, Requirement, Rules, Script};
pub use session::{DrillSession, Entry, HINT_MS, LINE_MS, STAGE_MS};
pub use shell::Prompt;
pub use story::{Procedure, Story};
pub use tools::{APP_MS, sleep_ms};
pub use variant::Variant;
pub use world::Scene;

use std::sync::Arc;

use crate::Lang;
use error::ParseError;

/// One drill with one cause, on its ports, in one language.
#[derive(Clone, Debug)]
pub struct Drill {
    /// Where it is from.
    pub source: Source,
    /// Which cause, and which ports.
    pub variant: Variant,
    /// Its world, its faults and what the judge asks for.
    pub script: Script,
    /// Its own words.
    pub story: Story,
    /// The words of all drills, in the same language.
    pub words: Messages,
    /// What somebody types who knows the way.
    pub good: Vec<Step>,
    /// What it was read from, for its other causes.
    folder: Option<Arc<Folder>>,
}

impl Drill {
    /// Reads a folder.
    ///
    /// # Errors
    /// The first fault, with its file and line.
    pub fn read(folder: &Folder, variant: &Variant, lang: Lang) -> Result<Self, FileError> {
        let twist = variant.twist.as_deref();
        let file = |names: &[String]| {
            let found = names.iter().find_map(|name| Some((name.clone(), folder.file(name)?)));
            let last = names.last().map_or("", String::as_str);
            found.ok_or_else(|| FileError::new(ParseError::MissingFile).in_file(folder, last))
        };
        let (name, plan) = file(&["plan.txt".into()])?;
        let written = Script::read(plan, twist).map_err(|fault| fault.in_file(folder, &name))?;
        let ports = variant.ports(&written);
        let script =
            Script::dealt(plan, twist, &ports).map_err(|fault| fault.in_file(folder, &name))?;
        let (name, text) =
            file(&[lang, Lang::FIRST].map(|lang| format!("drill.{}.md", lang.id())))?;
        let story =
            Story::read(&ports.apply(text), twist).map_err(|fault| fault.in_file(folder, &name))?;
        let story = story.resolved(lang);
        let (name, text) = file(&[format!("good@{}.run", twist.unwrap_or("")), "good.run".into()])?;
        let good =
            Step::read_all(&ports.apply(text)).map_err(|fault| fault.in_file(folder, &name))?;
        let source = Source::Folder(folder.id.clone());
        let folder = Some(Arc::new(folder.clone()));
        Ok(Self {
            source,
            variant: variant.clone(),
            script,
            story,
            words: Messages(lang),
            good,
            folder,
        })
    }

    /// The drill that a recording was made in.
    ///
    /// # Errors
    /// A sentence for the reader: this version has no such drill, or the outage is none.
    pub fn of_recording(recording: &Recording, lang: Lang) -> Result<Self, DrillError> {
        match &recording.source {
            Source::Own(outage) => pasted_outage::drill(outage, lang),
            Source::Folder(id) => {
                let unknown = || DrillError::UnknownDrill(Messages(lang), id.clone());
                let folder = Folder::named(id).ok_or_else(unknown)?;
                Self::read(&folder, &recording.variant, lang).map_err(|_| unknown())
            }
        }
    }

    /// A text that was written for this drill's folder, such as a run, with the ports of this cast.
    #[must_use]
    pub fn recast(folder: &Folder, variant: &Variant, text: &str) -> String {
        let script =
            folder.file("plan.txt").map(|plan| Script::read(plan, variant.twist.as_deref()));
        script.and_then(Result::ok).map_or_else(|| text.into(), |it| variant.ports(&it).apply(text))
    }

    /// The next cause behind the same alert, on other ports; `None` if there is only one.
    #[must_use]
    pub fn other_cause(&self) -> Option<Variant> {
        let twists = &self.script.twists;
        let now = twists.iter().position(|one| Some(one) == self.variant.twist.as_ref());
        let twist = twists.get(now.map_or(0, |at| at + 1)).cloned();
        let seed = self.variant.seed.wrapping_add(1);
        (!twists.is_empty()).then(|| Variant { twist, seed, ..self.variant.clone() })
    }
}
