//! Sends the events of views to the root component.

use yew::Callback;

use super::app::Event;

/// The sending part of Yew's `Scope`. Unlike a scope it also exists when a page is rendered at build time,
/// where its default drops every event.
#[derive(Clone, Default)]
pub(crate) struct Dispatch(pub Callback<Event>);

impl Dispatch {
    pub fn send_message(&self, event: Event) {
        self.0.emit(event);
    }

    pub fn callback<T>(&self, to_event: impl Fn(T) -> Event + 'static) -> Callback<T> {
        self.batch_callback(move |input| Some(to_event(input)))
    }

    pub fn batch_callback<T>(
        &self,
        to_event: impl Fn(T) -> Option<Event> + 'static,
    ) -> Callback<T> {
        let send = self.0.clone();
        Callback::from(move |input| to_event(input).into_iter().for_each(|event| send.emit(event)))
    }
}
