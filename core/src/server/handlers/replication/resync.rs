//! The master's side of PSYNC and SYNC: chooses between a partial and a full resync.
//!
//! Spec: Redis replication, PSYNC. How the whole dataset is sent is in [`super::snapshot`].

use alloc::{string::String, vec::Vec};

use super::snapshot;
use crate::{
    explain::{Reason, Resync},
    id::ClientId,
    io::{Effect, Framing, Level},
    server::{
        Ctx,
        handlers::persistence,
        repl::{Repl, ReplId, ReplconfInfo, Replica, ReplicaName, Stage},
        resp,
    },
};

/// A replica's synchronization request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SyncRequest {
    /// Legacy SYNC: no `+FULLRESYNC` line, and no ACKs afterwards.
    Sync,
    /// `PSYNC <id> <offset>`; `?` asks for a snapshot in any case.
    Psync {
        /// The replication ID as received.
        id: String,
        /// The first byte wanted.
        offset: i64,
    },
}

/// Why a synchronization request is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SyncError {
    /// The client is already a replica. Redis sends no reply.
    AlreadyReplica,
    /// This node is a replica whose master link is down.
    NoMasterLink,
    /// A FAILOVER is in progress.
    FailoverInProgress,
}

/// Attaches `client` as a replica.
pub(crate) fn attach(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    request: &SyncRequest,
) -> Result<(), SyncError> {
    let repl = &ctx.state.repl;
    if repl.replicas.contains(client) {
        return Err(SyncError::AlreadyReplica);
    }
    if repl.failover.is_some() {
        return Err(SyncError::FailoverInProgress);
    }
    if repl.has_master() && !repl.link_is_up() {
        return Err(SyncError::NoMasterLink);
    }
    let replconf = repl.replconf.get(&client).cloned().unwrap_or_default();
    let name = replica_name(ctx, client, &replconf);
    ctx.out.log(Level::Notice, || alloc::format!("Replica {name} asks for synchronization"));

    let resync = judge_request(ctx, request, &name);
    let port = name.port;
    let stage = match resync {
        Resync::Partial { from, .. } => {
            let bytes = partial_resync(ctx, from, replconf.psync2, &name);
            ctx.out.push(Effect::Reply { client, bytes });
            Stage::Online
        }
        Resync::FullAsked | Resync::FullOtherHistory | Resync::FullOutsideBacklog { .. } => {
            full_resync(ctx, client, request, replconf.eof)
        }
    };
    if replconf.rdb_only {
        return Ok(());
    }
    let now = ctx.now.mono;
    let repl = &mut ctx.state.repl;
    let sends_acks = matches!(request, SyncRequest::Psync { .. });
    repl.replicas.attach(Replica {
        client,
        name,
        sends_acks,
        next_offset: repl.offset + 1,
        acked: 0,
        acked_at: now,
        stage,
        unsent: 0,
        over_soft_since: None,
    });
    repl.no_replicas_since = None;
    if repl.replicas.len() == 1 {
        repl.pinged_at = now;
    }
    repl.wake_by(now.plus_ms(1000));
    if let Some(session) = ctx.state.sessions.get_mut(&client) {
        session.is_replica = true;
    }
    ctx.out.because(Reason::Synced { replica_port: port, how: resync });
    Ok(())
}

fn replica_name(ctx: &Ctx<'_>, client: ClientId, replconf: &ReplconfInfo) -> ReplicaName {
    let session = ctx.state.sessions.get(&client);
    let socket = session.and_then(|session| session.remote);
    let ip = replconf.ip.clone().or_else(|| socket.map(|addr| alloc::format!("{}", addr.ip)));
    ReplicaName { ip: ip.unwrap_or_default(), port: replconf.port, client: client.0 }
}

