//! `slotscope attach`: shows a running cluster in the page, read-only.
//!
//! Any node can be the seed (`client/node_query.rs`). The others are discovered through it, and all
//! are polled for their view of the cluster (`watch.rs`) and for atomic slot migrations
//! (`moves.rs`). Changes become events (`events.rs`), and the page fetches everything from one URL
//! (`serve.rs`).

mod events;
mod moves;
mod serve;
mod watch;

use std::{
    env,
    net::{IpAddr, Ipv4Addr, SocketAddr},
    path::PathBuf,
    time::{Duration, Instant},
};

use anyhow::{Context as _, anyhow, bail};
use clap::Args;
use slotscope_tutorial::{Lang, diagnose::paste::LiveStatus};
use tokio::{runtime, signal, time};

use self::watch::ClusterWatcher;
use crate::client::node_query::NoReply;
use crate::{
    client::address::{Address, parse_uri},
    commands::{
        class,
        lab::{self, Assets},
    },
    terminal::print_line,
};

pub(crate) const EXAMPLES: &str = "\
Examples:
  slotscope attach 127.0.0.1:7000            any node will do: the others are found
  slotscope attach redis.example:6379 --user reader -a secret
  REDISCLI_AUTH=secret slotscope attach 10.0.0.5:6379 --port 8000 --no-open

The first line says whether the cluster is DOWN, DEGRADED or UP; another line follows whenever that changes.

Nothing is ever changed: all that is sent is CLUSTER NODES, CLUSTER INFO, INFO replication and TIME, twice a
second to each node, and CLUSTER GETSLOTMIGRATIONS (Valkey 9) to each master until it refuses that. A user
needs: +cluster|nodes +cluster|info +info +time; +cluster|getslotmigrations is optional. Ctrl-C ends it.";

/// Next to the ports of `slotscope lab` and `slotscope class`.
const PORT: u16 = 7381;
/// How long the first status line waits for all nodes: one second to connect, and one for the
/// reply.
const FIRST_POLL_TIMEOUT: Duration = Duration::from_secs(2);

#[derive(Args, Clone, Debug)]
pub(crate) struct AttachArgs {
    /// Any node of the cluster.
    #[arg(value_name = "HOST:PORT", default_value = "127.0.0.1:7000")]
    pub node: String,
    /// The password of the servers; to keep it out of your shell history, use the environment variable REDISCLI_AUTH instead.
    #[arg(short = 'a', long = "pass", value_name = "PASSWORD")]
    pub pass: Option<String>,
    /// The user name that belongs to the password.
    #[arg(long, value_name = "NAME")]
    pub user: Option<String>,
    /// Port of this machine for the page [default: 7381, or a free one if that is taken].
    #[arg(long)]
    pub port: Option<u16>,
    /// Also serve the page on this address of this machine, for other people; 0.0.0.0 means all
    /// addresses.
    #[arg(long, value_name = "ADDRESS", default_value_t = IpAddr::from(Ipv4Addr::LOCALHOST))]
    pub bind: IpAddr,
    /// Do not open the browser.
    #[arg(long)]
    pub no_open: bool,
    /// Serve the page from this folder instead of the program's own.
    #[arg(long, value_name = "DIR")]
    pub dist: Option<PathBuf>,
}

/// Shows the cluster until Ctrl-C.
pub(crate) fn run(args: &AttachArgs) -> anyhow::Result<()> {
    let assets = Assets::open(args.dist.as_ref())?;
    let seed = seed_address(args)?;
    let addr = seed.to_string();
    let (node, snapshot) = crate::client::node_query::open(&seed)
        .and_then(|mut node| {
            crate::client::node_query::fetch_snapshot(&mut node).map(|snapshot| (node, snapshot))
        })
        .map_err(|failure| anyhow!("{}", advice(&addr, &failure)))?;
    let watch = ClusterWatcher::start(seed, node, snapshot).map_err(|reason| {
        anyhow!("{addr} says something about its cluster that cannot be read: {reason}")
    })?;
    let runtime = runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .context("cannot start the page's server")?;
    runtime.block_on(async {
        let (listeners, port) = class::listen(args.bind, args.port, PORT).await?;
        let localhost = IpAddr::from(Ipv4Addr::LOCALHOST);
        let url = |addr| format!("http://{}/#/attach", SocketAddr::new(addr, port));
        let status = first_status(&watch).await;
        print_line(&status.status(Lang::En).text);
        print_line(&format!("The cluster of {addr}: {}", url(localhost)));
        if !args.bind.is_loopback() && !args.bind.is_unspecified() {
            print_line(&format!("For others: {}", url(args.bind)));
        }
        print_line("Slotscope only watches and changes nothing. Ctrl-C stops watching; the cluster keeps running.");
        if !args.no_open {
            lab::open_browser(&url(localhost));
        }
        tokio::select! {
            result = serve::serve(listeners, assets, watch, status) => result.context("the page's server failed"),
            stopped = signal::ctrl_c() => {
                stopped.context("cannot listen for Ctrl-C")?;
                print_line("");
                Ok(())
            }
        }
    })
}

