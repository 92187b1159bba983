//! A small cluster of one version, and a runner that compares all six.

use std::{collections::BTreeSet, fmt::Debug, thread, time::Duration};

use slotscope_tests::{
    cluster::NodeLine,
    ports,
    process::wait_for,
    server::{Server, ServerKind},
    wire::Wire,
};
use tempfile::TempDir;

pub(super) const VERSIONS: [(ServerKind, &str); 3] = [
    (ServerKind::Redis, "redis-7.0"),
    (ServerKind::Redis8, "redis-8"),
    (ServerKind::Valkey, "valkey-9"),
];

/// A node timeout at which all nodes hear of each other every 1.5 s.
pub(super) const SHORT: &str = "3000";
/// A node timeout that never runs out during a test.
pub(super) const LONG: &str = "600000";
const DEADLINE: Duration = Duration::from_secs(90);

/// Nothing happens unless a test asks for it, and nothing but writes moves an offset.
const DIRECTIVES: &str = "--cluster-enabled yes --cluster-replica-no-failover yes \
    --cluster-replica-validity-factor 0 --cluster-migration-barrier 9 --repl-diskless-sync-delay 0 \
    --repl-ping-replica-period 3600 --repl-timeout 7200 --cluster-node-timeout";

/// Nodes are identified by index. The masters with slots come first.
pub(super) struct Rig {
    pub servers: Vec<Server>,
    pub ids: Vec<String>,
    marks: u32,
    _folder: TempDir,
}

/// Runs a scenario on each real server and on ours like it. Both must give the `expected` result
/// (Redis 7.0, Redis 8, Valkey 9), and the same log lines.
pub(super) fn compare<T: Debug + PartialEq + Send>(
    (masters, others): (usize, &[Option<usize>]),
    scenario: fn(&mut Rig) -> (T, BTreeSet<String>),
    expected: &[T; 3],
) {
    let tell = move |make, like| scenario(&mut Rig::new(make, like, masters, others));
    thread::scope(|scope| {
        let runs = VERSIONS.map(|(make, name)| {
            let real = scope.spawn(move || tell(make, None));
            (name, real, scope.spawn(move || tell(ServerKind::Slotscope, Some(name))))
        });
        for ((name, real, ours), expected) in runs.into_iter().zip(expected) {
            let real =
                real.join().unwrap_or_else(|_| panic!("the real {name} did not get through"));
            let ours =
                ours.join().unwrap_or_else(|_| panic!("ours like {name} did not get through"));
            assert_eq!(&real.0, expected, "the real {name}");
            assert_eq!(&ours.0, expected, "ours like {name}");
            assert_eq!(ours.1, real.1, "the words of ours like {name}, and of the real one");
        }
    });
}

impl Rig {
    /// `others` are replicas of these masters, or masters without slots.
    fn new(make: ServerKind, like: Option<&str>, masters: usize, others: &[Option<usize>]) -> Self {
        let folder = TempDir::new().unwrap();
        let mut words: Vec<&str> = DIRECTIVES.split_whitespace().chain([SHORT]).collect();
        words.extend(like.into_iter().flat_map(|name| ["--slotscope-like", name]));
        let ports = ports::free_many(masters + others.len());
        let start = |port: &u16| Server::start(make, *port, folder.path(), &words);
        let servers = ports.iter().map(start).collect();
        let mut rig = Self { servers, ids: Vec::new(), marks: 0, _folder: folder };
        for n in 0..ports.len() {
            rig.ids.push(rig.ask(n, "CLUSTER MYID"));
            rig.order(n, &format!("CLUSTER SET-CONFIG-EPOCH {}", n + 1));
            if n < masters {
                let (first, next) = (n * 16384 / masters, (n + 1) * 16384 / masters);
                rig.order(n, &format!("CLUSTER ADDSLOTSRANGE {first} {}", next - 1));
            }
        }
        for n in 1..ports.len() {
            rig.order(n, &format!("CLUSTER MEET 127.0.0.1 {}", ports[0]));
        }
        rig.agree();
        for (n, master) in (masters..).zip(others) {
            if let Some(master) = master {
                rig.order(n, &format!("CLUSTER REPLICATE {}", rig.ids[*master]));
                rig.in_sync(n);
            }
        }
        rig.agree();
        rig.until("all are past their start", |rig| {
            (0..ports.len()).all(|n| rig.ask(n, "CLUSTER INFO").contains("cluster_state:ok"))
        });
        rig
    }

    pub(super) fn ask(&self, n: usize, line: &str) -> String {
        let mut wire = Wire::open(self.servers[n].port);
        wire.queue(&line.split(' ').collect::<Vec<_>>());
        wire.send().unwrap();
        wire.read_reply().unwrap_or_else(|_| "no answer".into())
    }

    pub(super) fn order(&self, n: usize, line: &str) {
        assert_eq!(self.ask(n, line), "+OK", "{line}, to node {n}");
    }

    /// A number of `INFO` or `CLUSTER INFO`; counters are left out while they are 0.
    pub(super) fn number(text: &str, field: &str) -> u64 {
        let value = text.lines().find_map(|line| line.strip_prefix(field)?.strip_prefix(':'));
        value.map_or(0, |value| value.trim().parse().unwrap())
    }

