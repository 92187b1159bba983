//! Draws the slot ruler, a bar from 0 to 16383 (not a hash ring), with markers for typed keys.

use std::collections::BTreeMap;

use slotscope_core::{server::command, slot::key_slot};
use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use super::{
    super::{app::Event, shard_letter},
    ViewContext,
    text::Style,
};
use crate::{
    model::{Msg, Route},
    scene::{Segment, layout::on_ruler, owners},
    t,
};

/// Ranges with fewer slots are thinner than a line, so they are drawn on top of their neighbors.
const NARROW: u32 = 60;
/// The most markers that fit side by side.
const MARKERS_MAX: usize = 3;

/// Draws the ruler and its markers.
pub(super) fn ruler(cx: ViewContext<'_>) -> Html {
    let staging = &cx.page.staging;
    let observers: Vec<u16> = staging.slot_map_ports().collect();
    if !observers.is_empty() {
        return html! {
            <g class={classes!("ruler", staging.dim_class(Highlight::Ruler))} role="group" aria-label={t!(cx.messages, "ruler")}>
                { for (0_u32..).zip(observers).filter_map(|(row, port)| node_slot_map(cx, row, port)) }
            </g>
        };
    }
    let (x, y, width, height) = cx.run.scene.frame.ruler;
    let ticks: String = (0..=16_u32)
        .map(|n| {
            let length = if n % 4 == 0 { 7.0 } else { 4.2 };
            format!("M{:.1} {}v{length}", x + width * f64::from(n) / 16.0, y + height + 4.0)
        })
        .collect();
    let shows_owners = staging.shows(&Layer::Owners);
    let (wide, narrow): (Vec<&Segment>, Vec<&Segment>) =
        cx.run.scene.ruler.iter().partition(|segment| segment.len() >= NARROW);
    let text = y + height / 2.0;
    html! {
        <g class={classes!("ruler", staging.dim_class(Highlight::Ruler))} role="group" aria-label={t!(cx.messages, "ruler")}>
            if shows_owners {
                { for wide.iter().chain(&narrow).map(|segment| slot_range(cx, segment, cx.run.scene.frame.ruler)) }
            } else {
                <rect class="band unowned-slots" x={x.to_string()} y={y.to_string()} width={width.to_string()} height={height.to_string()} rx="4" />
                <text class="band-name unowned-slots" x={(x + 12.0).to_string()} y={text.to_string()}>{ "0" }</text>
                <text class="band-name unowned-slots" x={(x + width - 12.0).to_string()} y={text.to_string()} text-anchor="end">{ "16383" }</text>
            }
            // Omit the scale when the ranges show their slot numbers: it would only clutter the key
            // labels.
            if !shows_owners || !staging.shows(&Layer::Needle) { <path class="ticks" d={ticks} /> }
            if staging.layers.is_none() { { for open_slots(cx) } }
            if staging.shows(&Layer::Needle) || is_typing_key(cx) { { key_markers(cx) } }
        </g>
    }
}

/// Marks migrating slots in the colors of their source and target.
fn open_slots(cx: ViewContext<'_>) -> Vec<Html> {
    let picture = &cx.run.picture;
    let (x, y, width, height) = cx.run.scene.frame.ruler;
    let open = picture.present_hosts().filter_map(|host| Some((host, picture.view(host)?)));
    let migrations = open.flat_map(|(from, view)| {
        view.migrating.iter().map(move |(slot, to)| (*slot, from, picture.ids.get(to).copied()))
    });
    migrations.take(MARKERS_MAX)
        .map(|(slot, from, to)| {
            let at = x + on_ruler(u32::from(slot.get()), width);
            let half = |host: Option<_>, left: f64| {
                let shard = host.and_then(|host| picture.letter(host));
                html! { <rect class={classes!("band", ViewContext::shard_class(shard))} x={left.to_string()} y={(y - 6.0).to_string()} width="8" height={(height + 12.0).to_string()} /> }
            };
            html! {
                <g key={slot.to_string()} class="open-slot" data-testid="open-slot" data-slot={slot.to_string()}>
                    { half(Some(from), at - 8.0) }{ half(to, at) }
                </g>
            }
        })
        .collect()
}

