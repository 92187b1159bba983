//! Records command statistics, errors, latency and the slow log, and feeds MONITOR.
//!
//! A reply that begins with a minus is an error. Within a transaction each command counts
//! separately.

use alloc::{string::String, sync::Arc, vec::Vec};

use super::{
    Args,
    exec::is_keyword,
    table::{Command, flag},
};
use crate::{
    id::ClientId,
    io::Effect,
    server::{Ctx, session::SlowlogEntry, state::ServerState},
    time::Now,
};

/// The slow log truncates to this many arguments, and this many bytes of each.
const SLOWLOG_ARGS_MAX: usize = 32;
const SLOWLOG_BYTES_MAX: usize = 128;
/// Errors are counted by their first word, cut to this length.
const CODE_MAX: usize = 32;

/// Records a command that ran. Returns its index in the statistics.
pub(super) fn record_call(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    command: &'static Command,
    args: Args<'_>,
    reply: &[u8],
) -> Option<usize> {
    let name = (command.container, command.name);
    let is_counted = core::mem::take(&mut ctx.state.scripts.is_error_counted);
    let failed = if is_counted { reply.starts_with(b"-") } else { count_error(ctx.state, reply) };
    let stats = &mut ctx.state.command_stats;
    let entry = stats.commands.entry(name);
    let index = entry.index();
    let counts = entry.or_default();
    counts.calls += 1;
    counts.failed += u64::from(failed);
    if !command.has_flag(flag::ADMIN | flag::SKIP_MONITOR) {
        feed_monitors(ctx, client, args);
    }
    Some(index)
}

/// Records a command from the master's stream.
pub(crate) fn record_applied(state: &mut ServerState, command: &'static Command, failed: bool) {
    let counts = state.command_stats.commands.entry((command.container, command.name)).or_default();
    counts.calls += 1;
    counts.failed += u64::from(failed);
}

/// Records a blocked command when it gets its reply.
pub(super) fn record_unblocked(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    command: &'static Command,
    args: Args<'_>,
    reply: &[u8],
) {
    if let Some(index) = record_call(ctx, client, command, args, reply) {
        record_duration(ctx.state, ctx.now, client, index, args, 0);
    }
}

/// Records a command that was rejected before it ran.
pub(super) fn record_rejected(ctx: &mut Ctx<'_>, command: Option<&'static Command>, reply: &[u8]) {
    count_error(ctx.state, reply);
    ctx.state.command_stats.last = None;
    if let Some(command) = command {
        let name = (command.container, command.name);
        ctx.state.command_stats.commands.entry(name).or_default().rejected += 1;
    }
}

/// Counts `reply` if it is an error. Returns whether it is.
pub(super) fn count_error(state: &mut ServerState, reply: &[u8]) -> bool {
    let Some(text) = reply.strip_prefix(b"-") else {
        return false;
    };
    let code = text.split(u8::is_ascii_whitespace).next().unwrap_or_default();
    let code = core::str::from_utf8(code.get(..CODE_MAX).unwrap_or(code)).unwrap_or("ERR");
    state.command_stats.count_error(code);
    true
}

/// Records how long a command took.
pub(crate) fn record_duration(
    state: &mut ServerState,
    now: Now,
    client: ClientId,
    index: usize,
    args: Args<'_>,
    us: u64,
) {
    let tracks = state.config.latency_tracking;
    let Some((&(_, name), counts)) = state.command_stats.commands.get_index_mut(index) else {
        return;
    };
    if tracks {
        counts.record_duration(us);
    } else {
        counts.us += us;
    }
    let (ms, limit_ms) = (us / 1000, state.config.latency_monitor_threshold_ms);
    if limit_ms > 0 && ms >= limit_ms {
        let row = super::table::lookup(args);
        let is_fast = row.is_ok_and(|command| command.has_flag(flag::FAST));
        state.command_stats.record_spike(
            if is_fast { "fast-command" } else { "command" },
            now.wall.secs(),
            ms,
        );
    }
    let is_slow = u64::try_from(state.config.slowlog_log_slower_than_us).is_ok_and(|max| us >= max);
    if is_slow && name != "exec" {
        push_slowlog(state, now, client, args, us);
    }
}

fn push_slowlog(state: &mut ServerState, now: Now, client: ClientId, args: Args<'_>, us: u64) {
    // Truncate while copying: slow requests are often large, and stay in the log for a long time.
    let count = if args.len() > SLOWLOG_ARGS_MAX { SLOWLOG_ARGS_MAX - 1 } else { args.len() };
    let mut argv: Vec<Vec<u8>> = redact(args)
        .take(count)
        .map(|arg| {
            let mut truncated = arg.get(..SLOWLOG_BYTES_MAX).unwrap_or(arg).to_vec();
            if arg.len() > truncated.len() {
                let more = alloc::format!("... ({} more bytes)", arg.len() - truncated.len());
                truncated.extend_from_slice(more.as_bytes());
            }
            truncated
        })
        .collect();
    if args.len() > count {
        let more = alloc::format!("... ({} more arguments)", args.len() - count);
        argv.push(more.into_bytes());
    }
    let session = state.sessions.get(&client);
    let remote = session.and_then(|session| session.remote);
    let slow = SlowlogEntry {
        id: state.command_stats.slowlog_total,
        at: now.wall,
        us,
        args: argv,
        remote: remote.map_or_else(String::new, |addr| alloc::format!("{addr}")),
        name: session.map_or_else(String::new, |session| session.name.clone()),
    };
    state.command_stats.slowlog_total += 1;
    state.command_stats.slowlog.push_back(slow);
    let max = usize::try_from(state.config.slowlog_max_len).unwrap_or(usize::MAX);
    while state.command_stats.slowlog.len() > max {
        state.command_stats.slowlog.pop_front();
    }
}

