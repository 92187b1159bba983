//! Jobs for the annex, the page's second module, and the files that a reader brings for them.
//!
//! A file stays with the browser: the page holds a handle, and only the worker reads it. So a long text
//! is never copied into the page, nor laid out in a field.

use gloo_events::EventListener;
use js_sys::{Array, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{ClipboardEvent, DragEvent, File, FileList, HtmlInputElement, Worker};

/// A file of the reader's, or a text that is treated as one.
#[derive(Clone, Debug)]
pub struct UserFile(File);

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

/// A job under way. Dropped, it is given up, and its worker ends.
#[derive(Debug)]
pub struct Job {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl Job {
    /// Hands a request and files to a new worker; `then` gets the reply, or the browser's words for why
    /// there is none.
    pub fn start<'a>(
        request: &[u8],
        files: impl Iterator<Item = &'a UserFile>,
        then: &yew::Callback<Result<Vec<u8>, String>>,
    ) -> Option<Self> {
        let files: Array = files.map(|UserFile(file)| file).collect();
        let path = "annex/worker.js";
        let started = Worker::new(&super::file(path)).and_then(|worker| {
            worker.post_message(&Array::of2(&Uint8Array::from(request), &files)).map(|()| worker)
        });
        let Ok(worker) = started else {
            then.emit(Err(path.into()));
            return None;
        };
        Some(Self { _listeners: listen(&worker, path, then), worker })
    }
}

/// Tells `then` each reply of the worker at `path`, or the browser's words for why there is none.
pub(super) fn listen(
    worker: &Worker,
    path: &'static str,
    then: &yew::Callback<Result<Vec<u8>, String>>,
) -> [EventListener; 2] {
    ["message", "error"].map(|kind| {
        let then = then.clone();
        EventListener::new(worker, kind, move |event| {
            let data = Reflect::get(event, &"data".into()).unwrap_or_default();
            then.emit(match data.dyn_ref::<Uint8Array>() {
                Some(reply) => Ok(reply.to_vec()),
                None => Err(data.as_string().unwrap_or_else(|| path.into())),
            });
        })
    })
}

impl Drop for Job {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}
