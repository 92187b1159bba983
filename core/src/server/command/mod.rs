//! Commands: one declarative row each, redirection decided once, handlers by family.
//!
//! `table` says what a row is and finds it, `rows` and `subrows` hold the rows, `dispatch` runs
//! them, `refusals` checks first, `route` redirects, `exec` holds the handlers.

use alloc::vec::Vec;

use crate::{
    cluster::state::ClusterState,
    id::ClientId,
    server::{Ctx, resp::ReplyBuf},
    slot::{Slot, SlotSet, key_slot},
    time::UnixMillis,
};

mod command_list;
mod dispatch;
mod error_text;
mod events;
mod exec;
mod extra_rows;
pub(crate) mod flag;
mod key_slots;
mod keyspecs;
mod refusals;
mod route;
mod rows;
mod statistics;
mod subrows;
mod table;
mod value_rows;

pub(crate) use dispatch::refuse_gone;
pub(crate) use dispatch::{apply, execute, known};
pub(crate) use exec::{
    blocking::{end_waits, send_away},
    info::is_full,
};
pub(crate) use statistics::{applied, took};
pub(crate) use table::Command;

/// Refuses a command that nobody here has.
pub(crate) fn unknown(args: Args<'_>, reply: &mut ReplyBuf) {
    error_text::refuse_unknown(table::Unknown::Command, args, reply);
}

/// Which word of a request is its first key, if the command is known and has keys there.
#[must_use]
pub fn first_key(args: Args<'_>) -> Option<usize> {
    let row = table::lookup(args).ok()?;
    row.key_places(args).next().map(|(at, ..)| at).filter(|at| *at < args.len())
}

/// The commands, or the subcommands of one, whose names begin with `start`.
pub fn names_like<'a>(
    container: Option<&str>,
    start: &'a str,
) -> impl Iterator<Item = &'static str> + 'a {
    let rows = match container {
        None => table::all(),
        Some(name) => table::find(name.as_bytes()).map_or(&[][..], |row| row.subcommands),
    };
    let begins = move |name: &&str| {
        name.get(..start.len()).is_some_and(|head| head.eq_ignore_ascii_case(start))
    };
    rows.iter().map(|row| row.name).filter(begins)
}

/// Whether a command may change data or the cluster; an unknown one changes nothing.
#[must_use]
pub fn may_change(args: Args<'_>) -> bool {
    let looks = [&b"get"[..], b"list", b"info", b"help"];
    let only_looks =
        args.get(1).is_some_and(|word| looks.iter().any(|look| word.eq_ignore_ascii_case(look)));
    table::lookup(args).is_ok_and(|row| {
        row.flags & flag::WRITE != 0 || (row.flags & flag::ADMIN != 0 && !only_looks)
    })
}

/// Whether a request writes keys, and only keys of these slots.
pub(crate) fn writes_within(row: &'static Command, args: Args<'_>, slots: &SlotSet) -> bool {
    let mut keys = row.key_places(args).filter_map(|(at, _)| args.get(at)).peekable();
    let is_plain = row.is(flag::WRITE) && !row.is(flag::MOVES_KEYS) && !row.is_script();
    is_plain && keys.peek().is_some() && keys.all(|key| slots.contains(key_slot(key)))
}

/// Which keys a request may change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Changes<'a> {
    /// None.
    Nothing,
    /// This one, and others in the same slot.
    Key(&'a [u8]),
    /// Any of them: it names none.
    All,
}

/// The keys that a request may change.
pub(crate) fn changes(args: Args<'_>) -> Changes<'_> {
    let Ok(row) = table::lookup(args) else { return Changes::Nothing };
    if !row.is(flag::WRITE) && !row.is_script() {
        return Changes::Nothing;
    }
    let key = row.key_places(args).next().and_then(|(at, _)| args.get(at));
    key.map_or(Changes::All, |key| Changes::Key(key))
}

/// What became of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The reply stands in the buffer.
    Done,
    /// The reply stands in the buffer, and may leave only after the effects of this turn (a
    /// `Persist` among them) are carried out: an OK to a cluster command implies a saved file.
    AfterPersist,
    /// No reply, now or later (a replica's `REPLCONF ACK`).
    Silent,
    /// The answer comes later as one `Effect::Reply` (WAIT). Until then the client is blocked: its
    /// next requests wait unread, so that replies keep the order of requests.
    Blocked,
    /// Nothing was done: the request stays unread, and so does what follows it, until
    /// `Effect::Resume` says to offer it again from its first word. (`CLIENT PAUSE`, a manual
    /// failover, keys on their way to another node.)
    Postponed,
    /// The reply stands in the buffer; close the connection once it is sent.
    Close,
}

/// One request: its words, command name first. Never empty.
pub type Args<'a> = &'a [&'a [u8]];

/// What a handler gets beside the context.
pub(crate) struct Call<'a> {
    /// Who asks; `None` for the replication stream, whose replies go nowhere.
    pub client: Option<ClientId>,
    /// The row of the command.
    pub command: &'static Command,
    /// The words of the request.
    pub args: Args<'a>,
    /// The cluster that the node is in.
    pub cluster: &'a mut ClusterState,
    /// The slot of its keys, if it has keys and they are known to share one.
    pub slot: Option<Slot>,
    /// Where the reply goes.
    pub reply: &'a mut ReplyBuf,
    /// What goes to replicas when the handler has finished.
    pub propagate: Propagate,
    /// What the driver is told.
    pub outcome: Outcome,
    /// Whether it may block: not in a transaction, and not for the replication stream.
    pub may_wait: bool,
}

impl<'a> Call<'a> {
    /// The word at `at`; empty beyond the last one, which arity checks rule out.
    pub fn arg(&self, at: usize) -> &'a [u8] {
        self.args.get(at).copied().unwrap_or_default()
    }

    /// The slot of one of its keys.
    pub fn slot_of(&self, key: &[u8]) -> Slot {
        self.slot.unwrap_or_else(|| key_slot(key))
    }

    /// The time for checking expiries; 0 for a stream or a log, whose writer decides when to delete
    /// keys. At 0 no key counts as expired, not even one that expires then.
    pub fn clock(&self, ctx: &Ctx<'_>) -> UnixMillis {
        if self.client.is_some() { ctx.now.wall } else { UnixMillis(0) }
    }

    /// Refuses with `ERR syntax error`.
    pub fn syntax_error(&mut self) {
        self.reply.error("ERR syntax error");
    }
}

/// What a command adds to the replication stream.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Propagate {
    /// Nothing: it changed nothing (the default).
    #[default]
    Nothing,
    /// The request as it stands.
    Verbatim,
    /// The request as it stands, only for replicas: it changes no data.
    Told,
    /// Its effect instead: one or more commands.
    As(Vec<Vec<Vec<u8>>>),
}

impl Propagate {
    /// Whether data has changed.
    pub const fn changes_keys(&self) -> bool {
        matches!(self, Self::Verbatim | Self::As(_))
    }

    /// Whether it is exactly one command.
    pub fn is_one(&self) -> bool {
        match self {
            Self::Nothing => false,
            Self::Verbatim | Self::Told => true,
            Self::As(commands) => commands.len() == 1,
        }
    }

    /// One command instead of the request.
    pub fn as_one(words: &[&[u8]]) -> Self {
        Self::As(alloc::vec![words.iter().map(|word| word.to_vec()).collect()])
    }
}

/// A handler. Arity, authentication and redirection have been checked before.
pub(crate) type Handler = fn(&mut Ctx<'_>, &mut Call<'_>);
