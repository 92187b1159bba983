//! The form with which a student joins a class.

use slotscope_tutorial::{
    Lang,
    class::protocol::{CODE_LEN, Join, MAX_NAME_CHARS},
};
use yew::prelude::*;

use crate::{
    class::{
        browser::{dom, input_value, set_input_value, switch_language},
        student::STORED_NAME,
    },
    platform,
};

#[derive(PartialEq, Properties)]
pub(super) struct JoinFormProps {
    pub lang: Lang,
    pub error: Option<String>,
    pub on_join: Callback<Join>,
}

#[function_component]
pub(super) fn JoinForm(props: &JoinFormProps) -> Html {
    let lang = props.lang;
    let code = use_node_ref();
    let name = use_node_ref();
    use_effect_with((code.clone(), name.clone()), |inputs| {
        let (code, name) = inputs.clone();
        set_input_value(&name, &platform::load(STORED_NAME).unwrap_or_default());
        fill_code_from_url(&code, &name);
        // Scanning the QR code while this page is open changes only the fragment.
        let listener = dom::on_hash_change(move || fill_code_from_url(&code, &name));
        move || drop(listener)
    });
    let onsubmit = props.on_join.reform({
        let (code, name) = (code.clone(), name.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            Join { code: input_value(&code), name: Some(input_value(&name)) }
        }
    });
    html! {
        <form data-testid="class-join" {onsubmit}>
            <div class="languages">
                { for Lang::ALL.into_iter().filter(|other| *other != lang).map(|other| html! {
                    <button type="button" lang={other.tag()} data-testid="class-lang" onclick={move |_| switch_language(other)}>
                        { other.name() }
                    </button>
                }) }
            </div>
            <h1>{ tr!(lang, "join-title") }</h1>
            <label>
                <span>{ tr!(lang, "join-code") }</span>
                <input
                    ref={code} name="code" data-testid="class-letters" maxlength={CODE_LEN.to_string()} required=true
                    autocomplete="off" autocapitalize="characters" spellcheck="false"
                />
            </label>
            <label>
                <span>{ tr!(lang, "join-name") }</span>
                <input
                    ref={name} name="name" data-testid="class-name" maxlength={MAX_NAME_CHARS.to_string()}
                    autocomplete="off" placeholder={tr!(lang, "join-name-hint")}
                />
            </label>
            <p class="error" data-testid="class-trouble" role="alert">{ for props.error.clone() }</p>
            <button class="main">{ tr!(lang, "join") }</button>
        </form>
    }
}

/// Copies the join code from the URL fragment, if there is one, and focuses the next field to fill in.
fn fill_code_from_url(code: &NodeRef, name: &NodeRef) {
    let from_url: String = platform::fragment().chars().skip(1).take(CODE_LEN).collect();
    if !from_url.is_empty() {
        set_input_value(code, &from_url.to_uppercase());
    }
    let next = if input_value(code).is_empty() { code } else { name };
    dom::focus(next);
}
