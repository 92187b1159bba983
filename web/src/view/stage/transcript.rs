//! Draws the latest commands of a lesson on screens that have no terminal.

use slotscope_tutorial::Layer;
use yew::prelude::*;

use super::{
    ViewContext, applications,
    text::{self, Line, Style},
};
use crate::{
    model::{PanelSize, Row},
    scene::{CommandExchange, FreeSpace, Rect},
    t,
};

/// The most commands shown.
const COMMANDS_MAX: usize = 5;
/// The most lines shown of a reply below the buttons.
const REPLY_LINES_MAX: usize = 3;
/// The most characters shown of a reply.
const REPLY_CHARS_MAX: usize = 64;

/// Draws as many of the latest commands as fit: at the bottom, or at the top if the reader's client
/// is there. That client's own requests are drawn as arrows instead.
pub(super) fn transcript(cx: ViewContext<'_>, space: &mut FreeSpace) -> Option<Html> {
    let (staging, frame) = (&cx.page.staging, &cx.run.scene.frame);
    let has_client = applications::reader(cx).is_some();
    // On a phone, the terminal is out of sight.
    let sees_terminal = cx.page.shows_terminal() && !cx.page.settings.narrow;
    if sees_terminal || !has_room(cx) {
        return None;
    }
    let is_listed = |one: &&CommandExchange| one.is_admin() || !staging.shows(&Layer::You);
    let exchanges: Vec<&CommandExchange> =
        cx.run.details.exchanges.iter().filter(is_listed).collect();
    let commands = commands(cx, &exchanges);
    // The formula explains only the last command.
    let most = if staging.shows(&Layer::Formula) { 1 } else { COMMANDS_MAX };
    (commands.len().saturating_sub(most)..commands.len()).find_map(|first| {
        let wrap = |line: &Line| line.wrap(frame, frame.ruler.2);
        let lines: Vec<Line> = commands[first..].iter().flatten().flat_map(wrap).collect();
        let size = text::size(frame, &lines);
        let corner = if has_client {
            (frame.size.0 - size.0, frame.ceiling + 12.0)
        } else {
            ((frame.size.0 - size.0) / 2.0, frame.size.1 - size.1 - 6.0)
        };
        let place = space.place([Rect::new(corner, size)])?;
        Some(html! { <g class="stage-transcript" data-testid="typed">{ text::draw(frame, &lines, place, place.x) }</g> })
    })
}

/// Whether the clients leave room for commands on the stage.
fn has_room(cx: ViewContext<'_>) -> bool {
    let staging = &cx.page.staging;
    if applications::reader(cx).is_some() {
        return !staging.sparse;
    }
    ![Layer::App, Layer::Apps, Layer::Shell].iter().any(|layer| staging.shows(layer))
}

/// Lists the screen's commands below a lesson's buttons on a phone, if the terminal is folded or a
/// figure covers the stage.
pub(in crate::view) fn latest_commands(cx: ViewContext<'_>) -> Option<Html> {
    let page = cx.page;
    let item = |command: String, reply: &str| {
        let mut lines: Vec<&str> = reply.lines().collect();
        if lines.len() > REPLY_LINES_MAX {
            lines.splice(REPLY_LINES_MAX.., ["…"]);
        }
        html! { <li>{ command }<b>{ lines.join("\n") }</b></li> }
    };
    let newest_first: Vec<Html> = if !page.settings.narrow {
        return None;
    } else if page.shows_terminal() && page.terminal_size() == PanelSize::Folded {
        let rows = page.transcript().into_iter().rev().map_while(|row| match row {
            Row::Command(one) => Some(item(format!("{} {}", one.prompt(), one.line), &one.output)),
            Row::Separator(_) => None,
        });
        rows.take(COMMANDS_MAX).collect()
    } else if !page.shows_terminal() && page.staging.figure().is_some() {
        let rows = cx.run.details.exchanges.iter().rev().map(|one| {
            let command = format!("{}> {}", cx.run.picture.port(one.host), format_command(cx, one));
            item(command, one.answer.as_deref().unwrap_or_default())
        });
        rows.take(COMMANDS_MAX).collect()
    } else {
        return None;
    };
    (!newest_first.is_empty()).then(|| {
        html! { <ul class="lesson-commands" data-testid="latest-commands">{ for newest_first.into_iter().rev() }</ul> }
    })
}

/// The lines of each command and its reply. One that was sent to every node is shown once.
fn commands(cx: ViewContext<'_>, exchanges: &[&CommandExchange]) -> Vec<Vec<Line>> {
    let line = |target: String, exchange: &CommandExchange| {
        let line = Line::plain(target + ">").then(Style::Command, format_command(cx, exchange));
        match &exchange.answer {
            Some(reply) if reply == "OK" => {
                vec![line.then(Style::Plain, "→").then(Style::Reply, reply)]
            }
            Some(reply) => {
                vec![line, Line::new(Style::Reply, truncate_reply(cx, reply, REPLY_CHARS_MAX))]
            }
            None => vec![line],
        }
    };
    let mut lines = Vec::new();
    for same in exchanges.chunk_by(|a, b| a.args == b.args) {
        if same.len() >= cx.run.scene.nodes.len().max(2) && same[0].host != same[1].host {
            lines.push(line(t!(cx.messages, "to-all"), same[0]));
        } else {
            lines.extend(
                same.iter().map(|one| line(cx.run.picture.port(one.host).to_string(), one)),
            );
        }
    }
    lines
}

/// Formats a command as typed, with a short description in place of each node ID.
pub(super) fn format_command(cx: ViewContext<'_>, exchange: &CommandExchange) -> String {
    let word = |word: &String| {
        let host = word.strip_prefix("@n").and_then(|n| n.parse().ok());
        host.map_or_else(
            || crate::model::quote_arg(word),
            |n| {
                t!(
                    cx.messages,
                    "id-of",
                    port = cx.run.picture.port(slotscope_core::sim::HostIdx(n)).to_string()
                )
            },
        )
    };
    exchange.args.iter().map(word).collect::<Vec<_>>().join(" ")
}

/// Truncates a reply, keeping the start because an error's code comes first.
pub(super) fn truncate_reply(cx: ViewContext<'_>, reply: &str, max_chars: usize) -> String {
    let sparse = cx.page.staging.sparse;
    if reply.lines().count() > 1 {
        return t!(cx.messages, "answer-lines");
    }
    let reply = reply.strip_prefix("(error) ").unwrap_or(reply);
    // A small stage has no room for the host, and the port identifies the node.
    if sparse && (reply.starts_with("MOVED ") || reply.starts_with("ASK ")) {
        return reply.replace("127.0.0.1", "");
    }
    if reply.chars().count() <= max_chars {
        return reply.into();
    }
    let mut prefix = String::new();
    for word in reply.split(' ') {
        if prefix.chars().count() + word.chars().count() > max_chars - 2 {
            break;
        }
        prefix.push_str(word);
        prefix.push(' ');
    }
    prefix + "…"
}
