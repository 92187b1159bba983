//! The server as a script sees it: which of its commands are allowed, and how they run.
//!
//! The checks are those that a client meets, in Redis's order for scripts. Two of them depend on
//! the run: memory, replicas and disk are only checked before the first write, because a script
//! cannot be stopped half way; and a script that declares flags stays in one slot unless they allow
//! more.

use alloc::{string::String, vec::Vec};

use super::{
    super::{same, transaction},
    info,
};
use crate::{
    cluster::state::ClusterState,
    id::ClientId,
    io::Level,
    server::{
        Ctx,
        command::{
            Command, Outcome, dispatch,
            refusals::Refused,
            route, statistics,
            table::{self, flag},
        },
        resp::{Protocol, ReplyBuf},
        rules::persistence,
        script::{ScriptFlags, ScriptHost, WhileBusy},
        session::Replies,
    },
    slot::Slot,
};

const BUSY: &[u8] = b"-BUSY Redis is busy running a script. You can only call SCRIPT KILL or \
    SHUTDOWN NOSAVE.\r\n";
const UNKILLABLE: &[u8] = b"-UNKILLABLE Sorry the script already executed write commands against \
    the dataset. You can either wait the script termination or kill the server in a hard way using \
    the SHUTDOWN NOSAVE command.\r\n";
pub(super) const FEW_REPLICAS: &str = "NOREPLICAS Not enough good replicas to write.";

/// One run of a script, as its server keeps it.
pub(super) struct Host<'h, 'c> {
    ctx: &'h mut Ctx<'c>,
    cluster: &'h mut ClusterState,
    client: ClientId,
    promise: ScriptFlags,
    /// It was called by a command that only reads, or declares that it only reads.
    only_reads: bool,
    /// Memory was short when it began.
    was_full: bool,
    has_written: bool,
    /// The slot that it is in, in a cluster.
    slot: Option<Slot>,
    reply: ReplyBuf,
    /// What the driver is told when it has ended.
    pub outcome: Outcome,
}

impl<'h, 'c> Host<'h, 'c> {
    pub(super) fn new(
        ctx: &'h mut Ctx<'c>,
        cluster: &'h mut ClusterState,
        client: ClientId,
        slot: Option<Slot>,
        promise: ScriptFlags,
        only_reads: bool,
    ) -> Self {
        let was_full = info::is_full(ctx.state);
        let only_reads = only_reads || promise.no_writes;
        Self {
            ctx,
            cluster,
            client,
            promise,
            only_reads,
            was_full,
            has_written: false,
            slot,
            reply: ReplyBuf::new(),
            outcome: Outcome::Done,
        }
    }

    fn check(&mut self, command: &'static Command, words: &[&[u8]]) -> Result<(), String> {
        let ctx = &*self.ctx;
        let config = &ctx.state.config;
        if !command.takes(words.len()) {
            return Err("ERR Wrong number of args calling Redis command from script".into());
        }
        if command.is(flag::NOSCRIPT) && !ctx.state.scripts.may_do_all {
            return Err("ERR This Redis command is not allowed from script".into());
        }
        if ctx.state.is_replica()
            && !ctx.state.repl.link_is_up()
            && !config.replica_serve_stale_data
            && !command.is(flag::STALE)
        {
            return Err("ERR Can not execute the command on a stale replica".into());
        }
        if self.only_reads && command.is(flag::WRITE | flag::MAY_REPLICATE) {
            return Err("ERR Write commands are not allowed from read-only scripts.".into());
        }
        if command.is(flag::WRITE) && !self.has_written {
            if ctx.state.is_replica() && config.replica_read_only {
                return Err("READONLY You can't write against a read only replica.".into());
            }
            if !ctx.state.persist.is_healthy()
                && let Some(text) = persistence::refusal(ctx)
            {
                return Err(text);
            }
            if has_few_replicas(ctx) {
                return Err(FEW_REPLICAS.into());
            }
        }
        if command.is(flag::DENYOOM)
            && self.was_full
            && !self.has_written
            && !self.promise.allow_oom
        {
            return Err("OOM command not allowed when used memory > 'maxmemory'.".into());
        }
        if command.is(flag::WRITE) {
            if self.moves_away(command, words) {
                return Err("TRYAGAIN Script attempted to write a key that is on its way to \
                            another node"
                    .into());
            }
            self.has_written = true;
        }
        self.check_slot(command, words)
    }

