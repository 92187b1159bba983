//! `slotscope cli` prints what `redis-cli` prints.
//!
//! Both are called `redis-cli`, each in a folder of its own, and a shell runs the same lines with
//! one and with the other, into a pipe and at a terminal.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use std::{
    fs,
    os::unix::fs::symlink,
    path::PathBuf,
    process::{Command, Stdio},
    time::Duration,
};

use slotscope_tests::{
    cluster::Cluster,
    paths, ports,
    process::wait_for,
    server::{Server, ServerKind},
    terminal::Terminal,
};
use tempfile::TempDir;

const PATIENCE: Duration = Duration::from_secs(30);
const LINES: &str = include_str!("../data/cli.txt");
const CLUSTER_LINES: &str = include_str!("../data/cli-cluster.txt");

/// The lines of a file, without its comments.
fn typed(file: &str) -> impl Iterator<Item = &str> {
    file.lines().filter(|line| !line.starts_with('#'))
}

/// A folder in which `redis-cli` is one of the two.
struct CliFolder {
    folder: TempDir,
}

impl CliFolder {
    fn new(make: ServerKind) -> Self {
        let folder = TempDir::new().unwrap();
        let original = std::env::split_paths(&std::env::var_os("PATH").unwrap())
            .map(|folder| folder.join("redis-cli"))
            .find(|path| path.exists())
            .expect("redis-cli is installed");
        let program = match make {
            ServerKind::Slotscope => paths::slotscope().to_path_buf(),
            ServerKind::Redis | ServerKind::Redis8 | ServerKind::Valkey => original,
        };
        symlink(&program, folder.path().join("redis-cli")).unwrap();
        symlink(paths::slotscope(), folder.path().join("redis-trib.rb")).unwrap();
        Self { folder }
    }

    fn history(&self) -> PathBuf {
        self.folder.path().join("history")
    }

    fn command(&self, program: &str, port: u16) -> Command {
        let path = std::env::var("PATH").unwrap();
        let mut command = Command::new(program);
        command
            .current_dir(self.folder.path())
            .env("PATH", format!("{}:{path}", self.folder.path().display()))
            .env("REDISCLI_HISTFILE", self.history())
            .env("PORT", port.to_string())
            .env("TERM", "dumb");
        command
    }

    /// A shell that types the lines and says what each of them returned.
    fn shell(&self, lines: &[&str], port: u16) -> Command {
        let mut script =
            String::from("exec 2>&1\nredis-cli() { command redis-cli -p $PORT \"$@\"; }\n");
        for line in lines {
            let shown = line.replace('\'', r"'\''");
            script.push_str(&format!("printf '%s\\n' '$ {shown}'\n{line}\necho \"= $?\"\n"));
        }
        let file = self.folder.path().join("lines.sh");
        fs::write(&file, script).unwrap();
        let mut command = self.command("bash", port);
        command.arg(file);
        command
    }

    /// What the lines print into a pipe.
    fn piped(&self, lines: &[&str], port: u16) -> String {
        let output = self.shell(lines, port).stdin(Stdio::null()).output().unwrap();
        String::from_utf8_lossy(&output.stdout).into_owned()
    }

    /// What they print on a terminal.
    fn shown(&self, lines: &[&str], port: u16) -> String {
        Terminal::open(&mut self.shell(lines, port), PATIENCE).await_end().1
    }
}

/// Names every line whose output differs.
fn assert_same(where_to: &str, theirs: &str, ours: &str) {
    let parts = |text: &str| -> Vec<String> { text.split("\n$ ").map(Into::into).collect() };
    let (theirs, ours) = (parts(theirs), parts(ours));
    let differ = theirs.iter().zip(&ours).filter(|(theirs, ours)| theirs != ours);
    let differ: Vec<String> =
        differ.map(|(theirs, ours)| format!("theirs: {theirs}\nours:   {ours}\n")).collect();
    assert!(differ.is_empty(), "{where_to}, {} differ:\n{}", differ.len(), differ.join("\n"));
    assert_eq!(theirs.len(), ours.len());
}

#[test]
fn a_line_prints_what_it_prints_with_the_original() {
    let (theirs, ours) = (CliFolder::new(ServerKind::Redis), CliFolder::new(ServerKind::Slotscope));
    let below = TempDir::new().unwrap();
    let lines: Vec<&str> = typed(LINES).collect();
    assert!(lines.len() > 60);
    let mut server = Server::start(ServerKind::Redis, ports::free(), below.path(), &[]);
    let mut run = |by: &dyn Fn(u16) -> String| {
        let text = by(server.port);
        // The last line has stopped it.
        server.restart();
        text
    };
    let piped = [&theirs, &ours].map(|cli_folder| run(&|port| cli_folder.piped(&lines, port)));
    assert!(piped[0].matches("\n= 0").count() > 40, "{}", piped[0]);
    assert_same("into a pipe", &piped[0], &piped[1]);
    let shown = [&theirs, &ours].map(|cli_folder| run(&|port| cli_folder.shown(&lines, port)));
    assert!(shown[0].contains("(integer) 1"), "{}", shown[0]);
    assert_same("at a terminal", &shown[0], &shown[1]);
}

