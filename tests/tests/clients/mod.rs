//! Client libraries work with our cluster as they do with a real one.
//!
//! redis-py, ioredis and the `redis` crate each run the same kind of workload (all five types,
//! transactions on one slot, pipelines, many keys over many slots, pub/sub) through a reshard, a
//! handover and a kill. A cluster of the reference goes through the same: no library may meet an
//! error with us that it does not meet there, apart from the few that every outage is made of.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

mod lesson;
mod project;
mod samples;
mod sentinel;

use std::{
    collections::{BTreeMap, BTreeSet},
    io::{BufRead as _, BufReader, Write as _},
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, AtomicU64, Ordering},
    },
    thread::{self, JoinHandle},
    time::{Duration, Instant},
};

use redis::{
    RedisError, RedisResult,
    cluster::{ClusterClient, ClusterConnection},
};
use serde_json::{Value, json};
use slotscope_tests::{
    cluster::{Cluster, nodes},
    once, paths,
    process::wait_for,
    server::{ServerKind, redis_cli},
};

const NODE_TIMEOUT_MS: u32 = 2000;
const PATIENCE: Duration = Duration::from_secs(60);
/// How long each library works undisturbed.
const STEADY: Duration = Duration::from_secs(2);
/// A library that does nothing meets no error, so each has to complete this many operations.
const OPERATIONS_MIN: u64 = 500;
/// Writes that a kill may cost each library: those of the replication lag.
const LOST_MAX: u64 = 20;
/// Errors that any library can report during an outage. Which of them occur depends on timing.
const OUTAGE: [&str; 9] = [
    "connection",
    "timeout",
    "timed out",
    "clusterdown",
    "clusterallfailed",
    "maxretriesperrequest",
    "io ",
    "econn",
    "client",
];

/// A library that is running the workload.
enum Worker {
    Script {
        child: Child,
        output: JoinHandle<String>,
        operations: Arc<AtomicU64>,
    },
    Crate {
        phase: Arc<Mutex<String>>,
        is_over: Arc<AtomicBool>,
        thread: JoinHandle<Value>,
        operations: Arc<AtomicU64>,
    },
}

impl Worker {
    fn script(program: &str, script: &str, folder: &Path, ports: &[String]) -> Self {
        let script = paths::root().join("tests/clients").join(script);
        let mut child = Command::new(program)
            .arg(script)
            .args(ports)
            .current_dir(folder)
            .env("PYTHONPATH", folder.join("python"))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap_or_else(|error| panic!("cannot start {program}: {error}"));
        let output = BufReader::new(child.stdout.take().unwrap());
        let operations = Arc::new(AtomicU64::new(0));
        let progress = Arc::clone(&operations);
        let output = thread::spawn(move || {
            let mut report = String::new();
            for line in output.lines().map_while(Result::ok) {
                match line.parse() {
                    Ok(count) => progress.store(count, Ordering::Relaxed),
                    Err(_) => report = line,
                }
            }
            report
        });
        Self::Script { child, output, operations }
    }

    /// How many operations have succeeded so far.
    fn operations(&self) -> u64 {
        let (Self::Script { operations, .. } | Self::Crate { operations, .. }) = self;
        operations.load(Ordering::Relaxed)
    }

    fn enter(&mut self, phase: &str) {
        match self {
            Self::Script { child, .. } => {
                let input = child.stdin.as_mut().unwrap();
                writeln!(input, "{phase}").unwrap();
            }
            Self::Crate { phase: current, .. } => phase.clone_into(&mut current.lock().unwrap()),
        }
    }

    fn finish(self) -> Value {
        match self {
            Self::Script { mut child, output, .. } => {
                drop(child.stdin.take());
                let status = wait_for("the client ends", PATIENCE, || child.try_wait().unwrap());
                wait_for("its output ends", PATIENCE, || output.is_finished().then_some(()));
                let line = output.join().unwrap();
                serde_json::from_str(&line)
                    .unwrap_or_else(|error| panic!("{status}, {error}, after {line:?}"))
            }
            Self::Crate { is_over, thread, .. } => {
                is_over.store(true, Ordering::Relaxed);
                wait_for("the crate's client ends", PATIENCE * 2, || {
                    thread.is_finished().then_some(())
                });
                thread.join().unwrap()
            }
        }
    }
}

/// Where the libraries are, installed by the package managers of their languages.
struct Libraries {
    folder: PathBuf,
}

