//! The person's own shell, with the tools of the drill on its `PATH` and the drill's clock in its prompt.
//!
//! The tools are links to this program (`wrapper`). Some of their names are a shell's own words or common
//! aliases (`jobs`, `wait`, `help`, `log`, `alert`), so each is a function, too, read after the person's own files.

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

use super::{replay::quoted, servers::Servers, signals};
use crate::{
    platform::process::{exit_signal, find_program},
    terminal::say,
};

/// The variable that tells a tool where its drill listens.
pub(super) const DOOR: &str = "SLOTSCOPE_DRILL";
pub(super) const CLIS: [&str; 3] = ["redis-cli", "valkey-cli", "keydb-cli"];
pub(super) const TOOLS: [&str; 12] = [
    "drill", "help", "alert", "hint", "app", "log", "map", "jobs", "start", "stop", "restart",
    "wait",
];

/// Where all this lies in the drill's folder; `ls` shows the servers alone.
const HIDDEN: &str = ".drill";
/// The shells that read the language of `sh`.
const KNOWN: [&str; 6] = ["bash", "zsh", "sh", "dash", "ash", "ksh"];

const PROMPT: &str = "PS1='$(drill clock) $ '\n";
const BASH: &str = "[ -f ~/.bashrc ] && . ~/.bashrc\nunset PROMPT_COMMAND\nshopt -s promptvars\n";
const ZSH_ENV: &str = "[ -f \"$OWN_ZDOTDIR/.zshenv\" ] && . \"$OWN_ZDOTDIR/.zshenv\"\n";
const ZSH: &str = "ZDOTDIR=$OWN_ZDOTDIR\n[ -f \"$ZDOTDIR/.zshrc\" ] && . \"$ZDOTDIR/.zshrc\"\n\
                   precmd_functions=() RPROMPT=\nunset -f precmd 2>/dev/null\nsetopt prompt_subst\n";

/// Writes the tools and what shells read at their start; the door at which the tools will ask.
pub(super) fn furnish(servers: &Servers, words: Messages) -> Result<UnixListener> {
    let hidden = servers.folder.join(HIDDEN);
    let (bin, program) = (hidden.join("bin"), env::current_exe()?);
    let names = || TOOLS.iter().chain(&CLIS);
    let path = |path: &Path| quoted(&path.to_string_lossy());
    let mut tools = format!("export PATH={}:\"$PATH\"\ncd {}\n", path(&bin), path(&servers.folder));
    for name in names() {
        tools += &format!("unalias {name} 2>/dev/null\n");
        // In the language of `sh` a function has no dash in its name.
        if !CLIS.contains(name) {
            tools += &format!("{name}() {{ {} \"$@\"; }}\n", path(&bin.join(name)));
        }
    }
    tools += "repaired() { exit; }\n";
    servers.write(|| {
        fs::create_dir_all(&bin)?;
        names().try_for_each(|name| symlink(&program, bin.join(name)))?;
        fs::write(hidden.join("tools"), &tools)?;
        fs::write(hidden.join("shrc"), format!("{tools}{PROMPT}"))?;
        fs::write(hidden.join("bashrc"), format!("{BASH}{tools}{PROMPT}"))?;
        fs::write(hidden.join(".zshenv"), format!("{ZSH_ENV}ZDOTDIR={}\n", path(&hidden)))?;
        fs::write(hidden.join(".zshrc"), format!("{ZSH}{tools}{PROMPT}"))
    })?;
    // The path of a socket has room for about a hundred letters.
    UnixListener::bind(hidden.join("door")).with_context(|| words.say("real-no-socket"))
}

/// Runs it until the person leaves it. Lines from a pipe are run, too.
pub(super) fn run(servers: &Servers, words: Messages) -> Result<()> {
    let (hidden, shell) = (servers.folder.join(HIDDEN), chosen(words));
    let mut command = Command::new(&shell);
    command.current_dir(&servers.folder).env(DOOR, hidden.join("door"));
    let own_files = env::var_os("ZDOTDIR").or_else(|| env::var_os("HOME")).unwrap_or_default();
    match name_of(&shell) {
        _ if !io::stdin().is_terminal() => command.stdin(Stdio::piped()),
        "bash" => command.arg("--rcfile").arg(hidden.join("bashrc")).arg("-i"),
        "zsh" => command.env("OWN_ZDOTDIR", own_files).env("ZDOTDIR", &hidden).arg("-i"),
        _ => command.env("ENV", hidden.join("shrc")).arg("-i"),
    };
    let cannot = || words.with("real-cannot-run", &[("name", &shell.display())]);
    let mut child = servers.spawn_shell(&mut command).with_context(cannot)?;
    if let Some(mut input) = child.stdin.take() {
        let first = format!(". {}\n", quoted(&hidden.join("tools").to_string_lossy()));
        // A shell that has left reads no more.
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
    // Whoever closes the window has not said that it is repaired.
    exit_signal(status?).map_or(Ok(()), |signal| signals::leave(servers, words, signal))
}

fn chosen(words: Messages) -> PathBuf {
    let own = env::var("SHELL").unwrap_or_default();
    let found = find_program(&own).filter(|shell| KNOWN.contains(&name_of(shell)));
    found.unwrap_or_else(|| {
        let other = find_program("bash").unwrap_or_else(|| "/bin/sh".into());
        if !own.is_empty() {
            say(&words.with("real-other-shell", &[("name", &own), ("other", &other.display())]));
        }
        other
    })
}

fn name_of(shell: &Path) -> &str {
    shell.file_name().and_then(|name| name.to_str()).unwrap_or_default()
}
