//! DOM operations that the class views cannot express as markup.

use gloo_events::EventListener;
use web_sys::{
    Element, HtmlElement, HtmlInputElement, ScrollIntoViewOptions, ScrollLogicalPosition,
};
use yew::prelude::*;

/// Calls `callback` when the URL's fragment changes, until the listener is dropped.
pub fn on_hash_change(callback: impl Fn() + 'static) -> Option<EventListener> {
    let window = web_sys::window()?;
    Some(EventListener::new(&window, "hashchange", move |_| callback()))
}

/// Whether the key was pressed in a text field.
pub fn is_in_text_field(event: &KeyboardEvent) -> bool {
    event.target_dyn_into::<HtmlInputElement>().is_some()
}

pub fn focus(node: &NodeRef) {
    if let Some(element) = node.cast::<HtmlElement>() {
        element.focus().ok();
    }
}

pub fn hide_popover(node: &NodeRef) {
    if let Some(element) = node.cast::<HtmlElement>() {
        element.hide_popover().ok();
    }
}

pub fn set_style(node: &NodeRef, property: &str, value: &str) {
    if let Some(element) = node.cast::<HtmlElement>() {
        element.style().set_property(property, value).ok();
    }
}

/// Scrolls just far enough to show the element.
pub fn scroll_into_view(node: &NodeRef) {
    if let Some(element) = node.cast::<Element>() {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Starts the CSS animation that draws attention to an element.
pub fn flash(node: &NodeRef) {
    if let Some(element) = node.cast::<Element>() {
        element.set_attribute("data-flash", "").ok();
    }
}

/// Resets the element after [`flash`], so that it can flash again.
pub fn end_flash(event: &AnimationEvent) {
    event.target_unchecked_into::<Element>().remove_attribute("data-flash").ok();
}
