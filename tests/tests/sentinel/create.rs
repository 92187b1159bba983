//! A class with `slotscope create-sentinels`: what it does in an hour, with our programs and with real
//! ones.

use std::{
    net::{Ipv4Addr, TcpListener},
    process::{Command, Output},
    time::Duration,
};

use slotscope_tests::{
    paths,
    process::{Process, wait_for},
};
use tempfile::TempDir;

const PATIENCE: Duration = Duration::from_secs(60);

/// A folder with everything that the command starts. Stopped when dropped.
struct Class {
    folder: TempDir,
    /// Port of the first master.
    port: u16,
}

impl Class {
    /// Each test looks from a port of its own: what seems free may be a server that another one has stopped.
    fn new(from: u16) -> Self {
        let is_free = |port: u16| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok();
        let all_free =
            |first: &u16| (*first..first + 3).all(|port| is_free(port) && is_free(port + 20_000));
        // Sentinels listen 20000 higher, and that has to be below the ports of outgoing connections.
        let port = (from..12_000).step_by(3).find(all_free).unwrap();
        Self { folder: tempfile::tempdir().unwrap(), port }
    }

    fn command(&self, line: &str) -> Command {
        let mut command = Command::new(paths::slotscope());
        command.args(["create-sentinels", "--dir"]).arg(self.folder.path().join("all"));
        command.args(line.split_whitespace());
        command
    }

    fn types(&self, line: &str) -> (bool, String) {
        let Output { status, stdout, stderr } = self.command(line).output().unwrap();
        let said = [stdout, stderr].map(|text| String::from_utf8_lossy(&text).into_owned());
        (status.success(), said.concat())
    }

    fn does(&self, line: &str) -> String {
        let (good, said) = self.types(line);
        assert!(good, "{line}: {said}");
        said
    }

    /// The row of one port in the table.
    fn row(&self, port: u16) -> String {
        let shown = self.does("status");
        let row = shown.lines().find(|line| line.starts_with(&port.to_string()));
        row.unwrap_or_else(|| panic!("{port} is missing: {shown}")).to_owned()
    }
}

impl Drop for Class {
    fn drop(&mut self) {
        // Nothing was started if the test failed that early.
        drop(self.command("stop").output());
    }
}

#[test]
fn a_class_watches_a_failover() {
    an_hour(8000, "");
}

#[test]
fn a_class_watches_a_failover_of_real_servers() {
    an_hour(8300, "--program redis-server");
}

fn an_hour(from: u16, program: &str) {
    let class = Class::new(from);
    let (first, sentinel) = (class.port, class.port + 20_000);
    let (good, said) = class.types("status");
    assert!(!good && said.contains("create-sentinels start"), "what comes first is said: {said}");
    // Long enough that a busy machine does not get the heir replaced, too.
    let said = class.does(&format!("start --port {first} --down-after 5000 {program}"));
    assert!(said.contains("Next: slotscope create-sentinels watch"), "{said}");
    assert!(!said.contains("do not all know each other"), "{said}");
    assert!(class.row(first).contains("master") && class.row(first).ends_with("ok"));
    assert!(class.row(first + 1).contains(&format!("replica of {first}  ")));
    assert!(class.row(sentinel).contains(&format!("sentinel: the master is {first}")));
    let (good, said) = class.types("start --port 1");
    assert!(!good && said.contains("clean"), "the folder has some already: {said}");

    let watch = Process::spawn("watch", &mut class.command("watch"), class.folder.path());
    wait_for("a table", PATIENCE, || watch.log().contains("the sentinels say").then_some(()));
    let said = class.does(&format!("kill {first}"));
    assert!(said.contains(&format!("restart {first}")), "{said}");
    let took_over = format!("is master (was: replica of {first}");
    wait_for("a replica takes over", PATIENCE, || watch.log().contains(&took_over).then_some(()));
    let heir = [first + 1, first + 2]
        .into_iter()
        .find(|port| watch.log().contains(&format!("{port} is master")));
    let heir = heir.unwrap();
    wait_for("all sentinels name it", PATIENCE, || {
        let named = format!("the master is {heir}  ");
        (sentinel..sentinel + 3).all(|port| class.row(port).contains(&named)).then_some(())
    });
    class.does(&format!("restart {first}"));
    wait_for("the old master copies the new one", PATIENCE, || {
        class.row(first).contains(&format!("replica of {heir}  ")).then_some(())
    });
    let told = class.does("logs");
    let place = |event: &str| told.find(event).unwrap_or_else(|| panic!("{event}: {told}"));
    assert!(place("+sdown master") < place("+odown master"));
    assert!(place("+elected-leader") < place("+switch-master"));
    let voted = told.lines().find(|line| line.contains("+vote-for-leader")).unwrap();
    assert!(voted.contains(&format!("({}", sentinel / 10)), "an ID has its port: {voted}");

    class.does(&format!("kill {sentinel} {}", sentinel + 1));
    assert!(class.does("status").contains("needs the votes of 2, so there will be none"));
    class.does("stop");
    assert!(class.does("start").contains("Next: "));
    assert!(class.row(heir).contains("master"), "the files remember who it is");
    class.does("stop");
    class.does("clean");
    assert!(!class.folder.path().join("all").exists());
}
