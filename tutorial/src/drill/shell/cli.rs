//! `redis-cli` in a drill: one command, its own prompt, or `--cluster`.
//!
//! The servers and the cluster manager come from the core. This module adds options, redirections
//! and output.

mod key_scan;

use slotscope_core::{
    client::{Value, router::HOPS_MAX},
    config,
    sim::{Action, HostIdx, Terminal},
};

use super::{
    CommandError, CommandResult, Connection, Interpreter, Pipes, Place, Prompt, TEXT_MAX, TimeCost,
    error::SyntaxError, vocabulary::nearest_subcommand,
};
use crate::key_scan::KeyScan;

/// How long the simulated user waits before pressing Ctrl-C: for a command (`SHUTDOWN` waits ten
/// seconds for replicas), and for the cluster manager.
const REPLY_TIMEOUT_MS: u64 = 12_000;
const MANAGER_TIMEOUT_MS: u64 = 120_000;
/// These commands and arguments leave state on the connection, so it is closed when `redis-cli`
/// exits.
const STATEFUL: [&str; 12] = [
    "auth",
    "hello",
    "multi",
    "watch",
    "asking",
    "readonly",
    "subscribe",
    "psubscribe",
    "ssubscribe",
    "monitor",
    "requirepass",
    "reply",
];

/// The options before the command.
#[derive(Default)]
struct Options<'a> {
    host: &'a str,
    port: Option<&'a str>,
    password: Option<&'a str>,
    follows: bool,
    is_raw: bool,
    input: Input,
    key_scan: Option<KeyScan>,
}

/// How `redis-cli` uses its standard input.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Input {
    /// One command per line, unless the arguments contain a command.
    #[default]
    Commands,
    /// `-x`: the last argument of its command.
    LastArgument,
    /// `--pipe`: inline or RESP commands, whose replies are only counted.
    Bulk,
}

