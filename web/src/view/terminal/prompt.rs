//! The input line, with its history and completion.
//!
//! Handlers edit the field during the browser's event. A Yew message may be handled later, when
//! the field already holds the next keystrokes.

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use super::{TestIds, keypad::Keypad, port_class};
use crate::{
    model::{Completion, ConsoleMsg, HistoryCursor, Msg, PanelSize, PromptState, Recall, complete},
    platform::{self, TextInput},
    scene::id_of,
    t,
    view::{ViewContext, app::Event},
};

/// The id of the field. A screen has at most one.
pub(in crate::view) const INPUT_ID: &str = "console-line";
/// Safari ends a composition before it reports the key, and marks that key only by this code.
const COMPOSING_KEY_CODE: u32 = 229;

/// An edit of the line, from the keyboard or the keypad.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Edit {
    Recall(Recall),
    Complete,
    Interrupt,
    Append(String),
    DeleteWord,
}

#[derive(Clone, PartialEq, Properties)]
struct Props {
    /// What is shown left and right of the field.
    before: Html,
    after: Html,
    label: String,
    placeholder: String,
    is_blocked: bool,
    is_busy: bool,
    size: PanelSize,
    history: Vec<String>,
    servers: Vec<(u16, Option<String>)>,
    keypad: Option<Keypad>,
    ids: TestIds,
    send: Callback<ConsoleMsg>,
}

/// Renders the prompt. `note` replaces the hint at its right.
pub(super) fn prompt(cx: ViewContext<'_>, note: Option<Html>) -> Html {
    let (page, w, state) = (cx.page, cx.messages, cx.page.prompt_state());
    let send = cx.link.callback(|msg| Event::Page(Msg::Console(msg)));
    let is_drill = page.drills.report().is_some();
    let node_id =
        |port| id_of(&cx.run.picture, cx.run.picture.by_port(port)?).filter(|_| !is_drill);
    let servers: Vec<_> = page
        .prompt_ports()
        .into_iter()
        .map(|port| (port, node_id(port).map(|id| id.to_string())))
        .collect();
    let (placeholder, before) = match state {
        PromptState::Ready | PromptState::Running => ("terminal-type", server_picker(cx, &send)),
        PromptState::Asking => {
            ("terminal-type-answer", html! { <b data-testid="terminal-prompt">{ ">" }</b> })
        }
        PromptState::Blocked(why) => (why, Html::default()),
    };
    let is_blocked = matches!(state, PromptState::Blocked(_));
    let interrupt = send.reform(|_| {
        platform::focus_id(INPUT_ID);
        ConsoleMsg::Interrupt
    });
    let after = html! {
        <>
            if matches!(state, PromptState::Running | PromptState::Asking) {
                <button class="terminal-tool" type="button" data-testid="console-end" onclick={interrupt}>{ t!(w, "terminal-interrupt") }</button>
            } else if !is_blocked {
                { note.unwrap_or_else(|| html! { <small class="terminal-hint">{ t!(w, "terminal-click-server") }</small> }) }
            }
            <button class="terminal-tool terminal-send" type="submit" hidden={is_blocked} data-testid="terminal-send" aria-label={t!(w, "terminal-send")}>{ "↵" }</button>
        </>
    };
    html! {
        <InputLine
            {before} {after} {is_blocked} {servers} {send}
            label={t!(w, "terminal-command")}
            placeholder={t!(w, placeholder)}
            is_busy={page.lesson.terminal.is_busy()}
            size={page.terminal_size()}
            history={page.console.history.lines()}
            keypad={(page.settings.narrow && !is_blocked).then(|| Keypad::new(cx))}
            ids={TestIds::of(&page.route)}
        />
    }
}

/// `7000>`, under a transparent list of all servers.
fn server_picker(cx: ViewContext<'_>, send: &Callback<ConsoleMsg>) -> Html {
    let current = cx.page.prompt_port();
    let onchange = send.reform(move |event: yew::Event| {
        ConsoleMsg::Connect(platform::value_of(&event).parse().unwrap_or(current))
    });
    let flag = if cx.page.console.follows_redirects() { " -c" } else { "" };
    html! {
        <span class="terminal-server">
            <b class={port_class(cx, Some(current))} data-testid="terminal-prompt" aria-hidden="true">{ format!("{current}{flag}>") }</b>
            <select data-testid="terminal-server" aria-label={t!(cx.messages, "terminal-server")} {onchange}>
                // An option that the reader has picked ignores `selected`, so the key renews it.
                for port in cx.page.prompt_ports() { <option key={format!("{port}-{current}")} selected={port == current}>{ port }</option> }
            </select>
        </span>
    }
}

/// The state that the event handlers share.
struct Editor {
    props: Props,
    /// The position in the history, and the unfinished line that it has replaced.
    recall: Rc<RefCell<(HistoryCursor, String)>>,
    choices: UseStateHandle<Vec<String>>,
}

