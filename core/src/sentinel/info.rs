//! Processes INFO replies: role, replicas and replication offset. INFO is polled every ten seconds,
//! or every second from replicas whose master is failing over.
//!
//! INFO is how a sentinel discovers replicas and observes failover progress, since SLAVEOF replies
//! OK long before it takes effect.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    Ctx, events, failover, resolve,
    state::{INSTANCES_MAX, Instance, InstanceKind, InstanceRef},
};
use crate::io::Level;

/// The INFO fields that a sentinel uses.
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

fn parse_info(text: &str) -> InfoFields {
    let mut fields = InfoFields::default();
    for line in text.split("\r\n") {
        let Some((name, value)) = line.split_once(':') else { continue };
        match name {
            "run_id" if value.len() == 40 => fields.run_id = Some(value.into()),
            "role" => fields.is_master = value == "master",
            "master_link_down_since_seconds" => fields.link_down_s = value.parse().unwrap_or(0),
            "master_host" => fields.master_host = Some(value.into()),
            "master_port" => fields.master_port = value.parse().unwrap_or(0),
            "master_link_status" => fields.is_link_up = value == "up",
            "slave_priority" => fields.priority = value.parse().ok(),
            "slave_repl_offset" => fields.offset = value.parse().ok(),
            "replica_announced" => fields.is_announced = Some(value != "0"),
            _ if name
                .strip_prefix("slave")
                .is_some_and(|n| n.starts_with(|c: char| c.is_ascii_digit())) =>
            {
                fields.replicas.extend(parse_replica(value));
            }
            _ => {}
        }
    }
    fields
}

/// `ip=127.0.0.1,port=6380,state=online,…`
fn parse_replica(fields: &str) -> Option<(String, u16)> {
    let field = |name: &str| {
        let mut all = fields.split(',').filter_map(|field| field.split_once('='));
        all.find(|(known, _)| *known == name).map(|(_, value)| value)
    };
    Some((field("ip")?.into(), field("port")?.parse().ok()?))
}

/// Handles an INFO reply.
pub(super) fn on_info(ctx: &mut Ctx<'_>, at: InstanceRef, text: String) {
    let now = ctx.now.mono;
    let fields = parse_info(&text);
    let instance = ctx.state.instance_mut(at);
    instance.report.received_at = Some(now);
    instance.report.text = text;
    if let Some(id) = &fields.run_id {
        let is_reboot = !instance.id.is_empty() && instance.id != *id;
        instance.id.clone_from(id);
        if is_reboot {
            instance.report.rebooted_at = Some(now);
            events::emit_for(ctx, Level::Notice, "+reboot", at);
        }
    }
    if at.kind == InstanceKind::Master {
        for (host, port) in &fields.replicas {
            add_replica(ctx, at.master, host, *port);
        }
    }
    update_role(ctx, at, &fields);
    if ctx.state.tilt_since.is_some() || !matches!(at.kind, InstanceKind::Replica(_)) {
        return;
    }
    failover::on_replica_info(ctx, at);
}

/// Discovers replicas in a master's cached INFO reply.
pub(super) fn find_replicas(ctx: &mut Ctx<'_>, master: usize, text: &str) {
    for (host, port) in parse_info(text).replicas {
        add_replica(ctx, master, &host, port);
    }
}

/// Adds a replica unless it is already known.
fn add_replica(ctx: &mut Ctx<'_>, master: usize, host: &str, port: u16) {
    let Some(address) = resolve::address(ctx, host, port) else { return };
    let known = &ctx.state.masters[master];
    let is_master = known.instance.address.matches(&address);
    if is_master || known.find_replica(&address).is_some() || known.replicas.len() >= INSTANCES_MAX
    {
        return;
    }
    let instance = Instance::new(address, String::new(), false, ctx.now.mono);
    ctx.state.masters[master].replicas.push(instance);
    let index = ctx.state.masters[master].replicas.len() - 1;
    events::emit_for(
        ctx,
        Level::Notice,
        "+slave",
        InstanceRef { master, kind: InstanceKind::Replica(index) },
    );
    ctx.state.must_save = true;
}

/// Updates the reported role and, for a replica, its replication state.
fn update_role(ctx: &mut Ctx<'_>, at: InstanceRef, fields: &InfoFields) {
    let now = ctx.now.mono;
    let report = &mut ctx.state.instance_mut(at).report;
    report.link_down_ms = fields.link_down_s.saturating_mul(1000);
    let role_changed = report.is_master != fields.is_master;
    if role_changed {
        report.is_master = fields.is_master;
        report.role_since = now;
        if !fields.is_master {
            report.master_since = now;
        }
    }
    if !fields.is_master {
        let master = fields.master_host.clone().map(|host| (host, fields.master_port));
        if report.master != master {
            report.master = master;
            report.master_since = now;
        }
        report.is_link_up = fields.is_link_up;
        report.priority = fields.priority.unwrap_or(report.priority);
        report.offset = fields.offset.unwrap_or(report.offset);
        report.is_announced = fields.is_announced.unwrap_or(report.is_announced);
    }
    if role_changed {
        let is_expected = fields.is_master == (at.kind == InstanceKind::Master);
        let event = if is_expected { "+role-change" } else { "-role-change" };
        let role = if fields.is_master { "master" } else { "slave" };
        let detail = format!("new reported role is {role}");
        events::emit_with_detail(ctx, Level::Verbose, event, at, &detail.to_string());
    }
}
