//! The health matrix: each node's view of every other node.

use yew::prelude::*;

use slotscope_core::{id::NodeId, node::Health, sim::HostIdx};

use super::{ViewContext, stage::health_id};
use crate::{model::Msg, scene::id_of, t};

/// Renders one row per observer and one column per observed node.
pub(super) fn matrix(cx: ViewContext<'_>) -> Html {
    let w = cx.messages;
    let head = cx.run.picture.hosts.iter().map(|h| html! { <th scope="col">{ h.port }</th> });
    let ids: Vec<_> =
        cx.run.picture.all_hosts().map(|host| (host, id_of(&cx.run.picture, host))).collect();
    let rows = cx.run.picture.all_hosts().map(|observer| {
        let port = cx.run.picture.port(observer);
        let cells = ids.iter().map(|&(observed, id)| cell(cx, observer, observed, id));
        html! {
            <tr>
                <th scope="row">
                    <button onclick={cx.on(Msg::NodeClicked(observer))}>{ port }</button>
                </th>
                { for cells }
            </tr>
        }
    });
    html! {
        <div class="matrix">
            <table aria-label={t!(w, "matrix-caption")}>
                <thead><tr><td />{ for head }</tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
            <ul class="key">
                <li>{ t!(w, "matrix-caption") }</li>
                <li><i class="cell ok">{ "·" }</i>{ t!(w, "matrix-ok") }</li>
                <li><i class="cell pfail">{ "?" }</i>{ "PFAIL" }</li>
                <li><i class="cell fail">{ "✕" }</i>{ "FAIL" }</li>
                <li><i class="cell shake">{ "⋯" }</i>{ t!(w, "matrix-handshake") }</li>
                <li><i class="cell none" />{ t!(w, "matrix-unknown") }</li>
            </ul>
        </div>
    }
}

fn cell(cx: ViewContext<'_>, observer: HostIdx, observed: HostIdx, id: Option<NodeId>) -> Html {
    let picture = &cx.run.picture;
    let peer = id.and_then(|id| picture.view(observer).and_then(|view| view.peer(id)));
    let (class, sign, health) = match peer {
        _ if observer == observed => ("cell self", "", "self"),
        None => ("cell none", "", "unknown"),
        Some(p) if p.handshake => ("cell shake", "⋯", "handshake"),
        Some(p) => match p.health {
            Health::Ok => ("cell ok", "·", health_id(p.health)),
            Health::Pfail => ("cell pfail", "?", health_id(p.health)),
            Health::Fail => ("cell fail", "✕", health_id(p.health)),
        },
    };
    html! {
        <td
            {class}
            data-testid="cell"
            data-observer={picture.port(observer).to_string()}
            data-observed={picture.port(observed).to_string()}
            data-health={health}
            aria-label={health}
        >{ sign }</td>
    }
}
