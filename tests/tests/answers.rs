//! Repeats the real transcripts of the answer pages on Redis 7.0, Redis 8 and Valkey 9.
//!
//! With `SLOTSCOPE_WRITE_DOCS=1`, the Redis 7.0 tests record them again.

#![allow(clippy::unwrap_used, reason = "helpers of tests are tests")]

use std::{env, fs, process::Command, time::Duration};

use regex_lite::{Captures, Regex};
use slotscope_tests::{
    cluster::Cluster,
    paths, ports,
    process::wait_for,
    server::{Server, ServerKind},
};

const DEADLINE: Duration = Duration::from_secs(60);

/// Three tests for each transcript, one on each real server.
macro_rules! transcripts {
    ($($scenario:ident: $file:literal;)+) => {
        const TESTED: &[&str] = &[$($file),+];

        $(mod $scenario {
            use super::*;

            #[test]
            fn on_redis_7() {
                $scenario(ServerKind::Redis).assert_matches($file);
            }

            #[test]
            fn on_redis_8() {
                $scenario(ServerKind::Redis8).assert_matches($file);
            }

            #[test]
            fn on_valkey_9() {
                $scenario(ServerKind::Valkey).assert_matches($file);
            }
        })+
    };
}

transcripts! {
    loading: "loading/loading.txt";
    disagreement: "nodes-dont-agree/check.txt";
}

#[test]
fn every_real_transcript_is_tested() {
    for folder in fs::read_dir(paths::root().join("tutorial/answers")).unwrap().flatten() {
        for file in fs::read_dir(folder.path()).into_iter().flatten().flatten() {
            let name = format!("{}/{}", folder.file_name().display(), file.file_name().display());
            let is_transcript = name.ends_with(".txt") && !name.ends_with("/plan.txt");
            assert!(!is_transcript || TESTED.contains(&&*name), "{name} has no scenario here");
        }
    }
}

fn loading(kind: ServerKind) -> Session {
    let folder = tempfile::tempdir().unwrap();
    // Loading takes 100 seconds, unless the delay is removed.
    let directives = "--key-load-delay 10000 --loading-process-events-interval-bytes 1024 --enable-debug-command yes";
    let mut server =
        Server::start(kind, ports::free(), folder.path(), &Vec::from_iter(directives.split(' ')));
    let mut session = Session::new(std::slice::from_ref(&server));
    assert_eq!(server.cli_script("DEBUG POPULATE 10000\nSAVE\n"), "OK\nOK\n");
    server.restart();
    session.run("redis-cli -p 7000 PING");
    session.run("redis-cli -p 7000 INFO persistence | grep -E '^loading(:|_loaded_perc)'");
    assert_eq!(server.cli(&["CONFIG", "SET", "key-load-delay", "0"]), "OK\n");
    wait_for("the data is loaded", DEADLINE, || server.info("loading").filter(|flag| flag == "0"));
    session.run("redis-cli -p 7000 INFO persistence | grep '^loading:'");
    session.run("redis-cli -p 7000 PING");
    session
}

/// A master drops a slot from its own map. The others keep it, because nobody else claims it.
fn disagreement(kind: ServerKind) -> Session {
    let (cluster, _) = Cluster::create(kind, 15_000);
    assert_eq!(cluster.servers[0].cli(&["CLUSTER", "DELSLOTS", "866"]), "OK\n");
    let mut session = Session::new(&cluster.servers);
    session.run("redis-cli --cluster check 127.0.0.1:7000 | grep ERR");
    session.run("redis-cli -p 7000 CLUSTER NODES | grep :7000@ | cut -d' ' -f9-");
    session.run("redis-cli -p 7001 CLUSTER NODES | grep :7000@ | cut -d' ' -f9-");
    session
}

/// Shell commands and their output. The commands call the servers 7000, 7001 and so on.
struct Session {
    kind: ServerKind,
    ports: Vec<u16>,
    text: String,
}

impl Session {
    fn new(servers: &[Server]) -> Self {
        let text = format!("# Redis {}\n", servers[0].info("redis_version").unwrap());
        Self {
            kind: servers[0].kind,
            ports: servers.iter().map(|server| server.port).collect(),
            text,
        }
    }

    fn run(&mut self, command: &str) {
        let port =
            |found: &Captures<'_>| self.ports[found[1].parse::<usize>().unwrap()].to_string();
        let mut line = Regex::new(r"\b700(\d)\b").unwrap().replace_all(command, port).into_owned();
        if !line.contains('|') {
            // Print replies as in a terminal.
            line = line.replace("redis-cli", "redis-cli --no-raw");
        }
        // With a `TERM`, the cluster manager prints colours even into a pipe.
        let output = Command::new("sh").args(["-c", &line]).env_remove("TERM").output().unwrap();
        let output = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        self.text += &format!("$ {command}\n{}", output.replace('\r', ""));
    }

    fn assert_matches(&self, file: &str) {
        let file = paths::root().join("tutorial/answers").join(file);
        if self.kind == ServerKind::Redis && env::var_os("SLOTSCOPE_WRITE_DOCS").is_some() {
            fs::write(&file, &self.text).unwrap();
        }
        // The version, the product's name and the progress of loading may differ.
        let varying = Regex::new(r"^# .*|Redis|Valkey|(_perc:)[\d.]+").unwrap();
        let recorded = fs::read_to_string(file).unwrap();
        assert_eq!(varying.replace_all(&self.text, "$1"), varying.replace_all(&recorded, "$1"));
    }
}
