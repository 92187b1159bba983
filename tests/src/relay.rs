//! A relay between nodes that tests can cut, without privileges.
//!
//! Every node announces the relay's ports instead of its own, so all traffic between nodes passes
//! through it. The first bytes of a connection identify the peer: a bus message has the sender's
//! ID, a replica sends its listening port, and a sentinel its name. A partition delays traffic in
//! both directions and drops none, so it arrives after the partition heals.
//!
//! Clients that use a node's own port do not pass the relay, so they can be on either side.

use std::{
    collections::BTreeSet,
    io::{Read as _, Write as _},
    net::{Ipv4Addr, Shutdown, TcpListener, TcpStream},
    sync::{Arc, Condvar, Mutex},
    thread,
};

use crate::ports::BUS_OFFSET;

/// The position of the sender's ID in a bus message.
const SENDER: std::ops::Range<usize> = 40..80;

/// The relay of all nodes.
#[derive(Clone, Debug, Default)]
pub struct Relay {
    partition: Arc<(Mutex<Partition>, Condvar)>,
}

/// The ports and IDs of the isolated nodes.
#[derive(Debug, Default)]
struct Partition {
    isolated: BTreeSet<String>,
}

impl Relay {
    /// Relays `announced` and its bus port to `port` and its own, for as long as the test runs.
    pub fn relay(&self, announced: u16, port: u16) {
        for offset in [0, BUS_OFFSET] {
            let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, announced + offset)).unwrap();
            let relay = self.clone();
            let target = port.to_string();
            thread::spawn(move || {
                for peer in listener.incoming().flatten() {
                    let (relay, target) = (relay.clone(), target.clone());
                    thread::spawn(move || relay.forward(&peer, port + offset, &target));
                }
            });
        }
    }

    /// Isolates a node. Isolated nodes can still reach each other.
    pub fn isolate(&self, port: u16, id: &str) {
        let isolated = [port.to_string(), id.to_owned()];
        self.partition.0.lock().unwrap().isolated.extend(isolated);
    }

    /// Ends the partition.
    pub fn heal(&self) {
        self.partition.0.lock().unwrap().isolated.clear();
        self.partition.1.notify_all();
    }

    /// Forwards one connection until it closes or fails.
    fn forward(&self, peer: &TcpStream, to: u16, target: &str) {
        let Ok(node) = TcpStream::connect((Ipv4Addr::LOCALHOST, to)) else { return };
        drop((peer.set_nodelay(true), node.set_nodelay(true)));
        let peer_name = Arc::new(Mutex::new(None));
        let sides = (peer.try_clone(), node.try_clone());
        let (Ok(from), Ok(into)) = sides else { return };
        let (relay, here, known) = (self.clone(), target.to_owned(), Arc::clone(&peer_name));
        let inward = thread::spawn(move || relay.pump(from, into, &here, &known, true));
        let (Ok(from), Ok(into)) = (node.try_clone(), peer.try_clone()) else { return };
        self.pump(from, into, target, &peer_name, false);
        drop(inward.join());
    }

    fn pump(
        &self,
        mut from: TcpStream,
        mut into: TcpStream,
        target: &str,
        peer_name: &Mutex<Option<String>>,
        is_inward: bool,
    ) {
        let mut part = vec![0; 1 << 16];
        while let Ok(count @ 1..) = from.read(&mut part) {
            if is_inward && peer_name.lock().unwrap().is_none() {
                *peer_name.lock().unwrap() = identify(&part[..count]);
            }
            self.wait_until_connected(target, peer_name);
            if into.write_all(&part[..count]).is_err() {
                break;
            }
        }
        drop((from.shutdown(Shutdown::Both), into.shutdown(Shutdown::Both)));
    }

    /// Blocks while the two ends are on different sides.
    fn wait_until_connected(&self, target: &str, peer_name: &Mutex<Option<String>>) {
        let mut partition = self.partition.0.lock().unwrap();
        loop {
            let peer = peer_name.lock().unwrap().clone();
            // An unidentified peer is a client, or has not sent its name yet.
            let is_isolated = |name: &str| partition.isolated.contains(name);
            if is_isolated(target) == peer.as_deref().is_some_and(is_isolated) {
                return;
            }
            partition = self.partition.1.wait(partition).unwrap();
        }
    }
}

/// Identifies a peer from the bytes that it sends. A sentinel names its connections like
/// `sentinel-0123abcd-cmd`.
fn identify(bytes: &[u8]) -> Option<String> {
    if bytes.starts_with(b"RCmb") {
        return Some(String::from_utf8_lossy(bytes.get(SENDER)?).into_owned());
    }
    let text = String::from_utf8_lossy(bytes);
    if let Some((_, name)) = text.split_once("\r\nsentinel-") {
        return Some(name.split('-').next()?.to_owned());
    }
    let rest = text.split_once("listening-port\r\n$")?.1;
    Some(rest.split("\r\n").nth(1)?.to_owned())
}
