//! Types a printed lab sheet into this system's shell, line by line, without Redis installed.
//!
//! `SLOTSCOPE_SHEETS=04,18` selects sheets other than 09, and `SLOTSCOPE_SHELL=pwsh` selects
//! PowerShell.

use std::{
    env::{self, consts::EXE_EXTENSION},
    path::PathBuf,
    process::Command,
};

use crate::support::{Workspace, output, program, wait_for};

/// The name for `--shell`, and a command that runs one line in it.
fn shell(line: &str) -> (&'static str, Command) {
    match env::var("SLOTSCOPE_SHELL") {
        Ok(powershell) => {
            let mut command = Command::new(powershell);
            command.args(["-NoProfile", "-Command", line]);
            ("powershell", command)
        }
        Err(_) => system_shell(line),
    }
}

#[cfg(unix)]
fn system_shell(line: &str) -> (&'static str, Command) {
    let mut command = Command::new("sh");
    command.args(["-c", line]);
    ("sh", command)
}

#[cfg(windows)]
fn system_shell(line: &str) -> (&'static str, Command) {
    let mut command = Command::new("cmd");
    std::os::windows::process::CommandExt::raw_arg(command.arg("/c"), line);
    ("cmd", command)
}

#[test]
fn a_sheet_runs_to_its_end() {
    env::var("SLOTSCOPE_SHEETS").as_deref().unwrap_or("09").split(',').for_each(type_sheet);
}

fn type_sheet(lesson: &str) {
    let work = Workspace::new();
    let (port, folder) = (work.port, program().parent().unwrap().to_owned());
    let others = env::var_os("PATH").unwrap();
    let all = || [folder.clone()].into_iter().chain(env::split_paths(&others));
    let has_client = |folder: &PathBuf| {
        ["redis-cli", "valkey-cli"]
            .iter()
            .any(|name| folder.join(name).with_extension(EXE_EXTENSION).exists())
    };
    let without_redis = env::join_paths(all().filter(|folder| !has_client(folder))).unwrap();
    let mut print = Command::new(program());
    print.args([
        "sheet",
        lesson,
        "--lang",
        "en",
        "--shell",
        shell("").0,
        "--port",
        &port.to_string(),
    ]);
    let (_, sheet) = output(print.env("PATH", without_redis).current_dir(work.path()), "");
    let path = env::join_paths(all()).unwrap();
    let type_line = |line: &str| {
        let mut command = shell(line).1;
        output(command.env("PATH", &path).env("LC_ALL", "C").current_dir(work.path()), "").1
    };
    let mut rows = sheet.lines().map(str::trim).peekable();
    let (mut second_terminal, mut is_verified) = (None, false);
    while let Some(row) = rows.next() {
        if row.contains("Ctrl-C") {
            drop(second_terminal.take());
        }
        let Some(line) = row.strip_prefix("$ ") else { continue };
        if line.contains(" -r -1 ") || line.contains(" SUBSCRIBE ") {
            second_terminal = Some(work.spawn(line.strip_prefix("slotscope ").unwrap()));
        } else if line.starts_with("slotscope verify") {
            wait_for(line, "Your cluster matches the end of this sheet", || type_line(line));
            is_verified = true;
        } else {
            let shown = rows.peek().and_then(|row| row.strip_prefix("→ "));
            wait_for(line, shown.unwrap_or_default(), || type_line(line));
        }
    }
    assert!(is_verified, "{sheet}");
    work.wait_for(&format!("cli -p {port} PING"), "Connection refused");
    assert!(!work.path().join("slotscope-cluster").exists(), "sheet {lesson} left its files");
}
