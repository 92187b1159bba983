//! A living cluster, as `slotscope attach` has it from the nodes themselves: one picture of what each of them
//! says, in the form in which the stage takes the picture of a world.

use slotscope_core::{
    client::remote_snapshot::RemoteSnapshot,
    cluster::nodes_conf::syntax::NodeLine,
    id::NodeId,
    node::{MoveView, Snapshot},
    sim::{HostView, Known, Runs, ports_and_names},
    time::Instant,
};

use super::picture::{Picture, host};

/// The newest state.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Report {
    /// How often the cluster was looked at.
    pub turn: u64,
    /// When this was told, by the clock of the machine that looks.
    pub now_ms: u64,
    /// The address that somebody typed.
    pub through: String,
    /// `down`, `degraded`, `up` or `unknown`.
    pub state: String,
    /// The line that says so, with the ID of each language.
    pub status: Vec<(String, String)>,
    /// The nodes.
    pub nodes: Vec<NodeReport>,
    /// What happened, newest last.
    pub news: Vec<ClusterEvent>,
}

/// What one node said last.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeReport {
    /// Its name.
    pub id: String,
    /// Whether that is the present.
    pub answers: bool,
    /// Why it says nothing.
    pub silence: String,
    /// When it said it; 0: never.
    pub at_ms: u64,
    /// Its words.
    pub told: RemoteSnapshot,
    /// Slots that it gives or takes at once.
    pub moves: Vec<MoveView>,
}

/// Something that happened.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClusterEvent {
    /// When it was seen.
    pub at_ms: u64,
    /// What, by its name in the words of the page.
    pub what: String,
    /// About whom.
    pub who: String,
    /// Its master, or the one that it replaced.
    pub of: String,
    /// Who says so.
    pub by: Vec<String>,
    /// A config epoch, or a number of slots.
    pub n: u64,
}

/// The nodes in the places that they got when they were first seen.
#[derive(Clone, Debug, Default)]
pub struct LiveCluster {
    /// The newest state.
    pub report: Report,
    seats: Vec<NodeId>,
    /// The shard of each of them, which it keeps as long as it can.
    letters: Vec<Option<u8>>,
    /// The port that names each of them; who has left keeps it in the news.
    ports: Vec<u16>,
}

impl LiveCluster {
    /// Takes in a newer state, and makes a picture of it.
    pub fn take(&mut self, report: Report) -> Picture {
        self.report = report;
        let mut lines: Vec<NodeLine> =
            self.report.nodes.iter().filter_map(|heard| self.line(&heard.id)).collect();
        if !lines.iter().any(|line| self.seats.contains(&line.id)) {
            // Another cluster.
            (self.seats, self.letters, self.ports) = Default::default();
        }
        lines.sort_by_key(|line| {
            let first = line.slots.first().map_or(u16::MAX, |(first, _)| first.get());
            (first, line.endpoint.port, line.endpoint.ip)
        });
        let new = lines.iter().map(|line| line.id).filter(|id| !self.seats.contains(id));
        let new: Vec<NodeId> = new.collect();
        self.seats.extend(new);
        self.picture(&lines)
    }

    /// What a node said last, and what it believed then.
    #[must_use]
    pub fn said(&self, seat: usize) -> Option<(&NodeReport, Option<Snapshot>)> {
        let id = self.seats.get(seat)?;
        let heard = self.report.nodes.iter().find(|heard| heard.id == id.as_str())?;
        let view = heard.told.snapshot(Instant::from_millis(heard.at_ms)).ok();
        Some((heard, view.map(|view| Snapshot { moves: heard.moves.clone(), ..view })))
    }

    /// The newest answer to `CLUSTER NODES`.
    #[must_use]
    pub fn newest(&self) -> &str {
        let newest = self.report.nodes.iter().max_by_key(|heard| heard.at_ms);
        newest.map_or("", |heard| &heard.told.nodes)
    }

    /// The line of a node: its own, or what the others say as long as it is silent.
    fn line(&self, id: &str) -> Option<NodeLine> {
        let speaks =
            |answers: bool| self.report.nodes.iter().filter(move |of| of.answers == answers);
        let own = speaks(true).filter(|of| of.id == id);
        let said =
            own.chain(speaks(true)).chain(speaks(false)).flat_map(|of| of.told.nodes.lines());
        said.filter(|line| line.starts_with(id)).find_map(|line| NodeLine::parse(line).ok())
    }