impl Interpreter<'_> {
    pub(super) fn cli(&mut self, args: &[&str], pipes: Pipes<'_>) -> CommandResult {
        let mut options = Options { is_raw: !pipes.is_terminal, ..Options::default() };
        let mut keys = ["KEYS", ""];
        let mut args = args;
        while let [option, rest @ ..] = args
            && option.starts_with('-')
        {
            args = match (*option, rest) {
                ("--cluster", _) => return self.manage(rest, pipes.input),
                ("-p", [port, rest @ ..]) => {
                    options.port = Some(port);
                    rest
                }
                ("-a", [password, rest @ ..]) => {
                    options.password = Some(password);
                    rest
                }
                ("-h", [host, rest @ ..]) => {
                    options.host = host;
                    rest
                }
                // `-i` makes a scan pause, but a simulated scan delays nobody.
                ("-n", ["0", rest @ ..]) | ("-i", [_, rest @ ..]) => rest,
                ("-x" | "--pipe", _) => {
                    options.input = if *option == "-x" { Input::LastArgument } else { Input::Bulk };
                    rest
                }
                ("--hotkeys" | "--bigkeys", _) => {
                    options.key_scan =
                        Some(if *option == "--hotkeys" { KeyScan::Hot } else { KeyScan::Big });
                    rest
                }
                ("--scan", [] | ["--pattern", _]) => {
                    (options.is_raw, keys[1]) = (true, rest.last().unwrap_or(&"*"));
                    args = &keys;
                    break;
                }
                ("-c" | "--raw" | "--no-raw" | "--no-auth-warning", _) => {
                    options.follows |= *option == "-c";
                    options.is_raw = *option == "--raw" || options.is_raw && *option != "--no-raw";
                    rest
                }
                _ => return Err(CommandError::UnknownCliOption((*option).into())),
            };
        }
        let mut port = self.target_port(&options)?;
        let host = self.connect(port)?;
        if let Some(password) = options.password {
            let refused = self.send(host, &["AUTH", password]).as_error().map(str::to_owned);
            self.terminal.extend(refused.map(|error| format!("AUTH failed: {error}\n")));
        }
        if args.is_empty() && pipes.input.is_none() && options.key_scan.is_none() {
            if self.connection().is_some() {
                return Ok(self.switch_server(port, options.follows));
            }
            self.shell.prompt = Prompt::Cli { port, follows: options.follows };
            return Ok(self.messages.text("cli-prompt"));
        }
        let commands = commands(args, pipes.input.unwrap_or_default(), options.input);
        let text = match options.key_scan {
            Some(scan) => self.scan_keys(host, scan),
            None => self.send_all(&mut port, &commands, &options),
        };
        let is_stateful =
            |word: &String| STATEFUL.iter().any(|name| word.eq_ignore_ascii_case(name));
        let has_state =
            options.password.is_some() || commands.iter().flatten().flatten().any(is_stateful);
        // The Lab stays connected, so that a subscription keeps printing.
        if has_state && self.shell.place != Place::Lab {
            self.disconnect(port);
        }
        text
    }

    /// The server that `-h` and `-p` name, or else that of the prompt.
    fn target_port(
        &mut self,
        &Options { host, port, .. }: &Options<'_>,
    ) -> Result<u16, CommandError> {
        let pasted = self.pasted_port(&format!("{host}:{}", port.unwrap_or("6379")));
        let pasted = pasted.or_else(|| self.pasted_port(host).filter(|_| port.is_none()));
        let is_foreign = !host.is_empty() && self.addresses.is_some_and(|it| !it.is_local(host));
        match (pasted, port) {
            (Some(port), _) => Ok(port),
            _ if is_foreign => Err(CommandError::Usage("no-address")),
            // Any other host is ignored, because all simulated servers share one address.
            (None, Some(port)) => self.port(port),
            (None, None) => {
                self.connection().map(|it| it.port).ok_or(CommandError::Usage("cli-port"))
            }
        }
    }

    /// Sends a command to the server of the prompt. The connection stays open.
    pub(super) fn send_bare(&mut self, args: &[&str], pipes: Pipes<'_>) -> CommandResult {
        let Connection { mut port, follows } =
            self.connection().ok_or(CommandError::Usage("cli-port"))?;
        let options = Options { follows, is_raw: !pipes.is_terminal, ..Options::default() };
        self.send_all(&mut port, &commands(args, "", Input::Commands), &options)
    }

    /// Sends commands one after the other; `None` is a line that could not be read.
    fn send_all(
        &mut self,
        port: &mut u16,
        commands: &[Option<Vec<String>>],
        options: &Options<'_>,
    ) -> CommandResult {
        let (mut text, mut errors) = (String::new(), 0);
        for (n, args) in commands.iter().enumerate() {
            // The first one was counted as the program itself.
            if let Some(Err(error)) = (n > 0).then(|| self.count_command()) {
                return Ok(text + &error.message(&self.drill_world.drill));
            }
            let Some(args) = args else {
                text += "Invalid argument(s)\n";
                errors += 1;
                continue;
            };
            let takes_ids = args.len() > 2
                && args[0].eq_ignore_ascii_case("cluster")
                && !args[1].eq_ignore_ascii_case("keyslot");
            let expand =
                |word: &String| if takes_ids { self.expand_node_ids(word) } else { word.clone() };
            let args: Vec<String> = args.iter().map(expand).collect();
            let args: Vec<&str> = args.iter().map(String::as_str).collect();
            let reply = self.send_following(port, &args, options.follows)?;
            // The prompt moves to the server that answered.
            if let Some(connection) =
                self.shell.connection.as_mut().filter(|_| self.is_single_command)
            {
                connection.port = *port;
            }
            errors += usize::from(reply.as_error().is_some());
            if (options.input != Input::Bulk || reply.as_error().is_some()) && text.len() < TEXT_MAX
            {
                let printed = if options.is_raw { raw(&reply) } else { reply.to_text() };
                text += printed.trim_end_matches('\n');
                text.push('\n');
            }
            if let [container, name, ..] = args[..]
                && !options.is_raw
                && reply.as_error().is_some_and(|error| error.contains("nknown subcommand"))
                && let Some(nearest) = nearest_subcommand(container, name)
            {
                text += &(self.messages.format("did-you-mean", &[("other", &nearest)]) + "\n");
            }
        }
        if options.input == Input::Bulk {
            text += &format!("errors: {errors}, replies: {}\n", commands.len());
        }
        Ok(text)
    }

    /// A line at the prompt of `redis-cli`.
    pub(super) fn run_cli_line(
        &mut self,
        line: &str,
        mut port: u16,
        follows: bool,
    ) -> CommandResult {
        let args =
            config::words(line).map_err(|_| CommandError::Syntax(SyntaxError::UnclosedQuote))?;
        let args: Vec<&str> = args.iter().map(String::as_str).collect();
        let first = args.first().map(|word| word.to_ascii_lowercase());
        match first.as_deref() {
            None => Ok(String::new()),
            Some("exit" | "quit" | "^c") => {
                self.disconnect(port);
                self.shell.prompt = Prompt::Shell;
                Ok(String::new())
            }
            Some(
                "help" | "redis-cli" | "valkey-cli" | "log" | "app" | "map" | "df" | "jobs"
                | "start" | "stop" | "restart",
            ) => Err(CommandError::InsideCli),
            Some(_) if args.contains(&"|") => Err(CommandError::InsideCli),
            Some(_) => {
                let reply = self.send_following(&mut port, &args, follows)?;
                self.shell.prompt = Prompt::Cli { port, follows };
                Ok(reply.to_text())
            }
        }
    }

    /// Answers a question of the cluster manager.
    pub(super) fn answer(&mut self, line: &str) -> CommandResult {
        let line = &self.expand_node_ids(line);
        self.time_cost = TimeCost::Line;
        self.drill_world.act(if line == "^C" {
            Action::Interrupt
        } else {
            Action::Type(line.into())
        });
        let printed = self.run_manager(None);
        // The terminal has shown the answer already.
        Ok(printed.strip_prefix(&format!("{line}\n")).unwrap_or(&printed).to_owned())
    }

    fn manage(&mut self, args: &[&str], input: Option<&str>) -> CommandResult {
        self.time_cost = TimeCost::Line;
        // Translate only addresses, not node IDs or numbers.
        let address = |word: &&str| match self.pasted_port(word).filter(|_| word.contains(':')) {
            Some(port) => format!("127.0.0.1:{port}"),
            None => self.expand_node_ids(word).replace("localhost:", "127.0.0.1:"),
        };
        let mut args: Vec<String> = args.iter().map(address).collect();
        // There is only one cluster, so its address is optional.
        if args.len() == 1 && args[0] != "help" {
            args.extend(self.connection().map(|it| format!("127.0.0.1:{}", it.port)));
        }
        self.drill_world.act(Action::Manage(args));
        if self.is_detached() {
            return Ok(std::mem::take(&mut self.drill_world.monitoring.printed));
        }
        Ok(self.run_manager(input))
    }

    /// Runs the manager until it exits or needs an answer from the user, and returns its output.
    fn run_manager(&mut self, input: Option<&str>) -> String {
        let mut answers = input.unwrap_or_default().lines();
        self.shell.prompt = loop {
            self.drill_world.wait_for(MANAGER_TIMEOUT_MS, |drill_world| {
                drill_world.world.terminal() != Terminal::Busy
            });
            let action = match (self.drill_world.world.terminal(), answers.next()) {
                (Terminal::Free, _) => break Prompt::Shell,
                (Terminal::Asks, Some(answer)) => Action::Type(answer.into()),
                (Terminal::Asks, None) if input.is_none() => break Prompt::Answer,
                (Terminal::Asks | Terminal::Busy, _) => Action::Interrupt,
            };
            self.drill_world.act(action);
        };
        self.succeeded = self.drill_world.monitoring.manager_succeeded;
        std::mem::take(&mut self.drill_world.monitoring.printed)
    }

    /// The host with this port, if its server accepts connections.
    fn connect(&mut self, port: u16) -> Result<HostIdx, CommandError> {
        self.time_cost = TimeCost::Line;
        let script = &self.drill_world.drill.script;
        let reason = match self.drill_world.host(port) {
            Some(host) if self.drill_world.is_up(host) => return Ok(host),
            Some(_) if script.is_unreachable(port, self.drill_world.now()) => "No route to host",
            Some(_) | None => "Connection refused",
        };
        Err(CommandError::Connect { port, reason })
    }

    /// Sends a command, optionally following redirections. Sets `port` to the server that answered.
    fn send_following(
        &mut self,
        port: &mut u16,
        args: &[&str],
        follows: bool,
    ) -> Result<Value, CommandError> {
        let mut hops = 0;
        loop {
            let host = self.connect(*port)?;
            let reply = self.send(host, args);
            let error: Vec<&str> = reply.as_error().unwrap_or_default().split([' ', ':']).collect();
            let ([kind @ ("MOVED" | "ASK"), slot, .., to], true) =
                (error.as_slice(), follows && hops < HOPS_MAX)
            else {
                return Ok(reply);
            };
            (*port, hops) = (to.parse().unwrap_or(*port), hops + 1);
            self.terminal +=
                &format!("-> Redirected to slot [{slot}] located at 127.0.0.1:{port}\n");
            if *kind == "ASK" {
                let host = self.connect(*port)?;
                self.send(host, &["ASKING"]);
            }
        }
    }

    pub(super) fn send(&mut self, host: HostIdx, args: &[&str]) -> Value {
        self.drill_world.monitoring.answer = None;
        let args = args.iter().map(|word| (*word).to_owned()).collect();
        if let Some(reply) = self.drill_world.act(Action::Command(host, args)) {
            return reply;
        }
        // A delayed reply arrives as text. After `SHUTDOWN`, none arrives.
        let is_over = self.is_detached()
            || self.drill_world.wait_for(REPLY_TIMEOUT_MS, |drill_world| {
                drill_world.monitoring.answer.is_some() || !drill_world.is_up(host)
            });
        Value::Status(
            self.drill_world
                .monitoring
                .answer
                .take()
                .unwrap_or_else(|| if is_over { "" } else { "^C" }.into()),
        )
    }

    pub(super) fn disconnect(&mut self, port: u16) {
        if let Some(host) = self.drill_world.host(port).filter(|host| self.drill_world.is_up(*host))
        {
            self.drill_world.act(Action::Command(host, vec!["QUIT".into()]));
        }
    }
}

