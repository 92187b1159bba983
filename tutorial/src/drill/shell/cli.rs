//! `redis-cli` in a drill: one command, its own prompt, or `--cluster`.
//!
//! The servers and the cluster manager are the core's; here is only what the program does around them.

use slotscope_core::{
    client::{Value, router::HOPS_MAX},
    config,
    sim::{Action, HostIdx, Terminal},
};

use super::{CommandError, Line, Pipes, Printed, Prompt, TEXT_MAX, Took, error::SyntaxError};

/// After so long without an answer a person presses Ctrl-C: a command (`SHUTDOWN` waits ten seconds for
/// replicas); the cluster manager.
const PATIENCE_MS: u64 = 12_000;
const MANAGER_PATIENCE_MS: u64 = 120_000;
/// After these a connection is not as a new one would be, so it is closed when `redis-cli` ends.
const STICKY: [&str; 12] = [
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

/// What stands before the command.
struct Options<'a> {
    host: &'a str,
    port: Option<&'a str>,
    password: Option<&'a str>,
    follows: bool,
    is_raw: bool,
    input: Input,
}

/// What `redis-cli` makes of a text that is piped into it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Input {
    /// A command in each line, unless there is one among its words.
    Commands,
    /// `-x`: the last argument of its command.
    LastArgument,
    /// `--pipe`: commands, also in the protocol's own form; their replies are only counted.
    Bulk,
}

