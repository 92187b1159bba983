//! A finished run: the verdict and the price of each line on the left; the stage on the right, above the charts of
//! this run and of the reference solution.

use slotscope_core::time::Instant;
use slotscope_tutorial::{
    course,
    drill::{Messages, Step, format_clock},
};
use yew::prelude::*;

use super::{
    chart::{Axis, legend},
    parts::{heading, labelled, prose, step_label, title},
};
use crate::{
    model::{DrillMsg, Links, Route},
    platform,
    worker::drill::{
        PASTED_OUTAGE_ID,
        report::Timeline,
        screen::{Debrief, PricedLine},
    },
};

const STAGE_PANEL_ID: &str = "drill-exhibit";

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub debrief: Box<Debrief>,
    pub stage: Html,
    pub terminal: Html,
    /// The time on the stage.
    pub now: Instant,
    pub send: Callback<DrillMsg>,
    pub links: Links,
    pub messages: Messages,
}

#[component]
pub(super) fn DebriefView(props: &Props) -> Html {
    let (debrief, messages) = (&*props.debrief, props.messages);
    let transcript_state = use_state(|| false);
    let shows_transcript = *transcript_state;
    let toggle = Callback::from(move |_| transcript_state.set(!shows_transcript));
    html! {
        <>
            <div class="verdict">
                { title(&debrief.report, messages) }
                <p class="from" data-testid="drill-verdict">{ &debrief.outcome.headline }</p>
                { heading(&debrief.reason, Some("drill-reason")) }
                for remark in &debrief.remarks { <p class="aside" data-testid="drill-remark">{ prose(remark) }</p> }
            </div>
            <div class="exhibit" id={STAGE_PANEL_ID}>
                if shows_transcript {
                    { props.terminal.clone() }
                } else {
                    { props.stage.clone() }
                }
                { playback(props, shows_transcript, toggle.clone()) }
            </div>
            <div class="findings">
                { prices(debrief, &props.links, messages) }
                { main_actions(props, shows_transcript, toggle) }
                { explanation(debrief, &props.links, messages) }
                { more_actions(props) }
            </div>
        </>
    }
}

fn prices(debrief: &Debrief, links: &Links, messages: Messages) -> Html {
    let status = match debrief.prices_left {
        0 if debrief.priced_lines.iter().all(|line| line.price.is_none()) => {
            messages.text("page-no-changes")
        }
        0 => messages.text("prices-how"),
        left => messages.count("page-prices-left", left),
    };
    html! {
        <section>
            <h2>{ messages.text("head-prices") }</h2>
            <ul class="prices">{ for debrief.priced_lines.iter().map(|line| priced_line(line, links, messages)) }</ul>
            <p class="small-print" role="status" data-testid="drill-left">{ status }</p>
        </section>
    }
}

fn priced_line(
    PricedLine { at, step, price }: &PricedLine,
    links: &Links,
    messages: Messages,
) -> Html {
    let (line, price) = (step_label(step, messages), price.as_ref());
    let title = messages.format("page-before-line", &[("line", &line)]);
    html! {
        <li data-testid={price.map(|_| "drill-price")} data-harm={price.map(|price| price.is_harm.to_string())}>
            <time>{ format!("{} ", format_clock(*at)) }</time>
            <code>{ line }</code>
            if let Some(price) = price {
                <p>
                    for (text, is_harm) in &price.effects {
                        <span class={is_harm.then_some("harm")}>{ prose(text) }{ " " }</span>
                    }
                    <a class="retry" data-testid="drill-from-here" href={links.fragment(&price.retry_fragment)} {title}>
                        { messages.text("page-from-here") }
                    </a>
                </p>
            } else {
                <p>{ "…" }</p>
            }
        </li>
    }
}

fn main_actions(props: &Props, shows_transcript: bool, toggle: Callback<MouseEvent>) -> Html {
    let Props { debrief, send, links, messages, .. } = props;
    let range = debrief.replay.clone();
    let replay = send.reform(move |_| {
        // On a phone the stage is above the button.
        platform::scroll_to(STAGE_PANEL_ID);
        DrillMsg::Replay(range.clone())
    });
    let (test_id, label, onclick) = if shows_transcript {
        ("drill-picture", "page-picture", toggle)
    } else {
        ("drill-see", debrief.replay_label_id(), replay)
    };
    let targets = &debrief.links;
    let next = Route::Drills { id: targets.next_drill.clone(), run: None };
    let next_label = if targets.next_drill.is_some() { "page-next" } else { "page-all" };
    html! {
        <div class="choices">
            <button class="main" type="button" data-testid={test_id} {onclick}>{ messages.text(label) }</button>
            { link(links, "drill-again", &targets.retry, messages.text("page-try-again")) }
            { link(links, "drill-next", &next.fragment(), messages.text(next_label)) }
        </div>
    }
}

