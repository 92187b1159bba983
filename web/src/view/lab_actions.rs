//! The parts of the Lab that other screens borrow: its basic actions, and the cluster invariants.

use slotscope_core::sim::{Invariant, InvariantState, What};
use yew::prelude::*;

use super::{
    ViewContext,
    lab::{actions, panel},
};
use crate::{
    i18n::reason,
    model::{ClockMsg, LabAction, Msg, QuickAction},
    t,
};

/// Renders the actions that a lesson offers on a free screen.
pub(super) fn basic_action_panel(cx: ViewContext<'_>) -> Html {
    let w = cx.messages;
    let [kill_or_restart, ..] = actions::main_actions(cx);
    let is_network_only = cx.page.lesson.screen().is_some_and(|it| it.plan.is_network_only);
    let others = (!is_network_only)
        .then_some(QuickAction::Freeze)
        .into_iter()
        .chain([QuickAction::Link, QuickAction::Partition])
        .chain(cx.run.has_network_fault().then_some(QuickAction::Heal))
        .chain(actions::is_disk_full(cx).then_some(QuickAction::FreeDisk));
    // Always show this line, so that selecting a node does not shift the buttons.
    let chosen = match cx.run.selected {
        Some(host) => t!(w, "chosen-is", port = cx.run.picture.port(host).to_string()),
        None => t!(w, "choose-node"),
    };
    let cannot_undo = !cx.run.branches.can_undo(&cx.run.sim);
    html! {
        <section class="lab-basic" aria-label={t!(w, "tools")}>
            <p>
                { chosen }
                <button class="lab-undo" data-testid="action-undo" aria-disabled={cannot_undo.to_string()} onclick={cx.on(Msg::QuickAction(QuickAction::Undo))}>
                    { t!(w, "undo") }
                </button>
            </p>
            <div class="lab-actions" id="lab-actions" tabindex="-1">
                if !is_network_only { { actions::button(cx, kill_or_restart) } }
                { for others.map(|action| actions::button(cx, LabAction::Quick(action))) }
            </div>
            { for panel::panel(cx) }
        </section>
    }
}

/// Lists the cluster invariants, and whether each has held so far.
pub(super) fn invariant_list(cx: ViewContext<'_>) -> Html {
    let line = |invariant: Invariant| {
        let broken = cx.run.picture.violated.contains(&invariant);
        let state = if broken { InvariantState::No } else { InvariantState::Yes };
        invariant_row(cx, invariant, state, reason::describe_invariant(cx.messages, invariant))
    };
    html! { <div class="promises">{ for Invariant::AT_ONCE.into_iter().map(line) }</div> }
}

/// Renders an invariant with its state spelled out.
pub(super) fn invariant_status(
    cx: ViewContext<'_>,
    promise: Invariant,
    state: InvariantState,
) -> Html {
    let (w, what) = (cx.messages, reason::describe_invariant(cx.messages, promise));
    let text = match state {
        InvariantState::Yes => t!(w, "promise-kept", what = what),
        InvariantState::No => t!(w, "promise-broken", what = what),
        InvariantState::Open => t!(w, "promise-open", what = what),
    };
    invariant_row(cx, promise, state, text)
}

fn invariant_row(
    cx: ViewContext<'_>,
    promise: Invariant,
    status: InvariantState,
    text: String,
) -> Html {
    let (state, sign) = match status {
        InvariantState::Yes => ("kept", "✓"),
        InvariantState::No => ("broken", "✗"),
        InvariantState::Open => ("open", "…"),
    };
    let items = cx.run.sim.history().records().iter();
    let broken =
        items.clone().find(|r| matches!(r.what, What::Violation(one, _) if one == promise));
    let onclick = broken.map(|r| cx.on(Msg::Clock(ClockMsg::ToRecord(r.seq, r.at))));
    html! {
        <p class={classes!("promise", state)} data-testid="promise" data-promise={promise.id()} data-state={state}>
            { sign }{ " " }
            if onclick.is_some() { <button class="link" {onclick}>{ text }</button> } else { { text } }
        </p>
    }
}
