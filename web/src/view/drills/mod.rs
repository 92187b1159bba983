//! The drill screens. Their data comes from the worker, and their labels from the messages of the drills.

mod chart;
mod debrief;
mod incident;
mod list;
mod outage_form;
mod parts;

use slotscope_tutorial::drill::Messages;
use yew::prelude::*;

use super::{
    ViewContext,
    app::Event,
    stage,
    terminal::{INPUT_ID, drill_terminal},
};
use crate::{
    model::{DrillMsg, Msg},
    platform, t,
    worker::drill::{Focus, screen::Screen},
};
use debrief::DebriefView;
use outage_form::OutageFormView;
use parts::HEADING_ID;

/// The current drill screen.
pub(super) fn drills(cx: ViewContext<'_>, canvas: &NodeRef) -> Html {
    let drills = &cx.page.drills;
    let is_narrow = cx.page.settings.narrow;
    // After a mouse click on a button, typing continues in the terminal. Keyboard users keep their focus.
    let onclick = move |event: MouseEvent| {
        let is_button = platform::attribute_at(&event, "type").as_deref() == Some("button");
        if is_button && event.detail() > 0 && !is_narrow {
            platform::focus_id(INPUT_ID);
        }
    };
    html! {
        <div class={classes!("on-call", drills.seek_target().map(|_| "behind"))} {onclick}>
            // These rules are not scoped, so they are loaded only while a drill screen is open.
            <link rel="stylesheet" href={cx.links.asset("style/drills.css")} />
            if let Some(current) = &drills.screen {
                { screen(cx, current, canvas) }
            } else {
                <main class="boot"><h1 class="say">{ t!(cx.messages, "drills") }{ " …" }</h1></main>
            }
            if let Some(error) = &drills.failure {
                <p class="notice" role="alert" data-testid="drill-failure">
                    { t!(cx.messages, "drills-failed", error = error.to_string()) }
                    <button class="offer" type="button" onclick={cx.on(Msg::Drill(DrillMsg::Retry))}>
                        { t!(cx.messages, "drills-retry") }
                    </button>
                </p>
            }
        </div>
    }
}

/// Scrolls to the newest output and moves the focus, once the worker's response has been rendered.
pub(super) fn reveal(focus: Option<Focus>, is_narrow: bool) {
    platform::scroll_to_end(".terminal-log");
    platform::scroll_to_end(".advices");
    if let Some(focus) = focus {
        // A phone's keyboard would cover the alert.
        platform::focus_id(if focus == Focus::Input && !is_narrow { INPUT_ID } else { HEADING_ID });
        platform::scroll_to_top("html");
    }
}

fn screen(cx: ViewContext<'_>, screen: &Screen, canvas: &NodeRef) -> Html {
    let drills = &cx.page.drills;
    let messages = Messages(cx.page.settings.lang);
    let send = cx.link.callback(|msg| Event::Page(Msg::Drill(msg)));
    let stage = || html! { <div class="scene">{ stage::stage(cx, canvas) }</div> };
    let (name, content) = match screen {
        Screen::List(drills) => ("shelf", list::list(drills, cx.links, messages)),
        Screen::OutageForm => {
            ("own", html! { <OutageFormView links={cx.links.clone()} {messages} /> })
        }
        Screen::Incident(incident) => {
            ("incident", incident::incident(cx, incident, incident.shows_stage.then(stage)))
        }
        Screen::Debrief(debrief) => {
            let now = drills.seek_target().unwrap_or(cx.run.now());
            let (key, stage) = (debrief.report.fragment.as_str(), stage());
            (
                "debrief",
                html! { <DebriefView {key} debrief={debrief.clone()} {stage} terminal={drill_terminal(cx)} {now} {send} links={cx.links.clone()} {messages} /> },
            )
        }
    };
    let debrief = if let Screen::Debrief(debrief) = screen { Some(debrief) } else { None };
    html! {
        <main
            key={name}
            id={format!("drills-{name}")}
            class={format!("drills is-{name}")}
            data-testid={if drills.report().is_some() { "drill" } else { "drills" }}
            data-face={name}
            data-busy={drills.is_busy().to_string()}
            data-drill={drills.report().map(|report| report.drill.clone())}
            data-verdict={debrief.map(|debrief| debrief.outcome.verdict.id())}
            data-left={debrief.map(|debrief| debrief.prices_left.to_string())}
        >
            <p class="at-work" data-testid="drill-busy">{ messages.text("page-busy") }</p>
            { content }
        </main>
    }
}
