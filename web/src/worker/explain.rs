//! The job that explains logs, command output and client errors. Its result is translated and in display order.

use serde::{Deserialize, Serialize};
use slotscope_tutorial::{
    Lang,
    diagnose::{
        Label, answer_page,
        incident::{Incident, Replay},
        logs::{self, Candidate, LineGroup, QuotedLine, TimelineEntry, Weight},
        paste::{Explanation, ReadError, Reader},
        status::Status,
    },
    repairs::{self, Procedure},
};

use super::{Files, Job, JobResult, WorkerState};

/// The maximum number of rows in a group. More would slow the browser down.
const ROWS_MAX: usize = 300;
/// The maximum number of servers that a row names.
const SERVERS_MAX: usize = 6;

/// Explains the files that come with the job.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExplainLogs {
    /// The reader's language.
    pub lang: Lang,
}

impl Job for ExplainLogs {
    type Output = LogExplanation;

    fn run(self, _: &mut WorkerState, files: &mut dyn Files) -> JobResult<Self> {
        Ok(explain(self.lang, files))
    }
}

/// The explanation of all files.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogExplanation {
    /// Why the files could not be read; empty if they could.
    pub error: String,
    /// Whether the cluster is down, degraded or up.
    pub status: Option<Status>,
    /// The main diagnosis, followed by further findings.
    pub answers: Vec<Answer>,
    /// The heading of the further findings.
    pub findings_heading: String,
    /// What happened to each server, in the order of time.
    pub timeline: Vec<TimelineEntry>,
    /// The heading of the timeline.
    pub timeline_heading: String,
    /// What was read besides logs, and what was left out.
    pub notes: Vec<String>,
    /// The servers of a pasted cluster: address, and role.
    pub servers: Vec<[String; 2]>,
    /// The failover in the logs, rebuilt for the Lab.
    pub replay: Option<Replay>,
    /// All lines, the most important group first.
    pub groups: Vec<Group>,
    /// How many lines were read.
    pub lines: u64,
}

/// What happened, why, and what to do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    /// The diagnosis and its cause.
    pub id: String,
    /// What, why and what to do; in the first answer also the outage.
    pub sentences: Vec<Sentence>,
    /// The repair procedures that it names, except those of earlier answers.
    pub procedures: Vec<Procedure>,
    /// The lesson that teaches it: two digits, or empty.
    pub lesson: String,
    /// The address of the answer page about it.
    pub page: Option<String>,
}

/// A part of an answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sentence {
    /// Which question it answers.
    pub label: String,
    /// The text.
    pub text: String,
    /// The log lines that prove it.
    pub proof: Vec<String>,
    /// The causes that fit, each with its labelled check.
    pub candidates: Vec<Candidate>,
}

/// Lines of the same importance.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Group {
    /// Its name, and how many different lines it has.
    pub heading: String,
    /// The first rows.
    pub rows: Vec<Row>,
    /// How many lines are not shown.
    pub left_out: u64,
}

/// Repetitions of one log message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// The meaning of the message; empty if it is unknown.
    pub meaning: String,
    /// The first line, prefixed with the count, the time and the servers.
    pub line: String,
    /// The number of lines.
    pub count: u32,
    /// The lesson that teaches it: two digits, or empty.
    pub lesson: String,
    /// The id of the corresponding decision of the core, or empty.
    pub rule: String,
}

fn explain(lang: Lang, files: &mut dyn Files) -> LogExplanation {
    let Explanation { report, notes, servers, .. } = match read(lang, files) {
        Ok(explanation) => explanation,
        Err(error) => {
            return LogExplanation { error: error.message(lang), ..LogExplanation::default() };
        }
    };
    let mut shown: Vec<String> = Vec::new();
    let all = report.answer.iter().chain(&report.also);
    let mut answers: Vec<Answer> = all.map(|finding| answer(lang, finding, &mut shown)).collect();
    if let (Some(first), Some(outage)) = (answers.first_mut(), &report.outage) {
        first.sentences.push(sentence(lang, Label::Outage, outage));
    }
    let group = |weight: Weight| {
        let all = report.groups.iter().chain(&report.unknown);
        let lines: Vec<&LineGroup> = all.filter(|group| group.weight == weight).collect();
        let unlisted = if weight == Weight::Unknown { report.unknown_left_out } else { 0 };
        (!lines.is_empty()).then(|| Group {
            heading: format!("{} · {}", weight.heading(lang), lines.len()),
            rows: lines.iter().copied().take(ROWS_MAX).map(row).collect(),
            left_out: lines.iter().skip(ROWS_MAX).map(|group| u64::from(group.count)).sum::<u64>()
                + unlisted,
        })
    };
    LogExplanation {
        error: String::new(),
        status: report.status.clone(),
        answers,
        timeline: report.timeline.clone(),
        timeline_heading: Label::Timeline.text(lang),
        notes,
        servers,
        findings_heading: Label::Also.text(lang),
        replay: Incident::from_report(&report).map(|incident| incident.replay(lang)),
        groups: Weight::ALL.into_iter().filter_map(group).collect(),
        lines: report.lines,
    }
}

