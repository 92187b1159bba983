//! Plays drills on real processes, ours and Redis's, in a real shell, and checks the cleanup.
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

const TIMEOUT: Duration = Duration::from_secs(600);
const MESSAGES: Messages = Messages(Lang::En);
/// Six servers, and an address at which nobody listens.
const PORTS: u16 = 7;

/// The temporary folder and the ports for one drill.
struct Fixture {
    folder: TempDir,
    port: u16,
}

/// A drill whose lines come from a file.
struct Run {
    fixture: Fixture,
    child: Child,
}

impl Fixture {
    fn new() -> Self {
        let fixture = Self { folder: tempfile::tempdir().unwrap(), port: ports::free_run(PORTS) };
        fs::create_dir(fixture.work_dir()).unwrap();
        fixture
    }

    fn work_dir(&self) -> PathBuf {
        self.folder.path().join("below")
    }

    /// Adds the arguments and environment for this fixture to a command that ends in `slotscope`.
    fn drill(&self, mut command: Command, name: &str) -> Command {
        command.args(["drill", name, "--lang", "en", "--port", &self.port.to_string()]);
        command.arg("--dir").arg(self.work_dir());
        command.env("SHELL", "bash").env("HOME", self.folder.path()).env_remove("REDISCLI_AUTH");
        command
    }

    fn command(&self, name: &str) -> Command {
        self.drill(Command::new(paths::slotscope()), name)
    }

    /// Copies a built-in drill, limited to this fixture's ports. In drill 08, a replica becomes too
    /// stale to fail over after 11 s instead of 65.
    fn copy(&self, name: &str) -> String {
        let copy = self.folder.path().join("drill");
        fs::create_dir(&copy).unwrap();
        for (file, text) in Folder::find(name).unwrap().files {
            let short_validity =
                "config cluster-replica-validity-factor 1\nconfig repl-ping-replica-period 1\n";
            let head = if file == "plan.txt" && name == "08" { short_validity } else { "" };
            fs::write(copy.join(file), head.to_owned() + &text.replace("7999", "7006")).unwrap();
        }
        copy.display().to_string()
    }

    /// The lines of a run file. Each is followed by the time that it takes in the simulator.
    fn lines(&self, name: &str, file: &str) -> String {
        let folder = Folder::find(name).unwrap();
        let path = paths::root().join("tutorial/drills").join(&folder.id).join(file);
        let variant = Variant { first_port: Some(self.port), ..Variant::default() };
        let text = Drill::remap_ports(&folder, &variant, &fs::read_to_string(path).unwrap());
        let line = |step| match step {
            Step::Line(line) => format!("{line}\nwait 5s\n"),
            Step::Wait(ms) => format!("wait {ms}ms\n"),
            Step::Hint | Step::Stage => String::new(),
        };
        Step::parse_all(&text).unwrap().into_iter().map(line).collect()
    }

    fn play(self, name: &str, kind: ServerKind, lines: &str) -> Run {
        self.play_on(name, (kind != ServerKind::Slotscope).then(|| kind.program()), lines)
    }

    /// Plays on the servers of this program, or on Slotscope's own.
    fn play_on(self, name: &str, program: Option<PathBuf>, lines: &str) -> Run {
        let file = |name: &str| self.folder.path().join(name);
        fs::write(file("typed"), lines).unwrap();
        let printed = File::create(file("said")).unwrap();
        let mut command = self.command(name);
        if let Some(program) = program {
            command.arg("--post-mortem").arg("--program").arg(program);
        }
        command.stdin(File::open(file("typed")).unwrap());
        let child = command.stdout(printed.try_clone().unwrap()).stderr(printed).spawn().unwrap();
        Run { fixture: self, child }
    }

    /// Whether no folder is left, and all ports are free.
    fn is_clean(&self) -> bool {
        let is_free = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok();
        fs::read_dir(self.work_dir()).unwrap().next().is_none()
            && (self.port..self.port + 6).all(is_free)
    }
}

