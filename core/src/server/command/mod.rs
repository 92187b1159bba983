//! Client commands: the command table, routing, dispatch and handlers.
//!
//! `table` defines and looks up the entries of the command table, which `rows` and `subrows` list.
//! `dispatch` runs a command after the checks in `checks` and `route`. `exec` holds the handlers.

use alloc::vec::Vec;

use crate::{
    cluster::state::ClusterState,
    id::ClientId,
    server::{Ctx, resp::ReplyBuf},
    slot::{Slot, SlotSet, key_slot},
    time::UnixMillis,
};

mod checks;
mod command_list;
mod dispatch;
mod error_text;
mod events;
mod exec;
mod extra_rows;
pub(crate) mod flag;
mod key_slots;
mod keyspecs;
mod route;
mod rows;
mod statistics;
mod subrows;
mod table;
mod usage;
mod value_rows;

pub(crate) use dispatch::{ApplyError, apply, execute, reject_renamed, resolve};
pub(crate) use exec::{
    blocking::{expire_blocked_clients, redirect_blocked_clients},
    info::is_over_maxmemory,
};
pub(crate) use statistics::{record_applied, record_duration};
pub(crate) use table::Command;
#[cfg(feature = "sim")]
pub(crate) use usage::{elements_freed_by, is_data_command};

/// Replies that the command is unknown.
pub(crate) fn reject_unknown(args: Args<'_>, reply: &mut ReplyBuf) {
    error_text::reply_unknown(table::Unknown::Command, args, reply);
}

/// The index of the first key in `args`, if the command is known and has keys.
#[must_use]
pub fn first_key(args: Args<'_>) -> Option<usize> {
    let row = table::lookup(args).ok()?;
    row.key_positions(args).next().map(|(at, ..)| at).filter(|at| *at < args.len())
}

/// The names of the commands, or of the subcommands of `container`, that begin with `prefix`.
pub fn names_like<'a>(
    container: Option<&str>,
    prefix: &'a str,
) -> impl Iterator<Item = &'static str> + 'a {
    let rows = match container {
        None => table::all(),
        Some(name) => table::find(name.as_bytes()).map_or(&[][..], |row| row.subcommands),
    };
    let has_prefix = move |name: &&str| {
        name.get(..prefix.len()).is_some_and(|head| head.eq_ignore_ascii_case(prefix))
    };
    rows.iter().map(|row| row.name).filter(has_prefix)
}

/// Whether a command may change data or the cluster; an unknown one changes nothing.
#[must_use]
pub fn may_change(args: Args<'_>) -> bool {
    let read_only = [&b"get"[..], b"list", b"info", b"help"];
    let is_read_only =
        args.get(1).is_some_and(|arg| read_only.iter().any(|name| arg.eq_ignore_ascii_case(name)));
    table::lookup(args).is_ok_and(|row| {
        row.flags & flag::WRITE != 0 || (row.flags & flag::ADMIN != 0 && !is_read_only)
    })
}

/// Whether a request writes keys, and only keys of these slots.
pub(crate) fn writes_within(row: &'static Command, args: Args<'_>, slots: &SlotSet) -> bool {
    let mut keys = row.key_positions(args).filter_map(|(at, _)| args.get(at)).peekable();
    let is_plain = row.has_flag(flag::WRITE) && !row.has_flag(flag::MOVES_KEYS) && !row.is_script();
    is_plain && keys.peek().is_some() && keys.all(|key| slots.contains(key_slot(key)))
}

/// Which keys a request may change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Changes<'a> {
    Nothing,
    /// This key, and others in the same slot.
    Key(&'a [u8]),
    /// Any key, because the request names none.
    All,
}

