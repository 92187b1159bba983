//! A drill while it runs: its servers, its clock, and the faults of its plan, each at its time.

use std::{
    sync::{Arc, Mutex},
    thread,
    time::{self, Duration},
};

use anyhow::{Context as _, Result, bail, ensure};
use slotscope_core::{
    client::Value,
    sim::{Action, AppPlan, FaultEffect, HostIdx, WorkloadOptions},
    time::Instant,
};
use slotscope_tutorial::drill::{Drill, clock};

use super::{
    app,
    clock::Clock,
    dialect::Dialect,
    fast_forward::{self, FastForward},
    held,
    ledger::Ledger,
    link_faults::{self, CutLinks},
    replay::Typed,
    servers::Servers,
    survey::{ServerStatus, Survey},
};
use crate::{
    platform::process::{pause, resume},
    processes::{
        instance::{Instance, LOOK_AGAIN, control},
        ownership::Process,
    },
};

/// New servers have so long to find each other.
const READY_PATIENCE: Duration = Duration::from_secs(90);
/// How often it is looked whether a fault is due.
const TICK: Duration = Duration::from_millis(20);

/// What all threads of a drill share. Nobody takes one of its locks while holding another.
#[derive(Debug)]
pub(super) struct RealDrill {
    pub drill: Drill,
    pub servers: Arc<Servers>,
    pub dialect: Dialect,
    pub clock: Clock,
    pub survey: Mutex<Survey>,
    pub pace: Mutex<FastForward>,
    pub lines: Mutex<CutLinks>,
    pub ledger: Mutex<Ledger>,
    pub state: Mutex<State>,
}

/// How far the drill has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Phase {
    #[default]
    Open,
    /// The person has left: tools are not answered any more.
    Closed,
    Over,
}

/// What has been done so far.
#[derive(Debug, Default)]
pub(super) struct State {
    pub phase: Phase,
    /// The first fault of the script that is not done.
    next_fault: usize,
    /// Why one could not be dealt.
    failure: Option<String>,
    pub stopped_jobs: Vec<String>,
    /// The servers that were started since the alert.
    pub started: Vec<u16>,
    pub typed: Vec<Typed>,
    pub hints: usize,
}

impl RealDrill {
    /// Starts the servers, waits until they are a cluster, and lets the plan begin.
    pub(super) fn fall(drill: Drill, servers: Arc<Servers>) -> Result<Arc<Self>> {
        servers.places.iter().try_for_each(|place| servers.spawn(place))?;
        servers.places.iter().try_for_each(|place| servers.await_answer(place))?;
        let (mut survey, begun) = (Survey::default(), time::Instant::now());
        while !fast_forward::is_whole(
            &servers.places.iter().map(|it| survey.look(it)).collect::<Vec<_>>(),
        ) {
            ensure!(begun.elapsed() < READY_PATIENCE, drill.words.say("real-no-cluster"));
            thread::sleep(2 * LOOK_AGAIN);
        }
        let mut ask = |words: &[&str]| survey.ask(&servers.places[0], words).unwrap_or(Value::Null);
        let dialect = Dialect::of(&ask(&["COMMAND"]), &ask(&["CONFIG", "GET", "*"]));
        let real_drill = Arc::new(Self {
            drill,
            servers,
            dialect,
            clock: Clock::start(),
            survey: Mutex::new(survey),
            pace: Mutex::new(FastForward::new()),
            lines: Mutex::default(),
            ledger: Mutex::default(),
            state: Mutex::default(),
        });
        for client in &real_drill.drill.script.plan.clients {
            app::start(&real_drill, AppPlan::of(*client), WorkloadOptions::default());
        }
        let own = Arc::clone(&real_drill);
        thread::spawn(move || own.deal_faults());
        Ok(real_drill)
    }

    fn deal_faults(self: &Arc<Self>) {
        for (n, fault) in self.drill.script.faults.iter().enumerate() {
            while self.clock.now() < fault.at && !self.is_over() {
                thread::sleep(TICK);
            }
            if self.is_over() {
                return;
            }
            // A pass of a job that has begun is finished: nothing stays frozen.
            let is_stopped =
                fault.job.as_ref().is_some_and(|job| held(&self.state).stopped_jobs.contains(job));
            let done = if is_stopped && fault.action.care() != FaultEffect::Mends {
                Ok(())
            } else {
                self.act(&fault.action)
            };
            let mut state = held(&self.state);
            if let Err(why) = done {
                state.failure.get_or_insert(format!("{}: {why:#}", clock(fault.at)));
            }
            state.next_fault = n + 1;
        }
    }