impl Libraries {
    fn install() -> Self {
        // The last one that is installed proves that both are.
        let folder = once::installed("clients", "node_modules/ioredis", |folder| {
            let run = |program: &str, words: &[&str]| {
                let output = Command::new(program).args(words).current_dir(folder).output();
                let output = output.unwrap_or_else(|error| panic!("{program}: {error}"));
                let told = String::from_utf8_lossy(&output.stderr);
                assert!(output.status.success(), "{program} {words:?}: {told}");
            };
            run("python3", &["-m", "pip", "install", "--quiet", "--target", "python", "redis"]);
            run("npm", &["install", "--no-audit", "--no-fund", "--prefix", ".", "ioredis"]);
        });
        Self { folder }
    }
}

/// The report of each library, with its errors by phase and kind.
type Reports = BTreeMap<String, Value>;

/// Runs all three libraries through a reshard, a manual failover and a kill.
fn work(make: ServerKind, libraries: &Libraries) -> Reports {
    let (mut cluster, _) = Cluster::create(make, NODE_TIMEOUT_MS);
    let ports: Vec<String> = cluster.servers.iter().map(|server| server.port.to_string()).collect();
    let mut workers = vec![
        Worker::script("python3", "workload.py", &libraries.folder, &ports),
        Worker::script("node", "workload.mjs", &libraries.folder, &ports),
        with_the_crate(&cluster),
    ];
    let enter = |workers: &mut Vec<Worker>, phase: &str| {
        println!("{make:?}: {phase}");
        workers.iter_mut().for_each(|worker| worker.enter(phase));
    };
    enter(&mut workers, "steady");
    work_for(STEADY);

    enter(&mut workers, "reshard");
    let lines = nodes(&cluster.servers[0]);
    let masters: Vec<_> = lines.iter().filter(|line| line.has_flag("master")).cloned().collect();
    let address = format!("127.0.0.1:{}", ports[0]);
    for (from, to) in [(0, 1), (1, 2)] {
        let printed = redis_cli(&[
            "--cluster",
            "reshard",
            &address,
            "--cluster-from",
            &masters[from].id,
            "--cluster-to",
            &masters[to].id,
            "--cluster-slots",
            "150",
            "--cluster-yes",
        ]);
        assert!(!printed.contains("ERR"), "{make:?}: {printed}");
        // redis-cli refuses the next one while the news of this one is on its way.
        cluster.await_agreement(PATIENCE);
    }
    work_for(STEADY);

    let replica = |cluster: &Cluster, master: &str| {
        let lines = nodes(&cluster.servers[0]);
        lines.iter().find(|line| line.master.as_deref() == Some(master)).unwrap().port
    };
    enter(&mut workers, "handover");
    let successor = replica(&cluster, &masters[0].id);
    cluster.await_replica_in_sync(successor, PATIENCE);
    assert_eq!(cluster.server(successor).cli(&["CLUSTER", "FAILOVER"]).trim(), "OK");
    cluster.await_promotion(successor, PATIENCE);
    work_for(STEADY);

    enter(&mut workers, "kill");
    let successor = replica(&cluster, &masters[1].id);
    cluster.server(masters[1].port).kill();
    cluster.await_promotion(successor, PATIENCE);
    work_for(STEADY);
    cluster.server(masters[1].port).restart();
    cluster.await_agreement(PATIENCE);
    enter(&mut workers, "after");
    work_for(STEADY);
    wait_for("each library completes enough operations", PATIENCE, || {
        workers.iter().all(|worker| worker.operations() >= OPERATIONS_MIN).then_some(())
    });
    let met = workers.into_iter().map(Worker::finish);
    met.map(|met| (met["client"].as_str().unwrap().to_owned(), met)).collect()
}

/// Lets the libraries work for a while: here time itself is what is awaited.
fn work_for(time: Duration) {
    let since = Instant::now();
    wait_for("the libraries work", PATIENCE, || (since.elapsed() > time).then_some(()));
}

#[test]
fn libraries_meet_no_error_that_is_ours() {
    let libraries = Libraries::install();
    let (theirs, ours) = thread::scope(|scope| {
        let theirs = scope.spawn(|| work(ServerKind::Redis, &libraries));
        let ours = work(ServerKind::under_test(), &libraries);
        (theirs.join().unwrap(), ours)
    });
    let mut bad = Vec::new();
    for (client, met) in &ours {
        println!("{client}, theirs: {}", theirs[client]);
        println!("{client}, ours:   {met}");
        for (make, met) in [("ours", met), ("theirs", &theirs[client])] {
            if met["wrong"] != json!([]) {
                bad.push(format!("{client}, {make}: wrong answers: {}", met["wrong"]));
            }
            if met["lost"].as_u64().unwrap() > LOST_MAX {
                bad.push(format!("{client}, {make}: {} writes lost", met["lost"]));
            }
        }
        let real = kinds(&theirs[client], |_| true);
        for (phase, kinds) in phases(met) {
            for kind in kinds {
                // Only a kill is an outage; elsewhere an error must be one that the control met.
                let is_outage = phase == "kill" && is_outage(&kind);
                // redis-py leaves redirections within pipelines to its user; whether a pipeline is
                // under way when its slot moves is chance, with either make.
                let is_moving = ["reshard", "handover", "kill"].contains(&phase.as_str());
                let is_redirected = is_moving && kind == "MovedError";
                if !real.contains(&kind) && !is_outage && !is_redirected {
                    bad.push(format!("{client} met {kind:?} in the phase {phase:?}"));
                }
            }
        }
    }
    assert!(bad.is_empty(), "{}", bad.join("\n"));
}

