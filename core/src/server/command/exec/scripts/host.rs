//! The [`ScriptHost`] implementation, which checks and runs the commands that a script calls.
//!
//! The checks are those for clients, in the order that Redis uses for scripts. Memory, replicas and
//! disk are checked only until the first write, because a script must not stop halfway. A script
//! that declares flags is confined to one slot unless they allow more.

use alloc::{
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    super::{is_keyword, transaction},
    error::CallError,
    info,
};
use crate::{
    cluster::state::ClusterState,
    id::ClientId,
    io::Level,
    server::{
        Ctx,
        command::{
            Command, Outcome,
            checks::Rejection,
            dispatch, route, statistics,
            table::{self, flag},
        },
        handlers::persistence,
        resp::{Protocol, ReplyBuf},
        script::{ScriptFlags, ScriptHost, WhileBusy},
        session::ReplyMode,
    },
    slot::Slot,
};

const BUSY: &[u8] = b"-BUSY Redis is busy running a script. You can only call SCRIPT KILL or \
    SHUTDOWN NOSAVE.\r\n";
const UNKILLABLE: &[u8] = b"-UNKILLABLE Sorry the script already executed write commands against \
    the dataset. You can either wait the script termination or kill the server in a hard way using \
    the SHUTDOWN NOSAVE command.\r\n";

/// The server's state for one script run.
pub(super) struct Host<'h, 'c> {
    ctx: &'h mut Ctx<'c>,
    cluster: &'h mut ClusterState,
    client: ClientId,
    flags: ScriptFlags,
    /// The script was called with an `_RO` command, or declares `no-writes`.
    read_only: bool,
    /// Memory was over `maxmemory` when the script started.
    was_oom: bool,
    has_written: bool,
    /// In a cluster, the slot that the script is confined to.
    slot: Option<Slot>,
    reply: ReplyBuf,
    /// The combined outcome of the script's commands.
    pub outcome: Outcome,
}

impl<'h, 'c> Host<'h, 'c> {
    pub(super) fn new(
        ctx: &'h mut Ctx<'c>,
        cluster: &'h mut ClusterState,
        client: ClientId,
        slot: Option<Slot>,
        flags: ScriptFlags,
        read_only: bool,
    ) -> Self {
        let was_oom = info::is_over_maxmemory(ctx.state);
        let read_only = read_only || flags.no_writes;
        Self {
            ctx,
            cluster,
            client,
            flags,
            read_only,
            was_oom,
            has_written: false,
            slot,
            reply: ReplyBuf::new(),
            outcome: Outcome::Done,
        }
    }

    fn check(&mut self, command: &'static Command, args: &[&[u8]]) -> Result<(), CallError> {
        let ctx = &*self.ctx;
        let config = &ctx.state.config;
        if !command.accepts_arity(args.len()) {
            return Err(CallError::WrongArity);
        }
        if command.has_flag(flag::NOSCRIPT) && !ctx.state.scripts.allow_noscript {
            return Err(CallError::NotAllowed);
        }
        if ctx.state.is_replica()
            && !ctx.state.repl.link_is_up()
            && !config.replica_serve_stale_data
            && !command.has_flag(flag::STALE)
        {
            return Err(CallError::StaleReplica);
        }
        if self.read_only && command.has_flag(flag::WRITE | flag::MAY_REPLICATE) {
            return Err(CallError::ReadOnlyScript);
        }
        if command.has_flag(flag::WRITE) && !self.has_written {
            if ctx.state.is_replica() && config.replica_read_only {
                return Err(CallError::ReadOnlyReplica);
            }
            if !ctx.state.persist.is_healthy()
                && let Some(text) = persistence::disk_error(ctx)
            {
                return Err(CallError::Disk(text));
            }
            if lacks_good_replicas(ctx) {
                return Err(CallError::NoReplicas);
            }
        }
        if command.has_flag(flag::DENYOOM)
            && self.was_oom
            && !self.has_written
            && !self.flags.allow_oom
        {
            return Err(CallError::OutOfMemory);
        }
        if command.has_flag(flag::WRITE) {
            if self.touches_locked_key(command, args) {
                return Err(CallError::KeyLocked);
            }
            self.has_written = true;
        }
        self.check_slot(command, args)
    }

