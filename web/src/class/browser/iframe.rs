//! The class page's end of the connection to the embedded main page.

use gloo_events::EventListener;
use web_sys::{HtmlIFrameElement, Window};
use yew::prelude::*;

use crate::{
    model::{FrameEvent, FrameRequest},
    platform::iframe,
};

/// An iframe with the main page.
pub struct EmbeddedPage {
    node: NodeRef,
    /// Requests that wait for the page to load. `None` once it is ready.
    queue: Option<Vec<FrameRequest>>,
    _listener: Option<EventListener>,
}

impl EmbeddedPage {
    pub fn new(on_event: Callback<FrameEvent>) -> Self {
        let node = NodeRef::default();
        let source = node.clone();
        let listener = iframe::listen(move || content_window(&source), on_event);
        Self { node, queue: Some(Vec::new()), _listener: listener }
    }

    /// Renders the iframe. A change of `query` or `fragment` would navigate it.
    pub fn view(&self, query: &str, fragment: &str, hidden: bool) -> Html {
        let src = format!("../index.html{query}{fragment}");
        html! { <iframe ref={&self.node} title="Slotscope" data-testid="class-frame" data-class-frame="" {src} {hidden} /> }
    }

    /// Sends the queued requests. Call this on [`FrameEvent::Ready`].
    pub fn set_ready(&mut self) {
        for request in self.queue.take().unwrap_or_default() {
            self.send(request);
        }
    }

    pub fn send(&mut self, request: FrameRequest) {
        if let Some(queue) = &mut self.queue {
            queue.push(request);
        } else if let Some(window) = content_window(&self.node) {
            iframe::post(&window, &request);
        }
    }
}

fn content_window(node: &NodeRef) -> Option<Window> {
    node.cast::<HtmlIFrameElement>()?.content_window()
}
