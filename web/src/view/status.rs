//! The status panel: a headline about the cluster or the selected node, and recent events.

use slotscope_core::sim::{HostIdx, What};
use slotscope_tutorial::Situation;
use yew::prelude::*;

use super::{ViewContext, console, explain, node_card, prose, sentence, timeline, versions};
use crate::{
    i18n::{reason, seconds},
    model::{ClockMsg, Msg, STORY, is_stranger},
    scene::{NodeGlyph, Role, Segment},
    t,
};

/// The maximum number of recent events shown.
const NEWS: usize = 5;

/// Renders the status panel.
pub(super) fn now(s: ViewContext<'_>) -> Html {
    let page = s.page;
    let selected = s.run.selected.and_then(|host| s.run.scene.node(host)).filter(|node| !node.gone);
    // A cluster-wide outage takes priority over the selected node.
    let (text, also) = match selected {
        Some(node) if s.run.scene.is_closed() => (of_cluster(s), Some(of_node(s, node))),
        Some(node) => (of_node(s, node), None),
        None => (of_cluster(s), None),
    };
    html! {
        <div class="whole">
            if let Some(node) = selected { { node_card::node_card(s, node.host) } }
            else if !opens(s) { { news(s) } }
            { for s.run.situation.as_ref().map(|one| situation(s, one)) }
            // Hide the status while the story is shown: it would repeat the story and push it out
            // of view.
            <p class={if opens(s) && selected.is_none() { "unseen" } else { "say" }} data-testid="now" aria-live="polite">{ sentence(s, &text) }</p>
            { for also.map(|text| html! { <p class="aside">{ text }</p> }) }
            { for full_disks(s).map(|text| html! { <p class="aside" data-testid="disk-full">{ text }</p> }) }
            if !s.run.echo.is_empty() {
                <div class="echo" data-testid="command-echo">
                    <span class="quiet-text">{ t!(s.words, "same-as") }</span>
                    { for s.run.echo.iter().take(3).map(|line| html! { <code>{ line.clone() }</code> }) }
                    if s.run.echo.len() > 3 { <code>{ format!("… (+{})", s.run.echo.len() - 3) }</code> }
                    { for refusal(s) }
                </div>
                if !page.play.playing && !s.run.sim.has_future() {
                    <button class="link" data-testid="go-on" onclick={s.on(Msg::Clock(ClockMsg::Play))}>{ t!(s.words, "time-stands") }</button>
                }
            }
        </div>
    }
}

/// Whether a situation is loaded and still paused at its start.
pub(super) fn opens(s: ViewContext<'_>) -> bool {
    let page = s.page;
    s.run.situation.as_ref().is_some_and(|one| !page.play.playing && s.run.now() <= one.at)
}

/// Renders a situation's question and what to watch for. At the start, adds its story and play
/// button.
fn situation(s: ViewContext<'_>, situation: &Situation) -> Html {
    let shows_story = opens(s) || situation.watch.is_empty();
    html! {
        <>
            { for back(s).map(|link| html! { <p class="back-link">{ link }</p> }) }
            if shows_story { <p class="aside" data-testid="story">{ situation.story.clone() }</p> }
            if !situation.watch.is_empty() {
                <p class="aside" data-testid="watch"><b>{ t!(s.words, "watch-for") }</b>{ situation.watch.clone() }</p>
            }
            <p class="ask">{ situation.question.clone() }</p>
            // At the start, the version facts would reveal the answer.
            if !opens(s) { { versions::block(s, &versions::among(s, &situation.versions)) } }
            if opens(s) { { begin(s) } }
            { for explain::facts(s) }
        </>
    }
}

/// Renders the button that starts a situation.
pub(super) fn begin(s: ViewContext<'_>) -> Html {
    html! {
        <button class="main begin" data-testid="begin" onclick={s.on(Msg::Clock(ClockMsg::Play))}>
            { timeline::icon("M5 3v14l12-7z") }{ t!(s.words, "press-play") }
        </button>
    }
}

/// Names the nodes whose disk is full, if any.
fn full_disks(s: ViewContext<'_>) -> Option<String> {
    let full = s.run.picture.hosts.iter().filter(|machine| machine.disk_full && !machine.gone);
    let ports: Vec<String> = full.map(|machine| machine.port.to_string()).collect();
    (!ports.is_empty())
        .then(|| t!(s.words, "now-disk-full", ports = ports.join(&t!(s.words, "list"))))
}

