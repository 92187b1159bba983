//! Draws one node. Shape and outline show its state, hue shows its shard, and a title describes
//! both.

use slotscope_core::node::{Health, MasterLink};
use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use super::{
    super::{app::Event, shard_letter},
    ViewContext, beliefs, marks, node_labels, sentinels,
};
use crate::{
    i18n,
    model::{LessonMsg, Msg, Route, Side, Tool},
    scene::{NodeGlyph, Rect, Role, Scene, frame::FONT_SIZE_MIN},
    t,
};

/// The gap between a node and the outline of its machine.
const MACHINE_MARGIN: f64 = 16.0;

/// Draws a node and its decorations.
pub(super) fn node(cx: ViewContext<'_>, n: &NodeGlyph) -> Html {
    let (page, staging) = (cx.page, &cx.page.staging);
    let (x, y) = n.position.centre();
    let selected = cx.run.selected == Some(n.host);
    let far = matches!(&cx.run.tool, Tool::Partition(sides)
        if sides.get(usize::from(n.host.0)) == Some(&Side::Far));
    let unknown = beliefs::is_unknown(cx, n);
    let shows_owners = staging.shows(&Layer::Owners);
    let in_lab = page.route.shows_all();
    let class = classes!(
        "node",
        if n.is_stale_master { Role::Voter.id() } else { n.role.id() },
        if shows_owners { ViewContext::shard_class(n.shard) } else { "shard-none".into() },
        // A node without slots is only styled differently once other nodes own slots.
        (n.role == Role::Empty
            && !n.is_stale_master
            && n.up
            && cx.run.scene.voters > 0
            && shows_owners)
            .then_some("apart"),
        (!n.up).then_some("dead"),
        n.frozen.then_some("frozen"),
        ((in_lab || staging.shows(&Layer::Lids)) && n.up && n.refuses_clients).then_some("closed"),
        selected.then_some("selected"),
        far.then_some("far"),
        unknown.then_some("unknown"),
        dim_class(cx, n),
        (staging.hovered == Some(n.port)).then_some("pointed"),
        (!n.position.fits_port()).then_some("nameless"),
    );
    let text = describe_node(cx, n);
    // Where the arrow keys move between the servers, only one of them is a tab stop.
    let has_arrow_keys = page.lesson.is_free() || in_lab;
    let is_interactive = has_arrow_keys || cx.page.shows_terminal();
    let shown = || cx.run.scene.nodes.iter().filter(|node| node.is_shown()).map(|node| node.host);
    let tab_stop = shown().find(|host| cx.run.selected == Some(*host)).or_else(|| shown().next());
    let is_tab_stop = !has_arrow_keys || tab_stop == Some(n.host);
    let (host, port) = (n.host, n.port);
    let onclick = cx.link.callback(move |e: MouseEvent| {
        e.stop_propagation();
        Event::Page(Msg::NodeClicked(host))
    });
    let onkeydown = cx.link.batch_callback(move |e: KeyboardEvent| {
        // Where there are shortcuts, the space bar plays and pauses.
        (e.key() == "Enter" || (e.key() == " " && !has_arrow_keys)).then(|| {
            e.prevent_default();
            e.stop_propagation();
            Event::Page(Msg::NodeClicked(host))
        })
    });
    let master = n.master.map(|m| cx.run.picture.port(m).to_string()).unwrap_or_default();
    let point = |port| cx.on(Msg::Lesson(LessonMsg::Hover(port)));
    html! {
        <g
            key={port.to_string()}
            {class}
            style={format!("transform:translate({x:.1}px,{y:.1}px)")}
            role={if is_interactive { "button" } else { "img" }}
            data-answers={page.quiz_answer_for(host).is_some().then_some("true")}
            tabindex={is_interactive.then_some(if is_tab_stop { "0" } else { "-1" })}
            aria-pressed={is_interactive.then(|| selected.to_string())}
            {onclick}
            {onkeydown}
            onmouseenter={(!has_arrow_keys).then(|| point(Some(port)))}
            onmouseleave={(!has_arrow_keys).then(|| point(None))}
            data-testid="node"
            data-node={port.to_string()}
            data-role={n.role.id()}
            data-new-master={n.is_new_master.to_string()}
            data-master={master}
            data-shard={shard_letter(n.shard)}
            data-health={health_id(n.health)}
            data-up={n.up.to_string()}
            data-frozen={n.frozen.to_string()}
            data-known={(!unknown).to_string()}
            data-epoch={n.epoch.map(|e| e.to_string()).unwrap_or_default()}
            data-selected={selected.to_string()}
        >
            <title>{ text }</title>
            <circle class="touch" r={(cx.run.scene.layout.radius * 1.3).to_string()} />
            if has_machine(cx, n) { { machine(cx, n) } }
            { body(cx, n) }
            { names(cx, n, shows_owners) }
            if n.frozen { { pause_icon(n.position.r) } }
            { marks::marks(cx, n, selected) }
        </g>
    }
}

