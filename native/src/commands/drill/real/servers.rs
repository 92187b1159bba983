//! The processes of a drill and their folder: made fresh, started, stopped, and in the end removed.
//!
//! Whatever starts or writes something holds one lock, and so does the end. So a signal at any moment finds
//! all that there is, and nothing begins after it.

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

use super::{cleanup, held};
use crate::{
    platform::{
        fs::create_private_dir,
        net::is_free,
        process::{self, Pid},
    },
    processes::{
        instance::{Instance, LOOK_AGAIN, PID, Stopped},
        login::Greeting,
    },
    terminal::complain,
};

/// The name of each server's log, as in the terminal of a world.
pub(super) const LOG: &str = "redis.log";
/// The name of a drill's folder begins so.
pub(super) const PREFIX: &str = "slotscope-drill-";
const CONF: &str = "redis.conf";
/// What does not answer within this time has failed.
const START_PATIENCE: Duration = Duration::from_secs(60);
/// A shell that was hung up on gets so long to put the terminal in order.
const SHELL_PATIENCE: Duration = Duration::from_secs(2);

/// All that a drill has on this machine.
#[derive(Debug)]
pub(super) struct Servers {
    /// It has a folder for each port.
    pub folder: PathBuf,
    /// In the order of the plan.
    pub places: Vec<Instance>,
    /// Unless it is this one.
    program: Option<PathBuf>,
    words: Messages,
    own: Mutex<Own>,
}

#[derive(Debug, Default)]
struct Own {
    has_folder: bool,
    children: BTreeMap<u16, Child>,
    shell: Option<Pid>,
    janitor: Option<Child>,
}

/// When it is dropped, the servers are ended and their folder is removed.
#[derive(Debug)]
pub(super) struct CleanupGuard<'a>(&'a Servers);

impl Servers {
    /// Chooses a name for the folder; nothing is made yet.
    pub(super) fn new(below: &Path, program: Option<PathBuf>, drill: &Drill) -> Result<Self> {
        let chance = getrandom::u32().map_err(|error| anyhow!("no random number: {error}"))?;
        let folder = path::absolute(below)?.join(format!("{PREFIX}{chance:08x}"));
        let places = drill.script.plan.nodes.iter().map(|node| Instance::new(&folder, node.port));
        let places = places.collect();
        Ok(Self { folder, places, program, words: drill.words, own: Mutex::default() })
    }

