//! The page of differences between versions. A fact's id is its anchor.

use anyhow::Result;
use slotscope_tutorial::{
    Span,
    versions::{self, Fact},
};
use slotscope_web::t;
use yew::prelude::*;

use super::{Section, further_reading, layout};
use crate::{Site, StaticPage};

pub(super) const PATH: &str = "versions/";

pub(super) fn page(site: &Site) -> Result<StaticPage> {
    let (w, links) = (&site.messages, site.links(PATH));
    let section = |fact: &Fact| {
        let cites = |span: &Span| matches!(span, Span::Fact { id, .. } if *id == fact.id);
        let content = html! {
            <>
                <dl class="reference-cases">
                    for (versions, text) in fact.cases(site.lang) {
                        <div class="reference-entry"><dt>{ versions }</dt><dd>{ text }</dd></div>
                    }
                </dl>
                { further_reading(site, &links, None, cites) }
            </>
        };
        Section { id: fact.id.clone(), title: fact.title(site.lang), content }
    };
    let sections: Vec<_> = versions::facts()?.iter().map(section).collect();
    Ok(layout(site, PATH, t!(w, "differences-title"), t!(w, "differences-lead"), &sections))
}