impl Line<'_> {
    pub(super) fn cli(&mut self, words: &[&str], pipes: Pipes<'_>) -> Printed {
        let mut options = Options {
            host: "",
            port: None,
            password: None,
            follows: false,
            is_raw: !pipes.is_terminal,
            input: Input::Commands,
        };
        let mut keys = ["KEYS", ""];
        let mut words = words;
        while let [option, rest @ ..] = words
            && option.starts_with('-')
        {
            words = match (*option, rest) {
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
                ("-n", ["0", rest @ ..]) => rest,
                ("-x" | "--pipe", _) => {
                    options.input = if *option == "-x" { Input::LastArgument } else { Input::Bulk };
                    rest
                }
                ("--scan", [] | ["--pattern", _]) => {
                    (options.is_raw, keys[1]) = (true, rest.last().unwrap_or(&"*"));
                    words = &keys;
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
        let own = self.own_port(&format!("{}:{}", options.host, options.port.unwrap_or("6379")));
        let own = own.or_else(|| self.own_port(options.host).filter(|_| options.port.is_none()));
        let mut port = match (own, options.port) {
            (Some(port), _) => port,
            // All other servers answer at one address.
            (None, Some(port)) => self.port(port)?,
            (None, None) => return Err(CommandError::Usage("cli-port")),
        };
        let host = self.reach(port)?;
        if let Some(password) = options.password {
            let refused = self.send(host, &["AUTH", password]).as_error().map(str::to_owned);
            self.shown.extend(refused.map(|error| format!("AUTH failed: {error}\n")));
        }
        if words.is_empty() && pipes.input.is_none() {
            self.shell.prompt = Prompt::Cli { port, follows: options.follows };
            return Ok(self.words.say("cli-prompt"));
        }
        let commands = commands(words, pipes.input.unwrap_or_default(), options.input);
        let text = self.send_all(&mut port, &commands, &options);
        let is_sticky = |word: &String| STICKY.iter().any(|one| word.eq_ignore_ascii_case(one));
        if options.password.is_some() || commands.iter().flatten().flatten().any(is_sticky) {
            self.hang_up(port);
        }
        text
    }

    /// Sends commands one after the other; `None` is a line that could not be read.
    fn send_all(
        &mut self,
        port: &mut u16,
        commands: &[Option<Vec<String>>],
        options: &Options<'_>,
    ) -> Printed {
        let (mut text, mut errors) = (String::new(), 0);
        for (n, words) in commands.iter().enumerate() {
            // The first one was counted as the program itself.
            if let Some(Err(complaint)) = (n > 0).then(|| self.count_command()) {
                return Ok(text + &complaint.message(&self.drill_world.drill));
            }
            let Some(words) = words else {
                text += "Invalid argument(s)\n";
                errors += 1;
                continue;
            };
            let words: Vec<&str> = words.iter().map(String::as_str).collect();
            let reply = self.ask(port, &words, options.follows)?;
            errors += usize::from(reply.as_error().is_some());
            if (options.input != Input::Bulk || reply.as_error().is_some()) && text.len() < TEXT_MAX
            {
                let printed = if options.is_raw { raw(&reply) } else { reply.to_text() };
                text += printed.trim_end_matches('\n');
                text.push('\n');
            }
        }
        if options.input == Input::Bulk {
            text += &format!("errors: {errors}, replies: {}\n", commands.len());
        }
        Ok(text)
    }

    /// A line at the prompt of `redis-cli`.
    pub(super) fn at_cli(&mut self, line: &str, mut port: u16, follows: bool) -> Printed {
        let words =
            config::words(line).map_err(|_| CommandError::Syntax(SyntaxError::UnclosedQuote))?;
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let first = words.first().map(|word| word.to_ascii_lowercase());
        match first.as_deref() {
            None => Ok(String::new()),
            Some("exit" | "quit" | "^c") => {
                self.hang_up(port);
                self.shell.prompt = Prompt::Shell;
                Ok(String::new())
            }
            Some(
                "help" | "redis-cli" | "valkey-cli" | "log" | "app" | "map" | "df" | "jobs"
                | "start" | "stop" | "restart",
            ) => Err(CommandError::InsideCli),
            Some(_) if words.contains(&"|") => Err(CommandError::InsideCli),
            Some(_) => {
                let reply = self.ask(&mut port, &words, follows)?;
                self.shell.prompt = Prompt::Cli { port, follows };
                Ok(reply.to_text())
            }
        }
    }

    /// A line for the cluster manager, which has asked.
    pub(super) fn answer(&mut self, line: &str) -> Printed {
        self.took = Took::Time;
        self.drill_world.act(if line == "^C" {
            Action::Interrupt
        } else {
            Action::Type(line.into())
        });
        let printed = self.managed(None);
        // The terminal has shown the answer already.
        Ok(printed.strip_prefix(&format!("{line}\n")).unwrap_or(&printed).to_owned())
    }

    fn manage(&mut self, words: &[&str], input: Option<&str>) -> Printed {
        self.took = Took::Time;
        // Node IDs and numbers are what they are.
        let address = |word: &&str| match self.own_port(word).filter(|_| word.contains(':')) {
            Some(port) => format!("127.0.0.1:{port}"),
            None => word.replace("localhost:", "127.0.0.1:"),
        };
        let words = words.iter().map(address).collect();
        self.drill_world.act(Action::Manage(words));
        Ok(self.managed(input))
    }

    /// Lets the manager work until it ends or asks the person.
    fn managed(&mut self, input: Option<&str>) -> String {
        let mut answers = input.unwrap_or_default().lines();
        self.shell.prompt = loop {
            self.drill_world.wait_for(MANAGER_PATIENCE_MS, |drill_world| {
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
        self.is_good = self.drill_world.seen.ended_well;
        std::mem::take(&mut self.drill_world.seen.printed)
    }

    /// The machine of a server that accepts a connection.
    fn reach(&mut self, port: u16) -> Result<HostIdx, CommandError> {
        self.took = Took::Time;
        let script = &self.drill_world.drill.script;
        let reason = match script.host(port) {
            Some(host) if self.drill_world.is_up(host) => return Ok(host),
            Some(_) if script.is_away(port, self.drill_world.now()) => "No route to host",
            Some(_) | None => "Connection refused",
        };
        Err(CommandError::Connect { port, reason })
    }

    /// Sends a command, and follows redirections if it is to; `port` is who answered.
    fn ask(
        &mut self,
        port: &mut u16,
        words: &[&str],
        follows: bool,
    ) -> Result<Value, CommandError> {
        let mut hops = 0;
        loop {
            let host = self.reach(*port)?;
            let reply = self.send(host, words);
            let error: Vec<&str> = reply.as_error().unwrap_or_default().split([' ', ':']).collect();
            let ([kind @ ("MOVED" | "ASK"), slot, .., to], true) =
                (error.as_slice(), follows && hops < HOPS_MAX)
            else {
                return Ok(reply);
            };
            (*port, hops) = (to.parse().unwrap_or(*port), hops + 1);
            self.shown += &format!("-> Redirected to slot [{slot}] located at 127.0.0.1:{port}\n");
            if *kind == "ASK" {
                let host = self.reach(*port)?;
                self.send(host, &["ASKING"]);
            }
        }
    }

    pub(super) fn send(&mut self, host: HostIdx, words: &[&str]) -> Value {
        self.drill_world.seen.answer = None;
        let words = words.iter().map(|word| (*word).to_owned()).collect();
        if let Some(reply) = self.drill_world.act(Action::Command(host, words)) {
            return reply;
        }
        // It comes later, and then as text; or never, after `SHUTDOWN`.
        let is_over = self.drill_world.wait_for(PATIENCE_MS, |drill_world| {
            drill_world.seen.answer.is_some() || !drill_world.is_up(host)
        });
        Value::Status(
            self.drill_world
                .seen
                .answer
                .take()
                .unwrap_or_else(|| if is_over { "" } else { "^C" }.into()),
        )
    }

    fn hang_up(&mut self, port: u16) {
        if let Some(host) =
            self.drill_world.drill.script.host(port).filter(|host| self.drill_world.is_up(*host))
        {
            self.drill_world.act(Action::Command(host, vec!["QUIT".into()]));
        }
    }
}

/// The commands that `redis-cli` sends, for its words and the text that is piped into it.
fn commands(words: &[&str], text: &str, input: Input) -> Vec<Option<Vec<String>>> {
    if !words.is_empty() {
        let last = (input == Input::LastArgument).then_some(text);
        return vec![Some(words.iter().copied().chain(last).map(Into::into).collect())];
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
    commands.retain(|words| words.as_ref().is_none_or(|words| !words.is_empty()));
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
