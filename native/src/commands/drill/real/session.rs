//! A running real drill: its shared state, and the thread that injects the scripted faults.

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
use slotscope_tutorial::drill::{Drill, format_clock};

use super::{
    app,
    clock::Clock,
    dialect::Dialect,
    fast_forward::{self, FastForward},
    ledger::Ledger,
    link_faults::{self, CutLinks},
    lock,
    monitor::{Monitor, ServerStatus},
    replay::RecordedLine,
    servers::Servers,
};
use crate::{
    platform::process::{pause, resume},
    processes::{
        instance::{Instance, POLL_INTERVAL, control},
        ownership::Process,
    },
};

/// The time that new servers get to form a cluster.
const READY_TIMEOUT: Duration = Duration::from_secs(90);
/// How often to check whether a fault is due.
const TICK: Duration = Duration::from_millis(20);

/// The state that all threads of a drill share. Never take one of its locks while holding another.
#[derive(Debug)]
pub(super) struct RealDrill {
    pub drill: Drill,
    pub servers: Arc<Servers>,
    pub dialect: Dialect,
    pub clock: Clock,
    pub monitor: Mutex<Monitor>,
    pub fast_forward: Mutex<FastForward>,
    pub cut_links: Mutex<CutLinks>,
    pub ledger: Mutex<Ledger>,
    pub state: Mutex<State>,
}

/// The phase of a drill.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Phase {
    #[default]
    Open,
    /// The user has closed the alert, and the tools no longer work.
    Closed,
    Over,
}

/// The progress of the script and of the user.
#[derive(Debug, Default)]
pub(super) struct State {
    pub phase: Phase,
    /// The index of the next fault to inject.
    next_fault: usize,
    /// The first error from injecting a fault.
    failure: Option<String>,
    pub stopped_jobs: Vec<String>,
    /// The servers that were started since the alert.
    pub started: Vec<u16>,
    pub typed: Vec<RecordedLine>,
    pub hints: usize,
}

impl RealDrill {
    /// Starts the servers, waits until they are a cluster, and lets the plan begin.
    pub(super) fn launch(drill: Drill, servers: Arc<Servers>) -> Result<Arc<Self>> {
        servers.instances.iter().try_for_each(|instance| servers.spawn(instance))?;
        servers.instances.iter().try_for_each(|instance| servers.wait_until_ready(instance))?;
        let (mut monitor, started_at) = (Monitor::default(), time::Instant::now());
        while !fast_forward::is_healthy(
            &servers.instances.iter().map(|instance| monitor.status(instance)).collect::<Vec<_>>(),
        ) {
            ensure!(started_at.elapsed() < READY_TIMEOUT, drill.messages.text("real-no-cluster"));
            thread::sleep(2 * POLL_INTERVAL);
        }
        let mut ask =
            |args: &[&str]| monitor.ask(&servers.instances[0], args).unwrap_or(Value::Null);
        let dialect = Dialect::from_replies(&ask(&["COMMAND"]), &ask(&["CONFIG", "GET", "*"]));
        let real_drill = Arc::new(Self {
            drill,
            servers,
            dialect,
            clock: Clock::start(),
            monitor: Mutex::new(monitor),
            fast_forward: Mutex::new(FastForward::new()),
            cut_links: Mutex::default(),
            ledger: Mutex::default(),
            state: Mutex::default(),
        });
        for client in &real_drill.drill.script.plan.clients {
            app::start(&real_drill, AppPlan::of(*client), WorkloadOptions::default());
        }
        let injector = Arc::clone(&real_drill);
        thread::spawn(move || injector.inject_faults());
        Ok(real_drill)
    }

    fn inject_faults(self: &Arc<Self>) {
        for (n, fault) in self.drill.script.faults.iter().enumerate() {
            while self.clock.now() < fault.at && !self.is_over() {
                thread::sleep(TICK);
            }
            if self.is_over() {
                return;
            }
            // A stopped job still undoes its faults, so that no server stays frozen.
            let is_stopped =
                fault.job.as_ref().is_some_and(|job| lock(&self.state).stopped_jobs.contains(job));
            let result = if is_stopped && fault.operation.fault_effect() != FaultEffect::Mends {
                Ok(())
            } else {
                // A drill with other operations does not start on real processes.
                fault.operation.as_action().map_or(Ok(()), |action| self.act(action))
            };
            let mut state = lock(&self.state);
            if let Err(error) = result {
                state.failure.get_or_insert(format!("{}: {error:#}", format_clock(fault.at)));
            }
            state.next_fault = n + 1;
        }
    }

