//! One node's state and its view of the cluster, in the style of `CLUSTER NODES`.

use yew::prelude::*;

use slotscope_core::{
    node::{Health, MasterLink, PeerView, Snapshot},
    sim::HostIdx,
};

use super::{ViewContext, status};
use crate::{
    i18n::format_seconds,
    scene::{Role, id_of},
    t,
};

/// The card of a node.
pub(super) fn node_card(cx: ViewContext<'_>, host: HostIdx) -> Html {
    let w = cx.messages;
    let port = cx.run.picture.port(host);
    let machine = cx.run.picture.hosts.get(usize::from(host.0));
    let name = machine.and_then(|machine| machine.runs.own_name());
    let id = id_of(&cx.run.picture, host).map(|id| id.to_string());
    let id = id.into_iter().chain(name.map(Into::into)).collect::<Vec<String>>().join(" ");
    let Some(view) = cx.run.picture.view(host) else {
        let is_replica = cx.run.scene.node(host).is_some_and(|node| node.role == Role::Replica);
        return html! {
            <div class="node-card">
                <p class="mono id">{ id }</p>
                <p data-testid="stopped">{ match cx.run.scene.node(host).and_then(|node| status::find_successor(cx, node)) {
                    Some(new) => t!(w, "node-stopped-replaced", port = port.to_string(), new = new.port.to_string()),
                    None if is_replica => t!(w, "node-stopped-copy"),
                    None if cx.run.picture.is_persistent => t!(w, "node-stopped-keeps"),
                    None => t!(w, "node-stopped"),
                } }</p>
            </div>
        };
    };
    html! {
        <div class="node-card">
            <p class="mono id">{ id }</p>
            { facts(cx, view) }
            <p><code>{ format!("redis-cli -p {port} CLUSTER NODES") }</code></p>
            <div class="node-lines">
                { for view.peers.iter().map(|peer| peer_row(cx, view, peer)) }
            </div>
        </div>
    }
}

fn facts(cx: ViewContext<'_>, view: &Snapshot) -> Html {
    let (w, now) = (cx.messages, cx.run.picture.now);
    let row = |term: String, value: String| {
        html! { <><dt>{ term }</dt><dd>{ value }</dd></> }
    };
    let state = if view.serving.ok { "ok" } else { "fail" };
    let link = match view.repl.link {
        MasterLink::None => None,
        MasterLink::Up => Some(t!(w, "fact-link-up")),
        MasterLink::Syncing => Some(t!(w, "node-link-syncing")),
        MasterLink::Down(since) => {
            Some(t!(w, "node-link-down", seconds = format_seconds(now.ms_since(since))))
        }
    };
    html! {
        <dl class="facts">
            { row("cluster_state".into(), state.into()) }
            { row("currentEpoch".into(), view.current_epoch.to_string()) }
            { row("configEpoch".into(), view.config_epoch.to_string()) }
            { row("lastVoteEpoch".into(), view.last_vote_epoch.to_string()) }
            { row(t!(w, "fact-offset"), w.format_number(view.repl.offset)) }
            { row(t!(w, "fact-keys"), w.format_number(view.keys)) }
            { row("cluster-node-timeout".into(), format!("{} ms", view.node_timeout_ms)) }
            if let Some(link) = link { { row(t!(w, "fact-link"), link) } }
        </dl>
    }
}

/// Renders a `CLUSTER NODES` row. Ages replace timestamps, because the simulator has no wall clock.
pub(super) fn peer_row(cx: ViewContext<'_>, view: &Snapshot, peer: &PeerView) -> Html {
    let w = cx.messages;
    let mut flags: Vec<&str> = Vec::new();
    if peer.id == view.id {
        flags.push("myself");
    }
    flags.push(if peer.is_replica { "slave" } else { "master" });
    match peer.health {
        Health::Ok => {}
        Health::Pfail => flags.push("fail?"),
        Health::Fail => flags.push("fail"),
    }
    if peer.handshake {
        flags.push("handshake");
    }
    if peer.noaddr {
        flags.push("noaddr");
    }
    if peer.nofailover {
        flags.push("nofailover");
    }
    let master = peer.master.map_or_else(|| "-".into(), |id| cx.run.picture.name(id));
    let slots: Vec<String> = peer.slots.iter().map(|(a, b)| format!("{a}-{b}")).collect();
    let link = if peer.linked || peer.id == view.id { "connected" } else { "disconnected" };
    let name = cx.run.picture.name(peer.id);
    let title = format!("{} {}", peer.id, peer.addr.map(|a| a.to_string()).unwrap_or_default());
    let age = peer
        .pong_received
        .filter(|_| peer.id != view.id)
        .map(|at| t!(w, "pong-age", seconds = format_seconds(cx.run.picture.now.ms_since(at))));
    html! {
        <div class={classes!("node-line", super::stage::health_id(peer.health))} {title}
            data-testid="node-line" data-node={name.clone()}>
            <b>{ name }</b>
            <span class="mono">
                { format!("{} {} {} {} {}", flags.join(","), master, peer.config_epoch, link, slots.join(" ")) }
            </span>
            if let Some(age) = age { <small>{ age }</small> }
        </div>
    }
}
