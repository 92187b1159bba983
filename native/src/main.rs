//! The program `slotscope`: a node, a cluster of them, a client, the simulator, the lab.

// Some helpers serve only drills on real processes, which Windows does not have.
#![cfg_attr(
    windows,
    allow(dead_code, unused_imports, reason = "builds for other systems detect unused code")
)]

mod cli;
mod client;
mod commands;
mod lang;
mod platform;
mod processes;
#[cfg(test)]
mod reference;
mod server;
mod shell;
mod terminal;

use std::{env, io, path::Path, process::ExitCode};

use clap::{CommandFactory as _, Parser as _};

use self::{
    cli::{Cli, Command, WithLang},
    commands::{
        applications, attach, check, class, create_cluster, create_sentinels, drill, explain,
        generate,
        lab::{self, LabArgs},
        redis_cli, repairs, sheets, sim,
    },
    lang::{Lang, t},
};

/// Keys are many small allocations. This allocator puts no header before each, and is equally fast on every system.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    platform::init();
    let argv: Vec<String> = match env::args_os().map(std::ffi::OsString::into_string).collect() {
        Ok(argv) => argv,
        Err(arg) => {
            terminal::print_error(&format!(
                "slotscope: the command line is no UTF-8 text: {}",
                arg.display()
            ));
            return ExitCode::FAILURE;
        }
    };
    let name = invoked_name(argv.first().map_or("", String::as_str));
    if let Some(code) = name.and_then(|name| drill::tool(name, &argv[1..])) {
        return code;
    }
    match name {
        Some("redis-server" | "valkey-server" | "keydb-server") => {
            return server::run(argv.get(1..).unwrap_or(&[]));
        }
        Some("redis-sentinel" | "valkey-sentinel" | "keydb-sentinel") => {
            return run_sentinel(argv.get(1..).unwrap_or(&[]));
        }
        Some("redis-cli" | "valkey-cli" | "keydb-cli") => {
            return redis_cli::run(argv.get(1..).unwrap_or(&[]));
        }
        Some("redis-trib") => return redis_cli::run_trib(argv.get(1..).unwrap_or(&[])),
        Some(_) | None => {}
    }
    let result = match Cli::parse_from(argv).command {
        Some(Command::Server(args)) => return server::run(&args.argv),
        Some(Command::Sentinel(args)) => return run_sentinel(&args.argv),
        Some(Command::Cli(args)) => return redis_cli::run(&args.argv),
        None => lab::run(&LabArgs::default()),
        Some(Command::Lab(args)) => lab::run(&args),
        Some(Command::Class(args)) => class::run(&args),
        Some(Command::Attach(args)) => attach::run(&args),
        Some(Command::CreateCluster(WithLang { args, lang })) => {
            if args.action.is_translated() {
                lang.unwrap_or_else(Lang::detect).set_current();
            }
            create_cluster::run(&args)
        }
        Some(Command::CreateSentinels(WithLang { args, lang })) => {
            if args.action.is_translated() {
                lang.unwrap_or_else(Lang::detect).set_current();
            }
            create_sentinels::run(&args)
        }
        Some(Command::Example(seed)) => applications::example(&seed),
        Some(Command::ConsistencyTest(args)) => applications::consistency_test(&args),
        Some(Command::Drill(args)) => drill::run(&args),
        Some(Command::Explain(args)) => explain::run(&args),
        Some(Command::Repairs(args)) => repairs::run(&args),
        Some(Command::Sheet(args)) => sheets::run(&args),
        Some(Command::Progress(args)) => sheets::progress::run(&args),
        Some(Command::Check(args)) => match check::run(&args) {
            Ok(code) => return code,
            Err(error) => Err(error),
        },
        Some(Command::Verify(args)) => match sheets::verify(&args) {
            Ok(true) => Ok(()),
            Ok(false) => return ExitCode::FAILURE,
            Err(error) => Err(error),
        },
        Some(Command::Completions(args)) => {
            generate::completions(&args, Cli::command());
            Ok(())
        }
        Some(Command::Man(args)) => generate::man(&args, Cli::command()),
        Some(Command::Sim(args)) => match sim::run(&args) {
            Ok(code) => return code,
            Err(error) => Err(error),
        },
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            terminal::print_error(&format!("slotscope: {error:#}"));
            keep_window_open();
            ExitCode::FAILURE
        }
    }
}

/// After a double-click, the window would close before the user can read the error.
fn keep_window_open() {
    if env::args_os().len() == 1 && platform::terminal::has_own_window() {
        terminal::print_error(&t!(Lang::detect(), "press-enter-to-close"));
        drop(io::stdin().read_line(&mut String::new()));
    }
}

fn run_sentinel(argv: &[String]) -> ExitCode {
    server::run(&[argv, &[server::SENTINEL.to_owned()]].concat())
}

/// The name that the program was invoked by. Aliases such as `redis-cli` let tutorials work
/// unchanged.
fn invoked_name(program: &str) -> Option<&str> {
    Path::new(program).file_stem().and_then(|name| name.to_str())
}
