//! What hangs on a server: the ring of what the words speak of, suspicions, the clock of a wait,
//! votes, numbers and small texts below it.

use std::f64::consts::TAU;

use slotscope_tutorial::{Highlight, Layer, Screen as Lesson};
use yew::prelude::*;

use super::{ViewContext, at, beliefs, clear_point, moves, programs, sentinels};
use crate::{
    model::{Route, is_stranger},
    scene::{
        Answer, Ballot, Halo, NodeGlyph, Role, Wait, id_of,
        layout::{Circle, DESK, Frame, is_crowd},
    },
    t,
};

/// One turn of the clock of a wait.
const TURN_MS: f64 = 2000.0;

/// Who was told to ask at once does not wait.
const WAIT_MIN_MS: u64 = 50;

/// All marks of a server.
pub(super) fn marks(s: ViewContext<'_>, n: &NodeGlyph, selected: bool) -> Html {
    let staging = &s.page.staging;
    // Only masters are counted out by masters; in a lesson the rings of replicas would mislead.
    let counts = staging.layers.is_none() || n.role != Role::Replica;
    let halo = n.halo.as_ref().filter(|_| counts && staging.shows(&Layer::Halo));
    let wait = n.wait.as_ref().filter(|_| staging.shows(&Layer::Wait));
    // Where clocks stand round the servers, a ring would be one more.
    let rings = staging.ringed && staging.clocks_of().is_none();
    let meant = rings && staging.points.contains(&Highlight::Node(n.port));
    let ring = if n.role == Role::Replica { n.place.r * 1.53 } else { n.place.r * 1.2 };
    // The ring becomes the clock when time begins to count.
    let ring = if halo.is_some() { ring + 10.0 } else { ring };
    html! {
        <>
            if n.role == Role::Watcher {
                if meant || selected { { sentinels::ring(n) } }
            } else if (meant || selected) && wait.is_none() { <circle class="ring" r={ring.to_string()} /> }
            if let Some(halo) = halo { { halo_ring(n, halo) } }
            if let Some(wait) = wait { { clock(n, wait, &s.run.scene.frame) } }
            { for beliefs::age(s, n) }
            { below(s, n, wait) }
        </>
    }
}

/// Where a server ends, with the ring or the clock round it.
pub(super) fn rim(s: ViewContext<'_>, n: &NodeGlyph) -> f64 {
    let staging = &s.page.staging;
    let clocked = n.wait.is_some() && staging.shows(&Layer::Wait);
    let ringed = staging.ringed && staging.points.contains(&Highlight::Node(n.port));
    match (clocked || ringed || staging.clocks_of().is_some(), n.role) {
        (true, Role::Replica) => n.place.r * 1.53,
        (true, _) => n.place.r * 1.2,
        (false, _) => n.place.r,
    }
}

/// A piece of a ring, clockwise from `from` to `to` (parts of a turn, from twelve o'clock).
pub(super) fn arc(r: f64, from: f64, to: f64) -> String {
    let point = |part: f64| {
        let angle = (part - 0.25) * TAU;
        (r * angle.cos(), r * angle.sin())
    };
    let ((x1, y1), (x2, y2)) = (point(from), point(to));
    let large = u8::from(to - from > 0.5);
    format!("M{x1:.2} {y1:.2}A{r:.2} {r:.2} 0 {large} 1 {x2:.2} {y2:.2}")
}

/// One part for each voter; it fills when that voter suspects the server. Closed: they agree.
fn halo_ring(n: &NodeGlyph, halo: &Halo) -> Html {
    let r = n.place.r * 1.18;
    let of = f64::from(u32::try_from(halo.segments.len().max(1)).unwrap_or(1));
    let pieces = (0_u32..).zip(&halo.segments).map(|(i, (_, filled))| {
        let (from, to) = (f64::from(i) / of + 0.02, (f64::from(i) + 1.0) / of - 0.02);
        html! { <path class={if *filled { "halo" } else { "halo open" }} d={arc(r, from, to)} /> }
    });
    let badge = n.place.r * 0.85;
    // A replaced master at the left has its successor, and what it answered, at its upper right.
    let is_left = n.place.circle == Circle::Outer && n.place.angle.cos() < -0.3;
    let badge_x = if is_left { -badge } else { badge };
    html! {
        <g
            data-testid="halo"
            data-node={n.port.to_string()}
            data-filled={halo.filled().to_string()}
            data-of={halo.segments.len().to_string()}
            data-needed={halo.needed.to_string()}
            data-closed={halo.closed.to_string()}
        >
            if halo.closed {
                <circle class="halo" r={r.to_string()} />
                <g class="badge" transform={format!("translate({badge_x:.1} {:.1})", -badge)}>
                    <circle r="13" /><path d="M-4.5-4.5l9 9M4.5-4.5l-9 9" />
                </g>
            } else {
                { for pieces }
            }
        </g>
    }
}

