//! `slotscope create-sentinels`: a master, its replicas and the sentinels that watch them, as processes
//! of this machine, for a class to break.
//!
//! Process handling is shared with `create-cluster`, in `crate::processes`. This module defines the
//! topology and the status table.

mod options;
mod start;
mod survey;
mod table;

use anyhow::bail;
use slotscope_core::client::news::Finder;

pub(crate) use self::options::{EXAMPLES, SentinelsArgs};
use self::{
    options::{Action, DEFAULT_DIR},
    survey::survey,
};
use crate::{
    lang::t,
    processes::{
        self,
        action::{ProcessAction, Targets},
        instance::Instance,
        logs::{logs, record_fault_time},
        watch::watch,
    },
    shell::Shell,
    terminal::{print, print_line},
};

/// The name under which the sentinels monitor the master.
const MASTER_NAME: &str = "mymaster";

/// Runs the subcommand.
pub(crate) fn run(args: &SentinelsArgs) -> anyhow::Result<()> {
    match &args.action {
        Action::Start(options) => start::start(args, options),
        Action::Process(action) => run_process_action(args, action),
    }
}

fn run_process_action(args: &SentinelsArgs, action: &ProcessAction) -> anyhow::Result<()> {
    let all = || select_instances(args, &[]);
    match action {
        ProcessAction::Status => {
            print(&table::table(&survey(&all()?)));
            Ok(())
        }
        ProcessAction::Watch => watch_all(&all()?),
        ProcessAction::Logs { ports, options } => {
            logs(&args.dir, &select_instances(args, ports)?, *options, sentinel_id)
        }
        ProcessAction::Call { command } => processes::call(&all()?, command),
        ProcessAction::Kill(Targets { ports }) => {
            let selected = select_instances(args, ports)?;
            record_fault_time(&args.dir);
            processes::kill(&selected)?;
            let ports: Vec<String> = ports.iter().map(u16::to_string).collect();
            let restart = command_line(args, &format!("restart {}", ports.join(" ")));
            print_line(&format!("Next: {}, then {restart}", command_line(args, "watch")));
            Ok(())
        }
        ProcessAction::Pause(Targets { ports }) => {
            let selected = select_instances(args, ports)?;
            record_fault_time(&args.dir);
            processes::pause(&selected, &command_line(args, "resume"))
        }
        ProcessAction::Resume(Targets { ports }) => {
            processes::resume(&select_instances(args, ports)?)
        }
        ProcessAction::Restart { targets: Targets { ports }, program } => {
            processes::restart(&select_instances(args, ports)?, &|instance| {
                instance.configure(instance.kind(), "", &[], program.as_ref())
            })
        }
        ProcessAction::Stop => processes::stop(&all()?),
        ProcessAction::Clean => processes::clean(&args.dir, &all()?),
    }
}

/// The command line for another action on the same processes.
fn command_line(args: &SentinelsArgs, action: &str) -> String {
    let mut line = format!("slotscope create-sentinels {action}");
    if args.dir.as_os_str() != DEFAULT_DIR {
        line.push_str(&format!(" --dir {}", Shell::detect().quote(&args.dir)));
    }
    line
}

/// The instances with these ports, or all if `ports` is empty.
fn select_instances(args: &SentinelsArgs, ports: &[u16]) -> anyhow::Result<Vec<Instance>> {
    let instances = Instance::all(&args.dir).unwrap_or_default();
    if instances.is_empty() {
        let (dir, start) = (args.dir.display(), command_line(args, "start"));
        bail!(t!("sentinels-empty-folder", dir, start));
    }
    processes::select_by_port(instances, ports)
}

fn watch_all(instances: &[Instance]) -> ! {
    let mut finder = Finder::default();
    watch("", || {
        let all = survey(instances);
        let changes =
            finder.look(table::rows(&all)).iter().filter_map(table::describe_change).collect();
        (table::table(&all), changes)
    })
}

/// A sentinel's ID and its port.
fn sentinel_id(instance: &Instance) -> Vec<(String, u16)> {
    let text = instance.conf().unwrap_or_default();
    let id = text.lines().find_map(|line| line.strip_prefix("sentinel myid "));
    id.map(|id| (id.trim().to_owned(), instance.port)).into_iter().collect()
}
