//! Draws one slot enlarged below the slot ruler, with each key next to the node that stores it.

use slotscope_core::sim::HostIdx;
use yew::prelude::*;

use super::{ViewContext, node_position, slot_migration};
use crate::{
    scene::{NodeGlyph, layout::on_ruler},
    t,
};

/// Dimensions of the enlarged slot.
struct Size {
    /// Total width.
    width: f64,
    /// Height of one key.
    key_height: f64,
    /// How far the box extends above and below its nodes.
    overhang: f64,
    /// Horizontal padding around a key.
    padding: f64,
}

const DESKTOP: Size = Size { width: 180.0, key_height: 40.0, overhang: 80.0, padding: 16.0 };
const PHONE: Size = Size { width: 92.0, key_height: 20.0, overhang: 46.0, padding: 6.0 };

/// Draws the enlarged slot and its keys.
pub(super) fn slot_detail(cx: ViewContext<'_>, slot: u16) -> Html {
    let scene = &cx.run.scene;
    let (ruler_x, y, width, height) = scene.frame.ruler;
    let narrow = cx.page.settings.narrow;
    let (size, x) = if narrow { (&PHONE, 8.0) } else { (&DESKTOP, ruler_x) };
    let holders = holders(cx, slot);
    let mut nodes: Vec<&NodeGlyph> = holders.iter().filter_map(|host| scene.node(*host)).collect();
    nodes.sort_by(|a, b| a.position.y.total_cmp(&b.position.y));
    let Some((top, bottom)) = nodes.first().zip(nodes.last()) else { return Html::default() };
    let (top, bottom) =
        (node_position(cx, top).1 - size.overhang, node_position(cx, bottom).1 + size.overhang);
    let point = ruler_x + on_ruler(u32::from(slot), width);
    let under = y + height + 6.0;
    let middle = if nodes.len() > 1 {
        f64::midpoint(node_position(cx, nodes[0]).1, node_position(cx, nodes[1]).1)
    } else {
        bottom
    };
    let parts = nodes.iter().enumerate().map(|(n, node)| {
        let (from, to) = if n == 0 { (top, middle) } else { (middle, bottom) };
        // A migrating key briefly exists on both nodes. Draw it at the source.
        let before = holders.iter().take_while(|host| **host != node.host);
        let before: Vec<&String> = before.flat_map(|host| keys_on(cx, *host)).collect();
        let is_copy = slot_migration::is_importing_hidden(cx, node.host, slot);
        let keys = keys_on(cx, node.host).iter().filter(|key| is_copy || !before.contains(key));
        node_section(cx, node, (&keys.collect::<Vec<_>>(), is_copy), (from, to), (x, size))
    });
    let mut all: Vec<&String> = Vec::new();
    for key in nodes.iter().flat_map(|node| keys_on(cx, node.host)) {
        if !all.contains(&key) {
            all.push(key);
        }
    }
    // Keys that an atomic migration has only copied do not count as moved.
    let target =
        nodes.last().filter(|last| !slot_migration::is_importing_hidden(cx, last.host, slot));
    let (all, moved) = (all.len(), target.map_or(0, |last| keys_on(cx, last.host).len()));
    html! {
        <g class="slot-detail" data-testid="lens" data-slot={slot.to_string()}>
            <path class="key-marker" d={format!("M{point:.1} {}V{y}M{point:.1} {}V{under}", y - 8.0, y + height)} />
            <path class="slot-detail-edge" d={format!("M{point:.1} {under}L{x} {top}M{point:.1} {under}L{} {top}", x + size.width)} />
            <text class="code" x={(x + size.width / 2.0 + 22.0).to_string()} y={(under + 40.0).to_string()}>{ t!(cx.messages, "slot", n = slot.to_string()) }</text>
            { for parts }
            <rect class="slot-detail-edge" x={x.to_string()} y={top.to_string()} width={size.width.to_string()} height={(bottom - top).to_string()} />
            if nodes.len() > 1 && moved > 0 && moved < all && !narrow {
                <path class="arrow" d={format!("M{} {}v26", x + 58.0, middle - 18.0)} />
                <path class="head" transform={format!("translate({} {}) rotate(90)", x + 58.0, middle + 20.0)} d="M0 0L-14-7V7Z" />
                <text class="number" x={(x + 80.0).to_string()} y={(middle + 7.0).to_string()}>{ t!(cx.messages, "n-of", n = moved, of = all) }</text>
            }
        </g>
    }
}

/// Returns the slot's owner, followed by any other node that is migrating or importing it.
fn holders(cx: ViewContext<'_>, slot: u16) -> Vec<HostIdx> {
    let picture = &cx.run.picture;
    let owner = cx.run.scene.ruler.iter().find(|piece| (piece.from..=piece.to).contains(&slot));
    let mut holders: Vec<HostIdx> = owner.and_then(|piece| piece.owner).into_iter().collect();
    for host in picture.all_hosts() {
        let open = picture.view(host).is_some_and(|view| {
            view.migrating.iter().chain(&view.importing).any(|(open, _)| open.get() == slot)
        });
        if (open || slot_migration::is_importing_hidden(cx, host, slot)) && !holders.contains(&host)
        {
            holders.push(host);
        }
    }
    holders
}

fn keys_on(cx: ViewContext<'_>, host: HostIdx) -> &[String] {
    let found = cx.run.details.keys.iter().find(|(at, _)| *at == host);
    found.map_or(&[], |(_, keys)| keys)
}

fn node_section(
    cx: ViewContext<'_>,
    node: &NodeGlyph,
    (keys, is_copy): (&[&String], bool),
    (from, to): (f64, f64),
    (x, size): (f64, &Size),
) -> Html {
    let (node_x, node_y) = node_position(cx, node);
    let step = size.key_height * 1.3;
    let count = f64::from(u32::try_from(keys.len()).unwrap_or(0));
    // Center the keys vertically on the node.
    let first = (node_y - count * step / 2.0 + 6.0)
        .max(from + 10.0)
        .min((to - count * step - 4.0).max(from + 6.0));
    let step = if count * step > to - from - 12.0 { (to - from - 12.0) / count } else { step };
    let keys = (0_u32..).zip(keys).map(|(at, key)| {
        let y = first + f64::from(at) * step;
        html! {
            // Keyed by name, so that the element is reused when its position changes.
            <g key={(*key).clone()} class="key" style={format!("transform:translate({}px,{y:.1}px)", x + size.padding)}>
                <rect width={(size.width - 2.0 * size.padding).to_string()} height={(step * 0.85).min(size.key_height).to_string()} rx="8" />
                <text class="code" x={(size.width / 2.0 - size.padding).to_string()} y={((step * 0.85).min(size.key_height) / 2.0 + 5.0).to_string()} text-anchor="middle">{ *key }</text>
            </g>
        }
    });
    html! {
        <g class={classes!(ViewContext::shard_class(node.shard), is_copy.then_some("hidden-copy"))}>
            <rect class="slot-detail-part" x={x.to_string()} y={from.to_string()} width={size.width.to_string()} height={(to - from).to_string()} />
            <path class="link" d={format!("M{} {node_y:.1}H{:.1}", x + size.width, node_x - node.position.r)} />
            { for keys }
        </g>
    }
}
