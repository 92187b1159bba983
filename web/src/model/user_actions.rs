//! What the user does to the cluster: selects a server, uses a tool, fills in a form.

use slotscope_core::sim::{Action, HostIdx, Plan};

use super::{
    Form, FormKind, FormMsg, Page, QuickAction, SETTINGS, Side, Tool, WhyQuestion,
    lab::{Goal, LabAction, Operation, Step},
    lab_actions::Outcome,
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
                self.toggle_link(from, host);
            }
            // A second click on the same node does not complete the link.
            Tool::Link(_) => {}
            Tool::PickNode(action) => {
                let action = *action;
                self.run.tool = Tool::None;
                self.run.selected = Some(host);
                self.apply_quick_action(action);
                self.lab.focus_panel();
            }
            Tool::None => {
                self.run.selected = if self.run.selected == Some(host) { None } else { Some(host) };
                // The results were about another node. A lost write stays, so that it can be rescued.
                self.run.operations.retain(Operation::needs_attention);
                self.run.question.take_if(|card| !matches!(card, WhyQuestion::LostWrite(..)));
                self.run.form = None;
            }
        }
    }

    fn toggle_link(&mut self, a: HostIdx, b: HostIdx) {
        self.run.tool = Tool::None;
        let (name, actions) =
            if self.run.picture.cuts.iter().any(|cut| [(a, b), (b, a)].contains(cut)) {
                ("link-join", vec![Action::Join(a, b), Action::Join(b, a)])
            } else {
                ("link", vec![Action::Cut(a, b), Action::Cut(b, a)])
            };
        self.start_operation(name, self.ports(&[a, b]), Ok(vec![Step::Apply(actions)]));
        self.lab.focus_panel();
    }

    pub(super) fn confirm_partition(&mut self) {
        let Some(mut groups) = self.run.tool.groups() else { return };
        self.run.tool = Tool::None;
        let cut_off = self.ports(&groups[1]).join(", ");
        if self.route.shows_all() {
            self.run.selected = groups[1].first().copied();
        }
        // Applications are in the first group.
        if core::mem::take(&mut self.lab.cuts_off_apps) {
            groups.reverse();
        }
        let step = Step::Apply(vec![Action::Partition(groups)]);
        self.start_operation("wall", vec![cut_off], Ok(vec![step]));
        self.lab.focus_panel();
    }

    fn ports(&self, hosts: &[HostIdx]) -> Vec<String> {
        hosts.iter().map(|host| self.run.picture.port(*host).to_string()).collect()
    }

    pub(super) fn dismiss(&mut self) {
        if self.overlay.is_some() {
            self.overlay = None;
        } else if self.lab.menu.is_some() {
            self.cancel_input();
            self.lab.close_menu();
        } else if self.run.tool != Tool::None || self.run.form.is_some() {
            self.cancel_input();
            self.lab.focus_actions();
        } else if self.run.question.take().is_some() {
            self.lab.focus_actions();
        } else {
            self.run.selected = None;
        }
    }

    pub(super) fn apply_quick_action(&mut self, action: QuickAction) {
        self.apply_to(action, self.run.selected);
    }

    /// Applies an action. If it needs a server and `host` is `None`, the user is asked for one.
    pub(super) fn apply_to(&mut self, action: QuickAction, host: Option<HostIdx>) {
        use QuickAction as Q;
        let run = &self.run;
        let node = host.and_then(|host| run.scene.node(host)).filter(|node| !node.is_removed);
        let host = node.map(|node| node.host);
        let mut args = self.ports(host.as_slice());
        let apply = |action| Step::Apply(vec![action]);
        let steps = match (action, host) {
            (Q::Undo, _) => return self.undo(),
            (Q::Redo, _) => return self.redo(),
            (Q::Stop, _) => return self.stop_manager(),
            (Q::Partition, _) => return self.toggle_partition_tool(),
            (Q::Link, Some(host)) => return self.run.tool = Tool::Link(host),
            (Q::Kill, Some(host)) => vec![apply(Action::Kill(host))],
            (Q::Restart, Some(host)) => {
                vec![apply(Action::Restart(host)), Step::Await(Goal::Running(host))]
            }
            (Q::Freeze, Some(host)) if node.is_some_and(|it| it.frozen) => {
                vec![apply(Action::Thaw(host))]
            }
            (Q::Freeze, Some(host)) => vec![apply(Action::Freeze(host))],
            (Q::FillDisk, Some(host)) => vec![apply(Action::DiskFull(host, true))],
            (Q::FreeDisk, Some(host)) => vec![apply(Action::DiskFull(host, false))],
            (Q::Remove, Some(host)) => vec![apply(Action::Remove(host))],
            (Q::Join, Some(host)) => run.join_steps(run.picture.port(host), ""),
            (
                Q::Link
                | Q::Kill
                | Q::Restart
                | Q::Freeze
                | Q::FillDisk
                | Q::FreeDisk
                | Q::Remove
                | Q::Join,
                None,
            ) => {
                return self.run.tool = Tool::PickNode(action);
            }
            (Q::Heal, _) => vec![apply(Action::Heal)],
            (Q::Create, _) => vec![run.create_step()],
            (Q::Rebalance, _) => vec![run.rebalance_step()],
            (Q::Fix, _) => vec![Step::manage(&format!("fix {}", run.entry_address()))],
            (Q::AddShard, _) => {
                let (master, replica) = (run.next_port(), run.next_port().saturating_add(1));
                args = vec![master.to_string(), replica.to_string()];
                run.add_shard_steps(master, replica)
            }
            (Q::RestartAll, _) => {
                let all = || run.picture.present_hosts();
                vec![Step::Apply(
                    all().map(Action::Kill).chain(all().map(Action::Restart)).collect(),
                )]
            }
            (Q::StopApp, _) => {
                let last = run.picture.ledgers.iter().rposition(|app| !app.over);
                last.and_then(|app| app.try_into().ok())
                    .map(Action::AppEnds)
                    .map(apply)
                    .into_iter()
                    .collect()
            }
        };
        let steps = run.obstacle(LabAction::Quick(action), host).map_or(Ok(steps), Err);
        self.start_operation(action.id(node), args, steps);
        if action == Q::Remove {
            self.run.selected = None;
        }
    }

    fn toggle_partition_tool(&mut self) {
        let running = self.run.selected.filter(|host| self.run.picture.is_up(*host));
        let side = |host| if running == Some(host) { Side::Far } else { Side::Near };
        self.run.tool = match self.run.tool {
            Tool::Partition(_) => Tool::None,
            Tool::None | Tool::Link(_) | Tool::PickNode(_) => {
                Tool::Partition(self.run.picture.all_hosts().map(side).collect())
            }
        };
    }

    fn undo(&mut self) {
        let run = &mut self.run;
        run.save_card();
        // The steps of one operation are undone together.
        let last_change =
            run.sim.world().operations().iter().rfind(|it| it.operation.is_mutating());
        if let [.., operation] = run.operations.as_slice()
            && let Some((first, last)) = operation.acted
            && first < last.min(run.sim.now())
            && last_change.is_some_and(|change| change.at <= last)
        {
            run.sim.seek(first);
        }
        if run.branches.undo(&mut run.sim) {
            run.invalidate_card();
            self.playback.playing = false;
            self.after_seek();
        }
    }

    fn redo(&mut self) {
        if self.run.branches.redo(&mut self.run.sim) {
            self.run.question = self.run.cards.get(&self.run.branches.current.id).copied();
            self.after_seek();
            self.lab.focus = Some("action-undo".into());
        }
    }

    pub(super) fn update_form(&mut self, msg: FormMsg) {
        match msg {
            FormMsg::Open(kind) => self.run.form = Some(Form::new(kind, self)),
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
            FormMsg::Submit => self.submit_form(),
        }
    }

    fn submit_form(&mut self) {
        // A form with a problem stays open, and already shows it.
        let Some(Ok(outcome)) = self.run.form.as_ref().map(|form| form.outcome(self)) else {
            return;
        };
        let Some(Form { kind, mut values }) = self.run.form.take() else { return };
        self.lab.focus_panel();
        let steps = match outcome {
            Outcome::Steps(steps) => steps,
            Outcome::StepsInNewRun(plan, steps) => {
                self.start_chosen_run(plan);
                steps
            }
            Outcome::NewCluster(masters, replicas) => {
                return self.start_sized_run(masters, replicas);
            }
            Outcome::PastedCluster(nodes) => {
                let seed = self.run.sim.world().plan().seed;
                return self.start_chosen_run(Plan { nodes, ..lab_plan(seed) });
            }
            Outcome::DisableRule(guard) => {
                let Some(id) = self.branch_without_rule(&guard) else { return };
                self.go_to_branch(id);
                Vec::new()
            }
        };
        // The menu would cover the servers and the new figure.
        if matches!(kind, FormKind::Named(_)) && !self.settings.narrow {
            (self.lab.menu, self.lab.is_panel_in_menu) = (None, false);
        }
        if let FormKind::Setting(at) = kind {
            values.extend(SETTINGS.get(at).map(|(name, _)| (*name).to_owned()));
        }
        self.start_operation(kind.id(), values, Ok(steps));
    }

    pub(super) fn start_sized_run(&mut self, masters: u16, replicas: u16) {
        self.start_chosen_run(sized_lab_plan(self.run.sim.world().plan().seed, masters, replicas));
    }

    fn start_chosen_run(&mut self, plan: Plan) {
        let servers = plan.nodes.len().to_string();
        self.notice = None;
        self.start_run(plan);
        self.lab.close_menu();
        if self.notice.is_none() {
            self.start_operation(FormKind::Size.id(), vec![servers], Ok(Vec::new()));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{ClockMsg, Cmd, ConsoleMsg, Msg, Notice, Settings, ShareScope};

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
        assert_eq!(page.run.selected, Some(host));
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