/// The state once every node has been asked: a broken replication link shows only on its replica.
async fn first_status(watch: &ClusterWatcher) -> LiveStatus {
    let started_at = Instant::now();
    while !watch.has_polled_all() && started_at.elapsed() < FIRST_POLL_TIMEOUT {
        time::sleep(Duration::from_millis(10)).await;
    }
    watch.status()
}

/// Parses the seed node: `127.0.0.1:7000`, `[::1]:7000`, `7000`, or a URI as for `redis-cli -u`.
fn seed_address(args: &AttachArgs) -> anyhow::Result<Address> {
    let text = args.node.as_str();
    let mut to = Address::default();
    if text.contains("://") {
        parse_uri(text, &mut to)?;
    } else {
        let (host, port) = match text.rsplit_once(':') {
            // An IPv6 address without a port has colons of its own.
            Some(_) if text.parse::<IpAddr>().is_ok() || text.ends_with(']') => (text, None),
            Some((host, port)) => (host, Some(port)),
            None if text.parse::<u16>().is_ok() => ("", Some(text)),
            None => (text, None),
        };
        if !host.is_empty() {
            to.host = host.trim_matches(['[', ']']).to_owned();
        }
        if let Some(port) = port {
            let invalid =
                || format!("`{text}` is not an address: use a form such as 127.0.0.1:7000");
            to.port = port.parse().with_context(invalid)?;
        }
    }
    to.user = args.user.clone().or(to.user);
    to.pass = args.pass.clone().or(to.pass).or_else(|| env::var("REDISCLI_AUTH").ok());
    if to.user.is_some() && to.pass.is_none() {
        bail!("--user needs a password: -a PASSWORD, or REDISCLI_AUTH in the environment");
    }
    Ok(to)
}

/// The error message, with advice, for a seed node that cannot be queried.
fn advice(addr: &str, failure: &NoReply) -> String {
    match failure {
        NoReply::ConnectionRefused => format!(
            "no server listens at {addr}. `slotscope create-cluster start` makes a cluster to look at"
        ),
        NoReply::TimedOut => {
            format!("{addr} does not answer. Check the address, and whether the server is frozen.")
        }
        NoReply::Rejected(reason) if reason.contains("cluster support disabled") => format!(
            "{addr} is a server without a cluster (cluster-enabled no), and only clusters can be shown"
        ),
        NoReply::Rejected(reason) if reason.starts_with("NOAUTH") => {
            format!("{addr} wants a password: -a PASSWORD, or REDISCLI_AUTH in the environment")
        }
        NoReply::Rejected(reason) if reason.starts_with("WRONGPASS") => {
            format!("{addr} refuses this password, or there is no such user")
        }
        NoReply::Rejected(reason) if reason.starts_with("NOPERM") => format!(
            "this user may not look at the cluster; it needs +cluster|nodes +cluster|info +info +time. \
             {addr} says: {reason}"
        ),
        NoReply::Rejected(reason) => format!("{addr} cannot be looked at. It says: {reason}"),
        NoReply::Other(reason) => format!("cannot ask {addr}: {reason}"),
    }
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    #[derive(Parser)]
    struct Line {
        #[command(flatten)]
        args: AttachArgs,
    }

    #[test]
    fn common_address_forms_are_accepted() {
        let read = |input: &str| {
            let line = Line::parse_from(["attach"].into_iter().chain(input.split_whitespace()));
            seed_address(&line.args).map(|to| to.to_string()).map_err(|error| error.to_string())
        };
        let good = [
            ("", "127.0.0.1:7000"),
            ("7003", "127.0.0.1:7003"),
            ("redis.example", "redis.example:6379"),
            ("redis.example:7003", "redis.example:7003"),
            ("[::1]:7003", "[::1]:7003"),
            ("::1", "[::1]:6379"),
            ("redis://me:secret@10.0.0.5:7003", "10.0.0.5:7003"),
        ];
        for (input, addr) in good {
            assert_eq!(read(input).as_deref(), Ok(addr), "{input}");
        }
        assert!(read("127.0.0.1:70000").unwrap_err().contains("not an address"));
        assert!(read("rediss://x").unwrap_err().contains("TLS"));
    }
}
