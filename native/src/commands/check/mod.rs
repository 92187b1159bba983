//! `slotscope check`: what of an append only file or a snapshot can be saved, when a server does not start with it?
//!
//! Nothing that is there is changed. What can be read is saved, when asked, as a snapshot in a new file, which any
//! server loads.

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
    commands::create_cluster::newer_replica, processes::login::USUAL_FOLDER, shell::Shell,
    terminal::say,
};

pub(crate) const EXAMPLES: &str = "\
Examples:
  slotscope check slotscope-cluster/7001                   what a server of create-cluster has stored
  slotscope check slotscope-cluster/7001 --save 7001.rdb   save what can be read into a new file
  slotscope check appendonlydir/appendonly.aof.manifest
  slotscope check dump.rdb

Exit status: 0 all is whole, 1 something is damaged or missing.";

#[derive(Args, Clone, Debug)]
pub(crate) struct CheckArgs {
    /// A server's folder, a manifest, an append only file or a snapshot.
    #[arg(value_name = "FILE")]
    pub path: PathBuf,
    /// Save what can be read as a snapshot. This file must not exist yet.
    #[arg(long, value_name = "NEW")]
    pub save: Option<PathBuf>,
}

/// Does what the command line says.
pub(crate) fn run(args: &CheckArgs) -> anyhow::Result<ExitCode> {
    let files = files::find(&args.path)?;
    let mut reader = Reader::new();
    files.notes.iter().for_each(|note| say(&format!("{}: {note}", args.path.display())));
    let reports: Vec<Report> = files.paths.iter().map(|path| reader.read(path)).collect();
    reports.iter().for_each(|report| say(&told(report)));
    for (name, times) in &reader.unknown {
        say(&format!("Left out: {times} times {name}, a command that Slotscope does not have."));
    }
    let is_whole = files.notes.is_empty() && reports.iter().all(|report| report.damage.is_empty());
    let keys = match reader.keys() {
        1 => "1 key".to_owned(),
        keys => format!("{keys} keys"),
    };
    say(&format!("{}: {keys}", if is_whole { "All is whole" } else { "What can be saved" }));
    match &args.save {
        Some(path) => {
            save(&reader.dataset(), path)?;
            say(&format!("Saved in {}. The old files are as they were.", path.display()));
            print_use(&files, path);
        }
        None if !is_whole && reader.keys() > 0 => say(&format!(
            "To save that into a new file: slotscope check {} --save saved.rdb",
            args.path.display()
        )),
        None => {}
    }
    Ok(if is_whole { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// A line about a file, and one for each place of damage.
fn told(report: &Report) -> String {
    let name = report.path.file_name().unwrap_or_default().to_string_lossy();
    if report.lost > 0 && report.lost == report.bytes {
        return format!(
            "{name}: {} bytes, none of which can be read as commands or as a snapshot",
            report.bytes
        );
    }
    let how = match (&report.damage[..], report.is_cut) {
        ([], _) => "whole",
        ([_], true) => {
            "ends within a command, as after a power failure. A server cuts that off and starts"
        }
        _ => "damaged",
    };
    let mut text = format!("{name}: {} bytes, {how}", report.bytes);
    if report.commands > 0 {
        text.push_str(&format!("; {} commands can be read", report.commands));
    }
    if report.lost > 0 {
        text.push_str(&format!("; {} bytes cannot", report.lost));
    }
    report.damage.iter().for_each(|place| text.push_str(&format!("\n  {place}")));
    text
}

/// Writes it into a file that did not exist.
fn save(dataset: &Dataset, path: &Path) -> anyhow::Result<()> {
    let made = OpenOptions::new().write(true).create_new(true).open(path);
    let mut file = made.map_err(|error| match error.kind() {
        io::ErrorKind::AlreadyExists => {
            anyhow!("{} exists, and nothing is written over: name another file", path.display())
        }
        _ => anyhow!("cannot make {}: {error}", path.display()),
    })?;
    let mut written = io::Result::Ok(());
    dataset.write(&mut |piece| {
        written = file.write_all(piece);
        written.is_ok()
    });
    written.and_then(|()| file.sync_all()).or_else(|error| {
        // Half of it would be taken for all of it.
        drop(fs::remove_file(path));
        Err(error).with_context(|| format!("cannot write {}", path.display()))
    })
}

/// How a server goes on with what was saved.
fn print_use(files: &Files, saved: &Path) {
    let Some(place) = &files.server else { return };
    if let Some(replica) = newer_replica::replicas_of(place).first() {
        say(&format!(
            "Careful: if this server comes back as the master, its replica {replica} drops its own copy, \
             which may be whole.\nIf DBSIZE there shows the keys, first type: slotscope cli -p {replica} CLUSTER FAILOVER TAKEOVER\n\
             All steps, with their checks: slotscope repairs repair-files"
        ));
    }
    say("To go on with it:");
    let (log, shell) = (place.manifest(), Shell::here());
    let old = [log.parent().map(Path::to_owned), Some(place.old_log()), Some(place.snapshot())];
    for path in old.into_iter().flatten().filter(|path| path.exists()) {
        say(&format!("  {}", shell.rename(&path, &path.with_added_extension("damaged"))));
    }
    say(&format!("  {}", shell.copy(saved, &place.snapshot())));
    let dir = place.folder.parent().unwrap_or(Path::new("."));
    match place.port {
        0 => say("  and start the server again (slotscope repairs start-server)"),
        port if dir.ends_with(USUAL_FOLDER) => {
            say(&format!("  slotscope create-cluster restart {port}"));
        }
        port => {
            say(&format!("  slotscope create-cluster restart {port} --dir {}", shell.quote(dir)));
        }
    }
}