    /// The time of the first fault that is not completely injected yet.
    pub(super) fn next_fault_at(&self) -> Instant {
        let next = lock(&self.state).next_fault;
        self.drill.script.faults.get(next).map_or(Instant::NEVER, |fault| fault.at)
    }

    /// Fails if a fault could not be injected, because the alert would then be false.
    pub(super) fn check_faults_injected(&self) -> Result<()> {
        match &lock(&self.state).failure {
            Some(error) => {
                bail!(self.drill.messages.format("real-fault-failed", &[("why", error)]))
            }
            None => Ok(()),
        }
    }

    /// Applies a simulator action to the real processes.
    pub(super) fn act(self: &Arc<Self>, action: &Action) -> Result<()> {
        let link = |one, other| link_faults::pair(&self.drill.script.plan, one, other);
        match action {
            Action::Kill(host) => self.servers.kill(self.instance(*host))?,
            Action::Restart(host) if self.instance(*host).pid().is_some() => return Ok(()),
            Action::Restart(host) => self.start(self.instance(*host))?,
            Action::Freeze(host) | Action::Thaw(host) => {
                match (action, self.instance(*host).process()) {
                    (Action::Freeze(_), Process::Running(pid)) => control(pid, pause)?,
                    (Action::Thaw(_), Process::Paused(pid)) => control(pid, resume)?,
                    _ => return Ok(()),
                }
            }
            Action::Command(host, args) => self.command(self.instance(*host), args)?,
            Action::Cut(one, other) => {
                let (master, replica) = link(*one, *other).context("no replica's line")?;
                lock(&self.cut_links).cut(self.instance(master), self.instance(replica))?;
            }
            Action::Join(one, other) => {
                let Some((_, replica)) = link(*one, *other) else { return Ok(()) };
                lock(&self.cut_links).restore(Some(self.instance(replica).port));
            }
            Action::Heal => lock(&self.cut_links).restore(None),
            Action::App(plan) => app::start(self, plan.clone(), WorkloadOptions::default()),
            Action::AppWith(plan, options) => app::start(self, plan.clone(), *options),
            // `requirements` sends drills with other actions to the simulator.
            other => bail!("{other:?}"),
        }
        self.mark_unstable();
        Ok(())
    }

    /// Sends a scripted command. As in the simulator, the reply is ignored.
    fn command(&self, instance: &Instance, args: &[String]) -> Result<()> {
        if !matches!(instance.process(), Process::Running(_)) {
            return Ok(());
        }
        let resolve_node_id = |word: &String| {
            let host = word.strip_prefix("@n").and_then(|n| n.parse::<usize>().ok());
            let id = host
                .and_then(|host| lock(&self.monitor).status(self.servers.instances.get(host)?).id);
            id.map_or_else(|| word.clone(), |id| id.to_string())
        };
        let args: Vec<String> = args.iter().map(resolve_node_id).collect();
        let mut server = instance.login().open()?;
        // After `SHUTDOWN` there is no answer.
        drop(server.request(&args));
        lock(&self.monitor).note_passwords(&args);
        Ok(())
    }

    /// Starts a stopped server.
    pub(super) fn start(&self, instance: &Instance) -> Result<()> {
        self.servers.start(instance)?;
        if self.clock.now() >= self.drill.script.alert_at {
            lock(&self.state).started.push(instance.port);
        }
        Ok(())
    }

    fn instance(&self, host: HostIdx) -> &Instance {
        &self.servers.instances[usize::from(host.0)]
    }

    /// Asks all servers, in the order of the plan.
    pub(super) fn statuses(&self) -> Vec<ServerStatus> {
        let mut monitor = lock(&self.monitor);
        self.servers.instances.iter().map(|instance| monitor.status(instance)).collect()
    }

    /// Suspends fast-forwarding until the effect of an action is visible.
    pub(super) fn mark_unstable(&self) {
        lock(&self.fast_forward).mark_unstable();
    }

    /// The lines that went through the tools.
    pub(super) fn typed(&self) -> Vec<RecordedLine> {
        lock(&self.state).typed.clone()
    }

    /// Closes the alert, and returns the time.
    pub(super) fn close(&self) -> Instant {
        lock(&self.state).phase = Phase::Closed;
        self.clock.now()
    }

    /// Stops the applications and the faults.
    pub(super) fn end(&self) {
        lock(&self.state).phase = Phase::Over;
    }

    pub(super) fn is_over(&self) -> bool {
        lock(&self.state).phase == Phase::Over
    }
}
