//! The lab sheets: each lesson's steps for real servers, on the terminal.
//!
//! The sheets are compiled in from `tutorial/lessons/*/worksheet.txt`, which the page also shows
//! and a test runs. `ports.rs` maps a sheet to a student's ports. `position.rs` finds the last
//! finished step, by evaluating `conditions.rs` on `servers.rs`. `verify.rs` reports the result to
//! the student, and `progress.rs` to the teacher.

mod conditions;
mod ports;
mod position;
mod programs;
pub(crate) mod progress;
mod servers;
mod verify;

use std::{env, path::Path};

use anyhow::Context as _;
use clap::Args;
use slotscope_tutorial::{
    WorksheetStep, course,
    lesson::{
        embedded::{SHEETS, TITLES},
        worksheet::ServerVersion,
    },
};

pub(crate) use self::verify::{VerifyArgs, run as verify};
use self::{
    ports::{BUS_OFFSET, COUNT, FIRST, Ports},
    position::StudentSheet,
    programs::Programs,
};
use crate::{
    lang::{Lang, t},
    platform::{
        net::{is_airplay_port, is_free},
        process::find_program,
    },
    processes::login::DEFAULT_CLUSTER_DIR,
    shell::Shell,
    terminal::print_line,
};

/// The steps of a lesson for real servers.
#[derive(Clone, Copy, Debug)]
struct Sheet {
    /// The id of its lesson: `09`.
    id: &'static str,
    text: &'static str,
}

/// How the lines of a sheet are typed on this machine.
#[derive(Clone, Copy, Debug)]
struct Syntax {
    programs: Programs,
    shell: Shell,
}

impl Syntax {
    fn new(shell: Option<Shell>) -> Self {
        Self { programs: Programs::detect(), shell: shell.unwrap_or_else(Shell::detect) }
    }

    fn line(self, command: &str) -> String {
        self.shell.translate(&self.programs.line(command))
    }
}

#[derive(Args, Clone, Debug)]
pub(crate) struct SheetArgs {
    /// Name of the lesson, such as `failover`; without it, all names are listed.
    lesson: Option<String>,
    /// The first of eight ports in a row, so that several students can share a machine [default: 7000].
    #[arg(long, value_parser = clap::value_parser!(u16).range(FIRST))]
    port: Option<u16>,
    /// Its language [default: that of this terminal].
    #[arg(long)]
    lang: Option<Lang>,
    /// The shell that you type into [default: the one that runs this command].
    #[arg(long)]
    shell: Option<Shell>,
}

impl Sheet {
    /// All sheets, in reading order.
    fn all() -> impl Iterator<Item = Self> {
        let mut all: Vec<_> = SHEETS.iter().map(|&(id, text)| Self { id, text }).collect();
        all.sort_by_key(|sheet| course::number(sheet.id).unwrap_or(usize::MAX));
        all.into_iter()
    }

    /// The sheet of a lesson, by its name (`failover`) or its id (`9`, `09`).
    fn find(lesson: &str) -> anyhow::Result<Self> {
        let id = course::id_of_argument(lesson);
        let found = Self::all().find(|sheet| sheet.id == id);
        found.with_context(|| format!("no sheet for lesson {lesson}: `slotscope sheet` lists them"))
    }

    fn name(&self) -> &'static str {
        course::name(self.id)
    }

    fn title(&self, lang: Lang) -> &'static str {
        title(self.id, lang)
    }

    fn has_sentinels(&self) -> bool {
        self.text.contains("sentinel monitor")
    }
}

/// The title of a lesson.
pub(crate) fn title(lesson: &str, lang: Lang) -> &'static str {
    let find = |wanted: &str| TITLES.iter().find(|(id, lang, _)| (*id, *lang) == (lesson, wanted));
    find(lang.id())
        .or_else(|| find(slotscope_tutorial::Lang::FIRST.id()))
        .map_or("", |(.., title)| title)
}

