//! A run: a simulation with its branches, the moment that is shown, and the reader's selections in
//! it.
//!
//! All state that would be wrong for another run is here, so that starting a run is one assignment
//! and leaves nothing behind. Playback, the route and the settings belong to the
//! [`Page`](super::Page).

mod inspect;
mod judgement;
mod packed;
mod twin;

pub use judgement::Judgement;

use std::collections::BTreeMap;

use slotscope_core::{
    sim::{self, Action, HostIdx},
    time::Instant,
};
use slotscope_tutorial::{Situation, diagnose::incident::Fact};

use super::{
    CounterfactualSearch, Forecast, Form, LabTask, NextPress, Operation, Route, Settings, Tool,
    WhyQuestion,
};
use crate::{
    scene::{self, Frame, LayerData, Scene, Staging, message_animations::MessageAnimations},
    source::{
        branches::{Branch, Branches},
        history::{Hop, Mark},
        picture::Picture,
        sim::Sim,
    },
};

/// Above this speed a message would not be on the screen for a single frame.
const ANIMATED_SPEED_MAX: f64 = 12.0;

/// A run.
#[derive(Debug)]
pub struct Run {
    /// The simulation and its history.
    pub sim: Sim,
    /// The other branches.
    pub branches: Branches,
    /// The branch or twin that is shown for comparison.
    pub beside: Option<Box<ComparedRun>>,
    /// The situation that the run was opened from.
    pub situation: Option<Situation>,
    /// The figure of an answer page from which the run comes.
    pub figure: Option<Box<slotscope_tutorial::answer::AnswerRun>>,
    /// The known and the assumed facts, if the run was rebuilt from logs.
    pub facts: Vec<Fact>,
    /// The task that a lesson has set.
    pub lab_task: Option<LabTask>,
    /// How many actions came from a lesson or a situation rather than from the reader.
    pub(super) scripted_actions: usize,

    /// The moment on the screen.
    pub picture: Picture,
    /// The layout of the stage.
    pub scene: Scene,
    /// Further data for the visible layers.
    pub details: LayerData,
    /// The messages that are being animated.
    pub animations: MessageAnimations,
    /// Records before this one have already been animated.
    pub(super) seen_seq: u64,
    /// The last mark that was announced to screen readers.
    pub announced: Option<Mark>,

    /// The selected machine.
    pub selected: Option<HostIdx>,
    /// The node whose view of the cluster is shown; `None` for the real state.
    pub observer: Option<HostIdx>,
    /// Only this node's log lines.
    pub log_filter: Option<HostIdx>,
    /// What the Why card shows.
    pub question: Option<WhyQuestion>,
    /// The lost write whose card was open at the last action, to show whether the action saved it.
    pub retried_loss: Option<WhyQuestion>,
    /// The search for a change that would alter the decision on the card.
    pub counterfactual: CounterfactualSearch,
    /// When the outcome on the card became inevitable.
    pub forecast: Forecast,
    /// The card that was open in each branch when the reader left it.
    pub(super) cards: BTreeMap<u32, WhyQuestion>,

    /// The active tool.
    pub tool: Tool,
    /// The user's running and latest actions, oldest first.
    pub operations: Vec<Operation>,
    /// The open form.
    pub form: Option<Form>,
    /// What the next press of a clicker does.
    pub next_press: Option<NextPress>,
    /// Whether it is the run of a drill, and the Lab has not said so yet.
    pub is_from_drill: bool,
    /// The times at which the clicker has paused.
    pub clicker_stops: Vec<Instant>,
}

/// A run that is shown beside another one, and follows its clock.
#[derive(Debug)]
pub struct ComparedRun {
    /// The run.
    pub run: Run,
    /// The offset of its clock. Branches of one run share their time. Different clusters are
    /// aligned at their first fault.
    pub offset_us: i64,
    /// Whether it is the same run under another version, and so gets every action too.
    pub is_twin: bool,
}

