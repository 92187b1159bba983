//! A sentinel by hand: its connections, its answers, its steps; and bytes from strangers.

use alloc::{format, string::String, vec::Vec};
use core::net::{IpAddr, Ipv4Addr};

use proptest::prelude::*;

use super::{Start, state::KNOWN_MAX};
use crate::{
    Node,
    config::Config,
    endpoint::Addr,
    id::{ClientId, LinkId},
    io::{DownReason, Effect, Input, Outbox},
    rng::{Rng, Seed},
    server::resp::ReplyBuf,
    time::{Instant, Now, UnixMillis},
};

const HERE: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);

/// A sentinel whose connections are all up.
struct Fixture {
    node: Node,
    ms: u64,
    /// Connections, each with the port that it leads to.
    links: Vec<(LinkId, u16)>,
    /// Where names lead.
    hosts: Vec<(&'static str, IpAddr)>,
    /// Everywhere that it has dialled.
    dialled: Vec<Addr>,
    events: Vec<String>,
    /// What was said on each connection since the last question.
    said: Vec<(u16, String)>,
}

impl Fixture {
    fn new(quorum: u32) -> Self {
        let text = format!(
            "sentinel monitor m 127.0.0.1 1 {quorum}\nsentinel down-after-milliseconds m 1000\n"
        );
        Self::of(&text)
    }

    fn of(text: &str) -> Self {
        let start = Start::split(text).0;
        let (seed, now) = (Seed::from_u64(1), Now::default());
        let node = Node::sentinel(Config::default(), &start, seed, now).unwrap();
        let (links, hosts, dialled) = (Vec::new(), Vec::new(), Vec::new());
        Self { node, ms: 0, links, hosts, dialled, events: Vec::new(), said: Vec::new() }
    }

    fn input(&mut self, input: Input<'_>) {
        let now = Now { mono: Instant::from_millis(self.ms), wall: UnixMillis(self.ms) };
        let mut out = Outbox::new();
        self.node.handle(now, input, &mut out);
        for effect in out.drain().collect::<Vec<_>>() {
            match effect {
                Effect::Dial { link, to, .. } => {
                    self.links.push((link, to.port));
                    self.dialled.push(to);
                    self.input(Input::LinkUp { link, local: HERE });
                }
                Effect::Resolve { host } => {
                    let found = self.hosts.iter().find(|(name, _)| **name == *host);
                    let ip = found.map(|(_, ip)| *ip);
                    self.input(Input::Resolved { host: &host, ip });
                }
                Effect::Hangup { link, .. } => self.links.retain(|(known, _)| *known != link),
                Effect::Log { line, .. } => self.events.push(line),
                Effect::Stream { link, bytes } => {
                    let port =
                        self.links.iter().find(|(known, _)| *known == link).map_or(0, |l| l.1);
                    self.said.push((port, String::from_utf8_lossy(&bytes).into_owned()));
                }
                _ => {}
            }
        }
    }

    /// Lets time pass; all who are not in `dead` answer PING.
    fn pass(&mut self, ms: u64, dead: &[u16]) {
        let until = self.ms + ms;
        while self.ms < until {
            self.ms += 50;
            self.input(Input::Wake);
            for (port, text) in core::mem::take(&mut self.said) {
                let link = self.links.iter().find(|(_, to)| *to == port).map(|(link, _)| *link);
                let Some(link) = link.filter(|_| !dead.contains(&port)) else { continue };
                for command in text.split('*').skip(1) {
                    let answer: &[u8] =
                        if command.contains("PING") { b"+PONG\r\n" } else { b"+OK\r\n" };
                    if !command.contains("SUBSCRIBE") && !command.contains("pubsub") {
                        self.input(Input::Stream { link, bytes: answer });
                    }
                }
            }
        }
    }

    fn has(&self, event: &str) -> bool {
        self.events.iter().any(|line| line.starts_with(event))
    }