/// Draws one node's view of the slot map in the given row.
fn node_slot_map(cx: ViewContext<'_>, row: u32, port: u16) -> Option<Html> {
    let page = cx.page;
    let observer =
        cx.run.picture.by_port(port).filter(|host| cx.run.picture.view(*host).is_some())?;
    let (x, y, width, height) = cx.run.scene.frame.ruler;
    let (size, row_height) = (cx.run.scene.frame.font_size, height * 0.72);
    let top = (y - height * 0.3).max(1.0) + f64::from(row) * (row_height + 2.0);
    // Leave room on the left for the node's name.
    let indent = size * if page.staging.sparse { 3.0 } else { 7.6 };
    let place = (x + indent, top, width - indent, row_height);
    let slots = owners::segments(&cx.run.picture, Some(observer));
    Some(html! {
        <g class="believed" data-testid="believed" data-node={port.to_string()}>
            <text class="small" x={x.to_string()} y={(top + row_height / 2.0 + size * 0.25).to_string()}>
                if page.staging.sparse { { port } } else { { t!(cx.messages, "believes", port = port.to_string()) } }
            </text>
            { for slots.iter().map(|segment| slot_range(cx, segment, place)) }
        </g>
    })
}

/// The badge with a slot range's config epoch.
fn epoch_badge(cx: ViewContext<'_>, segment: &Segment, left: f64, y: f64, height: f64) -> Html {
    let (text, side) = (cx.run.scene.frame.font_size, cx.run.scene.frame.font_size * 1.5);
    html! {
        <g class="flag" data-testid="flag" data-epoch={segment.epoch.to_string()}>
            <rect x={(left + 4.0).to_string()} y={(y + 2.0).to_string()} width={side.to_string()} height={(height - 4.0).to_string()} rx="3" />
            <text x={(left + 4.0 + side / 2.0).to_string()} y={(y + height / 2.0 + text * 0.26).to_string()}>{ segment.epoch }</text>
        </g>
    }
}

fn slot_range(cx: ViewContext<'_>, segment: &Segment, place: (f64, f64, f64, f64)) -> Html {
    let (page, w) = (cx.page, cx.messages);
    let (x, y, width, height) = place;
    let left = x + on_ruler(u32::from(segment.from), width);
    // Leave a thin gap between ranges, but keep a single slot visible.
    let band_width = (on_ruler(segment.len(), width) - 2.0).max(5.0);
    let (from, to) = (segment.from.to_string(), segment.to.to_string());
    let owner = segment.owner;
    let port = owner.map_or_else(String::new, |owner| cx.run.picture.port(owner).to_string());
    let served = owner.is_some_and(|owner| cx.run.picture.is_up(owner));
    let shows_refusal = page.route.shows_all() || page.staging.shows(&Layer::Lids);
    let closed = shows_refusal
        && owner.and_then(|owner| cx.run.scene.node(owner)).is_some_and(|n| n.refuses_clients);
    let shard = shard_letter(segment.shard);
    let text = y + height / 2.0;
    let font_size = cx.run.scene.frame.font_size;
    let shows_epoch = owner.is_some() && page.staging.shows(&Layer::Flags) && band_width > 74.0;
    let mut labels = match owner {
        Some(_) => vec![format!("{shard}\u{2002}{port}"), port.clone(), shard],
        None => vec![t!(w, "uncovered")],
    };
    // Slot numbers matter when the lesson maps keys to slots.
    if owner.is_some() && !page.staging.sparse && page.staging.shows(&Layer::Needle) {
        labels.insert(0, format!("{}\u{2002}\u{2002}{from}–{to}", labels[0]));
    }
    let badge_width = if shows_epoch { font_size * 1.5 + 4.0 } else { 0.0 };
    let width_of = |label: &str| Style::Strong.width(&cx.run.scene.frame, label);
    let fits = |label: &String| width_of(label) + badge_width + 8.0 <= band_width;
    let label = labels.into_iter().find(fits).unwrap_or_default();
    let middle = left + f64::midpoint(band_width, badge_width);
    let title = match owner {
        Some(_) => {
            t!(w, "segment-title", from = from.clone(), to = to.clone(), port = port.clone())
        }
        None => t!(w, "uncovered"),
    };
    let class = match owner {
        Some(_) => {
            classes!(
                "piece",
                ViewContext::shard_class(segment.shard),
                (!served || closed).then_some("orphaned")
            )
        }
        None => classes!("piece", "unowned-slots"),
    };
    // Interrupt the texture line for the label.
    let gap = width_of(&label) / 2.0 + 10.0;
    let texture = (band_width > 2.0 * gap + badge_width + 40.0 && owner.is_some()).then(|| {
        let line = y + height / 2.0;
        format!(
            "M{:.1} {line}H{:.1}M{:.1} {line}H{:.1}",
            left + 8.0,
            middle - gap,
            middle + gap,
            left + band_width - 8.0
        )
    });
    let onclick = owner.map(|owner| {
        cx.link.callback(move |e: MouseEvent| {
            e.stop_propagation();
            Event::Page(Msg::NodeClicked(owner))
        })
    });
    html! {
        // Ranges appear and disappear during migration. The key keeps each one's color stable.
        <g
            key={format!("{from}-{port}")}
            {class}
            data-testid="segment"
            data-from={from}
            data-to={to}
            data-owner={port}
            data-epoch={segment.epoch.to_string()}
            data-served={served.to_string()}
            {onclick}
        >
            <title>{ title }</title>
            <rect class="band" x={left.to_string()} y={y.to_string()} width={band_width.to_string()} height={height.to_string()} rx={if band_width > 8.0 { "4" } else { "0" }} />
            if let Some(d) = texture { <path class="band-texture" {d} /> }
            <text class="band-name" x={middle.to_string()} y={text.to_string()} text-anchor="middle">{ label }</text>
            if shows_epoch { { epoch_badge(cx, segment, left, y, height) } }
        </g>
    }
}

