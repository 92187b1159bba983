//! The task that a lesson sets for the Lab, and whether it is done.

use std::iter;

use slotscope_core::sim::World;
use slotscope_tutorial::{Check, CheckRunner, CheckState, NextLink};

use super::{ActionGroup, Page, Route, START_STORY_ID};

/// A task for the lab.
#[derive(Debug)]
pub struct LabTask {
    /// The index of the link on the lesson's last screen, whose text describes the task.
    pub link_index: usize,
    /// Whether the goal has been reached. It is never reset.
    pub is_done: bool,
    /// The group of actions to show besides [`ActionGroup::Server`]; `None` shows all.
    pub group: Option<ActionGroup>,
    runner: Option<CheckRunner>,
}

impl LabTask {
    pub(super) fn new(at: usize, door: &NextLink) -> Self {
        let check = Check { clauses: door.goal.clone(), ..Check::default() };
        let needs = match door.tools.as_deref() {
            Some("all") => None,
            Some("network") => Some(ActionGroup::Network),
            Some("move") => Some(ActionGroup::Cluster),
            _ => Some(ActionGroup::Server),
        };
        Self {
            link_index: at,
            is_done: false,
            group: needs,
            runner: CheckRunner::new(iter::once(&check)).ok(),
        }
    }

    pub(super) fn evaluate(&mut self, world: &World) {
        let Some(runner) = self.runner.as_mut().filter(|_| !self.is_done) else { return };
        runner.observe(world);
        self.is_done = runner.checks().iter().any(|check| check.state == CheckState::Met);
    }
}

impl Page {
    /// The task, while it limits the tools of the Lab. The start story limits nothing, and neither
    /// does a lesson that is no longer loaded.
    #[must_use]
    pub fn limiting_task(&self) -> Option<&LabTask> {
        let is_from_lesson =
            self.lesson.player.as_ref().is_some_and(|player| player.lesson().id != START_STORY_ID);
        let applies = is_from_lesson && matches!(self.route, Route::Lab { .. });
        self.run.lab_task.as_ref().filter(|lab_task| applies && lab_task.group.is_some())
    }

    /// Whether this group of actions is offered.
    #[must_use]
    pub fn shows_group(&self, group: ActionGroup) -> bool {
        group == ActionGroup::Server
            || self.limiting_task().is_none_or(|lab_task| lab_task.group == Some(group))
    }

