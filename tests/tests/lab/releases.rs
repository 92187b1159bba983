//! The data folders of earlier releases open with all their keys, however the servers are started.
//!
//! A folder there is named by the commit of its release. It holds `keys.txt` (a master's port, its number of keys
//! and their digest, a line each) and `slotscope-cluster` as that release left it. To add one, see
//! [`keep_this_release`].

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
    time::Duration,
};

use slotscope_tests::{
    lab::Lab,
    paths,
    process::{Process, wait_for},
    server::redis_cli,
};

const PATIENCE: Duration = Duration::from_secs(60);
/// Nodes of a kept folder.
const NODES: u16 = 6;
const BUS_DISTANCE: u16 = 10_000;

fn all() -> Vec<PathBuf> {
    let folder = paths::root().join("tests/data/releases");
    let entries = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let mut all: Vec<PathBuf> = entries.filter(|path| path.is_dir()).collect();
    all.sort();
    assert!(all.len() >= 2, "two releases were made before this test: {all:?}");
    all
}

/// A folder of a release at ports that are free now, and the keys that must be found there.
struct Sample {
    lab: Lab,
    /// Port, number of keys, digest.
    masters: Vec<(u16, String, String)>,
    name: String,
}

impl Sample {
    fn open(release: &Path) -> Self {
        let lab = Lab::new();
        let text = fs::read_to_string(release.join("keys.txt")).unwrap();
        let rows: Vec<Vec<&str>> = text.lines().map(|line| line.split(' ').collect()).collect();
        let first: u16 = rows[0][0].parse().unwrap();
        let now = |port: u16| port - first + lab.port;
        for port in first..first + NODES {
            let from = release.join("slotscope-cluster").join(port.to_string());
            // In two steps: the new ports may be among the old ones.
            let marked = |text: String| {
                (0..NODES).fold(text, |text, n| {
                    let bus = (first + n + BUS_DISTANCE).to_string();
                    text.replace(&bus, &format!("<{n}b>"))
                        .replace(&(first + n).to_string(), &format!("<{n}>"))
                })
            };
            copy(&from, &lab.folder().join(now(port).to_string()), &|text| {
                (0..NODES).fold(marked(text), |text, n| {
                    let new = lab.port + n;
                    text.replace(&format!("<{n}b>"), &(new + BUS_DISTANCE).to_string())
                        .replace(&format!("<{n}>"), &new.to_string())
                })
            });
        }
        let master = |row: &Vec<&str>| (now(row[0].parse().unwrap()), row[1].into(), row[2].into());
        let name = release.file_name().unwrap().to_string_lossy().into_owned();
        Self { masters: rows.iter().map(master).collect(), lab, name }
    }

    fn has_all_keys(&self, how: &str) {
        for (port, keys, digest) in &self.masters {
            let ask = |words: &[&str]| {
                redis_cli(&[&["-p", &port.to_string()], words].concat()).trim().to_owned()
            };
            let found = (ask(&["DBSIZE"]), ask(&["DEBUG", "DIGEST"]));
            assert_eq!(found, (keys.clone(), digest.clone()), "{}, {port}, {how}", self.name);
        }
    }

    /// The replicas have the same, and no master has become empty meanwhile.
    fn assert_complete(&self, how: &str) {
        let total: usize =
            self.masters.iter().map(|(_, keys, _)| keys.parse::<usize>().unwrap()).sum();
        wait_for(&format!("{}, {how}: both copies of all keys", self.name), PATIENCE, || {
            let sizes = self.lab.query_all(&["DBSIZE"]);
            let all: Option<usize> = sizes.lines().map(|line| line.parse::<usize>().ok()).sum();
            let states = self.lab.query_all(&["CLUSTER", "INFO"]);
            (all == Some(2 * total) && states.matches("cluster_state:ok").count() == 6)
                .then_some(())
        });
        self.has_all_keys(how);
    }
}

/// Copies a folder; `change` is for files that name ports.
fn copy(from: &Path, to: &Path, change: &dyn Fn(String) -> String) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap() {
        let path = entry.unwrap().path();
        let new = to.join(path.file_name().unwrap());
        if path.is_dir() {
            copy(&path, &new, change);
        } else if path.extension().is_some_and(|kind| kind == "conf") {
            fs::write(new, change(fs::read_to_string(path).unwrap())).unwrap();
        } else {
            fs::copy(path, new).unwrap();
        }
    }
}