/// Decides whether a replica can resume from `offset` in the history `id`.
///
/// A new replica requests offset 1 of its own random ID, which matches neither ID here.
fn judge(repl: &Repl, id: Option<ReplId>, offset: u64) -> Resync {
    let Some(id) = id else { return Resync::FullAsked };
    if !repl.knows_history(id, offset) {
        return Resync::FullOtherHistory;
    }
    match &repl.backlog {
        Some(backlog) if (backlog.first()..=backlog.end()).contains(&offset) => {
            Resync::Partial { from: offset, bytes: backlog.end() - offset }
        }
        Some(backlog) => {
            Resync::FullOutsideBacklog { asked: offset, first: backlog.first(), len: backlog.len() }
        }
        None => Resync::FullOutsideBacklog { asked: offset, first: 0, len: 0 },
    }
}

/// Chooses the kind of resync, and logs the reason for a full one.
fn judge_request(ctx: &mut Ctx<'_>, request: &SyncRequest, name: &ReplicaName) -> Resync {
    let SyncRequest::Psync { id, offset } = request else { return Resync::FullAsked };
    if id.starts_with('?') {
        let line = || alloc::format!("Full resync requested by replica {name}");
        ctx.out.log(Level::Notice, line);
        return Resync::FullAsked;
    }
    let repl = &ctx.state.repl;
    // Treat an invalid ID as a mismatch.
    let history = Some(ReplId::from_bytes(id.as_bytes()).unwrap_or(ReplId::NONE));
    let resync = judge(repl, history, u64::try_from(*offset).unwrap_or(0));
    match resync {
        Resync::FullOtherHistory => log_id_mismatch(ctx, id, *offset),
        Resync::FullOutsideBacklog { .. } => {
            ctx.out.log(Level::Notice, || {
                alloc::format!(
                    "Unable to partial resync with replica {name} for lack of backlog (Replica \
                     request was: {offset})."
                )
            });
            if u64::try_from(*offset).is_ok_and(|offset| offset > repl.offset + 1) {
                ctx.out.log(Level::Warning, || {
                    alloc::format!(
                        "Warning: replica {name} tried to PSYNC with an offset that is greater \
                         than the master replication offset."
                    )
                });
            }
        }
        Resync::Partial { .. } | Resync::FullAsked => {}
    }
    resync
}

fn log_id_mismatch(ctx: &mut Ctx<'_>, asked: &str, offset: i64) {
    let Repl { id, secondary, .. } = &ctx.state.repl;
    ctx.out.log(Level::Notice, || match secondary {
        Some((old, end)) if old.as_str() == asked => alloc::format!(
            "Partial resynchronization not accepted: Requested offset for second ID was {offset}, \
             but I can reply up to {end}"
        ),
        _ => alloc::format!(
            "Partial resynchronization not accepted: Replication ID mismatch (Replica asked for \
             '{asked}', my replication IDs are '{id}' and '{}')",
            secondary.map_or(ReplId::NONE, |(id, _)| id)
        ),
    });
}

/// Builds `+CONTINUE`, followed by the bytes that the replica missed.
fn partial_resync(ctx: &mut Ctx<'_>, from: u64, psync2: bool, name: &ReplicaName) -> Vec<u8> {
    let repl = &ctx.state.repl;
    let mut bytes = if psync2 {
        alloc::format!("+CONTINUE {}\r\n", repl.id).into_bytes()
    } else {
        b"+CONTINUE\r\n".to_vec()
    };
    let head = bytes.len();
    if let Some(backlog) = &repl.backlog {
        backlog.copy_from(from, &mut bytes);
    }
    let sent = bytes.len() - head;
    ctx.state.stats.sync_partial_ok += 1;
    ctx.out.log(Level::Notice, || {
        alloc::format!(
            "Partial resynchronization request from {name} accepted. Sending {sent} bytes of \
             backlog starting from offset {from}."
        )
    });
    bytes
}

