//! A run: one world with its other futures, the moment of it that is shown, and what was asked of it.
//!
//! Whatever would be wrong for another run lives here, so that beginning one is an assignment and nothing
//! can be left over. A run is shown alone or beside another one (`twin.rs`), is judged (`judgement.rs`),
//! and goes into a link (`packed.rs`). The clock, the screen and the reader belong to the [`Page`](super::Page).

mod judgement;
mod packed;
mod twin;

pub use judgement::Judgement;

use std::collections::BTreeMap;

use slotscope_core::{
    sim::{Action, HostIdx},
    time::Instant,
};
use slotscope_tutorial::{Layer, Situation, diagnose::incident::Fact};

use super::{
    CounterfactualSearch, Forecast, Form, LabTask, NextPress, Route, Settings, Tool, WhyQuestion,
    act,
};
use crate::{
    scene::{
        self, Details, Scene, Staging, layout::DESK, message_animations::MessageAnimations,
        sentinels, two_machines,
    },
    source::{
        branches::{Branch, Branches},
        history::{Hop, Mark},
        picture::Picture,
        sim::Sim,
    },
};

/// Above this speed a message would not be on the screen for a single frame.
const FLYING_SPEED_MAX: f64 = 12.0;

/// A run.
#[derive(Debug)]
pub struct Run {
    /// Its world, and what was seen of it.
    pub sim: Sim,
    /// Its other futures.
    pub branches: Branches,
    /// One of them, or its twin, on the stage beside this one.
    pub beside: Option<Box<Beside>>,
    /// The ready situation that it is.
    pub situation: Option<Situation>,
    /// What is known and what is guessed of it, if it was rebuilt from logs.
    pub facts: Vec<Fact>,
    /// What a lesson sent its reader into it for.
    pub lab_task: Option<LabTask>,
    /// So much was done before its reader had the hand: a lesson, a ready situation.
    pub(super) known: usize,

    /// The moment on the screen.
    pub picture: Picture,
    /// Its stage.
    pub scene: Scene,
    /// What the parts that are drawn need beside the picture.
    pub details: Details,
    /// What moves.
    pub air: MessageAnimations,
    /// What was recorded before this has taken off already.
    pub(super) seen_seq: u64,
    /// The last mark that was announced to screen readers.
    pub announced: Option<Mark>,

    /// The selected machine.
    pub selected: Option<HostIdx>,
    /// Through whose eyes; `None` is the god view.
    pub eyes: Option<HostIdx>,
    /// Only this node's log lines.
    pub log_of: Option<HostIdx>,
    /// What the Why card shows.
    pub asked: Option<WhyQuestion>,
    /// The lost write whose card was open when something was done: was it saved by that?
    pub tried: Option<WhyQuestion>,
    /// What would change it.
    pub turning: CounterfactualSearch,
    /// When it became inevitable.
    pub forecast: Forecast,
    /// The card that was open when another future was left.
    pub(super) cards: BTreeMap<u32, WhyQuestion>,

    /// A tool that waits for more.
    pub tool: Tool,
    /// A power that has to know more first.
    pub form: Option<Form>,
    /// The commands that do what was last done by hand.
    pub echo: Vec<String>,
    /// What the next press of a clicker does.
    pub coming: Option<NextPress>,
    /// Whether it is the run of a drill, and the Lab has not said so yet.
    pub is_from_drill: bool,
    /// Where the clicker has stood.
    pub stops: Vec<Instant>,
}

/// A run that keeps step with another one.
#[derive(Debug)]
pub struct Beside {
    /// The run.
    pub run: Run,
    /// How much later the same moment is in it. Two futures of one run share their time; two clusters are
    /// compared from the first thing that was done to each.
    pub later_us: i64,
    /// It is the same run under another version, and gets every deed, too.
    pub is_twin: bool,
}

