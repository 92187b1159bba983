//! The Lab's console, which behaves like `redis-cli`.
//!
//! Commands and replies are kept in the run's history rather than here, so that seeking back
//! removes them too.

use slotscope_core::{
    server::{command, resp::Parser},
    sim::{Action, Terminal},
    slot::{Slot, checksum, hashed_part, key_slot},
};

use super::{ConsoleMsg, Run, addresses::Addresses, quick_actions::address};
use crate::{
    scene::{id_of, parse_redirection},
    source::picture::Picture,
};

/// The maximum number of redirections to follow, as in `redis-cli`.
const REDIRECTIONS_MAX: usize = 5;
/// The maximum number of lines in the history.
const HISTORY_MAX: usize = 100;

/// The state of the console.
#[derive(Clone, Debug, Default)]
pub struct Console {
    /// The line.
    pub line: String,
    /// Whether redirections are followed (`redis-cli -c`).
    pub follows_redirects: bool,
    /// Why the last line could not be sent.
    pub error: Option<ConsoleError>,
    /// The possible completions of the last word.
    pub completions: Vec<String>,
    history: Vec<String>,
    /// How many lines back the up arrow has gone.
    back: usize,
}

/// The result of a message, as far as the rest of the page has to react to it.
#[derive(Clone, Copy, Debug)]
pub(super) enum ConsoleEvent {
    Opened,
    /// A button or a completion has changed the line.
    Edited,
    /// The cluster manager was interrupted.
    Interrupted,
    /// A question of the cluster manager was answered.
    Answered,
    /// A line was submitted. The cluster manager needs simulated time to pass.
    Executed {
        needs_time: bool,
    },
}

/// Why a line was not sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConsoleError {
    /// A quote is not closed.
    Quotes,
    /// No machine listens at that port.
    NoSuchPort,
    /// The pasted cluster has no server at that host and port.
    NoSuchAddress,
    /// A server runs there already.
    PortTaken,
}

/// The steps from the first key of the line to its slot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyLocation {
    /// The key in three parts: before the hashed part, the hashed part, and after it.
    pub key: [String; 3],
    /// Its CRC16.
    pub crc: u16,
    /// The CRC16 modulo 16384.
    pub slot: Slot,
}

/// A parsed line.
#[derive(Debug, PartialEq, Eq)]
struct Line {
    /// `-h`, which can name a machine of a pasted cluster.
    host: Option<String>,
    port: Option<u16>,
    follows: Option<bool>,
    /// `--cluster`: the arguments are for the cluster manager.
    is_manager: bool,
    /// `redis-server`: the port of the server to start.
    server_port: Option<u16>,
    words: Vec<String>,
}

impl Console {
    /// The slot of the line's first key, if the command has a key.
    #[must_use]
    pub fn key_location(&self) -> Option<KeyLocation> {
        let line = parse_line(&self.line).ok()?;
        let words: Vec<&[u8]> = line.words.iter().map(String::as_bytes).collect();
        let key = line.words.get(command::first_key(&words)?)?.as_bytes();
        if key.is_empty() {
            return None;
        }
        let hashed = hashed_part(key);
        // Without a hash tag, the whole key is hashed.
        let from = if hashed.len() == key.len() {
            0
        } else {
            key.iter().position(|byte| *byte == b'{').map_or(0, |open| open + 1)
        };
        let text = |part: &[u8]| String::from_utf8_lossy(part).into_owned();
        let (before, rest) = key.split_at(from);
        let (part, after) = rest.split_at(hashed.len());
        Some(KeyLocation {
            key: [text(before), text(part), text(after)],
            crc: checksum(key),
            slot: key_slot(key),
        })
    }

