//! The commands of a sentinel.
//!
//! A sentinel is a server without keys. The data server handles connections, authentication and
//! Pub/Sub, and data commands are unknown. The SENTINEL subcommands that read state are in `show`,
//! and those that change it are in `change`.
//!
//! Spec: Redis Sentinel documentation, "Sentinel commands".

mod change;
mod show;

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{Ctx, events, failover, hello, resolve, scripts, state::InstanceRef, votes};
use crate::{
    cluster::state::ClusterState,
    id::ClientId,
    io::Level,
    server::{
        self,
        command::{self, Args, Outcome},
        resp::{ReplyBuf, Value, parse_i64},
        store::glob,
    },
};

/// Commands that are delegated to the data server.
const DELEGATED_COMMANDS: [&str; 11] = [
    "acl",
    "auth",
    "client",
    "command",
    "hello",
    "ping",
    "psubscribe",
    "punsubscribe",
    "shutdown",
    "subscribe",
    "unsubscribe",
];
const NO_MASTER: &str = "ERR No such master with that name";

/// Runs one command of a client and appends its reply.
pub(crate) fn execute(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    client: ClientId,
    args: Args<'_>,
    reply: &mut ReplyBuf,
) -> Outcome {
    let name = args.first().map(|name| String::from_utf8_lossy(name).to_ascii_lowercase());
    let name = name.unwrap_or_default();
    if DELEGATED_COMMANDS.contains(&name.as_str()) {
        let server = &mut server::Ctx { now: ctx.now, state: ctx.server, out: ctx.out };
        return command::execute(server, cluster, client, args, reply);
    }
    if let Some(session) = ctx.server.sessions.get_mut(&client) {
        session.last_interaction = ctx.now.mono;
    }
    let is_authenticated = ctx.server.config.requirepass.is_empty()
        || ctx.server.sessions.get(&client).is_none_or(|session| session.authenticated);
    if !is_authenticated {
        reply.error("NOAUTH Authentication required.");
        return Outcome::Done;
    }
    // Postpone a request that needs a lookup by the driver. The request is retried afterwards.
    if name == "sentinel" && wait_for_lookups(ctx, client, args) {
        return Outcome::Postponed;
    }
    match (name.as_str(), args) {
        ("sentinel", [_]) => {
            reply.error("ERR wrong number of arguments for 'sentinel' command");
        }
        ("sentinel", [_, arg, rest @ ..]) => sentinel(ctx, arg, rest, reply),
        ("publish", [_, channel, text]) => {
            if *channel == hello::CHANNEL {
                hello::on_hello(ctx, &String::from_utf8_lossy(text), true);
                reply.integer(1);
            } else {
                reply.error("ERR Only HELLO messages are accepted by Sentinel instances.");
            }
        }
        ("role", [_]) => {
            reply.array(2);
            reply.bulk(b"sentinel");
            reply.array(ctx.state.masters.len());
            ctx.state.masters.iter().for_each(|master| reply.bulk(master.name.as_bytes()));
        }
        ("info", [_, sections @ ..]) => info(ctx, cluster, client, sections, reply),
        ("publish" | "role", _) => {
            reply.error(&format!("ERR wrong number of arguments for '{name}' command"));
        }
        _ => command::reject_unknown(args, reply),
    }
    // A vote is persisted before its reply is sent, and a later reply about the vote must not
    // overtake that one.
    let is_about_votes =
        args.get(1).is_some_and(|arg| arg.eq_ignore_ascii_case(b"is-master-down-by-addr"));
    if ctx.state.must_save || is_about_votes { Outcome::AfterPersist } else { Outcome::Done }
}

/// Starts the hostname or script lookups that a request needs. Returns whether it must wait.
fn wait_for_lookups(ctx: &mut Ctx<'_>, client: ClientId, args: Args<'_>) -> bool {
    match args {
        [_, arg, _, host, _, _] if arg.eq_ignore_ascii_case(b"monitor") => {
            resolve::wait_for_lookup(ctx, client, &String::from_utf8_lossy(host))
        }
        [_, arg, _, pairs @ ..] if arg.eq_ignore_ascii_case(b"set") => {
            scripts::wait_for_lookups(ctx, client, pairs)
        }
        _ => false,
    }
}