impl Run {
    /// A run of which nothing was asked yet. It stands as on a desk until a page looks at it.
    #[must_use]
    pub fn new(mut sim: Sim) -> Self {
        let picture = sim.picture();
        Self {
            scene: scene::build(&picture, sim.history(), None, &DESK),
            known: sim.world().journal().len(),
            seen_seq: sim.world().next_seq(),
            sim,
            picture,
            branches: Branches::default(),
            beside: None,
            situation: None,
            is_from_drill: false,
            facts: Vec::new(),
            lab_task: None,
            details: Details::default(),
            air: MessageAnimations::default(),
            announced: None,
            selected: None,
            eyes: None,
            log_of: None,
            asked: None,
            tried: None,
            turning: CounterfactualSearch::default(),
            forecast: Forecast::default(),
            cards: BTreeMap::new(),
            tool: Tool::None,
            form: None,
            echo: Vec::new(),
            coming: None,
            stops: Vec::new(),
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

    /// The moment at which the run beside this one has to stand.
    #[must_use]
    pub fn there(&self) -> Instant {
        let later_us = self.beside.as_ref().map_or(0, |beside| beside.later_us);
        Instant::from_micros(self.sim.now().as_micros().saturating_add_signed(later_us))
    }

    /// Looks at the world again, and at the one beside it.
    pub(super) fn look(&mut self, settings: &Settings, route: &Route, staging: &Staging) {
        self.picture = self.sim.picture();
        let (history, is_lab) = (self.sim.history(), matches!(route, Route::Lab { .. }));
        let pair = sentinels::is_one(&self.picture).then(|| settings.pair());
        let frame = match pair {
            Some(pair) => &pair.cluster,
            None if is_lab => settings.lab_frame(),
            None => settings.frame(staging.shows(&Layer::Nodes)),
        };
        let frame = scene::Frame { seats: staging.seats().unwrap_or(frame.seats), ..*frame };
        self.scene = scene::build(&self.picture, history, self.eyes, &frame);
        if let Some(pair) = pair {
            sentinels::arrange(&mut self.scene, &self.picture, history, &pair.watched);
        }
        if is_lab {
            self.scene.believe(&self.picture);
        }
        if let Some((ports, has_machines)) = staging.apart() {
            two_machines::arrange(&mut self.scene, ports, has_machines);
        }
        self.details = Details::of(staging, &self.picture, history, self.sim.world());
        self.announced = history.mark_before(self.picture.now.plus_ms(1));
        if let Some(beside) = &mut self.beside {
            beside.run.look(settings, route, staging);
        }
    }

    /// After the clock moved by something else than running: nothing is on its way from where it was.
    pub(super) fn jumped(&mut self) {
        self.coming = None;
        self.air.clear();
        self.seen_seq = self.sim.world().next_seq();
        if let Some(other) = self.bring_along() {
            other.jumped();
        }
    }

    /// Brings the run beside this one to the same moment.
    pub(super) fn bring_along(&mut self) -> Option<&mut Self> {
        let there = self.there();
        let other = &mut self.beside.as_mut()?.run;
        other.sim.seek(there);
        Some(other)
    }

    /// What left since the last frame is drawn as moving, unless it had landed by `began`.
    pub(super) fn take_off(
        &mut self,
        staging: &Staging,
        screen_ms: f64,
        speed: Option<f64>,
        began: Option<Instant>,
    ) {
        let upto = self.sim.world().next_seq();
        let from = core::mem::replace(&mut self.seen_seq, upto);
        let Some(speed) = speed.filter(|speed| *speed <= FLYING_SPEED_MAX && from < upto) else {
            return;
        };
        let (history, port) = (self.sim.history(), |host| self.picture.port(host));
        let hops = history.hops_since(from);
        let end = hops.partition_point(|h| h.seq < upto);
        let hops: Vec<Hop> = hops[..end]
            .iter()
            .filter(|hop| staging.follows(hop.kind, port(hop.from), port(hop.to)))
            .filter(|hop| began.is_none_or(|began| hop.arrives_at > began))
            .copied()
            .collect();
        self.air.take_off(&hops, self.sim.now(), screen_ms, speed);
        let items = history.items();
        let first = items.partition_point(|r| r.seq < from);
        let last = items.partition_point(|r| r.seq < upto);
        self.air.take_off_clients(&items[first..last], screen_ms, speed > 4.0);
    }

    /// Does several things to the world, now.
    pub(super) fn act(&mut self, actions: Vec<Action>) {
        self.coming = None;
        self.tried = self.asked.filter(|card| matches!(card, WhyQuestion::Loss(..)));
        let now = self.sim.now();
        self.stops.retain(|stop| *stop <= now);
        self.echo = actions.iter().filter_map(|a| act::command_for(a, &self.picture)).collect();
        self.drop_card();
        for action in actions {
            self.act_on_twin(&action);
            self.branches.act(&mut self.sim, action);
        }
    }

    /// Whoever comes back to this future finds its card open.
    pub(super) fn leave_card(&mut self) {
        if let Some(asked) = self.asked {
            self.cards.insert(self.branches.here.id, asked);
        }
    }

    /// Something is done before the decision on the card, or undone: its number belongs to another one now.
    pub(super) fn drop_card(&mut self) {
        if matches!(self.asked, Some(WhyQuestion::Record(seq)) if seq >= self.sim.world().next_seq())
        {
            self.asked = Some(WhyQuestion::Gone);
        }
    }

    /// Puts another future beside this one. Answers the moment, by this one's clock, at which it was left.
    pub(super) fn put_beside(&mut self, id: u32) -> Option<Instant> {
        self.stand_alone();
        let at = self.branches.others.iter().position(|branch| branch.origin.id == id)?;
        let Branch { origin, sim, left_at } = self.branches.others.remove(at);
        let is_same = sim.world().plan() == self.sim.world().plan();
        let later_us = if is_same { 0 } else { began_us(&sim) - began_us(&self.sim) };
        let mut run = Self::new(sim);
        run.branches.here = origin;
        self.beside = Some(Box::new(Beside { run, later_us, is_twin: false }));
        Some(Instant::from_micros(left_at.as_micros().saturating_add_signed(-later_us)))
    }

    /// The run beside this one is one of its other futures again. A twin is gone.
    pub(super) fn stand_alone(&mut self) {
        let Some(beside) = self.beside.take().filter(|beside| !beside.is_twin) else { return };
        let Self { sim, branches, .. } = beside.run;
        let left_at = sim.now();
        self.branches.others.push(Branch { origin: branches.here, sim, left_at });
        self.branches.others.sort_by_key(|branch| branch.origin.id);
    }

    /// What stays when another run takes the stage: the other futures, and this one if its reader did something.
    pub(super) fn set_aside(mut self) -> Branches {
        self.branches.set_aside(self.sim, self.known);
        self.branches
    }
}

/// When the story of a run began: with the first death, else with the first thing that was done.
fn began_us(sim: &Sim) -> i64 {
    let journal = || sim.world().journal().iter();
    let death = journal().find(|entry| matches!(entry.action, Action::Kill(_)));
    let deed = death.or_else(|| journal().find(|entry| entry.action.is_deed()));
    deed.map_or(0, |entry| entry.at.as_micros().cast_signed())
}

#[cfg(test)]
mod tests;
