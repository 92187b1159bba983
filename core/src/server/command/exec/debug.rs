//! The DEBUG subcommands that inspect data or support test suites. Those that affect the bus are in
//! `cluster`, and SEGFAULT is in `server`.

use alloc::{format, string::String};

use super::{LossyUtf8, args, cluster, is_keyword};
use crate::{
    io::Level,
    server::{
        Ctx,
        command::Call,
        formats::rdb::dump,
        resp::{Protocol, parse_i64},
        store::{DebugDigest, Value},
    },
    slot::key_slot,
};

/// Subcommands that the Redis test suite uses. They are accepted and have no effect.
const NO_OP_SUBCOMMANDS: [&str; 5] = [
    "QUICKLIST-PACKED-THRESHOLD",
    "CONFIG-REWRITE-FORCE-ALL",
    "REPLYBUFFER",
    "PAUSE-CRON",
    "SET-SKIP-CHECKSUM-VALIDATION",
];

/// The longest sleep that DEBUG may ask for, in seconds.
const SLEEP_MAX_S: f64 = 86_400.0;
/// The most keys that DEBUG POPULATE makes at once: each takes memory.
const POPULATE_MAX: i64 = 10_000_000;
/// Limit on the value size of DEBUG POPULATE: the largest that a client could send.
const POPULATE_SIZE_MAX: i64 = 512 << 20;
const NOT_POSITIVE: &str = "ERR value is out of range, must be positive";

/// Runs a DEBUG subcommand that supports test suites. Returns `false` if it is not one of them.
pub(super) fn try_test_subcommand(ctx: &mut Ctx<'_>, call: &mut Call<'_>) -> bool {
    let arg = call.arg(1);
    match call.args.len() {
        3 if is_keyword(arg, "SLEEP") => {
            let seconds = args::parse_float(call.arg(2)).unwrap_or(0.0).clamp(0.0, SLEEP_MAX_S);
            let time = core::time::Duration::from_secs_f64(seconds);
            ctx.out.sleep(u64::try_from(time.as_micros()).unwrap_or(0));
        }
        3 if is_keyword(arg, "SET-ACTIVE-EXPIRE") => {
            ctx.state.debug.active_expire_disabled = parse_i64(call.arg(2)) == Some(0);
        }
        3 if is_keyword(arg, "SET-DISABLE-DENY-SCRIPTS") => {
            ctx.state.scripts.allow_noscript = parse_i64(call.arg(2)) == Some(1);
        }
        2 if is_keyword(arg, "CHANGE-REPL-ID") => {
            let id = crate::server::repl::ReplId::random(&mut ctx.state.rng);
            ctx.state.repl.shift_id(id);
        }
        3 if is_keyword(arg, "LOG") => {
            let text = format!("DEBUG LOG: {}", LossyUtf8(call.arg(2)));
            ctx.out.log(Level::Warning, || text);
        }
        3 if is_keyword(arg, "ERROR") => {
            call.reply.error_fmt(format_args!("{}", LossyUtf8(call.arg(2))));
            return true;
        }
        3 if is_keyword(arg, "PROTOCOL") => {
            protocol(call);
            return true;
        }
        3..=5 if is_keyword(arg, "POPULATE") => {
            populate(ctx, call);
            return true;
        }
        _ if NO_OP_SUBCOMMANDS.iter().any(|known| is_keyword(arg, known)) => {}
        _ => return false,
    }
    call.reply.ok();
    true
}

/// `DEBUG POPULATE count [prefix] [size]`: existing keys stay as they are, and replicas get
/// nothing.
fn populate(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let non_negative = |arg: &[u8]| parse_i64(arg).filter(|n| *n >= 0);
    let Some(count) = non_negative(call.arg(2)) else { return call.reply.error(NOT_POSITIVE) };
    let count = count.min(POPULATE_MAX);
    let prefix = if call.args.len() > 3 { call.arg(3) } else { b"key" };
    let size = match call.args.get(4).map(|arg| non_negative(arg)) {
        None => None,
        Some(Some(size)) if size <= POPULATE_SIZE_MAX => usize::try_from(size).ok(),
        Some(_) => return call.reply.error(NOT_POSITIVE),
    };
    for n in 0..count {
        let key = [prefix, format!(":{n}").as_bytes()].concat();
        let mut value = format!("value:{n}").into_bytes();
        if let Some(size) = size {
            value.resize(size, 0);
        }
        if ctx.state.store.entry(key_slot(&key), &key).is_none() {
            ctx.state.store.insert(key_slot(&key), &key, Value::str(&value), None);
        }
    }
    // No notifications for these keys, not even that they are new.
    ctx.state.store.take_new_keys();
    call.reply.ok();
}

