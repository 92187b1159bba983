//! The reader's attempt at the task or question on the screen.

use std::rc::Rc;

use slotscope_core::sim::World;
use slotscope_tutorial::{
    ActionButton, Check, Player, Press, Stop, StopContent,
    action::Inputs,
    lesson::{TaskState, Verdict},
};

use super::{LessonState, retained_checks};
use crate::model::{Cmd, LessonMsg, Page};

/// In free play, the verdict is renewed at this interval of simulated time: it reads the whole run.
const VERDICT_INTERVAL_MS: u64 = 500;

/// The verdict in free play, where the run continues past its stop.
#[derive(Debug)]
pub struct LiveVerdict {
    verdict: Verdict,
    /// The interval, the number of actions and the number of ticks that it was made for.
    made_for: (u64, usize, usize),
}

impl LessonState {
    /// How the attempt at the screen's task stands.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        let live = self.live_verdict.as_ref().map(|live| live.verdict);
        live.or_else(|| self.stop().map(|stop| stop.verdict)).unwrap_or_default()
    }

    /// Renews the verdict in free play.
    pub(super) fn judge_free_play(&mut self, world: &World) {
        let Some((player, stop)) = self.player.as_ref().zip(self.stop()) else { return };
        let interval = world.now().as_millis() / VERDICT_INTERVAL_MS;
        let made_for = (interval, world.operations().len(), player.ticks().len());
        if self.live_verdict.as_ref().is_some_and(|live| live.made_for == made_for) {
            return;
        }
        let (before, now) = (self.verdict(), player.judge(stop.screen, world));
        // A passed attempt keeps its sentence, unless another one describes the success.
        let stays_passed = before.state == TaskState::Passed && now.state == TaskState::Passed;
        let is_described = player.screen(stop).explain(now).is_some_and(|it| it.state == now.state);
        let verdict = if stays_passed && !is_described { before } else { now };
        self.live_verdict = Some(LiveVerdict { verdict, made_for });
    }

    /// Whether a check was met in any attempt.
    #[must_use]
    pub fn is_ticked(&self, check: &Check) -> bool {
        self.player.as_ref().is_some_and(|player| player.ticks().contains(&check.id))
    }

    /// Whether the running animation leads to another screen.
    #[must_use]
    pub fn is_leaving_screen(&self) -> bool {
        self.next_stop().zip(self.stop()).is_some_and(|(next, stop)| next.screen != stop.screen)
    }

    /// The stop at which the latest question was asked. The question keeps the numbers of that stop.
    #[must_use]
    pub fn question_stop(&self) -> Option<&Stop> {
        let stops = self.player.as_ref()?.stops().get(..=self.shown)?;
        stops.iter().rfind(|stop| matches!(stop.content, StopContent::Asked(_)))
    }

    /// The presses of this attempt, including the one that is being animated.
    #[must_use]
    pub fn attempt(&self) -> &[Press] {
        let stop = self.target_stop().unwrap_or(self.shown);
        self.player.as_ref().map_or(&[], |player| player.attempt(stop))
    }

    /// The positions, from 1, of a button among the buttons pressed in this attempt. With `inputs`,
    /// only presses with these values count.
    #[must_use]
    pub fn press_order(&self, button: usize, inputs: Option<&Inputs>) -> Vec<usize> {
        let presses = self.attempt().iter().filter_map(|press| match press {
            Press::Button(at, used) => Some(*at == button && inputs.is_none_or(|it| it == used)),
            _ => None,
        });
        presses.zip(1..).filter_map(|(is_match, position)| is_match.then_some(position)).collect()
    }

    /// The current values of a button's text fields.
    #[must_use]
    pub fn inputs(&self, index: usize, button: &ActionButton) -> Inputs {
        let values = button.inputs.iter().enumerate().map(|(field, input)| {
            let value = self.fields.get(&(index, field)).or(input.values.first());
            (input.name.clone(), value.cloned().unwrap_or_default())
        });
        values.collect()
    }

    /// The press of a button with the current values of its text fields.
    #[must_use]
    pub fn press_of(&self, index: usize, button: &ActionButton) -> Press {
        if button.actions.is_empty() && button.task.is_none() {
            Press::Next
        } else {
            Press::Button(index, self.inputs(index, button))
        }
    }

    /// The message that starts a new attempt.
    #[must_use]
    pub fn retry_msg(&self) -> LessonMsg {
        match self.screen().and_then(|it| it.buttons.iter().position(ActionButton::is_reset)) {
            Some(reset) => LessonMsg::Pressed(Press::Button(reset, Inputs::new())),
            None if self.is_free() => LessonMsg::ReplayAnimation,
            None => LessonMsg::RetryTask,
        }
    }

    /// Whether a press ends the running animation. The next step of a task does, but a double click does not.
    pub(super) fn interrupts_animation(&self, press: &Press) -> bool {
        let is_repeated = self.attempt().last() == Some(press);
        matches!(press, Press::Button(..)) && !self.is_leaving_screen() && !is_repeated
    }
}

impl Page {
    /// The port of a stopped server, if a task's button acts on stopped servers only.
    #[must_use]
    pub fn stopped_target(&self, button: &ActionButton, inputs: &Inputs) -> Option<u16> {
        let picture = &self.run.picture;
        let is_stopped =
            |port: &u16| picture.by_port(*port).is_some_and(|host| !picture.is_up(host));
        let ports = button.target_ports(inputs).filter(|_| button.task.is_some())?;
        ports.first().copied().filter(|_| ports.iter().all(is_stopped))
    }

    /// Returns to the beginning of the attempt on the screen.
    pub(super) fn retry_task(&mut self) -> Vec<Cmd> {
        self.finish_animation();
        self.rewind_to(self.lesson.shown - self.lesson.attempt().len())
    }

    /// Returns to a stop of the shown screen, and discards the presses after it.
    pub(super) fn rewind_to(&mut self, stop: usize) -> Vec<Cmd> {
        let Some((player, shown)) = self.lesson.player.as_ref().zip(self.lesson.stop()) else {
            return Vec::new();
        };
        let ticks = retained_checks(player, shown.screen + 1);
        // Each press made one stop.
        let presses = player.presses().get(..stop).unwrap_or_default();
        if let Ok(mut player) = Player::replay(Rc::new(player.lesson().clone()), presses) {
            player.restore_ticks(ticks);
            self.lesson.was_passed = self.lesson.progress().passed;
            self.lesson.shown = player.stops().len() - 1;
            self.lesson.player = Some(player);
            self.load_stop();
        }
        self.store_progress()
    }
}