/// Renders the task that a lesson set for the Lab, with a link back.
pub(super) fn lab_task(s: ViewContext<'_>) -> Option<Html> {
    let lesson = &s.page.lesson;
    let lab_task = s.run.lab_task.as_ref()?;
    let (link, stop) = (lesson.screen()?.doors.get(lab_task.door)?, lesson.stop()?);
    Some(html! {
        <p class="ask lab-task" data-testid="errand" data-done={lab_task.is_done.to_string()}>
            if lab_task.is_done { { "✓ " }{ prose::spans(s, stop, &link.learned) } }
            else { { prose::spans(s, stop, &link.label) } }
            <span class="task-links">
                { for back(s) }
                if s.page.focus().is_some() {
                    <button class="link" data-testid="all-tools" onclick={s.on(Msg::AllToolsWanted)}>{ t!(s.words, "all-tools") }</button>
                }
            </span>
        </p>
    })
}

/// Renders a link to the most recent lesson.
pub(super) fn back(s: ViewContext<'_>) -> Option<Html> {
    let id = &s.page.lesson.player.as_ref()?.lesson().id;
    (id != STORY).then(|| html! {
        <a class="link" href={format!("#/learn/{id}")}>{ t!(s.words, "back-to-lesson", n = id.trim_start_matches('0')) }</a>
    })
}

/// Renders the error reply to the last action, if any.
fn refusal(s: ViewContext<'_>) -> Option<Html> {
    let past = s.run.sim.history().until(s.run.now()).iter().rev();
    let answer =
        past.take_while(|r| !matches!(r.what, What::Did(_))).find_map(|r| match &r.what {
            What::Answer(text) if text.starts_with("(error)") => Some(text.clone()),
            _ => None,
        })?;
    let gloss = console::gloss(s.words, &answer);
    Some(
        html! { <p class="refusal" role="alert" data-testid="refusal">{ gloss.unwrap_or(answer) }</p> },
    )
}

/// Lists recent events, newest last. Clicking one seeks to it.
pub(super) fn news(s: ViewContext<'_>) -> Html {
    let (history, now) = (s.run.sim.history(), s.run.now());
    let news = history.news();
    let past = &news[..news.partition_point(|mark| mark.at <= now)];
    let rows = past[past.len().saturating_sub(NEWS)..].iter().filter_map(|mark| {
        let record = history.item(mark.seq)?;
        let to = ClockMsg::ToRecord(mark.seq, mark.at);
        Some(html! {
            <li key={mark.seq.to_string()}>
                <button class="link" onclick={s.on(Msg::Clock(to))}>
                    <small>{ seconds(mark.at.as_millis()) }</small>
                    <span>{ reason::record(s.words, &s.run.picture, record) }</span>
                </button>
            </li>
        })
    });
    html! { <ol class="news" aria-label={t!(s.words, "news")}>{ for rows }</ol> }
}

/// Describes a node's slots: as a range if they are contiguous, otherwise as a count.
fn slots_of(s: ViewContext<'_>, host: HostIdx) -> String {
    let owned: Vec<&Segment> =
        s.run.scene.ruler.iter().filter(|piece| piece.owner == Some(host)).collect();
    let count: u32 = owned.iter().map(|piece| piece.len()).sum();
    match owned.as_slice() {
        [one] => t!(s.words, "slots-range", from = one.from.to_string(), to = one.to.to_string()),
        _ => t!(s.words, "slots-count", n = u64::from(count)),
    }
}

/// Describes the selected node, if any.
pub(super) fn of_selected(s: ViewContext<'_>) -> Option<String> {
    let node = s.run.selected.and_then(|host| s.run.scene.node(host));
    node.filter(|node| !node.gone).map(|node| of_node(s, node))
}

/// Returns the node that took over a dead master's slots.
pub(super) fn heir<'a>(s: ViewContext<'a>, dead: &NodeGlyph) -> Option<&'a NodeGlyph> {
    let was_master = !dead.up && !matches!(dead.role, Role::Voter | Role::Replica);
    let is_successor = |other: &&NodeGlyph| {
        other.role == Role::Voter && other.shard.is_some() && other.shard == dead.shard
    };
    s.run.scene.nodes.iter().find(is_successor).filter(|_| was_master)
}

