//! Judges whether `slotscope explain` names the true cause of an incident.
//!
//! `tests/incidents/verdicts.txt` says which answers are right for each kind.

use std::{collections::BTreeMap, fmt::Write as _, fs, path::Path};

use anyhow::{Context as _, Result, bail, ensure};
use slotscope_tutorial::{
    Lang,
    diagnose::{
        logs::{Certainty, Reader, Report},
        status::State,
    },
};

use super::{TRUTH_FILE, Truth, entries};
use crate::paths;

/// How good an answer is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It names the cause.
    Right,
    /// It names none, or the true one among others.
    Undecided,
    /// It names another cause, or a loss of data that did not happen.
    ConfidentlyWrong,
}

/// For each kind, the ids of answers that are not wrong.
#[derive(Debug)]
pub struct Table(BTreeMap<String, Row>);

#[derive(Debug, Default)]
struct Row {
    right: Vec<String>,
    /// Answers that list the true cause as one of several.
    undecided: Vec<String>,
}

impl Table {
    /// Reads the table of the repository.
    ///
    /// # Errors
    /// If it is missing or malformed.
    pub fn load() -> Result<Self> {
        let path = paths::root().join("tests/incidents/verdicts.txt");
        let read = || Self::parse(&fs::read_to_string(&path)?);
        read().with_context(|| format!("cannot read {}", path.display()))
    }

    /// Reads rows of the form `kind | right ids | undecided ids`.
    ///
    /// # Errors
    /// If a row has another form, or a kind has two.
    pub fn parse(text: &str) -> Result<Self> {
        let mut rows = BTreeMap::new();
        let ids = |cell: &str| cell.split_whitespace().map(str::to_owned).collect();
        for (number, line) in (1..).zip(text.lines()) {
            if line.trim().is_empty() || line.starts_with('#') {
                continue;
            }
            let (kind, row) = match line.split('|').collect::<Vec<_>>()[..] {
                [kind, right] => (kind, Row { right: ids(right), ..Row::default() }),
                [kind, right, open] => (kind, Row { right: ids(right), undecided: ids(open) }),
                _ => bail!("line {number} is not `kind | right ids | undecided ids`"),
            };
            let kind = kind.trim();
            ensure!(rows.insert(kind.to_owned(), row).is_none(), "line {number} repeats {kind}");
        }
        Ok(Self(rows))
    }

    /// Judges a report. A kind without a row has no right answer.
    #[must_use]
    pub fn verdict(&self, kind: &str, keys_lost: usize, report: &Report) -> Verdict {
        if keys_lost == 0 && claims_loss(report) {
            return Verdict::ConfidentlyWrong;
        }
        let Some(answer) = &report.answer else { return Verdict::Undecided };
        let is_listed = |ids: &[String]| ids.iter().any(|pattern| is_match(pattern, &answer.id));
        let row = self.0.get(kind);
        if row.is_some_and(|row| is_listed(&row.right)) {
            Verdict::Right
        } else if answer.certainty == Certainty::Undecided
            || row.is_some_and(|row| is_listed(&row.undecided))
        {
            Verdict::Undecided
        } else {
            Verdict::ConfidentlyWrong
        }
    }
}

fn claims_loss(report: &Report) -> bool {
    report.answer.iter().chain(&report.also).any(|answer| answer.id.starts_with("data-loss"))
}

/// A `*` in the pattern is any text.
fn is_match(pattern: &str, id: &str) -> bool {
    let Some((head, tail)) = pattern.split_once('*') else { return pattern == id };
    id.strip_prefix(head).is_some_and(|rest| {
        (0..=rest.len()).filter_map(|at| rest.get(at..)).any(|rest| is_match(tail, rest))
    })
}

/// An incident, and how it was explained.
#[derive(Debug)]
pub struct Judged {
    /// The name of its folder.
    pub name: String,
    /// What happened.
    pub truth: Truth,
    /// What `slotscope explain` says.
    pub report: Report,
    /// How good its answer is.
    pub verdict: Verdict,
}