fn read(lang: Lang, files: &mut dyn Files) -> Result<Explanation, ReadError> {
    let mut reader = Reader::new(lang);
    let mut names: Vec<String> = Vec::new();
    let is_alone = files.remaining() == 1;
    'files: while let Some(name) = files.next_file() {
        // File names only serve to tell servers apart.
        let name = if is_alone { String::new() } else { name };
        // The logs of several machines are often all called `redis.log`.
        let before = names.iter().filter(|other| **other == name).count();
        let number = if before == 0 { String::new() } else { format!("#{}", before + 1) };
        reader.begin(format!("{} {number}", name.trim_end_matches(".log")).trim());
        names.push(name);
        while let Some(chunk) = files.next_chunk() {
            if reader.feed(&chunk).is_err() {
                break 'files;
            }
        }
    }
    reader.finish()
}

/// `shown` has the IDs of the procedures that are on the page already.
fn answer(lang: Lang, answer: &logs::Answer, shown: &mut Vec<String>) -> Answer {
    let label = Label::Check.prefix(lang);
    let labelled = |candidate: &Candidate| Candidate {
        cause: candidate.cause.clone(),
        check: format!("{label}{}", candidate.check),
    };
    let why = Sentence {
        candidates: answer.candidates.iter().map(labelled).collect(),
        ..sentence(lang, answer.certainty.label(), &answer.why)
    };
    let mut sentences = vec![
        sentence(lang, Label::What, &answer.what),
        why,
        sentence(lang, Label::Advice, &answer.advice),
    ];
    sentences.retain(|part| !part.text.is_empty() || !part.candidates.is_empty());
    let new: Vec<String> =
        answer.repairs.iter().filter(|id| !shown.contains(id)).cloned().collect();
    let procedures = new.iter().filter_map(|id| repairs::find(id, lang)).collect();
    shown.extend(new);
    let page = answer_page(&answer.id).map(String::from);
    Answer { id: answer.id.clone(), sentences, procedures, lesson: answer.lesson.clone(), page }
}

fn sentence(lang: Lang, label: Label, sentence: &logs::Sentence) -> Sentence {
    let quoted = |proof: &QuotedLine| join_columns(&[&proof.at, &proof.who, &proof.line]);
    Sentence {
        label: label.text(lang),
        text: sentence.text.clone(),
        proof: sentence.proof.iter().map(quoted).collect(),
        candidates: Vec::new(),
    }
}

fn row(lines: &LineGroup) -> Row {
    let times = if lines.count > 1 { format!("{}×", lines.count) } else { String::new() };
    let mut who: Vec<&str> = lines.servers.iter().map(String::as_str).take(SERVERS_MAX).collect();
    who.extend((lines.servers.len() > SERVERS_MAX).then_some("…"));
    // In a merged log, the time is already followed by the server.
    let who = if lines.at.contains(' ') { String::new() } else { who.join(", ") };
    Row {
        meaning: lines.explanation.clone(),
        line: join_columns(&[&times, &lines.at, &who, &lines.line]),
        count: lines.count,
        lesson: lines.lesson.clone(),
        rule: lines.decision.clone(),
    }
}

fn join_columns(parts: &[&str]) -> String {
    parts.iter().copied().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("  ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn explained(files: Vec<(&'static str, Vec<u8>)>) -> LogExplanation {
        WorkerState::default().run_with_files(ExplainLogs { lang: Lang::En }, files).unwrap()
    }

    #[test]
    fn files_of_one_name_are_different_servers_whatever_their_encoding() {
        let line = "1:S 21 May 2025 19:06:03.207 # Failover election won: I'm the new master.\r\n";
        let wide = format!("\u{feff}{line}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        let explained = explained(vec![("redis.log", line.into()), ("redis.log", wide)]);
        let row = &explained.groups[0].rows[0];
        assert!(row.line.starts_with("2×  19:06:03.207  redis, redis #2  Failover"), "{row:?}");
    }

    #[test]
    fn a_known_error_has_its_answer_page() {
        let explained = explained(vec![("", b"(error) MOVED 12182 127.0.0.1:7002\n".into())]);
        assert_eq!(explained.answers[0].page.as_deref(), Some("errors/moved/"));
    }

    #[test]
    fn text_that_is_not_a_log_gets_only_an_error() {
        let explained =
            explained(vec![("novel.txt", b"It was late.\nThe cook was awake.\n".into())]);
        assert!(!explained.error.is_empty());
        assert_eq!(LogExplanation { error: String::new(), ..explained }, LogExplanation::default());
    }
}
