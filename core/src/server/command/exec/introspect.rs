//! COMMAND and HELP, generated from the command table in the format of Redis 7.0.

use alloc::{string::String, vec::Vec};

use super::is_keyword;
use crate::server::{
    Ctx,
    command::{
        Call,
        command_list::{by_full_name, visible_commands},
        table::{self, BeginSearch, Command, FindKeys, KeySpec, acl, flag},
    },
    resp::ReplyBuf,
    store::glob,
};

/// `COMMAND`
pub(in crate::server::command) fn all(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let commands = visible_commands(ctx);
    call.reply.array(commands.len());
    for command in commands {
        describe(command, call.reply);
    }
}

/// `COMMAND COUNT`
pub(in crate::server::command) fn count(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    call.reply.integer(i64::try_from(visible_commands(ctx).len()).unwrap_or(i64::MAX));
}

/// `COMMAND INFO [name...]`; a name may be `container|subcommand`.
pub(in crate::server::command) fn info(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let names = call.args.get(2..).unwrap_or_default();
    if names.is_empty() {
        return all(ctx, call);
    }
    call.reply.array(names.len());
    for name in names {
        match by_full_name(ctx, name) {
            Some(command) => describe(command, call.reply),
            None => call.reply.null(),
        }
    }
}

/// The ten elements that describe a command.
fn describe(command: &Command, reply: &mut ReplyBuf) {
    reply.array(10);
    full_name(command, reply);
    reply.integer(i64::from(command.arity));
    write_flag_names(&flag::NAMES, command.flags, reply);
    let (first, last, step) = command.key_range();
    reply.integer(first);
    reply.integer(last);
    reply.integer(step);
    write_flag_names(&acl::NAMES, command.all_categories(), reply);
    reply.set(command.tips.len());
    for tip in command.tips {
        reply.bulk(tip.as_bytes());
    }
    reply.set(command.keys.len());
    for spec in command.keys {
        key_spec(spec, reply);
    }
    reply.array(command.subcommands.len());
    for sub in command.subcommands {
        describe(sub, reply);
    }
}

fn full_name(command: &Command, reply: &mut ReplyBuf) {
    if command.container.is_empty() {
        reply.bulk(command.name.as_bytes());
    } else {
        reply.bulk([command.container, command.name].concat().as_bytes());
    }
}

/// The names of the bits that are set.
fn write_flag_names(known: &[(u32, &str)], set: u32, reply: &mut ReplyBuf) {
    reply.set(known.iter().filter(|(bit, _)| set & bit != 0).count());
    for (_, name) in known.iter().filter(|(bit, _)| set & bit != 0) {
        reply.simple(name);
    }
}

fn key_spec(spec: &KeySpec, reply: &mut ReplyBuf) {
    let number = |n: usize| i64::try_from(n).unwrap_or(i64::MAX);
    reply.map(3 + usize::from(spec.notes.is_some()));
    if let Some(notes) = spec.notes {
        reply.bulk(b"notes");
        reply.bulk(notes.as_bytes());
    }
    reply.bulk(b"flags");
    write_access_flags(spec.flags, reply);
    reply.bulk(b"begin_search");
    match spec.begin {
        BeginSearch::At(_) | BeginSearch::MigrateOne => {
            let first = if let BeginSearch::At(first) = spec.begin { first } else { 3 };
            write_search_header(reply, "index", 1);
            reply.bulk(b"index");
            reply.integer(number(first));
        }
        BeginSearch::MigrateMany => {
            write_search_header(reply, "keyword", 2);
            reply.bulk(b"keyword");
            reply.bulk(b"KEYS");
            reply.bulk(b"startfrom");
            reply.integer(-2);
        }
        BeginSearch::Unknown | BeginSearch::SortStore => write_search_header(reply, "unknown", 0),
    }
    reply.bulk(b"find_keys");
    match (spec.begin, spec.find) {
        (BeginSearch::Unknown | BeginSearch::SortStore, _) => {
            write_search_header(reply, "unknown", 0);
        }
        (_, FindKeys::Range { last, step }) => {
            write_search_header(reply, "range", 3);
            reply.bulk(b"lastkey");
            reply.integer(last);
            reply.bulk(b"keystep");
            reply.integer(number(step));
            reply.bulk(b"limit");
            reply.integer(0);
        }
        (_, FindKeys::Keynum) => {
            write_search_header(reply, "keynum", 3);
            reply.bulk(b"keynumidx");
            reply.integer(0);
            reply.bulk(b"firstkey");
            reply.integer(1);
            reply.bulk(b"keystep");
            reply.integer(1);
        }
    }
}

/// One half of a key specification; `fields` pairs follow.
fn write_search_header(reply: &mut ReplyBuf, kind: &str, fields: usize) {
    reply.map(2);
    reply.bulk(b"type");
    reply.bulk(kind.as_bytes());
    reply.bulk(b"spec");
    reply.map(fields);
}

fn write_access_flags(flags: &[&str], reply: &mut ReplyBuf) {
    reply.set(flags.len());
    for flag in flags {
        reply.simple(flag);
    }
}

/// `COMMAND DOCS [name...]`
pub(in crate::server::command) fn docs(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let wanted: Vec<&Command> = match call.args.get(2..).unwrap_or_default() {
        [] => visible_commands(ctx),
        names => names.iter().filter_map(|name| by_full_name(ctx, name)).collect(),
    };
    call.reply.map(wanted.len());
    for command in wanted {
        document(command, call.reply);
    }
}

