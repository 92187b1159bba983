//! Figures of replication: offsets and the backlog, a full sync, and the output buffer.

mod buffer;
mod calculator;
mod stream;

use slotscope_core::sim::sync::{
    Attempt, MasterView, ReplicaStatus, ReplicaView, SyncOutcome, SyncView,
};
use yew::prelude::*;

use self::stream::Detail;
use crate::{t, view::ViewContext};

/// How many of the latest resyncs are listed.
const ATTEMPTS_SHOWN: usize = 3;

/// The master that has written the most, which all these figures show.
#[derive(Clone, Copy)]
struct Shard<'a> {
    cx: ViewContext<'a>,
    sync: &'a SyncView<'a>,
    master: &'a MasterView<'a>,
}

pub(super) fn figure(cx: ViewContext<'_>, variant: &str) -> Option<Html> {
    if variant == "sizes" {
        return Some(calculator::calculator(cx));
    }
    let sync = cx.run.sim.world().sync()?;
    let master = sync.masters.iter().max_by_key(|master| (master.offset, master.id.is_some()))?;
    let shard = Shard { cx, sync: &sync, master };
    let (title, content) = match variant {
        "" => (
            t!(cx.messages, "resync-stream"),
            html! { <>{ shard.stream(Detail::Backlog) }{ shard.buffer_summary() }{ shard.attempts() }</> },
        ),
        "snapshot" => (t!(cx.messages, "resync-copying"), shard.first_sync()),
        "offsets" => (t!(cx.messages, "resync-stream"), shard.stream(Detail::Offsets)),
        "backlog" => (
            t!(cx.messages, "resync-stream"),
            html! { <>{ shard.stream(Detail::Backlog) }{ shard.last_attempt() }</> },
        ),
        "history" => (
            t!(cx.messages, "resync-stream"),
            html! { <>{ shard.stream(Detail::Ids) }{ shard.last_attempt() }</> },
        ),
        "buffer" => (
            t!(cx.messages, "resync-buffer", port = shard.port()),
            html! { <>{ shard.buffer_chart() }{ shard.progress() }{ shard.attempts() }</> },
        ),
        _ => return None,
    };
    let class = classes!("resync", ViewContext::shard_class(cx.run.picture.letter(master.host)));
    Some(html! { <div {class}><h3>{ title }</h3>{ content }</div> })
}

impl<'a> Shard<'a> {
    fn port(self) -> String {
        self.cx.run.picture.port(self.master.host).to_string()
    }

    fn master_name(self) -> String {
        t!(self.cx.messages, "resync-master", port = self.port())
    }

    fn replica_name(self, replica: &ReplicaView) -> String {
        t!(
            self.cx.messages,
            "resync-replica",
            port = self.cx.run.picture.port(replica.host).to_string()
        )
    }

