//! `slotscope verify failover`: reports how far the running servers are on that sheet, and
//! prints the next step.

use std::{
    fs,
    path::Path,
    thread,
    time::{Duration, Instant},
};

use clap::Args;
use jiff::Zoned;
use slotscope_tutorial::VerifyCondition;

use super::{
    Sheet, Syntax,
    ports::{FIRST, Ports},
    position::{self, Outcome, Position, StudentSheet},
    print_step,
    servers::Servers,
};
use crate::lang::{Lang, t};
use crate::{client::connection::localhost, terminal::print_line};

/// How long missing results are retried. A replica reports its offset only once a second, and a
/// failover also takes a moment.
const RETRY_TIMEOUT: Duration = Duration::from_secs(3);
const RETRY_INTERVAL: Duration = Duration::from_millis(200);

#[derive(Args, Clone, Debug)]
pub(crate) struct VerifyArgs {
    /// Name of the lesson, as `slotscope sheet` lists it.
    lesson: String,
    /// Port of your first server [default: that of the servers in this folder, or as in the sheet].
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..FIRST.end))]
    port: Option<u16>,
    /// Language of the answers [default: that of this terminal].
    #[arg(long)]
    lang: Option<Lang>,
}

/// Prints the next step. Returns true if that is the last one, which stops the servers.
pub(crate) fn run(args: &VerifyArgs) -> anyhow::Result<bool> {
    let lang = args.lang.unwrap_or_else(Lang::detect);
    let sheet = &Sheet::find(&args.lesson)?;
    let folder = Path::new(".");
    let own = Ports::in_folder(sheet, folder);
    let ports = own.filter(|_| args.port.is_none()).unwrap_or_else(|| Ports::new(sheet, args.port));
    let student_sheet = StudentSheet::new(sheet, ports, lang);
    let deadline = Instant::now() + RETRY_TIMEOUT;
    let (position, mut servers) = loop {
        let mut servers = Servers::connect(ports);
        let position = student_sheet.position(&mut servers);
        if !matches!(position, Position::MissingResult(_)) || Instant::now() > deadline {
            break (position, servers);
        }
        thread::sleep(RETRY_INTERVAL);
    };
    match position {
        Position::NoServers => {
            print_no_servers(&student_sheet, position::marker_file(sheet, folder).exists(), lang);
        }
        Position::After(done) => match student_sheet.unexpectedly_frozen(done, &servers).first() {
            Some(port) => print_skipped_step(&student_sheet, *port, lang),
            None => {
                print_done(&student_sheet, done, lang);
                print_line(&format!("    {}", servers.summary(lang)));
                print_next(&student_sheet, done, lang);
            }
        },
        Position::MissingResult(step) => {
            print_outcomes(&student_sheet, &mut servers, lang);
            print_line(&format!("\n{}", t!(lang, "verify-result-missing", step)));
            print_step(step, student_sheet.step(step), Syntax::new(None));
        }
        Position::Finished => {
            print_outcomes(&student_sheet, &mut servers, lang);
            print_line(&format!("\n{}", t!(lang, "verify-finished")));
            if own == Some(ports) {
                write_marker(&position::marker_file(sheet, folder), lang);
            }
            print_next(&student_sheet, student_sheet.end(), lang);
        }
    }
    Ok(position == Position::Finished)
}

fn print_no_servers(student_sheet: &StudentSheet, was_finished: bool, lang: Lang) {
    let first = localhost(student_sheet.ports.first);
    print_line(&t!(lang, "verify-no-servers", first));
    if was_finished {
        return print_line(&t!(lang, "verify-finished-before"));
    }
    if student_sheet.ports.option().is_empty() {
        print_line(&t!(lang, "verify-other-ports"));
    }
    if let Some(step) = student_sheet.stop_all_step() {
        let next = step + 1;
        print_line(&t!(lang, "verify-after-stop", step, next));
    }
    print_next(student_sheet, 0, lang);
}

/// The cluster may have replaced the frozen server by now, and then later steps would show other
/// output.
fn print_skipped_step(student_sheet: &StudentSheet, port: u16, lang: Lang) {
    let last = student_sheet.steps.len();
    print_line(&t!(lang, "verify-step-skipped", port, last));
}

fn print_done(student_sheet: &StudentSheet, done: usize, lang: Lang) {
    let total = student_sheet.steps.len();
    print_line(&match done {
        0 => t!(lang, "verify-no-step-matches"),
        _ => t!(lang, "verify-last-done", done, total),
    });
}

fn print_next(student_sheet: &StudentSheet, done: usize, lang: Lang) {
    let next = student_sheet.after(done);
    let (first, last) = (next.start(), next.end());
    print_line(&if first == last {
        format!("\n{}", t!(lang, "verify-next-step", first))
    } else {
        format!("\n{}", t!(lang, "verify-next-steps", first, last))
    });
    next.for_each(|n| print_step(n, student_sheet.step(n), Syntax::new(None)));
}

fn print_outcomes(student_sheet: &StudentSheet, servers: &mut Servers, lang: Lang) {
    for Outcome { step, typed, output, holds } in
        student_sheet.outcomes(1..=student_sheet.end(), servers)
    {
        // An untouched cluster is healthy too, so health earns no tick.
        if holds && typed.proves == VerifyCondition::Health {
            continue;
        }
        let expected = &typed.expected_output;
        print_line(&format!("{} {}", if holds { "✓" } else { "✗" }, student_sheet.step(step).text));
        print_line(&format!("    $ {}", Syntax::new(None).line(&typed.command)));
        if holds {
            print_line(&format!("    {expected}"));
            continue;
        }
        let output = output.unwrap_or_else(|port| {
            let address = localhost(port);
            t!(lang, "verify-no-reply", address)
        });
        print_line(&format!("    {}", t!(lang, "verify-expected", expected)));
        let actual = match relevant_line(&output, expected) {
            "" => t!(lang, "verify-empty-reply"),
            line => line.to_owned(),
        };
        print_line(&format!("    {}", t!(lang, "verify-actual", actual)));
    }
}

/// Writes the marker file. A failure is reported, but does not change the result.
fn write_marker(file: &Path, lang: Lang) {
    let (name, time) = (file.display(), Zoned::now().strftime("%Y-%m-%d %H:%M\n").to_string());
    print_line(&match fs::write(file, time) {
        Ok(()) => t!(lang, "verify-marker-written", name),
        Err(error) => t!(lang, "verify-marker-failed", name, error),
    });
}

/// The line of a reply that has the expected field, such as `cluster_state:fail`, or else the first
/// line.
fn relevant_line<'a>(output: &'a str, expected: &str) -> &'a str {
    let name = expected.split_once([':', '=']).map_or(expected, |(name, _)| name);
    let line = output.lines().find(|line| line.contains(name)).or_else(|| output.lines().next());
    line.unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_relevant_line_is_shown() {
        let output = "cluster_enabled:1\ncluster_state:fail\n";
        assert_eq!(relevant_line(output, "cluster_state:ok"), "cluster_state:fail");
        assert_eq!(
            relevant_line("# Replication\nslave0:port=7003,lag=9", "lag=0"),
            "slave0:port=7003,lag=9"
        );
        assert_eq!(relevant_line("master\n26486\n", "slave"), "master");
        assert_eq!(relevant_line("", "slave"), "");
    }
}
