//! The links on the last screen of a lesson.

use slotscope_tutorial::{LinkTarget, NextLink, Screen, Stop, course};
use yew::prelude::*;

use crate::{
    model::{LessonMsg, Msg, Overlay},
    t,
    view::{ViewContext, prose::spans},
};

/// Renders the screen's links, and the way to the lesson's worksheet.
pub(super) fn next_links(cx: ViewContext<'_>, screen: &Screen, stop: &Stop) -> Html {
    let has_worksheet =
        cx.page.lesson.player.as_ref().is_some_and(|it| !it.lesson().worksheet.is_empty());
    html! {
        <>
            { for screen.next_links.iter().enumerate().map(|(at, link)| next_link(cx, stop, at, link)) }
            if has_worksheet && !screen.next_links.is_empty() {
                <p class="again">
                    <button data-testid="lesson-hands" onclick={cx.on(Msg::SetOverlay(Some(Overlay::Worksheet)))}>{ t!(cx.messages, "by-hand") }</button>
                </p>
            }
        </>
    }
}

/// Renders a link to the next lesson, the course map or the Lab.
fn next_link(cx: ViewContext<'_>, stop: &Stop, at: usize, link: &NextLink) -> Html {
    let w = cx.messages;
    let (to, destination) = match &link.to {
        LinkTarget::Lesson(id) => {
            (format!("lesson-{id}"), t!(w, "door-lesson", n = course::shown_number(id)))
        }
        LinkTarget::Map => ("map".into(), t!(w, "learn")),
        LinkTarget::Situation(_) => ("lab".into(), t!(w, "door-lab-scene")),
        LinkTarget::Lab(None) => ("lab".into(), t!(w, "door-lab")),
        LinkTarget::Lab(Some(_)) => ("lab".into(), t!(w, "door-lab-scene")),
    };
    html! {
        <button
            class={classes!("link-card", (at == 0).then_some("first"))}
            key={format!("door-{at}")}
            data-testid="lesson-door"
            data-to={to}
            onclick={cx.on(Msg::Lesson(LessonMsg::FollowLink(at)))}
        >
            <b>{ spans(cx, stop, &link.label) }</b>{ destination }
            <svg class="go" width="20" height="14" viewBox="0 0 20 14" aria-hidden="true"><path d="M1 7h17M12 1l6 6-6 6" /></svg>
        </button>
    }
}
