//! Tests of MIGRATE, in which the test plays the target server.

use alloc::{string::String, vec::Vec};
use core::net::{IpAddr, Ipv4Addr};

use crate::{
    Node,
    config::Config,
    id::{ClientId, LinkId},
    io::{DownReason, Effect, Input, Outbox, Purpose},
    rng::Seed,
    server::{command::Outcome, resp::ReplyBuf},
    time::{Instant, Now, UnixMillis},
};

const LOCALHOST: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);
/// The client that sends MIGRATE. `WRITER` runs commands concurrently.
const MIGRATOR: ClientId = ClientId(1);
const WRITER: ClientId = ClientId(2);

struct Fixture {
    node: Node,
    out: Outbox,
    ms: u64,
}

impl Fixture {
    fn new() -> Self {
        let mut fixture = Self {
            node: Node::new(Config::default(), Seed::from_u64(1), at(0), &mut Outbox::new()),
            out: Outbox::new(),
            ms: 0,
        };
        for client in [MIGRATOR, WRITER] {
            fixture.input(Input::ClientUp { client, remote: None, local: None });
        }
        fixture
    }

    /// Runs a command and returns its outcome and immediate reply.
    fn execute(&mut self, client: ClientId, line: &str) -> (Outcome, String) {
        let args: Vec<&[u8]> = line.split(' ').map(str::as_bytes).collect();
        let args: Vec<&[u8]> =
            args.into_iter().map(|arg| if arg == b"''" { &[][..] } else { arg }).collect();
        let mut reply = ReplyBuf::new();
        let outcome = self.node.execute(at(self.ms), client, &args, &mut reply, &mut self.out);
        self.node.settle(at(self.ms), &mut self.out);
        (outcome, String::from_utf8(reply.take()).unwrap())
    }

    fn input(&mut self, input: Input<'_>) {
        self.node.handle(at(self.ms), input, &mut self.out);
        assert_eq!(self.node.check(), Ok(()));
    }

    fn advance(&mut self, ms: u64) {
        self.ms += ms;
        while self.node.next_wake() <= Instant::from_millis(self.ms) {
            self.input(Input::Wake);
        }
    }

    /// The effects since the last call, without log lines.
    fn effects(&mut self) -> Vec<Effect> {
        self.out.drain().filter(|effect| !matches!(effect, Effect::Log { .. })).collect()
    }

    /// The link that was dialled since the last time.
    fn expect_dial(&mut self) -> LinkId {
        match self.effects().as_slice() {
            [Effect::Dial { link, purpose: Purpose::Migration, to }] => {
                assert_eq!(to.port, 7001);
                *link
            }
            other => panic!("no link is dialled: {other:?}"),
        }
    }

    /// The commands sent since the last call, without RESTORE payloads.
    fn take_sent(&mut self) -> String {
        let bytes = match self.effects().as_slice() {
            [Effect::Stream { bytes, .. }] => bytes.clone(),
            other => panic!("nothing is sent: {other:?}"),
        };
        let text = String::from_utf8_lossy(&bytes).into_owned();
        let args = text.split("\r\n").filter(|arg| !arg.starts_with(['*', '$']));
        args.filter(|arg| arg.chars().all(|c| c.is_ascii_graphic()) && !arg.is_empty())
            .collect::<Vec<_>>()
            .join(" ")
    }

    /// The deferred reply to MIGRATE, and the clients that were resumed.
    fn take_reply(&mut self) -> (String, Vec<ClientId>) {
        let (mut reply, mut resumed) = (String::new(), Vec::new());
        for effect in self.effects() {
            match effect {
                Effect::Reply { client: MIGRATOR, bytes } => {
                    reply.push_str(core::str::from_utf8(&bytes).unwrap().trim_end());
                }
                Effect::Resume { client } => resumed.push(client),
                Effect::Hangup { .. } => {}
                other => panic!("unexpected: {other:?}"),
            }
        }
        (reply, resumed)
    }
}

fn at(ms: u64) -> Now {
    Now { mono: Instant::from_millis(ms), wall: UnixMillis(1_700_000_000_000 + ms) }
}

