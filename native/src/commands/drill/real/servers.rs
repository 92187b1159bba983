//! Creates, starts, stops and removes the servers of a drill and their folder.
//!
//! Starting a process, writing a file and cleaning up all take the same lock. So the cleanup after
//! a signal finds everything, and nothing is created after it.

use std::{
    collections::BTreeMap,
    env,
    fs::{self, File},
    io,
    path::{self, Path, PathBuf},
    process::{Child, Command, Stdio},
    sync::Mutex,
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context as _, Result, anyhow, ensure};
use slotscope_core::sim::{HostIdx, World};
use slotscope_tutorial::drill::{Drill, Messages, Script};

use super::{cleanup, lock};
use crate::{
    platform::{
        fs::create_private_dir,
        net::is_free,
        process::{self, Pid},
    },
    processes::{
        instance::{Instance, PID_FILE, POLL_INTERVAL, StopOutcome},
        login::Readiness,
    },
    terminal::print_error,
};

/// The name of each server's log file, as in the simulated shell.
pub(super) const LOG: &str = "redis.log";
/// The prefix of the name of a drill's folder.
pub(super) const PREFIX: &str = "slotscope-drill-";
const CONF: &str = "redis.conf";
/// A server that does not answer within this time has failed to start.
const START_TIMEOUT: Duration = Duration::from_secs(60);
/// The time that a shell gets after SIGHUP to restore the terminal.
const SHELL_EXIT_TIMEOUT: Duration = Duration::from_secs(2);

/// The processes and files of a drill.
#[derive(Debug)]
pub(super) struct Servers {
    /// The drill's folder, with a subfolder for each port.
    pub folder: PathBuf,
    /// The servers, in the order of the plan.
    pub instances: Vec<Instance>,
    /// The server program; `None` for Slotscope's own.
    program: Option<PathBuf>,
    messages: Messages,
    resources: Mutex<Resources>,
}

#[derive(Debug, Default)]
struct Resources {
    has_folder: bool,
    children: BTreeMap<u16, Child>,
    shell: Option<Pid>,
    cleanup_process: Option<Child>,
}

/// Kills the servers and removes their folder when dropped.
#[derive(Debug)]
pub(super) struct CleanupGuard<'a>(&'a Servers);

impl Servers {
    /// Chooses a name for the folder; nothing is made yet.
    pub(super) fn new(parent: &Path, program: Option<PathBuf>, drill: &Drill) -> Result<Self> {
        let suffix = getrandom::u32().map_err(|error| anyhow!("no random number: {error}"))?;
        let folder = path::absolute(parent)?.join(format!("{PREFIX}{suffix:08x}"));
        let instances =
            drill.script.plan.nodes.iter().map(|node| Instance::new(&folder, node.port));
        let instances = instances.collect();
        Ok(Self {
            folder,
            instances,
            program,
            messages: drill.messages,
            resources: Mutex::default(),
        })
    }