/// How long a replica waits before it asks: one turn is two seconds. At the end it asks.
fn clock(n: &NodeGlyph, wait: &Wait, frame: &Frame) -> Html {
    let r = n.place.r * 1.53;
    let ms = |ms: u64| f64::from(u32::try_from(ms).unwrap_or(u32::MAX));
    let total = (ms(wait.total_ms) / TURN_MS).min(0.98);
    let gone = (ms(wait.total_ms - wait.left_ms.min(wait.total_ms)) / TURN_MS).min(total);
    // Who asks at once has its sign at twelve o'clock, unless the slots are there.
    let (_, top, _, high) = frame.ruler;
    let is_high = n.place.y - r - 22.0 < top + high;
    let angle = (if is_high { total.max(0.17) } else { total } - 0.25) * TAU;
    let (x, y) = (r * angle.cos(), r * angle.sin());
    // As large as the writing, or on a phone it covers what stands below the next replica.
    let size = (frame.text / DESK.text).min(1.0);
    html! {
        <g data-testid="wait" data-node={n.port.to_string()} data-total-ms={wait.total_ms.to_string()}>
            <path class="clock" d={arc(r, 0.0, total)} />
            if gone > 0.001 { <path class="clock gone" d={arc(r, 0.0, gone)} /> }
            <g
                class={if wait.asked { "letter-box" } else { "letter-box later" }}
                transform={format!("translate({x:.1} {y:.1}) scale({size:.2})")}
            ><rect x="-13" y="-13" width="26" height="26" rx="4" /><text y="5.5">{ "?" }</text></g>
        </g>
    }
}

/// How much of the data a replica has, compared with whoever of its shard has, or had, most.
pub(super) fn share(s: ViewContext<'_>, n: &NodeGlyph) -> f64 {
    let reached = |n: &NodeGlyph| s.run.picture.hosts.get(usize::from(n.host.0)).map(|h| h.offset);
    let shard = s.run.scene.nodes.iter().filter(|mate| mate.shard == n.shard);
    // Where nobody has written, heartbeats alone are copied: whoever lacks some lacks no data.
    let has_keys =
        |mate: &NodeGlyph| s.run.picture.view(mate.host).is_some_and(|view| view.keys > 0);
    if !shard.clone().any(has_keys) {
        return 1.0;
    }
    // A master that started again counts from the beginning: what its replica lacks, nobody can say.
    if n.repl.is_some_and(|repl| !repl.comparable) {
        let is_empty =
            n.master.and_then(|host| s.run.picture.view(host)).is_some_and(|view| view.keys == 0);
        return if is_empty { 1.0 } else { 0.5 };
    }
    let most = shard.filter_map(reached).max().filter(|most| *most > 0);
    let Some((have, most)) = reached(n).zip(most) else { return 1.0 };
    let ratio = |n: u64| f64::from(u32::try_from(n).unwrap_or(u32::MAX));
    ratio(have) / ratio(most)
}

/// How much a replica has received, where the words speak of it and one of its shard lacks some.
fn received(s: ViewContext<'_>, n: &NodeGlyph) -> Option<u64> {
    let (scene, staging) = (&s.run.scene, &s.page.staging);
    let lags =
        |mate: &NodeGlyph| mate.shard == n.shard && mate.repl.is_some() && share(s, mate) < 0.98;
    // One number alone says nothing: is that what it has, or what it lacks?
    let is_compared = |mate: &NodeGlyph| {
        let is_meant = staging.points.contains(&Highlight::Node(mate.port));
        mate.host != n.host && mate.shard == n.shard && mate.repl.is_some() && is_meant
    };
    let tells = staging.points.contains(&Highlight::Node(n.port))
        && scene.nodes.iter().any(is_compared)
        && staging.key().is_none()
        && staging.shows(&Layer::App)
        && !staging.shows(&Layer::Lost)
        && !beliefs::is_deaf(s, n.host)
        // Beside another system only a large stage has room for it.
        && !(staging.sparse && scene.watched.is_some());
    n.repl.filter(|_| tells && scene.nodes.iter().any(lags)).map(|repl| repl.offset)
}

