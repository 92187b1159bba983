//! The lessons by hand: every command of every `worksheet.txt`, typed into a shell with the real
//! `redis-cli`, against nodes of ours and against the reference. The sheets about applications also
//! run on Redis 8.8 and Valkey 9.1. After each step `slotscope verify` is asked for the next one.
//!
//! `SLOTSCOPE_SHEETS=09,26` selects sheets.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use std::{
    fs,
    io::{BufRead as _, BufReader, Write as _},
    os::unix::fs::symlink,
    process::{Child, ChildStdin, ChildStdout, Command, Stdio},
    thread,
    time::Duration,
};

use slotscope_tests::{paths, ports, server::ServerKind};
use slotscope_tutorial::{
    CommandLine, Lesson, VerifyCondition,
    lesson::worksheet::{self, ServerVersion},
    load_dir,
};
use tempfile::TempDir;

/// The ports of the texts.
const PORTS: std::ops::Range<u16> = 7000..7008;
/// Where those of the lesson about sentinels begin: three servers, then three sentinels.
const WATCHED: [u16; 2] = [6379, 26_379];
/// A failover with its node timeout of five seconds, on a busy machine.
const PATIENCE: Duration = Duration::from_secs(60);
/// What the shell says when a command is over.
const OVER: &str = "-- over --";
/// A step with one of these words changes a server, so `slotscope verify` has to see that it was done.
const CHANGES: [&str; 17] = [
    "start",
    "restart",
    "pause",
    "resume",
    "add",
    "kill",
    "SHUTDOWN",
    "redis-server",
    "create",
    "reshard",
    "fix",
    "import",
    "MEET",
    "FAILOVER",
    "SETSLOT",
    "REPLICATE",
    "CONFIG",
];

#[test]
fn lessons_by_hand_on_our_nodes() {
    type_all(ServerKind::Slotscope);
}

#[test]
fn lessons_by_hand_on_the_reference() {
    type_all(ServerKind::Redis);
}

#[test]
fn lessons_by_hand_on_redis_8() {
    type_all(ServerKind::Redis8);
}

#[test]
fn lessons_by_hand_on_valkey() {
    type_all(ServerKind::Valkey);
}

/// The sheets that state their results for Redis 8.8 and Valkey 9.1, too.
const FOR_ALL_VERSIONS: [&str; 6] = ["21", "22", "23", "24", "25", "26"];

/// Lessons that are typed at the same time: mostly they wait, but each has its servers.
const CONCURRENCY: usize = 6;

/// `slotscope verify` confirms no step that was not done, on six unjoined servers or on a new
/// cluster.
#[test]
fn a_new_cluster_is_no_finished_sheet() {
    let start = fs::read_to_string(paths::root().join("tutorial/lessons/start.txt")).unwrap();
    let start = worksheet::steps(&start, "en");
    let ready = [("CLUSTER INFO", "cluster_state:ok", 6), ("INFO", "master_link_status:up", 3)];
    for make in [ServerKind::Slotscope, ServerKind::Redis] {
        let mut shell = Shell::open(make);
        for (done, step) in (1..).zip(&start) {
            step.commands.iter().for_each(|typed| shell.types("start", typed));
            for (ask, line, nodes) in ready.iter().filter(|_| done == start.len()) {
                let call = format!("redis-cli --cluster call 127.0.0.1:7000 {ask}");
                let command = format!("{call} | grep -c {line}");
                let shows = nodes.to_string();
                shell.types(
                    "start",
                    &CommandLine {
                        command,
                        expected_output: shows,
                        version_outputs: Vec::new(),
                        proves: VerifyCondition::Nothing,
                    },
                );
            }
            let (shell, start) = (&shell, &start);
            let is_unfinished = |lesson: &Lesson| {
                let (good, output) = shell.verify(&lesson.id);
                assert!(!good, "{make:?}, lesson {} after {done} steps: {output}", lesson.id);
                let begins = lesson.worksheet.iter().zip(start).take_while(|(own, all)| own == all);
                if begins.count() == done {
                    assert!(
                        next_steps(&output).0 <= done + 1,
                        "{make:?}, lesson {}: {output}",
                        lesson.id
                    );
                }
            };
            thread::scope(|scope| {
                for lesson in by_hand() {
                    scope.spawn(move || is_unfinished(&lesson));
                }
            });
        }
    }
}

