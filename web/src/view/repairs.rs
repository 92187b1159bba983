//! The repair procedures: their list, or one of them.

use slotscope_tutorial::repairs::{self, Procedure, Step};
use yew::prelude::*;

use super::ViewContext;
use crate::{model::Route, t};

/// The procedure with this ID; without one, or with an unknown one, the list.
pub(super) fn repairs(cx: ViewContext<'_>, id: Option<&str>) -> Html {
    let (w, lang) = (cx.messages, cx.page.settings.lang);
    if let Some(found) = id.and_then(|id| repairs::find(id, lang)) {
        return procedure(cx, &found);
    }
    let entry = |one: Procedure| {
        html! { <li>{ link(cx, &one.id, &one.title) }<p>{ one.when }</p></li> }
    };
    html! {
        <main class="map repairs" data-testid="repairs">
            <h1 class="say" id="repairs-title">{ t!(w, "repairs") }</h1>
            if id.is_some() { <p role="alert">{ t!(w, "repairs-unknown") }</p> }
            <p>{ t!(w, "repairs-lead") }</p>
            <ul>{ for repairs::all(lang).into_iter().map(entry) }</ul>
        </main>
    }
}

fn procedure(cx: ViewContext<'_>, procedure: &Procedure) -> Html {
    let mut next = 1;
    let sections = procedure.sections.iter().map(|section| {
        let start = next.to_string();
        next += section.steps.len();
        html! {
            <section>
                <h2>{ section.heading.clone() }</h2>
                <ol {start}>{ for section.steps.iter().map(step) }</ol>
            </section>
        }
    });
    let sections: Vec<Html> = sections.collect();
    let others = procedure
        .see_also
        .iter()
        .map(|other| html! { <li>{ link(cx, &other.id, &other.title) }</li> });
    html! {
        <main class="map repairs" data-testid="repair" data-repair={procedure.id.clone()}>
            <h1 class="say" id="repairs-title">{ procedure.title.clone() }</h1>
            <p>{ procedure.when.clone() }</p>
            <p class="placeholders">{ procedure.placeholders.clone() }</p>
            { for sections }
            <h2>{ procedure.loss_heading.clone() }</h2>
            <p>{ procedure.loss.clone() }</p>
            if !procedure.see_also.is_empty() {
                <h2>{ procedure.see_also_heading.clone() }</h2>
                <ul>{ for others }</ul>
            }
            <p><a href={cx.links.route(&Route::Repairs { id: None })}>{ t!(cx.messages, "repairs-all") }</a></p>
        </main>
    }
}

pub(super) fn step(step: &Step) -> Html {
    let check = step.check.as_ref();
    html! {
        <li>
            <p>{ step.text.clone() }</p>
            if !step.commands.is_empty() { <pre>{ step.commands.join("\n") }</pre> }
            if let Some(check) = check { <p><b>{ check.text.clone() }</b></p> }
            if let Some(otherwise) = check.and_then(|check| check.otherwise.clone()) { <p>{ otherwise }</p> }
        </li>
    }
}

pub(super) fn link(cx: ViewContext<'_>, id: &str, title: &str) -> Html {
    let href = cx.links.route(&Route::Repairs { id: Some(id.to_owned()) });
    html! { <a {href} data-testid="repair-link" data-repair={id.to_owned()}>{ title.to_owned() }</a> }
}