#[test]
fn key_scans_print_what_the_original_prints() {
    let clis = [ServerKind::Redis, ServerKind::Slotscope].map(CliFolder::new);
    for kind in [ServerKind::Redis, ServerKind::Slotscope] {
        let folder = TempDir::new().unwrap();
        let directives = ["--lfu-log-factor", "0", "--lfu-decay-time", "0"];
        let server = Server::start(kind, ports::free(), folder.path(), &directives);
        let check = |line: &str, expected: &str| {
            let [theirs, ours] = clis.each_ref().map(|cli| cli.shown(&[line], server.port));
            let mut lines = [&theirs, &ours].map(|text| text.lines().collect::<Vec<_>>());
            if line.ends_with("--bigkeys") {
                // The original does not always list the types in the same order.
                for lines in &mut lines {
                    lines.sort_unstable();
                }
            }
            assert_eq!(lines[0], lines[1], "{line}");
            assert!(ours.contains(expected), "{ours}");
        };
        check("redis-cli --bigkeys", "Sampled 0 keys");
        let _reply = server.cli(&["CONFIG", "SET", "maxmemory-policy", "allkeys-lfu"]);
        let mut lines: Vec<String> = (0..40).map(|n| format!("SET key:{n} v{n}")).collect();
        lines.push("SADD \"a \\xff\" 1 2 3\nRPUSH l 1\nHSET h a 1\nZADD z 1 a".into());
        // The reads also finish any rehashing, which would change the order of SCAN.
        lines.push("GET key:7\n".repeat(100));
        let _reply = server.cli_script(&lines.join("\n"));
        check("redis-cli --hotkeys", "counter: 105\tkeyname: \"key:7\"");
        check("redis-cli --bigkeys", "1 sets with 3 members");
        let _reply = server.cli(&["CONFIG", "SET", "maxmemory-policy", "noeviction"]);
        check("redis-cli --hotkeys", "policy is not selected");
    }
}

/// The transcript of an interactive session.
fn session(cli_folder: &CliFolder, server: &mut Server) -> String {
    let port = server.port;
    // With a terminal of its own, so that Ctrl-C reaches it.
    let mut command = cli_folder.command("setsid", port);
    command.args(["--ctty", "redis-cli", "-p", &port.to_string()]);
    let mut terminal = Terminal::open(&mut command, PATIENCE);
    let here = format!("127.0.0.1:{port}");
    let mut shown = terminal.await_text(&format!("{here}> "));
    let mut say = |line: &str, prompt: &str| {
        terminal.type_line(line);
        shown.push_str(&terminal.await_text(&format!("{prompt}> ")));
    };
    for line in [
        "SET a 'x y'",
        "GET a",
        "GET \"a",
        "",
        "3 INCR n",
        "0 INCR n",
        "-1 INCR n",
        "AUTH secret",
        "INFO keyspace",
        "LRANGE none 0 -1",
    ] {
        say(line, &here);
    }
    say("MULTI", &format!("{here}(TX)"));
    say("SELECT 3", &format!("{here}[3](TX)"));
    say("DISCARD", &here);
    say("SELECT 3", &format!("{here}[3]"));
    say("SUBSCRIBE", &format!("{here}[3]"));
    server.restart();
    say("GET a", "not connected");
    say("SELECT 0", &here);
    say("connect localhost 1", "not connected");
    say(&format!("connect 127.0.0.1 {port}"), &here);
    terminal.type_line("SUBSCRIBE news");
    shown.push_str(&terminal.await_text("(integer) 1\r\n"));
    terminal.press("\x03");
    shown.push_str(&terminal.await_text(&format!("{here}> ")));
    terminal.type_line("quit");
    let (status, rest) = terminal.await_end();
    assert!(status.success());
    shown + &rest
}

#[test]
fn a_session_looks_like_one_with_the_original() {
    let below = TempDir::new().unwrap();
    let mut server = Server::start(ServerKind::Redis, ports::free(), below.path(), &[]);
    let [theirs, ours] = [ServerKind::Redis, ServerKind::Slotscope].map(|make| {
        let cli_folder = CliFolder::new(make);
        server.restart();
        let shown = session(&cli_folder, &mut server);
        (shown, fs::read_to_string(cli_folder.history()).unwrap())
    });
    assert!(theirs.0 == ours.0, "theirs:\n{}\nours:\n{}", theirs.0, ours.0);
    assert!(!ours.1.contains("secret") && ours.1.contains("GET a"));
    assert_eq!(theirs.1, ours.1, "the history");
}

