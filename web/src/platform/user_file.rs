//! Files that the reader selects, drops or pastes.
//!
//! The page holds only a handle, and the worker reads the contents. So a long text is never copied
//! into the page's memory or laid out in a field.

use js_sys::{Array, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{ClipboardEvent, DragEvent, File, FileList, HtmlInputElement};

/// A file from the reader, or a text that is treated as one.
#[derive(Clone, Debug)]
pub struct UserFile(pub(super) File);

impl UserFile {
    /// Wraps a text in a file without a name.
    pub fn from_text(text: &str) -> Option<Self> {
        Self::from_js_string(&text.into())
    }

    fn from_js_string(text: &JsValue) -> Option<Self> {
        File::new_with_str_sequence(&Array::of1(text), "").ok().map(Self)
    }

    /// Its name, and its size in kilobytes, rounded up.
    pub fn label(&self) -> (String, u32) {
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "it saturates")]
        (self.0.name(), (self.0.size() / 1000.0).ceil() as u32)
    }

    /// Whether both handles refer to the same file.
    pub fn is_same_file(&self, other: &Self) -> bool {
        let identity = |Self(file): &Self| (file.name(), file.size(), file.last_modified());
        identity(self) == identity(other)
    }

    /// The files of a file input. The input is reset, so that the same file can be chosen again.
    pub fn from_input(event: &yew::Event) -> Vec<Self> {
        let Some(field) = event.target().and_then(|t| t.dyn_into::<HtmlInputElement>().ok()) else {
            return Vec::new();
        };
        let files = Self::from_list(field.files());
        field.set_value("");
        files
    }

    /// The dropped files. This prevents the browser from opening them.
    pub fn from_drop(event: &DragEvent) -> Vec<Self> {
        let files = Self::from_list(event.data_transfer().and_then(|data| data.files()));
        if !files.is_empty() {
            event.prevent_default();
        }
        files
    }

    /// The pasted files, or the pasted text if it is longer than `max_chars`. These do not reach
    /// the field.
    pub fn from_paste(event: &yew::Event, max_chars: usize) -> Vec<Self> {
        let Some(data) = event.unchecked_ref::<ClipboardEvent>().clipboard_data() else {
            return Vec::new();
        };
        // Keep the text as a JavaScript string: `get_data` would copy it into the module's memory.
        let get = Reflect::get(&data, &"getData".into()).unwrap_or_default();
        let text = get.unchecked_ref::<js_sys::Function>().call1(&data, &"text".into());
        let text: js_sys::JsString = text.unwrap_or_else(|_| "".into()).unchecked_into();
        let files = match usize::try_from(text.length()).unwrap_or(usize::MAX) {
            0 => Self::from_list(data.files()),
            length if length > max_chars => Self::from_js_string(&text).into_iter().collect(),
            _ => Vec::new(),
        };
        if !files.is_empty() {
            event.prevent_default();
        }
        files
    }

    fn from_list(list: Option<FileList>) -> Vec<Self> {
        let each = |list: FileList| (0..).map_while(move |at| list.get(at));
        list.into_iter().flat_map(each).map(Self).collect()
    }
}
