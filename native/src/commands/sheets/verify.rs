//! `slotscope verify 09`: how far are the running servers on the sheet of lesson 9, and which step comes next?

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
    servers::Servers,
    tell_step,
};
use crate::lang::Lang;
use crate::{client::connection::here, terminal::say};

/// A replica says once a second how far it is, and a failover needs a moment, too: so long the results
/// of a finished sheet are asked for again.
const PATIENCE: Duration = Duration::from_secs(3);
const PAUSE: Duration = Duration::from_millis(200);

#[derive(Args, Clone, Debug)]
pub(crate) struct VerifyArgs {
    /// Number of the lesson.
    lesson: String,
    /// Port of your first server [default: that of the servers in this folder, or as in the sheet].
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..FIRST.end))]
    port: Option<u16>,
    /// Language of the answers [default: that of this terminal].
    #[arg(long)]
    lang: Option<Lang>,
}

/// Names the next step; true if that is the last one, which stops the servers.
pub(crate) fn run(args: &VerifyArgs) -> anyhow::Result<bool> {
    let lang = args.lang.unwrap_or_else(Lang::here);
    let sheet = &Sheet::of(&args.lesson)?;
    let folder = Path::new(".");
    let own = Ports::in_folder(sheet, folder);
    let ports = own.filter(|_| args.port.is_none()).unwrap_or_else(|| Ports::of(sheet, args.port));
    let course = StudentSheet::new(sheet, ports, lang);
    let until = Instant::now() + PATIENCE;
    let (stand, mut servers) = loop {
        let mut servers = Servers::look(ports);
        let stand = course.stand(&mut servers);
        if !matches!(stand, Position::Lacks(_)) || Instant::now() > until {
            break (stand, servers);
        }
        thread::sleep(PAUSE);
    };
    match stand {
        Position::Nobody => tell_nobody(&course, position::note(sheet, folder).exists(), lang),
        Position::After(done) => match course.forgotten(done, &servers).first() {
            Some(port) => tell_astray(&course, *port, lang),
            None => {
                tell_done(&course, done, lang);
                say(&format!("    {}", servers.told(lang)));
                tell_next(&course, done, lang);
            }
        },
        Position::Lacks(step) => {
            tell_outcomes(&course, &mut servers, lang);
            say(&lang.pick(
                format!("\nNext: step {step}, whose result is missing. Some take a few seconds: try again."),
                format!("\n下一步：第 {step} 步，还看不到它的结果。有的要等几秒，可以再试一次。"),
            ));
            tell_step(step, course.step(step), Syntax::new(None));
        }
        Position::Finished => {
            tell_outcomes(&course, &mut servers, lang);
            say(lang.pick(
                "\nYour cluster is as the sheet leaves it.",
                "\n你的集群和本页做完后的样子一致。",
            ));
            if own == Some(ports) {
                leave_note(&position::note(sheet, folder), lang);
            }
            tell_next(&course, course.end(), lang);
        }
    }
    Ok(stand == Position::Finished)
}

fn tell_nobody(course: &StudentSheet, was_finished: bool, lang: Lang) {
    let first = here(course.ports.first);
    say(&lang.pick(
        format!("✗ {first} does not answer, and no other server of this sheet does."),
        format!("✗ {first} 没有回答，本页的其他服务器也没有。"),
    ));
    if was_finished {
        return say(lang.pick(
            "You have finished this sheet in this folder before. To do it again, begin with step 1.",
            "你在这个文件夹里做完过这一页。想再做一遍，就从第 1 步开始。",
        ));
    }
    if course.ports.option().is_empty() {
        say(lang.pick(
            "If yours are on other ports, name the first one with --port.",
            "如果你用的是别的端口，请用 --port 写出第一个。",
        ));
    }
    if let Some(pause) = course.pause() {
        let next = pause + 1;
        say(&lang.pick(
            format!("If you have just stopped them in step {pause}, continue with step {next}."),
            format!("如果你刚在第 {pause} 步关掉了它们，请接着做第 {next} 步。"),
        ));
    }
    tell_next(course, 0, lang);
}

