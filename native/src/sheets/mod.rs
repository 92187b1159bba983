//! The lab sheets: each lesson's steps for real servers, on the terminal.
//!
//! They are compiled in from `tutorial/lessons/*/hands.txt`, the same text that the page shows and a
//! test types.

mod lang;
mod verify;

use std::{
    env,
    net::{Ipv4Addr, TcpListener},
    path::Path,
};

use anyhow::Context as _;
use clap::Args;
use slotscope_tutorial::hands;

pub(crate) use self::{
    lang::{Lang, worded},
    verify::{VerifyArgs, run as verify},
};
use crate::terminal::say;

/// A sheet as `build.rs` found it.
#[derive(Debug)]
struct Sheet {
    /// The number of its lesson: `09`.
    id: &'static str,
    /// Its title in each language that the lesson is written in.
    titles: &'static [(&'static str, &'static str)],
    text: &'static str,
}

/// All of them, in the order of lessons.
static SHEETS: &[Sheet] = include!(concat!(env!("OUT_DIR"), "/sheets.rs"));

#[derive(Args, Clone, Debug)]
pub(crate) struct SheetArgs {
    /// Number of the lesson; without it, all titles are listed.
    lesson: Option<String>,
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
        let of = |lang: &str| self.titles.iter().find(|(of, _)| *of == lang);
        of(lang.tag()).or_else(|| of(Lang::En.tag())).map_or("", |(_, title)| title)
    }

    /// The port of its first server: sentinels watch one at the port that Redis has by itself.
    fn first_port(&self) -> u16 {
        if self.has_sentinels() { 6379 } else { 7000 }
    }

    fn has_sentinels(&self) -> bool {
        self.text.contains("sentinel monitor")
    }
}

/// The title of a lesson.
pub(crate) fn title(lesson: &str, lang: Lang) -> &'static str {
    Sheet::of(lesson).map_or("", |sheet| sheet.title(lang))
}

/// Prints a sheet, or the list of them.
pub(crate) fn run(args: &SheetArgs) -> anyhow::Result<()> {
    let lang = args.lang.unwrap_or_else(Lang::here);
    let Some(lesson) = &args.lesson else {
        list(lang);
        return Ok(());
    };
    let sheet = Sheet::of(lesson)?;
    let title = sheet.title(lang);
    say(&format!("{}  {title}\n", lang.pick("Lesson", "课程").to_owned() + " " + sheet.id));
    say(lang.pick(
        "Type this in an empty folder. After → you see the important part of the output. If it is \
         not there yet, wait a few seconds and type the line again.",
        "在一个空文件夹里输入下面的命令。→ 后面是输出里最要紧的部分；还没出现的话，等几秒再输入一次。",
    ));
    if !sheet.has_sentinels() {
        say(lang.pick(
            "In a second terminal, `slotscope create-cluster watch` shows these servers live as soon as \
             they run.",
            "服务器启动以后，在另一个终端里运行 slotscope create-cluster watch，可以一直看着它们。",
        ));
    }
    if Path::new("7000").exists() {
        say(lang.pick(
            "\nThis folder still has servers of an earlier sheet. Use a new one: `mkdir new && cd new` first.",
            "\n这个文件夹里还有上一次练习的服务器文件，会混在一起。请先运行 mkdir new && cd new。",
        ));
    }
    let stands_in = !has_redis();
    if stands_in {
        say(lang.pick(
            "\nThere is no Redis on this machine. Let this program replace it:",
            "\n这台机器上没有 Redis，可以用本程序代替：",
        ));
        say(
            "    $ for name in redis-server redis-sentinel redis-cli; do ln -s \"$(command -v slotscope)\" $name; done",
        );
        say("    $ PATH=\"$PWD:$PATH\"");
    }
    let port = sheet.first_port();
    if TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_err() {
        say(&lang.pick(
            format!(
                "\nA server runs on port {port}, where this sheet starts one of its own. Stop the old ones \
                 first: with the last line of the sheet that you began, or with `slotscope create-cluster stop`."
            ),
            format!(
                "\n端口 {port} 上已有服务器在运行，本页也要在那里启动一台。请先关掉旧的：用上一次练习的最后一条命令，\
                 或者 slotscope create-cluster stop。"
            ),
        ));
    }
    let steps = hands::steps(sheet.text, lang.tag());
    for (n, step) in (1..).zip(&steps) {
        if n == steps.len() {
            let asks = lang.pick(
                "Before you stop them: is your cluster as it should be?",
                "关掉之前，先检查一下你的集群：",
            );
            say(&format!("\n    {asks}\n    $ slotscope verify {}", sheet.id));
        }
        say(&format!("\n{n:>2}  {}", step.words));
        for typed in &step.typed {
            say(&format!("    $ {}", typed.command));
            if !typed.shows.is_empty() {
                say(&format!("    → {}", typed.shows));
            }
        }
    }
    if stands_in {
        say("    $ rm redis-server redis-sentinel redis-cli");
    }
    Ok(())
}

/// Whether the sheets' two programs can be run by their names.
fn has_redis() -> bool {
    let path = env::var_os("PATH").unwrap_or_default();
    let is_there = |name: &str| env::split_paths(&path).any(|folder| folder.join(name).is_file());
    is_there("redis-server") && is_there("redis-cli")
}

fn list(lang: Lang) {
    for sheet in SHEETS {
        say(&format!("slotscope sheet {}   {}", sheet.id, sheet.title(lang)));
    }
}

/// What can be typed once a cluster was made.
pub(crate) const HINT: &str =
    "Each lesson as a sheet of lines to type, with servers of its own: slotscope sheet";

#[cfg(test)]
mod tests {
    use slotscope_tutorial::Proof;

    use super::*;

    #[test]
    fn every_sheet_can_be_looked_after_in_both_languages() {
        assert!(SHEETS.len() >= 17, "{}", SHEETS.len());
        for sheet in SHEETS {
            let [en, zh] = ["en", "zh"].map(|lang| hands::steps(sheet.text, lang));
            let stays = |step: &slotscope_tutorial::Step| {
                step.typed.iter().any(|typed| typed.proves == Proof::Deed)
            };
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
