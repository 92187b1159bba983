//! `slotscope progress failover ada=7100 bo=7200`: a table with the position of each student on this
//! machine. It sends the same read-only commands as `verify`.

use std::{
    fs,
    path::PathBuf,
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context as _, bail};
use clap::Args;

use super::{
    Sheet,
    ports::{COUNT, FIRST, Ports},
    position::{self, Position, StudentSheet},
    servers::{Servers, State},
};
use crate::lang::{Lang, t};
use crate::{
    processes::{labels::UNKNOWN, watch::watch},
    terminal::{format_columns, print, truncate},
};

pub(crate) const EXAMPLES: &str = "\
Examples:
  slotscope progress failover ada=7100 bo=7200       by the port that each gave to `slotscope sheet failover --port`
  slotscope progress failover students/*             by the folder in which each types
  slotscope progress failover students/* --watch     live, with the minutes that each has spent on a step

It only asks the servers; nothing is changed. The last step of a sheet stops them. After that, a folder
still tells that `slotscope verify` saw the sheet finished there; a port does not.";

/// Each poll queries every student's servers, so a shorter interval would load the shared machine.
const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// The width of a step's text, in columns.
const STEP_WIDTH: usize = 56;
/// How many students are polled in parallel. Each needs one thread per port.
const PARALLEL_POLLS: usize = 16;

#[derive(Args, Clone, Debug)]
pub(crate) struct ProgressArgs {
    /// Name of the lesson, as `slotscope sheet` lists it.
    lesson: String,
    /// Each student's first port or folder, with NAME= before it if you like.
    #[arg(value_name = "[NAME=]PORT|FOLDER", required = true)]
    students: Vec<String>,
    /// The same, live, until Ctrl-C.
    #[arg(long)]
    watch: bool,
    /// Language of the table [default: that of this terminal].
    #[arg(long)]
    lang: Option<Lang>,
}

/// How a student is found.
#[derive(Debug, PartialEq, Eq)]
enum StudentLocation {
    Port(u16),
    Folder(PathBuf),
}

#[derive(Debug, PartialEq, Eq)]
struct Student {
    name: String,
    location: StudentLocation,
}

/// A student's row in the table.
#[derive(Clone, Debug, Default)]
struct Row {
    ports: Option<Ports>,
    position: Option<Position>,
    /// This and the following fields are the text of the cells.
    done: String,
    servers: String,
    next: String,
}

/// Prints the table, once or until Ctrl-C.
pub(crate) fn run(args: &ProgressArgs) -> anyhow::Result<()> {
    let lang = args.lang.unwrap_or_else(Lang::detect);
    lang.set_current();
    let sheet = &Sheet::find(&args.lesson)?;
    let students = args.students.iter().map(|arg| Student::parse(arg));
    let students = students.collect::<anyhow::Result<Vec<_>>>()?;
    let mut rows = poll_all(&students, sheet, lang);
    if !args.watch {
        print(&table(&students, &rows, None, lang));
        return Ok(());
    }
    let (mut polled_at, mut since) = (Instant::now(), vec![Instant::now(); rows.len()]);
    watch("", || {
        let mut changes = Vec::new();
        if polled_at.elapsed() >= POLL_INTERVAL {
            let all = poll_all(&students, sheet, lang).into_iter().zip(&students);
            for ((current, student), (previous, since)) in all.zip(rows.iter_mut().zip(&mut since))
            {
                let current = current.keep_finished(previous, lang);
                if current.done != previous.done {
                    changes.push(format!("{}: {}", student.name, current.done));
                    *since = Instant::now();
                }
                *previous = current;
            }
            polled_at = Instant::now();
        }
        (table(&students, &rows, Some(&since), lang), changes)
    })
}

impl Student {
    fn parse(arg: &str) -> anyhow::Result<Self> {
        let named = arg.split_once('=').filter(|_| fs::metadata(arg).is_err());
        let (name, location) = named.unwrap_or((arg, arg));
        let location =
            match location.parse::<i64>() {
                Ok(port) => {
                    let port = u16::try_from(port).ok().filter(|_| FIRST.contains(&port));
                    let (from, to) = (FIRST.start, FIRST.end - 1);
                    StudentLocation::Port(port.with_context(|| {
                        format!("{arg}: a first port lies between {from} and {to}")
                    })?)
                }
                Err(_) if fs::metadata(location).is_ok_and(|metadata| !metadata.is_dir()) => {
                    bail!("{arg}: that is a file. Name a student's first port or folder")
                }
                // The folder may be created later. Until then, the table reports it as unreadable.
                Err(_) => StudentLocation::Folder(location.into()),
            };
        Ok(Self { name: name.into(), location })
    }

    fn poll(&self, sheet: &Sheet, lang: Lang) -> Row {
        let (ports, has_marker) = match &self.location {
            StudentLocation::Port(port) => (Some(Ports::new(sheet, Some(*port))), false),
            StudentLocation::Folder(folder) => {
                if let Err(error) = fs::read_dir(folder) {
                    let done = t!(lang, "progress-folder-unreadable");
                    return Row { done, next: error.to_string(), ..Row::default() };
                }
                (Ports::in_folder(sheet, folder), position::marker_file(sheet, folder).exists())
            }
        };
        // The sheet is finished, so any running servers belong to another sheet.
        if has_marker {
            return Row { ports, ..Row::stopped(lang) };
        }
        let no_servers = Row::no_servers(lang);
        let Some(ports) = ports else { return no_servers };
        let (student_sheet, mut servers) =
            (StudentSheet::new(sheet, ports, lang), Servers::connect(ports));
        let (position, total) = (student_sheet.position(&mut servers), student_sheet.steps.len());
        let unexpectedly_frozen = match position {
            Position::After(done) => {
                student_sheet.unexpectedly_frozen(done, &servers).first().copied()
            }
            Position::NoServers | Position::MissingResult(_) | Position::Finished => None,
        };
        let (done, next) = match position {
            Position::NoServers => return Row { ports: Some(ports), ..no_servers },
            Position::After(done) if unexpectedly_frozen.is_some() => {
                (t!(lang, "progress-off-sheet"), done + 1)
            }
            Position::After(done) => (t!(lang, "progress-steps-done", done, total), done + 1),
            Position::MissingResult(n) => (t!(lang, "progress-all-but-one", n), n),
            Position::Finished => (t!(lang, "progress-finished"), total),
        };
        let [running, frozen] =
            [State::Running, State::Frozen].map(|state| servers.ports_in_state(state).len());
        let servers = match frozen {
            0 => running.to_string(),
            _ => t!(lang, "progress-running-and-frozen", running, frozen),
        };
        let next = match unexpectedly_frozen {
            Some(port) => t!(lang, "progress-unfreeze", port),
            None => format!("{next}. {}", truncate(&student_sheet.step(next).text, STEP_WIDTH)),
        };
        Row { ports: Some(ports), position: Some(position), done, servers, next }
    }
}

impl Row {
    fn no_servers(lang: Lang) -> Self {
        let done = t!(lang, "progress-no-servers");
        Self { position: Some(Position::NoServers), done, ..Self::default() }
    }

    /// The sheet was finished, and its servers are gone.
    fn stopped(lang: Lang) -> Self {
        let done = t!(lang, "progress-finished");
        Self { position: Some(Position::Finished), done, ..Self::default() }
    }

    /// A finished sheet stays finished when its servers stop.
    fn keep_finished(self, previous: &Self, lang: Lang) -> Self {
        match (previous.position, self.position) {
            (Some(Position::Finished), Some(Position::NoServers)) => {
                Self { ports: self.ports, ..Self::stopped(lang) }
            }
            _ => self,
        }
    }
}

fn poll_all(students: &[Student], sheet: &Sheet, lang: Lang) -> Vec<Row> {
    let poll = |batch: &[Student]| {
        thread::scope(|scope| {
            let threads: Vec<_> = batch
                .iter()
                .map(|student| scope.spawn(move || student.poll(sheet, lang)))
                .collect();
            threads.into_iter().map(|thread| thread.join().unwrap_or_default()).collect::<Vec<_>>()
        })
    };
    students.chunks(PARALLEL_POLLS).flat_map(poll).collect()
}

/// With `since`, the table also shows how long each student has been on the current step.
fn table(students: &[Student], rows: &[Row], since: Option<&[Instant]>, lang: Lang) -> String {
    let title = [
        t!(lang, "progress-column-student"),
        t!(lang, "progress-column-port"),
        t!(lang, "progress-column-done"),
        t!(lang, "progress-column-minutes"),
        t!(lang, "progress-column-servers"),
        t!(lang, "progress-column-next"),
    ];
    let mut lines = vec![title.to_vec()];
    for (at, (student, row)) in students.iter().zip(rows).enumerate() {
        let minutes =
            since.and_then(|since| since.get(at)).map(|since| since.elapsed().as_secs() / 60);
        let cells = [
            student.name.clone(),
            row.ports.map(|ports| ports.first.to_string()).unwrap_or_default(),
            row.done.clone(),
            minutes.unwrap_or(0).to_string(),
            row.servers.clone(),
            row.next.clone(),
        ];
        lines.push(cells.map(|cell| if cell.is_empty() { UNKNOWN.into() } else { cell }).to_vec());
    }
    if since.is_none() {
        lines.iter_mut().for_each(|line| drop(line.remove(3)));
    }
    format_columns(&lines) + &overlap_warnings(students, rows, lang).concat()
}

/// Warnings about overlapping ports: those students would work on the same servers.
fn overlap_warnings(students: &[Student], rows: &[Row], lang: Lang) -> Vec<String> {
    let all = students
        .iter()
        .zip(rows)
        .filter_map(|(student, row)| Some((row.ports?.first, &student.name)));
    let mut all: Vec<(u16, &String)> = all.collect();
    all.sort();
    let pairs = all.iter().zip(all.iter().skip(1));
    let warning = |((_, one), (_, other)): (&(u16, &String), &(u16, &String))| {
        format!("{}\n", t!(lang, "progress-ports-overlap", one, other, count = COUNT))
    };
    pairs.filter(|((one, _), (other, _))| other - one < COUNT).map(warning).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn students_are_named_by_port_or_folder() {
        let read = |arg| Student::parse(arg).map(|student| (student.name, student.location)).ok();
        assert_eq!(read("7100"), Some(("7100".into(), StudentLocation::Port(7100))));
        assert_eq!(read("小明=7100"), Some(("小明".into(), StudentLocation::Port(7100))));
        assert_eq!(
            read("bo=lab/bo"),
            Some(("bo".into(), StudentLocation::Folder("lab/bo".into())))
        );
        assert_eq!((read("bo=80"), read("70000"), read("Cargo.toml")), (None, None, None));
    }

    #[test]
    fn the_table_keeps_finished_students_and_warns_of_shared_ports() {
        let (sheet, lang) = (&Sheet::find("09").unwrap(), Lang::En);
        let students = ["小明=7100", "bo=7104"].map(|arg| Student::parse(arg).unwrap());
        let gone =
            |port| Row { ports: Some(Ports::new(sheet, Some(port))), ..Row::no_servers(lang) };
        let rows = [
            gone(7100).keep_finished(&Row::stopped(lang), lang),
            gone(7104).keep_finished(&gone(7104), lang),
        ];
        assert_eq!(
            table(&students, &rows, None, lang),
            "student  port  steps done       servers  next step\n\
             小明     7100  finished         –        –\n\
             bo       7104  no server found  –        –\n\
             The ports of 小明 and bo overlap: each student needs 8 in a row.\n"
        );
    }
}
