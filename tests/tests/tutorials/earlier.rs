//! Commands from the help and README of earlier releases still work. They are in
//! `tests/data/earlier-lines.txt`.

use std::{
    fs,
    io::Write as _,
    net::{Ipv4Addr, TcpListener},
    path::Path,
    process::{Command, Stdio},
    time::Duration,
};

use slotscope_tests::{
    paths, ports,
    process::{Process, wait_for},
};

const LINES: &str = include_str!("../../data/earlier-lines.txt");
const PATIENCE: Duration = Duration::from_secs(120);

/// A line with what belongs to it.
struct Line<'a> {
    /// `$`, `$2`, `&` or `.`.
    how: &'a str,
    typed: &'a str,
    expected: Vec<&'a str>,
    answers: Vec<&'a str>,
}

/// The lines of each release.
fn releases() -> Vec<(&'static str, Vec<Line<'static>>)> {
    let mut all: Vec<(&str, Vec<Line<'_>>)> = Vec::new();
    for row in LINES.lines().filter(|row| !row.is_empty() && !row.starts_with('#')) {
        let (how, typed) = row.split_once(' ').unwrap();
        if how == "==" {
            all.push((typed, Vec::new()));
            continue;
        }
        let lines = &mut all.last_mut().unwrap().1;
        match how {
            ">" => lines.last_mut().unwrap().expected.push(typed),
            "<" => lines.last_mut().unwrap().answers.push(typed),
            _ => lines.push(Line { how, typed, expected: Vec::new(), answers: Vec::new() }),
        }
    }
    all
}

/// Runs those commands in a folder.
struct ReturningUser<'a> {
    folder: &'a Path,
    /// Ports of the lines, and those that are free here: each begins a row.
    rows: Vec<(u16, u16)>,
}

impl ReturningUser<'_> {
    /// The same with ports that are free here. Where a line leaves the port to the program, it is named.
    fn ours(&self, line: &str) -> String {
        let words: Vec<&str> = line.split(' ').collect();
        let names_port = words.contains(&"--port");
        let more = match words.get(1..).unwrap_or_default() {
            ["create-cluster", "start", ..] | ["server", ..] if !names_port => " --port 7000",
            ["create-sentinels", "start", ..] if !names_port => " --port 6379",
            ["consistency-test" | "example"] => " 127.0.0.1 7000",
            ["verify", _] => " --port 7000",
            // A thousand of them would take minutes, and nobody would see more.
            ["sim", "--seeds", "1..1000"] => return "slotscope sim --seeds 1..5".into(),
            _ => "",
        };
        self.with_ports(&format!("{line}{more}"))
    }

    fn with_ports(&self, text: &str) -> String {
        let is_digit = |c: char| c.is_ascii_digit();
        let mut done = String::new();
        let mut rest = text;
        while let Some(at) = rest.find(is_digit) {
            let (before, number) = rest.split_at(at);
            let end = number.find(|c| !is_digit(c)).unwrap_or(number.len());
            let (number, behind) = number.split_at(end);
            let near = |port: u16, first: u16| port >= first && port < first + 20;
            let ours = number.parse::<u16>().ok().and_then(|port| {
                let row = self.rows.iter().find(|(told, _)| near(port, *told));
                row.map(|(told, free)| free + (port - told))
            });
            done += before;
            done += &ours.map_or_else(|| number.to_owned(), |port| port.to_string());
            rest = behind;
        }
        done + rest
    }

    fn command(&self, line: &str) -> Command {
        let program = paths::slotscope().display().to_string();
        let mut shell = Command::new("bash");
        shell
            .args(["-c", &format!("set -o pipefail; slotscope() {{ {program} \"$@\"; }}; {line}")]);
        shell.current_dir(self.folder).env("LANG", "C.UTF-8");
        shell
    }

    fn run(&self, line: &Line<'_>) {
        let typed = self.ours(line.typed);
        let expected: Vec<String> =
            line.expected.iter().map(|text| self.with_ports(text)).collect();
        if line.how == "&" {
            return self.run_until_output(&typed, &expected);
        }
        let mut command = self.command(&typed);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().unwrap();
        let answers: String =
            line.answers.iter().map(|text| self.with_ports(text) + "\n").collect();
        child.stdin.take().unwrap().write_all(answers.as_bytes()).unwrap();
        let output = child.wait_with_output().unwrap();
        let said = [output.stdout, output.stderr].concat();
        let said = String::from_utf8_lossy(&said);
        let status = line.how.trim_start_matches('$').parse().unwrap_or(0);
        assert_eq!(output.status.code(), Some(status), "{typed}: {said}");
        for text in expected {
            assert!(said.contains(&text), "{typed} does not say `{text}`: {said}");
        }
    }

    /// One that runs until it is ended.
    fn run_until_output(&self, typed: &str, expected: &[String]) {
        let typed =
            typed.replacen("slotscope", &format!("exec {}", paths::slotscope().display()), 1);
        let name = format!("line-{}", fs::read_dir(self.folder).unwrap().count());
        let mut process = Process::spawn(&name, &mut self.command(&typed), self.folder);
        wait_for(&typed, PATIENCE, || {
            assert_eq!(process.exit_status(), None, "{typed}: {}", process.log());
            let log = process.log();
            (!log.is_empty() && expected.iter().all(|text| log.contains(text))).then_some(())
        });
        process.signal("TERM");
        wait_for("it ends", PATIENCE, || process.exit_status());
    }
}

impl Drop for ReturningUser<'_> {
    fn drop(&mut self) {
        // Whatever a failed line has left.
        for what in ["create-cluster", "create-sentinels"] {
            drop(self.command(&format!("slotscope {what} stop")).output());
        }
    }
}

/// The first of some free ports. Sentinels listen 20000 higher than their master, and that has to be below
/// the ports of outgoing connections.
fn free_for_sentinels() -> u16 {
    let is_free = |port: u16| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok();
    let all_free =
        |first: &u16| (*first..first + 3).all(|port| is_free(port) && is_free(port + 20_000));
    (8000..12_000).step_by(20).find(all_free).unwrap()
}

/// Types all lines of a release.
pub fn read(release: &str) {
    let all = releases();
    let (_, lines) = all.iter().find(|(name, _)| *name == release).unwrap();
    let folder = tempfile::tempdir().unwrap();
    let file = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
    let (nodes, watched) = (ports::free_run(20), free_for_sentinels());
    let rows = vec![
        (7000, nodes),
        (30_000, nodes),
        (6379, watched),
        (6400, watched),
        (26_379, watched + 20_000),
    ];
    let veteran = ReturningUser { folder: folder.path(), rows };
    file("redis.conf", &veteran.with_ports("port 7000\nsave \"\"\n"));
    file(
        "sentinel.conf",
        &veteran.with_ports("port 26379\nsentinel monitor mymaster 127.0.0.1 6379 2\n"),
    );
    file("redis.log", "1:M 01 Jan 2026 10:00:00.000 * Ready to accept connections\n");
    for line in lines.iter().filter(|line| line.how != ".") {
        veteran.run(line);
    }
}
