//! Runs other programs.
//!
//! They inherit the terminal unless their output is needed. Paths are relative to this crate, so
//! the commands work from any folder.

use std::{
    ffi::OsStr,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use anyhow::{Context as _, Result, bail};

/// The feature that enables the system tests.
pub const FEATURE: &str = "slotscope-tests/system";

/// The repository.
pub fn root() -> PathBuf {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    here.parent().map_or_else(|| here.to_path_buf(), Path::to_path_buf)
}

/// Where cargo puts what it builds.
pub fn target() -> PathBuf {
    match std::env::var_os("CARGO_TARGET_DIR") {
        Some(dir) => root().join(dir),
        None => root().join("target"),
    }
}

/// Where cargo keeps its programs and downloads.
pub fn cargo_home() -> PathBuf {
    let named = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    named.or_else(|| Some(std::env::home_dir()?.join(".cargo"))).unwrap_or_default()
}

/// Prints a progress message.
pub fn status(line: &str) {
    eprintln!("\x1b[1mslotscope\x1b[0m {line}");
}

/// A command in the repository's folder, cleaned of what an outer `cargo run` left in the
/// environment: its package variables would make build scripts believe that something changed.
pub fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    command.current_dir(root());
    for (name, _) in std::env::vars_os() {
        let leaked = name.to_str().is_some_and(|name| {
            name.starts_with("CARGO_PKG_")
                || matches!(
                    name,
                    "CARGO"
                        | "CARGO_MANIFEST_DIR"
                        | "CARGO_MANIFEST_PATH"
                        | "CARGO_CRATE_NAME"
                        | "CARGO_BIN_NAME"
                        | "CARGO_PRIMARY_PACKAGE"
                        | "OUT_DIR"
                        | "LD_LIBRARY_PATH"
                )
        });
        if leaked {
            command.env_remove(name);
        }
    }
    command
}

/// `cargo`, by name and not by path, so that rustup can choose the toolchain.
pub fn cargo() -> Command {
    command("cargo")
}

/// Builds a program of the workspace and returns the command that runs it. `--workspace` selects
/// the same features as the tests, so that libraries are compiled once.
pub fn workspace_program(program: &str) -> Result<Command> {
    let features = ["--features", FEATURE];
    run(cargo().args(["build", "--quiet", "--workspace", "--bin", program]).args(features))?;
    Ok(command(target().join("debug").join(program)))
}

/// The machine as rustc calls it: `x86_64-unknown-linux-gnu`.
pub fn host() -> Result<String> {
    let text = output(command("rustc").arg("-vV"))?;
    let host = text.lines().find_map(|line| line.strip_prefix("host: "));
    Ok(host.context("rustc does not name its host")?.to_owned())
}

/// Runs a command. If it fails, the error names it.
pub fn run(command: &mut Command) -> Result<()> {
    let status =
        command.status().with_context(|| format!("cannot start {}", command_line(command)))?;
    if !status.success() {
        bail!("{status} from {}", command_line(command));
    }
    Ok(())
}

/// Replaces this process with the command where the system allows that, so that it gets Ctrl-C and
/// sets the exit status.
pub fn replace(command: &mut Command) -> Result<()> {
    #[cfg(unix)]
    {
        use std::os::unix::process::CommandExt as _;
        let error = command.exec();
        Err(error).with_context(|| format!("cannot start {}", command_line(command)))
    }
    #[cfg(not(unix))]
    run(command)
}

/// Runs a command and returns its standard output.
pub fn output(command: &mut Command) -> Result<String> {
    let output = command
        .stderr(Stdio::inherit())
        .output()
        .with_context(|| format!("cannot start {}", command_line(command)))?;
    if !output.status.success() {
        bail!("{} from {}", output.status, command_line(command));
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Runs a command silently. Returns `None` if it cannot start or fails.
pub fn quiet(command: &mut Command) -> Option<String> {
    let output = command.stdin(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Whether a program of that name can be found.
pub fn is_on_path(program: &str) -> bool {
    let file = format!("{program}{}", std::env::consts::EXE_SUFFIX);
    std::env::var_os("PATH")
        .is_some_and(|path| std::env::split_paths(&path).any(|dir| dir.join(&file).is_file()))
}

/// The command as one would type it.
pub fn command_line(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    words.map(|word| word.to_string_lossy().into_owned()).collect::<Vec<_>>().join(" ")
}
