//! The table of bus links and their peers.
//!
//! A node has one outbound link to each peer (it dials) and usually one inbound link from it (it
//! was dialled). The two are independent; which peer an inbound link belongs to is known only
//! once a message on it named its sender.

use alloc::{collections::BTreeMap, vec::Vec};
use core::net::IpAddr;

use super::PeerIdx;
use crate::{id::LinkId, time::Instant};

/// A link that another node opened to this one.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Inbound {
    /// The peer, once it is known.
    pub peer: Option<PeerIdx>,
    /// The other end: the address of a node that does not announce another one.
    pub remote: IpAddr,
    /// This end: how a node learns its own address.
    pub local: IpAddr,
    /// When it was accepted.
    pub since: Instant,
}

/// How many inbound links may be open without a known peer: enough for a whole cluster that
/// connects at once after a restart, and a limit for links that never send anything.
const UNBOUND_MAX: usize = 256;

/// All links of one node.
#[derive(Clone, Debug, Default)]
pub(crate) struct Links {
    outbound: BTreeMap<LinkId, PeerIdx>,
    inbound: BTreeMap<LinkId, Inbound>,
    next: u64,
}

impl Links {
    /// Allocates an ID for an outbound link.
    pub(crate) fn next_id(&mut self) -> LinkId {
        self.next += 1;
        LinkId(self.next)
    }

    /// Registers a new outbound link to `peer`.
    pub(crate) fn dial(&mut self, peer: PeerIdx) -> LinkId {
        let link = self.next_id();
        self.outbound.insert(link, peer);
        link
    }

    /// The peer of an outbound link.
    pub(crate) fn outbound(&self, link: LinkId) -> Option<PeerIdx> {
        if link.is_accepted() { None } else { self.outbound.get(&link).copied() }
    }

    /// An inbound link.
    pub(crate) fn inbound(&self, link: LinkId) -> Option<Inbound> {
        if link.is_accepted() { self.inbound.get(&link).copied() } else { None }
    }

    /// Registers an inbound link. If too many links have no known peer, returns the oldest of them
    /// for the caller to close.
    pub(crate) fn accept(
        &mut self,
        link: LinkId,
        remote: IpAddr,
        local: IpAddr,
        since: Instant,
    ) -> Option<LinkId> {
        let unbound = || self.inbound.iter().filter(|(_, inbound)| inbound.peer.is_none());
        let oldest = (unbound().count() >= UNBOUND_MAX)
            .then(|| unbound().min_by_key(|(link, inbound)| (inbound.since, **link)))
            .flatten()
            .map(|(link, _)| *link);
        if let Some(oldest) = oldest {
            self.inbound.remove(&oldest);
        }
        self.inbound.insert(link, Inbound { peer: None, remote, local, since });
        oldest
    }

    /// Associates an inbound link with `peer`. Returns the peer's previous inbound link for the
    /// caller to close.
    pub(crate) fn bind(&mut self, link: LinkId, peer: PeerIdx) -> Option<LinkId> {
        let older = self
            .inbound
            .iter()
            .find(|(other, inbound)| **other != link && inbound.peer == Some(peer))
            .map(|(other, _)| *other);
        if let Some(older) = older {
            self.inbound.remove(&older);
        }
        if let Some(inbound) = self.inbound.get_mut(&link) {
            inbound.peer = Some(peer);
        }
        older
    }

    /// The inbound links whose peer is known.
    pub(crate) fn bound(&self) -> impl Iterator<Item = (PeerIdx, Instant)> {
        self.inbound.values().filter_map(|inbound| Some((inbound.peer?, inbound.since)))
    }

    /// Removes a link. Returns its peer if it was outbound.
    pub(crate) fn remove(&mut self, link: LinkId) -> Option<PeerIdx> {
        self.inbound.remove(&link);
        self.outbound.remove(&link)
    }

    /// Removes all links of a peer, and returns the inbound ones.
    pub(super) fn unbind_all(&mut self, peer: PeerIdx) -> Vec<LinkId> {
        self.outbound.retain(|_, to| *to != peer);
        self.unbind(peer)
    }

    /// Removes all inbound links of a peer from the tables, and returns them.
    pub(crate) fn unbind(&mut self, peer: PeerIdx) -> Vec<LinkId> {
        let links: Vec<LinkId> = self
            .inbound
            .iter()
            .filter(|(_, inbound)| inbound.peer == Some(peer))
            .map(|(link, _)| *link)
            .collect();
        for link in &links {
            self.inbound.remove(link);
        }
        links
    }
}
