//! What is recorded when a command ran or was refused: counts, errors, times; and MONITOR.
//!
//! A reply that begins with a minus is an error. Within a transaction each command counts
//! separately.

use alloc::{string::String, sync::Arc, vec::Vec};

use super::{
    Args,
    exec::same,
    table::{Command, flag},
};
use crate::{
    id::ClientId,
    io::Effect,
    server::{Ctx, session::SlowlogEntry, state::ServerState},
    time::Now,
};

/// Words and bytes of a word that the slow log keeps.
const SLOW_WORDS_MAX: usize = 32;
const SLOW_BYTES_MAX: usize = 128;
/// Errors are counted by their first word, cut to this length.
const CODE_MAX: usize = 32;

/// Counts a command that ran; `reply` is its answer. Returns its place in the statistics.
pub(super) fn ran(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    command: &'static Command,
    args: Args<'_>,
    reply: &[u8],
) -> Option<usize> {
    let name = (command.container, command.name);
    let is_counted = core::mem::take(&mut ctx.state.scripts.is_counted);
    let failed = if is_counted { reply.starts_with(b"-") } else { count_error(ctx.state, reply) };
    let record = &mut ctx.state.record;
    let entry = record.commands.entry(name);
    let place = entry.index();
    let counts = entry.or_default();
    counts.calls += 1;
    counts.failed += u64::from(failed);
    if !command.is(flag::ADMIN | flag::SKIP_MONITOR) {
        show(ctx, client, args);
    }
    Some(place)
}

/// A command of the master's stream was applied.
pub(crate) fn applied(state: &mut ServerState, command: &'static Command, failed: bool) {
    let counts = state.record.commands.entry((command.container, command.name)).or_default();
    counts.calls += 1;
    counts.failed += u64::from(failed);
}

/// A command that had to wait has its answer at last.
pub(super) fn served(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    command: &'static Command,
    args: Args<'_>,
    reply: &[u8],
) {
    if let Some(place) = ran(ctx, client, command, args, reply) {
        took(ctx.state, ctx.now, client, place, args, 0);
    }
}

/// A command was refused before it ran.
pub(super) fn refused(ctx: &mut Ctx<'_>, command: Option<&'static Command>, reply: &[u8]) {
    count_error(ctx.state, reply);
    ctx.state.record.last = None;
    if let Some(command) = command {
        let name = (command.container, command.name);
        ctx.state.record.commands.entry(name).or_default().rejected += 1;
    }
}

/// Counts the error that a reply is, if it is one.
pub(super) fn count_error(state: &mut ServerState, reply: &[u8]) -> bool {
    let Some(text) = reply.strip_prefix(b"-") else {
        return false;
    };
    let code = text.split(u8::is_ascii_whitespace).next().unwrap_or_default();
    let code = core::str::from_utf8(code.get(..CODE_MAX).unwrap_or(code)).unwrap_or("ERR");
    state.record.count_error(code);
    true
}

/// Records how long a command took.
pub(crate) fn took(
    state: &mut ServerState,
    now: Now,
    client: ClientId,
    place: usize,
    args: Args<'_>,
    us: u64,
) {
    let tracks = state.config.latency_tracking;
    let Some((&(_, name), counts)) = state.record.commands.get_index_mut(place) else { return };
    if tracks {
        counts.took(us);
    } else {
        counts.us += us;
    }
    let (ms, limit_ms) = (us / 1000, state.config.latency_monitor_threshold_ms);
    if limit_ms > 0 && ms >= limit_ms {
        let row = super::table::lookup(args);
        let is_fast = row.is_ok_and(|command| command.is(flag::FAST));
        state.record.spike(if is_fast { "fast-command" } else { "command" }, now.wall.secs(), ms);
    }
    let is_slow = u64::try_from(state.config.slowlog_log_slower_than_us).is_ok_and(|max| us >= max);
    if is_slow && name != "exec" {
        note_slow(state, now, client, args, us);
    }
}

