//! Starts a machine's process from the files on its disk.
//!
//! A cluster node reads its nodes.conf, and a sentinel reads the configuration file that it
//! maintains. A plain server writes its configuration file on `CONFIG REWRITE`. Sentinels send that
//! command, so the server restarts in its last role.

use alloc::string::ToString as _;

use super::{HostIdx, Runs, What, world_state::Turn};
use crate::{
    Node, cluster::bus::NodeFlags, config::Config, io::Level, rng::Seed, sentinel::Start, time::Now,
};

impl Turn<'_> {
    /// Starts the process, unless it is running.
    pub(super) fn boot(&mut self, idx: HostIdx) {
        let at = self.state.now;
        let seed = self.plan.seed;
        let writes_each = !self.plan.merges_images();
        let host = self.host(idx);
        if host.node.is_some() || host.is_removed {
            return;
        }
        if writes_each {
            host.queue = crate::io::Queue::writing_each_image();
        }
        host.generation += 1;
        let now = host.clock(at);
        let seed = Seed::from_u64(
            seed ^ (u64::from(idx.0) << 32 | u64::from(host.generation))
                .wrapping_mul(0x9E37_79B9_7F4A_7C15),
        );
        self.record(Some(idx), || What::Process { up: true });
        let Some(mut node) = self.create_node(idx, seed, now) else {
            let line = "Unrecoverable error: corrupted cluster config file.";
            self.log(idx, Level::Warning, line.into());
            self.record(Some(idx), || What::Process { up: false });
            return;
        };
        if !self.load_data(idx, &mut node, now) {
            let line = "Fatal error loading the DB, check server logs. Exiting.";
            self.log(idx, Level::Warning, line.into());
            self.record(Some(idx), || What::Process { up: false });
            return;
        }
        if let Runs::Known(known) = &self.state.hosts[usize::from(idx.0)].runs
            && !known.is_stale
            && self.state.hosts[usize::from(idx.0)].generation == 1
        {
            // A pasted node was already running before the simulation started.
            node.assume_synced(now, self.out);
        }
        if let Some(other) = self.state.hosts.iter().find_map(|host| host.node.as_ref()) {
            node.share_slots(other);
        }
        self.state.hosts_by_id.insert(node.id(), idx);
        self.host(idx).node = Some(node);
        self.state.trace.word(u64::from(idx.0) << 8 | 1);
        self.flush_effects(idx);
    }

    /// Creates the machine's node. Returns `None` if its file cannot be parsed.
    fn create_node(&mut self, idx: HostIdx, seed: Seed, now: Now) -> Option<Node> {
        let host = &self.state.hosts[usize::from(idx.0)];
        let (port, image) = (host.port, host.disk.image.clone());
        match host.runs {
            Runs::Stranger | Runs::Member | Runs::Known(_) => {
                let saved_config = host.disk.directives.as_deref();
                let mut config = Config { port, ..saved_config.unwrap_or(self.config).clone() };
                if let (Runs::Known(known), None) = (&host.runs, saved_config) {
                    config.cluster_replica_no_failover |=
                        known.flags.contains(NodeFlags::NOFAILOVER);
                }
                match image {
                    Some(image) => Node::restore(&image, config, seed, now, self.out).ok(),
                    None => Some(Node::new(config, seed, now, self.out)),
                }
            }
            Runs::Single => {
                let saved_config = host.disk.directives.as_deref().cloned();
                let config = saved_config.unwrap_or_else(|| self.initial_config(idx));
                Some(Node::new(config, seed, now, self.out))
            }
            Runs::Sentinel { .. } if cfg!(feature = "sentinel") => {
                let start = Start::split(&image?).0;
                let Config { loglevel, broken, .. } = *self.config;
                let config = Config { port, loglevel, broken, ..Config::default() };
                Node::sentinel(config, &start, seed, now).ok()
            }
            Runs::Sentinel { .. } => None,
        }
    }

    /// The initial configuration of a server outside a cluster.
    fn initial_config(&self, idx: HostIdx) -> Config {
        let port = self.state.hosts[usize::from(idx.0)].port;
        let master = self.plan.nodes.get(usize::from(idx.0)).and_then(|node| node.master);
        let master = master.and_then(|master| self.plan.nodes.get(usize::from(master.0)));
        let replicaof = master.map(|master| (super::host::IP.to_string(), master.port));
        Config { port, cluster_enabled: false, replicaof, ..self.config.clone() }
    }
}
