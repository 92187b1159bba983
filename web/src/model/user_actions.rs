//! What the user does to the cluster: selects a server, uses a tool, fills in a form.

use slotscope_core::sim::{Action, HostIdx, Plan};

use super::{
    Cmd, Form, FormKind, FormMsg, Notice, Page, QuickAction, Side, Tool,
    lab_actions::{self, ActionGroup},
    quick_actions::address,
};
use crate::source::sim::{lab_plan, sized_lab_plan};

impl Page {
    pub(super) fn on_node_clicked(&mut self, host: HostIdx) {
        match &mut self.run.tool {
            Tool::Partition(sides) => {
                if let Some(side) = sides.get_mut(usize::from(host.0)) {
                    *side = match side {
                        Side::Near => Side::Far,
                        Side::Far => Side::Near,
                    };
                }
            }
            Tool::Link(from) if *from != host => {
                let from = *from;
                self.run.tool = Tool::None;
                let cut =
                    |pair: &(HostIdx, HostIdx)| *pair == (from, host) || *pair == (host, from);
                if self.run.picture.cuts.iter().any(cut) {
                    self.act(Action::Join(from, host));
                    self.act(Action::Join(host, from));
                } else {
                    self.act(Action::Cut(from, host));
                    self.act(Action::Cut(host, from));
                }
                // In a lesson, the next link starts at the next node that is clicked.
                if !self.route.shows_all() {
                    self.run.selected = None;
                }
            }
            // A second click on the same node does not complete the link.
            Tool::Link(_) => {}
            Tool::PickNode(QuickAction::Link) => {
                self.run.tool = Tool::Link(host);
                self.run.selected = Some(host);
            }
            Tool::PickNode(action) => {
                let action = *action;
                self.run.tool = Tool::None;
                self.run.selected = Some(host);
                self.apply_quick_action(action);
            }
            Tool::None => {
                self.run.selected = if self.run.selected == Some(host) { None } else { Some(host) };
                // The displayed command was for another node.
                self.run.equivalent_commands.clear();
                // Show the actions for the selected node.
                self.group = ActionGroup::Server;
                self.run.form = None;
            }
        }
    }

    pub(super) fn dismiss(&mut self) {
        if self.overlay.is_some() {
            self.overlay = None;
        } else if self.run.tool != Tool::None {
            self.run.tool = Tool::None;
        } else if self.run.form.is_some() {
            self.run.form = None;
        } else {
            self.run.selected = None;
        }
    }