    fn own_attempts(self) -> impl DoubleEndedIterator<Item = &'a Attempt> {
        self.sync.attempts.iter().filter(move |attempt| attempt.master == self.master.host)
    }

    fn attempt_of(self, replica: &ReplicaView) -> Option<&'a Attempt> {
        self.own_attempts().rfind(|attempt| attempt.replica == replica.host)
    }

    fn status(self, replica: &ReplicaView) -> String {
        let (w, lag) = (self.cx.messages, size(self.master.lag_of(replica)));
        match replica.status {
            ReplicaStatus::Dead => t!(w, "resync-dead"),
            ReplicaStatus::Frozen => t!(w, "resync-frozen", size = lag),
            ReplicaStatus::FullSync => {
                t!(
                    w,
                    "resync-receiving",
                    percent = self.attempt_of(replica).map_or(0, Attempt::percent)
                )
            }
            ReplicaStatus::Connected => t!(w, "resync-connected", size = lag),
            _ if replica.offset.is_none() => t!(w, "resync-no-copy"),
            _ => t!(w, "resync-disconnected", size = lag),
        }
    }

    /// Each replica's share of the snapshot, and the writes that wait for it, to one scale.
    fn first_sync(self) -> Html {
        let w = self.cx.messages;
        let rows = self.master.replicas.iter().map(|replica| {
            let waiting = self.attempt_of(replica).map(|attempt| {
                let fill = bar("resync-waiting", 0.0, share(replica.buffer_bytes, attempt.bytes));
                row(&t!(w, "resync-waiting", port = self.port()), &size(replica.buffer_bytes), fill)
            });
            html! { <>{ self.progress_of(replica) }{ for waiting }</> }
        });
        let written = t!(w, "resync-written", size = size(self.master.offset));
        html! { <>{ row(&self.master_name(), &written, bar("resync-has", 0.0, 100.0)) }{ for rows }</> }
    }

    /// The replica that synced last, or else the one that is furthest behind.
    fn progress(self) -> Html {
        let last = self.own_attempts().next_back().map(|attempt| attempt.replica);
        let replicas = self.master.replicas.iter();
        let replica = replicas
            .max_by_key(|replica| (Some(replica.host) == last, self.master.lag_of(replica)));
        replica.map(|replica| self.progress_of(replica)).unwrap_or_default()
    }

    fn progress_of(self, replica: &ReplicaView) -> Html {
        let percent = match (replica.status, self.attempt_of(replica)) {
            (ReplicaStatus::Connected, _) => 100.0,
            (ReplicaStatus::FullSync, Some(attempt)) => share(attempt.sent, attempt.bytes),
            _ => 0.0,
        };
        row(&self.replica_name(replica), &self.status(replica), bar("resync-has", 0.0, percent))
    }

    /// Empty while a replica is disconnected, because it could be taken for the coming resync.
    fn last_attempt(self) -> Html {
        let is_current = self
            .master
            .replicas
            .iter()
            .all(|replica| replica.status != ReplicaStatus::Disconnected);
        let text = self.own_attempts().next_back().filter(|_| is_current).map(|attempt| {
            let (w, port) =
                (self.cx.messages, self.cx.run.picture.port(attempt.replica).to_string());
            if attempt.is_full {
                t!(w, "resync-last-full", port = port, size = size(attempt.bytes))
            } else {
                t!(w, "resync-last-partial", port = port, size = size(attempt.bytes))
            }
        });
        html! { <p class="resync-last">{ for text }</p> }
    }

    /// The latest resyncs, numbered from the start of the run.
    fn attempts(self) -> Html {
        let (w, counts) = (self.cx.messages, self.sync.counts);
        let numbered =
            (1..=counts.full + counts.partial).rev().zip(self.sync.attempts.iter().rev());
        let own = numbered.filter(|(_, attempt)| attempt.master == self.master.host);
        let item = |(n, attempt): (u64, &Attempt)| {
            let (class, text) = match attempt.end {
                None => (None, t!(w, "resync-running")),
                Some((_, SyncOutcome::Done)) if attempt.is_full => {
                    (Some("resync-done"), t!(w, "resync-done-full"))
                }
                Some((_, SyncOutcome::Done)) => (Some("resync-done"), t!(w, "resync-done-partial")),
                Some(_) => {
                    (Some("resync-failed"), t!(w, "resync-failed", percent = attempt.percent()))
                }
            };
            html! { <li class={classes!(class)}><b>{ t!(w, "resync-attempt", n = n) }</b>{ text }</li> }
        };
        let items: Vec<Html> = own.take(ATTEMPTS_SHOWN).map(item).collect();
        html! { <ol class="resync-attempts">{ for items.into_iter().rev() }</ol> }
    }
}

/// A name and a value above a track with bars.
fn row(name: &str, value: &str, bars: Html) -> Html {
    html! {
        <div class="resync-row"><b>{ name }</b><span>{ value }</span><div class="resync-track">{ bars }</div></div>
    }
}

/// A bar between two percentages of its track.
fn bar(class: &'static str, from: f64, to: f64) -> Html {
    html! { <i {class} style={format!("left:{from:.1}%;width:{:.1}%", (to - from).max(0.0))} /> }
}

/// A percentage, at most 100.
fn share(part: u64, whole: u64) -> f64 {
    (part as f64 * 100.0 / whole.max(1) as f64).min(100.0)
}

/// A size in the units of redis.conf, in which 1 KB is 1024 bytes.
fn size(bytes: u64) -> String {
    match bytes >> 10 {
        kb @ ..10_240 => format!("{kb} KB"),
        kb => format!("{} MB", kb >> 10),
    }
}
