//! `cargo lab-bench`: throughput, memory and failover time, beside real servers in one run.
//!
//! All servers run with the same directives and are measured in turn, for several rounds, so that
//! load on the machine affects all of them. The median is printed. [`world`], [`site`] and [`frames`]
//! have no peer: they measure the simulator and the web pages.
//!
//! The last column of each table is the project's target.

#![allow(clippy::panic, reason = "what a shared helper cannot do ends the benchmark")]

mod cpu;
mod failover;
mod fill;
mod frames;
mod memory;
mod reshard;
mod sentinel;
mod site;
mod speed;
mod table;
mod world;

use std::{
    ffi::OsString,
    panic,
    path::PathBuf,
    process::{Command, ExitCode, Stdio},
    thread,
};

use anyhow::{Context as _, Result, bail};
use lexopt::{Arg, ValueExt as _};
use slotscope_tests::{paths, process, server::ServerKind};
use tokio::signal::unix::{SignalKind, signal};

/// Speed and memory are compared with these.
const PEERS: [ServerKind; 2] = [ServerKind::Redis8, ServerKind::Valkey];

const HELP: &str = "\
cargo lab-bench [speed] [memory] [failover] [sentinel] [reshard] [world] [site] [frames] [options]

speed                 redis-benchmark -c 50: GET, SET and INCR, at -P 1 and -P 16, beside
                      Redis 8.8 and Valkey 9.1: the ratio is to the faster one
memory                resident memory for a million values of 64 bytes
failover              kill -9 of a master to the first accepted write on its slots
sentinel              kill -9 of a master to +switch-master of its sentinels
reshard               slots at once and key by key, beside Valkey and Redis: keys a second, pauses
world                 virtual time of idle clusters, natively and in the page
site                  time until start and answer pages show text and picture, at 10 Mbit/s
                      with a four times slower processor
frames                frames a second of the Lab under load, at 6, 12 and 30 servers
                      (without any of these words: speed and memory)

--rounds N            rounds of speed, in each of which all are measured; of reshard, world, site,
                      frames (5)
--requests N          requests of one measurement at -P 1; four times as many at -P 16 (200000)
--keys N,N            numbers of different keys of speed (100000,1000000)
--size N              bytes of a value of speed (3, as redis-benchmark has it)
--memory-keys N       number of keys of memory (1000000)
--no-pin              do not pin server and client to a processor each
--runs N              runs of failover (5) and of sentinel (10) for each timeout
--timeouts MS,MS      node timeouts of failover, down-after-milliseconds of sentinel (1000,5000)
--slotscope PATH      another program than the one built from here
";

/// What the command line asks for.
#[derive(Clone, Debug)]
struct Options {
    speed: bool,
    memory: bool,
    failover: bool,
    sentinel: bool,
    reshard: bool,
    world: bool,
    site: bool,
    frames: bool,
    rounds: usize,
    requests: u64,
    keys: Vec<u64>,
    size: u64,
    memory_keys: u64,
    pin: bool,
    runs: Option<usize>,
    timeouts_ms: Vec<u32>,
    /// Another program than the one that is built from here.
    program: Option<PathBuf>,
}

fn main() -> ExitCode {
    let options = match options() {
        Ok(Some(options)) => options,
        Ok(None) => {
            print!("{HELP}");
            return ExitCode::SUCCESS;
        }
        Err(error) => return fail(&format!("{error:#}; --help lists the options")),
    };
    listen_for_ctrl_c();
    // The test helpers panic with a complete message. Print it as the error.
    panic::set_hook(Box::new(|info| {
        if !process::is_interrupted() {
            let text = info.payload_as_str().unwrap_or("an unknown error");
            fail(text);
        }
    }));
    let outcome = panic::catch_unwind(|| run(&options));
    match outcome {
        Ok(Ok(())) => ExitCode::SUCCESS,
        _ if process::is_interrupted() => {
            fail("interrupted; all servers are stopped");
            ExitCode::from(130)
        }
        Ok(Err(error)) => fail(&format!("{error:#}")),
        Err(_) => ExitCode::FAILURE,
    }
}

fn fail(text: &str) -> ExitCode {
    eprintln!("slotscope-bench: {text}");
    ExitCode::FAILURE
}

