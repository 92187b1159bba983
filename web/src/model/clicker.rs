//! In front of a class the speaker holds the clock, with a clicker of two keys. A press runs the
//! world to the next thing worth a sentence; when nothing would happen by itself, it does something.

use slotscope_core::{
    node::{Health, MasterLink, Snapshot},
    sim::{Action, HostIdx},
    time::Instant,
};

use super::{ClockMsg, Page, Route};
use crate::{
    scene::Role,
    source::{history::MarkKind, picture::Picture, sim::Sim},
};

/// What the next press does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NextPress {
    /// The world runs to this moment.
    News(Instant),
    /// Nothing lies ahead: this is done to the cluster.
    Deed(Action),
}

impl Page {
    /// Whether a class looks at the lab.
    #[must_use]
    pub const fn is_on_wall(&self) -> bool {
        self.settings.on_wall() && matches!(self.route, Route::Lab { .. })
    }

    /// Finds out what the next press does, once the world stands. A copy looks ahead: this run must
    /// not know its future, or the next deed would open another one.
    pub(super) fn look_ahead(&mut self) {
        if !self.is_on_wall() || self.play.playing || self.run.coming.is_some() {
            return;
        }
        let now = self.run.sim.now();
        if !self.run.stops.contains(&now) {
            self.run.stops.push(now);
        }
        // A run that was shown, or prepared, is shown so again before anything new is done to it.
        let later = self.run.stops.iter().filter(|at| **at > now).min().copied();
        if let Some(later) = later.filter(|later| *later <= self.run.sim.end()) {
            self.run.coming = Some(NextPress::News(later));
            return;
        }
        let mut ahead = self.run.sim.clone();
        let news = ahead.next_interesting().then(|| ahead.now());
        // What has just happened is over when everybody is served again.
        let marks = || ahead.history().marks().iter().rev().take_while(|mark| mark.at > now);
        let served = marks().find(|mark| mark.kind == MarkKind::Serving).map(|mark| mark.at);
        let known = self.run.sim.has_future().then(|| self.run.sim.end());
        let next = news.or(known).or_else(|| ready(ahead).max(served));
        self.run.coming =
            Some(next.map_or_else(|| NextPress::Deed(self.next_deed()), NextPress::News));
    }

    /// The key that goes on.
    pub(super) fn click_on(&mut self) {
        // Whoever presses again does not want to wait.
        if let Some(until) = self.play.until.take() {
            return self.stop_at(until);
        }
        self.play.playing = false;
        self.look_ahead();
        match self.run.coming.take() {
            Some(NextPress::News(at)) => {
                self.play.until = Some(at);
                self.play.playing = true;
            }
            Some(NextPress::Deed(action)) => {
                // A moment of its own, so that the way back leads to before it.
                self.run.sim.seek(self.run.sim.now().plus_ms(1));
                self.act(action);
            }
            None => {}
        }
    }

    /// The key that goes back, from stop to stop.
    pub(super) fn click_back(&mut self) {
        let now = self.run.sim.now();
        if let Some(before) = self.run.stops.iter().filter(|at| **at < now).max().copied() {
            self.stop_at(before);
        }
    }

    /// Mends what is broken; else kills a master that has a replica.
    fn next_deed(&self) -> Action {
        let picture = &self.run.picture;
        if let Some(off) = picture.here().find(|host| !picture.is_up(*host)) {
            return Action::Restart(off);
        }
        if !picture.cuts.is_empty() || !picture.wall.is_empty() {
            return Action::Heal;
        }
        let nodes = || self.run.scene.nodes.iter().filter(|node| !node.gone);
        let has_copy = |host: HostIdx| nodes().any(|node| node.master == Some(host));
        let master = |host: &HostIdx| nodes().any(|n| n.host == *host && n.role == Role::Voter);
        let chosen = self.run.selected.filter(master);
        let mut masters = nodes().map(|node| node.host).filter(master);
        let first = masters.clone().find(|host| has_copy(*host)).or_else(|| masters.next());
        Action::Kill(chosen.or(first).unwrap_or(HostIdx(0)))
    }

    /// The world reached what the speaker had asked for.
    pub(super) fn arrived_at_news(&mut self) -> bool {
        let there = self.play.until.is_some_and(|until| self.run.sim.now() >= until);
        if there {
            self.clock(ClockMsg::To(self.run.sim.now()));
            self.look_ahead();
        }
        there
    }
}

/// When all that run have agreed again and every replica has its copy; none if that is so already,
/// or does not come within half a minute.
fn ready(mut ahead: Sim) -> Option<Instant> {
    let now = ahead.now();
    let is_ready = |sim: &Sim| {
        let picture = Picture::of(sim.world());
        let calm = |view: &Snapshot| {
            view.serving.ok
                && matches!(view.repl.link, MasterLink::None | MasterLink::Up)
                && view.peers.iter().all(|peer| peer.health != Health::Pfail)
        };
        picture.hosts.iter().any(|host| !host.up && !host.gone)
            || picture.views.iter().flatten().all(calm)
    };
    if is_ready(&ahead) {
        return None;
    }
    while ahead.now() < now.plus_ms(30_000) {
        ahead.seek(ahead.now().plus_ms(500));
        if is_ready(&ahead) {
            return Some(ahead.now());
        }
    }
    None
}