fn of_node(s: ViewContext<'_>, node: &NodeGlyph) -> String {
    let (w, picture) = (s.words, &s.run.picture);
    let port = node.port.to_string();
    let copies: Vec<String> = s
        .run
        .scene
        .nodes
        .iter()
        .filter(|other| other.master == Some(node.host) && !other.gone && (other.up || !node.up))
        .map(|other| other.port.to_string())
        .collect();
    let names = copies.join(&t!(w, "list"));
    let mut nodes = s.run.scene.nodes.iter();
    let has_live_replica = nodes.any(|other| other.master == Some(node.host) && other.up);
    match (node.role, node.up) {
        (Role::Voter, true) if node.lid => {
            t!(w, "now-master-closed", port = port, slots = slots_of(s, node.host))
        }
        (Role::Voter, true) if copies.is_empty() => {
            t!(w, "now-master-alone", port = port, slots = slots_of(s, node.host))
        }
        (Role::Voter, true) => t!(
            w,
            "now-master",
            port = port,
            slots = slots_of(s, node.host),
            n = copies.len(),
            copies = names
        ),
        (Role::Voter, false) if copies.is_empty() => t!(w, "now-dead-alone", port = port),
        (Role::Voter, false) if !has_live_replica => t!(w, "now-dead-all", port = port),
        (Role::Voter, false) => t!(w, "now-dead", port = port, n = copies.len(), copies = names),
        (Role::Replica, false) => t!(w, "now-dead-replica", port = port),
        (_, false) => match heir(s, node) {
            Some(new) => t!(w, "now-replaced", port = port, new = new.port.to_string()),
            None => t!(w, "now-off", port = port),
        },
        (Role::Replica, true) => match node.master {
            Some(master) => {
                t!(w, "now-replica", port = port, master = picture.port(master).to_string())
            }
            None => t!(w, "now-lost", port = port),
        },
        (Role::Empty, true) if is_stranger(picture, node.host) => {
            t!(w, "now-stranger", port = port)
        }
        (Role::Empty, true) => t!(w, "now-empty", port = port),
        (Role::Lone, true) => t!(w, "node-lone", port = port),
        (Role::Watcher, true) => t!(w, "node-watcher", port = port),
    }
}

/// Describes the cluster: the cause of an outage, or else a missing master, or else its size.
pub(super) fn of_cluster(s: ViewContext<'_>) -> String {
    let (w, scene) = (s.words, &s.run.scene);
    // Ignore nodes that have not joined the cluster.
    let outside = |node: &NodeGlyph| {
        scene.voters > 0 && node.role == Role::Empty && is_stranger(&s.run.picture, node.host)
    };
    let here = scene.nodes.iter().filter(|node| !node.gone && !outside(node));
    let (running, closed) = here
        .clone()
        .filter(|n| n.up)
        .fold((0_u64, 0_u64), |(all, closed), node| (all + 1, closed + u64::from(node.lid)));
    if running == 0 {
        return t!(w, "now-nobody");
    }
    if scene.uncovered == 16_384 {
        return t!(w, "now-no-slots");
    }
    if scene.is_closed() && scene.voters_up < scene.majority {
        return t!(w, "now-minority", up = scene.voters_up, of = scene.voters);
    }
    if scene.uncovered > 0 {
        return t!(w, "now-uncovered", n = w.number(u64::from(scene.uncovered)));
    }
    let dead = here.clone().find(|node| node.role == Role::Voter && !node.up);
    let is_lost = |dead: &NodeGlyph| !here.clone().any(|n| n.up && n.master == Some(dead.host));
    if scene.is_closed() {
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
        let stops = s.run.picture.views.iter().flatten().any(|view| view.serving.full_coverage);
        let what = match (is_lost(dead), stops) {
            (true, true) => "now-missing-soon",
            (true, false) => "now-missing-lost",
            (false, _) => "now-missing",
        };
        return t!(w, what, port = dead.port.to_string());
    }
    let replicas = here.filter(|node| node.role == Role::Replica && node.up).count();
    t!(w, "now-whole", masters = scene.voters, replicas = replicas)
}
