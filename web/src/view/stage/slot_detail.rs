//! Draws one slot enlarged below the slot ruler: a card for each server involved, with the keys
//! that it stores or has deleted. A key has the same place on every card.

use std::collections::{BTreeMap, BTreeSet};

use slotscope_core::sim::HostIdx;
use yew::prelude::*;

use super::{ViewContext, slot_formula::width_in_em, slot_migration};
use crate::{
    scene::{NodeGlyph, Role, layout::on_ruler},
    t,
};

/// The dimensions of a card.
#[derive(Clone, Copy)]
struct Size {
    width: f64,
    font: f64,
    /// The distance between two rows of keys.
    row: f64,
    /// The space around and between keys.
    gap: f64,
    /// Whether the summary is below the title instead of beside it.
    is_stacked: bool,
}

const DESKTOP: Size = Size { width: 236.0, font: 14.0, row: 44.0, gap: 10.0, is_stacked: false };
const PHONE: Size = Size { width: 148.0, font: 11.5, row: 22.0, gap: 4.0, is_stacked: true };
const PROJECTOR: Size = Size { width: 196.0, font: 21.0, row: 38.0, gap: 7.0, is_stacked: true };

/// What one server has of the slot.
struct Card<'a> {
    node: &'a NodeGlyph,
    title: String,
    keys: Vec<&'a String>,
    deleted: &'a [String],
    /// Whether the keys are copies of an atomic migration, which clients cannot see yet.
    is_hidden_copy: bool,
}

/// The places of the keys on a card.
struct Grid<'a> {
    size: Size,
    left: f64,
    header: f64,
    height: f64,
    columns: u32,
    /// The keys that fit. The summary counts all of them.
    names: Vec<&'a String>,
    is_complete: bool,
}

