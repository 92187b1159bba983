//! Builds a node's snapshot from its replies, so that real and simulated nodes can be drawn alike.
//!
//! It uses four read-only commands: `CLUSTER NODES`, `CLUSTER INFO`, `INFO replication` and `TIME`.
//! They do not show the last vote, failure reports or scheduled elections, so those fields stay
//! empty. `TIME` is needed because `CLUSTER NODES` uses the node's own clock.

use alloc::{string::String, vec::Vec};

use crate::{
    cluster::{
        bus::NodeFlags,
        nodes_conf::syntax::{self, NodeLine},
    },
    epoch::Epoch,
    explain::ServingVerdict,
    node::{Health, MasterLink, PeerView, ReplView, Snapshot},
    time::Instant,
};

/// The most nodes read from a reply, to bound memory. No real cluster is larger.
const NODES_MAX: usize = 1000;

/// The replies of one node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RemoteSnapshot {
    /// `CLUSTER NODES`
    pub nodes: String,
    /// `CLUSTER INFO`
    pub info: String,
    /// `INFO replication`
    pub replication: String,
    /// `TIME`, in milliseconds.
    pub time_ms: u64,
}

// Its name in earlier releases.
pub use self::RemoteSnapshot as Told;

impl RemoteSnapshot {
    /// Builds the snapshot from replies that were received at `now`.
    ///
    /// # Errors
    /// No readable line of `CLUSTER NODES` has the `myself` flag.
    pub fn snapshot(&self, now: Instant) -> Result<Snapshot, String> {
        let mut lines: Vec<NodeLine> = syntax::answer(&self.nodes).take(NODES_MAX).collect();
        let at = lines
            .iter()
            .position(NodeLine::is_myself)
            .ok_or("no line of CLUSTER NODES is its own")?;
        lines[..=at].rotate_right(1);
        let me = &lines[0];
        let epoch = |name| Epoch(field(&self.info, name).and_then(|n| n.parse().ok()).unwrap_or(0));
        let serving = ServingVerdict {
            ok: field(&self.info, "cluster_state") == Some("ok"),
            uncovered: 0,
            failed: 0,
            reachable: 0,
            needed: 0,
            full_coverage: true,
        };
        Ok(Snapshot {
            id: me.id,
            current_epoch: epoch("cluster_current_epoch"),
            config_epoch: me.config_epoch,
            last_vote_epoch: Epoch::default(),
            serving,
            migrating: me.migrating.clone(),
            importing: me.importing.clone(),
            moves: Vec::new(),
            election: None,
            repl: self.repl(now),
            keys: 0,
            node_timeout_ms: 0,
            peers: lines.iter().map(|line| self.peer(line, now)).collect(),
        })
    }

    fn peer(&self, line: &NodeLine, now: Instant) -> PeerView {
        let is = |flag| line.flags.contains(flag);
        // 0 means never.
        let at = |unix_ms: u64| {
            (unix_ms > 0).then(|| now.minus_ms(self.time_ms.saturating_sub(unix_ms)))
        };
        PeerView {
            id: line.id,
            addr: line.endpoint.data(),
            cport: line.endpoint.cport,
            master: line.master,
            is_replica: is(NodeFlags::REPLICA),
            health: Health::of(line),
            reporters: Vec::new(),
            failed_at: None,
            handshake: is(NodeFlags::HANDSHAKE),
            noaddr: is(NodeFlags::NOADDR),
            nofailover: is(NodeFlags::NOFAILOVER),
            ping_sent: at(line.ping_sent_ms),
            pong_received: at(line.pong_recv_ms),
            config_epoch: line.config_epoch,
            linked: line.connected,
            slots: line.slots.clone(),
            offset: 0,
        }
    }

    fn repl(&self, now: Instant) -> ReplView {
        let value = |name| field(&self.replication, name);
        let number = |name| value(name).and_then(|n| n.parse::<u64>().ok());
        // The prefix of a replication ID. All zeros means none.
        let history = |name| {
            let head = value(name)?.as_bytes().first_chunk::<8>()?;
            (head != b"00000000").then(|| u64::from_be_bytes(*head))
        };
        let is_replica = value("role") == Some("slave");
        let link = match (is_replica, value("master_link_status")) {
            (false, _) => MasterLink::None,
            (true, Some("up")) => MasterLink::Up,
            (true, _) if number("master_sync_in_progress") == Some(1) => MasterLink::Syncing,
            // -1 means never.
            (true, _) => match number("master_link_down_since_seconds") {
                Some(seconds) => MasterLink::Down(now.minus_ms(seconds.saturating_mul(1000))),
                None => MasterLink::Syncing,
            },
        };
        let offset = if is_replica { "slave_repl_offset" } else { "master_repl_offset" };
        ReplView {
            histories: (history("master_replid").unwrap_or(0), history("master_replid2")),
            offset: number(offset).unwrap_or(0),
            link,
            backlog: number("repl_backlog_first_byte_offset")
                .zip(number("repl_backlog_histlen"))
                .filter(|_| number("repl_backlog_active") == Some(1)),
            replicas: Vec::new(),
        }
    }
}

impl Health {
    /// The health that a line of `CLUSTER NODES` shows.
    #[must_use]
    pub const fn of(line: &NodeLine) -> Self {
        match (line.is(NodeFlags::FAIL), line.is(NodeFlags::PFAIL)) {
            (true, _) => Self::Fail,
            (false, true) => Self::Pfail,
            (false, false) => Self::Ok,
        }
    }
}

/// The value of `name:value` in the lines of an INFO.
fn field<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(':')).map(str::trim)
}
