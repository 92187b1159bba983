//! `slotscope create-sentinels`: a master, its replicas and the sentinels that watch them, as processes
//! of this machine, for a class to break.
//!
//! The other way to fail over. Processes and their files are those of `create-cluster`
//! (`crate::processes`); here is who there is, and what is shown of them.

mod options;
mod start;
mod survey;
mod table;

use anyhow::bail;
use slotscope_core::client::news::Finder;

pub(crate) use self::options::{EXAMPLES, SentinelsArgs};
use self::{
    options::{Action, FOLDER},
    survey::survey,
};
use crate::{
    lang::t,
    processes::{
        self,
        action::{ProcessAction, Targets},
        instance::Instance,
        logs::{logs, trouble_begins},
        watch::watch,
    },
    shell::Shell,
    terminal::{print, say},
};

/// What the sentinels call the master.
const MASTER: &str = "mymaster";

/// Does what the command line says.
pub(crate) fn run(args: &SentinelsArgs) -> anyhow::Result<()> {
    match &args.action {
        Action::Start(options) => start::start(args, options),
        Action::Process(action) => run_process_action(args, action),
    }
}

fn run_process_action(args: &SentinelsArgs, action: &ProcessAction) -> anyhow::Result<()> {
    let all = || chosen(args, &[]);
    match action {
        ProcessAction::Status => {
            print(&table::table(&survey(&all()?)));
            Ok(())
        }
        ProcessAction::Watch => watch_all(&all()?),
        ProcessAction::Logs { ports, options } => {
            logs(&args.dir, &chosen(args, ports)?, *options, name)
        }
        ProcessAction::Call { command } => processes::call(&all()?, command),
        ProcessAction::Kill(Targets { ports }) => {
            let chosen = chosen(args, ports)?;
            trouble_begins(&args.dir);
            processes::kill(&chosen)?;
            let ports: Vec<String> = ports.iter().map(u16::to_string).collect();
            let restart = next(args, &format!("restart {}", ports.join(" ")));
            say(&format!("Next: {}, then {restart}", next(args, "watch")));
            Ok(())
        }
        ProcessAction::Pause(Targets { ports }) => {
            let chosen = chosen(args, ports)?;
            trouble_begins(&args.dir);
            processes::pause(&chosen, &next(args, "resume"))
        }
        ProcessAction::Resume(Targets { ports }) => processes::resume(&chosen(args, ports)?),
        ProcessAction::Restart { targets: Targets { ports }, program } => {
            processes::restart(&chosen(args, ports)?, &|place| {
                place.configure(place.kind(), "", &[], program.as_ref())
            })
        }
        ProcessAction::Stop => processes::stop(&all()?),
        ProcessAction::Clean => processes::clean(&args.dir, &all()?),
    }
}

/// The command line for another action on the same processes.
fn next(args: &SentinelsArgs, action: &str) -> String {
    let mut line = format!("slotscope create-sentinels {action}");
    if args.dir.as_os_str() != FOLDER {
        line.push_str(&format!(" --dir {}", Shell::here().quote(&args.dir)));
    }
    line
}

/// Those with these ports; without any, everybody in the folder.
fn chosen(args: &SentinelsArgs, ports: &[u16]) -> anyhow::Result<Vec<Instance>> {
    let places = Instance::all(&args.dir).unwrap_or_default();
    if places.is_empty() {
        let (dir, start) = (args.dir.display(), next(args, "start"));
        bail!(t!("sentinels-empty-folder", dir, start));
    }
    processes::with_ports(places, ports)
}

fn watch_all(places: &[Instance]) -> ! {
    let mut finder = Finder::default();
    watch("", || {
        let all = survey(places);
        let changes = finder.look(table::rows(&all)).iter().filter_map(table::told).collect();
        (table::table(&all), changes)
    })
}

/// A sentinel's ID and its port.
fn name(place: &Instance) -> Vec<(String, u16)> {
    let text = place.conf().unwrap_or_default();
    let id = text.lines().find_map(|line| line.strip_prefix("sentinel myid "));
    id.map(|id| (id.trim().to_owned(), place.port)).into_iter().collect()
}
