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
    PlayUntil(Instant),
    /// Apply this action, because nothing else would happen.
    Apply(Action),
}

impl Page {
    /// Whether the Lab is shown in projector mode.
    #[must_use]
    pub const fn is_lab_projected(&self) -> bool {
        self.settings.is_projected() && matches!(self.route, Route::Lab { .. })
    }

    /// Decides what the next press does, once playback is paused. It simulates a copy: if the run
    /// itself had a future, the next action would create a branch.
    pub(super) fn plan_next_press(&mut self) {
        if !self.is_lab_projected() || self.playback.playing || self.run.next_press.is_some() {
            return;
        }
        let now = self.run.sim.now();
        if !self.run.clicker_stops.contains(&now) {
            self.run.clicker_stops.push(now);
        }
        // After going back, the known stops are replayed before any new action.
        let later = self.run.clicker_stops.iter().filter(|at| **at > now).min().copied();
        if let Some(later) = later.filter(|later| *later <= self.run.sim.end()) {
            self.run.next_press = Some(NextPress::PlayUntil(later));
            return;
        }
        let mut ahead = self.run.sim.clone();
        let next_event = ahead.next_interesting().then(|| ahead.now());
        // An incident is over when clients are served again.
        let marks = || ahead.history().marks().iter().rev().take_while(|mark| mark.at > now);
        let served = marks().find(|mark| mark.kind == MarkKind::Serving).map(|mark| mark.at);
        let known = self.run.sim.has_future().then(|| self.run.sim.end());
        let next = next_event.or(known).or_else(|| convergence_time(ahead).max(served));
        self.run.next_press = Some(
            next.map_or_else(|| NextPress::Apply(self.next_clicker_action()), NextPress::PlayUntil),
        );
    }

    /// Handles the forward key.
    pub(super) fn clicker_forward(&mut self) {
        // A second press skips the wait.
        if let Some(until) = self.playback.until.take() {
            return self.pause_at(until);
        }
        self.playback.playing = false;
        self.plan_next_press();
        match self.run.next_press.take() {
            Some(NextPress::PlayUntil(at)) => {
                self.playback.until = Some(at);
                self.playback.playing = true;
            }
            Some(NextPress::Apply(action)) => {
                // The action gets its own instant, so that the back key can return to before it.
                self.run.sim.seek(self.run.sim.now().plus_ms(1));
                self.act(action);
            }
            None => {}
        }
    }

    /// Handles the back key: returns to the previous stop.
    pub(super) fn clicker_back(&mut self) {
        let now = self.run.sim.now();
        if let Some(before) = self.run.clicker_stops.iter().filter(|at| **at < now).max().copied() {
            self.pause_at(before);
        }
    }

    /// Repairs a fault if there is one, or else kills a master that has a replica.
    fn next_clicker_action(&self) -> Action {
        let picture = &self.run.picture;
        if let Some(stopped) = picture.present_hosts().find(|host| !picture.is_up(*host)) {
            return Action::Restart(stopped);
        }
        if !picture.cuts.is_empty() || !picture.partition.is_empty() {
            return Action::Heal;
        }
        let nodes = || self.run.scene.nodes.iter().filter(|node| !node.is_removed);
        let has_replica = |host: HostIdx| nodes().any(|node| node.master == Some(host));
        let master = |host: &HostIdx| nodes().any(|n| n.host == *host && n.role == Role::Voter);
        let chosen = self.run.selected.filter(master);
        let mut masters = nodes().map(|node| node.host).filter(master);
        let first = masters.clone().find(|host| has_replica(*host)).or_else(|| masters.next());
        Action::Kill(chosen.or(first).unwrap_or(HostIdx(0)))
    }

    /// Pauses if playback has reached its target time, and returns whether it has.
    pub(super) fn pause_if_at_target(&mut self) -> bool {
        let has_arrived = self.playback.until.is_some_and(|until| self.run.sim.now() >= until);
        if has_arrived {
            self.update_clock(ClockMsg::To(self.run.sim.now()));
            self.plan_next_press();
        }
        has_arrived
    }
}

/// The time at which all running nodes agree and all replicas are in sync; `None` if that is
/// already so, or takes more than 30 s.
fn convergence_time(mut ahead: Sim) -> Option<Instant> {
    let now = ahead.now();
    let has_converged = |sim: &Sim| {
        let picture = Picture::from_world(sim.world());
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
