//! A cluster grows, shrinks and loses a machine, by `add`, `remove` and `replace`; no key is lost on the way.

use std::fs;

use slotscope_tests::{lab::Lab, process::wait_for, server::redis_cli};

use super::PATIENCE;

/// Enough for some to lie in the few slots that move.
const KEYS: usize = 300;

#[test]
fn our_servers_come_and_go() {
    come_and_go("");
}

#[test]
fn redis_servers_come_and_go() {
    come_and_go("--program redis-server");
}

fn ask(port: u16, words: &[&str]) -> String {
    redis_cli(&[&["-p", &port.to_string()], words].concat()).trim().to_owned()
}

fn refuses(lab: &Lab, line: &str, why: &str) {
    let (good, output) = lab.try_run(line);
    assert!(!good && output.contains(why), "{line}: {output}");
}

fn come_and_go(program: &str) {
    let lab = Lab::with_ports(9);
    let [first, second, third, fourth, .., master, replica, spare] =
        std::array::from_fn::<u16, 9, _>(|at| lab.port + u16::try_from(at).unwrap());
    // Nobody is to fail over because the machine is busy.
    lab.run(&format!("start --node-timeout 5000 {program}"));
    refuses(&lab, "add", "no cluster is running");
    lab.run("create");
    let (entry, count) = (first.to_string(), KEYS.to_string());
    let fill = format!("seq {count} | sed 's/.*/SET & x/' | redis-cli -c -p {entry}");
    assert!(
        std::process::Command::new("sh").args(["-c", &fill]).output().unwrap().status.success()
    );

    refuses(&lab, &format!("remove {first}"), "fewer than three masters");
    refuses(&lab, &format!("remove {spare}"), "no server on port");
    refuses(&lab, &format!("replace {third}"), "still running");
    refuses(&lab, &format!("add --of {fourth}"), &format!("--of {first}"));
    refuses(&lab, &format!("add --of {first} --program no-such-server"), "cannot run");
    assert!(!lab.folder().join(master.to_string()).exists(), "nothing is left of that");

    let added = lab.run("add --slots 150");
    assert!(added.contains(&format!("{replica} is a replica of {master}")), "{added}");
    assert_ne!(ask(master, &["DBSIZE"]), "0", "keys came with the slots");
    let same = |words: &[&str]| ask(master, words) == ask(first, words);
    assert!(same(&["CONFIG", "GET", "cluster-node-timeout"]));
    let program_of =
        |port: u16| fs::read_to_string(lab.folder().join(format!("{port}/program"))).ok();
    assert_eq!(program_of(master), program_of(first));
    lab.run(&format!("add --of {second}"));
    assert!(ask(spare, &["ROLE"]).contains(&format!("\n{second}\nconnected")));

    let old = ask(third, &["CLUSTER", "MYID"]);
    lab.run(&format!("remove {spare}"));
    lab.run(&format!("kill {third}"));
    refuses(&lab, "add", &format!("{third} does not answer"));
    lab.run(&format!("replace {third}"));
    assert!(ask(third, &["ROLE"]).starts_with("slave"));

    assert!(lab.run(&format!("remove {master}")).contains(&format!("Its replica {replica}")));
    lab.run(&format!("remove {replica}"));
    assert!(
        [master, replica, spare].iter().all(|port| !lab.folder().join(port.to_string()).exists())
    );
    let known = lab.query_all(&["CLUSTER", "NODES"]);
    assert!(!known.contains(&old) && known.matches('@').count() == 6 * 6, "{known}");
    wait_for("both copies of all keys", PATIENCE, || {
        let sizes = lab.query_all(&["DBSIZE"]);
        (sizes.lines().map(|line| line.parse().unwrap_or(0)).sum::<usize>() == 2 * KEYS)
            .then_some(())
    });
    assert!(lab.run("status --lang zh").contains("集群正常"));

    // The only copies of these keys are in the files of two that are down.
    let its = ask(third, &["INFO", "replication"]);
    let successor = its.lines().find_map(|line| line.strip_prefix("master_port:")).unwrap().trim();
    lab.run(&format!("kill {third} {successor}"));
    for line in [format!("replace {successor}"), format!("remove {third}")] {
        refuses(&lab, &line, "nothing was changed");
    }
    assert!(lab.folder().join(successor).join("nodes.conf").exists());
}
