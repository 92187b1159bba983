//! The CLUSTER subcommands that change membership, roles and epochs.

use core::net::IpAddr;

use super::{arg_at, node_at, ok_after_save};
use crate::{
    cluster::{
        log_wording,
        rules::{
            epoch,
            follow::{self, Cause},
            forget as forgetting, manual, meet as meeting,
        },
        state::{Peer, PeerIdx},
    },
    epoch::Epoch,
    explain::ManualMode,
    id::NodeId,
    io::{Effect, Level, Notice},
    server::{
        Ctx,
        command::Call,
        handlers::{replication, watch},
        resp::parse_i64,
    },
};

/// `CLUSTER MEET ip port [cport]`
pub(crate) fn meet(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let text = |n| alloc::string::String::from_utf8_lossy(arg_at(call, n)).into_owned();
    let (host, port_text) = (text(2), text(3));
    let number = |n: usize| parse_i64(arg_at(call, n));
    let Some(port) = number(3) else {
        return call
            .reply
            .error_fmt(format_args!("ERR Invalid TCP base port specified: {port_text}"));
    };
    let cport = if call.args.len() == 5 { number(4) } else { Some(port.saturating_add(10_000)) };
    let Some(cport) = cport else {
        let text = text(4);
        return call.reply.error_fmt(format_args!("ERR Invalid TCP bus port specified: {text}"));
    };
    let valid = |n: i64| u16::try_from(n).ok().filter(|n| *n > 0);
    match (host.parse::<IpAddr>(), valid(port), valid(cport)) {
        (Ok(ip), Some(port), Some(cport)) => {
            meeting::start(&mut ctx.with(call.cluster), ip, port, cport, true);
            call.reply.ok();
        }
        _ => call
            .reply
            .error_fmt(format_args!("ERR Invalid node address specified: {host}:{port_text}")),
    }
}

/// `CLUSTER REPLICATE node-id`
pub(crate) fn replicate(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(master) = node_at(call, 2) else { return };
    if master == PeerIdx::ME {
        return call.reply.error("ERR Can't replicate myself");
    }
    if !call.cluster.peers.get(master).is_some_and(Peer::is_master) {
        return call.reply.error("ERR I can only replicate a master, not a replica.");
    }
    let me = call.cluster.me();
    if me.is_master() && (me.slot_count > 0 || !ctx.state.store.is_empty()) {
        return call
            .reply
            .error("ERR To set a master the node must be empty and without assigned slots.");
    }
    follow::follow(&mut ctx.with(call.cluster), master, Cause::Command);
    ok_after_save(call);
}

/// `CLUSTER FAILOVER [FORCE|TAKEOVER]`: accepted at once; the log shows the result.
pub(crate) fn failover(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    // SHUTDOWN FAILOVER reaches every replica through the stream, and names the one that takes
    // over.
    let is_shutdown_failover = call.client.is_none()
        && ctx.state.config.behavior().hands_over_at_shutdown
        && arg_at(call, 3).eq_ignore_ascii_case(b"replicaid");
    if is_shutdown_failover && arg_at(call, 4) != call.cluster.my_id().as_bytes() {
        return call.reply.ok();
    }
    if call.args.len() > 3 && !is_shutdown_failover {
        return reply_too_many_args(call, "FAILOVER");
    }
    let mode = match arg_at(call, 2) {
        option if option.is_empty() && call.args.len() == 2 => Some(ManualMode::Default),
        option if option.eq_ignore_ascii_case(b"force") => Some(ManualMode::Force),
        option if option.eq_ignore_ascii_case(b"takeover") => Some(ManualMode::Takeover),
        _ => None,
    };
    let Some(mode) = mode else { return call.syntax_error() };
    let cluster = &*call.cluster;
    if cluster.is_master() {
        return call.reply.error("ERR You should send CLUSTER FAILOVER to a replica");
    }
    let Some((at, master)) = cluster.my_master().and_then(|at| Some((at, cluster.peers.get(at)?)))
    else {
        return call.reply.error("ERR I'm a replica but my master is unknown to me");
    };
    let unreachable = master.is_failed() || master.link.id().is_none();
    if mode == ManualMode::Default && unreachable {
        return call.reply.error("ERR Master is down or failed, please use CLUSTER FAILOVER FORCE");
    }
    manual::request(&mut ctx.with(call.cluster), at, mode);
    log_wording::add_requester(&mut ctx.with(call.cluster), call.client);
    call.reply.ok();
    call.outcome = crate::server::command::Outcome::AfterPersist;
}

fn reply_too_many_args(call: &mut Call<'_>, name: &str) {
    call.reply.error_fmt(format_args!(
        "ERR unknown subcommand or wrong number of arguments for '{name}'. Try CLUSTER HELP."
    ));
}

