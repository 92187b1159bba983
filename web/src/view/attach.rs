//! The view of a live cluster: its events, its status, and each node's replies. Replies are
//! labelled with their command and age, because a cluster has no consistent snapshot.

use slotscope_core::sim::HostIdx;
use yew::prelude::*;

use super::{ViewContext, explain::state_line, node_card, sentence, stage, status};
use crate::{
    i18n::seconds,
    model::{AttachState, Msg},
    platform,
    scene::Role,
    source::report::ClusterEvent,
    t,
};

/// An example of the command that attaches this page to a cluster.
const COMMAND: &str = "slotscope attach 127.0.0.1:7000";
/// The `CLUSTER INFO` fields to show.
const INFO: &[&str] = &["cluster_state", "cluster_current_epoch", "cluster_my_epoch"];
const REPLICATION: &[&str] = &[
    "role",
    "master_port",
    "master_link_status",
    "slave_repl_offset",
    "master_repl_offset",
    "connected_slaves",
];

/// Renders the attach screen.
pub(super) fn attach(s: ViewContext<'_>, canvas: &NodeRef) -> Html {
    let (w, attached) = (s.words, &s.page.attached);
    let state = match attached.bridge {
        AttachState::Asked => return Html::default(),
        AttachState::Absent => return absent(s),
        AttachState::Here => "here",
        AttachState::Lost => "lost",
    };
    let is_lost = attached.bridge == AttachState::Lost;
    html! {
        <>
            <main class="text-column lab-column" data-testid="attach" data-state={state}>
                <h1 class="views">{ t!(w, "attach-of", at = attached.living.report.through.as_str()) }</h1>
                <div class="reading node" tabindex="0">
                    <div class="whole">
                        { news(s) }
                        { for headline(s).filter(|_| !is_lost) }
                        <p class="say" data-testid="now" aria-live="polite">{ sentence(s, &so(s, is_lost)) }</p>
                    </div>
                </div>
                <div class="action-area" tabindex="0">
                    if is_lost {
                        <p class="aside">{ t!(w, "attach-again") }</p>
                        <code class="command">{ format!("slotscope attach {}", attached.living.report.through) }</code>
                    } else if let Some(host) = s.run.selected {
                        { card(s, host) }
                    } else {
                        <p class="aside">{ sentence(s, &t!(w, "attach-by-hand")) }</p>
                        <button class="main quiet" data-testid="attach-copy" onclick={s.on(Msg::CopyWanted)}>{ t!(w, "attach-copy") }</button>
                    }
                </div>
            </main>
            { stage::stage(s, canvas) }
        </>
    }
}

/// Explains how to attach when no cluster is attached.
fn absent(s: ViewContext<'_>) -> Html {
    html! {
        <main class="map logs" data-testid="attach" data-state="absent">
            <h1 class="say">{ t!(s.words, "attach-title") }</h1>
            <code class="command" data-testid="attach-command">{ COMMAND }</code>
            <p class="aside">{ sentence(s, &t!(s.words, "attach-how")) }</p>
        </main>
    }
}

/// Whether the cluster is down, degraded or up.
fn headline(s: ViewContext<'_>) -> Option<Html> {
    let report = &s.page.attached.living.report;
    let (_, text) = report.status.iter().find(|(lang, _)| lang == s.words.lang().id())?;
    Some(state_line(s, &report.state, text))
}

/// Describes the selected node, or else the cluster, in one sentence.
fn so(s: ViewContext<'_>, is_lost: bool) -> String {
    let (w, scene, attached) = (s.words, &s.run.scene, &s.page.attached);
    if is_lost {
        let age = (attached.age_ms(attached.living.report.now_ms) / 1000).max(1);
        return t!(w, "attach-lost", seconds = age);
    }
    if let Some(node) = s.run.selected.and_then(|host| scene.node(host)) {
        let port = node.port.to_string();
        let at_ms =
            attached.living.said(usize::from(node.host.0)).map_or(0, |(report, _)| report.at_ms);
        return match (node.up, at_ms) {
            (true, _) => status::of_selected(s).unwrap_or_default(),
            (false, 0) => t!(w, "attach-never", port = port),
            (false, _) => {
                t!(w, "attach-silent", port = port, seconds = attached.age_ms(at_ms) / 1000)
            }
        };
    }
    if !scene.nodes.iter().any(|node| node.up) {
        return t!(w, "attach-nobody");
    }
    let silent = scene.nodes.iter().find(|node| node.role == Role::Voter && !node.up && !node.gone);
    match silent.filter(|_| scene.voters_up >= scene.majority || !scene.is_closed()) {
        Some(node) => t!(w, "attach-missing", port = node.port.to_string()),
        // The scene omits a master without an address, so it would report this cluster as healthy.
        None if attached.living.report.state == "down" && !scene.is_closed() => String::new(),
        None => status::of_cluster(s),
    }
}

/// Lists the cluster events, newest last.
fn news(s: ViewContext<'_>) -> Html {
    let name = |id: &String| {
        let id = id.parse().ok();
        id.map(|id| s.run.picture.name(id)).unwrap_or_default()
    };
    let event = |event: &ClusterEvent| {
        let by: Vec<String> = event.by.iter().map(name).collect();
        let text = s.words.say(
            &format!("live-{}", event.what),
            &[
                ("who", name(&event.who).into()),
                ("of", name(&event.of).into()),
                ("by", by.join(&t!(s.words, "list")).into()),
                ("n", event.n.to_string().into()),
            ],
        );
        html! {
            <li data-testid="live-news" data-what={event.what.clone()} data-node={name(&event.who)}>
                <small>{ platform::time_of(event.at_ms) }</small><span>{ text }</span>
            </li>
        }
    };
    let events = &s.page.attached.living.report.news;
    html! { <ol class="news live" aria-label={t!(s.words, "news")}>{ for events.iter().map(event) }</ol> }
}

/// Renders a node's latest replies, grouped by command.
fn card(s: ViewContext<'_>, host: HostIdx) -> Html {
    let (w, attached) = (s.words, &s.page.attached);
    let Some((report, view)) = attached.living.said(usize::from(host.0)) else {
        return Html::default();
    };
    let silence = match report.silence.as_str() {
        "" => None,
        "nobody" => Some(t!(w, "silence-nobody")),
        "late" => Some(t!(w, "silence-late")),
        other => Some(other.to_owned()),
    };
    let age = t!(w, "attach-ago", seconds = seconds(attached.age_ms(report.at_ms) / 100 * 100));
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
                { source("CLUSTER NODES", view.peers.iter().map(|peer| node_card::line(s, &view, peer)).collect()) }
                { source("CLUSTER INFO", facts(&report.told.info, INFO)) }
                { source("INFO replication", facts(&report.told.replication, REPLICATION)) }
            }
        </div>
    }
}
