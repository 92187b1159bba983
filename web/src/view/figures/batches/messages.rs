//! The figure of subscribers: the messages that each one got, and what publishing cost on the bus.

use slotscope_core::sim::{
    Event,
    apps::subscriber::{BusTraffic, Delivery, SubscriberEvent, SubscriberView},
};
use yew::prelude::*;

use crate::{
    t,
    view::{ViewContext, figures::legend},
};

/// The message id of each state. It is also its CSS class.
const STATES: [(Delivery, &str); 4] = [
    (Delivery::Received, "messages-received"),
    (Delivery::Missed, "messages-missed"),
    (Delivery::Pending, "messages-pending"),
    (Delivery::NotPublished, "messages-failed"),
];

pub(super) fn figure(cx: ViewContext<'_>) -> Html {
    let (view, w) = (cx.run.sim.world().pub_sub(), cx.messages);
    let traffic = |command: &str, sent: BusTraffic| {
        (sent.messages > 0).then(|| {
            html! { <p><b>{ command }</b>{ " " }{ t!(w, "messages-bus", n = sent.messages, bytes = sent.bytes) }</p> }
        })
    };
    let shown = || view.subscribers.iter().flat_map(|it| &it.latest);
    // In the Lab, a legend that follows the messages would flicker.
    let states = STATES
        .into_iter()
        .filter(|(state, _)| cx.page.route.shows_all() || shown().any(|(_, it)| it == state));
    html! {
        <>
            <h3>{ t!(w, "messages-title") }</h3>
            { for view.subscribers.iter().map(|it| subscriber(cx, it)) }
            { legend(states.map(|(_, id)| (id, t!(w, id)))) }
            if cx.page.route.is_lesson() { { for last_reply(cx) } }
            { for traffic("PUBLISH", view.plain) }
            { for traffic("SPUBLISH", view.sharded) }
        </>
    }
}

/// What a server answered to the last message that was published.
fn last_reply(cx: ViewContext<'_>) -> Option<Html> {
    let past =
        cx.run.sim.world().events(0).iter().rev().filter(|record| record.at <= cx.run.picture.now);
    let mut replies = past.filter_map(|record| match record.event {
        Event::Subscriber(SubscriberEvent::Published { number, receivers, .. }) => {
            Some((record.host?, number, receivers?))
        }
        _ => None,
    });
    let (host, number, reply) = replies.next()?;
    let text = t!(
        cx.messages,
        "messages-reply",
        port = cx.run.picture.port(host),
        n = number,
        reply = reply.to_string()
    );
    Some(html! { <p>{ text }</p> })
}

fn subscriber(cx: ViewContext<'_>, view: &SubscriberView) -> Html {
    let (w, app) = (cx.messages, view.name.as_str());
    let command = format!(
        "{} {}",
        if view.channel.is_sharded { "SSUBSCRIBE" } else { "SUBSCRIBE" },
        view.channel.name
    );
    let status = match view.server {
        Some(host) => t!(
            w,
            "messages-subscribed",
            app = app,
            command = command,
            port = cx.run.picture.port(host)
        ),
        None => t!(w, "messages-disconnected", app = app),
    };
    let message = |(number, delivery): &(u64, Delivery)| {
        let (_, id) = STATES.into_iter().find(|(state, _)| state == delivery)?;
        Some(
            html! { <li class={id} title={t!(w, id)}>if cx.page.route.is_lesson() { { "#" } }{ number }</li> },
        )
    };
    html! {
        <div class="messages-subscriber">
            <b>{ status }</b>
            <span>{ t!(w, "messages-counts", received = view.received, missed = view.missed) }</span>
            <ol>{ for view.latest.iter().filter_map(message) }</ol>
        </div>
    }
}
