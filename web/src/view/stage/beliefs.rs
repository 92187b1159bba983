//! What each server believes, beside its picture: whom it suspects, what number it has heard of,
//! what its clock says; and how old the news is that one of them has of the others.

use slotscope_core::{
    node::{Health, PeerView},
    sim::HostIdx,
};
use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use super::{
    ViewContext,
    marks::{arc, rim},
};
use crate::{
    i18n::seconds,
    scene::{NodeGlyph, Role, id_of, layout::is_crowd},
    t,
};

/// As much of a name as one can compare at a glance.
const INITIALS: usize = 4;

/// Small texts below a server.
pub(super) fn lines(s: ViewContext<'_>, n: &NodeGlyph) -> Vec<Html> {
    let (picture, staging, w) = (&s.run.picture, &s.page.staging, s.words);
    let unit = |text: String| html! { <tspan class="unit">{ text }</tspan> };
    let mut lines = Vec::new();
    // On a phone there is room for numbers only. Where there are rings, they say the same of masters.
    let narrow = s.page.settings.narrow;
    let has_ring = n.role == Role::Voter && staging.shows(&Layer::Halo);
    if staging.shows(&Layer::Suspects)
        && !narrow
        && !has_ring
        && let Some(view) = picture.view(n.host)
    {
        let of = |health: Health| {
            let peers = view.peers.iter().filter(move |peer| peer.health == health);
            let names: Vec<String> = peers.map(|peer| picture.name(peer.id)).collect();
            (!names.is_empty()).then(|| names.join(" "))
        };
        lines.extend(of(Health::Pfail).map(|ports| unit(t!(w, "suspects", ports = ports))));
        lines.extend(of(Health::Fail).map(|ports| unit(t!(w, "gave-up", ports = ports))));
    }
    if staging.shows(&Layer::Clocks)
        && staging.points.contains(&Highlight::Node(n.port))
        && let Some(machine) = picture.hosts.get(usize::from(n.host.0))
    {
        let now = i64::try_from(picture.now.as_millis()).unwrap_or(0) + machine.clock_ahead_ms;
        let seconds = now.max(0) / 1000;
        let clock = format!("{}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
        lines.push(html! { <tspan class="number">{ clock }</tspan> });
    }
    if let Some(epoch) = n.epoch.filter(|_| staging.shows(&Layer::Rounds)) {
        lines.push(html! {
            <>
                if !narrow { <tspan class="unit">{ t!(w, "heard-of") }{ " " }</tspan> }
                <tspan class="number">{ epoch }</tspan>
            </>
        });
    }
    if staging.shows(&Layer::Initials)
        && let Some(id) = id_of(picture, n.host)
    {
        let initials = id.as_str()[..INITIALS].to_owned();
        lines.push(html! { <tspan class="number">{ initials }{ "…" }</tspan> });
    }
    // On a wall a fourth master would cover the "not".
    let is_tight = s.page.settings.on_wall() && s.run.scene.voters > 3;
    if staging.shows(&Layer::Lids) && !is_tight && n.up && n.lid && n.role != Role::Replica {
        lines.push(unit(t!(w, "caption-lid")));
    }
    // Pale alone could also mean that the words are about others. A small stage or a crowd has no room to say it.
    let has_room = !staging.sparse && !is_crowd(s.run.scene.nodes.len());
    if let Some(port) = staging.news_of().filter(|_| has_room && n.up && !has_news(s, n)) {
        lines.push(unit(t!(w, "knows-not", port = port.to_string())));
    }
    if is_deaf(s, n.host) {
        lines.push(unit(t!(w, "deaf")));
    }
    lines
}

/// Where the words speak of one server: whether another one knows it.
pub(super) fn has_news(s: ViewContext<'_>, n: &NodeGlyph) -> bool {
    let picture = &s.run.picture;
    let about = s.page.staging.news_of().and_then(|port| picture.by_port(port));
    let knows = |id| picture.view(n.host).is_some_and(|view| view.peer(id).is_some());
    about.is_none_or(|about| n.host == about || id_of(picture, about).is_some_and(knows))
}

/// Whether nothing reaches a server of a lesson any more.
pub(super) fn is_deaf(s: ViewContext<'_>, host: HostIdx) -> bool {
    let to_it = s.run.scene.cuts.iter().filter(|(_, to)| *to == host).count();
    s.page.staging.layers.is_some() && to_it > 1 && to_it + 1 == s.run.scene.nodes.len()
}

/// How long ago a server answered the one whose clocks these are. A full one is the node timeout;
/// the notch is its half.
pub(super) fn age(s: ViewContext<'_>, n: &NodeGlyph) -> Option<Html> {
    let (picture, staging) = (&s.run.picture, &s.page.staging);
    let of = picture.by_port(staging.clocks_of()?)?;
    let view = picture.view(of).filter(|_| of != n.host)?;
    let heard = view.peer(id_of(picture, n.host)?)?.pong_received?;
    let ms = |ms: u64| f64::from(u32::try_from(ms).unwrap_or(u32::MAX));
    let part = (ms(picture.now.ms_since(heard)) / ms(view.node_timeout_ms.max(1))).min(0.999);
    let r = rim(s, n);
    Some(html! {
        <g class="age" data-testid="age" data-node={n.port.to_string()} data-part={format!("{part:.2}")}>
            <circle class="clock" r={r.to_string()} />
            if part > 0.002 { <path class="clock gone" d={arc(r, 0.0, part)} /> }
            <path class="notch" d={format!("M0 {:.1}v14", r - 7.0)} />
        </g>
    })
}

/// Through the eyes of another server: what that one knows of this one, if anything.
fn known<'p>(s: ViewContext<'p>, n: &NodeGlyph) -> Option<Option<&'p PeerView>> {
    let picture = &s.run.picture;
    let view = picture.view(s.run.scene.eyes.filter(|eyes| *eyes != n.host)?)?;
    Some(id_of(picture, n.host).and_then(|id| view.peer(id)))
}

