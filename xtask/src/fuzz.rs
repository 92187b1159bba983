//! `cargo lab-fuzz`: builds and runs a fuzz target on the stable toolchain.
//!
//! libFuzzer's instrumentation is an LLVM pass, which stable rustc can enable. Only sanitizers need
//! nightly, and the core has no unsafe code for them to check. The build has its own target folder,
//! and names a target so that build scripts are not instrumented.

use std::{fs, path::PathBuf, process::Command};

use anyhow::{Context as _, Result, bail};

use crate::run;

/// Enables coverage instrumentation.
const FLAGS: &str = "-Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4 \
    -Cllvm-args=-sanitizer-coverage-inline-8bit-counters \
    -Cllvm-args=-sanitizer-coverage-pc-table -Cllvm-args=-sanitizer-coverage-trace-compares \
    -Cdebug-assertions=yes -Coverflow-checks=yes -Ccodegen-units=1 --cfg fuzzing";
/// No target needs this much, unless it allocates by a length from its input.
const MEMORY_MB: u32 = 1024;
/// An input that takes longer counts as a hang.
const SECONDS_MAX: u32 = 20;

const HELP: &str = "\
cargo lab-fuzz <target> [minutes]   fuzz one target (ten minutes), starting from what was kept
cargo lab-fuzz --keep <target>      what was found interesting, made small, into tests/fuzz/corpus

The targets are the folders of tests/fuzz/corpus. A finding is kept in target/fuzz/<target>; to see
it again: cargo lab-fuzz --again <target> <file>";

/// Runs the command.
pub fn fuzz(args: &[String]) -> Result<()> {
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    match *args.as_slice() {
        [] | ["--help" | "-h"] => {
            println!("{HELP}");
            Ok(())
        }
        ["--keep", target] => merge_corpus(target),
        ["--again", target, file] => run::run(fuzzer(target)?.arg(file)),
        [target] => search(target, 10),
        [target, minutes] => search(target, minutes.parse().context("minutes are a number")?),
        _ => bail!("unknown words, try `cargo lab-fuzz --help`"),
    }
}

/// Builds the fuzzer and returns the command that runs it on `target`.
fn fuzzer(target: &str) -> Result<Command> {
    if !run::root().join("tests/fuzz/corpus").join(target).is_dir() {
        bail!("there is no target {target}: the targets are the folders of tests/fuzz/corpus");
    }
    if !["c++", "g++", "clang++"].into_iter().any(run::is_on_path) {
        bail!("libFuzzer is C++: please install a compiler for it, on Debian the package g++");
    }
    let host = run::host()?;
    let folder = run::target().join("fuzzer");
    run::run(
        run::cargo()
            .args(["build", "--quiet", "--release", "-p", "slotscope-fuzz"])
            .args(["--features", "libfuzzer", "--target", &host, "--target-dir"])
            .arg(&folder)
            .env("RUSTFLAGS", FLAGS)
            // Thin LTO would break the coverage counters.
            .env("CARGO_PROFILE_RELEASE_LTO", "off")
            // libFuzzer notices a panic only if it aborts the process.
            .env("CARGO_PROFILE_RELEASE_PANIC", "abort"),
    )?;
    let mut command = run::command(folder.join(host).join("release/slotscope-fuzz"));
    command.env("SLOTSCOPE_FUZZ", target);
    Ok(command)
}

fn search(target: &str, minutes: u64) -> Result<()> {
    let mut fuzzer = fuzzer(target)?;
    let output_dir = output_dir(target)?;
    fuzzer
        .arg(output_dir.join("corpus"))
        .arg(format!("tests/fuzz/corpus/{target}"))
        .arg(format!("-max_total_time={}", minutes * 60))
        .arg(format!("-rss_limit_mb={MEMORY_MB}"))
        .arg(format!("-timeout={SECONDS_MAX}"))
        .arg(format!("-artifact_prefix={}/", output_dir.display()))
        .args(["-max_len=16384", "-print_final_stats=1"]);
    run::run(&mut fuzzer)
}

/// Merges the inputs that add coverage into the committed corpus.
fn merge_corpus(target: &str) -> Result<()> {
    run::run(
        fuzzer(target)?
            .arg("-merge=1")
            .arg(format!("tests/fuzz/corpus/{target}"))
            .arg(output_dir(target)?.join("corpus")),
    )
}

/// Where findings and interesting inputs are put.
fn output_dir(target: &str) -> Result<PathBuf> {
    let output_dir = run::target().join("fuzz").join(target);
    fs::create_dir_all(output_dir.join("corpus"))?;
    Ok(output_dir)
}
