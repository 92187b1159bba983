//! Servers that are known by name: do sentinels, ours and real ones, go on when an address behind a name
//! changes, after they were started anew, and does a failover after both end well?
//!
//! Every program has an `/etc/hosts` of its own, which is one file of the test.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use slotscope_tests::{
    ports,
    process::{Process, wait_for},
    sentinel::Sentinel,
    server::{ServerKind, redis_cli},
};

use super::PATIENCE;

/// The same command, for which names lead where `hosts` says.
fn within(hosts: &Path, command: &Command) -> Command {
    let mut inside = Command::new("unshare");
    inside.args(["--user", "--map-root-user", "--mount", "sh", "-c"]);
    inside.arg("mount --bind \"$0\" /etc/hosts && exec \"$@\"").arg(hosts);
    inside.arg(command.get_program()).args(command.get_args());
    inside.current_dir(command.get_current_dir().unwrap());
    inside
}

/// A server with a name.
struct Named {
    make: ServerKind,
    name: &'static str,
    ip: &'static str,
    port: u16,
    process: Process,
}

impl Named {
    fn start(
        make: ServerKind,
        name: &'static str,
        port: u16,
        town: &Deployment,
        ip: &'static str,
    ) -> Self {
        let folder = town.folder.join(name);
        fs::create_dir_all(&folder).unwrap();
        let mut command = Command::new(make.program());
        if make == ServerKind::Slotscope {
            command.arg("server");
        }
        let port_word = port.to_string();
        command.args(["--port", &port_word, "--bind", ip, "--save", "", "--appendonly", "no"]);
        command.args(["--replica-announce-ip", name, "--repl-diskless-sync-delay", "0"]);
        command.current_dir(&folder);
        let process = Process::spawn(name, &mut within(&town.hosts, &command), &folder);
        let server = Self { make, name, ip, port, process };
        wait_for("the server answers", PATIENCE, || {
            server.ask(&["PING"]).contains("PONG").then_some(())
        });
        server
    }

    fn ask(&self, words: &[&str]) -> String {
        redis_cli(&[&["-h", self.ip, "-p", &self.port.to_string()], words].concat())
    }

    /// Whom it copies; `None` for a master, and as long as there is no link.
    fn copies(&self) -> Option<String> {
        let said = self.ask(&["INFO", "replication"]);
        let field = |name: &str| said.lines().find_map(|line| line.strip_prefix(name));
        field("master_link_status:").filter(|status| status.trim() == "up")?;
        field("master_host:").map(|host| host.trim().to_owned())
    }
}

/// Where everybody is.
struct Deployment {
    folder: PathBuf,
    hosts: PathBuf,
}

impl Deployment {
    /// Says where names lead. The file stays the same one: the programs have it in place of theirs.
    fn lead(&self, master: &str) {
        let text = format!("127.0.0.1 localhost one two watcher\n{master} first\n");
        fs::write(&self.hosts, text).unwrap();
    }

    fn sentinel(&self, make: ServerKind, master: u16) -> Sentinel {
        let port = ports::free();
        let folder = self.folder.join(format!("sentinel-{port}"));
        fs::create_dir_all(&folder).unwrap();
        let text = format!(
            "port {port}\nbind 127.0.0.1\nsentinel resolve-hostnames yes\n\
             sentinel announce-hostnames yes\nsentinel announce-ip watcher\n\
             sentinel monitor master first {master} 2\n\
             sentinel down-after-milliseconds master 60000\n"
        );
        fs::write(folder.join("sentinel.conf"), text).unwrap();
        let process = self.spawn(make, &folder);
        Sentinel { make, port, folder, process }
    }

    fn spawn(&self, make: ServerKind, folder: &Path) -> Process {
        let name = format!("{make:?}-sentinel").to_lowercase();
        Process::spawn(&name, &mut within(&self.hosts, &Sentinel::command(make, folder)), folder)
    }

    fn restart(&self, committee: &mut [Sentinel]) {
        for one in committee {
            one.process.kill();
            one.process = self.spawn(one.make, &one.folder);
        }
    }
}

/// What all of them say of the master, if they say the same.
fn named(committee: &[Sentinel]) -> Option<String> {
    let said = |one: &Sentinel| one.ask(&["SENTINEL", "get-master-addr-by-name", "master"]);
    let first = said(&committee[0]);
    committee.iter().all(|one| said(one) == first).then_some(first)
}