    /// Unlike in Redis, MIGRATE does not block the node, so a script may use a key that is on its
    /// way to another node and that it has not named beforehand.
    fn moves_away(&self, command: &'static Command, words: &[&[u8]]) -> bool {
        let pauses = &self.ctx.state.pauses;
        pauses.any_moving()
            && (command.keys.is_empty()
                || command
                    .key_places(words)
                    .filter_map(|(at, _)| words.get(at))
                    .any(|key| pauses.is_moving(key)))
    }

    fn check_slot(&mut self, command: &'static Command, words: &[&[u8]]) -> Result<(), String> {
        let state = &*self.ctx.state;
        if !state.config.cluster_enabled || command.keys.is_empty() {
            return Ok(());
        }
        let readonly = state.sessions.get(&self.client).is_some_and(|session| session.readonly);
        let requests = [(command, words)];
        let query = route::Query::new(&requests, readonly, state.scripts.asking);
        let slot = match route::judge(state, self.cluster, self.ctx.now.wall, &query) {
            route::Verdict::Here(slot) => slot,
            route::Verdict::Elsewhere(why) => {
                return Err(match why {
                    route::Refusal::DownReadsOnly(_) => {
                        "ERR Script attempted to execute a write command while the cluster is down \
                         and readonly"
                    }
                    route::Refusal::Down(_) => {
                        "ERR Script attempted to execute a command while the cluster is down"
                    }
                    route::Refusal::CrossSlot { .. }
                    | route::Refusal::Unassigned(_)
                    | route::Refusal::TryAgain(_)
                    | route::Refusal::Offered(_)
                    | route::Refusal::Ask(..)
                    | route::Refusal::Moved(..) => {
                        "ERR Script attempted to access a non local key in a cluster node"
                    }
                }
                .into());
            }
        };
        // Scripts that declare no flags may touch any slot of this node.
        if !self.promise.declared || self.promise.allow_cross_slot {
            return Ok(());
        }
        match (self.slot, slot) {
            (Some(mine), Some(other)) if mine != other => {
                Err("ERR Script attempted to access keys that do not hash to the same slot".into())
            }
            (None, Some(_)) => {
                self.slot = slot;
                Ok(())
            }
            _ => Ok(()),
        }
    }
}

impl ScriptHost for Host<'_, '_> {
    fn call(&mut self, words: &[&[u8]], protocol: Protocol) -> Result<&[u8], String> {
        let mut spare = Vec::new();
        let usual = self.ctx.state.config.renamed.usual(words, &mut spare);
        let found = usual.map_or(Err(table::Unknown::Command), table::lookup);
        let words = usual.unwrap_or(words);
        let checked = match found {
            Ok(command) => self.check(command, words).map(|()| command),
            Err(_) => Err("ERR Unknown Redis command called from script".into()),
        };
        let command = match checked {
            Ok(command) => command,
            Err(text) => {
                let line = alloc::format!("-{text}");
                statistics::refused(self.ctx, found.ok(), line.as_bytes());
                return Err(text);
            }
        };
        if command.is(flag::WRITE | flag::READONLY) {
            self.ctx.out.touch();
        }
        self.reply.clear();
        self.reply.set_protocol(protocol);
        let (ctx, client) = (&mut *self.ctx, self.client);
        let outcome =
            dispatch::run_queued(ctx, self.cluster, client, command, words, &mut self.reply);
        self.outcome = match (self.outcome, outcome) {
            (Outcome::Close, _) | (_, Outcome::Close) => Outcome::Close,
            (Outcome::AfterPersist, _) | (_, Outcome::AfterPersist) => Outcome::AfterPersist,
            (outcome, _) => outcome,
        };
        Ok(self.reply.as_bytes())
    }

