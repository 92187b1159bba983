//! The lab sheets: each lesson's steps for real servers, on the terminal.
//!
//! They are compiled in from `tutorial/lessons/*/hands.txt`, the same text that the page shows and a
//! test types. `ports.rs` moves them to one student's ports; `position.rs` says how far somebody has come, by the
//! `conditions.rs` of each step on their `servers.rs`; `verify.rs` tells that to the student, `progress.rs` to the teacher.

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
    WorksheetStep,
    lesson::embedded::{SHEETS, TITLES},
};

pub(crate) use self::verify::{VerifyArgs, run as verify};
use self::{
    ports::{BUS_OFFSET, COUNT, FIRST, Ports},
    position::StudentSheet,
    programs::Programs,
};
use crate::{
    lang::Lang,
    platform::{
        net::{is_airplay_port, is_free},
        process::find_program,
    },
    processes::login::USUAL_FOLDER,
    shell::Shell,
    terminal::say,
};

/// The steps of a lesson for real servers.
#[derive(Clone, Copy, Debug)]
struct Sheet {
    /// The number of its lesson: `09`.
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
        Self { programs: Programs::here(), shell: shell.unwrap_or_else(Shell::here) }
    }

    fn line(self, command: &str) -> String {
        self.shell.translate(&self.programs.line(command))
    }
}

#[derive(Args, Clone, Debug)]
pub(crate) struct SheetArgs {
    /// Number of the lesson; without it, all titles are listed.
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
    /// All of them, in the order of lessons.
    fn all() -> impl Iterator<Item = Self> {
        SHEETS.iter().map(|&(id, text)| Self { id, text })
    }

