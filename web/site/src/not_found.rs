//! The page for an unknown address, which is in its hash. It searches for the words of that address.

use slotscope_web::t;
use yew::prelude::*;

use crate::{Site, StaticPage, search};

const PATH: &str = "404/";

pub(crate) fn page(site: &Site) -> StaticPage {
    let (w, links) = (&site.messages, site.links(PATH));
    let (title, lead) = (t!(w, "title-not-found"), t!(w, "not-found-lead"));
    let body = html! {
        <main class="site-page not-found">
            <h1 class="site-title">{ &title }</h1>
            <p class="site-lead">{ &lead }</p>
            { search::panel(site, &links, "suggestions") }
            <p class="not-found-links">
                <a class="site-button" href={links.page("answers/")}>{ t!(w, "overview-answers-link") }</a>
                <a class="site-button" href={links.page("learn/")}>{ t!(w, "overview-course-action") }</a>
                <a class="site-button" href={links.page("glossary/")}>{ t!(w, "nav-glossary") }</a>
            </p>
        </main>
    };
    StaticPage { script: Some("not-found.js"), ..StaticPage::new(PATH, title, lead, body) }
}