    fn picture(&mut self, lines: &[NodeLine]) -> Picture {
        let seats = self.seats.iter();
        let here: Vec<NodeLine> =
            seats.filter_map(|id| lines.iter().find(|line| line.id == *id).cloned()).collect();
        let mut names = ports_and_names(&here).into_iter();
        self.ports.resize(self.seats.len(), 0);
        let mut picture =
            Picture { now: Instant::from_millis(self.report.now_ms), ..Picture::default() };
        // When nobody answers, the last words of all are the last picture.
        let is_last = !self.report.nodes.iter().any(|heard| heard.answers);
        for (at, id) in self.seats.iter().enumerate() {
            let gone = !here.iter().any(|line| line.id == *id);
            let (port, name) =
                if gone { Default::default() } else { names.next().unwrap_or_default() };
            let port = if gone { self.ports.get(at).copied().unwrap_or(0) } else { port };
            self.ports[at] = port;
            let said = self.said(at).filter(|_| !gone);
            let answers = said.as_ref().is_some_and(|(heard, _)| heard.answers);
            let view = said.and_then(|(_, view)| view);
            picture.hosts.push(HostView {
                port,
                runs: Runs::Known(Box::new(Known { name, ..Known::default() })),
                up: answers && view.is_some(),
                frozen: false,
                disk_full: false,
                gone,
                offset: view.as_ref().map_or(0, |view| view.repl.offset),
                clock_ahead_ms: 0,
            });
            picture.views.push(view.filter(|_| answers || is_last));
            picture.sentinels.push(None);
            picture.ids.insert(*id, host(at));
        }
        self.give_letters(lines);
        picture.letters.clone_from(&self.letters);
        picture
    }

    /// Masters with slots get theirs one after the other, replicas have that of their master.
    fn give_letters(&mut self, lines: &[NodeLine]) {
        self.letters.resize(self.seats.len(), None);
        let line = |id: &NodeId| lines.iter().find(|line| line.id == *id);
        for (at, line) in self.seats.iter().map(line).enumerate() {
            if line.is_some_and(|line| line.master.is_none() && !line.slots.is_empty()) {
                let next = self.letters.iter().flatten().max().map_or(0, |last| last + 1);
                self.letters[at].get_or_insert(next);
            }
        }
        for (at, line) in self.seats.iter().map(line).enumerate() {
            let master = line.and_then(|line| line.master);
            let master = self.seats.iter().position(|id| Some(*id) == master);
            self.letters[at] = master.map_or(self.letters[at], |master| self.letters[master]);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NODES: &str = include_str!("../../../core/tests/cluster-nodes/redis-7.0.txt");

    /// Everybody says what the first one said, each as itself.
    fn report(text: &str, silent: &str) -> Report {
        let text = text.replace("myself,", "");
        let names = text.lines().filter_map(|line| line.split(' ').next());
        let heard = |id: &str| NodeReport {
            id: id.into(),
            answers: id != silent,
            silence: String::new(),
            at_ms: 1,
            moves: Vec::new(),
            told: RemoteSnapshot {
                nodes: text
                    .lines()
                    .map(|line| if line.starts_with(id) { myself(line) } else { line.into() })
                    .collect::<Vec<String>>()
                    .join("\n"),
                ..RemoteSnapshot::default()
            },
        };
        Report { now_ms: 2, nodes: names.map(heard).collect(), ..Report::default() }
    }

    fn myself(line: &str) -> String {
        line.replace(" master", " myself,master").replace(" slave", " myself,slave")
    }

    #[test]
    fn a_living_cluster_stands_in_order_and_keeps_its_places() {
        let mut living = LiveCluster::default();
        let whole = living.take(report(NODES, ""));
        let ports: Vec<u16> = whole.hosts.iter().map(|host| host.port).collect();
        assert_eq!(ports, [7000, 7001, 7002, 7003, 7004, 7005]);
        assert_eq!(whole.letters[..3], [Some(0), Some(1), Some(2)]);
        assert!(whole.letters[3..].iter().all(Option::is_some));
        // A silent master is down, and stays where it was with its letter.
        let id = whole.ids.iter().find(|(_, at)| at.0 == 1).unwrap().0.to_string();
        let broken = living.take(report(NODES, &id));
        assert!(!broken.hosts[1].up && broken.views[1].is_none());
        assert_eq!((broken.port(host(1)), &broken.letters), (7001, &whole.letters));
        assert!(living.said(1).unwrap().1.is_some(), "its last words are kept");
        // Who has left is not drawn; another cluster begins anew.
        let text: String =
            NODES.lines().filter(|line| !line.starts_with(&id)).collect::<Vec<_>>().join("\n");
        assert!(living.take(report(&text, "")).hosts[1].gone);
        let other = include_str!("../../../core/tests/cluster-nodes/redis-8.2-hosts.txt");
        assert_eq!(living.take(report(other, "")).hosts.len(), other.lines().count());
    }
}
