//! `slotscope explain`: diagnoses logs, command output and client errors.
//!
//! This module streams the files to the tutorial crate's reader, and `printer` formats the result.

mod printer;

use std::{
    collections::BTreeSet,
    fs::{self, File},
    io::{self, ErrorKind, IsTerminal as _, Read, stdin, stdout},
    path::{MAIN_SEPARATOR, Path, PathBuf},
};

use anyhow::{Context as _, anyhow, bail};
use clap::Args;
use slotscope_tutorial::diagnose::{
    logs::{LIMIT_BYTES, Refusal},
    paste::Reader,
};

use self::printer::Printer;
use crate::{
    lang::{Lang, t},
    terminal::{print_error, print_raw},
};

/// The size of the read buffer.
const CHUNK_BYTES: usize = 64 * 1024;

#[derive(Args, Clone, Debug)]
pub(crate) struct ExplainArgs {
    /// Logs (one file for each server), outputs of redis-cli, or errors of clients; without a file, standard input is read.
    files: Vec<PathBuf>,
    /// The language of the explanations [default: that of this terminal].
    #[arg(long)]
    lang: Option<Lang>,
}

pub(crate) const EXAMPLES: &str = "\
Examples:
  redis-cli cluster nodes | slotscope explain
  slotscope explain /var/log/redis/redis-server.log
  slotscope explain nodes.txt redis-1.log redis-2.log redis-3.log
  slotscope explain stack-trace.txt --lang zh
  docker compose logs | slotscope explain
  slotscope create-cluster logs --all | slotscope explain

The first line says whether the cluster is DOWN, DEGRADED or UP, or UNKNOWN if the text does not show it. Then
come what happened, why, and what to do, with the lines that show it and the repair procedure.

It reads, in any mix:
  - logs of Redis 2.8 to 8.8, Valkey, KeyDB, Slotscope and sentinels, also from docker, kubectl, syslog or journald
  - CLUSTER NODES (up to 50000 nodes), CLUSTER INFO, CLUSTER SHARDS, CLUSTER SLOTS, INFO and INFO replication
  - errors of a cluster and of redis-cli --cluster
  - errors and stack traces of Jedis, Lettuce, Redisson, ioredis, node-redis, redis-py, go-redis and
    StackExchange.Redis

Up to 1 GB is read. The text stays on this machine, and what looks like a password is not shown. The exit status
is 0 whatever the state is, and 1 if nothing could be read.";

/// Explains files, or standard input.
pub(crate) fn run(args: &ExplainArgs) -> anyhow::Result<()> {
    let lang = args.lang.unwrap_or_else(Lang::detect);
    // A file without metadata is reported below, when opening it fails.
    let sizes = args.files.iter().filter_map(|file| fs::metadata(file).ok()).map(|it| it.len());
    if sizes.fold(0, u64::saturating_add) > LIMIT_BYTES {
        bail!("{}", Refusal::TooLarge.message(lang.into()));
    }
    let mut reader = Reader::new(lang.into());
    for (file, name) in args.files.iter().zip(names(&args.files)) {
        reader.begin(&name);
        let fed = File::open(file).and_then(|file| feed(&mut reader, file));
        if let Err(refusal) = fed.with_context(|| format!("cannot read {}", file.display()))? {
            bail!("{}: {}", file.display(), refusal.message(lang.into()));
        }
    }
    if args.files.is_empty() {
        if stdin().is_terminal() {
            print_error(&t!(lang, "explain-prompt"));
        }
        // `finish` repeats a refusal.
        let _refused = feed(&mut reader, stdin().lock()).context("cannot read what comes in")?;
    }
    let explanation = reader.finish().map_err(|error| anyhow!(error.message(lang.into())))?;
    let in_colour = stdout().is_terminal() && std::env::var_os("NO_COLOR").is_none();
    print_raw(&Printer { lang, in_colour }.explanation(&explanation));
    Ok(())
}

fn feed(reader: &mut Reader, mut from: impl Read) -> io::Result<Result<(), Refusal>> {
    let mut chunk = vec![0; CHUNK_BYTES];
    loop {
        match from.read(&mut chunk) {
            Ok(0) => return Ok(Ok(())),
            Ok(len) => {
                if let Err(refusal) = reader.feed(&chunk[..len]) {
                    return Ok(Err(refusal));
                }
            }
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
    }
}

/// Names the server of each file by the part in which the paths differ. A single server needs no
/// name, and `redis.log.1` is the same server as `redis.log`.
fn names(files: &[PathBuf]) -> Vec<String> {
    let text =
        |part: Option<&std::ffi::OsStr>| part.unwrap_or_default().to_string_lossy().into_owned();
    let unrotated = |file: &Path| {
        let name = text(file.file_name());
        let stem = name.split_once(".log").map(|(stem, _)| stem).or(name.strip_suffix(".txt"));
        file.with_file_name(stem.unwrap_or(&name))
    };
    let servers: Vec<PathBuf> = files.iter().map(|file| unrotated(file)).collect();
    let count = servers.iter().collect::<BTreeSet<_>>().len();
    if count == 1 {
        return vec![String::new(); files.len()];
    }
    let strategies: [&dyn Fn(&PathBuf) -> String; 2] =
        [&|path| text(path.file_name()), &|path| text(path.parent().and_then(Path::file_name))];
    let mut strategies =
        strategies.into_iter().map(|strategy| servers.iter().map(strategy).collect::<Vec<_>>());
    let is_distinct = |names: &Vec<String>| {
        names.iter().filter(|name| !name.is_empty()).collect::<BTreeSet<_>>().len() == count
    };
    let whole = |path: &PathBuf| path.display().to_string().replace(MAIN_SEPARATOR, "/");
    strategies.find(is_distinct).unwrap_or_else(|| servers.iter().map(whole).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn servers_are_named_by_the_distinct_part_of_their_paths() {
        let names = |files: &str| names(&files.split(' ').map(PathBuf::from).collect::<Vec<_>>());
        assert_eq!(names("logs/a.log logs/b.txt"), ["a", "b"]);
        assert_eq!(names("x/7000/redis.log x/7001/redis.log"), ["7000", "7001"]);
        assert_eq!(names("a/log/r.log b/log/r.log"), ["a/log/r", "b/log/r"]);
        assert_eq!(names("redis.log.1 redis.log"), ["", ""]);
    }
}
