//! Tests of the manager with scripted replies. The system tests compare it with `redis-cli` on real
//! nodes, and `sim` runs it in a world.

use core::net::{IpAddr, Ipv4Addr};

use super::*;
use crate::client::Value;

fn node(port: u16) -> Addr {
    Addr { ip: IpAddr::V4(Ipv4Addr::LOCALHOST), port }
}

fn reply(text: &str) -> Answer {
    Answer::Reply(Value::Bulk(text.into()))
}

/// Runs the manager, answering each command with `respond`. Returns its output and success.
fn play(mut manager: Manager, mut respond: impl FnMut(Addr, &str) -> Answer) -> (String, bool) {
    let (mut text, mut answer) = (String::new(), Answer::Done);
    loop {
        answer = match manager.next(answer) {
            Step::Send { to, command } => {
                let args: Vec<String> =
                    command.iter().map(|arg| String::from_utf8_lossy(arg).into_owned()).collect();
                respond(to, &args.join(" "))
            }
            Step::WaitMs(_) => Answer::Done,
            Step::Say(more) => {
                text.push_str(&more);
                Answer::Done
            }
            Step::Ask(question) => {
                text.push_str(&question);
                Answer::Line("yes".into())
            }
            Step::End { good } => return (text, good),
        };
    }
}

#[test]
fn too_few_nodes_are_refused_with_the_number_needed() {
    let nodes = (7000..7005).map(node).collect();
    let (text, good) = play(Manager::create(nodes, 1, Pairs::Original), |_, line| match line {
        "INFO" => reply("cluster_enabled:1\r\n"),
        _ => reply("abc 127.0.0.1:7000@17000 myself,master - 0 0 0 connected\n"),
    });
    assert!(!good && text.ends_with("*** At least 6 nodes are required.\n"), "{text}");
}

/// With `cluster-port`, MEET must name the bus port.
#[test]
fn nodes_meet_at_their_own_bus_ports() {
    let nodes = (7000..7003).map(node).collect();
    let mut meetings = Vec::new();
    let (_, good) = play(Manager::create(nodes, 0, Pairs::Original), |to, line| {
        if line.starts_with("CLUSTER MEET") {
            meetings.push(alloc::format!("{} {line}", to.port));
        }
        match line {
            "INFO" => reply("cluster_enabled:1\r\n"),
            "CLUSTER NODES" if meetings.is_empty() => reply(&alloc::format!(
                "{0} 127.0.0.1:{0}@{1} myself,master - 0 0 0 connected\n",
                to.port,
                if to.port == 7000 { 5000 } else { to.port + 10_000 }
            )),
            "CLUSTER NODES" => Answer::Unreachable,
            _ => reply("OK"),
        }
    });
    assert!(!good, "they never find each other here");
    assert_eq!(
        meetings,
        ["7001 CLUSTER MEET 127.0.0.1 7000 5000", "7002 CLUSTER MEET 127.0.0.1 7000 5000"]
    );
}

/// A text is printed once, however often its task runs again.
#[test]
fn nothing_is_printed_twice() {
    let line = "abc 127.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-16383\n";
    let manager = Manager::new(&["check", "7000"]).unwrap();
    let (text, good) = play(manager, |_, command| match command {
        "DBSIZE" => Answer::Reply(Value::Integer(3)),
        _ => reply(line),
    });
    assert!(good, "{text}");
    for once in ["3 keys | 16384 slots", "[OK] 3 keys in 1 masters.", "All 16384 slots covered."] {
        assert_eq!(text.matches(once).count(), 1, "{once}\n{text}");
    }
}

#[test]
fn an_unreachable_entry_node_is_reported() {
    let manager = Manager::new(&["info", "127.0.0.1:7000"]).unwrap();
    let (text, good) = play(manager, |_, _| Answer::Unreachable);
    assert_eq!(text, "Could not connect to Redis at 127.0.0.1:7000: Connection refused\n");
    assert!(!good);
}

