//! Can drills be played on real processes, ours and Redis's, in a real shell? And does nothing stay behind?
//!
//! The lines are those of the runs in `tutorial/drills`. The drills of one test run side by side: each of them
//! mostly waits for a node timeout.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use std::{
    fs::{self, File},
    net::{Ipv4Addr, TcpListener},
    path::PathBuf,
    process::{Child, Command, ExitStatus},
    time::Duration,
};

use slotscope_tests::{
    conda_servers, paths, ports, process::wait_for, server::ServerKind, terminal::Terminal,
};
use slotscope_tutorial::{
    Lang,
    drill::{Drill, Folder, Messages, Step, Variant, Verdict},
};
use tempfile::TempDir;

const PATIENCE: Duration = Duration::from_secs(600);
const WORDS: Messages = Messages(Lang::En);
/// Six servers, and an address at which nobody listens.
const PORTS: u16 = 7;

/// Where one drill is played.
struct DrillFolder {
    folder: TempDir,
    port: u16,
}

/// A drill whose lines come from a file.
struct Run {
    desk: DrillFolder,
    child: Child,
}

impl DrillFolder {
    fn new() -> Self {
        let desk = Self { folder: tempfile::tempdir().unwrap(), port: ports::free_run(PORTS) };
        fs::create_dir(desk.below()).unwrap();
        desk
    }

    fn below(&self) -> PathBuf {
        self.folder.path().join("below")
    }

    /// A program that ends in `slotscope`, with all that makes it play here.
    fn drill(&self, mut command: Command, name: &str) -> Command {
        command.args(["drill", name, "--lang", "en", "--port", &self.port.to_string()]);
        command.arg("--dir").arg(self.below());
        command.env("SHELL", "bash").env("HOME", self.folder.path()).env_remove("REDISCLI_AUTH");
        command
    }

    fn command(&self, name: &str) -> Command {
        self.drill(Command::new(paths::slotscope()), name)
    }

    /// A copy of a drill of the shelf that keeps to this desk's ports, and in which a replica is too old after
    /// 11 s, not after 65.
    fn copy(&self, name: &str) -> String {
        let copy = self.folder.path().join("drill");
        fs::create_dir(&copy).unwrap();
        for (file, text) in Folder::named(name).unwrap().files {
            let sooner =
                "config cluster-replica-validity-factor 1\nconfig repl-ping-replica-period 1\n";
            let head = if file == "plan.txt" && name == "08" { sooner } else { "" };
            fs::write(copy.join(file), head.to_owned() + &text.replace("7999", "7006")).unwrap();
        }
        copy.display().to_string()
    }

    /// The lines of a run file. Each is followed by the time that it takes in a world.
    fn lines(&self, name: &str, file: &str) -> String {
        let folder = Folder::named(name).unwrap();
        let path = paths::root().join("tutorial/drills").join(&folder.id).join(file);
        let variant = Variant { first_port: Some(self.port), ..Variant::default() };
        let text = Drill::recast(&folder, &variant, &fs::read_to_string(path).unwrap());
        let line = |step| match step {
            Step::Line(line) => format!("{line}\nwait 5s\n"),
            Step::Wait(ms) => format!("wait {ms}ms\n"),
            Step::Hint | Step::Stage => String::new(),
        };
        Step::read_all(&text).unwrap().into_iter().map(line).collect()
    }

    fn play(self, name: &str, make: ServerKind, lines: &str) -> Run {
        self.play_on(name, (make != ServerKind::Slotscope).then(|| make.program()), lines)
    }

    /// On the servers of this program, or on our own.
    fn play_on(self, name: &str, program: Option<PathBuf>, lines: &str) -> Run {
        let file = |name: &str| self.folder.path().join(name);
        fs::write(file("typed"), lines).unwrap();
        let said = File::create(file("said")).unwrap();
        let mut command = self.command(name);
        if let Some(program) = program {
            command.arg("--post-mortem").arg("--program").arg(program);
        }
        command.stdin(File::open(file("typed")).unwrap());
        let child = command.stdout(said.try_clone().unwrap()).stderr(said).spawn().unwrap();
        Run { desk: self, child }
    }

    /// Whether no folder is left, and nobody listens.
    fn is_clean(&self) -> bool {
        let is_free = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok();
        fs::read_dir(self.below()).unwrap().next().is_none()
            && (self.port..self.port + 6).all(is_free)
    }
}