/// Sends `+FULLRESYNC` and a snapshot.
fn full_resync(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    request: &SyncRequest,
    supports_eof: bool,
) -> Stage {
    if matches!(request, SyncRequest::Psync { id, .. } if !id.starts_with('?')) {
        ctx.state.stats.sync_partial_err += 1;
    }
    ctx.state.stats.sync_full += 1;
    if ctx.state.repl.backlog.is_none() {
        create_backlog(ctx);
    }
    let framing = snapshot::framing(ctx, supports_eof);
    let target = if framing == Framing::Sized { "disk" } else { "replicas sockets" };
    ctx.out.log(Level::Notice, || alloc::format!("Starting BGSAVE for SYNC with target: {target}"));
    let dataset = persistence::freeze(ctx);
    let repl = &mut ctx.state.repl;
    // The stream repeats SELECT: the replica has not seen it.
    repl.selected = None;
    let head = match request {
        SyncRequest::Psync { .. } => {
            alloc::format!("+FULLRESYNC {} {}\r\n", repl.id, repl.offset).into_bytes()
        }
        SyncRequest::Sync => Vec::new(),
    };
    let stage = snapshot::initial_stage(&framing);
    ctx.out.push(Effect::Snapshot { client, head, dataset, framing });
    stage
}

/// Creates the backlog for a master's first replica. The replication ID changes, because earlier
/// writes did not advance the offset.
fn create_backlog(ctx: &mut Ctx<'_>) {
    let repl = &mut ctx.state.repl;
    repl.id = ReplId::random(&mut ctx.state.rng);
    repl.secondary = None;
    repl.restart_backlog(&ctx.state.config);
    let id = repl.id;
    ctx.out.log(Level::Notice, || {
        alloc::format!(
            "Replication backlog created, my new replication IDs are '{id}' and '{}'",
            ReplId::NONE
        )
    });
}

/// Parses the arguments of PSYNC; `None` if the offset is not a number.
pub(crate) fn parse_psync(id: &[u8], offset: &[u8]) -> Option<SyncRequest> {
    let offset = resp::parse_i64(offset)?;
    Some(SyncRequest::Psync { id: String::from_utf8_lossy(id).into_owned(), offset })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        config::Config,
        rng::{Rng, Seed},
    };

    fn id(letter: u8) -> ReplId {
        ReplId::from_bytes(&[letter; 40]).expect("letters")
    }

    #[test]
    fn resyncs_are_granted_by_history_and_backlog() {
        let mut repl = Repl::new(&mut Rng::new(Seed::from_u64(1)));
        let ask = |repl: &Repl, id, offset| judge(repl, Some(id), offset);
        assert_eq!(judge(&repl, None, 5), Resync::FullAsked);
        // Without a backlog nothing is granted, not even to its own id.
        let outside = Resync::FullOutsideBacklog { asked: 1, first: 0, len: 0 };
        assert_eq!(ask(&repl, repl.id, 1), outside);

        repl.offset = 100;
        repl.restart_backlog(&Config::default());
        repl.append(&[0; 50]);
        assert_eq!(repl.offset, 150);
        assert_eq!(ask(&repl, repl.id, 101), Resync::Partial { from: 101, bytes: 50 });
        assert_eq!(ask(&repl, repl.id, 151), Resync::Partial { from: 151, bytes: 0 });
        for asked in [0, 1, 100, 152, u64::MAX] {
            let outside = Resync::FullOutsideBacklog { asked, first: 101, len: 50 };
            assert_eq!(ask(&repl, repl.id, asked), outside);
        }
        // A new replica sends its own ID, and the null ID never matches.
        assert_eq!(ask(&repl, id(b'b'), 1), Resync::FullOtherHistory);
        assert_eq!(ask(&repl, ReplId::NONE, 101), Resync::FullOtherHistory);

        // After a promotion the old history is good up to the byte after the switch.
        let old = repl.id;
        repl.shift_id(id(b'c'));
        repl.append(&[0; 10]);
        assert_eq!(repl.secondary, Some((old, 151)));
        assert_eq!(ask(&repl, old, 151), Resync::Partial { from: 151, bytes: 10 });
        assert_eq!(ask(&repl, old, 152), Resync::FullOtherHistory);
        assert_eq!(ask(&repl, id(b'c'), 152), Resync::Partial { from: 152, bytes: 9 });
    }
}
