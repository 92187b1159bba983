//! Tests that drive one sentinel directly, including with malformed input.

use alloc::{format, string::String, vec::Vec};
use core::net::{IpAddr, Ipv4Addr};

use proptest::prelude::*;

use super::{Start, state::INSTANCES_MAX};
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

const LOCALHOST: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);

/// A sentinel whose connections are all up.
struct Fixture {
    node: Node,
    ms: u64,
    /// Open connections and their remote ports.
    links: Vec<(LinkId, u16)>,
    /// The simulated DNS records.
    hosts: Vec<(&'static str, IpAddr)>,
    /// Every address that the sentinel has dialled.
    dialled: Vec<Addr>,
    events: Vec<String>,
    /// Unanswered output, by remote port.
    sent: Vec<(u16, String)>,
}

impl Fixture {
    fn new(quorum: u32) -> Self {
        let text = format!(
            "sentinel monitor m 127.0.0.1 1 {quorum}\nsentinel down-after-milliseconds m 1000\n"
        );
        Self::from_config(&text)
    }

    fn from_config(text: &str) -> Self {
        let start = Start::split(text).0;
        let (seed, now) = (Seed::from_u64(1), Now::default());
        let node = Node::sentinel(Config::default(), &start, seed, now).unwrap();
        let (links, hosts, dialled) = (Vec::new(), Vec::new(), Vec::new());
        Self { node, ms: 0, links, hosts, dialled, events: Vec::new(), sent: Vec::new() }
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
                    self.input(Input::LinkUp { link, local: LOCALHOST });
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
                    self.sent.push((port, String::from_utf8_lossy(&bytes).into_owned()));
                }
                _ => {}
            }
        }
    }

    /// Advances time. Every port that is not in `dead` replies to PING.
    fn advance(&mut self, ms: u64, dead: &[u16]) {
        let until = self.ms + ms;
        while self.ms < until {
            self.ms += 50;
            self.input(Input::Wake);
            for (port, text) in core::mem::take(&mut self.sent) {
                let link = self.links.iter().find(|(_, to)| *to == port).map(|(link, _)| *link);
                let Some(link) = link.filter(|_| !dead.contains(&port)) else { continue };
                for command in text.split('*').skip(1) {
                    let reply: &[u8] =
                        if command.contains("PING") { b"+PONG\r\n" } else { b"+OK\r\n" };
                    if !command.contains("SUBSCRIBE") && !command.contains("pubsub") {
                        self.input(Input::Stream { link, bytes: reply });
                    }
                }
            }
        }
    }

    fn has_event(&self, event: &str) -> bool {
        self.events.iter().any(|line| line.starts_with(event))
    }

    fn execute(&mut self, args: &[&[u8]]) -> String {
        let now = Now { mono: Instant::from_millis(self.ms), wall: UnixMillis(self.ms) };
        let (mut reply, mut out) = (ReplyBuf::new(), Outbox::new());
        self.node.execute(now, ClientId(1), args, &mut reply, &mut out);
        self.node.settle(now, &mut out);
        String::from_utf8_lossy(reply.as_bytes()).into_owned()
    }
}

#[test]
fn timeout_causes_sdown_and_quorum_causes_odown() {
    let mut fixture = Fixture::new(1);
    fixture.advance(5000, &[]);
    assert!(!fixture.has_event("+sdown"), "{:?}", fixture.events);
    fixture.advance(3000, &[1]);
    assert!(
        fixture.has_event("+sdown master m 127.0.0.1 1") && fixture.has_event("+odown"),
        "{:?}",
        fixture.events
    );
    assert!(fixture.has_event("-failover-abort-no-good-slave"), "there is no replica to promote");
    let mut alone = Fixture::new(2);
    alone.advance(5000, &[1]);
    assert!(alone.has_event("+sdown") && !alone.has_event("+odown"), "one opinion is not enough");
}

#[test]
fn votes_once_per_epoch_for_the_first_requester() {
    let mut fixture = Fixture::new(2);
    fixture.advance(100, &[]);
    let mut ask = |epoch: &str, id: u8| {
        let id = [id; 40];
        let args: [&[u8]; 6] =
            [b"SENTINEL", b"IS-MASTER-DOWN-BY-ADDR", b"127.0.0.1", b"1", epoch.as_bytes(), &id];
        fixture.execute(&args)
    };
    assert!(ask("5", b'a').contains(&"a".repeat(40)));
    assert!(ask("5", b'b').contains(&"a".repeat(40)), "the vote is given");
    assert!(ask("6", b'b').contains(&"b".repeat(40)), "a later epoch, another vote");
    assert!(ask("5", b'c').contains(&"b".repeat(40)), "an older epoch changes nothing");
}