/// Prints a sheet, or the list of them.
pub(crate) fn run(args: &SheetArgs) -> anyhow::Result<()> {
    let lang = args.lang.unwrap_or_else(Lang::detect);
    let Some(lesson) = &args.lesson else {
        list(lang, args.port);
        return Ok(());
    };
    let sheet = &Sheet::find(lesson)?;
    let (title, ports) = (sheet.title(lang), Ports::new(sheet, args.port));
    let option = ports.option();
    let number = course::shown_number(sheet.id);
    print_line(&format!("{}\n", t!(lang, "sheet-heading", number, title)));
    // Somebody who types the number from the course map gets another lesson, and has to be told.
    let numbered = Sheet::all().find(|other| course::shown_number(other.id) == *lesson);
    if let Some(other) = numbered.filter(|other| other.id != sheet.id) {
        print_line(&format!(
            "{}\n",
            t!(lang, "sheet-other-number", number = lesson, name = other.name())
        ));
    }
    print_line(&t!(lang, "sheet-instructions"));
    let syntax = Syntax::new(args.shell);
    print_setup(syntax, lang);
    let language = args.lang.map(|lang| format!(" --lang {}", lang.id())).unwrap_or_default();
    let verify = format!("slotscope verify {}{option}{language}", sheet.name());
    print_line(&format!("\n{}", t!(lang, "sheet-verify-hint", verify)));
    if !sheet.has_sentinels() {
        print_line(&t!(lang, "sheet-watch-hint", option));
    }
    if [&ports.first.to_string(), DEFAULT_CLUSTER_DIR].iter().any(|name| Path::new(name).exists())
        || Ports::in_folder(sheet, Path::new(".")).is_some_and(|old| old != ports)
    {
        print_line(&format!("\n{}", t!(lang, "sheet-folder-in-use")));
    }
    warn_of_taken_ports(sheet, ports, lang);
    let steps = StudentSheet::new(sheet, ports, lang).steps;
    for (n, step) in (1..).zip(&steps) {
        if n == steps.len() {
            let prompt = t!(lang, "sheet-verify-prompt");
            print_line(&format!("\n    {prompt}\n    $ {verify}"));
        }
        print_step(n, step, syntax);
    }
    Ok(())
}

/// Prints which programs and shell the lines are for, and how to add `slotscope` to the PATH.
fn print_setup(syntax: Syntax, lang: Lang) {
    if syntax.programs == Programs::Slotscope {
        print_line(&format!("\n{}", t!(lang, "sheet-no-redis")));
    }
    match syntax.shell {
        Shell::Sh => {}
        Shell::Pwsh => print_line(&t!(lang, "sheet-for-powershell")),
        Shell::Cmd => print_line(&t!(lang, "sheet-for-cmd")),
    }
    let own = env::current_exe().ok().filter(|_| find_program("slotscope").is_none());
    if let Some(folder) = own.as_deref().and_then(Path::parent) {
        print_line(&format!("\n{}", t!(lang, "sheet-not-in-path")));
        print_line(&format!("    $ {}", syntax.shell.add_to_path(folder)));
    }
}

fn print_step(n: usize, step: &WorksheetStep, syntax: Syntax) {
    print_line(&format!("\n{n:>2}  {}", step.text));
    for typed in &step.commands {
        print_line(&format!("    $ {}", syntax.line(&typed.command)));
        // An installed Redis or Valkey may be of any version, so its user sees all results.
        let outputs = match syntax.programs {
            Programs::Slotscope => vec![typed.output_on(ServerVersion::Slotscope).to_owned()],
            Programs::Redis | Programs::Valkey => typed.shown_outputs(),
        };
        for output in outputs.iter().filter(|output| !output.is_empty()) {
            print_line(&format!("    → {output}"));
        }
    }
}

