//! The mistakes that the lesson about clients describes fail with the errors that it shows.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use slotscope_tests::{
    cluster::{Cluster, NodeLine, nodes},
    paths,
    process::{Process, wait_for},
    server::ServerKind,
};
use slotscope_tutorial::{Lesson, Screen, load_dir, plain_text};

use super::{
    Libraries, NODE_TIMEOUT_MS, PATIENCE,
    project::{PORTS, all_samples, await_writes, masters, with_ports},
};

/// The number of the reason that marks the retry settings.
const RETRIES: usize = 2;

#[test]
fn a_sample_fails_without_its_retries_or_with_one_seed_node() {
    let (libraries, lesson, samples) = (Libraries::install(), lesson(), all_samples());
    let (mut cluster, _) = Cluster::create(ServerKind::under_test(), NODE_TIMEOUT_MS);
    let workspace = ProjectFolder::new(&cluster, &libraries);
    let source = |id| &samples.iter().find(|sample| sample.id == id).unwrap().files[0];
    let (python, node) = (&source("python").text, source("node"));
    let lines = node.text.lines().zip(&node.marks);
    let defaults: Vec<_> =
        lines.filter(|(_, mark)| **mark != Some(RETRIES)).map(|(line, _)| line).collect();
    let mut impatient = workspace.spawn_script("defaults.mjs", &defaults.join("\n"));
    await_writes([&mut impatient]);
    let [first, second, _] = &workspace.masters;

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

    // The first seed node is dead now: with three of them a program starts, with that one alone not.
    await_writes(&mut [workspace.spawn_script("again.py", python)]);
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
        assert!(
            error.contains(&with_ports(announced, &workspace.masters)),
            "no `{announced}` in {error}"
        );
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

/// What a program has printed when an error ends it.
fn failure(program: &mut Process) -> String {
    let status = wait_for(&format!("{} ends", program.name()), PATIENCE, || program.exit_status());
    assert!(!status.success(), "{}", program.log());
    program.log()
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
        Self { folder, masters: masters(cluster) }
    }

    fn spawn_script(&self, file: &str, program: &str) -> Process {
        fs::write(self.folder.join(file), with_ports(program, &self.masters)).unwrap();
        let is_python = Path::new(file).extension().is_some_and(|ending| ending == "py");
        let mut command = Command::new(if is_python { "python3" } else { "node" });
        command.arg(file).current_dir(&self.folder);
        command.env("PYTHONPATH", "python").env("PYTHONUNBUFFERED", "1");
        Process::spawn(file, &mut command, &self.folder)
    }
}
