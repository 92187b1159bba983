//! `slotscope drill`: an alert, a terminal, and a judge.
//!
//! The drill, its judge and its words are `slotscope_tutorial::drill`, as in the page. Here is which drill is
//! meant and what is printed around it; `simulated` plays it in a world, `real` on processes.

#[cfg_attr(windows, path = "real_windows.rs")]
mod real;
mod simulated;

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context as _, Result, bail, ensure};
use clap::Args;
use slotscope_tutorial::drill::{
    Debrief, Drill, Folder, Messages, Source, Step, Variant, clock, of_month, pasted_outage,
};

pub(crate) use self::real::tool;
use crate::{
    lang::Lang,
    terminal::{columns, print, say},
};

pub(crate) const EXAMPLES: &str = "\
Examples:
  slotscope drill                         the list
  slotscope drill 01                      on six real processes, in your own shell
  slotscope drill 01 --program redis-server --port 7100
  slotscope drill 08 --simulated          in a simulated cluster, whose clock stands while you think
  slotscope drill month                   the drill of this month, the same for everybody
  slotscope drill ./my-drill              a folder of your own
  slotscope drill --own nodes.txt --died 7002,7005
                                          your last outage, from what CLUSTER NODES printed";

/// No file of a drill is larger.
const FILE_MAX: u64 = 1 << 20;

#[derive(Args, Debug)]
pub(crate) struct DrillArgs {
    /// A number from the list, `month`, or a folder.
    #[arg(conflicts_with = "own")]
    name: Option<String>,
    /// Play in a simulated cluster: no processes, and the clock stands while you think.
    #[arg(long)]
    simulated: bool,
    #[command(flatten)]
    real: RealArgs,
    /// Another cause behind the same alert: 1 or 2; 0 is the first one.
    #[arg(long)]
    twist: Option<String>,
    /// Deal out the ports anew; the same number gives the same drill.
    #[arg(long)]
    seed: Option<u32>,
    /// Your own outage: a file with what CLUSTER NODES printed. It is simulated.
    #[arg(long, value_name = "FILE")]
    own: Option<PathBuf>,
    /// The servers that died in it, by address, host name, port or node ID; a host stands for all of its servers.
    #[arg(long, requires = "own", value_delimiter = ',', value_name = "SERVERS")]
    died: Vec<String>,
    /// They cannot be started again.
    #[arg(long, requires = "own")]
    for_good: bool,
    /// Print the run as a post-mortem in Markdown at the end.
    #[arg(long)]
    post_mortem: bool,
    /// The language [default: that of the terminal].
    #[arg(long)]
    lang: Option<Lang>,
}

/// What only a drill on processes asks for.
#[derive(Args, Debug)]
struct RealArgs {
    /// Run this server instead of Slotscope's own: `redis-server`, `valkey-server`, or a path.
    #[arg(long, conflicts_with_all = ["simulated", "own"])]
    program: Option<String>,
    /// The port of the first server [default: 7000].
    #[arg(long, conflicts_with = "own", value_parser = clap::value_parser!(u16).range(1024..=54_000))]
    port: Option<u16>,
    /// The drill makes its folder in this one, and removes it at the end [default: the temporary folder].
    #[arg(long, conflicts_with_all = ["simulated", "own"])]
    dir: Option<PathBuf>,
}

pub(crate) fn run(args: &DrillArgs) -> Result<()> {
    let words = Messages(args.lang.unwrap_or_else(Lang::here).listed());
    let drill = match (&args.own, &args.name) {
        (Some(file), _) => own_outage(args, file, words)?,
        (None, Some(name)) => {
            let (folder, variant) = chosen(args, name, words)?;
            Drill::read(&folder, &variant, words.0)?
        }
        (None, None) => return list(words),
    };
    if !args.simulated && args.own.is_none() {
        match real::lack(&drill.script) {
            None => return real::play(drill, &args.real, args.post_mortem),
            Some(lack) => say(&words.say(lack)),
        }
    }
    simulated::play(drill, args.post_mortem)
}

