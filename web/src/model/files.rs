//! Exports of a run: a picture, a sequence diagram, and logs.

use slotscope_core::time::Instant;

use super::Page;
use crate::{
    i18n::Messages,
    scene::diagram::{self, SequenceDiagram},
    source::{logs, zip},
};

/// A file that the page can create.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Export {
    /// The stage as it is.
    Picture,
    /// A sequence diagram of the bus messages.
    Diagram,
    /// The logs of the servers.
    Logs,
}

impl Page {
    /// The time span of the diagram: the zoomed part of the timeline, or else the last failover, or
    /// else the whole run.
    #[must_use]
    pub fn diagram_span(&self) -> (Instant, Instant) {
        let now = self.run.picture.now;
        let (from, to) = self.playback.window(now, self.run.sim.end());
        let visible = (Instant::from_millis(from), Instant::from_millis(to).min(now));
        let is_zoomed = self.playback.zoom_s != 0;
        let failover = diagram::last_failover(self.run.sim.history(), now).filter(|_| !is_zoomed);
        failover.unwrap_or(visible)
    }

    /// The sequence diagram, as SVG.
    #[must_use]
    pub fn diagram(&self, messages: &Messages) -> String {
        let span = self.diagram_span();
        // The diagram needs the roles that the servers had at its start.
        let mut at_start = self.run.sim.clone();
        at_start.seek(span.0);
        let hosts: Vec<_> = self.run.picture.all_hosts().collect();
        let sequence = SequenceDiagram::new(self.run.sim.history(), span, &hosts);
        diagram::draw(
            self.run.sim.history(),
            sequence,
            &at_start.picture(),
            &self.run.picture,
            messages,
        )
    }

    /// The logs of all servers so far, as a ZIP archive.
    #[must_use]
    pub fn logs(&self) -> Vec<u8> {
        let logs = logs::files(self.run.sim.history(), &self.run.picture).into_iter();
        let files: Vec<_> = logs.map(|(port, log)| (format!("{port}.log"), log)).collect();
        zip::archive(&files)
    }
}
