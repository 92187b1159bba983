//! The figure of a reader: a column for each server, with its value and the commands it answered.
//!
//! The variant `link` also shows how a cut replica judges its link.

use slotscope_core::sim::{
    HostIdx, HostView, World,
    apps::reader::{KeyCopy, ReaderOutcome, ReaderStep, ReaderView, ReplicaLink},
};
use yew::prelude::*;

use crate::{i18n::Messages, t, view::ViewContext};

/// As many servers as fit on a phone.
const COLUMNS_MAX: usize = 3;

struct Column {
    server: HostIdx,
    host: HostView,
    /// `None` if the server is not running.
    copy: Option<KeyCopy>,
}

impl Column {
    fn link(&self) -> Option<ReplicaLink> {
        self.copy.as_ref()?.link
    }
}

pub(super) fn figure(cx: ViewContext<'_>, variant: &str) -> Option<Html> {
    let (rows, shows_link) = match variant {
        "" => (4, false),
        "link" => (2, true),
        _ => return None,
    };
    let (world, w) = (cx.run.sim.world(), cx.messages);
    let readers = world.readers();
    let reader = readers.iter().rfind(|reader| !reader.is_stopped).or(readers.last())?;
    let recent = &reader.history[reader.history.len().saturating_sub(rows)..];
    let columns = columns(world, reader, recent);
    let cut =
        columns.iter().find_map(|it| Some((it.host.port, it.link().filter(|link| link.is_cut)?)));
    Some(html! {
        <>
            <h3>{ t!(w, "reads-title", app = reader.name.as_str(), key = reader.key.as_str()) }</h3>
            <table class="reads-table">
                <thead><tr>{ for columns.iter().map(|column| heading(w, column)) }</tr></thead>
                <tbody>{ for (0..rows).map(|n| row(w, &columns, recent.get(n))) }</tbody>
            </table>
            if let Some((port, link)) = cut.filter(|_| shows_link) {
                { link_status(w, port, link) }
            }
            { legend(w, reader) }
        </>
    })
}

/// The key's shard, and other servers that were asked. Those asked last are preferred.
fn columns(world: &World, reader: &ReaderView, recent: &[ReaderStep]) -> Vec<Column> {
    let age = |column: &Column| recent.iter().rev().position(|step| step.server == column.server);
    let mut columns: Vec<Column> = (0..)
        .map(HostIdx)
        .zip(world.hosts())
        .map(|(server, host)| Column { server, host, copy: world.key_copy(reader, server) })
        .filter(|it| age(it).is_some() || it.copy.as_ref().is_some_and(|copy| copy.is_in_shard))
        .collect();
    columns.sort_by_key(|column| age(column).unwrap_or(recent.len()));
    columns.truncate(COLUMNS_MAX);
    columns.sort_by_key(|column| column.server);
    columns
}

fn heading(w: &Messages, column: &Column) -> Html {
    let port = column.host.port;
    let name = match (&column.copy, column.link()) {
        (None, _) => port.to_string(),
        (Some(_), None) => t!(w, "reads-master", port = port),
        (Some(_), Some(_)) => t!(w, "reads-replica", port = port),
    };
    let fault = match column.link() {
        _ if !column.host.up => t!(w, "reads-dead"),
        _ if column.host.frozen => t!(w, "reads-frozen"),
        Some(link) if link.is_cut => t!(w, "reads-cut"),
        Some(link) if link.silent_ms.is_none() => t!(w, "reads-not-synced"),
        _ => String::new(),
    };
    let copy = column.copy.as_ref();
    let value = copy.map(|copy| copy.value.clone().unwrap_or_else(|| t!(w, "reads-no-key")));
    html! {
        <th scope="col">
            <div class={classes!("reads-server", copy.map(|copy| age_class(copy.is_stale)))}>
                <span>{ name }</span>
                <b>{ value }</b>
                <span class="reads-fault">{ fault }</span>
            </div>
        </th>
    }
}

/// A row without a command keeps the height of the figure constant.
fn row(w: &Messages, columns: &[Column], step: Option<&ReaderStep>) -> Html {
    let cell = |column: &Column| {
        let own = step.filter(|step| step.server == column.server);
        html! { <td>{ own.map(|step| command(w, &step.outcome)) }</td> }
    };
    html! { <tr>{ for columns.iter().map(cell) }</tr> }
}

fn command(w: &Messages, outcome: &ReaderOutcome) -> Html {
    let (class, text) = match outcome {
        ReaderOutcome::Written { version } => (None, format!("SET v{version} → OK")),
        ReaderOutcome::Confirmed { wanted, replicas } => {
            (None, format!("WAIT {wanted} → {replicas}"))
        }
        ReaderOutcome::Read { value, is_stale } => {
            (Some(age_class(*is_stale)), format!("GET → {}", value.as_deref().unwrap_or("nil")))
        }
        ReaderOutcome::Rejected { code } => (Some("reads-error"), code.clone()),
        _ => (Some("reads-error"), t!(w, "reads-no-reply")),
    };
    html! { <span class={classes!("reads-command", class)}>{ text }</span> }
}

const fn age_class(is_stale: bool) -> &'static str {
    if is_stale { "reads-stale" } else { "reads-current" }
}

fn link_status(w: &Messages, port: u16, link: ReplicaLink) -> Html {
    let limit = link.timeout_s.max(1);
    let silent = link.silent_ms.map(|ms| (ms / 1000).min(limit));
    let text = match silent {
        Some(seconds) => t!(w, "reads-link-up", port = port, seconds = seconds, limit = limit),
        None => t!(w, "reads-link-down", port = port),
    };
    let width = format!("width:{}%", silent.unwrap_or(limit) * 100 / limit);
    html! {
        <div class="reads-link">
            { text }
            <div class="reads-silence"><i style={width} /></div>
            <code>{ "replica-serve-stale-data " }<b>{ if link.serves_stale_data { "yes" } else { "no" } }</b></code>
        </div>
    }
}

fn legend(w: &Messages, reader: &ReaderView) -> Html {
    let counts = reader.counts;
    super::legend([
        ("reads-current", t!(w, "reads-current", count = counts.reads - counts.stale)),
        ("reads-stale", t!(w, "reads-stale", count = counts.stale)),
        ("reads-error", t!(w, "reads-errors", count = counts.errors)),
    ])
}
