//! Compares the data of two servers.
//!
//! Values are compared, not encodings, which differ between kinds of server. Where both compute
//! `DEBUG DIGEST` in the same way, that is compared too.

use std::{collections::BTreeMap, time::Duration};

use redis::{Client, Connection, FromRedisValue, Value};

use crate::{
    process::wait_for,
    server::{Server, ServerKind},
};

/// How much two servers may disagree about an expiry time.
const EXPIRY_SLACK_MS: i64 = 5000;

/// A key's value, in a form that does not depend on its encoding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contents {
    kind: String,
    /// Sorted where order means nothing.
    parts: Vec<String>,
    /// The expiry time in Unix milliseconds, or −1.
    expires_at_ms: i64,
}

/// Opens a connection that may read from a replica.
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
    let mut connection = reader(server);
    let mut names: Vec<String> = redis::cmd("KEYS").arg("*").query(&mut connection).unwrap();
    names.sort();
    let kinds: Vec<String> = pipeline(&mut connection, names.iter().map(|name| vec!["TYPE", name]));
    // A key may be gone meanwhile.
    let keys: Vec<_> = names.into_iter().zip(kinds).filter(|(_, kind)| kind != "none").collect();
    let values =
        pipeline(&mut connection, keys.iter().map(|(name, kind)| read_command(name, kind)));
    let ends = pipeline(&mut connection, keys.iter().map(|(name, _)| vec!["PEXPIRETIME", name]));
    let all = keys.into_iter().zip(values).zip(ends);
    all.map(|(((name, kind), value), expires_at_ms)| (name, normalize(kind, value, expires_at_ms)))
        .collect()
}

/// Pipelines the commands, because round trips are slow on a busy machine.
pub fn pipeline<'a, T: FromRedisValue>(
    connection: &mut Connection,
    commands: impl Iterator<Item = Vec<&'a str>>,
) -> Vec<T> {
    let commands: Vec<_> = commands.collect();
    let ask = |some: &[Vec<&str>]| -> Vec<T> {
        let mut pipe = redis::pipe();
        for args in some {
            pipe.cmd(args[0]).arg(&args[1..]);
        }
        pipe.query(connection).unwrap()
    };
    commands.chunks(500).flat_map(ask).collect()
}

/// The command that reads a whole key.
fn read_command<'a>(name: &'a str, kind: &str) -> Vec<&'a str> {
    match kind {
        "string" => vec!["GET", name],
        "list" => vec!["LRANGE", name, "0", "-1"],
        "hash" => vec!["HGETALL", name],
        "set" => vec!["SMEMBERS", name],
        "zset" => vec!["ZRANGE", name, "0", "-1", "WITHSCORES"],
        other => panic!("{name} is a {other}"),
    }
}

fn normalize(kind: String, value: Value, expires_at_ms: i64) -> Contents {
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
    Contents { kind, parts, expires_at_ms }
}

/// Waits until the replica has caught up, then compares all keys. Returns their number.
pub fn assert_same(master: &Server, replica: &Server, timeout: Duration) -> usize {
    wait_for(&format!("{} has all of {}", replica.port, master.port), timeout, || {
        let is_up = replica.info("master_link_status")? == "up";
        let offset = |server: &Server| server.info("master_repl_offset");
        (is_up && offset(master)? == offset(replica)?).then_some(())
    });
    let (theirs, ours) = (contents(master), contents(replica));
    let names: Vec<_> = theirs.keys().collect();
    assert_eq!(names, ours.keys().collect::<Vec<_>>(), "{} and {}", master.port, replica.port);
    for (name, expected) in &theirs {
        let actual = &ours[name];
        assert_eq!((&expected.kind, &expected.parts), (&actual.kind, &actual.parts), "{name}");
        let apart = (expected.expires_at_ms - actual.expires_at_ms).abs();
        assert!(
            apart < EXPIRY_SLACK_MS,
            "{name} ends at {} and {}",
            expected.expires_at_ms,
            actual.expires_at_ms
        );
    }
    // Since Redis 7.2 a large score goes into the digest as 1e+9, before that with all its zeros.
    if [master.kind, replica.kind]
        .iter()
        .any(|make| matches!(make, ServerKind::Redis8 | ServerKind::Valkey))
    {
        return theirs.len();
    }
    let digest = |server: &Server| server.cli(&["DEBUG", "DIGEST"]).trim().to_owned();
    let (expected, actual) = (digest(master), digest(replica));
    assert_eq!(expected.len(), 40, "no digest: {expected}");
    assert_eq!(expected, actual, "DEBUG DIGEST of {} and {}", master.port, replica.port);
    theirs.len()
}
