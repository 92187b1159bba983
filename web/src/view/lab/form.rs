//! The form of an action: a sentence with fields, and the reason if it cannot be submitted.

use slotscope_core::config::GUARDS;
use yew::prelude::*;

use super::problem;
use crate::{
    i18n::reason,
    model::{
        Form, FormField, FormKind, FormMsg, Msg, Outcome, SETTINGS, default_setting,
        pasted_machines,
    },
    platform, t,
    view::{ViewContext, app::Event, lab_actions::invariant_list},
};

/// The names of a form's values in messages.
pub(super) const ARGUMENTS: [&str; 4] = ["a", "b", "c", "d"];
/// The messages with the name and the description of each entry of [`SETTINGS`].
pub(super) const SETTING_IDS: [(&str, &str); 6] = [
    ("set-timeout", "set-timeout-about"),
    ("set-coverage", "set-coverage-about"),
    ("set-reads", "set-reads-about"),
    ("set-barrier", "set-barrier-about"),
    ("set-validity", "set-validity-about"),
    ("set-no-failover", "set-no-failover-about"),
];
/// Delimits a field placeholder in a formatted message.
const FIELD_DELIMITER: char = '\u{1}';

/// Renders a form, with its fields in the translation's word order.
pub(super) fn form(cx: ViewContext<'_>, form: &Form) -> Html {
    let (w, fields) = (cx.messages, form.fields(cx.page));
    let placeholder = |at: usize| format!("{FIELD_DELIMITER}{at}{FIELD_DELIMITER}");
    let mut placeholders = [0, 1, 2, 3].map(placeholder);
    let heading = if let FormKind::Setting(at) = form.kind {
        placeholders[0] = with_unit(cx, SETTINGS[at].0, placeholder(0));
        setting_heading(cx, at)
    } else {
        html! { <b>{ w.format(&format!("action-{}", form.kind.id()), &[]) }</b> }
    };
    let args: Vec<_> = ARGUMENTS.into_iter().zip(placeholders.map(Into::into)).collect();
    // The fourth field, the migration method, exists only if the cluster supports two.
    let has_method = form.kind == FormKind::Reshard && form.values.len() == 4;
    let id = if has_method { "move-how" } else { form.kind.id() };
    let text = w.format(&format!("form-{id}"), &args);
    let parts = text.split(FIELD_DELIMITER).enumerate().map(|(n, part)| {
        let at = part.parse::<usize>().ok().filter(|_| n % 2 == 1);
        match at.and_then(|at| Some((at, fields.get(at)?, form.values.get(at)?))) {
            Some((at, form_field, value)) => field(cx, at, form_field, value),
            None => html! { { part } },
        }
    });
    let outcome = form.outcome(cx.page);
    let replaces_run = matches!(outcome, Ok(Outcome::StepsInNewRun(..)));
    let problem = outcome.err();
    html! {
        <form class="lab-form" data-testid="form" data-asks={form.kind.id()} novalidate=true onsubmit={submit(cx)}>
            { heading }
            <p class="lab-sentence">{ for parts }</p>
            if let Some(problem) = &problem {
                <p class="lab-problem" role="alert" data-testid="form-problem">{ problem::describe(cx, problem) }</p>
            }
            if replaces_run { <p>{ t!(w, "form-new-run") }</p> }
            if let (FormKind::Named(named), None) = (form.kind, &problem) {
                <small class="lab-lines">{ t!(w, "form-lines") }<code>{ named.lines(&form.values, cx.run).join("\n") }</code></small>
            }
            <div class="lab-buttons">
                <button type="submit" class="site-button filled" data-testid="form-done" aria-disabled={problem.is_some().to_string()}>
                    { t!(w, "do-it") }
                </button>
                { for problem.and_then(|problem| problem::remedy(cx, &problem)) }
            </div>
            if form.kind == FormKind::DisableRule { { invariant_list(cx) } }
        </form>
    }
}

pub(super) fn submit(cx: ViewContext<'_>) -> Callback<SubmitEvent> {
    cx.link.callback(|event: SubmitEvent| {
        event.prevent_default();
        Event::Page(Msg::Form(FormMsg::Submit))
    })
}

/// The value of a directive, with its unit if it has one.
pub(super) fn with_unit(cx: ViewContext<'_>, directive: &str, value: String) -> String {
    if directive.ends_with("-timeout") {
        t!(cx.messages, "setting-ms", value = value)
    } else {
        value
    }
}

fn setting_heading(cx: ViewContext<'_>, at: usize) -> Html {
    let (w, (directive, values), (name, about)) = (cx.messages, &SETTINGS[at], SETTING_IDS[at]);
    html! {
        <>
            <b>{ t!(w, name) }</b>
            <code>{ *directive }</code>
            <p>{ t!(w, about) }</p>
            <small>
                { t!(w, "setting-default", value = with_unit(cx, directive, default_setting(directive))) }
                if let FormField::Number(min, max) = values {
                    { " " }{ t!(w, "setting-limits", min = min.to_string(), max = with_unit(cx, directive, max.to_string())) }
                }
            </small>
        </>
    }
}

fn field(cx: ViewContext<'_>, at: usize, form_field: &FormField, value: &str) -> Html {
    let filled = move |value: String| Event::Page(Msg::Form(FormMsg::SetField(at, value)));
    let options: Vec<(String, String)> = match form_field {
        FormField::Number(least, most) => {
            let oninput =
                cx.link.callback(move |e: InputEvent| filled(platform::value_of_input(&e)));
            let (min, max) = (least.to_string(), most.to_string());
            return html! {
                <input type="number" data-testid="form-gap" data-gap={at.to_string()} aria-label={format!("{min}–{max}")} {min} {max} value={value.to_owned()} {oninput} onfocus={|e: FocusEvent| platform::select_all(&e)} />
            };
        }
        FormField::Server(ports) => ports.iter().map(|p| (p.to_string(), p.to_string())).collect(),
        FormField::Machine => {
            let named = |(name, servers): (String, Vec<_>)| {
                let ports: Vec<_> =
                    servers.iter().map(|at| cx.run.picture.port(*at).to_string()).collect();
                (name.clone(), format!("{name} ({})", ports.join(", ")))
            };
            pasted_machines(cx.page).into_iter().map(named).collect()
        }
        FormField::Rule => {
            let rules = GUARDS.iter().filter(|guard| **guard != "nothing");
            rules
                .map(|guard| ((*guard).into(), reason::describe_guard(cx.messages, guard)))
                .collect()
        }
        FormField::Value(values) => values.iter().map(|v| ((*v).into(), (*v).into())).collect(),
        FormField::Choice(all) => {
            let text = |id: &&str| cx.messages.format(&format!("choice-{id}"), &[]);
            all.iter().map(|id| ((*id).into(), text(id))).collect()
        }
    };
    let label =
        if matches!(form_field, FormField::Server(_)) { "group-server" } else { "form-option" };
    let label = cx.messages.format(label, &[]);
    let onchange = cx.link.callback(move |e: yew::Event| filled(platform::value_of(&e)));
    html! {
        <select data-testid="form-gap" data-gap={at.to_string()} aria-label={label} {onchange}>
            if options.iter().all(|(id, _)| id != value) { <option selected=true /> }
            { for options.into_iter().map(|(id, text)| html! { <option key={id.clone()} value={id.clone()} selected={id == value}>{ text }</option> }) }
        </select>
    }
}
