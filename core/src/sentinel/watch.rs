//! The interface through which a node drives its sentinel.
//!
//! Only [`crate::Node::sentinel`] names the concrete type, so a program that starts no sentinels
//! does not link their code.

use alloc::boxed::Box;
use core::fmt;

use super::{
    Ctx, commands, links, resolve, scripts,
    state::State,
    tick,
    view::{self, SentinelView},
};
use crate::{
    cluster::state::ClusterState,
    id::ClientId,
    io::{Image, Input, Outbox},
    server::{
        command::{Args, Outcome},
        resp::ReplyBuf,
        state::ServerState,
    },
    time::{Instant, Now},
};

/// The sentinel part of a node.
pub(crate) trait Sentinel: fmt::Debug + Send + Sync {
    /// Handles an input. Returns `true` if the node has nothing more to do with it.
    fn handle(
        &mut self,
        now: Now,
        input: &Input<'_>,
        server: &mut ServerState,
        out: &mut Outbox,
    ) -> bool;

    /// Runs one command of a client and appends its reply.
    fn execute(
        &mut self,
        now: Now,
        node: (&mut ClusterState, &mut ServerState, &mut Outbox),
        client: ClientId,
        args: Args<'_>,
        reply: &mut ReplyBuf,
    ) -> Outcome;

    /// Returns the new contents of the configuration file, if it needs saving.
    fn save(&mut self) -> Option<Image>;

    /// When the next tick is due.
    fn next_tick(&self) -> Instant;

    /// A snapshot of the sentinel's state.
    fn view(&self) -> SentinelView;

    /// Clones the sentinel, so that a node can be cloned.
    fn clone_box(&self) -> Box<dyn Sentinel>;
}

impl Sentinel for State {
    fn handle(
        &mut self,
        now: Now,
        input: &Input<'_>,
        server: &mut ServerState,
        out: &mut Outbox,
    ) -> bool {
        let ctx = &mut Ctx { now, state: self, server, out };
        match *input {
            Input::Wake if now.mono >= ctx.state.next_tick => {
                tick::tick(ctx);
                false
            }
            Input::LinkUp { link, local } => links::on_link_up(ctx, link, local),
            Input::Stream { link, bytes } => links::on_data(ctx, link, bytes),
            Input::LinkDown { link, .. } => links::on_link_down(ctx, link),
            Input::Resolved { host, ip } => {
                resolve::on_resolved(ctx, host, ip);
                true
            }
            Input::Script { id, report } => {
                scripts::on_report(ctx, id, report);
                true
            }
            _ => false,
        }
    }

    fn execute(
        &mut self,
        now: Now,
        (cluster, server, out): (&mut ClusterState, &mut ServerState, &mut Outbox),
        client: ClientId,
        args: Args<'_>,
        reply: &mut ReplyBuf,
    ) -> Outcome {
        commands::execute(&mut Ctx { now, state: self, server, out }, cluster, client, args, reply)
    }

    fn save(&mut self) -> Option<Image> {
        self.take_config_image()
    }

    fn next_tick(&self) -> Instant {
        self.next_tick
    }

    fn view(&self) -> SentinelView {
        view::from_state(self)
    }

    fn clone_box(&self) -> Box<dyn Sentinel> {
        Box::new(self.clone())
    }
}

impl Clone for Box<dyn Sentinel> {
    fn clone(&self) -> Self {
        self.clone_box()
    }
}
