//! Finds and parses outputs of `CLUSTER NODES`.
//!
//! Well-formed output of any size is parsed line by line. The core's parser also repairs damage
//! from terminals, tickets and editing, but only up to the size of a simulation. If the two
//! disagree, the core's result is used.

use std::collections::BTreeSet;

use slotscope_core::cluster::{
    bus::NodeFlags,
    nodes_conf::{
        copied::{self, BYTES_MAX, Remark, Trouble},
        syntax::{self, NodeLine},
    },
};

use super::{
    scanner::{LineLocation, is_node_id},
    view::{Server, View},
};

/// Collects the nodes of one file.
#[derive(Debug, Default)]
pub(super) struct NodesParser {
    /// The file without the lines of logs, until it is too long for `copied`.
    text: String,
    text_lines: u64,
    outputs: Vec<Vec<Server>>,
    /// The IDs of the last output, and whether one of them is `myself`.
    ids: BTreeSet<String>,
    has_myself: bool,
    /// The line number of the last node, and the index in the last output at which the current run
    /// of adjacent lines begins.
    last_line: u64,
    block_start: usize,
    has_damaged_line: bool,
    /// Whether the file is a nodes.conf.
    pub is_saved_file: bool,
    pub count: usize,
}

impl NodesParser {
    /// Keeps a line as it was pasted, at its own line number.
    pub fn keep(&mut self, line: &str, number: u64) {
        while self.text.len() <= BYTES_MAX && self.text_lines < number {
            self.text_lines += 1;
            if self.text_lines == number {
                self.text.push_str(line);
            }
            self.text.push('\n');
        }
    }

    /// Reads a cleaned line; true if it holds a node.
    pub fn line(&mut self, line: &str, location: LineLocation<'_>) -> bool {
        self.is_saved_file |= line.starts_with("vars currentEpoch");
        if !line.contains("connected") {
            return false;
        }
        let before = self.count;
        // A quoted reply has all nodes on one line.
        for part in line.split("\\n").filter(|part| part.contains("connected")) {
            let Some(part) = from_node_id(part) else { continue };
            let part = part.trim_end_matches(['"', '\'', ',', '`', '|', ' ']);
            match syntax::answer(part.trim_end_matches("\\r")).next() {
                Some(node) => self.add(&node, part, location),
                None => self.has_damaged_line = true,
            }
        }
        self.count > before
    }

    fn add(&mut self, node: &NodeLine, line: &str, location: LineLocation<'_>) {
        let mut server = Server::from_line(node);
        if server.is_marked() || !server.is_connected || !server.open_slots.is_empty() {
            server.proof = Some(location.proof(line));
        }
        if location.number > self.last_line + 1 {
            self.block_start = self.outputs.last().map_or(0, Vec::len);
        }
        self.last_line = location.number;
        if self.count == 0 || self.ids.contains(&server.id) || self.has_myself && node.is_myself() {
            // The new output starts after the last interruption, since its first nodes may be
            // unknown to the old one.
            let old = self.outputs.last_mut().filter(|_| self.block_start > 0);
            let carried_over = old.map(|old| old.split_off(self.block_start)).unwrap_or_default();
            self.ids = carried_over.iter().map(|server| server.id.clone()).collect();
            self.has_myself = carried_over.iter().any(|server| server.is(NodeFlags::MYSELF));
            self.block_start = 0;
            self.outputs.push(carried_over);
        }
        self.ids.insert(server.id.clone());
        self.has_myself |= node.is_myself();
        self.count += 1;
        if let Some(output) = self.outputs.last_mut() {
            output.push(server);
        }
    }

    /// The views of the file.
    ///
    /// # Errors
    /// A line of a node is damaged, so any verdict might be wrong.
    pub fn finish(self) -> Result<Vec<View>, Trouble> {
        let parsed: Vec<View> = self.outputs.into_iter().map(View::from_nodes).collect();
        let is_headless = match copied::find(&self.text) {
            Ok(found) => found.remarks.iter().any(|it| matches!(it, Remark::Headless(_))),
            Err(Trouble::NoMaster { .. }) => false,
            Err(Trouble::TooMuch) => {
                let mark_partial = |view: View| View {
                    is_partial: view.is_partial || self.has_damaged_line,
                    ..view
                };
                return Ok(parsed.into_iter().map(mark_partial).collect());
            }
            Err(nodes_error @ Trouble::Line(_)) => return Err(nodes_error),
        };
        let nodes = copied::read(&self.text).unwrap_or_default();
        let mut best = View::from_nodes(nodes.iter().map(Server::from_line).collect());
        best.is_partial |= is_headless && !best.unowned().is_empty();
        let is_best = |view: &View| {
            let same = |(a, b): (&Server, &Server)| a.id == b.id && a.slots == b.slots;
            view.servers.len() == best.servers.len()
                && view.servers.iter().zip(&best.servers).all(same)
        };
        if is_headless || self.has_damaged_line || !parsed.iter().any(is_best) {
            return Ok(if best.servers.is_empty() { Vec::new() } else { vec![best] });
        }
        // An excerpt beside a whole output adds nothing.
        let is_whole = |view: &View| view.servers.iter().any(|it| it.is(NodeFlags::MYSELF));
        Ok(parsed.into_iter().filter(|view| is_best(view) || is_whole(view)).collect())
    }
}

/// The line from its first node ID on, without a prompt, a prefix or a quote before it.
fn from_node_id(line: &str) -> Option<&str> {
    let mut at = 0;
    for word in line.split([' ', '"', '\'', '`', '|', ':', '>']) {
        if is_node_id(word) {
            return line.get(at..);
        }
        at += word.len() + 1;
    }
    None
}
