//! The HTML document around a page: head, navigation bar, search dialog and scripts.

use slotscope_tutorial::{
    Lang,
    i18n::{Catalog, LOCALES},
};
use slotscope_web::{
    model::{EMBED_PATH, Links, ShareContent},
    t,
    view::{
        share_menu::{ShareCallbacks, share_menu},
        top_bar::TopBar,
    },
};
use yew::prelude::*;

use crate::{BUILD_PLACEHOLDER, Site, StaticPage, page::render, search};

/// The root of the links on the page at the top of the site, which opens the reader's language.
pub(crate) const TOP: &str = "./";
/// Search engines cut off a longer description.
const MAX_DESCRIPTION_CHARS: usize = 155;
const ICON: &str = "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 32 32'%3E\
    %3Ccircle cx='16' cy='16' r='13' fill='none' stroke='%233042B4' stroke-width='3'/%3E\
    %3Ccircle cx='16' cy='16' r='6' fill='%23D0103A'/%3E%3C/svg%3E";

static FAILURES: Catalog = Catalog::new(&LOCALES, "page-failure");

pub(crate) struct Document<'a> {
    pub site: &'a Site,
    pub page: &'a StaticPage,
    pub links: Links,
    pub public_url: Option<&'a str>,
}

impl Document<'_> {
    pub fn render(&self) -> String {
        let Self { site, page, links, .. } = self;
        let content =
            html! { <>if !page.has_top_bar { { self.top_bar() } }{ page.body.clone() }</> };
        with_doctype(html! {
            <html
                lang={site.lang.tag()} data-lang={site.lang.id()} data-root={links.root.clone()} data-files={links.files.clone()}
                data-languages={self.is_top().then(language_ids)} data-embeddable={(page.path == EMBED_PATH).then_some("")}
            >
                { self.head() }
                <body>
                    if page.is_live {
                        // Test ids belong to the controls that work.
                        <div id="prerendered">{ raw(render(content).replace(" data-testid=\"", " data-prerendered=\"")) }</div>
                        <div id="slotscope" />
                        { self.failure_message() }
                    } else {
                        { content }
                    }
                    <div id="below">{ page.below.clone() }</div>
                    <div id="dialogs">{ search::dialog(site, links) }</div>
                    <a id="framed" href={links.page(&page.path)} target="_blank" rel="noopener">{ t!(site.messages, "in-full") }</a>
                </body>
            </html>
        })
    }

    fn is_top(&self) -> bool {
        self.links.root == TOP
    }

    fn head(&self) -> Html {
        let Self { page, links, .. } = self;
        let description = shorten(&page.description);
        let url = |lang: Lang| {
            format!("{}{}/{}", self.public_url.unwrap_or(&links.root), lang.id(), page.path)
        };
        let scripts = [Some("site.js"), page.is_live.then_some("live.js"), page.script];
        html! {
            <head>
                <meta charset="utf-8" />
                <meta name="viewport" content="width=device-width, initial-scale=1" />
                <meta name="color-scheme" content="light dark" />
                <title>{ format!("{} · Slotscope", page.title) }</title>
                <meta name="description" content={description.clone()} />
                { inline_script(include_str!("../../js/inline/head.js")) }
                <link rel="stylesheet" href={links.asset("style/tokens.css")} />
                <link rel="stylesheet" href={links.asset("style/page.css")} />
                if page.is_indexed() {
                    <link rel="canonical" href={url(links.lang)} />
                    { for Lang::ALL.map(|lang| html! { <link rel="alternate" hreflang={lang.hreflang()} href={url(lang)} /> }) }
                    <link rel="alternate" hreflang="x-default" href={url(Lang::FIRST)} />
                    <meta property="og:title" content={page.title.clone()} />
                    <meta property="og:description" content={description} />
                    if self.public_url.is_some() && cfg!(feature = "cards") {
                        <meta property="og:image" content={url(links.lang) + "card.png"} />
                        <meta name="twitter:card" content="summary_large_image" />
                    }
                } else {
                    <meta name="robots" content="noindex" />
                }
                <link rel="icon" href={ICON} />
                <link rel="apple-touch-icon" href={links.asset("images/icon-192.png")} />
                <link rel="manifest" href={links.asset("manifest.json")} />
                { for scripts.into_iter().flatten().map(|name| html! { <script type="module" src={links.asset(&format!("js/{name}"))} /> }) }
            </head>
        }
    }

    fn top_bar(&self) -> Html {
        let (messages, links) = (&self.site.messages, &self.links);
        let embed = self.page.embed.as_ref().map(|path| links.page(path));
        let share = share_menu(
            messages,
            &ShareContent { embed, ..ShareContent::default() },
            ShareCallbacks::default(),
        );
        let menu = html! {
            <>
                <button class="needs-js" data-set-theme="dark" popovertarget="menu">{ t!(messages, "theme-to-dark") }</button>
                <button class="needs-js" data-set-theme="light" popovertarget="menu">{ t!(messages, "theme-to-light") }</button>
                <a href={links.page("repairs/")}>{ t!(messages, "repairs") }</a>
            </>
        };
        TopBar {
            messages,
            links,
            path: &self.page.path,
            controls: Html::default(),
            share,
            menu,
            on_language: None,
        }
        .view()
    }

    /// Why the simulator cannot run. The style sheet shows the reason that applies, if any.
    fn failure_message(&self) -> Html {
        let paragraph = |lang: Lang| {
            let text =
                |id: &str| FAILURES.format(lang, id, &[("command", &"python3 -m http.server")]);
            let reasons = ["script", "wasm", "old", "file", "start"].map(
                |why| html! { <b data-why={why}>{ text(&format!("cannot-start.{why}")) }</b> },
            );
            html! { <p lang={lang.tag()}>{ text("intro") }{ " " }{ for reasons }</p> }
        };
        let languages =
            Lang::ALL.into_iter().filter(|lang| self.is_top() || *lang == self.site.lang);
        html! { <div id="missing" role="status" data-testid="missing">{ for languages.map(paragraph) }<samp /></div> }
    }
}

