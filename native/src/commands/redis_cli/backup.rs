//! `--cluster backup HOST:PORT FOLDER`: saves a snapshot of each master, and a file with the slot
//! assignment.

use std::{
    fs::{self, File},
    io::{self, BufRead, BufReader, Read, Write as _},
    path::Path,
};

use anyhow::{Context as _, bail, ensure};
use slotscope_core::{
    cluster::nodes_conf::syntax::{NodeLine, answer},
    endpoint::Addr,
};

use super::cluster::open;
use crate::client::address::Address;
use crate::terminal::{print_error, print_marked as print};

/// A node and its address.
#[derive(Debug)]
struct Node {
    line: NodeLine,
    addr: Addr,
}

impl Node {
    /// Parses the CLUSTER NODES reply of `entry`, skipping nodes without an address.
    fn parse_all(text: &str, entry: Addr) -> Vec<Self> {
        let addr =
            |line: &NodeLine| if line.is_myself() { Some(entry) } else { line.endpoint.data() };
        answer(text).filter_map(|line| Some(Self { addr: addr(&line)?, line })).collect()
    }

    fn to_json(&self) -> String {
        let NodeLine { id, slots, config_epoch, .. } = &self.line;
        let count: u16 = slots.iter().map(|(a, b)| b.get() - a.get() + 1).sum();
        let slots: Vec<String> = slots.iter().map(|(a, b)| format!("[{a},{b}]")).collect();
        let master = self.line.master.map_or("null".into(), |id| format!("\"{id}\""));
        let flags = if self.line.is_replica() { "slave" } else { "master" };
        format!(
            "  {{\n    \"name\": \"{}\",\n    \"host\": \"{}\",\n    \"port\": {},\n    \
             \"replicate\": {master},\n    \"slots\": [{}],\n    \"slots_count\": {count},\n    \
             \"flags\": \"{flags}\",\n    \"current_epoch\": {}\n  }}",
            id,
            self.addr.ip,
            self.addr.port,
            slots.join(","),
            config_epoch
        )
    }
}

/// Backs up the cluster of `entry`, which the caller has checked.
pub(super) fn save(entry: Addr, credentials: &Address, folder: &str) -> anyhow::Result<()> {
    let reply = open(entry, credentials)?.request(&["CLUSTER", "NODES"])?;
    let text = reply.as_str().unwrap_or_default();
    let mut nodes = Node::parse_all(text, entry);
    // The entry node comes first.
    nodes.sort_by_key(|node| node.addr != entry);
    for node in nodes.iter().filter(|node| !node.line.is_replica()) {
        print(&format!(">>> Node {} -> Saving RDB...\n", node.addr));
        let file =
            format!("{folder}/redis-node-{}-{}-{}.rdb", node.addr.ip, node.addr.port, node.line.id);
        fetch(node.addr, credentials, Path::new(&file))?;
    }
    let file = format!("{folder}/nodes.json");
    print(&format!("Saving cluster configuration to: {file}\n"));
    let all: Vec<String> = nodes.iter().map(Node::to_json).collect();
    fs::write(&file, format!("[\n{}\n]", all.join(",\n")))
        .with_context(|| format!("Could not save {file}"))?;
    print(&format!("[OK] Backup created into: {folder}\n"));
    Ok(())
}

/// Asks a master for a snapshot, as a replica does.
fn fetch(from: Addr, credentials: &Address, file: &Path) -> anyhow::Result<()> {
    let node = open(from, credentials)?;
    let mut stream = node.try_clone_stream()?;
    stream.write_all(b"SYNC\r\n")?;
    let mut out =
        File::create(file).with_context(|| format!("Error opening '{}'", file.display()))?;
    let bytes = copy_payload(&mut BufReader::new(stream), &mut out)?;
    print_error(&format!("{bytes} bytes from {from} are in '{}'", file.display()));
    Ok(())
}

/// Copies a snapshot: `$LENGTH`, or `$EOF:MARK` and everything up to the mark.
fn copy_payload(from: &mut impl BufRead, to: &mut impl io::Write) -> anyhow::Result<u64> {
    let head = loop {
        let mut line = String::new();
        ensure!(from.read_line(&mut line)? > 0, "the master hung up");
        // Empty lines are keepalives while the master prepares the snapshot.
        if !line.trim().is_empty() {
            break line;
        }
    };
    let head = head.trim_end();
    if let Some(mark) = head.strip_prefix("$EOF:") {
        return copy_until_mark(from, mark.as_bytes(), to);
    }
    let Some(length) = head.strip_prefix('$').and_then(|text| text.parse().ok()) else {
        bail!("{}", head.trim_start_matches('-'));
    };
    let copied = io::copy(&mut from.take(length), to)?;
    ensure!(copied == length, "the master hung up");
    Ok(copied)
}

fn copy_until_mark(
    from: &mut impl BufRead,
    mark: &[u8],
    to: &mut impl io::Write,
) -> anyhow::Result<u64> {
    let (mut buffer, mut copied) = (Vec::new(), 0_u64);
    loop {
        let chunk = from.fill_buf()?;
        ensure!(!chunk.is_empty(), "the master hung up");
        let read = chunk.len();
        buffer.extend_from_slice(chunk);
        from.consume(read);
        let end = buffer.windows(mark.len()).position(|window| window == mark);
        // Hold back the tail, which may be the start of the mark.
        let safe_len = end.unwrap_or_else(|| buffer.len().saturating_sub(mark.len()));
        to.write_all(buffer.get(..safe_len).unwrap_or_default())?;
        copied += safe_len as u64;
        if end.is_some() {
            return Ok(copied);
        }
        buffer.drain(..safe_len);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_snapshot_comes_in_two_forms() {
        let copied = |bytes: &[u8], chunk: usize| {
            let mut out = Vec::new();
            copy_payload(&mut BufReader::with_capacity(chunk, bytes), &mut out).map(|_| out).ok()
        };
        for chunk in [1, 7, 64] {
            assert_eq!(copied(b"\n\n$5\r\nREDIS*1\r\n", chunk).as_deref(), Some(&b"REDIS"[..]));
            let marked = b"$EOF:0123456789\r\nRED0123IS0123456789*1\r\n";
            assert_eq!(copied(marked, chunk).as_deref(), Some(&b"RED0123IS"[..]));
            assert_eq!(copied(b"$9\r\nREDIS", chunk), None);
            assert_eq!(copied(b"-NOAUTH Authentication required.\r\n", chunk), None);
        }
    }

    #[test]
    fn a_node_is_written_as_json() {
        let entry = Addr { ip: [10, 0, 0, 1].into(), port: 7000 };
        let line = "aa 127.0.0.1:7000@17000 myself,master - 0 0 3 connected 0-5 9 [7->-bb]";
        let json = Node::parse_all(line, entry)[0].to_json();
        assert!(json.contains("\"host\": \"10.0.0.1\"") && json.contains("\"replicate\": null"));
        assert!(json.contains("\"slots\": [[0,5],[9,9]],\n    \"slots_count\": 7"), "{json}");
        assert!(Node::parse_all("vars currentEpoch 1", entry).is_empty());
    }
}
