//! Saves a program of `tutorial/samples` in a folder and types its commands, as a reader does.
//!
//! Only the ports are changed. Each program prints a line for a write, and ends at the first error that it cannot
//! retry.

use std::{fs, os::unix::process::CommandExt as _, process::Command, time::Duration};

use slotscope_tests::{
    cluster::{Cluster, NodeLine, nodes},
    paths,
    process::{Process, wait_for},
};
use slotscope_tutorial::{
    lesson::code_page,
    samples::{self, SourceFile},
};

pub(super) type Sample = code_page::Sample<SourceFile>;

/// The seed nodes of the lesson: the three masters.
pub(super) const PORTS: [&str; 3] = ["7000", "7001", "7002"];
/// Enough consecutive keys to reach all three masters.
const WRITES: usize = 40;
/// A program's first start may download and compile its library.
const DEADLINE: Duration = Duration::from_secs(600);

pub(super) fn all_samples() -> Vec<Sample> {
    samples::load(&paths::root().join("tutorial/samples")).unwrap()
}

/// The masters of a new cluster that stand for [`PORTS`].
pub(super) fn masters(cluster: &Cluster) -> [NodeLine; 3] {
    let all = nodes(&cluster.servers[0]);
    let owner = |slots: &str| all.iter().find(|line| line.slots == [slots]).unwrap().clone();
    ["0-5460", "5461-10922", "10923-16383"].map(owner)
}

/// Replaces [`PORTS`] number by number: one of our ports may have the digits of another in it.
pub(super) fn with_ports(text: &str, masters: &[NodeLine; 3]) -> String {
    let parts = text.split_inclusive(|c: char| !c.is_ascii_digit()).map(|part| {
        let number = part.trim_end_matches(|c: char| !c.is_ascii_digit());
        match PORTS.iter().position(|port| *port == number) {
            Some(at) => format!("{}{}", masters[at].port, &part[number.len()..]),
            None => part.to_owned(),
        }
    });
    parts.collect()
}

/// A running sample. Dropping it also ends the processes that its build tool has started.
pub(super) struct Program(pub Process);

impl Program {
    /// The project's folder is kept between runs, so that a library is compiled only once.
    pub fn start(sample: &Sample, cluster: &Cluster) -> Self {
        let masters = masters(cluster);
        let folder = paths::target().join(format!("samples/{}-{}", sample.id, sample.version));
        for file in &sample.files {
            let path = folder.join(&file.path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, with_ports(&file.text, &masters)).unwrap();
        }
        let mut shell = Command::new("sh");
        shell.args(["-c", &sample.commands.join(" && ")]).current_dir(folder).process_group(0);
        shell
            .env("PYTHONUNBUFFERED", "1")
            .env("CARGO_PROFILE_DEV_DEBUG", "false")
            .env_remove("CARGO_TARGET_DIR");
        Self(Process::spawn(&sample.id, &mut shell, cluster.folder()))
    }
}

impl Drop for Program {
    fn drop(&mut self) {
        let group = format!("-{}", self.0.pid());
        let _already_ended = Command::new("kill").args(["-KILL", "--", &group]).output();
    }
}

/// Waits until each program has written to every master again. None of them may end.
pub(super) fn await_writes<'a>(programs: impl IntoIterator<Item = &'a mut Process>) {
    let written = |program: &Process| {
        let log = program.log();
        log.lines().filter(|line| line.ends_with(" OK") || line.ends_with(" True")).count()
    };
    let programs: Vec<_> = programs.into_iter().map(|one| (written(one), one)).collect();
    for (before, program) in programs {
        wait_for(&format!("{} writes", program.name()), DEADLINE, || {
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
