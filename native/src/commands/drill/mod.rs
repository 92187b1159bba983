//! `slotscope drill`: an alert, a terminal, and a judge.
//!
//! The drills, the judge and the messages are in `slotscope_tutorial::drill`, which the page uses
//! too. This module selects a drill. `simulated` plays it in the simulator, `real` on processes,
//! and `output` prints the alert and the debrief.

mod output;
#[cfg_attr(windows, path = "real_windows.rs")]
mod real;
mod simulated;

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context as _, Result, bail, ensure};
use clap::Args;
use slotscope_tutorial::{
    course,
    drill::{Drill, Folder, Messages, Variant, monthly_drill, pasted_outage},
};

pub(crate) use self::real::tool;
use crate::{
    lang::Lang,
    terminal::{format_columns, print, print_line},
};

pub(crate) const EXAMPLES: &str = "\
Examples:
  slotscope drill                         the list
  slotscope drill 01                      on six real processes, in your own shell
  slotscope drill 01 --program redis-server --port 7100
  slotscope drill 08 --simulated          in a simulated cluster, whose clock is stopped while you think
  slotscope drill month                   the drill of this month, the same for everybody
  slotscope drill ./my-drill              a folder of your own
  slotscope drill --own nodes.txt --died 7002,7005
                                          your last outage, from what CLUSTER NODES printed";

/// The maximum size of a drill's file, in bytes.
const FILE_MAX: u64 = 1 << 20;

#[derive(Args, Debug)]
pub(crate) struct DrillArgs {
    /// A number from the list, `month`, or a folder.
    #[arg(conflicts_with = "own")]
    name: Option<String>,
    /// Play in a simulated cluster: no processes, and the clock is stopped while you think.
    #[arg(long)]
    simulated: bool,
    #[command(flatten)]
    real: RealArgs,
    /// Another cause behind the same alert: 1 or 2; 0 is the first one.
    #[arg(long)]
    twist: Option<String>,
    /// Shuffle the ports; the same number gives the same drill.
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
    let messages = Messages(args.lang.unwrap_or_else(Lang::detect).to_tutorial());
    let drill = match (&args.own, &args.name) {
        (Some(file), _) => load_outage(args, file, messages)?,
        (None, Some(name)) => {
            let (folder, variant) = select_drill(args, name, messages)?;
            Drill::load(&folder, &variant, messages.0)?
        }
        (None, None) => return list(messages),
    };
    if !args.simulated && args.own.is_none() {
        match real::unsupported_reason(&drill.script) {
            None => return real::play(drill, &args.real, args.post_mortem),
            Some(reason) => print_line(&messages.text(reason)),
        }
    }
    simulated::play(drill, args.post_mortem)
}

fn list(messages: Messages) -> Result<()> {
    let headings = ["drill", "level", "minutes", "lessons", "runs-on", "alert"];
    let mut rows = vec![headings.map(|name| messages.text(&format!("list-head.{name}"))).to_vec()];
    for folder in Folder::built_in() {
        let Drill { script, story, .. } = Drill::load(&folder, &Variant::default(), messages.0)?;
        let runs_on = if real::unsupported_reason(&script).is_none() {
            "list-real"
        } else {
            "list-simulated"
        };
        let (level, minutes) = (script.level.to_string(), script.minutes.to_string());
        rows.push(vec![
            folder.number().into(),
            level,
            minutes,
            course::shown_numbers(&script.lessons).join(" "),
            messages.text(runs_on),
            story.alert,
        ]);
    }
    print(&format_columns(&rows));
    print_line(&format!("\n{}\n{}", messages.text("list-foot"), messages.text("list-programs")));
    Ok(())
}

fn select_drill(args: &DrillArgs, name: &str, messages: Messages) -> Result<(Folder, Variant)> {
    let today = jiff::Zoned::now();
    let month = || monthly_drill(today.year().unsigned_abs(), today.month().unsigned_abs());
    let with_variant = |folder| {
        let variant = Variant::for_seed(&folder, args.seed.unwrap_or(0));
        (folder, variant)
    };
    let built_in = if name == "month" { month() } else { Folder::find(name).map(with_variant) };
    let (folder, mut variant) = match built_in {
        Some(built_in) => built_in,
        None if Path::new(name).is_dir() => with_variant(read_folder(Path::new(name))?),
        None => bail!(messages.format("no-such-name", &[("name", &name)])),
    };
    if let Some(twist) = &args.twist {
        // A number does not give the cause away.
        let twists = Drill::load(&folder, &Variant::default(), messages.0)?.script.twists;
        let by_number = twist.parse().ok().and_then(|n: usize| twists.get(n.checked_sub(1)?));
        let found = by_number.or_else(|| twists.iter().find(|known| *known == twist));
        let id = if twists.is_empty() { "no-twists" } else { "no-such-twist" };
        ensure!(
            found.is_some() || twist == "0",
            messages.format(id, &[("name", twist), ("n", &twists.len())])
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
    let context = || format!("cannot read {}", file.display());
    let size = fs::metadata(file).with_context(context)?.len();
    ensure!(size <= FILE_MAX, "{} is larger than a megabyte", file.display());
    let bytes = fs::read(file).with_context(context)?;
    crate::server::decode_text(&bytes).with_context(|| format!("{} is not text", file.display()))
}

fn load_outage(args: &DrillArgs, file: &Path, messages: Messages) -> Result<Drill> {
    let nodes = read_text(file)?;
    let (servers, remarks) = pasted_outage::servers(&nodes, messages.0)?;
    remarks.iter().for_each(|remark| print_line(remark));
    let label = |server: &pasted_outage::Candidate| {
        if server.name.is_empty() { server.port.to_string() } else { server.name.clone() }
    };
    let known =
        || format!("--died takes: {}", servers.iter().map(label).collect::<Vec<_>>().join(","));
    let ports = |name: &String| {
        let mut found = pasted_outage::find_servers(&nodes, name, messages.0)?;
        if found.is_empty() {
            // If the ports alone identify the servers, any host name is accepted.
            let has_port = |server: &&pasted_outage::Candidate| {
                server.name.is_empty() && name.rsplit(':').next() == Some(&server.port.to_string())
            };
            found.extend(servers.iter().filter(has_port).map(|server| server.port));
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
    let outage = pasted_outage::Outage { nodes, died, is_permanent: args.for_good };
    Ok(pasted_outage::drill(&outage, messages.0)?)
}
