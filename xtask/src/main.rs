//! The repository's development commands: `cargo lab`, `cargo lab-build`, `cargo lab-test` and the
//! others in `cargo lab-help`.

mod bench;
mod browsers;
mod build;
mod checks;
mod conda;
mod cross;
mod debian;
mod embed;
mod fuzz;
mod incidents;
mod install;
mod javascript;
mod lab;
mod nextest;
mod packages;
mod release;
mod run;
mod samples;
mod site;
#[path = "../../native/build/source.rs"]
mod source;
mod wasm_std;

use std::process::ExitCode;

use anyhow::{Result, bail};
use lexopt::{Arg, ValueExt as _};

const HELP: &str = "\
cargo lab [options]         build the program (and the page, if you changed it), start the lab, open the browser
                            (options go to `slotscope lab`; `cargo lab --help` lists them)
cargo lab-build [--dev]     only build the page, into web/dist: any web server can hand out that folder, and
                            the next `cargo build --release` puts it into the program
cargo lab-site --url URL    the site to publish at that address, with preview cards and a sitemap, in
               [--out DIR]  target/site or in a new folder DIR
cargo lab-release           the program as one file that needs nothing else, and its archive for a release
cargo lab-test [stage..]    all tests and lints; or only the stages named
cargo lab-test --list       the stages and what each is for
cargo lab-test --from stage start at that stage (after a failure)
cargo lab-test --only name  each test that has this in its name, with what it prints
cargo lab-bench             throughput, CPU and memory beside Redis 8.8 and Valkey 9.1
cargo lab-bench failover    kill to first accepted write, beside redis-server
                            (cargo lab-bench --help lists the options)
cargo lab-incidents         stage incidents with a known cause on real servers, and judge `slotscope explain`
                            by them (cargo lab-incidents --help says how)
cargo lab-fuzz target [min] fuzz one kind of input; the targets are the folders of
                            tests/fuzz/corpus
cargo lab-help              this page

cargo test                  the tests that need no other program, on Linux, macOS and Windows
cargo run --release -- server --port 7000 --cluster-enabled yes
                            one node over TCP, with the directives of redis.conf
cargo run --release -- create-cluster start
                            six of them on loopback ports
cargo run --release -- sim --seeds 1..1000
                            random faults in virtual time; a failing seed prints its replay
cargo run --release -- --help
                            everything else that the program can do

What is missing is installed where that is possible (rustup, or apt on Debian as root), and
otherwise named in one sentence. RUSTUP_AUTO_INSTALL=0 keeps rustup from downloading.
";

fn main() -> ExitCode {
    match dispatch() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("cargo lab: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn dispatch() -> Result<()> {
    let mut parser = lexopt::Parser::from_env();
    match parser.next()? {
        Some(Arg::Value(word)) => match word.string()?.as_str() {
            "build" => match build_options(parser)? {
                Some(flavour) => build::build_and_embed(flavour),
                None => build::probe(),
            },
            // These commands parse their own options.
            "lab" => lab::lab(&std::env::args_os().skip(2).collect::<Vec<_>>()),
            "bench" => bench::bench(&std::env::args_os().skip(2).collect::<Vec<_>>()),
            "incidents" => incidents::incidents(&std::env::args_os().skip(2).collect::<Vec<_>>()),
            "site" => site::build(parser),
            "release" => release::release(),
            "fuzz" => fuzz::fuzz(&std::env::args().skip(2).collect::<Vec<_>>()),
            "test" => checks::run(&test_options(parser)?),
            "help" => {
                print!("{HELP}");
                Ok(())
            }
            other => bail!("unknown command, try `cargo lab-help`: {other}"),
        },
        Some(Arg::Short('h') | Arg::Long("help")) | None => {
            print!("{HELP}");
            Ok(())
        }
        Some(other) => Err(other.unexpected().into()),
    }
}

/// `None` for the probe: the core as wasm without a page.
fn build_options(mut parser: lexopt::Parser) -> Result<Option<build::Flavour>> {
    let mut flavour = Some(build::Flavour::Release);
    while let Some(arg) = parser.next()? {
        match arg {
            Arg::Long("release") => flavour = Some(build::Flavour::Release),
            Arg::Long("dev") => flavour = Some(build::Flavour::Dev),
            Arg::Long("probe") => flavour = None,
            other => return Err(other.unexpected().into()),
        }
    }
    Ok(flavour)
}

fn test_options(mut parser: lexopt::Parser) -> Result<checks::Selection> {
    let mut selection = checks::Selection::default();
    while let Some(arg) = parser.next()? {
        match arg {
            Arg::Long("list") => selection.list = true,
            Arg::Long("from") => selection.from = Some(parser.value()?.string()?),
            Arg::Long("only") => selection.named = Some(parser.value()?.string()?),
            Arg::Value(stage) => selection.only.push(stage.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    Ok(selection)
}
