//! `cargo lab-test`: what does CI run, and in which order?
//!
//! First what everything else needs: the program and the tests, compiled once, in one profile. Then the rest
//! runs at the same time, at three priorities. Tests with real servers go first, since a cluster that gets no
//! processor elects a new master. They mostly wait, and then the cores go to tests that only compute; what
//! those leave goes to lints and documents. A slip is told when it is found, wherever it is.

use std::{
    process::Output,
    thread::{self, JoinHandle},
    time::{Duration, Instant},
};

use anyhow::{Context as _, Result, bail};

use crate::{build, conda, cross, install, nextest, packages, run, wasm_std};

/// Which stages to run.
#[derive(Clone, Debug, Default)]
pub struct Selection {
    /// Only print them.
    pub list: bool,
    /// Start here.
    pub from: Option<String>,
    /// Only these.
    pub only: Vec<String>,
    /// No stage, but each test whose name has this in it, and what it prints.
    pub named: Option<String>,
}

struct Stage {
    name: &'static str,
    what: &'static str,
    run: Run,
}

enum Run {
    /// Before everything else.
    First(fn() -> Result<()>),
    /// On the cores that the tests leave idle.
    Beside(Folder, fn() -> Result<()>),
    /// Tests, by the words of `cargo nextest` for them; all that are wanted run together.
    Tests(Clock, &'static str),
    /// When all else has passed: it needs what was built beside the tests.
    Last(fn() -> Result<()>),
    /// Only for whoever names it.
    Named(fn() -> Result<()>),
}

/// Whose time tests live in.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Clock {
    /// They give the same result however long they wait for a processor.
    Virtual,
    /// Servers and browsers have timeouts.
    Real,
}

/// Where a stage compiles. One cargo works in a folder at a time, so each folder gets a process.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Folder {
    Host,
    /// For other targets: wasm, macOS and Windows.
    Wasm,
}

impl Folder {
    /// The wasm ends with a link step that has one core, so it should not be the last.
    const fn niceness(self) -> u8 {
        match self {
            Self::Wasm => COMPUTING_NICENESS + 2,
            Self::Host => LAST_NICENESS,
        }
    }
}

/// Of the tests that only compute: they get about a tenth of what a test with servers gets.
const COMPUTING_NICENESS: u8 = 10;
/// The lowest priority that there is.
const LAST_NICENESS: u8 = 19;

/// The commit whose public API `slotscope-core` has to keep.
const LAST_RELEASE: &str = "2e9e6517";

const STAGES: &[Stage] = &[
    Stage { name: "format", what: "cargo fmt", run: Run::First(format) },
    Stage { name: "program", what: "the program and all tests compile", run: Run::First(program) },
    Stage {
        name: "unit",
        what: "unit, property, scenario and tidy tests",
        run: Run::Tests(Clock::Virtual, "not binary(system) and not binary(program)"),
    },
    Stage {
        name: "seeds",
        what: "seeds of random faults, and whether a broken rule is noticed",
        run: Run::Tests(Clock::Virtual, "binary(system) and test(/^seeds::/)"),
    },
    Stage {
        name: "peers",
        what: "real processes, real redis-server and valkey-server",
        run: Run::Tests(
            Clock::Real,
            "binary(program) or binary(system) and not test(/^(seeds|tutorials|worksheets|clients|browser|purity|determinism)::/)",
        ),
    },
    Stage {
        name: "tutorials",
        what: "every line of the tutorials, typed",
        run: Run::Tests(Clock::Real, "binary(system) and test(/^(tutorials|worksheets)::/)"),
    },
    Stage {
        name: "clients",
        what: "redis-py, ioredis and the redis crate",
        run: Run::Tests(Clock::Real, "binary(system) and test(/^clients::/)"),
    },
    Stage {
        name: "browser",
        what: "the page in Chromium",
        run: Run::Tests(Clock::Real, "binary(system) and test(/^browser::/)"),
    },
    Stage {
        name: "clippy",
        what: "lints, warnings are errors",
        run: Run::Beside(Folder::Host, clippy),
    },
    Stage {
        name: "clippy-web",
        what: "lints of the page for wasm",
        run: Run::Beside(Folder::Wasm, clippy_web),
    },
    Stage {
        name: "cross",
        what: "lints for macOS and Windows",
        run: Run::Beside(Folder::Wasm, cross::clippy),
    },
    Stage {
        name: "docs",
        what: "documentation, and its examples",
        run: Run::Beside(Folder::Host, docs),
    },
    Stage {
        name: "probe",
        what: "core alone compiles to wasm",
        run: Run::Beside(Folder::Wasm, build::probe),
    },
    Stage {
        name: "purity",
        what: "core as wasm imports nothing; one run in debug, release and wasm",
        run: Run::Last(purity),
    },
    // A test fails unless this has made the page in the program from today's source.
    Stage {
        name: "bundle",
        what: "only when named: the page, built again",
        run: Run::Named(bundle),
    },
    Stage {
        name: "wine",
        what: "only when named: the Windows program under Wine",
        run: Run::Named(cross::wine),
    },
    Stage {
        name: "install",
        what: "only when named: the last commit, installed from its packages and from git",
        run: Run::Named(install::check),
    },
    Stage {
        name: "semver",
        what: "only when named: the public API of core, against the last release",
        run: Run::Named(semver),
    },
    Stage {
        name: "workflows",
        what: "only when named: cargo-deny and actionlint",
        run: Run::Named(workflows),
    },
];