    pub(super) fn apply_quick_action(&mut self, action: QuickAction) {
        let machine = |p: &Self, h: HostIdx| p.run.picture.hosts.get(usize::from(h.0)).cloned();
        let chosen = self.run.selected.and_then(|h| machine(self, h).map(|state| (h, state)));
        match (action, chosen) {
            (QuickAction::Kill, Some((host, state))) if state.up => self.act(Action::Kill(host)),
            (QuickAction::Restart, Some((host, state))) if !state.up => {
                self.act(Action::Restart(host));
            }
            (QuickAction::Freeze, Some((host, state))) if state.up => {
                self.act(if state.frozen { Action::Thaw(host) } else { Action::Freeze(host) });
            }
            (QuickAction::FreeDisk, Some((host, _))) => self.act(Action::DiskFull(host, false)),
            (QuickAction::Partition, _) => {
                self.run.tool = match self.run.tool {
                    Tool::Partition(_) => Tool::None,
                    Tool::None | Tool::Link(_) | Tool::PickNode(_) => {
                        let mut sides = vec![Side::Near; self.run.picture.hosts.len()];
                        if let Some(side) =
                            self.run.selected.and_then(|h| sides.get_mut(usize::from(h.0)))
                        {
                            *side = Side::Far;
                        }
                        Tool::Partition(sides)
                    }
                };
            }
            (QuickAction::Heal, _) => self.act(Action::Heal),
            (QuickAction::Undo, _) => {
                self.run.save_card();
                if self.run.branches.undo(&mut self.run.sim) {
                    self.run.invalidate_card();
                    self.playback.playing = false;
                    self.run.equivalent_commands.clear();
                    self.after_seek();
                }
            }
            (QuickAction::Redo, _) => {
                if self.run.branches.redo(&mut self.run.sim) {
                    self.run.question = self.run.cards.get(&self.run.branches.current.id).copied();
                    self.after_seek();
                }
            }
            (QuickAction::Create, _) => {
                let up = self.run.picture.present_hosts().filter(|at| self.run.picture.is_up(*at));
                let all: Vec<String> = up.map(|at| address(self.run.picture.port(at))).collect();
                let replicas = if all.len() < 6 { "0" } else { "1" };
                let mut args = vec!["create".to_owned()];
                args.extend(all);
                args.extend(["--cluster-replicas", replicas, "--cluster-yes"].map(Into::into));
                self.run_manager(args);
            }
            (QuickAction::Rebalance, _) => {
                let entry = self.run.picture.present_hosts().find(|at| self.run.picture.is_up(*at));
                let entry = entry.map_or(7000, |at| self.run.picture.port(at));
                let args = ["rebalance", &address(entry), "--cluster-use-empty-masters"];
                self.run_manager(args.map(Into::into).to_vec());
            }
            (QuickAction::RestartAll, _) => {
                let all: Vec<HostIdx> = self.run.picture.present_hosts().collect();
                let kills = all.iter().map(|at| Action::Kill(*at));
                self.act_all(kills.chain(all.iter().map(|at| Action::Restart(*at))).collect());
            }
            (QuickAction::Remove, Some((host, _))) => {
                self.act(Action::Remove(host));
                self.run.selected = None;
            }
            (QuickAction::StopApp, _) => {
                if let Some(last) = self.run.picture.ledgers.iter().rposition(|app| !app.over) {
                    self.act(Action::AppEnds(u16::try_from(last).unwrap_or(u16::MAX)));
                }
            }
            // The selected node is one end of the link.
            (QuickAction::Link, Some((host, _))) => self.run.tool = Tool::Link(host),
            (QuickAction::Kill | QuickAction::Freeze | QuickAction::Link, None) => {
                self.run.selected = None;
                self.run.tool = Tool::PickNode(action);
            }
            (
                QuickAction::Remove
                | QuickAction::Kill
                | QuickAction::Restart
                | QuickAction::Freeze
                | QuickAction::FreeDisk,
                _,
            ) => {}
        }
    }

    /// Starts the cluster manager, and playback, because the manager needs time to pass.
    pub(super) fn run_manager(&mut self, args: Vec<String>) {
        self.act(Action::Manage(args));
        self.playback.playing = true;
    }

