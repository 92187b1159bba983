//! Builds procedures from their steps in `tutorial/repairs` and their messages in `tutorial/locales`.
//!
//! `docs/writing-diagnoses.md` describes the files.

use std::sync::LazyLock;

use serde::{Deserialize, de::DeserializeOwned};

use super::{Check, Expect, Procedure, Reference, Section, Step, resolve};
use crate::{
    Lang,
    i18n::{Catalog, LOCALES},
};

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

pub(super) static MESSAGES: Catalog = Catalog::new(&LOCALES, "repairs");
static COMMON: LazyLock<CommonFile> =
    LazyLock::new(|| parse(include_str!("../../repairs/common.toml")));

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CommonFile {
    step: Vec<StepEntry>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ProcedureFile {
    check: Vec<StepEntry>,
    repair: Vec<StepEntry>,
    verify: Vec<StepEntry>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct StepEntry {
    /// With `use`, a step of `common.toml`. A procedure can override its `each` and its messages.
    #[serde(alias = "use")]
    id: String,
    #[serde(default)]
    optional: bool,
    each: Option<String>,
    #[serde(default)]
    run: Vec<String>,
    expect: Option<Expect>,
    #[serde(default)]
    wait: bool,
}

/// The title in quotation marks, for use in a sentence.
pub(super) fn quoted_title(id: &str, lang: Lang) -> Option<String> {
    Some(MESSAGES.format(lang, "quoted-title", &[("title", &title(id, lang)?)]))
}

pub(super) fn procedure(id: &str, lang: Lang) -> Option<Procedure> {
    let file: ProcedureFile = parse(FILES.iter().find(|(known, _)| *known == id)?.1);
    let mut builder = Builder { id, lang, see_also: Vec::new() };
    let when = builder.text(&format!("{id}.when"))?;
    let sections = [
        ("heading-check", file.check),
        ("heading-repair", file.repair),
        ("heading-verify", file.verify),
    ]
    .map(|(heading, steps)| Section {
        heading: MESSAGES.text(lang, heading),
        steps: steps.iter().map(|entry| builder.step(entry)).collect(),
    });
    let placeholders = MESSAGES.text(lang, &format!("{id}.placeholders"));
    Some(Procedure {
        id: id.to_owned(),
        title: title(id, lang)?,
        when,
        placeholders: MESSAGES.format(lang, "placeholders", &[("placeholders", &placeholders)]),
        sections: sections.into(),
        loss_heading: MESSAGES.text(lang, "heading-loss"),
        loss: builder.text(&format!("{id}.loss"))?,
        see_also_heading: MESSAGES.text(lang, "heading-see-also"),
        see_also: builder.see_also,
    })
}

/// Translates one procedure, and collects the other procedures that it refers to.
struct Builder<'a> {
    id: &'a str,
    lang: Lang,
    see_also: Vec<Reference>,
}

impl Builder<'_> {
    fn text(&mut self, message: &str) -> Option<String> {
        let resolved = resolve(&MESSAGES.try_format(self.lang, message, &[])?, self.lang);
        for id in resolved.ids {
            if self.see_also.iter().all(|listed| listed.id != id) {
                let title = title(&id, self.lang)?;
                self.see_also.push(Reference { id, title });
            }
        }
        Some(resolved.text)
    }

    fn step(&mut self, entry: &StepEntry) -> Step {
        let lang = self.lang;
        let common = COMMON.step.iter().find(|step| step.id == entry.id && entry.run.is_empty());
        let base = common.unwrap_or(entry);
        let mut attribute = |name: &str| {
            self.text(&format!("{}--{}.{name}", self.id, entry.id))
                .or_else(|| self.text(&format!("common--{}.{name}", common?.id)))
        };
        let text = attribute("text").unwrap_or_default();
        let message = if base.wait { "check-wait" } else { "check-expect" };
        let check = base.expect.clone().map(|expect| Check {
            text: MESSAGES.format(lang, message, &[("condition", &describe(&expect, lang))]),
            expect,
            is_awaited: base.wait,
            otherwise: attribute("otherwise")
                .map(|advice| MESSAGES.format(lang, "check-otherwise", &[("advice", &advice)])),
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

fn title(id: &str, lang: Lang) -> Option<String> {
    MESSAGES.try_format(lang, &format!("{id}.title"), &[])
}

fn describe(expect: &Expect, lang: Lang) -> String {
    let join =
        |list, item| MESSAGES.format(lang, "condition-or", &[("list", &list), ("item", &item)]);
    let any_of = |texts: &[String]| texts.iter().cloned().reduce(join).unwrap_or_default();
    match expect {
        Expect::Shows(texts) => any_of(texts),
        Expect::Lacks(texts) => {
            MESSAGES.format(lang, "condition-lacks", &[("list", &any_of(texts))])
        }
        Expect::Nothing => MESSAGES.text(lang, "condition-nothing"),
        Expect::AtLeast(first, second) => format!("{first} >= {second}"),
        Expect::Above(first, second) => format!("{first} > {second}"),
        Expect::Equal(first, second) => format!("{first} = {second}"),
    }
}

fn parse<T: DeserializeOwned>(text: &str) -> T {
    toml::from_str(text).expect("the unit tests parse every embedded file")
}