/// A sheet's commands stop any server on its ports, including another student's.
fn warn_of_taken_ports(sheet: &Sheet, ports: Ports, lang: Lang) {
    let Some(port) = ports.all().into_iter().find(|port| !is_free(*port)) else { return };
    let is_range_free = |first: &u16| {
        (*first..first + COUNT).all(|port| is_free(port) && is_free(port + BUS_OFFSET))
    };
    let free = (ports.first / 100 * 100 + 100..55_500).step_by(100).find(is_range_free);
    let line = free.map(|first| format!("slotscope sheet {} --port {first}", sheet.name()));
    if let Some(line) = line.as_ref().filter(|_| is_airplay_port(port)) {
        return print_line(&format!("\n{}", t!(lang, "sheet-port-airplay", port, line)));
    }
    print_line(&format!("\n{}", t!(lang, "sheet-port-taken", port)));
    if let Some(line) = line {
        print_line(&t!(lang, "sheet-port-taken-by-other", line));
    }
}

fn list(lang: Lang, port: Option<u16>) {
    let option = port.map(|port| format!(" --port {port}")).unwrap_or_default();
    let width = Sheet::all().map(|sheet| sheet.name().len()).max().unwrap_or_default();
    for sheet in Sheet::all() {
        print_line(&format!(
            "slotscope sheet {:width$}{option}   {}",
            sheet.name(),
            sheet.title(lang)
        ));
    }
}

/// The hint that `create-cluster` prints after it has created a cluster.
pub(crate) const HINT: &str =
    "Each lesson as a sheet of lines to type, with servers of its own: slotscope sheet";

#[cfg(test)]
mod tests {
    use slotscope_tutorial::{VerifyCondition, lesson::worksheet};

    use super::*;

    #[test]
    fn every_sheet_is_verifiable_and_translated() {
        assert!(SHEETS.len() >= 17, "{}", SHEETS.len());
        for sheet in Sheet::all() {
            let [en, zh] = ["en", "zh"].map(|lang| worksheet::steps(sheet.text, lang));
            let is_verifiable = |step: &WorksheetStep| {
                step.commands.iter().any(|typed| typed.proves == VerifyCondition::StepDone)
            };
            assert!(en.iter().any(is_verifiable), "lesson {}: nothing to verify", sheet.id);
            assert_eq!(en.len(), zh.len(), "lesson {}", sheet.id);
            assert!(en.iter().zip(&zh).all(|(en, zh)| en.text != zh.text), "lesson {}", sheet.id);
            let [en, zh] = [Lang::En, Lang::Zh].map(|lang| sheet.title(lang));
            assert!(!en.is_empty() && !zh.is_empty() && en != zh, "lesson {}", sheet.id);
        }
    }

    #[test]
    fn output_that_differs_is_stated_for_every_server() {
        let steps = Sheet::all().flat_map(|sheet| worksheet::steps(sheet.text, "en"));
        for line in steps.flat_map(|step| step.commands) {
            let stated = ServerVersion::ALL.map(|version| !line.output_on(version).is_empty());
            assert!(stated.iter().all(|it| *it == stated[0]), "{}", line.command);
        }
    }

    /// Loops, variables and lists of commands have no translation.
    #[test]
    fn every_line_can_be_typed_in_every_shell() {
        for sheet in Sheet::all() {
            for typed in
                worksheet::steps(sheet.text, "en").into_iter().flat_map(|step| step.commands)
            {
                let line = typed.command;
                let program = line.split(' ').next().unwrap();
                let known =
                    ["slotscope", "redis-cli", "redis-server", "printf", "mkdir", "rmdir", "rm"];
                assert!(known.contains(&program), "{line}");
                let translated = Shell::Cmd.translate(&line);
                assert!(!translated.contains(['$', ';', '*', '`']), "{line}");
                assert!(
                    !line.contains('&') && !line.contains(" {") && !line.contains("''"),
                    "{line}"
                );
                assert!(!translated.contains("printf") && !translated.contains("grep"), "{line}");
            }
        }
    }

    #[test]
    fn a_sheet_is_found_by_name_or_id() {
        assert_eq!(Sheet::find("failover").unwrap().id, "09");
        assert_eq!(Sheet::find("9").unwrap().id, "09");
        assert_eq!(Sheet::find("09").unwrap().id, "09");
        assert!(Sheet::find("99").is_err() && Sheet::find("nine").is_err());
    }
}
