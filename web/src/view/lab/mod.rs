//! The Lab: a column about the selected server, beside the menus, stage, timeline and terminal.

pub(super) mod actions;
mod applications;
mod column;
mod form;
pub(super) mod menu;
pub(super) mod panel;
mod pasted_cluster;
mod problem;
mod records;
mod result;
mod server_picker;
mod summary;
mod toolbar;

use yew::prelude::*;

use super::{
    ViewContext, clients, compare, embed, figures, projector, timeline, version_comparison,
};

/// Renders the Lab, or its comparison, embedded or projector variant.
pub(super) fn lab(cx: ViewContext<'_>, canvas: &NodeRef, other: &NodeRef) -> Html {
    let twin = cx.run.twin();
    match cx.run.other() {
        Some(beside) if twin.is_none() => return compare::compare(cx, beside, canvas, other),
        None if cx.page.settings.embedded => return embed::embedded_lab(cx, canvas),
        None if cx.page.settings.is_projected() => return projector::projector_screen(cx, canvas),
        Some(_) | None => {}
    }
    html! {
        <main class="lab" data-testid={twin.map(|_| "twins")}>
            { column::column(cx) }
            <div class="workspace">
                { toolbar::toolbar(cx) }
                if let Some(twin) = twin {
                    { version_comparison::sides(cx, twin, canvas, other) }
                } else {
                    { figures::stage_with_figures(cx, canvas) }
                }
                <div class="playback">{ timeline::playback_controls(cx) }{ timeline::timeline(cx) }</div>
                { records::records(cx) }
            </div>
            { clients::clients(cx) }
        </main>
    }
}

/// Renders a decorative line icon from a path in a box of 16 units.
pub(super) fn line_icon(d: &'static str) -> Html {
    html! { <svg class="site-icon" viewBox="0 0 16 16" aria-hidden="true"><path {d} /></svg> }
}

const CROSS: &str = "m4 4 8 8M12 4l-8 8";
const TICK: &str = "m3.5 8.5 3 3 6-7";
