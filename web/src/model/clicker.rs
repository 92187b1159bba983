//! Drives the Lab with the two keys of a presentation clicker. A press plays to the next notable
//! event. If there is none, it injects or repairs a fault.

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
    /// Play until this time.
    News(Instant),
    /// Apply this action, because nothing else would happen.
    Deed(Action),
}

impl Page {
    /// Whether the Lab is shown in projector mode.
    #[must_use]
    pub const fn is_on_wall(&self) -> bool {
        self.settings.on_wall() && matches!(self.route, Route::Lab { .. })
    }

    /// Decides what the next press does, once playback is paused. It simulates a copy: if the run
    /// itself had a future, the next action would create a branch.
    pub(super) fn look_ahead(&mut self) {
        if !self.is_on_wall() || self.play.playing || self.run.coming.is_some() {
            return;
        }
        let now = self.run.sim.now();
        if !self.run.stops.contains(&now) {
            self.run.stops.push(now);
        }
        // After going back, the known stops are replayed before any new action.
        let later = self.run.stops.iter().filter(|at| **at > now).min().copied();
        if let Some(later) = later.filter(|later| *later <= self.run.sim.end()) {
            self.run.coming = Some(NextPress::News(later));
            return;
        }
        let mut ahead = self.run.sim.clone();
        let next_event = ahead.next_interesting().then(|| ahead.now());
        // An incident is over when clients are served again.
        let marks = || ahead.history().marks().iter().rev().take_while(|mark| mark.at > now);
        let served = marks().find(|mark| mark.kind == MarkKind::Serving).map(|mark| mark.at);
        let known = self.run.sim.has_future().then(|| self.run.sim.end());
        let next = next_event.or(known).or_else(|| convergence_time(ahead).max(served));
        self.run.coming =
            Some(next.map_or_else(|| NextPress::Deed(self.next_clicker_action()), NextPress::News));
    }

    /// Handles the forward key.
    pub(super) fn click_on(&mut self) {
        // A second press skips the wait.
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
                // The action gets its own instant, so that the back key can return to before it.
                self.run.sim.seek(self.run.sim.now().plus_ms(1));
                self.act(action);
            }
            None => {}
        }
    }

    /// Handles the back key: returns to the previous stop.
    pub(super) fn click_back(&mut self) {
        let now = self.run.sim.now();
        if let Some(before) = self.run.stops.iter().filter(|at| **at < now).max().copied() {
            self.stop_at(before);
        }
    }

    /// Repairs a fault if there is one, or else kills a master that has a replica.
    fn next_clicker_action(&self) -> Action {
        let picture = &self.run.picture;
        if let Some(stopped) = picture.here().find(|host| !picture.is_up(*host)) {
            return Action::Restart(stopped);
        }
        if !picture.cuts.is_empty() || !picture.wall.is_empty() {
            return Action::Heal;
        }
        let nodes = || self.run.scene.nodes.iter().filter(|node| !node.gone);
        let has_replica = |host: HostIdx| nodes().any(|node| node.master == Some(host));
        let master = |host: &HostIdx| nodes().any(|n| n.host == *host && n.role == Role::Voter);
        let chosen = self.run.selected.filter(master);
        let mut masters = nodes().map(|node| node.host).filter(master);
        let first = masters.clone().find(|host| has_replica(*host)).or_else(|| masters.next());
        Action::Kill(chosen.or(first).unwrap_or(HostIdx(0)))
    }

    /// Pauses if playback has reached its target time, and returns whether it has.
    pub(super) fn arrived_at_news(&mut self) -> bool {
        let has_arrived = self.play.until.is_some_and(|until| self.run.sim.now() >= until);
        if has_arrived {
            self.clock(ClockMsg::To(self.run.sim.now()));
            self.look_ahead();
        }
        has_arrived
    }
}

/// The time at which all running nodes agree and all replicas are in sync; `None` if that is
/// already so, or takes more than 30 s.
fn convergence_time(mut ahead: Sim) -> Option<Instant> {
    let now = ahead.now();
    let has_converged = |sim: &Sim| {
        let picture = Picture::of(sim.world());
        let is_healthy = |view: &Snapshot| {
            view.serving.ok
                && matches!(view.repl.link, MasterLink::None | MasterLink::Up)
                && view.peers.iter().all(|peer| peer.health != Health::Pfail)
        };
        picture.hosts.iter().any(|host| !host.up && !host.gone)
            || picture.views.iter().flatten().all(is_healthy)
    };
    if has_converged(&ahead) {
        return None;
    }
    while ahead.now() < now.plus_ms(30_000) {
        ahead.seek(ahead.now().plus_ms(500));
        if has_converged(&ahead) {
            return Some(ahead.now());
        }
    }
    None
}
