//! The Lab screen: inspector and actions on the left, stage and timeline on the right.

use yew::prelude::*;

use super::{
    ViewContext, clients, compare, console, embed, inspector, lab_actions, projector, stage,
    timeline, version_comparison, versions,
};
use crate::{model::Tab, t};

/// Renders the Lab, or its comparison, embedded or projector variant.
pub(super) fn lab(cx: ViewContext<'_>, canvas: &NodeRef, other: &NodeRef) -> Html {
    if let Some(twin) = cx.run.twin() {
        return version_comparison::version_comparison(cx, twin, canvas, other);
    }
    if let Some(beside) = cx.run.other() {
        return compare::compare(cx, beside, canvas, other);
    }
    if cx.page.settings.embedded {
        return embed::embedded_lab(cx, canvas);
    }
    if cx.page.settings.is_projected() {
        return projector::projector_screen(cx, canvas);
    }
    html! {
        <>
            <main class="text-column lab-column">
                <h1 class="unseen">{ t!(cx.messages, "lab") }</h1>
                { inspector::inspector(cx) }
                <div class="action-area">
                    { lab_actions::action_panel(cx) }
                    if cx.page.tab == Tab::Console || cx.page.limiting_task().is_none_or(|lab_task| lab_task.needs_console) { { console::input_line(cx) } }
                </div>
                if cx.page.settings.narrow { { timeline::branch_selector(cx) } }
                if cx.page.settings.narrow { { versions::version_button(cx) } }
                { timeline::playback_controls(cx) }
            </main>
            if !cx.page.settings.narrow { { versions::version_button(cx) } }
            { stage::stage(cx, canvas) }
            { timeline::timeline(cx) }
            { clients::clients(cx) }
        </>
    }
}
