//! Parses the command line: the options of `redis-cli`, then an optional command.

use std::{env, time::Duration};

use slotscope_tutorial::key_scan::KeyScan;

use super::output::Format;
use crate::client::address::{self, Address};

/// The parsed command line.
#[derive(Clone, Debug)]
pub(super) struct Options {
    pub address: Address,
    /// `-c`
    pub follows_redirects: bool,
    /// `-e`: exit with a failure after an error reply.
    pub exits_on_error: bool,
    /// `-r`: the repeat count. `-i` sets the interval.
    pub times: u64,
    pub interval: Duration,
    pub input: StdinArg,
    /// `--quoted-input`: decode quoted arguments as the prompt does.
    pub has_quoted_input: bool,
    pub format: Option<Format>,
    /// `-d`: between the parts of a raw reply; `-D`: after it.
    pub delimiter: String,
    pub terminator: String,
    pub protocol: Protocol,
    /// `--show-pushes`
    pub shows_pushes: Option<bool>,
    /// `--eval`: a file with a script.
    pub script: Option<String>,
    /// `--scan`: list all keys, or those that match `--pattern`.
    pub scans: bool,
    pub pattern: Option<String>,
    /// `--hotkeys` or `--bigkeys`.
    pub key_scan: Option<KeyScan>,
    /// The arguments of `--cluster`.
    pub cluster: Option<Vec<String>>,
    pub command: Vec<String>,
}

/// Which argument of the command comes from standard input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum StdinArg {
    None,
    /// `-x`
    Last,
    /// `-X tag`
    Tagged(String),
}

/// The RESP version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Protocol {
    Resp2,
    Resp3,
    /// `--json`: prefer RESP3 for its maps, but accept an older server.
    Resp3IfSupported,
}

/// Why the program exits without running a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum EarlyExit {
    Help,
    Version,
    /// A usage error, with its message.
    Usage(String),
}

impl Default for Options {
    fn default() -> Self {
        Self {
            address: Address::default(),
            follows_redirects: false,
            exits_on_error: false,
            times: 1,
            interval: Duration::ZERO,
            input: StdinArg::None,
            has_quoted_input: false,
            format: None,
            delimiter: "\n".into(),
            terminator: "\n".into(),
            protocol: Protocol::Resp2,
            shows_pushes: None,
            script: None,
            scans: false,
            pattern: None,
            key_scan: None,
            cluster: None,
            command: Vec::new(),
        }
    }
}

/// Options of `redis-cli` that this program lacks. They get a different message than a typo.
const UNSUPPORTED: [&str; 19] = [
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
    "--memkeys",
    "--memkeys-samples",
    "--ldb",
    "--ldb-sync-mode",
    "--quoted-pattern",
];

/// Parses the arguments. The password may also come from the environment or a prompt.
pub(super) fn parse(args: &[String]) -> Result<Options, EarlyExit> {
    let mut options = Options::default();
    let (mut warns, mut asks) = (true, false);
    let mut rest = args;
    while let [arg, tail @ ..] = rest {
        if options.cluster.is_some() && is_for_manager(arg) {
            options.cluster.get_or_insert_default().push(arg.clone());
            rest = tail;
            continue;
        }
        if !arg.starts_with('-') {
            break;
        }
        if arg == "--no-auth-warning" {
            warns = false;
            rest = tail;
        } else if arg == "--askpass" {
            asks = true;
            rest = tail;
        } else if options.set_flag(arg)? {
            rest = tail;
        } else {
            let [value, tail @ ..] = tail else { return Err(unknown(arg)) };
            options.set(arg, value)?;
            rest = tail;
        }
    }
    options.command = rest.to_vec();
    if warns && options.address.pass.is_some() {
        crate::terminal::print_error(
            "Warning: Using a password with '-a' or '-u' option on the command line interface \
             may not be safe.",
        );
    }
    if asks {
        options.address.pass = Some(crate::terminal::prompt_password("Please input password: "));
    } else if options.address.pass.is_none() {
        options.address.pass = env::var("REDISCLI_AUTH").ok();
    }
    Ok(options)
}

/// After `--cluster`, the manager's arguments can be mixed with connection options.
fn is_for_manager(arg: &str) -> bool {
    !arg.starts_with('-') || arg.starts_with("--cluster-")
}

fn unknown(arg: &str) -> EarlyExit {
    let advice = if UNSUPPORTED.contains(&arg) {
        format!("slotscope cli does not have {arg}: use redis-cli for it.")
    } else {
        "Type `slotscope cli --help` for all options.".into()
    };
    EarlyExit::Usage(format!("Unrecognized option or bad number of args for: '{arg}'\n{advice}"))
}