/// The rectangle around a node and its decorations.
pub(super) fn extent(cx: ViewContext<'_>, n: &NodeGlyph) -> Rect {
    let r =
        if has_machine(cx, n) { n.position.r + MACHINE_MARGIN } else { marks::outer_radius(cx, n) };
    let stretch = if n.role == Role::Sentinel { sentinels::EYE_ASPECT_RATIO } else { 1.0 };
    let has_dial = n.wait.is_some() && cx.page.staging.shows(&Layer::Wait);
    Rect::centred(n.position.centre(), (2.0 * r * stretch, 2.0 * r)).grown(if has_dial {
        8.0
    } else {
        0.0
    })
}

/// The font size of the ports, which shrinks with the servers.
pub(super) fn port_size(scene: &Scene) -> f64 {
    (scene.layout.radius * 0.54).floor().clamp(FONT_SIZE_MIN, scene.frame.font_size)
}

/// The font size of the shard letters.
pub(super) fn letter_size(scene: &Scene) -> f64 {
    (port_size(scene) * 0.7).ceil().max(FONT_SIZE_MIN)
}

fn has_machine(cx: ViewContext<'_>, n: &NodeGlyph) -> bool {
    cx.page.staging.shows(&Layer::Machines)
        && cx.run.scene.two_machines.is_none()
        && (!n.up || is_subject(cx, n))
}

/// Draws the pause icon below the name of a frozen node.
fn pause_icon(r: f64) -> Html {
    let (x, y, long) = (r * 0.13, r * 0.36, r * 0.36);
    html! { <path class="bars" d={format!("M-{x:.1} {y:.1}v{long:.1}M{x:.1} {y:.1}v{long:.1}")} /> }
}

/// Returns the stable `data-health` value that tests use.
pub(in super::super) const fn health_id(health: Health) -> &'static str {
    match health {
        Health::Ok => "ok",
        Health::Pfail => "pfail",
        Health::Fail => "fail",
    }
}

/// Draws a master as a disc, and a replica as a square filled in proportion to its data.
fn body(cx: ViewContext<'_>, n: &NodeGlyph) -> Html {
    let r = n.position.r;
    if n.role == Role::Sentinel {
        return sentinels::eye(n);
    }
    if n.role != Role::Replica {
        return html! {
            <>
                <circle class="body" r={r.to_string()} />
                if n.up { <circle class="shard-texture" r={(r * 0.9).to_string()} /> }
                else { <circle class="plate" r={(r * 0.74).to_string()} /> }
            </>
        };
    }
    let (corner, side) = ((-r).to_string(), (2.0 * r).to_string());
    let fill_height = 2.0 * r * marks::replicated_fraction(cx, n);
    html! {
        <>
            <rect class="body" x={corner.clone()} y={corner.clone()} width={side.clone()} height={side.clone()} rx={(r * 0.31).to_string()} />
            if n.up {
                <rect class="held" x={corner} y={(r - fill_height).to_string()} width={side} height={fill_height.to_string()} clip-path="url(#vessel)" />
            } else {
                <rect class="plate" x={(-r * 0.76).to_string()} y={(-r * 0.76).to_string()} width={(r * 1.52).to_string()} height={(r * 1.52).to_string()} rx="6" />
            }
        </>
    }
}

