//! The lesson plans, as lists of buttons that take the class to each step.

use slotscope_tutorial::class::plans::LessonPlan;
use yew::prelude::*;

use super::widgets::{Controls, prose};
use crate::{
    class::{format::describe_worker_error, teacher::Action},
    platform::Worker,
    worker::drill::report::{DrillSummary, ListDrills},
};

pub(super) fn plan_list(controls: &Controls) -> Html {
    let lang = controls.lang;
    let view = |(index, plan): (usize, &'static LessonPlan)| {
        let steps = (plan.steps.iter())
            .map(|step| step_button(controls, &step.target, &tr!(lang, &step.text), step.minutes));
        html! {
            <details name="plans" open={index == 0} data-testid="class-plan" data-minutes={plan.minutes().to_string()}>
                <summary>{ tr!(lang, &plan.title) }</summary>
                <ol>{ for steps }</ol>
                if plan.lists_drills { <OtherDrills controls={controls.clone()} {plan} /> }
            </details>
        }
    };
    LessonPlan::all().iter().enumerate().map(view).collect()
}

fn step_button(controls: &Controls, target: &str, text: &str, minutes: u32) -> Html {
    let onclick = controls.onclick(Action::teach_from_start(target));
    html! {
        <li>
            <button data-testid="class-plan-step" data-to={target.to_owned()} {onclick}>
                <b>{ prose(text) }</b><span>{ tr!(controls.lang, "minutes", n = minutes) }</span>
            </button>
        </li>
    }
}

#[derive(PartialEq, Properties)]
struct OtherDrillsProps {
    controls: Controls,
    plan: &'static LessonPlan,
}

/// The drills that are not in the plan, loaded when the list is opened.
#[function_component]
fn OtherDrills(OtherDrillsProps { controls, plan }: &OtherDrillsProps) -> Html {
    let lang = controls.lang;
    let worker = use_memo((), |()| Worker::default());
    let drills = use_state(|| Ok(Vec::new()));
    let on_loaded = Callback::from(drills.setter());
    let ontoggle = move |_| worker.send(ListDrills { lang }, on_loaded.clone());
    // Drills are listed by their alerts, because a title gives the cause away.
    let button = |drill: &DrillSummary| {
        let target = format!("#/drills/{}", drill.number);
        let text = format!(
            "{} · {}",
            tr!(lang, "drill", n = drill.number.parse::<u8>().ok()?),
            drill.alert
        );
        let is_in_plan = plan.steps.iter().any(|step| step.target == target);
        (!is_in_plan).then(|| step_button(controls, &target, &text, drill.minutes.into()))
    };
    let items = match &*drills {
        Ok(drills) => drills.iter().filter_map(button).collect(),
        Err(error) => html! { <li class="error">{ describe_worker_error(lang, error) }</li> },
    };
    html! {
        <details data-testid="class-other-drills" {ontoggle}>
            <summary>{ tr!(lang, "other-drills") }</summary>
            <ol>{ items }</ol>
        </details>
    }
}