    pub(super) const fn show_all_tools(&mut self) {
        if let Some(lab_task) = &mut self.run.lab_task {
            lab_task.group = None;
        }
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::sim::{Action, HostIdx, Record};
    use slotscope_tutorial::{LinkTarget, lesson::embedded::TITLES};

    use super::*;
    use crate::model::{
        ConsoleMsg, FormMsg, LessonMsg, Msg,
        tests::{at_lesson, screen},
    };

    /// How to reach the goal of each lesson: typed lines, actions with ports, or the form that is open.
    const SOLUTIONS: &[(&str, &[&str])] = &[
        ("01", &["wall 7001"]),
        ("02", &["redis-cli -c MSET {a}x 1 {a}y 2"]),
        ("03", &["kill 7000"]),
        ("04", &["redis-cli -c -p 7002 SET cake lemon", "redis-cli -c -p 7001 GET cake"]),
        ("05", &["form"]),
        ("07", &["kill 7003"]),
        ("08", &["cut 7000 7001", "cut 7000 7002"]),
        ("10", &["kill 7001 7002"]),
        ("11", &["restart 7002"]),
        ("12", &["wall 7001"]),
        ("14", &["kill 7007", "kill 7006"]),
        ("15", &["kill 7004", "wait", "kill 7006", "kill 7001"]),
        ("16", &["kill 7001", "wait", "restart 7001", "kill 7002", "wait", "restart 7002"]),
        (
            "17",
            &[
                "redis-cli -p 7005 CONFIG SET masterauth \"\"",
                "free-disk 7002",
                "restart 7002",
                "wait",
                "redis-cli --cluster fix 127.0.0.1:7000",
            ],
        ),
        ("19", &["kill 7001"]),
        ("20", &["form"]),
        ("24", &["redis-cli -p 7002 CONFIG SET client-output-buffer-limit \"replica 1mb 0 0\""]),
        ("26", &["pause A"]),
    ];

    fn open_lab_task(id: &str) -> Page {
        let mut page = at_lesson(id, None);
        page.settings.reduced_motion = true;
        let last = page.lesson.player.as_ref().unwrap().lesson().screens.last().unwrap().clone();
        page.update(Msg::UrlChanged(format!("#/learn/{id}?at={}", last.id)));
        let link =
            last.next_links.iter().position(|link| matches!(link.to, LinkTarget::Lab(_))).unwrap();
        page.update(Msg::Lesson(LessonMsg::FollowLink(link)));
        page.update(Msg::UrlChanged("#/lab".into()));
        page
    }

    fn is_done_after(page: &mut Page, ms: u64) -> bool {
        page.pause_at(page.now().plus_ms(ms));
        page.run.lab_task.as_ref().unwrap().is_done
    }

    fn apply_step(page: &mut Page, step: &str) {
        let (word, ports) = step.split_once(' ').unwrap_or((step, ""));
        let host = |port: &str| page.run.picture.by_port(port.parse().ok()?);
        let hosts: Vec<HostIdx> = ports.split(' ').filter_map(host).collect();
        match word {
            "kill" => page.act_all(hosts.into_iter().map(Action::Kill).collect()),
            "restart" => page.act(Action::Restart(hosts[0])),
            "cut" => {
                page.act_all(vec![
                    Action::Cut(hosts[0], hosts[1]),
                    Action::Cut(hosts[1], hosts[0]),
                ]);
            }
            "free-disk" => page.act(Action::DiskFull(hosts[0], false)),
            "wait" => page.pause_at(page.now().plus_ms(15_000)),
            "wall" => {
                let others =
                    page.run.picture.present_hosts().filter(|at| !hosts.contains(at)).collect();
                page.act(Action::Partition(vec![others, hosts]));
            }
            "form" => drop(page.update(Msg::Form(FormMsg::Submit))),
            _ => drop(page.update(Msg::Console(ConsoleMsg::Run(step.into())))),
        }
    }

    #[test]
    fn every_goal_has_a_solution() {
        let has_goal = |id: &&str| {
            let page = at_lesson(id, None);
            let last = page.lesson.player.as_ref().unwrap().lesson().screens.last().unwrap();
            last.next_links.iter().any(|link| !link.goal.is_empty())
        };
        let english = TITLES.iter().filter(|(_, lang, _)| *lang == "en");
        let with_goal: Vec<&str> = english.map(|(id, ..)| *id).filter(has_goal).collect();
        assert_eq!(with_goal, SOLUTIONS.iter().map(|(id, _)| *id).collect::<Vec<_>>());
    }

    #[test]
    fn a_goal_is_reached_by_its_solution_and_not_by_waiting() {
        let mut wrong = Vec::new();
        for &(id, solution) in SOLUTIONS {
            let mut page = open_lab_task(id);
            let is_early = is_done_after(&mut page, 8000);
            solution.iter().for_each(|step| apply_step(&mut page, step));
            let is_reached = (0..40).any(|_| is_done_after(&mut page, 3000));
            wrong.extend((is_early || !is_reached).then_some((id, is_early, is_reached)));
        }
        assert_eq!(wrong, []);
    }

    #[test]
    fn slots_migrate_atomically_only_under_valkey() {
        for (id, is_atomic) in [("05", false), ("20", true)] {
            let mut page = open_lab_task(id);
            apply_step(&mut page, "form");
            assert!((0..40).any(|_| is_done_after(&mut page, 3000)), "{id}");
            let is_of_a_job =
                |record: &Record| format!("{:?}", record.what).contains("Slot migration");
            let records = page.run.sim.history().until(page.now());
            assert_eq!(records.iter().any(is_of_a_job), is_atomic, "{id}");
        }
    }

    #[test]
    fn a_task_limits_the_tools_until_all_are_requested_and_keeps_the_lesson() {
        let mut page = open_lab_task("12");
        let offered = |page: &Page| {
            ActionGroup::ALL
                .into_iter()
                .filter(|group| page.shows_group(*group))
                .collect::<Vec<_>>()
        };
        assert_eq!(offered(&page), [ActionGroup::Server, ActionGroup::Network]);
        page.update(Msg::ShowAllTools);
        assert_eq!((offered(&page), page.run.lab_task.is_some()), (ActionGroup::ALL.into(), true));
        page.update(Msg::UrlChanged("#/learn/12".into()));
        assert_eq!(screen(&page), "end");
        assert!(open_lab_task("00").limiting_task().is_none());
    }
}
