//! The glossary page. A term's id is its anchor.

use std::{collections::BTreeMap, path::Path};

use anyhow::{Context as _, Result};
use slotscope_tutorial::{
    Lang, Span, Text,
    glossary::{self, Term},
    lesson::markdown::parse_definition,
};
use slotscope_web::t;
use yew::prelude::*;

use super::{Section, aliases, further_reading, layout, read_translations};
use crate::{Site, StaticPage, text::spans};

pub(super) const PATH: &str = "glossary/";

/// The id of each topic, and the message with its title.
pub(super) const TOPICS: [(&str, &str); 7] = [
    ("nodes", "glossary-nodes"),
    ("keys", "glossary-keys"),
    ("clients", "glossary-clients"),
    ("replication", "glossary-replication"),
    ("failover", "glossary-failover"),
    ("operations", "glossary-operations"),
    ("sentinel", "glossary-sentinel"),
];

/// A term in one language.
pub(crate) struct Definition {
    pub term: &'static Term,
    pub name: String,
    pub aliases: Vec<String>,
    pub text: Text,
}

/// The terms that have a topic.
pub(crate) fn load(dir: &Path, lang: Lang) -> Result<Vec<Definition>> {
    let files = read_translations::<BTreeMap<String, String>>(dir, "reference/glossary", lang)?;
    let texts: BTreeMap<_, _> = files.into_iter().flatten().collect();
    let define = |term: &'static Term| {
        let text = texts
            .get(&term.id)
            .with_context(|| format!("reference/glossary.en.toml lacks `{}`", term.id))?;
        let mut names = term.names(lang);
        // Logs and documentation use the English name.
        let english = term.names(Lang::FIRST).remove(0);
        if !names.iter().any(|name| name.contains(&english)) {
            names.push(english);
        }
        Ok(Definition {
            term,
            name: names.remove(0),
            aliases: names,
            text: parse_definition(text, lang)?,
        })
    };
    glossary::terms().iter().filter(|term| term.topic.is_some()).map(define).collect()
}

pub(super) fn page(site: &Site) -> Result<StaticPage> {
    let (w, links) = (&site.messages, site.links(PATH));
    let entry = |it: &Definition| {
        let cites = |span: &Span| matches!(span, Span::Term { id, .. } if *id == it.term.id);
        html! {
            <div class="reference-entry" id={it.term.id.clone()}>
                <div><h3><a href={format!("#{}", it.term.id)}>{ &it.name }</a></h3>{ aliases(site, &it.aliases) }</div>
                <div><p>{ spans(&it.text, &links) }</p>{ further_reading(site, &links, it.term.answer.as_deref(), cites) }</div>
            </div>
        }
    };
    let all = load(&site.tutorial_dir, site.lang)?;
    let sections = TOPICS.map(|(topic, title)| Section {
        id: format!("topic-{topic}"),
        title: w.format(title, &[]),
        content: all
            .iter()
            .filter(|it| it.term.topic.as_deref() == Some(topic))
            .map(entry)
            .collect(),
    });
    Ok(layout(site, PATH, t!(w, "glossary-title"), t!(w, "glossary-lead"), &sections))
}