impl Run {
    /// Creates a run. It has the desktop layout until its first refresh.
    #[must_use]
    pub fn new(mut sim: Sim) -> Self {
        let picture = sim.picture();
        Self {
            scene: scene::build(
                &picture,
                sim.history(),
                None,
                &Frame::default(),
                &Staging::default(),
            ),
            scripted_actions: sim.world().operations().len(),
            seen_seq: sim.world().next_seq(),
            sim,
            picture,
            branches: Branches::default(),
            beside: None,
            situation: None,
            figure: None,
            is_from_drill: false,
            facts: Vec::new(),
            lab_task: None,
            details: LayerData::default(),
            animations: MessageAnimations::default(),
            announced: None,
            selected: None,
            observer: None,
            log_filter: None,
            question: None,
            retried_loss: None,
            counterfactual: CounterfactualSearch::default(),
            forecast: Forecast::default(),
            cards: BTreeMap::new(),
            tool: Tool::None,
            form: None,
            operations: Vec::new(),
            next_press: None,
            clicker_stops: Vec::new(),
        }
    }

    /// The moment on the screen.
    #[must_use]
    pub const fn now(&self) -> Instant {
        self.picture.now
    }

    /// The run beside this one.
    #[must_use]
    pub fn other(&self) -> Option<&Self> {
        self.beside.as_ref().map(|beside| &beside.run)
    }

    /// The time that the run beside this one must show.
    #[must_use]
    pub fn other_time(&self) -> Instant {
        let later_us = self.beside.as_ref().map_or(0, |beside| beside.offset_us);
        Instant::from_micros(self.sim.now().as_micros().saturating_add_signed(later_us))
    }

    /// Recomputes everything that is drawn, also for the run beside this one.
    pub(super) fn refresh(&mut self, settings: &Settings, route: &Route, staging: &Staging) {
        self.picture = self.sim.picture();
        let (history, is_lab) = (self.sim.history(), matches!(route, Route::Lab { .. }));
        // Two clusters side by side need the desktop's sizes.
        let projector = settings.projector && self.beside.is_none();
        let settings = &Settings { projector, ..settings.clone() };
        // The start page is drawn at build time too, so its layout cannot depend on the window.
        let size = settings.stage_size.filter(|_| *route != Route::Start);
        let frame = Frame::new(settings.device(), size, staging);
        self.scene = scene::build(&self.picture, history, self.observer, &frame, staging);
        if is_lab {
            self.scene.apply_viewpoint(&self.picture);
        }
        self.details =
            LayerData::collect(staging, &self.picture, history, self.sim.world(), &self.details);
        self.announced = history.mark_before(self.picture.now.plus_ms(1));
        if let Some(beside) = &mut self.beside {
            beside.run.refresh(settings, route, staging);
        }
    }

    /// Resets the animations after the time has changed other than by playing.
    pub(super) fn after_seek(&mut self) {
        self.next_press = None;
        self.animations.clear();
        self.seen_seq = self.sim.world().next_seq();
        if let Some(other) = self.sync_other() {
            other.after_seek();
        }
    }

    /// Brings the run beside this one to the same moment.
    pub(super) fn sync_other(&mut self) -> Option<&mut Self> {
        let there = self.other_time();
        let other = &mut self.beside.as_mut()?.run;
        other.sim.seek(there);
        Some(other)
    }

    /// Animates the messages that were sent since the last frame, except those that had arrived by
    /// `began`.
    pub(super) fn animate_messages(
        &mut self,
        staging: &Staging,
        screen_ms: f64,
        speed: Option<f64>,
        began: Option<Instant>,
    ) {
        let upto = self.sim.world().next_seq();
        let from = core::mem::replace(&mut self.seen_seq, upto);
        let Some(speed) = speed.filter(|speed| *speed <= ANIMATED_SPEED_MAX && from < upto) else {
            return;
        };
        let (history, port) = (self.sim.history(), |host| self.picture.port(host));
        let hops = history.hops_since(from);
        let end = hops.partition_point(|h| h.seq < upto);
        let hops: Vec<Hop> = hops[..end]
            .iter()
            .filter(|hop| staging.shows_heartbeat(hop.kind, port(hop.from), port(hop.to)))
            .filter(|hop| began.is_none_or(|began| hop.arrives_at > began))
            .copied()
            .collect();
        self.animations.add_messages(&hops, self.sim.now(), screen_ms, speed);
        let items = history.records();
        let first = items.partition_point(|r| r.seq < from);
        let last = items.partition_point(|r| r.seq < upto);
        self.animations.add_requests(&items[first..last], screen_ms, speed > 4.0);
    }

