//! The navigation bar of every page, static or live.

use yew::prelude::*;

use super::icon::Icon;
use crate::{
    i18n::{Lang, Messages},
    model::{Links, url_to_fragment},
    t,
};

/// The message of each section, and the paths that belong to it. The bar links to the first path.
const SECTIONS: [(&str, &[&str]); 7] = [
    ("learn", &["learn/", "situations/"]),
    ("nav-answers", &["answers/", "errors/", "glossary/", "settings/", "versions/"]),
    ("lab", &["lab/"]),
    ("nav-drills", &["drills/"]),
    ("nav-your-cluster", &["your-cluster/", "repairs/"]),
    ("nav-teach", &["teach/"]),
    ("nav-install", &["install/"]),
];

/// The bar, with the parts that depend on the page.
#[derive(Debug)]
pub struct TopBar<'a> {
    /// The reader's language.
    pub messages: &'a Messages,
    /// The page's links.
    pub links: &'a Links,
    /// The page's path below the language's folder.
    pub path: &'a str,
    /// Controls of the screen.
    pub controls: Html,
    /// The share button and its menu.
    pub share: Html,
    /// The page's own entries of the menu.
    pub menu: Html,
    /// Switches the language without loading another page.
    pub on_language: Option<Callback<Lang>>,
}

impl TopBar<'_> {
    /// Renders the bar.
    pub fn view(self) -> Html {
        let (w, sections) = (self.messages, self.sections());
        html! {
            <header class="top">
                <a class="brand" href={self.href("")} aria-label="Slotscope">
                    <svg viewBox="0 0 32 32" width="22" height="22" aria-hidden="true">
                        <circle cx="16" cy="16" r="13" class="brand-ring" />
                        <circle cx="16" cy="16" r="6" class="brand-dot" />
                    </svg>
                    <span>{ "Slotscope" }</span>
                </a>
                <nav aria-label={t!(w, "screens")}>{ sections.clone() }</nav>
                { self.controls.clone() }
                <span class="grow" />
                <button class="top-search needs-js" data-search="" data-testid="search-open" aria-keyshortcuts="Control+K" aria-label={t!(w, "nav-search")}>
                    { Icon::Search.view() }<span>{ t!(w, "nav-search") }</span><kbd aria-hidden="true" />
                </button>
                { self.share.clone() }
                { for Lang::ALL.into_iter().filter(|lang| *lang != self.links.lang).map(|lang| self.language_link(lang)) }
                <button class="more" data-testid="menu" popovertarget="menu" aria-label={t!(w, "menu")}>{ Icon::More.view() }{ Icon::Menu.view() }</button>
                <div class="menu" id="menu" popover="auto">
                    <div class="menu-sections">{ sections }</div>
                    { self.menu.clone() }
                    <a href={self.href("glossary/")}>{ t!(w, "nav-glossary") }</a>
                </div>
            </header>
        }
    }

    fn href(&self, path: &str) -> String {
        self.links.resolve(url_to_fragment(path).as_deref().unwrap_or(path))
    }

    fn sections(&self) -> Html {
        let link = |(id, paths): &(&str, &[&str])| {
            let is_here = paths.iter().any(|path| self.path.starts_with(path));
            html! { <a href={self.href(paths[0])} aria-current={is_here.then_some("true")}>{ self.messages.format(id, &[]) }</a> }
        };
        SECTIONS.iter().map(link).collect()
    }

    fn language_link(&self, lang: Lang) -> Html {
        let onclick = self.on_language.as_ref().map(|switch| {
            switch.reform(move |event: MouseEvent| {
                event.prevent_default();
                lang
            })
        });
        html! {
            <a
                href={self.links.page_in(lang, self.path)} lang={lang.tag()} {onclick}
                data-language={lang.id()} data-testid={format!("lang-{}", lang.id())}
            >{ lang.name() }</a>
        }
    }
}
