//! `slotscope sim`: runs the simulator with random faults for many seeds, or replays one.

mod options;

use std::{
    collections::BTreeMap,
    process::ExitCode,
    sync::{
        Mutex, PoisonError,
        atomic::{AtomicU64, Ordering},
    },
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context as _, bail};
use slotscope_core::{
    config,
    sim::{self, Detail, Operation, Plan, RunEnd, SeedReport, TimedAction, Watch, World},
    time,
};

pub(crate) use self::options::SimArgs;
use crate::terminal::{print_error, print_line};

/// The exit code for a violated invariant.
const EXIT_VIOLATION: u8 = 2;
/// The exit code for a cluster that did not converge after all faults were repaired.
const EXIT_NOT_CONVERGED: u8 = 3;
/// Stop after this many seeds with violations. More would add nothing.
const VIOLATIONS_MAX: usize = 3;
/// The number of final log lines shown for a failed run.
const LINES_SHOWN: usize = 40;
/// The virtual time between reads of the records.
const STEP_MS: u64 = 1000;
/// The number of events for each call of `run_until`. Any number works.
const BUDGET: u32 = 100_000;

/// Runs the seeds that the options select.
pub(crate) fn run(args: &SimArgs) -> anyhow::Result<ExitCode> {
    if let Some(rule) = &args.broken {
        let mut config = config::Config::default();
        if let Err(error) = config.set(BREAK, &[rule]) {
            bail!("there is no way to break '{rule}': {error}");
        }
    }
    let variant = Variant {
        sentinel: args.sentinel,
        moves: args.moves,
        broken: args.broken.as_deref(),
        like: args.like.as_deref(),
        lines: &args.apply,
    };
    match args.seed {
        Some(seed) => run_one(seed, variant, args),
        None => run_range(args.seeds, variant, args.jobs),
    }
}

/// The kind of simulation.
#[derive(Clone, Copy, Debug, Default)]
struct Variant<'a> {
    /// A master that sentinels watch, instead of a cluster.
    sentinel: bool,
    /// Slots move all the time.
    moves: bool,
    /// The rule to disable.
    broken: Option<&'a str>,
    /// The server version to emulate.
    like: Option<&'a str>,
    /// The operations to apply at the start of a replay.
    lines: &'a [String],
}

/// The directive that switches a guard off.
const BREAK: &str = "slotscope-break";

/// The plan and the faults of a seed, with the broken rule in it.
fn seed_run(seed: u64, variant: Variant<'_>) -> (Plan, Vec<TimedAction>) {
    let (mut plan, actions) = match (variant.sentinel, variant.moves) {
        (true, _) => sim::watched_seed_run(seed),
        (false, true) => sim::moving_seed_run(seed),
        (false, false) => sim::seed_run(seed),
    };
    if let Some(rule) = variant.broken {
        plan.config.push((BREAK.into(), rule.into()));
    }
    if let Some(version) = variant.like {
        plan.config.push(("slotscope-like".into(), version.into()));
    }
    (plan, actions)
}

fn sweep(seed: u64, variant: Variant<'_>) -> SeedReport {
    let (plan, actions) = seed_run(seed, variant);
    sim::sweep(seed, plan, &actions)
}

/// The totals of all jobs.
#[derive(Default)]
struct Totals {
    done: u64,
    acked: u64,
    lost: u64,
    rest_ms_max: u64,
    /// Promotions that reused the votes of an earlier election.
    old_votes: u32,
    failed: Vec<SeedReport>,
}