    /// Handles a message. `pasted` is the text of a pasted cluster, whose addresses a line may use.
    pub(super) fn update(
        &mut self,
        msg: ConsoleMsg,
        run: &mut Run,
        pasted: &str,
    ) -> Option<ConsoleEvent> {
        match msg {
            ConsoleMsg::Open => return Some(ConsoleEvent::Opened),
            ConsoleMsg::Input(line) => {
                self.line = line;
                self.error = None;
                self.completions.clear();
            }
            ConsoleMsg::Complete => {
                let (line, offers) = complete(&self.line, &run.picture);
                (self.line, self.completions) = (line, offers);
                return Some(ConsoleEvent::Edited);
            }
            ConsoleMsg::Interrupt => {
                self.line.clear();
                if run.picture.terminal != Terminal::Free {
                    run.act(vec![Action::Interrupt]);
                    return Some(ConsoleEvent::Interrupted);
                }
            }
            ConsoleMsg::Append(piece) => {
                let line = &mut self.line;
                let word = piece.chars().all(char::is_alphabetic);
                if word && !line.is_empty() && !line.ends_with(' ') {
                    line.push(' ');
                }
                line.push_str(piece);
                if word {
                    line.push(' ');
                }
                return Some(ConsoleEvent::Edited);
            }
            ConsoleMsg::Earlier => self.recall(self.back + 1),
            ConsoleMsg::Later => self.recall(self.back.saturating_sub(1)),
            ConsoleMsg::ToggleFollowRedirects => self.follows_redirects ^= true,
            ConsoleMsg::Submit => return self.submit(run, pasted),
            ConsoleMsg::Run(line) => {
                self.line = line;
                return self.submit(run, pasted);
            }
        }
        None
    }

    fn submit(&mut self, run: &mut Run, pasted: &str) -> Option<ConsoleEvent> {
        let line = core::mem::take(&mut self.line);
        self.completions.clear();
        if run.picture.terminal == Terminal::Asks {
            run.act(vec![Action::Type(line)]);
            return Some(ConsoleEvent::Answered);
        }
        if line.trim().is_empty() {
            return None;
        }
        self.push_history(line.trim());
        match parse_line(&substitute_node_ids(&line, &run.picture)) {
            Err(trouble) => {
                self.error = Some(trouble);
                self.line = line;
                Some(ConsoleEvent::Executed { needs_time: false })
            }
            Ok(parsed) => {
                self.error = None;
                self.execute(&parsed, run, pasted);
                Some(ConsoleEvent::Executed { needs_time: parsed.is_manager })
            }
        }
    }

    fn execute(&mut self, line: &Line, run: &mut Run, pasted: &str) {
        if let Some(port) = line.server_port {
            match run.picture.by_port(port) {
                Some(host) if run.picture.is_up(host) => {
                    self.error = Some(ConsoleError::PortTaken);
                }
                Some(host) => run.act(vec![Action::Restart(host)]),
                None => run.act(vec![Action::Add(port)]),
            }
            return;
        }
        let addresses = Addresses::new(&run.picture, pasted);
        if line.is_manager {
            let mut words = line.words.clone();
            for word in &mut words {
                if let Some(server) = addresses.server_at(word) {
                    *word = address(run.picture.port(server));
                }
            }
            // There is only one cluster, so its address is optional.
            if words.len() == 1
                && words[0] != "help"
                && let Some(host) = run.console_node()
            {
                words.push(address(run.picture.port(host)));
            }
            run.act(vec![Action::Manage(words)]);
            return;
        }
        let host = line.host.as_deref();
        let own = host.and_then(|host| addresses.server(host, line.port));
        if own.is_some() {
            run.selected = own;
        } else if host.is_some_and(|host| !addresses.is_local(host)) {
            self.error = Some(ConsoleError::NoSuchAddress);
            return;
        } else if let Some(port) = line.port {
            let Some(host) = run.picture.by_port(port) else {
                self.error = Some(ConsoleError::NoSuchPort);
                return;
            };
            run.selected = Some(host);
        }
        self.follows_redirects = line.follows.unwrap_or(self.follows_redirects);
        let Some(mut to) = run.console_node() else { return };
        if line.words.is_empty() {
            return;
        }
        for _ in 0..=REDIRECTIONS_MAX {
            let before = run.sim.world().next_seq();
            run.act(vec![Action::Command(to, line.words.clone())]);
            let redirection =
                run.answer_since(before).and_then(|answer| parse_redirection(&answer));
            let Some((is_ask, port)) = redirection.filter(|_| self.follows_redirects) else {
                return;
            };
            let Some(next) = run.picture.by_port(port) else { return };
            to = next;
            run.selected = Some(to);
            if is_ask {
                run.act(vec![Action::Command(to, vec!["ASKING".into()])]);
            }
        }
    }

