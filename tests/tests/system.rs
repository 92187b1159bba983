//! Does it hold as a whole? Real processes, real peers, a real browser, many seeds.
//!
//! One program, because linking thirty would take longer than running them. `cargo lab-test` sees to what
//! these tests need, and runs them beside each other ([`tests/nextest.toml`](../nextest.toml) says
//! which); a stage of it is a module here: `cargo lab-test browser`, or one test: `cargo lab-test --only manager::fix`.

mod atomic_migration;
mod attach;
mod browser;
mod class;
mod cli;
mod clients;
mod commands;
mod custom_host;
mod databases;
mod determinism;
mod disk_order;
mod drills;
mod files;
mod hostile;
mod interop;
mod lab;
mod losses;
mod manager;
mod mixed;
mod native;
mod persistence;
mod purity;
mod renamed;
mod repairs;
mod replication;
mod reshard;
mod scripts;
mod seeds;
mod sentinel;
mod sessions;
mod staging;
mod tutorials;
mod versions;
mod workload;
mod worksheets;