fn note_slow(state: &mut ServerState, now: Now, client: ClientId, args: Args<'_>, us: u64) {
    // Cut while they are copied: slow requests are often large, and are kept here for long.
    let kept = if args.len() > SLOW_WORDS_MAX { SLOW_WORDS_MAX - 1 } else { args.len() };
    let mut words: Vec<Vec<u8>> = shown(args)
        .take(kept)
        .map(|word| {
            let mut cut = word.get(..SLOW_BYTES_MAX).unwrap_or(word).to_vec();
            if word.len() > cut.len() {
                let more = alloc::format!("... ({} more bytes)", word.len() - cut.len());
                cut.extend_from_slice(more.as_bytes());
            }
            cut
        })
        .collect();
    if args.len() > kept {
        let more = alloc::format!("... ({} more arguments)", args.len() - kept);
        words.push(more.into_bytes());
    }
    let session = state.sessions.get(&client);
    let remote = session.and_then(|session| session.remote);
    let slow = SlowlogEntry {
        id: state.record.slow_total,
        at: now.wall,
        us,
        words,
        remote: remote.map_or_else(String::new, |addr| alloc::format!("{addr}")),
        name: session.map_or_else(String::new, |session| session.name.clone()),
    };
    state.record.slow_total += 1;
    state.record.slow.push_back(slow);
    let max = usize::try_from(state.config.slowlog_max_len).unwrap_or(usize::MAX);
    while state.record.slow.len() > max {
        state.record.slow.pop_front();
    }
}

/// The words of a request without the secrets in them.
fn shown<'a>(args: Args<'a>) -> impl Iterator<Item = &'a [u8]> {
    let word = move |at: usize| args.get(at).copied().unwrap_or_default();
    let is_secret = move |at: usize| {
        let before = word(at - 1);
        match at {
            1.. if same(word(0), "AUTH") => true,
            2.. if same(word(0), "HELLO") => {
                same(before, "AUTH") || at > 2 && same(word(at - 2), "AUTH")
            }
            3.. if same(word(0), "CONFIG") && same(word(1), "SET") => {
                at % 2 == 1
                    && ["requirepass", "masterauth", "masteruser"]
                        .iter()
                        .any(|name| same(before, name))
            }
            6.. if same(word(0), "MIGRATE") => {
                same(before, "AUTH") || same(before, "AUTH2") || same(word(at - 2), "AUTH2")
            }
            _ => false,
        }
    };
    args.iter().enumerate().map(move |(at, word)| match at {
        1.. if is_secret(at) => &b"(redacted)"[..],
        _ => *word,
    })
}

/// Shows a command to clients in MONITOR mode.
pub(super) fn show(ctx: &mut Ctx<'_>, client: ClientId, args: Args<'_>) {
    if ctx.state.record.monitors.is_empty() {
        return;
    }
    let remote = ctx.state.sessions.get(&client).and_then(|session| session.remote);
    let from = match remote {
        _ if ctx.state.scripts.is_running => String::from("lua"),
        Some(addr) => alloc::format!("{addr}"),
        None => String::from("unix:"),
    };
    let wall = ctx.now.wall;
    let database = ctx.state.store.number();
    let mut line =
        alloc::format!("+{}.{:06} [{database} {from}]", wall.secs(), wall.0 % 1000 * 1000);
    for word in shown(args) {
        line.push_str(&alloc::format!(" \"{}\"", Quoted(word)));
    }
    line.push_str("\r\n");
    let bytes: Arc<[u8]> = Arc::from(line.as_bytes());
    for client in &ctx.state.record.monitors {
        ctx.out.push(Effect::Push { client: *client, bytes: Arc::clone(&bytes) });
    }
}

/// Bytes as a string literal of C.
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
        let line = |words: &[&str]| {
            let args: Vec<&[u8]> = words.iter().map(|word| word.as_bytes()).collect();
            let shown = shown(&args);
            let texts: Vec<_> = shown.map(|word| String::from_utf8_lossy(word)).collect();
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