impl Run {
    fn said(&self) -> String {
        String::from_utf8_lossy(&fs::read(self.desk.folder.path().join("said")).unwrap()).into()
    }

    fn await_end(&mut self) -> ExitStatus {
        wait_for("the drill ends", PATIENCE, || self.child.try_wait().unwrap())
    }

    /// All that it said, after it has ended well and left nothing.
    fn finish(&mut self) -> String {
        assert!(self.await_end().success() && self.desk.is_clean(), "{}", self.said());
        self.said()
    }

    fn end(&mut self) {
        if self.child.try_wait().unwrap().is_none() {
            self.signal("TERM");
            self.child.wait().unwrap();
        }
    }

    fn signal(&self, name: &str) {
        let sent =
            Command::new("kill").args([&format!("-{name}"), &self.child.id().to_string()]).status();
        assert!(sent.unwrap().success());
    }
}

impl Drop for Run {
    fn drop(&mut self) {
        self.end();
    }
}

/// What the judge said of the processes, from the verdict up to the cause; the simulation comes after that.
fn judged(said: &str) -> &str {
    said.split("\n== ").nth(1).unwrap_or_else(|| panic!("no verdict in:\n{said}"))
}

/// What that says of the second fault.
fn second_fault(said: &str) -> &str {
    judged(said).split_once(&format!("{}: ", WORDS.say("same-blow"))).map_or("", |(_, cost)| cost)
}

#[test]
fn five_drills_are_repaired_and_a_half_repair_is_caught_on_both_makes() {
    // What shows the cause, typed before the good run.
    let signs = [
        ("00", "log", "Failover election won"),
        ("01", "log", "Unable to AUTH to MASTER"),
        ("06", "app", ": Connection refused"),
        ("08", "log", "Disconnected from master for longer than allowed"),
        ("09", "app", "CLUSTERDOWN"),
    ];
    let mut runs = Vec::new();
    for make in [ServerKind::Slotscope, ServerKind::Redis] {
        for (name, look, sign) in signs {
            let desk = DrillFolder::new();
            let copy = desk.copy(name);
            let look = format!(
                "for _ in $(seq 60); do {look} | grep -m 1 '{sign}' && break; wait 1s; done"
            );
            let lines = format!("{look}\n{}", desk.lines(name, "good.run"));
            runs.push((desk.play(&copy, make, &lines), sign));
        }
    }
    let desk = DrillFolder::new();
    let lines = desk.lines("01", "half.run");
    let mut half = desk.play("01", ServerKind::Redis, &lines);

    // The simulation that follows the verdict takes as much of the processor as all before it: one is enough.
    wait_for("all are judged", PATIENCE, || {
        let is_judged = |run: &mut Run| {
            if run.said().contains(&WORDS.say("real-removed")) {
                run.end();
            }
            run.child.try_wait().unwrap().is_some()
        };
        runs.iter_mut().map(|(run, _)| run).map(is_judged).min().unwrap().then_some(())
    });
    for (run, sign) in &runs {
        let said = run.said();
        assert!(said.contains(&WORDS.say("real-removed")) && run.desk.is_clean(), "{said}");
        let (before, _) = said.split_once("The alert is closed").unwrap();
        assert!(before.split("own shell").nth(1).unwrap().contains(*sign), "no {sign} in:\n{said}");
        // A busy machine makes writes late; nothing else may be wrong.
        let fine = [
            "flawless",
            "loss-kept-down",
            "flaw-slow",
            "real-slow",
            "flaw-late",
            "flaw-again-slow",
        ];
        let shape = |line: &str| line.replace(|it: char| it.is_ascii_digit(), "");
        let is_fine = |line: &str| {
            fine.iter().any(|id| [1, 2].iter().any(|n| shape(&WORDS.count(id, n)) == shape(line)))
        };
        assert!(
            judged(&said).lines().skip(1).take_while(|line| !line.is_empty()).all(is_fine),
            "{said}"
        );
        assert!(second_fault(&said).starts_with(|it: char| it.is_ascii_digit()), "{said}");
    }
    let said = half.finish();
    assert!(judged(&said).starts_with(&Verdict::Rings.say(WORDS)), "{said}");
    assert!(second_fault(&said).starts_with(&WORDS.say("stays-down")), "{said}");
    let (_, prices) = said.split_once(&WORDS.say("head-prices")).unwrap();
    assert!(
        prices.contains("CONFIG SET masterauth ''") && prices.contains("#/drills/01?run="),
        "{said}"
    );
}