fn sentinel(ctx: &mut Ctx<'_>, arg: &[u8], rest: &[&[u8]], reply: &mut ReplyBuf) {
    let name = String::from_utf8_lossy(arg).to_ascii_lowercase();
    let master = rest.first().and_then(|name| ctx.state.find_master(name));
    let needs_master = matches!(
        (name.as_str(), rest.len()),
        ("master" | "replicas" | "slaves" | "sentinels" | "failover" | "ckquorum" | "remove", 1)
    ) || name == "set" && rest.len() >= 3;
    if needs_master && master.is_none() {
        return reply.error(NO_MASTER);
    }
    let at = master.unwrap_or(0);
    match (name.as_str(), rest) {
        ("get-master-addr-by-name", [_]) => match master {
            Some(index) => {
                let address = ctx.state.masters[index].address();
                reply.array(2);
                reply.bulk(ctx.state.announced_host(address).as_bytes());
                reply.bulk(address.port.to_string().as_bytes());
            }
            None => reply.null_array(),
        },
        ("is-master-down-by-addr", [ip, port, epoch, requester]) => {
            is_master_down_by_addr(ctx, [ip, port, epoch, requester], reply);
        }
        ("failover", [_]) => force_failover(ctx, at, reply),
        ("ckquorum", [_]) => check_quorum(ctx, at, reply),
        ("set", [_, pairs @ ..]) if pairs.len() >= 2 => change::set(ctx, at, pairs, reply),
        _ => admin_subcommand(ctx, (&name, arg), at, rest, reply),
    }
}

/// The subcommands that operators use.
fn admin_subcommand(
    ctx: &mut Ctx<'_>,
    (name, arg): (&str, &[u8]),
    at: usize,
    rest: &[&[u8]],
    reply: &mut ReplyBuf,
) {
    match (name, rest) {
        ("masters", []) => show::masters(ctx, reply),
        ("master", [_]) => show::master(ctx, at, reply),
        ("replicas" | "slaves", [_]) => show::replicas(ctx, at, reply),
        ("sentinels", [_]) => show::sentinels(ctx, at, reply),
        ("info-cache", [_, ..]) => show::info_cache(ctx, rest, reply),
        ("myid", []) => reply.bulk(ctx.state.id.as_bytes()),
        ("pending-scripts", []) => show::pending_scripts(ctx, reply),
        ("reset", [pattern]) => {
            let matching: Vec<usize> = (0..ctx.state.masters.len())
                .filter(|index| glob(pattern, ctx.state.masters[*index].name.as_bytes()))
                .collect();
            matching.iter().for_each(|index| change::reset(ctx, *index));
            reply.integer(i64::try_from(matching.len()).unwrap_or(i64::MAX));
        }
        ("flushconfig", []) => {
            ctx.state.must_save = true;
            reply.ok();
        }
        ("monitor", [name, ip, port, quorum]) => {
            change::monitor(ctx, [name, ip, port, quorum], reply);
        }
        ("remove", [_]) => change::remove(ctx, at, reply),
        ("config", [action, args @ ..]) if !args.is_empty() => {
            change::config(ctx, action, args, reply);
        }
        ("debug", pairs) => change::debug(ctx, pairs, reply),
        ("help", []) => show::help(reply),
        (name, _) if show::HELP.iter().any(|(known, ..)| *known == name) => {
            reply.error(&format!("ERR wrong number of arguments for 'sentinel|{name}' command"));
        }
        _ => {
            let arg = String::from_utf8_lossy(arg);
            reply.error(&format!("ERR unknown subcommand '{arg}'. Try SENTINEL HELP."));
        }
    }
}