/// `CLUSTER FORGET node-id`
pub(crate) fn forget(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    // Gossip may have removed the node already. An operator who sends FORGET to every node should
    // get no error.
    let banned = &call.cluster.banned;
    let until = NodeId::from_bytes(arg_at(call, 2)).and_then(|id| banned.get(&id));
    if ctx.state.config.behavior().spreads_forgetting
        && until.is_some_and(|until| *until > ctx.now.mono)
        && super::find_node(call.cluster, arg_at(call, 2)).is_none()
    {
        return call.reply.ok();
    }
    let Some(at) = node_at(call, 2) else { return };
    if at == PeerIdx::ME {
        return call.reply.error("ERR I tried hard but I can't forget myself...");
    }
    if call.cluster.my_master() == Some(at) {
        return call.reply.error("ERR Can't forget my master!");
    }
    forgetting::forget(&mut ctx.with(call.cluster), at);
    ok_after_save(call);
}

/// `CLUSTER SET-CONFIG-EPOCH epoch`
pub(crate) fn set_config_epoch(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(n) = parse_i64(arg_at(call, 2)) else {
        return call.reply.error("ERR value is not an integer or out of range");
    };
    let cluster = &mut *call.cluster;
    let Ok(n) = u64::try_from(n) else {
        return call.reply.error_fmt(format_args!("ERR Invalid config epoch specified: {n}"));
    };
    if cluster.peers.len() > 1 {
        return call.reply.error(
            "ERR The user can assign a config epoch only when the node does not know any other node.",
        );
    }
    if cluster.me().config_epoch != Epoch::ZERO {
        return call.reply.error("ERR Node config epoch is already non-zero");
    }
    cluster.me_mut().config_epoch = Epoch(n);
    cluster.current_epoch = cluster.current_epoch.max(Epoch(n));
    ctx.out.log(Level::Warning, || {
        alloc::format!("configEpoch set to {n} via CLUSTER SET-CONFIG-EPOCH")
    });
    call.cluster.pending.serving = true;
    ok_after_save(call);
}

/// `CLUSTER BUMPEPOCH`
pub(crate) fn bumpepoch(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (epoch, new) = epoch::bump_without_consensus(&mut ctx.with(call.cluster));
    let status = if new { "BUMPED" } else { "STILL" };
    call.reply.simple(&alloc::format!("{status} {epoch}"));
    call.outcome = crate::server::command::Outcome::AfterPersist;
}

/// `CLUSTER SAVECONFIG`
pub(crate) fn saveconfig(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    call.cluster.pending.sync();
    ok_after_save(call);
}

/// `CLUSTER RESET [SOFT|HARD]`
pub(crate) fn reset(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let option = arg_at(call, 2);
    let hard = option.eq_ignore_ascii_case(b"hard");
    if call.args.len() > 3 {
        return reply_too_many_args(call, "RESET");
    }
    if call.args.len() == 3 && !(hard || option.eq_ignore_ascii_case(b"soft")) {
        return call.reply.error("ERR syntax error");
    }
    if call.cluster.is_master() && !ctx.state.store.is_empty() {
        return call
            .reply
            .error("ERR CLUSTER RESET can't be called with master nodes containing keys");
    }
    if !call.cluster.is_master() {
        call.cluster.set_as_master(PeerIdx::ME);
        call.cluster.election.reset();
        let epoch = call.cluster.me().config_epoch;
        ctx.out.push(Effect::Notice(Notice::BecameMaster { epoch }));
        replication::unset_master(ctx);
        ctx.state.store.clear();
        watch::touch_all(ctx);
        // The old master keeps the shard ID, and this node's own ID may already name a shard, so
        // generate a new one. Using a clone of the generator leaves later random numbers unchanged.
        call.cluster.me_mut().shard = NodeId::random(&mut ctx.state.rng.clone());
    }
    manual::reset(&mut ctx.with(call.cluster));
    call.cluster.owners.migrating.clear();
    call.cluster.owners.importing.clear();
    call.cluster.unassign_all(PeerIdx::ME);
    for at in call.cluster.peers.other_indices() {
        forgetting::drop_peer(&mut ctx.with(call.cluster), at);
    }
    if hard {
        let id = NodeId::random(&mut ctx.state.rng);
        let cluster = &mut *call.cluster;
        cluster.current_epoch = Epoch::ZERO;
        cluster.last_vote_epoch = Epoch::ZERO;
        cluster.me_mut().config_epoch = Epoch::ZERO;
        cluster.peers.rename(PeerIdx::ME, id);
        ctx.out.log(Level::Warning, || "configEpoch set to 0 via CLUSTER RESET HARD".into());
        ctx.out.log(Level::Notice, || alloc::format!("Node hard reset, now I'm {id}"));
    }
    call.cluster.pending.sync();
    call.cluster.pending.serving = true;
    ok_after_save(call);
}
