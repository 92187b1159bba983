//! Changes the run on the stage: opens a link, a situation, a new cluster or a branch, or compares
//! two runs.

use slotscope_core::{
    config::Version,
    sim::{Change, Counterfactual, Plan, Runs},
    time::Instant,
};
use slotscope_tutorial::Situation;

use super::{Cmd, Notice, Page, Route, Run, Tab, VersionMsg, WhyQuestion, versions};
use crate::source::{
    branches::Branches,
    link::{self, Opened},
    sim::{Sim, lab_plan, like},
};

/// A situation about a rule opens this much earlier, so that the reader sees the difference arise.
const LEAD_IN_MS: u64 = 1000;

impl Page {
    pub(super) fn open_link(&mut self, text: &str) {
        let (run, notice) = match link::open(text) {
            Opened::Whole(run) => (run, None),
            Opened::Partial(run) => {
                let actions = run.journal.len();
                (run, Some(Notice::LinkPartial(actions)))
            }
            Opened::OtherVersion(_) => return self.notice = Some(Notice::LinkOld),
            Opened::Damaged => return self.notice = Some(Notice::LinkDamaged),
        };
        self.notice = notice;
        let seen = run.seen;
        match Run::unpacked(run) {
            Ok(run) => self.run = run,
            Err(error) => return self.notice = Some(Notice::error(error)),
        }
        self.play.playing = false;
        self.jumped();
        if self.notice.is_none() && seen.is_some_and(|seen| seen != link::seen(&self.run.picture)) {
            self.notice = Some(Notice::LinkDiffers);
        }
    }

    /// Opens the run that was found, at the moment of the other decision.
    pub(super) fn turn(&mut self) {
        let Some(Counterfactual { change, at, seq }) = self.run.turning.found().cloned() else {
            return;
        };
        if change != Change::Wait {
            self.compare(None);
            self.run.leave_card();
            self.run.branches.change(&mut self.run.sim, &change);
        }
        self.stop_at(at);
        self.run.asked = Some(WhyQuestion::Record(seq));
    }

    pub(super) fn restart(&mut self) {
        let plan = self.run.sim.world().plan();
        // A pasted cluster restarts as itself.
        let is_pasted = plan.nodes.iter().any(|node| matches!(node.runs, Runs::Known(_)));
        let twin = self.run.twin().map(Run::like);
        self.begin(if is_pasted {
            plan.clone()
        } else {
            like(lab_plan(plan.seed), self.run.like())
        });
        if let Some(version) = twin {
            self.about_versions(VersionMsg::Beside(version));
        }
    }

    /// Starts a new run.
    pub(super) fn begin(&mut self, plan: Plan) {
        match super::opened(versions::for_reader(plan, self.settings.servers)) {
            Ok(sim) => {
                self.change(sim);
                self.play.playing = !self.settings.on_wall();
            }
            Err(error) => self.notice = Some(Notice::error(error)),
        }
    }

    pub(super) fn go_to_branch(&mut self, id: u32) {
        // During a comparison, a third branch replaces the one on the other side.
        let twin = self.run.twin().map(Run::like);
        let compared =
            self.run.other().filter(|_| twin.is_none()).map(|other| other.branches.here.id);
        if compared.is_some_and(|compared| compared != id && id != self.run.branches.here.id) {
            return self.compare(Some(id));
        }
        self.compare(None);
        self.run.leave_card();
        if self.run.branches.go_to(id, &mut self.run.sim) {
            self.play.playing = false;
            self.run.tried = None;
            self.run.echo.clear();
            self.run.asked = self.run.cards.get(&id).copied();
            self.jumped();
        }
        if let Some(version) = twin {
            self.about_versions(VersionMsg::Beside(version));
        }
    }

    /// Shows a branch beside the current one; `None` ends the comparison.
    pub(super) fn compare(&mut self, id: Option<u32>) {
        let Some(id) = id else { return self.run.stand_alone() };
        if let Some(left_at) = self.run.put_beside(id) {
            // Seek to where both outcomes are visible.
            self.stop_at(self.run.sim.now().max(left_at));
        }
    }

    /// Opens a situation, beside the same run without the rule that it demonstrates.
    pub(super) fn choose_rule(&mut self, at: usize) -> Vec<Cmd> {
        let cmds = self.choose_situation(at);
        let rule = self.run.situation.as_ref().and_then(|situation| situation.rule.clone());
        if let Some(rule) = rule {
            self.route = Route::Lab { run: None };
            self.dress_stage();
            self.run.asked = None;
            let without = self.take_out(&rule.guard);
            self.compare(without);
            // Pause before the two runs differ.
            let start =
                self.run.situation.as_ref().map(|situation| situation.at.minus_ms(LEAD_IN_MS));
            self.stop_at(start.unwrap_or_else(|| self.run.sim.now()));
        }
        cmds
    }

