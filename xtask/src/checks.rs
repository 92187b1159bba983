//! `cargo lab-test`: the stages that CI runs.
//!
//! Stages run one after the other. The test stages share one run of cargo-nextest, which schedules
//! them by `tests/nextest.toml`.

use std::time::Instant;

use anyhow::{Context as _, Result, bail};

use crate::{
    browsers, build, conda, cross, embed, install, javascript, nextest, packages, run, samples,
    wasm_std,
};

/// Which stages to run.
#[derive(Clone, Debug, Default)]
pub struct Selection {
    /// Only print them.
    pub list: bool,
    /// Start here.
    pub from: Option<String>,
    /// Only these.
    pub only: Vec<String>,
    /// Instead of stages, run the tests whose name contains this, and show their output.
    pub named: Option<String>,
}

struct Stage {
    name: &'static str,
    description: &'static str,
    run: Run,
}

enum Run {
    /// A function.
    Step(fn() -> Result<()>),
    /// The tests that match this nextest filter.
    Tests(&'static str),
    /// A function that runs only if the stage is named on the command line.
    OnRequest(fn() -> Result<()>),
}

/// The commit whose public API `slotscope-core` has to keep.
const LAST_RELEASE: &str = "2e9e6517";

const STAGES: &[Stage] = &[
    Stage { name: "format", description: "cargo fmt", run: Run::Step(format) },
    Stage {
        name: "javascript",
        description: "lints and types of the JavaScript files",
        run: Run::Step(javascript::check),
    },
    Stage {
        name: "program",
        description: "the program and all tests compile",
        run: Run::Step(program),
    },
    Stage {
        name: "unit",
        description: "unit, property, scenario and tidy tests",
        run: Run::Tests("not binary(system) and not binary(program)"),
    },
    Stage {
        name: "seeds",
        description: "seeds of random faults, and whether a broken rule is noticed",
        run: Run::Tests("binary(system) and test(/^seeds::/)"),
    },
    Stage {
        name: "peers",
        description: "real processes, real redis-server and valkey-server",
        run: Run::Tests(
            "binary(program) or binary(system) and not test(/^(seeds|tutorials|worksheets|clients|browser|purity|determinism)::/)",
        ),
    },
    Stage {
        name: "tutorials",
        description: "every line of the tutorials, typed",
        run: Run::Tests("binary(system) and test(/^(tutorials|worksheets)::/)"),
    },
    Stage {
        name: "clients",
        description: "redis-py, ioredis and the redis crate",
        run: Run::Tests("binary(system) and test(/^clients::/)"),
    },
    Stage {
        name: "browser",
        description: "the page in Chromium",
        run: Run::Tests("binary(system) and test(/^browser::/)"),
    },
    Stage { name: "clippy", description: "lints, warnings are errors", run: Run::Step(clippy) },
    Stage {
        name: "clippy-web",
        description: "lints of the page for wasm",
        run: Run::Step(clippy_web),
    },
    Stage {
        name: "cross",
        description: "lints for macOS and Windows",
        run: Run::Step(cross::clippy),
    },
    Stage { name: "docs", description: "documentation, and its examples", run: Run::Step(docs) },
    Stage {
        name: "probe",
        description: "core alone compiles to wasm",
        run: Run::Step(build::probe),
    },
    Stage {
        name: "purity",
        description: "core as wasm imports nothing; one run in debug, release and wasm",
        run: Run::Step(purity),
    },
    Stage {
        name: "bundle",
        description: "only when named: the committed page, compared with a new build",
        run: Run::OnRequest(bundle),
    },
    Stage {
        name: "language",
        description: "only when named: a throwaway third language, in the program and the page",
        run: Run::OnRequest(language),
    },
    Stage {
        name: "audit",
        description: "only when named: the accessibility audit of every page of the site",
        run: Run::OnRequest(audit),
    },
    Stage {
        name: "firefox",
        description: "only when named: lessons, Lab and a drill by keyboard, in Firefox",
        run: Run::OnRequest(browsers::firefox),
    },
    Stage {
        name: "webkit",
        description: "only when named: the same in WebKit",
        run: Run::OnRequest(browsers::webkit),
    },
    Stage {
        name: "samples",
        description: "only when named: all client programs of the course, with Java, Go and .NET",
        run: Run::OnRequest(|| program().and_then(|()| samples::check())),
    },
    Stage {
        name: "wine",
        description: "only when named: the Windows program under Wine",
        run: Run::OnRequest(cross::wine),
    },
    Stage {
        name: "install",
        description: "only when named: the last commit, installed from its packages and from git",
        run: Run::OnRequest(install::check),
    },
    Stage {
        name: "semver",
        description: "only when named: the public API of core, against the last release",
        run: Run::OnRequest(semver),
    },
    Stage {
        name: "workflows",
        description: "only when named: cargo-deny and actionlint",
        run: Run::OnRequest(workflows),
    },
];

/// Runs the selected stages, and prints what each has taken.
pub fn run(selection: &Selection) -> Result<()> {
    if selection.list {
        for stage in STAGES {
            println!("{:<11} {}", stage.name, stage.description);
        }
        return Ok(());
    }
    if let Some(name) = &selection.named {
        program()?;
        // The test can belong to any stage.
        install_for(&STAGES.iter().collect::<Vec<_>>())?;
        let mut tests = nextest::command()?;
        return run::run(tests.args(["--no-capture", "-E", &format!("test(~{name})")]));
    }
    let stages = selected(selection)?;
    let start = Instant::now();
    let is_tests = |stage: &Stage| matches!(stage.run, Run::Tests(_));
    for group in stages.chunk_by(|a, b| is_tests(a) && is_tests(b)) {
        let names = group.iter().map(|stage| stage.name).collect::<Vec<_>>().join(" ");
        run::status(&names);
        let start = Instant::now();
        match group[0].run {
            Run::Step(step) | Run::OnRequest(step) => step(),
            Run::Tests(_) => test(group),
        }
        .with_context(|| format!("failed; to run it again: cargo lab-test {names}"))?;
        print_time(&names, start);
    }
    print_time("in all", start);
    println!("stages: {} passed, 0 failed", stages.len());
    Ok(())
}

fn selected(selection: &Selection) -> Result<Vec<&'static Stage>> {
    for name in selection.only.iter().chain(&selection.from) {
        if !STAGES.iter().any(|stage| stage.name == name) {
            bail!("no such stage, `cargo lab-test --list` names them: {name}");
        }
    }
    let from = selection.from.as_deref();
    let first = STAGES.iter().position(|stage| Some(stage.name) == from).unwrap_or(0);
    let is_wanted = |stage: &&Stage| {
        let is_usual = !matches!(stage.run, Run::OnRequest(_)) || from == Some(stage.name);
        selection.only.is_empty() && is_usual
            || selection.only.iter().any(|name| name == stage.name)
    };
    Ok(STAGES.iter().skip(first).filter(is_wanted).collect())
}