    pub(super) fn update_form(&mut self, msg: FormMsg) {
        match msg {
            FormMsg::Open(kind) => {
                self.run.form = Some(Form::new(kind, self));
                if kind == FormKind::PastedCluster {
                    self.deferred.push(Cmd::FocusConsole);
                }
            }
            FormMsg::SetField(at, value) => {
                let Some(form) = &mut self.run.form else { return };
                if form.kind == FormKind::PastedCluster {
                    // Keep the text when the form closes: fetching it again takes effort.
                    self.pasted_nodes.clone_from(&value);
                }
                if let Some(field) = form.values.get_mut(at) {
                    *field = value;
                }
            }
            FormMsg::Submit => {
                let Some(form) = self.run.form.take() else { return };
                match form.outcome(self) {
                    lab_actions::Outcome::Apply(actions) => {
                        // The manager's work takes time.
                        let manages = actions.iter().any(|a| matches!(a, Action::Manage(_)));
                        self.act_all(actions);
                        self.playback.playing |= manages;
                    }
                    lab_actions::Outcome::NewCluster(masters, replicas) => {
                        let seed = self.run.sim.world().plan().seed;
                        self.start_run(sized_lab_plan(seed, masters, replicas));
                    }
                    lab_actions::Outcome::PastedCluster(nodes) => {
                        let seed = self.run.sim.world().plan().seed;
                        self.start_run(Plan { nodes, ..lab_plan(seed) });
                    }
                    lab_actions::Outcome::DisableRule(guard) => {
                        if let Some(id) = self.branch_without_rule(&guard) {
                            self.go_to_branch(id);
                        }
                    }
                    lab_actions::Outcome::Invalid => {
                        // Errors in a pasted text are shown below its field.
                        self.notice =
                            (form.kind != FormKind::PastedCluster).then_some(Notice::InvalidForm);
                        self.run.form = Some(form);
                    }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{ClockMsg, ConsoleMsg, Msg, Settings, ShareScope};

    /// A pasted cluster can be simulated, failed over and shared.
    #[test]
    fn a_pasted_cluster_fails_over_and_can_be_shared() {
        const NODES: &str = include_str!("../../../core/tests/cluster-nodes/redis-8.2-hosts.txt");
        let mut page = Page::new(Settings::default(), 42).unwrap();
        page.update(Msg::UrlChanged("#/lab".into()));
        let before = page.run.picture.digest;
        let paste = |page: &mut Page, text: &str| {
            page.update(Msg::Form(FormMsg::Open(FormKind::PastedCluster)));
            page.update(Msg::Form(FormMsg::SetField(0, text.into())));
            page.update(Msg::Form(FormMsg::Submit));
        };
        // Invalid text changes nothing, and stays in the form to be corrected.
        paste(&mut page, &NODES[..NODES.len() / 2]);
        assert_eq!((page.run.picture.digest, &page.notice), (before, &None));
        assert_eq!(page.run.form.as_ref().unwrap().values[0], NODES[..NODES.len() / 2]);
        paste(&mut page, NODES);
        assert!(page.run.form.is_none());
        assert_eq!((page.run.scene.voters, page.run.scene.served), (3, 16_384));
        let host = page.run.picture.by_port(7001).unwrap();
        assert_eq!(
            page.run.picture.hosts[usize::from(host.0)].runs.own_name(),
            Some("127.0.82.12")
        );
        assert!(page.run.picture.ids.contains_key(&NODES[..40].parse().unwrap()));
        // Commands from a runbook use the real address.
        let line = "redis-cli -h 127.0.82.12 -p 6379 PING";
        page.update(Msg::Console(ConsoleMsg::Run(line.into())));
        assert_eq!((page.run.selected, page.console.error), (Some(host), None));
        page.act(Action::Kill(host));
        page.update(Msg::Clock(ClockMsg::To(page.run.sim.end())));
        page.pause_at(page.now().plus_ms(12_000));
        assert_eq!(page.run.scene.served, 16_384, "nobody took over");
        // The reader is warned about the addresses before anything is copied.
        assert_eq!(page.update(Msg::Share), []);
        assert_eq!(page.notice, Some(Notice::RevealsAddresses(ShareScope::Run)));
        let Some(Cmd::CopyLink(link)) = page.update(Msg::ShareConfirmed(ShareScope::Run)).pop()
        else {
            panic!("no link")
        };
        let mut other = Page::new(Settings::default(), 1).unwrap();
        other.update(Msg::UrlChanged(link));
        assert_eq!((other.run.picture.digest, other.notice), (page.run.picture.digest, None));
        // A restart keeps the pasted cluster and its text.
        page.update(Msg::Restart);
        assert!(
            page.run.picture.is_up(host)
                && page.run.picture.ids.contains_key(&NODES[..40].parse().unwrap())
        );
        page.update(Msg::Form(FormMsg::Open(FormKind::PastedCluster)));
        assert_eq!(page.run.form.unwrap().values[0], NODES);
    }

    /// Thirty servers with their names still fit into a URL.
    #[test]
    fn a_large_cluster_fits_into_a_link() {
        const NODES: &str = include_str!("../../../core/tests/cluster-nodes/redis-7.0-thirty.txt");
        let mut page = Page::new(Settings::default(), 42).unwrap();
        page.update(Msg::UrlChanged("#/lab".into()));
        page.update(Msg::Form(FormMsg::Open(FormKind::PastedCluster)));
        page.update(Msg::Form(FormMsg::SetField(0, NODES.into())));
        page.update(Msg::Form(FormMsg::Submit));
        page.act(Action::Kill(HostIdx(0)));
        assert!(matches!(
            page.update(Msg::ShareConfirmed(ShareScope::Run)).pop(),
            Some(Cmd::CopyLink(_))
        ));
    }
}
