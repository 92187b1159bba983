//! Changes the run on the stage: opens a link, a situation, a new cluster or a branch, or compares
//! two runs.

use slotscope_core::{
    config::Version,
    sim::{Change, Counterfactual, Plan, Runs},
    time::Instant,
};
use slotscope_tutorial::{Situation, lesson::SituationKind};

use super::{
    Cmd, Notice, Page, Route, Run, VersionMsg, WhyQuestion, url::without_number, versions,
};
use crate::source::{
    branches::Branches,
    link::{self, DecodedLink},
    sim::{Sim, lab_plan, with_version},
};

/// A situation about a rule opens this much earlier, so that the reader sees the difference arise.
const LEAD_IN_MS: u64 = 1000;

impl Page {
    pub(super) fn open_link(&mut self, text: &str) {
        let (run, notice) = match link::decode(text) {
            DecodedLink::Complete(run) => (run, None),
            DecodedLink::Partial(run) => {
                let actions = run.journal.len();
                (run, Some(Notice::LinkPartial(actions)))
            }
            DecodedLink::OtherVersion(_) => return self.notice = Some(Notice::LinkOld),
            DecodedLink::Damaged => return self.notice = Some(Notice::LinkDamaged),
        };
        self.notice = notice;
        let seen = run.fingerprint;
        match Run::from_link(run) {
            Ok(run) => self.run = run,
            Err(error) => return self.notice = Some(Notice::error(error)),
        }
        self.playback.playing = false;
        self.after_seek();
        if self.notice.is_none()
            && seen.is_some_and(|seen| seen != link::fingerprint(&self.run.picture))
        {
            self.notice = Some(Notice::LinkDiffers);
        }
    }

    /// Opens the run that was found, at the moment of the other decision.
    pub(super) fn open_counterfactual(&mut self) {
        let Some(Counterfactual { change, at, seq }) = self.run.counterfactual.found().cloned()
        else {
            return;
        };
        if change != Change::Wait {
            self.compare(None);
            self.run.save_card();
            self.run.branches.change(&mut self.run.sim, &change);
        }
        self.pause_at(at);
        self.run.question = Some(WhyQuestion::Record(seq));
    }

    pub(super) fn restart(&mut self) {
        let plan = self.run.sim.world().plan();
        // A pasted cluster restarts as itself.
        let is_pasted = plan.nodes.iter().any(|node| matches!(node.runs, Runs::Known(_)));
        let twin = self.run.twin().map(Run::version);
        self.start_run(if is_pasted {
            plan.clone()
        } else {
            with_version(lab_plan(plan.seed), self.run.version())
        });
        if let Some(version) = twin {
            self.update_versions(VersionMsg::CompareWith(version));
        }
    }

    /// Starts a new run.
    pub(super) fn start_run(&mut self, plan: Plan) {
        match super::start_sim(versions::with_reader_version(plan, self.settings.reader_version)) {
            Ok(sim) => {
                self.switch_run(sim);
                self.playback.playing = !self.settings.is_projected();
            }
            Err(error) => self.notice = Some(Notice::error(error)),
        }
    }

    pub(super) fn go_to_branch(&mut self, id: u32) {
        // During a comparison, a third branch replaces the one on the other side.
        let twin = self.run.twin().map(Run::version);
        let compared =
            self.run.other().filter(|_| twin.is_none()).map(|other| other.branches.current.id);
        if compared.is_some_and(|compared| compared != id && id != self.run.branches.current.id) {
            return self.compare(Some(id));
        }
        self.compare(None);
        self.run.save_card();
        if self.run.branches.switch_to(id, &mut self.run.sim) {
            self.playback.playing = false;
            self.run.retried_loss = None;
            self.run.question = self.run.cards.get(&id).copied();
            self.after_seek();
        }
        if let Some(version) = twin {
            self.update_versions(VersionMsg::CompareWith(version));
        }
    }

    /// Shows a branch beside the current one; `None` ends the comparison.
    pub(super) fn compare(&mut self, id: Option<u32>) {
        let Some(id) = id else { return self.run.end_comparison() };
        if let Some(left_at) = self.run.compare_with(id) {
            // Seek to where both outcomes are visible.
            self.pause_at(self.run.sim.now().max(left_at));
        }
    }

    /// Opens a situation, beside the same run without the rule that it demonstrates.
    pub(super) fn compare_without_rule(&mut self, at: usize) -> Vec<Cmd> {
        let cmds = self.open_situation(at);
        let rule = self.run.situation.as_ref().and_then(|situation| situation.guard_demo.clone());
        if let Some(rule) = rule {
            self.route = Route::Lab { run: None };
            self.update_staging();
            self.run.question = None;
            let without = self.branch_without_rule(&rule.guard);
            self.compare(without);
            // Pause before the two runs differ.
            let start =
                self.run.situation.as_ref().map(|situation| situation.at.minus_ms(LEAD_IN_MS));
            self.pause_at(start.unwrap_or_else(|| self.run.sim.now()));
        }
        cmds
    }