/// Small texts under a server, one below the other.
fn below(s: ViewContext<'_>, n: &NodeGlyph, wait: Option<&Wait>) -> Html {
    let (page, staging, w) = (s.page, &s.page.staging, s.words);
    let mut lines: Vec<Html> = Vec::new();
    let number = |n: String, unit: String| {
        html! { <><tspan class="number">{ n }</tspan><tspan class="unit" dx="5">{ unit }</tspan></> }
    };
    if let Some(wait) = wait.filter(|wait| wait.total_ms >= WAIT_MIN_MS) {
        lines.push(number(wait.total_ms.to_string(), t!(w, "ms")));
    } else if let Some(offset) = received(s, n) {
        lines.push(number(offset.to_string(), t!(w, "bytes")));
    }
    if staging.shows(&Layer::Ports) {
        let locked = s.run.scene.sides.get(usize::from(n.host.0)).is_some_and(|side| *side > 1);
        lines.push(html! {
            <>
                <tspan class="unit">{ t!(w, "bus-port") }{ " " }</tspan>
                <tspan class={if locked { "number trouble" } else { "number" }}>{ n.port + 10_000 }</tspan>
                if locked { <tspan class="trouble">{ " " }{ t!(w, "closed") }</tspan> }
            </>
        });
    }
    if staging.shows(&Layer::Names) {
        let id = id_of(&s.run.picture, n.host);
        let known = s.run.picture.view(n.host).map(|view| {
            let others = view.peers.iter().filter(|peer| Some(peer.id) != id && !peer.handshake);
            let mut ports: Vec<String> = others.map(|peer| s.run.picture.name(peer.id)).collect();
            ports.sort_unstable();
            ports.join(" ")
        });
        if let Some(known) = known.filter(|known| !known.is_empty()) {
            lines.push(html! { <tspan class="unit">{ t!(w, "knows", ports = known) }</tspan> });
        }
    }
    lines.extend(moves::lines(s, n.host));
    lines.extend(version(s, n));
    lines.extend(keys(s, n).map(|(n, unit)| number(n, unit)));
    if let Some((_, value)) = s.run.details.values.iter().find(|(host, _)| *host == n.host) {
        let key = staging.key().unwrap_or_default();
        lines.push(html! {
            <><tspan class="unit">{ key }{ " = " }</tspan><tspan class="number">{ value }</tspan></>
        });
    }
    let leads = n.role == Role::Watcher && n.ballot.as_ref().is_some_and(|ballot| ballot.won);
    if leads && staging.shows(&Layer::Ballot) && !staging.sparse {
        lines.push(html! { <tspan class="unit">{ t!(w, "leader") }</tspan> });
    }
    let beliefs = beliefs::lines(s, n);
    let believes = !beliefs.is_empty();
    let names = own_name(s, n);
    lines.extend(beliefs);
    if let Some(seen) = beliefs::seen(s, n) {
        lines.extend(seen);
    } else if page.route.shows_all() {
        let texts = names.iter().cloned().chain(caption(s, n));
        lines.extend(texts.map(|text| html! { <tspan class="unit">{ text }</tspan> }));
    } else if !n.up && has_room_below(s, n) {
        // Else it looks like a server that the words are not about.
        lines.push(html! { <tspan class="unit">{ down(s) }</tspan> });
    }
    let size = s.run.scene.frame.text;
    // A halo, or the ring of the chosen one, takes room of its own.
    let is_ringed = (n.halo.is_some() && staging.shows(&Layer::Halo))
        || s.run.selected == Some(n.host)
        || staging.clocks_of().is_some();
    let from = rim(s, n) + size * if is_ringed && wait.is_none() { 1.9 } else { 1.25 };
    // Above a master there is no room below: the words stand beside.
    let is_above = n.place.circle == Circle::Outer && n.place.angle.sin() < -0.5;
    let in_lab = page.route.shows_all();
    // Above the programs there is none either.
    let sinks = n.place.y + from > s.run.scene.frame.foot.0 - programs::HALF;
    // On a wall, what the uppermost master believes would lie on a line that is cut, and close to another one.
    let is_top = believes && page.settings.on_wall() && n.place.angle.sin() < -0.9;
    if sinks || is_top || (is_above && (in_lab || n.master.is_some())) {
        let air = if wait.is_some() || is_ringed { 1.2 } else { 0.5 };
        let (x, y) = (rim(s, n) + size * air, size * 0.3);
        // Towards the middle, where the window does not end.
        let (x, lean) =
            if sinks && n.place.angle.cos() > 0.0 { (-x, "left") } else { (x, "beside") };
        let lines = (0_u32..).zip(lines).map(|(at, line)| {
            html! { <text class={classes!("below", lean)} x={x.to_string()} y={(y + f64::from(at) * size * 1.15).to_string()}>{ line }</text> }
        });
        return html! { <>{ for lines }</> };
    }
    // Below a voter at the side there is its replica: the words lean towards the middle.
    let (side, low) = (n.place.angle.cos(), n.place.angle.sin());
    let is_long = believes || !names.is_empty();
    let hides = caption(s, n).is_some_and(|text| is_covered(s, n, from, &text));
    let leans =
        n.place.circle == Circle::Inner && low > 0.3 && (hides || (side.abs() > 0.3 && is_long));
    let (x, lean) = match (leans, side < 0.0) {
        (false, _) => (0.0, ""),
        (true, true) => (-n.place.r * 0.4, "right"),
        (true, false) => (n.place.r * 0.4, "left"),
    };
    let lines = (0_u32..).zip(lines).map(|(at, line)| {
        html! { <text class={classes!("below", lean)} x={x.to_string()} y={(from + f64::from(at) * size * 1.15).to_string()}>{ line }</text> }
    });
    html! { <>{ for lines }</> }
}

