//! `slotscope create-sentinels`, with our servers and with real ones.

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
struct Deployment {
    folder: TempDir,
    /// Port of the first master.
    port: u16,
}

impl Deployment {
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

    fn try_run(&self, line: &str) -> (bool, String) {
        let Output { status, stdout, stderr } = self.command(line).output().unwrap();
        let output = [stdout, stderr].map(|text| String::from_utf8_lossy(&text).into_owned());
        (status.success(), output.concat())
    }

    fn run(&self, line: &str) -> String {
        let (good, output) = self.try_run(line);
        assert!(good, "{line}: {output}");
        output
    }

    /// The row of one port in the table.
    fn row(&self, port: u16) -> String {
        let shown = self.run("status");
        let row = shown.lines().find(|line| line.starts_with(&port.to_string()));
        row.unwrap_or_else(|| panic!("{port} is missing: {shown}")).to_owned()
    }
}

impl Drop for Deployment {
    fn drop(&mut self) {
        // Nothing was started if the test failed that early.
        drop(self.command("stop").output());
    }
}

#[test]
fn a_class_watches_a_failover() {
    typical_session(8000, "");
}

#[test]
fn a_class_watches_a_failover_of_real_servers() {
    typical_session(8300, "--program redis-server");
}

fn typical_session(from: u16, program: &str) {
    let deployment = Deployment::new(from);
    let (first, sentinel) = (deployment.port, deployment.port + 20_000);
    let (good, output) = deployment.try_run("status");
    assert!(
        !good && output.contains("create-sentinels start"),
        "what comes first is said: {output}"
    );
    // Long enough that the new master is not replaced too, on a busy machine.
    let output = deployment.run(&format!("start --port {first} --down-after 5000 {program}"));
    assert!(output.contains("Next: slotscope create-sentinels watch"), "{output}");
    assert!(!output.contains("do not all know each other"), "{output}");
    assert!(deployment.row(first).contains("master") && deployment.row(first).ends_with("ok"));
    assert!(deployment.row(first + 1).contains(&format!("replica of {first}  ")));
    assert!(deployment.row(sentinel).contains(&format!("sentinel: the master is {first}")));
    let (good, output) = deployment.try_run("start --port 1");
    assert!(!good && output.contains("clean"), "the folder has some already: {output}");

    let watch = Process::spawn("watch", &mut deployment.command("watch"), deployment.folder.path());
    wait_for("a table", PATIENCE, || watch.log().contains("the sentinels say").then_some(()));
    let output = deployment.run(&format!("kill {first}"));
    assert!(output.contains(&format!("restart {first}")), "{output}");
    let took_over = format!("is master (was: replica of {first}");
    wait_for("a replica takes over", PATIENCE, || watch.log().contains(&took_over).then_some(()));
    let successor = [first + 1, first + 2]
        .into_iter()
        .find(|port| watch.log().contains(&format!("{port} is master")));
    let successor = successor.unwrap();
    wait_for("all sentinels name it", PATIENCE, || {
        let named = format!("the master is {successor}  ");
        (sentinel..sentinel + 3).all(|port| deployment.row(port).contains(&named)).then_some(())
    });
    deployment.run(&format!("restart {first}"));
    wait_for("the old master copies the new one", PATIENCE, || {
        deployment.row(first).contains(&format!("replica of {successor}  ")).then_some(())
    });
    let told = deployment.run("logs");
    let place = |event: &str| told.find(event).unwrap_or_else(|| panic!("{event}: {told}"));
    assert!(place("+sdown master") < place("+odown master"));
    assert!(place("+elected-leader") < place("+switch-master"));
    let voted = told.lines().find(|line| line.contains("+vote-for-leader")).unwrap();
    assert!(voted.contains(&format!("({}", sentinel / 10)), "an ID has its port: {voted}");

    deployment.run(&format!("kill {sentinel} {}", sentinel + 1));
    assert!(deployment.run("status").contains("needs the votes of 2, so there will be none"));
    deployment.run("stop");
    assert!(deployment.run("start").contains("Next: "));
    assert!(deployment.row(successor).contains("master"), "the files remember who it is");
    deployment.run("stop");
    deployment.run("clean");
    assert!(!deployment.folder.path().join("all").exists());
}