    /// Animates the attempts to connect to a blocked port.
    pub(super) fn animate_blocked_dials(&mut self, screen_ms: f64) {
        let side = |host: HostIdx| self.scene.sides.get(usize::from(host.0));
        for from in self.picture.all_hosts() {
            let peers = self.picture.view(from).into_iter().flat_map(|view| &view.peers);
            for peer in peers.filter(|peer| peer.handshake && !peer.linked) {
                let to = peer.addr.and_then(|addr| self.picture.by_port(addr.port));
                if let Some(to) = to.filter(|to| side(*to) != side(from)) {
                    self.animations.add_refused_connection(from, to, screen_ms);
                }
            }
        }
    }

    /// Applies actions at the current time.
    pub(super) fn act(&mut self, operations: Vec<impl Into<sim::Operation>>) {
        self.next_press = None;
        self.retried_loss = self.question.filter(|card| matches!(card, WhyQuestion::LostWrite(..)));
        let now = self.sim.now();
        self.clicker_stops.retain(|stop| *stop <= now);
        self.invalidate_card();
        for operation in operations.into_iter().map(Into::into) {
            self.act_on_twin(&operation);
            self.branches.act(&mut self.sim, operation);
        }
    }

    /// Saves the open card, for when the reader returns to this branch.
    pub(super) fn save_card(&mut self) {
        if let Some(asked) = self.question {
            self.cards.insert(self.branches.current.id, asked);
        }
    }

    /// Invalidates the card if its record lies in the future: after an action or an undo, that
    /// sequence number means another record.
    pub(super) fn invalidate_card(&mut self) {
        if matches!(self.question, Some(WhyQuestion::Record(seq)) if seq >= self.sim.world().next_seq())
        {
            self.question = Some(WhyQuestion::Obsolete);
        }
    }

    /// Shows a branch beside this run. Returns the time at which the reader left that branch, on
    /// this run's clock.
    pub(super) fn compare_with(&mut self, id: u32) -> Option<Instant> {
        self.end_comparison();
        let at = self.branches.others.iter().position(|branch| branch.origin.id == id)?;
        let Branch { origin, sim, left_at } = self.branches.others.remove(at);
        let is_same = sim.world().plan() == self.sim.world().plan();
        let later_us = if is_same { 0 } else { first_fault_us(&sim) - first_fault_us(&self.sim) };
        let mut run = Self::new(sim);
        run.branches.current = origin;
        self.beside = Some(Box::new(ComparedRun { run, offset_us: later_us, is_twin: false }));
        Some(Instant::from_micros(left_at.as_micros().saturating_add_signed(-later_us)))
    }

    /// Ends the comparison. A branch returns to the list, and a twin is dropped.
    pub(super) fn end_comparison(&mut self) {
        let Some(beside) = self.beside.take().filter(|beside| !beside.is_twin) else { return };
        let Self { sim, branches, .. } = beside.run;
        let left_at = sim.now();
        self.branches.others.push(Branch { origin: branches.current, sim, left_at });
        self.branches.others.sort_by_key(|branch| branch.origin.id);
    }

    /// The branches to keep when another run takes the stage. They include this run if the reader
    /// has acted in it.
    pub(super) fn into_branches(mut self) -> Branches {
        self.branches.set_aside(self.sim, self.scripted_actions);
        self.branches
    }
}

/// The time of the first kill, or else of the first action that changed anything.
fn first_fault_us(sim: &Sim) -> i64 {
    let journal = || sim.world().journal().iter();
    let kill = journal().find(|entry| matches!(entry.action, Action::Kill(_)));
    let fault = kill.or_else(|| journal().find(|entry| entry.action.is_mutating()));
    fault.map_or(0, |entry| entry.at.as_micros().cast_signed())
}

#[cfg(test)]
mod tests;
