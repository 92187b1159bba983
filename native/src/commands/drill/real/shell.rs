//! Runs the user's own shell, with the drill's tools on its `PATH` and the drill's clock in its
//! prompt.
//!
//! The tools are symbolic links to this program (see `wrapper`). Some of their names are shell
//! builtins or common aliases (`jobs`, `wait`, `help`, `log`, `alert`), so each is also defined as
//! a function, after the user's startup files.

use std::{
    env, fs,
    io::{self, IsTerminal as _, Write as _},
    os::unix::{fs::symlink, net::UnixListener},
    path::{Path, PathBuf},
    process::{Command, Stdio},
    thread,
};

use anyhow::{Context as _, Result};
use slotscope_tutorial::drill::Messages;

use super::{replay::shell_quote, servers::Servers, signals};
use crate::{
    platform::process::{exit_signal, find_program},
    terminal::print_line,
};

/// The environment variable with the path of the drill's socket.
pub(super) const SOCKET_VAR: &str = "SLOTSCOPE_DRILL";
pub(super) const CLIS: [&str; 3] = ["redis-cli", "valkey-cli", "keydb-cli"];
pub(super) const TOOLS: [&str; 12] = [
    "drill", "help", "alert", "hint", "app", "log", "map", "jobs", "start", "stop", "restart",
    "wait",
];

/// The subfolder for the tools. It is hidden, so that `ls` shows only the servers.
const TOOLS_DIR: &str = ".drill";
/// The shells with POSIX syntax.
const POSIX_SHELLS: [&str; 6] = ["bash", "zsh", "sh", "dash", "ash", "ksh"];

const PROMPT: &str = "PS1='$(drill clock) $ '\n";
const BASH: &str = "[ -f ~/.bashrc ] && . ~/.bashrc\nunset PROMPT_COMMAND\nshopt -s promptvars\n";
const ZSH_ENV: &str = "[ -f \"$OWN_ZDOTDIR/.zshenv\" ] && . \"$OWN_ZDOTDIR/.zshenv\"\n";
const ZSH: &str = "ZDOTDIR=$OWN_ZDOTDIR\n[ -f \"$ZDOTDIR/.zshrc\" ] && . \"$ZDOTDIR/.zshrc\"\n\
                   precmd_functions=() RPROMPT=\nunset -f precmd 2>/dev/null\nsetopt prompt_subst\n";

/// Writes the tools and the shells' startup files, and binds the socket that the tools connect to.
pub(super) fn install_tools(servers: &Servers, messages: Messages) -> Result<UnixListener> {
    let tools_dir = servers.folder.join(TOOLS_DIR);
    let (bin, program) = (tools_dir.join("bin"), env::current_exe()?);
    let names = || TOOLS.iter().chain(&CLIS);
    let path = |path: &Path| shell_quote(&path.to_string_lossy());
    let mut tools = format!("export PATH={}:\"$PATH\"\ncd {}\n", path(&bin), path(&servers.folder));
    for name in names() {
        tools += &format!("unalias {name} 2>/dev/null\n");
        // POSIX function names cannot contain a dash.
        if !CLIS.contains(name) {
            tools += &format!("{name}() {{ {} \"$@\"; }}\n", path(&bin.join(name)));
        }
    }
    tools += "repaired() { exit; }\n";
    servers.write(|| {
        fs::create_dir_all(&bin)?;
        names().try_for_each(|name| symlink(&program, bin.join(name)))?;
        fs::write(tools_dir.join("tools"), &tools)?;
        fs::write(tools_dir.join("shrc"), format!("{tools}{PROMPT}"))?;
        fs::write(tools_dir.join("bashrc"), format!("{BASH}{tools}{PROMPT}"))?;
        fs::write(tools_dir.join(".zshenv"), format!("{ZSH_ENV}ZDOTDIR={}\n", path(&tools_dir)))?;
        fs::write(tools_dir.join(".zshrc"), format!("{ZSH}{tools}{PROMPT}"))
    })?;
    // This fails if the path is longer than about a hundred bytes.
    UnixListener::bind(tools_dir.join("sock")).with_context(|| messages.text("real-no-socket"))
}

/// Runs the shell until it exits. Piped input is forwarded to it.
pub(super) fn run(servers: &Servers, messages: Messages) -> Result<()> {
    let (tools_dir, shell) = (servers.folder.join(TOOLS_DIR), choose_shell(messages));
    let mut command = Command::new(&shell);
    command.current_dir(&servers.folder).env(SOCKET_VAR, tools_dir.join("sock"));
    let user_zdotdir = env::var_os("ZDOTDIR").or_else(|| env::var_os("HOME")).unwrap_or_default();
    match name_of(&shell) {
        _ if !io::stdin().is_terminal() => command.stdin(Stdio::piped()),
        "bash" => command.arg("--rcfile").arg(tools_dir.join("bashrc")).arg("-i"),
        "zsh" => command.env("OWN_ZDOTDIR", user_zdotdir).env("ZDOTDIR", &tools_dir).arg("-i"),
        _ => command.env("ENV", tools_dir.join("shrc")).arg("-i"),
    };
    let context = || messages.format("real-cannot-run", &[("name", &shell.display())]);
    let mut child = servers.spawn_shell(&mut command).with_context(context)?;
    if let Some(mut input) = child.stdin.take() {
        let first = format!(". {}\n", shell_quote(&tools_dir.join("tools").to_string_lossy()));
        // Writing fails once the shell has exited.
        thread::spawn(move || {
            drop(
                input
                    .write_all(first.as_bytes())
                    .and_then(|()| io::copy(&mut io::stdin(), &mut input)),
            );
        });
    }
    let status = child.wait();
    servers.forget_shell();
    // Closing the window aborts the drill instead of closing the alert.
    exit_signal(status?).map_or(Ok(()), |signal| signals::exit_on_signal(servers, messages, signal))
}

fn choose_shell(messages: Messages) -> PathBuf {
    let preferred = env::var("SHELL").unwrap_or_default();
    let found = find_program(&preferred).filter(|shell| POSIX_SHELLS.contains(&name_of(shell)));
    found.unwrap_or_else(|| {
        let other = find_program("bash").unwrap_or_else(|| "/bin/sh".into());
        if !preferred.is_empty() {
            print_line(
                &messages.format(
                    "real-other-shell",
                    &[("name", &preferred), ("other", &other.display())],
                ),
            );
        }
        other
    })
}

fn name_of(shell: &Path) -> &str {
    shell.file_name().and_then(|name| name.to_str()).unwrap_or_default()
}