impl Judged {
    /// The cluster state in the report.
    #[must_use]
    pub fn reported_state(&self) -> State {
        self.report.status.as_ref().map_or(State::Unknown, |status| status.state)
    }

    /// Whether the reported state differs from the true one. `Unknown` is not wrong.
    #[must_use]
    pub fn is_state_wrong(&self) -> bool {
        ![State::Unknown, self.truth.state].contains(&self.reported_state())
    }
}

/// Judges each subfolder of `folder` that has a [`TRUTH_FILE`].
///
/// # Errors
/// If a file cannot be read, or there is no incident.
pub fn judge_all(folder: &Path, table: &Table) -> Result<Vec<Judged>> {
    let mut all = Vec::new();
    for incident in entries(folder)?.iter().filter(|path| path.join(TRUTH_FILE).exists()) {
        let truth = Truth::read(incident)?;
        let report = explain(incident)?;
        let verdict = table.verdict(&truth.kind, truth.keys_lost, &report);
        let name = incident.file_name().unwrap().to_string_lossy().into_owned();
        all.push(Judged { name, truth, report, verdict });
    }
    ensure!(!all.is_empty(), "no folder in {} has a {TRUTH_FILE}", folder.display());
    Ok(all)
}

/// What `slotscope explain *.log` does.
fn explain(incident: &Path) -> Result<Report> {
    let mut logs = entries(incident)?;
    logs.retain(|path| path.extension().is_some_and(|extension| extension == "log"));
    ensure!(!logs.is_empty(), "{} has no log", incident.display());
    let mut reader = Reader::new(Lang::En);
    for log in logs {
        reader.begin(&log.file_stem().unwrap().to_string_lossy());
        let bytes = fs::read(&log).with_context(|| format!("cannot read {}", log.display()))?;
        reader.feed(&bytes).with_context(|| format!("{} is refused", log.display()))?;
    }
    Ok(reader.finish())
}

/// A line for each incident, a line for each kind, and the totals.
#[must_use]
pub fn summary(all: &[Judged]) -> String {
    let mut text = String::new();
    let mut kinds: BTreeMap<&str, Vec<&Judged>> = BTreeMap::new();
    let width = all.iter().map(|judged| judged.name.len()).max().unwrap_or_default();
    for judged in all {
        kinds.entry(&judged.truth.kind).or_default().push(judged);
        writeln!(text, "{:width$}  {}", judged.name, describe(judged)).unwrap();
    }
    let heads = "right  undecided  confidently wrong  wrong state  unknown state";
    writeln!(text, "\n{:width$}  {heads}", "kind").unwrap();
    for (kind, group) in kinds.into_iter().chain([("total", all.iter().collect())]) {
        let count = |test: fn(&Judged) -> bool| group.iter().filter(|judged| test(judged)).count();
        writeln!(
            text,
            "{kind:width$}  {:5}  {:9}  {:17}  {:11}  {:13}",
            count(|judged| judged.verdict == Verdict::Right),
            count(|judged| judged.verdict == Verdict::Undecided),
            count(|judged| judged.verdict == Verdict::ConfidentlyWrong),
            count(Judged::is_state_wrong),
            count(|judged| judged.reported_state() == State::Unknown),
        )
        .unwrap();
    }
    text
}

fn describe(judged: &Judged) -> String {
    let verdict = match judged.verdict {
        Verdict::Right => "right",
        Verdict::Undecided => "undecided",
        Verdict::ConfidentlyWrong => "WRONG",
    };
    let mut text = match &judged.report.answer {
        Some(answer) => format!("{verdict:9}  {} ({:?})", answer.id, answer.certainty),
        None => format!("{verdict:9}  no answer"),
    };
    if judged.truth.keys_lost == 0 && claims_loss(&judged.report) {
        text.push_str("; claims a loss, but no key was lost");
    }
    if judged.is_state_wrong() {
        write!(text, "; says {:?}, was {:?}", judged.reported_state(), judged.truth.state).unwrap();
    }
    text
}
