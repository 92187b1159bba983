//! The commands and their output.

use yew::prelude::*;

use super::{
    TestIds, answer_link,
    errors::{answer_page, is_error},
    explain_error, port_class,
};
use crate::{
    model::{ClockMsg, Exchange, Label, Msg, Route, Row},
    t,
    view::ViewContext,
};

/// Older rows are left out beyond this many lines, because a playing Lab renders ten times a second.
const LINES_MAX: usize = 1000;
const PROGRESS_BAR_MAX: usize = 24;
const ID_LEN: usize = 40;
const SHORT_ID_LEN: usize = 8;

/// Renders the rows, or `welcome` if there are none. The stylesheet keeps the last row in view.
pub(super) fn log(cx: ViewContext<'_>, rows: &[Row], welcome: Html) -> Html {
    let ids = TestIds::of(&cx.page.route);
    let (mut shown, mut lines) = (Vec::new(), 0);
    for (index, row) in rows.iter().enumerate().rev() {
        let content = match row {
            Row::Separator(text) => html! { <p class="terminal-separator">{ label(cx, text) }</p> },
            Row::Command(exchange) => {
                let output = output_lines(cx, &exchange.output);
                lines += 1 + output.len();
                html! {
                    <>
                        if !exchange.line.is_empty() { { command(cx, exchange) } }
                        if exchange.line.starts_with("iptables -A") && output.is_empty() {
                            <small class="terminal-gloss">{ t!(cx.messages, "gloss-firewall") }</small>
                        } else if exchange.line.contains("iptables -D") && output.is_empty() {
                            <small class="terminal-gloss">{ t!(cx.messages, "gloss-firewall-removed") }</small>
                        }
                        if !output.is_empty() {
                            <div class="terminal-output" data-testid={ids.output} data-error={is_error(&exchange.output).to_string()}>
                                { for output.iter().map(|line| output_line(cx, line, exchange)) }
                            </div>
                        }
                    </>
                }
            }
        };
        shown.push(html! { <div key={index} data-testid={ids.row}>{ content }</div> });
        if lines > LINES_MAX {
            break;
        }
    }
    html! {
        <div class="terminal-log" data-testid={ids.log} role="log" tabindex="0" aria-label={t!(cx.messages, "terminal-output")}>
            if rows.is_empty() { { welcome } } else { <div>{ for shown.into_iter().rev() }</div> }
        </div>
    }
}

fn label(cx: ViewContext<'_>, label: &Label) -> String {
    match label {
        Label::Message(id) => t!(cx.messages, id),
        Label::Text(text) => text.clone(),
    }
}

fn command(cx: ViewContext<'_>, exchange: &Exchange) -> Html {
    let origin = exchange.origin.as_ref().map(|origin| label(cx, origin));
    let rewind_to = exchange.at.filter(|_| matches!(cx.page.route, Route::Lab { .. }));
    html! {
        <div class="terminal-row">
            <span><b class={port_class(cx, exchange.port)}>{ exchange.prompt() }</b>{ " " }{ with_short_ids(&exchange.line) }</span>
            if let Some(at) = rewind_to {
                // The timeline is the keyboard's way to rewind; a stop for each command would bury the prompt.
                <button class="terminal-origin" data-testid="terminal-rewind" tabindex="-1" title={t!(cx.messages, "terminal-rewind")} onclick={cx.on(Msg::Clock(ClockMsg::To(at)))}>
                    { origin.unwrap_or_else(|| t!(cx.messages, "n-seconds", n = crate::i18n::format_seconds(at.as_millis()))) }
                </button>
            } else if let Some(origin) = origin {
                <small class="terminal-origin">{ origin }</small>
            }
        </div>
    }
}

/// The lines of an output, without the middle of each long list of slot moves.
fn output_lines(cx: ViewContext<'_>, output: &str) -> Vec<String> {
    let is_move = |line: &str| line.trim_start().starts_with("Moving slot");
    let lines: Vec<&str> = output.trim_end().lines().collect();
    let shorten = |group: &[&str]| match group {
        [first, hidden @ .., last] if hidden.len() > 3 => {
            vec![
                (*first).into(),
                t!(cx.messages, "terminal-hidden-lines", n = hidden.len()),
                (*last).into(),
            ]
        }
        _ => group.iter().copied().map(shorten_progress_bar).collect(),
    };
    lines.chunk_by(|a, b| is_move(a) && is_move(b)).flat_map(shorten).collect()
}

/// The cluster manager prints one `#` for each slot and one `.` for each key.
fn shorten_progress_bar(line: &str) -> String {
    let text = line.trim_end_matches(['#', '.']);
    match line.len() - text.len() {
        0..=PROGRESS_BAR_MAX => line.into(),
        count => format!("{}… ({count})", &line[..text.len() + PROGRESS_BAR_MAX]),
    }
}

fn output_line(cx: ViewContext<'_>, line: &str, exchange: &Exchange) -> Html {
    if !is_error(line) && !exchange.errors.iter().any(|error| error == line) {
        return html! { <p>{ with_short_ids(line) }{ "\n" }</p> };
    }
    let gloss = explain_error(cx.messages, line).filter(|_| answer_page(line).is_none());
    html! {
        <>
            <div class="terminal-row"><span class="terminal-error">{ with_short_ids(line) }{ "\n" }</span>{ answer_link(cx, line) }</div>
            if let Some(gloss) = gloss { <small class="terminal-gloss">{ gloss }</small> }
        </>
    }
}

/// Shows only the beginning of each node ID. The rest stays in the document, so that it is copied.
fn with_short_ids(line: &str) -> Html {
    let (mut parts, mut done, mut at) = (Vec::new(), 0, 0);
    for run in line.as_bytes().chunk_by(|a, b| a.is_ascii_hexdigit() == b.is_ascii_hexdigit()) {
        if run.len() == ID_LEN && run[0].is_ascii_hexdigit() {
            let (shown, hidden) =
                (&line[done..at + SHORT_ID_LEN], &line[at + SHORT_ID_LEN..at + ID_LEN]);
            parts.push(html! { <>{ shown }<span class="terminal-id-rest"><span>{ hidden }</span></span></> });
            done = at + ID_LEN;
        }
        at += run.len();
    }
    html! { <>{ for parts }{ &line[done..] }</> }
}