/// Whether a lesson has room for one more word below a server: scissors may lie there.
fn has_room_below(s: ViewContext<'_>, n: &NodeGlyph) -> bool {
    let (scene, staging) = (&s.run.scene, &s.page.staging);
    (!staging.sparse || staging.shows(&Layer::Names))
        && scene.apart.is_none()
        && scene.watched.is_none()
        && scene.cuts.iter().all(|(from, to)| ![*from, *to].contains(&n.host))
}

/// Whether a word in the middle below a server would lie under another one.
fn is_covered(s: ViewContext<'_>, n: &NodeGlyph, below: f64, text: &str) -> bool {
    let letters = text.chars().map(|letter| if letter.is_ascii() { 0.21 } else { 0.38 });
    let half = letters.sum::<f64>() * s.run.scene.frame.text;
    s.run.scene.nodes.iter().any(|other| {
        let reach = other.place.r * 1.18;
        other.host != n.host
            && (other.place.x - n.place.x).abs() < reach + half
            && (other.place.y - n.place.y - below).abs() < reach
    })
}

/// The version of its program: one more after each restart.
fn version(s: ViewContext<'_>, n: &NodeGlyph) -> Option<Html> {
    let (_, restarts) = s.run.details.restarts.iter().find(|(host, _)| *host == n.host)?;
    let class = if *restarts > 0 { "number new" } else { "number" };
    Some(html! {
        <>
            <tspan class="unit">{ t!(s.words, "version") }{ " " }</tspan>
            <tspan {class}>{ restarts + 1 }</tspan>
        </>
    })
}

/// How many keys it has, with their unit.
fn keys(s: ViewContext<'_>, n: &NodeGlyph) -> Option<(String, String)> {
    let view = s.run.picture.view(n.host).filter(|_| n.up && s.page.staging.shows(&Layer::Keys))?;
    Some((view.keys.to_string(), t!(s.words, "keys-unit", n = view.keys)))
}

/// How its owner calls a server, if not by its port: a host, and its port on a line of its own.
fn own_name(s: ViewContext<'_>, n: &NodeGlyph) -> Vec<String> {
    // Among many there is no room; the card of a server has it.
    let host = s.run.picture.hosts.get(usize::from(n.host.0));
    let host = host.filter(|_| !is_crowd(s.run.scene.nodes.len()));
    let name = host.and_then(|host| host.runs.own_name());
    name.map(|name| name.splitn(2, ':').map(Into::into).collect()).unwrap_or_default()
}

/// A process that is down. From outside of a living cluster nobody can tell that from other silence.
pub(super) fn down(s: ViewContext<'_>) -> String {
    match s.page.route {
        Route::Attach => t!(s.words, "caption-silent"),
        _ => t!(s.words, "caption-stopped"),
    }
}

