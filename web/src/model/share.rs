//! Shares the run on the stage as a link. Other branches are included on request.
//!
//! The link of a pasted cluster contains its host names and addresses, so the reader has to confirm
//! first.

use slotscope_core::sim::{Plan, Runs};

use super::{Cmd, Notice, Page, Route};

/// Some programs truncate longer URLs.
pub(super) const LINK_MAX: usize = 2000;

/// The runs that a link includes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShareScope {
    /// The run on the stage, and the one that it is compared with.
    Run,
    /// All other runs of this page, too.
    All,
    /// The run on the stage, to be embedded in an article.
    Excerpt,
}

impl Page {
    /// The query and fragment that open this run in the reader's language.
    pub(super) fn part(&mut self, extra_query: &str) -> String {
        let run = Some(self.run.packed(ShareScope::Excerpt));
        let fragment = Route::Lab { run }.fragment();
        format!("?lang={}{extra_query}{fragment}", self.settings.lang.id())
    }

    /// Whether the link would reveal the addresses of a pasted cluster.
    pub(super) fn tells_addresses(&self, scope: ShareScope) -> bool {
        let is_pasted =
            |plan: &Plan| plan.nodes.iter().any(|node| matches!(node.runs, Runs::Known(_)));
        is_pasted(self.run.sim.world().plan())
            || self
                .run
                .carried(scope)
                .iter()
                .any(|other| other.plan.as_ref().is_some_and(is_pasted))
    }

    /// Copies a link, unless that needs confirmation.
    pub(super) fn share(&mut self, scope: ShareScope) -> Vec<Cmd> {
        if self.tells_addresses(scope) {
            self.notice = Some(Notice::TellsAddresses(scope));
            return Vec::new();
        }
        self.send(scope)
    }

    /// Copies a link without confirmation.
    pub(super) fn send(&mut self, scope: ShareScope) -> Vec<Cmd> {
        if scope == ShareScope::Excerpt {
            self.notice = Some(Notice::LinesCopied);
            return vec![Cmd::CloseNotice, Cmd::CopyExcerpt(self.part("&embed=yes"))];
        }
        let text = self.run.packed(scope);
        // A run that is too long for a URL is saved as a file.
        if text.len() > LINK_MAX {
            self.notice = Some(Notice::Saved);
            return vec![Cmd::Save("run.slotscope".into(), text)];
        }
        let carried = self.run.carried(scope).len();
        let left_out = if scope == ShareScope::All { 0 } else { self.run.branches.others.len() };
        self.notice = Some(Notice::Copied { carried, left_out });
        let link = Cmd::CopyLink(Route::Lab { run: Some(text) }.fragment());
        // A notice that offers to include the other branches does not close by itself.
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

    /// A page with six runs, each with many actions.
    fn page_with_many_runs() -> Page {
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

    /// Old runs must not make the link of the current one too long.
    #[test]
    fn a_link_holds_the_run_on_the_stage_and_others_on_request() {
        let mut page = page_with_many_runs();
        assert_eq!(page.run.branches.others.len(), 5);
        let cmds = page.update(Msg::SharePressed);
        let [Cmd::CopyLink(link)] = cmds.as_slice() else { panic!("{cmds:?}") };
        assert_eq!(page.notice, Some(Notice::Copied { carried: 0, left_out: 5 }));
        let mut other = self::page();
        other.update(Msg::Went(link.clone()));
        assert_eq!((other.run.picture.digest, other.notice), (page.run.picture.digest, None));
        assert!(other.run.branches.others.is_empty());
        // Together they are too long for a URL, so they are saved as a file.
        let cmds = page.update(Msg::Shared(ShareScope::All));
        let [Cmd::Save(_, text)] = cmds.as_slice() else { panic!("{cmds:?}") };
        assert_eq!(page.notice, Some(Notice::Saved));
        let mut other = self::page();
        other.update(Msg::FileOpened(text.clone()));
        assert_eq!(other.run.branches.others.len(), 5);
    }

    /// A link includes both runs of a comparison.
    #[test]
    fn a_link_includes_the_compared_run() {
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
