//! The share menu: link, embed code and picture. `web/js/share.js` operates its buttons, and fills it on static pages.

use yew::prelude::*;

use super::icon::Icon;
use crate::{i18n::Messages, model::ShareContent, t};

/// What a live page handles itself.
#[derive(Debug, Default)]
pub struct ShareCallbacks {
    /// The menu is about to open.
    pub on_open: Option<Callback<MouseEvent>>,
    /// Replaces the plain copying of the link.
    pub on_copy_link: Option<Callback<MouseEvent>>,
    /// Opens the other export formats.
    pub on_more: Option<Callback<MouseEvent>>,
}

/// Renders the button and its menu.
pub fn share_menu(w: &Messages, content: &ShareContent, callbacks: ShareCallbacks) -> Html {
    let field = |name: &'static str,
                 label: &str,
                 about: &str,
                 onclick: Option<Callback<MouseEvent>>| {
        let (id, is_plain) = (format!("{name}-text"), onclick.is_none());
        html! {
            <>
                <label for={id.clone()}><b>{ w.format(label, &[]) }</b>{ w.format(about, &[]) }</label>
                <input id={id.clone()} readonly=true />
                <button
                    class="site-button" data-testid={name} data-copied={w.format(&format!("{label}-copied"), &[])} data-share-copy={is_plain.then_some(id)}
                    popovertarget={(!is_plain).then_some("share-menu")} {onclick}
                >{ t!(w, "share-copy") }</button>
            </>
        }
    };
    html! {
        <>
            <button class="top-share needs-js" data-testid="share-menu" popovertarget="share-menu" aria-label={t!(w, "share-menu")} onclick={callbacks.on_open}>
                { Icon::Share.view() }<span>{ t!(w, "share-menu") }</span>
            </button>
            <div
                class="share-menu" id="share-menu" popover="auto" data-link={content.link.clone()} data-embed={content.embed.clone()}
                data-picture={content.picture.clone()} data-failed={t!(w, "share-failed")}
            >
                if content.reveals_addresses { <p class="share-warning">{ t!(w, "notice-addresses") }</p> }
                <div class="share-field">{ field("share", "share-link", "share-link-about", callbacks.on_copy_link) }</div>
                if content.embed.is_some() {
                    <div class="share-field">{ field("share-embed", "share-embed", "share-embed-about", None) }</div>
                }
                <div class="share-picture">
                    <p><b>{ t!(w, "share-picture") }</b>{ t!(w, "share-picture-about") }</p>
                    <img alt={t!(w, "share-picture")} />
                    <button class="site-button" data-share-picture="copy" data-copied={t!(w, "share-picture-copied")}>{ t!(w, "share-copy-picture") }</button>
                    <button class="site-button" data-share-picture="png">{ "PNG" }</button>
                    <button class="site-button" data-share-picture="svg">{ "SVG" }</button>
                    if let Some(onclick) = callbacks.on_more {
                        <button class="site-button" popovertarget="share-menu" {onclick}>{ t!(w, "share-more") }</button>
                    }
                </div>
                <output />
            </div>
        </>
    }
}
