//! The progress, result or error of an action.

use yew::prelude::*;

use super::{CROSS, TICK, form::ARGUMENTS, line_icon, problem};
use crate::{
    model::{LabMsg, Msg, Operation, Phase, Problem, QuickAction},
    t,
    view::{ViewContext, terminal::answer_link},
};

/// Renders an operation as it is at the moment on the screen.
pub(super) fn result(cx: ViewContext<'_>, operation: &Operation) -> Html {
    let w = cx.messages;
    let action = || w.format(&format!("action-{}", operation.name), &[]);
    let running = |text| {
        (
            "running",
            None,
            t!(w, "operation-running", action = action()),
            progress(cx, operation, text),
        )
    };
    let (state, icon, title, body) = match operation.phase(cx.run.now()) {
        Phase::Settling => running(t!(w, "operation-settling")),
        Phase::Managing(command) => running(t!(w, "operation-managing", command = command)),
        Phase::Waiting => running(t!(w, "operation-waiting")),
        Phase::Done => {
            let values = operation.args.iter().map(|value| value.as_str().into());
            let args: Vec<_> = ARGUMENTS.into_iter().zip(values).collect();
            let title = w.format(&format!("result-{}", operation.name), &args);
            ("done", Some(TICK), title, success(cx, operation))
        }
        Phase::Failed(problem) => {
            let id = if operation.was_refused() { "operation-refused" } else { "operation-failed" };
            ("failed", Some(CROSS), t!(w, id, action = action()), failure(cx, operation, problem))
        }
    };
    html! {
        <div class="lab-result" data-testid="result" data-action={operation.name} data-state={state}>
            <i>{ for icon.map(line_icon) }</i>
            <b role="status">{ title }</b>
            { body }
        </div>
    }
}

fn progress(cx: ViewContext<'_>, operation: &Operation, text: String) -> Html {
    let (run, runs) = operation.manager_runs();
    html! {
        <>
            <p>if runs > 1 { { t!(cx.messages, "operation-step", n = run, of = runs) }{ " " } }{ text }</p>
            { moved_slots(cx, operation) }
            <div class="lab-buttons">
                { resume_button(cx) }
                if operation.is_running_manager() { { problem::remedy_button(cx, QuickAction::Stop, None) } }
            </div>
        </>
    }
}

fn success(cx: ViewContext<'_>, operation: &Operation) -> Html {
    let note = format!("result-{}-note", operation.name);
    // The note about a partition describes a failover.
    let applies =
        operation.name != "wall" || cx.run.scene.nodes.iter().any(|it| it.master.is_some());
    html! {
        <>
            if applies && cx.messages.contains(&note) { <p>{ cx.messages.format(&note, &[]) }</p> }
            <div class="lab-buttons">
                { resume_button(cx) }
                if operation.breaks_network() && cx.run.has_network_fault() {
                    { problem::remedy_button(cx, QuickAction::Heal, None) }
                }
            </div>
        </>
    }
}

fn failure(cx: ViewContext<'_>, operation: &Operation, problem: &Problem) -> Html {
    // The manager's last words rarely name the cause, but the state of the cluster does.
    let cause = operation.uses_manager().then(|| cx.run.cluster_obstacle()).flatten();
    let cause = cause.filter(|it| *it != Problem::NoCluster);
    html! {
        <>
            <p>{ problem::describe(cx, problem) }</p>
            if let Problem::Rejected(line) | Problem::ManagerFailed(line) = problem { <code>{ line }</code>{ answer_link(cx, line) } }
            if let Some(cause) = &cause { <p>{ problem::describe(cx, cause) }</p> }
            <div class="lab-buttons">
                { for problem::remedy(cx, cause.as_ref().unwrap_or(problem)) }
                if cause.is_none() && !operation.was_refused() {
                    <button class="site-button" data-testid="retry" onclick={cx.on(Msg::Lab(LabMsg::Retry))}>
                        { t!(cx.messages, "operation-retry") }
                    </button>
                }
            </div>
        </>
    }
}

fn moved_slots(cx: ViewContext<'_>, operation: &Operation) -> Html {
    html! { if operation.moved_slots > 0 { <p>{ t!(cx.messages, "operation-moved", n = operation.moved_slots) }</p> } }
}

fn resume_button(cx: ViewContext<'_>) -> Html {
    html! {
        if !cx.page.playback.playing {
            <button class="site-button filled" data-testid="go-on" onclick={cx.on(Msg::Lab(LabMsg::Resume))}>
                { t!(cx.messages, "time-stands") }
            </button>
        }
    }
}
