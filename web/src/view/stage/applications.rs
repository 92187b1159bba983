//! Draws the clients at the bottom of the stage: applications and their writes, the reader's client
//! with its slot map and requests, or a transcript of typed commands.

use slotscope_core::sim::{ClientEvent, What};
use slotscope_tutorial::{Highlight, Layer, ReaderClient};
use yew::prelude::*;

use super::{
    super::{app::Event, console},
    ViewContext, node_position, requests, slot_migration,
};
use crate::{
    model::{Msg, Route, Tab},
    scene::{CommandExchange, NodeGlyph, Role, layout::on_ruler, reader_client},
    t,
};

/// Half the height of an application's box.
pub(super) const HALF_HEIGHT: f64 = 24.0;
/// The number of writes that an application normally shows.
const WRITES: usize = 100;
/// The most writes shown, packed closer together so that lost writes are still visible when they
/// are counted.
const WRITES_MAX: usize = 400;
/// The most commands shown in a transcript.
const LINES_MAX: usize = 5;
/// The most characters shown of a reply.
const REPLY_CHARS_MAX: usize = 60;

/// Draws the clients that the current route and layers call for.
pub(super) fn clients(cx: ViewContext<'_>) -> Html {
    let staging = &cx.page.staging;
    let lab = matches!(cx.page.route, Route::Lab { .. });
    html! {
        <>
            if lab {
                { for cx.run.scene.apps.iter().map(|(n, x, width)| lab_application(cx, *n, *x, *width)) }
            } else if staging.shows(&Layer::App) {
                if cx.run.scene.sentinel_side.is_some() {
                    { for cx.run.scene.apps.iter().map(|(n, x, width)| application(cx, *n, *x, *width)) }
                } else if staging.shows(&Layer::Waits) {
                    { for cx.run.scene.apps.iter().map(|(n, x, width)| slot_migration::latency_bars(cx, *n, *x, *width)) }
                } else if staging.has_room(Highlight::App) {
                    { application(cx, 0, cx.run.scene.frame.centre.0, cx.run.scene.frame.app_row.1) }
                }
            }
            if let Some(you) = staging.client.as_ref().filter(|_| staging.shows(&Layer::You)) {
                { client(cx, you) }
            } else if !lab && !staging.shows(&Layer::App) && !staging.shows(&Layer::Shell) {
                { transcript(cx, &cx.run.details.exchanges.iter().collect::<Vec<_>>(), transcript_bottom(cx)) }
            }
        </>
    }
}

/// Draws lines from each application to the nodes that can serve it.
pub(super) fn connections(cx: ViewContext<'_>, nodes: &[&NodeGlyph]) -> Html {
    let programs = cx.run.scene.apps.iter();
    // With two applications, lines from their centers to the top node would pass behind the two
    // lower nodes.
    let is_near = cx.page.staging.layers.is_some() && cx.page.staging.shows(&Layer::Waits);
    let lines = programs.flat_map(|(app_index, x, width)| {
        // In a partition, applications belong to the first group.
        let stats = cx.run.picture.ledgers.get(usize::from(*app_index));
        let only = stats.and_then(|app| app.only);
        let y = cx.run.scene.frame_of(*app_index).app_row.0 - HALF_HEIGHT;
        let is_reachable = move |n: &&&NodeGlyph| {
            // In the Sentinel comparison, an application connects to the nodes in its own slot map.
            if cx.run.scene.sentinel_side.is_some() {
                let mut known = stats.into_iter().flat_map(|app| &app.map);
                return known.any(|(.., owner)| *owner == n.host);
            }
            let sides = &cx.run.scene.sides;
            let owns = |slot| {
                let view = cx.run.picture.view(n.host);
                view.is_some_and(|view| view.owner(slot).is_some_and(|owner| owner.id == view.id))
            };
            n.role == Role::Voter
                && sides.get(usize::from(n.host.0)).is_none_or(|side| *side <= 1)
                && only.is_none_or(owns)
        };
        nodes.iter().filter(is_reachable).map(move |n| {
            let (to_x, to_y) = node_position(cx, n);
            let reach = if is_near { (width / 2.0 - HALF_HEIGHT / 2.0).max(0.0) } else { 0.0 };
            let x = to_x.max(x - reach).min(x + reach);
            html! { <path key={format!("{app_index}-{}", n.port)} class="wire" d={format!("M{x} {y}L{to_x:.1} {to_y:.1}")} /> }
        })
    });
    html! { <g class={classes!(cx.page.staging.dim_class(Highlight::App))}>{ for lines }</g> }
}