/// Returns the class that dims a node that is not highlighted or, when the lesson follows gossip,
/// has not received it yet. A new master is never dimmed.
pub(super) fn dim_class(cx: ViewContext<'_>, n: &NodeGlyph) -> Option<&'static str> {
    let staging = &cx.page.staging;
    if staging.gossip_subject().and_then(|port| cx.run.picture.by_port(port)).is_none() {
        return staging.dim_class(Highlight::Node(n.port)).filter(|_| !(n.is_new_master && n.up));
    }
    (!beliefs::knows_gossip_subject(cx, n)).then_some("pale")
}

/// Whether `n` is a master that the lesson highlights with a ring.
fn is_subject(cx: ViewContext<'_>, n: &NodeGlyph) -> bool {
    let staging = &cx.page.staging;
    n.role == Role::Voter && staging.ringed && staging.highlights.contains(&Highlight::Node(n.port))
}

/// Draws the machine around a node. It stays on when the process dies, unless the power failed.
fn machine(cx: ViewContext<'_>, n: &NodeGlyph) -> Html {
    // A power failure shows as a stopped process with a cut outbound link.
    let is_powered_off = !n.up && cx.run.scene.cuts.iter().any(|(from, _)| *from == n.host);
    let half = n.position.r + MACHINE_MARGIN;
    let text =
        if is_powered_off { t!(cx.messages, "machine-off") } else { t!(cx.messages, "machine-on") };
    html! {
        <g class={if is_powered_off { "machine dark" } else { "machine" }}>
            <rect x={(-half).to_string()} y={(-half).to_string()} width={(2.0 * half).to_string()} height={(2.0 * half).to_string()} rx="10" />
            <text class="small" y={(-half - 8.0).to_string()} text-anchor="middle">{ text }</text>
        </g>
    }
}

fn names(cx: ViewContext<'_>, n: &NodeGlyph, shows_owners: bool) -> Html {
    let size = port_size(&cx.run.scene);
    let has_room =
        cx.run.scene.layout.radius >= cx.run.scene.frame.font_size.max(20.0) * 1.2 && !n.frozen;
    let is_lettered = shows_owners && has_room && sentinels::shows_shard_letter(cx, n);
    let letter = match (&cx.page.route, n.role) {
        // A first-time visitor does not know shards yet.
        (Route::Start, _) if !n.up => t!(cx.messages, "start-role-dead"),
        (Route::Start, Role::Replica) => t!(cx.messages, "start-role-replica"),
        (Route::Start, Role::Voter) => t!(cx.messages, "start-role-master"),
        // A lesson calls its applications A and B, too.
        (route, _) if route.is_lesson() && cx.page.staging.shows(&Layer::Apps) => String::new(),
        _ if is_lettered => shard_letter(n.shard),
        _ => String::new(),
    };
    let y = if letter.is_empty() { size * 0.36 } else { size * 0.68 };
    html! {
        <>
            if !letter.is_empty() { <text class="letter" y={(-size * 0.42).to_string()}>{ letter }</text> }
            <text class="port" y={y.to_string()}>{ n.port }</text>
        </>
    }
}

/// Describes a node in one sentence, for screen readers.
pub(super) fn describe_node(cx: ViewContext<'_>, n: &NodeGlyph) -> String {
    let (w, page) = (cx.messages, cx.page);
    let port = n.port.to_string();
    if !page.staging.shows(&Layer::Owners) {
        return port;
    }
    let shard = shard_letter(n.shard);
    let mut text = match (n.role, n.master) {
        (Role::Voter, _) => t!(w, "node-master", port = port, shard = shard),
        (Role::Replica, Some(master)) => t!(
            w,
            "node-replica",
            port = port,
            master = cx.run.picture.port(master).to_string(),
            shard = shard
        ),
        (Role::Replica, None) => t!(w, "node-replica-lost", port = port),
        (Role::Empty, _) if n.is_stale_master => t!(w, "stage-node-stale", port = port),
        (Role::Empty, _) => t!(w, "node-empty", port = port),
        (Role::Standalone, _) => t!(w, "node-lone", port = port),
        (Role::Sentinel, _) => t!(w, "node-watcher", port = port),
    };
    let mut add = |more: String| {
        text.push_str(&t!(w, "and"));
        text.push_str(&more);
    };
    if !n.up {
        add(node_labels::down_label(cx));
    }
    if n.is_new_master && n.up {
        add(t!(w, "stage-new-master"));
    }
    if n.frozen {
        add(t!(w, "caption-frozen"));
    }
    if let Some(halo) = n.halo.as_ref().filter(|_| page.staging.shows(&Layer::Halo)) {
        add(if halo.closed {
            t!(w, "caption-fail", n = n.fail_views)
        } else {
            let (n, of) = (halo.filled(), halo.segments.len());
            t!(w, "caption-pfail", n = n, of = of, needed = halo.needed)
        });
    }
    // Only the lab mentions epochs, offsets and refusing clients.
    if !page.route.shows_all() {
        return text;
    }
    let host = cx.run.picture.hosts.get(usize::from(n.host.0));
    if let Some(name) = host.and_then(|host| host.runs.own_name()) {
        add(name.into());
    }
    if n.refuses_clients {
        add(t!(w, "lid"));
    }
    if let Some(epoch) = n.epoch {
        add(t!(w, "node-epoch", epoch = epoch));
    }
    if let Some(repl) = &n.repl {
        add(match repl.link {
            MasterLink::Up => {
                t!(
                    w,
                    "node-link-up",
                    offset = w.format_number(repl.offset),
                    gap = repl.lag().unwrap_or(0)
                )
            }
            MasterLink::Syncing => t!(w, "node-link-syncing"),
            MasterLink::Down(since) => {
                let for_ms = cx.run.picture.now.ms_since(since);
                t!(w, "node-link-down", seconds = i18n::format_seconds(for_ms))
            }
            MasterLink::None => String::new(),
        });
    }
    text
}
