//! Fuzzes a sentinel's configuration file, INFO replies and hello messages.
//!
//! After each of them the sentinel's own file has to be one that it can read again, and nobody may be
//! replaced: the quorum is two, and there is only one.

use std::net::{IpAddr, Ipv4Addr};

use slotscope_core::{
    Node,
    config::Config,
    id::{ClientId, LinkId},
    io::{Effect, Input, Outbox},
    rng::Seed,
    sentinel::Start,
    server::resp::ReplyBuf,
};

use crate::requests::now;

const LOCAL: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);
/// A master that was found to have a replica.
const CONF: &str = "\
sentinel monitor m 127.0.0.1 7000 2
sentinel known-replica m 127.0.0.1 7001
sentinel current-epoch 3
";

/// A sentinel whose connections are all up, and what it said.
struct Watcher {
    node: Node,
    out: Outbox,
    ms: u64,
    links: Vec<(LinkId, u16)>,
    file: Option<String>,
}

impl Watcher {
    fn new(start: &Start) -> Option<Self> {
        let node = Node::sentinel(Config::default(), start, Seed::from_u64(5), now(0)).ok()?;
        let mut watcher = Self { node, out: Outbox::new(), ms: 0, links: Vec::new(), file: None };
        watcher.pass(1);
        Some(watcher)
    }

    fn input(&mut self, input: Input<'_>) {
        self.node.handle(now(self.ms), input, &mut self.out);
        self.carry_out();
    }

    fn carry_out(&mut self) {
        let effects: Vec<Effect> = self.out.drain().collect();
        for effect in effects {
            match effect {
                Effect::Dial { link, to, .. } => {
                    self.links.push((link, to.port));
                    self.input(Input::LinkUp { link, local: LOCAL });
                }
                Effect::Hangup { link, .. } => self.links.retain(|(known, _)| *known != link),
                Effect::Persist { image, .. } => self.file = Some(image.0.to_string()),
                Effect::Log { line, .. } => {
                    let acts = ["+elected-leader", "+promoted-slave"];
                    assert!(!acts.iter().any(|event| line.starts_with(event)), "{line}");
                }
                _ => {}
            }
        }
    }

    fn pass(&mut self, ms: u64) {
        self.ms += ms;
        self.input(Input::Wake);
    }

    /// The sentinel can read the file that it wrote.
    fn check_file(&self) {
        let Some(text) = &self.file else { return };
        if let Err(refused) = Start::split(text).0.check(|_| true) {
            panic!("its own file is refused: {refused}\n{text}");
        }
    }
}

/// A configuration file is refused with its line, or makes a sentinel that can read its own file.
pub fn conf(bytes: &[u8]) {
    let Ok(text) = str::from_utf8(bytes) else { return };
    let start = Start::split(text).0;
    if let Err(refused) = start.check(|_| true) {
        assert!((1..=text.lines().count()).contains(&refused.line), "{refused:?}");
        return;
    }
    let mut watcher = Watcher::new(&start).unwrap();
    for _ in 0..4 {
        watcher.pass(1100);
    }
    watcher.check_file();
}

/// Arbitrary replies to INFO, from the master and its replica.
pub fn info(bytes: &[u8]) {
    let mut watcher = Watcher::new(&Start::split(CONF).0).unwrap();
    for (turn, part) in bytes.split(|byte| *byte == 0).take(8).enumerate() {
        let port = if turn % 2 == 0 { 7000 } else { 7001 };
        watcher.pass(1100);
        // Answers to what comes before and after INFO, so that one of these texts is taken for it.
        let text = [b"$", part.len().to_string().as_bytes(), b"\r\n", part, b"\r\n"].concat();
        let links: Vec<LinkId> =
            watcher.links.iter().filter(|(_, to)| *to == port).map(|(link, _)| *link).collect();
        for link in links {
            for bytes in [b"+OK\r\n+PONG\r\n".as_slice(), &text, &text] {
                watcher.input(Input::Stream { link, bytes });
            }
        }
    }
    watcher.pass(11_000);
    watcher.check_file();
}

/// Arbitrary hello messages, published on a master or sent by a client.
pub fn hello(bytes: &[u8]) {
    let mut watcher = Watcher::new(&Start::split(CONF).0).unwrap();
    for part in bytes.split(|byte| *byte == b'\n').take(20) {
        watcher.pass(1100);
        let words: [&[u8]; 3] = [b"PUBLISH", b"__sentinel__:hello", part];
        let mut reply = ReplyBuf::default();
        let at = now(watcher.ms);
        watcher.node.execute(at, ClientId(1), &words, &mut reply, &mut watcher.out);
        watcher.node.settle(at, &mut watcher.out);
        assert_eq!(reply.as_bytes(), b":1\r\n");
        watcher.carry_out();
        let head =
            format!("*3\r\n$7\r\nmessage\r\n$18\r\n__sentinel__:hello\r\n${}\r\n", part.len());
        let message = [head.as_bytes(), part, b"\r\n"].concat();
        for (link, _) in watcher.links.clone() {
            watcher.input(Input::Stream { link, bytes: &message });
        }
    }
    watcher.check_file();
}