impl Editor {
    /// Applies an edit. Returns false if there is nothing to complete, so that Tab moves the focus.
    fn apply(&self, edit: &Edit) -> bool {
        let Some(input) = TextInput::by_id(INPUT_ID) else { return false };
        let (old, mut choices) = (input.value(), Vec::new());
        let line = match edit {
            Edit::Recall(direction) => {
                let (cursor, draft) = &mut *self.recall.borrow_mut();
                if cursor.is_at_end() {
                    *draft = old;
                }
                let line = cursor.recall(&self.props.history, *direction);
                if cursor.is_at_end() { draft.clone() } else { line }
            }
            Edit::Complete => {
                let Completion { line, choices: found } = complete(&old, &self.props.servers);
                if old.trim().is_empty() || line == old && found == *self.choices {
                    return false;
                }
                choices = found;
                line
            }
            Edit::Interrupt => {
                self.recall.take();
                self.props.send.emit(ConsoleMsg::Interrupt);
                String::new()
            }
            Edit::Append(word) if ["{", "}"].contains(&word.as_str()) => old + word,
            Edit::Append(word) => format!("{} {word} ", old.trim_end()).trim_start().into(),
            Edit::DeleteWord => old.trim_end().trim_end_matches(|ch| ch != ' ').into(),
        };
        input.set_value(&line);
        self.choices.set(choices);
        self.props.send.emit(ConsoleMsg::Input(line));
        true
    }

    fn on_key(&self, event: &KeyboardEvent) {
        let has_selection =
            || TextInput::by_id(INPUT_ID).is_some_and(|input| input.has_selection());
        let edit = match event.key().as_str() {
            _ if event.is_composing()
                || event.key_code() == COMPOSING_KEY_CODE
                || self.props.is_blocked =>
            {
                return;
            }
            "ArrowUp" => Edit::Recall(Recall::Earlier),
            "ArrowDown" => Edit::Recall(Recall::Later),
            "Tab" if !event.shift_key() => Edit::Complete,
            // With a selection, Ctrl-C copies.
            "c" if event.ctrl_key() && !has_selection() => Edit::Interrupt,
            // Outside the field, the page's keyboard shortcuts work again.
            "Escape" if self.choices.is_empty() => return platform::focus_id("terminal-resize"),
            "Escape" => return self.choices.set(Vec::new()),
            _ => return,
        };
        if self.apply(&edit) {
            event.prevent_default();
        }
    }

    fn on_input(&self, event: &InputEvent) {
        self.choices.set(Vec::new());
        self.props.send.emit(ConsoleMsg::Input(platform::value_of_input(event)));
    }

    fn on_submit(&self, event: &SubmitEvent) {
        event.prevent_default();
        let Some(input) = TextInput::by_id(INPUT_ID) else { return };
        let line = input.value();
        input.set_value("");
        self.recall.take();
        self.choices.set(Vec::new());
        self.props.send.emit(ConsoleMsg::Run(line));
        platform::scroll_to_end(".terminal-log");
    }

    fn callback<E: 'static>(self: &Rc<Self>, handle: fn(&Self, &E)) -> Callback<E> {
        let editor = Rc::clone(self);
        Callback::from(move |event| handle(&editor, &event))
    }
}

#[component]
fn InputLine(props: &Props) -> Html {
    let (recall, choices) = (use_mut_ref(Default::default), use_state_eq(Vec::new));
    let editor = Rc::new(Editor { props: props.clone(), recall, choices });
    // On a phone the terminal grows downwards, which would push the prompt off the screen.
    use_effect_with(props.size, |_| {
        if platform::is_narrow() && platform::exists(".terminal:focus-within") {
            platform::scroll_to("terminal");
        }
    });
    let on_edit = editor.callback(|editor, edit| {
        editor.apply(edit);
    });
    html! {
        <div class="terminal-input">
            <div role="status">
                if !editor.choices.is_empty() { <p class="terminal-note" data-testid="console-offers">{ editor.choices.join("  ") }</p> }
            </div>
            <form class="terminal-prompt" data-testid="terminal-entry" aria-busy={props.is_busy.to_string()} onsubmit={editor.callback(Editor::on_submit)}>
                <span>{ props.before.clone() }</span>
                <input
                    id={INPUT_ID}
                    data-testid={props.ids.input}
                    aria-label={props.label.clone()}
                    placeholder={props.placeholder.clone()}
                    readonly={props.is_blocked}
                    autocapitalize="off"
                    autocomplete="off"
                    autocorrect="off"
                    spellcheck="false"
                    enterkeyhint="send"
                    onkeydown={editor.callback(Editor::on_key)}
                    oninput={editor.callback(Editor::on_input)}
                />
                { props.after.clone() }
            </form>
            { props.keypad.as_ref().map(|keypad| keypad.view(&on_edit)).unwrap_or_default() }
        </div>
    }
}