/// The commands that `redis-cli` sends for these arguments and this standard input.
fn commands(args: &[&str], text: &str, input: Input) -> Vec<Option<Vec<String>>> {
    if !args.is_empty() {
        let last = (input == Input::LastArgument).then_some(text);
        return vec![Some(args.iter().copied().chain(last).map(Into::into).collect())];
    }
    let (mut lines, mut commands) = (text.lines(), Vec::new());
    while let Some(line) = lines.next() {
        let count = line.strip_prefix('*').and_then(|count| count.parse::<usize>().ok());
        commands.push(match count.filter(|_| input == Input::Bulk) {
            // Each word follows a line with its length.
            Some(count) => (0..count).map(|_| lines.nth(1).map(Into::into)).collect(),
            None => config::words(line).ok(),
        });
    }
    commands.retain(|args| args.as_ref().is_none_or(|args| !args.is_empty()));
    commands
}

/// A reply as `redis-cli` prints it into a pipe: no quotes, no numbers before the items.
fn raw(reply: &Value) -> String {
    if let Some(items) = reply.as_array() {
        return items.iter().map(raw).collect::<Vec<_>>().join("\n");
    }
    let text = reply.as_error().or(reply.as_str()).map(|text| text.replace('\r', ""));
    let number = reply.as_int().map(|n| n.to_string());
    text.or(number)
        .unwrap_or_else(|| if *reply == Value::Null { String::new() } else { reply.to_text() })
}
