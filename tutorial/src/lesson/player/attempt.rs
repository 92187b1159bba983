//! An attempt at a task: its presses, its ticks and its verdict.

use slotscope_core::sim::World;

use super::{
    Player, PlayerError, Press,
    run::{Run, holds},
};
use crate::{
    action::{BEGIN_AGAIN, Inputs},
    lesson::{
        plan::Segment,
        runner::{CheckReport, CheckState},
        verdict::{TaskState, Verdict},
    },
};

impl Player {
    /// The presses that led to a stop, since its screen was opened or reset.
    #[must_use]
    pub fn attempt(&self, stop: usize) -> &[Press] {
        let Some(last) = self.stops.get(stop) else { return &[] };
        let earlier = self.stops[..stop].iter().rev();
        let count = earlier
            .take_while(|other| (other.screen, other.screen_run) == (last.screen, last.screen_run))
            .count();
        &self.presses[stop - count..stop]
    }

    /// The verdict on a screen's task, for the world that was last given to [`Player::observe`].
    ///
    /// Only the task's check can pass an attempt. Both the check and a `failed:` sentence can fail it.
    #[must_use]
    pub fn judge(&self, screen: usize, world: &World) -> Verdict {
        let Some(screen) = self.lesson.screens.get(screen) else { return Verdict::default() };
        let found = screen.verdict_sentences().enumerate().find(|(_, sentence)| {
            let mut conditions = sentence.conditions.split(';');
            conditions.all(|condition| matches!(holds(condition.trim(), world), Ok(true)))
        });
        let report = screen.tasks().next().and_then(|task| self.report(&task.id));
        let state = if report.is_some_and(|report| report.state == CheckState::Met) {
            TaskState::Passed
        } else if report.is_some_and(CheckReport::is_missed)
            || found.is_some_and(|(_, sentence)| sentence.state == TaskState::Failed)
        {
            TaskState::Failed
        } else {
            TaskState::Open
        };
        Verdict { state, sentence: found.map(|(index, _)| index) }
    }

    /// The verdict at the newest stop. A passed attempt keeps its verdict, as it keeps its tick.
    pub(super) fn judge_current_stop(&self, world: &World) -> Verdict {
        match &self.stops[..] {
            [.., before, stop]
                if before.verdict.state == TaskState::Passed
                    && (before.screen, before.screen_run) == (stop.screen, stop.screen_run) =>
            {
                before.verdict
            }
            _ => self.judge(self.current_stop().screen, world),
        }
    }

    /// Presses a button that stays on its screen.
    pub(super) fn run_task(
        &mut self,
        button: usize,
        actions: &[String],
        inputs: &Inputs,
        segment: &Segment,
    ) -> Result<(), PlayerError> {
        let mut stop = self.current_stop().clone();
        stop.shell_lines.clear();
        stop.run = stop.screen_run;
        if actions.iter().any(|action| action == BEGIN_AGAIN) {
            let scene = self.runs[stop.screen_run].scene;
            self.runs.push(Run::open(scene, &self.lesson.scenes[scene])?);
            stop.run = self.runs.len() - 1;
            stop.screen_run = stop.run;
            stop.at = self.runs[stop.run].world.now();
            (stop.from, stop.animation_ms) = (stop.at, 0);
            stop.ticked_buttons.clear();
            self.push_stop(stop);
            return Ok(());
        }
        let outcome = self.run_segment(&mut stop, actions, inputs, segment)?;
        // In an open-ended task, a tick on a rejected command would wrongly suggest progress.
        let is_refused =
            self.screen(&stop).checks.iter().any(|check| check.optional && !check.album)
                && self.runs[stop.run].holds(r#"T: saw Answer{text:"ERR"}"#, &outcome)?;
        if !is_refused && !stop.ticked_buttons.contains(&button) {
            stop.ticked_buttons.push(button);
        }
        self.push_stop(stop);
        Ok(())
    }
}
