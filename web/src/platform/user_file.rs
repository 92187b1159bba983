//! Files that the reader selects, drops or pastes.
//!
//! A file stays with the browser: the page holds a handle, and only the worker reads it. So a long text
//! is never copied into the page, nor laid out in a field.

use js_sys::{Array, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{ClipboardEvent, DragEvent, File, FileList, HtmlInputElement};

/// A file of the reader's, or a text that is treated as one.
#[derive(Clone, Debug)]
pub struct UserFile(pub(super) File);

impl UserFile {
    /// A text, as a file without a name.
    pub fn text(text: &str) -> Option<Self> {
        Self::of_string(&text.into())
    }

    fn of_string(text: &JsValue) -> Option<Self> {
        File::new_with_str_sequence(&Array::of1(text), "").ok().map(Self)
    }

    /// Its name, and its size in kilobytes, rounded up.
    pub fn label(&self) -> (String, u32) {
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "it saturates")]
        (self.0.name(), (self.0.size() / 1000.0).ceil() as u32)
    }

    /// Whether both are one file that was chosen twice.
    pub fn is(&self, other: &Self) -> bool {
        let mark = |Self(file): &Self| (file.name(), file.size(), file.last_modified());
        mark(self) == mark(other)
    }

    /// What was chosen in a field for files. The field forgets it, so that it can be chosen again.
    pub fn chosen(event: &yew::Event) -> Vec<Self> {
        let Some(field) = event.target().and_then(|t| t.dyn_into::<HtmlInputElement>().ok()) else {
            return Vec::new();
        };
        let files = Self::all(field.files());
        field.set_value("");
        files
    }

    /// The files that were dropped; the browser does not open them then.
    pub fn dropped(event: &DragEvent) -> Vec<Self> {
        let files = Self::all(event.data_transfer().and_then(|data| data.files()));
        if !files.is_empty() {
            event.prevent_default();
        }
        files
    }

    /// What was pasted, if it is files or a text of more than `chars`; it does not reach the field then.
    pub fn pasted(event: &yew::Event, chars: usize) -> Vec<Self> {
        let Some(data) = event.unchecked_ref::<ClipboardEvent>().clipboard_data() else {
            return Vec::new();
        };
        // As a string of the browser: `get_data` would copy it into the page.
        let get = Reflect::get(&data, &"getData".into()).unwrap_or_default();
        let text = get.unchecked_ref::<js_sys::Function>().call1(&data, &"text".into());
        let text: js_sys::JsString = text.unwrap_or_else(|_| "".into()).unchecked_into();
        let files = match usize::try_from(text.length()).unwrap_or(usize::MAX) {
            0 => Self::all(data.files()),
            length if length > chars => Self::of_string(&text).into_iter().collect(),
            _ => Vec::new(),
        };
        if !files.is_empty() {
            event.prevent_default();
        }
        files
    }

    fn all(list: Option<FileList>) -> Vec<Self> {
        let each = |list: FileList| (0..).map_while(move |at| list.get(at));
        list.into_iter().flat_map(each).map(Self).collect()
    }
}