    /// Creates the folders. Each server gets the simulator's `nodes.conf`, so the servers form a
    /// cluster right away, with the same node IDs as in the simulator.
    pub(super) fn create_folders(&self, drill: &Drill) -> Result<CleanupGuard<'_>> {
        let plan = &drill.script.plan;
        let world = World::new(plan.clone()).map_err(|error| anyhow!(error))?;
        let plan_config = plan.config.iter().map(|(name, value)| format!("{name} {value}\n"));
        let plan_config: String = plan_config.chain(slow_sync(&drill.script)).collect();
        let guard = CleanupGuard(self);
        let write = || {
            let mut resources = lock(&self.resources);
            create_private_dir(&self.folder)?;
            resources.has_folder = true;
            resources.cleanup_process = Some(cleanup::spawn(&self.folder)?);
            for (host, instance) in (0..).map(HostIdx).zip(&self.instances) {
                // As in the simulator, a full sync starts without delay, and there are no automatic
                // snapshots.
                let base_config = format!(
                    "port {}\nbind 127.0.0.1\nlogfile {LOG}\npidfile {PID_FILE}\ncluster-enabled yes\n\
                     cluster-config-file nodes.conf\nrepl-diskless-sync-delay 0\nsave \"\"\n",
                    instance.port
                );
                fs::create_dir(&instance.folder)?;
                fs::write(instance.folder.join(CONF), base_config + &plan_config)?;
                fs::write(instance.nodes_conf(), world.image(host).unwrap_or_default())?;
            }
            io::Result::Ok(())
        };
        write().with_context(|| self.cannot_write())?;
        Ok(guard)
    }

    /// Writes files into the folder while holding the cleanup lock.
    pub(super) fn write<T>(&self, files: impl FnOnce() -> io::Result<T>) -> Result<T> {
        let _resources = lock(&self.resources);
        files().with_context(|| self.cannot_write())
    }

    fn cannot_write(&self) -> String {
        let parent = self.folder.parent().unwrap_or(&self.folder).display();
        self.messages.format("real-no-folder", &[("folder", &parent)])
    }

    /// The drill's server with this port.
    pub(super) fn instance(&self, port: u16) -> Option<&Instance> {
        self.instances.iter().find(|instance| instance.port == port)
    }

    /// Starts a stopped server, and waits until it answers.
    pub(super) fn start(&self, instance: &Instance) -> Result<()> {
        self.spawn(instance)?;
        self.wait_until_ready(instance)
    }

    pub(super) fn spawn(&self, instance: &Instance) -> Result<()> {
        let mut resources = lock(&self.resources);
        resources.reap(instance);
        ensure!(is_free(instance.port), self.messages.count("real-port-lost", instance.port));
        let mut command = Command::new(self.program.clone().map_or_else(env::current_exe, Ok)?);
        let log = File::options().create(true).append(true).open(instance.folder.join(LOG))?;
        command
            .args(self.program.is_none().then_some("server"))
            // The file sets the port too. The argument makes it visible in `ps`.
            .args([CONF, "--port", &instance.port.to_string()])
            .current_dir(&instance.folder)
            .stdin(Stdio::null())
            .stdout(log.try_clone()?)
            .stderr(log);
        let name = command.get_program().display().to_string();
        let child = process::detach(&mut command)
            .spawn()
            .with_context(|| self.messages.format("real-cannot-run", &[("name", &name)]))?;
        resources.children.insert(instance.port, child);
        Ok(())
    }

    pub(super) fn wait_until_ready(&self, instance: &Instance) -> Result<()> {
        let started_at = Instant::now();
        while !matches!(instance.login().probe(), Readiness::Ready(_)) {
            let has_ended = lock(&self.resources).has_ended(instance) && instance.pid().is_none();
            if has_ended || started_at.elapsed() > START_TIMEOUT {
                let log = fs::read(instance.folder.join(LOG)).unwrap_or_default();
                let log = String::from_utf8_lossy(&log);
                let last = log.trim_end().lines().next_back().unwrap_or("–");
                let args = [("port", &instance.port as _), ("line", &last as _)];
                return Err(anyhow!(self.messages.format("real-no-start", &args)));
            }
            thread::sleep(POLL_INTERVAL);
        }
        Ok(())
    }

    /// Shuts a server down, and kills it if it refuses, as a service manager does.
    pub(super) fn stop(&self, instance: &Instance) -> Result<()> {
        if instance.stop()? == StopOutcome::CannotSave {
            instance.kill()?;
        }
        lock(&self.resources).reap(instance);
        Ok(())
    }

    /// `kill -9`
    pub(super) fn kill(&self, instance: &Instance) -> Result<()> {
        instance.kill()?;
        lock(&self.resources).reap(instance);
        Ok(())
    }

    /// Starts the user's shell. The cleanup ends it too, until [`Servers::forget_shell`] is called.
    pub(super) fn spawn_shell(&self, command: &mut Command) -> io::Result<Child> {
        let mut resources = lock(&self.resources);
        let child = command.spawn()?;
        resources.shell = Pid::new(child.id());
        Ok(child)
    }

    pub(super) fn forget_shell(&self) {
        lock(&self.resources).shell = None;
    }

    pub(super) fn has_shell(&self) -> bool {
        lock(&self.resources).shell.is_some()
    }

    /// Kills all processes and removes the folder. `then` runs while the lock is still held.
    pub(super) fn clean_up<T>(&self, then: impl FnOnce() -> T) -> T {
        let mut resources = lock(&self.resources);
        if let Some(shell) = resources.shell.take() {
            drop(process::hang_up(shell));
            let started_at = Instant::now();
            while process::is_alive(shell) && started_at.elapsed() < SHELL_EXIT_TIMEOUT {
                thread::sleep(POLL_INTERVAL);
            }
        }
        if std::mem::take(&mut resources.has_folder) {
            for instance in &self.instances {
                resources.reap(instance);
                // Also kill a server that the user has started by hand in this folder.
                drop(instance.kill());
            }
            if let Err(error) = fs::remove_dir_all(&self.folder) {
                let folder = self.folder.display();
                print_error(
                    &self
                        .messages
                        .format("real-cleanup-failed", &[("folder", &folder), ("why", &error)]),
                );
            }
        }
        if let Some(mut cleanup_process) = resources.cleanup_process.take() {
            drop(cleanup_process.kill().and_then(|()| cleanup_process.wait()));
        }
        then()
    }
}

/// The directives with which a snapshot of one master's share of the keys takes as long as the plan says. A replica
/// must not keep the file of its last sync: with that it would catch up from the backlog in no time.
fn slow_sync(script: &Script) -> Option<String> {
    let keys: u64 = script.plan.clients.iter().map(|client| u64::from(client.keys)).sum();
    let masters = script.plan.nodes.iter().filter(|node| !node.slots.is_empty()).count() as u64;
    let us_per_key = (script.sync_ms * 1000 * masters).checked_div(keys)?;
    (us_per_key > 0).then(|| format!("rdb-key-save-delay {us_per_key}\nrdb-del-sync-files yes\n"))
}

impl Resources {
    fn has_ended(&mut self, instance: &Instance) -> bool {
        self.children
            .get_mut(&instance.port)
            .is_none_or(|child| !matches!(child.try_wait(), Ok(None)))
    }

    /// Kills a server that the drill started, with its forked children. Its process ID cannot have
    /// been reused, because it has not been waited for.
    fn reap(&mut self, instance: &Instance) {
        let has_ended = self.has_ended(instance);
        if let Some(mut child) = self.children.remove(&instance.port).filter(|_| !has_ended) {
            drop(Pid::new(child.id()).map(process::kill_group));
            drop(child.wait());
        }
    }
}

impl Drop for CleanupGuard<'_> {
    fn drop(&mut self) {
        self.0.clean_up(|| ());
    }
}
