//! Sentences about the cluster and its servers, and the story or task that a run comes with.

use slotscope_core::node::MasterLink;
use slotscope_tutorial::{Situation, course};
use yew::prelude::*;

use super::{ViewContext, explain, prose, timeline, versions};
use crate::{
    model::{ClockMsg, Msg, START_STORY_ID, has_no_peers},
    scene::{NodeGlyph, Role},
    t,
};

/// Whether a situation is loaded and still paused at its start.
pub(super) fn is_at_situation_start(cx: ViewContext<'_>) -> bool {
    let page = cx.page;
    cx.run.situation.as_ref().is_some_and(|one| !page.playback.playing && cx.run.now() <= one.at)
}

/// Renders a situation's question and what to watch for. At the start, adds its story and play
/// button.
pub(super) fn situation_intro(cx: ViewContext<'_>, situation: &Situation) -> Html {
    let shows_story = is_at_situation_start(cx) || situation.watch.is_empty();
    html! {
        <>
            { for back_link(cx).map(|link| html! { <p class="back-link">{ link }</p> }) }
            if shows_story { <p class="aside" data-testid="story">{ situation.story.clone() }</p> }
            if !situation.watch.is_empty() {
                <p class="aside" data-testid="watch"><b>{ t!(cx.messages, "watch-for") }</b>{ situation.watch.clone() }</p>
            }
            <p class="ask">{ situation.question.clone() }</p>
            // At the start, the version facts would reveal the answer.
            if !is_at_situation_start(cx) && cx.run.twin().is_none() { { versions::fact_block(cx, &versions::facts_in_lines(cx, &situation.versions)) } }
            if is_at_situation_start(cx) { { start_button(cx) } }
            { for explain::incident_facts(cx) }
        </>
    }
}

/// Renders the button that starts a situation.
fn start_button(cx: ViewContext<'_>) -> Html {
    html! {
        <button class="site-button filled" data-testid="begin" onclick={cx.on(Msg::Clock(ClockMsg::TogglePlay))}>
            { timeline::icon("M5 3v14l12-7z") }{ t!(cx.messages, "press-play") }
        </button>
    }
}

/// Names the nodes whose disk is full, if any.
pub(super) fn full_disks(cx: ViewContext<'_>) -> Option<String> {
    let full = cx.run.picture.hosts.iter().filter(|machine| machine.disk_full && !machine.gone);
    let ports: Vec<String> = full.map(|machine| machine.port.to_string()).collect();
    (!ports.is_empty())
        .then(|| t!(cx.messages, "now-disk-full", ports = ports.join(&t!(cx.messages, "list"))))
}

/// Renders the task that a lesson set for the Lab, with a link back.
pub(super) fn lab_task(cx: ViewContext<'_>) -> Option<Html> {
    let lesson = &cx.page.lesson;
    let lab_task = cx.run.lab_task.as_ref()?;
    let (link, stop) = (lesson.screen()?.next_links.get(lab_task.link_index)?, lesson.stop()?);
    Some(html! {
        <p class="ask lab-task" data-testid="errand" data-done={lab_task.is_done.to_string()}>
            if lab_task.is_done { { "✓ " }{ prose::spans(cx, stop, &link.success_text) } }
            else { { prose::spans(cx, stop, &link.label) } }
            <span class="task-links">
                { for back_link(cx) }
                if cx.page.limiting_task().is_some() {
                    <button class="link" data-testid="all-tools" onclick={cx.on(Msg::ShowAllTools)}>{ t!(cx.messages, "all-tools") }</button>
                }
            </span>
        </p>
    })
}

/// Renders a link to the most recent lesson.
pub(super) fn back_link(cx: ViewContext<'_>) -> Option<Html> {
    let id = &cx.page.lesson.player.as_ref()?.lesson().id;
    (id != START_STORY_ID).then(|| html! {
        <a class="link" href={cx.links.fragment(&format!("#/learn/{id}"))}>{ t!(cx.messages, "back-to-lesson", n = course::shown_number(id)) }</a>
    })
}

/// Describes the selected node, if any.
pub(super) fn describe_selected(cx: ViewContext<'_>) -> Option<String> {
    let node = cx.run.selected.and_then(|host| cx.run.scene.node(host));
    node.filter(|node| !node.is_removed).map(|node| describe_node(cx, node))
}

/// Returns the node that took over a dead master's slots.
pub(super) fn find_successor<'a>(cx: ViewContext<'a>, dead: &NodeGlyph) -> Option<&'a NodeGlyph> {
    let was_master = !dead.up && !matches!(dead.role, Role::Voter | Role::Replica);
    let is_successor = |other: &&NodeGlyph| {
        other.role == Role::Voter && other.shard.is_some() && other.shard == dead.shard
    };
    cx.run.scene.nodes.iter().find(is_successor).filter(|_| was_master)
}

