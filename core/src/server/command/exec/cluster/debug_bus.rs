//! The DEBUG subcommands that drop bus messages or close bus links. Cluster tests, including those
//! of Redis, use them to create partitions.

use super::{arg_at, find_node};
use crate::{
    cluster::{bus::Kind, rules::ping},
    io::{Effect, HangupReason},
    server::{Ctx, command::Call, resp::parse_i64},
};

/// `DEBUG DROP-CLUSTER-PACKET-FILTER type`. -1, or any other invalid type, clears the filter.
pub(in crate::server::command::exec) fn drop_packet_filter(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(number) = parse_i64(arg_at(call, 2)) else {
        return call.reply.error("ERR value is not an integer or out of range");
    };
    call.cluster.drop_filter = u16::try_from(number).ok().and_then(Kind::from_number);
    call.reply.ok();
}

/// `DEBUG CLUSTERLINK KILL <to|from|all> <node-id>`
pub(in crate::server::command::exec) fn kill_links(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if !ctx.state.config.cluster_enabled {
        let line = "ERR Debug option only available for cluster mode enabled setup!";
        return call.reply.error(line);
    }
    let (direction, id) = (arg_at(call, 3), arg_at(call, 4));
    let Some(at) = find_node(call.cluster, id) else {
        let id = alloc::string::String::from_utf8_lossy(id);
        return call.reply.error_fmt(format_args!("ERR Unknown node {id}"));
    };
    let is = |name: &[u8]| direction.eq_ignore_ascii_case(name);
    let all = is(b"all");
    let mut closed = alloc::vec::Vec::new();
    if all || is(b"to") {
        let link = call.cluster.peers.get(at).and_then(|peer| peer.link.id());
        if let Some(link) = link {
            call.cluster.links.remove(link);
            ping::on_link_down(&mut ctx.with(call.cluster), at, false);
            closed.push(link);
        }
    }
    if all || is(b"from") {
        closed.extend(call.cluster.links.unbind(at));
    }
    if !(all || is(b"to") || is(b"from")) {
        let direction = alloc::string::String::from_utf8_lossy(direction);
        return call.reply.error_fmt(format_args!("ERR Unknown direction {direction}"));
    }
    for link in closed {
        ctx.out.push(Effect::Hangup { link, why: HangupReason::Unneeded });
    }
    call.reply.ok();
}
