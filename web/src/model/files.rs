//! What can be taken out of the page: a picture, a diagram, logs.

use slotscope_core::time::Instant;

use super::Page;
use crate::{
    i18n::Messages,
    scene::diagram::{self, SequenceDiagram},
    source::{logs, zip},
};

/// A file that the page makes when it is asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Export {
    /// The stage as it is.
    Picture,
    /// Who told whom what.
    Diagram,
    /// What the servers logged.
    Logs,
}

impl Page {
    /// What a diagram shows: the part of the run that was chosen on the line of time, else the last
    /// failover, else all.
    #[must_use]
    pub fn drawn_span(&self) -> (Instant, Instant) {
        let now = self.run.picture.now;
        let (from, to) = self.play.window(now, self.run.sim.end());
        let seen = (Instant::from_millis(from), Instant::from_millis(to).min(now));
        let is_chosen = self.play.zoom_s != 0;
        let failover = diagram::last_failover(self.run.sim.history(), now).filter(|_| !is_chosen);
        failover.unwrap_or(seen)
    }

    /// That part as a sheet of paper.
    #[must_use]
    pub fn diagram(&self, words: &Messages) -> String {
        let span = self.drawn_span();
        // What the servers were when it began is known there and not here.
        let mut then = self.run.sim.clone();
        then.seek(span.0);
        let hosts: Vec<_> = self.run.picture.each().collect();
        let tale = SequenceDiagram::of(self.run.sim.history(), span, &hosts);
        diagram::draw(self.run.sim.history(), tale, &then.picture(), &self.run.picture, words)
    }

    /// The logs of all servers so far, as one file.
    #[must_use]
    pub fn logs(&self) -> Vec<u8> {
        let logs = logs::files(self.run.sim.history(), &self.run.picture).into_iter();
        let files: Vec<_> = logs.map(|(port, log)| (format!("{port}.log"), log)).collect();
        zip::archive(&files)
    }
}