/// Whether a command with a key is being typed in the lab.
fn is_typing_key(cx: ViewContext<'_>) -> bool {
    matches!(cx.page.route, Route::Lab { .. }) && cx.page.console.key_location().is_some()
}

/// The contents of the text fields of the lesson's screen.
fn field_values(cx: ViewContext<'_>) -> Vec<String> {
    let lesson = &cx.page.lesson;
    let buttons = lesson.screen().into_iter().flat_map(|screen| &screen.buttons);
    let values = buttons.enumerate().flat_map(|(index, button)| {
        let fields = button.inputs.iter().enumerate().filter(|(_, input)| !input.is_picker);
        fields.filter_map(move |(n, input)| lesson.fields.get(&(index, n)).or(input.values.first()))
    });
    values.map(|value| value.trim().to_owned()).filter(|value| !value.is_empty()).collect()
}

/// The keys that the lesson names, that were just sent, or that the reader is typing.
pub(super) fn marked_keys(cx: ViewContext<'_>) -> Vec<String> {
    let layers = cx.page.staging.layers.iter().flatten();
    let mut keys: Vec<String> = layers
        .filter_map(|layer| match layer {
            Layer::Key(key) => Some(key.clone()),
            _ => None,
        })
        .collect();
    for exchange in &cx.run.details.exchanges {
        for key in keys_of(&exchange.args) {
            if !keys.contains(&key) {
                keys.push(key);
            }
        }
    }
    if let Some(typed) = cx.page.console.key_location().filter(|_| is_typing_key(cx)) {
        keys = vec![typed.key.concat()];
    }
    if cx.page.staging.shows(&Layer::Formula) {
        if keys.is_empty() || !cx.page.lesson.fields.is_empty() {
            keys = field_values(cx);
        }
        keys.drain(..keys.len().saturating_sub(MARKERS_MAX));
    }
    keys
}

/// Marks the slots of the typed keys.
fn key_markers(cx: ViewContext<'_>) -> Html {
    let (x, y, width, height) = cx.run.scene.frame.ruler;
    // Keys in the same slot share a marker, to show that they are stored together.
    let mut marks: BTreeMap<u16, Vec<String>> = BTreeMap::new();
    for key in marked_keys(cx) {
        let names = marks.entry(key_slot(key.as_bytes()).get()).or_default();
        // The formula already shows the names.
        if !cx.page.staging.shows(&Layer::Formula) {
            names.push(key);
        }
    }
    // More markers would be unreadable.
    if marks.len() > MARKERS_MAX {
        return Html::default();
    }
    let (sparse, size) = (cx.page.staging.sparse, cx.run.scene.frame.font_size);
    let marks = order_rows(cx, choose_label_sides(cx, marks, width), width);
    let needles = (0_u32..).zip(marks).map(|(row, (is_left, slot, keys))| {
        let at = x + on_ruler(u32::from(slot), width);
        let end = y + height + size * 1.2 + f64::from(row) * size * 1.1;
        let names = match keys.as_slice() {
            [_, .., last] if sparse => format!("…, {last}"),
            all => all.join("  "),
        };
        let gap = (!names.is_empty()).then_some("8");
        let (text, anchor) = if is_left { (at - 8.0, "end") } else { (at + 8.0, "start") };
        let number =
            if sparse { slot.to_string() } else { t!(cx.messages, "slot", n = slot.to_string()) };
        let line = html! { <path class="key-marker" d={format!("M{at:.1} {}V{y}M{at:.1} {}V{end}", y - 9.0, y + height)} /> };
        let labels = html! {
            <g data-testid="needle" data-slot={slot.to_string()}>
                <text class="code key-marker-label" x={text.to_string()} y={end.to_string()} text-anchor={anchor}>
                    { names }<tspan class="unit" dx={gap}>{ number }</tspan>
                </text>
            </g>
        };
        (line, labels)
    });
    // Draw all labels above all lines.
    let (lines, labels): (Vec<Html>, Vec<Html>) = needles.unzip();
    html! { <>{ for lines }{ for labels }</> }
}