#[test]
fn a_replay_speaks_the_dialect_of_the_servers_or_says_why_it_has_no_prices() {
    let play = |name: &str, program: PathBuf, lines: &str| {
        let desk = DrillFolder::new();
        let variant = Variant { first_port: Some(desk.port), ..Variant::default() };
        let lines = Drill::recast(&Folder::named(name).unwrap(), &variant, lines);
        desk.play_on(name, Some(program), &lines)
    };
    let repair = "redis-cli -p 7005 config set primaryauth ''\nredis-cli -p 7005 config rewrite\n";
    let unknown = "redis-cli -p 7000 config set availability-zone a\n";
    let mut runs = [
        play(
            "01",
            conda_servers::valkey(),
            &format!("redis-cli -p 7005 commandlog len slow\n{repair}"),
        ),
        play("01", conda_servers::valkey(), &format!("{unknown}{repair}")),
        play("02", conda_servers::redis_8(), "redis-cli -p 7002 CLUSTER SETSLOT 15997 STABLE\n"),
    ];
    let [translated, refused, stranded] = runs.each_mut().map(Run::finish);
    assert!(translated.contains("In the simulation: Quiet night"), "{translated}");
    let (real, simulated) = translated.split_once(&WORDS.say("real-simulated-times")).unwrap();
    assert!(real.contains("config set primaryauth ''`"), "{translated}");
    assert!(simulated.contains("config set masterauth ''`: Without it"), "{translated}");
    assert!(refused.contains("do not understand this line: `redis-cli"), "{refused}");
    assert!(!refused.contains("In the simulation") && !refused.contains("?run="), "{refused}");
    assert!(judged(&stranded).starts_with(&Verdict::Lost.say(WORDS)), "{stranded}");
    assert!(judged(&stranded).contains("keys are orphaned on"), "{stranded}");
}

#[test]
fn the_good_runs_keep_every_key_on_redis_8_and_the_blind_restart_does_not() {
    let play = |name: &str, file: &str| {
        let desk = DrillFolder::new();
        let lines = desk.lines(name, file);
        desk.play_on(name, Some(conda_servers::redis_8()), &lines)
    };
    let desk = DrillFolder::new();
    let (master, replica) = (desk.port, desk.port + 3);
    let blind = format!(
        "restart {replica}\nredis-cli -p {replica} CLUSTER FAILOVER\nsleep 6\nrestart {master}\n"
    );
    let blind = desk.play_on("05", Some(conda_servers::redis_8()), &blind);
    let mut runs = [play("02", "good.run"), play("05", "good.run"), blind];
    let [moved, restarted, blind] = runs.each_mut().map(Run::finish);
    for said in [moved, restarted] {
        assert!(
            judged(&said).contains("none lost") && !judged(&said).contains("orphaned"),
            "{said}"
        );
        assert!(!judged(&said).starts_with(&Verdict::Rings.say(WORDS)), "{said}");
    }
    assert!(judged(&blind).contains("confirmed writes are gone"), "{blind}");
}

#[test]
fn a_twist_that_a_drill_lacks_is_refused_with_those_that_it_has() {
    for (name, twist, reason) in [("01", "1", "has only one cause"), ("08", "3", "from 0 to 2")] {
        let output = DrillFolder::new().command(name).args(["--twist", twist]).output().unwrap();
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success() && said.contains(reason), "{said}");
    }
}

