//! `cargo lab-incidents`: stages incidents with a known cause on real servers, and judges `slotscope explain`
//! by them.
//!
//! [`batch`] starts this program once more for each incident, in namespaces of its own. There [`incident`]
//! builds a [`cluster`], lets one of the [`kinds`] happen to it, and keeps the logs with the truth.

mod batch;
mod cluster;
mod harmless;
mod incident;
mod kinds;
mod network;
mod observe;
mod random;
mod server;
mod setup;
mod writer;

use std::{path::PathBuf, process::ExitCode, str::FromStr};

use anyhow::{Context as _, Result, bail, ensure};
use lexopt::{Arg, Parser, ValueExt as _};
use slotscope_tests::incidents::judge;

use crate::{batch::Batch, kinds::KINDS, setup::Version};

const HELP: &str = "\
cargo lab-incidents stage --out DIR [options]
                      stage incidents; each becomes a folder of DIR with its logs and truth.json
    --count N         how many (each kind once on each version)
    --seed S          the seed of the first (0); a seed also chooses the version
    --kinds a,b       only these kinds
    --jobs J          how many at a time (16)
cargo lab-incidents judge DIR
                      compare what `slotscope explain` says of each incident with the truth
cargo lab-incidents kinds
                      list the kinds
";

/// An incident mostly waits: it takes about a twentieth of a processor.
const JOBS: usize = 16;

fn main() -> ExitCode {
    match run(Parser::from_env()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("slotscope-incidents: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(mut parser: Parser) -> Result<()> {
    match parser.next()? {
        None | Some(Arg::Short('h') | Arg::Long("help")) => print!("{HELP}"),
        Some(Arg::Value(command)) => match command.string()?.as_str() {
            "stage" => match options(parser)? {
                Some(batch) => batch.run()?,
                None => print!("{HELP}"),
            },
            "judge" => {
                let folder = PathBuf::from(parser.value().context("judge needs a folder")?);
                if let Some(extra) = parser.next()? {
                    return Err(extra.unexpected().into());
                }
                print!("{}", judge::summary(&judge::judge_all(&folder, &judge::Table::load()?)?));
            }
            "kinds" => KINDS.iter().for_each(|kind| println!("{}", kind.name)),
            batch::CHILD_COMMAND => batch::run_child(parser)?,
            other => bail!("there is no command `{other}`; --help lists them"),
        },
        Some(other) => return Err(other.unexpected().into()),
    }
    Ok(())
}

/// `None`: the help is asked for.
fn options(mut parser: Parser) -> Result<Option<Batch>> {
    let (mut out, mut count, mut seed, mut jobs) = (None, None, 0, JOBS);
    let mut kinds: Vec<_> = KINDS.iter().collect();
    while let Some(arg) = parser.next()? {
        match arg {
            Arg::Short('h') | Arg::Long("help") => return Ok(None),
            Arg::Long("out") => out = Some(PathBuf::from(parser.value()?)),
            Arg::Long("count") => count = Some(number(&mut parser, "--count")?),
            Arg::Long("seed") => seed = number(&mut parser, "--seed")?,
            Arg::Long("jobs") => jobs = number(&mut parser, "--jobs")?,
            Arg::Long("kinds") => {
                kinds =
                    parser.value()?.string()?.split(',').map(kinds::find).collect::<Result<_>>()?;
            }
            other => return Err(other.unexpected().into()),
        }
    }
    let count = count.unwrap_or(kinds.len() * Version::ALL.len());
    ensure!(count > 0 && jobs > 0, "--count and --jobs must be at least 1");
    Ok(Some(Batch { out: out.context("stage needs --out DIR")?, kinds, count, seed, jobs }))
}

fn number<T: FromStr>(parser: &mut Parser, option: &str) -> Result<T> {
    let text = parser.value()?.string()?;
    text.parse().ok().with_context(|| format!("{option} needs a whole number, not `{text}`"))
}