#[test]
fn only_writes_to_migrating_keys_are_postponed() {
    let mut fixture = Fixture::new();
    for key in ["a", "b", "c"] {
        fixture.execute(WRITER, &alloc::format!("SET {key} 1"));
    }
    assert_eq!(
        fixture.execute(MIGRATOR, "MIGRATE 127.0.0.1 7001 '' 0 500 KEYS a b nosuch").0,
        Outcome::Blocked
    );
    let link = fixture.expect_dial();
    assert_eq!(fixture.execute(WRITER, "GET a").1, "$1\r\n1\r\n");
    assert_eq!(fixture.execute(WRITER, "INCR c").1, ":2\r\n");
    fixture.input(Input::LinkUp { link, local: LOCALHOST });
    assert_eq!(fixture.take_sent(), "SELECT 0 RESTORE a 0 RESTORE b 0");
    assert_eq!(fixture.execute(WRITER, "INCR a").0, Outcome::Postponed);
    // Deliver the replies in chunks, as a socket may.
    for chunk in [&b"+OK\r"[..], b"\n+O", b"K\r\n+OK\r\n"] {
        assert!(fixture.effects().is_empty());
        fixture.input(Input::Stream { link, bytes: chunk });
    }
    assert_eq!(fixture.take_reply(), ("+OK".into(), alloc::vec![WRITER]));
    // The key is gone: INCR gives 1.
    assert_eq!(fixture.execute(WRITER, "INCR a").1, ":1\r\n");
    assert_eq!(fixture.execute(WRITER, "DBSIZE").1, ":2\r\n");
}

#[test]
fn links_are_cached_and_a_stale_link_is_retried_once() {
    let mut fixture = Fixture::new();
    for key in ["a", "b", "c"] {
        fixture.execute(WRITER, &alloc::format!("SET {key} 1"));
    }
    fixture.execute(MIGRATOR, "MIGRATE 127.0.0.1 7001 a 0 500");
    let link = fixture.expect_dial();
    fixture.input(Input::LinkUp { link, local: LOCALHOST });
    assert_eq!(fixture.take_sent(), "SELECT 0 RESTORE a 0");
    fixture.input(Input::Stream { link, bytes: b"+OK\r\n+OK\r\n" });
    assert_eq!(fixture.take_reply().0, "+OK");

    fixture.execute(MIGRATOR, "MIGRATE 127.0.0.1 7001 b 0 500 COPY REPLACE");
    assert_eq!(fixture.take_sent(), "RESTORE b 0 REPLACE");
    fixture.input(Input::LinkDown { link, why: DownReason::Closed });
    let link = fixture.expect_dial();
    fixture.input(Input::LinkUp { link, local: LOCALHOST });
    assert_eq!(fixture.take_sent(), "SELECT 0 RESTORE b 0 REPLACE");
    // There is only one retry.
    fixture.input(Input::LinkDown { link, why: DownReason::Reset });
    let lost = "-IOERR error or timeout reading to target instance";
    assert_eq!(fixture.take_reply().0, lost);
    assert_eq!(fixture.execute(WRITER, "EXISTS a b c").1, ":2\r\n");

    // An idle link is closed after ten seconds.
    fixture.execute(MIGRATOR, "MIGRATE 127.0.0.1 7001 b 0 500");
    let link = fixture.expect_dial();
    fixture.input(Input::LinkUp { link, local: LOCALHOST });
    fixture.take_sent();
    fixture.input(Input::Stream { link, bytes: b"+OK\r\n+OK\r\n" });
    fixture.take_reply();
    fixture.advance(9_000);
    assert!(fixture.effects().is_empty());
    fixture.advance(1_500);
    assert!(matches!(fixture.effects().as_slice(), [Effect::Hangup { .. }]));
    fixture.execute(MIGRATOR, "MIGRATE 127.0.0.1 7001 c 0 500");
    fixture.expect_dial();
}

#[test]
fn target_may_be_a_hostname() {
    let mut fixture = Fixture::new();
    fixture.execute(WRITER, "MSET a 1 b 1");
    fixture.execute(MIGRATOR, "MIGRATE localhost 7001 a 0 500");
    fixture.expect_dial();
    fixture.execute(MIGRATOR, "MIGRATE there.example 7001 b 0 500");
    let link = match fixture.effects().as_slice() {
        [Effect::DialHost { link, host, port: 7001, purpose: Purpose::Migration }]
            if &**host == "there.example" =>
        {
            *link
        }
        other => panic!("nobody is looked up: {other:?}"),
    };
    fixture.input(Input::LinkDown { link, why: DownReason::Unreachable });
    assert_eq!(fixture.take_reply().0, "-IOERR error or timeout connecting to the client");
}

