//! The value of the hot key: on the servers, in the local cache, and as the application read it.

use slotscope_core::sim::{HostIdx, apps::load::LoadView};
use yew::prelude::*;

use super::{bar, hue, server_label, servers};
use crate::{t, view::ViewContext};

/// Renders the copies on each server.
pub(super) fn copies(cx: ViewContext<'_>, load: &LoadView) -> Html {
    let copies = cx.run.sim.world().hot_copies();
    let row = |at: HostIdx| {
        let own = copies.iter().filter(|copy| copy.server == Some(at)).map(|copy| {
            let alike = copies.iter().filter(|other| other.value == copy.value).count();
            entry(&copy.key, copy.value.as_deref(), alike * 2 < copies.len())
        });
        html! { <li class={hue(cx, Some(at))}>{ server_label(cx, at) }<span class="load-entries">{ for own }</span></li> }
    };
    html! {
        <>
            <h3>{ t!(cx.messages, "load-copies-title", key = load.hot_key.as_str()) }</h3>
            <ul class="load-rows">{ for servers(cx, load).into_iter().map(row) }</ul>
            { values_read(cx, load) }
        </>
    }
}

/// Renders the local cache beside the master of the hot key.
pub(super) fn cache(cx: ViewContext<'_>, load: &LoadView) -> Html {
    let (counts, w) = (&load.last_second, cx.messages);
    let stored = cx.run.sim.world().hot_copies().into_iter().next();
    let stored = stored.and_then(|copy| Some((copy.server?, copy)));
    let is_changed = matches!((&load.cached, &stored), (Some((value, _)), Some((_, copy))) if *value != copy.value);
    html! {
        <>
            <h3>{ t!(w, "load-cache-title", key = load.hot_key.as_str()) }</h3>
            <div class="load-places">
                <div class="shard-none">
                    <b>{ t!(w, "load-cache") }</b>
                    if let Some((value, left_ms)) = &load.cached {
                        { entry(&load.hot_key, value.as_deref(), false) }
                        <span>{ t!(w, "load-share", percent = counts.percent(counts.cache_hits)) }</span>
                        <span>{ t!(w, "load-cache-expires", seconds = left_ms.div_ceil(1000)) }</span>
                    } else {
                        <span>{ t!(w, "load-cache-empty") }</span>
                    }
                </div>
                if let Some((at, copy)) = &stored {
                    <div class={hue(cx, Some(*at))}>
                        { server_label(cx, *at) }
                        { entry(&copy.key, copy.value.as_deref(), is_changed) }
                        <span>{ t!(w, "load-server-share", percent = counts.share(*at)) }</span>
                    </div>
                }
            </div>
            { values_read(cx, load) }
        </>
    }
}

fn entry(key: &str, value: Option<&str>, is_different: bool) -> Html {
    let class = classes!("load-entry", is_different.then_some("load-different"));
    html! { <span {class}>{ key }{ " = " }<b>{ value.unwrap_or("nil") }</b></span> }
}

fn values_read(cx: ViewContext<'_>, load: &LoadView) -> Html {
    let (values, w) = (&load.last_second.hot_values, cx.messages);
    let total: u64 = values.values().sum();
    let rows = values.iter().map(|(value, reads)| html! {
        <li class="shard-none">
            <span class="load-label">{ t!(w, "load-value", value = value.as_deref().unwrap_or("nil")) }</span>
            { bar(reads * 100 / total) }
            <b>{ t!(w, "load-reads", count = *reads) }</b>
        </li>
    });
    html! {
        <>
            <h4 class="load-subtitle">{ t!(w, "load-values-read") }</h4>
            <ul class="load-rows load-values">{ for rows }</ul>
        </>
    }
}
