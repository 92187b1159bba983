//! The command line of `slotscope create-sentinels`.

use std::path::PathBuf;

use clap::{Args, Subcommand};

use crate::processes::action::ProcessAction;

/// The default folder.
pub(super) const DEFAULT_DIR: &str = "slotscope-sentinels";

pub(crate) const EXAMPLES: &str = "\
Examples:
  slotscope create-sentinels start                a master on port 6379, replicas on 6380 and 6381,
                                                  sentinels on 26379, 26380 and 26381
  slotscope create-sentinels watch                who is the master, and what the sentinels think
  slotscope create-sentinels kill 6379            and who is the master now?
  slotscope create-sentinels restart 6379
  slotscope create-sentinels logs                 all logs, merged by time
  slotscope create-sentinels stop                 keeps the files, so `start` continues with the same data
  slotscope create-sentinels clean                removes the files

  slotscope cli -p 26379 SENTINEL GET-MASTER-ADDR-BY-NAME mymaster     what an application asks
  slotscope create-sentinels start --port 6400 --down-after 1000
  slotscope create-sentinels start --program redis-server              the same with real Redis

Every process has its own folder, with its configuration, its log and its data.";

#[derive(Args, Clone, Debug)]
pub(crate) struct SentinelsArgs {
    #[command(subcommand)]
    pub action: Action,
    /// The folder that holds a subfolder for each process.
    #[arg(long, value_name = "DIR", default_value = DEFAULT_DIR, global = true)]
    pub dir: PathBuf,
}

#[derive(Clone, Debug, Subcommand)]
pub(crate) enum Action {
    /// Start a master, its replicas and the sentinels that monitor them.
    Start(StartArgs),
    #[command(flatten)]
    Process(ProcessAction),
}

impl Action {
    /// Whether all output of this subcommand is translated.
    pub(crate) const fn is_translated(&self) -> bool {
        match self {
            Self::Process(action) => action.is_translated(),
            Self::Start(_) => false,
        }
    }
}

/// The options of `start`. They are saved in each instance's folder, and apply to later starts too.
#[derive(Args, Clone, Debug, Default)]
pub(crate) struct StartArgs {
    /// Port of the master; the replicas follow, and the sentinels begin 20000 higher [default: 6379].
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..=45_000))]
    pub port: Option<u16>,
    /// How many replicas [default: 2].
    #[arg(long, value_parser = clap::value_parser!(u16).range(0..=100))]
    pub replicas: Option<u16>,
    /// How many sentinels [default: 3].
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..=100))]
    pub sentinels: Option<u16>,
    /// How many sentinels must agree that the master is down [default: more than half].
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..))]
    pub quorum: Option<u16>,
    /// down-after-milliseconds: how long a server may be silent before it counts as down [default: 5000].
    #[arg(long, value_name = "MS", value_parser = clap::value_parser!(u32).range(1..))]
    pub down_after: Option<u32>,
    /// Run this program instead of Slotscope: redis-server, valkey-server or a path.
    #[arg(long, value_name = "PROGRAM")]
    pub program: Option<String>,
}

impl StartArgs {
    /// Whether an option sets the topology, which cannot change for an existing folder.
    pub(super) fn sets_topology(&self) -> bool {
        [self.port, self.replicas, self.sentinels, self.quorum].iter().any(Option::is_some)
    }
}
