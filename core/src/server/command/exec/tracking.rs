//! The CLIENT subcommands of client-side caching.

use alloc::vec::Vec;

use super::{integer_arg, is_keyword};
use crate::{
    id::ClientId,
    server::{
        Ctx,
        command::{Args, Call, Command, error_text::LossyUtf8, table::flag},
        handlers::tracking as tracked_keys,
        session::{Mode, TrackingOptions},
    },
};

/// `CLIENT GETREDIR`: -1 without tracking, 0 without a redirect.
pub(in crate::server::command) fn getredir(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let n = client_options(ctx, call).map_or(-1, redirect);
    call.reply.integer(n);
}

fn client_options<'c>(ctx: &'c Ctx<'_>, call: &Call<'_>) -> Option<&'c TrackingOptions> {
    call.client.and_then(|client| ctx.state.tracking.clients.get(&client))
}

/// The ID of the redirect target, or 0.
pub(super) fn redirect(options: &TrackingOptions) -> i64 {
    options.redirect.map_or(0, |client| i64::try_from(client.0).unwrap_or(i64::MAX))
}

/// `CLIENT TRACKING ON|OFF [REDIRECT id] [PREFIX p]... [BCAST] [OPTIN] [OPTOUT] [NOLOOP]`
pub(in crate::server::command) fn tracking(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(client) = call.client else { return };
    let Some(mut options) = parse_options(ctx, call) else { return };
    let arg = call.arg(2);
    if is_keyword(arg, "OFF") {
        ctx.state.tracking.disable(client);
        return call.reply.ok();
    }
    if !is_keyword(arg, "ON") {
        return call.syntax_error();
    }
    if let Some(old) = ctx.state.tracking.clients.get_mut(&client) {
        let (old_mode, new_mode) = (old.mode, options.mode);
        if (old_mode == Mode::Broadcast) != (new_mode == Mode::Broadcast) {
            return call.reply.error(
                "ERR You can't switch BCAST mode on/off before disabling tracking for this \
                 client, and then re-enabling it with a different mode.",
            );
        }
        if [old_mode, new_mode] == [Mode::OptIn, Mode::OptOut]
            || [old_mode, new_mode] == [Mode::OptOut, Mode::OptIn]
        {
            return call.reply.error(
                "ERR You can't switch OPTIN/OPTOUT mode before disabling tracking for this \
                 client, and then re-enabling it with a different mode.",
            );
        }
        // The empty prefix, for all keys, may be added to any other.
        let has_prefixes = options.prefixes.iter().any(|prefix| !prefix.is_empty());
        if has_prefixes && reject_overlap(call, &old.prefixes, &options.prefixes, "an existing") {
            return;
        }
        let mut prefixes = core::mem::take(&mut old.prefixes);
        prefixes.append(&mut options.prefixes);
        options.prefixes = prefixes;
    }
    options.prefixes.sort_unstable();
    options.prefixes.dedup();
    ctx.state.tracking.enable(client, options);
    call.reply.ok();
}

/// Parses and validates the options, or replies with an error.
fn parse_options(ctx: &Ctx<'_>, call: &mut Call<'_>) -> Option<TrackingOptions> {
    let mut options = TrackingOptions::default();
    let (mut broadcast, mut opt_in, mut opt_out) = (false, false, false);
    let mut at = 3;
    while at < call.args.len() {
        let arg = call.arg(at);
        let has_more = at + 1 < call.args.len();
        if is_keyword(arg, "REDIRECT") && has_more {
            at += 1;
            if options.redirect.is_some() {
                call.reply.error("ERR A client can only redirect to a single other client");
                return None;
            }
            let to = ClientId(u64::try_from(integer_arg(call, at)?).unwrap_or(0));
            if !ctx.state.sessions.contains_key(&to) {
                call.reply.error("ERR The client ID you want redirect to does not exist");
                return None;
            }
            options.redirect = Some(to);
        } else if is_keyword(arg, "PREFIX") && has_more {
            at += 1;
            options.prefixes.push(call.arg(at).to_vec());
        } else if is_keyword(arg, "BCAST") {
            broadcast = true;
        } else if is_keyword(arg, "OPTIN") {
            opt_in = true;
        } else if is_keyword(arg, "OPTOUT") {
            opt_out = true;
        } else if is_keyword(arg, "NOLOOP") {
            options.noloop = true;
        } else {
            call.syntax_error();
            return None;
        }
        at += 1;
    }
    let error = if !is_keyword(call.arg(2), "ON") {
        None
    } else if !broadcast && !options.prefixes.is_empty() {
        Some("ERR PREFIX option requires BCAST mode to be enabled")
    } else if broadcast && (opt_in || opt_out) {
        Some("ERR OPTIN and OPTOUT are not compatible with BCAST")
    } else if opt_in && opt_out {
        Some("ERR You can't specify both OPTIN mode and OPTOUT mode")
    } else {
        None
    };
    if let Some(error) = error {
        call.reply.error(error);
        return None;
    }
    if broadcast && options.prefixes.is_empty() {
        // The empty prefix matches all keys.
        options.prefixes.push(Vec::new());
    }
    options.mode = match (broadcast, opt_in, opt_out) {
        (true, ..) => Mode::Broadcast,
        (_, true, _) => Mode::OptIn,
        (_, _, true) => Mode::OptOut,
        (false, false, false) => Mode::Read,
    };
    for (at, prefix) in options.prefixes.iter().enumerate() {
        let others = options.prefixes.get(at + 1..).unwrap_or_default();
        if reject_overlap(call, others, core::slice::from_ref(prefix), "another provided") {
            return None;
        }
    }
    Some(options)
}

