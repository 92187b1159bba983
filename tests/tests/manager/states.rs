//! Our `--cluster fix` decides as `redis-cli` does, and keeps the same keys.
//!
//! Two clusters of three masters are put into the same broken states. Our manager repairs ours, and
//! `redis-cli` the real one. Their output and keys are compared. Each state uses its own slot, so
//! none has to be undone.

mod real_servers;

use std::{
    io::Write as _,
    net::{Ipv4Addr, TcpStream},
    process::{Command, Stdio},
};

use slotscope_core::{
    client::{Value, encode_command},
    slot::key_slot,
};
use slotscope_tests::{
    cluster::Cluster,
    process::wait_for,
    server::{
        Server,
        ServerKind::{self, Redis, Slotscope},
    },
};

use super::{PATIENCE, ours, plain, reply};

const NAMES: [&str; 3] = ["A", "B", "C"];
/// The last master has few slots: they are all given away in the end.
const SLOTS: [(&str, &str); 3] = [("0", "7999"), ("8000", "16299"), ("16300", "16383")];

/// What is wrong, and how it comes about. `A:k=1` is a key at A, whether A has the slot or not; `A>B`: A says
/// that it gives the slot to B; `B<A`: B says that it gets it from A; `A-`: A says that nobody has it. A has
/// it at first.
const STATES: &[(&str, &str)] = &[
    ("open at the source, without keys", "A>B"),
    ("open at the source, with keys", "A:a A>B"),
    ("open at the source, for itself", "A:a A>A"),
    ("open at the target, without keys", "B<A"),
    ("open at the target, keys at the source", "A:a B<A"),
    ("open at the target, keys there", "B<A B:b"),
    ("open at the target, keys at both, more at the source", "A:a A:c B<A B:b"),
    ("open at the target, keys at both, more there", "A:a B<A B:b B:c"),
    ("open at the target, a key twice with the same value", "A:a A:k=1 B<A B:k=1"),
    ("open at the target, a key twice with other values", "A:a A:k=1 B<A B:k=2"),
    ("open at the target, the same, more keys there", "A:k=1 B<A B:k=2 B:b"),
    ("open at both, without keys", "B<A A>B"),
    ("open at both, keys at the source", "A:a A:c B<A A>B"),
    ("open at both, keys at the target", "B<A A>B B:b"),
    ("open at both, keys at both, more at the source", "A:a A:c B<A B:b A>B"),
    ("open at both, keys at both, more at the target", "A:a B<A B:b B:c A>B"),
    ("open at both, a key twice with the same value", "A:a A:k=1 B<A B:k=1 A>B"),
    ("open at both, a key twice with other values", "A:a A:k=1 B<A B:k=2 A>B"),
    ("open at both, the same, more keys at the target", "A:k=1 B<A B:k=2 B:b A>B"),
    ("given to one, taken by another", "A:a A>B C<A"),
    ("given to one, taken by two", "A:a A>C B<A C<A"),
    ("given to one, taken by two others", "A:a A>A B<A C<A"),
    ("given to one, taken by two, keys at the wrong one", "A:a A>C B<A C<A B:b"),
    ("taken by two, given by nobody", "A:a B<A C<A"),
    ("taken by two, keys everywhere", "A:a A:d B<A C<A B:b C:c"),
    ("taken by one, keys at another", "A:a B<A C:c"),
    ("keys where nobody looks", "A:a C:c"),
    ("nobody has it, keys at one", "B:b A- B- C-"),
    ("nobody has it, keys at two", "A:a B:b B:c A- B- C-"),
    ("nobody has it, keys everywhere", "A:a B:b C:c A- B- C-"),
    ("nobody has it, a key twice with the same value", "A:a A:k=1 B:k=1 A- B- C-"),
    ("nobody has it, a key twice with other values", "A:a A:k=1 B:k=2 A- B- C-"),
    ("nobody has it, open, no keys", "A- B- C- B<A"),
    ("nobody has it, open, keys at the target", "B:b A- B- C- B<A"),
    ("nobody has it, open, keys at the source", "A:a A- B- C- B<A"),
    ("nobody has it, open, a key twice with other values", "A:k=1 B:k=2 A- B- C- B<A"),
];