    /// Whether a command touches a key that MIGRATE has locked. Unlike in Redis, MIGRATE does not
    /// block the node, so a script can reach such a key if it did not declare it.
    fn touches_locked_key(&self, command: &'static Command, args: &[&[u8]]) -> bool {
        let pauses = &self.ctx.state.pauses;
        pauses.has_locked_keys()
            && (command.keys.is_empty()
                || command
                    .key_positions(args)
                    .filter_map(|(at, _)| args.get(at))
                    .any(|key| pauses.is_locked(key)))
    }

    fn check_slot(&mut self, command: &'static Command, args: &[&[u8]]) -> Result<(), CallError> {
        let state = &*self.ctx.state;
        if !state.config.cluster_enabled || command.keys.is_empty() {
            return Ok(());
        }
        let readonly = state.sessions.get(&self.client).is_some_and(|session| session.readonly);
        let requests = [(command, args)];
        let query = route::Query::new(&requests, readonly, state.scripts.asking);
        let slot = match route::judge(state, self.cluster, self.ctx.now.wall, &query) {
            route::Verdict::Serve(slot) => slot,
            route::Verdict::Reject(reason) => {
                return Err(match reason {
                    route::RouteError::DownReadsOnly(_) => CallError::ClusterReadOnly,
                    route::RouteError::Down(_) => CallError::ClusterDown,
                    route::RouteError::CrossSlot { .. }
                    | route::RouteError::Unassigned(_)
                    | route::RouteError::TryAgain(_)
                    | route::RouteError::Offered(_)
                    | route::RouteError::Ask(..)
                    | route::RouteError::Moved(..) => CallError::NonLocalKey,
                });
            }
        };
        // Scripts that declare no flags may touch any slot of this node.
        if !self.flags.declared || self.flags.allow_cross_slot {
            return Ok(());
        }
        match (self.slot, slot) {
            (Some(mine), Some(other)) if mine != other => Err(CallError::CrossSlot),
            (None, Some(_)) => {
                self.slot = slot;
                Ok(())
            }
            _ => Ok(()),
        }
    }
}

impl ScriptHost for Host<'_, '_> {
    fn call(&mut self, args: &[&[u8]], protocol: Protocol) -> Result<&[u8], String> {
        let mut scratch = Vec::new();
        let canonical = self.ctx.state.config.renamed.resolve_args(args, &mut scratch);
        let version = self.ctx.state.config.like;
        let found =
            canonical.map_or(Err(table::Unknown::Command), |args| table::lookup_in(version, args));
        let args = canonical.unwrap_or(args);
        let checked = match found {
            Ok(command) => self.check(command, args).map(|()| command),
            Err(_) => Err(CallError::UnknownCommand),
        };
        let command = match checked {
            Ok(command) => command,
            Err(error) => {
                let text = error.to_string();
                let line = alloc::format!("-{text}");
                statistics::record_rejected(self.ctx, found.ok(), line.as_bytes());
                return Err(text);
            }
        };
        if command.has_flag(flag::WRITE | flag::READONLY) {
            self.ctx.out.touch();
        }
        self.reply.clear();
        self.reply.set_protocol(protocol);
        let (ctx, client) = (&mut *self.ctx, self.client);
        let outcome =
            dispatch::run_queued(ctx, self.cluster, client, command, args, &mut self.reply);
        self.outcome = match (self.outcome, outcome) {
            (Outcome::Close, _) | (_, Outcome::Close) => Outcome::Close,
            (Outcome::AfterPersist, _) | (_, Outcome::AfterPersist) => Outcome::AfterPersist,
            (outcome, _) => outcome,
        };
        Ok(self.reply.as_bytes())
    }