#[test]
fn ignores_malformed_ids_and_implausible_epochs() {
    let mut fixture = Fixture::new(1);
    fixture.advance(100, &[]);
    let forged = [
        format!("127.0.0.1,9,{:<40},0,m,127.0.0.1,1,0", "a\nrequirepass x"),
        format!("127.0.0.1,9,{},{},m,127.0.0.1,1,0", "a".repeat(40), u64::MAX),
        format!("127.0.0.1,9,{},0,m,127.0.0.1,2,{}", "a".repeat(40), u64::MAX),
    ];
    for hello in forged {
        fixture.execute(&[b"PUBLISH", b"__sentinel__:hello", hello.as_bytes()]);
    }
    assert!(fixture.execute(&[b"SENTINEL", b"SENTINELS", b"m"]).starts_with("*0"));
    let huge_epoch = format!("{}", i64::MAX);
    let requester = "b".repeat(40);
    let args: [&[u8]; 6] = [
        b"SENTINEL",
        b"IS-MASTER-DOWN-BY-ADDR",
        b"127.0.0.1",
        b"1",
        huge_epoch.as_bytes(),
        requester.as_bytes(),
    ];
    assert!(!fixture.execute(&args).contains(&huge_epoch));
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

const HOSTNAME_CONFIG: &str = "\
sentinel resolve-hostnames yes
sentinel announce-hostnames yes
sentinel monitor m first 1 1
sentinel known-replica m one 1
sentinel known-replica m two 1
";

#[test]
fn resolves_hostnames_again_on_reconnect() {
    let mut fixture = Fixture::from_config(HOSTNAME_CONFIG);
    let at = |n: u8| IpAddr::V4(Ipv4Addr::new(127, 0, 0, n));
    fixture.advance(3000, &[]);
    assert!(fixture.dialled.is_empty() && fixture.has_event("Failed to resolve hostname 'first'"));
    assert!(fixture.has_event("+monitor master m first 1"), "{:?}", fixture.events);
    fixture.hosts = alloc::vec![("first", at(2))];
    fixture.advance(3000, &[]);
    let dialled = |fixture: &Fixture, n: u8| fixture.dialled.contains(&Addr { ip: at(n), port: 1 });
    assert!(dialled(&fixture, 2));
    // The IP address changes, and is dialled once the old connections close.
    fixture.hosts = alloc::vec![("first", at(3))];
    fixture.advance(3000, &[]);
    assert!(!dialled(&fixture, 3), "established connections are kept");
    for (link, _) in fixture.links.clone() {
        fixture.input(Input::LinkDown { link, why: DownReason::Closed });
    }
    fixture.advance(3000, &[]);
    assert!(dialled(&fixture, 3));
    let reply = fixture.execute(&[b"SENTINEL", b"GET-MASTER-ADDR-BY-NAME", b"m"]);
    assert!(reply.contains("first"), "{reply}");
    assert!(fixture.execute(&[b"SENTINEL", b"REPLICAS", b"m"]).starts_with("*2"));
}

#[test]
fn config_file_keeps_hostnames_when_ips_are_announced() {
    let text = HOSTNAME_CONFIG.replace("announce-hostnames yes", "announce-hostnames no");
    let mut start = Start::split(&text).0;
    start.look_up(|host| (host == "first").then_some(LOCALHOST));
    let state = start.state(&mut Rng::new(Seed::from_u64(1)), Instant::ZERO).unwrap();
    assert_eq!(state.announced_host(&state.masters[0].instance.address), "127.0.0.1");
    let lines = super::file::lines(&state);
    for line in ["monitor m first 1 1", "known-replica m one 1", "known-replica m two 1"] {
        assert!(lines.contains(&format!("sentinel {line}")), "{lines:?}");
    }
}

#[test]
fn forged_hellos_do_not_fill_the_memory() {
    let mut fixture = Fixture::new(2);
    for n in 0..2 * INSTANCES_MAX {
        let hello = format!("127.0.0.1,{},{n:040},0,m,127.0.0.1,1,0", 2 + n);
        assert_eq!(
            fixture.execute(&[b"PUBLISH", b"__sentinel__:hello", hello.as_bytes()]),
            ":1\r\n"
        );
    }
    let known = fixture.execute(&[b"SENTINEL", b"SENTINELS", b"m"]);
    assert!(known.starts_with(&format!("*{INSTANCES_MAX}\r\n")), "{}", &known[..20]);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(200))]

    /// No input from servers or clients makes a sentinel panic.
    #[test]
    fn arbitrary_input_never_panics(
        bytes in proptest::collection::vec(any::<u8>(), 0..200),
        fields in proptest::collection::vec("[a-z0-9.,:-]{0,12}", 8),
        info in "(role:(master|slave)|slave[0-9]:ip=[0-9.]{1,9},port=[0-9]{1,6}|master_port:[0-9]{1,9}|run_id:[a-f0-9]{40}|\r\n){0,12}",
    ) {
        let mut fixture = Fixture::new(1);
        fixture.advance(200, &[]);
        let info = format!("${}\r\n{info}\r\n", info.len());
        for bytes in [info.as_bytes(), &bytes, info.as_bytes()] {
            for (link, _) in fixture.links.clone() {
                fixture.input(Input::Stream { link, bytes });
            }
            fixture.advance(200, &[]);
        }
        fixture.execute(&[b"PUBLISH", b"__sentinel__:hello", fields.join(",").as_bytes()]);
        let mut args: Vec<&[u8]> = alloc::vec![b"SENTINEL"];
        args.extend(fields.iter().map(String::as_bytes));
        fixture.execute(&args);
        fixture.advance(2000, &[1]);
    }
}