    fn push_history(&mut self, line: &str) {
        self.back = 0;
        if self.history.last().is_none_or(|last| last != line) {
            self.history.push(line.to_owned());
        }
        if self.history.len() > HISTORY_MAX {
            self.history.remove(0);
        }
    }

    fn recall(&mut self, back: usize) {
        if back == 0 {
            self.line.clear();
            self.back = 0;
        } else if let Some(line) =
            self.history.len().checked_sub(back).and_then(|at| self.history.get(at))
        {
            self.line.clone_from(line);
            self.back = back;
        }
    }
}

/// The names of the client in Redis and its forks.
const CLIENTS: [&str; 3] = ["redis-cli", "valkey-cli", "keydb-cli"];
const SERVERS: [&str; 3] = ["redis-server", "valkey-server", "keydb-server"];

/// Substitutes `$(redis-cli -p 7001 CLUSTER MYID)` with a reference to that node, or with its port
/// for the cluster manager.
fn substitute_node_ids(line: &str, picture: &Picture) -> String {
    let Some((before, (inner, after))) =
        line.split_once("$(").and_then(|(before, rest)| Some((before, rest.split_once(')')?)))
    else {
        return line.into();
    };
    let subcommand = parse_line(inner).ok();
    let is_myid = |line: &Line| {
        let words: Vec<String> = line.words.iter().map(|word| word.to_ascii_uppercase()).collect();
        words == ["CLUSTER", "MYID"]
    };
    let port = subcommand.filter(is_myid).and_then(|line| line.port);
    let Some((port, at)) = port.and_then(|port| Some((port, picture.by_port(port)?))) else {
        return line.into();
    };
    let name = if line.contains("--cluster") { port.to_string() } else { format!("@{at}") };
    substitute_node_ids(&format!("{before}{name}{after}"), picture)
}

/// Parses a line, with or without a leading `redis-cli` and its options.
fn parse_line(line: &str) -> Result<Line, ConsoleError> {
    let mut parser = Parser::default();
    let terminated = format!("{}\r\n", line.trim());
    let mut words = match parser.next(terminated.as_bytes()) {
        Ok(Some(request)) => {
            let args = request.args();
            args.iter().map(|word| String::from_utf8_lossy(word).into_owned()).collect()
        }
        Ok(None) => Vec::new(),
        Err(_) => return Err(ConsoleError::Quotes),
    };
    let mut parsed = Line {
        host: None,
        port: None,
        follows: None,
        is_manager: false,
        server_port: None,
        words: Vec::new(),
    };
    let is_one_of =
        |names: &[&str]| words.first().is_some_and(|word| names.contains(&word.as_str()));
    let is_client = is_one_of(&CLIENTS);
    if is_one_of(&SERVERS) {
        // `--port 7006`, or the name or folder of its file: `7006.conf`, `./7006/redis.conf`.
        let numbers = words.iter().flat_map(|word| word.split(|c: char| !c.is_ascii_digit()));
        let port = numbers.filter_map(|part| part.parse().ok()).find(|port| *port > 1023);
        parsed.server_port = Some(port.ok_or(ConsoleError::NoSuchPort)?);
        return Ok(parsed);
    }
    // `--cluster fix` also works without `redis-cli`.
    if is_client || is_one_of(&["--cluster"]) {
        let mut used = usize::from(is_client);
        // Without -c the real program does not follow redirections.
        parsed.follows = Some(false);
        while let Some(option) = words.get(used) {
            match option.as_str() {
                "-c" => parsed.follows = Some(true),
                "-h" => {
                    used += 1;
                    parsed.host = words.get(used).cloned();
                }
                "-p" => {
                    used += 1;
                    let port = words.get(used).and_then(|port| port.parse().ok());
                    parsed.port = Some(port.ok_or(ConsoleError::NoSuchPort)?);
                }
                "--cluster" => {
                    parsed.is_manager = true;
                    used += 1;
                    break;
                }
                _ => break,
            }
            used += 1;
        }
        words.drain(..used.min(words.len()));
    }
    parsed.words = words;
    Ok(parsed)
}

