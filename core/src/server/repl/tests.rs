//! Tests of the master link parser, with the input split at every position.

use alloc::string::ToString as _;

use super::*;
use crate::endpoint::Target;

const LIMIT: usize = 1 << 20;

fn id(c: u8) -> ReplId {
    ReplId::from_bytes(&[c; 40]).unwrap()
}

fn upstream(phase: Phase) -> Upstream {
    let mut upstream = Upstream::new(Target::new("localhost", 7000), Instant::ZERO);
    upstream.phase = phase;
    upstream
}

/// Parses `chunks` into events, changing phases as the node would.
fn parse_events<'a>(chunks: impl Iterator<Item = &'a [u8]>) -> Vec<LinkEvent> {
    let mut up = upstream(Phase::Ping);
    let (mut events, mut snapshot) = (Vec::new(), Vec::new());
    for chunk in chunks {
        up.receive(chunk, Instant::ZERO);
        loop {
            let event = up.next(LIMIT);
            match &event {
                LinkEvent::Incomplete => break,
                LinkEvent::Pong(_) => up.phase = Phase::Handshaking { auth: true, replies: 2 },
                LinkEvent::Replconf(_) if up.phase == HANDSHAKE_DONE => up.phase = Phase::Psync,
                LinkEvent::FullResync(id, offset) => {
                    up.phase = Phase::Receiving(Transfer {
                        history: Some((*id, *offset)),
                        framing: None,
                        received: 0,
                    });
                }
                LinkEvent::Chunk(bytes, last) => {
                    // Join the chunks, so that the result does not depend on the split.
                    snapshot.extend_from_slice(bytes);
                    if *last {
                        up.phase = Phase::Streaming;
                        events.push(LinkEvent::Chunk(core::mem::take(&mut snapshot), true));
                    }
                    continue;
                }
                LinkEvent::Continue(_) => up.phase = Phase::Streaming,
                LinkEvent::Error(_) => {
                    events.push(event);
                    return events;
                }
                _ => {}
            }
            events.push(event);
        }
    }
    events
}

const HANDSHAKE_DONE: Phase = Phase::Handshaking { auth: false, replies: 0 };

fn command(args: &[&str]) -> LinkEvent {
    LinkEvent::Command(args.iter().map(|arg| arg.as_bytes().to_vec()).collect())
}

#[test]
fn full_resync_parses_the_same_at_every_split() {
    let mut bytes = b"+PONG\r\n+OK\r\n-ERR no such option\r\n+OK\r\n\n\n".to_vec();
    bytes.extend(alloc::format!("+FULLRESYNC {} 17\r\n\n$6\r\nRDB\r\n!", id(b'a')).into_bytes());
    bytes.extend(wire::encode_to_vec(&[b"SELECT", b"0"]));
    bytes.extend(b"\n");
    bytes.extend(wire::encode_to_vec(&[b"set", b"k", b"v"]));
    let expected = [
        LinkEvent::Pong(Ok(())),
        LinkEvent::Auth(Ok(())),
        LinkEvent::Replconf(Err(ErrorReply("-ERR no such option".into()))),
        LinkEvent::Replconf(Ok(())),
        LinkEvent::FullResync(id(b'a'), 17),
        LinkEvent::Snapshot(SnapshotFraming::Sized(6)),
        LinkEvent::Chunk(b"RDB\r\n!".to_vec(), true),
        command(&["SELECT", "0"]),
        command(&["set", "k", "v"]),
    ];
    assert_eq!(parse_events([&bytes[..]].into_iter()), expected);
    assert_eq!(parse_events(bytes.chunks(1)), expected);
    for at in 1..bytes.len() {
        let (a, b) = bytes.split_at(at);
        assert_eq!(parse_events([a, b].into_iter()), expected, "split at {at}");
    }
}