/// A key marker: whether its label is left of its line, its slot and its keys.
type KeyMarker = (bool, u16, Vec<String>);

/// Orders markers from top to bottom, so that lines cross as few labels as possible.
fn order_rows(cx: ViewContext<'_>, mut marks: Vec<KeyMarker>, width: f64) -> Vec<KeyMarker> {
    marks.sort_by_key(|(is_left, slot, _)| {
        (*is_left, if *is_left { *slot } else { 16_384 - *slot })
    });
    let covers = |(is_left, slot, keys): &KeyMarker, other: &KeyMarker| {
        let (at, line) = (on_ruler(u32::from(*slot), width), on_ruler(u32::from(other.1), width));
        let wide = label_width(cx, keys);
        if *is_left { (at - wide..at).contains(&line) } else { (at..at + wide).contains(&line) }
    };
    // A line passes through all rows above its label. Move a marker above a label that it crosses,
    // if possible.
    for low in 1..marks.len() {
        let is_crossed = |high: &usize| {
            let between = &marks[*high..low];
            covers(&marks[*high], &marks[low])
                && !between.iter().any(|one| covers(&marks[low], one))
        };
        if let Some(high) = (0..low).find(is_crossed) {
            marks[high..=low].rotate_right(1);
        }
    }
    marks
}

/// Estimates the width of a marker's label.
fn label_width(cx: ViewContext<'_>, keys: &[String]) -> f64 {
    let (sparse, size) = (cx.page.staging.sparse, cx.run.scene.frame.font_size);
    let shown = if sparse { 1 } else { keys.len() };
    let letters = keys.iter().take(shown).map(|key| key.chars().count() + 2).sum::<usize>();
    let letters = letters + if sparse { 6 } else { 10 };
    f64::from(u32::try_from(letters).unwrap_or(0)) * size * 0.46
}

/// Chooses the side of its line on which each label goes.
fn choose_label_sides(
    cx: ViewContext<'_>,
    marks: BTreeMap<u16, Vec<String>>,
    width: f64,
) -> Vec<KeyMarker> {
    let sparse = cx.page.staging.sparse;
    let width_of = |keys: &[String]| label_width(cx, keys);
    // Prefer the side on which the owner's slot range has more room.
    let goes_left = |slot: u16, keys: &[String]| {
        let (wide, at) = (width_of(keys), on_ruler(u32::from(slot), width));
        if at < wide || at + wide > width {
            return at >= wide;
        }
        let piece = cx.run.scene.ruler.iter().find(|piece| (piece.from..=piece.to).contains(&slot));
        let (from, to) = piece.map_or((0, 16_383), |piece| (piece.from, piece.to));
        let alone = !cx.page.staging.shows(&Layer::Owners) || sparse;
        if !alone {
            return slot - from > to - slot;
        }
        // On a phone or projector, there is a node just below the middle of the ruler.
        if sparse && !cx.run.scene.nodes.is_empty() { slot < 8192 } else { slot > 8192 }
    };
    let mut marks: Vec<KeyMarker> =
        marks.into_iter().map(|(slot, keys)| (goes_left(slot, &keys), slot, keys)).collect();
    // Two labels that face each other would overlap. Flip the right one if there is room.
    for right in 1..marks.len() {
        let (slot, wide) = (marks[right].1, width_of(&marks[right].2));
        let at = on_ruler(u32::from(slot), width);
        let overlaps = |(is_left, left, keys): &KeyMarker| {
            let left = on_ruler(u32::from(*left), width);
            !is_left && (left + width_of(keys) > at || at - wide < left)
        };
        if marks[right].0 && at + wide <= width && marks[..right].iter().any(overlaps) {
            marks[right].0 = false;
        }
    }
    marks
}

/// Returns the keys of a command, including the argument of `CLUSTER KEYSLOT`.
fn keys_of(words: &[String]) -> Vec<String> {
    let is =
        |at: usize, name: &str| words.get(at).is_some_and(|word| word.eq_ignore_ascii_case(name));
    if is(0, "CLUSTER") && is(1, "KEYSLOT") {
        return words.get(2).cloned().into_iter().collect();
    }
    if is(0, "MSET") {
        return words.iter().skip(1).step_by(2).cloned().collect();
    }
    if is(0, "MGET") {
        return words[1..].to_vec();
    }
    let args: Vec<&[u8]> = words.iter().map(String::as_bytes).collect();
    command::first_key(&args).and_then(|at| words.get(at)).cloned().into_iter().collect()
}