fn is_outage(kind: &str) -> bool {
    let kind = kind.to_lowercase();
    OUTAGE.iter().any(|word| kind.contains(word))
}

fn phases(met: &Value) -> Vec<(String, BTreeSet<String>)> {
    let errors = met["errors"].as_object().unwrap();
    errors
        .iter()
        .map(|(phase, kinds)| (phase.clone(), kinds.as_object().unwrap().keys().cloned().collect()))
        .collect()
}

fn kinds(met: &Value, is_wanted: impl Fn(&str) -> bool) -> BTreeSet<String> {
    phases(met)
        .into_iter()
        .filter(|(phase, _)| is_wanted(phase))
        .flat_map(|(_, kinds)| kinds)
        .collect()
}

/// The third library, in a thread of this program.
fn with_the_crate(cluster: &Cluster) -> Worker {
    let ports: Vec<u16> = cluster.servers.iter().map(|server| server.port).collect();
    let phase = Arc::new(Mutex::new("start".to_owned()));
    let is_over = Arc::new(AtomicBool::new(false));
    let operations = Arc::new(AtomicU64::new(0));
    let progress = Arc::clone(&operations);
    let (current, over) = (Arc::clone(&phase), Arc::clone(&is_over));
    let thread = thread::spawn(move || {
        let addresses: Vec<String> =
            ports.iter().map(|port| format!("redis://127.0.0.1:{port}/")).collect();
        let client = ClusterClient::builder(addresses)
            .response_timeout(Duration::from_secs(2))
            .connection_timeout(Duration::from_secs(2))
            // Left to itself it waits for minutes between two tries.
            .retries(8)
            .min_retry_wait(50)
            .max_retry_wait(400)
            .build()
            .unwrap();
        let mut app = CrateApp::new(client.get_connection().unwrap(), current);
        let mut n = 0_u64;
        while !over.load(Ordering::Relaxed) {
            n += 1;
            app.turn(n);
            progress.store(app.operations, Ordering::Relaxed);
            if n.is_multiple_of(25) {
                app.step("pub/sub", |_| check_pubsub(ports[usize::try_from(n).unwrap() / 25 % 6]));
            }
        }
        app.finish()
    });
    Worker::Crate { phase, is_over, thread, operations }
}

/// Publishes and receives a message, with two plain connections to one node.
fn check_pubsub(port: u16) -> RedisResult<Option<String>> {
    let client = redis::Client::open(format!("redis://127.0.0.1:{port}/"))?;
    let patience = Duration::from_secs(2);
    let mut listener = client.get_connection_with_timeout(patience)?;
    listener.set_read_timeout(Some(patience))?;
    let mut listener = listener.as_pubsub();
    listener.subscribe("news")?;
    let mut publisher = client.get_connection_with_timeout(patience)?;
    redis::cmd("PUBLISH").arg("news").arg("hello").exec(&mut publisher)?;
    let message: String = listener.get_message()?.get_payload()?;
    Ok((message != "hello").then_some(message))
}

struct CrateApp {
    at: ClusterConnection,
    phase: Arc<Mutex<String>>,
    operations: u64,
    errors: BTreeMap<String, BTreeMap<String, u64>>,
    wrong: Vec<String>,
    lost: u64,
    counted: BTreeMap<String, (u64, u64)>,
}

impl CrateApp {
    const TAGS: u64 = 40;

    fn new(at: ClusterConnection, phase: Arc<Mutex<String>>) -> Self {
        Self {
            at,
            phase,
            operations: 0,
            errors: BTreeMap::new(),
            wrong: Vec::new(),
            lost: 0,
            counted: BTreeMap::new(),
        }
    }

