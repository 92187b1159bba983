//! Stages many incidents in parallel.
//!
//! Each is a child process with namespaces of its own. In its network no port is taken and no packet leaves;
//! its mounts vanish with it; and when it ends, the kernel ends its servers.

use std::{
    env, fs, io,
    path::{Path, PathBuf},
    process::{self, Command, Stdio},
    sync::atomic::{AtomicUsize, Ordering},
    thread,
};

use anyhow::{Context as _, Result, bail, ensure};
use lexopt::{Parser, ValueExt as _};
use slotscope_tests::incidents::Truth;

use crate::{
    incident,
    kinds::{self, Kind},
    setup::Version,
};

/// The command by which this program starts itself for one incident.
pub const CHILD_COMMAND: &str = "stage-in-namespace";
/// Servers lose races, and a busy machine causes failovers of its own. Such an attempt is not kept.
const ATTEMPTS: usize = 3;

/// What `stage` is asked for.
pub struct Batch {
    pub out: PathBuf,
    pub kinds: Vec<&'static Kind>,
    pub count: usize,
    pub seed: u64,
    pub jobs: usize,
}

impl Batch {
    /// Stages all, and prints a line for each.
    pub fn run(&self) -> Result<()> {
        fs::create_dir_all(&self.out)
            .with_context(|| format!("cannot create {}", self.out.display()))?;
        let (next, failed) = (AtomicUsize::new(0), AtomicUsize::new(0));
        let work = || {
            while let Some((kind, seed)) = self.nth(next.fetch_add(1, Ordering::Relaxed)) {
                if !self.stage(kind, seed) {
                    failed.fetch_add(1, Ordering::Relaxed);
                }
            }
        };
        thread::scope(|scope| {
            for _ in 0..self.jobs.min(self.count) {
                scope.spawn(work);
            }
        });
        let failed = failed.into_inner();
        ensure!(failed == 0, "{failed} of {} incidents could not be staged", self.count);
        Ok(())
    }

    /// Kinds take turns. Seeds are spaced so that each round gives a kind the next version.
    fn nth(&self, index: usize) -> Option<(&'static Kind, u64)> {
        let (round, place) = (index / self.kinds.len(), index % self.kinds.len());
        let stride = self.kinds.len().next_multiple_of(Version::ALL.len()) + 1;
        let seed = self.seed.wrapping_add((round * stride + place) as u64);
        (index < self.count).then_some((self.kinds[place], seed))
    }

    /// Whether an attempt was kept.
    fn stage(&self, kind: &Kind, seed: u64) -> bool {
        let name = format!("{}-{}-{seed}", kind.name, Version::of_seed(seed).name());
        let folder = self.out.join(&name);
        for attempt in 1..=ATTEMPTS {
            match start_child(kind, seed, &folder).and_then(|()| Truth::read(&folder)) {
                Ok(truth) => {
                    println!("{name}: {:?}, {} keys lost", truth.state, truth.keys_lost);
                    return true;
                }
                Err(error) => eprintln!("{name}: attempt {attempt} of {ATTEMPTS}: {error:#}"),
            }
        }
        false
    }
}

fn start_child(kind: &Kind, seed: u64, folder: &Path) -> Result<()> {
    // Inside the namespace, nothing could be downloaded.
    let program = Version::of_seed(seed).program();
    let scratch = tempfile::tempdir()?;
    let mut child = Command::new("unshare")
        .args(["--user", "--map-root-user", "--net", "--mount", "--pid", "--fork"])
        .args(["--kill-child", "--mount-proc"])
        .arg(env::current_exe()?)
        .args([CHILD_COMMAND, kind.name, &seed.to_string()])
        .args([&program, scratch.path(), folder])
        .stdin(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .context("cannot start unshare")?;
    let _open_while_we_run = child.stdin.take();
    let output = child.wait_with_output()?;
    if !output.status.success() {
        let error = String::from_utf8_lossy(&output.stderr);
        bail!("{}", error.trim().trim_start_matches("slotscope-incidents: "));
    }
    Ok(())
}

/// The other side of [`start_child`].
pub fn run_child(mut parser: Parser) -> Result<()> {
    // It mounts file systems and drops packets, which must not happen to the machine itself.
    ensure!(process::id() == 1, "`{CHILD_COMMAND}` is started by `stage` only");
    // Ctrl-C does not end the first process of a namespace, but it ends the parent and so closes this pipe.
    thread::spawn(|| {
        drop(io::copy(&mut io::stdin(), &mut io::sink()));
        process::exit(1);
    });
    let kind = kinds::find(&parser.value()?.string()?)?;
    let seed = parser.value()?.parse()?;
    let mut path = || parser.value().map(PathBuf::from);
    let (program, scratch, folder) = (path()?, path()?, path()?);
    incident::stage(kind, seed, &program, &scratch, &folder)
}
