//! macOS and Windows, checked from Linux: lints for both, and the Windows program run under Wine.

use std::{
    env, fs,
    net::{Ipv4Addr, TcpListener},
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use anyhow::{Context as _, Result};

use crate::{conda, packages, run};

const LINTED: [&str; 2] = ["aarch64-apple-darwin", "x86_64-pc-windows-msvc"];
/// The Windows target that MinGW can link on Linux.
const WINE_TARGET: &str = "x86_64-pc-windows-gnu";
/// conda-forge has both standard libraries for this release.
const RUST: &str = "1.96.0";

/// Rust's standard library imports this function, and Wine 8 lacks its library.
const PROCESS_PRNG: &str = "\
unsigned char __stdcall SystemFunction036(void *, unsigned long);
__declspec(dllexport) int __stdcall ProcessPrng(void *data, unsigned long long size) {
    return SystemFunction036(data, size);
}
";

fn folder() -> PathBuf {
    run::target().join("cross")
}

/// `cargo` of conda-forge, with the standard libraries of [`LINTED`] and the source of any other.
fn conda_cargo() -> Result<Command> {
    let host = run::host()?;
    let libraries =
        LINTED.into_iter().chain([host.as_str()]).map(|target| format!("rust-std-{target}"));
    let packages = ["rust".into(), "rust-src".into()].into_iter().chain(libraries);
    let packages: Vec<String> = packages.map(|name| format!("{name}={RUST}")).collect();
    let arguments: Vec<&str> =
        ["--no-deps"].into_iter().chain(packages.iter().map(String::as_str)).collect();
    let fallback = format!("rustup target add {}", LINTED.join(" "));
    let bin = conda::install(&format!("rust-{RUST}"), &arguments, &fallback)?;
    let mut cargo = run::command(bin.join("cargo"));
    let others = env::var_os("PATH").unwrap_or_default();
    // Unless its own folder is on the PATH, cargo looks there first, and finds rustup's clippy.
    let home = run::cargo_home().join("bin");
    let path = [bin, home].into_iter().chain(env::split_paths(&others));
    cargo.env("PATH", env::join_paths(path)?);
    Ok(cargo)
}

fn has_standard_library(target: &str) -> bool {
    run::quiet(run::command("rustc").args(["--print", "target-libdir", "--target", target]))
        .is_some_and(|folder| Path::new(&folder).exists())
}

/// Lints the crates that touch the system, with their tests, for macOS and Windows.
pub fn clippy() -> Result<()> {
    let mut cargo =
        if LINTED.into_iter().all(has_standard_library) { run::cargo() } else { conda_cargo()? };
    cargo.args(["clippy", "--quiet", "--all-targets"]).env("CARGO_TARGET_DIR", folder());
    for package in ["slotscope", "slotscope-tests", "xtask"] {
        cargo.args(["--package", package]);
    }
    for target in LINTED {
        cargo.args(["--target", target]);
        // Nothing is linked, so these C libraries need not be built, and no cross compiler is needed.
        for library in ["lua", "mimalloc"] {
            cargo.arg("--config").arg(format!("target.{target}.{library}.rustc-link-lib=[]"));
        }
    }
    run::run(cargo.args(["--", "-D", "warnings"]))
}

/// Builds the program for Windows, and runs its own tests under Wine, one of them against a real `redis-server`.
pub fn wine() -> Result<()> {
    packages::ensure(packages::WINE)?;
    packages::ensure(packages::REDIS)?;
    let libraries = folder().join("wine-libraries");
    fs::create_dir_all(&libraries)?;
    fs::write(libraries.join("prng.c"), PROCESS_PRNG)?;
    run::run(
        run::command("x86_64-w64-mingw32-gcc")
            .args(["-shared", "-o", "bcryptprimitives.dll", "prng.c", "-ladvapi32"])
            .current_dir(&libraries),
    )?;
    let port = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr()?.port().to_string();
    let mut cargo = conda_cargo()?;
    cargo
        .args(["test", "-Zbuild-std", "--target", WINE_TARGET, "--package", "slotscope"])
        .args(["--no-fail-fast", "--", "--include-ignored"])
        .env("RUSTC_BOOTSTRAP", "1")
        .env("CARGO_TARGET_DIR", folder())
        .env("CARGO_TARGET_X86_64_PC_WINDOWS_GNU_RUNNER", "wine")
        .env("WINEPREFIX", folder().join("wine"))
        .env("WINEPATH", &libraries)
        .env("WINEDEBUG", "-all")
        .env("LC_ALL", "C.UTF-8")
        .env("SLOTSCOPE_REDIS_PORT", &port);
    let mut redis = run::command("redis-server")
        .args(["--bind", "127.0.0.1", "--port", &port, "--save", ""])
        .current_dir(folder())
        .stdout(Stdio::null())
        .spawn()
        .context("cannot start redis-server")?;
    let tested = run::run(&mut cargo);
    redis.kill().and_then(|()| redis.wait())?;
    tested
}
