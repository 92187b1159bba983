//! A run in progress: the alert and the buttons on the left, the terminal and the monitoring on the right.

use slotscope_core::time::Instant;
use slotscope_tutorial::drill::{
    HINT_MS, LINE_MS, Machine, Messages, STAGE_MS, Step, format_clock,
};
use yew::prelude::*;

use super::{
    chart::{Axis, legend},
    parts::{error_notice, heading, prose, title},
};
use crate::{
    model::{ConsoleMsg, DrillMsg, Msg},
    view::{ViewContext, app::Event, terminal::drill_terminal},
    worker::drill::{Command, report::RunReport, screen::Incident},
};

/// The time axis grows in steps of this size, so that the chart does not shift with every line.
const AXIS_STEP_MS: u64 = 60_000;

pub(super) fn incident(cx: ViewContext<'_>, incident: &Incident, stage: Option<Html>) -> Html {
    let messages = Messages(cx.page.settings.lang);
    let on_command =
        cx.link.callback(|command| Event::Page(Msg::Drill(DrillMsg::Command(command))));
    html! {
        <>
            { alert(incident, messages) }
            <div class={classes!("workspace", stage.is_some().then_some("with-stage"))}>
                { stage.unwrap_or_else(|| machines(cx, incident, messages)) }
                { monitoring(&incident.report, messages) }
                <div class="drill-problem">{ for incident.error.as_ref().map(error_notice) }</div>
                { drill_terminal(cx) }
            </div>
            { buttons(incident, &on_command, messages) }
            <p class="wall-clock">
                <b data-testid="drill-clock">{ format_clock(Instant::from_millis(incident.report.now_ms)) }</b>
                <span>{ messages.count("page-clock-stands", LINE_MS / 1000) }</span>
            </p>
        </>
    }
}

fn alert(incident: &Incident, messages: Messages) -> Html {
    let story = &incident.report.story;
    let time = format_clock(Instant::from_millis(incident.report.alert_at_ms));
    let hints: Vec<_> = incident.entries.iter().filter(|entry| entry.step == Step::Hint).collect();
    html! {
        <div class="alert">
            { title(&incident.report, messages) }
            <section class="paged" tabindex="0" aria-label={messages.text("page-alert")}>
                <p class="from">{ format!("{time}\u{2002}{}", story.from) }</p>
                { heading(&story.alert, Some("drill-alert")) }
                for text in &story.context { <p class="aside">{ prose(text) }</p> }
            </section>
            <div class="advices" role="log" tabindex={(!hints.is_empty()).then_some("0")} aria-label={messages.text("page-colleague")}>
                for (index, hint) in hints.iter().enumerate() {
                    <p key={index} class="advice" data-testid="drill-hint-said">
                        <b>{ messages.text("page-colleague") }</b>
                        { prose(&hint.output) }
                    </p>
                }
            </div>
        </div>
    }
}

fn machines(cx: ViewContext<'_>, incident: &Incident, messages: Messages) -> Html {
    let current = cx.page.prompt_port();
    let mut ports = incident.report.ports.clone();
    ports.retain(|port| !incident.machines.iter().any(|machine| machine.ports.contains(port)));
    let others = Machine { name: messages.text("page-servers"), ports };
    html! {
        <ul class="racks" data-testid="drill-machines">
            for machine in incident.machines.iter().chain([&others]).filter(|machine| !machine.ports.is_empty()) {
                <li>
                    <span>{ format!("{} ", machine.name) }</span>
                    <b>
                        for port in &machine.ports {
                            <button type="button" data-testid="drill-server" aria-pressed={(*port == current).to_string()} onclick={cx.on(Msg::Console(ConsoleMsg::Connect(*port)))}>{ *port }</button>
                            { " " }
                        }
                    </b>
                </li>
            }
        </ul>
    }
}

fn buttons(incident: &Incident, on_command: &Callback<Command>, messages: Messages) -> Html {
    let has_hints = incident.hints_left > 0;
    let button = |test_id: &'static str, label_id: &str, command: Command, cost_ms: Option<u64>| {
        let disabled = (command == Command::Hint).then(|| (!has_hints).to_string());
        let onclick = on_command.reform(move |_| command.clone());
        html! {
            <button class="minor" type="button" data-testid={test_id} aria-disabled={disabled} {onclick}>
                <span class="long">{ messages.text(label_id) }</span>
                // A phone has room for only one word.
                <span class="short">{ messages.text(&format!("{label_id}-short")) }</span>
                if let Some(ms) = cost_ms { <small>{ messages.count("page-seconds", ms / 1000) }</small> }
            </button>
        }
    };
    let finish = on_command.reform(|_| Command::Finish);
    let footnote = if incident.has_second_fault { "page-then-again" } else { "page-then-watched" };
    html! {
        <div class="choices">
            { button("drill-wait", "page-wait-10", Command::SHORT_WAIT, None) }
            { button("drill-wait-long", "page-wait-60", Command::LONG_WAIT, None) }
            { button("drill-hint", "page-ask", Command::Hint, has_hints.then_some(HINT_MS)) }
            if incident.shows_stage {
                { button("drill-back", "page-back", Command::ShowTerminal, None) }
            } else {
                { button("drill-stage", "page-stage", Command::ShowStage, (!incident.is_stage_paid).then_some(STAGE_MS)) }
            }
            <button class="main" type="button" data-testid="drill-done" aria-describedby="drill-then" onclick={finish}>
                { messages.text("page-done") }
            </button>
            <p class="small-print" id="drill-then">{ messages.text(footnote) }</p>
        </div>
    }
}

fn monitoring(report: &RunReport, messages: Messages) -> Html {
    let is_failing = report.timeline.failed.iter().rev().take(3).any(|failed| *failed > 0);
    let status = match report.errors {
        0 if is_failing => messages.text("page-failing"),
        0 => messages.text("page-no-errors"),
        errors => messages.count("page-errors", errors),
    };
    let axis = Axis {
        end_ms: (report.now_ms + AXIS_STEP_MS / 4).next_multiple_of(AXIS_STEP_MS),
        alert_at_ms: report.alert_at_ms,
    };
    html! {
        <div class="monitor">
            <div class="monitor-head">
                <p class={classes!("patient", is_failing.then_some("failing"))}>
                    <b>{ messages.text("page-application") }</b>
                    <span data-testid="drill-errors">{ status.clone() }</span>
                </p>
                { legend([], messages) }
            </div>
            { axis.chart(&report.timeline, status, Some(report.now_ms)) }
            { axis.labels() }
        </div>
    }
}
