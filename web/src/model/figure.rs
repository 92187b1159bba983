//! Plays the run of an answer page's figure.
//!
//! Its commands can be microseconds apart, so playback waits at each of them for the reader.

use slotscope_core::time::Instant;
use slotscope_tutorial::answer::AnswerRun;

use super::{Notice, Page, Route, Run};
use crate::source::sim::Sim;

/// How long playback waits at a caption, and at a reply.
const CAPTION_MS: f64 = 2500.0;
const REPLY_MS: f64 = 1200.0;

impl Run {
    /// The figure that this run shows, unless the reader has changed the run.
    #[must_use]
    pub fn unchanged_figure(&self) -> Option<&AnswerRun> {
        self.figure.as_deref().filter(|figure| self.sim.world().operations() == figure.journal)
    }

    /// The end of the figure, if it is still ahead.
    pub(super) fn figure_end(&self) -> Option<Instant> {
        Some(self.unchanged_figure()?.ends_at).filter(|end| *end > self.sim.now())
    }

    /// The next moment at which playback waits, and for how many milliseconds.
    pub(super) fn next_figure_pause(&self) -> Option<(Instant, f64)> {
        let figure = self.unchanged_figure()?;
        let captions = figure.frames.iter().map(|frame| (frame.at, CAPTION_MS));
        let replies = figure.exchanges.iter().map(|exchange| (exchange.at, REPLY_MS));
        captions.chain(replies).filter(|(at, _)| *at > self.sim.now()).min_by_key(|(at, _)| *at)
    }
}

impl Page {
    /// Plays a figure's run from its start.
    pub(super) fn play_figure(&mut self, figure: Box<AnswerRun>) {
        if !matches!(self.route, Route::Figure { .. } | Route::Lab { .. }) {
            return;
        }
        let sim = match Sim::replay(figure.plan.clone(), &figure.journal, figure.starts_at) {
            Ok(sim) => sim,
            Err(error) => return self.notice = Some(Notice::error(error)),
        };
        self.route = Route::Lab { run: None };
        self.update_staging();
        self.replace_run(sim);
        self.playback.playing = true;
        self.playback.until = Some(figure.ends_at);
        self.playback.wait_ms = REPLY_MS;
        self.run.figure = Some(figure);
    }
}