fn run_range((from, to): (u64, u64), variant: Variant<'_>, jobs: u16) -> anyhow::Result<ExitCode> {
    let started_at = Instant::now();
    let next = AtomicU64::new(from);
    let totals = Mutex::new(Totals::default());
    let total = to - from + 1;
    thread::scope(|scope| {
        for _ in 0..jobs {
            scope.spawn(|| {
                loop {
                    // Past the end every job gets a number that is too large, and stops.
                    let seed = next.fetch_add(1, Ordering::Relaxed);
                    if seed > to || seed < from {
                        return;
                    }
                    let report = sweep(seed, variant);
                    let mut totals = totals.lock().unwrap_or_else(PoisonError::into_inner);
                    add_report(&mut totals, report, total, started_at);
                    if totals.failed.iter().filter(|report| has_violation(report)).count()
                        >= VIOLATIONS_MAX
                    {
                        next.store(to.saturating_add(1), Ordering::Relaxed);
                        return;
                    }
                }
            });
        }
    });
    let mut totals = totals.into_inner().unwrap_or_else(PoisonError::into_inner);
    // Violations come first, because users tend to replay the first seed.
    totals.failed.sort_by_key(|report| (!has_violation(report), report.seed));
    for report in &totals.failed {
        show_failure(report, variant);
    }
    if let Some(first) = totals.failed.first() {
        show_last_lines(first, variant)?;
    }
    print_line(&format!(
        "{} of {total} seeds run in {:.1} s: {} failed; {} writes acknowledged, {} of them lost \
         in the windows that Redis Cluster documents; {:.1} s to rest at most",
        totals.done,
        started_at.elapsed().as_secs_f32(),
        totals.failed.len(),
        totals.acked,
        totals.lost,
        Duration::from_millis(totals.rest_ms_max).as_secs_f32()
    ));
    if totals.old_votes > 0 {
        print_line(&format!(
            "Promotions with the votes of an earlier election: {}. Redis does that, so they fail no seed.",
            totals.old_votes
        ));
    }
    Ok(exit_code(&totals.failed))
}

fn add_report(totals: &mut Totals, report: SeedReport, total: u64, started_at: Instant) {
    totals.done += 1;
    totals.acked += report.acked;
    totals.lost += report.lost;
    let repeated = report.seen.iter().find(|(mark, _)| mark == "promote.old-votes");
    totals.old_votes += repeated.map_or(0, |(_, times)| *times);
    totals.rest_ms_max = totals.rest_ms_max.max(report.rest_ms);
    if !report.is_good() {
        totals.failed.push(report);
    }
    // About twenty progress lines, for any number of seeds.
    let step = (total / 20).max(1);
    if totals.done.is_multiple_of(step) || totals.done == total {
        print_error(&format!(
            "{:>6} of {total} seeds, {} failed, {:.1} s",
            totals.done,
            totals.failed.len(),
            started_at.elapsed().as_secs_f32()
        ));
    }
}

fn run_one(seed: u64, variant: Variant<'_>, args: &SimArgs) -> anyhow::Result<ExitCode> {
    let report = sweep(seed, variant);
    if args.trace || args.until.is_some() {
        let until = args.until.map_or(report.ended_at, time::Instant::from_millis);
        let world = replay(seed, variant, until, |line| {
            if args.trace {
                print_line(line);
            }
        })?;
        print_line(&format!("at {}: digest {:016x}", world.now(), world.digest()));
        for broken in world.violations() {
            print_line(&format!("BROKEN {broken}"));
        }
        // The report is about the run without these operations.
        if !variant.lines.is_empty() {
            return Ok(ExitCode::from(if world.violations().is_empty() {
                0
            } else {
                EXIT_VIOLATION
            }));
        }
    }
    if report.is_good() {
        print_line(&format!(
            "seed {seed} holds: ended at {}, {:.1} s to rest, {} writes acknowledged, {} lost, \
             digest {:016x}",
            report.ended_at,
            Duration::from_millis(report.rest_ms).as_secs_f32(),
            report.acked,
            report.lost,
            report.digest
        ));
        return Ok(ExitCode::SUCCESS);
    }
    show_failure(&report, variant);
    Ok(exit_code(&[report]))
}

/// Replays a seed with full recording, and passes each log line to `on_line`.
fn replay(
    seed: u64,
    variant: Variant<'_>,
    until: time::Instant,
    mut on_line: impl FnMut(&str),
) -> anyhow::Result<World> {
    let (plan, actions) = seed_run(seed, variant);
    let mut world = World::watched(plan, Watch::Full).map_err(anyhow::Error::msg)?;
    for line in variant.lines {
        let args: Vec<&str> = line.split_whitespace().collect();
        for operation in Operation::parse(&args, &world.ports()).with_context(|| line.clone())? {
            world.apply(operation)?;
        }
    }
    world.expect(&actions);
    let mut seq = 0;
    while world.now() < until {
        let step_end = world.now().plus_ms(STEP_MS).min(until);
        let mut ended = RunEnd::Budget;
        while ended == RunEnd::Budget {
            ended = world.run_until(step_end, BUDGET);
        }
        let records =
            world.records(seq).iter().filter_map(|it| Some((it.seq, world.line(it, Detail::Log)?)));
        let events =
            world.events(seq).iter().filter_map(|it| Some((it.seq, world.event_line(it)?)));
        for line in records.chain(events).collect::<BTreeMap<_, _>>().values() {
            on_line(line);
        }
        seq = world.next_seq();
        if ended == RunEnd::Violated {
            break;
        }
    }
    Ok(world)
}

