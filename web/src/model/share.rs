//! What goes into a link? The run on the stage, at its moment. Other runs that happen to be open come
//! along when somebody asks for them, and the page says how many did.
//!
//! Somebody's own cluster travels with the names and addresses of its servers, so its reader is asked
//! first.

use slotscope_core::sim::{Plan, Runs};

use super::{Cmd, Notice, Page, Route};

/// Addresses longer than this are cut by some programs.
pub(super) const LINK_MAX: usize = 2000;

/// What is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShareScope {
    /// The run on the stage, and the one that it is compared with.
    Run,
    /// All other runs of this page, too.
    All,
    /// The run on the stage, as a part of an article.
    Excerpt,
}

impl Page {
    /// The end of an address that shows this run in the language of its reader.
    pub(super) fn part(&mut self, how: &str) -> String {
        let run = Some(self.run.packed(ShareScope::Excerpt));
        let fragment = Route::Lab { run }.fragment();
        format!("?lang={}{how}{fragment}", self.settings.lang.id())
    }

    /// Whether it would tell where the servers of somebody's own cluster are.
    pub(super) fn tells_addresses(&self, what: ShareScope) -> bool {
        let own = |plan: &Plan| plan.nodes.iter().any(|node| matches!(node.runs, Runs::Known(_)));
        own(self.run.sim.world().plan())
            || self.run.carried(what).iter().any(|other| other.plan.as_ref().is_some_and(own))
    }

    /// Copies a link, unless something has to be said before.
    pub(super) fn share(&mut self, what: ShareScope) -> Vec<Cmd> {
        if self.tells_addresses(what) {
            self.notice = Some(Notice::TellsAddresses(what));
            return Vec::new();
        }
        self.send(what)
    }

    /// Copies it.
    pub(super) fn send(&mut self, what: ShareScope) -> Vec<Cmd> {
        if what == ShareScope::Excerpt {
            self.notice = Some(Notice::LinesCopied);
            return vec![Cmd::CloseNotice, Cmd::CopyExcerpt(self.part("&embed=yes"))];
        }
        let text = self.run.packed(what);
        // Longer addresses are cut by some programs: those runs travel as a file.
        if text.len() > LINK_MAX {
            self.notice = Some(Notice::Saved);
            return vec![Cmd::Save("run.slotscope".into(), text)];
        }
        let carried = self.run.carried(what).len();
        let left_out = if what == ShareScope::All { 0 } else { self.run.branches.others.len() };
        self.notice = Some(Notice::Copied { carried, left_out });
        let link = Cmd::CopyLink(Route::Lab { run: Some(text) }.fragment());
        // An offer stays until it was read.
        if left_out > 0 { vec![link] } else { vec![Cmd::CloseNotice, link] }
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::{
        sim::{Action, HostIdx},
        time::Instant,
    };

    use super::*;
    use crate::model::{Msg, Settings};

    fn page() -> Page {
        let mut page = Page::new(Settings::default(), 42).unwrap();
        page.update(Msg::Went("#/lab".into()));
        page
    }

    /// Six runs of a long session, each with a story of its own.
    fn busy() -> Page {
        let mut page = page();
        for seed in 0..6 {
            page.begin(crate::source::sim::lab_plan(seed));
            for step in 0..12 {
                page.act(Action::Command(
                    HostIdx(0),
                    ["SET", &format!("some:long:name:of:a:key:{seed}:{step}"), "value"]
                        .map(Into::into)
                        .to_vec(),
                ));
            }
        }
        page
    }

    /// Old runs do not keep the one on the stage from being sent.
    #[test]
    fn a_link_holds_the_run_on_the_stage_and_others_on_request() {
        let mut page = busy();
        assert_eq!(page.run.branches.others.len(), 5);
        let cmds = page.update(Msg::SharePressed);
        let [Cmd::CopyLink(link)] = cmds.as_slice() else { panic!("{cmds:?}") };
        assert_eq!(page.notice, Some(Notice::Copied { carried: 0, left_out: 5 }));
        let mut other = self::page();
        other.update(Msg::Went(link.clone()));
        assert_eq!((other.run.picture.digest, other.notice), (page.run.picture.digest, None));
        assert!(other.run.branches.others.is_empty());
        // All of them are too much for an address: then nothing is copied, and the page says so.
        let cmds = page.update(Msg::Shared(ShareScope::All));
        let [Cmd::Save(_, text)] = cmds.as_slice() else { panic!("{cmds:?}") };
        assert_eq!(page.notice, Some(Notice::Saved));
        let mut other = self::page();
        other.update(Msg::FileOpened(text.clone()));
        assert_eq!(other.run.branches.others.len(), 5);
    }

    /// Two runs side by side are one picture, and travel together.
    #[test]
    fn what_is_compared_travels_together() {
        let mut page = page();
        page.act(Action::Kill(HostIdx(2)));
        page.stop_at(Instant::from_millis(20_000));
        page.stop_at(Instant::from_millis(3000));
        page.act(Action::Kill(HostIdx(1)));
        let first = page.run.branches.others[0].origin.id;
        page.update(Msg::Compared(Some(first)));
        let Some(Cmd::CopyLink(link)) = page.update(Msg::SharePressed).pop() else {
            panic!("no link")
        };
        assert_eq!(page.notice, Some(Notice::Copied { carried: 1, left_out: 0 }));
        let mut other = self::page();
        other.update(Msg::Went(link));
        assert_eq!(other.run.branches.others.len(), 1);
    }
}
