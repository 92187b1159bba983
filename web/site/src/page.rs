//! The input and the output of the modules that render pages.

use std::path::{Path, PathBuf};

use anyhow::Result;
use slotscope_tutorial::{Lang, Lesson, Situation, answer::Answer};
use slotscope_web::{i18n::Messages, model::Links};
use yew::{LocalServerRenderer, html::ChildrenProps, prelude::*};

/// Stands for the build's folder, whose name is a digest of everything, the pages included.
pub const BUILD_PLACEHOLDER: &str = "__BUILD__";

/// The content of the site in one language.
pub(crate) struct Site {
    pub lang: Lang,
    pub messages: Messages,
    /// The course in reading order, without the start story.
    pub lessons: Vec<Lesson>,
    pub start_story: Option<Lesson>,
    pub situations: Vec<Situation>,
    pub answers: Vec<Answer>,
    pub tutorial_dir: PathBuf,
}

impl Site {
    pub fn load(tutorial_dir: &Path, lang: Lang, answers: Vec<Answer>) -> Result<Self> {
        let loaded = slotscope_tutorial::load_each(&tutorial_dir.join("lessons"))?;
        for error in &loaded.errors {
            eprintln!("left out: {error}");
        }
        let (lessons, stories): (Vec<_>, Vec<_>) = loaded
            .lessons
            .chunk_by(|(_, a), (_, b)| a.id == b.id)
            .filter_map(|translations| translation(translations, lang))
            .partition(|lesson| lesson.part > 0);
        let situations = slotscope_tutorial::load_situations(&tutorial_dir.join("situations"))?;
        Ok(Self {
            lang,
            messages: Messages::new(lang),
            lessons,
            start_story: stories.into_iter().next(),
            situations: situations
                .iter()
                .filter_map(|it| translation(&it.translations, lang))
                .collect(),
            answers,
            tutorial_dir: tutorial_dir.into(),
        })
    }

    /// The relative links of the page at `path`.
    pub fn links(&self, path: &str) -> Links {
        self.links_from("../".repeat(path.matches('/').count() + 1))
    }

    /// The links of a page from which `root` leads to the top of the site.
    pub fn links_from(&self, root: String) -> Links {
        Links {
            files: format!("{root}{BUILD_PLACEHOLDER}/"),
            root,
            lang: self.lang,
            uses_fragments: false,
        }
    }
}

/// The translation for `lang`, or else the English one.
fn translation<T: Clone>(translations: &[(String, T)], lang: Lang) -> Option<T> {
    let find = |lang: Lang| translations.iter().find(|(id, _)| id == lang.id());
    find(lang).or_else(|| find(Lang::FIRST)).map(|(_, item)| item.clone())
}

/// One page in one language.
#[derive(Default)]
pub(crate) struct StaticPage {
    /// Below the language's folder, such as `answers/wait/`.
    pub path: String,
    /// Without the site's name.
    pub title: String,
    /// It is shortened for search engines if need be.
    pub description: String,
    /// A `<main>` element.
    pub body: Html,
    /// The body is a whole live view, with the navigation bar.
    pub has_top_bar: bool,
    /// The WebAssembly module loads, and replaces the body.
    pub is_live: bool,
    /// What follows the body, and stays when the module replaces it.
    pub below: Html,
    /// A module in `web/js`, such as `answer.js`.
    pub script: Option<&'static str>,
    /// The SVG on the preview card.
    #[cfg_attr(not(feature = "cards"), expect(dead_code, reason = "only cards read it"))]
    pub figure: Option<Html>,
    /// The path that the share menu offers for embedding.
    pub embed: Option<String>,
}

impl StaticPage {
    pub fn new(
        path: impl Into<String>,
        title: impl Into<String>,
        description: impl Into<String>,
        body: Html,
    ) -> Self {
        Self {
            path: path.into(),
            title: title.into(),
            description: description.into(),
            body,
            ..Self::default()
        }
    }

    /// Whether search engines should list it.
    pub fn is_indexed(&self) -> bool {
        !["404/", slotscope_web::model::EMBED_PATH].contains(&self.path.as_str())
    }
}

#[function_component]
fn Root(props: &ChildrenProps) -> Html {
    props.children.clone()
}

/// Renders a view to text.
pub(crate) fn render(children: Html) -> String {
    let renderer = LocalServerRenderer::<Root>::with_props(ChildrenProps { children });
    futures_executor::block_on(renderer.hydratable(false).render())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_translation_falls_back_to_english() {
        let both = [("en".to_owned(), 1), ("zh".to_owned(), 2)];
        assert_eq!(translation(&both, Lang::Zh), Some(2));
        assert_eq!(translation(&both[..1], Lang::Zh), Some(1));
    }
}
