//! The live page's screens, as they look until the WebAssembly module has loaded, and without JavaScript.

use anyhow::{Context as _, Result};
use slotscope_tutorial::repairs;
use slotscope_web::{
    model::{EMBED_PATH, LessonMsg, LessonStatus, Links, Msg, Page, Route, Settings},
    t, view,
};
use yew::prelude::*;

use crate::{Site, StaticPage, page::render, start};

pub(crate) fn pages(site: &Site) -> Result<Vec<StaticPage>> {
    let w = &site.messages;
    let mut pages = vec![start_page(site, &site.links(""))?];
    let lists = [
        (Route::Map, t!(w, "about-course")),
        (Route::Situations { id: None, filter: None }, t!(w, "about-situations")),
        (Route::Repairs { id: None }, t!(w, "repairs-lead")),
    ];
    let procedures =
        repairs::all(site.lang).into_iter().map(|it| (Route::Repairs { id: Some(it.id) }, it.when));
    for (route, description) in lists.into_iter().chain(procedures) {
        let (model, path) = (model(site, &route, false)?, route.path());
        let body = view::prerender(&model, w, &site.links(&path));
        pages.push(StaticPage {
            has_top_bar: true,
            is_live: true,
            ..StaticPage::new(path, model.title(w), description, body)
        });
    }
    // These screens consist of controls, which would lose input before the module runs.
    for (path, title, description) in [
        (Route::Lab { run: None }.path(), t!(w, "title-lab"), t!(w, "about-lab")),
        (Route::Explain.path(), t!(w, "title-explain"), t!(w, "about-explain")),
        (EMBED_PATH.into(), t!(w, "title-embed"), t!(w, "about-embed")),
    ] {
        let body = html! {
            <main class="site-page">
                <h1 class="site-title">{ &title }</h1>
                <p class="site-lead">{ &description }</p>
                <p class="site-lead needs-js">{ t!(w, "start-loading") }</p>
            </main>
        };
        pages.push(StaticPage { is_live: true, ..StaticPage::new(path, title, description, body) });
    }
    Ok(pages)
}

pub(crate) fn start_page(site: &Site, links: &Links) -> Result<StaticPage> {
    let w = &site.messages;
    let (desktop, phone) = (model(site, &Route::Start, false)?, model(site, &Route::Start, true)?);
    // A phone's stage has another layout. The style sheet shows one of the two, and their ids must differ.
    let stage = render(view::prerender_stage(&phone, w, links));
    let stage = stage.replace(" id=\"", " id=\"phone-").replace("url(#", "url(#phone-");
    let body = html! {
        <>
            { view::prerender(&desktop, w, links) }
            <div class="phone-stage on-start is-hero">{ Html::from_html_unchecked(stage.into()) }</div>
        </>
    };
    Ok(StaticPage {
        has_top_bar: true,
        is_live: true,
        below: start::overview(site, links),
        ..StaticPage::new("", desktop.title(w), t!(w, "about-start"), body)
    })
}

/// The model of a first visit to `route`, with its data loaded.
fn model(site: &Site, route: &Route, narrow: bool) -> Result<Page> {
    let mut page = Page::new(Settings { lang: site.lang, narrow, ..Settings::default() }, 0)?;
    page.update(Msg::UrlChanged(route.fragment()));
    let entries = site.lessons.iter().map(|lesson| (lesson.entry(), LessonStatus::New));
    page.update(Msg::Lesson(LessonMsg::MapLoaded(entries.collect())));
    page.update(Msg::SituationsLoaded(site.situations.clone()));
    if *route == Route::Start {
        let story = site.start_story.clone().context("there is no start story")?;
        page.update(Msg::Lesson(LessonMsg::Loaded(Box::new(story), None)));
    }
    Ok(page)
}
