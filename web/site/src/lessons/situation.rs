//! A situation's story and question, with a picture of its opening.

use slotscope_tutorial::Situation;
use slotscope_web::{
    i18n::reason,
    model::Route,
    t,
    view::diagram::{Layout, cluster_diagram, svg},
};
use yew::prelude::*;

use super::prerequisites;
use crate::{Site, StaticPage};

const FIGURE_WIDTH: i32 = 440;

pub(super) fn page(site: &Site, situation: &Situation) -> StaticPage {
    let path = Route::Situations { id: Some(situation.id.clone()), filter: None }.path();
    let (w, links) = (&site.messages, &site.links(&path));
    let rule = situation.guard_demo.as_ref().map(|demo| reason::describe_guard(w, &demo.guard));
    let title =
        rule.as_ref().filter(|_| situation.title.is_empty()).unwrap_or(&situation.title).clone();
    let layout = Layout::new(&[&situation.snapshot], FIGURE_WIDTH);
    let servers = cluster_diagram(&situation.snapshot, &layout, w, |_| Html::default());
    let figure = svg::image((FIGURE_WIDTH, layout.height()), None, servers);
    let body = html! {
        <main class="site-page text-page">
            <header>
                <p class="text-trail">
                    <a href={links.route(&Route::Situations { id: None, filter: None })}>{ t!(w, "situations") }</a>
                    { " · " }{ t!(w, &format!("situations-by-kind-{}", situation.kind.id())) }
                </p>
                <h1 class="site-title">{ &title }</h1>
                <p class="site-lead">{ &situation.story }</p>
            </header>
            <div class="site-prose">
                <div class="text-figure">{ figure.clone() }</div>
                if !situation.watch.is_empty() { <p>{ t!(w, "watch-for") }{ &situation.watch }</p> }
                if let Some(rule) = rule { <p>{ t!(w, "text-rule", rule = rule) }</p> }
                <p><b>{ &situation.question }</b></p>
                if !situation.versions.is_empty() {
                    <details>
                        <summary>{ t!(w, "text-versions") }</summary>
                        <ul>for line in &situation.versions { <li>{ line }</li> }</ul>
                    </details>
                }
                { prerequisites(site, links, situation.lesson.as_slice()) }
            </div>
        </main>
    };
    StaticPage { figure: Some(figure), ..StaticPage::new(path, title, &situation.story, body) }
}