#[test]
fn what_cannot_work_is_refused_before_anything_begins() {
    let desk = DrillFolder::new();
    let refused = |command: &mut Command, words: &str| {
        let output = command.output().unwrap();
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success() && said.contains(words), "{said}");
        assert!(fs::read_dir(desk.below()).unwrap().next().is_none());
    };
    let bus = desk.port + 3 + ports::BUS_OFFSET;
    let taken = TcpListener::bind((Ipv4Addr::LOCALHOST, bus)).unwrap();
    refused(&mut desk.command("01"), &format!("port {bus} is in use, so nothing was started"));
    drop(taken);
    refused(
        desk.command("01").args(["--program", "no-such-server"]),
        "no program “no-such-server”",
    );
    refused(desk.command("01").args(["--program", "false"]), "did not start");

    let slow = desk.command("07").output().unwrap();
    assert!(String::from_utf8_lossy(&slow.stdout).contains("so it is simulated"), "{slow:?}");

    fs::remove_dir(desk.below()).unwrap();
    fs::write(desk.below(), "a file").unwrap();
    let output = desk.command("01").output().unwrap();
    assert!(String::from_utf8_lossy(&output.stderr).contains("cannot write in"), "{output:?}");
}

#[test]
fn the_tools_reach_no_server_but_the_drills() {
    let other = ports::free();
    let stranger = TcpListener::bind((Ipv4Addr::LOCALHOST, other)).unwrap();
    let desk = DrillFolder::new();
    let own = desk.port;
    let lines = [
        format!("redis-cli -p {other} PING"),
        format!("valkey-cli -u redis://127.0.0.1:{other} PING"),
        format!("redis-cli --cluster check 127.0.0.1:{other}"),
        format!("redis-cli -p {own} CLUSTER MEET 127.0.0.1 {other}"),
        format!("stop {other}"),
        format!("restart {own} {other}"),
    ];
    let typed: String = lines.iter().map(|line| format!("{line} || echo refused\n")).collect();
    let said = desk.play("05", ServerKind::Slotscope, &typed).finish();
    assert_eq!(said.lines().filter(|line| *line == "refused").count(), lines.len(), "{said}");
    assert!(
        said.contains("not a server of this drill") && said.contains(&format!("no server {other}")),
        "{said}"
    );
    assert!(judged(&said).contains(&format!("Not restarted yet: {own}, ")), "{said}");
    stranger.set_nonblocking(true).unwrap();
    assert!(stranger.accept().is_err(), "somebody has connected");
}

#[test]
fn nothing_stays_after_a_signal() {
    // Drill 08 is far from its alert; in 05 the shell is running.
    let before = ("08", "The alert comes");
    let during = ("05", "PONG");
    let cases = [("INT", before), ("TERM", during), ("HUP", during), ("KILL", during)];
    let begin = |(signal, (name, sign))| {
        let desk = DrillFolder::new();
        let lines = format!("redis-cli -p {} PING\nwait 60m\n", desk.port);
        (desk.play(name, ServerKind::Redis, &lines), signal, sign)
    };
    for (mut run, signal, sign) in cases.map(begin) {
        wait_for(sign, PATIENCE, || run.said().contains(sign).then_some(()));
        assert!(!run.desk.is_clean());
        run.signal(signal);
        assert!(!run.await_end().success());
        assert!(signal == "KILL" || run.desk.is_clean(), "{signal}: {}", run.said());
        wait_for("all is gone", PATIENCE, || run.desk.is_clean().then_some(()));
    }
}

#[test]
fn at_a_terminal_ctrl_c_ends_a_command_and_not_the_drill() {
    let desk = DrillFolder::new();
    fs::write(desk.folder.path().join(".bashrc"), "alias alert=false mine='echo my own'\n")
        .unwrap();
    // Keys become signals only at the terminal that controls a session.
    let mut session = Command::new("setsid");
    session.arg("--ctty").arg(paths::slotscope());
    let mut terminal = Terminal::open(&mut desk.drill(session, "05"), PATIENCE);
    terminal.await_words("may be hit again");
    terminal.await_words("00:0");
    let mut answers = |line: &str, words: &str| {
        terminal.await_words(" $ ");
        terminal.say(line);
        terminal.await_words(words);
    };
    answers("mine", "my own");
    answers("alert", "Restart all six servers");
    answers("jobs", "No scheduled jobs");
    answers(&format!("redis-cli -p {} -r -1 -i 1 PING", desk.port), "PONG");
    terminal.press("\x03");
    terminal.await_words(" $ ");
    terminal.say("app");
    terminal.await_words("writes OK");
    terminal.await_words(" $ ");
    terminal.say("repaired");
    terminal.await_words("Not restarted yet");
    let (status, said) = terminal.await_end();
    assert!(status.success() && desk.is_clean(), "{said}");
}
