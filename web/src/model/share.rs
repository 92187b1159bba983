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
}

/// What the share menu offers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ShareContent {
    /// The URL of the link. `None`: the browser's address.
    pub link: Option<String>,
    /// The URL for an iframe.
    pub embed: Option<String>,
    /// The stage as SVG.
    pub picture: Option<String>,
    /// The URLs contain the addresses of a pasted cluster.
    pub reveals_addresses: bool,
}

impl Page {
    /// The route that shows somebody else what is on the screen. The Lab pauses at the shared moment.
    pub fn shared_route(&mut self) -> Route {
        if !matches!(self.route, Route::Lab { .. }) {
            return self.position();
        }
        self.playback.playing = false;
        Route::Lab { run: Some(self.run.encode_link(ShareScope::Run)) }
    }

    /// Whether the link would reveal the addresses of a pasted cluster.
    pub(crate) fn reveals_addresses(&self, scope: ShareScope) -> bool {
        let is_pasted =
            |plan: &Plan| plan.nodes.iter().any(|node| matches!(node.runs, Runs::Known(_)));
        is_pasted(self.run.sim.world().plan())
            || self
                .run
                .shared_branches(scope)
                .iter()
                .any(|other| other.plan.as_ref().is_some_and(is_pasted))
    }

    /// Copies a link, unless that needs confirmation.
    pub(super) fn share(&mut self, scope: ShareScope) -> Vec<Cmd> {
        if self.reveals_addresses(scope) {
            self.notice = Some(Notice::RevealsAddresses(scope));
            return Vec::new();
        }
        self.share_confirmed(scope)
    }

    /// Copies a link without confirmation.
    pub(super) fn share_confirmed(&mut self, scope: ShareScope) -> Vec<Cmd> {
        let text = self.run.encode_link(scope);
        // A run that is too long for a URL is saved as a file.
        if text.len() > LINK_MAX {
            self.notice = Some(Notice::Saved);
            return vec![Cmd::Download("run.slotscope".into(), text)];
        }
        let carried = self.run.shared_branches(scope).len();
        let left_out = if scope == ShareScope::All { 0 } else { self.run.branches.others.len() };
        self.notice = Some(Notice::LinkCopied { included: carried, left_out });
        let link = Cmd::CopyLink(Route::Lab { run: Some(text) }.fragment());
        // A notice that offers to include the other branches does not close by itself.
        if left_out > 0 { vec![link] } else { vec![Cmd::CloseNoticeLater, link] }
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
        page.update(Msg::UrlChanged("#/lab".into()));
        page
    }

    /// A page with six runs, each with many actions.
    fn page_with_many_runs() -> Page {
        let mut page = page();
        for seed in 0..6 {
            page.start_run(crate::source::sim::lab_plan(seed));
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
        let cmds = page.update(Msg::Share);
        let [Cmd::CopyLink(link)] = cmds.as_slice() else { panic!("{cmds:?}") };
        assert_eq!(page.notice, Some(Notice::LinkCopied { included: 0, left_out: 5 }));
        let mut other = self::page();
        other.update(Msg::UrlChanged(link.clone()));
        assert_eq!((other.run.picture.digest, other.notice), (page.run.picture.digest, None));
        assert!(other.run.branches.others.is_empty());
        // Together they are too long for a URL, so they are saved as a file.
        let cmds = page.update(Msg::ShareConfirmed(ShareScope::All));
        let [Cmd::Download(_, text)] = cmds.as_slice() else { panic!("{cmds:?}") };
        assert_eq!(page.notice, Some(Notice::Saved));
        let mut other = self::page();
        other.update(Msg::ImportRun(text.clone()));
        assert_eq!(other.run.branches.others.len(), 5);
    }

    /// A link includes both runs of a comparison.
    #[test]
    fn a_link_includes_the_compared_run() {
        let mut page = page();
        page.act(Action::Kill(HostIdx(2)));
        page.pause_at(Instant::from_millis(20_000));
        page.pause_at(Instant::from_millis(3000));
        page.act(Action::Kill(HostIdx(1)));
        let first = page.run.branches.others[0].origin.id;
        page.update(Msg::CompareBranch(Some(first)));
        let Some(Cmd::CopyLink(link)) = page.update(Msg::Share).pop() else { panic!("no link") };
        assert_eq!(page.notice, Some(Notice::LinkCopied { included: 1, left_out: 0 }));
        let mut other = self::page();
        other.update(Msg::UrlChanged(link));
        assert_eq!(other.run.branches.others.len(), 1);
    }
}
