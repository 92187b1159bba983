//! Starts everybody: the servers first, and the sentinels once there is something to watch.

use std::time::{Duration, Instant};

use anyhow::bail;

use super::{
    MASTER, next,
    options::{SentinelsArgs, StartArgs},
    survey::{InstanceStatus, Reply, survey},
};
use crate::{
    processes::{
        self,
        instance::{Instance, Kind, LOG, LOOK_AGAIN, PID},
    },
    terminal::say,
};

/// Sentinels listen so much higher than the servers: 26379 and 6379.
const DISTANCE: u16 = 20_000;
/// Sentinels say hello every two seconds; a replica without data is in step within one.
const PATIENCE: Duration = Duration::from_secs(30);

/// Who is new, and with what they begin.
struct Plan {
    master: u16,
    quorum: u16,
}

pub(super) fn start(args: &SentinelsArgs, options: &StartArgs) -> anyhow::Result<()> {
    processes::make_folder(&args.dir)?;
    let kept = Instance::all(&args.dir)?;
    if !kept.is_empty() && options.is_about_new_ones() {
        bail!(
            "the folder {} has servers and sentinels already: `{}` runs those; new ones need another \
             folder (`--dir`), or `{}` first",
            args.dir.display(),
            next(args, "start"),
            next(args, "clean")
        );
    }
    let master = options.port.unwrap_or(6379);
    let sentinels = options.sentinels.unwrap_or(3);
    let plan = Plan { master, quorum: options.quorum.unwrap_or(sentinels / 2 + 1) };
    let (watched, watching): (Vec<Instance>, Vec<Instance>) = if kept.is_empty() {
        let place = |port| Instance::new(&args.dir, port);
        let last = master + options.replicas.unwrap_or(2);
        let first = master + DISTANCE;
        ((master..=last).map(place).collect(), (first..first + sentinels).map(place).collect())
    } else {
        kept.into_iter().partition(|place| place.kind() == Kind::Server)
    };
    processes::start(&watched, &|place| server(place, &plan, options))?.none()?;
    // A sentinel that finds the replicas at its first look shows the whole picture at once.
    wait_until(&watched, |all| all.iter().all(is_in_step));
    processes::start(&watching, &|place| sentinel(place, &plan, options))?.none()?;
    let all = [watched, watching].concat();
    if !wait_until(&all, |seen| seen.iter().all(|one| knows_all(one, all.len()))) {
        say(&format!("They do not all know each other yet: {}", next(args, "status")));
    }
    say(&format!("Next: {}", next(args, "watch")));
    Ok(())
}

/// Whether it came to be within the time that it may take.
fn wait_until(places: &[Instance], is_so: impl Fn(&[InstanceStatus]) -> bool) -> bool {
    let begun = Instant::now();
    while !is_so(&survey(places)) {
        if begun.elapsed() > PATIENCE {
            return false;
        }
        std::thread::sleep(LOOK_AGAIN);
    }
    true
}

fn is_in_step(seen: &InstanceStatus) -> bool {
    match &seen.said {
        Some(Reply::Server(server)) => server.master.is_none() || server.has_link,
        Some(Reply::Sentinel(_)) | None => true,
    }
}

/// Servers know nobody; a sentinel that is frozen or dead knows nobody either, and is not waited for.
fn knows_all(seen: &InstanceStatus, count: usize) -> bool {
    match &seen.said {
        Some(Reply::Sentinel(sentinel)) => sentinel.flags.len() + 1 >= count,
        Some(Reply::Server(_)) | None => true,
    }
}

fn server(place: &Instance, plan: &Plan, options: &StartArgs) -> anyhow::Result<()> {
    let mut usual = format!(
        "port {}\nbind 127.0.0.1\nappendonly yes\nrepl-diskless-sync-delay 0\nlogfile {LOG}\npidfile {PID}\n",
        place.port
    );
    if place.port != plan.master {
        usual.push_str(&format!("replicaof 127.0.0.1 {}\n", plan.master));
    }
    place.configure(Kind::Server, &usual, &[], options.program.as_ref())
}

fn sentinel(place: &Instance, plan: &Plan, options: &StartArgs) -> anyhow::Result<()> {
    let usual = format!(
        "port {}\nbind 127.0.0.1\nlogfile {LOG}\npidfile {PID}\n\
         sentinel monitor {MASTER} 127.0.0.1 {} {}\nsentinel down-after-milliseconds {MASTER} 5000\n\
         sentinel failover-timeout {MASTER} 10000\n",
        place.port, plan.master, plan.quorum
    );
    let name = format!("sentinel down-after-milliseconds {MASTER}");
    let changes = [(name.as_str(), options.down_after.map(|ms| ms.to_string()))];
    place.configure(Kind::Sentinel, &usual, &changes, options.program.as_ref())
}
