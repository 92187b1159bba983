//! Speed of slot migration between two masters, and the pauses that two writers see.
//!
//! A thousand slots with 100,000 keys go to the other master and come back, at once and key by key; then
//! the same with a hash of 50 MB among them. One writer writes to the moving slots, the other to a slot that
//! stays at the source. A move is over when its source says MOVED for the last slot.

use std::{
    ops::RangeInclusive,
    path::Path,
    thread,
    time::{Duration, Instant},
};

use anyhow::{Result, bail};
use slotscope_tests::{
    process::wait_for,
    server::{Server, ServerKind, redis_cli},
    slot_migration::{self, BORDER, TIMEOUT, Writer, id, key},
    wire::Wire,
};

use crate::{Options, table::median};

const SLOTS: RangeInclusive<u16> = 0..=999;
const EACH: u32 = 100;
/// With their names, these make 50 MB.
const FIELDS: u32 = 500_000;
/// Writers go on for so many writes after a move: its source may still be deleting.
const AFTERWARDS: u64 = 300;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Method {
    Atomic,
    KeyByKey,
}

/// The first two are compared.
const RUNNERS: [(&str, ServerKind, Method); 6] = [
    ("slotscope, at once", ServerKind::Slotscope, Method::Atomic),
    ("Valkey 9.1, at once", ServerKind::Valkey, Method::Atomic),
    ("Redis 8.8, at once", ServerKind::Redis8, Method::Atomic),
    ("slotscope, key by key", ServerKind::Slotscope, Method::KeyByKey),
    ("Valkey 9.1, key by key", ServerKind::Valkey, Method::KeyByKey),
    ("Redis 7.0, key by key", ServerKind::Redis, Method::KeyByKey),
];

/// Keys a second; the longest wait in ms of the writer to moving slots, and of the other one.
type Figures = [f64; 3];

/// Measures and prints.
pub fn run(options: &Options) -> Result<()> {
    let folder = tempfile::tempdir()?;
    let pairs = RUNNERS.map(|(_, make, _)| pair(make, folder.path()));
    let mut moves = 0;
    for title in ["100,000 keys", "the same and a hash of 50 MB"] {
        let mut all: [Vec<Figures>; 6] = Default::default();
        for round in 1..=options.rounds {
            for (((name, _, way), [one, other]), figures) in
                RUNNERS.iter().zip(&pairs).zip(&mut all)
            {
                for (from, to, stays) in [(one, other, BORDER - 1), (other, one, BORDER)] {
                    moves += 1;
                    figures.push(measure(from, to, *way, stays, moves)?);
                }
                eprintln!("reshard: round {round}, {name}: {:.0?}", &figures[figures.len() - 2..]);
            }
        }
        print(title, &all);
        pairs.iter().for_each(|[one, _]| add_huge_key(one));
    }
    Ok(())
}

fn pair(make: ServerKind, below: &Path) -> [Server; 2] {
    let pair = [(); 2].map(|()| slot_migration::node(make, below, &[]));
    slot_migration::join(&[&pair[0], &pair[1]]);
    slot_migration::fill(pair[0].port, SLOTS, EACH);
    pair
}

fn add_huge_key(server: &Server) {
    let (mut wire, name, value) = (Wire::open(server.port), key(500, "huge"), "x".repeat(90));
    for first in (0..FIELDS).step_by(1000) {
        let fields: Vec<String> = (first..first + 1000).map(|n| format!("{n:010}")).collect();
        let pairs = fields.iter().flat_map(|field| [field.as_str(), &value]);
        wire.query(&["HSET", &name].into_iter().chain(pairs).collect::<Vec<_>>());
    }
}

/// One move, the `number`th of all.
fn measure(from: &Server, to: &Server, way: Method, stays: u16, number: u32) -> Result<Figures> {
    let name = format!("counter{number}");
    let writers = [495..=504, stays..=stays].map(|slots| Writer::start(from.port, slots, &name));
    let (source, target, last) = (id(from), id(to), key(*SLOTS.end(), 0));
    let mut wire = Wire::open(from.port);
    let since = Instant::now();
    let output = match (way, from.kind) {
        (Method::Atomic, ServerKind::Redis8) => {
            to.cli(&["CLUSTER", "MIGRATION", "IMPORT", "0", "999"])
        }
        (Method::Atomic, _) => slot_migration::start_migration(from, &target, &SLOTS),
        (Method::KeyByKey, _) => {
            let at = format!("127.0.0.1:{}", from.port);
            let words =
                ["--cluster", "reshard", &at, "--cluster-from", &source, "--cluster-to", &target];
            redis_cli(&[&words[..], &["--cluster-slots", "1000", "--cluster-yes"]].concat())
        }
    };
    while !wire.query(&["EXISTS", &last]).starts_with("-MOVED") {
        if output.contains("ERR") || since.elapsed() > TIMEOUT {
            bail!(
                "{:?} did not move the slots: {}",
                from.kind,
                output.lines().last().unwrap_or("")
            );
        }
        thread::sleep(Duration::from_millis(1));
    }
    let speed = f64::from(EACH) * 1000.0 / since.elapsed().as_secs_f64();
    writers[1].await_writes(AFTERWARDS);
    let [moved, other] = writers.map(Writer::stop);
    moved.assert_kept(to.port, &["MOVED", "ASK"]);
    wait_for("the source has deleted the keys", TIMEOUT, || {
        (wire.query(&["CLUSTER", "COUNTKEYSINSLOT", "999"]) == ":0").then_some(())
    });
    Ok([speed, moved.longest.as_secs_f64() * 1e3, other.longest.as_secs_f64() * 1e3])
}

fn print(title: &str, all: &[Vec<Figures>; 6]) {
    println!("\nresharding 1,000 slots with {title}, medians of {} moves", all[0].len());
    println!(
        "{:<24} {:>10} {:>22} {:>22}",
        "", "keys/s", "pause, moving slot", "pause, other slot"
    );
    for ((name, ..), figures) in RUNNERS.iter().zip(all) {
        let [speed, moved, other] = [0, 1, 2].map(|at| median(figures.iter().map(|one| one[at])));
        println!("{name:<24} {speed:>10.0} {moved:>19.1} ms {other:>19.1} ms");
    }
    let ratio =
        |at: usize| median(all[0].iter().zip(&all[1]).map(|(ours, theirs)| ours[at] / theirs[at]));
    let [speed, moved, other] = [0, 1, 2].map(ratio);
    let mark = if speed >= 1.0 && moved.max(other) <= 1.0 { "" } else { "  short" };
    println!("{:<24} {speed:>10.2} {moved:>22.2} {other:>22.2}{mark}", "ours to Valkey, at once");
    println!("{:<24} {:>10} {:>22} {:>22}", "promised", "at least 1", "at most 1", "at most 1");
}
