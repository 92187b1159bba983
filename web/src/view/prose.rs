//! Renders lesson text as HTML: glossary terms, values from the run, and Chinese line breaks.

use slotscope_tutorial::{Span, Stop, Text};
use yew::prelude::*;

use super::{ViewContext, versions};
use crate::{i18n::Script, platform};

/// Renders inline text. Chinese gets one element per clause, so that lines break after punctuation.
pub(super) fn spans(cx: ViewContext<'_>, stop: &Stop, text: &Text) -> Html {
    if cx.page.settings.lang.script() != Script::Han {
        return html! { <>{ for text.iter().map(|one| span(cx, stop, one)) }</> };
    }
    let mut clauses: Vec<Vec<Html>> = vec![Vec::new()];
    let mut is_over = false;
    for one in text {
        let Span::Text { text } = one else {
            if core::mem::take(&mut is_over) {
                clauses.push(Vec::new());
            }
            clauses.last_mut().into_iter().for_each(|clause| clause.push(span(cx, stop, one)));
            continue;
        };
        let mut rest = text.as_str();
        while !rest.is_empty() {
            // Keep closing brackets and quotes with the preceding clause.
            let closing = rest.len() - rest.trim_start_matches(['」', '』', '）']).len();
            if is_over && closing == 0 {
                clauses.push(Vec::new());
            }
            let end = rest[closing..].find(['，', '。', '：', '；', '？']);
            let (piece, after) =
                rest.split_at(end.map_or(rest.len(), |end| closing + end + '，'.len_utf8()));
            is_over = end.is_some();
            rest = after;
            let piece = platform::insert_word_breaks(piece);
            clauses
                .last_mut()
                .into_iter()
                .for_each(|clause| clause.push(html! { { piece.clone() } }));
        }
    }
    html! { <>{ for clauses.into_iter().map(|clause| html! { <span class="clause">{ for clause }</span> }) }</> }
}

/// Closes a term's tooltip when the focused term or the tooltip is clicked.
#[expect(clippy::needless_pass_by_value, reason = "yew hands over its events")]
pub(super) fn close_tooltip(event: MouseEvent) {
    if platform::blur(".word:focus:hover") {
        event.prevent_default();
    }
}

fn span(cx: ViewContext<'_>, stop: &Stop, span: &Span) -> Html {
    match span {
        Span::Text { text } => html! { { text.clone() } },
        // Keep short code on one line; long commands must be able to wrap.
        Span::Code { text } => {
            html! { <code class={(text.len() <= 20).then_some("whole")}>{ text.clone() }</code> }
        }
        Span::Emphasis { text } => html! { <b>{ text.clone() }</b> },
        Span::Term { text, line, .. } => {
            // The definition is followed by one bullet per version-specific line.
            let lines: Vec<String> = line.split("\n• ").map(Into::into).collect();
            let facts = versions::facts_in_lines(cx, &lines);
            html! {
                <b class="word" tabindex="0" onmousedown={close_tooltip} aria-label={format!("{text}: {line}")} data-line={facts.is_empty().then(|| line.clone())}>
                    { text }if !facts.is_empty() { { versions::tooltip(cx, lines.first().map(String::as_str), &facts) } }
                </b>
            }
        }
        Span::Fact { id, text, lines } => {
            // Fall back to the lesson's own lines while the version facts are not loaded.
            let (line, facts) =
                (format!("• {}", lines.join("\n• ")), versions::facts_in_lines(cx, lines));
            html! {
                <span class="word fact" tabindex="0" onmousedown={close_tooltip} data-testid="fact" data-fact={id.clone()} aria-label={format!("{text}: {line}")} data-line={facts.is_empty().then_some(line)}>
                    { text }if !facts.is_empty() { { versions::tooltip(cx, None, &facts) } }
                </span>
            }
        }
        Span::Link { text, to } => {
            html! { <a href={cx.links.resolve(to)} target="_blank" rel="noopener">{ text.clone() }</a> }
        }
        Span::Run { text, ask } => {
            let number = stop.value(ask).unwrap_or(text).to_owned();
            html! { <b class="run" data-testid="run-number">{ number }</b> }
        }
    }
}
