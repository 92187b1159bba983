//! Client statistics as hidden text, for screen readers and tests.

use yew::prelude::*;

use slotscope_core::sim::Ledger;

use super::ViewContext;
use crate::{i18n::seconds, t};

/// Renders one paragraph per client.
pub(super) fn clients(s: ViewContext<'_>) -> Html {
    let all = s.run.picture.ledgers.iter().enumerate().map(|(n, ledger)| one(s, n, ledger));
    html! { <section class="unseen" aria-label={t!(s.words, "clients")}>{ for all }</section> }
}

fn one(s: ViewContext<'_>, n: usize, ledger: &Ledger) -> Html {
    let w = s.words;
    let count = |id: &'static str, value: u64| {
        html! { <span data-testid={id} data-value={value.to_string()}>{ t!(w, id, n = value) }{ ", " }</span> }
    };
    let client = u16::try_from(n).unwrap_or(u16::MAX);
    let now = s.run.picture.now;
    let outage = s.run.sim.history().outage(client, now).map(|(first, last)| {
        let over = now.ms_since(last) > 1500;
        let key = if over { "outage-was" } else { "outage-is" };
        let ms = if over { last } else { now }.ms_since(first);
        w.say(key, &[("seconds", seconds(ms).into())])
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