    /// One step; it answers with what was wrong, if something was.
    fn step(
        &mut self,
        what: &str,
        body: impl FnOnce(&mut ClusterConnection) -> RedisResult<Option<String>>,
    ) -> bool {
        let outcome = body(&mut self.at);
        let phase = self.phase.lock().unwrap().clone();
        match outcome {
            Ok(None) => self.operations += 1,
            // Between a write and its read the master can die, and its replica may lack the write.
            Ok(Some(_)) if phase == "kill" => self.lost += 1,
            Ok(Some(wrong)) => self.wrong.push(format!("{phase} {what}: {wrong}")),
            Err(error) => {
                let kinds = self.errors.entry(phase).or_default();
                *kinds.entry(kind_of(&error)).or_default() += 1;
                thread::sleep(Duration::from_millis(20));
                return false;
            }
        }
        true
    }

    fn turn(&mut self, n: u64) {
        let tag = format!("{{rs{}}}", n % Self::TAGS);
        let key = |part: &str| format!("{tag}:{part}");
        self.step("string", |at| {
            redis::cmd("SET").arg(key("s")).arg(n).arg("PX").arg(600_000).exec(at)?;
            differs(n, redis::cmd("GET").arg(key("s")).query(at)?)
        });
        let counter = self.counted.entry(tag.clone()).or_default();
        counter.1 += 1;
        if self.step("counter", |at| {
            redis::cmd("INCR").arg(key("n")).query::<u64>(at)?;
            Ok(None)
        }) {
            self.counted.get_mut(&tag).unwrap().0 += 1;
        }
        self.step("list", |at| {
            redis::cmd("DEL").arg(key("l")).exec(at)?;
            redis::cmd("RPUSH").arg(key("l")).arg(&["a", "b"]).exec(at)?;
            let got: Vec<String> = redis::cmd("LRANGE").arg(key("l")).arg(0).arg(-1).query(at)?;
            differs(vec!["a".to_owned(), "b".to_owned()], got)
        });
        self.step("hash", |at| {
            redis::cmd("HSET").arg(key("h")).arg("n").arg(n).exec(at)?;
            let got = redis::cmd("HGETALL").arg(key("h")).query(at)?;
            differs(BTreeMap::from([("n".to_owned(), n)]), got)
        });
        self.step("set", |at| {
            redis::cmd("SADD").arg(key("m")).arg(&["one", "two"]).exec(at)?;
            let got = redis::cmd("SMEMBERS").arg(key("m")).query(at)?;
            differs(BTreeSet::from(["one".to_owned(), "two".to_owned()]), got)
        });
        self.step("sorted set", |at| {
            redis::cmd("ZADD").arg(key("z")).arg(1).arg("a").arg(2.5).arg("b").exec(at)?;
            let got =
                redis::cmd("ZRANGE").arg(key("z")).arg(0).arg(-1).arg("WITHSCORES").query(at)?;
            differs(vec![("a".to_owned(), 1.0), ("b".to_owned(), 2.5)], got)
        });
        // No pipelines and no transactions with this one: its blocking cluster client refuses atomic
        // pipelines, and after a node has failed in the middle of another it hands out answers to
        // the wrong questions, or panics; all of that with real servers too.
        // Over many slots this library splits MGET by itself, and in 1.8 ends with an index out of
        // bounds when a part of it fails (with real servers too), so all keys have one slot here.
        self.step("many", |at| {
            let keys: Vec<String> = (0..10).map(|n| format!("{tag}:{n}")).collect();
            let got: Vec<Option<u64>> = redis::cmd("MGET").arg(keys).query(at)?;
            differs(10, got.len())
        });
    }

    fn finish(mut self) -> Value {
        for (tag, (counted, tried)) in &self.counted {
            let ask = |at: &mut ClusterConnection| {
                redis::cmd("GET").arg(format!("{tag}:n")).query::<Option<u64>>(at).ok()
            };
            let value = wait_for("a counter is served", PATIENCE, || ask(&mut self.at));
            let value = value.unwrap_or(0);
            if value > tried * 4 {
                self.wrong.push(format!("{tag}:n is {value} after {tried} tries"));
            }
            self.lost += counted.saturating_sub(value);
        }
        json!({
            "client": "redis crate",
            "operations": self.operations,
            "errors": self.errors,
            "wrong": self.wrong,
            "lost": self.lost,
        })
    }
}

#[allow(clippy::needless_pass_by_value, reason = "what was received has no other owner")]
fn differs<T: PartialEq + std::fmt::Debug>(wanted: T, got: T) -> RedisResult<Option<String>> {
    Ok((wanted != got).then(|| format!("{got:?} instead of {wanted:?}")))
}

fn kind_of(error: &RedisError) -> String {
    // What the server says has a code; what the library says has only words.
    error.code().map_or_else(|| format!("{:?}: {}", error.kind(), error), str::to_owned)
}
