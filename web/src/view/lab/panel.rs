//! The panel that opens where an action was pressed: its form, then its progress and result.

use yew::prelude::*;

use super::{CROSS, form, line_icon, menu, pasted_cluster, result, server_picker};
use crate::{
    model::{FormKind, LabMsg, Msg, PANEL_ID, Phase},
    t,
    view::ViewContext,
};

/// Renders the panel, unless it would be empty.
pub(in crate::view) fn panel(cx: ViewContext<'_>) -> Option<Html> {
    let input = server_picker::server_picker(cx).or_else(|| {
        let form = cx.run.form.as_ref()?;
        let is_paste = form.kind == FormKind::PastedCluster;
        Some(if is_paste { pasted_cluster::paste_form(cx, form) } else { form::form(cx, form) })
    });
    let now = cx.run.now();
    // A lesson describes the effects in its own words.
    let is_shown = |phase| cx.page.route.shows_all() || phase != Phase::Done;
    let started =
        cx.run.operations.iter().filter(|it| it.started_at <= now && is_shown(it.phase(now)));
    let operations: Vec<_> = started.rev().collect();
    let has_result =
        operations.iter().any(|it| matches!(it.phase(now), Phase::Done | Phase::Failed(_)));
    let can_close = input.is_some() || has_result || cx.page.lab.is_panel_in_menu;
    (input.is_some() || !operations.is_empty()).then(|| html! {
        <div class="lab-panel" id={PANEL_ID} tabindex="-1" onkeydown={menu::dismiss_on_escape(cx)}>
            { for input }
            { for operations.into_iter().map(|operation| result::result(cx, operation)) }
            if can_close { { close_button(cx, "panel-close", LabMsg::ClosePanel) } }
        </div>
    })
}

pub(super) fn close_button(cx: ViewContext<'_>, id: &'static str, msg: LabMsg) -> Html {
    let label = t!(cx.messages, "close");
    html! {
        <button class="lab-close" data-testid={id} title={label.clone()} aria-label={label} onclick={cx.on(Msg::Lab(msg))}>
            { line_icon(CROSS) }
        </button>
    }
}
