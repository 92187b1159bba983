//! A student's own run of the class's drill: it is stored after each step, and handed in when it is finished.

use slotscope_tutorial::class::protocol::{HandIn, Refusal, StudentView, drill_number};

use super::{Cmd, STORED_DRILL};
use crate::{class::ApiError, model::FrameState};

#[derive(Debug, Default)]
pub(super) struct SoloDrill {
    /// The message id for the status bar, while the embedded page shows the class's drill.
    pub status: Option<&'static str>,
    /// `<key> <start> <run>`. A run is resumed only for the same student and the same start.
    stored: String,
    /// The fragment that the embedded page has been asked to leave. That run is not stored or handed in.
    leaving: Option<String>,
    /// The run that was last handed in, and the message id of the result.
    handed_in: Option<(String, &'static str)>,
}

impl SoloDrill {
    pub(super) fn new(stored: String) -> Self {
        Self { stored, ..Self::default() }
    }

    /// If the class has just been set free in a drill, returns the run to open: the stored one, or a new one.
    pub(super) fn start(
        &mut self,
        key: &str,
        class: &StudentView,
        previous: Option<&StudentView>,
        frame: &FrameState,
    ) -> Option<String> {
        let start =
            solo_start(class).filter(|start| Some(*start) != previous.and_then(solo_start))?;
        let target = match self.stored.strip_prefix(&format!("{key} {start} ")) {
            Some(run) => run.into(),
            None if drill_number(start).is_some() => start.into(),
            None => format!("#/drills/{:02}", drill_number(&class.fragment)?),
        };
        self.leaving = (target != frame.fragment).then(|| frame.fragment.clone());
        Some(target)
    }

    /// Stores the run that the embedded page shows, and hands it in if it is finished.
    pub(super) fn sync(
        &mut self,
        key: &str,
        class: &StudentView,
        frame: &FrameState,
        cmds: &mut Vec<Cmd>,
    ) {
        let run = &frame.fragment;
        self.status = None;
        self.leaving.take_if(|leaving| leaving != run);
        let Some(start) = solo_start(class) else { return };
        let drill = drill_number(start).or_else(|| drill_number(&class.fragment));
        if self.leaving.is_some() || drill_number(run) != drill {
            return;
        }
        let stored = format!("{key} {start} {run}");
        if self.stored != stored {
            self.stored.clone_from(&stored);
            cmds.push(Cmd::Store(STORED_DRILL, stored));
        }
        self.status = Some("own-drill");
        match &self.handed_in {
            Some((sent, status)) if sent == run => self.status = Some(status),
            _ if frame.drill.is_finished => {
                self.handed_in = Some((run.clone(), "own-drill"));
                cmds.push(Cmd::HandIn(HandIn { run: run.clone() }));
            }
            _ => {}
        }
    }

    pub(super) fn on_handed_in(&mut self, run: &str, result: Result<(), ApiError>) {
        let Some((_, status)) = self.handed_in.as_mut().filter(|(sent, _)| sent == run) else {
            return;
        };
        match result {
            Ok(()) => *status = "handed-in",
            Err(ApiError::Refused(Refusal::Full)) => *status = "too-many-runs",
            Err(ApiError::Refused(_)) => *status = "not-handed-in",
            // `sync` sends the run again.
            Err(ApiError::Network) => self.handed_in = None,
        }
    }
}

/// The start of the drill, if students are playing it on their own.
fn solo_start(class: &StudentView) -> Option<&str> {
    class.drill.as_ref().filter(|_| !class.is_led).map(|drill| drill.start.as_str())
}
