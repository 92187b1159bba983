//! The list of drills, and the alert of each. A drill's title gives its cause away, so no page has it.

use std::collections::BTreeMap;

use anyhow::Result;
use slotscope_tutorial::drill::{Drill, Folder, Messages, Variant};
use slotscope_web::{model::Route, t};
use yew::prelude::*;

use super::{prerequisites, with_code};
use crate::{Site, StaticPage};

const LIST: Route = Route::Drills { id: None, run: None };

pub(super) fn pages(site: &Site) -> Result<Vec<StaticPage>> {
    let (w, messages, links) = (&site.messages, Messages(site.lang), site.links(&LIST.path()));
    let (mut pages, mut levels) = (Vec::new(), BTreeMap::<u8, Vec<Html>>::new());
    for folder in Folder::built_in() {
        let drill = Drill::load(&folder, &Variant::default(), site.lang)?;
        let route = Route::Drills { id: Some(folder.number().into()), run: None };
        let name =
            t!(w, "text-drill", n = folder.number().strip_prefix('0').unwrap_or(folder.number()));
        levels.entry(drill.script.level).or_default().push(html! {
            <a href={links.route(&route)}>
                <div>{ with_code(&drill.story.alert) }</div>
                <span>{ &name }{ " · " }{ messages.count("page-minutes", drill.script.minutes) }</span>
            </a>
        });
        pages.push(alert_page(site, route.path(), &name, &drill));
    }
    let (title, lead) = (t!(w, "text-drills-title"), messages.text("page-shelf"));
    let body = html! {
        <main class="site-page text-page">
            <header><h1 class="site-title">{ &title }</h1><p class="site-lead">{ &lead }</p></header>
            <div class="site-prose">
                <p>{ messages.text("page-shelf-how") }</p>
                for (level, rows) in levels {
                    <h2>{ messages.text(&format!("page-level-{level}")) }</h2>
                    <div class="site-qa text-alerts">{ for rows }</div>
                }
            </div>
        </main>
    };
    pages.push(StaticPage::new(LIST.path(), title, lead, body));
    Ok(pages)
}

fn alert_page(
    site: &Site,
    path: String,
    name: &str,
    Drill { story, script, .. }: &Drill,
) -> StaticPage {
    let (w, messages, links) = (&site.messages, Messages(site.lang), site.links(&path));
    let body = html! {
        <main class="site-page text-page">
            <header>
                <p class="text-trail">
                    <a href={links.route(&LIST)}>{ messages.text("page-all") }</a>
                    { " · " }{ messages.text(&format!("page-level-{}", script.level)) }
                    { " · " }{ messages.count("page-minutes", script.minutes) }
                </p>
                <h1 class="site-title">{ name }</h1>
                <p class="site-lead">{ messages.text("page-shelf-how") }</p>
            </header>
            <div class="site-prose">
                <div class="text-box">
                    <p class="text-trail">{ &story.sender }</p>
                    <p><b>{ with_code(&story.alert) }</b></p>
                    for text in &story.context { <p>{ with_code(text) }</p> }
                </div>
                { prerequisites(site, &links, &script.lessons) }
            </div>
        </main>
    };
    let title = format!("{name} · {}", t!(w, "text-drills-title"));
    // Several drills have the same alert.
    let description = format!("{name} · {}", story.alert.replace('`', ""));
    StaticPage::new(path, title, description, body)
}