/// The cause, the repair, the client impact and the reference solution.
fn explanation(debrief: &Debrief, links: &Links, messages: Messages) -> Html {
    let story = &debrief.report.story;
    let procedures = debrief.procedures.iter().map(|procedure| {
        let route = Route::Repairs { id: Some(procedure.id.clone()) };
        link(links, "drill-procedure", &route.fragment(), procedure.title.clone())
    });
    html! {
        <>
            <section data-testid="drill-cause">
                <h2>{ messages.text("head-cause") }</h2>
                for text in &story.cause { <p>{ prose(text) }</p> }
            </section>
            <section>
                <h2>{ messages.text("head-repair") }</h2>
                for text in &story.repair { <p>{ prose(text) }</p> }
                if !debrief.procedures.is_empty() {
                    <div class="procedures">
                        <p class="small-print">{ messages.text("procedures-how") }</p>
                        <div class="choices">{ for procedures }</div>
                    </div>
                }
            </section>
            <section>
                <h2>{ messages.text("head-felt") }</h2>
                <dl data-testid="drill-numbers">
                    for (label, impact) in &debrief.outcome.numbers { <dt>{ label }</dt><dd>{ impact }</dd> }
                </dl>
                if let Some(fault) = &debrief.second_fault {
                    <p class="small-print">{ prose(&labelled(&messages.text("second-fault"), fault, messages)) }</p>
                }
            </section>
            <section>
                <h2>{ messages.text("good-run") }</h2>
                <ol class="good-lines" data-testid="drill-good">
                    for mark in &debrief.outcome.good_timeline.marks {
                        <li>
                            if let Step::Line(line) = &mark.step {
                                <code class={mark.is_change.then_some("act")}>{ line }</code>
                            } else {
                                <span>{ step_label(&mark.step, messages) }</span>
                            }
                        </li>
                    }
                </ol>
            </section>
        </>
    }
}

fn more_actions(Props { debrief, send, links, messages, .. }: &Props) -> Html {
    let targets = &debrief.links;
    let lesson = targets.lesson.as_ref().map(|id| {
        let route = Route::Lesson { id: id.clone(), at: None };
        link(
            links,
            "drill-lesson",
            &route.fragment(),
            messages.count("page-lesson", course::shown_number(id)),
        )
    });
    html! {
        <section>
            <h2>{ messages.text("page-ways-on") }</h2>
            <div class="choices">
                if let Some(fragment) = &targets.other_cause {
                    { link(links, "drill-other-cause", fragment, messages.text("page-other-cause")) }
                }
                { link(links, "drill-replay", &targets.restart, messages.text("page-replay")) }
                { for lesson }
                { button("drill-link", send.reform(|_| DrillMsg::CopyLink), messages.text("page-copy-link")) }
                { button("drill-post-mortem", send.reform(|_| DrillMsg::CopyPostMortem), messages.text("page-copy-post-mortem")) }
            </div>
            if debrief.report.drill == PASTED_OUTAGE_ID {
                <p class="small-print">{ messages.text("page-own-link") }</p>
            }
        </section>
    }
}

/// The controls of the stage, and both charts under a transparent slider.
fn playback(props: &Props, shows_transcript: bool, toggle: Callback<MouseEvent>) -> Html {
    let Props { debrief, send, messages, now, .. } = props;
    let (own, good) = (&debrief.report.timeline, &debrief.outcome.good_timeline);
    let axis = Axis {
        end_ms: own.ok.len().max(good.ok.len()) as u64 * 1000,
        alert_at_ms: debrief.report.alert_at_ms,
    };
    let run = |name: String, impact: &str, timeline: &Timeline| {
        html! {
            <div>
                <p class="run-name" aria-hidden="true"><b>{ &name }</b>{ impact }</p>
                { axis.chart(timeline, labelled(&name, impact, *messages), None) }
            </div>
        }
    };
    let turning_point = debrief.turning_point.map(|point| {
        let label = if point.entry.is_some() { "page-turn-line" } else { "page-turn" };
        let ms = point.at.as_millis();
        html! {
            <p class={classes!("turn", axis.side(ms))} style={axis.position(ms)} data-testid="drill-turn">
                <span>{ messages.text(label) }</span>
            </p>
        }
    });
    let play =
        send.reform(move |_| DrillMsg::TogglePlay { end: Instant::from_millis(axis.end_ms) });
    let seek = send.reform(|event: InputEvent| {
        DrillMsg::Seek(Instant::from_millis(platform::value_of_input(&event).parse().unwrap_or(0)))
    });
    let toggle_label = if shows_transcript { "page-picture" } else { "page-transcript" };
    let symbols = [
        (!own.lost_at_ms.is_empty()).then_some("lost"),
        (debrief.has_culprits && !shows_transcript).then_some("ring"),
    ];
    html! {
        <div class={classes!("monitor", shows_transcript.then_some("still"))}>
            <div class="transport-row">
                <button class="minor" type="button" data-testid="drill-play" onclick={play}>
                    <span class="to-play">{ messages.text("page-play") }</span>
                    <span class="to-pause">{ messages.text("page-pause") }</span>
                </button>
                <b data-testid="drill-clock">{ format_clock(*now) }</b>
                { button("drill-transcript", toggle, messages.text(toggle_label)) }
            </div>
            <div class="runs">
                { run(messages.text("you"), &debrief.report.impact, own) }
                { run(messages.text("good-run"), &debrief.good_impact, good) }
                { axis.labels() }
                <input
                    type="range"
                    data-testid="drill-time"
                    aria-label={messages.text("page-time")}
                    min="0"
                    max={axis.end_ms.to_string()}
                    step="100"
                    value={now.as_millis().to_string()}
                    oninput={seek}
                />
                { turning_point.unwrap_or_default() }
            </div>
            { legend(symbols.into_iter().flatten(), *messages) }
        </div>
    }
}

fn link(links: &Links, test_id: &'static str, fragment: &str, label: String) -> Html {
    html! { <a class="minor" data-testid={test_id} href={links.fragment(fragment)}>{ label }</a> }
}

fn button(test_id: &'static str, onclick: Callback<MouseEvent>, label: String) -> Html {
    html! { <button class="minor" type="button" data-testid={test_id} {onclick}>{ label }</button> }
}