    /// Adds a branch with the same actions but without a safety rule, and returns its id.
    pub(super) fn take_out(&mut self, guard: &str) -> Option<u32> {
        self.compare(None);
        let (world, now) = (self.run.sim.world(), self.run.sim.now());
        let mut plan = world.plan().clone();
        plan.config.push(("slotscope-break".into(), guard.into()));
        match Sim::open(plan, world.journal(), now) {
            Ok(sim) => Some(self.run.branches.add(sim, Instant::ZERO, now)),
            Err(error) => {
                self.notice = Some(Notice::error(error));
                None
            }
        }
    }

    /// Stores the loaded situations, and opens the one that the URL names.
    pub(super) fn situations_came(&mut self, all: Vec<Situation>) -> Vec<Cmd> {
        self.situations = all;
        let Route::Situations { id: Some(id) } = &self.route else { return Vec::new() };
        let at = self.situations.iter().position(|situation| situation.id == *id);
        at.map_or_else(Vec::new, |at| self.choose_situation(at))
    }

    /// Opens a situation at the moment that it describes.
    pub(super) fn choose_situation(&mut self, at: usize) -> Vec<Cmd> {
        let Some(chosen) = self.situations.get(at).cloned() else { return Vec::new() };
        let had_question = self
            .run
            .situation
            .as_ref()
            .is_some_and(|situation| situation.about.is_some() || situation.rule.is_some());
        match Sim::open(chosen.plan.clone(), &chosen.journal, chosen.at) {
            Ok(sim) => {
                self.change(sim);
                self.play.zoom_s = 0;
                self.tab = if chosen.about.is_some() { Tab::Why } else { Tab::Node };
                self.run.asked = chosen.about.map(WhyQuestion::from);
                // Branches from another question would be confusing.
                if had_question || chosen.about.is_some() {
                    self.run.branches = Branches::default();
                }
                let other = chosen.beside.as_deref().and_then(Version::named);
                self.run.situation = Some(chosen);
                if other.is_some() {
                    self.stand_as(self.run.like(), other);
                }
            }
            Err(error) => self.notice = Some(Notice::error(error)),
        }
        vec![Cmd::Address(Route::Lab { run: None }.fragment())]
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::sim::{Action, HostIdx};

    use super::*;
    use crate::model::{ClockMsg, Msg, Settings, ShareScope};

    fn page(excerpt: bool) -> Page {
        Page::new(Settings { excerpt, ..Settings::default() }, 7).unwrap()
    }

    /// Shares a run in which 7002 failed over, applies `change` to the link, and returns the notice
    /// on opening it.
    fn notice_after(change: impl Fn(&mut link::Run)) -> Option<Notice> {
        let mut page = page(false);
        page.update(Msg::Went("#/lab".into()));
        page.act(Action::Kill(HostIdx(2)));
        page.update(Msg::Clock(ClockMsg::To(page.run.sim.end())));
        page.stop_at(page.now().plus_ms(12_000));
        let Opened::Whole(mut run) = link::open(&page.run.packed(ShareScope::Run)) else {
            panic!("not whole")
        };
        change(&mut run);
        let mut other = self::page(false);
        other.open_link(&link::pack(&run));
        other.notice
    }

    /// Another version of the core may give the same actions a different outcome. Changing the seed
    /// has the same effect.
    #[test]
    fn a_link_with_a_different_outcome_is_reported() {
        assert_eq!(notice_after(|_| ()), None);
        assert_eq!(notice_after(|run| run.plan.seed += 1), Some(Notice::LinkDiffers));
        // Older links have no digest to compare with.
        assert_eq!(notice_after(|run| (run.plan.seed, run.seen) = (8, None)), None);
    }

    /// An embedded page opens the Lab instead of the start story, and links to the same run in a
    /// full page.
    #[test]
    fn an_embedded_page_links_to_its_run() {
        let mut page = page(true);
        page.update(Msg::Went("#/".into()));
        assert_eq!(page.route, Route::Lab { run: None });
        let cmds = page.update(Msg::WantedInFull);
        let [Cmd::Open(part)] = cmds.as_slice() else { panic!("{cmds:?}") };
        let (query, fragment) = part.split_once('#').unwrap();
        assert_eq!(query, "?lang=en");
        let mut whole = self::page(false);
        whole.update(Msg::Went(fragment.into()));
        assert_eq!((whole.run.picture.digest, whole.notice), (page.run.picture.digest, None));
        let copied = page.update(Msg::ExcerptCopied).pop();
        assert!(
            matches!(copied, Some(Cmd::CopyExcerpt(part)) if part.starts_with("?lang=en&embed=yes#/lab?run="))
        );
    }
}