/// The keys that a request may change.
pub(crate) fn changes(args: Args<'_>) -> Changes<'_> {
    let Ok(row) = table::lookup(args) else { return Changes::Nothing };
    if !row.has_flag(flag::WRITE) && !row.is_script() {
        return Changes::Nothing;
    }
    let key = row.key_positions(args).next().and_then(|(at, _)| args.get(at));
    key.map_or(Changes::All, |key| Changes::Key(key))
}

/// How the driver must proceed after a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The reply is in the buffer.
    Done,
    /// The reply is in the buffer, but must not be sent until the effects of this turn, including
    /// `Persist`, are done. An OK to a cluster command implies a saved file.
    AfterPersist,
    /// No reply, now or later (a replica's `REPLCONF ACK`).
    Silent,
    /// The reply comes later as an `Effect::Reply`, as for WAIT. Until then the client's later
    /// requests must stay unread, so that replies keep their order.
    Blocked,
    /// The request had no effect. It and all later input must stay unread until `Effect::Resume`,
    /// and then be submitted again. Caused by `CLIENT PAUSE`, a manual failover, or migrating keys.
    Postponed,
    /// The reply is in the buffer. Close the connection after sending it.
    Close,
}

/// The arguments of a request, starting with the command name. Never empty.
pub type Args<'a> = &'a [&'a [u8]];

/// One invocation of a command handler.
pub(crate) struct Call<'a> {
    /// The calling client; `None` for the replication stream, whose replies are discarded.
    pub client: Option<ClientId>,
    pub command: &'static Command,
    pub args: Args<'a>,
    /// The cluster that the node is in.
    pub cluster: &'a mut ClusterState,
    /// The slot of its keys, if it has keys and they are known to share one.
    pub slot: Option<Slot>,
    /// Where the reply goes.
    pub reply: &'a mut ReplyBuf,
    /// Set by the handler if the command must be propagated.
    pub propagate: Propagate,
    pub outcome: Outcome,
    /// Whether the command may block. False in a transaction and for the replication stream.
    pub may_block: bool,
}

impl<'a> Call<'a> {
    /// The argument at index `at`, or an empty slice if there is none.
    pub fn arg(&self, at: usize) -> &'a [u8] {
        self.args.get(at).copied().unwrap_or_default()
    }

    /// The slot of one of the command's keys.
    pub fn slot_of(&self, key: &[u8]) -> Slot {
        self.slot.unwrap_or_else(|| key_slot(key))
    }

    /// The time to compare expiries with. It is 0 for the replication stream and the AOF, so that
    /// no key counts as expired: they carry explicit DELs.
    pub fn expiry_clock(&self, ctx: &Ctx<'_>) -> UnixMillis {
        if self.client.is_some() { ctx.now.wall } else { UnixMillis(0) }
    }

    /// Replies with `ERR syntax error`.
    pub fn syntax_error(&mut self) {
        self.reply.error("ERR syntax error");
    }
}

/// How a command is propagated to replicas and the AOF.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Propagate {
    /// The command changed nothing.
    #[default]
    Nothing,
    /// The request as received.
    Verbatim,
    /// The request as received, but not to the AOF, because it changes no data.
    ReplicasOnly,
    /// One or more commands that have the same effect.
    Rewritten(Vec<Vec<Vec<u8>>>),
}

impl Propagate {
    /// Whether data has changed.
    pub const fn changes_keys(&self) -> bool {
        matches!(self, Self::Verbatim | Self::Rewritten(_))
    }

    /// Whether exactly one command is propagated.
    pub fn is_single(&self) -> bool {
        match self {
            Self::Nothing => false,
            Self::Verbatim | Self::ReplicasOnly => true,
            Self::Rewritten(commands) => commands.len() == 1,
        }
    }

    /// Propagates `args` instead of the request.
    pub fn rewrite(args: &[&[u8]]) -> Self {
        Self::Rewritten(alloc::vec![args.iter().map(|arg| arg.to_vec()).collect()])
    }
}

/// A handler. Arity, authentication and redirection have been checked before.
pub(crate) type Handler = fn(&mut Ctx<'_>, &mut Call<'_>);