    /// Makes the folders. Each server gets the `nodes.conf` that it has in a world: they are a cluster from
    /// their first moment, and a node's name means the same there and here.
    pub(super) fn make(&self, drill: &Drill) -> Result<CleanupGuard<'_>> {
        let plan = &drill.script.plan;
        let world = World::new(plan.clone()).map_err(|why| anyhow!(why))?;
        let asked = plan.config.iter().map(|(name, value)| format!("{name} {value}\n"));
        let asked: String = asked.chain(slow_sync(&drill.script)).collect();
        let owner = CleanupGuard(self);
        let write = || {
            let mut own = held(&self.own);
            create_private_dir(&self.folder)?;
            own.has_folder = true;
            own.janitor = Some(cleanup::hire(&self.folder)?);
            for (host, place) in (0..).map(HostIdx).zip(&self.places) {
                // As in a world, replicas get their copy at once, and no snapshot is taken unasked.
                let usual = format!(
                    "port {}\nbind 127.0.0.1\nlogfile {LOG}\npidfile {PID}\ncluster-enabled yes\n\
                     cluster-config-file nodes.conf\nrepl-diskless-sync-delay 0\nsave \"\"\n",
                    place.port
                );
                fs::create_dir(&place.folder)?;
                fs::write(place.folder.join(CONF), usual + &asked)?;
                fs::write(place.nodes_conf(), world.image(host).unwrap_or_default())?;
            }
            io::Result::Ok(())
        };
        write().with_context(|| self.cannot_write())?;
        Ok(owner)
    }

    /// Writes more into the folder.
    pub(super) fn write<T>(&self, files: impl FnOnce() -> io::Result<T>) -> Result<T> {
        let _own = held(&self.own);
        files().with_context(|| self.cannot_write())
    }

    fn cannot_write(&self) -> String {
        let below = self.folder.parent().unwrap_or(&self.folder).display();
        self.words.with("real-no-folder", &[("folder", &below)])
    }

    /// The place of a port, if it is one of the drill.
    pub(super) fn place(&self, port: u16) -> Option<&Instance> {
        self.places.iter().find(|place| place.port == port)
    }

    /// Starts one that does not run, and waits until it answers.
    pub(super) fn start(&self, place: &Instance) -> Result<()> {
        self.spawn(place)?;
        self.await_answer(place)
    }

    pub(super) fn spawn(&self, place: &Instance) -> Result<()> {
        let mut own = held(&self.own);
        own.reap(place);
        ensure!(is_free(place.port), self.words.count("real-port-lost", place.port));
        let mut command = Command::new(self.program.clone().map_or_else(env::current_exe, Ok)?);
        let log = File::options().create(true).append(true).open(place.folder.join(LOG))?;
        command
            .args(self.program.is_none().then_some("server"))
            // The file names the port, too: here it is for those who look at the list of processes.
            .args([CONF, "--port", &place.port.to_string()])
            .current_dir(&place.folder)
            .stdin(Stdio::null())
            .stdout(log.try_clone()?)
            .stderr(log);
        let name = command.get_program().display().to_string();
        let child = process::detach(&mut command)
            .spawn()
            .with_context(|| self.words.with("real-cannot-run", &[("name", &name)]))?;
        own.children.insert(place.port, child);
        Ok(())
    }

    pub(super) fn await_answer(&self, place: &Instance) -> Result<()> {
        let begun = Instant::now();
        while !matches!(place.door().knock(), Greeting::Ready(_)) {
            let has_ended = held(&self.own).has_ended(place) && place.pid().is_none();
            if has_ended || begun.elapsed() > START_PATIENCE {
                let log = fs::read(place.folder.join(LOG)).unwrap_or_default();
                let log = String::from_utf8_lossy(&log);
                let last = log.trim_end().lines().next_back().unwrap_or("–");
                let gaps = [("port", &place.port as _), ("line", &last as _)];
                return Err(anyhow!(self.words.with("real-no-start", &gaps)));
            }
            thread::sleep(LOOK_AGAIN);
        }
        Ok(())
    }

    /// Asks one to end, and kills it if it does not, as a service manager does.
    pub(super) fn stop(&self, place: &Instance) -> Result<()> {
        if place.stop()? == Stopped::Refuses {
            place.kill()?;
        }
        held(&self.own).reap(place);
        Ok(())
    }

    /// `kill -9`
    pub(super) fn kill(&self, place: &Instance) -> Result<()> {
        place.kill()?;
        held(&self.own).reap(place);
        Ok(())
    }

    /// Starts the person's shell. Until [`Servers::forget_shell`] it is ended with all the rest.
    pub(super) fn spawn_shell(&self, command: &mut Command) -> io::Result<Child> {
        let mut own = held(&self.own);
        let child = command.spawn()?;
        own.shell = Pid::new(child.id());
        Ok(child)
    }

    pub(super) fn forget_shell(&self) {
        held(&self.own).shell = None;
    }

    pub(super) fn has_shell(&self) -> bool {
        held(&self.own).shell.is_some()
    }

    /// Ends and removes everything; `then` runs before anything else could begin.
    pub(super) fn clean_up<T>(&self, then: impl FnOnce() -> T) -> T {
        let mut own = held(&self.own);
        if let Some(shell) = own.shell.take() {
            drop(process::hang_up(shell));
            let begun = Instant::now();
            while process::is_alive(shell) && begun.elapsed() < SHELL_PATIENCE {
                thread::sleep(LOOK_AGAIN);
            }
        }
        if std::mem::take(&mut own.has_folder) {
            for place in &self.places {
                own.reap(place);
                // One that the person has started by hand works in this folder, too.
                drop(place.kill());
            }
            if let Err(error) = fs::remove_dir_all(&self.folder) {
                let folder = self.folder.display();
                complain(
                    &self
                        .words
                        .with("real-cleanup-failed", &[("folder", &folder), ("why", &error)]),
                );
            }
        }
        if let Some(mut janitor) = own.janitor.take() {
            drop(janitor.kill().and_then(|()| janitor.wait()));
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

impl Own {
    fn has_ended(&mut self, place: &Instance) -> bool {
        self.children.get_mut(&place.port).is_none_or(|child| !matches!(child.try_wait(), Ok(None)))
    }

    /// Kills what was started here, with the children that write its files. A pid that nobody has waited for
    /// cannot be another's.
    fn reap(&mut self, place: &Instance) {
        let has_ended = self.has_ended(place);
        if let Some(mut child) = self.children.remove(&place.port).filter(|_| !has_ended) {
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
