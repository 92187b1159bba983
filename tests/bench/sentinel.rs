//! Sentinel failover time: from `kill -9` of a master to `+switch-master`.
//!
//! Three of our sentinels and three real ones run at the same time. Both groups monitor real
//! servers. `first` is when one sentinel has published the event, and `last` when all have. In
//! between, the leader reconfigures the other replicas.

use std::{
    io::{BufRead as _, BufReader, Write as _},
    net::{Ipv4Addr, TcpStream},
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context as _, Result, bail};
use slotscope_tests::{
    process::wait_for,
    sentinel::{MonitorConfig, Sentinel, servers},
    server::ServerKind,
};

use crate::{
    Options,
    table::{self, Row, Target, median},
};

/// Kills, unless the command line names another number.
const RUNS: usize = 10;
/// How long anything may take.
const PATIENCE: Duration = Duration::from_secs(60);

/// Measures and prints.
pub fn run(options: &Options) -> Result<()> {
    let runs = options.runs.unwrap_or(RUNS);
    let mut rows = Vec::new();
    for &down_after_ms in &options.timeouts_ms {
        eprintln!("sentinel: two committees with down-after-milliseconds {down_after_ms}");
        let measure = |make| thread::spawn(move || runs_of(make, down_after_ms, runs));
        let (ours, theirs) = (measure(ServerKind::Slotscope), measure(ServerKind::Redis));
        let (ours, theirs) = (joined(ours)?, joined(theirs)?);
        for (which, ours, theirs) in
            [("first", ours.first, theirs.first), ("last", ours.last, theirs.last)]
        {
            let what = format!("{down_after_ms} ms, {which}");
            rows.push(Row { what, ours, theirs, ratio: ours / theirs });
        }
    }
    let title = format!("seconds from kill -9 to +switch-master, medians of {runs}");
    table::print(&title, Target::AtMost(1.1), 3, &rows);
    Ok(())
}

/// Medians, in seconds.
struct Times {
    first: f64,
    last: f64,
}

fn joined(thread: thread::JoinHandle<Result<Times>>) -> Result<Times> {
    match thread.join() {
        Ok(outcome) => outcome,
        // The panic hook has printed the cause.
        Err(_) => bail!("sentinels could not be measured"),
    }
}

fn runs_of(make: ServerKind, down_after_ms: u32, runs: usize) -> Result<Times> {
    let folder = tempfile::tempdir()?;
    let mut servers = servers(&[ServerKind::Redis; 3], folder.path());
    let more = "sentinel failover-timeout master 10000\n".into();
    let watched = MonitorConfig { master: servers[0].port, quorum: 2, down_after_ms, more };
    let sentinels = [make; 3].map(|make| Sentinel::start(make, folder.path(), &watched));
    let (mut firsts, mut lasts) = (Vec::new(), Vec::new());
    for run in 1..=runs {
        wait_for("all is well", PATIENCE, || {
            sentinels.iter().all(|one| one.sees_all_healthy(2, 2)).then_some(())
        });
        let master = sentinels[0].master().context("a sentinel names no master")?;
        let server = servers.iter_mut().find(|server| server.port == master);
        let server = server.context("the sentinels name a master that is none of ours")?;
        let listening: Result<Vec<_>> = sentinels.iter().map(|one| listen(one.port)).collect();
        // Spread the kills over the sentinels' ping period of one second.
        thread::sleep(Duration::from_millis(u64::try_from(run * 370 % 1000).unwrap_or(0)));
        let started = Instant::now();
        server.kill();
        let await_event = listening?.into_iter().map(|one| thread::spawn(move || await_event(one)));
        let await_event: Vec<_> = await_event.collect();
        let mut seconds = Vec::new();
        for one in await_event {
            let Ok(at) = one.join() else { bail!("a listener ended") };
            seconds.push(at?.duration_since(started).as_secs_f64());
        }
        seconds.sort_by(f64::total_cmp);
        let (first, last) = (seconds[0], seconds[seconds.len() - 1]);
        eprintln!(
            "sentinel: {down_after_ms} ms, run {run} of {runs}: {make:?} {first:.3} to {last:.3} s"
        );
        firsts.push(first);
        lasts.push(last);
        server.restart();
    }
    Ok(Times { first: median(firsts), last: median(lasts) })
}

/// Listens to one event of a sentinel.
fn listen(port: u16) -> Result<BufReader<TcpStream>> {
    let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port))?;
    stream.set_read_timeout(Some(PATIENCE))?;
    stream.write_all(b"SUBSCRIBE +switch-master\r\n")?;
    let mut answers = BufReader::new(stream);
    let mut line = String::new();
    while line != ":1\r\n" {
        line.clear();
        answers.read_line(&mut line).context("a sentinel does not answer")?;
    }
    Ok(answers)
}

/// When the event came.
fn await_event(mut answers: BufReader<TcpStream>) -> Result<Instant> {
    let mut line = String::new();
    answers.read_line(&mut line).context("no +switch-master came")?;
    Ok(Instant::now())
}
