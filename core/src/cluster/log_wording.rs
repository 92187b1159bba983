//! The wording of log lines in newer versions of Redis and Valkey.
//!
//! `explain/log.rs` has the lines of Redis 7.0. Later versions add the human node name in brackets
//! after each node ID (Valkey falls back to the address), and use the level `warning` only for
//! problems. Valkey says "primary", and adds details to some lines.
//!
//! Facts: what Redis 8.8 and Valkey 9.1 print.

use alloc::{format, string::String};

use super::{Ctx, state::Peer};
use crate::{
    config::Wording,
    explain::{ManualStep, Reason, VoteRefusal},
    id::{ClientId, NodeId},
    io::Level,
};

/// Valkey's error for a slot migration from or to a replica.
pub(crate) const ONLY_MASTERS: &str = "Slot migration can only be used on primary nodes.";
/// Valkey's state name for an import that a replica knows of through its master.
pub(crate) const AT_MASTER: &str = "occurring-on-primary";

impl Ctx<'_> {
    /// Records a decision, and logs it in the wording of the emulated version.
    pub(crate) fn because(&mut self, reason: Reason) {
        let wording = self.behavior().wording;
        if wording == Wording::Redis7 {
            return self.out.because(reason);
        }
        let is_valkey = wording == Wording::Valkey;
        if let Some((level, mut line)) = reason.log_line() {
            let mut level =
                if is_problem(&reason) { level } else { self.progress_level().min(level) };
            if is_valkey {
                apply_valkey_wording(self, &reason, &mut level, &mut line);
            }
            if has_brackets(&reason, is_valkey) {
                line = add_brackets(self, &line, is_valkey);
            }
            // Redis omits the brackets in this line.
            replace_last(&mut line, "(): can't", ": can't");
            self.out.log(level, || line);
        }
        if let Reason::Serving(verdict) = &reason
            && is_valkey
            && !verdict.ok
        {
            let line = if verdict.reachable < verdict.needed {
                "Cluster is currently down: I am part of a minority partition."
            } else {
                "Cluster is currently down: At least one hash slot is not served by any available node. \
                 Please check the 'cluster-require-full-coverage' configuration."
            };
            self.out.log(Level::Warning, || line.into());
        }
        self.out.because_if(|| reason);
    }

    /// Logs a line that names nodes and is not a decision, with the brackets of this node's version.
    pub(crate) fn log_about_nodes(&mut self, level: Level, line: String) {
        let line = match self.behavior().wording {
            Wording::Redis7 => line,
            Wording::Redis8 => add_brackets(self, &line, false),
            Wording::Valkey => add_brackets(self, &line, true),
        };
        self.out.log(level, || line);
    }

    /// The log level of a successful failover step.
    pub(crate) fn progress_level(&self) -> Level {
        if self.behavior().wording == Wording::Redis7 { Level::Warning } else { Level::Notice }
    }
}

fn is_problem(reason: &Reason) -> bool {
    match reason {
        Reason::Serving(verdict) => !verdict.ok,
        Reason::Vote(verdict) => verdict.refused.is_some(),
        Reason::Manual(verdict) => verdict.step == ManualStep::TimedOut,
        _ => false,
    }
}

const fn has_brackets(reason: &Reason, is_valkey: bool) -> bool {
    match reason {
        Reason::HandshakeDone { .. } => false,
        Reason::Suspected { .. } | Reason::UpdateSent { .. } | Reason::Migration(_) => is_valkey,
        _ => true,
    }
}