/// Whether the stage is seen through the eyes of a server that does not know this one.
pub(super) fn is_unknown(s: ViewContext<'_>, n: &NodeGlyph) -> bool {
    known(s, n) == Some(None)
}

/// What the server through whose eyes the lab is seen believes wrongly of another one, and how old its
/// news is.
pub(super) fn seen(s: ViewContext<'_>, n: &NodeGlyph) -> Option<Vec<Html>> {
    let (picture, w) = (&s.run.picture, s.words);
    let unit = |text: String| html! { <tspan class="unit">{ text }</tspan> };
    // In a lesson its words say what is believed.
    if !s.page.route.shows_all() {
        return None;
    }
    let Some(peer) = known(s, n)? else { return Some(vec![unit(t!(w, "seen-not"))]) };
    let own = picture.view(n.host).map(|view| view.myself().is_replica);
    let runs = picture.hosts.get(usize::from(n.host.0)).is_some_and(|host| host.up && !host.frozen);
    let wrong = match (runs, peer.health) {
        (false, Health::Ok) => Some(t!(w, "seen-running")),
        (true, Health::Pfail) => Some(t!(w, "seen-suspected")),
        (true, Health::Fail) => Some(t!(w, "seen-down")),
        _ if own == Some(true) && !peer.is_replica => Some(t!(w, "seen-master")),
        _ if own == Some(false) && peer.is_replica => Some(t!(w, "seen-replica")),
        _ => None,
    };
    let wrong = wrong.map(|text| html! { <tspan class="trouble">{ text }</tspan> });
    let age = peer.pong_received.map(|at| seconds(picture.now.ms_since(at)));
    // Among many only what is wrong finds room.
    let age = age.filter(|_| !is_crowd(s.run.scene.nodes.len()));
    Some(wrong.into_iter().chain(age.map(|ago| unit(t!(w, "seen-ago", seconds = ago)))).collect())
}
