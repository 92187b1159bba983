//! `rename-command` works for clients, transactions and scripts as in Redis 7.0.

use slotscope_tests::{
    ports,
    server::{Server, ServerKind},
};

const CHART: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/data/configurations/c01-rename-command.conf");

const TYPED: &str = r#"put a 1
set a 2
FlushAll
multi
flushall
exec
multi
PUT b 3
exec
eval "return redis.pcall('flushall')" 0
eval "return redis.call('put', 'c', '4')" 0
mget a b c
"#;

#[test]
fn a_renamed_command_answers_to_its_new_name_only() {
    let folder = tempfile::tempdir().unwrap();
    let directives = ["--include", CHART, "--rename-command", "SET", "put"];
    let [ours, theirs] = [ServerKind::Slotscope, ServerKind::Redis].map(|make| {
        Server::start(make, ports::free(), folder.path(), &directives).cli_script(TYPED)
    });
    assert!(
        ours.contains("unknown command 'FlushAll'") && ours.trim().ends_with("1\n3\n4"),
        "{ours}"
    );
    assert_eq!(ours, theirs);
}
