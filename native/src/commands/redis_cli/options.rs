//! What stands on the command line? Options of `redis-cli`, then a command, or none.

use std::{env, time::Duration};

use super::output::Notation;
use crate::client::address::{self, Address};

/// What was asked for.
#[derive(Clone, Debug)]
pub(super) struct Options {
    pub address: Address,
    /// `-c`: go where a redirection points.
    pub follows: bool,
    /// `-e`: an error ends it with a bad exit status.
    pub errors_end: bool,
    /// `-r`, and `-i` between two of them.
    pub times: u64,
    pub pause: Duration,
    pub input: Input,
    /// `--quoted-input`: words in quotes mean what they mean at the prompt.
    pub quoted_words: bool,
    pub notation: Option<Notation>,
    /// `-d`: between the parts of a raw reply; `-D`: after it.
    pub between: String,
    pub after: String,
    pub protocol: Protocol,
    /// `--show-pushes`
    pub shows_pushes: Option<bool>,
    /// `--eval`: a file with a script.
    pub script: Option<String>,
    /// `--scan`: the names of all keys, or of those that fit `--pattern`.
    pub scans: bool,
    pub pattern: Option<String>,
    /// What stands behind `--cluster`.
    pub cluster: Option<Vec<String>>,
    pub command: Vec<String>,
}

/// Which word of the command comes from standard input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Input {
    None,
    /// `-x`
    Last,
    /// `-X tag`
    Instead(String),
}

/// Which version of the protocol is spoken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Protocol {
    Resp2,
    Resp3,
    /// `--json`: maps are wanted, and a server that is too old for them will do.
    Resp3IfKnown,
}

/// Why there is nothing to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum EarlyExit {
    Help,
    Version,
    /// The line is wrong; what to say about it.
    Wrong(String),
}

impl Default for Options {
    fn default() -> Self {
        Self {
            address: Address::default(),
            follows: false,
            errors_end: false,
            times: 1,
            pause: Duration::ZERO,
            input: Input::None,
            quoted_words: false,
            notation: None,
            between: "\n".into(),
            after: "\n".into(),
            protocol: Protocol::Resp2,
            shows_pushes: None,
            script: None,
            scans: false,
            pattern: None,
            cluster: None,
            command: Vec::new(),
        }
    }
}

/// What `redis-cli` can do and this program cannot: it should not look like a slip of the finger.
const ELSEWHERE: [&str; 21] = [
    "-s",
    "--tls",
    "--stat",
    "--latency",
    "--latency-history",
    "--latency-dist",
    "--lru-test",
    "--intrinsic-latency",
    "--replica",
    "--slave",
    "--rdb",
    "--functions-rdb",
    "--pipe",
    "--pipe-timeout",
    "--bigkeys",
    "--memkeys",
    "--memkeys-samples",
    "--hotkeys",
    "--ldb",
    "--ldb-sync-mode",
    "--quoted-pattern",
];

/// Reads the command line, and the environment for what it leaves open.
pub(super) fn read(words: &[String]) -> Result<Options, EarlyExit> {
    let mut options = Options::default();
    let (mut warns, mut asks) = (true, false);
    let mut rest = words;
    while let [word, after @ ..] = rest {
        if options.cluster.is_some() && is_for_manager(word) {
            options.cluster.get_or_insert_default().push(word.clone());
            rest = after;
            continue;
        }
        if !word.starts_with('-') {
            break;
        }
        if word == "--no-auth-warning" {
            warns = false;
            rest = after;
        } else if word == "--askpass" {
            asks = true;
            rest = after;
        } else if options.switch(word)? {
            rest = after;
        } else {
            let [value, after @ ..] = after else { return Err(unknown(word)) };
            options.set(word, value)?;
            rest = after;
        }
    }
    options.command = rest.to_vec();
    if warns && options.address.pass.is_some() {
        crate::terminal::complain(
            "Warning: Using a password with '-a' or '-u' option on the command line interface \
             may not be safe.",
        );
    }
    if asks {
        options.address.pass = Some(crate::terminal::ask_secretly("Please input password: "));
    } else if options.address.pass.is_none() {
        options.address.pass = env::var("REDISCLI_AUTH").ok();
    }
    Ok(options)
}

/// Behind `--cluster` stand the manager's own words, between them those of the connection.
fn is_for_manager(word: &str) -> bool {
    !word.starts_with('-') || word.starts_with("--cluster-")
}

