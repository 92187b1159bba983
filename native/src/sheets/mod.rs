//! The lab sheets: each lesson's steps for real servers, on the terminal.
//!
//! They are compiled in from `tutorial/lessons/*/hands.txt`, the same text that the page shows and a
//! test types. `ports.rs` moves them to one student's ports; `stand.rs` says how far somebody has come, by the
//! `marks.rs` of each step on their `servers.rs`; `verify.rs` tells that to the student, `progress.rs` to the teacher.

mod lang;
mod marks;
mod ports;
mod programs;
pub(crate) mod progress;
mod servers;
mod stand;
mod verify;

use std::path::Path;

use anyhow::Context as _;
use clap::Args;
use slotscope_tutorial::Step;

pub(crate) use self::{
    lang::{Lang, worded},
    verify::{VerifyArgs, run as verify},
};
use self::{
    ports::{BUS_OFFSET, COUNT, FIRST, Ports},
    programs::Programs,
    stand::Course,
};
use crate::{processes::is_free, terminal::say};

/// A sheet as `build.rs` found it.
#[derive(Debug)]
struct Sheet {
    /// The number of its lesson: `09`.
    id: &'static str,
    text: &'static str,
}

/// All of them, in the order of lessons.
static SHEETS: &[Sheet] = include!(concat!(env!("OUT_DIR"), "/sheets.rs"));

/// The number, the language and the title of each lesson, also of those without a sheet.
static TITLES: &[(&str, &str, &str)] = include!(concat!(env!("OUT_DIR"), "/titles.rs"));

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
}

impl Sheet {
    /// The sheet of a lesson: `9`, `09`.
    fn of(lesson: &str) -> anyhow::Result<&'static Self> {
        let found = SHEETS.iter().find(|sheet| sheet.id.parse() == lesson.parse::<u8>());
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
    let sheet = Sheet::of(lesson)?;
    let (title, ports) = (sheet.title(lang), Ports::of(sheet, args.port));
    let option = ports.option();
    say(&format!("{}  {title}\n", lang.pick("Lesson", "课程").to_owned() + " " + sheet.id));
    say(lang.pick(
        "Type this in an empty folder. After → you see the important part of the output. If it is \
         not there yet, wait a few seconds and type the line again.",
        "在一个空文件夹里输入下面的命令。→ 后面是输出里最要紧的部分；还没出现的话，等几秒再输入一次。",
    ));
    let verify = format!("slotscope verify {}{option}", sheet.id);
    say(&lang.pick(
        format!("If you lose your place, `{verify}` names the next step."),
        format!("不知道做到哪里了，就运行 {verify}，它会说出下一步。"),
    ));
    if !sheet.has_sentinels() {
        say(&lang.pick(
            format!(
                "In a second terminal, `slotscope create-cluster watch{option}` shows these servers live as \
                 soon as they run."
            ),
            format!("服务器启动以后，在另一个终端里运行 slotscope create-cluster watch{option}，可以一直看着它们。"),
        ));
    }
    if Path::new(&ports.first.to_string()).exists()
        || Ports::in_folder(sheet, Path::new(".")).is_some_and(|old| old != ports)
    {
        say(lang.pick(
            "\nThis folder still has servers of an earlier sheet. Use a new one: `mkdir new && cd new` first.",
            "\n这个文件夹里还有上一次练习的服务器文件，会混在一起。请先运行 mkdir new && cd new。",
        ));
    }
    let programs = Programs::here();
    if programs == Programs::Missing {
        say(lang.pick(
            "\nThere is no Redis on this machine. Let this program replace it:",
            "\n这台机器上没有 Redis，可以用本程序代替：",
        ));
        say(
            "    $ for name in redis-server redis-sentinel redis-cli; do ln -s \"$(command -v slotscope)\" $name; done",
        );
        say("    $ PATH=\"$PWD:$PATH\"");
    }
    warn_of_taken_ports(sheet, ports, lang);
    let steps = Course::new(sheet, ports, lang).steps;
    for (n, step) in (1..).zip(&steps) {
        if n == steps.len() {
            let asks = lang.pick(
                "Before you stop them: is your cluster as it should be?",
                "关掉之前，先检查一下你的集群：",
            );
            say(&format!("\n    {asks}\n    $ {verify}"));
        }
        tell_step(n, step, programs);
    }
    if programs == Programs::Missing {
        say("    $ rm redis-server redis-sentinel redis-cli");
    }
    Ok(())
}

fn tell_step(n: usize, step: &Step, programs: Programs) {
    say(&format!("\n{n:>2}  {}", step.words));
    for typed in &step.typed {
        say(&format!("    $ {}", programs.line(&typed.command)));
        if !typed.shows.is_empty() {
            say(&format!("    → {}", typed.shows));
        }
    }
}

/// The lines of a sheet kill and shut down whatever runs on its ports, also a neighbour's servers.
fn warn_of_taken_ports(sheet: &Sheet, ports: Ports, lang: Lang) {
    let Some(port) = ports.all().into_iter().find(|port| !is_free(*port)) else { return };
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
    let has_room = |first: &u16| {
        (*first..first + COUNT).all(|port| is_free(port) && is_free(port + BUS_OFFSET))
    };
    if let Some(first) = (ports.first / 100 * 100 + 100..55_500).step_by(100).find(has_room) {
        let line = format!("slotscope sheet {} --port {first}", sheet.id);
        say(&lang.pick(
            format!(
                "If it is somebody else's, these lines would stop it. Take other ports: {line}"
            ),
            format!("如果是别人的，下面的命令会把它关掉。请换一组端口：{line}"),
        ));
    }
}

fn list(lang: Lang, port: Option<u16>) {
    let option = port.map(|port| format!(" --port {port}")).unwrap_or_default();
    for sheet in SHEETS {
        say(&format!("slotscope sheet {}{option}   {}", sheet.id, sheet.title(lang)));
    }
}

/// What can be typed once a cluster was made.
pub(crate) const HINT: &str =
    "Each lesson as a sheet of lines to type, with servers of its own: slotscope sheet";

#[cfg(test)]
mod tests {
    use slotscope_tutorial::{Proof, hands};

    use super::*;

    #[test]
    fn every_sheet_can_be_looked_after_in_both_languages() {
        assert!(SHEETS.len() >= 17, "{}", SHEETS.len());
        for sheet in SHEETS {
            let [en, zh] = ["en", "zh"].map(|lang| hands::steps(sheet.text, lang));
            let stays = |step: &Step| step.typed.iter().any(|typed| typed.proves == Proof::Deed);
            assert!(en.iter().any(stays), "lesson {}: nothing to verify", sheet.id);
            assert_eq!(en.len(), zh.len(), "lesson {}", sheet.id);
            assert!(en.iter().zip(&zh).all(|(en, zh)| en.words != zh.words), "lesson {}", sheet.id);
            let [en, zh] = [Lang::En, Lang::Zh].map(|lang| sheet.title(lang));
            assert!(!en.is_empty() && !zh.is_empty() && en != zh, "lesson {}", sheet.id);
        }
    }

    #[test]
    fn lessons_are_named_by_number() {
        assert_eq!(Sheet::of("9").unwrap().id, "09");
        assert_eq!(Sheet::of("09").unwrap().id, "09");
        assert!(Sheet::of("99").is_err() && Sheet::of("nine").is_err());
    }
}
