//! What a sentinel answers its clients.
//!
//! It is a server without keys: connections, passwords and channels are the data server's; everything
//! about data is unknown here. SENTINEL has subcommands to look (`show`) and to change something
//! (`change`).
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

/// What the data server answers for a sentinel.
const SHARED: [&str; 11] = [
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
    if SHARED.contains(&name.as_str()) {
        let server = &mut server::Ctx { now: ctx.now, state: ctx.server, out: ctx.out };
        return command::execute(server, cluster, client, args, reply);
    }
    if let Some(session) = ctx.server.sessions.get_mut(&client) {
        session.last = ctx.now.mono;
    }
    let is_trusted = ctx.server.config.requirepass.is_empty()
        || ctx.server.sessions.get(&client).is_none_or(|session| session.authenticated);
    if !is_trusted {
        reply.error("NOAUTH Authentication required.");
        return Outcome::Done;
    }
    // What only the driver can tell is asked first; then the request comes again.
    if name == "sentinel" && is_awaited(ctx, client, args) {
        return Outcome::Postponed;
    }
    match (name.as_str(), args) {
        ("sentinel", [_]) => {
            reply.error("ERR wrong number of arguments for 'sentinel' command");
        }
        ("sentinel", [_, word, rest @ ..]) => sentinel(ctx, word, rest, reply),
        ("publish", [_, channel, text]) => {
            if *channel == hello::CHANNEL {
                hello::came(ctx, &String::from_utf8_lossy(text), true);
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
        _ => command::unknown(args, reply),
    }
    // A vote is in the file before its answer leaves; a second answer about it may not overtake the first.
    let is_about_votes =
        args.get(1).is_some_and(|word| word.eq_ignore_ascii_case(b"is-master-down-by-addr"));
    if ctx.state.must_save || is_about_votes { Outcome::AfterPersist } else { Outcome::Done }
}

/// Whether a request waits for the address of a new master, or for a look at a script.
fn is_awaited(ctx: &mut Ctx<'_>, client: ClientId, args: Args<'_>) -> bool {
    match args {
        [_, word, _, host, _, _] if word.eq_ignore_ascii_case(b"monitor") => {
            resolve::is_awaited(ctx, client, &String::from_utf8_lossy(host))
        }
        [_, word, _, pairs @ ..] if word.eq_ignore_ascii_case(b"set") => {
            scripts::are_awaited(ctx, client, pairs)
        }
        _ => false,
    }
}

fn sentinel(ctx: &mut Ctx<'_>, word: &[u8], rest: &[&[u8]], reply: &mut ReplyBuf) {
    let name = String::from_utf8_lossy(word).to_ascii_lowercase();
    let master = rest.first().and_then(|name| ctx.state.named(name));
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
            Some(place) => {
                let address = ctx.state.masters[place].address();
                reply.array(2);
                reply.bulk(ctx.state.told(address).as_bytes());
                reply.bulk(address.port.to_string().as_bytes());
            }
            None => reply.null_array(),
        },
        ("is-master-down-by-addr", [ip, port, epoch, asker]) => {
            opinion(ctx, [ip, port, epoch, asker], reply);
        }
        ("failover", [_]) => force(ctx, at, reply),
        ("ckquorum", [_]) => check_quorum(ctx, at, reply),
        ("set", [_, pairs @ ..]) if pairs.len() >= 2 => change::set(ctx, at, pairs, reply),
        _ => administer(ctx, (&name, word), at, rest, reply),
    }
}

/// The subcommands that operators use.
fn administer(
    ctx: &mut Ctx<'_>,
    (name, word): (&str, &[u8]),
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
            let fits: Vec<usize> = (0..ctx.state.masters.len())
                .filter(|place| glob(pattern, ctx.state.masters[*place].name.as_bytes()))
                .collect();
            fits.iter().for_each(|place| change::reset(ctx, *place));
            reply.integer(i64::try_from(fits.len()).unwrap_or(i64::MAX));
        }
        ("flushconfig", []) => {
            ctx.state.must_save = true;
            reply.ok();
        }
        ("monitor", [name, ip, port, quorum]) => {
            change::monitor(ctx, [name, ip, port, quorum], reply);
        }
        ("remove", [_]) => change::remove(ctx, at, reply),
        ("config", [how, words @ ..]) if !words.is_empty() => {
            change::config(ctx, how, words, reply);
        }
        ("debug", pairs) => change::debug(ctx, pairs, reply),
        ("help", []) => show::help(reply),
        (name, _) if show::HELP.iter().any(|(known, ..)| *known == name) => {
            reply.error(&format!("ERR wrong number of arguments for 'sentinel|{name}' command"));
        }
        _ => {
            let word = String::from_utf8_lossy(word);
            reply.error(&format!("ERR unknown subcommand '{word}'. Try SENTINEL HELP."));
        }
    }
}

