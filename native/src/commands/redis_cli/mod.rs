//! `slotscope cli`: a client for the command line, with the words of `redis-cli`.
//!
//! The tutorials type `redis-cli`, `valkey-cli`, `keydb-cli` and `redis-trib.rb`; called by one of these names,
//! this program is it. What it prints is held against the original by `tests/tests/cli.rs`.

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
    options::{EarlyExit, Input, Options},
    output::{Notation, Output},
    session::{Failed, Reader, Session},
};
use crate::terminal::{complain, say};

/// Examples first: who reads this wants to type something.
pub(crate) const HELP: &str = "\
Examples:
  slotscope cli -p 7000                     a prompt for commands; `quit` leaves it
  slotscope cli -p 7000 SET fruit apple     one command
  slotscope cli -c -p 7000 GET fruit        in a cluster: goes to the server that has the key
  slotscope cli -p 7000 -r 5 -i 1 INFO      five times, a second apart
  slotscope cli --cluster check 127.0.0.1:7000
  slotscope cli --cluster help              all that it does with whole clusters

Where to:
  -h HOST, -p PORT      the server [default: 127.0.0.1, 6379]
  -n DB                 the database [default: 0]
  -u URI                all of it in one: redis://user:password@host:port/db
  -c                    follow MOVED and ASK to other servers of the cluster
  -a PASSWORD, --user NAME
                        REDISCLI_AUTH=password in the environment keeps it off the screen
  --askpass             ask for the password
  --no-auth-warning     do not warn about a password that stands in the line
  -2, -3                the version of the protocol

The command:
  -r TIMES              repeat it; -1 repeats it for ever
  -i SECONDS            wait after each time; 0.1 is fine, too
  -x                    the last word comes from standard input
  -X WORD               standard input takes the place of this word
  --quoted-input        words in quotes know \\n and \\x00
  --eval FILE KEYS , ARGUMENTS
                        run a script
  --scan, --pattern '*:1*'
                        the names of all keys, or of those like this
  -e                    a reply that is an error is a bad exit status

The reply:
  --no-raw, --raw       as for a person, or the values alone [default: as the output is a terminal or not]
  --csv, --json
  -d TEXT, -D TEXT      what stands between the parts of a raw reply, and after it
  --show-pushes yes|no  what the server says unasked

Called as redis-cli, valkey-cli, keydb-cli or redis-trib.rb, the program takes the words of these.";

/// Does what the words of `redis-cli` say.
pub(crate) fn run(words: &[String]) -> ExitCode {
    let options = match options::read(words) {
        Ok(options) => options,
        Err(EarlyExit::Help) => {
            say("Usage: slotscope cli [OPTIONS] [COMMAND]\n");
            say(HELP);
            return ExitCode::SUCCESS;
        }
        Err(EarlyExit::Version) => {
            say(&version());
            return ExitCode::SUCCESS;
        }
        Err(EarlyExit::Wrong(why)) => {
            complain(&why);
            return ExitCode::FAILURE;
        }
    };
    if let Some(words) = &options.cluster {
        return cluster::run(words, &options.address);
    }
    let is_terminal = io::stdout().is_terminal();
    let default = if is_terminal { Notation::Terminal } else { Notation::Raw };
    let output = Output {
        notation: options.notation.unwrap_or(default),
        between: options.between.clone(),
        after: options.after.clone(),
    };
    if options.command.is_empty() && options.script.is_none() && !options.scans {
        return interactive::run(Session::new(&options, output, Reader::Person));
    }
    match once(&options, Session::new(&options, output, Reader::Program)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(Failed) => ExitCode::FAILURE,
    }
}

/// Does the one thing that stands on the command line.
fn once(options: &Options, mut session: Session) -> Result<(), Failed> {
    if options.scans {
        return scan::run(&mut session, options);
    }
    let command = command(options).map_err(|why| {
        complain(&format!("{why:#}"));
        Failed
    })?;
    if docs::is_help(&command) {
        docs::answer(&command, &mut session);
        return Ok(());
    }
    session.run(&command, options.times)
}

/// Does what the words of `redis-trib.rb` say.
pub(crate) fn run_trib(words: &[String]) -> ExitCode {
    run(&trib::translated(words))
}

fn version() -> String {
    format!("slotscope cli {}", env!("CARGO_PKG_VERSION"))
}

/// The command to send: as typed, from a script, with a word from standard input.
fn command(options: &Options) -> anyhow::Result<Vec<Vec<u8>>> {
    let mut words = Vec::new();
    for word in &options.command {
        words.push(if options.quoted_words { unquoted(word)? } else { word.clone().into_bytes() });
    }
    match &options.input {
        Input::None => {}
        Input::Last => words.push(from_input()?),
        Input::Instead(tag) => match words.iter_mut().find(|word| *word == tag.as_bytes()) {
            Some(word) => *word = from_input()?,
            None => bail!("Using -X option but stdin tag not match."),
        },
    }
    match &options.script {
        Some(file) => script(file, words),
        None => Ok(words),
    }
}

fn from_input() -> anyhow::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    io::stdin().lock().read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// `"a\x00b"` is three bytes; a word without quotes is what it is.
fn unquoted(word: &str) -> anyhow::Result<Vec<u8>> {
    if !word.starts_with(['"', '\'']) {
        return Ok(word.into());
    }
    match split_line(word.as_bytes()).as_deref() {
        Some([whole]) => Ok(whole.clone()),
        Some(_) | None => Err(anyhow!("Invalid quoted string")),
    }
}

/// `--eval FILE key1 key2 , argument1`
fn script(file: &str, mut words: Vec<Vec<u8>>) -> anyhow::Result<Vec<Vec<u8>>> {
    let text = fs::read(file)
        .map_err(|error| anyhow!("Can't open file '{file}': {}", session::words_of(&error)))?;
    let comma = words.iter().position(|word| word == b",");
    if let Some(at) = comma {
        words.remove(at);
    }
    let keys = comma.unwrap_or(words.len()).to_string();
    Ok([vec![b"EVAL".to_vec(), text, keys.into_bytes()], words].concat())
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
            let words = line.split_whitespace().map(Into::into).collect();
            let words = script(file.to_str().unwrap(), words).unwrap();
            let words: Vec<String> =
                words.into_iter().map(|word| String::from_utf8(word).unwrap()).collect();
            words[2..].join(" ")
        };
        assert_eq!(command("a b , c , d"), "2 a b c , d");
        assert_eq!(command("a b"), "2 a b");
        assert_eq!(command(", c"), "0 c");
        assert!(
            script("no such file", Vec::new()).unwrap_err().to_string().contains("No such file")
        );
    }

    #[test]
    fn words_in_quotes_can_hold_any_byte() {
        assert_eq!(unquoted(r#""a\x00 b""#).unwrap(), b"a\0 b");
        assert_eq!(unquoted(r"a\x00").unwrap(), br"a\x00");
        assert!(unquoted(r#""a" b"#).is_err() && unquoted("\"").is_err());
    }
}
