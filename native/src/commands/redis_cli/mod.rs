//! `slotscope cli`: a command-line client that is compatible with `redis-cli`.
//!
//! The program also runs this when it is invoked as `redis-cli`, `valkey-cli`, `keydb-cli` or
//! `redis-trib.rb`, as tutorials do. System tests compare its output with the original's.

mod backup;
mod cluster;
mod docs;
mod history;
mod interactive;
mod interrupt;
mod options;
mod output;
mod scan;
mod session;
mod trib;

use std::{
    fs,
    io::{self, IsTerminal as _, Read as _},
    process::ExitCode,
};

use anyhow::{anyhow, bail};
use slotscope_core::client::split_line;

use self::{
    options::{EarlyExit, Options, StdinArg},
    output::{Format, Output},
    session::{Failed, Mode, Session},
};
use crate::terminal::{print_error, print_line};

/// The help text. Examples come first, because most readers want a line to type.
pub(crate) const HELP: &str = "\
Examples:
  slotscope cli -p 7000                     a prompt for commands; `quit` leaves it
  slotscope cli -p 7000 SET fruit apple     one command
  slotscope cli -c -p 7000 GET fruit        in a cluster: goes to the server that has the key
  slotscope cli -p 7000 -r 5 -i 1 INFO      five times, a second apart
  slotscope cli --cluster check 127.0.0.1:7000
  slotscope cli --cluster help              the cluster management commands

The connection:
  -h HOST, -p PORT      the server [default: 127.0.0.1, 6379]
  -n DB                 the database [default: 0]
  -u URI                all of it in one: redis://user:password@host:port/db
  -c                    follow MOVED and ASK to other servers of the cluster
  -a PASSWORD, --user NAME
                        REDISCLI_AUTH=password in the environment keeps it off the screen
  --askpass             ask for the password
  --no-auth-warning     do not warn about a password on the command line
  -2, -3                the version of the protocol

The command:
  -r TIMES              repeat it; -1 repeats it forever
  -i SECONDS            wait after each time; 0.1 is fine, too
  -x                    read the last argument from standard input
  -X WORD               replace this argument with standard input
  --quoted-input        decode escapes in quoted arguments, such as \\n and \\x00
  --eval FILE KEYS , ARGUMENTS
                        run a script
  --scan, --pattern '*:1*'
                        list all keys, or those that match the pattern
  --bigkeys             find the biggest keys of this server
  --hotkeys             find its most used keys; needs an LFU maxmemory-policy
  -e                    exit with a failure after an error reply

The reply:
  --no-raw, --raw       formatted, or only the values [default: formatted on a terminal]
  --csv, --json
  -d TEXT, -D TEXT      the delimiter between the parts of a raw reply, and after it
  --show-pushes yes|no  print push messages

Called as redis-cli, valkey-cli, keydb-cli or redis-trib.rb, the program accepts their arguments.";

/// Runs with the arguments of `redis-cli`.
pub(crate) fn run(args: &[String]) -> ExitCode {
    let options = match options::parse(args) {
        Ok(options) => options,
        Err(EarlyExit::Help) => {
            print_line("Usage: slotscope cli [OPTIONS] [COMMAND]\n");
            print_line(HELP);
            return ExitCode::SUCCESS;
        }
        Err(EarlyExit::Version) => {
            print_line(&version());
            return ExitCode::SUCCESS;
        }
        Err(EarlyExit::Usage(error)) => {
            print_error(&error);
            return ExitCode::FAILURE;
        }
    };
    if let Some(args) = &options.cluster {
        return cluster::run(args, &options.address);
    }
    let is_terminal = io::stdout().is_terminal();
    let default = if is_terminal { Format::Terminal } else { Format::Raw };
    let output = Output {
        format: options.format.unwrap_or(default),
        delimiter: options.delimiter.clone(),
        terminator: options.terminator.clone(),
    };
    let scans = options.scans || options.key_scan.is_some();
    if options.command.is_empty() && options.script.is_none() && !scans {
        return interactive::run(Session::new(&options, output, Mode::Interactive));
    }
    match run_once(&options, Session::new(&options, output, Mode::OneShot)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(Failed) => ExitCode::FAILURE,
    }
}