/// Replies with an error and returns `true` if a prefix in `new` overlaps one in `others`.
fn reject_overlap(call: &mut Call<'_>, others: &[Vec<u8>], new: &[Vec<u8>], which: &str) -> bool {
    let mut pairs = new.iter().flat_map(|new| others.iter().map(move |other| (new, other)));
    let found = pairs.find(|(a, b)| a.starts_with(b) || b.starts_with(a));
    if let Some((new, other)) = found {
        call.reply.error_fmt(format_args!(
            "ERR Prefix '{}' overlaps with {which} prefix '{}'. Prefixes for a single client must \
             not overlap.",
            LossyUtf8(new),
            LossyUtf8(other)
        ));
    }
    found.is_some()
}

/// `CLIENT TRACKINGINFO`
pub(in crate::server::command) fn trackinginfo(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let options = client_options(ctx, call);
    let mut flags: Vec<&str> = Vec::new();
    match options {
        None => flags.push("off"),
        Some(options) => {
            flags.push("on");
            match (options.mode, options.caching) {
                (Mode::Read, _) => {}
                (Mode::Broadcast, _) => flags.push("bcast"),
                (Mode::OptIn, caching) => {
                    flags.push("optin");
                    flags.extend(caching.then_some("caching-yes"));
                }
                (Mode::OptOut, caching) => {
                    flags.push("optout");
                    flags.extend(caching.then_some("caching-no"));
                }
            }
            flags.extend(options.noloop.then_some("noloop"));
            let is_gone = options.redirect.is_some_and(|to| !ctx.state.sessions.contains_key(&to));
            flags.extend((is_gone || options.is_redirect_broken).then_some("broken_redirect"));
        }
    }
    call.reply.map(3);
    call.reply.bulk(b"flags");
    call.reply.set(flags.len());
    for flag in flags {
        call.reply.bulk(flag.as_bytes());
    }
    call.reply.bulk(b"redirect");
    call.reply.integer(options.map_or(-1, redirect));
    call.reply.bulk(b"prefixes");
    let prefixes = options.map_or(&[][..], |options| options.prefixes.as_slice());
    call.reply.array(prefixes.len());
    for prefix in prefixes {
        call.reply.bulk(prefix);
    }
}

/// `CLIENT CACHING YES|NO`
pub(in crate::server::command) fn caching(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let arg = call.arg(2);
    let (yes, no) = (is_keyword(arg, "YES"), is_keyword(arg, "NO"));
    let options = call.client.and_then(|client| ctx.state.tracking.clients.get_mut(&client));
    match options {
        Some(options) if yes && options.mode == Mode::OptIn => options.caching = true,
        Some(options) if no && options.mode == Mode::OptOut => options.caching = true,
        Some(TrackingOptions { mode: Mode::OptIn | Mode::OptOut, .. }) if yes => {
            return call.reply.error(
                "ERR CLIENT CACHING YES is only valid when tracking is enabled in OPTIN mode.",
            );
        }
        Some(TrackingOptions { mode: Mode::OptIn | Mode::OptOut, .. }) if no => {
            return call.reply.error(
                "ERR CLIENT CACHING NO is only valid when tracking is enabled in OPTOUT mode.",
            );
        }
        Some(TrackingOptions { mode: Mode::OptIn | Mode::OptOut, .. }) => {
            return call.syntax_error();
        }
        Some(_) | None => {
            return call.reply.error(
                "ERR CLIENT CACHING can be called only when the client is in tracking mode with \
                 OPTIN or OPTOUT mode enabled",
            );
        }
    }
    call.reply.ok();
}

/// Records which keys a client with tracking has read.
pub(in crate::server::command) fn track(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    command: &'static Command,
    args: Args<'_>,
) {
    if !ctx.state.tracking.clients.contains_key(&client) {
        return;
    }
    if command.has_flag(flag::READONLY) {
        let indexes = command.key_positions(args);
        tracked_keys::remember_keys(
            ctx,
            client,
            indexes.filter_map(|(at, _)| args.get(at).copied()),
        );
    }
}

/// Resets `CLIENT CACHING` after a command or a whole transaction. CLIENT subcommands do not count.
pub(in crate::server::command) fn reset_caching(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    command: &'static Command,
) {
    if ctx.state.tracking.clients.is_empty() {
        return;
    }
    let keep_flag = command.container == "client|"
        || ctx.state.sessions.get(&client).is_some_and(|session| session.multi.is_some());
    if let Some(options) = ctx.state.tracking.clients.get_mut(&client)
        && !keep_flag
    {
        options.caching = false;
    }
}