/// Three masters, and the tool that repairs them.
struct Side {
    servers: Vec<Server>,
    ids: Vec<String>,
    tool: fn(&[&str]) -> String,
    _cluster: Cluster,
}

/// The answer to the last of these commands, which go over one connection.
fn ask(server: &Server, commands: &[&[&str]]) -> Value {
    let mut connection = TcpStream::connect((Ipv4Addr::LOCALHOST, server.port)).unwrap();
    let mut last = Value::Null;
    for words in commands {
        connection.write_all(&encode_command(words)).unwrap();
        last = reply(&mut connection);
    }
    last
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn order(server: &Server, words: &[&str]) {
    let answer = ask(server, &[words]);
    assert_eq!(text(&answer), "OK", "{words:?}: {answer:?}");
}

impl Side {
    fn start(make: ServerKind, tool: fn(&[&str]) -> String, epochs: [u8; 3]) -> Self {
        let mut cluster = Cluster::start(&[make; 3], 1000);
        let servers = std::mem::take(&mut cluster.servers);
        for (n, (server, (first, last))) in servers.iter().zip(SLOTS).enumerate() {
            // Otherwise they refuse everybody while one slot is missing.
            order(server, &["CONFIG", "SET", "cluster-require-full-coverage", "no"]);
            order(server, &["CLUSTER", "ADDSLOTSRANGE", first, last]);
            order(server, &["CLUSTER", "SET-CONFIG-EPOCH", &epochs[n].to_string()]);
        }
        for server in &servers[1..] {
            order(server, &["CLUSTER", "MEET", "127.0.0.1", &servers[0].port.to_string()]);
        }
        let id = |server| text(&ask(server, &[&["CLUSTER", "MYID"]])).to_owned();
        let ids = servers.iter().map(id).collect();
        let side = Self { servers, ids, tool, _cluster: cluster };
        side.settle();
        side
    }

    fn at(&self, name: &str) -> (&Server, &str) {
        let n = NAMES.iter().position(|known| *known == name).unwrap();
        (&self.servers[n], &self.ids[n])
    }

    /// Waits until all know everybody, agree on who has what with which epoch, and answer. A node that has not
    /// heard of the newest epoch takes no newer one when a tool gives it a slot.
    fn settle(&self) {
        wait_for("all masters agree", PATIENCE, || {
            let views = self.servers.iter().map(|server| {
                let nodes = ask(server, &[&["CLUSTER", "NODES"]]);
                let lines = text(&nodes).lines().filter(|line| line.contains(" connected"));
                let mut lines: Vec<String> = lines
                    .map(|line| {
                        let words: Vec<&str> = line.split(' ').collect();
                        let slots = words[8..].iter().filter(|word| !word.starts_with('['));
                        format!(
                            "{} {} {}",
                            words[0],
                            words[6],
                            slots.copied().collect::<Vec<_>>().join(" ")
                        )
                    })
                    .collect();
                lines.sort();
                lines
            });
            let views: Vec<Vec<String>> = views.collect();
            let agree = views.iter().all(|view| view.len() == views.len() && *view == views[0]);
            let answers = |server: &Server| {
                text(&ask(server, &[&["CLUSTER", "INFO"]])).contains("cluster_state:ok")
            };
            (agree && self.servers.iter().all(answers)).then_some(())
        });
    }

    /// The words of a command: `<A>` is the ID of A.
    fn words(&self, line: &str) -> Vec<String> {
        let named =
            |line: String, (name, id): (&str, &String)| line.replace(&format!("<{name}>"), id);
        let line = NAMES.into_iter().zip(&self.ids).fold(line.to_owned(), named);
        line.split(' ').map(Into::into).collect()
    }

    /// Runs the tool of this side, with names for servers. What depends on gossip is left out, and the order,
    /// which is that of the names.
    fn run(&self, line: &str) -> Vec<String> {
        let words = self.words(line);
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let entry = format!("127.0.0.1:{}", self.servers[0].port);
        let mut said = (self.tool)(&[&words[..1], &[&entry], &words[1..]].concat());
        for ((server, id), name) in self.servers.iter().zip(&self.ids).zip(NAMES) {
            said = said.replace(&format!("127.0.0.1:{}", server.port), name).replace(id, name);
            said = said.replace(&format!("({}...)", &id[..8]), "");
        }
        let is_told = |line: &&str| {
            let beside = ["M: ", "slots:", "Could not connect", "[OK] All nodes", "[ERR] Nodes"];
            !line.trim().is_empty() && !beside.iter().any(|start| line.trim().starts_with(start))
        };
        let mut lines: Vec<String> = said
            .lines()
            .filter(is_told)
            .map(|line| {
                let (what, names) = line.trim_end().rsplit_once(' ').unwrap_or(("", line));
                let mut names: Vec<&str> = names.split(',').collect();
                names.sort_unstable();
                format!("{what} {}", names.join(","))
            })
            .collect();
        lines.sort();
        lines
    }

    /// Who says that it has the slot, and who has which of its keys.
    fn contents(&self, slot: &str) -> Vec<String> {
        let is_there =
            |at: &(&Server, &str)| TcpStream::connect((Ipv4Addr::LOCALHOST, at.0.port)).is_ok();
        let look = |(server, name): (&Server, &str)| {
            let nodes = ask(server, &[&["CLUSTER", "NODES"]]);
            let myself = text(&nodes).lines().find(|line| line.contains("myself")).unwrap();
            let number: u16 = slot.parse().unwrap();
            let has = myself.split(' ').skip(8).any(|range| {
                let (first, last) = range.split_once('-').unwrap_or((range, range));
                let ends = first.parse::<u16>().ok().zip(last.parse::<u16>().ok());
                ends.is_some_and(|(first, last)| (first..=last).contains(&number))
            });
            let keys = ask(server, &[&["CLUSTER", "GETKEYSINSLOT", slot, "100"]]);
            let mut keys: Vec<&str> = keys.as_array().unwrap().iter().map(text).collect();
            keys.sort_unstable();
            let digest = |key: &&str| {
                let digests = ask(server, &[&["DEBUG", "DIGEST-VALUE", key]]);
                format!("{key}={}", &text(&digests.as_array().unwrap()[0])[..6])
            };
            let keys: Vec<String> = keys.iter().map(digest).collect();
            format!("{name}{} {}", if has { " owns" } else { "" }, keys.join(" "))
        };
        self.servers.iter().zip(NAMES).filter(is_there).map(look).collect()
    }

    /// Writes a key at a server, whether it has the slot or not.
    fn put(&self, server: &Server, slot: &str, key: &str, value: &str) {
        let write = [&["ASKING"][..], &["SET", key, value]];
        if text(&ask(server, &write)) == "OK" {
            return;
        }
        let other = self.ids.iter().zip(&self.servers).find(|(_, other)| other.port != server.port);
        order(server, &["CLUSTER", "SETSLOT", slot, "IMPORTING", other.unwrap().0]);
        assert_eq!(text(&ask(server, &write)), "OK");
        order(server, &["CLUSTER", "SETSLOT", slot, "STABLE"]);
    }

    fn set_up(&self, state: &str, slot: &str, tag: &str) {
        for step in state.split(' ') {
            let (server, id) = self.at(&step[..1]);
            match step.split_at(1).1.split_at(1) {
                (":", key) => {
                    let (key, value) = key.split_once('=').unwrap_or((key, "x"));
                    self.put(server, slot, &format!("{{{tag}}}{key}"), value);
                }
                (">", to) => {
                    order(server, &["CLUSTER", "SETSLOT", slot, "MIGRATING", self.at(to).1]);
                }
                ("<", from) => {
                    assert_ne!(self.at(from).1, id);
                    order(server, &["CLUSTER", "SETSLOT", slot, "IMPORTING", self.at(from).1]);
                }
                _ => order(server, &["CLUSTER", "DELSLOTS", slot]),
            }
        }
    }
}

/// A tag whose slot is this one.
fn tag(slot: u16) -> String {
    (0..).map(|n: u32| n.to_string()).find(|tag| key_slot(tag.as_bytes()).get() == slot).unwrap()
}

fn ours_with_yes(words: &[&str]) -> String {
    ours(words, &["yes"; 3])
}

fn theirs_with_yes(words: &[&str]) -> String {
    let mut child = Command::new("redis-cli")
        .arg("--cluster")
        .args(words)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("redis-cli is installed");
    // The tool may have exited without asking.
    drop(child.stdin.take().unwrap().write_all(&b"yes\n".repeat(3)));
    let output = child.wait_with_output().unwrap();
    let said = [output.stdout, output.stderr].concat();
    plain(&String::from_utf8_lossy(&said))
}

/// Ours and theirs, with these config epochs.
fn both(epochs: [u8; 3]) -> [Side; 2] {
    [Side::start(Slotscope, ours_with_yes, epochs), Side::start(Redis, theirs_with_yes, epochs)]
}

/// What the two sides do differently.
#[derive(Default)]
struct Differences(Vec<String>);

impl Differences {
    fn compare(&mut self, what: &str, ours: &[String], theirs: &[String]) {
        if ours != theirs {
            let (ours, theirs) = (ours.join("\n  "), theirs.join("\n  "));
            self.0.push(format!("{what}\n ours:\n  {ours}\n theirs:\n  {theirs}\n"));
        }
    }

    /// Runs a command on both sides and compares what they say, and what becomes of a slot; returns what the
    /// original said.
    fn run(&mut self, sides: &[Side; 2], what: &str, line: &str, slot: &str) -> Vec<String> {
        let [ours, theirs] = sides.each_ref().map(|side| side.run(line));
        self.compare(&format!("{what}: {line}"), &ours, &theirs);
        self.compare_contents(sides, &format!("{what}: after {line}"), slot);
        theirs
    }

    /// The same after a move that ended halfway, without a look at the words: there Redis keeps the mark of a
    /// slot that is given away at a node that has lost it, and closes the slot in another one of the cases.
    fn run_again(&mut self, sides: &[Side; 2], what: &str, line: &str, slot: &str) {
        sides.iter().for_each(|side| drop(side.run(line)));
        self.compare_contents(sides, &format!("{what}: after {line}"), slot);
    }

    fn compare_contents(&mut self, sides: &[Side; 2], what: &str, slot: &str) {
        let [ours, theirs] = sides.each_ref().map(|side| side.contents(slot));
        self.compare(what, &ours, &theirs);
    }
}

#[test]
fn fix_repairs_like_redis_cli_and_loses_no_key() {
    let mut sides = both([1, 2, 3]);
    let mut wrong = Differences::default();
    for (n, (what, state)) in STATES.iter().enumerate() {
        let slot = u16::try_from(100 + n).unwrap();
        let (tag, slot) = (tag(slot), slot.to_string());
        for side in &sides {
            side.set_up(state, &slot, &tag);
        }
        wrong.run(&sides, what, "check", &slot);
        let said = wrong.run(&sides, what, "fix", &slot);
        let source = said.iter().find_map(|line| line.trim().strip_prefix("Source node: "));
        if let Some(source) = source {
            // The person decides for the value at the other node.
            for side in &sides {
                let key = format!("{{{tag}}}k");
                drop(ask(side.at(source).0, &[&["ASKING"], &["DEL", &key]]));
            }
            wrong.run_again(&sides, what, "fix", &slot);
        }
        sides.iter().for_each(Side::settle);
    }
    reshards(&sides, &mut wrong);
    one_master_is_gone(&mut sides, &mut wrong);
    assert!(wrong.0.is_empty(), "{} of them differ:\n{}", wrong.0.len(), wrong.0.join("\n"));
}

/// Each slot goes to its newer claim, with the keys of that master, and no tool changes that.
#[test]
fn a_second_cluster_that_is_met_costs_the_keys_that_it_costs_in_redis() {
    let (first, second) = (both([4, 2, 6]), both([1, 5, 3]));
    let slots = [("A", 1), ("B", 9000), ("C", 16_383)];
    let [ours, theirs] = [0, 1].map(|make| {
        let clusters = [(&first[make], "first"), (&second[make], "second")];
        for (side, key) in clusters {
            for (name, slot) in slots {
                side.set_up(&format!("{name}:{key}"), &slot.to_string(), &tag(slot));
            }
        }
        let stranger = second[make].servers[2].port.to_string();
        order(&first[make].servers[0], &["CLUSTER", "MEET", "127.0.0.1", &stranger]);
        wait_for("three masters have become replicas of the others", PATIENCE, || {
            let mut servers = clusters.iter().flat_map(|(side, _)| &side.servers);
            let is_settled = |server: &Server| {
                let nodes = ask(server, &[&["CLUSTER", "NODES"]]);
                let link = ask(server, &[&["INFO", "replication"]]);
                text(&nodes).matches("slave ").count() == 3
                    && !text(&link).contains("master_link_status:down")
            };
            servers.all(is_settled).then_some(())
        });
        for line in ["check", "fix", "rebalance --cluster-simulate"] {
            let said = first[make].run(line).join("\n");
            assert!(said.contains("[OK] All 16384 slots covered."), "{line}: {said}");
        }
        slots.map(|(_, slot)| clusters.map(|(side, _)| side.contents(&slot.to_string())).concat())
    });
    assert_eq!(ours, theirs);
    for (held, key) in ours.iter().zip(["first", "second", "first"]) {
        assert_eq!(held.iter().filter(|line| line.contains(key)).count(), 2, "{held:?}");
    }
}

/// Slots move to a master that has keys of them already. A reshard takes the first ones.
fn reshards(sides: &[Side; 2], wrong: &mut Differences) {
    let reshard = "reshard --cluster-from <A> --cluster-to <B> --cluster-slots 1 --cluster-yes";
    let replace = format!("{reshard} --cluster-replace");
    for (slot, what, state, line) in [
        (0, "a key is there with the same value", "A:a A:k=1 B:k=1", reshard),
        (1, "a key is there with another value", "A:a A:k=1 B:k=2", reshard),
        (2, "a key is there, and may go", "A:a A:k=1 B:k=2", replace.as_str()),
    ] {
        let (tag, slot) = (tag(slot), slot.to_string());
        for side in sides {
            side.set_up(state, &slot, &tag);
        }
        let said = wrong.run(sides, what, line, &slot);
        if said.iter().any(|line| line.contains("different values")) {
            wrong.run(sides, what, "rebalance", &slot);
            wrong.run_again(sides, what, "fix", &slot);
            wrong.run_again(sides, what, "fix --cluster-replace", &slot);
        }
        sides.iter().for_each(Side::settle);
    }
    for line in [
        "rebalance --cluster-threshold 0",
        "rebalance --cluster-simulate",
        "rebalance --cluster-simulate --cluster-weight <A>=2 <C>=0.5",
        "rebalance --cluster-simulate --cluster-weight <A>=0 --cluster-use-empty-masters",
        "check --cluster-search-multiple-owners",
    ] {
        wrong.run(sides, "nothing is wrong", line, "0");
    }
}

/// Its slots, and open ones of others, are left alone until the person insists.
fn one_master_is_gone(sides: &mut [Side; 2], wrong: &mut Differences) {
    let (tag, slot) = (tag(200), "200");
    for side in sides.iter_mut() {
        side.set_up("A:a B<A A>B", slot, &tag);
        side.servers[2].kill();
    }
    for line in ["check", "fix", "rebalance"] {
        wrong.run(sides, "a master is gone", line, slot);
    }
    for side in sides.iter() {
        let before = held(side);
        let said = side.run("fix --cluster-fix-with-unreachable-masters").join("\n");
        assert!(said.contains("Covering slot 16300 with"), "{said}");
        assert_eq!(held(side), before, "{said}");
        let said = side.run("check").join("\n");
        assert!(said.contains("[OK] All 16384 slots covered."), "{said}");
    }
    wrong.compare_contents(sides, "a master is gone: forced", slot);
}

/// How many keys the first two masters have.
fn held(side: &Side) -> i64 {
    side.servers[..2].iter().filter_map(|server| ask(server, &[&["DBSIZE"]]).as_int()).sum()
}
