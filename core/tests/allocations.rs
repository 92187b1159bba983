//! GET, SET, INCR and PING do not allocate: they use only the connection's buffers and the store.
//!
//! An allocation costs more than the rest of a small command, so a new one should fail here rather
//! than in a benchmark.

#![allow(unsafe_code, reason = "counting allocations takes an allocator, whose trait is unsafe")]

use std::{
    alloc::{GlobalAlloc, Layout, System},
    cell::Cell,
};

use slotscope_core::{
    Node,
    config::Config,
    id::ClientId,
    io::{Input, Outbox},
    rng::Seed,
    server::resp::{Parser, ReplyBuf},
    time::{Instant, Now, UnixMillis},
};

/// The system allocator, with a per-thread count.
struct Counting;

thread_local! {
    static COUNT: Cell<u64> = const { Cell::new(0) };
}

fn count() {
    // An exiting thread may allocate after its thread-locals are destroyed.
    let _ = COUNT.try_with(|n| n.set(n.get() + 1));
}

// SAFETY: every call is forwarded unchanged to the system allocator.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        count();
        // SAFETY: the caller's promises are those that `System` asks for.
        unsafe { System.alloc(layout) }
    }

    unsafe fn realloc(&self, ptr: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        count();
        // SAFETY: as above.
        unsafe { System.realloc(ptr, layout, size) }
    }

    unsafe fn dealloc(&self, ptr: *mut u8, layout: Layout) {
        // SAFETY: as above.
        unsafe { System.dealloc(ptr, layout) }
    }
}

#[global_allocator]
static COUNTING: Counting = Counting;

const CLIENT: ClientId = ClientId(1);
const NOW: Now = Now { mono: Instant::from_micros(1_000_000), wall: UnixMillis(1_700_000_000_000) };

/// A node that owns all slots, with a client.
struct Fixture {
    node: Node,
    out: Outbox,
    parser: Parser,
    reply: ReplyBuf,
}

impl Fixture {
    fn new() -> Self {
        let mut out = Outbox::new();
        let config = Config { cluster_enabled: true, ..Config::default() };
        let mut node = Node::new(config, Seed::from_u64(1), NOW, &mut out);
        node.handle(NOW, Input::ClientUp { client: CLIENT, remote: None, local: None }, &mut out);
        let mut fixture = Self { node, out, parser: Parser::default(), reply: ReplyBuf::new() };
        assert_eq!(fixture.execute(b"CLUSTER ADDSLOTSRANGE 0 16383\r\n"), b"+OK\r\n");
        // The cluster comes up two seconds after its start at the earliest.
        let later = Now { mono: Instant::from_micros(60_000_000), ..NOW };
        fixture.node.handle(later, Input::Wake, &mut fixture.out);
        fixture.out.drain().for_each(drop);
        fixture
    }

    fn execute(&mut self, bytes: &[u8]) -> Vec<u8> {
        self.reply.clear();
        let request = self.parser.next(bytes).expect("RESP").expect("whole");
        self.node.execute(NOW, CLIENT, &request.args(), &mut self.reply, &mut self.out);
        self.node.settle(NOW, &mut self.out);
        self.reply.as_bytes().to_vec()
    }

    /// Counts the allocations of a request, after running it once to warm up.
    fn allocations(&mut self, bytes: &[u8], expected: &[u8]) -> u64 {
        assert_eq!(self.execute(bytes), expected);
        self.reply.clear();
        let before = COUNT.get();
        let request = self.parser.next(bytes).expect("RESP").expect("whole");
        self.node.execute(NOW, CLIENT, &request.args(), &mut self.reply, &mut self.out);
        self.node.settle(NOW, &mut self.out);
        let allocations = COUNT.get() - before;
        assert!(self.out.drain().next().is_none(), "no effect");
        allocations
    }
}

fn request(args: &[&str]) -> Vec<u8> {
    let mut bytes = format!("*{}\r\n", args.len()).into_bytes();
    for arg in args {
        bytes.extend_from_slice(format!("${}\r\n{arg}\r\n", arg.len()).as_bytes());
    }
    bytes
}

#[test]
fn small_commands_allocate_nothing() {
    let mut fixture = Fixture::new();
    assert_eq!(fixture.allocations(&request(&["PING"]), b"+PONG\r\n"), 0);
    assert_eq!(fixture.allocations(&request(&["SET", "key:1", "xxx"]), b"+OK\r\n"), 0, "SET");
    assert_eq!(fixture.allocations(&request(&["GET", "key:1"]), b"$3\r\nxxx\r\n"), 0, "GET");
    assert_eq!(fixture.allocations(&request(&["GET", "missing"]), b"$-1\r\n"), 0, "GET of nothing");
    assert_eq!(fixture.allocations(&request(&["INCR", "counter"]), b":1\r\n"), 0, "INCR");
}

#[test]
fn a_long_value_is_allocated_once() {
    let mut fixture = Fixture::new();
    let value = "v".repeat(64);
    assert_eq!(fixture.allocations(&request(&["SET", "key:1", &value]), b"+OK\r\n"), 1);
    let expected = format!("$64\r\n{value}\r\n");
    assert_eq!(fixture.allocations(&request(&["GET", "key:1"]), expected.as_bytes()), 0);
}
