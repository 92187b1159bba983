//! The segments of the slot bar, with their owners and rival claims.

use slotscope_core::{sim::HostIdx, slot::SLOTS};

use crate::source::picture::Picture;

/// A range of slots with one owner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Segment {
    /// First slot.
    pub from: u16,
    /// Last slot.
    pub to: u16,
    /// Its owner; `None`: uncovered.
    pub owner: Option<HostIdx>,
    /// The config epoch of the claim.
    pub epoch: u64,
    /// The shard, which decides the colour.
    pub shard: Option<u8>,
    /// Other running nodes that still claim the range, with their epochs.
    pub rivals: Vec<(HostIdx, u64)>,
}

impl Segment {
    /// The number of slots.
    #[must_use]
    pub fn len(&self) -> u32 {
        u32::from(self.to) - u32::from(self.from) + 1
    }

    /// Never: a segment has at least one slot.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        false
    }
}

struct Claim {
    from: u32,
    /// One past the last slot.
    end: u32,
    owner: HostIdx,
    epoch: u64,
    own: bool,
}

/// The segments in the view of `viewpoint`, or in the combined view of all running nodes, where the
/// higher config epoch wins.
#[must_use]
pub fn segments(picture: &Picture, viewpoint: Option<HostIdx>) -> Vec<Segment> {
    let claims = claims(picture, viewpoint);
    let mut edges: Vec<u32> = claims.iter().flat_map(|c| [c.from, c.end]).collect();
    edges.extend([0, u32::from(SLOTS)]);
    edges.sort_unstable();
    edges.dedup();
    let mut out: Vec<Segment> = Vec::new();
    for pair in edges.windows(2) {
        let (from, end) = (pair[0], pair[1]);
        let covers = |c: &&Claim| c.from <= from && c.end >= end;
        // A running node that does not claim a slot does not own it, whatever others believe.
        let disowned = |c: &Claim| {
            viewpoint.is_none()
                && picture.view(c.owner).is_some()
                && !claims.iter().filter(covers).any(|own| own.own && own.owner == c.owner)
        };
        let here = || claims.iter().filter(covers).filter(|c| !disowned(c));
        let best = here().max_by_key(|c| (c.epoch, c.own));
        let owner = best.map(|c| c.owner);
        let mut rivals: Vec<(HostIdx, u64)> = here()
            .filter(|c| c.own && Some(c.owner) != owner)
            .map(|c| (c.owner, c.epoch))
            .collect();
        rivals.sort_unstable();
        let piece = Segment {
            from: u16::try_from(from).unwrap_or(0),
            to: u16::try_from(end - 1).unwrap_or(0),
            owner,
            epoch: best.map_or(0, |c| c.epoch),
            shard: owner.and_then(|owner| picture.letter(owner)),
            rivals,
        };
        match out.last_mut() {
            Some(last)
                if (last.owner, last.epoch, last.shard, &last.rivals)
                    == (piece.owner, piece.epoch, piece.shard, &piece.rivals) =>
            {
                last.to = piece.to;
            }
            Some(_) | None => out.push(piece),
        }
    }
    out
}

fn claims(picture: &Picture, viewpoint: Option<HostIdx>) -> Vec<Claim> {
    let mut claims = Vec::new();
    for host in picture.all_hosts().filter(|h| viewpoint.is_none_or(|e| e == *h)) {
        let Some(view) = picture.view(host) else { continue };
        for peer in &view.peers {
            let Some(owner) = picture.ids.get(&peer.id).copied() else { continue };
            claims.extend(peer.slots.iter().map(|(a, b)| Claim {
                from: u32::from(a.get()),
                end: u32::from(b.get()) + 1,
                owner,
                epoch: peer.config_epoch.0,
                own: owner == host,
            }));
        }
    }
    claims
}