/// In the lab: what is the matter with a server, in a word.
fn caption(s: ViewContext<'_>, n: &NodeGlyph) -> Option<String> {
    let (page, w) = (s.page, s.words);
    if !n.up {
        Some(down(s))
    } else if n.frozen {
        Some(t!(w, "caption-frozen"))
    } else if n.lid
        && n.role == Role::Voter
        && !page.settings.on_wall()
        // On a phone the sentence says it once for all of them.
        && !(page.settings.narrow && s.run.scene.is_closed())
    {
        Some(t!(w, "caption-lid"))
    } else if n.role == Role::Empty && s.run.scene.voters > 0 {
        let outside = is_stranger(&s.run.picture, n.host);
        Some(if outside { t!(w, "caption-outside") } else { t!(w, "caption-empty") })
    } else {
        None
    }
}

/// Whether a server stands in the middle between two places.
fn is_between(s: ViewContext<'_>, from: (f64, f64), to: (f64, f64)) -> bool {
    let middle = (f64::midpoint(from.0, to.0), f64::midpoint(from.1, to.1));
    s.run.scene.nodes.iter().any(|n| {
        let (x, y) = at(s, n);
        (x - middle.0).hypot(y - middle.1) < n.place.r
    })
}

/// The answers to a replica that asked: a tick on the line from each voter.
pub(super) fn votes(s: ViewContext<'_>, n: &NodeGlyph) -> Option<Html> {
    let tries = |screen: &Lesson| screen.checks.iter().any(|check| check.album);
    let again = s.page.lesson.screen().is_some_and(tries) && s.page.staging.layers.is_some();
    let is_new = |ballot: &&Ballot| !again || ballot.asked > s.page.staging.since;
    let ballot = n.ballot.as_ref().filter(is_new)?;
    let (x, y) = at(s, n);
    // No mark lies on another one.
    let mut taken: Vec<(f64, f64)> = Vec::new();
    let answers = ballot.boxes.iter().filter_map(|(voter, answer)| {
        let voter = s.run.scene.node(*voter).filter(|voter| voter.up)?;
        let (from_x, from_y) = at(s, voter);
        let straight = format!("M{from_x:.1} {from_y:.1}L{x:.1} {y:.1}");
        let (way, (mark_x, mark_y)) = if n.role == Role::Watcher {
            // Near to who voted: in the middle it would sit on the lines of the servers.
            (straight, (from_x + (x - from_x) * 0.3, from_y + (y - from_y) * 0.3))
        } else if s.run.scene.watched.is_some() && is_between(s, (from_x, from_y), (x, y)) {
            // In a row of three the vote of the first would seem to be for the second: it goes over it.
            let (middle, top) = ((from_x + x) / 2.0, from_y.min(y) - (x - from_x).abs() * 0.4);
            let way = format!("M{from_x:.1} {from_y:.1}Q{middle:.1} {top:.1} {x:.1} {y:.1}");
            (way, (from_x + (x - from_x) * 0.25, from_y + (top - from_y) * 0.375))
        } else {
            (straight, clear_point(s, voter, n, &taken))
        };
        // A line over a master that is gone would seem to be its vote.
        let round =
            crate::scene::arc::round(&s.run.scene, voter, n).filter(|_| n.role != Role::Watcher);
        let (way, (mark_x, mark_y)) = round.unwrap_or((way, (mark_x, mark_y)));
        let (mark, class) = match answer {
            Answer::Open | Answer::Silent => return None,
            // Once it has won, it does not count the rest; they were for it all the same.
            Answer::Given if n.role == Role::Voter => ("M-7 1l5 5L8-7", "vote"),
            Answer::Given => ("M-7 1l5 5L8-7", "vote given"),
            Answer::Counted => ("M-7 1l5 5L8-7", "vote"),
            // A master never says no: it is silent. A sentinel names the one that it voted for.
            Answer::Refused(_) if n.role != Role::Watcher => {
                ("M-7 0h.1M0 0h.1M7 0h.1", "vote silent")
            }
            Answer::Refused(_) => ("M-6 -6l12 12M6 -6l-12 12", "vote refused"),
        };
        taken.push((mark_x, mark_y));
        Some(html! {
            <g {class}>
                <path class="way" d={way} />
                <g transform={format!("translate({:.1} {:.1})", mark_x, mark_y)}>
                    <rect x="-15" y="-15" width="30" height="30" rx="6" /><path d={mark} />
                </g>
            </g>
        })
    });
    Some(html! {
        <g
            class="ballot"
            data-testid="ballot"
            data-node={n.port.to_string()}
            data-votes={ballot.votes().to_string()}
            data-of={ballot.boxes.len().to_string()}
            data-needed={ballot.needed.to_string()}
            data-epoch={ballot.epoch.to_string()}
        >{ for answers }</g>
    })
}
