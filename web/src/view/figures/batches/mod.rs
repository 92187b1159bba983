//! The figures for work that spans several masters: batches, scans and published messages.

mod counters;
mod keys;
mod messages;

use slotscope_core::sim::{HostIdx, apps::pipeline::PipelineView};
use yew::prelude::*;

use crate::{t, view::ViewContext};

pub(super) fn figure(cx: ViewContext<'_>, variant: &str) -> Option<Html> {
    Some(match variant {
        "" => {
            let app = application(cx)?;
            html! {
                <>
                    { counters::figure(cx, &app) }
                    if !app.scans.is_empty() { { keys::figure(cx, Some(&app.scans)) } }
                </>
            }
        }
        "keys" => keys::figure(cx, None),
        "scan" => keys::figure(cx, Some(&application(cx)?.scans)),
        "messages" => messages::figure(cx),
        _ => return None,
    })
}

/// The newest pipeline application, preferring one that is running.
fn application(cx: ViewContext<'_>) -> Option<PipelineView> {
    cx.run.sim.world().pipelines().into_iter().max_by_key(|app| !app.is_stopped)
}

/// A server's port, and its fault if it has one.
fn server_name(cx: ViewContext<'_>, server: HostIdx) -> Html {
    let (w, port) = (cx.messages, cx.run.picture.port(server));
    let fault = match cx.run.picture.hosts.get(usize::from(server.0)) {
        Some(host) if !host.up => t!(w, "batches-dead", port = port),
        Some(host) if host.frozen => t!(w, "batches-frozen", port = port),
        _ => return html! { <span>{ port }</span> },
    };
    html! { <span class="batches-fault">{ fault }</span> }
}
