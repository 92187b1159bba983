//! The first screen of the start page. The rest of the start story is an ordinary lesson.

use slotscope_tutorial::{Press, plain_text};
use yew::prelude::*;

use super::{ViewContext, map, stage};
use crate::{
    model::{LessonMsg, Msg, Page, Route, START_STORY_ID},
    t,
};

/// Whether the reader has not pressed the button yet.
pub(super) fn is_hero(page: &Page) -> bool {
    page.route == Route::Start
        && page.lesson.player.is_some()
        && page.lesson.shown == 0
        && page.lesson.transition.is_none()
}

/// What the button does.
pub(super) fn press(page: &Page) -> Msg {
    let is_repeated = page.lesson.is_reviewing();
    Msg::Lesson(if is_repeated {
        LessonMsg::Forward
    } else {
        LessonMsg::Pressed(Press::Button(0, Vec::new()))
    })
}

/// Renders the headline, the button and the stage.
pub(super) fn hero(cx: ViewContext<'_>, canvas: &NodeRef) -> Html {
    let Some(screen) = cx.page.lesson.screen() else { return Html::default() };
    html! {
        <>
            <main
                class="text-column hero" data-testid="lesson" data-lesson={START_STORY_ID} data-screen={screen.id.clone()}
                data-face="told" data-moving={cx.page.lesson.is_computing.to_string()}
            >
                <h1>{ t!(cx.messages, "start-headline") }</h1>
                { for screen.paragraphs.iter().map(|text| html! { <p class="aside">{ plain_text(text) }</p> }) }
                <div class="action-area">
                    <button class="main breaks" data-testid="lesson-main" data-early-press="" onclick={cx.on(press(cx.page))}>
                        { for screen.buttons.first().map(|button| plain_text(&button.label)) }
                    </button>
                    <span class="hero-note">{ t!(cx.messages, "start-note") }</span>
                    <span class="hero-loading">{ t!(cx.messages, "start-loading") }</span>
                </div>
                { map::resume_card(cx) }
            </main>
            <div class="workspace">{ stage::stage(cx, canvas) }</div>
        </>
    }
}

/// Explains the two kinds of server, beside the first shard.
pub(super) fn legend(cx: ViewContext<'_>) -> Html {
    let settings = &cx.page.settings;
    if !is_hero(cx.page) || settings.narrow || settings.is_projected() {
        return Html::default();
    }
    let labels = [
        (7003, "start-replica", "start-replica-more"),
        (7000, "start-master", "start-master-more"),
    ];
    let label = |(port, first, second)| {
        let at = &cx.run.scene.by_port(port)?.position;
        Some(html! {
            <g class="hero-legend" transform={format!("translate({:.0} {:.0})", at.x + 96.0, at.y)}>
                <path d={format!("M{:.0} 0H-14", at.r - 86.0)} />
                <text y="-5">{ cx.messages.format(first, &[]) }</text>
                <text y="18">{ cx.messages.format(second, &[]) }</text>
            </g>
        })
    };
    labels.into_iter().filter_map(label).collect()
}
