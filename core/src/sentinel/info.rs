//! What a server says of itself: its role, its replicas, how far it is. INFO comes every ten seconds,
//! and every second from replicas whose master is being replaced.
//!
//! Replicas are found here, and what a failover waits for is seen here: SLAVEOF is answered with OK
//! long before it has had its effect.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    Ctx, events, failover, resolve,
    state::{Instance, InstanceKind, InstanceRef, KNOWN_MAX},
};
use crate::io::Level;

/// What the lines say that matter here.
#[derive(Default)]
struct InfoFields {
    run_id: Option<String>,
    is_master: bool,
    replicas: Vec<(String, u16)>,
    link_down_s: u64,
    master_host: Option<String>,
    master_port: u16,
    is_link_up: bool,
    priority: Option<i64>,
    offset: Option<u64>,
    is_announced: Option<bool>,
}

fn read(text: &str) -> InfoFields {
    let mut read = InfoFields::default();
    for line in text.split("\r\n") {
        let Some((name, value)) = line.split_once(':') else { continue };
        match name {
            "run_id" if value.len() == 40 => read.run_id = Some(value.into()),
            "role" => read.is_master = value == "master",
            "master_link_down_since_seconds" => read.link_down_s = value.parse().unwrap_or(0),
            "master_host" => read.master_host = Some(value.into()),
            "master_port" => read.master_port = value.parse().unwrap_or(0),
            "master_link_status" => read.is_link_up = value == "up",
            "slave_priority" => read.priority = value.parse().ok(),
            "slave_repl_offset" => read.offset = value.parse().ok(),
            "replica_announced" => read.is_announced = Some(value != "0"),
            _ if name
                .strip_prefix("slave")
                .is_some_and(|n| n.starts_with(|c: char| c.is_ascii_digit())) =>
            {
                read.replicas.extend(replica(value));
            }
            _ => {}
        }
    }
    read
}

/// `ip=127.0.0.1,port=6380,state=online,…`
fn replica(fields: &str) -> Option<(String, u16)> {
    let field = |name: &str| {
        let mut all = fields.split(',').filter_map(|field| field.split_once('='));
        all.find(|(known, _)| *known == name).map(|(_, value)| value)
    };
    Some((field("ip")?.into(), field("port")?.parse().ok()?))
}

/// INFO came.
pub(super) fn came(ctx: &mut Ctx<'_>, at: InstanceRef, text: String) {
    let now = ctx.now.mono;
    let read = read(&text);
    let one = ctx.state.one_mut(at);
    one.report.at = Some(now);
    one.report.text = text;
    if let Some(id) = &read.run_id {
        let is_reboot = !one.id.is_empty() && one.id != *id;
        one.id.clone_from(id);
        if is_reboot {
            one.report.rebooted = Some(now);
            events::about(ctx, Level::Notice, "+reboot", at);
        }
    }
    if at.who == InstanceKind::Master {
        for (host, port) in &read.replicas {
            found(ctx, at.master, host, *port);
        }
    }
    role(ctx, at, &read);
    if ctx.state.tilt.is_some() || !matches!(at.who, InstanceKind::Replica(_)) {
        return;
    }
    failover::reported(ctx, at);
}

/// Looks for replicas in what a master has said before.
pub(super) fn find_replicas(ctx: &mut Ctx<'_>, master: usize, text: &str) {
    for (host, port) in read(text).replicas {
        found(ctx, master, &host, port);
    }
}

/// The master has a replica there.
fn found(ctx: &mut Ctx<'_>, master: usize, host: &str, port: u16) {
    let Some(site) = resolve::site(ctx, host, port) else { return };
    let known = &ctx.state.masters[master];
    let is_master = known.own.site.is(&site);
    if is_master || known.replica(&site).is_some() || known.replicas.len() >= KNOWN_MAX {
        return;
    }
    let one = Instance::new(site, String::new(), false, ctx.now.mono);
    ctx.state.masters[master].replicas.push(one);
    let place = ctx.state.masters[master].replicas.len() - 1;
    events::about(
        ctx,
        Level::Notice,
        "+slave",
        InstanceRef { master, who: InstanceKind::Replica(place) },
    );
    ctx.state.must_save = true;
}

/// Its role, and what a replica tells besides.
fn role(ctx: &mut Ctx<'_>, at: InstanceRef, read: &InfoFields) {
    let now = ctx.now.mono;
    let report = &mut ctx.state.one_mut(at).report;
    report.link_down_ms = read.link_down_s.saturating_mul(1000);
    let is_new = report.is_master != read.is_master;
    if is_new {
        report.is_master = read.is_master;
        report.role_since = now;
        if !read.is_master {
            report.master_since = now;
        }
    }
    if !read.is_master {
        let master = read.master_host.clone().map(|host| (host, read.master_port));
        if report.master != master {
            report.master = master;
            report.master_since = now;
        }
        report.is_link_up = read.is_link_up;
        report.priority = read.priority.unwrap_or(report.priority);
        report.offset = read.offset.unwrap_or(report.offset);
        report.is_announced = read.is_announced.unwrap_or(report.is_announced);
    }
    if is_new {
        let is_expected = read.is_master == (at.who == InstanceKind::Master);
        let event = if is_expected { "+role-change" } else { "-role-change" };
        let role = if read.is_master { "master" } else { "slave" };
        let more = format!("new reported role is {role}");
        events::more_about(ctx, Level::Verbose, event, at, &more.to_string());
    }
}
