//! What does a node hold, and does another hold the same?
//!
//! Compared key by key and as values, not as bytes: two makes may keep one value in two encodings.
//! Where both nodes compute `DEBUG DIGEST` alike, their answers must agree with that.

use std::{collections::BTreeMap, time::Duration};

use redis::{Client, Connection, FromRedisValue, Value};

use crate::{
    process::wait_for,
    server::{Server, ServerKind},
};

/// How far apart two clocks may read one expiry: the questions are asked one after the other.
const EXPIRY_SLACK_MS: i64 = 5000;

/// A key's value, in a form that does not depend on its encoding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contents {
    kind: String,
    /// Sorted where order means nothing.
    parts: Vec<String>,
    /// When it ends, in Unix milliseconds; −1 for never.
    ends_ms: i64,
}

/// Opens a connection that may read at a replica.
#[must_use]
pub fn reader(server: &Server) -> Connection {
    let client = Client::open(format!("redis://127.0.0.1:{}/", server.port)).unwrap();
    let mut connection = client.get_connection_with_timeout(Duration::from_secs(10)).unwrap();
    // Refused outside of a cluster, where it is not needed.
    drop(redis::cmd("READONLY").exec(&mut connection));
    connection
}

/// Everything that a node holds.
#[must_use]
pub fn contents(server: &Server) -> BTreeMap<String, Contents> {
    let mut at = reader(server);
    let mut names: Vec<String> = redis::cmd("KEYS").arg("*").query(&mut at).unwrap();
    names.sort();
    let kinds: Vec<String> = ask_all(&mut at, names.iter().map(|name| vec!["TYPE", name]));
    // A key may be gone meanwhile.
    let keys: Vec<_> = names.into_iter().zip(kinds).filter(|(_, kind)| kind != "none").collect();
    let values = ask_all(&mut at, keys.iter().map(|(name, kind)| reading(name, kind)));
    let ends = ask_all(&mut at, keys.iter().map(|(name, _)| vec!["PEXPIRETIME", name]));
    let all = keys.into_iter().zip(values).zip(ends);
    all.map(|(((name, kind), value), ends_ms)| (name, held(kind, value, ends_ms))).collect()
}

/// The answers to many commands, sent together: on a busy machine each way there and back takes a millisecond.
pub fn ask_all<'a, T: FromRedisValue>(
    at: &mut Connection,
    commands: impl Iterator<Item = Vec<&'a str>>,
) -> Vec<T> {
    let commands: Vec<_> = commands.collect();
    let ask = |some: &[Vec<&str>]| -> Vec<T> {
        let mut pipe = redis::pipe();
        for words in some {
            pipe.cmd(words[0]).arg(&words[1..]);
        }
        pipe.query(at).unwrap()
    };
    commands.chunks(500).flat_map(ask).collect()
}

/// The command that reads a whole key.
fn reading<'a>(name: &'a str, kind: &str) -> Vec<&'a str> {
    match kind {
        "string" => vec!["GET", name],
        "list" => vec!["LRANGE", name, "0", "-1"],
        "hash" => vec!["HGETALL", name],
        "set" => vec!["SMEMBERS", name],
        "zset" => vec!["ZRANGE", name, "0", "-1", "WITHSCORES"],
        other => panic!("{name} is a {other}"),
    }
}

fn held(kind: String, value: Value, ends_ms: i64) -> Contents {
    let mut parts = match value {
        Value::Array(values) => values.iter().map(|value| format!("{value:?}")).collect(),
        value => vec![format!("{value:?}")],
    };
    if kind == "hash" {
        parts = parts.chunks(2).map(|pair| pair.join("=")).collect();
    }
    if kind == "hash" || kind == "set" {
        parts.sort();
    }
    Contents { kind, parts, ends_ms }
}

/// Waits until the replica has its master's whole stream, then compares all that both hold.
/// How many keys that were.
pub fn assert_same(master: &Server, replica: &Server, patience: Duration) -> usize {
    wait_for(&format!("{} has all of {}", replica.port, master.port), patience, || {
        let is_up = replica.info("master_link_status")? == "up";
        let offset = |server: &Server| server.info("master_repl_offset");
        (is_up && offset(master)? == offset(replica)?).then_some(())
    });
    let (theirs, ours) = (contents(master), contents(replica));
    let names: Vec<_> = theirs.keys().collect();
    assert_eq!(names, ours.keys().collect::<Vec<_>>(), "{} and {}", master.port, replica.port);
    for (name, wanted) in &theirs {
        let got = &ours[name];
        assert_eq!((&wanted.kind, &wanted.parts), (&got.kind, &got.parts), "{name}");
        let apart = (wanted.ends_ms - got.ends_ms).abs();
        assert!(apart < EXPIRY_SLACK_MS, "{name} ends at {} and {}", wanted.ends_ms, got.ends_ms);
    }
    // Since Redis 7.2 a large score goes into the digest as 1e+9, before that with all its zeros.
    if [master.make, replica.make]
        .iter()
        .any(|make| matches!(make, ServerKind::Redis8 | ServerKind::Valkey))
    {
        return theirs.len();
    }
    let digest = |server: &Server| server.cli(&["DEBUG", "DIGEST"]).trim().to_owned();
    let (wanted, got) = (digest(master), digest(replica));
    assert_eq!(wanted.len(), 40, "no digest: {wanted}");
    assert_eq!(wanted, got, "DEBUG DIGEST of {} and {}", master.port, replica.port);
    theirs.len()
}