fn show_failure(report: &SeedReport, variant: Variant<'_>) {
    print_line(&format!("seed {} FAILED at {}:", report.seed, report.ended_at));
    for failure in &report.failures {
        print_line(&format!("  {failure}"));
    }
    print_line(&format!("replay: slotscope sim {}", replay_args(report.seed, variant)));
}

/// The last lines of a failed run.
fn show_last_lines(report: &SeedReport, variant: Variant<'_>) -> anyhow::Result<()> {
    let mut lines = std::collections::VecDeque::new();
    replay(report.seed, variant, report.ended_at, |line| {
        if lines.len() == LINES_SHOWN {
            lines.pop_front();
        }
        lines.push_back(line.to_owned());
    })?;
    print_line(&format!("the last lines of seed {} (--trace shows all):", report.seed));
    for line in lines {
        print_line(&format!("  {line}"));
    }
    Ok(())
}

/// The arguments of `slotscope sim` that replay a seed.
fn replay_args(seed: u64, variant: Variant<'_>) -> String {
    let sentinel = if variant.sentinel { " --sentinel" } else { "" };
    let moves = if variant.moves { " --moves" } else { "" };
    let broken = variant.broken.map(|rule| format!(" --break {rule}"));
    let like = variant.like.map(|version| format!(" --like {version}"));
    format!(
        "--seed {seed}{sentinel}{moves}{}{}",
        broken.unwrap_or_default(),
        like.unwrap_or_default()
    )
}

/// The exit code. A violation takes precedence over slow convergence.
fn exit_code(failed: &[SeedReport]) -> ExitCode {
    if failed.iter().any(has_violation) {
        ExitCode::from(EXIT_VIOLATION)
    } else if failed.is_empty() {
        ExitCode::SUCCESS
    } else {
        ExitCode::from(EXIT_NOT_CONVERGED)
    }
}

/// Whether an invariant was violated, as opposed to slow convergence.
fn has_violation(report: &SeedReport) -> bool {
    report.failures.iter().any(|failure| !failure.contains("after the last repair"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_replay_command_parses() {
        use clap::Parser as _;

        for (sentinel, broken, like) in
            [(false, None, None), (true, Some("no-last-vote-epoch"), Some("valkey-9"))]
        {
            let arguments =
                replay_args(42, Variant { sentinel, moves: !sentinel, broken, like, lines: &[] });
            let line = ["slotscope", "sim"].into_iter().chain(arguments.split(' '));
            let parsed = crate::cli::Cli::try_parse_from(line).unwrap();
            let Some(crate::cli::Command::Sim(args)) = parsed.command else {
                panic!("{arguments}")
            };
            assert_eq!((args.seed, args.sentinel, args.moves), (Some(42), sentinel, !sentinel));
            assert_eq!((args.broken.as_deref(), args.like.as_deref()), (broken, like));
        }
    }

    #[test]
    fn a_seed_gives_the_same_run_when_it_is_watched() {
        let until = time::Instant::from_millis(3000);
        let mut lines = 0;
        let watched = replay(1, Variant::default(), until, |_| lines += 1).unwrap();
        let (plan, actions) = seed_run(1, Variant::default());
        let mut unwatched = World::watched(plan, Watch::Nobody).unwrap();
        unwatched.expect(&actions);
        while unwatched.run_until(until, BUDGET) == RunEnd::Budget {}
        assert_eq!(watched.digest(), unwatched.digest());
        assert!(lines > 0);
    }

    #[test]
    fn an_application_appears_in_the_trace() {
        let variant = Variant { lines: &["lock start A".into()], ..Variant::default() };
        let mut trace = String::new();
        replay(1, variant, time::Instant::from_millis(5000), |line| trace += line).unwrap();
        assert!(trace.contains("A acquires the lock"), "{trace}");
    }

    #[test]
    fn an_unknown_rule_is_refused() {
        let args = SimArgs {
            seeds: (1, 1),
            jobs: 1,
            seed: None,
            until: None,
            trace: false,
            apply: Vec::new(),
            broken: Some("gravity".into()),
            sentinel: false,
            moves: false,
            like: None,
        };
        assert!(run(&args).unwrap_err().to_string().contains("gravity"));
    }
}