/// Runs the command, script or scan from the command line.
fn run_once(options: &Options, mut session: Session) -> Result<(), Failed> {
    if let Some(key_scan) = options.key_scan {
        return scan::find_keys(&mut session, options, key_scan);
    }
    if options.scans {
        return scan::run(&mut session, options);
    }
    let command = build_command(options).map_err(|error| {
        print_error(&format!("{error:#}"));
        Failed
    })?;
    if docs::is_help(&command) {
        docs::print_help(&command, &mut session);
        return Ok(());
    }
    session.run(&command, options.times)
}

/// Runs with the arguments of `redis-trib.rb`.
pub(crate) fn run_trib(args: &[String]) -> ExitCode {
    run(&trib::to_cli_args(args))
}

fn version() -> String {
    format!("slotscope cli {}", env!("CARGO_PKG_VERSION"))
}

/// Builds the command from the arguments, standard input and `--eval`.
fn build_command(options: &Options) -> anyhow::Result<Vec<Vec<u8>>> {
    let mut args = Vec::new();
    for arg in &options.command {
        args.push(if options.has_quoted_input { unquote(arg)? } else { arg.clone().into_bytes() });
    }
    match &options.input {
        StdinArg::None => {}
        StdinArg::Last => args.push(read_stdin()?),
        StdinArg::Tagged(tag) => match args.iter_mut().find(|arg| *arg == tag.as_bytes()) {
            Some(arg) => *arg = read_stdin()?,
            None => bail!("Using -X option but stdin tag not match."),
        },
    }
    match &options.script {
        Some(file) => eval_command(file, args),
        None => Ok(args),
    }
}

fn read_stdin() -> anyhow::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    io::stdin().lock().read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Decodes a quoted argument: `"a\x00b"` is three bytes. Unquoted arguments are unchanged.
fn unquote(arg: &str) -> anyhow::Result<Vec<u8>> {
    if !arg.starts_with(['"', '\'']) {
        return Ok(arg.into());
    }
    match split_line(arg.as_bytes()).as_deref() {
        Some([bytes]) => Ok(bytes.clone()),
        Some(_) | None => Err(anyhow!("Invalid quoted string")),
    }
}

/// `--eval FILE key1 key2 , argument1`
fn eval_command(file: &str, mut args: Vec<Vec<u8>>) -> anyhow::Result<Vec<Vec<u8>>> {
    let text = fs::read(file)
        .map_err(|error| anyhow!("Can't open file '{file}': {}", session::io_error_text(&error)))?;
    let comma = args.iter().position(|arg| arg == b",");
    if let Some(at) = comma {
        args.remove(at);
    }
    let keys = comma.unwrap_or(args.len()).to_string();
    Ok([vec![b"EVAL".to_vec(), text, keys.into_bytes()], args].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_comma_ends_the_keys_of_a_script() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("a.lua");
        fs::write(&file, "return 1").unwrap();
        let command = |line: &str| {
            let args = line.split_whitespace().map(Into::into).collect();
            let args = eval_command(file.to_str().unwrap(), args).unwrap();
            let args: Vec<String> =
                args.into_iter().map(|arg| String::from_utf8(arg).unwrap()).collect();
            args[2..].join(" ")
        };
        assert_eq!(command("a b , c , d"), "2 a b c , d");
        assert_eq!(command("a b"), "2 a b");
        assert_eq!(command(", c"), "0 c");
        assert!(
            eval_command("no such file", Vec::new())
                .unwrap_err()
                .to_string()
                .contains("No such file")
        );
    }

    #[test]
    fn quoted_arguments_can_hold_any_byte() {
        assert_eq!(unquote(r#""a\x00 b""#).unwrap(), b"a\0 b");
        assert_eq!(unquote(r"a\x00").unwrap(), br"a\x00");
        assert!(unquote(r#""a" b"#).is_err() && unquote("\"").is_err());
    }
}