fn document(command: &Command, reply: &mut ReplyBuf) {
    full_name(command, reply);
    reply.map(3 + usize::from(!command.subcommands.is_empty()));
    reply.bulk(b"summary");
    reply.bulk(command.summary.as_bytes());
    reply.bulk(b"since");
    reply.bulk(command.since.as_bytes());
    reply.bulk(b"group");
    reply.bulk(command.group.name().as_bytes());
    if !command.subcommands.is_empty() {
        reply.bulk(b"subcommands");
        reply.map(command.subcommands.len());
        for sub in command.subcommands {
            document(sub, reply);
        }
    }
}

/// `COMMAND LIST [FILTERBY MODULE name|ACLCAT category|PATTERN pattern]`
pub(in crate::server::command) fn list(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let everything = || {
        let commands = visible_commands(ctx).into_iter();
        commands.flat_map(|command| core::iter::once(command).chain(command.subcommands))
    };
    let found: Vec<&Command> = match call.args {
        [_, _] => everything().collect(),
        [_, _, arg, kind, value] if is_keyword(arg, "FILTERBY") => {
            if is_keyword(kind, "MODULE") {
                Vec::new()
            } else if is_keyword(kind, "ACLCAT") {
                let bit = category(value);
                everything().filter(|command| command.all_categories() & bit != 0).collect()
            } else if is_keyword(kind, "PATTERN") {
                let pattern = value.to_ascii_lowercase();
                let is_match = |command: &&Command| {
                    glob(&pattern, [command.container, command.name].concat().as_bytes())
                };
                everything().filter(is_match).collect()
            } else {
                return call.syntax_error();
            }
        }
        _ => return call.syntax_error(),
    };
    if call.args.len() == 2 {
        call.reply.set(found.len());
    } else {
        call.reply.array(found.len());
    }
    for command in found {
        full_name(command, call.reply);
    }
}

fn category(name: &[u8]) -> u32 {
    acl::NAMES
        .iter()
        .find(|(_, known)| known.as_bytes()[1..].eq_ignore_ascii_case(name))
        .map_or(0, |(bit, _)| *bit)
}

/// `COMMAND GETKEYS command arg...`
pub(in crate::server::command) fn getkeys(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(found) = keys_of(ctx, call) else { return };
    call.reply.array(found.len());
    for (key, _) in found {
        call.reply.bulk(key);
    }
}

/// `COMMAND GETKEYSANDFLAGS command arg...`
pub(in crate::server::command) fn getkeysandflags(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(found) = keys_of(ctx, call) else { return };
    call.reply.array(found.len());
    let args = call.args.get(2..).unwrap_or_default();
    for (key, spec) in found {
        call.reply.array(2);
        call.reply.bulk(key);
        write_access_flags(resolve_flags(spec, args), call.reply);
    }
}

/// The flags for one request: options of SET and BITFIELD decide what they do to their key.
fn resolve_flags(spec: &KeySpec, args: &[&[u8]]) -> &'static [&'static str] {
    let rest = args.get(2..).unwrap_or_default();
    if !spec.flags.contains(&"variable_flags") {
        spec.flags
    } else if args.first().is_some_and(|name| is_keyword(name, "BITFIELD")) {
        let only_reads = rest.chunks(3).all(|part| is_keyword(part[0], "GET"));
        if only_reads { &["RO", "access"] } else { &["RW", "access", "update"] }
    } else if rest.iter().skip(1).any(|arg| is_keyword(arg, "GET")) {
        &["RW", "access", "update"]
    } else {
        &["OW", "update"]
    }
}

fn keys_of<'a>(ctx: &Ctx<'_>, call: &mut Call<'a>) -> Option<Vec<(&'a [u8], &'static KeySpec)>> {
    let args = call.args.get(2..).unwrap_or_default();
    let is_known = args.first().is_some_and(|name| by_full_name(ctx, name).is_some());
    let error = match table::lookup(args).ok().filter(|_| is_known) {
        None => "ERR Invalid command specified",
        Some(command) if command.keys.is_empty() => "ERR The command has no key arguments",
        Some(command) if !command.accepts_arity(args.len()) => {
            "ERR Invalid number of arguments specified for command"
        }
        Some(command) => {
            let indexes = command.key_positions(args);
            let found: Vec<_> = indexes.filter_map(|(at, s)| Some((*args.get(at)?, s))).collect();
            if !found.is_empty() || command.has_flag(flag::NO_MANDATORY_KEYS) {
                return Some(found);
            }
            "ERR Invalid arguments specified for command"
        }
    };
    call.reply.error(error);
    None
}

/// `<CONTAINER> HELP`: the subcommands with their summaries.
pub(in crate::server::command) fn help(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    let name = call.command.container.trim_end_matches('|');
    let Some(container) = table::find(name.as_bytes()) else { return call.syntax_error() };
    call.reply.array(1 + 2 * container.subcommands.len());
    let mut head: String = name.to_ascii_uppercase();
    head.push_str(" <subcommand> [<arg> [value] [opt] ...]. Subcommands are:");
    call.reply.simple(&head);
    for sub in container.subcommands {
        call.reply.simple(&sub.name.to_ascii_uppercase());
        call.reply.simple(&["    ", sub.summary].concat());
    }
}