#[test]
fn timeout_keeps_the_keys() {
    let mut fixture = Fixture::new();
    fixture.execute(WRITER, "SET a 1");
    fixture.execute(MIGRATOR, "MIGRATE 127.0.0.1 7001 a 0 300");
    fixture.expect_dial();
    fixture.advance(301);
    assert_eq!(fixture.take_reply().0, "-IOERR error or timeout connecting to the client");
    fixture.execute(MIGRATOR, "MIGRATE 127.0.0.1 7001 a 0 300");
    let link = fixture.expect_dial();
    fixture.input(Input::LinkUp { link, local: LOCALHOST });
    fixture.take_sent();
    fixture.execute(WRITER, "DEL a");
    fixture.advance(301);
    let lost = "-IOERR error or timeout reading to target instance";
    assert_eq!(fixture.take_reply(), (lost.into(), alloc::vec![WRITER]));
    assert_eq!(fixture.execute(WRITER, "DEL a").1, ":1\r\n");
}

#[test]
fn failed_select_keeps_the_keys() {
    let mut fixture = Fixture::new();
    for key in ["a", "b"] {
        fixture.execute(WRITER, &alloc::format!("SET {key} 1"));
    }
    fixture.execute(MIGRATOR, "MIGRATE 127.0.0.1 7001 '' 3 500 AUTH2 me pw KEYS a b");
    let link = fixture.expect_dial();
    fixture.input(Input::LinkUp { link, local: LOCALHOST });
    assert_eq!(fixture.take_sent(), "AUTH me pw SELECT 3 RESTORE a 0 RESTORE b 0");
    // After a refused SELECT, restored keys are in another database.
    fixture.input(Input::Stream { link, bytes: b"+OK\r\n-ERR DB index\r\n+OK\r\n+OK\r\n" });
    assert_eq!(fixture.take_reply().0, "-ERR Target instance replied with error: ERR DB index");
    assert_eq!(fixture.execute(WRITER, "EXISTS a b").1, ":2\r\n");
    // Next time everything is sent again.
    fixture.execute(MIGRATOR, "MIGRATE 127.0.0.1 7001 a 0 500 AUTH pw");
    let link = fixture.expect_dial();
    fixture.input(Input::LinkUp { link, local: LOCALHOST });
    assert_eq!(fixture.take_sent(), "AUTH pw SELECT 0 RESTORE a 0");
}

#[test]
fn restored_keys_are_deleted_even_if_others_fail() {
    let mut fixture = Fixture::new();
    for key in ["a", "b", "c"] {
        fixture.execute(WRITER, &alloc::format!("SET {key} 1"));
    }
    fixture.execute(MIGRATOR, "MIGRATE 127.0.0.1 7001 '' 0 500 KEYS a b c");
    let link = fixture.expect_dial();
    fixture.input(Input::LinkUp { link, local: LOCALHOST });
    fixture.take_sent();
    fixture.input(Input::Stream { link, bytes: b"+OK\r\n+OK\r\n-BUSYKEY Target\r\n" });
    assert!(fixture.effects().is_empty());
    fixture.input(Input::LinkDown { link, why: DownReason::Reset });
    let refused = "-ERR Target instance replied with error: BUSYKEY Target";
    assert_eq!(fixture.take_reply().0, refused);
    assert_eq!(fixture.execute(WRITER, "EXISTS a").1, ":0\r\n");
    assert_eq!(fixture.execute(WRITER, "EXISTS b c").1, ":2\r\n");
}

#[test]
fn unsolicited_data_closes_the_link() {
    let mut fixture = Fixture::new();
    fixture.execute(WRITER, "SET a 1");
    fixture.execute(MIGRATOR, "MIGRATE 127.0.0.1 7001 a 0 500");
    let link = fixture.expect_dial();
    fixture.input(Input::LinkUp { link, local: LOCALHOST });
    fixture.take_sent();
    fixture.input(Input::Stream { link, bytes: b"+OK\r\n+OK\r\n+OK\r\n" });
    let effects = fixture.effects();
    assert!(effects.iter().any(|effect| matches!(effect, Effect::Hangup { .. })), "{effects:?}");
    fixture.execute(WRITER, "SET a 1");
    fixture.execute(MIGRATOR, "MIGRATE 127.0.0.1 7001 a 0 500");
    let link = fixture.expect_dial();
    fixture.input(Input::LinkUp { link, local: LOCALHOST });
    fixture.take_sent();
    for _ in 0..20 {
        fixture.input(Input::Stream { link, bytes: &[b'x'; 65_536] });
    }
    let effects = fixture.effects();
    assert!(effects.iter().any(|effect| matches!(effect, Effect::Hangup { .. })), "{effects:?}");
    assert_eq!(fixture.execute(WRITER, "EXISTS a").1, ":1\r\n");
}
