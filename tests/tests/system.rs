//! System tests: real processes, real servers, a real browser, and many seeds.
//!
//! They are one binary, because linking thirty would take longer than running them. `cargo
//! lab-test` installs what they need. Run one stage with `cargo lab-test browser`, or some tests
//! with `cargo lab-test --only manager::`.

mod answers;
mod atomic_migration;
mod attach;
mod browser;
mod class;
mod cli;
mod clients;
mod commands;
mod consistency;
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
mod settings;
mod staging;
mod tutorials;
mod versions;
mod workload;
mod worksheets;