impl<'a> Grid<'a> {
    fn new(cards: &[Card<'a>], size: Size, left: f64, height_max: f64) -> Self {
        let all: BTreeSet<&String> =
            cards.iter().flat_map(|card| card.keys.iter().copied().chain(card.deleted)).collect();
        let fits_twice =
            |name: &&String| width_in_em(name) * size.font < size.width / 2.0 - 1.5 * size.gap;
        let columns = if all.iter().all(fits_twice) { 2 } else { 1 };
        let header = size.font * if size.is_stacked { 3.3 } else { 2.8 };
        // On a low stage, the rows shrink before keys are left out.
        let rows = f64::from(u32::try_from(all.len()).unwrap_or(1).div_ceil(columns).max(1));
        let row = ((height_max - header) / rows).floor().max(1.6 * size.font).min(size.row);
        let size = Size { row, gap: size.gap.min(row - 1.4 * size.font), ..size };
        let bottom = |index: u32| header + f64::from(index / columns + 1) * size.row;
        let (indices, names): (Vec<u32>, Vec<&String>) = (0..)
            .zip(all.iter().copied())
            .take_while(|(index, _)| bottom(*index) <= height_max)
            .unzip();
        let height = bottom(indices.last().copied().unwrap_or(0));
        Self { size, left, header, height, columns, is_complete: names.len() == all.len(), names }
    }

    /// The keys of a card, by place. If not all keys fit, each card lists its own.
    fn places(&self, card: &Card<'a>) -> Vec<&'a String> {
        if self.is_complete {
            return self.names.clone();
        }
        let own: BTreeSet<&String> = card.keys.iter().copied().chain(card.deleted).collect();
        own.into_iter().take(self.names.len()).collect()
    }

    /// Draws the place with this index on the card that starts at `top`.
    fn cell(&self, index: u32, top: f64, (id, name): (String, &str), class: Classes) -> Html {
        let Size { width, font, row, gap, .. } = self.size;
        let step = (width - gap) / f64::from(self.columns);
        let x = self.left + gap + f64::from(index % self.columns) * step;
        let y = top + self.header + f64::from(index / self.columns) * row;
        let (width, height) = (step - gap, row - gap);
        let font = font.min(width / (width_in_em(name) + 0.6));
        html! {
            <g key={id} {class} style={format!("transform:translate({x:.1}px,{y:.1}px)")}>
                <rect width={width.to_string()} height={height.to_string()} rx="7" />
                if !name.is_empty() {
                    <text x={(width / 2.0).to_string()} y={format!("{:.1}", height / 2.0 + font * 0.33)} font-size={format!("{font:.1}")}>{ name }</text>
                }
            </g>
        }
    }
}

/// Draws the enlarged slot and its keys.
pub(super) fn slot_detail(cx: ViewContext<'_>, slot: u16) -> Html {
    let (frame, settings) = (&cx.run.scene.frame, &cx.page.settings);
    let (ruler_x, y, ruler_width, ruler_height) = frame.ruler;
    let Some(room) = frame.figure else { return Html::default() };
    let size = match (settings.narrow, settings.is_projected()) {
        (true, _) => PHONE,
        (false, true) => PROJECTOR,
        (false, false) => DESKTOP,
    };
    let (left, size) = (room.x, Size { width: size.width.min(room.width), ..size });
    let cards = cards(cx, slot);
    let under = y + ruler_height + 5.0;
    let ceiling = under + 3.0 * size.font;
    let count = f64::from(u32::try_from(cards.len()).unwrap_or(1));
    let grid = Grid::new(&cards, size, left, (frame.floor - ceiling) / count - size.gap);
    let wanted = cards.iter().map(|card| card.node.position.y - grid.height / 2.0);
    let tops = stack(wanted.collect(), grid.height + size.gap, (ceiling, frame.floor));
    let Some(top) = tops.first() else { return Html::default() };
    let point = ruler_x + on_ruler(u32::from(slot), ruler_width);
    let number = slot.to_string();
    let title = t!(cx.messages, "slot", n = number.clone());
    html! {
        <g class="lens" data-testid="lens" data-slot={number} font-size={size.font.to_string()}>
            if point < left + 1.2 * size.width {
                <path class="lens-beam" d={format!("M{point:.1} {under}L{left} {top:.1}h{}Z", size.width)} />
            } else {
                // A beam from further right would cross the servers.
                <path class="lens-leader" d={format!("M{point:.1} {under}v9H{}V{top:.1}", left + size.width - size.font)} />
            }
            <path class="key-marker" d={format!("M{point:.1} {}V{y}M{point:.1} {}V{under}", y - 5.0, y + ruler_height)} />
            <text class="figure-strong" x={(left + size.gap).to_string()} y={format!("{:.1}", top - 0.7 * size.font)}>{ title }</text>
            { for cards.iter().zip(&tops).map(|(one, top)| card(cx, one, &grid, *top)) }
            <g>{ for stored_keys(cx, &cards, &grid, &tops) }</g>
        </g>
    }
}

/// Moves boxes of one height from their wanted tops until they are apart and within the limits.
fn stack(mut tops: Vec<f64>, height: f64, (mut ceiling, mut floor): (f64, f64)) -> Vec<f64> {
    for top in tops.iter_mut().rev() {
        *top = top.min(floor - height);
        floor = *top;
    }
    for top in &mut tops {
        *top = top.max(ceiling);
        ceiling = *top + height;
    }
    tops
}

fn owner(cx: ViewContext<'_>, slot: u16) -> Option<HostIdx> {
    cx.run.scene.ruler.iter().find(|range| (range.from..=range.to).contains(&slot))?.owner
}

/// The cards of the owner, the previous owner and the servers that migrate the slot, from the top.
fn cards(cx: ViewContext<'_>, slot: u16) -> Vec<Card<'_>> {
    let owner = owner(cx, slot);
    let on_owner = owner.map_or(&[][..], |host| keys_on(cx, host));
    let cards = cx.run.scene.nodes.iter().filter_map(|node| {
        let is_owner = owner == Some(node.host);
        let view = cx.run.picture.view(node.host);
        let is_migrating = view.is_some_and(|v| v.migrating.iter().any(|(s, _)| s.get() == slot));
        let is_importing = view.is_some_and(|v| v.importing.iter().any(|(s, _)| s.get() == slot));
        let is_open = is_migrating || is_importing;
        let is_hidden_copy = slot_migration::is_importing_hidden(cx, node.host, slot);
        let handover = cx.run.details.handover.as_ref();
        let handover = handover.filter(|h| h.from == node.host && node.role == Role::Voter);
        // A migrating key briefly exists on both nodes. Draw it at the owner.
        let keys = keys_on(cx, node.host).iter();
        let keys = keys.filter(|key| is_owner || is_hidden_copy || !on_owner.contains(key));
        (is_owner || is_open || is_hidden_copy || handover.is_some()).then(|| {
            let deleted = handover.map_or(&[][..], |handover| handover.deleted.as_slice());
            let port = node.port.to_string();
            let title = if is_importing {
                t!(cx.messages, "lens-importing", port = port)
            } else if is_migrating && is_owner {
                t!(cx.messages, "lens-migrating", port = port)
            } else {
                t!(cx.messages, "lens-on", port = port)
            };
            Card { node, title, keys: keys.collect(), deleted, is_hidden_copy }
        })
    });
    let mut cards: Vec<Card<'_>> = cards.collect();
    cards.sort_by(|a, b| a.node.position.y.total_cmp(&b.node.position.y));
    cards
}

fn keys_on(cx: ViewContext<'_>, host: HostIdx) -> &[String] {
    let found = cx.run.details.keys.iter().find(|(at, _)| *at == host);
    found.map_or(&[], |(_, keys)| keys)
}

/// Whether a stored key only has the name of a deleted one, because a client wrote it again.
fn is_recreated(cx: ViewContext<'_>, key: &String) -> bool {
    cx.run.details.handover.as_ref().is_some_and(|handover| handover.deleted.contains(key))
}

/// Draws a card with its empty places and deleted keys, and the line to its server.
fn card(cx: ViewContext<'_>, card: &Card<'_>, grid: &Grid<'_>, top: f64) -> Html {
    let (w, size, node) = (cx.messages, grid.size, card.node);
    let summary = match (card.deleted.len(), card.keys.len()) {
        (0, 0) => t!(w, "lens-empty"),
        (0, n) if card.is_hidden_copy => t!(w, "lens-copies", n = n),
        (0, n) if card.keys.iter().all(|key| is_recreated(cx, key)) => {
            t!(w, "lens-recreated", n = n)
        }
        (0, n) => t!(w, "lens-keys", n = n),
        (n, _) => t!(w, "lens-deleted", n = n),
    };
    let places = (0..).zip(grid.places(card)).map(|(index, name)| {
        let is_deleted = card.deleted.contains(name) && !card.keys.contains(&name);
        let (text, class) =
            if is_deleted { (name.as_str(), "lens-deleted") } else { ("", "lens-place") };
        grid.cell(index, top, (name.clone(), text), classes!(class))
    });
    let (node_x, node_y) = node.position.centre();
    let (left, right) = (grid.left + size.gap + 2.0, grid.left + size.width);
    let title_y = top + size.font * if size.is_stacked { 1.3 } else { 1.8 };
    let (x, y, anchor) = if size.is_stacked {
        (left, title_y + 1.4 * size.font, "start")
    } else {
        (right - size.gap - 2.0, title_y, "end")
    };
    let link_y = node_y.min(top + grid.height - 12.0).max(top + 12.0);
    html! {
        <g class={classes!(ViewContext::shard_class(node.shard))} data-testid="lens-card" data-port={node.port.to_string()} data-keys={card.keys.len().to_string()} data-deleted={card.deleted.len().to_string()}>
            <rect class="lens-card" x={grid.left.to_string()} y={format!("{top:.1}")} width={size.width.to_string()} height={grid.height.to_string()} rx="10" />
            <path class="link" d={format!("M{right} {link_y:.1}L{:.1} {node_y:.1}", node_x - node.position.r)} />
            <text class="figure-strong" x={left.to_string()} y={format!("{title_y:.1}")}>{ card.title.clone() }</text>
            <text class={if card.deleted.is_empty() { "figure-note" } else { "figure-strong trouble" }} x={x.to_string()} y={format!("{y:.1}")} text-anchor={anchor}>{ summary }</text>
            <g>{ for places }</g>
        </g>
    }
}

/// Draws the keys of all cards as one list, so that a migrated key slides to its new card.
fn stored_keys(
    cx: ViewContext<'_>,
    cards: &[Card<'_>],
    grid: &Grid<'_>,
    tops: &[f64],
) -> Vec<Html> {
    // Sorted by name, because an element that changes its place in the list is not animated.
    let mut cells: BTreeMap<&String, Vec<Html>> = BTreeMap::new();
    for (card, top) in cards.iter().zip(tops) {
        let places = (0..).zip(grid.places(card));
        for (index, name) in places.filter(|(_, name)| card.keys.contains(name)) {
            let class = classes!(
                "lens-key",
                ViewContext::shard_class(card.node.shard),
                card.is_hidden_copy.then_some("lens-copy"),
                is_recreated(cx, name).then_some("lens-recreated"),
            );
            let copies = cells.entry(name).or_default();
            let id = format!("{} {name}", copies.len());
            copies.push(grid.cell(index, *top, (id, name.as_str()), class));
        }
    }
    cells.into_values().flatten().collect()
}
