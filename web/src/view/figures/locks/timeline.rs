//! A time axis, with a bar for each application while it believes that it holds the lock.

use std::{collections::BTreeSet, ops::Range};

use slotscope_core::{
    sim::apps::lock::{Hold, HolderStatus, HolderView, LockFailure, LockView},
    time::Instant,
};
use yew::prelude::*;

use crate::{
    t,
    view::{ViewContext, figures::legend},
};

/// The layers of a bar, from the bottom.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    Lease,
    Held,
    Shared,
    Expired,
}

impl Part {
    const fn class(self) -> &'static str {
        match self {
            Self::Lease => "locks-lease",
            Self::Held => "locks-held",
            Self::Shared => "locks-shared",
            Self::Expired => "locks-expired",
        }
    }

    fn label(self, cx: ViewContext<'_>) -> String {
        match self {
            Self::Lease => t!(cx.messages, "locks-lease"),
            Self::Held => t!(cx.messages, "locks-held"),
            Self::Shared => t!(cx.messages, "locks-shared"),
            Self::Expired => t!(cx.messages, "locks-expired"),
        }
    }
}

/// The axis begins with the first hold, and moves when the present reaches its last tenth.
pub(super) fn timeline(cx: ViewContext<'_>, lock: &LockView<'_>, seconds: u64) -> Html {
    let (now, width_ms) = (cx.run.sim.world().now(), seconds * 1000);
    let start =
        lock.holds.first().map_or(now, |hold| hold.from).max(now.minus_ms(width_ms * 9 / 10));
    let percent = |at: Instant| at.ms_since(start).min(width_ms) as f64 * 100.0 / width_ms as f64;
    let mut shown = BTreeSet::new();
    let mut rows = Vec::new();
    for holder in &lock.holders {
        let holds = lock.holds.iter().filter(|hold| hold.app == holder.name);
        let parts = holds.flat_map(|hold| parts(hold, lock.holds, now));
        let parts: Vec<_> = parts.filter(|(_, time)| time.end > time.start.max(start)).collect();
        if holder.is_stopped && parts.is_empty() {
            continue;
        }
        shown.extend(parts.iter().map(|(part, _)| *part));
        let bars = parts.iter().map(|(part, time)| {
            let (left, right) = (percent(time.start), percent(time.end));
            html! { <i class={part.class()} style={format!("left:{left:.2}%;width:{:.2}%", right - left)} /> }
        });
        rows.push(html! { <>{ status(cx, holder) }<div class="locks-track">{ for bars }</div></> });
    }
    html! {
        <div style={format!("--locks-now:{:.2}%", percent(now))}>
            { for rows }
            <div class="locks-axis">{ t!(cx.messages, "locks-axis", seconds = seconds) }</div>
            { legend(shown.into_iter().map(|part| (part.class(), part.label(cx)))) }
        </div>
    }
}

/// The parts of one hold's bar. Some may be empty.
fn parts(hold: &Hold, all: &[Hold], now: Instant) -> Vec<(Part, Range<Instant>)> {
    let end = hold.until.unwrap_or(now);
    let others = all.iter().filter(|other| other.app != hold.app);
    let shared = others.map(|other| hold.from.max(other.from)..end.min(other.until.unwrap_or(now)));
    let mut parts = vec![(Part::Lease, end..hold.lease_until), (Part::Held, hold.from..end)];
    parts.extend(shared.filter(|time| !time.is_empty()).map(|time| (Part::Shared, time)));
    parts.push((Part::Expired, hold.lease_until..end));
    parts
}

/// An application's name, and what it believes.
pub(super) fn status(cx: ViewContext<'_>, holder: &HolderView<'_>) -> Html {
    let (w, all) = (cx.messages, holder.options.redlock.len());
    let mut words = vec![match holder.status {
        _ if holder.is_stopped => t!(w, "locks-stopped"),
        HolderStatus::Holding { .. } => t!(w, "locks-holding"),
        HolderStatus::Released => t!(w, "locks-released"),
        HolderStatus::Failed(LockFailure::Taken) => t!(w, "locks-taken"),
        HolderStatus::Failed(LockFailure::Unavailable) => t!(w, "locks-unavailable"),
        HolderStatus::Failed(LockFailure::Unconfirmed) => t!(w, "locks-unconfirmed"),
        HolderStatus::Failed(LockFailure::TooSlow) => t!(w, "locks-too-slow"),
        HolderStatus::Failed(LockFailure::Lost) => t!(w, "locks-lost"),
        HolderStatus::Failed(LockFailure::NoMajority { granted }) => {
            t!(w, "locks-no-majority", n = granted, all = all)
        }
        _ => t!(w, "locks-idle"),
    }];
    if let HolderStatus::Holding { token, servers } = holder.status {
        words.extend((all > 0).then(|| t!(w, "locks-granted", n = servers, all = all)));
        words.extend(token.map(|token| t!(w, "locks-token", n = token.to_string())));
    }
    html! {
        <div class="locks-status">
            <b>{ holder.name }</b>
            <span>{ words.join(" · ") }</span>
            if holder.is_paused { <em>{ t!(w, "locks-paused") }</em> }
        </div>
    }
}
