//! Sentinel with host names: an address changes, the sentinels restart, and a failover follows.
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

/// Wraps a command so that it resolves names with the file `hosts`.
fn with_hosts(hosts: &Path, command: &Command) -> Command {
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
        deployment: &Deployment,
        ip: &'static str,
    ) -> Self {
        let folder = deployment.folder.join(name);
        fs::create_dir_all(&folder).unwrap();
        let mut command = Command::new(make.program());
        if make == ServerKind::Slotscope {
            command.arg("server");
        }
        let port_word = port.to_string();
        command.args(["--port", &port_word, "--bind", ip, "--save", "", "--appendonly", "no"]);
        command.args(["--replica-announce-ip", name, "--repl-diskless-sync-delay", "0"]);
        command.current_dir(&folder);
        let process = Process::spawn(name, &mut with_hosts(&deployment.hosts, &command), &folder);
        let server = Self { make, name, ip, port, process };
        wait_for("the server answers", PATIENCE, || {
            server.ask(&["PING"]).contains("PONG").then_some(())
        });
        server
    }

    fn ask(&self, words: &[&str]) -> String {
        redis_cli(&[&["-h", self.ip, "-p", &self.port.to_string()], words].concat())
    }

    /// Its master, or `None` if it is a master or its link is down.
    fn copies(&self) -> Option<String> {
        let output = self.ask(&["INFO", "replication"]);
        let field = |name: &str| output.lines().find_map(|line| line.strip_prefix(name));
        field("master_link_status:").filter(|status| status.trim() == "up")?;
        field("master_host:").map(|host| host.trim().to_owned())
    }
}

/// The folder and the hosts file of a test.
struct Deployment {
    folder: PathBuf,
    hosts: PathBuf,
}

impl Deployment {
    /// Writes the hosts file in place, because it is mounted into the running programs.
    fn write_hosts(&self, master: &str) {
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
        Sentinel { kind: make, port, folder, process }
    }

    fn spawn(&self, make: ServerKind, folder: &Path) -> Process {
        let name = format!("{make:?}-sentinel").to_lowercase();
        Process::spawn(
            &name,
            &mut with_hosts(&self.hosts, &Sentinel::command(make, folder)),
            folder,
        )
    }

    fn restart(&self, sentinels: &mut [Sentinel]) {
        for one in sentinels {
            one.process.kill();
            one.process = self.spawn(one.kind, &one.folder);
        }
    }
}

/// What all of them say of the master, if they say the same.
fn named(sentinels: &[Sentinel]) -> Option<String> {
    let output = |one: &Sentinel| one.cli(&["SENTINEL", "get-master-addr-by-name", "master"]);
    let first = output(&sentinels[0]);
    sentinels.iter().all(|one| output(one) == first).then_some(first)
}

#[test]
fn a_master_moves_behind_its_name_and_is_replaced_later() {
    let folder = tempfile::tempdir().unwrap();
    let deployment =
        Deployment { folder: folder.path().into(), hosts: folder.path().join("hosts") };
    deployment.write_hosts("127.0.0.1");
    let (ours, theirs) = (ServerKind::Slotscope, ServerKind::Redis);
    let [first, one, two] = *ports::free_many(3) else { panic!("three ports") };
    let mut master = Named::start(ours, "first", first, &deployment, "127.0.0.1");
    let replicas = [(theirs, "one", one), (ours, "two", two)]
        .map(|(make, name, port)| Named::start(make, name, port, &deployment, "127.0.0.1"));
    let follow = |who: &Named| who.ask(&["REPLICAOF", "first", &first.to_string()]);
    assert!(replicas.iter().all(|replica| follow(replica).trim() == "OK"));
    let mut sentinels = [ours, theirs, ours].map(|make| deployment.sentinel(make, first));
    let at_rest = |sentinels: &[Sentinel], what: &str| {
        wait_for(what, PATIENCE, || {
            sentinels.iter().all(|one| one.sees_all_healthy(2, 2)).then_some(())
        });
    };
    at_rest(&sentinels, "all know all");
    let address = format!("first\n{first}\n");
    assert_eq!(named(&sentinels).as_deref(), Some(address.as_str()));

    deployment.restart(&mut sentinels);
    at_rest(&sentinels, "all know all after a new start");

    master.process.kill();
    deployment.write_hosts("127.0.0.2");
    let mut master = Named::start(master.make, master.name, first, &deployment, "127.0.0.2");
    wait_for("the replicas find it", PATIENCE, || {
        replicas.iter().all(|one| one.copies().as_deref() == Some("first")).then_some(())
    });
    at_rest(&sentinels, "all find the master at its new address");
    assert_eq!(named(&sentinels).as_deref(), Some(address.as_str()));
    assert_eq!(sentinels[0].field("config-epoch").as_deref(), Some("0"), "nobody replaced it");

    for one in &sentinels {
        let output = one.cli(&["SENTINEL", "SET", "master", "down-after-milliseconds", "1000"]);
        assert_eq!(output.trim(), "OK");
    }
    master.process.kill();
    let successor = wait_for("a replica is the master, by its name", PATIENCE, || {
        let output = named(&sentinels)?;
        replicas.iter().find(|one| output == format!("{}\n{}\n", one.name, one.port))
    });
    let master = Named::start(master.make, master.name, first, &deployment, "127.0.0.2");
    wait_for("the others copy it, the old master too", PATIENCE, || {
        let others = replicas.iter().filter(|one| one.port != successor.port).chain([&master]);
        let mut copied = others.map(Named::copies);
        copied.all(|host| host.as_deref() == Some(successor.name)).then_some(())
    });
    deployment.restart(&mut sentinels);
    at_rest(&sentinels, "the files remember who it is");
    assert_eq!(named(&sentinels), Some(format!("{}\n{}\n", successor.name, successor.port)));
}

/// Without `announce-hostnames` others are told addresses, and the file keeps the name all the same.
#[test]
fn a_name_in_the_file_outlives_what_is_written_to_it() {
    let folder = tempfile::tempdir().unwrap();
    let deployment =
        Deployment { folder: folder.path().into(), hosts: folder.path().join("hosts") };
    deployment.write_hosts("127.0.0.1");
    let port = ports::free();
    let mut master = Named::start(ServerKind::Redis, "first", port, &deployment, "127.0.0.1");
    let mut sentinels = [deployment.sentinel(ServerKind::Slotscope, port)];
    let is_told = |sentinels: &[Sentinel; 1], ip: &str| {
        wait_for("the address is told", PATIENCE, || {
            let is_up = sentinels[0].field("flags")? == "master";
            (is_up && named(sentinels)? == format!("{ip}\n{port}\n")).then_some(())
        });
    };
    let set = ["SENTINEL", "CONFIG", "SET", "announce-hostnames", "no"];
    wait_for("it takes the order", PATIENCE, || {
        (sentinels[0].cli(&set).trim() == "OK").then_some(())
    });
    is_told(&sentinels, "127.0.0.1");
    master.process.kill();
    deployment.write_hosts("127.0.0.2");
    let _moved = Named::start(ServerKind::Redis, "first", port, &deployment, "127.0.0.2");
    deployment.restart(&mut sentinels);
    is_told(&sentinels, "127.0.0.2");
}
