//! The buttons of actions, and which of them the column offers for a server.

use yew::prelude::*;

use super::problem;
use crate::{
    model::{
        FormKind,
        LabAction::{self, Form, Quick},
        LabMsg, Menu, Msg, QuickAction,
    },
    scene::{NodeGlyph, Role},
    view::{ViewContext, icon::Icon},
};

/// The selected server.
pub(super) fn selected(cx: ViewContext<'_>) -> Option<&NodeGlyph> {
    cx.run.scene.node(cx.run.selected?).filter(|node| !node.is_removed)
}

/// The four actions that are always visible.
pub(in crate::view) fn main_actions(cx: ViewContext<'_>) -> [LabAction; 4] {
    let (node, scene) = (selected(cx), &cx.run.scene);
    let process =
        if node.is_some_and(|it| !it.up) { QuickAction::Restart } else { QuickAction::Kill };
    let network = if scene.is_partitioned() { QuickAction::Heal } else { QuickAction::Partition };
    if cx.run.has_only_independent_servers() {
        return [
            Quick(process),
            Quick(QuickAction::Freeze),
            Form(FormKind::Machine),
            Quick(network),
        ];
    }
    let slots = match node {
        _ if scene.voters == 0 => Quick(QuickAction::Create),
        Some(node) if cx.run.is_outsider(node.host) => Quick(QuickAction::Join),
        Some(node) if node.role == Role::Replica => Form(FormKind::Failover),
        Some(_) | None => Form(FormKind::Reshard),
    };
    let second = if node.is_some() { QuickAction::Freeze } else { QuickAction::AddShard };
    [Quick(process), Quick(second), slots, Quick(network)]
}

/// The entries of "More actions".
pub(super) fn more_actions(cx: ViewContext<'_>) -> Html {
    let host = selected(cx).map(|node| node.host);
    let is_outsider = host.is_some_and(|host| cx.run.is_outsider(host));
    let all = [
        Quick(QuickAction::Freeze),
        Form(FormKind::Failover),
        Form(FormKind::Replicate),
        Quick(QuickAction::Link),
        Quick(if is_disk_full(cx) { QuickAction::FreeDisk } else { QuickAction::FillDisk }),
        if is_outsider { Quick(QuickAction::Remove) } else { Form(FormKind::RemoveNode) },
    ];
    let main = main_actions(cx);
    all.into_iter().filter(|it| !main.contains(it)).map(|it| entry(cx, it, None)).collect()
}

/// Whether the selected server's disk is full.
pub(in crate::view) fn is_disk_full(cx: ViewContext<'_>) -> bool {
    let machine = cx.run.selected.and_then(|host| cx.run.picture.hosts.get(usize::from(host.0)));
    machine.is_some_and(|machine| machine.disk_full)
}

/// Renders a large button. One that cannot work says why, and leads to the remedy.
pub(in crate::view) fn button(cx: ViewContext<'_>, action: LabAction) -> Html {
    let (id, obstacle) = (message_id(cx, action), obstacle(cx, action));
    let key = match action {
        Quick(QuickAction::Kill) => Some("K"),
        Quick(QuickAction::Restart) => Some("R"),
        Quick(QuickAction::Freeze) => Some("Z"),
        Quick(_) | Form(_) => None,
    };
    let expands = matches!(action, Form(_) | Quick(QuickAction::Partition | QuickAction::Link));
    let is_destructive = action == Quick(QuickAction::Kill);
    html! {
        <button
            class={classes!("lab-action", is_destructive.then_some("breaks"), obstacle.is_some().then_some("blocked"))}
            data-testid={id.clone()}
            aria-keyshortcuts={key}
            aria-expanded={expands.then(|| cx.page.is_open(action).to_string())}
            onclick={cx.on(Msg::Lab(LabMsg::Press(action, None)))}
        >
            <span>{ cx.messages.format(&id, &[]) }if let Some(text) = obstacle { <small>{ text }</small> }</span>
            if let Some(key) = key { <kbd aria-hidden="true">{ key }</kbd> }
            if expands { { Icon::Expand.view() } }
        </button>
    }
}

/// Renders an entry of a list, with what it does or why it cannot work.
pub(super) fn entry(cx: ViewContext<'_>, action: LabAction, menu: Option<Menu>) -> Html {
    let (id, obstacle) = (message_id(cx, action), obstacle(cx, action));
    let class = classes!("lab-entry", obstacle.is_some().then_some("blocked"));
    let about = obstacle.unwrap_or_else(|| cx.messages.format(&format!("{id}-about"), &[]));
    html! {
        <button {class} data-testid={id.clone()} onclick={cx.on(Msg::Lab(LabMsg::Press(action, menu)))}>
            <span>{ cx.messages.format(&id, &[]) }<small>{ about }</small></span>
        </button>
    }
}

fn message_id(cx: ViewContext<'_>, action: LabAction) -> String {
    let name = match action {
        Quick(action) => action.id(selected(cx)),
        Form(kind) => kind.id(),
    };
    format!("action-{name}")
}

fn obstacle(cx: ViewContext<'_>, action: LabAction) -> Option<String> {
    cx.run.obstacle(action, cx.run.selected).map(|it| problem::describe(cx, &it))
}
