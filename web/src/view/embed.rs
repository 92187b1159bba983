//! The Lab embedded in an article or a slide: cluster, status, clock, and a link to the whole Lab.

use yew::prelude::*;

use super::{ViewContext, projector, sentence, stage, status, timeline};
use crate::{model::Msg, t};

/// Renders the embedded Lab.
pub(super) fn excerpt(s: ViewContext<'_>, canvas: &NodeRef) -> Html {
    // The selected node's status takes priority.
    let (lead, headline) =
        status::of_selected(s).map_or_else(|| projector::says(s), |headline| (None, headline));
    html! {
        <>
            { stage::stage(s, canvas) }
            <main class="text-column excerpt">
                <div class="narration" aria-live="polite">
                    { for lead.map(|text| html! { <p class="aside">{ sentence(s, &text) }</p> }) }
                    <p class="say" data-testid="now">{ sentence(s, &headline) }</p>
                </div>
                { timeline::transport(s) }
                <button class="link" data-testid="in-full" onclick={s.on(Msg::WantedInFull)}>{ t!(s.words, "in-full") }</button>
            </main>
        </>
    }
}
