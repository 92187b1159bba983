//! Joins a real Redis Cluster with a plain `BTreeMap` as the data store.
//!
//! ```console
//! $ cargo run -p slotscope-core --example own_map -- 7100 nodes-7100.conf
//! $ redis-cli -p 7000 cluster meet 127.0.0.1 7100
//! $ redis-cli --cluster reshard 127.0.0.1:7000        # to the ID that it has printed
//! $ redis-cli -c -p 7000 get KEY                      # answered by the map
//! ```
//!
//! Start with `map.rs`, which implements [`slotscope_core::cluster::Host`] and the client commands.
//! `sockets.rs` is a small driver with one thread per connection, listening on loopback. Values are
//! strings, are kept in memory, and do not expire.

mod map;
mod sockets;

use std::{env, io, path::Path};

fn main() -> io::Result<()> {
    let args: Vec<String> = env::args().skip(1).collect();
    let usage = || io::Error::other("usage: own_map PORT FILE (a port below 55536)");
    let [port, file] = args.as_slice() else { return Err(usage()) };
    let port = port.parse().ok().filter(|port| *port < 55_536).ok_or_else(usage)?;
    sockets::serve(port, Path::new(file))
}