/// `SENTINEL IS-MASTER-DOWN-BY-ADDR`: reports SDOWN, and votes if the requester asks for it.
fn is_master_down_by_addr(
    ctx: &mut Ctx<'_>,
    [ip, port, epoch, requester]: [&[u8]; 4],
    reply: &mut ReplyBuf,
) {
    let (Some(port), Some(epoch)) = (parse_i64(port), parse_i64(epoch)) else {
        return reply.error("ERR value is not an integer or out of range");
    };
    let text = |arg: &[u8]| String::from_utf8_lossy(arg).into_owned();
    let port = u16::try_from(port).ok();
    let address = port.and_then(|port| resolve::address(ctx, &text(ip), port));
    // A huge epoch would block all future elections, as it does in Redis.
    let epoch = u64::try_from(epoch).ok().filter(|epoch| ctx.state.is_plausible_epoch(*epoch));
    let epoch = epoch.unwrap_or(0);
    let (is_down, vote) = votes::on_request(ctx, address.as_ref(), epoch, &text(requester));
    reply.array(3);
    reply.integer(i64::from(is_down));
    reply.bulk(vote.leader.as_deref().unwrap_or("*").as_bytes());
    reply.integer(i64::try_from(vote.epoch).unwrap_or(i64::MAX));
}

/// `SENTINEL FAILOVER name`: starts a failover without the agreement of other sentinels.
fn force_failover(ctx: &mut Ctx<'_>, master: usize, reply: &mut ReplyBuf) {
    if ctx.state.masters[master].failover.is_some() {
        return reply.error("INPROG Failover already in progress");
    }
    if !failover::is_possible(ctx, master) {
        return reply.error("NOGOODSLAVE No suitable replica to promote");
    }
    let name = ctx.state.masters[master].name.clone();
    ctx.out.log(Level::Warning, || format!("Executing user requested FAILOVER of '{name}'"));
    failover::start(ctx, master, true);
    reply.ok();
}

fn check_quorum(ctx: &Ctx<'_>, master: usize, reply: &mut ReplyBuf) {
    let group = &ctx.state.masters[master];
    let usable = 1 + group.sentinels.iter().filter(|sentinel| !sentinel.is_down()).count();
    let mut reasons = Vec::new();
    if usable < group.quorum as usize {
        reasons
            .push("Not enough available Sentinels to reach the specified quorum for this master");
    }
    if usable < group.voters() / 2 + 1 {
        reasons
            .push("Not enough available Sentinels to reach the majority and authorize a failover");
    }
    if reasons.is_empty() {
        reply.simple(&format!(
            "OK {usable} usable Sentinels. Quorum and failover authorization can be reached"
        ));
    } else {
        reply.error(&format!("NOQUORUM {usable} usable Sentinels. {}", reasons.join(". ")));
    }
}

/// `INFO [section…]`: the general server sections, and the Sentinel section.
fn info(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    client: ClientId,
    sections: &[&[u8]],
    reply: &mut ReplyBuf,
) {
    let is_requested = |name: &str| {
        let is = |arg: &&&[u8], name: &str| arg.eq_ignore_ascii_case(name.as_bytes());
        let all = ["all", "default", "everything"];
        sections.is_empty()
            || sections.iter().any(|arg| is(&arg, name) || all.iter().any(|all| is(&arg, all)))
    };
    let mut args: Vec<&[u8]> = alloc::vec![b"INFO"];
    let shared = ["server", "clients", "stats", "cpu"];
    args.extend(shared.iter().filter(|name| is_requested(name)).map(|name| name.as_bytes()));
    let mut text = String::new();
    if args.len() > 1 {
        let mut response = ReplyBuf::new();
        let server = &mut server::Ctx { now: ctx.now, state: ctx.server, out: ctx.out };
        command::execute(server, cluster, client, &args, &mut response);
        if let Ok((Value::Bulk(bytes), _)) = Value::parse(response.as_bytes()) {
            text = String::from_utf8_lossy(&bytes).into_owned();
        }
    }
    if is_requested("sentinel") {
        if !text.is_empty() {
            text.push_str("\r\n");
        }
        text.push_str(&show::info_section(ctx));
    }
    reply.bulk(text.as_bytes());
}

/// Emits a warning event about a master.
fn emit_master_event(ctx: &mut Ctx<'_>, event: &str, master: usize) {
    events::emit_for(ctx, Level::Warning, event, InstanceRef::master(master));
}
