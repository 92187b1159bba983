//! A typed `BroadcastChannel` between the teacher's two windows.

use std::marker::PhantomData;

use gloo_events::EventListener;
use serde::{Serialize, de::DeserializeOwned};
use web_sys::BroadcastChannel;
use yew::Callback;

use crate::platform::iframe::{decode_message, encode_message};

/// Sends messages of type `Out` to the other windows of this origin.
pub struct Channel<Out> {
    channel: BroadcastChannel,
    _listener: EventListener,
    _outgoing: PhantomData<Out>,
}

impl<Out: Serialize> Channel<Out> {
    /// Opens the channel. Incoming messages that are not an `In` are ignored.
    pub fn open<In: DeserializeOwned + 'static>(on_message: Callback<In>) -> Self {
        let channel = BroadcastChannel::new("slotscope-class")
            .expect("all supported browsers have BroadcastChannel");
        let listener = EventListener::new(&channel, "message", move |event| {
            if let Some(message) = decode_message(event) {
                on_message.emit(message);
            }
        });
        Self { channel, _listener: listener, _outgoing: PhantomData }
    }

    pub fn send(&self, message: &Out) {
        self.channel.post_message(&encode_message(message)).ok();
    }
}
