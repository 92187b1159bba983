//! The Lab embedded in an article or a slide: cluster, status, clock, and a link to the whole Lab.

use yew::prelude::*;

use super::{ViewContext, projector, sentence, stage, status, timeline};
use crate::{model::Msg, t};

/// Renders the embedded Lab.
pub(super) fn embedded_lab(cx: ViewContext<'_>, canvas: &NodeRef) -> Html {
    // The selected node's status takes priority.
    let (lead, headline) = status::describe_selected(cx)
        .map_or_else(|| projector::captions(cx), |headline| (None, headline));
    html! {
        <>
            { stage::stage(cx, canvas) }
            <main class="text-column excerpt">
                <div class="narration" aria-live="polite">
                    { for lead.map(|text| html! { <p class="aside">{ sentence(cx, &text) }</p> }) }
                    <p class="say" data-testid="now">{ sentence(cx, &headline) }</p>
                </div>
                { timeline::playback_controls(cx) }
                <button class="link" data-testid="in-full" onclick={cx.on(Msg::OpenFullPage)}>{ t!(cx.messages, "in-full") }</button>
            </main>
        </>
    }
}
