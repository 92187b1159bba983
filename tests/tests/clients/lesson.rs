//! The code in the lesson about clients keeps writing through a failover, and the errors that it
//! shows are real.
//!
//! The programs are taken from its last screen; only their ports are changed. Each prints a line for a
//! write, and ends at the first error that its library lets through.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use slotscope_tests::{
    cluster::{Cluster, NodeLine, nodes},
    once, paths,
    process::{Process, wait_for},
    server::{ServerKind, redis_cli},
};
use slotscope_tutorial::{Lesson, Screen, load_dir, plain_text};

use super::{Libraries, NODE_TIMEOUT_MS, PATIENCE};

/// The addresses of the lesson: the three masters.
const PORTS: [&str; 3] = ["7000", "7001", "7002"];
/// Enough consecutive keys, from `user:0` on, to reach all three masters.
const WRITES: usize = 12;
/// Ends the lines that set the retries.
const RETRIES: &str = "(1)";

#[test]
fn the_lines_of_the_lesson_write_through_a_reshard_and_a_failover() {
    let (libraries, lesson) = (Libraries::install(), lesson());
    let project = rust_project(&lines(&lesson, "Rust"));
    let (mut cluster, _) = Cluster::create(ServerKind::under_test(), NODE_TIMEOUT_MS);
    let workspace = ProjectFolder::new(&cluster, &libraries);
    let (python, node) = (lines(&lesson, "Python"), lines(&lesson, "Node"));
    let mut patient = [
        workspace.rust(&project, &lines(&lesson, "Rust")),
        workspace.spawn_script("app.py", &python),
        workspace.spawn_script("app.mjs", &node),
    ];
    let defaults: Vec<&str> = node.lines().filter(|line| !line.ends_with(RETRIES)).collect();
    let mut impatient = workspace.spawn_script("defaults.mjs", &defaults.join("\n"));
    await_writes(&mut patient);
    await_writes(std::slice::from_mut(&mut impatient));

    // An eighth of all slots: the programs write few keys, and some of them are to move.
    let [first, second, _] = workspace.masters.clone();
    let address = format!("127.0.0.1:{}", first.port);
    let reshard = ["--cluster", "reshard", &address, "--cluster-yes", "--cluster-slots", "2000"];
    let between = ["--cluster-from", &second.id, "--cluster-to", &first.id];
    let printed = redis_cli(&[&reshard[..], &between].concat());
    assert!(!printed.contains("ERR"), "{printed}");
    cluster.await_agreement(PATIENCE);
    await_writes(&mut patient);
    await_writes(std::slice::from_mut(&mut impatient));

    // The replica waits until the defaults have given up: on a slow machine they might last by chance.
    let all = nodes(&cluster.servers[0]);
    let successor = all.iter().find(|line| line.master.as_ref() == Some(&first.id)).unwrap().port;
    cluster.await_replica_in_sync(successor, PATIENCE);
    let holds_back = |cluster: &mut Cluster, value| {
        let words = ["CONFIG", "SET", "cluster-replica-no-failover", value];
        assert_eq!(cluster.server(successor).cli(&words).trim(), "OK");
    };
    holds_back(&mut cluster, "yes");
    cluster.server(first.port).kill();
    let error = failure(&mut impatient);
    wait_for("the others say CLUSTERDOWN", PATIENCE, || {
        cluster.server(second.port).cli(&["GET", "foo"]).contains("CLUSTERDOWN").then_some(())
    });
    holds_back(&mut cluster, "no");
    let announced = "Too many Cluster redirections";
    assert!(error.contains(announced), "{error}");
    assert!(plain_text(&screen(&lesson, "patience").paragraphs[0]).contains(announced));
    cluster.await_promotion(successor, PATIENCE);
    await_writes(&mut patient);

    // The first start address is dead now: with three of them a program starts, with that one alone not.
    await_writes(&mut [workspace.spawn_script("again.py", &python)]);
    let alone = python.replace(&PORTS.join(", "), "7000,");
    let error = failure(&mut workspace.spawn_script("alone.py", &alone));
    assert!(error.contains("cannot be connected"), "{error}");
}

#[test]
fn the_first_mistakes_fail_with_the_words_of_the_lesson() {
    let (libraries, lesson) = (Libraries::install(), lesson());
    let (cluster, _) = Cluster::create(ServerKind::under_test(), NODE_TIMEOUT_MS);
    let workspace = ProjectFolder::new(&cluster, &libraries);
    let python = "from redis import Redis\nRedis(port=7000).set('foo', 3)";
    let node = "import { Redis } from 'ioredis'\nawait new Redis(7000).set('foo', 3)";
    // The name of each library stands above its error.
    let shown = &screen(&lesson, "plain").command;
    for (file, program, library) in [("app.py", python, "redis-py"), ("app.mjs", node, "ioredis")] {
        let announced = shown.iter().skip_while(|line| !line.starts_with(library)).nth(1).unwrap();
        let error = failure(&mut workspace.spawn_script(file, program));
        assert!(error.contains(&workspace.translated(announced)), "no `{announced}` in {error}");
    }

    // The names in the fields of the task, then those that solve it.
    let blanks = &screen(&lesson, "keys").buttons[0].inputs;
    let mset = |at: usize| {
        let [a, b] = [0, 1].map(|blank| &blanks[blank].values[at]);
        format!("await r.mset('{a}', 1, '{b}', 2)")
    };
    let connect = "import { Cluster } from 'ioredis'\nconst r = new Cluster([{ port: 7000 }])";
    let program = format!("{connect}\nconsole.log('tagged', {})\n{}", mset(1), mset(0));
    let printed = failure(&mut workspace.spawn_script("keys.mjs", &program));
    assert!(printed.contains("tagged OK") && printed.contains("CROSSSLOT"), "{printed}");
}

