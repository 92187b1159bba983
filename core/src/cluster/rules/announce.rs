//! The address and flags that this node announces.
//!
//! `cluster-announce-*` and `cluster-replica-no-failover` are kept in this node's own entry of the
//! table, where headers, gossip of others and `CLUSTER NODES` read them; CONFIG SET changes them at
//! run time.
//!
//! Facts: Redis 7.0 behaviour.

use crate::{cluster::state::ClusterState, config::Config};

/// Copies the directives into this node's own entry; true if anything changed there.
pub(crate) fn apply_config(cluster: &mut ClusterState, config: &Config) -> bool {
    let (port, cport) = super::send::announced_ports(config);
    let me = cluster.me_mut();
    let before = (me.endpoint.clone(), me.nofailover);
    me.endpoint.port = port;
    me.endpoint.cport = cport;
    if config.cluster_announce_ip.is_some() {
        me.endpoint.ip = config.cluster_announce_ip;
    }
    me.endpoint.hostname.clone_from(&config.cluster_announce_hostname);
    me.nofailover = config.cluster_replica_no_failover;
    before != (me.endpoint.clone(), me.nofailover)
}

/// Applies a CONFIG SET to this node's own entry.
pub(crate) fn config_changed(cluster: &mut ClusterState, config: &Config, announced: bool) {
    if announced && config.cluster_announce_ip.is_none() {
        // No longer announced: learned again from the next node that connects to this one.
        cluster.me_mut().endpoint.ip = None;
    }
    if apply_config(cluster, config) {
        cluster.pending.write();
        cluster.pending.serving = true;
    }
}
