//! The Lab screen: inspector and actions on the left, stage and timeline on the right.

use yew::prelude::*;

use super::{
    ViewContext, clients, compare, console, embed, inspector, lab_actions, projector, stage,
    timeline, twins, versions,
};
use crate::{model::Tab, t};

/// Renders the Lab, or its comparison, embedded or projector variant.
pub(super) fn lab(s: ViewContext<'_>, canvas: &NodeRef, other: &NodeRef) -> Html {
    if let Some(twin) = s.run.twin() {
        return twins::twins(s, twin, canvas, other);
    }
    if let Some(beside) = s.run.other() {
        return compare::compare(s, beside, canvas, other);
    }
    if s.page.settings.excerpt {
        return embed::excerpt(s, canvas);
    }
    if s.page.settings.on_wall() {
        return projector::wall(s, canvas);
    }
    html! {
        <>
            <main class="text-column lab-column">
                <h1 class="unseen">{ t!(s.words, "lab") }</h1>
                { inspector::inspector(s) }
                <div class="action-area">
                    { lab_actions::powers(s) }
                    if s.page.tab == Tab::Console || s.page.focus().is_none_or(|lab_task| lab_task.types) { { console::entry(s) } }
                </div>
                if s.page.settings.narrow { { timeline::futures(s) } }
                if s.page.settings.narrow { { versions::sign(s) } }
                { timeline::transport(s) }
            </main>
            if !s.page.settings.narrow { { versions::sign(s) } }
            { stage::stage(s, canvas) }
            { timeline::timeline(s) }
            { clients::clients(s) }
        </>
    }
}