/// `None`: the help is asked for.
fn options() -> Result<Option<Options>> {
    let mut options = Options {
        speed: false,
        memory: false,
        failover: false,
        sentinel: false,
        reshard: false,
        world: false,
        site: false,
        frames: false,
        rounds: 5,
        requests: 200_000,
        keys: vec![100_000, 1_000_000],
        size: 3,
        memory_keys: 1_000_000,
        pin: true,
        runs: None,
        timeouts_ms: vec![1000, 5000],
        program: None,
    };
    let mut parser = lexopt::Parser::from_env();
    while let Some(arg) = parser.next()? {
        match arg {
            Arg::Short('h') | Arg::Long("help") => return Ok(None),
            Arg::Long("rounds") => options.rounds = positive(&parser.value()?)?,
            Arg::Long("requests") => options.requests = positive(&parser.value()?)?,
            Arg::Long("keys") => options.keys = list(parser.value()?)?,
            Arg::Long("size") => options.size = positive(&parser.value()?)?,
            Arg::Long("memory-keys") => options.memory_keys = positive(&parser.value()?)?,
            Arg::Long("no-pin") => options.pin = false,
            Arg::Long("runs") => options.runs = Some(positive(&parser.value()?)?),
            Arg::Long("timeouts") => options.timeouts_ms = list(parser.value()?)?,
            Arg::Long("slotscope") => options.program = Some(parser.value()?.into()),
            Arg::Value(word) => match word.string()?.as_str() {
                "speed" => options.speed = true,
                "memory" => options.memory = true,
                "failover" => options.failover = true,
                "sentinel" => options.sentinel = true,
                "reshard" => options.reshard = true,
                "world" => options.world = true,
                "site" => options.site = true,
                "frames" => options.frames = true,
                other => bail!("unknown word: {other}"),
            },
            other => return Err(other.unexpected().into()),
        }
    }
    let kills = options.failover || options.sentinel;
    if !(options.speed
        || options.memory
        || kills
        || options.reshard
        || options.world
        || options.site
        || options.frames)
    {
        (options.speed, options.memory) = (true, true);
    }
    Ok(Some(options))
}

fn list<T: TryFrom<u64>>(words: OsString) -> Result<Vec<T>> {
    words.string()?.split(',').map(|word| positive(&OsString::from(word))).collect()
}

fn positive<T: TryFrom<u64>>(word: &OsString) -> Result<T> {
    let number: u64 = word.parse().context("not a number")?;
    match T::try_from(number) {
        Ok(n) if number > 0 => Ok(n),
        _ => bail!("out of range: {number}"),
    }
}

fn run(options: &Options) -> Result<()> {
    if let Some(program) = options.program.clone() {
        paths::use_program(program);
    }
    let kills = options.failover || options.sentinel;
    if options.speed || options.memory || kills || options.reshard {
        beside_redis(options)?;
    }
    if options.world {
        world::run(options.rounds)?;
    }
    if options.frames {
        frames::run(options.rounds)?;
    }
    if options.site {
        site::run(options.rounds)?;
    }
    Ok(())
}

fn beside_redis(options: &Options) -> Result<()> {
    for program in ["redis-server", "redis-cli", "redis-benchmark"] {
        need(program)?;
    }
    if !std::path::Path::new("/proc/self/stat").exists() {
        bail!("CPU time and memory of a server are read from /proc, which this system lacks");
    }
    if options.program.is_none() {
        eprintln!("building slotscope as `cargo install` does (slow only the first time)");
    }
    let program = paths::slotscope();
    println!("{}", first_line(program.as_os_str(), "--version")?);
    let newer = PEERS.iter().filter(|_| options.speed || options.memory || options.reshard);
    let debian =
        (options.failover || options.sentinel || options.reshard).then_some(&ServerKind::Redis);
    for peer in newer.chain(debian) {
        println!("{}", first_line(peer.program().as_os_str(), "--version")?);
    }
    if options.speed {
        speed::run(options)?;
    }
    if options.memory {
        memory::run(options)?;
    }
    if options.failover {
        failover::run(options)?;
    }
    if options.sentinel {
        sentinel::run(options)?;
    }
    if options.reshard {
        reshard::run(options)?;
    }
    Ok(())
}

fn need(program: &str) -> Result<()> {
    let found = Command::new(program).arg("--version").stdout(Stdio::null()).status();
    found.map(drop).with_context(|| {
        format!("{program} is needed (on Debian: apt-get install redis-server redis-tools)")
    })
}

fn first_line(program: &std::ffi::OsStr, option: &str) -> Result<String> {
    let output = Command::new(program).arg(option).output();
    let output = output.with_context(|| format!("cannot start {}", program.display()))?;
    let text = String::from_utf8_lossy(&output.stdout);
    Ok(text.lines().next().unwrap_or_default().to_owned())
}

/// The first Ctrl-C makes every wait fail, so that the servers are stopped by those who started
/// them; a second one does not wait for that.
fn listen_for_ctrl_c() {
    thread::spawn(|| {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        let Ok(runtime) = runtime else { return };
        runtime.block_on(async {
            let Ok(mut int) = signal(SignalKind::interrupt()) else { return };
            int.recv().await;
            process::interrupt();
            int.recv().await;
            std::process::exit(130);
        });
    });
}