    /// The sheet of a lesson: `9`, `09`.
    fn of(lesson: &str) -> anyhow::Result<Self> {
        let found = Self::all().find(|sheet| sheet.id.parse() == lesson.parse::<u8>());
        found.with_context(|| format!("no sheet for lesson {lesson}: `slotscope sheet` lists them"))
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
    let of = |lang: Lang| TITLES.iter().find(|it| (it.0, it.1) == (lesson, lang.tag()));
    of(lang).or_else(|| of(Lang::En)).map_or("", |it| it.2)
}

/// Prints a sheet, or the list of them.
pub(crate) fn run(args: &SheetArgs) -> anyhow::Result<()> {
    let lang = args.lang.unwrap_or_else(Lang::here);
    let Some(lesson) = &args.lesson else {
        list(lang, args.port);
        return Ok(());
    };
    let sheet = &Sheet::of(lesson)?;
    let (title, ports) = (sheet.title(lang), Ports::of(sheet, args.port));
    let option = ports.option();
    say(&format!("{}  {title}\n", lang.pick("Lesson", "课程").to_owned() + " " + sheet.id));
    say(lang.pick(
        "In an empty folder, type what follows each $. After → you see the important part of the output. If it is \
         not there yet, wait a few seconds and type the line again.",
        "在一个空文件夹里输入 $ 后面的命令。→ 后面是输出里最要紧的部分；还没出现的话，等几秒再输入一次。",
    ));
    let syntax = Syntax::new(args.shell);
    tell_setup(syntax, lang);
    let language = args.lang.map(|lang| format!(" --lang {}", lang.tag())).unwrap_or_default();
    let verify = format!("slotscope verify {}{option}{language}", sheet.id);
    say(&lang.pick(
        format!("\nIf you lose your place, `{verify}` names the next step."),
        format!("\n不知道做到哪里了，就运行 {verify}，它会说出下一步。"),
    ));
    if !sheet.has_sentinels() {
        say(&lang.pick(
            format!(
                "In a second terminal, in the same folder, `slotscope create-cluster watch{option}` shows these servers live as \
                 soon as they run."
            ),
            format!("服务器启动以后，另开一个终端，在同一个文件夹里运行 slotscope create-cluster watch{option}，可以一直看着它们。"),
        ));
    }
    if [&ports.first.to_string(), USUAL_FOLDER].iter().any(|name| Path::new(name).exists())
        || Ports::in_folder(sheet, Path::new(".")).is_some_and(|old| old != ports)
    {
        say(lang.pick(
            "\nThis folder already has servers, and the last step would delete their files. Use a new folder: `mkdir new`, then `cd new`.",
            "\n这个文件夹里已经有服务器的文件，最后一步会把它们删掉。请换一个文件夹：先运行 mkdir new，再运行 cd new。",
        ));
    }
    warn_of_taken_ports(sheet, ports, lang);
    let steps = StudentSheet::new(sheet, ports, lang).steps;
    for (n, step) in (1..).zip(&steps) {
        if n == steps.len() {
            let asks = lang.pick(
                "Before you stop them: are your servers as they should be?",
                "关掉之前，先检查一下你的服务器：",
            );
            say(&format!("\n    {asks}\n    $ {verify}"));
        }
        tell_step(n, step, syntax);
    }
    Ok(())
}

/// Which programs and which shell the lines are for, and how to make `slotscope` a command.
fn tell_setup(syntax: Syntax, lang: Lang) {
    if syntax.programs == Programs::Slotscope {
        say(lang.pick(
            "\nThis machine has no Redis 7 or newer, so the lines use `slotscope cli` and `slotscope server`. They \
             take the options of redis-cli and redis-server.",
            "\n这台机器上没有 Redis 7 或更高的版本，所以下面用 slotscope cli 和 slotscope server。\
             它们的选项和 redis-cli、redis-server 一样。",
        ));
    }
    match syntax.shell {
        Shell::Sh => {}
        Shell::Pwsh => say(lang.pick(
            "The lines are for PowerShell. For the command prompt, add --shell cmd.",
            "下面的命令适用于 PowerShell。如果用的是命令提示符（cmd），请加上 --shell cmd。",
        )),
        Shell::Cmd => say(lang.pick(
            "The lines are for the command prompt. For PowerShell, add --shell powershell.",
            "下面的命令适用于命令提示符（cmd）。如果用的是 PowerShell，请加上 --shell powershell。",
        )),
    }
    let own = env::current_exe().ok().filter(|_| find_program("slotscope").is_none());
    if let Some(folder) = own.as_deref().and_then(Path::parent) {
        say(lang.pick(
            "\n`slotscope` is not in your PATH. Type this first, in each terminal that you use:",
            "\nslotscope 不在 PATH 里。请在每个要用的终端里先输入这一行：",
        ));
        say(&format!("    $ {}", syntax.shell.add_to_path(folder)));
    }
}

fn tell_step(n: usize, step: &WorksheetStep, syntax: Syntax) {
    say(&format!("\n{n:>2}  {}", step.words));
    for typed in &step.typed {
        say(&format!("    $ {}", syntax.line(&typed.command)));
        if !typed.shows.is_empty() {
            say(&format!("    → {}", typed.shows));
        }
    }
}

/// The lines of a sheet kill and shut down whatever runs on its ports, also a neighbour's servers.
fn warn_of_taken_ports(sheet: &Sheet, ports: Ports, lang: Lang) {
    let Some(port) = ports.all().into_iter().find(|port| !is_free(*port)) else { return };
    let has_room = |first: &u16| {
        (*first..first + COUNT).all(|port| is_free(port) && is_free(port + BUS_OFFSET))
    };
    let free = (ports.first / 100 * 100 + 100..55_500).step_by(100).find(has_room);
    let line = free.map(|first| format!("slotscope sheet {} --port {first}", sheet.id));
    if let Some(line) = line.as_ref().filter(|_| is_airplay_port(port)) {
        return say(&lang.pick(
            format!("\nPort {port} is taken, on a Mac usually by AirPlay Receiver. Take other ports: {line}"),
            format!("\n端口 {port} 已被占用，在 Mac 上通常是「隔空播放接收器」。请换一组端口：{line}"),
        ));
    }
    say(&lang.pick(
        format!(
            "\nA server runs on port {port}, which this sheet may need. If it is yours, stop it first: with the \
             last line of the sheet that you began, or with `slotscope create-cluster stop`."
        ),
        format!(
            "\n端口 {port} 上已有服务器在运行，本页也可能用到这个端口。如果是你自己的，请先关掉：用上一次练习的最后一条命令，\
             或者 slotscope create-cluster stop。"
        ),
    ));
    if let Some(line) = line {
        say(&lang.pick(
            format!(
                "If it is somebody else's, these lines could change its data or stop it. Take other ports: {line}"
            ),
            format!("如果是别人的，下面的命令可能会改动它的数据，或者把它关掉。请换一组端口：{line}"),
        ));
    }
}

fn list(lang: Lang, port: Option<u16>) {
    let option = port.map(|port| format!(" --port {port}")).unwrap_or_default();
    for sheet in Sheet::all() {
        say(&format!("slotscope sheet {}{option}   {}", sheet.id, sheet.title(lang)));
    }
}

/// What can be typed once a cluster was made.
pub(crate) const HINT: &str =
    "Each lesson as a sheet of lines to type, with servers of its own: slotscope sheet";

#[cfg(test)]
mod tests {
    use slotscope_tutorial::{VerifyCondition, lesson::worksheet};

    use super::*;

    #[test]
    fn every_sheet_can_be_looked_after_in_both_languages() {
        assert!(SHEETS.len() >= 17, "{}", SHEETS.len());
        for sheet in Sheet::all() {
            let [en, zh] = ["en", "zh"].map(|lang| worksheet::steps(sheet.text, lang));
            let stays = |step: &WorksheetStep| {
                step.typed.iter().any(|typed| typed.proves == VerifyCondition::Deed)
            };
            assert!(en.iter().any(stays), "lesson {}: nothing to verify", sheet.id);
            assert_eq!(en.len(), zh.len(), "lesson {}", sheet.id);
            assert!(en.iter().zip(&zh).all(|(en, zh)| en.words != zh.words), "lesson {}", sheet.id);
            let [en, zh] = [Lang::En, Lang::Zh].map(|lang| sheet.title(lang));
            assert!(!en.is_empty() && !zh.is_empty() && en != zh, "lesson {}", sheet.id);
        }
    }

    /// Loops, variables and lists of commands have no translation.
    #[test]
    fn every_line_can_be_typed_in_every_shell() {
        for sheet in Sheet::all() {
            for typed in worksheet::steps(sheet.text, "en").into_iter().flat_map(|step| step.typed)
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
    fn lessons_are_named_by_number() {
        assert_eq!(Sheet::of("9").unwrap().id, "09");
        assert_eq!(Sheet::of("09").unwrap().id, "09");
        assert!(Sheet::of("99").is_err() && Sheet::of("nine").is_err());
    }
}
