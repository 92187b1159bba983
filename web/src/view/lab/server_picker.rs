//! Asks for the servers of an action. They can be chosen here or on the stage.

use slotscope_core::sim::HostIdx;
use yew::prelude::*;

use crate::{
    model::{LabMsg, Msg, QuickAction, Side, Tool},
    scene::Role,
    t,
    view::ViewContext,
};

/// Renders the question of the active tool, if there is one.
pub(super) fn server_picker(cx: ViewContext<'_>) -> Option<Html> {
    let (w, tool) = (cx.messages, &cx.run.tool);
    let (action, question) = match tool {
        Tool::None => return None,
        Tool::PickNode(QuickAction::Link) => (QuickAction::Link, t!(w, "aim-link")),
        Tool::PickNode(action) => (*action, t!(w, "aim-server")),
        Tool::Partition(_) => (QuickAction::Partition, t!(w, "wall-help")),
        Tool::Link(from) => {
            (QuickAction::Link, t!(w, "link-help", port = cx.run.picture.port(*from).to_string()))
        }
    };
    let is_chosen = |host: HostIdx| match tool {
        Tool::Partition(sides) => sides.get(usize::from(host.0)) == Some(&Side::Far),
        Tool::Link(from) => *from == host,
        Tool::None | Tool::PickNode(_) => false,
    };
    let server = |host| {
        let port = cx.run.picture.port(host).to_string();
        let role = cx.run.scene.node(host).map(|node| match node.role {
            _ if !node.up => t!(w, "lab-role-stopped"),
            Role::Voter | Role::Empty | Role::Standalone => t!(w, "lab-role-master"),
            Role::Replica => t!(w, "lab-role-replica"),
            Role::Sentinel => "Sentinel".into(),
        });
        html! {
            <button data-testid="pick" data-port={port.clone()} aria-pressed={is_chosen(host).to_string()} onclick={cx.on(Msg::NodeClicked(host))}>
                { port }{ " " }<small>{ for role }</small>
            </button>
        }
    };
    Some(html! {
        <div class="lab-form" data-testid="aim">
            <b>{ w.format(&format!("action-{}", action.id(None)), &[]) }</b>
            <p>{ question }</p>
            <div class="lab-ports">{ for cx.run.picture.present_hosts().map(server) }</div>
            if action == QuickAction::Partition { { partition_options(cx) } }
        </div>
    })
}

fn partition_options(cx: ViewContext<'_>) -> Html {
    let (w, is_incomplete) = (cx.messages, cx.run.tool.groups().is_none());
    html! {
        <>
            if cx.run.picture.ledgers.iter().any(|app| !app.over) {
                <label>
                    <input type="checkbox" data-testid="wall-apps" checked={cx.page.lab.cuts_off_apps} onchange={cx.on(Msg::Lab(LabMsg::ToggleAppSide))} />
                    { t!(w, "wall-apps") }
                </label>
            }
            <div class="lab-buttons">
                <button class="site-button filled" data-testid="wall-apply" aria-disabled={is_incomplete.to_string()} onclick={cx.on(Msg::ConfirmPartition)}>
                    { t!(w, "wall-apply") }
                </button>
                if is_incomplete { <small>{ t!(w, "wall-incomplete") }</small> }
            </div>
        </>
    }
}
