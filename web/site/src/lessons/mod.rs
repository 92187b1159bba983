//! Lessons, situations and drills as text. These pages show until the simulator has loaded, and without JavaScript.

mod drills;
mod lesson;
mod situation;

use anyhow::Result;
use slotscope_web::{
    model::{Links, Route},
    t,
};
use yew::prelude::*;

use crate::{Site, StaticPage};

pub(crate) fn pages(site: &Site) -> Result<Vec<StaticPage>> {
    let lessons = site.lessons.iter().map(|one| lesson::page(site, one));
    let situations = site.situations.iter().map(|one| situation::page(site, one));
    let all = lessons.chain(situations).chain(drills::pages(site)?);
    Ok(all.map(|page| StaticPage { is_live: true, ..page }).collect())
}

/// Links to the lessons that a situation or a drill builds on, in reading order.
fn prerequisites(site: &Site, links: &Links, ids: &[String]) -> Html {
    let w = &site.messages;
    let lessons: Vec<_> = site.lessons.iter().filter(|lesson| ids.contains(&lesson.id)).collect();
    html! {
        if !lessons.is_empty() {
            <h2>{ t!(w, "text-read-first") }</h2>
            <div class="site-qa">
                for lesson in lessons {
                    <a href={links.route(&Route::Lesson { id: lesson.id.clone(), at: None })}>
                        { &lesson.title }<span>{ t!(w, "lesson-n", n = lesson.number()) }</span>
                    </a>
                }
            </div>
        }
    }
}

/// Renders plain text in which backticks mark code.
fn with_code(text: &str) -> Html {
    let part = |(index, part): (usize, &str)| {
        if index.is_multiple_of(2) {
            part.into()
        } else {
            html! { <code>{ part }</code> }
        }
    };
    text.split('`').enumerate().map(part).collect()
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use slotscope_tutorial::{
        Lang,
        drill::{Drill, Folder, Variant},
    };

    use super::*;
    use crate::page::render;

    fn site() -> Site {
        Site::load(
            &Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tutorial"),
            Lang::En,
            Vec::new(),
        )
        .unwrap()
    }

    #[test]
    fn a_lesson_has_an_anchor_for_each_screen_and_folds_its_answers() {
        let site = site();
        let lesson = site.lessons.iter().find(|lesson| lesson.id == "08").unwrap();
        let page = lesson::page(&site, lesson);
        assert_eq!(page.path, "learn/failure-detection/");
        assert!(page.title.ends_with("Lesson 7"), "{}", page.title);
        let html = render(page.body);
        for screen in &lesson.screens {
            assert_eq!(html.matches(&format!(" id=\"{}\"", screen.id)).count(), 1, "{}", screen.id);
        }
        let (before, _) = html.split_once("so 7001 considers it healthy").unwrap();
        assert!(before.rfind("<details>") > before.rfind("</details>"));
    }

    #[test]
    fn drill_pages_do_not_give_the_cause_away() {
        let pages = drills::pages(&site()).unwrap().into_iter();
        let text: String =
            pages.flat_map(|page| [page.title, page.description, render(page.body)]).collect();
        for folder in Folder::built_in() {
            let story = Drill::load(&folder, &Variant::default(), Lang::En).unwrap().story;
            assert!(text.contains(&render(with_code(&story.alert))), "{}", folder.id);
            // A title that the alert's own context quotes is no secret.
            let is_secret = !story.context.iter().any(|line| line.contains(&story.title));
            for spoiler in story.hints.iter().chain(is_secret.then_some(&story.title)) {
                assert!(!text.contains(&render(with_code(spoiler))), "{spoiler}");
            }
        }
    }
}