/// The page that a server returns for an unknown address. It can be at any depth, so it has no relative links.
pub(crate) fn not_found(site: &Site, public_url: Option<&str>) -> String {
    let title = t!(site.messages, "title-not-found");
    with_doctype(html! {
        <html lang={site.lang.tag()} data-languages={language_ids()} data-build={BUILD_PLACEHOLDER}>
            <head>
                <meta charset="utf-8" />
                <meta name="viewport" content="width=device-width, initial-scale=1" />
                <meta name="color-scheme" content="light dark" />
                <meta name="robots" content="noindex" />
                <link rel="icon" href={ICON} />
                <title>{ format!("{title} · Slotscope") }</title>
                { inline_script(include_str!("../../js/inline/find-root.js")) }
            </head>
            <body style="margin: 64px; font: 18px/2 system-ui, sans-serif">
                <main>
                    <h1>{ title }</h1>
                    { for Lang::ALL.map(|lang| html! {
                        <p lang={lang.tag()}><a href={format!("{}{}/answers/", public_url.unwrap_or("/"), lang.id())}>{ "Slotscope · " }{ lang.name() }</a></p>
                    }) }
                </main>
            </body>
        </html>
    })
}

fn with_doctype(html: Html) -> String {
    format!("<!doctype html>\n{}\n", render(html))
}

fn language_ids() -> String {
    Lang::ALL.map(Lang::id).join(" ")
}

fn raw(html: String) -> Html {
    Html::from_html_unchecked(html.into())
}

fn inline_script(source: &str) -> Html {
    let lines: Vec<&str> =
        source.lines().map(str::trim).filter(|line| !line.starts_with("//")).collect();
    raw(format!("<script>{}</script>", lines.join("\n")))
}

/// Cuts a description between words.
fn shorten(text: &str) -> String {
    if text.chars().count() <= MAX_DESCRIPTION_CHARS {
        return text.into();
    }
    let start: String = text.chars().take(MAX_DESCRIPTION_CHARS - 1).collect();
    format!("{}…", start.trim_end_matches(|c: char| c.is_ascii_graphic()).trim_end())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_description_is_cut_between_words() {
        assert_eq!(shorten("Short."), "Short.");
        assert_eq!(shorten(&"failover ".repeat(30)), ["failover"; 17].join(" ") + "…");
        assert_eq!(shorten(&"槽".repeat(200)), "槽".repeat(154) + "…");
    }
}
