//! Direct access to a one-line input field.

use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;

/// An `<input>` element whose value is not controlled by a view.
#[derive(Debug)]
pub struct TextInput(HtmlInputElement);

impl TextInput {
    /// Finds the field with this id.
    pub fn by_id(id: &str) -> Option<Self> {
        super::document()?.get_element_by_id(id)?.dyn_into().ok().map(Self)
    }

    /// The text in the field.
    pub fn value(&self) -> String {
        self.0.value()
    }

    /// Replaces the text, and scrolls to its end.
    pub fn set_value(&self, text: &str) {
        self.0.set_value(text);
        self.0.set_scroll_left(i32::from(i16::MAX));
    }

    /// Whether a part of the text is selected.
    pub fn has_selection(&self) -> bool {
        self.0.selection_start() != self.0.selection_end()
    }
}