    fn say(&mut self, words: &[&[u8]]) -> String {
        let now = Now { mono: Instant::from_millis(self.ms), wall: UnixMillis(self.ms) };
        let (mut reply, mut out) = (ReplyBuf::new(), Outbox::new());
        self.node.execute(now, ClientId(1), words, &mut reply, &mut out);
        self.node.settle(now, &mut out);
        String::from_utf8_lossy(reply.as_bytes()).into_owned()
    }
}

#[test]
fn silence_is_down_for_one_and_quorum_makes_it_down_for_all() {
    let mut bench = Fixture::new(1);
    bench.pass(5000, &[]);
    assert!(!bench.has("+sdown"), "{:?}", bench.events);
    bench.pass(3000, &[1]);
    assert!(bench.has("+sdown master m 127.0.0.1 1") && bench.has("+odown"), "{:?}", bench.events);
    assert!(bench.has("-failover-abort-no-good-slave"), "nobody is there to take over");
    let mut alone = Fixture::new(2);
    alone.pass(5000, &[1]);
    assert!(alone.has("+sdown") && !alone.has("+odown"), "one opinion is not enough");
}

#[test]
fn one_vote_an_epoch_and_the_first_who_asks_gets_it() {
    let mut bench = Fixture::new(2);
    bench.pass(100, &[]);
    let mut ask = |epoch: &str, id: u8| {
        let id = [id; 40];
        let words: [&[u8]; 6] =
            [b"SENTINEL", b"IS-MASTER-DOWN-BY-ADDR", b"127.0.0.1", b"1", epoch.as_bytes(), &id];
        bench.say(&words)
    };
    assert!(ask("5", b'a').contains(&"a".repeat(40)));
    assert!(ask("5", b'b').contains(&"a".repeat(40)), "the vote is given");
    assert!(ask("6", b'b').contains(&"b".repeat(40)), "a later epoch, another vote");
    assert!(ask("5", b'c').contains(&"b".repeat(40)), "an older epoch changes nothing");
}

#[test]
fn what_strangers_say_stays_out_of_the_file_and_ends_no_elections() {
    let mut bench = Fixture::new(1);
    bench.pass(100, &[]);
    let forged = [
        format!("127.0.0.1,9,{:<40},0,m,127.0.0.1,1,0", "a\nrequirepass x"),
        format!("127.0.0.1,9,{},{},m,127.0.0.1,1,0", "a".repeat(40), u64::MAX),
        format!("127.0.0.1,9,{},0,m,127.0.0.1,2,{}", "a".repeat(40), u64::MAX),
    ];
    for hello in forged {
        bench.say(&[b"PUBLISH", b"__sentinel__:hello", hello.as_bytes()]);
    }
    assert!(bench.say(&[b"SENTINEL", b"SENTINELS", b"m"]).starts_with("*0"));
    let wild = format!("{}", i64::MAX);
    let asker = "b".repeat(40);
    let words: [&[u8]; 6] = [
        b"SENTINEL",
        b"IS-MASTER-DOWN-BY-ADDR",
        b"127.0.0.1",
        b"1",
        wild.as_bytes(),
        asker.as_bytes(),
    ];
    assert!(!bench.say(&words).contains(&wild));
}

#[test]
fn a_master_is_not_its_own_replica() {
    let text = "sentinel monitor m 127.0.0.1 1 1\nsentinel known-replica m 127.0.0.1 1\n";
    let (seed, now) = (Seed::from_u64(1), Now::default());
    let start = Start::split(text).0;
    let mut node = Node::sentinel(Config::default(), &start, seed, now).unwrap();
    let (mut reply, mut out) = (ReplyBuf::new(), Outbox::new());
    node.execute(now, ClientId(1), &[b"SENTINEL", b"REPLICAS", b"m"], &mut reply, &mut out);
    assert_eq!(reply.as_bytes(), b"*0\r\n");
}

const NAMED: &str = "\
sentinel resolve-hostnames yes
sentinel announce-hostnames yes
sentinel monitor m first 1 1
sentinel known-replica m one 1
sentinel known-replica m two 1
";

#[test]
fn a_server_with_a_name_is_found_where_the_name_leads() {
    let mut bench = Fixture::of(NAMED);
    let at = |n: u8| IpAddr::V4(Ipv4Addr::new(127, 0, 0, n));
    bench.pass(3000, &[]);
    assert!(bench.dialled.is_empty() && bench.has("Failed to resolve hostname 'first'"));
    assert!(bench.has("+monitor master m first 1"), "{:?}", bench.events);
    bench.hosts = alloc::vec![("first", at(2))];
    bench.pass(3000, &[]);
    let dialled = |bench: &Fixture, n: u8| bench.dialled.contains(&Addr { ip: at(n), port: 1 });
    assert!(dialled(&bench, 2));
    // It moves, and is looked for there as soon as its connections are gone.
    bench.hosts = alloc::vec![("first", at(3))];
    bench.pass(3000, &[]);
    assert!(!dialled(&bench, 3), "whoever is connected stays so");
    for (link, _) in bench.links.clone() {
        bench.input(Input::LinkDown { link, why: DownReason::Closed });
    }
    bench.pass(3000, &[]);
    assert!(dialled(&bench, 3));
    let told = bench.say(&[b"SENTINEL", b"GET-MASTER-ADDR-BY-NAME", b"m"]);
    assert!(told.contains("first"), "{told}");
    assert!(bench.say(&[b"SENTINEL", b"REPLICAS", b"m"]).starts_with("*2"));
}

#[test]
fn a_name_stays_in_the_file_whatever_others_are_told() {
    let text = NAMED.replace("announce-hostnames yes", "announce-hostnames no");
    let mut start = Start::split(&text).0;
    start.look_up(|host| (host == "first").then_some(HERE));
    let state = start.state(&mut Rng::new(Seed::from_u64(1)), Instant::ZERO).unwrap();
    assert_eq!(state.told(&state.masters[0].own.site), "127.0.0.1");
    let lines = super::file::lines(&state);
    for line in ["monitor m first 1 1", "known-replica m one 1", "known-replica m two 1"] {
        assert!(lines.contains(&format!("sentinel {line}")), "{lines:?}");
    }
}

#[test]
fn forged_hellos_do_not_fill_the_memory() {
    let mut bench = Fixture::new(2);
    for n in 0..2 * KNOWN_MAX {
        let hello = format!("127.0.0.1,{},{n:040},0,m,127.0.0.1,1,0", 2 + n);
        assert_eq!(bench.say(&[b"PUBLISH", b"__sentinel__:hello", hello.as_bytes()]), ":1\r\n");
    }
    let known = bench.say(&[b"SENTINEL", b"SENTINELS", b"m"]);
    assert!(known.starts_with(&format!("*{KNOWN_MAX}\r\n")), "{}", &known[..20]);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(200))]

    /// Whatever servers and strangers say, a sentinel goes on.
    #[test]
    fn any_bytes_are_survived(
        bytes in proptest::collection::vec(any::<u8>(), 0..200),
        fields in proptest::collection::vec("[a-z0-9.,:-]{0,12}", 8),
        info in "(role:(master|slave)|slave[0-9]:ip=[0-9.]{1,9},port=[0-9]{1,6}|master_port:[0-9]{1,9}|run_id:[a-f0-9]{40}|\r\n){0,12}",
    ) {
        let mut bench = Fixture::new(1);
        bench.pass(200, &[]);
        let info = format!("${}\r\n{info}\r\n", info.len());
        for bytes in [info.as_bytes(), &bytes, info.as_bytes()] {
            for (link, _) in bench.links.clone() {
                bench.input(Input::Stream { link, bytes });
            }
            bench.pass(200, &[]);
        }
        bench.say(&[b"PUBLISH", b"__sentinel__:hello", fields.join(",").as_bytes()]);
        let mut words: Vec<&[u8]> = alloc::vec![b"SENTINEL"];
        words.extend(fields.iter().map(String::as_bytes));
        bench.say(&words);
        bench.pass(2000, &[1]);
    }
}
