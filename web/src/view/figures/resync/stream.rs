//! The newest part of a master's stream, with one bar for each server that ends at its offset.

use slotscope_core::sim::sync::ReplicaView;
use yew::prelude::*;

use super::{Shard, bar, row, share, size};
use crate::{t, view::figures::legend};

/// The width of the figure, in backlogs.
const BACKLOGS_SHOWN: u64 = 3;
/// The number of marks on a bar. They move with the stream.
const MARKS: u64 = 15;
/// How many characters of a replication ID are shown.
const ID_LEN: usize = 6;

/// What the master's bar shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Detail {
    Offsets,
    Backlog,
    Ids,
}

impl Shard<'_> {
    fn span(self) -> u64 {
        self.master.backlog_size.saturating_mul(BACKLOGS_SHOWN).max(MARKS)
    }

    /// The place of an offset in percent. The master's offset is at the right edge.
    fn place(self, offset: u64) -> f64 {
        100.0 - share(self.master.offset.saturating_sub(offset), self.span())
    }

    pub(super) fn stream(self, detail: Detail) -> Html {
        let (w, master) = (self.cx.messages, self.master);
        let value = match master.id {
            Some(_) => t!(w, "resync-offset", n = master.offset.to_string()),
            None => t!(w, "resync-dead"),
        };
        let backlog = (detail == Detail::Backlog)
            .then(|| bar("resync-backlog", self.place(self.backlog_start()), 100.0));
        let bars = html! { <>{ self.applied(master.offset, detail) }{ for backlog }</> };
        let step = self.span() / MARKS;
        let style = format!(
            "--resync-marks:{MARKS};--resync-shift:{:.1}",
            share(master.offset % step, self.span())
        );
        html! {
            <div class="resync-stream" {style}>
                { row(&self.master_name(), &value, bars) }
                { for master.replicas.iter().map(|replica| self.replica_row(replica, detail)) }
                <div class="resync-axis"><span>{ t!(w, "resync-older") }</span><span>{ t!(w, "resync-newest") }</span></div>
                { self.stream_legend(detail) }
            </div>
        }
    }

    fn backlog_start(self) -> u64 {
        self.master.offset.saturating_sub(self.master.backlog_bytes)
    }

    /// The writes up to an offset.
    fn applied(self, offset: u64, detail: Detail) -> Html {
        let switch = self.master.previous.filter(|_| detail == Detail::Ids);
        let newer =
            switch.map(|(_, end)| bar("resync-new-id", self.place(end), self.place(offset)));
        html! { <>{ bar("resync-applied", self.place(0), self.place(offset)) }{ for newer }</> }
    }

    fn replica_row(self, replica: &ReplicaView, detail: Detail) -> Html {
        let value = match replica.offset {
            Some(offset) if detail == Detail::Offsets => {
                t!(self.cx.messages, "resync-offset", n = offset.to_string())
            }
            _ => self.status(replica),
        };
        let bars = replica.offset.map(|offset| {
            let (end, start) = (self.place(offset), self.place(self.backlog_start()));
            html! {
                <>
                    { self.applied(offset, detail) }
                    if detail == Detail::Backlog {
                        { bar("resync-gone", end, start) }
                        { bar("resync-missing", end.max(start), 100.0) }
                        { bar("resync-edge", start, start) }
                    }
                </>
            }
        });
        row(&self.replica_name(replica), &value, bars.unwrap_or_default())
    }

    fn stream_legend(self, detail: Detail) -> Html {
        let w = self.cx.messages;
        let short = |id: &str| id.chars().take(ID_LEN).collect::<String>();
        match (detail, self.master.id, self.master.previous) {
            (Detail::Backlog, ..) => legend([
                ("resync-applied", t!(w, "resync-applied")),
                ("resync-backlog", t!(w, "resync-backlog", size = size(self.master.backlog_size))),
                ("resync-missing", t!(w, "resync-missing")),
                ("resync-gone", t!(w, "resync-gone")),
            ]),
            (Detail::Ids, Some(id), Some((previous, _))) => legend([
                ("resync-applied", t!(w, "resync-old-id", id = short(previous))),
                ("resync-new-id", t!(w, "resync-new-id", id = short(id))),
            ]),
            (Detail::Ids, Some(id), None) => {
                legend([("resync-applied", t!(w, "resync-id", id = short(id)))])
            }
            _ => legend([("resync-applied", t!(w, "resync-applied"))]),
        }
    }
}
