//! `slotscope progress 09 ada=7100 bo=7200`: who of a lab room has come how far? One row for each student of this
//! machine. It asks their servers what `verify` asks, and changes nothing.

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
use crate::lang::Lang;
use crate::{
    processes::{labels::UNKNOWN, watch::watch},
    terminal::{columns, print, shortened},
};

pub(crate) const EXAMPLES: &str = "\
Examples:
  slotscope progress 09 ada=7100 bo=7200       by the port that each gave to `slotscope sheet 09 --port`
  slotscope progress 09 students/*             by the folder in which each types
  slotscope progress 09 students/* --watch     live, with the minutes that each has spent on a step

It only asks the servers; nothing is changed. The last step of a sheet stops them. After that, a folder
still tells that `slotscope verify` saw the sheet finished there; a port does not.";

/// A whole room is asked: more often would be felt on its machine.
const EVERY: Duration = Duration::from_secs(2);
/// Columns for the words of a step.
const WORDS_MAX: usize = 56;
/// Each has a thread for each port while they are looked at.
const AT_ONCE: usize = 16;

#[derive(Args, Clone, Debug)]
pub(crate) struct ProgressArgs {
    /// Number of the lesson.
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
    desk: StudentLocation,
}

/// What one look has found of a student.
#[derive(Clone, Debug, Default)]
struct Row {
    ports: Option<Ports>,
    stand: Option<Position>,
    /// In the words of the table.
    done: String,
    servers: String,
    next: String,
}

/// Prints the table, once or until Ctrl-C.
pub(crate) fn run(args: &ProgressArgs) -> anyhow::Result<()> {
    let lang = args.lang.unwrap_or_else(Lang::here);
    lang.speak();
    let sheet = &Sheet::of(&args.lesson)?;
    let students = args.students.iter().map(|word| Student::read(word));
    let students = students.collect::<anyhow::Result<Vec<_>>>()?;
    let mut rows = look_at_all(&students, sheet, lang);
    if !args.watch {
        print(&table(&students, &rows, None, lang));
        return Ok(());
    }
    let (mut looked, mut since) = (Instant::now(), vec![Instant::now(); rows.len()]);
    watch("", || {
        let mut changes = Vec::new();
        if looked.elapsed() >= EVERY {
            let all = look_at_all(&students, sheet, lang).into_iter().zip(&students);
            for ((is, student), (was, since)) in all.zip(rows.iter_mut().zip(&mut since)) {
                let is = is.after(was, lang);
                if is.done != was.done {
                    changes.push(format!("{}: {}", student.name, is.done));
                    *since = Instant::now();
                }
                *was = is;
            }
            looked = Instant::now();
        }
        (table(&students, &rows, Some(&since), lang), changes)
    })
}

impl Student {
    fn read(word: &str) -> anyhow::Result<Self> {
        let named = word.split_once('=').filter(|_| fs::metadata(word).is_err());
        let (name, desk) = named.unwrap_or((word, word));
        let desk = match desk.parse::<i64>() {
            Ok(port) => {
                let port = u16::try_from(port).ok().filter(|_| FIRST.contains(&port));
                let (from, to) = (FIRST.start, FIRST.end - 1);
                StudentLocation::Port(port.with_context(|| {
                    format!("{word}: a first port lies between {from} and {to}")
                })?)
            }
            Err(_) if fs::metadata(desk).is_ok_and(|it| !it.is_dir()) => {
                bail!("{word}: that is a file. Name a student's first port or folder")
            }
            // It may be made later: the table says so until then.
            Err(_) => StudentLocation::Folder(desk.into()),
        };
        Ok(Self { name: name.into(), desk })
    }

    fn look(&self, sheet: &Sheet, lang: Lang) -> Row {
        let (ports, has_note) = match &self.desk {
            StudentLocation::Port(port) => (Some(Ports::of(sheet, Some(*port))), false),
            StudentLocation::Folder(folder) => {
                if let Err(error) = fs::read_dir(folder) {
                    let done = lang.pick("folder not readable", "读不了文件夹").into();
                    return Row { done, next: error.to_string(), ..Row::default() };
                }
                (Ports::in_folder(sheet, folder), position::note(sheet, folder).exists())
            }
        };
        // Whatever runs there now is for another sheet.
        if has_note {
            return Row { ports, ..Row::stopped(lang) };
        }
        let nobody = Row::nobody(lang);
        let Some(ports) = ports else { return nobody };
        let (course, mut servers) = (StudentSheet::new(sheet, ports, lang), Servers::look(ports));
        let (stand, all) = (course.stand(&mut servers), course.steps.len());
        let forgotten = match stand {
            Position::After(done) => course.forgotten(done, &servers).first().copied(),
            Position::Nobody | Position::Lacks(_) | Position::Finished => None,
        };
        let (done, next) = match stand {
            Position::Nobody => return Row { ports: Some(ports), ..nobody },
            Position::After(done) if forgotten.is_some() => {
                (lang.pick("off the sheet", "偏离了步骤").into(), done + 1)
            }
            Position::After(done) => {
                (lang.pick(format!("{done} of {all}"), format!("{done} / {all}")), done + 1)
            }
            Position::Lacks(n) => {
                (lang.pick(format!("all but step {n}"), format!("只差第 {n} 步")), n)
            }
            Position::Finished => (lang.pick("finished", "已完成").into(), all),
        };
        let [running, frozen] = [State::Runs, State::Frozen].map(|state| servers.that(state).len());
        let servers = match frozen {
            0 => running.to_string(),
            _ => lang.pick(
                format!("{running} running, {frozen} frozen"),
                format!("{running} 台运行，{frozen} 台冻结"),
            ),
        };
        let next = match forgotten {
            Some(port) => lang.pick(
                format!("unfreeze {port}, then begin again"),
                format!("让 {port} 继续运行，再从头开始"),
            ),
            None => format!("{next}. {}", shortened(&course.step(next).words, WORDS_MAX)),
        };
        Row { ports: Some(ports), stand: Some(stand), done, servers, next }
    }
}

impl Row {
    fn nobody(lang: Lang) -> Self {
        let done = lang.pick("no server found", "没找到服务器").into();
        Self { stand: Some(Position::Nobody), done, ..Self::default() }
    }

    /// The sheet was finished, and its servers are gone.
    fn stopped(lang: Lang) -> Self {
        let done = lang.pick("finished", "已完成").into();
        Self { stand: Some(Position::Finished), done, ..Self::default() }
    }

    /// Servers that stop at the end of a sheet do not take back that it was finished.
    fn after(self, was: &Self, lang: Lang) -> Self {
        match (was.stand, self.stand) {
            (Some(Position::Finished), Some(Position::Nobody)) => {
                Self { ports: self.ports, ..Self::stopped(lang) }
            }
            _ => self,
        }
    }
}

fn look_at_all(students: &[Student], sheet: &Sheet, lang: Lang) -> Vec<Row> {
    let look = |some: &[Student]| {
        thread::scope(|scope| {
            let looks: Vec<_> =
                some.iter().map(|one| scope.spawn(move || one.look(sheet, lang))).collect();
            looks.into_iter().map(|look| look.join().unwrap_or_default()).collect::<Vec<_>>()
        })
    };
    students.chunks(AT_ONCE).flat_map(look).collect()
}

/// With `since`, it tells how long each has been where they are.
fn table(students: &[Student], rows: &[Row], since: Option<&[Instant]>, lang: Lang) -> String {
    let title = lang.pick(
        ["student", "port", "steps done", "minutes", "servers", "next step"],
        ["学生", "端口", "进度", "分钟", "服务器", "下一步"],
    );
    let mut lines = vec![title.map(String::from).to_vec()];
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
    columns(&lines) + &clashes(students, rows, lang).concat()
}

/// Two who were given the same ports work on the same servers.
fn clashes(students: &[Student], rows: &[Row], lang: Lang) -> Vec<String> {
    let all =
        students.iter().zip(rows).filter_map(|(one, row)| Some((row.ports?.first, &one.name)));
    let mut all: Vec<(u16, &String)> = all.collect();
    all.sort();
    let pairs = all.iter().zip(all.iter().skip(1));
    let clash = |((_, one), (_, other)): (&(u16, &String), &(u16, &String))| {
        lang.pick(
            format!(
                "The ports of {one} and {other} overlap: each student needs {COUNT} in a row.\n"
            ),
            format!("{one} 和 {other} 的端口有重叠：每个学生要用连续的 {COUNT} 个。\n"),
        )
    };
    pairs.filter(|((one, _), (other, _))| other - one < COUNT).map(clash).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn students_are_named_by_port_or_folder() {
        let read = |word| Student::read(word).map(|one| (one.name, one.desk)).ok();
        assert_eq!(read("7100"), Some(("7100".into(), StudentLocation::Port(7100))));
        assert_eq!(read("小明=7100"), Some(("小明".into(), StudentLocation::Port(7100))));
        assert_eq!(
            read("bo=lab/bo"),
            Some(("bo".into(), StudentLocation::Folder("lab/bo".into())))
        );
        assert_eq!((read("bo=80"), read("70000"), read("Cargo.toml")), (None, None, None));
    }

    #[test]
    fn the_table_remembers_who_has_finished_and_tells_of_shared_ports() {
        let (sheet, lang) = (&Sheet::of("09").unwrap(), Lang::En);
        let students = ["小明=7100", "bo=7104"].map(|word| Student::read(word).unwrap());
        let gone = |port| Row { ports: Some(Ports::of(sheet, Some(port))), ..Row::nobody(lang) };
        let rows =
            [gone(7100).after(&Row::stopped(lang), lang), gone(7104).after(&gone(7104), lang)];
        assert_eq!(
            table(&students, &rows, None, lang),
            "student  port  steps done       servers  next step\n\
             小明     7100  finished         –        –\n\
             bo       7104  no server found  –        –\n\
             The ports of 小明 and bo overlap: each student needs 8 in a row.\n"
        );
    }
}