fn by_hand() -> Vec<Lesson> {
    let lessons = load_dir(&paths::root().join("tutorial/lessons")).unwrap();
    let english = lessons.into_iter().filter(|(lang, _)| lang == "en").map(|(_, lesson)| lesson);
    let by_hand: Vec<Lesson> = english.filter(|lesson| !lesson.worksheet.is_empty()).collect();
    assert!(by_hand.len() >= 7, "{} lessons can be done by hand", by_hand.len());
    by_hand
}

/// All lessons, some of them at the same time.
fn type_all(make: ServerKind) {
    let mut all = by_hand();
    if let Ok(ids) = std::env::var("SLOTSCOPE_SHEETS") {
        all.retain(|lesson| ids.split(',').any(|id| id == lesson.id));
        assert_eq!(all.len(), ids.split(',').count(), "not all of {ids} have a sheet");
    } else if matches!(make, ServerKind::Redis8 | ServerKind::Valkey) {
        all.retain(|lesson| FOR_ALL_VERSIONS.contains(&lesson.id.as_str()));
        assert_eq!(all.len(), FOR_ALL_VERSIONS.len());
    }
    for lessons in all.chunks(CONCURRENCY) {
        thread::scope(|scope| {
            for lesson in lessons {
                scope.spawn(|| {
                    let mut shell = Shell::open(make);
                    let (id, port) = (&lesson.id, shell.ports[0].to_string());
                    shell.has_its_sheet(lesson);
                    for (done, step) in lesson.worksheet.iter().enumerate() {
                        shell.assert_next_step(lesson, done);
                        if done == 2 {
                            shell.is_in_the_table(
                                id,
                                &port,
                                &format!(" 2 of {} ", lesson.worksheet.len()),
                            );
                        }
                        step.commands.iter().for_each(|typed| shell.types(id, typed));
                        if step.text.contains("Ctrl-C") {
                            shell.stops_second_terminal();
                        }
                    }
                    shell.names_what_is_missing(id);
                    shell.is_in_the_table(id, ".", "finished");
                    println!("lesson {} by hand: {make:?}", lesson.id);
                });
            }
        });
    }
}

/// A shell in an empty folder, in which `redis-server` is the node under test.
struct Shell {
    child: Child,
    input: ChildStdin,
    output: BufReader<ChildStdout>,
    /// Ours for each port of the texts.
    ports: Vec<u16>,
    folder: TempDir,
    version: ServerVersion,
    /// What the subscriber in the second terminal has to print, if one is running.
    awaited_message: Option<String>,
}

impl Shell {
    fn open(make: ServerKind) -> Self {
        let folder = TempDir::new().unwrap();
        let bin = folder.path().join("bin");
        fs::create_dir(&bin).unwrap();
        symlink(paths::slotscope(), bin.join("slotscope")).unwrap();
        if make != ServerKind::Redis {
            symlink(make.program(), bin.join("redis-server")).unwrap();
        }
        if matches!(make, ServerKind::Redis8 | ServerKind::Valkey) {
            symlink(make.program().with_file_name("redis-cli"), bin.join("redis-cli")).unwrap();
        }
        let version = match make {
            ServerKind::Slotscope => ServerVersion::Slotscope,
            ServerKind::Redis => ServerVersion::Redis7,
            ServerKind::Redis8 => ServerVersion::Redis8,
            ServerKind::Valkey => ServerVersion::Valkey9,
        };
        let path = format!("{}:{}", bin.display(), std::env::var("PATH").unwrap());
        let mut child = Command::new("bash")
            .env("PATH", path)
            .current_dir(folder.path())
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let (input, output) = (child.stdin.take().unwrap(), child.stdout.take().unwrap());
        // `slotscope create-cluster` wants them in a row.
        let first = ports::free_run(PORTS.end - PORTS.start);
        let ports = (first..).take(PORTS.len()).collect();
        Self {
            child,
            input,
            output: BufReader::new(output),
            ports,
            folder,
            version,
            awaited_message: None,
        }
    }

