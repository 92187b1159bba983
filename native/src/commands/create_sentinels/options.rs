//! The command line of `slotscope create-sentinels`.

use std::path::PathBuf;

use clap::{Args, Subcommand};

use crate::processes::action::ProcessAction;

/// The folder, unless another one is named.
pub(super) const FOLDER: &str = "slotscope-sentinels";

pub(crate) const EXAMPLES: &str = "\
Examples:
  slotscope create-sentinels start                a master on port 6379, replicas on 6380 and 6381,
                                                  sentinels on 26379, 26380 and 26381
  slotscope create-sentinels watch                who is the master, and what the sentinels think
  slotscope create-sentinels kill 6379            and who is the master now?
  slotscope create-sentinels restart 6379
  slotscope create-sentinels logs                 what each of them said about it, in one row
  slotscope create-sentinels stop                 the files stay: `start` goes on with them
  slotscope create-sentinels clean                removes the files

  slotscope cli -p 26379 SENTINEL GET-MASTER-ADDR-BY-NAME mymaster     what an application asks
  slotscope create-sentinels start --port 6400 --down-after 1000
  slotscope create-sentinels start --program redis-server              the same with real Redis

Everybody has a folder of its own, with its configuration, its log and its data.";

#[derive(Args, Clone, Debug)]
pub(crate) struct SentinelsArgs {
    #[command(subcommand)]
    pub action: Action,
    /// Where all of them keep their files, a folder each.
    #[arg(long, value_name = "DIR", default_value = FOLDER, global = true)]
    pub dir: PathBuf,
}

#[derive(Clone, Debug, Subcommand)]
pub(crate) enum Action {
    /// Run a master, its replicas and the sentinels that watch them.
    Start(StartArgs),
    #[command(flatten)]
    Process(ProcessAction),
}

impl Action {
    /// Whether it has its words in Chinese, too.
    pub(crate) const fn is_translated(&self) -> bool {
        match self {
            Self::Process(action) => action.is_translated(),
            Self::Start(_) => false,
        }
    }
}

/// How many there are, where, and what they are started with. All of it is kept in their folders: a
/// later start needs none of it.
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
    /// What to run in place of Slotscope: redis-server, valkey-server, a path.
    #[arg(long, value_name = "PROGRAM")]
    pub program: Option<String>,
}

impl StartArgs {
    /// Whether it says who there is to be, which is settled for a folder that has some.
    pub(super) fn is_about_new_ones(&self) -> bool {
        [self.port, self.replicas, self.sentinels, self.quorum].iter().any(Option::is_some)
    }
}
