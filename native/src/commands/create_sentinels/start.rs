//! Starts the servers, then the sentinels.

use std::time::{Duration, Instant};

use anyhow::bail;

use super::{
    MASTER_NAME, command_line,
    options::{SentinelsArgs, StartArgs},
    survey::{InstanceStatus, Reply, survey},
};
use crate::{
    processes::{
        self,
        instance::{Instance, Kind, LOG_FILE, PID_FILE, POLL_INTERVAL},
    },
    terminal::print_line,
};

/// The distance from server ports to sentinel ports: 6379 and 26379.
const SENTINEL_PORT_OFFSET: u16 = 20_000;
/// Ample: sentinels publish a hello every two seconds, and an empty replica syncs within one.
const READY_TIMEOUT: Duration = Duration::from_secs(30);

/// The settings for new instances.
struct Plan {
    master: u16,
    quorum: u16,
}

pub(super) fn start(args: &SentinelsArgs, options: &StartArgs) -> anyhow::Result<()> {
    processes::create_folder(&args.dir)?;
    let existing = Instance::all(&args.dir)?;
    if !existing.is_empty() && options.sets_topology() {
        bail!(
            "the folder {} has servers and sentinels already: `{}` runs those; new ones need another \
             folder (`--dir`), or `{}` first",
            args.dir.display(),
            command_line(args, "start"),
            command_line(args, "clean")
        );
    }
    let master = options.port.unwrap_or(6379);
    let sentinels = options.sentinels.unwrap_or(3);
    let plan = Plan { master, quorum: options.quorum.unwrap_or(sentinels / 2 + 1) };
    let (servers, monitors): (Vec<Instance>, Vec<Instance>) = if existing.is_empty() {
        let instance = |port| Instance::new(&args.dir, port);
        let last = master + options.replicas.unwrap_or(2);
        let first = master + SENTINEL_PORT_OFFSET;
        (
            (master..=last).map(instance).collect(),
            (first..first + sentinels).map(instance).collect(),
        )
    } else {
        existing.into_iter().partition(|instance| instance.kind() == Kind::Server)
    };
    processes::start(&servers, &|instance| configure_server(instance, &plan, options))?
        .into_result()?;
    // Wait for the replicas, so that a sentinel discovers them with its first INFO.
    wait_until(&servers, |all| all.iter().all(is_synced));
    processes::start(&monitors, &|instance| configure_sentinel(instance, &plan, options))?
        .into_result()?;
    let all = [servers, monitors].concat();
    if !wait_until(&all, |statuses| statuses.iter().all(|one| knows_all(one, all.len()))) {
        print_line(&format!(
            "They do not all know each other yet: {}",
            command_line(args, "status")
        ));
    }
    print_line(&format!("Next: {}", command_line(args, "watch")));
    Ok(())
}

/// Polls until `condition` holds. Returns false on timeout.
fn wait_until(instances: &[Instance], condition: impl Fn(&[InstanceStatus]) -> bool) -> bool {
    let started_at = Instant::now();
    while !condition(&survey(instances)) {
        if started_at.elapsed() > READY_TIMEOUT {
            return false;
        }
        std::thread::sleep(POLL_INTERVAL);
    }
    true
}

fn is_synced(node: &InstanceStatus) -> bool {
    match &node.reply {
        Some(Reply::Server(server)) => server.master.is_none() || server.has_link,
        Some(Reply::Sentinel(_)) | None => true,
    }
}

/// Whether a sentinel has discovered all other instances. True for servers and unreachable
/// sentinels, which are not waited for.
fn knows_all(node: &InstanceStatus, count: usize) -> bool {
    match &node.reply {
        Some(Reply::Sentinel(sentinel)) => sentinel.flags.len() + 1 >= count,
        Some(Reply::Server(_)) | None => true,
    }
}

fn configure_server(instance: &Instance, plan: &Plan, options: &StartArgs) -> anyhow::Result<()> {
    let mut default = format!(
        "port {}\nbind 127.0.0.1\nappendonly yes\nrepl-diskless-sync-delay 0\nlogfile {LOG_FILE}\npidfile {PID_FILE}\n",
        instance.port
    );
    if instance.port != plan.master {
        default.push_str(&format!("replicaof 127.0.0.1 {}\n", plan.master));
    }
    instance.configure(Kind::Server, &default, &[], options.program.as_ref())
}

fn configure_sentinel(instance: &Instance, plan: &Plan, options: &StartArgs) -> anyhow::Result<()> {
    let default = format!(
        "port {}\nbind 127.0.0.1\nlogfile {LOG_FILE}\npidfile {PID_FILE}\n\
         sentinel monitor {MASTER_NAME} 127.0.0.1 {} {}\nsentinel down-after-milliseconds {MASTER_NAME} 5000\n\
         sentinel failover-timeout {MASTER_NAME} 10000\n",
        instance.port, plan.master, plan.quorum
    );
    let name = format!("sentinel down-after-milliseconds {MASTER_NAME}");
    let changes = [(name.as_str(), options.down_after.map(|ms| ms.to_string()))];
    instance.configure(Kind::Sentinel, &default, &changes, options.program.as_ref())
}
