//! The guides: how to teach with Slotscope, and how to install it.
//!
//! They say what `docs/teaching.md` and `docs/install.md` say. Change them together.

mod install;
mod teach;

use slotscope_web::t;
use yew::prelude::*;

use crate::{Site, StaticPage};

pub(crate) fn pages(site: &Site) -> anyhow::Result<Vec<StaticPage>> {
    Ok(vec![teach::page(site), install::page(site)])
}

/// A guide with the messages `title` and `lead`. The lead is also its description.
fn guide(site: &Site, path: &str, title: &str, lead: &str, sections: &[Html]) -> StaticPage {
    let (title, lead) = (t!(site.messages, title), t!(site.messages, lead));
    let body = html! {
        <main class="site-page guide-page">
            <h1 class="site-title">{ title.clone() }</h1>
            <p class="site-lead">{ lead.clone() }</p>
            { for sections.iter().cloned() }
        </main>
    };
    StaticPage::new(path, title, lead, body)
}

fn section(site: &Site, anchor: &'static str, title: &str, parts: &[Html]) -> Html {
    html! {
        <section class="guide-section" id={anchor}>
            <h2>{ t!(site.messages, title) }</h2>
            <div class="guide-body">{ for parts.iter().cloned() }</div>
        </section>
    }
}

/// A message, in which backticks mark code.
fn text(site: &Site, id: &str) -> Html {
    let part = |(index, part): (usize, &str)| {
        if index.is_multiple_of(2) {
            html! { { part } }
        } else {
            html! { <code>{ part }</code> }
        }
    };
    t!(site.messages, id).split('`').enumerate().map(part).collect()
}

fn paragraph(site: &Site, id: &str) -> Html {
    html! { <p>{ text(site, id) }</p> }
}

/// Lines to type. They have no prompt, so that they can be copied together.
fn terminal(lines: &str) -> Html {
    html! { <pre class="site-terminal" tabindex="0">{ lines }</pre> }
}

/// Terms that are the same in every language, each with the message that describes it.
fn definitions(site: &Site, rows: &[(&str, &str)]) -> Html {
    let row = |&(term, id): &(&str, &str)| {
        html! { <div><dt>{ term }</dt><dd>{ text(site, id) }</dd></div> }
    };
    html! { <dl class="guide-definitions">{ for rows.iter().map(row) }</dl> }
}

fn button(site: &Site, href: impl Into<AttrValue>, label: &str) -> Html {
    let href: AttrValue = href.into();
    html! { <p><a class="site-button" {href}>{ t!(site.messages, label) }</a></p> }
}