fn describe_node(cx: ViewContext<'_>, node: &NodeGlyph) -> String {
    let (w, picture) = (cx.messages, &cx.run.picture);
    let port = node.port.to_string();
    let copies: Vec<String> = cx
        .run
        .scene
        .nodes
        .iter()
        .filter(|other| {
            other.master == Some(node.host) && !other.is_removed && (other.up || !node.up)
        })
        .map(|other| other.port.to_string())
        .collect();
    let names = copies.join(&t!(w, "list"));
    let mut nodes = cx.run.scene.nodes.iter();
    let has_live_replica = nodes.any(|other| other.master == Some(node.host) && other.up);
    match (node.role, node.up) {
        (_, true) if node.frozen => t!(w, "now-frozen", port = port),
        (Role::Voter | Role::Empty, true) if cx.run.is_in_minority(node.host) => {
            let id = if node.refuses_clients { "now-minority-closed" } else { "now-minority-open" };
            t!(w, id, port = port)
        }
        (_, true) if cx.run.replacement_of(node.host).is_some() => t!(w, "now-stale", port = port),
        (Role::Voter, true) if node.refuses_clients => t!(w, "now-master-closed", port = port),
        (Role::Voter, true) if copies.is_empty() => t!(w, "now-master-alone", port = port),
        (Role::Voter, true) => {
            let mut replicas =
                cx.run.scene.nodes.iter().filter(|it| it.master == Some(node.host) && it.up);
            let id = if replicas.all(|it| is_replicating(cx, it)) {
                "now-master"
            } else {
                "now-master-unsynced"
            };
            t!(w, id, port = port, n = copies.len())
        }
        (Role::Voter, false) if copies.is_empty() => t!(w, "now-dead-alone", port = port),
        (Role::Voter, false) if !has_live_replica => t!(w, "now-dead-all", port = port),
        (Role::Voter, false) => t!(w, "now-dead", port = port, n = copies.len(), copies = names),
        (Role::Replica, false) => t!(w, "now-dead-replica", port = port),
        (_, false) => match find_successor(cx, node) {
            Some(new) => t!(w, "now-replaced", port = port, new = new.port.to_string()),
            None => t!(w, "now-off", port = port),
        },
        (Role::Replica, true) => match node.master {
            Some(master) => {
                let id =
                    if is_replicating(cx, node) { "now-replica" } else { "now-replica-unsynced" };
                t!(w, id, port = port, master = picture.port(master).to_string())
            }
            None => t!(w, "now-lost", port = port),
        },
        (Role::Empty, true) if has_no_peers(picture, node.host) => {
            t!(w, "now-stranger", port = port)
        }
        (Role::Empty, true) => t!(w, "now-empty", port = port),
        (Role::Standalone, true) => t!(w, "node-lone", port = port),
        (Role::Sentinel, true) => t!(w, "node-watcher", port = port),
    }
}

/// Whether writes reach a replica now. Its own report stays "up" for a while after a fault.
fn is_replicating(cx: ViewContext<'_>, replica: &NodeGlyph) -> bool {
    let scene = &cx.run.scene;
    let side = |node: &NodeGlyph| scene.sides.get(usize::from(node.host.0));
    let master =
        replica.repl.filter(|it| it.link == MasterLink::Up).and_then(|it| scene.node(it.master));
    master.is_some_and(|master| {
        master.up
            && !master.frozen
            && !replica.frozen
            && side(master) == side(replica)
            && !scene.cuts.contains(&(master.host, replica.host))
    })
}

/// Describes the cluster: the cause of an outage, or else a missing master, or else its size.
pub(super) fn describe_cluster(cx: ViewContext<'_>) -> String {
    let (w, scene) = (cx.messages, &cx.run.scene);
    // Ignore nodes that have not joined the cluster.
    let outside = |node: &NodeGlyph| {
        scene.voters > 0 && node.role == Role::Empty && has_no_peers(&cx.run.picture, node.host)
    };
    let here = scene.nodes.iter().filter(|node| !node.is_removed && !outside(node));
    let (running, closed) =
        here.clone().filter(|n| n.up).fold((0_u64, 0_u64), |(all, closed), node| {
            (all + 1, closed + u64::from(node.refuses_clients))
        });
    if running == 0 {
        return t!(w, "now-nobody");
    }
    if scene.uncovered == 16_384 {
        return t!(w, "now-no-slots");
    }
    if scene.is_cluster_down() && scene.voters_up < scene.majority {
        return t!(w, "now-minority", up = scene.voters_up, of = scene.voters);
    }
    if scene.uncovered > 0 {
        return t!(w, "now-uncovered", n = w.format_number(u64::from(scene.uncovered)));
    }
    let dead = here.clone().find(|node| node.role == Role::Voter && !node.up);
    let is_lost = |dead: &NodeGlyph| !here.clone().any(|n| n.up && n.master == Some(dead.host));
    if scene.is_cluster_down() {
        return match dead {
            Some(dead) if is_lost(dead) => {
                t!(w, "now-closed-lost", port = dead.port.to_string())
            }
            Some(dead) => t!(w, "now-closed-dead", port = dead.port.to_string()),
            None => t!(w, "now-closed"),
        };
    }
    if closed > 0 {
        return t!(w, "now-some-closed", n = closed);
    }
    if let Some(dead) = dead {
        // With `cluster-require-full-coverage`, all nodes stop serving once they detect the
        // failure.
        let stops = cx.run.picture.views.iter().flatten().any(|view| view.serving.full_coverage);
        let what = match (is_lost(dead), stops) {
            (true, true) => "now-missing-soon",
            (true, false) => "now-missing-lost",
            (false, _) => "now-missing",
        };
        return t!(w, what, port = dead.port.to_string());
    }
    if scene.is_partitioned() {
        return t!(w, "now-partitioned");
    }
    if let Some(frozen) = here.clone().find(|node| node.up && node.frozen) {
        return describe_node(cx, frozen);
    }
    let replicas = here.filter(|node| node.role == Role::Replica && node.up).count();
    t!(w, "now-whole", masters = scene.voters, replicas = replicas)
}