fn list(words: Messages) -> Result<()> {
    let headings = ["drill", "level", "minutes", "lessons", "runs-on", "alert"];
    let mut rows = vec![headings.map(|name| words.say(&format!("list-head.{name}"))).to_vec()];
    for folder in Folder::shelf() {
        let Drill { script, story, .. } = Drill::read(&folder, &Variant::default(), words.0)?;
        let place = if real::lack(&script).is_none() { "list-real" } else { "list-simulated" };
        let mut lessons = script.lessons;
        lessons.sort();
        let (level, minutes) = (script.level.to_string(), script.minutes.to_string());
        rows.push(vec![
            folder.number().into(),
            level,
            minutes,
            lessons.join(" "),
            words.say(place),
            story.alert,
        ]);
    }
    print(&columns(&rows));
    say(&format!("\n{}\n{}", words.say("list-foot"), words.say("list-programs")));
    Ok(())
}

fn chosen(args: &DrillArgs, name: &str, words: Messages) -> Result<(Folder, Variant)> {
    let today = jiff::Zoned::now();
    let month = || of_month(today.year().unsigned_abs(), today.month().unsigned_abs());
    let ours = if name == "month" {
        month()
    } else {
        Folder::named(name).map(|it| (it, Variant::default()))
    };
    let (folder, mut variant) = match ours {
        Some(ours) => ours,
        None if Path::new(name).is_dir() => (read_folder(Path::new(name))?, Variant::default()),
        None => bail!(words.with("no-such-name", &[("name", &name)])),
    };
    if let Some(twist) = &args.twist {
        // A number does not give the cause away.
        let twists = Drill::read(&folder, &Variant::default(), words.0)?.script.twists;
        let counted = twist.parse().ok().and_then(|n: usize| twists.get(n.checked_sub(1)?));
        let found = counted.or_else(|| twists.iter().find(|known| *known == twist));
        let id = if twists.is_empty() { "no-twists" } else { "no-such-twist" };
        ensure!(
            found.is_some() || twist == "0",
            words.with(id, &[("name", twist), ("n", &twists.len())])
        );
        variant.twist = found.cloned();
    }
    variant.seed = args.seed.unwrap_or(variant.seed);
    variant.first_port = args.real.port;
    Ok((folder, variant))
}

fn read_folder(path: &Path) -> Result<Folder> {
    let mut files = Vec::new();
    for entry in fs::read_dir(path).with_context(|| format!("cannot list {}", path.display()))? {
        let file = entry?.path();
        let is_text =
            |end: &std::ffi::OsStr| ["txt", "md", "run"].iter().any(|known| end == *known);
        if let Some(name) = file.file_name().filter(|_| file.extension().is_some_and(is_text)) {
            files.push((name.to_string_lossy().into_owned(), read_text(&file)?));
        }
    }
    Ok(Folder {
        id: path.display().to_string().trim_end_matches(std::path::is_separator).into(),
        files,
    })
}

fn read_text(file: &Path) -> Result<String> {
    let cannot = || format!("cannot read {}", file.display());
    let size = fs::metadata(file).with_context(cannot)?.len();
    ensure!(size <= FILE_MAX, "{} is larger than a megabyte", file.display());
    let bytes = fs::read(file).with_context(cannot)?;
    crate::server::decode_text(&bytes).with_context(|| format!("{} is not text", file.display()))
}

fn own_outage(args: &DrillArgs, file: &Path, words: Messages) -> Result<Drill> {
    let nodes = read_text(file)?;
    let (servers, remarks) = pasted_outage::servers(&nodes, words.0)?;
    remarks.iter().for_each(|remark| say(remark));
    let called = |it: &pasted_outage::Candidate| {
        if it.name.is_empty() { it.port.to_string() } else { it.name.clone() }
    };
    let known =
        || format!("--died takes: {}", servers.iter().map(called).collect::<Vec<_>>().join(","));
    let ports = |name: &String| {
        let mut found = pasted_outage::named(&nodes, name, words.0)?;
        if found.is_empty() {
            // Where each server has a port of its own, the host before it may be any.
            let is_meant = |it: &&pasted_outage::Candidate| {
                it.name.is_empty() && name.rsplit(':').next() == Some(&it.port.to_string())
            };
            found.extend(servers.iter().filter(is_meant).map(|it| it.port));
        }
        ensure!(!found.is_empty(), "{name} is not in {}; {}", file.display(), known());
        let is_shared_port = found.len() > 1 && name.parse::<u16>().is_ok();
        ensure!(!is_shared_port, "{} servers have the port {name}; {}", found.len(), known());
        Ok(found)
    };
    ensure!(!args.died.is_empty(), "say what died; {}", known());
    let died = args
        .died
        .iter()
        .filter(|name| !name.is_empty())
        .map(ports)
        .collect::<Result<Vec<_>>>()?
        .concat();
    let outage = pasted_outage::Outage { nodes, died, is_for_good: args.for_good };
    Ok(pasted_outage::drill(&outage, words.0)?)
}