/// `DEBUG PROTOCOL type`: a reply of that type.
fn protocol(call: &mut Call<'_>) {
    let arg = call.arg(2);
    let reply = &mut *call.reply;
    let is_resp3 = reply.protocol() == Protocol::Resp3;
    match arg.to_ascii_lowercase().as_slice() {
        b"string" => reply.bulk(b"Hello World"),
        b"integer" => reply.integer(12_345),
        // 3.141 as in Redis, not pi.
        b"double" => reply.double(3141.0 / 1000.0),
        b"null" => reply.null(),
        kind @ (b"array" | b"set") => {
            if kind == b"set" {
                reply.set(3);
            } else {
                reply.array(3);
            }
            (0..3).for_each(|n| reply.integer(n));
        }
        b"map" => {
            reply.map(3);
            for n in 0..3 {
                reply.integer(n);
                reply.boolean(n == 1);
            }
        }
        b"attrib" => {
            if is_resp3 {
                reply.raw(b"|1\r\n$14\r\nkey-popularity\r\n*2\r\n$7\r\nkey:123\r\n:90\r\n");
            }
            reply.bulk(b"Some real reply following the attribute");
        }
        b"push" if is_resp3 => {
            reply.push(2);
            reply.bulk(b"server-cpu-usage");
            reply.integer(42);
            reply.bulk(b"Some real reply following the push reply");
        }
        b"push" => reply.error("ERR RESP2 is not supported by this command"),
        b"verbatim" => reply.verbatim("txt", b"This is a verbatim\nstring"),
        b"true" => reply.boolean(true),
        b"false" => reply.boolean(false),
        b"bignum" if is_resp3 => reply.raw(b"(1234567999999999999999999999999999999\r\n"),
        b"bignum" => reply.bulk(b"1234567999999999999999999999999999999"),
        _ => reply.error(
            "ERR Wrong protocol type name. Please use one of the following: \
             string|integer|double|bignum|null|array|set|map|attrib|push|verbatim|true|false",
        ),
    }
}

/// Runs a DEBUG subcommand that inspects data or affects the bus, and rejects any other.
pub(super) fn inspect(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let arg = call.arg(1);
    match call.args.len() {
        2 if is_keyword(arg, "DIGEST") => {
            let digest = ctx.state.store.debug_digest();
            call.reply.simple(&format!("{digest}"));
        }
        2.. if is_keyword(arg, "DIGEST-VALUE") => digest_values(ctx, call),
        3.. if is_keyword(arg, "OBJECT") => object(ctx, call),
        3 if is_keyword(arg, "DROP-CLUSTER-PACKET-FILTER") => {
            cluster::drop_packet_filter(ctx, call);
        }
        5 if is_keyword(arg, "CLUSTERLINK") && is_keyword(call.arg(2), "KILL") => {
            cluster::kill_links(ctx, call);
        }
        3 if ["LISTPACK", "ZIPLIST", "QUICKLIST"].iter().any(|known| is_keyword(arg, known)) => {
            let key = call.arg(2);
            if ctx.state.store.entry(call.slot_of(key), key).is_none() {
                return call.reply.error("ERR no such key");
            }
            call.reply.simple("Nothing to see: this server keeps values in forms of its own");
        }
        3.. if ["HTSTATS", "HTSTATS-KEY"].iter().any(|known| is_keyword(arg, known)) => {
            call.reply.verbatim("txt", b"");
        }
        2 if is_keyword(arg, "HELP") => help(call),
        _ => {
            let arg = LossyUtf8(arg);
            call.reply.error_fmt(format_args!(
                "ERR unknown subcommand or wrong number of arguments for '{arg}'. Try DEBUG HELP."
            ));
        }
    }
}

/// `DEBUG DIGEST-VALUE key...`
fn digest_values(ctx: &Ctx<'_>, call: &mut Call<'_>) {
    let keys = call.args.get(2..).unwrap_or_default();
    call.reply.array(keys.len());
    for key in keys {
        // Expired keys are not deleted here.
        let found = ctx.state.store.entry(call.slot_of(key), key);
        let digest =
            found.map(|entry| DebugDigest::from_value(entry.value(), entry.expire().is_some()));
        call.reply.simple(&format!("{}", digest.unwrap_or_default()));
    }
}

/// `DEBUG OBJECT key`: the address is always 0, since values move.
fn object(ctx: &Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(2);
    let Some(entry) = ctx.state.store.entry(call.slot_of(key), key) else {
        return call.reply.error("ERR no such key");
    };
    // Without the type, the version and the checksum.
    let len = dump(|to| entry.value().write_to(to)).len().saturating_sub(11);
    let extra = match entry.value() {
        Value::List(list) => format!(" ql_nodes:{}", list.nodes()),
        Value::Str(_) | Value::Hash(_) | Value::Set(_) | Value::ZSet(_) => String::new(),
    };
    call.reply.simple(&format!(
        "Value at:0x0 refcount:1 encoding:{} serializedlength:{len} lru:0 lru_seconds_idle:0{extra}",
        entry.value().encoding()
    ));
}

/// `DEBUG HELP`
fn help(call: &mut Call<'_>) {
    const LINES: [&str; 21] = [
        "DEBUG <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
        "DIGEST",
        "    Answers with a sum of all data.",
        "DIGEST-VALUE <key> [<key> ...]",
        "    Answers with the sums of single values.",
        "OBJECT <key>",
        "    Tells how a value is kept.",
        "SLEEP <seconds>",
        "    Serves nobody for so long.",
        "SET-ACTIVE-EXPIRE <0|1>",
        "    Leaves keys whose time has come until somebody asks for them.",
        "POPULATE <count> [<prefix>] [<size>]",
        "    Makes keys.",
        "PROTOCOL <type>",
        "    Answers with a reply of that type.",
        "LOG <message>",
        "    Writes a line into the log.",
        "SEGFAULT",
        "    Ends the process at once, as a crash would.",
        "HELP",
        "    Lists these subcommands.",
    ];
    call.reply.array(LINES.len());
    LINES.iter().for_each(|line| call.reply.simple(line));
}