fn unknown(word: &str) -> EarlyExit {
    let advice = if ELSEWHERE.contains(&word) {
        format!("slotscope cli does not have {word}: use redis-cli for it.")
    } else {
        "Type `slotscope cli --help` for all options.".into()
    };
    EarlyExit::Wrong(format!("Unrecognized option or bad number of args for: '{word}'\n{advice}"))
}

impl Options {
    /// An option without a value; false if it has one.
    fn switch(&mut self, word: &str) -> Result<bool, EarlyExit> {
        match word {
            "--help" => return Err(EarlyExit::Help),
            "-v" | "--version" => return Err(EarlyExit::Version),
            "-c" => self.follows = true,
            "-e" => self.errors_end = true,
            "-x" => self.input = Input::Last,
            "--quoted-input" => self.quoted_words = true,
            "--scan" => self.scans = true,
            "-2" => self.protocol = Protocol::Resp2,
            "-3" => self.protocol = Protocol::Resp3,
            "--raw" => self.notation = Some(Notation::Raw),
            "--no-raw" => self.notation = Some(Notation::Terminal),
            "--csv" => self.notation = Some(Notation::Csv),
            "--json" => {
                self.notation = Some(Notation::Json);
                if self.protocol == Protocol::Resp2 {
                    self.protocol = Protocol::Resp3IfKnown;
                }
            }
            // It tells more about what only the manager does.
            "--verbose" => {}
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn set(&mut self, word: &str, value: &str) -> Result<(), EarlyExit> {
        let wrong = || unknown(word);
        match word {
            "-h" => self.address.host = value.into(),
            "-p" => self.address.port = value.parse().map_err(|_| wrong())?,
            "-n" => self.address.db = value.parse().map_err(|_| wrong())?,
            "-a" | "--pass" => self.address.pass = Some(value.into()),
            "--user" => self.address.user = Some(value.into()),
            "-u" => address::read_uri(value, &mut self.address)
                .map_err(|error| EarlyExit::Wrong(error.to_string()))?,
            "-r" => {
                let times: i64 = value.parse().map_err(|_| wrong())?;
                // Less than nothing means for ever, and this is longer than anybody waits.
                self.times = u64::try_from(times).unwrap_or(u64::MAX);
            }
            "-i" => {
                let seconds = value.parse().ok().and_then(|s| Duration::try_from_secs_f64(s).ok());
                self.pause = seconds.ok_or_else(wrong)?;
            }
            "-X" => self.input = Input::Instead(value.into()),
            "-d" => self.between = value.into(),
            "-D" => self.after = value.into(),
            "--show-pushes" => self.shows_pushes = Some(value.starts_with(['y', 'Y'])),
            "--eval" => self.script = Some(value.into()),
            "--pattern" => self.pattern = Some(value.into()),
            "--cluster" => self.cluster = Some(vec![value.into()]),
            _ => return Err(wrong()),
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn options(line: &str) -> Result<Options, EarlyExit> {
        let words: Vec<String> = line.split_whitespace().map(Into::into).collect();
        read(&words)
    }

    #[test]
    fn a_command_begins_where_the_options_end() {
        let read = options("-c -h localhost -p 7000 -r -1 -i 0.5 SET a -p").unwrap();
        assert_eq!((read.address.host.as_str(), read.address.port), ("localhost", 7000));
        assert_eq!((read.times, read.pause.as_millis()), (u64::MAX, 500));
        assert!(read.follows);
        assert_eq!(read.command, ["SET", "a", "-p"]);
    }

    #[test]
    fn the_manager_gets_its_words_and_the_connection_its_own() {
        let read = options(
            "--cluster reshard 127.0.0.1:7000 --no-auth-warning -a secret --cluster-slots 5 \
             --cluster-yes",
        )
        .unwrap();
        let cluster = read.cluster.unwrap();
        assert_eq!(cluster, ["reshard", "127.0.0.1:7000", "--cluster-slots", "5", "--cluster-yes"]);
        assert_eq!(read.address.pass.as_deref(), Some("secret"));
    }

    #[test]
    fn a_wrong_line_is_answered_with_advice() {
        for (line, advice) in [
            ("--nosuch", "slotscope cli --help"),
            ("-p", "slotscope cli --help"),
            ("-p x PING", "slotscope cli --help"),
            ("--bigkeys", "use redis-cli"),
        ] {
            let Err(EarlyExit::Wrong(why)) = options(line) else { panic!("{line} is fine") };
            assert!(why.starts_with("Unrecognized option") && why.contains(advice), "{why}");
        }
        assert_eq!(options("GET --help").unwrap().command, ["GET", "--help"]);
        assert_eq!(options("-h x --help").unwrap_err(), EarlyExit::Help);
    }
}
