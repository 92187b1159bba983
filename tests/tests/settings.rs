//! Compares the settings page, `tutorial/settings.toml`, with real servers that run without a configuration file.

#![allow(clippy::unwrap_used, reason = "helpers of tests are tests")]

use std::{fs, process::Command, time::Duration};

use slotscope_tests::{
    paths,
    process::{Process, wait_for},
    server::{ServerKind, redis_cli},
};
use toml::{Table, Value};

fn compare(kind: ServerKind, id: &str) {
    // `Server::start` would change `bind` and `save`. Without a TCP port, the default `bind` exposes nothing.
    let folder = tempfile::tempdir().unwrap();
    let socket = folder.path().join("socket").display().to_string();
    let mut command = Command::new(kind.program());
    command.args(["--port", "0", "--unixsocket", &socket, "--dir"]).arg(folder.path());
    let _server = Process::spawn(id, &mut command, folder.path());
    let cli = |args: &[&str]| redis_cli(&[&["-s", socket.as_str()], args].concat());
    wait_for("the server", Duration::from_secs(30), || {
        cli(&["PING"]).contains("PONG").then_some(())
    });

    let file: Table =
        fs::read_to_string(paths::root().join("tutorial/settings.toml")).unwrap().parse().unwrap();
    for setting in file["settings"].as_array().unwrap() {
        let default = setting["default"].get(id).unwrap_or(&setting["default"]).as_str();
        let aliases = setting.get("aliases").and_then(Value::as_array).into_iter().flatten();
        for name in aliases.chain([&setting["name"]]).map(|name| name.as_str().unwrap()) {
            let expected = default.map(|value| format!("{name}\n{value}")).unwrap_or_default();
            assert_eq!(cli(&["CONFIG", "GET", name]).trim(), expected.trim(), "{name}");
            if let Some(value) = default {
                let reply = cli(&["CONFIG", "SET", name, value]);
                let expected = if setting.get("immutable").is_some() { "immutable" } else { "OK" };
                assert!(reply.contains(expected), "{name}: {reply}");
            }
        }
    }
}

#[test]
fn the_defaults_are_those_of_redis_7() {
    compare(ServerKind::Redis, "redis-7");
}

#[test]
fn the_defaults_are_those_of_redis_8() {
    compare(ServerKind::Redis8, "redis-8");
}

#[test]
fn the_defaults_are_those_of_valkey_9() {
    compare(ServerKind::Valkey, "valkey-9");
}
