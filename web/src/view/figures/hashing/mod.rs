//! Figures that compare ways to spread keys over servers: modulo, a hash ring, and slots.

mod ring;

use slotscope_core::slot::{SLOTS, Slot, key_slot};
use slotscope_tutorial::Layer;
use slotscope_tutorial::hashing::{
    self, Heartbeat, MODULO_PERIOD, SERVERS, VIRTUAL_NODES, percent, port,
};
use yew::prelude::*;

use super::legend;
use crate::{t, view::ViewContext};

/// The numbers of slots that are compared.
const SLOT_COUNTS: [u64; 3] = [1024, 16_384, 65_536];
/// The size of cluster that Redis Cluster was designed for.
const MASTERS_MAX: u64 = 1000;

pub(super) fn figure(cx: ViewContext<'_>, variant: &str) -> Option<Html> {
    Some(match variant {
        "" => slots(cx),
        "modulo" => modulo(cx, SERVERS),
        "modulo-grown" => modulo(cx, SERVERS + 1),
        "ring" => ring::ring(cx, SERVERS, 1),
        "ring-grown" => ring::ring(cx, SERVERS + 1, 1),
        "virtual-nodes" => ring::ring(cx, SERVERS + 1, VIRTUAL_NODES),
        "heartbeat" => heartbeats(cx, &[SLOTS.into()]),
        "slot-counts" => heartbeats(cx, &SLOT_COUNTS),
        _ => return None,
    })
}

/// One column of keys for each server. A key keeps the colour of its first server.
fn modulo(cx: ViewContext<'_>, servers: u8) -> Html {
    let (w, has_grown) = (cx.messages, servers > SERVERS);
    let place = |column: u8, row: u8| {
        format!(
            "left:{}%;top:{}px",
            u32::from(column) * 100 / u32::from(servers),
            u32::from(row) * 32
        )
    };
    let heading = |server| {
        html! { <span><b>{ port(server) }</b>{ t!(w, "hashing-remainder", n = server.to_string()) }</span> }
    };
    let tile = |hash: u8| {
        let has_moved = has_grown && hashing::moves_with_modulo(hash);
        let class = classes!(
            ViewContext::shard_class(Some(hash % SERVERS)),
            has_moved.then_some("hashing-moved")
        );
        html! { <span key={hash} style={place(hash % servers, hash / servers)}><b {class}>{ hash }</b></span> }
    };
    let moved = t!(
        w,
        "hashing-keys-moved",
        n = hashing::moved_with_modulo(),
        all = MODULO_PERIOD.to_string()
    );
    html! {
        <div style={format!("--hashing-columns:{servers}")}>
            <h3>{ t!(w, "hashing-modulo", n = servers.to_string()) }</h3>
            <div class="hashing-servers">{ for (0..servers).map(heading) }</div>
            <div class="hashing-tiles">{ for (0..MODULO_PERIOD).map(tile) }</div>
            <p>{ if has_grown { moved } else { t!(w, "hashing-tiles") } }</p>
        </div>
    }
}

/// Each master's ranges of slots in the run, and the share that has moved.
fn slots(cx: ViewContext<'_>) -> Html {
    let (picture, w) = (&cx.run.picture, cx.messages);
    let position = |slot: u16| f64::from(slot) * 100.0 / f64::from(SLOTS);
    let range = |(first, last): &(Slot, Slot)| {
        let (left, width) = (position(first.get()), position(last.get() - first.get() + 1));
        html! { <i style={format!("left:{left:.2}%;width:{width:.2}%")} /> }
    };
    let marked = cx.page.staging.layers.iter().flatten().find_map(|layer| match layer {
        Layer::Key(key) => Some((key, key_slot(key.as_bytes()))),
        _ => None,
    });
    let rows = picture.present_hosts().filter_map(|host| {
        let me = picture.view(host).filter(|view| view.peers.len() > 1)?.myself();
        let count: u64 =
            me.slots.iter().map(|(first, last)| u64::from(last.get() - first.get()) + 1).sum();
        let share = percent(count, SLOTS.into());
        let label = t!(w, "hashing-slots", n = count, percent = share);
        let own_key = marked.filter(|(_, slot)| me.slots.iter().any(|(first, last)| (first..=last).contains(&slot)));
        Some(html! {
            <>
                <b>{ picture.port(host) }</b>
                <div class={classes!("hashing-ranges", ViewContext::shard_class(picture.letter(host)))}>
                    { for me.slots.iter().map(range) }
                    if let Some((key, slot)) = own_key { <code style={format!("left:{:.2}%", position(slot.get()))}>{ key }</code> }
                </div>
                <span>{ label }</span>
            </>
        })
    });
    let servers = cx.run.sim.world().plan().nodes.iter().zip(&picture.views);
    let moved: u64 = servers
        .filter_map(|(plan, view)| {
            Some(hashing::slots_given_away(&plan.slots, &view.as_ref()?.myself().slots))
        })
        .sum();
    html! {
        <>
            <h3>{ t!(w, "hashing-slot-table") }</h3>
            <div class="hashing-shares">{ for rows }</div>
            <p class="hashing-total">{ t!(w, "hashing-slots-moved", n = moved, percent = percent(moved, SLOTS.into())) }</p>
        </>
    }
}

/// The size of a heartbeat for each number of slots, to one scale.
fn heartbeats(cx: ViewContext<'_>, counts: &[u64]) -> Html {
    let w = cx.messages;
    let longest =
        counts.iter().map(|slots| Heartbeat::with_slots(*slots).total()).max().unwrap_or(1);
    let width = |bytes| format!("width:{}%", percent(bytes, longest));
    let row = |&slots: &u64| {
        let heartbeat = Heartbeat::with_slots(slots);
        html! {
            <div class="hashing-heartbeat">
                <b>{ t!(w, "hashing-heartbeat-size", slots = slots, bitmap = heartbeat.bitmap, bytes = heartbeat.total()) }</b>
                <div><i class="hashing-bitmap" style={width(heartbeat.bitmap)} /><i class="hashing-rest" style={width(heartbeat.rest)} /></div>
                if counts.len() > 1 {
                    { t!(w, "hashing-per-master", masters = MASTERS_MAX, low = slots / MASTERS_MAX, high = slots.div_ceil(MASTERS_MAX)) }
                }
            </div>
        }
    };
    html! {
        <>
            <h3>{ t!(w, "hashing-heartbeat") }</h3>
            { for counts.iter().map(row) }
            { legend([("hashing-bitmap", t!(w, "hashing-bitmap")), ("hashing-rest", t!(w, "hashing-rest"))]) }
        </>
    }
}