/// Draws an application in the lab: its name, slot map and error count. Its writes appear on the
/// timeline.
fn lab_application(cx: ViewContext<'_>, n: u16, x: f64, width: f64) -> Html {
    let (page, w) = (cx.page, cx.messages);
    let Some(stats) = cx.run.picture.ledgers.get(usize::from(n)) else { return Html::default() };
    let (left, middle) = (x - width / 2.0, cx.run.scene.frame_of(n).app_row.0);
    let text = cx.run.scene.frame.font_size;
    let (name, is_projector) = (
        if n == 0 { t!(w, "application") } else { t!(w, "application-n", n = n + 1) },
        page.settings.is_projected(),
    );
    let (inner_x, inner_width) = (left + 20.0, width - 40.0);
    let ranges = stats.map.iter().map(|(from, to, owner)| {
        let at = inner_x + on_ruler(u32::from(from.get()), inner_width);
        let range_width = on_ruler(u32::from(to.get()) - u32::from(from.get()) + 1, inner_width).max(1.0);
        html! { <rect class={classes!("band", ViewContext::shard_class(cx.run.picture.letter(*owner)))} x={at.to_string()} y={(middle + 9.0).to_string()} width={range_width.to_string()} height="5" /> }
    });
    // Show only the most severe counter.
    let (count, bad) = match (stats.lost, stats.errors) {
        (0, errors) => (t!(w, "app-errors", n = errors), errors > 0),
        (lost, _) => (t!(w, "app-lost", n = lost), true),
    };
    let height = if is_projector { 60.0 } else { 46.0 };
    // A click opens the Writes tab. Keyboard users select the tab directly.
    let open = cx.link.callback(|e: MouseEvent| {
        e.stop_propagation();
        Event::Page(Msg::SelectTab(Tab::Writes))
    });
    html! {
        <g key={format!("program-{n}")} onclick={open} class={classes!("pressed", "app", stats.failing.then_some("failing"))} data-testid="application" data-errors={stats.errors.to_string()} data-lost={stats.lost.to_string()}>
            <rect class="program" x={left.to_string()} y={(middle - 24.0).to_string()} width={width.to_string()} height={height.to_string()} rx="20" />
            <text class="name" x={inner_x.to_string()} y={(middle + text * 0.1).to_string()}>{ name }</text>
            <text class={classes!("count", bad.then_some("trouble"))} x={(inner_x + inner_width).to_string()} y={(middle + text * 0.1).to_string()} text-anchor="end">{ count }</text>
            <g aria-hidden="true">{ for ranges }</g>
        </g>
    }
}

/// Draws an application in a lesson: one tick per write, longer and red for a failed one.
fn application(cx: ViewContext<'_>, n: u16, x: f64, width: f64) -> Html {
    let (page, w) = (cx.page, cx.messages);
    let Some(stats) = cx.run.picture.ledgers.get(usize::from(n)) else { return Html::default() };
    let middle = cx.run.scene.frame_of(n).app_row.0;
    let (left, half, is_half) =
        (x - width / 2.0, HALF_HEIGHT, cx.run.scene.sentinel_side.is_some());
    let about_lost = page.staging.layers.is_some() && page.staging.shows(&Layer::Lost);
    let lost = about_lost && stats.lost > 0;
    let both = lost && stats.errors > 0 && !page.staging.sparse && width > 400.0;
    // The ticks go between the name and the count, which are larger on a projector.
    let is_projector = page.settings.is_projected();
    let begins = if page.settings.narrow || is_half || is_projector { 0.35 } else { 0.29 };
    let ends = match (both, is_projector) {
        (true, _) => 0.6,
        (false, true) => 0.67,
        (false, false) => 0.73,
    };
    let (from, to) = (left + width * begins, left + width * ends);
    let past = cx.run.sim.history().until(cx.run.picture.now).iter().rev();
    let events = past.filter_map(|record| match &record.what {
        What::Client { client, event } if *client == n => Some(event),
        _ => None,
    });
    let mut lost_writes = Vec::new();
    let writes = events.filter_map(|event| match event {
        ClientEvent::Acked { write } if lost_writes.contains(write) => Some("write lost"),
        ClientEvent::Acked { .. } => Some("write"),
        ClientEvent::Error { .. } => Some("write error"),
        ClientEvent::LostWrite { write, .. } => {
            lost_writes.push(*write);
            None
        }
        ClientEvent::Sent { .. }
        | ClientEvent::Copied { .. }
        | ClientEvent::Moved { .. }
        | ClientEvent::Stale { .. }
        | ClientEvent::MapLoaded(_) => None,
    });
    let mut paths =
        [("write", String::new()), ("write error", String::new()), ("write lost", String::new())];
    // The projector font leaves no room for ticks in a half-width box.
    let capacity = match (is_projector && is_half, lost) {
        (true, _) => 0,
        (false, true) => WRITES_MAX,
        (false, false) => WRITES,
    };
    let writes: Vec<&str> = writes.take(capacity).collect();
    let first_lost = writes.iter().rposition(|class| *class == "write lost");
    let shown = first_lost.map_or(WRITES, |at| WRITES.max(at + 10));
    let step = (to - from) / f64::from(u32::try_from(shown).unwrap_or(1));
    for (at, class) in (0_u32..).zip(writes.into_iter().take(shown)) {
        let x = to - f64::from(at) * step;
        let half = if class == "write" { 5.0 } else { 11.0 };
        if let Some((_, path)) = paths.iter_mut().find(|(name, _)| *name == class) {
            path.push_str(&format!("M{x:.1} {}v{}", middle - half, half * 2.0));
        }
    }
    let errors = t!(w, "app-errors", n = stats.errors);
    let count = match (lost, both) {
        (false, _) => errors,
        (true, false) => t!(w, "app-lost", n = stats.lost),
        (true, true) => format!("{errors}{}{}", t!(w, "list"), t!(w, "app-lost", n = stats.lost)),
    };
    let class = classes!(
        "app",
        stats.failing.then_some("failing"),
        about_lost.then_some("about-lost"),
        page.staging.dim_class(Highlight::App)
    );
    html! {
        <g
            {class}
            data-testid="application"
            data-failing={stats.failing.to_string()}
            data-errors={stats.errors.to_string()}
            data-lost={stats.lost.to_string()}
        >
            <rect class="program" x={left.to_string()} y={(middle - half).to_string()} width={width.to_string()} height="48" rx="24" />
            <text class="name" x={(left + 20.0).to_string()} y={(middle + 5.0).to_string()}>{ t!(w, "application") }</text>
            { for paths.into_iter().map(|(class, d)| html! { <path {class} {d} /> }) }
            <text class="count" x={(left + width - 20.0).to_string()} y={(middle + 5.0).to_string()} text-anchor="end">{ count }</text>
        </g>
    }
}