impl Run {
    fn printed(&self) -> String {
        String::from_utf8_lossy(&fs::read(self.fixture.folder.path().join("said")).unwrap()).into()
    }

    fn await_end(&mut self) -> ExitStatus {
        wait_for("the drill ends", TIMEOUT, || self.child.try_wait().unwrap())
    }

    /// Waits for a successful exit with a complete cleanup, and returns the output.
    fn finish(&mut self) -> String {
        assert!(self.await_end().success() && self.fixture.is_clean(), "{}", self.printed());
        self.printed()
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

/// The verdict on the real processes, without the cause and the simulation that follow.
fn verdict_section(printed: &str) -> &str {
    printed.split("\n== ").nth(1).unwrap_or_else(|| panic!("no verdict in:\n{printed}"))
}

/// The impact of the second fault in the verdict.
fn second_fault(printed: &str) -> &str {
    verdict_section(printed)
        .split_once(&format!("{}: ", MESSAGES.text("second-fault")))
        .map_or("", |(_, cost)| cost)
}

#[test]
fn five_drills_are_repaired_on_both_servers_and_a_partial_repair_is_caught() {
    // A command that shows the cause, and its expected output. It runs before the good run.
    let symptoms = [
        ("00", "log", "Failover election won"),
        ("01", "log", "Unable to AUTH to MASTER"),
        ("06", "app", ": Connection refused"),
        ("08", "log", "Disconnected from master for longer than allowed"),
        ("09", "app", "CLUSTERDOWN"),
    ];
    let mut runs = Vec::new();
    for kind in [ServerKind::Slotscope, ServerKind::Redis] {
        for (name, probe, symptom) in symptoms {
            let fixture = Fixture::new();
            let copy = fixture.copy(name);
            let probe = format!(
                "for _ in $(seq 60); do {probe} | grep -m 1 '{symptom}' && break; wait 1s; done"
            );
            let lines = format!("{probe}\n{}", fixture.lines(name, "good.run"));
            runs.push((fixture.play(&copy, kind, &lines), symptom));
        }
    }
    let fixture = Fixture::new();
    let lines = fixture.lines("01", "half.run");
    let mut half = fixture.play("01", ServerKind::Redis, &lines);

    // The simulation that follows the verdict takes as much CPU time as the drill itself, so one is enough.
    wait_for("all are judged", TIMEOUT, || {
        let is_judged = |run: &mut Run| {
            if run.printed().contains(&MESSAGES.text("real-removed")) {
                run.end();
            }
            run.child.try_wait().unwrap().is_some()
        };
        runs.iter_mut().map(|(run, _)| run).map(is_judged).min().unwrap().then_some(())
    });
    for (run, symptom) in &runs {
        let printed = run.printed();
        assert!(
            printed.contains(&MESSAGES.text("real-removed")) && run.fixture.is_clean(),
            "{printed}"
        );
        let (before, _) = printed.split_once("The alert is closed").unwrap();
        assert!(
            before.split("own shell").nth(1).unwrap().contains(*symptom),
            "no {symptom} in:\n{printed}"
        );
        // A busy machine makes writes late; nothing else may be wrong.
        let fine = [
            "flawless",
            "loss-kept-down",
            "flaw-slow",
            "real-slow",
            "flaw-late",
            "flaw-again-slow",
        ];
        let shape = |line: &str| line.replace(|ch: char| ch.is_ascii_digit(), "");
        let is_fine = |line: &str| {
            fine.iter()
                .any(|id| [1, 2].iter().any(|n| shape(&MESSAGES.count(id, n)) == shape(line)))
        };
        assert!(
            verdict_section(&printed)
                .lines()
                .skip(1)
                .take_while(|line| !line.is_empty())
                .all(is_fine),
            "{printed}"
        );
        assert!(second_fault(&printed).starts_with(|ch: char| ch.is_ascii_digit()), "{printed}");
    }
    let printed = half.finish();
    assert!(
        verdict_section(&printed).starts_with(&Verdict::Unresolved.label(MESSAGES)),
        "{printed}"
    );
    assert!(second_fault(&printed).starts_with(&MESSAGES.text("stays-down")), "{printed}");
    let (_, effects) = printed.split_once(&MESSAGES.text("head-prices")).unwrap();
    assert!(
        effects.contains("CONFIG SET masterauth ''") && effects.contains("#/drills/01?run="),
        "{printed}"
    );
}

#[test]
fn a_replay_translates_commands_or_explains_why_it_cannot() {
    let play = |name: &str, program: PathBuf, lines: &str| {
        let fixture = Fixture::new();
        let variant = Variant { first_port: Some(fixture.port), ..Variant::default() };
        let lines = Drill::remap_ports(&Folder::find(name).unwrap(), &variant, lines);
        fixture.play_on(name, Some(program), &lines)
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
    assert!(translated.contains("In the simulation: Resolved"), "{translated}");
    let (real, simulated) = translated.split_once(&MESSAGES.text("real-simulated-times")).unwrap();
    assert!(real.contains("config set primaryauth ''`"), "{translated}");
    assert!(simulated.contains("config set masterauth ''`: Without it"), "{translated}");
    assert!(refused.contains("do not support this command: `redis-cli"), "{refused}");
    assert!(!refused.contains("In the simulation") && !refused.contains("?run="), "{refused}");
    assert!(verdict_section(&stranded).starts_with(&Verdict::Lost.label(MESSAGES)), "{stranded}");
    assert!(verdict_section(&stranded).contains("keys are orphaned on"), "{stranded}");
}

#[test]
fn the_good_runs_keep_every_key_on_redis_8_and_the_blind_restart_does_not() {
    let play = |name: &str, file: &str| {
        let fixture = Fixture::new();
        let lines = fixture.lines(name, file);
        fixture.play_on(name, Some(conda_servers::redis_8()), &lines)
    };
    let fixture = Fixture::new();
    let (master, replica) = (fixture.port, fixture.port + 3);
    let blind = format!(
        "restart {replica}\nredis-cli -p {replica} CLUSTER FAILOVER\nsleep 6\nrestart {master}\n"
    );
    let blind = fixture.play_on("05", Some(conda_servers::redis_8()), &blind);
    let mut runs = [play("02", "good.run"), play("05", "good.run"), blind];
    let [moved, restarted, blind] = runs.each_mut().map(Run::finish);
    for printed in [moved, restarted] {
        assert!(
            verdict_section(&printed).contains("none lost")
                && !verdict_section(&printed).contains("orphaned"),
            "{printed}"
        );
        assert!(
            !verdict_section(&printed).starts_with(&Verdict::Unresolved.label(MESSAGES)),
            "{printed}"
        );
    }
    assert!(verdict_section(&blind).contains("acknowledged writes were lost"), "{blind}");
}

#[test]
fn an_unknown_twist_is_rejected_with_the_valid_choices() {
    for (name, twist, reason) in [("01", "1", "has only one cause"), ("08", "3", "from 0 to 2")] {
        let output = Fixture::new().command(name).args(["--twist", twist]).output().unwrap();
        let printed = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success() && printed.contains(reason), "{printed}");
    }
}

#[test]
fn setup_errors_leave_nothing_behind() {
    let fixture = Fixture::new();
    let refused = |command: &mut Command, expected: &str| {
        let output = command.output().unwrap();
        let printed = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success() && printed.contains(expected), "{printed}");
        assert!(fs::read_dir(fixture.work_dir()).unwrap().next().is_none());
    };
    let bus = fixture.port + 3 + ports::BUS_OFFSET;
    let taken = TcpListener::bind((Ipv4Addr::LOCALHOST, bus)).unwrap();
    refused(&mut fixture.command("01"), &format!("port {bus} is in use, so nothing was started"));
    drop(taken);
    refused(
        fixture.command("01").args(["--program", "no-such-server"]),
        "no program “no-such-server”",
    );
    refused(fixture.command("01").args(["--program", "false"]), "did not start");

    let slow = fixture.command("07").output().unwrap();
    assert!(String::from_utf8_lossy(&slow.stdout).contains("so it is simulated"), "{slow:?}");

    fs::remove_dir(fixture.work_dir()).unwrap();
    fs::write(fixture.work_dir(), "a file").unwrap();
    let output = fixture.command("01").output().unwrap();
    assert!(String::from_utf8_lossy(&output.stderr).contains("cannot write in"), "{output:?}");
}

#[test]
fn the_tools_reach_no_server_but_the_drills() {
    let other = ports::free();
    let other_listener = TcpListener::bind((Ipv4Addr::LOCALHOST, other)).unwrap();
    let fixture = Fixture::new();
    let own = fixture.port;
    let lines = [
        format!("redis-cli -p {other} PING"),
        format!("valkey-cli -u redis://127.0.0.1:{other} PING"),
        format!("redis-cli --cluster check 127.0.0.1:{other}"),
        format!("redis-cli -p {own} CLUSTER MEET 127.0.0.1 {other}"),
        format!("stop {other}"),
        format!("restart {own} {other}"),
    ];
    let typed: String = lines.iter().map(|line| format!("{line} || echo refused\n")).collect();
    let printed = fixture.play("05", ServerKind::Slotscope, &typed).finish();
    assert_eq!(printed.lines().filter(|line| *line == "refused").count(), lines.len(), "{printed}");
    assert!(
        printed.contains("not a server of this drill")
            && printed.contains(&format!("no server {other}")),
        "{printed}"
    );
    assert!(
        verdict_section(&printed).contains(&format!("Not restarted yet: {own}, ")),
        "{printed}"
    );
    other_listener.set_nonblocking(true).unwrap();
    assert!(other_listener.accept().is_err(), "somebody has connected");
}

#[test]
fn a_signal_leaves_no_process_or_file() {
    // Drill 08 is far from its alert; in 05 the shell is running.
    let before = ("08", "The alert comes");
    let during = ("05", "PONG");
    let cases = [("INT", before), ("TERM", during), ("HUP", during), ("KILL", during)];
    let begin = |(signal, (name, symptom))| {
        let fixture = Fixture::new();
        let lines = format!("redis-cli -p {} PING\nwait 60m\n", fixture.port);
        (fixture.play(name, ServerKind::Redis, &lines), signal, symptom)
    };
    for (mut run, signal, symptom) in cases.map(begin) {
        wait_for(symptom, TIMEOUT, || run.printed().contains(symptom).then_some(()));
        assert!(!run.fixture.is_clean());
        run.signal(signal);
        assert!(!run.await_end().success());
        assert!(signal == "KILL" || run.fixture.is_clean(), "{signal}: {}", run.printed());
        wait_for("all is gone", TIMEOUT, || run.fixture.is_clean().then_some(()));
    }
}

#[test]
fn at_a_terminal_ctrl_c_ends_a_command_and_not_the_drill() {
    let fixture = Fixture::new();
    fs::write(fixture.folder.path().join(".bashrc"), "alias alert=false mine='echo my own'\n")
        .unwrap();
    // Keys become signals only at the terminal that controls a session.
    let mut session = Command::new("setsid");
    session.arg("--ctty").arg(paths::slotscope());
    let mut terminal = Terminal::open(&mut fixture.drill(session, "05"), TIMEOUT);
    terminal.await_text("test your repair");
    terminal.await_text("00:0");
    let mut answers = |line: &str, expected: &str| {
        terminal.await_text(" $ ");
        terminal.type_line(line);
        terminal.await_text(expected);
    };
    answers("mine", "my own");
    answers("alert", "Restart all six servers");
    answers("jobs", "No scheduled jobs");
    answers(&format!("redis-cli -p {} -r -1 -i 1 PING", fixture.port), "PONG");
    terminal.press("\x03");
    terminal.await_text(" $ ");
    terminal.type_line("app");
    terminal.await_text("writes OK");
    terminal.await_text(" $ ");
    terminal.type_line("repaired");
    terminal.await_text("Not restarted yet");
    let (status, printed) = terminal.await_end();
    assert!(status.success() && fixture.is_clean(), "{printed}");
}
