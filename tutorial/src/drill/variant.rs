//! The variant of a drill. A drill is written for ports from 7000, and a seed assigns them to other servers.
//!
//! Only the port numbers change, in all files alike, and the simulator draws the same random
//! numbers. So a tested drill works with every seed, but memorising `start 7002` does not help.

use slotscope_core::rng::{Rng, Seed};

use super::{Folder, Script};

/// The ports that drills are written for; numbers outside of them are left alone.
const SOURCE_PORTS: std::ops::Range<u16> = 7000..8000;

/// The choice of cause and ports for a drill.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Variant {
    /// Another cause behind the same alert, by its name in `plan.txt`.
    pub twist: Option<String>,
    /// Shuffles the ports; 0 leaves them as written.
    pub seed: u32,
    /// The port that replaces 7000, for machines on which the default ports are in use.
    pub first_port: Option<u16>,
}

/// Maps the ports in a drill's files to those of a variant.
pub(super) struct PortMap {
    shuffled: Vec<(u16, u16)>,
    first: u16,
}

impl Variant {
    /// The variant for a seed. In a drill with `causes by seed`, successive seeds take turns among
    /// all causes. Other drills keep their first cause.
    #[must_use]
    pub fn for_seed(folder: &Folder, seed: u32) -> Self {
        let script = folder.file("plan.txt").and_then(|plan| Script::parse(plan, None).ok());
        let twist = script.filter(|script| script.seed_picks_cause).and_then(|script| {
            let cause = seed as usize % (script.twists.len() + 1);
            script.twists.into_iter().nth(cause.checked_sub(1)?)
        });
        Self { twist, seed, first_port: None }
    }

    pub(super) fn ports(&self, script: &Script) -> PortMap {
        let written: Vec<u16> = script.plan.nodes.iter().map(|node| node.port).collect();
        let mut unused = written.clone();
        let mut rng = Rng::new(Seed::from_u64(u64::from(self.seed)));
        let mut draw = |port: &u16| {
            let at = rng.below(u32::try_from(unused.len()).unwrap_or(1));
            (*port, unused.remove(at as usize))
        };
        let is_shuffled = self.seed != 0 && script.shuffles_ports;
        let shuffled =
            if is_shuffled { written.iter().map(&mut draw).collect() } else { Vec::new() };
        PortMap { shuffled, first: self.first_port.unwrap_or(SOURCE_PORTS.start) }
    }
}

impl PortMap {
    pub(super) const IDENTITY: Self = Self { shuffled: Vec::new(), first: SOURCE_PORTS.start };

    /// Replaces the ports in a text. A port is a number with no ASCII letter or digit next to it.
    pub(super) fn apply(&self, text: &str) -> String {
        let is_word = |c: char| c.is_ascii_alphanumeric();
        let mut new = String::with_capacity(text.len());
        for part in text.split_inclusive(|c| !is_word(c)) {
            let word = part.trim_end_matches(|c| !is_word(c));
            match word.parse().ok().filter(|port| SOURCE_PORTS.contains(port)) {
                Some(port) => new += &format!("{}{}", self.map(port), &part[word.len()..]),
                None => new += part,
            }
        }
        new
    }

    pub(super) fn map(&self, port: u16) -> u16 {
        let shuffled =
            self.shuffled.iter().find(|(from, _)| *from == port).map_or(port, |(_, to)| *to);
        self.first.saturating_add(shuffled.saturating_sub(SOURCE_PORTS.start))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_ports_change() {
        let ports = PortMap { shuffled: vec![(7002, 7004)], first: 30_000 };
        assert_eq!(
            ports.apply("副本 7002：127.0.0.1:7999, 7000/old 7000ms a7002 17002 5000"),
            "副本 30004：127.0.0.1:30999, 30000/old 7000ms a7002 17002 5000"
        );
    }
}
