//! The shares of the reads, by slot, server and key.

use std::{cmp::Reverse, collections::BTreeMap};

use slotscope_core::{
    sim::{HostIdx, apps::load::LoadView},
    slot::{SLOTS, Slot, key_slot},
};
use yew::prelude::*;

use super::{ROWS_MAX, bar, hue, server_label, servers};
use crate::{t, view::ViewContext};

/// Neighbouring slots share a column, since 16384 columns would be too thin to see.
const COLUMNS: u16 = 64;

/// The busiest slot gets a label from this percentage of the reads on.
const LABEL_PERCENT_MIN: u64 = 15;

/// The entries of each ranking.
const RANKS: usize = 3;

/// Renders columns over the slots, and a bar for each server.
pub(super) fn overview(cx: ViewContext<'_>, load: &LoadView, limit: Option<u64>) -> Html {
    let (counts, w) = (&load.last_second, cx.messages);
    let row = |at: HostIdx| {
        let share = counts.share(at);
        let is_over = limit.is_some_and(|limit| share >= limit);
        html! {
            <li class={classes!(hue(cx, Some(at)), is_over.then_some("load-over"))}>
                { server_label(cx, at) }{ bar(share) }<b>{ share }{ "%" }</b>
            </li>
        }
    };
    let cached = counts.percent(counts.cache_hits);
    let slowest = counts.servers.iter().max_by_key(|(_, reads)| reads.longest_wait_ms);
    html! {
        <>
            <h3>{ t!(w, "load-title") }</h3>
            { slot_columns(cx, load) }
            <ul class={classes!("load-rows", limit.map(|_| "load-limited"))} style={limit.map(|limit| format!("--limit:{limit}%"))}>
                { for servers(cx, load).into_iter().map(row) }
                if cached > 0 {
                    <li class="shard-none">
                        <span class="load-label">{ t!(w, "load-cache") }</span>{ bar(cached) }<b>{ cached }{ "%" }</b>
                    </li>
                }
            </ul>
            if let Some(limit) = limit {
                <p>{ t!(w, "load-limit", percent = limit) }</p>
            }
            if counts.reads == 0 {
                <p>{ t!(w, "load-no-reads") }</p>
            }
            if counts.servers.len() > ROWS_MAX {
                <p>{ t!(w, "load-busiest-only", count = ROWS_MAX) }</p>
            }
            if let Some((at, reads)) = slowest.filter(|_| load.has_costs) {
                <p>{ t!(w, "load-longest-wait", ms = reads.longest_wait_ms, port = cx.run.picture.port(*at)) }</p>
            }
            if counts.errors > 0 {
                <p class="load-errors">{ t!(w, "load-errors", count = counts.errors) }</p>
            }
        </>
    }
}

/// Renders the busiest servers, slots and keys side by side.
pub(super) fn rankings(cx: ViewContext<'_>, load: &LoadView) -> Html {
    let (counts, w) = (&load.last_second, cx.messages);
    let ranking = |title: String, mut entries: Vec<(String, Option<HostIdx>, u64)>| {
        entries.sort_by_key(|(.., reads)| Reverse(*reads));
        let entries = entries.into_iter().take(RANKS).map(|(name, server, reads)| html! {
            <li class={hue(cx, server)}><code>{ name }</code><b>{ reads }</b>{ bar(counts.percent(reads)) }</li>
        });
        html! { <div><h4>{ title }</h4><ol>{ for entries }</ol></div> }
    };
    let port = |at| cx.run.picture.port(at).to_string();
    let servers = counts.servers.iter().map(|(at, server)| (port(*at), Some(*at), server.reads));
    let slots = counts.slots.iter().take(RANKS);
    let slots = slots.map(|(slot, reads)| (slot.get().to_string(), owner(cx, *slot), *reads));
    let keys = counts.top_keys.iter();
    let keys = keys.map(|(key, reads)| (key.clone(), owner(cx, key_slot(key.as_bytes())), *reads));
    html! {
        <>
            <h3>{ t!(w, "load-top-title", count = counts.reads) }</h3>
            <div class="load-rankings">
                { ranking(t!(w, "load-top-servers"), servers.collect()) }
                { ranking(t!(w, "load-top-slots"), slots.collect()) }
                { ranking(t!(w, "load-top-keys"), keys.collect()) }
            </div>
            <p>{ t!(w, "load-top-note") }</p>
        </>
    }
}

fn slot_columns(cx: ViewContext<'_>, load: &LoadView) -> Html {
    let (counts, w) = (&load.last_second, cx.messages);
    let width = SLOTS / COLUMNS;
    // The busiest slot of a column comes first, and gives the column its colour.
    let mut columns = BTreeMap::new();
    for (slot, reads) in &counts.slots {
        columns.entry(slot.get() / width).or_insert((*slot, 0)).1 += reads;
    }
    // The scale is fixed up to a sixth of all reads, so that even load looks flat.
    let top = columns.values().map(|(_, reads)| *reads).fold(counts.reads / 6 + 1, u64::max);
    let column = |first: Slot| {
        let (slot, reads) = columns.get(&(first.get() / width)).copied().unwrap_or((first, 0));
        html! { <i class={hue(cx, owner(cx, slot))} style={format!("height:{}%", reads * 100 / top)} /> }
    };
    let peak = counts.slots.first().map(|(slot, reads)| (slot.get(), counts.percent(*reads)));
    let label = peak.filter(|(_, percent)| *percent >= LABEL_PERCENT_MIN).map(|(slot, percent)| {
        let left = u32::from(slot) * 100 / u32::from(SLOTS);
        let style =
            if left < 50 { format!("left:{left}%") } else { format!("right:{}%", 100 - left) };
        html! { <b {style}>{ t!(w, "load-peak", slot = slot, percent = percent) }</b> }
    });
    html! {
        <>
            <div class="load-slots">{ for (0..COLUMNS).filter_map(|n| Slot::new(n * width)).map(column) }{ for label }</div>
            <div class="load-axis"><span>{ 0 }</span><span>{ t!(w, "load-slots") }</span><span>{ SLOTS - 1 }</span></div>
        </>
    }
}

/// The running master that claims a slot.
fn owner(cx: ViewContext<'_>, slot: Slot) -> Option<HostIdx> {
    let picture = &cx.run.picture;
    picture.present_hosts().find(|at| {
        let mut ranges = picture.view(*at).into_iter().flat_map(|view| &view.myself().slots);
        ranges.any(|(first, last)| (*first..=*last).contains(&slot))
    })
}
