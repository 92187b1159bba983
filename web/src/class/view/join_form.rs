//! The form with which a student joins a class.

use slotscope_tutorial::{
    Lang,
    class::protocol::{CODE_LEN, Join, MAX_NAME_CHARS},
};
use yew::prelude::*;

use crate::{
    class::{
        browser::{dom, input_value, switch_language},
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
    // The first render has both values. An effect can run later, and would overwrite what was typed.
    let code_text = use_state(|| code_in_url().unwrap_or_default());
    let name_text = use_state(|| platform::load(STORED_NAME).unwrap_or_default());
    use_effect_with((code.clone(), name.clone(), code_text.setter()), |inputs| {
        let (code, name, code_text) = inputs.clone();
        dom::focus(if input_value(&code).is_empty() { &code } else { &name });
        // Scanning the QR code while this page is open changes only the fragment.
        let listener = dom::on_hash_change(move || {
            if let Some(text) = code_in_url() {
                code_text.set(text);
                dom::focus(&name);
            }
        });
        move || drop(listener)
    });
    let track = |text: &UseStateHandle<String>| {
        let text = text.setter();
        move |event: InputEvent| text.set(platform::value_of_input(&event))
    };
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
                    ref={&code} value={(*code_text).clone()} oninput={track(&code_text)}
                    name="code" data-testid="class-letters" maxlength={CODE_LEN.to_string()} required=true
                    autocomplete="off" autocapitalize="characters" spellcheck="false"
                />
            </label>
            <label>
                <span>{ tr!(lang, "join-name") }</span>
                <input
                    ref={&name} value={(*name_text).clone()} oninput={track(&name_text)}
                    name="name" data-testid="class-name" maxlength={MAX_NAME_CHARS.to_string()}
                    autocomplete="off" placeholder={tr!(lang, "join-name-hint")}
                />
            </label>
            <p class="error" data-testid="class-trouble" role="alert">{ for props.error.clone() }</p>
            <button class="main">{ tr!(lang, "join") }</button>
        </form>
    }
}

/// The join code in the URL fragment.
fn code_in_url() -> Option<String> {
    let code: String = platform::fragment().chars().skip(1).take(CODE_LEN).collect();
    (!code.is_empty()).then(|| code.to_uppercase())
}
