//! The variant of a drill. A drill is written for ports from 7000, and a seed assigns them to other servers.
//!
//! Only the numbers change, in every file alike, and the world draws its luck as before. So the story that was
//! tested holds for every seed, and `start 7002` is not worth remembering.

use slotscope_core::rng::{Rng, Seed};

use super::Script;

/// The ports that drills are written for; numbers outside of them are left alone.
const WRITTEN: std::ops::Range<u16> = 7000..8000;

/// Which of its forms a drill takes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Variant {
    /// Another cause behind the same alert, by its name in `plan.txt`.
    pub twist: Option<String>,
    /// Deals out the ports; 0 leaves them as written.
    pub seed: u32,
    /// The port that stands for 7000, where those are taken.
    pub first_port: Option<u16>,
}

/// What becomes of each port.
pub(super) struct Ports {
    dealt: Vec<(u16, u16)>,
    first: u16,
}

impl Variant {
    pub(super) fn ports(&self, script: &Script) -> Ports {
        let written: Vec<u16> = script.plan.nodes.iter().map(|node| node.port).collect();
        let mut left = written.clone();
        let mut rng = Rng::new(Seed::from_u64(u64::from(self.seed)));
        let mut deal = |port: &u16| {
            let at = rng.below(u32::try_from(left.len()).unwrap_or(1));
            (*port, left.remove(at as usize))
        };
        let is_dealt = self.seed != 0 && script.is_dealt;
        let dealt = if is_dealt { written.iter().map(&mut deal).collect() } else { Vec::new() };
        Ports { dealt, first: self.first_port.unwrap_or(WRITTEN.start) }
    }
}

impl Ports {
    pub(super) const AS_WRITTEN: Self = Self { dealt: Vec::new(), first: WRITTEN.start };

    /// The text with other ports. A port is a number that no letter or digit touches.
    pub(super) fn apply(&self, text: &str) -> String {
        let is_word = |c: char| c.is_ascii_alphanumeric();
        let mut new = String::with_capacity(text.len());
        for part in text.split_inclusive(|c| !is_word(c)) {
            let word = part.trim_end_matches(|c| !is_word(c));
            match word.parse().ok().filter(|port| WRITTEN.contains(port)) {
                Some(port) => new += &format!("{}{}", self.of(port), &part[word.len()..]),
                None => new += part,
            }
        }
        new
    }

    pub(super) fn of(&self, port: u16) -> u16 {
        let dealt = self.dealt.iter().find(|(from, _)| *from == port).map_or(port, |(_, to)| *to);
        self.first.saturating_add(dealt.saturating_sub(WRITTEN.start))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_ports_change() {
        let ports = Ports { dealt: vec![(7002, 7004)], first: 30_000 };
        assert_eq!(
            ports.apply("副本 7002：127.0.0.1:7999, 7000/old 7000ms a7002 17002 5000"),
            "副本 30004：127.0.0.1:30999, 30000/old 7000ms a7002 17002 5000"
        );
    }
}
