//! The figure of a lock: who believes that they hold it, and what the servers and the database have.

mod timeline;

use slotscope_core::{
    client::Value,
    sim::{
        HostView,
        apps::lock::{Exchange, LockServer, LockView, StoreWrite},
    },
};
use yew::prelude::*;

use crate::{t, view::ViewContext};

/// The Lab's time axis has room for a few turns of the default length.
const LAB_WINDOW_S: u64 = 40;
/// A lesson's time axis has room for one failover.
const LESSON_WINDOW_S: u64 = 20;
/// How many writes fit side by side.
const WRITES_MAX: usize = 3;

pub(super) fn figure(cx: ViewContext<'_>, variant: &str) -> Option<Html> {
    let lock = &cx.run.sim.world().lock();
    let timeline = |seconds| timeline::timeline(cx, lock, seconds);
    let parts = match variant {
        "" => vec![timeline(LAB_WINDOW_S), servers(cx), totals(cx, lock)],
        "servers" => vec![timeline(LESSON_WINDOW_S), servers(cx)],
        "commands" => vec![timeline(LESSON_WINDOW_S), servers(cx), commands(cx, lock, 2)],
        "store" => vec![timeline(LESSON_WINDOW_S), store(cx, lock)],
        "replies" => {
            let statuses = lock.holders.iter().map(|holder| timeline::status(cx, holder));
            vec![statuses.collect(), servers(cx), commands(cx, lock, 3)]
        }
        _ => return None,
    };
    let holders = lock.counters.holders;
    Some(html! {
        <div class="locks" data-testid="locks" data-holders={holders.to_string()}>
            <h3>
                { t!(cx.messages, "locks-title") }
                if holders > 1 { <strong>{ t!(cx.messages, "locks-holders", n = holders) }</strong> }
            </h3>
            { for parts }
        </div>
    })
}

fn latest<T>(items: &[T], count: usize) -> &[T] {
    &items[items.len().saturating_sub(count)..]
}

fn servers(cx: ViewContext<'_>) -> Html {
    let world = cx.run.sim.world();
    let (hosts, servers) = (world.hosts(), world.lock_servers());
    let one = |it: &LockServer| Some(server(cx, it, hosts.get(usize::from(it.host.0))?));
    html! { <ul class="locks-boxes">{ for servers.iter().filter_map(one) }</ul> }
}

fn server(cx: ViewContext<'_>, server: &LockServer, host: &HostView) -> Html {
    let w = cx.messages;
    let state = if !host.up {
        None
    } else if host.frozen {
        Some(t!(w, "locks-frozen"))
    } else if server.is_cut_off {
        Some(t!(w, "locks-cut-off"))
    } else if server.master.is_some() {
        Some(t!(w, "locks-replica"))
    } else {
        host.runs.is_node().then(|| t!(w, "locks-master"))
    };
    let is_faulty = !host.up || host.frozen || server.is_cut_off;
    html! {
        <li class={classes!(is_faulty.then_some("locks-faulty"), server.value.is_some().then_some("locks-filled"))}>
            <div><b>{ host.port }</b>{ " " }{ state.unwrap_or_default() }</div>
            <div>
                if let Some(value) = &server.value {
                    <svg viewBox="0 0 10 12" role="img" aria-label={t!(w, "locks-key")}>
                        <path d="M2.5 6V3.5a2.5 2.5 0 0 1 5 0V6" /><rect y="5" width="10" height="7" rx="1.5" />
                    </svg>
                    <code>{ value }</code>
                } else if host.up {
                    { t!(w, "locks-no-key") }
                } else {
                    { t!(w, "locks-dead") }
                }
            </div>
            if let Some(counter) = &server.counter { <div>{ t!(w, "locks-counter", n = counter.as_str()) }</div> }
        </li>
    }
}

fn commands(cx: ViewContext<'_>, lock: &LockView<'_>, count: usize) -> Html {
    let ports = cx.run.sim.world().ports();
    let row = |exchange: &Exchange| {
        let port = ports.get(usize::from(exchange.server.0))?;
        let reply = match &exchange.result {
            Ok(Value::Null) => "nil".to_owned(),
            Ok(Value::Integer(n)) => n.to_string(),
            Ok(Value::Error(text)) => text.split(' ').next().unwrap_or_default().to_owned(),
            Ok(reply) => reply.to_text(),
            Err(_) => t!(cx.messages, "locks-no-reply"),
        };
        Some(html! {
            <li><span>{ format!("{}→{port}", exchange.app) }</span><code>{ exchange.args.join(" ") }</code><b>{ reply }</b></li>
        })
    };
    html! {
        <ol class="locks-commands" style={format!("--locks-rows:{count}")}>
            { for latest(lock.exchanges, count).iter().filter_map(row) }
        </ol>
    }
}

fn store(cx: ViewContext<'_>, lock: &LockView<'_>) -> Html {
    let w = cx.messages;
    let one = |write: &StoreWrite| {
        let (class, outcome) = match (write.is_accepted, write.is_late) {
            (true, false) => ("locks-filled", t!(w, "locks-accepted")),
            (true, true) => ("locks-late", t!(w, "locks-accepted-late")),
            (false, _) => ("locks-rejected", t!(w, "locks-rejected")),
        };
        let token = write.token.map(|token| t!(w, "locks-token", n = token.to_string()));
        html! { <li {class}><div><b>{ &write.app }</b>{ " " }{ token.unwrap_or_default() }</div><div>{ outcome }</div></li> }
    };
    html! {
        <>
            <p class="locks-store">
                <b>{ t!(w, "locks-writes") }</b>
                if let Some(token) = lock.highest_token { <span>{ t!(w, "locks-highest-token", n = token.to_string()) }</span> }
            </p>
            <ol class="locks-boxes locks-writes">{ for latest(lock.writes, WRITES_MAX).iter().map(one) }</ol>
        </>
    }
}

fn totals(cx: ViewContext<'_>, lock: &LockView<'_>) -> Html {
    let (w, counters) = (cx.messages, lock.counters);
    let class = |count: u64| classes!((count > 0).then_some("locks-bad"));
    html! {
        <p class="locks-totals" data-testid="lock-totals">
            <span class={class(counters.double_holders)}>
                { t!(w, "locks-total-holds", n = counters.acquired, double = counters.double_holders) }
            </span>
            <span class={class(counters.late_accepted)} title={t!(w, "locks-late-meaning")}>
                { t!(w, "locks-total-late", accepted = counters.late_accepted, rejected = counters.late_refused) }
            </span>
        </p>
    }
}