    /// Adds a branch with the same actions but without a safety rule, and returns its id.
    pub(super) fn branch_without_rule(&mut self, guard: &str) -> Option<u32> {
        self.compare(None);
        let (world, now) = (self.run.sim.world(), self.run.sim.now());
        let mut plan = world.plan().clone();
        plan.config.push(("slotscope-break".into(), guard.into()));
        match Sim::replay(plan, world.operations(), now) {
            Ok(sim) => Some(self.run.branches.add(sim, Instant::ZERO, now)),
            Err(error) => {
                self.notice = Some(Notice::error(error));
                None
            }
        }
    }

    /// Stores the loaded situations, and opens the one that the URL names.
    pub(super) fn on_situations_loaded(&mut self, all: Vec<Situation>) -> Vec<Cmd> {
        self.situations = all;
        let Route::Situations { id: Some(id), .. } = &self.route else { return Vec::new() };
        let at = self
            .situations
            .iter()
            .position(|situation| situation.id == *id || without_number(&situation.id) == id);
        match at {
            Some(at) if self.situations[at].kind == SituationKind::Rule => {
                self.compare_without_rule(at)
            }
            Some(at) => self.open_situation(at),
            None => Vec::new(),
        }
    }

    /// Opens a situation at the moment that it describes.
    pub(super) fn open_situation(&mut self, at: usize) -> Vec<Cmd> {
        let Some(chosen) = self.situations.get(at).cloned() else { return Vec::new() };
        let had_question =
            self.run.situation.as_ref().is_some_and(|situation| {
                situation.about.is_some() || situation.guard_demo.is_some()
            });
        match Sim::replay(chosen.plan.clone(), &chosen.journal, chosen.at) {
            Ok(sim) => {
                self.switch_run(sim);
                self.playback.zoom_s = 0;
                self.run.question = chosen.about.map(WhyQuestion::from);
                // Branches from another question would be confusing.
                if had_question || chosen.about.is_some() {
                    self.run.branches = Branches::default();
                }
                let other = chosen.compared_version.as_deref().and_then(Version::named);
                self.run.situation = Some(chosen);
                if other.is_some() {
                    self.set_versions(self.run.version(), other);
                }
            }
            Err(error) => self.notice = Some(Notice::error(error)),
        }
        vec![Cmd::Navigate(Route::Lab { run: None }.fragment())]
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::sim::{Action, HostIdx};

    use super::*;
    use crate::model::{ClockMsg, Msg, Settings, ShareScope};

    fn page(excerpt: bool) -> Page {
        Page::new(Settings { embedded: excerpt, ..Settings::default() }, 7).unwrap()
    }

    /// Shares a run in which 7002 failed over, applies `change` to the link, and returns the notice
    /// on opening it.
    fn notice_after(change: impl Fn(&mut link::Run)) -> Option<Notice> {
        let mut page = page(false);
        page.update(Msg::UrlChanged("#/lab".into()));
        page.act(Action::Kill(HostIdx(2)));
        page.update(Msg::Clock(ClockMsg::To(page.run.sim.end())));
        page.pause_at(page.now().plus_ms(12_000));
        let DecodedLink::Complete(mut run) = link::decode(&page.run.encode_link(ShareScope::Run))
        else {
            panic!("not whole")
        };
        change(&mut run);
        let mut other = self::page(false);
        other.open_link(&link::encode(&run));
        other.notice
    }

    /// Another version of the core may give the same actions a different outcome. Changing the seed
    /// has the same effect.
    #[test]
    fn a_link_with_a_different_outcome_is_reported() {
        assert_eq!(notice_after(|_| ()), None);
        assert_eq!(notice_after(|run| run.plan.seed += 1), Some(Notice::LinkDiffers));
        // Older links have no digest to compare with.
        assert_eq!(notice_after(|run| (run.plan.seed, run.fingerprint) = (8, None)), None);
    }

    /// An embedded page opens the Lab instead of the start story, and links to the same run in a
    /// full page.
    #[test]
    fn an_embedded_page_links_to_its_run() {
        let mut page = page(true);
        page.update(Msg::UrlChanged("#/".into()));
        assert_eq!(page.route, Route::Lab { run: None });
        let cmds = page.update(Msg::OpenFullPage);
        let [Cmd::OpenWindow(part)] = cmds.as_slice() else { panic!("{cmds:?}") };
        let fragment = crate::model::url_to_fragment(part).unwrap();
        let mut whole = self::page(false);
        whole.update(Msg::UrlChanged(fragment));
        assert_eq!((whole.run.picture.digest, whole.notice), (page.run.picture.digest, None));
    }
}