/// The most common options of the cluster manager.
const OPTIONS: [&str; 12] = [
    "--cluster-replicas",
    "--cluster-yes",
    "--cluster-from",
    "--cluster-to",
    "--cluster-slots",
    "--cluster-slave",
    "--cluster-master-id",
    "--cluster-use-empty-masters",
    "--cluster-weight",
    "--cluster-simulate",
    "--cluster-threshold",
    "--cluster-fix-with-unreachable-masters",
];
/// The subcommands of the cluster manager.
const SUBCOMMANDS: [&str; 10] = [
    "create",
    "check",
    "info",
    "fix",
    "reshard",
    "rebalance",
    "add-node",
    "del-node",
    "call",
    "help",
];
/// The maximum number of completions to show.
const COMPLETIONS_MAX: usize = 8;

/// Completes the last word as far as it is unambiguous. Returns the new line and the remaining
/// candidates.
///
/// After `CLUSTER REPLICATE` and the like a port becomes the ID of the node at it.
fn complete(line: &str, picture: &Picture) -> (String, Vec<String>) {
    let (before, start) = line.rsplit_once(' ').map_or(("", line), |(b, s)| (b, s));
    let words: Vec<&str> = before.split_whitespace().collect();
    let begins = |word: &&str| word.to_ascii_lowercase().starts_with(&start.to_ascii_lowercase());
    let is_cli = words.first().is_some_and(|word| CLIENTS.contains(word));
    let ports = || picture.present_hosts().map(|at| picture.port(at).to_string());
    let is_id = words.iter().any(|word| {
        [
            "replicate",
            "forget",
            "importing",
            "migrating",
            "node",
            "--cluster-from",
            "--cluster-to",
            "--cluster-master-id",
            "replicas",
        ]
        .iter()
        .any(|one| word.eq_ignore_ascii_case(one))
    });
    if let Some(host) = start.parse().ok().and_then(|port| picture.by_port(port)).filter(|_| is_id)
        && let Some(id) = id_of(picture, host)
    {
        return (format!("{before} {id}"), Vec::new());
    }
    let offers: Vec<String> = if start.starts_with("--") {
        OPTIONS.iter().copied().chain(["--cluster"]).filter(begins).map(Into::into).collect()
    } else if words.last() == Some(&"--cluster") {
        SUBCOMMANDS.iter().copied().filter(begins).map(Into::into).collect()
    } else if is_id || words.last() == Some(&"-p") {
        ports().filter(|port| port.starts_with(start)).collect()
    } else if is_cli && words.contains(&"--cluster") {
        picture
            .present_hosts()
            .map(|at| address(picture.port(at)))
            .filter(|a| a.starts_with(start))
            .collect()
    } else {
        let own: Vec<&str> = words.iter().skip(usize::from(is_cli)).copied().collect();
        let cli = (words.is_empty() && !start.is_empty()).then_some("redis-cli");
        match own.as_slice() {
            [] => command::names_like(None, start)
                .map(str::to_ascii_uppercase)
                .chain(cli.filter(begins).map(Into::into))
                .collect(),
            [name] => command::names_like(Some(name), start).map(str::to_ascii_uppercase).collect(),
            _ => Vec::new(),
        }
    };
    let put = |word: &str| if before.is_empty() { word.into() } else { format!("{before} {word}") };
    match offers.as_slice() {
        [] => (line.into(), Vec::new()),
        [one] => (put(one) + " ", Vec::new()),
        several => {
            let shared = several.iter().skip(1).fold(several[0].clone(), |shared, other| {
                let same = shared.chars().zip(other.chars()).take_while(|(a, b)| a == b).count();
                shared.chars().take(same).collect()
            });
            let longer = shared.len() > start.len();
            let line = if longer { put(&shared) } else { line.into() };
            (line, offers.into_iter().take(COMPLETIONS_MAX).collect())
        }
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::sim::HostIdx;

    use super::*;
    use crate::model::Page;

    #[test]
    fn lines_are_read_as_redis_cli_reads_them() {
        let words = |line: &str| parse_line(line).map(|line| line.words);
        assert_eq!(words("SET a 'b c'"), Ok(vec!["SET".into(), "a".into(), "b c".into()]));
        assert_eq!(words("  "), Ok(vec![]));
        assert_eq!(words("SET a \"b"), Err(ConsoleError::Quotes));
        let all = parse_line("redis-cli -c -h 127.0.0.1 -p 7001 GET a").unwrap();
        assert_eq!((all.port, all.follows), (Some(7001), Some(true)));
        assert_eq!(all.words, ["GET", "a"]);
        let managed = parse_line("redis-cli --cluster check 127.0.0.1:7000").unwrap();
        assert!(managed.is_manager && managed.words == ["check", "127.0.0.1:7000"]);
        let short = parse_line("--cluster fix").unwrap();
        assert!(short.is_manager && short.words == ["fix"]);
        assert_eq!(words("redis-cli -p"), Err(ConsoleError::NoSuchPort));
    }

    /// Lines as they appear in lessons, tutorials and runbooks.
    #[test]
    fn lines_from_other_tutorials_are_understood() {
        let picture = Page::new(crate::model::Settings::default(), 1).unwrap().run.picture;
        let server_port = |line: &str| parse_line(line).unwrap().server_port;
        assert_eq!(server_port("redis-server 7001.conf"), Some(7001));
        assert_eq!(server_port("valkey-server ./7002/valkey.conf --port 7002"), Some(7002));
        let other = parse_line("valkey-cli -p 7001 GET a").unwrap();
        assert_eq!((other.port, other.words), (Some(7001), vec!["GET".into(), "a".into()]));
        let line = "redis-cli -p 7003 CLUSTER REPLICATE $(redis-cli -p 7001 cluster myid)";
        assert_eq!(substitute_node_ids(line, &picture), "redis-cli -p 7003 CLUSTER REPLICATE @n1");
        let line = "--cluster del-node 127.0.0.1:7000 $(valkey-cli -p 7005 CLUSTER MYID)";
        assert_eq!(substitute_node_ids(line, &picture), "--cluster del-node 127.0.0.1:7000 7005");
        for other in ["SET a $(date)", "SET a $(redis-cli -p 9 CLUSTER MYID)", "SET a '$('"] {
            assert_eq!(substitute_node_ids(other, &picture), other);
        }
    }

    #[test]
    fn words_are_completed_as_far_as_there_is_no_choice() {
        let page = Page::new(crate::model::Settings::default(), 1).unwrap();
        let picture = &page.run.picture;
        let done = |line: &str| complete(line, picture).0;
        assert_eq!(done("CLUSTER KEYS"), "CLUSTER KEYSLOT ");
        assert_eq!(done("redis-cli --cluster res"), "redis-cli --cluster reshard ");
        assert_eq!(
            done("redis-cli --cluster check 127"),
            "redis-cli --cluster check 127.0.0.1:700"
        );
        let id = id_of(picture, HostIdx(2)).unwrap();
        assert_eq!(done("CLUSTER REPLICATE 7002"), format!("CLUSTER REPLICATE {id}"));
        let offers = complete("CLUSTER COUNT", picture).1;
        assert_eq!(offers, ["COUNTKEYSINSLOT", "COUNT-FAILURE-REPORTS"]);
        assert_eq!(done("GET nosuchword"), "GET nosuchword");
    }

    #[test]
    fn the_key_location_shows_tag_checksum_and_slot() {
        let needle =
            |line: &str| Console { line: line.into(), ..Console::default() }.key_location();
        let foo = needle("get foo").unwrap();
        assert_eq!((foo.crc, foo.slot.get()), (0xAF96, 12182));
        assert_eq!(foo.key, ["", "foo", ""]);
        let tag = needle("SET {user1000}.following 1").unwrap();
        assert_eq!(tag.key, ["{", "user1000", "}.following"]);
        assert_eq!(tag.slot.get(), 3443);
        assert_eq!(needle("PING foo"), None);
        assert_eq!(needle("get"), None);
        assert_eq!(needle("nonsense foo"), None);
    }
}
