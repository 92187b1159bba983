//! The sentences of a lesson as HTML: marked words, numbers of the run, and where Chinese may break.

use slotscope_tutorial::{Span, Stop, Text};
use yew::prelude::*;

use super::{ViewContext, versions};
use crate::{i18n::Script, platform};

/// Running text. Chinese breaks after punctuation: each clause is one piece.
pub(super) fn spans(s: ViewContext<'_>, stop: &Stop, text: &Text) -> Html {
    if s.page.settings.lang.script() != Script::Han {
        return html! { <>{ for text.iter().map(|one| span(s, stop, one)) }</> };
    }
    let mut clauses: Vec<Vec<Html>> = vec![Vec::new()];
    let mut is_over = false;
    for one in text {
        let Span::Text { text } = one else {
            if core::mem::take(&mut is_over) {
                clauses.push(Vec::new());
            }
            clauses.last_mut().into_iter().for_each(|clause| clause.push(span(s, stop, one)));
            continue;
        };
        let mut rest = text.as_str();
        while !rest.is_empty() {
            // A closing mark stays with what it closes.
            let closing = rest.len() - rest.trim_start_matches(['」', '』', '）']).len();
            if is_over && closing == 0 {
                clauses.push(Vec::new());
            }
            let end = rest[closing..].find(['，', '。', '：', '；', '？']);
            let (piece, after) =
                rest.split_at(end.map_or(rest.len(), |end| closing + end + '，'.len_utf8()));
            is_over = end.is_some();
            rest = after;
            let piece = platform::phrased(piece);
            clauses
                .last_mut()
                .into_iter()
                .for_each(|clause| clause.push(html! { { piece.clone() } }));
        }
    }
    html! { <>{ for clauses.into_iter().map(|clause| html! { <span class="clause">{ for clause }</span> }) }</> }
}

/// A second press on a marked word, or one on its note, closes the note.
#[expect(clippy::needless_pass_by_value, reason = "yew hands over its events")]
pub(super) fn close(event: MouseEvent) {
    if platform::blur(".word:focus:hover") {
        event.prevent_default();
    }
}

fn span(s: ViewContext<'_>, stop: &Stop, span: &Span) -> Html {
    match span {
        Span::Text { text } => html! { { text.clone() } },
        // A name is read at once; a long command has to break somewhere.
        Span::Code { text } => {
            html! { <code class={(text.len() <= 20).then_some("whole")}>{ text.clone() }</code> }
        }
        Span::Emphasis { text } => html! { <b>{ text.clone() }</b> },
        Span::Term { text, line, .. } => {
            // Below what a word means stands what of that depends on the version.
            let lines: Vec<String> = line.split("\n• ").map(Into::into).collect();
            let facts = versions::among(s, &lines);
            html! {
                <b class="word" tabindex="0" onmousedown={close} aria-label={format!("{text}: {line}")} data-line={facts.is_empty().then(|| line.clone())}>
                    { text }if !facts.is_empty() { { versions::note(s, lines.first().map(String::as_str), &facts) } }
                </b>
            }
        }
        Span::Fact { id, text, lines } => {
            // Until the facts have come, and if they never do, the lesson's own lines stand there.
            let (line, facts) = (format!("• {}", lines.join("\n• ")), versions::among(s, lines));
            html! {
                <span class="word fact" tabindex="0" onmousedown={close} data-testid="fact" data-fact={id.clone()} aria-label={format!("{text}: {line}")} data-line={facts.is_empty().then_some(line)}>
                    { text }if !facts.is_empty() { { versions::note(s, None, &facts) } }
                </span>
            }
        }
        Span::Link { text, to } => {
            html! { <a href={to.clone()} target="_blank" rel="noopener">{ text.clone() }</a> }
        }
        Span::Run { text, ask } => {
            let number = stop.number(ask).unwrap_or(text).to_owned();
            html! { <b class="run" data-testid="run-number">{ number }</b> }
        }
    }
}
