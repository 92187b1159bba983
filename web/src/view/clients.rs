//! Client statistics as hidden text, for screen readers and tests.

use yew::prelude::*;

use slotscope_core::sim::Ledger;

use super::ViewContext;
use crate::{i18n::format_seconds, t};

/// Renders one paragraph per client.
pub(super) fn clients(cx: ViewContext<'_>) -> Html {
    let all =
        cx.run.picture.ledgers.iter().enumerate().map(|(n, ledger)| client_stats(cx, n, ledger));
    html! { <section class="unseen" aria-label={t!(cx.messages, "clients")}>{ for all }</section> }
}

fn client_stats(cx: ViewContext<'_>, n: usize, ledger: &Ledger) -> Html {
    let w = cx.messages;
    let count = |id: &'static str, value: u64| {
        html! { <span data-testid={id} data-value={value.to_string()}>{ t!(w, id, n = value) }{ ", " }</span> }
    };
    let client = u16::try_from(n).unwrap_or(u16::MAX);
    let now = cx.run.picture.now;
    let outage = cx.run.sim.history().outage(client, now).map(|(first, last)| {
        let over = now.ms_since(last) > 1500;
        let key = if over { "outage-was" } else { "outage-is" };
        let ms = if over { last } else { now }.ms_since(first);
        w.format(key, &[("seconds", format_seconds(ms).into())])
    });
    html! {
        <p data-testid="ledger" data-failing={ledger.failing.to_string()}>
            { if n == 0 { t!(w, "application") } else { t!(w, "application-n", n = n + 1) } }{ ": " }
            { count("ledger-sent", ledger.sent) }
            { count("ledger-acked", ledger.acked) }
            { count("ledger-errors", ledger.errors) }
            { count("ledger-lost", ledger.lost) }
            { count("ledger-moved", ledger.moved) }
            { for outage }
            if let Some(error) = &ledger.last_error {
                <code data-testid="ledger-last-error">{ error }</code>
            }
        </p>
    }
}
