//! The view of a live cluster: its events, its status, and each node's replies. Replies are
//! labelled with their command and age, because a cluster has no consistent snapshot.

use slotscope_core::sim::HostIdx;
use yew::prelude::*;

use super::{ViewContext, explain::state_line, node_card, sentence, stage, status};
use crate::{
    i18n::format_seconds,
    model::{AttachState, Msg},
    platform,
    scene::Role,
    source::report::ClusterEvent,
    t,
};

/// An example of the command that attaches this page to a cluster.
const COMMAND: &str = "slotscope attach 127.0.0.1:7000";
/// The `CLUSTER INFO` fields to show.
const CLUSTER_INFO_FIELDS: &[&str] =
    &["cluster_state", "cluster_current_epoch", "cluster_my_epoch"];
const REPLICATION_FIELDS: &[&str] = &[
    "role",
    "master_port",
    "master_link_status",
    "slave_repl_offset",
    "master_repl_offset",
    "connected_slaves",
];

/// Renders the attach screen.
pub(super) fn attach(cx: ViewContext<'_>, canvas: &NodeRef) -> Html {
    let (w, attached) = (cx.messages, &cx.page.attached);
    let state = match attached.connection {
        AttachState::Connecting => return Html::default(),
        AttachState::Absent => return attach_instructions(cx),
        AttachState::Connected => "here",
        AttachState::Lost => "lost",
    };
    let is_lost = attached.connection == AttachState::Lost;
    html! {
        <>
            <main class="text-column attach-column" data-testid="attach" data-state={state}>
                <h1 class="attach-title">{ t!(w, "attach-of", at = attached.cluster.report.through.as_str()) }</h1>
                <div class="attach-status" tabindex="0">
                    <div>
                        { event_list(cx) }
                        { for headline(cx).filter(|_| !is_lost) }
                        <p class="say" data-testid="now" aria-live="polite">{ sentence(cx, &status_text(cx, is_lost)) }</p>
                    </div>
                </div>
                <div class="action-area" tabindex="0">
                    if is_lost {
                        <p class="aside">{ t!(w, "attach-again") }</p>
                        <code class="command">{ format!("slotscope attach {}", attached.cluster.report.through) }</code>
                    } else if let Some(host) = cx.run.selected {
                        { card(cx, host) }
                    } else {
                        <p class="aside">{ sentence(cx, &t!(w, "attach-by-hand")) }</p>
                        <button class="main quiet" data-testid="attach-copy" onclick={cx.on(Msg::SimulateLiveCluster)}>{ t!(w, "attach-copy") }</button>
                    }
                </div>
            </main>
            <div class="workspace">{ stage::stage(cx, canvas) }</div>
        </>
    }
}

/// Explains how to attach when no cluster is attached.
fn attach_instructions(cx: ViewContext<'_>) -> Html {
    html! {
        <main class="map logs" data-testid="attach" data-state="absent">
            <h1 class="say">{ t!(cx.messages, "attach-title") }</h1>
            <code class="command" data-testid="attach-command">{ COMMAND }</code>
            <p class="aside">{ sentence(cx, &t!(cx.messages, "attach-how")) }</p>
        </main>
    }
}

/// Whether the cluster is down, degraded or up.
fn headline(cx: ViewContext<'_>) -> Option<Html> {
    let report = &cx.page.attached.cluster.report;
    let (_, text) = report.status.iter().find(|(lang, _)| lang == cx.messages.lang().id())?;
    Some(state_line(cx, &report.state, text))
}