/// The alert, what other teams say, and where the servers stand.
fn alert(drill: &Drill) -> String {
    let Drill { story, script, .. } = drill;
    let head = format!("\n{}  {}\n{}\n", clock(script.open), story.from, story.alert);
    let context: String = story.context.iter().map(|line| format!("{line}\n")).collect();
    let ports = |ports: &[u16]| ports.iter().map(u16::to_string).collect::<Vec<_>>().join(" ");
    let machines = script.machines.iter().map(|it| format!("{}: {}", it.name, ports(&it.ports)));
    format!("{head}\n{context}\n{}\n", machines.collect::<Vec<_>>().join("   "))
}

fn tell_alert(drill: &Drill) {
    say(&alert(drill));
}

/// The verdict with its reasons, the numbers, and what was wrong.
fn tell_verdict(drill: &Drill, headline: &str, findings: &[String], numbers: &[(String, String)]) {
    let Drill { story, words, .. } = drill;
    say(&format!("\n== {headline} =="));
    findings.iter().for_each(|line| say(line));
    say("");
    for (name, what) in numbers {
        say(&words.with("pair", &[("name", name), ("what", what)]));
    }
    let was_hit = numbers.iter().any(|(name, _)| *name == words.say("same-blow"));
    story.again.iter().filter(|_| was_hit).for_each(|line| say(&format!("({line})")));
    say(&format!("\n== {} ==", story.title));
    story.cause.iter().chain(&story.repair).for_each(|line| say(line));
    if let Some(lesson) = &drill.script.explained_in {
        say(&words.count("lesson-explains", lesson.trim_start_matches('0')));
    }
    if !story.procedures.is_empty() {
        say(&format!("\n== {} ==\n{}", words.say("head-procedures"), words.say("procedures-how")));
        story.procedures.iter().for_each(|procedure| say(&procedure.how_to_read(*words)));
    }
}

/// Each deed with its price.
fn tell_prices(debrief: &Debrief) {
    let words = debrief.session.drill().words;
    if !debrief.prices.is_empty() {
        say(&format!("\n== {} ==", words.say("head-prices")));
    }
    for price in &debrief.prices {
        let entry = &debrief.session.entries()[price.entry];
        if let Step::Line(line) = &entry.step {
            say(&format!("{}  {line}", clock(entry.at)));
        }
        price.say(words).iter().for_each(|(what, _)| say(&format!("          {what}")));
    }
    if debrief.prices.len() > 1 {
        say(&format!("({})", words.say("prices-how")));
    }
    if let Some(turn) = debrief.turn().filter(|turn| turn.entry.is_some()) {
        say(&words.with("lost-from", &[("time", &clock(turn.at))]));
    }
}

/// The address that opens a run in the page; a folder of one's own is not there.
fn link(debrief: &Debrief) -> Option<String> {
    let recording = debrief.session.recording(true);
    let name = match &recording.source {
        Source::Folder(id) => Folder::named(id)?.number().to_owned(),
        Source::Own(_) => "own".into(),
    };
    Some(format!(
        "http://127.0.0.1:{}/#/drills/{name}?run={}",
        crate::commands::lab::PORT,
        recording.packed()
    ))
}

/// What can be done next.
fn tell_ways_on(drill: &Drill, link: Option<&str>) {
    say("");
    if let (Some(variant), Source::Folder(id)) = (drill.other_cause(), &drill.source) {
        let name = Folder::named(id).map_or_else(|| id.clone(), |folder| folder.number().into());
        let twist = drill.script.twists.iter().position(|one| Some(one) == variant.twist.as_ref());
        let twist = twist.map_or(0, |at| at + 1);
        let line = format!("slotscope drill {name} --twist {twist} --seed {}", variant.seed);
        say(&drill.words.with("other-cause", &[("line", &line)]));
    }
    link.iter().for_each(|link| say(&drill.words.with("link", &[("link", link)])));
}