#[test]
fn a_master_moves_behind_its_name_and_is_replaced_later() {
    let folder = tempfile::tempdir().unwrap();
    let town = Deployment { folder: folder.path().into(), hosts: folder.path().join("hosts") };
    town.lead("127.0.0.1");
    let (ours, theirs) = (ServerKind::Slotscope, ServerKind::Redis);
    let [first, one, two] = *ports::free_many(3) else { panic!("three ports") };
    let mut master = Named::start(ours, "first", first, &town, "127.0.0.1");
    let replicas = [(theirs, "one", one), (ours, "two", two)]
        .map(|(make, name, port)| Named::start(make, name, port, &town, "127.0.0.1"));
    let follow = |who: &Named| who.ask(&["REPLICAOF", "first", &first.to_string()]);
    assert!(replicas.iter().all(|replica| follow(replica).trim() == "OK"));
    let mut committee = [ours, theirs, ours].map(|make| town.sentinel(make, first));
    let at_rest = |committee: &[Sentinel], what: &str| {
        wait_for(what, PATIENCE, || committee.iter().all(|one| one.is_content(2, 2)).then_some(()));
    };
    at_rest(&committee, "all know all");
    let address = format!("first\n{first}\n");
    assert_eq!(named(&committee).as_deref(), Some(address.as_str()));

    town.restart(&mut committee);
    at_rest(&committee, "all know all after a new start");

    master.process.kill();
    town.lead("127.0.0.2");
    let mut master = Named::start(master.make, master.name, first, &town, "127.0.0.2");
    wait_for("the replicas find it", PATIENCE, || {
        replicas.iter().all(|one| one.copies().as_deref() == Some("first")).then_some(())
    });
    at_rest(&committee, "all find the master at its new address");
    assert_eq!(named(&committee).as_deref(), Some(address.as_str()));
    assert_eq!(committee[0].field("config-epoch").as_deref(), Some("0"), "nobody replaced it");

    for one in &committee {
        let said = one.ask(&["SENTINEL", "SET", "master", "down-after-milliseconds", "1000"]);
        assert_eq!(said.trim(), "OK");
    }
    master.process.kill();
    let heir = wait_for("a replica is the master, by its name", PATIENCE, || {
        let said = named(&committee)?;
        replicas.iter().find(|one| said == format!("{}\n{}\n", one.name, one.port))
    });
    let master = Named::start(master.make, master.name, first, &town, "127.0.0.2");
    wait_for("the others copy it, the old master too", PATIENCE, || {
        let others = replicas.iter().filter(|one| one.port != heir.port).chain([&master]);
        let mut copied = others.map(Named::copies);
        copied.all(|host| host.as_deref() == Some(heir.name)).then_some(())
    });
    town.restart(&mut committee);
    at_rest(&committee, "the files remember who it is");
    assert_eq!(named(&committee), Some(format!("{}\n{}\n", heir.name, heir.port)));
}

/// Without `announce-hostnames` others are told addresses, and the file keeps the name all the same.
#[test]
fn a_name_in_the_file_outlives_what_is_written_to_it() {
    let folder = tempfile::tempdir().unwrap();
    let town = Deployment { folder: folder.path().into(), hosts: folder.path().join("hosts") };
    town.lead("127.0.0.1");
    let port = ports::free();
    let mut master = Named::start(ServerKind::Redis, "first", port, &town, "127.0.0.1");
    let mut committee = [town.sentinel(ServerKind::Slotscope, port)];
    let is_told = |committee: &[Sentinel; 1], ip: &str| {
        wait_for("the address is told", PATIENCE, || {
            let is_up = committee[0].field("flags")? == "master";
            (is_up && named(committee)? == format!("{ip}\n{port}\n")).then_some(())
        });
    };
    let set = ["SENTINEL", "CONFIG", "SET", "announce-hostnames", "no"];
    wait_for("it takes the order", PATIENCE, || {
        (committee[0].ask(&set).trim() == "OK").then_some(())
    });
    is_told(&committee, "127.0.0.1");
    master.process.kill();
    town.lead("127.0.0.2");
    let _moved = Named::start(ServerKind::Redis, "first", port, &town, "127.0.0.2");
    town.restart(&mut committee);
    is_told(&committee, "127.0.0.2");
}