    /// Types a line until it shows what it should: servers need a moment for some things.
    fn types(&mut self, lesson: &str, typed: &CommandLine) {
        let (command, shows) =
            (self.translated(&typed.command), self.translated(typed.output_on(self.version)));
        let is_subscriber = command.contains(" SUBSCRIBE ");
        if is_subscriber || command.contains(" -r -1 ") {
            self.awaited_message = is_subscriber.then_some(shows);
            // It runs until Ctrl-C, in a second terminal.
            self.run(&format!("{command} > second-terminal.txt 2>&1 &"));
            return;
        }
        let mut last = String::new();
        let mut tries = 0;
        let seen = eventually(|| {
            // What changes something is typed once.
            if tries == 0 || !shows.is_empty() {
                last = self.run(&command);
                tries += 1;
            }
            // An error such as `MOVED 12182 127.0.0.1:7002` contains many numbers.
            match shows.parse::<u64>() {
                Ok(_) => last.lines().any(|line| line == shows),
                Err(_) => last.contains(&shows),
            }
        });
        assert!(seen, "lesson {lesson}: $ {command}\nshows no `{shows}`, but\n{last}");
    }

    /// The program there has got exactly one message, or keeps counting and has met no error.
    fn stops_second_terminal(&mut self) {
        let file = self.folder.path().join("second-terminal.txt");
        let printed = || fs::read_to_string(&file).unwrap();
        if let Some(message) = self.awaited_message.take() {
            assert!(eventually(|| printed().contains(&message)), "{}", printed());
            assert_eq!(printed().matches("message\n").count(), 1, "{}", printed());
            self.run("kill $!");
            return;
        }
        let before = printed().lines().count();
        assert!(eventually(|| printed().lines().count() > before + 10), "{}", printed());
        self.run("kill $!");
        let is_fine = |line: &str| line.parse::<u64>().is_ok() || line.starts_with("-> Redirected");
        assert!(printed().lines().all(is_fine), "{}", printed());
    }

    /// `slotscope sheet --port` prints the lines that are typed here, and their results.
    fn has_its_sheet(&self, lesson: &Lesson) {
        let (_, sheet) =
            self.slotscope(&["sheet", &lesson.id, "--port", &self.ports[0].to_string()]);
        for typed in lesson.worksheet.iter().flat_map(|step| &step.commands) {
            let rows = [vec![typed.command.clone()], typed.shown_outputs()].concat();
            let line = format!("$ {}\n", self.translated(&rows.join("\n    → ")));
            assert!(sheet.contains(&line), "lesson {}: no {line}in {sheet}", lesson.id);
        }
    }

    /// After `done` steps, `slotscope verify` names the next one, or succeeds if that is the last.
    fn assert_next_step(&self, lesson: &Lesson, done: usize) {
        let (id, is_end) = (&lesson.id, done + 1 == lesson.worksheet.len());
        let lines = lesson.worksheet[..done].last().into_iter().flat_map(|step| &step.commands);
        let has_changed =
            lines.flat_map(|typed| typed.command.split(' ')).any(|word| CHANGES.contains(&word));
        let mut output = String::new();
        let is_led = eventually(|| {
            let is_content;
            (is_content, output) = self.verify(id);
            assert!(is_end || !is_content, "lesson {id} after step {done}: {output}");
            // A step that only looks may be named again.
            let (first, last) = next_steps(&output);
            let is_named = first == done + 1 || !has_changed && first <= done && done < last;
            is_content == is_end
                && (is_named || output.contains(&format!("continue with step {}.", done + 1)))
        });
        assert!(is_led, "lesson {id} after step {done}: {output}");
    }

