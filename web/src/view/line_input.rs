//! The input line that the terminals of drills and lessons have in common.
//!
//! Handlers edit the field during the browser's event. A Yew message may be handled later, when the field already
//! holds the next keystrokes.

use yew::KeyboardEvent;

use crate::{model::Recall, platform::TextInput};

/// The id of the field. A screen has at most one.
pub(super) const INPUT_ID: &str = "drill-line";

/// A key that the terminal handles instead of the browser.
#[derive(Clone, Copy, Debug)]
pub(super) enum TerminalKey {
    Recall(Recall),
    Interrupt,
}

/// Recognises a terminal key, and prevents its default action.
pub(super) fn intercept_key(event: &KeyboardEvent) -> Option<TerminalKey> {
    let key = match event.key().as_str() {
        _ if event.is_composing() => return None,
        "ArrowUp" => TerminalKey::Recall(Recall::Earlier),
        "ArrowDown" => TerminalKey::Recall(Recall::Later),
        // With a selection, Ctrl-C copies.
        "c" if event.ctrl_key() && !TextInput::by_id(INPUT_ID)?.has_selection() => {
            TerminalKey::Interrupt
        }
        _ => return None,
    };
    event.prevent_default();
    Some(key)
}

/// Replaces the text of the field, and returns the old text.
pub(super) fn replace_with(edit: impl FnOnce(&str) -> String) -> String {
    let Some(input) = TextInput::by_id(INPUT_ID) else { return String::new() };
    let old = input.value();
    input.set_value(&edit(&old));
    old
}

/// Empties the field, and returns its text.
pub(super) fn take() -> String {
    replace_with(|_| String::new())
}
