//! The job that explains logs, command output and client errors. Its result is translated and in display order.

use serde::{Deserialize, Serialize};
use slotscope_tutorial::{
    Lang,
    diagnose::{
        Label,
        incident::{Incident, Replay},
        logs::{self, Candidate, LineGroup, Proof, TimelineEntry, Weight},
        paste::{Explanation, ReadError, Reader},
        status::Status,
    },
    repairs::{self, Procedure},
};

use super::{Files, Job, JobResult, WorkerState};

/// So many lines of a group are on the page: nobody reads more, and a browser has to keep up.
const SHOWN: usize = 300;
/// So many writers of a line are named.
const NAMED: usize = 6;

/// Explains the files that come with the job.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExplainLogs {
    /// The reader's language.
    pub lang: Lang,
}

impl Job for ExplainLogs {
    type Output = Explained;

    fn run(self, _: &mut WorkerState, files: &mut dyn Files) -> JobResult<Self> {
        Ok(explain(self.lang, files))
    }
}

/// What logs say.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Explained {
    /// Why they were not read, in one sentence; else empty.
    pub refusal: String,
    /// Whether the cluster is down, degraded or up.
    pub status: Option<Status>,
    /// The answer, then other things that happened.
    pub answers: Vec<Answer>,
    /// What those other things are called.
    pub also: String,
    /// What happened to each server, in the order of time.
    pub timeline: Vec<TimelineEntry>,
    /// What that is called.
    pub timeline_heading: String,
    /// What was read besides logs, and what was left out.
    pub notes: Vec<String>,
    /// The servers of a pasted cluster: address, and role.
    pub servers: Vec<[String; 2]>,
    /// Their failover, for the Lab.
    pub replay: Option<Replay>,
    /// All lines, what matters most first.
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
    /// The repair procedures that it names and no answer before it has.
    pub procedures: Vec<Procedure>,
    /// The lesson that teaches it: two digits, or nothing.
    pub lesson: String,
}

/// A part of an answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sentence {
    /// Which question it answers.
    pub label: String,
    /// The words.
    pub text: String,
    /// The lines that show it.
    pub proof: Vec<String>,
    /// The causes that fit, each with its labelled check.
    pub candidates: Vec<Candidate>,
}

/// Lines that matter equally.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Group {
    /// Its name, and how many different lines it has.
    pub heading: String,
    /// The first of them.
    pub rows: Vec<Row>,
    /// How many more there are.
    pub left_out: u64,
}

/// Lines that say the same.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// What they mean; nothing if nobody here knows.
    pub words: String,
    /// The first of them, with how many they are, when and by whom.
    pub line: String,
    /// How many they are.
    pub times: u32,
    /// The lesson that teaches it: two digits, or nothing.
    pub lesson: String,
    /// The decision of the core that they tell of, or nothing.
    pub rule: String,
}

/// Reads the files.
fn explain(lang: Lang, files: &mut dyn Files) -> Explained {
    let Explanation { report, notes, servers, .. } = match read(lang, files) {
        Ok(explanation) => explanation,
        Err(error) => return Explained { refusal: error.message(lang), ..Explained::default() },
    };
    let mut shown: Vec<String> = Vec::new();
    let all = report.answer.iter().chain(&report.also);
    let mut answers: Vec<Answer> = all.map(|one| answer(lang, one, &mut shown)).collect();
    if let (Some(first), Some(outage)) = (answers.first_mut(), &report.outage) {
        first.sentences.push(sentence(lang, Label::Outage, outage));
    }
    let group = |weight: Weight| {
        let all = report.groups.iter().chain(&report.unknown);
        let told: Vec<&LineGroup> = all.filter(|told| told.weight == weight).collect();
        let unlisted = if weight == Weight::Unknown { report.unknown_left_out } else { 0 };
        (!told.is_empty()).then(|| Group {
            heading: format!("{} · {}", weight.heading(lang), told.len()),
            rows: told.iter().copied().take(SHOWN).map(row).collect(),
            left_out: told.iter().skip(SHOWN).map(|it| u64::from(it.times)).sum::<u64>() + unlisted,
        })
    };
    Explained {
        refusal: String::new(),
        status: report.status.clone(),
        answers,
        timeline: report.timeline.clone(),
        timeline_heading: Label::Timeline.text(lang),
        notes,
        servers,
        also: Label::Also.text(lang),
        replay: Incident::of(&report).map(|incident| incident.replay(lang)),
        groups: Weight::ALL.into_iter().filter_map(group).collect(),
        lines: report.lines,
    }
}

fn read(lang: Lang, files: &mut dyn Files) -> Result<Explanation, ReadError> {
    let mut reader = Reader::new(lang);
    let mut names: Vec<String> = Vec::new();
    let is_alone = files.remaining() == 1;
    'files: while let Some(name) = files.next_file() {
        // A name is there to tell servers apart.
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
    let labelled = |it: &Candidate| Candidate {
        cause: it.cause.clone(),
        check: format!("{label}{}", it.check),
    };
    let why = Sentence {
        candidates: answer.candidates.iter().map(labelled).collect(),
        ..sentence(lang, answer.certainty.label(), &answer.why)
    };
    let mut sentences = vec![
        sentence(lang, Label::What, &answer.what),
        why,
        sentence(lang, Label::Advice, &answer.next),
    ];
    sentences.retain(|it| !it.text.is_empty() || !it.candidates.is_empty());
    let new: Vec<String> =
        answer.repairs.iter().filter(|id| !shown.contains(id)).cloned().collect();
    let procedures = new.iter().filter_map(|id| repairs::find(id, lang)).collect();
    shown.extend(new);
    Answer { id: answer.id.clone(), sentences, procedures, lesson: answer.lesson.clone() }
}

fn sentence(lang: Lang, label: Label, sentence: &logs::Sentence) -> Sentence {
    let quoted = |proof: &Proof| joined(&[&proof.at, &proof.who, &proof.line]);
    Sentence {
        label: label.text(lang),
        text: sentence.text.clone(),
        proof: sentence.proof.iter().map(quoted).collect(),
        candidates: Vec::new(),
    }
}

fn row(told: &LineGroup) -> Row {
    let times = if told.times > 1 { format!("{}×", told.times) } else { String::new() };
    let mut who: Vec<&str> = told.who.iter().map(String::as_str).take(NAMED).collect();
    who.extend((told.who.len() > NAMED).then_some("…"));
    // Logs that were put in one row have their writer behind the time already.
    let who = if told.at.contains(' ') { String::new() } else { who.join(", ") };
    Row {
        words: told.words.clone(),
        line: joined(&[&times, &told.at, &who, &told.line]),
        times: told.times,
        lesson: told.lesson.clone(),
        rule: told.rule.clone(),
    }
}

fn joined(parts: &[&str]) -> String {
    parts.iter().copied().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("  ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn explained(files: Vec<(&'static str, Vec<u8>)>) -> Explained {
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
    fn what_is_not_a_log_gets_one_sentence_and_nothing_else() {
        let explained =
            explained(vec![("novel.txt", b"It was late.\nThe cook was awake.\n".into())]);
        assert!(!explained.refusal.is_empty());
        assert_eq!(Explained { refusal: String::new(), ..explained }, Explained::default());
    }
}