#[test]
fn diskless_snapshot_ends_at_its_eof_marker() {
    let mark = "0123456789abcdef0123456789abcdef01234567";
    let mut head = b"+PONG\r\n+OK\r\n+OK\r\n+OK\r\n".to_vec();
    head.extend(alloc::format!("+FULLRESYNC {} 0\r\n$EOF:{mark}\r\n", id(b'a')).into_bytes());
    let mut body = b"RDB 0123456789".to_vec();
    body.extend(mark.as_bytes());
    // After the EOF marker the master waits for an ACK, so the stream arrives in a later chunk.
    let stream = wire::encode_to_vec(&[b"PING"]);
    for at in 0..body.len() {
        let (a, b) = body.split_at(at);
        let events = parse_events([&head[..], a, b, &stream].into_iter());
        assert_eq!(events[6], LinkEvent::Chunk(b"RDB 0123456789".to_vec(), true), "split at {at}");
        assert_eq!(events[7], command(&["PING"]));
    }
}

#[test]
fn malformed_replies_give_descriptive_errors() {
    let after_hello = |reply: &str| {
        let text = alloc::format!("+PONG\r\n+OK\r\n+OK\r\n+OK\r\n{reply}");
        parse_events([text.as_bytes()].into_iter()).pop().unwrap()
    };
    let full = alloc::format!("+FULLRESYNC {} 0\r\n", id(b'a'));
    let error_of = |reply: &str| match after_hello(reply) {
        LinkEvent::Error(error) => error.to_string(),
        event => panic!("{reply}: {event:?}"),
    };
    assert!(error_of(&alloc::format!("{full}$99999999999999\r\n")).contains("longer than"));
    assert!(error_of(&alloc::format!("{full}$-1\r\n")).contains("not a number"));
    assert!(error_of(&alloc::format!("{full}+hm\r\n")).starts_with("Bad protocol from MASTER"));
    assert!(error_of(&alloc::format!("{full}$EOF:short\r\n")).contains("not 40"));
    assert!(error_of(&alloc::format!("{full}-ERR no\r\n")).contains("aborted replication"));
    assert!(error_of("+FULLRESYNC x 0\r\n").contains("FULLRESYNC"));
    for offset in ["-1", "18446744073709551615", "9223372036854775808", "1e3"] {
        let line = alloc::format!("+FULLRESYNC {} {offset}\r\n", id(b'a'));
        assert!(error_of(&line).contains("FULLRESYNC"), "{offset}");
    }
    assert!(error_of(&"x".repeat(70_000)).contains("without an end"));
    assert!(error_of("+CONTINUE\r\nGET / HTTP/1.1\r\n").contains("no command"));
    assert!(error_of("+CONTINUE\r\n*0\r\n").contains("no command"));
    let long = alloc::format!("+CONTINUE\r\n*1\r\n$4000000\r\n{}", "x".repeat(LIMIT));
    assert!(error_of(&long).contains("too long"));
    let later = LinkEvent::TryLater("-NOMASTERLINK x".into());
    assert_eq!(after_hello("-NOMASTERLINK x\r\n"), later);
    let unsupported = LinkEvent::Unsupported("-ERR unknown command".into());
    assert_eq!(after_hello("-ERR unknown command\r\n"), unsupported);
}

proptest::proptest! {
    #[test]
    fn parsing_never_panics(bytes in proptest::collection::vec(proptest::prop_oneof![
        proptest::sample::select(&b"+-$*\r\n0123456789EOF:CONTINUE "[..]), 0_u8..], 0..200),
        start in 0_usize..6) {
        let mut up = upstream(match start {
            0 => Phase::Ping,
            1 => Phase::Handshaking { auth: true, replies: 2 },
            2 => Phase::Psync,
            3 => Phase::Receiving(Transfer { history: None, framing: None, received: 0 }),
            4 => Phase::Receiving(Transfer {
                history: None,
                framing: Some(SnapshotFraming::Marked([b'+'; 40])),
                received: 0,
            }),
            _ => Phase::Streaming,
        });
        for chunk in bytes.chunks(7) {
            up.receive(chunk, Instant::ZERO);
            for _ in 0..bytes.len() {
                match up.next(100) {
                    LinkEvent::Incomplete | LinkEvent::Error(_) => break,
                    LinkEvent::Command(_) => up.set_applied(),
                    _ => {}
                }
            }
            up.compact();
        }
    }
}

#[test]
fn replication_links_have_their_own_id_range() {
    let mut repl = Repl::default();
    let (a, b) = (repl.next_link_id(), repl.next_link_id());
    assert_ne!(a, b);
    assert!(!a.is_accepted() && a > LinkId(1 << 61));
}