/// Returns the baseline of the transcript's last line: as low as possible, so that a long
/// transcript covers no node.
fn transcript_bottom(cx: ViewContext<'_>) -> f64 {
    let frame = &cx.run.scene.frame;
    (frame.size.1 - frame.font_size * 0.4).min(frame.app_row.0 + frame.font_size * 1.4)
}

/// Draws a transcript of commands and replies, with the last line at `bottom`.
fn transcript(cx: ViewContext<'_>, exchanges: &[&CommandExchange], bottom: f64) -> Html {
    let frame = cx.run.scene.frame;
    let x = frame.centre.0.to_string();
    let row = frame.font_size * if cx.page.settings.is_projected() { 0.8 } else { 1.12 };
    // A command that was sent to every node is shown once.
    let servers = cx.run.scene.nodes.len();
    let is_first = |at: usize| at == 0 || exchanges[at - 1].args != exchanges[at].args;
    let to_all = |args: &[String]| {
        servers > 1 && exchanges.iter().filter(|exchange| exchange.args == args).count() >= servers
    };
    let shown = (0..exchanges.len()).filter(|at| is_first(*at) || !to_all(&exchanges[*at].args));
    let exchanges: Vec<&CommandExchange> = shown.map(|at| exchanges[at]).collect();
    let first = exchanges.len().saturating_sub(if cx.page.staging.sparse { 3 } else { LINES_MAX });
    let mut y = bottom;
    let lines = exchanges[first..].iter().rev().map(|exchange| {
        let command = format_command(cx, exchange);
        let reply = exchange.answer.as_ref().map(|reply| truncate_reply(cx, reply, REPLY_CHARS_MAX));
        let length = command.chars().count() + reply.as_ref().map_or(0, |a| a.chars().count());
        // A long reply gets its own line.
        let is_long = length > if cx.page.staging.sparse { 34 } else { 76 };
        let at = if is_long { y - row } else { y };
        y = at - row;
        html! {
            <text class="code transcript-line" x={x.clone()} y={at.to_string()} text-anchor="middle">
                <tspan class="unit">
                    if to_all(&exchange.args) { { t!(cx.messages, "to-all") } } else { { cx.run.picture.port(exchange.host) } }{ "> " }
                </tspan>
                { command }
                if let Some(reply) = reply {
                    if is_long {
                        <tspan class="reply-text" x={x.clone()} dy={row.to_string()}>{ reply }</tspan>
                    } else {
                        <tspan class="reply-text" dx="10">{ reply }</tspan>
                    }
                }
            </text>
        }
    });
    html! { <g data-testid="typed">{ for lines.collect::<Vec<_>>().into_iter().rev() }</g> }
}

