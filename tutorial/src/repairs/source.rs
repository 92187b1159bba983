//! How are the files of `tutorial/repairs` read? `docs/writing-lessons.md` describes their format.

use std::{collections::BTreeMap, sync::LazyLock};

use serde::Deserialize;

use super::{Check, Expect, Procedure, Reference, Section, Step, resolve};
use crate::Lang;

macro_rules! files {
    ($($id:literal,)+) => {
        &[$(($id, include_str!(concat!("../../repairs/", $id, ".toml"))),)+]
    };
}

/// Each procedure's ID and file.
pub(super) const FILES: &[(&str, &str)] = files![
    "start-server",
    "restart-server",
    "force-failover",
    "takeover",
    "repair-replication",
    "keep-last-copy",
    "meet-nodes",
    "rejoin-node",
    "forget-node",
    "close-slot",
    "cover-slots",
    "repair-files",
    "sentinel-failover",
];

/// All files, read.
pub(super) struct Catalogue {
    common: Common,
    procedures: BTreeMap<&'static str, ProcedureFile>,
}

/// One value for each language, by its id.
#[derive(Deserialize)]
struct Translated<T = String>(BTreeMap<String, T>);

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Common {
    labels: Translated<Labels>,
    step: Vec<StepEntry>,
}

/// The words around a procedure. `{}` is a gap.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Labels {
    check: String,
    repair: String,
    verify: String,
    loss: String,
    see_also: String,
    servers: String,
    expect: String,
    wait: String,
    otherwise: String,
    or: String,
    lacks: String,
    nothing: String,
    quoted: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ProcedureFile {
    title: Translated,
    when: Translated,
    names: Translated,
    loss: Translated,
    check: Vec<StepEntry>,
    repair: Vec<StepEntry>,
    verify: Vec<StepEntry>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct StepEntry {
    /// With `use`, the step of `common.toml`; `text`, `each` and `otherwise` replace what that one says.
    #[serde(alias = "use")]
    id: String,
    text: Option<Translated>,
    #[serde(default)]
    optional: bool,
    each: Option<String>,
    #[serde(default)]
    run: Vec<String>,
    expect: Option<Expect>,
    #[serde(default)]
    wait: bool,
    otherwise: Option<Translated>,
}

impl<T> Translated<T> {
    fn in_lang(&self, lang: Lang) -> &T {
        let found = self.0.get(lang.id()).or_else(|| self.0.get(Lang::FIRST.id()));
        found.expect("the unit tests read every text of the catalogue")
    }
}

impl Catalogue {
    /// The title as it stands in a sentence.
    pub(super) fn quoted_title(&self, id: &str, lang: Lang) -> Option<String> {
        let title = self.procedures.get(id)?.title.in_lang(lang);
        Some(self.common.labels.in_lang(lang).quoted.replace("{}", title))
    }

    pub(super) fn procedure(&self, id: &str, lang: Lang) -> Option<Procedure> {
        let (file, labels) = (self.procedures.get(id)?, self.common.labels.in_lang(lang));
        let mut see_also: Vec<Reference> = Vec::new();
        let mut say = |text: &Translated| {
            let resolved = resolve(text.in_lang(lang), lang);
            for id in resolved.ids {
                if see_also.iter().all(|named| named.id != id) {
                    let title = self.procedures[id.as_str()].title.in_lang(lang).clone();
                    see_also.push(Reference { id, title });
                }
            }
            resolved.text
        };
        let when = say(&file.when);
        let sections = [
            (&labels.check, &file.check),
            (&labels.repair, &file.repair),
            (&labels.verify, &file.verify),
        ]
        .map(|(heading, steps)| Section {
            heading: heading.clone(),
            steps: steps.iter().map(|entry| self.step(entry, lang, &mut say)).collect(),
        });
        let loss = say(&file.loss);
        Some(Procedure {
            id: id.to_owned(),
            title: file.title.in_lang(lang).clone(),
            when,
            placeholders: sentences(&labels.servers, file.names.in_lang(lang), lang),
            sections: sections.into(),
            loss_heading: labels.loss.clone(),
            loss,
            see_also_heading: labels.see_also.clone(),
            see_also,
        })
    }

    fn step(
        &self,
        entry: &StepEntry,
        lang: Lang,
        say: &mut impl FnMut(&Translated) -> String,
    ) -> Step {
        let labels = self.common.labels.in_lang(lang);
        let shared = self.common.step.iter().find(|shared| shared.id == entry.id);
        let base = shared.filter(|_| entry.run.is_empty()).unwrap_or(entry);
        let text = entry.text.as_ref().or(base.text.as_ref()).map(&mut *say).unwrap_or_default();
        let otherwise = entry.otherwise.as_ref().or(base.otherwise.as_ref());
        let check = base.expect.clone().map(|expect| Check {
            text: if base.wait { &labels.wait } else { &labels.expect }
                .replace("{}", &labels.condition(&expect)),
            expect,
            is_awaited: base.wait,
            otherwise: otherwise.map(|text| sentences(&labels.otherwise, &say(text), lang)),
        });
        Step {
            id: entry.id.clone(),
            text,
            is_optional: base.optional,
            each: entry.each.clone().or_else(|| base.each.clone()),
            commands: base.run.clone(),
            check,
        }
    }
}

impl Labels {
    fn condition(&self, expect: &Expect) -> String {
        match expect {
            Expect::Shows(words) => words.join(&self.or),
            Expect::Lacks(words) => self.lacks.replace("{}", &words.join(&self.or)),
            Expect::Nothing => self.nothing.clone(),
            Expect::AtLeast(first, second) => format!("{first} >= {second}"),
            Expect::Above(first, second) => format!("{first} > {second}"),
            Expect::Equal(first, second) => format!("{first} = {second}"),
        }
    }
}

/// The catalogue, which is read at its first use.
pub(super) fn catalogue() -> &'static Catalogue {
    static CATALOGUE: LazyLock<Catalogue> = LazyLock::new(|| {
        const READ: &str = "the unit tests read every file of the catalogue";
        Catalogue {
            common: toml::from_str(include_str!("../../repairs/common.toml")).expect(READ),
            procedures: FILES
                .iter()
                .map(|&(id, text)| (id, toml::from_str(text).expect(READ)))
                .collect(),
        }
    });
    &CATALOGUE
}

/// Two sentences in a row.
fn sentences(first: &str, second: &str, lang: Lang) -> String {
    match lang.script() {
        crate::Script::Spaced => format!("{first} {second}"),
        crate::Script::Han => format!("{first}{second}"),
    }
}
