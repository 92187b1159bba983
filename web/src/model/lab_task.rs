//! The task that a lesson sets for the Lab, and whether it is done.

use std::iter;

use slotscope_core::sim::World;
use slotscope_tutorial::{Check, CheckState, NextLink, Runner};

use super::{Group, Page, Route, STORY};

/// A task for the lab.
#[derive(Debug)]
pub struct LabTask {
    /// The door of the last screen that led there: its words say what to try.
    pub door: usize,
    /// Done once, it stays done.
    pub is_done: bool,
    /// The tools that it needs beside those for one server; `None` once all are shown.
    pub needs: Option<Group>,
    /// Whether the console is among them.
    pub types: bool,
    watch: Option<Runner>,
}

impl LabTask {
    pub(super) fn of(at: usize, door: &NextLink) -> Self {
        let check = Check { clauses: door.done.clone(), ..Check::default() };
        let needs = match door.opens.as_deref() {
            Some("all") => None,
            Some("network") => Some(Group::Network),
            Some("move") => Some(Group::Cluster),
            _ => Some(Group::Server),
        };
        let types = door.opens.as_deref() == Some("commands");
        Self { door: at, is_done: false, needs, types, watch: Runner::new(iter::once(&check)).ok() }
    }

    pub(super) fn look(&mut self, world: &World) {
        let Some(watch) = self.watch.as_mut().filter(|_| !self.is_done) else { return };
        watch.observe(world);
        self.is_done = watch.checks().iter().any(|check| check.state == CheckState::Met);
    }
}

impl Page {
    /// The lab task, while the lab shows only the tools that it needs. Whoever comes from the start story, or no
    /// longer sees a lesson's words, gets all of them.
    #[must_use]
    pub fn focus(&self) -> Option<&LabTask> {
        let is_sent = self.lesson.player.as_ref().is_some_and(|player| player.lesson().id != STORY);
        let is_here = is_sent && matches!(self.route, Route::Lab { .. });
        self.run.lab_task.as_ref().filter(|lab_task| is_here && lab_task.needs.is_some())
    }

    /// Whether this group of powers is offered.
    #[must_use]
    pub fn shows_group(&self, group: Group) -> bool {
        group == Group::Server || self.focus().is_none_or(|lab_task| lab_task.needs == Some(group))
    }

    pub(super) const fn show_all_tools(&mut self) {
        if let Some(lab_task) = &mut self.run.lab_task {
            lab_task.needs = None;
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
    const WAYS: &[(&str, &[&str])] = &[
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
    ];

    fn through_door(id: &str) -> Page {
        let mut page = at_lesson(id, None);
        page.settings.still = true;
        let last = page.lesson.player.as_ref().unwrap().lesson().screens.last().unwrap().clone();
        page.update(Msg::Went(format!("#/learn/{id}?at={}", last.id)));
        let door =
            last.doors.iter().position(|door| matches!(door.to, LinkTarget::Lab(_))).unwrap();
        page.update(Msg::Lesson(LessonMsg::Door(door)));
        page.update(Msg::Went("#/lab".into()));
        page
    }

    fn is_done_after(page: &mut Page, ms: u64) -> bool {
        page.stop_at(page.now().plus_ms(ms));
        page.run.lab_task.as_ref().unwrap().is_done
    }

    fn take(page: &mut Page, step: &str) {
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
            "wait" => page.stop_at(page.now().plus_ms(15_000)),
            "wall" => {
                let others = page.run.picture.here().filter(|at| !hosts.contains(at)).collect();
                page.act(Action::Partition(vec![others, hosts]));
            }
            "form" => drop(page.update(Msg::Form(FormMsg::Done))),
            _ => drop(page.update(Msg::Console(ConsoleMsg::Ready(step.into())))),
        }
    }

    #[test]
    fn every_goal_has_a_way() {
        let has_goal = |id: &&str| {
            let page = at_lesson(id, None);
            let last = page.lesson.player.as_ref().unwrap().lesson().screens.last().unwrap();
            last.doors.iter().any(|door| !door.done.is_empty())
        };
        let english = TITLES.iter().filter(|(_, lang, _)| *lang == "en");
        let with_goal: Vec<&str> = english.map(|(id, ..)| *id).filter(has_goal).collect();
        assert_eq!(with_goal, WAYS.iter().map(|(id, _)| *id).collect::<Vec<_>>());
    }

    #[test]
    fn a_goal_is_not_reached_by_waiting_but_by_what_its_door_says() {
        let mut wrong = Vec::new();
        for &(id, way) in WAYS {
            let mut page = through_door(id);
            let is_early = is_done_after(&mut page, 8000);
            way.iter().for_each(|step| take(&mut page, step));
            let is_reached = (0..40).any(|_| is_done_after(&mut page, 3000));
            wrong.extend((is_early || !is_reached).then_some((id, is_early, is_reached)));
        }
        assert_eq!(wrong, []);
    }

    #[test]
    fn slots_move_at_once_only_where_the_cluster_is_like_valkey() {
        for (id, is_at_once) in [("05", false), ("20", true)] {
            let mut page = through_door(id);
            take(&mut page, "form");
            assert!((0..40).any(|_| is_done_after(&mut page, 3000)), "{id}");
            let is_of_a_job =
                |record: &Record| format!("{:?}", record.what).contains("Slot migration");
            let records = page.run.sim.history().until(page.now());
            assert_eq!(records.iter().any(is_of_a_job), is_at_once, "{id}");
        }
    }

    #[test]
    fn a_door_opens_its_tools_until_all_are_asked_for_and_leads_back() {
        let mut page = through_door("12");
        let offered = |page: &Page| {
            Group::ALL.into_iter().filter(|it| page.shows_group(*it)).collect::<Vec<_>>()
        };
        assert_eq!(offered(&page), [Group::Server, Group::Network]);
        page.update(Msg::AllToolsWanted);
        assert_eq!((offered(&page), page.run.lab_task.is_some()), (Group::ALL.into(), true));
        page.update(Msg::Went("#/learn/12".into()));
        assert_eq!(screen(&page), "end");
        assert!(through_door("00").focus().is_none());
    }
}