/// Formats a command as typed, with a short description in place of each node ID.
pub(super) fn format_command(cx: ViewContext<'_>, exchange: &CommandExchange) -> String {
    let word = |word: &String| {
        let host = word.strip_prefix("@n").and_then(|n| n.parse().ok());
        host.map_or_else(
            || console::quote_arg(word),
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
    let max_chars = if sparse { max_chars.min(34) } else { max_chars };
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

/// Draws the reader's client with its slot map and latest requests.
fn client(cx: ViewContext<'_>, reader: &ReaderClient) -> Html {
    let (page, w) = (cx.page, cx.messages);
    let frame = cx.run.scene.frame;
    let exchanges = &cx.run.details.exchanges;
    let narrow = page.settings.narrow;
    let (admin_commands, client_commands): (Vec<&CommandExchange>, Vec<&CommandExchange>) =
        exchanges.iter().partition(|exchange| exchange.is_admin());
    // A phone has room for the client or the admin commands, but not both.
    if narrow && !page.staging.is_in_focus(Highlight::You) {
        return transcript(cx, &admin_commands, frame.app_row.0 + 14.0);
    }
    let (x, y, width, height) =
        reader_client::client_box(&frame, narrow, page.settings.is_projected());
    let (map_x, map_width) = (x + 24.0, width - 48.0);
    let (name_y, map_y) = if narrow { (y + 21.0, y + 30.0) } else { (y + 31.0, y + height - 38.0) };
    let notes = reader.map.ranges().iter().map(|(from, to, owner)| {
        let left = map_x + on_ruler(u32::from(from.get()), map_width);
        let span = on_ruler(u32::from(to.get()) - u32::from(from.get()) + 1, map_width);
        let shard = cx.run.picture.by_port(owner.port).and_then(|host| cx.run.picture.letter(host));
        // A single slot would be too thin to see, so draw it wider and taller.
        let (width, overhang) = if span < 4.0 { (5.0, 4.0) } else { (span, 0.0) };
        let piece = html! {
            <rect class={classes!("band", ViewContext::shard_class(shard), (overhang > 0.0).then_some("single"))} x={left.to_string()} y={(map_y - overhang).to_string()} width={width.to_string()} height={(12.0 + 2.0 * overhang).to_string()} />
        };
        (overhang > 0.0, piece)
    });
    let mut notes: Vec<(bool, Html)> = notes.collect();
    notes.sort_by_key(|(single, _)| *single);
    let caption = if reader.map.ranges().is_empty() {
        t!(w, "knows-port", port = reader.last_server.port.to_string())
    } else {
        t!(w, "slot-map-of-it")
    };
    html! {
        <g class={classes!("you", page.staging.dim_class(Highlight::You))} data-testid="client" data-notes={reader.map.ranges().len().to_string()}>
            { requests::requests(cx, &client_commands, (x, y, width)) }
            if !page.staging.sparse && !admin_commands.is_empty() { { admin_transcript(cx, &admin_commands) } }
            <rect class="program" x={x.to_string()} y={y.to_string()} width={width.to_string()} height={height.to_string()} rx="20" />
            <text class="name" x={map_x.to_string()} y={name_y.to_string()}>{ t!(w, "your-program") }</text>
            <text class="small" x={(map_x + map_width).to_string()} y={name_y.to_string()} text-anchor="end">{ caption }</text>
            <rect class="notes" x={map_x.to_string()} y={map_y.to_string()} width={map_width.to_string()} height="12" rx="2" />
            { for notes.into_iter().map(|(_, piece)| piece) }
        </g>
    }
}

/// Draws admin commands below the slot ruler, apart from the client's requests.
fn admin_transcript(cx: ViewContext<'_>, exchanges: &[&CommandExchange]) -> Html {
    let frame = cx.run.scene.frame;
    let (x, top) =
        (frame.ruler.0 + frame.ruler.2, frame.ruler.1 + frame.ruler.3 + frame.font_size * 2.0);
    let first = exchanges.len().saturating_sub(LINES_MAX);
    let lines = (1_u32..).zip(&exchanges[first..]).map(|(row, exchange)| {
        html! {
            <text class="code transcript-line" x={x.to_string()} y={(top + f64::from(row) * frame.font_size * 1.12).to_string()} text-anchor="end">
                <tspan class="unit">{ cx.run.picture.port(exchange.host) }{ "> " }</tspan>{ format_command(cx, exchange) }
                if let Some(answer) = &exchange.answer { <tspan class="reply-text" dx="10">{ truncate_reply(cx, answer, REPLY_CHARS_MAX) }</tspan> }
            </text>
        }
    });
    html! {
        <g data-testid="typed">
            <text class="small" x={x.to_string()} y={top.to_string()} text-anchor="end">{ t!(cx.messages, "done-by") }</text>
            { for lines }
        </g>
    }
}
