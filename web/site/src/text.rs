//! Renders formatted text on a static page. Terms and version facts link to the reference pages.

use slotscope_tutorial::{Span, lesson::VerdictSentence};
use slotscope_web::model::Links;
use yew::prelude::*;

pub(crate) fn spans(text: &[Span], links: &Links) -> Html {
    text.iter().map(|one| span(one, links)).collect()
}

fn span(span: &Span, links: &Links) -> Html {
    let text = span.text().to_owned();
    match span {
        // Such a sentence comments on what the reader has just done.
        _ if VerdictSentence::from_span(span).is_some() => Html::default(),
        Span::Text { .. } | Span::Run { .. } => text.into(),
        Span::Code { .. } => html! { <code>{ text }</code> },
        Span::Emphasis { .. } => html! { <b>{ text }</b> },
        Span::Term { id, line, .. } => html! {
            <a class="site-term" href={links.page(&format!("glossary/#{id}"))} title={line.clone()}>{ text }</a>
        },
        Span::Fact { id, lines, .. } => html! {
            <a class="site-term" href={links.page(&format!("versions/#{id}"))} title={lines.join("\n")}>{ text }</a>
        },
        Span::Link { to, .. } => html! { <a href={links.resolve(to)}>{ text }</a> },
    }
}
