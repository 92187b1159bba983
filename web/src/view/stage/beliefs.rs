//! Draws each node's own view: the peers it flags as failing, its current epoch, its clock and the
//! age of its last pong from each peer.

use slotscope_core::{
    node::{Health, PeerView},
    sim::HostIdx,
};
use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use super::{
    ViewContext,
    marks::{arc, outer_radius},
    text::{Line, Style},
};
use crate::{
    i18n::format_seconds,
    scene::{NodeGlyph, Role, id_of, layout::is_crowded},
    t,
};

/// Length of an abbreviated node ID: short enough to compare at a glance.
const SHORT_ID_LEN: usize = 4;

/// Returns the label lines that describe a node's own view.
pub(super) fn label_lines(cx: ViewContext<'_>, n: &NodeGlyph) -> Vec<Line> {
    let (picture, staging, w) = (&cx.run.picture, &cx.page.staging, cx.messages);
    let mut lines = Vec::new();
    // A phone only has room for numbers. For masters, the failure ring already shows the same
    // flags.
    let narrow = cx.page.settings.narrow;
    let has_ring = n.role == Role::Voter && staging.shows(&Layer::Halo);
    if staging.shows(&Layer::Suspects)
        && !narrow
        && !has_ring
        && let Some(view) = picture.view(n.host)
    {
        let peers_with = |health: Health| {
            let peers = view.peers.iter().filter(move |peer| peer.health == health);
            let names: Vec<String> = peers.map(|peer| picture.name(peer.id)).collect();
            (!names.is_empty()).then(|| names.join(" "))
        };
        lines.extend(
            peers_with(Health::Pfail).map(|ports| Line::plain(t!(w, "suspects", ports = ports))),
        );
        lines.extend(
            peers_with(Health::Fail).map(|ports| Line::plain(t!(w, "gave-up", ports = ports))),
        );
    }
    if staging.shows(&Layer::Clocks)
        && staging.highlights.contains(&Highlight::Node(n.port))
        && let Some(machine) = picture.hosts.get(usize::from(n.host.0))
    {
        let now = i64::try_from(picture.now.as_millis()).unwrap_or(0) + machine.clock_ahead_ms;
        let seconds = now.max(0) / 1000;
        let clock = format!("{}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
        lines.push(Line::new(Style::Number, clock));
    }
    if let Some(epoch) = n.epoch.filter(|_| staging.shows(&Layer::Rounds)) {
        lines.push(Line::plain(t!(w, "epoch")).then(Style::Number, epoch));
    }
    if staging.shows(&Layer::Initials)
        && let Some(id) = id_of(picture, n.host)
    {
        let initials = id.as_str()[..SHORT_ID_LEN].to_owned();
        lines.push(Line::new(Style::Number, initials + "…"));
    }
    // Dimming alone could also mean "not highlighted", so add a label, unless the stage is small or
    // crowded.
    let has_room = !staging.sparse && !is_crowded(cx.run.scene.nodes.len());
    if let Some(port) =
        staging.gossip_subject().filter(|_| has_room && n.up && !knows_gossip_subject(cx, n))
    {
        lines.push(Line::plain(t!(w, "knows-not", port = port.to_string())));
    }
    if is_inbound_cut(cx, n.host) {
        lines.push(Line::plain(t!(w, "deaf")));
    }
    lines
}

/// Whether `n` knows the node whose gossip the lesson follows. True if the lesson follows none.
pub(super) fn knows_gossip_subject(cx: ViewContext<'_>, n: &NodeGlyph) -> bool {
    let picture = &cx.run.picture;
    let about = cx.page.staging.gossip_subject().and_then(|port| picture.by_port(port));
    let knows = |id| picture.view(n.host).is_some_and(|view| view.peer(id).is_some());
    about.is_none_or(|about| n.host == about || id_of(picture, about).is_some_and(knows))
}

/// Whether all inbound links of a node are cut. Always false outside lessons.
pub(super) fn is_inbound_cut(cx: ViewContext<'_>, host: HostIdx) -> bool {
    let inbound_cuts = cx.run.scene.cuts.iter().filter(|(_, to)| *to == host).count();
    cx.page.staging.layers.is_some()
        && inbound_cuts > 1
        && inbound_cuts + 1 == cx.run.scene.nodes.len()
}

/// Draws a dial for the time since the observing node last got a pong from `n`. A full circle is
/// the node timeout, and the notch marks half of it.
pub(super) fn pong_age_dial(cx: ViewContext<'_>, n: &NodeGlyph) -> Option<Html> {
    let (picture, staging) = (&cx.run.picture, &cx.page.staging);
    let observer = picture.by_port(staging.clocks_of()?)?;
    let view = picture.view(observer).filter(|_| observer != n.host)?;
    let last_pong = view.peer(id_of(picture, n.host)?)?.pong_received?;
    let ms = |ms: u64| f64::from(u32::try_from(ms).unwrap_or(u32::MAX));
    let part = (ms(picture.now.ms_since(last_pong)) / ms(view.node_timeout_ms.max(1))).min(0.999);
    let r = outer_radius(cx, n);
    Some(html! {
        <g class="age" data-testid="age" data-node={n.port.to_string()} data-part={format!("{part:.2}")}>
            <circle class="clock" r={r.to_string()} />
            if part > 0.002 { <path class="clock gone" d={arc(r, 0.0, part)} /> }
            <path class="notch" d={format!("M0 {:.1}v14", r - 7.0)} />
        </g>
    })
}

/// Returns the observer's entry for `n`: `Some(None)` if the observer does not know `n`, and `None`
/// unless another node is the observer.
fn observer_entry<'p>(cx: ViewContext<'p>, n: &NodeGlyph) -> Option<Option<&'p PeerView>> {
    let picture = &cx.run.picture;
    let view = picture.view(cx.run.scene.viewpoint.filter(|eyes| *eyes != n.host)?)?;
    Some(id_of(picture, n.host).and_then(|id| view.peer(id)))
}