/// Runs the selected stages, and prints what each has taken.
pub fn run(selection: &Selection) -> Result<()> {
    if selection.list {
        for stage in STAGES {
            println!("{:<11} {}", stage.name, stage.what);
        }
        return Ok(());
    }
    if let Some(name) = &selection.named {
        program()?;
        // Nobody knows yet to which stage the test belongs.
        install_for(&STAGES.iter().collect::<Vec<_>>())?;
        let mut tests = nextest::command()?;
        return run::run(tests.args(["--no-capture", "-E", &format!("test(~{name})")]));
    }
    let chosen = chosen(selection)?;
    let began = Instant::now();
    let (mut first, mut tests, mut beside, mut last) = (vec![], vec![], vec![], vec![]);
    for stage in &chosen {
        match stage.run {
            Run::First(run) => first.push((*stage, run)),
            Run::Tests(..) => tests.push(*stage),
            Run::Beside(folder, run) => beside.push((*stage, folder, run)),
            Run::Last(run) | Run::Named(run) => last.push((*stage, run)),
        }
    }
    for (stage, run) in first {
        timed(stage, run)?;
    }
    if !tests.is_empty() && chosen.iter().all(|stage| stage.name != "program") {
        program()?;
    }
    if tests.is_empty() {
        for (stage, _, run) in beside {
            timed(stage, run)?;
        }
    } else {
        // Before anything runs beside it: only one apt-get can work at a time.
        install_for(&tests)?;
        let others = [Folder::Host, Folder::Wasm].map(|folder| {
            let there = beside.iter().filter(|(_, own, _)| *own == folder);
            let names: Vec<_> = there.map(|(stage, ..)| stage.name).collect();
            (!names.is_empty()).then(|| start_beside(&names, folder.niceness()))
        });
        let tested = thread::scope(|scope| {
            let computed = scope.spawn(|| test(&tests, Clock::Virtual));
            test(&tests, Clock::Real).and(computed.join().unwrap_or_else(|_| bail!("a bug")))
        });
        if tested.is_err() && !beside.is_empty() {
            run::say("waiting for what runs beside the tests");
        }
        let ended = |other: JoinHandle<_>| other.join().unwrap_or_else(|_| bail!("a bug"));
        let [host, wasm] = others.map(|other| other.map_or(Ok(()), ended));
        tested.and(host).and(wasm)?;
    }
    for (stage, run) in last {
        timed(stage, run)?;
    }
    tell("in all", began.elapsed());
    println!("stages: {} passed, 0 failed", chosen.len());
    Ok(())
}

fn chosen(selection: &Selection) -> Result<Vec<&'static Stage>> {
    for name in selection.only.iter().chain(&selection.from) {
        if !STAGES.iter().any(|stage| stage.name == name) {
            bail!("no such stage, `cargo lab-test --list` names them: {name}");
        }
    }
    let from = selection.from.as_deref();
    let first = STAGES.iter().position(|stage| Some(stage.name) == from).unwrap_or(0);
    let is_wanted = |stage: &&Stage| {
        let is_usual = !matches!(stage.run, Run::Named(_)) || from == Some(stage.name);
        selection.only.is_empty() && is_usual
            || selection.only.iter().any(|name| name == stage.name)
    };
    Ok(STAGES.iter().skip(first).filter(is_wanted).collect())
}

/// Runs one stage, and tells how long it took.
fn timed(stage: &Stage, run: fn() -> Result<()>) -> Result<()> {
    run::say(&format!("{}: {}", stage.name, stage.what));
    let began = Instant::now();
    run().with_context(|| format!("{0} failed; again: cargo lab-test {0}", stage.name))?;
    tell(stage.name, began.elapsed());
    Ok(())
}

fn tell(what: &str, took: Duration) {
    println!("{what:<11} {:>6.1} s", took.as_secs_f32());
}

/// Starts these stages in a process of lower priority. What it printed is shown when it ends, as a whole.
fn start_beside(names: &[&str], niceness: u8) -> JoinHandle<Result<()>> {
    let mut command = run::command(std::env::current_exe().unwrap_or_default());
    let mut command = run::yielding(command.arg("test").args(names), niceness);
    thread::spawn(move || {
        let Output { status, stdout, stderr } = command.output().context("cannot start nice")?;
        let command_line = if status.success() { stdout } else { [stdout, stderr].concat() };
        println!("beside the tests:\n{}", String::from_utf8_lossy(&command_line));
        if status.success() { Ok(()) } else { bail!("what ran beside the tests failed, see above") }
    })
}