/// The plan of a reshard, asked for at a terminal and not carried out.
fn questions(cli_folder: &CliFolder, at: &str, names: &[String; 3]) -> String {
    let mut command = cli_folder.command("redis-cli", 0);
    let mut terminal = Terminal::open(command.args(["--cluster", "reshard", at]), PATIENCE);
    let mut shown = String::new();
    for (question, answer) in [
        ("(from 1 to 16384)? ", "2"),
        ("receiving node ID? ", &names[1]),
        ("Source node #1: ", &names[0]),
        ("Source node #2: ", "done"),
        ("reshard plan (yes/no)? ", "no"),
    ] {
        shown.push_str(&terminal.await_text(question));
        terminal.type_line(answer);
    }
    let (status, rest) = terminal.await_end();
    format!("{shown}{rest}{status}")
}

#[test]
fn a_cluster_is_made_used_and_changed_as_with_the_original() {
    let (theirs, ours) = (CliFolder::new(ServerKind::Redis), CliFolder::new(ServerKind::Slotscope));
    let mut cluster = Cluster::start(&[ServerKind::Slotscope; 6], 5000);
    let port = cluster.servers[0].port;
    let nodes: Vec<String> =
        cluster.servers.iter().map(|server| format!("127.0.0.1:{}", server.port)).collect();
    let create = format!("echo yes | redis-trib.rb create --replicas 1 {}", nodes.join(" "));
    let made = ours.piped(&[&create], port);
    assert!(made.contains("[OK] All 16384 slots covered.\n= 0"), "{made}");
    cluster.await_agreement(PATIENCE);

    let names = [0, 1, 2].map(|n| cluster.servers[n].cli(&["CLUSTER", "MYID"]).trim().to_owned());
    let next = cluster.servers[1].port.to_string();
    let named: Vec<String> = typed(CLUSTER_LINES)
        .map(|line| line.replace("$A", &names[0]).replace("$B", &names[1]).replace("$NEXT", &next))
        .collect();
    let lines: Vec<&str> = named.iter().map(String::as_str).collect();
    let run = |cli_folder: &CliFolder| {
        // What the lines before have changed.
        for server in &cluster.servers {
            drop(server.cli(&["FLUSHALL"]));
        }
        cli_folder.piped(&lines, port)
    };
    let (expected, got) = (run(&theirs), run(&ours));
    assert!(expected.contains("-> Redirected to slot [12182]"), "{expected}");
    assert_same("into a pipe", &expected, &got);

    let at = &nodes[0];
    let [expected, got] = [&theirs, &ours].map(|cli_folder| questions(cli_folder, at, &names));
    assert_eq!(expected, got);

    // The arguments of `redis-trib` mean the same.
    let old = |line: &str| {
        line.replace("redis-cli --cluster", "redis-trib.rb").replace("--cluster-", "--")
    };
    let info = format!("redis-cli --cluster info {at}");
    assert_eq!(
        theirs.piped(&[&info], port).replace("redis-cli --cluster", "redis-trib.rb"),
        ours.piped(&[&old(&info)], port)
    );
    let settle = || {
        wait_for("all nodes agree", PATIENCE, || {
            let check = format!("redis-cli --cluster check {at}");
            ours.piped(&[&check], port).contains("[OK] All nodes agree").then_some(())
        });
    };
    let reshard = |from: &str, to: &str| {
        format!(
            "redis-cli --cluster reshard {at} --cluster-from {from} --cluster-to {to} \
             --cluster-slots 40 --cluster-yes"
        )
    };
    let there = reshard(&names[0], &names[1]);
    let expected = theirs.piped(&[&there], port);
    settle();
    let back = ours.piped(&[&old(&reshard(&names[1], &names[0]))], port);
    assert!(back.contains("Moving slot") && back.ends_with("= 0\n"), "{back}");
    settle();
    assert_same("reshard", &expected, &ours.piped(&[&there], port));
}

/// Line editing needs a terminal that can move its cursor.
#[test]
fn tab_completion_and_history_work() {
    let below = TempDir::new().unwrap();
    let server = Server::start(ServerKind::Slotscope, ports::free(), below.path(), &[]);
    let cli_folder = CliFolder::new(ServerKind::Slotscope);
    let mut command = cli_folder.command("env", server.port);
    command.args(["TERM=xterm", "redis-cli", "-p", &server.port.to_string()]);
    let mut terminal = Terminal::open(&mut command, PATIENCE);
    terminal.await_text("> ");
    terminal.press("ech\t");
    terminal.await_text("ECHO");
    terminal.press(" one\r");
    terminal.await_text("\"one\"");
    terminal.await_text("> ");
    // The key with the arrow upwards.
    terminal.press("\x1b[A");
    terminal.await_text("ECHO one");
    terminal.press("two\r");
    terminal.await_text("\"onetwo\"");
    terminal.await_text("> ");
    // Ctrl-D
    terminal.press("\x04");
    assert!(terminal.await_end().0.success());
    let history = fs::read_to_string(cli_folder.history()).unwrap();
    assert_eq!(history, "ECHO one\nECHO onetwo\n");
}
