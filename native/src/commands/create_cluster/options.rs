//! The command line of `slotscope create-cluster`.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use slotscope_core::config::Version;

use crate::processes::{action::ProcessAction, login::DEFAULT_CLUSTER_DIR};

pub(crate) const EXAMPLES: &str = "\
Examples:
  slotscope create-cluster start                  six nodes, on ports 7000 to 7005
  slotscope create-cluster create                 turn them into a cluster
  slotscope create-cluster watch                  who is master of which slots, live
  slotscope create-cluster kill 7002              then see how the others react
  slotscope create-cluster restart 7002
  slotscope create-cluster add                    a fourth master with a replica, and its share of the slots
  slotscope create-cluster add --of 7001          one more replica
  slotscope create-cluster remove 7006            its slots go to the others first
  slotscope create-cluster replace 7002           its machine is gone: an empty server takes its place
  slotscope create-cluster stop                   keeps the files, so `start` continues with the same data
  slotscope create-cluster clean                  removes the files

  slotscope create-cluster start --program redis-server      the same with real Redis
  slotscope create-cluster start --like valkey-9             Slotscope with the rules of Valkey 9
  slotscope create-cluster start --nodes 9 --port 30000

Every node has a folder of its own, with its redis.conf, its log and its data.
Passwords are read from there, or from the variable REDISCLI_AUTH.";

#[derive(Args, Clone, Debug)]
pub(crate) struct ClusterArgs {
    #[command(subcommand)]
    pub action: Action,
    /// The folder that holds a subfolder for each node.
    #[arg(long, value_name = "DIR", default_value = DEFAULT_CLUSTER_DIR, global = true)]
    pub dir: PathBuf,
    /// Port of the first node; the others follow [default: 7000, or all nodes of the folder].
    #[arg(long, global = true, value_parser = clap::value_parser!(u16).range(1..))]
    pub port: Option<u16>,
    /// How many nodes [default: 6, or all nodes of the folder].
    #[arg(long, global = true, value_parser = clap::value_parser!(u16).range(1..=500))]
    pub nodes: Option<u16>,
    /// For `create`: how many replicas each master gets [default: 1, or 0 with fewer than six nodes]. For
    /// `add`: how many the new master gets.
    #[arg(long, global = true)]
    pub replicas: Option<u16>,
    /// For `start`: cluster-node-timeout in milliseconds [default: 2000].
    #[arg(long, value_name = "MS", global = true)]
    pub node_timeout: Option<u64>,
}

#[derive(Clone, Debug, Subcommand)]
pub(crate) enum Action {
    /// Start the nodes.
    Start(StartArgs),
    /// Join the running processes into a cluster. Can be repeated if it was interrupted.
    Create,
    #[command(flatten)]
    Process(ProcessAction),
    /// Cut links between nodes: they keep running and serve clients, but cannot reach each other.
    Cut {
        /// A node, then the nodes to cut it off from [default: all].
        #[arg(value_name = "PORT", required = true)]
        ports: Vec<u16>,
    },
    /// Repair all links.
    Heal,
    /// Add a shard: a master, its replica, and its share of the slots. With --of, add one replica.
    Add(AddArgs),
    /// Remove a node from the cluster, and delete its files. A master gives its slots to the others
    /// first.
    Remove {
        /// The port of the node.
        #[arg(value_name = "PORT")]
        node: u16,
    },
    /// Replace a node whose machine is gone: the others forget it, its files are removed, and an empty one joins
    /// as a replica on the same port.
    Replace {
        /// The port of the node.
        #[arg(value_name = "PORT")]
        node: u16,
        /// The program for the new node: redis-server, valkey-server or a path [default: the old
        /// node's].
        #[arg(long, value_name = "PROGRAM")]
        program: Option<String>,
    },
}

impl Action {
    /// Whether all output of this subcommand is translated.
    pub(crate) const fn is_translated(&self) -> bool {
        match self {
            Self::Process(action) => action.is_translated(),
            Self::Add(_) | Self::Remove { .. } | Self::Replace { .. } => true,
            Self::Start(_) | Self::Create | Self::Cut { .. } | Self::Heal => false,
        }
    }
}

/// The options of `add`.
#[derive(Args, Clone, Debug)]
pub(crate) struct AddArgs {
    /// Add only a replica, for the master on this port.
    #[arg(long, value_name = "PORT")]
    pub of: Option<u16>,
    /// About how many slots the new master gets [default: an equal share].
    #[arg(long, conflicts_with = "of", value_parser = clap::value_parser!(u16).range(0..=8192))]
    pub slots: Option<u16>,
    /// The program to run: redis-server, valkey-server or a path [default: the first node's].
    #[arg(long, value_name = "PROGRAM")]
    pub program: Option<String>,
}

/// The options of `start`. They are saved in each node's folder, and apply to later starts too.
#[derive(Args, Clone, Debug, Default)]
pub(crate) struct StartArgs {
    /// Run this program instead of Slotscope: redis-server, valkey-server or a path.
    #[arg(long, value_name = "PROGRAM")]
    pub program: Option<String>,
    /// The server that Slotscope behaves like, where versions differ.
    #[arg(long, value_name = "VERSION", value_parser = Version::ALL.map(Version::name), conflicts_with = "program")]
    pub like: Option<String>,
    /// Write each change to disk before answering, so that a killed node still has it after a restart
    /// [default: yes].
    #[arg(long, value_name = "yes|no", value_parser = ["yes", "no"])]
    pub appendonly: Option<String>,
}