/// Applies Valkey's changes to a log line and its level.
fn apply_valkey_wording(ctx: &Ctx<'_>, reason: &Reason, level: &mut Level, line: &mut String) {
    let cluster = &*ctx.cluster;
    match reason {
        // A voter looks for a majority instead.
        Reason::Suspected { .. } if !cluster.me().is_voter() => {
            *level = Level::Notice;
            replace_last(line, "*** ", "");
            replace_last(line, "failing", "failing.");
        }
        Reason::ElectionDelayed(delay) => {
            replace_last(line, ", ", &format!(", primary rank #{}, ", delay.master_rank));
        }
        Reason::VotesAsked { .. } => {
            replace_last(
                line,
                ".",
                &format!(", node config epoch is {}", cluster.advertised_epoch(cluster.me())),
            );
        }
        Reason::Vote(verdict) => match verdict.refused {
            Some(VoteRefusal::StaleClaim { .. }) => {
                replace_last(line, "reqEpoch", "reqConfigEpoch");
            }
            Some(VoteRefusal::NotReplica | VoteRefusal::MasterUnknown | VoteRefusal::MasterUp) => {
                replace_last(line, ": ", &format!(" for epoch {}: ", verdict.request_epoch));
            }
            _ => {}
        },
        Reason::Demoted(demotion) if !demotion.followed => {
            replace_last(line, " of ", " of node ");
            // The new master has either inherited the shard ID or announced its own.
            if let Some(master) = peer(ctx, demotion.of) {
                line.push_str(" in shard ");
                line.push_str(master.shard.as_str());
            }
        }
        _ => {}
    }
}

/// Replaces the last `old`, if there is one.
fn replace_last(line: &mut String, old: &str, new: &str) {
    if let Some(at) = line.rfind(old) {
        line.replace_range(at..at + old.len(), new);
    }
}

fn peer<'a>(ctx: &'a Ctx<'_>, id: NodeId) -> Option<&'a Peer> {
    ctx.cluster.peers.get(ctx.cluster.peers.find(id)?)
}

/// Adds brackets after each node ID. Shard IDs look the same, but get none.
fn add_brackets(ctx: &Ctx<'_>, line: &str, with_address: bool) -> String {
    let mut result = String::new();
    for word in line.split(' ') {
        let (name, rest) = word.split_at_checked(40).unwrap_or((word, ""));
        let node = NodeId::from_bytes(name.as_bytes()).filter(|_| !result.ends_with("shard "));
        result.push_str(name);
        if let Some(id) = node {
            result.push_str(" (");
            if let Some(addr) = peer(ctx, id).and_then(|peer| peer.endpoint.data())
                && with_address
            {
                result.push_str(&format!("{addr}"));
            }
            result.push(')');
        }
        result.push_str(rest);
        result.push(' ');
    }
    result.pop();
    result
}

/// Adds the requester (a client, or else the master) to the manual failover line just logged, as
/// Valkey does.
pub(crate) fn add_requester(ctx: &mut Ctx<'_>, client: Option<ClientId>) {
    if ctx.behavior().wording != Wording::Valkey {
        return;
    }
    for line in ctx.out.lines_mut() {
        let head = line.strip_suffix(" (user request).");
        let head = head
            .or_else(|| line.ends_with("user request accepted.").then(|| &line[..line.len() - 1]));
        *line = match (head, client) {
            (None, _) => continue,
            (Some(head), Some(client)) => format!("{head} (user request from 'id={}').", client.0),
            (Some(_), None) => "Forced failover primary request accepted.".into(),
        };
    }
}

/// Applies Valkey's term for a master to all log lines of this turn, including those of
/// replication.
pub(crate) fn apply_valkey_terms(ctx: &mut Ctx<'_>) {
    if ctx.behavior().wording != Wording::Valkey {
        return;
    }
    for line in ctx.out.lines_mut() {
        for (old, new) in [("master", "primary"), ("Master", "Primary"), ("MASTER", "PRIMARY")] {
            let mut from = 0;
            while let Some(at) = line[from..].find(old).map(|at| from + at) {
                from = at + old.len();
                // Not within a longer name, such as that of a directive or of a file.
                let (before, after) = (&line.as_bytes()[..at], &line.as_bytes()[from..]);
                if matches!(before, [] | [.., b' '])
                    && matches!(after, [] | [b'.'] | [b' ' | b':' | b')' | b',', ..])
                {
                    line.replace_range(at..from, new);
                }
            }
        }
    }
}
