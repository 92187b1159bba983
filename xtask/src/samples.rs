//! Runs all client programs of `tutorial/samples`, including those whose toolchains are too slow for every run.

use std::env;

use anyhow::Result;

use crate::{
    conda, nextest,
    packages::{self, Requirement},
    run,
};

const TEST: &str = "test(=clients::samples::all_samples_write_through_failovers)";
const JAVA: &[Requirement] = &[
    Requirement { program: "javac", package: "default-jdk-headless" },
    Requirement { program: "mvn", package: "maven" },
];

/// Installs the toolchains and runs the test. Each program's own commands download its library.
pub fn check() -> Result<()> {
    packages::ensure(&[packages::REDIS, packages::CLIENTS, JAVA].concat())?;
    let bin = conda::install("samples", &["go-nocgo=1.26", "dotnet-sdk=10"], "install micromamba")?;
    let dotnet = bin.with_file_name("lib").join("dotnet");
    let path = env::var_os("PATH").unwrap_or_default();
    let path = env::join_paths([bin, dotnet.clone()].into_iter().chain(env::split_paths(&path)))?;
    run::run(
        nextest::command()?
            .env("PATH", path)
            .env("DOTNET_ROOT", dotnet)
            .env("DOTNET_CLI_TELEMETRY_OPTOUT", "1")
            .args(["--run-ignored=only", "--no-capture", "-E", TEST]),
    )
}