/// The arguments of a request, with passwords redacted.
fn redact<'a>(args: Args<'a>) -> impl Iterator<Item = &'a [u8]> {
    let arg = move |at: usize| args.get(at).copied().unwrap_or_default();
    let is_secret = move |at: usize| {
        let before = arg(at - 1);
        match at {
            1.. if is_keyword(arg(0), "AUTH") => true,
            2.. if is_keyword(arg(0), "HELLO") => {
                is_keyword(before, "AUTH") || at > 2 && is_keyword(arg(at - 2), "AUTH")
            }
            3.. if is_keyword(arg(0), "CONFIG") && is_keyword(arg(1), "SET") => {
                at % 2 == 1
                    && ["requirepass", "masterauth", "masteruser"]
                        .iter()
                        .any(|name| is_keyword(before, name))
            }
            6.. if is_keyword(arg(0), "MIGRATE") => {
                is_keyword(before, "AUTH")
                    || is_keyword(before, "AUTH2")
                    || is_keyword(arg(at - 2), "AUTH2")
            }
            _ => false,
        }
    };
    args.iter().enumerate().map(move |(at, arg)| match at {
        1.. if is_secret(at) => &b"(redacted)"[..],
        _ => *arg,
    })
}

/// Shows a command to clients in MONITOR mode.
pub(super) fn feed_monitors(ctx: &mut Ctx<'_>, client: ClientId, args: Args<'_>) {
    if ctx.state.command_stats.monitors.is_empty() {
        return;
    }
    let remote = ctx.state.sessions.get(&client).and_then(|session| session.remote);
    let from = match remote {
        _ if ctx.state.scripts.is_running => String::from("lua"),
        Some(addr) => alloc::format!("{addr}"),
        None => String::from("unix:"),
    };
    let wall = ctx.now.wall;
    let database = ctx.state.store.selected_index();
    let mut line =
        alloc::format!("+{}.{:06} [{database} {from}]", wall.secs(), wall.0 % 1000 * 1000);
    for arg in redact(args) {
        line.push_str(&alloc::format!(" \"{}\"", Quoted(arg)));
    }
    line.push_str("\r\n");
    let bytes: Arc<[u8]> = Arc::from(line.as_bytes());
    for client in &ctx.state.command_stats.monitors {
        ctx.out.push(Effect::Push { client: *client, bytes: Arc::clone(&bytes) });
    }
}

/// Displays bytes with C escapes.
struct Quoted<'a>(&'a [u8]);

impl core::fmt::Display for Quoted<'_> {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        self.0.iter().try_for_each(|byte| match byte {
            b'\n' => f.write_str("\\n"),
            b'\r' => f.write_str("\\r"),
            b'\t' => f.write_str("\\t"),
            7 => f.write_str("\\a"),
            8 => f.write_str("\\b"),
            b'"' | b'\\' => write!(f, "\\{}", char::from(*byte)),
            b' '..=b'~' => write!(f, "{}", char::from(*byte)),
            _ => write!(f, "\\x{byte:02x}"),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn secrets_are_not_shown() {
        let line = |argv: &[&str]| {
            let args: Vec<&[u8]> = argv.iter().map(|arg| arg.as_bytes()).collect();
            let redacted = redact(&args);
            let texts: Vec<_> = redacted.map(|arg| String::from_utf8_lossy(arg)).collect();
            texts.join(" ")
        };
        assert_eq!(line(&["AUTH", "secret"]), "AUTH (redacted)");
        assert_eq!(
            line(&["hello", "3", "auth", "default", "secret", "setname", "me"]),
            "hello 3 auth (redacted) (redacted) setname me"
        );
        assert_eq!(
            line(&["CONFIG", "SET", "requirepass", "x", "timeout", "3"]),
            "CONFIG SET requirepass (redacted) timeout 3"
        );
        assert_eq!(
            line(&["MIGRATE", "h", "1", "k", "0", "5", "AUTH2", "user", "secret", "KEYS"]),
            "MIGRATE h 1 k 0 5 AUTH2 (redacted) (redacted) KEYS"
        );
        assert_eq!(line(&["SET", "AUTH", "x"]), "SET AUTH x");
        assert_eq!(alloc::format!("{}", Quoted(b"a\"\\\n\x01z")), "a\\\"\\\\\\n\\x01z");
    }
}
