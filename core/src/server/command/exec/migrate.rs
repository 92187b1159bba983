//! Parses MIGRATE. The transfer is in `handlers/migrate`.

use core::str;

use alloc::{
    collections::{BTreeSet, VecDeque},
    vec::Vec,
};

use super::{exists, is_keyword};
use crate::{
    endpoint::Target,
    server::{
        Ctx,
        command::{Call, Outcome},
        handlers::migrate,
        migrate::Task,
        resp::parse_i64,
        store::Key,
    },
};

/// Replaces a timeout that is not positive.
const TIMEOUT_MS: u64 = 1000;

/// The options of MIGRATE.
#[derive(Default)]
struct Options<'a> {
    copy: bool,
    replace: bool,
    auth: Option<Vec<Vec<u8>>>,
    /// The arguments after KEYS.
    keys: Option<&'a [&'a [u8]]>,
}

/// `MIGRATE host port key|"" database timeout [COPY] [REPLACE] [AUTH password]
/// [AUTH2 user password] [KEYS key...]`
pub(in crate::server::command) fn migrate(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(options) = parse_options(call) else { return };
    let (Some(timeout), Some(database)) = (parse_i64(call.arg(5)), parse_i64(call.arg(4))) else {
        return call.reply.error(super::NOT_AN_INTEGER);
    };
    let timeout_ms = u64::try_from(timeout).ok().filter(|ms| *ms > 0).unwrap_or(TIMEOUT_MS);
    let named = options.keys.unwrap_or(&call.args[3..4]);
    let mut seen = BTreeSet::new();
    let mut keys: Vec<Key> = Vec::new();
    for key in named {
        let name = Key::from(*key);
        if exists(ctx, call, key) && seen.insert(Key::clone(&name)) {
            keys.push(name);
        }
    }
    if keys.is_empty() {
        return call.reply.simple("NOKEY");
    }
    let Some(client) = call.client.filter(|_| call.may_block) else {
        return call.reply.error("ERR MIGRATE is not possible here: nothing can wait for it");
    };
    let host = str::from_utf8(call.arg(1)).ok().filter(|name| !name.is_empty());
    let port = parse_i64(call.arg(2)).and_then(|port| u16::try_from(port).ok());
    let (Some(host), Some(port)) = (host, port.filter(|port| *port > 0)) else {
        return call.reply.error("IOERR error or timeout connecting to the client");
    };
    let to = Target::new(host, port);
    let task = Task {
        client,
        keys,
        pending: VecDeque::new(),
        restored: Vec::new(),
        setup_replies: 0,
        replies: 0,
        setup_failed: false,
        error: None,
        source_database: ctx.state.store.selected_index(),
        database,
        copy: options.copy,
        replace: options.replace,
        auth: options.auth,
        timeout_ms,
    };
    migrate::start(ctx, to, task);
    call.outcome = Outcome::Blocked;
}

/// Parses the options, or replies with an error.
fn parse_options<'a>(call: &mut Call<'a>) -> Option<Options<'a>> {
    let mut options = Options::default();
    let mut rest = call.args.get(6..).unwrap_or_default();
    while let [arg, more @ ..] = rest {
        rest = more;
        match more {
            _ if is_keyword(arg, "COPY") => options.copy = true,
            _ if is_keyword(arg, "REPLACE") => options.replace = true,
            [password, after @ ..] if is_keyword(arg, "AUTH") => {
                options.auth = Some(alloc::vec![b"AUTH".to_vec(), password.to_vec()]);
                rest = after;
            }
            [user, password, after @ ..] if is_keyword(arg, "AUTH2") => {
                options.auth =
                    Some(alloc::vec![b"AUTH".to_vec(), user.to_vec(), password.to_vec()]);
                rest = after;
            }
            keys if is_keyword(arg, "KEYS") => {
                if !call.arg(3).is_empty() {
                    call.reply.error(
                        "ERR When using MIGRATE KEYS option, the key argument must be set to the \
                         empty string",
                    );
                    return None;
                }
                options.keys = Some(keys);
                rest = &[];
            }
            _ => {
                call.syntax_error();
                return None;
            }
        }
    }
    Some(options)
}