fn lesson() -> Lesson {
    let all = load_dir(&paths::root().join("tutorial/lessons")).unwrap();
    all.into_iter().find(|(lang, lesson)| lang == "en" && lesson.id == "19").unwrap().1
}

fn screen<'a>(lesson: &'a Lesson, id: &str) -> &'a Screen {
    &lesson.screens[lesson.screen_index(id).unwrap()]
}

/// The program in one language: its first line names it, and an empty one ends it.
fn lines(lesson: &Lesson, language: &str) -> String {
    let mut programs = screen(lesson, "end").command.split(String::is_empty);
    programs.find(|lines| lines[0].contains(language)).unwrap().join("\n")
}

/// Waits until each has written to every master again; none of them may end.
fn await_writes(programs: &mut [Process]) {
    let written = |program: &Process| {
        let log = program.log();
        log.lines().filter(|line| line.ends_with(" OK") || line.ends_with(" True")).count()
    };
    let before: Vec<usize> = programs.iter().map(written).collect();
    for (program, before) in programs.iter_mut().zip(before) {
        wait_for(&format!("{} writes", program.name()), PATIENCE, || {
            assert!(
                program.exit_status().is_none(),
                "{} has ended: {}",
                program.name(),
                program.log()
            );
            (written(program) > before + WRITES).then_some(())
        });
    }
}

/// What a program has printed when an error ends it.
fn failure(program: &mut Process) -> String {
    let status = wait_for(&format!("{} ends", program.name()), PATIENCE, || program.exit_status());
    assert!(!status.success(), "{}", program.log());
    program.log()
}

/// A project with what the `cargo add` of the lesson adds, compiled once: it takes a minute.
fn rust_project(program: &str) -> PathBuf {
    let add = program.lines().find_map(|line| line.strip_prefix("// cargo ")).unwrap();
    let add: Vec<&str> = add.split(' ').take_while(|word| *word != "&&").collect();
    once::installed("lesson-rust", "target/debug/app", |folder| {
        // `cargo init` would make it a member of the workspace that it lies in.
        let manifest = "[package]\nname = \"app\"\nedition = \"2024\"\n\
                        [workspace]\n[profile.dev]\ndebug = false\n";
        fs::write(folder.join("Cargo.toml"), manifest).unwrap();
        fs::create_dir(folder.join("src")).unwrap();
        fs::write(folder.join("src/main.rs"), program).unwrap();
        cargo(folder, &add);
        cargo(folder, &["build"]);
    })
}

fn cargo(project: &Path, words: &[&str]) {
    let mut cargo = Command::new("cargo");
    cargo.args(words).current_dir(project).env("CARGO_TARGET_DIR", project.join("target"));
    let output = cargo.output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

/// An empty folder in which programs find the libraries, and the masters that stand for [`PORTS`].
struct ProjectFolder {
    folder: PathBuf,
    masters: [NodeLine; 3],
}

impl ProjectFolder {
    fn new(cluster: &Cluster, libraries: &Libraries) -> Self {
        let folder = cluster.folder().join("desk");
        fs::create_dir(&folder).unwrap();
        for name in ["python", "node_modules"] {
            std::os::unix::fs::symlink(libraries.folder.join(name), folder.join(name)).unwrap();
        }
        let all = nodes(&cluster.servers[0]);
        let owner = |slots: &str| all.iter().find(|line| line.slots == [slots]).unwrap().clone();
        Self { folder, masters: ["0-5460", "5461-10922", "10923-16383"].map(owner) }
    }

    /// Number by number: one of our ports may have the digits of another in it.
    fn translated(&self, text: &str) -> String {
        let parts = text.split_inclusive(|c: char| !c.is_ascii_digit()).map(|part| {
            let number = part.trim_end_matches(|c: char| !c.is_ascii_digit());
            match PORTS.iter().position(|port| *port == number) {
                Some(at) => format!("{}{}", self.masters[at].port, &part[number.len()..]),
                None => part.to_owned(),
            }
        });
        parts.collect()
    }

    fn spawn_script(&self, file: &str, program: &str) -> Process {
        fs::write(self.folder.join(file), self.translated(program)).unwrap();
        let is_python = Path::new(file).extension().is_some_and(|ending| ending == "py");
        let mut command = Command::new(if is_python { "python3" } else { "node" });
        command.arg(file).current_dir(&self.folder);
        command.env("PYTHONPATH", "python").env("PYTHONUNBUFFERED", "1");
        Process::spawn(file, &mut command, &self.folder)
    }

    fn rust(&self, project: &Path, program: &str) -> Process {
        fs::write(project.join("src/main.rs"), self.translated(program)).unwrap();
        cargo(project, &["build"]);
        Process::spawn("main.rs", &mut Command::new(project.join("target/debug/app")), &self.folder)
    }
}