    fn may(&mut self, words: &[&[u8]]) -> Option<bool> {
        // There is one user, who may do anything.
        let mut spare = Vec::new();
        table::lookup(self.ctx.state.config.renamed.usual(words, &mut spare)?).ok().map(|_| true)
    }

    fn log(&mut self, level: Level, line: &[u8]) {
        self.ctx.out.log(level, || String::from_utf8_lossy(line).into_owned());
    }

    fn while_busy(&mut self, client: ClientId, words: &[&[u8]]) -> WhileBusy {
        let state = &mut *self.ctx.state;
        let mut spare = Vec::new();
        let Some(words) = state.config.renamed.usual(words, &mut spare) else {
            return WhileBusy::Later;
        };
        let locks = !state.config.requirepass.is_empty();
        let (Ok(command), Some(session)) = (table::lookup(words), state.sessions.get_mut(&client))
        else {
            return WhileBusy::Later;
        };
        // Replicas get no replies, nor do clients that switched them off (CLIENT REPLY).
        let is_apart = session.is_replica || session.replies != Replies::On;
        if is_apart || client == self.client || !command.takes(words.len()) {
            return WhileBusy::Later;
        }
        if locks && !session.authenticated && !command.is(flag::NO_AUTH) {
            return WhileBusy::Answered(b"-NOAUTH Authentication required.\r\n".to_vec());
        }
        if command.is(flag::ALLOW_BUSY) {
            let is_queued = session.multi.is_some();
            return match (command.container, command.name) {
                ("script|", "kill") if !is_queued => self.kill(),
                ("", "multi" | "discard" | "watch" | "unwatch" | "auth" | "hello") => {
                    self.serve(client, words)
                }
                ("", "shutdown") if words.iter().any(|word| same(word, "NOSAVE")) => {
                    WhileBusy::Exit
                }
                _ => WhileBusy::Later,
            };
        }
        let in_multi = session.multi.is_some();
        let mut reply = ReplyBuf::new();
        reply.raw(BUSY);
        statistics::refused(self.ctx, Some(command), BUSY);
        if in_multi {
            let how = Refused::Here;
            transaction::refused(self.ctx, client, Some(command), how, 0, &mut reply);
        }
        WhileBusy::Answered(reply.take())
    }
}

impl Host<'_, '_> {
    /// Runs a command of another client that concerns only that client; what the script has written
    /// so far is kept apart.
    fn serve(&mut self, client: ClientId, words: &[&[u8]]) -> WhileBusy {
        let ctx = &mut *self.ctx;
        let protocol = ctx.state.sessions.get(&client).map(|session| session.protocol);
        let mut reply = ReplyBuf::with_protocol(protocol.unwrap_or_default());
        let unit = core::mem::take(&mut ctx.state.repl.unit);
        let (asking, current) = (ctx.state.scripts.asking, ctx.state.tracking.current);
        let own = core::mem::take(&mut ctx.state.tracking.own);
        let database = ctx.state.store.number();
        dispatch::execute(ctx, self.cluster, client, words, &mut reply);
        ctx.state.scripts.asking = asking;
        ctx.state.tracking.current = current;
        ctx.state.tracking.own = own;
        ctx.state.store.select(database);
        ctx.state.repl.unit = unit;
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
pub(super) fn has_few_replicas(ctx: &Ctx<'_>) -> bool {
    let config = &ctx.state.config;
    !ctx.state.is_replica()
        && config.min_replicas_to_write > 0
        && config.min_replicas_max_lag_s > 0
        && ctx.state.repl.good_replicas(config, ctx.now.mono) < config.min_replicas_to_write
}