    pub(super) fn running(&mut self) -> Vec<usize> {
        (0..self.servers.len())
            .filter(|n| self.servers[*n].process().exit_status().is_none())
            .collect()
    }

    /// Sets the node timeout of all that run.
    pub(super) fn timeout(&mut self, ms: &str) {
        for n in self.running() {
            self.order(n, &format!("CONFIG SET cluster-node-timeout {ms}"));
        }
    }

    fn view(&self, n: usize) -> Vec<NodeLine> {
        let text = self.ask(n, "CLUSTER NODES");
        text.lines().filter_map(NodeLine::parse).collect()
    }

    /// What node `n` believes about another one.
    pub(super) fn sees(&self, n: usize, other: usize) -> Option<NodeLine> {
        self.view(n).into_iter().find(|line| line.id == self.ids[other])
    }

    pub(super) fn has_flag(&self, n: usize, other: usize, flag: &str) -> bool {
        self.sees(n, other).is_some_and(|line| line.has_flag(flag))
    }

    pub(super) fn until(&mut self, what: &str, mut holds: impl FnMut(&mut Self) -> bool) {
        wait_for(what, DEADLINE, || {
            let found = holds(self).then_some(());
            // Six clusters wait at once.
            found.or_else(|| {
                thread::sleep(Duration::from_millis(60));
                None
            })
        });
    }

    /// Waits until all that run know all nodes, agree on their roles and slots, and suspect none that runs.
    pub(super) fn agree(&mut self) {
        self.until("the nodes agree", |rig| {
            let running = rig.running();
            let picture = |n: &usize| -> Option<Vec<_>> {
                let view = rig.view(*n);
                let of = |other: usize| {
                    let line = view.iter().find(|line| line.id == rig.ids[other])?;
                    let is_suspect = line.has_flag("fail") || line.has_flag("fail?");
                    (!is_suspect || !running.contains(&other))
                        .then(|| (line.master.clone(), line.slots.clone()))
                };
                (0..rig.ids.len()).map(of).collect()
            };
            let first = picture(&running[0]);
            first.is_some() && running[1..].iter().all(|n| picture(n) == first)
        });
    }

    pub(super) fn in_sync(&mut self, n: usize) {
        self.until("the replica is in sync", |rig| {
            rig.ask(n, "INFO replication").contains("master_link_status:up")
        });
    }

    /// Writes a key of this master, and waits until these replicas have it. Returns the key.
    pub(super) fn write(&mut self, master: usize, replicas: &[usize]) -> String {
        let mut keys = (0..).map(|n| format!("key:{n}"));
        let mut key = String::new();
        self.until("the master takes a write", |rig| {
            keys.by_ref().take(8).any(|next| {
                key = next;
                rig.ask(master, &format!("SET {key} kept")) == "+OK"
            })
        });
        self.until("the replicas have it", |rig| {
            let offset = |n| Self::number(&rig.ask(n, "INFO replication"), "master_repl_offset");
            replicas.iter().all(|n| offset(*n) == offset(master))
        });
        key
    }

    /// Waits until `to` has heard all that `from` has to say now: two new host names, one after the other.
    /// The first may overtake what waits on the other link, or for the next tick.
    pub(super) fn await_gossip(&mut self, from: usize, to: usize) {
        for _ in 0..2 {
            self.marks += 1;
            let name = format!("mark-{}-end", self.marks);
            self.order(from, &format!("CONFIG SET cluster-announce-hostname {name}"));
            self.until("a heartbeat arrives", |rig| rig.ask(to, "CLUSTER NODES").contains(&name));
        }
    }

    /// The lines of a node's log that have these words, from their mark on.
    pub(super) fn lines(&mut self, n: usize, words: &str) -> Vec<String> {
        let log = self.servers[n].process().log();
        let lines = log.lines().filter(|line| line.contains(words));
        lines.filter_map(|line| Some(line.splitn(6, ' ').nth(5)?.to_owned())).collect()
    }

    /// Waits for the `count`th such line.
    pub(super) fn logs(&mut self, n: usize, words: &str, count: usize) -> String {
        let what = format!("node {n} logs '{words}' {count} times");
        self.until(&what, |rig| rig.lines(n, words).len() >= count);
        self.lines(n, words).swap_remove(count - 1)
    }

    /// The first such line of each of these nodes, without what differs from run to run.
    pub(super) fn wording(&mut self, lines: &[(usize, &str)]) -> BTreeSet<String> {
        lines.iter().map(|(n, words)| shape(&self.logs(*n, words, 1))).collect()
    }
}

/// A line with `N` for each name and number, and without the description of a client.
pub(super) fn shape(line: &str) -> String {
    let line = line.split_once("from 'id=").map_or(line, |(head, _)| head);
    let pieces = line.split_inclusive(|c: char| !c.is_ascii_alphanumeric());
    let blank = |piece: &str| {
        let word = piece.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
        let varies = word.contains(|c: char| c.is_ascii_digit());
        if varies { format!("N{}", &piece[word.len()..]) } else { piece.to_owned() }
    };
    pieces.map(blank).collect()
}