    /// When the next fault comes, or came if it is still being dealt.
    pub(super) fn next_fault_at(&self) -> Instant {
        let next = held(&self.state).next_fault;
        self.drill.script.faults.get(next).map_or(Instant::NEVER, |fault| fault.at)
    }

    /// An alert whose cause could not be brought about would be a lie.
    pub(super) fn went_as_planned(&self) -> Result<()> {
        match &held(&self.state).failure {
            Some(why) => bail!(self.drill.words.with("real-fault-failed", &[("why", why)])),
            None => Ok(()),
        }
    }

    /// Does to processes what a world does to its machines.
    pub(super) fn act(self: &Arc<Self>, action: &Action) -> Result<()> {
        let line = |one, other| link_faults::pair(&self.drill.script.plan, one, other);
        match action {
            Action::Kill(host) => self.servers.kill(self.place(*host))?,
            Action::Restart(host) if self.place(*host).pid().is_some() => return Ok(()),
            Action::Restart(host) => self.start(self.place(*host))?,
            Action::Freeze(host) | Action::Thaw(host) => {
                match (action, self.place(*host).process()) {
                    (Action::Freeze(_), Process::Runs(pid)) => control(pid, pause)?,
                    (Action::Thaw(_), Process::Paused(pid)) => control(pid, resume)?,
                    _ => return Ok(()),
                }
            }
            Action::Command(host, words) => self.command(self.place(*host), words)?,
            Action::Cut(one, other) => {
                let (master, replica) = line(*one, *other).context("no replica's line")?;
                held(&self.lines).cut(self.place(master), self.place(replica))?;
            }
            Action::Join(one, other) => {
                let Some((_, replica)) = line(*one, *other) else { return Ok(()) };
                held(&self.lines).mend(Some(self.place(replica).port));
            }
            Action::Heal => held(&self.lines).mend(None),
            Action::App(plan) => app::start(self, plan.clone(), WorkloadOptions::default()),
            Action::AppWith(plan, habits) => app::start(self, plan.clone(), *habits),
            // `requirements` has sent such a drill to a world.
            other => bail!("{other:?}"),
        }
        self.stir();
        Ok(())
    }

    /// What it answers does not matter, as in a world: a job asks whether it is welcome or not.
    fn command(&self, place: &Instance, words: &[String]) -> Result<()> {
        if !matches!(place.process(), Process::Runs(_)) {
            return Ok(());
        }
        let named = |word: &String| {
            let host = word.strip_prefix("@n").and_then(|n| n.parse::<usize>().ok());
            let id =
                host.and_then(|host| held(&self.survey).look(self.servers.places.get(host)?).id);
            id.map_or_else(|| word.clone(), |id| id.to_string())
        };
        let words: Vec<String> = words.iter().map(named).collect();
        let mut server = place.door().open()?;
        // After `SHUTDOWN` there is no answer.
        drop(server.ask(&words));
        held(&self.survey).overhear(&words);
        Ok(())
    }

    /// Starts a server that does not run.
    pub(super) fn start(&self, place: &Instance) -> Result<()> {
        self.servers.start(place)?;
        if self.clock.now() >= self.drill.script.open {
            held(&self.state).started.push(place.port);
        }
        Ok(())
    }

    fn place(&self, host: HostIdx) -> &Instance {
        &self.servers.places[usize::from(host.0)]
    }

    /// Asks all servers, in the order of the plan.
    pub(super) fn look_around(&self) -> Vec<ServerStatus> {
        let mut survey = held(&self.survey);
        self.servers.places.iter().map(|place| survey.look(place)).collect()
    }

    /// Something was done: the clock waits to see what comes of it.
    pub(super) fn stir(&self) {
        held(&self.pace).stir();
    }

    /// The lines that went through the tools.
    pub(super) fn typed(&self) -> Vec<Typed> {
        held(&self.state).typed.clone()
    }

    /// The person has left; when.
    pub(super) fn close(&self) -> Instant {
        held(&self.state).phase = Phase::Closed;
        self.clock.now()
    }

    /// Applications and faults end.
    pub(super) fn end(&self) {
        held(&self.state).phase = Phase::Over;
    }

    pub(super) fn is_over(&self) -> bool {
        held(&self.state).phase == Phase::Over
    }
}
