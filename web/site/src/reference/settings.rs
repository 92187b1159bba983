//! The settings page. A directive's name is its anchor.

use std::{collections::BTreeMap, path::Path};

use anyhow::{Context as _, Result};
use serde::Deserialize;
use slotscope_tutorial::{Lang, Span, Text, lesson::markdown::parse_definition};
use slotscope_web::t;
use yew::prelude::*;

use super::{Section, aliases, further_reading, layout, read_toml, read_translations};
use crate::{Site, StaticPage, text::spans};

pub(super) const PATH: &str = "settings/";

/// The id of each topic, and the message with its title.
pub(super) const TOPICS: [(&str, &str); 6] = [
    ("failover", "settings-failover"),
    ("cluster", "settings-cluster"),
    ("network", "settings-network"),
    ("replication", "settings-replication"),
    ("persistence", "settings-persistence"),
    ("limits", "settings-limits"),
];

/// The servers that the defaults are tested on: id and name.
const SERVERS: [(&str, &str); 3] =
    [("redis-7", "Redis 7.0"), ("redis-8", "Redis 8.8"), ("valkey-9", "Valkey 9.1")];

/// An entry of `tutorial/settings.toml`, which explains the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Directive {
    pub name: String,
    #[serde(default)]
    pub aliases: Vec<String>,
    pub topic: String,
    pub answer: Option<String>,
    default: Defaults,
    #[serde(default)]
    immutable: bool,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Defaults {
    Common(String),
    ByServer(BTreeMap<String, String>),
}

impl Directive {
    /// The default, if all versions have the same.
    pub fn common_default(&self) -> Option<&str> {
        match &self.default {
            Defaults::Common(value) => Some(value),
            Defaults::ByServer(_) => None,
        }
    }
}

/// A directive with its texts in one language.
pub(crate) struct Setting {
    pub directive: Directive,
    pub meaning: Text,
    pub advice: Text,
}

pub(crate) fn load(dir: &Path, lang: Lang) -> Result<Vec<Setting>> {
    #[derive(Deserialize)]
    struct File {
        settings: Vec<Directive>,
    }
    #[derive(Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Texts {
        meaning: String,
        advice: String,
    }

    let files = read_translations::<BTreeMap<String, Texts>>(dir, "reference/settings", lang)?;
    let texts: BTreeMap<_, _> = files.into_iter().flatten().collect();
    let describe = |directive: Directive| {
        let Texts { meaning, advice } = texts
            .get(&directive.name)
            .with_context(|| format!("reference/settings.en.toml lacks `{}`", directive.name))?;
        Ok(Setting {
            directive,
            meaning: parse_definition(meaning, lang)?,
            advice: parse_definition(advice, lang)?,
        })
    };
    read_toml::<File>(&dir.join("settings.toml"))?.settings.into_iter().map(describe).collect()
}

pub(super) fn page(site: &Site) -> Result<StaticPage> {
    let (w, all) = (&site.messages, load(&site.tutorial_dir, site.lang)?);
    let sections = TOPICS.map(|(topic, title)| Section {
        id: format!("topic-{topic}"),
        title: w.format(title, &[]),
        content: all
            .iter()
            .filter(|it| it.directive.topic == topic)
            .map(|it| entry(site, it))
            .collect(),
    });
    Ok(layout(site, PATH, t!(w, "settings-title"), t!(w, "settings-lead"), &sections))
}

fn entry(site: &Site, Setting { directive, meaning, advice }: &Setting) -> Html {
    let (w, links, anchor) = (&site.messages, site.links(PATH), format!("#{}", directive.name));
    let cites = |span: &Span| matches!(span, Span::Link { to, .. } if to.strip_prefix(PATH) == Some(&anchor));
    let row = |label: &str, value: Option<&String>| {
        let value = match value.map(String::as_str) {
            None => t!(w, "settings-absent").into(),
            Some("") => t!(w, "settings-empty").into(),
            Some(value) => html! { <code>{ value }</code> },
        };
        html! { <><dt>{ label }</dt><dd>{ value }</dd></> }
    };
    let defaults = match &directive.default {
        Defaults::Common(value) => row(&t!(w, "settings-default"), Some(value)),
        Defaults::ByServer(values) => {
            SERVERS.iter().map(|(id, name)| row(name, values.get(*id))).collect()
        }
    };
    html! {
        <div class="reference-entry" id={directive.name.clone()}>
            <div>
                <h3><a href={anchor.clone()}><code>{ &directive.name }</code></a></h3>
                { aliases(site, &directive.aliases) }
                <dl class="reference-defaults">{ defaults }</dl>
                if directive.immutable { <p class="reference-aliases">{ t!(w, "settings-immutable") }</p> }
            </div>
            <div>
                <p>{ spans(meaning, &links) }</p>
                <p><b>{ t!(w, "settings-advice") }</b>{ " " }{ spans(advice, &links) }</p>
                { further_reading(site, &links, directive.answer.as_deref(), cites) }
            </div>
        </div>
    }
}