    fn may(&mut self, args: &[&[u8]]) -> Option<bool> {
        // There is one user, who may do anything.
        let mut scratch = Vec::new();
        table::lookup(self.ctx.state.config.renamed.resolve_args(args, &mut scratch)?)
            .ok()
            .map(|_| true)
    }

    fn log(&mut self, level: Level, line: &[u8]) {
        self.ctx.out.log(level, || String::from_utf8_lossy(line).into_owned());
    }

    fn while_busy(&mut self, client: ClientId, args: &[&[u8]]) -> WhileBusy {
        let state = &mut *self.ctx.state;
        let mut scratch = Vec::new();
        let Some(args) = state.config.renamed.resolve_args(args, &mut scratch) else {
            return WhileBusy::Later;
        };
        let needs_auth = !state.config.requirepass.is_empty();
        let (Ok(command), Some(session)) = (table::lookup(args), state.sessions.get_mut(&client))
        else {
            return WhileBusy::Later;
        };
        // Replicas get no replies, nor do clients that switched them off (CLIENT REPLY).
        let gets_no_replies = session.is_replica || session.reply_mode != ReplyMode::On;
        if gets_no_replies || client == self.client || !command.accepts_arity(args.len()) {
            return WhileBusy::Later;
        }
        if needs_auth && !session.authenticated && !command.has_flag(flag::NO_AUTH) {
            return WhileBusy::Answered(b"-NOAUTH Authentication required.\r\n".to_vec());
        }
        if command.has_flag(flag::ALLOW_BUSY) {
            let is_queued = session.multi.is_some();
            return match (command.container, command.name) {
                ("script|", "kill") if !is_queued => self.kill(),
                ("", "multi" | "discard" | "watch" | "unwatch" | "auth" | "hello") => {
                    self.serve(client, args)
                }
                ("", "shutdown") if args.iter().any(|arg| is_keyword(arg, "NOSAVE")) => {
                    WhileBusy::Exit
                }
                _ => WhileBusy::Later,
            };
        }
        let in_multi = session.multi.is_some();
        let mut reply = ReplyBuf::new();
        reply.raw(BUSY);
        statistics::record_rejected(self.ctx, Some(command), BUSY);
        if in_multi {
            let rejection = Rejection::Local;
            transaction::on_rejected(self.ctx, client, Some(command), rejection, 0, &mut reply);
        }
        WhileBusy::Answered(reply.take())
    }
}

impl Host<'_, '_> {
    /// Runs another client's connection-level command, preserving the script's pending propagation
    /// and other state.
    fn serve(&mut self, client: ClientId, args: &[&[u8]]) -> WhileBusy {
        let ctx = &mut *self.ctx;
        let protocol = ctx.state.sessions.get(&client).map(|session| session.protocol);
        let mut reply = ReplyBuf::with_protocol(protocol.unwrap_or_default());
        let batch = core::mem::take(&mut ctx.state.repl.batch);
        let (asking, current) = (ctx.state.scripts.asking, ctx.state.tracking.current);
        let deferred = core::mem::take(&mut ctx.state.tracking.deferred);
        let database = ctx.state.store.selected_index();
        dispatch::execute(ctx, self.cluster, client, args, &mut reply);
        ctx.state.scripts.asking = asking;
        ctx.state.tracking.current = current;
        ctx.state.tracking.deferred = deferred;
        ctx.state.store.select(database);
        ctx.state.repl.batch = batch;
        WhileBusy::Answered(reply.take())
    }

    fn kill(&self) -> WhileBusy {
        if self.has_written {
            return WhileBusy::Answered(UNKILLABLE.to_vec());
        }
        WhileBusy::Killed(b"+OK\r\n".to_vec())
    }
}

/// Whether `min-replicas-to-write` forbids writing.
pub(super) fn lacks_good_replicas(ctx: &Ctx<'_>) -> bool {
    let config = &ctx.state.config;
    !ctx.state.is_replica()
        && config.min_replicas_to_write > 0
        && config.min_replicas_max_lag_s > 0
        && ctx.state.repl.good_replicas(config, ctx.now.mono) < config.min_replicas_to_write
}