impl Options {
    /// Applies an option without a value. Returns false if `arg` is not one.
    fn set_flag(&mut self, arg: &str) -> Result<bool, EarlyExit> {
        match arg {
            "--help" => return Err(EarlyExit::Help),
            "-v" | "--version" => return Err(EarlyExit::Version),
            "-c" => self.follows_redirects = true,
            "-e" => self.exits_on_error = true,
            "-x" => self.input = StdinArg::Last,
            "--quoted-input" => self.has_quoted_input = true,
            "--scan" => self.scans = true,
            "--hotkeys" => self.key_scan = Some(KeyScan::Hot),
            "--bigkeys" => self.key_scan = Some(KeyScan::Big),
            "-2" => self.protocol = Protocol::Resp2,
            "-3" => self.protocol = Protocol::Resp3,
            "--raw" => self.format = Some(Format::Raw),
            "--no-raw" => self.format = Some(Format::Terminal),
            "--csv" => self.format = Some(Format::Csv),
            "--json" => {
                self.format = Some(Format::Json);
                if self.protocol == Protocol::Resp2 {
                    self.protocol = Protocol::Resp3IfSupported;
                }
            }
            // In `redis-cli` this affects only the cluster manager.
            "--verbose" => {}
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn set(&mut self, arg: &str, value: &str) -> Result<(), EarlyExit> {
        let invalid = || unknown(arg);
        match arg {
            "-h" => self.address.host = value.into(),
            "-p" => self.address.port = value.parse().map_err(|_| invalid())?,
            "-n" => self.address.db = value.parse().map_err(|_| invalid())?,
            "-a" | "--pass" => self.address.pass = Some(value.into()),
            "--user" => self.address.user = Some(value.into()),
            "-u" => address::parse_uri(value, &mut self.address)
                .map_err(|error| EarlyExit::Usage(error.to_string()))?,
            "-r" => {
                let times: i64 = value.parse().map_err(|_| invalid())?;
                // A negative count means forever.
                self.times = u64::try_from(times).unwrap_or(u64::MAX);
            }
            "-i" => {
                let seconds = value.parse().ok().and_then(|s| Duration::try_from_secs_f64(s).ok());
                self.interval = seconds.ok_or_else(invalid)?;
            }
            "-X" => self.input = StdinArg::Tagged(value.into()),
            "-d" => self.delimiter = value.into(),
            "-D" => self.terminator = value.into(),
            "--show-pushes" => self.shows_pushes = Some(value.starts_with(['y', 'Y'])),
            "--eval" => self.script = Some(value.into()),
            "--pattern" => self.pattern = Some(value.into()),
            "--cluster" => self.cluster = Some(vec![value.into()]),
            _ => return Err(invalid()),
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn options(line: &str) -> Result<Options, EarlyExit> {
        let args: Vec<String> = line.split_whitespace().map(Into::into).collect();
        parse(&args)
    }

    #[test]
    fn a_command_begins_where_the_options_end() {
        let parsed = options("-c -h localhost -p 7000 -r -1 -i 0.5 SET a -p").unwrap();
        assert_eq!((parsed.address.host.as_str(), parsed.address.port), ("localhost", 7000));
        assert_eq!((parsed.times, parsed.interval.as_millis()), (u64::MAX, 500));
        assert!(parsed.follows_redirects);
        assert_eq!(parsed.command, ["SET", "a", "-p"]);
    }

    #[test]
    fn manager_and_connection_options_can_be_mixed() {
        let parsed = options(
            "--cluster reshard 127.0.0.1:7000 --no-auth-warning -a secret --cluster-slots 5 \
             --cluster-yes",
        )
        .unwrap();
        let cluster = parsed.cluster.unwrap();
        assert_eq!(cluster, ["reshard", "127.0.0.1:7000", "--cluster-slots", "5", "--cluster-yes"]);
        assert_eq!(parsed.address.pass.as_deref(), Some("secret"));
    }

    #[test]
    fn a_usage_error_comes_with_advice() {
        for (line, advice) in [
            ("--nosuch", "slotscope cli --help"),
            ("-p", "slotscope cli --help"),
            ("-p x PING", "slotscope cli --help"),
            ("--memkeys", "use redis-cli"),
        ] {
            let Err(EarlyExit::Usage(error)) = options(line) else { panic!("{line} is fine") };
            assert!(error.starts_with("Unrecognized option") && error.contains(advice), "{error}");
        }
        assert_eq!(options("GET --help").unwrap().command, ["GET", "--help"]);
        assert_eq!(options("-h x --help").unwrap_err(), EarlyExit::Help);
    }
}