/// Describes the selected node, or else the cluster, in one sentence.
fn status_text(cx: ViewContext<'_>, is_lost: bool) -> String {
    let (w, scene, attached) = (cx.messages, &cx.run.scene, &cx.page.attached);
    if is_lost {
        let age = (attached.age_ms(attached.cluster.report.now_ms) / 1000).max(1);
        return t!(w, "attach-lost", seconds = age);
    }
    if let Some(node) = cx.run.selected.and_then(|host| scene.node(host)) {
        let port = node.port.to_string();
        let at_ms = attached
            .cluster
            .last_reply(usize::from(node.host.0))
            .map_or(0, |(report, _)| report.at_ms);
        return match (node.up, at_ms) {
            (true, _) => status::describe_selected(cx).unwrap_or_default(),
            (false, 0) => t!(w, "attach-never", port = port),
            (false, _) => {
                t!(w, "attach-silent", port = port, seconds = attached.age_ms(at_ms) / 1000)
            }
        };
    }
    if !scene.nodes.iter().any(|node| node.up) {
        return t!(w, "attach-nobody");
    }
    let silent =
        scene.nodes.iter().find(|node| node.role == Role::Voter && !node.up && !node.is_removed);
    match silent.filter(|_| scene.voters_up >= scene.majority || !scene.is_cluster_down()) {
        Some(node) => t!(w, "attach-missing", port = node.port.to_string()),
        // The scene omits a master without an address, so it would report this cluster as healthy.
        None if attached.cluster.report.state == "down" && !scene.is_cluster_down() => {
            String::new()
        }
        None => status::describe_cluster(cx),
    }
}

/// Lists the cluster events, newest last.
fn event_list(cx: ViewContext<'_>) -> Html {
    let name = |id: &String| {
        let id = id.parse().ok();
        id.map(|id| cx.run.picture.name(id)).unwrap_or_default()
    };
    let event = |event: &ClusterEvent| {
        let by: Vec<String> = event.by.iter().map(name).collect();
        let text = cx.messages.format(
            &format!("live-{}", event.what),
            &[
                ("who", name(&event.who).into()),
                ("of", name(&event.of).into()),
                ("by", by.join(&t!(cx.messages, "list")).into()),
                ("n", event.n.to_string().into()),
            ],
        );
        html! {
            <li data-testid="live-news" data-what={event.what.clone()} data-node={name(&event.who)}>
                <small>{ platform::format_local_time(event.at_ms) }</small><span>{ text }</span>
            </li>
        }
    };
    let events = &cx.page.attached.cluster.report.news;
    html! { <ol class="attach-events" aria-label={t!(cx.messages, "news")}>{ for events.iter().map(event) }</ol> }
}

/// Renders a node's latest replies, grouped by command.
fn card(cx: ViewContext<'_>, host: HostIdx) -> Html {
    let (w, attached) = (cx.messages, &cx.page.attached);
    let Some((report, view)) = attached.cluster.last_reply(usize::from(host.0)) else {
        return Html::default();
    };
    let silence = match report.silence.as_str() {
        "" => None,
        "nobody" => Some(t!(w, "silence-nobody")),
        "late" => Some(t!(w, "silence-late")),
        other => Some(other.to_owned()),
    };
    let age =
        t!(w, "attach-ago", seconds = format_seconds(attached.age_ms(report.at_ms) / 100 * 100));
    let source = |command: &str, reply: Html| {
        html! { <section><h4><code>{ command.to_owned() }</code>{ " · " }{ age.clone() }</h4>{ reply }</section> }
    };
    let facts = |text: &str, names: &[&str]| {
        let lines = text.lines().filter_map(|line| line.split_once(':'));
        let rows = lines.filter(|(name, _)| names.contains(name));
        let rows = rows.map(|(name, value)| html! { <><dt>{ name.to_owned() }</dt><dd>{ value.trim().to_owned() }</dd></> });
        html! { <dl class="facts">{ for rows }</dl> }
    };
    html! {
        <div class={classes!("node-card", (!report.answers).then_some("old"))} data-testid="live-card" data-answers={report.answers.to_string()}>
            <p class="mono id">{ report.id.clone() }</p>
            { for silence.map(|why| html! { <p class="aside">{ why }</p> }) }
            if let Some(view) = view {
                { source("CLUSTER NODES", view.peers.iter().map(|peer| node_card::peer_row(cx, &view, peer)).collect()) }
                { source("CLUSTER INFO", facts(&report.told.info, CLUSTER_INFO_FIELDS)) }
                { source("INFO replication", facts(&report.told.replication, REPLICATION_FIELDS)) }
            }
        </div>
    }
}