    /// `slotscope progress` shows this text in the student's row.
    fn is_in_the_table(&self, lesson: &str, student: &str, words: &str) {
        let mut table = String::new();
        let is_there = eventually(|| {
            (_, table) = self.slotscope(&["progress", lesson, &format!("Ada={student}")]);
            table.lines().any(|row| row.starts_with("Ada") && row.contains(words))
        });
        assert!(is_there, "lesson {lesson}: no `{words}` in {table}");
    }

    /// With its servers gone, it says so.
    fn names_what_is_missing(&self, lesson: &str) {
        let (good, output) = self.verify(lesson);
        assert!(
            !good && output.contains('✗') && output.contains("does not answer"),
            "{lesson}: {output}"
        );
        assert!(!output.contains('✓'), "lesson {lesson}: {output}");
    }

    fn verify(&self, lesson: &str) -> (bool, String) {
        self.slotscope(&["verify", lesson, "--port", &self.ports[0].to_string()])
    }

    fn slotscope(&self, words: &[&str]) -> (bool, String) {
        let mut command = Command::new(paths::slotscope());
        let output =
            command.args(words).args(["--lang", "en"]).current_dir(&self.folder).output().unwrap();
        (output.status.success(), String::from_utf8_lossy(&output.stdout).into_owned())
    }

    fn run(&mut self, command: &str) -> String {
        writeln!(self.input, "{{ {command}\n}} 2>&1; echo; echo '{OVER}'").unwrap();
        let mut shown = String::new();
        loop {
            let mut line = String::new();
            assert!(self.output.read_line(&mut line).unwrap() > 0, "the shell ended: {command}");
            if line.trim_end() == OVER {
                return shown;
            }
            shown.push_str(&line);
        }
    }

    /// The ports of the texts as ours, each number once.
    fn translated(&self, text: &str) -> String {
        let ours = |number: &str| {
            let told: u16 = number.parse().ok()?;
            let bus = ports::BUS_OFFSET;
            let at = |first: u16| usize::from(told.wrapping_sub(first));
            let [first, sentinels] = WATCHED;
            self.ports
                .get(at(PORTS.start))
                .or_else(|| self.ports[..3].get(at(first)))
                .or_else(|| self.ports[4..7].get(at(sentinels)))
                .copied()
                .or_else(|| self.ports.get(at(PORTS.start + bus)).map(|port| port + bus))
        };
        let mut out = String::new();
        for part in text.split_inclusive(|c: char| !c.is_ascii_digit()) {
            let number = part.trim_end_matches(|c: char| !c.is_ascii_digit());
            match ours(number) {
                Some(port) => out.push_str(&port.to_string()),
                None => out.push_str(number),
            }
            out.push_str(&part[number.len()..]);
        }
        out
    }
}

/// The first and the last of the steps that `slotscope verify` names: `Next: steps 3 to 4.`
fn next_steps(output: &str) -> (usize, usize) {
    let named = output.split_once("Next: step").and_then(|(_, rest)| rest.split(['.', ',']).next());
    let mut numbers = named.unwrap_or_default().split(' ').filter_map(|word| word.parse().ok());
    let first = numbers.next().unwrap_or(0);
    (first, numbers.next().unwrap_or(first))
}

/// Polls until the deadline, and returns whether the condition held.
fn eventually(mut look: impl FnMut() -> bool) -> bool {
    let until = std::time::Instant::now() + PATIENCE;
    while std::time::Instant::now() < until {
        if look() {
            return true;
        }
        thread::sleep(Duration::from_millis(200));
    }
    false
}

impl Drop for Shell {
    /// Servers in the background outlive their shell, and a test that fails does not stop them.
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
        let own = fs::canonicalize(&self.folder).unwrap();
        for process in fs::read_dir("/proc").into_iter().flatten().flatten() {
            if fs::read_link(process.path().join("cwd")).is_ok_and(|cwd| cwd.starts_with(&own)) {
                drop(Command::new("kill").arg("-9").arg(process.file_name()).output());
            }
        }
    }
}