fn print_time(label: &str, start: Instant) {
    println!("{label:<11} {:>6.1} s", start.elapsed().as_secs_f32());
}

/// Installs the system packages that these stages need.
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

/// Runs the tests of these stages together.
fn test(stages: &[&Stage]) -> Result<()> {
    program()?;
    install_for(stages)?;
    let mut tests = nextest::command()?;
    for stage in stages {
        if let Run::Tests(filter) = stage.run {
            tests.args(["-E", filter]);
        }
    }
    run::run(&mut tests).context("to run one test again: cargo lab-test --only NAME")
}

fn format() -> Result<()> {
    run::run(run::cargo().args(["fmt", "--all", "--check"]))
}

fn program() -> Result<()> {
    // A debug build is too slow for a cluster under load.
    let programs = ["--package", "slotscope", "--package", "slotscope-probe"];
    run::run(run::cargo().args(["build", "--quiet", "--locked", "--release"]).args(programs))?;
    run::run(nextest::command()?.arg("--no-run"))
}

fn clippy() -> Result<()> {
    run::run(run::cargo().args(["clippy", "--quiet", "--workspace", "--all-targets"]).args([
        "--features",
        run::FEATURE,
        "--features",
        "slotscope-bundler/cards",
        "--",
        "-D",
        "warnings",
    ]))
}

fn clippy_web() -> Result<()> {
    let toolchain = wasm_std::ensure()?;
    run::run(toolchain.cargo().args(["clippy", "--quiet", "--package", "slotscope-web"]).args([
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
    let output = run::output(run::cargo().args(examples));
    let output = output.context("an example fails; see it with: cargo test --workspace --doc")?;
    let mut ran = output.lines().filter(|line| line.starts_with("test result:"));
    if ran.all(|line| line.contains(" 0 passed")) {
        bail!("no example was run: cargo has other names for them now");
    }
    Ok(())
}

fn bundle() -> Result<()> {
    embed::compare(&build::build(build::Flavour::Release)?)
}

fn language() -> Result<()> {
    ignored_browser_tests("third_language")
}

fn audit() -> Result<()> {
    program()?;
    ignored_browser_tests("site")
}

/// Runs the tests of a module that are too slow for every change.
fn ignored_browser_tests(module: &str) -> Result<()> {
    packages::ensure(packages::BROWSER)?;
    let filter = &format!("binary(system) and test(/^browser::{module}::/)");
    run::run(nextest::command()?.args(["--run-ignored", "only", "--no-capture", "-E", filter]))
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