/// The others may have replaced a frozen server meanwhile, and then no later step shows what it should.
fn tell_astray(course: &StudentSheet, port: u16, lang: Lang) {
    let last = course.steps.len();
    say(&lang.pick(
        format!(
            "✗ {port} is still frozen, so a step was skipped, and the cluster may have gone on without it.\n\
             Stop the servers with step {last}, and begin again in an empty folder."
        ),
        format!(
            "✗ {port} 还冻结着，说明跳过了一步，集群可能已经撇下它继续运行了。\n\
             请用第 {last} 步关掉服务器，再到一个空文件夹里重新开始。"
        ),
    ));
}

fn tell_done(course: &StudentSheet, done: usize, lang: Lang) {
    let all = course.steps.len();
    say(&match done {
        0 => lang
            .pick(
                "✗ These servers are not as any step leaves them.",
                "✗ 这些服务器和哪一步做完后的样子都不一致。",
            )
            .into(),
        _ => lang.pick(
            format!("✓ The last step whose result is there is step {done} of {all}."),
            format!("✓ 能看到结果的最后一步是第 {done} 步，一共 {all} 步。"),
        ),
    });
}

fn tell_next(course: &StudentSheet, done: usize, lang: Lang) {
    let next = course.after(done);
    let (first, last) = (next.start(), next.end());
    say(&if first == last {
        lang.pick(format!("\nNext: step {first}."), format!("\n下一步：第 {first} 步。"))
    } else {
        lang.pick(
            format!("\nNext: steps {first} to {last}. Only step {last} leaves a trace on the servers, so skip what you have done."),
            format!("\n下一步：第 {first} 到 {last} 步。只有第 {last} 步会在服务器上留下痕迹，做过的可以跳过。"),
        )
    });
    next.for_each(|n| tell_step(n, course.step(n), Syntax::new(None)));
}

fn tell_outcomes(course: &StudentSheet, servers: &mut Servers, lang: Lang) {
    for Outcome { step, typed, said, holds } in course.outcomes(1..=course.end(), servers) {
        // A cluster on which nobody has done anything is well, too: that earns no tick.
        if holds && typed.proves == VerifyCondition::Health {
            continue;
        }
        let wanted = &typed.shows;
        say(&format!("{} {}", if holds { "✓" } else { "✗" }, course.step(step).words));
        say(&format!("    $ {}", Syntax::new(None).line(&typed.command)));
        if holds {
            say(&format!("    {wanted}"));
            continue;
        }
        let said = said.unwrap_or_else(|port| {
            format!("{} {}", here(port), lang.pick("does not answer", "没有回答"))
        });
        say(&format!("    {} {wanted}", lang.pick("should show:", "应该看到：")));
        let shown = Some(nearest(&said, wanted)).filter(|line| !line.is_empty());
        let shown = shown.unwrap_or(lang.pick("(nothing)", "（空）"));
        say(&format!("    {} {shown}", lang.pick("shows:", "实际看到：")));
    }
}

/// A folder that cannot be written to takes nothing from the result.
fn leave_note(file: &Path, lang: Lang) {
    let (name, time) = (file.display(), Zoned::now().strftime("%Y-%m-%d %H:%M\n").to_string());
    say(&match fs::write(file, time) {
        Ok(()) => lang.pick(
            format!("That is noted in {name}, for when the servers are gone."),
            format!("已记在 {name} 里，关掉服务器以后也查得到。"),
        ),
        Err(error) => lang.pick(
            format!("That could not be noted in {name}. ({error})"),
            format!("没能记到 {name} 里。原因：{error}"),
        ),
    });
}

/// The line of an answer that speaks of what was wanted: `cluster_state:fail`; else the first one.
fn nearest<'a>(said: &'a str, wanted: &str) -> &'a str {
    let name = wanted.split_once([':', '=']).map_or(wanted, |(name, _)| name);
    let line = said.lines().find(|line| line.contains(name)).or_else(|| said.lines().next());
    line.unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_line_in_question_is_shown() {
        let said = "cluster_enabled:1\ncluster_state:fail\n";
        assert_eq!(nearest(said, "cluster_state:ok"), "cluster_state:fail");
        assert_eq!(
            nearest("# Replication\nslave0:port=7003,lag=9", "lag=0"),
            "slave0:port=7003,lag=9"
        );
        assert_eq!(nearest("master\n26486\n", "slave"), "master");
        assert_eq!(nearest("", "slave"), "");
    }
}
