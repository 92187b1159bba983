//! `slotscope consistency-test`: its options, and the loop that runs the tests of `locks.rs` and
//! `replica_reads.rs`. Without options it runs `counters.rs`.

use std::{
    ops::RangeInclusive,
    thread,
    time::{Duration, Instant},
};

use anyhow::Context as _;
use clap::{ArgGroup, Args};

use super::{
    ErrorReporter, REPORT_INTERVAL, counters, locks::LockTest, options::SeedNode,
    replica_reads::ReplicaReadTest,
};
use crate::terminal::print_line;

pub(crate) const EXAMPLES: &str = "\
Examples:
  slotscope consistency-test
  slotscope consistency-test 127.0.0.1 7003
  slotscope consistency-test --locks
  slotscope consistency-test --locks --wait 1
  slotscope consistency-test --replica-reads --read-after 0

A line each second: reads and writes so far, with their errors.
`114 lost`: the cluster acknowledged 114 writes and then lost them.
`3 noack`: it has 3 writes that it did not acknowledge.
As client libraries do, it repeats a command for a moment before it counts an error.

The counters are the keys key_0 to key_999. --locks and --replica-reads leave them alone, and count
every error. They use only keys that begin with slotscope:test: and expire within ten minutes.
`2 double holders`: twice, a client got a lock that the other client still held.
`14 stale`: 14 times, a replica answered without a write that its master had acknowledged.";

/// A shorter lease ends before each lock has had its turn. A longer one leaves keys for too long.
const LEASE_MS: RangeInclusive<u32> = 100..=600_000;
/// Well within the lifetime of the keys.
const READ_AFTER_MS: RangeInclusive<u32> = 0..=60_000;
/// More replicas than a master has in practice.
const WAIT_REPLICAS: RangeInclusive<u32> = 1..=16;
/// Limits each test to 500 keys a second, since the cluster may have other work.
const STEP_PAUSE: Duration = Duration::from_millis(2);

#[derive(Args, Clone, Debug)]
#[command(group(ArgGroup::new("test").multiple(true)), allow_negative_numbers = true)]
pub(crate) struct ConsistencyArgs {
    #[command(flatten)]
    seed: SeedNode,
    /// Instead of counting, let two clients compete for locks, and report when both hold one.
    #[arg(long, group = "test")]
    locks: bool,
    /// How long a lock lasts. A failover can cause two holders only if it takes less time.
    #[arg(long, value_name = "MS", default_value_t = 30_000, requires = "locks", value_parser = within(LEASE_MS))]
    lease: u32,
    /// Instead of counting, read each write back from the replicas, and report old values.
    #[arg(long, group = "test")]
    replica_reads: bool,
    /// The least time between a write and its reads. With 0, even a healthy replica can be stale.
    #[arg(long, value_name = "MS", default_value_t = 1000, requires = "replica_reads", value_parser = within(READ_AFTER_MS))]
    read_after: u32,
    /// Use a lock or a write only if WAIT says that this many replicas have it.
    #[arg(long, value_name = "REPLICAS", requires = "test", value_parser = within(WAIT_REPLICAS))]
    wait: Option<u32>,
}

/// Runs until Ctrl-C.
pub(crate) fn run(args: &ConsistencyArgs) -> anyhow::Result<()> {
    if !args.locks && !args.replica_reads {
        return counters::run(&args.seed);
    }
    let nodes = args.seed.nodes()?;
    // Two runs against one cluster must not share keys.
    let run_id = getrandom::u32().context("the system gives no random numbers")?;
    let prefix = format!("slotscope:test:{run_id:08x}:");
    print_introduction(args, &prefix);
    let [lease, read_after] =
        [args.lease, args.read_after].map(|ms| Duration::from_millis(ms.into()));
    let mut locks = args.locks.then(|| LockTest::new(&nodes, &prefix, lease, args.wait));
    let mut reads =
        args.replica_reads.then(|| ReplicaReadTest::new(&nodes, &prefix, read_after, args.wait));
    let mut errors = ErrorReporter::default();
    let mut reported_at = Instant::now();
    loop {
        if let Some(test) = &mut locks {
            test.step(&mut errors);
        }
        if let Some(test) = &mut reads {
            test.step(&mut errors);
        }
        if reported_at.elapsed() >= REPORT_INTERVAL {
            reported_at = Instant::now();
            let totals = locks.iter().map(LockTest::totals);
            let line: String = totals.chain(reads.iter().map(ReplicaReadTest::totals)).collect();
            print_line(&line);
        }
        thread::sleep(STEP_PAUSE);
    }
}

fn print_introduction(args: &ConsistencyArgs, prefix: &str) {
    if args.locks {
        print_line(&format!(
            "Clients A and B compete for locks that last {} ms. `double holders` counts how often one \
             got a lock that the other still held (how that can be: `slotscope sheet locks`).",
            args.lease
        ));
    }
    if args.replica_reads {
        print_line(&format!(
            "Each write is read back from the replicas, at least {} ms later. `stale` counts answers \
             without that write (how that can be: `slotscope sheet replica-reads`).",
            args.read_after
        ));
    }
    print_line(&format!(
        "All keys begin with {prefix} and expire. Each second: the totals so far. Ctrl-C ends this."
    ));
}

/// A parser that names the limits, even for a number too large for any integer type.
fn within(limits: RangeInclusive<u32>) -> impl Fn(&str) -> Result<u32, String> + Clone {
    move |text| {
        let number = text.parse().ok().filter(|number| limits.contains(number));
        number.ok_or_else(|| {
            format!("use a whole number from {} to {}", limits.start(), limits.end())
        })
    }
}
