//! The state of the screen that explains logs.
//!
//! The worker reads the logs. They never leave the browser and are never stored. The model knows
//! only the names and sizes of files.

use std::rc::Rc;

use super::{Cmd, Notice, Page, Route, Tab};
use crate::{
    i18n::Lang,
    source::sim::Sim,
    worker::{
        WorkerError,
        explain::{ExplainLogs, LogExplanation},
    },
};

/// A longer text is treated as a file, because laying it out in the field would freeze the browser.
pub const FIELD_CHARS_MAX: usize = 100_000;

/// The reader's logs and their explanation.
#[derive(Clone, Debug, Default)]
pub struct LogExplainer {
    /// The text in the field.
    pub log: Rc<str>,
    /// The name and size in kilobytes of each file. A long pasted text has an empty name.
    pub files: Vec<(String, u32)>,
    /// How often the input was cleared. The view uses this as the key of the field, to reset it.
    pub cleared: u32,
    /// The explanation.
    pub explanation: LogExplanation,
    /// Why the worker failed.
    pub failure: Option<WorkerError>,
    /// Whether the worker is reading.
    pub is_reading: bool,
    /// The language in which the current logs were sent to the worker.
    requested_lang: Option<Lang>,
}

/// A message for the screen that explains logs.
#[derive(Clone, Debug)]
pub enum LogMsg {
    /// The text in the field has changed.
    Input(String),
    /// Files were added: the name and size in kilobytes of each.
    FilesAdded(Vec<(String, u32)>),
    /// Remove all input.
    Clear,
    /// Explain the log of the run in the Lab.
    ExplainCurrentRun,
    /// The worker has answered or failed.
    Response(Box<Result<LogExplanation, WorkerError>>),
    /// Replay the failover from the logs in the Lab.
    ReplayInLab,
}

impl LogExplainer {
    /// Whether there is nothing to explain.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.files.is_empty() && self.log.trim().is_empty()
    }

    /// The job for the worker, unless the same job has already been sent.
    pub fn next_job(&mut self, lang: Lang) -> Option<ExplainLogs> {
        if self.is_empty() || self.requested_lang.replace(lang) == Some(lang) {
            return None;
        }
        self.is_reading = true;
        Some(ExplainLogs { lang })
    }

    fn clear(&mut self) {
        *self = Self { cleared: self.cleared + 1, ..Self::default() };
    }

    fn apply_response(&mut self, response: Result<LogExplanation, WorkerError>) {
        // After a failure, the job is sent again when the reader returns to the screen.
        self.requested_lang = self.requested_lang.filter(|_| response.is_ok());
        self.is_reading = false;
        (self.explanation, self.failure) = match response {
            Ok(explained) => (explained, None),
            Err(error) => (LogExplanation::default(), Some(error)),
        };
    }
}

impl Page {
    pub(super) fn update_log_explainer(&mut self, msg: LogMsg) -> Vec<Cmd> {
        let pasted = &mut self.log_explainer;
        match msg {
            LogMsg::Input(log) => pasted.log = log.into(),
            LogMsg::FilesAdded(files) => pasted.files.extend(files),
            LogMsg::Clear => pasted.clear(),
            LogMsg::ExplainCurrentRun => return self.explain_own_log(),
            LogMsg::ReplayInLab => return self.stage_incident(),
            LogMsg::Response(reply) => {
                pasted.apply_response(*reply);
                return Vec::new();
            }
        }
        pasted.requested_lang = None;
        if pasted.is_empty() {
            *pasted = LogExplainer {
                log: pasted.log.clone(),
                cleared: pasted.cleared,
                ..LogExplainer::default()
            };
        }
        vec![Cmd::ExplainLogs(self.settings.lang)]
    }

    /// Opens the cluster from the logs in the Lab, shortly before its fault.
    fn stage_incident(&mut self) -> Vec<Cmd> {
        let Some(replay) = self.log_explainer.explanation.replay.clone() else { return Vec::new() };
        let situation = replay.situation;
        match Sim::replay(situation.plan.clone(), &situation.journal, situation.at) {
            Ok(mut sim) => {
                // The fault must still happen if the reader tries a remedy before it.
                sim.pin_scheduled();
                self.switch_run(sim);
                (self.playback.zoom_s, self.tab) = (0, Tab::Events);
                (self.run.situation, self.run.facts) = (Some(situation), replay.facts);
            }
            Err(error) => self.notice = Some(Notice::error(error)),
        }
        vec![Cmd::Navigate(Route::Lab { run: None }.fragment())]
    }

    /// Opens the log of the current run on the screen that explains logs.
    fn explain_own_log(&mut self) -> Vec<Cmd> {
        let log = self.run.whole_log();
        self.log_explainer.clear();
        let navigate = Cmd::Navigate(Route::Explain.fragment());
        if log.len() > FIELD_CHARS_MAX {
            return vec![Cmd::AddLogFile(log), navigate];
        }
        self.log_explainer.log = log.into();
        vec![navigate]
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::sim::{Action, HostIdx};

    use super::*;
    use crate::{
        model::{Msg, Settings},
        worker::WorkerState,
    };

    /// A page that has explained the log of a replica whose master was killed.
    fn explained() -> Page {
        let log = include_str!("../../../tests/data/incidents/killed/23103.log");
        let mut page = Page::new(Settings::default(), 7).unwrap();
        assert_eq!(page.update(Msg::Log(LogMsg::Input(log.into()))), [Cmd::ExplainLogs(Lang::En)]);
        let request = page.log_explainer.next_job(Lang::En).unwrap();
        let reply = WorkerState::default().run_with_files(request, vec![("", log.into())]).unwrap();
        page.update(Msg::Log(LogMsg::Response(Box::new(Ok(reply)))));
        page
    }

    #[test]
    fn logs_are_read_again_only_for_another_language_or_after_a_failure() {
        let mut page = explained();
        assert_eq!(page.log_explainer.next_job(Lang::En), None);
        assert!(page.log_explainer.next_job(Lang::Zh).is_some());
        page.update(Msg::Log(LogMsg::Response(Box::new(Err(WorkerError::Load)))));
        assert!(page.log_explainer.next_job(Lang::Zh).is_some());
        page.update(Msg::Log(LogMsg::Input(" ".into())));
        assert!(!page.log_explainer.is_reading && page.log_explainer.failure.is_none());
    }

    #[test]
    fn the_fault_still_happens_after_an_earlier_action() {
        let mut page = explained();
        page.update(Msg::Log(LogMsg::ReplayInLab));
        let command = |words: &str| words.split(' ').map(Into::into).collect();
        page.act(Action::Command(HostIdx(3), command("CONFIG SET cluster-node-timeout 9000")));
        page.act(Action::Command(HostIdx(3), command("CLUSTER FAILOVER")));
        assert_eq!(
            page.run.branches.all(&page.run.sim).len(),
            2,
            "the incident as it was, and this try"
        );
        page.pause_at(page.now().plus_ms(6000));
        let picture = &page.run.picture;
        assert!(picture.view(HostIdx(0)).is_none(), "the old master is killed");
        assert!(
            picture.view(HostIdx(3)).unwrap().myself().master.is_none(),
            "and was replaced before"
        );
    }

    #[test]
    fn undo_keeps_the_fault_scheduled() {
        let mut page = explained();
        page.update(Msg::Log(LogMsg::ReplayInLab));
        let planned = page.run.sim.world().operations().to_vec();
        page.act(Action::Freeze(HostIdx(1)));
        assert!(page.run.branches.undo(&mut page.run.sim));
        assert_eq!(page.run.sim.world().operations(), planned);
    }
}
