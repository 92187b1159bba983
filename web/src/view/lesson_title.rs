//! The title of a lesson, which opens the list of its screens.

use slotscope_tutorial::course;
use yew::prelude::*;

use super::{ViewContext, icon::Icon};
use crate::{
    model::{Msg, Route},
    t,
};

/// Renders nothing outside a lesson.
pub(super) fn lesson_title(cx: ViewContext<'_>) -> Html {
    let (Route::Lesson { id, .. }, Some(player)) = (&cx.page.route, &cx.page.lesson.player) else {
        return Html::default();
    };
    let position = cx.page.position();
    let screens = player.lesson().screens.iter().zip(1..).map(|(screen, number)| {
        let route = Route::Lesson { id: id.clone(), at: Some(screen.id.clone()) };
        html! {
            <a href={cx.links.route(&route)} aria-current={(route == position).then_some("step")}>
                <span>{ number }</span>{ screen.title.clone() }
            </a>
        }
    });
    html! {
        <nav class="lesson-title" aria-label={player.lesson().title.clone()}>
            <button data-testid="lesson-title" popovertarget="lesson-screens">
                <span class="lesson-number">{ t!(cx.messages, "lesson-n", n = course::shown_number(id)) }</span>
                <b>{ player.lesson().title.clone() }</b>{ Icon::Expand.view() }
            </button>
            if cx.page.settings.embedded {
                <button class="link" data-testid="in-full" onclick={cx.on(Msg::OpenFullPage)}>{ t!(cx.messages, "in-full") }</button>
            }
            <div class="menu" id="lesson-screens" popover="auto">{ for screens }</div>
        </nav>
    }
}
