//! Tests of script restrictions and propagation. The fake engine runs each line as a command, with
//! `_` for spaces, and returns the last reply.

use alloc::{boxed::Box, string::String, vec::Vec};

use super::{Fixture, split};
use crate::{
    config::Config,
    server::{
        resp::{Protocol, ReplyBuf},
        script::{Ended, ScriptEngine, ScriptHost, ScriptRun, Sha},
    },
};

#[derive(Debug)]
struct FakeEngine;

impl ScriptEngine for FakeEngine {
    fn check(&mut self, _: &Sha, body: &[u8]) -> Result<(), String> {
        if body.starts_with(b"wrong") { Err("line 1 is wrong".into()) } else { Ok(()) }
    }

    fn run(
        &mut self,
        script: &ScriptRun<'_>,
        host: &mut dyn ScriptHost,
        reply: &mut ReplyBuf,
    ) -> Ended {
        let body = String::from_utf8_lossy(script.body);
        let mut last = b"$-1\r\n".to_vec();
        for line in body.split(['\n', ';']).filter(|line| !line.trim().is_empty()) {
            let args = split(&line.replace("KEY", "k").replace('_', " "));
            let args: Vec<&[u8]> = args.iter().map(Vec::as_slice).collect();
            match host.call(&args, Protocol::Resp2) {
                Ok(bytes) => last = bytes.to_vec(),
                Err(text) => {
                    reply.error(&text);
                    return Ended::WithCountedError;
                }
            }
        }
        reply.raw(&last);
        Ended::Plainly
    }

    fn forget(&mut self) {}

    fn memory(&self) -> u64 {
        4096
    }
}

fn with_engine(config: Config) -> Fixture {
    let mut fixture = Fixture::new(config);
    fixture.state.scripts.engine.0 = Some(Box::new(FakeEngine));
    fixture
}

#[test]
fn without_an_engine_only_running_and_loading_fail() {
    super::check(
        "
        EVAL x 0 -> -ERR scripting is not available: this server has no Lua interpreter
        SCRIPT LOAD x -> -ERR scripting is not available: this server has no Lua interpreter
        SCRIPT EXISTS 0123456789012345678901234567890123456789 -> [:0]
        SCRIPT KILL -> -NOTBUSY No scripts in execution right now.
        ",
    );
}

#[test]
fn scripts_are_propagated_by_effect() {
    with_engine(Config::default()).check(
        r#"
        EVAL set_KEY_1 1 k -> OK
        = set k 1
        EVAL incr_KEY;incr_KEY;get_KEY 1 k -> "3"
        = MULTI ; incr k ; incr k ; EXEC
        EVAL get_KEY 1 k -> "3"
        =
        EVAL incr_KEY;nosuch 1 k -> -ERR Unknown Redis command called from script
        = incr k
        MULTI -> OK
        EVAL incr_KEY 1 k -> QUEUED
        EVAL incr_KEY 1 k -> QUEUED
        EXEC -> [:5 :6]
        = MULTI ; incr k ; incr k ; EXEC
        "#,
    );
}

#[test]
fn scripts_are_cached_until_flushed() {
    let name = alloc::format!("{}", Sha::of(b"ping"));
    let script = r#"
        EVALSHA <name> 0 -> -NOSCRIPT No matching script. Please use EVAL.
        EVAL ping 0 -> PONG
        EVALSHA <name> 0 -> PONG
        SCRIPT EXISTS <name> -> [:1]
        SCRIPT FLUSH ASYNC -> OK
        EVALSHA <name> 0 -> -NOSCRIPT No matching script. Please use EVAL.
        EVAL wrong 0 -> -ERR Error compiling script (new function): line 1 is wrong
        SCRIPT FLUSH maybe -> -ERR SCRIPT FLUSH only support SYNC|ASYNC option
        "#;
    with_engine(Config::default()).check(&script.replace("<name>", &name));
}

#[test]
fn flags_and_eval_ro_restrict_scripts() {
    with_engine(Config::default()).check(
        r#"
        EVAL_RO set_KEY_1 1 k -> -ERR Write commands are not allowed from read-only scripts.
        EVAL_RO get_KEY 1 k -> nil
        EVAL multi 0 -> -ERR This Redis command is not allowed from script
        EVAL get 0 -> -ERR Wrong number of args calling Redis command from script
        =
        "#,
    );
    let mut fixture = with_engine(Config::default());
    let mut eval = |script: &[u8]| fixture.run(&[b"EVAL", script, b"1", b"k"]).1;
    assert_eq!(
        eval(b"#!lua flags=no-writes\nset KEY 1"),
        "-ERR Write commands are not allowed from read-only scripts."
    );
    assert_eq!(eval(b"#!lua\nset KEY 1"), "OK");
    let read_only = fixture.run(&[b"EVAL_RO", b"#!lua\nget KEY", b"1", b"k"]).1;
    assert_eq!(read_only, "-ERR Can not execute a script with write flag using *_ro command.");
}

#[test]
fn commands_of_scripts_are_counted_like_others() {
    let mut fixture = with_engine(Config::default());
    fixture.check(
        r#"
        EVAL incr_KEY;incr_KEY 1 k -> :2
        EVAL nosuch 0 -> -ERR Unknown Redis command called from script
        "#,
    );
    let stats = fixture.execute("INFO commandstats");
    assert!(stats.contains("cmdstat_incr:calls=2"), "{stats}");
    assert!(stats.contains("cmdstat_eval:calls=2"), "{stats}");
    let errors = fixture.execute("INFO errorstats");
    assert!(errors.contains("errorstat_ERR:count=1"), "once, not for the script again: {errors}");
    let memory = fixture.execute("INFO memory");
    assert!(memory.contains("number_of_cached_scripts:2"), "{memory}");
    assert!(memory.contains("used_memory_lua:4096"), "{memory}");
}

#[test]
fn cross_slot_access_depends_on_the_flags() {
    let mut fixture = with_engine(Config { cluster_enabled: true, ..Config::default() });
    let mut eval = |script: &[u8]| fixture.run(&[b"EVAL", script, b"1", b"k"]).1;
    let refused = "-ERR Script attempted to access keys that do not hash to the same slot";
    assert_eq!(eval(b"#!lua\nset other 1"), refused);
    assert_eq!(eval(b"#!lua flags=allow-cross-slot-keys\nset other 1"), "OK");
    assert_eq!(eval(b"set other 1"), "OK", "as before there were flags");
    assert_eq!(
        eval(b"mget k other"),
        "-ERR Script attempted to access a non local key in a cluster node"
    );
}

#[test]
fn numkeys_locates_the_keys_of_a_script() {
    let row = crate::server::command::table::find(b"eval").expect("a row");
    assert!(row.is_script());
    assert_eq!(row.key_range(), (0, 0, 0));
    let args: &[&[u8]] = &[b"eval", b"x", b"2", b"a", b"b", b"c"];
    let indexes: Vec<usize> = row.key_positions(args).map(|(at, _)| at).collect();
    assert_eq!(indexes, [3, 4]);
}
