//! Logs that their reader does not understand: what was brought, and what it says.
//!
//! The worker reads them, beside the page; they never leave the browser, and nothing of them is stored.
//! Files are known here by name and size only.

use core::fmt::Write as _;
use std::rc::Rc;

use slotscope_core::sim::What;

use super::{Cmd, Notice, Page, Route, Tab};
use crate::{
    i18n::Lang,
    source::sim::Sim,
    worker::{
        WorkerError,
        explain::{ExplainLogs, Explained},
    },
};

/// A longer text is not put into the field: a browser lays out all of it, and stands still meanwhile.
pub const FIELD_CHARS: usize = 100_000;

/// Logs, and what they say.
#[derive(Clone, Debug, Default)]
pub struct Pasted {
    /// The text in the field.
    pub log: Rc<str>,
    /// The files beside it: name and kilobytes. A long text has no name.
    pub files: Vec<(String, u32)>,
    /// How often all was put away: the field begins again each time.
    pub cleared: u32,
    /// What they say.
    pub explained: Explained,
    /// Why the worker gave no reply, in the browser's words; else empty.
    pub failure: Option<WorkerError>,
    /// Whether a reply is awaited.
    pub is_reading: bool,
    /// The language in which the worker was asked about these very logs.
    asked: Option<Lang>,
}

/// Something about logs that are explained.
#[derive(Clone, Debug)]
pub enum LogMsg {
    /// The field holds this now.
    Typed(String),
    /// More files were brought: name and kilobytes of each.
    Brought(Vec<(String, u32)>),
    /// All is to be put away.
    Cleared,
    /// The log of this run is to be explained.
    OwnAsked,
    /// The reply of the worker, or why there is none.
    Replied(Box<Result<Explained, WorkerError>>),
    /// The failover in the logs is to be seen.
    Staged,
}

impl Pasted {
    /// Whether there is nothing to explain.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.files.is_empty() && self.log.trim().is_empty()
    }

    /// What the worker is to be asked, unless it has been asked that already.
    pub fn request(&mut self, lang: Lang) -> Option<ExplainLogs> {
        if self.is_empty() || self.asked.replace(lang) == Some(lang) {
            return None;
        }
        self.is_reading = true;
        Some(ExplainLogs { lang })
    }

    fn clear(&mut self) {
        *self = Self { cleared: self.cleared + 1, ..Self::default() };
    }

    fn hear(&mut self, read: Result<Explained, WorkerError>) {
        // Without a reply it is tried again when the reader comes back.
        self.asked = self.asked.filter(|_| read.is_ok());
        self.is_reading = false;
        (self.explained, self.failure) = match read {
            Ok(explained) => (explained, None),
            Err(error) => (Explained::default(), Some(error)),
        };
    }
}

impl Page {
    pub(super) fn about_log(&mut self, msg: LogMsg) -> Vec<Cmd> {
        let pasted = &mut self.pasted_log;
        match msg {
            LogMsg::Typed(log) => pasted.log = log.into(),
            LogMsg::Brought(files) => pasted.files.extend(files),
            LogMsg::Cleared => pasted.clear(),
            LogMsg::OwnAsked => return self.explain_own_log(),
            LogMsg::Staged => return self.stage_incident(),
            LogMsg::Replied(reply) => {
                pasted.hear(*reply);
                return Vec::new();
            }
        }
        pasted.asked = None;
        if pasted.is_empty() {
            *pasted =
                Pasted { log: pasted.log.clone(), cleared: pasted.cleared, ..Pasted::default() };
        }
        vec![Cmd::Explain(self.settings.lang)]
    }

    /// The cluster of the logs goes on the stage, shortly before its trouble.
    fn stage_incident(&mut self) -> Vec<Cmd> {
        let Some(replay) = self.pasted_log.explained.replay.clone() else { return Vec::new() };
        let situation = replay.situation;
        match Sim::open(situation.plan.clone(), &situation.journal, situation.at) {
            Ok(mut sim) => {
                // Its reader tries what would have helped: that must not spare the cluster the fault.
                sim.bind();
                self.change(sim);
                (self.play.zoom_s, self.tab) = (0, Tab::Node);
                (self.run.situation, self.run.facts) = (Some(situation), replay.facts);
            }
            Err(words) => self.notice = Some(Notice::Core(words)),
        }
        vec![Cmd::Address(Route::Lab { run: None }.fragment())]
    }

    /// The log of this run goes where logs are explained.
    fn explain_own_log(&mut self) -> Vec<Cmd> {
        let log = self.whole_log();
        self.pasted_log.clear();
        let go = Cmd::Address(Route::Explain.fragment());
        if log.len() > FIELD_CHARS {
            return vec![Cmd::Bring(log), go];
        }
        self.pasted_log.log = log.into();
        vec![go]
    }

    /// What all servers of this run have logged so far.
    fn whole_log(&self) -> String {
        let mut log = String::new();
        for record in self.run.sim.history().until(self.run.picture.now) {
            if let (What::Log { line, .. }, Some(host)) = (&record.what, record.host) {
                let (s, port) = (record.at.as_millis() / 1000, self.run.picture.port(host));
                // Writing to a string cannot fail.
                let _infallible = writeln!(log, "{}:{:02} {port} * {line}", s / 60, s % 60);
            }
        }
        log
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
        assert_eq!(page.update(Msg::Log(LogMsg::Typed(log.into()))), [Cmd::Explain(Lang::En)]);
        let request = page.pasted_log.request(Lang::En).unwrap();
        let reply = WorkerState::default().run_with_files(request, vec![("", log.into())]).unwrap();
        page.update(Msg::Log(LogMsg::Replied(Box::new(Ok(reply)))));
        page
    }

    #[test]
    fn logs_are_read_again_only_for_another_language_or_after_a_failure() {
        let mut page = explained();
        assert_eq!(page.pasted_log.request(Lang::En), None);
        assert!(page.pasted_log.request(Lang::Zh).is_some());
        page.update(Msg::Log(LogMsg::Replied(Box::new(Err(WorkerError::Load)))));
        assert!(page.pasted_log.request(Lang::Zh).is_some());
        page.update(Msg::Log(LogMsg::Typed(" ".into())));
        assert!(!page.pasted_log.is_reading && page.pasted_log.failure.is_none());
    }

    #[test]
    fn the_fault_still_falls_when_the_reader_has_done_something_before() {
        let mut page = explained();
        page.update(Msg::Log(LogMsg::Staged));
        let command = |words: &str| words.split(' ').map(Into::into).collect();
        page.act(Action::Command(HostIdx(3), command("CONFIG SET cluster-node-timeout 9000")));
        page.act(Action::Command(HostIdx(3), command("CLUSTER FAILOVER")));
        assert_eq!(
            page.run.branches.all(&page.run.sim).len(),
            2,
            "the incident as it was, and this try"
        );
        page.stop_at(page.now().plus_ms(6000));
        let picture = &page.run.picture;
        assert!(picture.view(HostIdx(0)).is_none(), "the old master is killed");
        assert!(
            picture.view(HostIdx(3)).unwrap().myself().master.is_none(),
            "and was replaced before"
        );
    }

    #[test]
    fn taking_a_try_back_leaves_the_fault_planned() {
        let mut page = explained();
        page.update(Msg::Log(LogMsg::Staged));
        let planned = page.run.sim.world().journal().to_vec();
        page.act(Action::Freeze(HostIdx(1)));
        assert!(page.run.branches.undo(&mut page.run.sim));
        assert_eq!(page.run.sim.world().journal(), planned);
    }
}
