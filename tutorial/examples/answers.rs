//! Checks answer pages for their authors. See `docs/writing-answers.md`.

use std::{env, error::Error, fs, path::Path, process::ExitCode};

use slotscope_core::time::Instant;
use slotscope_tutorial::{
    answer::{Block, Checker, Entry, Frame, Report, sweep},
    snapshot::{Health, Process},
};

const USAGE: &str = "\
usage: answers [--trace] [SLUG...]   check these answers, or all; --trace also prints their runs
       answers --sweep               measure the chart of node-timeout again";

fn main() -> Result<ExitCode, Box<dyn Error>> {
    let tutorial = Path::new(env!("CARGO_MANIFEST_DIR"));
    let args: Vec<String> = env::args().skip(1).collect();
    let (flags, mut slugs): (Vec<&str>, Vec<&str>) =
        args.iter().map(String::as_str).partition(|arg| arg.starts_with('-'));
    let is_traced = match flags[..] {
        [] => false,
        ["--trace"] => true,
        ["--sweep"] if slugs.is_empty() => {
            fs::write(
                tutorial.join("answers/node-timeout").join(sweep::FILE_NAME),
                sweep::generate(),
            )?;
            return Ok(ExitCode::SUCCESS);
        }
        _ => {
            eprintln!("{USAGE}");
            return Ok(ExitCode::from(2));
        }
    };
    let checker = Checker::new(&tutorial.join("answers"), tutorial)?;
    if slugs.is_empty() {
        slugs.extend(checker.slugs());
    }
    let mut problems = 0;
    for slug in &slugs {
        let report = checker.check(slug);
        if is_traced {
            print_trace(&report);
        }
        report.errors.iter().for_each(|error| println!("{error}"));
        problems += report.errors.len();
    }
    println!("answers: {}, problems: {problems}", slugs.len());
    Ok(if problems == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn print_trace(report: &Report) {
    for run in &report.answer.runs {
        println!(
            "\n== {} as {}, {} to {}",
            run.id,
            run.version,
            seconds(run.starts_at),
            seconds(run.ends_at)
        );
        for entry in &run.transcript {
            println!(
                "{:>8} {}",
                seconds(entry.at()),
                entry_text(entry).replace('\n', "\n           ")
            );
        }
        run.frames.iter().for_each(print_frame);
    }
    report.values.iter().for_each(|value| println!("{value}"));
    for block in report.answer.blocks() {
        if let Block::Chart(chart) = block {
            chart.points.iter().for_each(|point| println!("{point:?}"));
        }
    }
}

fn print_frame(frame: &Frame) {
    println!("frame {} at {}: {}", frame.id, seconds(frame.at), frame.caption);
    let cluster = &frame.cluster;
    for server in &cluster.servers {
        let label = frame.labels.iter().find(|(port, _)| *port == server.port);
        let details = [
            server.master.map(|master| format!(" of {master}")),
            (server.process != Process::Running).then(|| format!(" {:?}", server.process)),
            (server.health != Health::Ok).then(|| format!(" {:?}", server.health)),
            server.is_cluster_down.then(|| " cluster_state:fail".into()),
            label.map(|(_, label)| format!(" {label:?}")),
        ];
        println!(
            "    {} {:?}{}",
            server.port,
            server.role,
            String::from_iter(details.into_iter().flatten())
        );
    }
    if !cluster.cuts.is_empty() || !cluster.partition.is_empty() {
        println!("    cuts {:?}, partition {:?}", cluster.cuts, cluster.partition);
    }
    frame.apps.iter().for_each(|app| println!("    {app:?}"));
    if let Some(entry) = &frame.last {
        println!("    shows {}", entry_text(entry).replace('\n', " / "));
    }
}

fn entry_text(entry: &Entry) -> String {
    match entry {
        Entry::Exchange(exchange) => {
            format!("{}> {}\n{}", exchange.port, exchange.command, exchange.reply)
        }
        Entry::Log { port, line, .. } => format!("{port} log: {line}"),
        Entry::Action { text, .. } => text.clone(),
    }
}

fn seconds(at: Instant) -> String {
    format!("{}.{:03}s", at.as_millis() / 1000, at.as_millis() % 1000)
}
