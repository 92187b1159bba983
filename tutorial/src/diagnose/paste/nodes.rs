//! Which answers to `CLUSTER NODES` does a file hold?
//!
//! Tidy output of any size is read line by line. The core's `copied` also reads what windows, tickets and people
//! have done to it, but only up to the size of a simulation; where the two disagree, it is right.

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
    /// The line of the last node, and where in the last output the nodes since other text begin.
    last_line: u64,
    block_start: usize,
    has_damaged_line: bool,
    /// Whether it is a nodes.conf.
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
    pub fn line(&mut self, line: &str, place: LineLocation<'_>) -> bool {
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
                Some(node) => self.add(&node, part, place),
                None => self.has_damaged_line = true,
            }
        }
        self.count > before
    }

    fn add(&mut self, node: &NodeLine, line: &str, place: LineLocation<'_>) {
        let mut server = Server::of(node);
        if server.is_marked() || !server.is_connected || !server.open_slots.is_empty() {
            server.proof = Some(place.proof(line));
        }
        if place.number > self.last_line + 1 {
            self.block_start = self.outputs.last().map_or(0, Vec::len);
        }
        self.last_line = place.number;
        if self.count == 0 || self.ids.contains(&server.id) || self.has_myself && node.is_myself() {
            // The new output may have begun with nodes that the old one does not know, behind other text.
            let old = self.outputs.last_mut().filter(|_| self.block_start > 0);
            let begun = old.map(|old| old.split_off(self.block_start)).unwrap_or_default();
            self.ids = begun.iter().map(|server| server.id.clone()).collect();
            self.has_myself = begun.iter().any(|server| server.is(NodeFlags::MYSELF));
            self.block_start = 0;
            self.outputs.push(begun);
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
        let tidy: Vec<View> = self.outputs.into_iter().map(View::of_nodes).collect();
        let is_headless = match copied::find(&self.text) {
            Ok(found) => found.remarks.iter().any(|it| matches!(it, Remark::Headless(_))),
            Err(Trouble::NoMaster { .. }) => false,
            Err(Trouble::TooMuch) => {
                let doubt = |view: View| View {
                    is_partial: view.is_partial || self.has_damaged_line,
                    ..view
                };
                return Ok(tidy.into_iter().map(doubt).collect());
            }
            Err(trouble @ Trouble::Line(_)) => return Err(trouble),
        };
        let nodes = copied::read(&self.text).unwrap_or_default();
        let mut best = View::of_nodes(nodes.iter().map(Server::of).collect());
        best.is_partial |= is_headless && !best.unowned().is_empty();
        let is_best = |view: &View| {
            let same = |(a, b): (&Server, &Server)| a.id == b.id && a.slots == b.slots;
            view.servers.len() == best.servers.len()
                && view.servers.iter().zip(&best.servers).all(same)
        };
        if is_headless || self.has_damaged_line || !tidy.iter().any(is_best) {
            return Ok(if best.servers.is_empty() { Vec::new() } else { vec![best] });
        }
        // An excerpt beside a whole output adds nothing.
        let is_whole = |view: &View| view.servers.iter().any(|it| it.is(NodeFlags::MYSELF));
        Ok(tidy.into_iter().filter(|view| is_best(view) || is_whole(view)).collect())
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
