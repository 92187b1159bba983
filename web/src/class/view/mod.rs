//! The Yew components of the class pages, and their entry point.

mod clock;
mod join_form;
mod plans;
mod poll;
mod run_board;
mod speaker;
mod speaker_drill;
mod student;
mod student_drill;
mod teacher;
mod widgets;

use slotscope_tutorial::Lang;
use yew::{Properties, Renderer};

use self::{speaker::SpeakerPage, student::StudentPage, teacher::TeacherPage};
use super::ClassRoute;
use crate::{
    model::{Query, Theme},
    platform,
};

#[derive(PartialEq, Properties)]
struct PageProps {
    lang: Lang,
}

/// The class page that this document is, or `None` for the main page.
#[must_use]
pub fn current_route() -> Option<ClassRoute> {
    ClassRoute::from_page_name(&platform::root()?.get_attribute("data-class-page")?)
}

/// Mounts a class page.
pub fn start(route: ClassRoute) {
    platform::install_panic_hook();
    let Some(root) = platform::root() else { return };
    let tag = setting("lang").or_else(|| platform::languages().into_iter().next());
    let lang = tag.as_deref().and_then(Lang::of_tag).unwrap_or_default();
    // The embedded page reads its language from storage.
    platform::store("lang", lang.id());
    // A projector needs the contrast of a white background.
    let theme = if route == ClassRoute::Teacher { Theme::Light } else { preferred_theme() };
    if let (Some(document), Some(html)) = (root.owner_document(), root.parent_element()) {
        document.set_title(&format!("{} · Slotscope", tr!(lang, "window-title")));
        html.set_attribute("lang", lang.tag()).ok();
        html.set_attribute("data-theme", theme.id()).ok();
    }
    let props = PageProps { lang };
    match route {
        ClassRoute::Student => {
            drop(Renderer::<StudentPage>::with_root_and_props(root, props).render());
        }
        ClassRoute::Teacher => {
            drop(Renderer::<TeacherPage>::with_root_and_props(root, props).render());
        }
        ClassRoute::Speaker => {
            drop(Renderer::<SpeakerPage>::with_root_and_props(root, props).render());
        }
    }
}

fn preferred_theme() -> Theme {
    let system = if platform::matches_media("(prefers-color-scheme: dark)") {
        Theme::Dark
    } else {
        Theme::Light
    };
    setting("theme").as_deref().and_then(Theme::from_id).unwrap_or(system)
}

/// A setting from the URL's query, or else from storage.
fn setting(name: &str) -> Option<String> {
    Query(&platform::query()).value(name).map(String::from).or_else(|| platform::load(name))
}
