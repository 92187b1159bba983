//! A bar for the keys of each master, and how many of them a scan has found.

use slotscope_core::sim::{
    HostIdx,
    apps::pipeline::{Scan, ScanStatus},
};
use yew::prelude::*;

use super::server_name;
use crate::{
    i18n::Messages,
    t,
    view::{ViewContext, figures::legend},
};

/// How many digits of a cursor are shown, so that a scan fits on one line.
const CURSOR_DIGITS: usize = 3;

struct Row<'a> {
    server: HostIdx,
    is_master: bool,
    keys: u64,
    scan: Option<&'a Scan>,
}

impl Row<'_> {
    fn found(&self) -> u64 {
        self.scan.map_or(0, |scan| scan.found)
    }
}

/// Without `scans`, the figure only counts the keys.
pub(super) fn figure(cx: ViewContext<'_>, scans: Option<&[Scan]>) -> Html {
    let w = cx.messages;
    let rows = rows(cx, scans.unwrap_or_default());
    let keys: u64 = rows.iter().filter(|row| row.is_master).map(|row| row.keys).sum();
    let found: u64 = rows.iter().map(Row::found).sum();
    let most = rows.iter().map(|row| row.keys).max().unwrap_or(0);
    let width = |part: u64, whole: u64| format!("width:{}%", part.min(whole) * 100 / whole.max(1));
    let bar = |row: &Row<'_>| {
        html! {
            <li>
                <b>{ server_name(cx, row.server) }</b>
                if scans.is_some() {
                    <span>{ progress(w, row.scan) }</span>
                    <span>{ format!("{} / {}", row.found(), row.keys) }</span>
                } else {
                    <span /><span>{ row.keys }</span>
                }
                <div class={if scans.is_some() { "batches-stored" } else { "batches-counted" }} style={width(row.keys, most)}>
                    <i class="batches-found" style={width(row.found(), row.keys)} />
                </div>
            </li>
        }
    };
    let title = if scans.is_some() {
        t!(w, "batches-scan-title", found = found, keys = keys)
    } else {
        t!(w, "batches-keys-title", keys = keys)
    };
    html! {
        <div class="batches-keys">
            <h3>{ title }</h3>
            <ul class="batches-bars">{ for rows.iter().map(bar) }</ul>
            if scans.is_some() {
                { legend([("batches-found", t!(w, "batches-found")), ("batches-stored", t!(w, "batches-not-found"))]) }
            }
        </div>
    }
}

/// The running masters, and any other server that was scanned.
fn rows<'a>(cx: ViewContext<'_>, scans: &'a [Scan]) -> Vec<Row<'a>> {
    let picture = &cx.run.picture;
    let row = |server: HostIdx| {
        let scan = scans.iter().find(|scan| scan.server == server);
        let view = picture.view(server);
        let is_master = view.is_some_and(|view| view.myself().master.is_none());
        (is_master || scan.is_some()).then(|| Row {
            server,
            is_master,
            keys: view.map_or(0, |view| view.keys),
            scan,
        })
    };
    picture.present_hosts().filter_map(row).collect()
}

fn progress(w: &Messages, scan: Option<&Scan>) -> String {
    match scan {
        None => t!(w, "batches-not-scanned"),
        Some(scan) if scan.status == ScanStatus::Failed => t!(w, "batches-scan-failed"),
        Some(scan) => {
            let cursors =
                scan.cursors.iter().copied().map(shortened).collect::<Vec<_>>().join(" → ");
            t!(w, "batches-cursors", cursors = cursors.as_str())
        }
    }
}

fn shortened(cursor: u64) -> String {
    let mut text = cursor.to_string();
    if text.len() > CURSOR_DIGITS {
        text.replace_range(CURSOR_DIGITS.., "…");
    }
    text
}