/// Moves a slot with this one key, and returns the MIGRATE that was sent.
fn migrate_command(key: &[u8], configure: impl Fn(Manager) -> Manager) -> String {
    let (a, b) = ("a".repeat(40), "b".repeat(40));
    let args = ["reshard", "7000", "--cluster-yes", "--cluster-slots", "1", "--cluster-from", &a];
    let manager = Manager::new(&[args.as_slice(), &["--cluster-to", &b]].concat()).unwrap();
    let mut migrate = String::new();
    let (text, good) = play(configure(manager), |to, args| {
        let flags = |port| if to.port == port { "myself,master" } else { "master" };
        if args.starts_with("CLUSTER GETKEYSINSLOT") {
            let is_there = migrate.is_empty();
            Answer::Reply(Value::Array(
                is_there.then(|| Value::Bulk(key.to_vec())).into_iter().collect(),
            ))
        } else if args.starts_with("MIGRATE") {
            migrate = args.into();
            reply("OK")
        } else if args.starts_with("CLUSTER SETSLOT") {
            reply("OK")
        } else {
            reply(&alloc::format!(
                "{a} 127.0.0.1:7000@17000 {} - 0 0 1 connected 0-8000\n\
                 {b} 127.0.0.1:7001@17001 {} - 0 0 2 connected 8001-16383\n",
                flags(7000),
                flags(7001)
            ))
        }
    });
    assert!(good, "{text}");
    migrate
}

/// The target needs the password too.
#[test]
fn keys_move_with_the_password() {
    let migrate = migrate_command(b"k", |manager| manager.signed_in(Some("me"), "secret"));
    assert!(migrate.ends_with("AUTH2 me secret KEYS k"), "{migrate}");
}

/// A key left behind would be deleted as soon as its node learns of the new owner.
#[test]
fn keys_with_binary_names_are_migrated() {
    let migrate = migrate_command(b"\xffk", |manager| manager);
    assert!(migrate.ends_with("KEYS \u{fffd}k"), "{migrate}");
}

/// An unreachable master may store all the keys.
#[test]
fn nothing_is_fixed_while_a_master_is_unreachable() {
    let (a, b) = ("a".repeat(40), "b".repeat(40));
    let line = alloc::format!(
        "{a} 127.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-8000 [7->-{b}]\n\
         {b} 127.0.0.1:7001@17001 master - 0 0 2 connected 8001-16383\n"
    );
    for node in ["7001@17001 master", "7001@17001 master,noaddr"] {
        let line = line.replace("7001@17001 master", node);
        let (text, good) = play(Manager::new(&["fix", "7000"]).unwrap(), |to, command| {
            assert!(!command.contains("SLOTS") && !command.contains("SETSLOT"), "{command}");
            match (to.port, command) {
                (7000, "DBSIZE") => Answer::Reply(Value::Integer(3)),
                (7000, _) => reply(&line),
                _ => Answer::Unreachable,
            }
        });
        assert!(!good && text.contains("with 1 unreachable masters"), "{text}");
    }
}

/// Valkey takes a slot that it imports as soon as the source does not claim it, and the source deletes its keys.
#[test]
fn valkey_imports_no_slot_while_its_owner_changes() {
    let [a, b, c] = ["a", "b", "c"].map(|letter| letter.repeat(40));
    let mut changes = Vec::new();
    let (text, good) = play(Manager::new(&["fix", "7000"]).unwrap(), |to, command| {
        let flags = |port| if to.port == port { "myself,master" } else { "master" };
        let mark =
            |port| if to.port == port { alloc::format!(" [7-<-{a}]") } else { String::new() };
        match command {
            "INFO server" => reply("redis_version:7.2.4\r\nvalkey_version:9.1.0\r\n"),
            "DBSIZE" | "CLUSTER COUNTKEYSINSLOT 7" => {
                Answer::Reply(Value::Integer(i64::from(7002 - to.port)))
            }
            "CLUSTER GETKEYSINSLOT 7 10" => Answer::Reply(Value::Array(Vec::new())),
            "CLUSTER NODES" => reply(&alloc::format!(
                "{a} 127.0.0.1:7000@17000 {} - 0 0 1 connected 0-8000\n\
                 {b} 127.0.0.1:7001@17001 {} - 0 0 2 connected 8001-9000{}\n\
                 {c} 127.0.0.1:7002@17002 {} - 0 0 3 connected 9001-16383{}\n",
                flags(7000),
                flags(7001),
                mark(7001),
                flags(7002),
                mark(7002)
            )),
            _ => {
                let change = command.trim_start_matches("CLUSTER ").replace(&a, "A");
                changes.push(alloc::format!("{} {change}", to.port));
                reply("OK")
            }
        }
    });
    assert!(good, "{text}");
    let expected = [
        "7000 SETSLOT 7 STABLE",
        "7001 SETSLOT 7 STABLE",
        "7002 SETSLOT 7 STABLE",
        "7001 DELSLOTS 7",
        "7001 SETSLOT 7 NODE A",
        "7000 SETSLOT 7 STABLE",
        "7000 DELSLOTS 7",
        "7000 ADDSLOTS 7",
        "7000 BUMPEPOCH",
        "7001 SETSLOT 7 IMPORTING A",
    ];
    assert_eq!(changes[..expected.len()], expected);
}
