//! `slotscope check`: finds the recoverable data in an AOF or snapshot that a server cannot load.
//!
//! Existing files are never changed. On request, the recovered data is saved as a new snapshot,
//! which any server can load.

mod files;
mod read;

use std::{
    fs::{self, OpenOptions},
    io::{self, Write as _},
    path::{Path, PathBuf},
    process::ExitCode,
};

use anyhow::{Context as _, anyhow};
use clap::Args;
use slotscope_core::io::Dataset;

use self::{
    files::Files,
    read::{Reader, Report},
};
use crate::{
    commands::create_cluster::newer_replica, processes::login::DEFAULT_CLUSTER_DIR, shell::Shell,
    terminal::print_line,
};

pub(crate) const EXAMPLES: &str = "\
Examples:
  slotscope check slotscope-cluster/7001                   what a server of create-cluster has stored
  slotscope check slotscope-cluster/7001 --save 7001.rdb   save what can be read into a new file
  slotscope check appendonlydir/appendonly.aof.manifest
  slotscope check dump.rdb

Exit status: 0 all files are intact, 1 something is damaged or missing.";

#[derive(Args, Clone, Debug)]
pub(crate) struct CheckArgs {
    /// A server's folder, a manifest, an append only file or a snapshot.
    #[arg(value_name = "FILE")]
    pub path: PathBuf,
    /// Save the readable data as a snapshot. This file must not exist yet.
    #[arg(long, value_name = "NEW")]
    pub save: Option<PathBuf>,
}

/// Runs the check. The exit code is a failure if anything is damaged.
pub(crate) fn run(args: &CheckArgs) -> anyhow::Result<ExitCode> {
    let files = files::find(&args.path)?;
    let mut reader = Reader::new();
    files.notes.iter().for_each(|note| print_line(&format!("{}: {note}", args.path.display())));
    let reports: Vec<Report> = files.paths.iter().map(|path| reader.read(path)).collect();
    reports.iter().for_each(|report| print_line(&format_report(report)));
    for (name, times) in &reader.unknown {
        print_line(&format!(
            "Left out: {times} times {name}, a command that Slotscope does not have."
        ));
    }
    let is_intact = files.notes.is_empty() && reports.iter().all(|report| report.damage.is_empty());
    let keys = match reader.keys() {
        1 => "1 key".to_owned(),
        keys => format!("{keys} keys"),
    };
    print_line(&format!(
        "{}: {keys}",
        if is_intact { "All is whole" } else { "What can be saved" }
    ));
    match &args.save {
        Some(path) => {
            save(&reader.dataset(), path)?;
            print_line(&format!("Saved in {}. The old files are as they were.", path.display()));
            print_restore_steps(&files, path);
        }
        None if !is_intact && reader.keys() > 0 => print_line(&format!(
            "To save that into a new file: slotscope check {} --save saved.rdb",
            args.path.display()
        )),
        None => {}
    }
    Ok(if is_intact { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// A line about the file, and one for each damaged spot.
fn format_report(report: &Report) -> String {
    let name = report.path.file_name().unwrap_or_default().to_string_lossy();
    if report.lost > 0 && report.lost == report.bytes {
        return format!(
            "{name}: {} bytes, none of which can be read as commands or as a snapshot",
            report.bytes
        );
    }
    let condition = match (&report.damage[..], report.is_truncated) {
        ([], _) => "whole",
        ([_], true) => {
            "ends within a command, as after a power failure. A server cuts that off and starts"
        }
        _ => "damaged",
    };
    let mut text = format!("{name}: {} bytes, {condition}", report.bytes);
    if report.commands > 0 {
        text.push_str(&format!("; {} commands can be read", report.commands));
    }
    if report.lost > 0 {
        text.push_str(&format!("; {} bytes cannot", report.lost));
    }
    report.damage.iter().for_each(|damage| text.push_str(&format!("\n  {damage}")));
    text
}

/// Writes the dataset to a new file.
fn save(dataset: &Dataset, path: &Path) -> anyhow::Result<()> {
    let created = OpenOptions::new().write(true).create_new(true).open(path);
    let mut file = created.map_err(|error| match error.kind() {
        io::ErrorKind::AlreadyExists => {
            anyhow!("{} exists, and nothing is written over: name another file", path.display())
        }
        _ => anyhow!("cannot make {}: {error}", path.display()),
    })?;
    let mut written = io::Result::Ok(());
    dataset.write(&mut |chunk| {
        written = file.write_all(chunk);
        written.is_ok()
    });
    written.and_then(|()| file.sync_all()).or_else(|error| {
        // A partial file could be mistaken for a complete one.
        drop(fs::remove_file(path));
        Err(error).with_context(|| format!("cannot write {}", path.display()))
    })
}

/// Prints the steps for starting the server from the saved file.
fn print_restore_steps(files: &Files, saved: &Path) {
    let Some(instance) = &files.server else { return };
    if let Some(replica) = newer_replica::replicas_of(instance).first() {
        print_line(&format!(
            "Careful: if this server comes back as the master, its replica {replica} drops its own copy, \
             which may be whole.\nIf DBSIZE there shows the keys, first type: slotscope cli -p {replica} CLUSTER FAILOVER TAKEOVER\n\
             All steps, with their checks: slotscope repairs repair-files"
        ));
    }
    print_line("To use it:");
    let (manifest, shell) = (instance.manifest(), Shell::detect());
    let old = [
        manifest.parent().map(Path::to_owned),
        Some(instance.legacy_aof()),
        Some(instance.snapshot()),
    ];
    for path in old.into_iter().flatten().filter(|path| path.exists()) {
        print_line(&format!("  {}", shell.rename(&path, &path.with_added_extension("damaged"))));
    }
    print_line(&format!("  {}", shell.copy(saved, &instance.snapshot())));
    let dir = instance.folder.parent().unwrap_or(Path::new("."));
    match instance.port {
        0 => print_line("  and start the server again (slotscope repairs start-server)"),
        port if dir.ends_with(DEFAULT_CLUSTER_DIR) => {
            print_line(&format!("  slotscope create-cluster restart {port}"));
        }
        port => {
            print_line(&format!(
                "  slotscope create-cluster restart {port} --dir {}",
                shell.quote(dir)
            ));
        }
    }
}