/// Twice: the second start finds what this release has made of the folder.
#[test]
fn old_folders_open_with_start() {
    for release in all() {
        let sample = Sample::open(&release);
        for how in ["start", "started again"] {
            assert!(sample.lab.run("start").contains("Next: slotscope create-cluster status"));
            sample.assert_complete(how);
            let status = sample.lab.run("status");
            assert!(status.contains("The cluster is ok"), "{status}");
            sample.lab.run("stop");
        }
        assert!(sample.lab.run("logs --all").contains("Slotscope is starting"));
        sample.lab.run("clean");
        assert!(!sample.lab.folder().exists(), "nothing is left");
    }
}

/// One after the other, and the first ones while nobody else runs.
#[test]
fn old_folders_open_with_restart() {
    for release in all() {
        let sample = Sample::open(&release);
        for port in (sample.lab.port..sample.lab.port + NODES).rev() {
            sample.lab.run(&format!("restart {port}"));
        }
        sample.assert_complete("restart");
        for port in sample.lab.port..sample.lab.port + NODES {
            sample.lab.run(&format!("restart {port}"));
        }
        sample.assert_complete("restarted while the others run");
    }
}

/// By hand, with `appendonly yes` also where only a snapshot is.
#[test]
fn old_folders_open_with_server() {
    for release in all() {
        let sample = Sample::open(&release);
        let run = |port: u16| {
            let folder = sample.lab.folder().join(port.to_string());
            let conf = folder.join("redis.conf");
            if !conf.exists() {
                let text =
                    format!("port {port}\nbind 127.0.0.1\ncluster-enabled yes\nappendonly yes\n");
                fs::write(conf, text).unwrap();
            }
            let mut command = Command::new(paths::slotscope());
            command.args(["server", "redis.conf", "--save", "3600", "1"]).current_dir(&folder);
            Process::spawn(&format!("server-{port}"), &mut command, sample.lab.folder())
        };
        for how in ["server redis.conf", "the same again"] {
            let ports = sample.lab.port..sample.lab.port + NODES;
            let mut servers: Vec<Process> = ports.map(run).collect();
            sample.assert_complete(how);
            for server in &mut servers {
                server.signal("TERM");
                wait_for("it ends", PATIENCE, || server.exit_status());
            }
        }
    }
}

/// The keys of a kept folder: every type, an expiry far away, and a hash tag.
fn fill(lab: &Lab) {
    let entry = lab.port.to_string();
    let types = |line: &str| {
        let words: Vec<&str> = line.split(' ').collect();
        let output = redis_cli(&[&["-c", "-p", &entry], words.as_slice()].concat());
        assert!(!output.contains("ERR") && !output.contains("DOWN"), "{line}: {output}");
    };
    (1..=40).for_each(|n| types(&format!("SET fruit:{n} apple-{n}")));
    for line in [
        "HSET hash:1 name ada age 36",
        "RPUSH list:1 a b c",
        "SADD set:1 1 2 3",
        "SADD set:2 x y z",
        "ZADD zset:1 1 one 2.5 two",
        "SET {tag}:1 same",
        "SET late x PXAT 4102444800000",
    ] {
        types(line);
    }
}

#[test]
#[ignore = "adds a folder to tests/data/releases: SLOTSCOPE_RELEASE=<commit>"]
fn keep_this_release() {
    let commit = std::env::var("SLOTSCOPE_RELEASE").expect("SLOTSCOPE_RELEASE names the commit");
    let release = paths::root().join("tests/data/releases").join(commit);
    assert!(!release.exists(), "{} is kept already", release.display());
    let lab = Lab::new();
    lab.run("start");
    lab.run("create");
    fill(&lab);
    let mut keys = String::new();
    for port in lab.port..lab.port + NODES / 2 {
        let ask = |words: &[&str]| redis_cli(&[&["-p", &port.to_string()], words].concat());
        let (count, digest) = (ask(&["DBSIZE"]), ask(&["DEBUG", "DIGEST"]));
        keys.push_str(&format!("{port} {} {}\n", count.trim(), digest.trim()));
    }
    lab.run("stop");
    for port in lab.port..lab.port + NODES {
        let port = port.to_string();
        copy(&lab.folder().join(&port), &release.join("slotscope-cluster").join(&port), &|text| {
            text
        });
    }
    fs::write(release.join("keys.txt"), keys).unwrap();
}