/// Whether the stage shows the view of a node that does not know `n`.
pub(super) fn is_unknown(cx: ViewContext<'_>, n: &NodeGlyph) -> bool {
    observer_entry(cx, n) == Some(None)
}

/// Returns label lines for the observer's mistaken view of `n`, if any, and the age of its last
/// pong.
pub(super) fn observer_labels(cx: ViewContext<'_>, n: &NodeGlyph) -> Option<Vec<Line>> {
    let (picture, w) = (&cx.run.picture, cx.messages);
    // In a lesson, the text explains the observer's view.
    if !cx.page.route.shows_all() {
        return None;
    }
    let Some(peer) = observer_entry(cx, n)? else {
        return Some(vec![Line::plain(t!(w, "seen-not"))]);
    };
    let is_replica = picture.view(n.host).map(|view| view.myself().is_replica);
    let is_running =
        picture.hosts.get(usize::from(n.host.0)).is_some_and(|host| host.up && !host.frozen);
    let mistake = match (is_running, peer.health) {
        (false, Health::Ok) => Some(t!(w, "seen-running")),
        (true, Health::Pfail) => Some(t!(w, "seen-suspected")),
        (true, Health::Fail) => Some(t!(w, "seen-down")),
        _ if is_replica == Some(true) && !peer.is_replica => Some(t!(w, "seen-master")),
        _ if is_replica == Some(false) && peer.is_replica => Some(t!(w, "seen-replica")),
        _ => None,
    };
    let mistake = mistake.map(|text| Line::new(Style::Alarm, text));
    let age = peer.pong_received.map(|at| format_seconds(picture.now.ms_since(at)));
    // A crowded stage only has room for the mistake.
    let age = age.filter(|_| !is_crowded(cx.run.scene.nodes.len()));
    Some(
        mistake
            .into_iter()
            .chain(age.map(|ago| Line::plain(t!(w, "seen-ago", seconds = ago))))
            .collect(),
    )
}
