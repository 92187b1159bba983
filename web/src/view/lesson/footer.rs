//! The foot of a lesson's text column: the way back, and the reader's progress.

use slotscope_tutorial::{Player, Stop};
use yew::prelude::*;

use crate::{
    model::{LessonMsg, Msg, Route, START_STORY_ID, is_task},
    t,
    view::{ViewContext, versions},
};

/// Renders the Back button and one progress bar per screen, ticked if a task was completed there.
pub(super) fn footer(cx: ViewContext<'_>, player: &Player, stop: &Stop) -> Html {
    let back = (stop.screen > 0).then(|| html! {
        <button data-testid="lesson-back" onclick={cx.on(Msg::Lesson(LessonMsg::Back))}>{ t!(cx.messages, "back") }</button>
    });
    if player.lesson().id == START_STORY_ID {
        return html! { <nav class="foot">{ for back }</nav> };
    }
    let reached = player.current_stop().screen;
    let bars = player.lesson().screens.iter().enumerate().map(|(at, screen)| {
        // Only tasks earn a tick; visiting a screen does not.
        let mut tasks = screen.checks.iter().filter(|check| is_task(check));
        let ticked = tasks.any(|check| player.ticks().contains(&check.id));
        // A shortcut for the mouse. The lesson's title lists the same screens as links.
        let route = Route::Lesson { id: player.lesson().id.clone(), at: Some(screen.id.clone()) };
        let can_open = !cx.page.settings.in_class && !cx.page.settings.narrow;
        let onclick = can_open.then(|| cx.on(Msg::Navigate(route)));
        let class = classes!(
            (at <= reached).then_some("seen"),
            (at == stop.screen).then_some("now"),
            can_open.then_some("opens"),
            ticked.then_some("tick"),
        );
        html! { <i {class} {onclick} title={screen.title.clone()} /> }
    });
    let (n, of) = (stop.screen + 1, player.lesson().screens.len());
    html! {
        <nav class="foot" aria-label={t!(cx.messages, "lesson-screens")}>
            { for back }
            <span class="screens" role="img" aria-label={t!(cx.messages, "lesson-place", n = n, of = of)}>{ for bars }</span>
            <span aria-hidden="true">{ t!(cx.messages, "lesson-place-short", n = n, of = of) }</span>
            { versions::version_button(cx) }
        </nav>
    }
}