/// What these tests need beside Rust.
fn install_for(stages: &[&Stage]) -> Result<()> {
    let needs = |name: &str| stages.iter().any(|stage| stage.name == name);
    if stages.iter().any(|stage| stage.name != "unit") {
        packages::ensure(packages::REDIS)?;
    }
    if needs("peers") {
        packages::ensure(packages::NETWORK)?;
    }
    if needs("clients") {
        packages::ensure(packages::CLIENTS)?;
    }
    if needs("browser") {
        packages::ensure(packages::BROWSER)?;
    }
    Ok(())
}

/// Those of these tests that live by `clock`, beside each other.
fn test(stages: &[&Stage], clock: Clock) -> Result<()> {
    let own = stages.iter().filter_map(|stage| match stage.run {
        Run::Tests(own, filter) => (own == clock).then(|| (stage.name, format!("({filter})"))),
        Run::First(_) | Run::Beside(..) | Run::Last(_) | Run::Named(_) => None,
    });
    let (names, filter): (Vec<_>, Vec<_>) = own.unzip();
    if names.is_empty() {
        return Ok(());
    }
    let names = names.join(", ");
    run::say(&format!("tests, beside each other: {names}"));
    let began = Instant::now();
    let mut tests = nextest::compiled()?;
    tests.args(["-E", &filter.join(" or ")]);
    if clock == Clock::Virtual {
        // Two bars of progress would overwrite each other.
        tests.args(["--test-threads", "num-cpus", "--show-progress", "none"]);
        tests = run::yielding(&tests, COMPUTING_NICENESS);
    }
    run::run(&mut tests).context("tests failed; one again: cargo lab-test --only NAME")?;
    tell(&names, began.elapsed());
    Ok(())
}

fn format() -> Result<()> {
    run::run(run::cargo().args(["fmt", "--all", "--check"]))
}

fn program() -> Result<()> {
    // As people install it: in debug a cluster under load would be busy with itself.
    let programs = ["--package", "slotscope", "--package", "slotscope-probe"];
    let mut release = run::cargo();
    release.args(["build", "--quiet", "--locked", "--release"]).args(programs);
    // Each has stretches in which all waits for one crate, and the other has the second core then.
    thread::scope(|scope| {
        let built = scope.spawn(|| run::run(&mut release));
        nextest::compile().and(built.join().unwrap_or_else(|_| bail!("a bug")))
    })
}

fn clippy() -> Result<()> {
    run::run(run::cargo().args(["clippy", "--quiet", "--workspace", "--all-targets"]).args([
        "--features",
        run::FEATURE,
        "--",
        "-D",
        "warnings",
    ]))
}

fn clippy_web() -> Result<()> {
    let toolchain = wasm_std::ensure()?;
    run::run(toolchain.cargo().args(["clippy", "--quiet", "--package", "slotscope-web"]).args([
        "--package",
        "slotscope-annex",
        "--package",
        "slotscope-drills",
        "--target",
        wasm_std::TARGET,
        "--",
        "-D",
        "warnings",
    ]))
}

fn docs() -> Result<()> {
    run::run(
        run::cargo()
            .args(["doc", "--quiet", "--workspace", "--no-deps", "--document-private-items"])
            .env("RUSTDOCFLAGS", "-D warnings"),
    )?;
    // Only examples have this in their names. `--doc` leaves out the programs, and cargo then compiles every
    // library that uses a macro a second time.
    let examples = ["test", "--quiet", "--workspace", "--features", run::FEATURE, "--", "(line"];
    let said = run::output(run::cargo().args(examples));
    let said = said.context("an example fails; see it with: cargo test --workspace --doc")?;
    let mut ran = said.lines().filter(|line| line.starts_with("test result:"));
    if ran.all(|line| line.contains(" 0 passed")) {
        bail!("no example was run: cargo has other names for them now");
    }
    Ok(())
}

fn bundle() -> Result<()> {
    build::build(build::Flavour::Release).map(drop)
}

fn workflows() -> Result<()> {
    let packages = ["cargo-deny=0.19.0", "actionlint=1.7.12"];
    let bin = conda::install("workflow-checks", &packages, "install micromamba")?;
    run::run(run::command(bin.join("cargo-deny")).args(["check", "licenses", "bans", "sources"]))?;
    run::run(&mut run::command(bin.join("actionlint")))
}

fn semver() -> Result<()> {
    if !run::is_on_path("cargo-semver-checks") {
        bail!("please run this once, then try again: cargo install --locked cargo-semver-checks");
    }
    run::run(run::cargo().args(["semver-checks", "--package", "slotscope-core"]).args([
        "--baseline-rev",
        LAST_RELEASE,
        "--release-type",
        "minor",
    ]))
}

fn purity() -> Result<()> {
    let filter = "binary(system) and test(/^(purity|determinism)::/)";
    packages::ensure(packages::BROWSER)?;
    run::run(nextest::command()?.args(["-E", filter]))
}