/// Another sentinel asks whether a master is down, and perhaps for a vote.
fn opinion(ctx: &mut Ctx<'_>, [ip, port, epoch, asker]: [&[u8]; 4], reply: &mut ReplyBuf) {
    let (Some(port), Some(epoch)) = (parse_i64(port), parse_i64(epoch)) else {
        return reply.error("ERR value is not an integer or out of range");
    };
    let text = |word: &[u8]| String::from_utf8_lossy(word).into_owned();
    let port = u16::try_from(port).ok();
    let about = port.and_then(|port| resolve::site(ctx, &text(ip), port));
    // A wild one would end all elections for ever, as it does in Redis.
    let epoch = u64::try_from(epoch).ok().filter(|epoch| ctx.state.is_credible(*epoch));
    let epoch = epoch.unwrap_or(0);
    let (is_down, vote) = votes::answer(ctx, about.as_ref(), epoch, &text(asker));
    reply.array(3);
    reply.integer(i64::from(is_down));
    reply.bulk(vote.leader.as_deref().unwrap_or("*").as_bytes());
    reply.integer(i64::try_from(vote.epoch).unwrap_or(i64::MAX));
}

/// `SENTINEL FAILOVER name`: at once, without asking anybody.
fn force(ctx: &mut Ctx<'_>, master: usize, reply: &mut ReplyBuf) {
    if ctx.state.masters[master].failover.is_some() {
        return reply.error("INPROG Failover already in progress");
    }
    if !failover::is_possible(ctx, master) {
        return reply.error("NOGOODSLAVE No suitable replica to promote");
    }
    let name = ctx.state.masters[master].name.clone();
    ctx.out.log(Level::Warning, || format!("Executing user requested FAILOVER of '{name}'"));
    failover::begin(ctx, master, true);
    reply.ok();
}

fn check_quorum(ctx: &Ctx<'_>, master: usize, reply: &mut ReplyBuf) {
    let one = &ctx.state.masters[master];
    let usable = 1 + one.sentinels.iter().filter(|sentinel| !sentinel.is_down()).count();
    let mut reasons = Vec::new();
    if usable < one.quorum as usize {
        reasons
            .push("Not enough available Sentinels to reach the specified quorum for this master");
    }
    if usable < one.voters() / 2 + 1 {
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

/// `INFO [section…]`: what any server says of itself, and the masters.
fn info(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    client: ClientId,
    sections: &[&[u8]],
    reply: &mut ReplyBuf,
) {
    let asked = |name: &str| {
        let is = |word: &&&[u8], name: &str| word.eq_ignore_ascii_case(name.as_bytes());
        let all = ["all", "default", "everything"];
        sections.is_empty()
            || sections.iter().any(|word| is(&word, name) || all.iter().any(|all| is(&word, all)))
    };
    let mut words: Vec<&[u8]> = alloc::vec![b"INFO"];
    let shared = ["server", "clients", "stats", "cpu"];
    words.extend(shared.iter().filter(|name| asked(name)).map(|name| name.as_bytes()));
    let mut text = String::new();
    if words.len() > 1 {
        let mut answer = ReplyBuf::new();
        let server = &mut server::Ctx { now: ctx.now, state: ctx.server, out: ctx.out };
        command::execute(server, cluster, client, &words, &mut answer);
        if let Ok((Value::Bulk(bytes), _)) = Value::parse(answer.as_bytes()) {
            text = String::from_utf8_lossy(&bytes).into_owned();
        }
    }
    if asked("sentinel") {
        if !text.is_empty() {
            text.push_str("\r\n");
        }
        text.push_str(&show::section(ctx));
    }
    reply.bulk(text.as_bytes());
}

/// Tells that a master is watched from now on, or no longer.
fn told(ctx: &mut Ctx<'_>, event: &str, master: usize) {
    events::about(ctx, Level::Warning, event, InstanceRef::master(master));
}
