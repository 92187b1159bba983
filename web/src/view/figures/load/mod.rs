//! The figures of the uneven load: where its reads go, what they return, and how long they wait.

mod shares;
mod values;
mod waits;

use std::cmp::Reverse;

use slotscope_core::sim::{HostIdx, apps::load::LoadView};
use yew::prelude::*;

use crate::{t, view::ViewContext};

/// The most servers that get a row. Of more, the busiest are shown.
const ROWS_MAX: usize = 6;

/// Renders a variant. A number, such as `40`, adds a line at that percentage to the default one.
pub(super) fn figure(cx: ViewContext<'_>, variant: &str) -> Option<Html> {
    let load = cx.run.sim.world().load().unwrap_or_default();
    Some(match variant {
        "" => shares::overview(cx, &load, None),
        "top" => shares::rankings(cx, &load),
        "copies" => values::copies(cx, &load),
        "cache" => values::cache(cx, &load),
        "waits" => waits::timeline(cx, &load),
        limit => shares::overview(cx, &load, Some(limit.parse().ok()?)),
    })
}

/// The servers that get a row, in the order of their creation.
fn servers(cx: ViewContext<'_>, load: &LoadView) -> Vec<HostIdx> {
    let picture = &cx.run.picture;
    let has_data = |at: &HostIdx| !picture.hosts[usize::from(at.0)].runs.is_sentinel();
    let mut servers: Vec<_> = picture.present_hosts().filter(has_data).collect();
    servers.sort_by_key(|at| Reverse(load.last_second.share(*at)));
    servers.truncate(ROWS_MAX);
    servers.sort_unstable();
    servers
}

fn hue(cx: ViewContext<'_>, server: Option<HostIdx>) -> String {
    ViewContext::shard_class(server.and_then(|at| cx.run.picture.letter(at)))
}

/// A server's port, and its role or fault.
fn server_label(cx: ViewContext<'_>, at: HostIdx) -> Html {
    let (picture, w) = (&cx.run.picture, cx.messages);
    let state = match picture.view(at) {
        None => t!(w, "load-dead"),
        Some(_) if picture.hosts[usize::from(at.0)].frozen => t!(w, "load-frozen"),
        Some(view) if view.myself().is_replica => t!(w, "load-replica"),
        Some(_) => t!(w, "load-master"),
    };
    html! { <span class="load-label"><b>{ picture.port(at) }</b>{ " " }{ state }</span> }
}

fn bar(percent: u64) -> Html {
    html! { <span class="load-bar"><i style={format!("width:{percent}%")} /></span> }
}
