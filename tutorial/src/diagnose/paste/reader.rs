//! Combines logs, cluster state and client errors into one report.
//!
//! Pasted state describes the present, so it decides the status line. The log comes next, and a
//! client error last. Answers have the same order, except that the log's answer is first if the
//! cluster is not down.

use slotscope_core::{
    cluster::nodes_conf::copied::{NODES_MAX, Trouble},
    slot::SLOTS,
};

use super::{
    errors::{attach_wrappers, is_client_error},
    evidence::{Evidence, status_line},
    rules::{Finding, Flag},
    scanner::{Scanner, sanitize},
    view::{Command, NODES_LIMIT, View, slot_count},
};
use crate::{
    Lang,
    diagnose::{
        cluster_summary,
        logs::{self, Answer, LIMIT_BYTES, Refusal, Report, Weight},
        messages::MESSAGES,
        status::{State, Status},
    },
    i18n::Args,
};

/// A long output of `CLUSTER NODES` is withheld from the log reader after this many bytes. That
/// reader would otherwise reject the whole input, including any logs.
const STATE_BYTES: u64 = 128 * 1024;
/// In text that is not a log, the first error or output must come within this many bytes.
const SEARCH_BYTES: u64 = 8 << 20;
/// Input is split so that both limits are noticed in time.
const CHUNK_BYTES: usize = 32 * 1024;
/// The most errors that are explained in addition to the first.
const ERRORS_MAX: usize = 4;

/// The diagnosis of a paste.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Explanation {
    /// The status line and the answers. The other fields describe logs, and are empty if there are
    /// none.
    pub report: Report,
    /// What was read besides logs, and what was left out.
    pub notes: Vec<String>,
    /// The servers of a pasted cluster: the address, then role, marks and slots.
    pub servers: Vec<[String; 2]>,
    /// Whether the Lab can simulate that cluster.
    pub fits_lab: bool,
}

/// Why a paste, or a part of it, cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.message(Lang::FIRST))]
pub enum ReadError {
    /// The input as a whole is rejected.
    Refused(Refusal),
    /// An output of `CLUSTER NODES` cannot be parsed.
    DamagedNodes(Trouble),
    /// The outputs list more than [`NODES_LIMIT`] nodes.
    TooManyNodes,
}

impl ReadError {
    /// Says what is wrong, and what to paste instead.
    #[must_use]
    pub fn message(&self, lang: Lang) -> String {
        match self {
            Self::Refused(refusal) => refusal.message(lang),
            Self::DamagedNodes(error) => {
                sanitize(&cluster_summary::describe_error(lang, error), 400)
            }
            Self::TooManyNodes => {
                MESSAGES.format(lang, "paste-too-many-nodes", &[("n", &NODES_LIMIT)])
            }
        }
    }
}

/// Reads any paste in chunks, in linear time.
#[derive(Debug)]
pub struct Reader {
    lang: Lang,
    logs: logs::Reader,
    scanner: Scanner,
    bytes: u64,
    file_bytes: u64,
    refusal: Option<Refusal>,
}

impl Reader {
    /// Creates a reader that reports in `lang`.
    #[must_use]
    pub fn new(lang: Lang) -> Self {
        let (logs, scanner) = (logs::Reader::new(lang), Scanner::default());
        Self { lang, logs, scanner, bytes: 0, file_bytes: 0, refusal: None }
    }

    /// Starts another file, from the server `name`. A single file needs no name.
    pub fn begin(&mut self, name: &str) {
        self.logs.begin(name);
        self.scanner.begin(name);
        self.file_bytes = 0;
    }

    /// Reads the next chunk, which may end anywhere.
    ///
    /// # Errors
    /// If the input is rejected. [`Reader::finish`] then returns the same refusal.
    pub fn feed(&mut self, bytes: &[u8]) -> Result<(), Refusal> {
        for chunk in bytes.chunks(CHUNK_BYTES) {
            if self.refusal.is_none() {
                self.refusal = self.read(chunk).err();
            }
        }
        self.refusal.map_or(Ok(()), Err)
    }

    fn read(&mut self, chunk: &[u8]) -> Result<(), Refusal> {
        self.bytes += chunk.len() as u64;
        self.file_bytes += chunk.len() as u64;
        if self.bytes > LIMIT_BYTES {
            return Err(Refusal::TooLarge);
        }
        self.scanner.feed(chunk);
        if self.file_bytes > STATE_BYTES && self.scanner.is_state_only() {
            return Ok(());
        }
        let may_follow = self.file_bytes < SEARCH_BYTES && !self.scanner.is_binary();
        match self.logs.feed(chunk) {
            Err(Refusal::NotALog) if may_follow || self.scanner.has_any() => Ok(()),
            fed => fed,
        }
    }

    /// Diagnoses everything that was read.
    ///
    /// # Errors
    /// If no part of the input could be read.
    pub fn finish(self) -> Result<Explanation, ReadError> {
        let lang = self.lang;
        let mut log = self.logs.finish();
        let final_refusal = log.refusal.filter(|refusal| *refusal != Refusal::NotALog);
        if let Some(refusal) = self.refusal.or(final_refusal) {
            return Err(ReadError::Refused(refusal));
        }
        let mut evidence = self.scanner.finish();
        let errors = client_errors(std::mem::take(&mut evidence.errors), &log);
        let (state, view) = evidence.state();
        let mut skipped = read_errors(&evidence);
        let mut notes: Vec<String> = skipped.iter().map(|error| error.message(lang)).collect();
        if state.is_empty() && errors.is_empty() {
            let has_log = log.refusal.is_none() && (evidence.has_log || notes.is_empty());
            if has_log {
                return Ok(Explanation { report: log, notes, ..Explanation::default() });
            }
            return Err(skipped.pop().unwrap_or(ReadError::Refused(Refusal::NotALog)));
        }
        let mut own_lines = log.groups.iter().filter(|group| !is_client_error(&group.line));
        let has_log_events =
            own_lines.any(|group| matches!(group.weight, Weight::Problem | Weight::Change));
        if log.refusal.is_some() || !evidence.has_log && !has_log_events {
            log = Report::default();
        }
        let was_worse = log.status.as_ref().is_some_and(|status| status.state < State::Up);
        if was_worse && state.first().is_some_and(|first| first.state() == State::Up) {
            notes.push(MESSAGES.text(lang, "paste-log-is-older"));
        }
        let mut explanation = Explanation {
            report: merge(log, has_log_events, &state, &errors, lang),
            notes,
            ..Explanation::default()
        };
        if let Some(view) = view {
            explanation.describe(view, evidence.views.len(), lang);
            explanation
                .notes
                .extend(evidence.has_saved_file.then(|| MESSAGES.text(lang, "paste-saved-file")));
        }
        Ok(explanation)
    }
}

impl Explanation {
    fn describe(&mut self, view: &View, outputs: usize, lang: Lang) {
        let replicas = view.servers.iter().filter(|server| server.is_replica()).count();
        let owned = usize::from(SLOTS) - slot_count(&view.unowned());
        let args: &Args<'_> = &[
            ("command", &view.command.name()),
            ("masters", &(view.servers.len() - replicas)),
            ("replicas", &replicas),
            ("slots", &owned),
        ];
        self.notes.push(MESSAGES.format(lang, "paste-found", args));
        if outputs > 1 {
            self.notes.push(MESSAGES.format(lang, "paste-several", &[("n", &outputs)]));
        }
        if view.is_partial {
            self.notes.push(MESSAGES.text(lang, "paste-partial"));
        }
        let left_out;
        (self.servers, left_out) = view.table(lang);
        if left_out > 0 {
            self.notes.push(MESSAGES.format(lang, "paste-left-out", &[("n", &left_out)]));
        }
        self.fits_lab =
            view.command == Command::Nodes && !view.is_partial && view.servers.len() <= NODES_MAX;
    }
}

/// The status line for a text that is already in memory. Logs in the text are ignored.
#[must_use]
pub fn status(text: &str, lang: Lang) -> Option<Status> {
    let mut scanner = Scanner::default();
    scanner.feed(text.as_bytes());
    let evidence = scanner.finish();
    let state = evidence.state().0;
    let worst_error = evidence.errors.iter().min_by_key(|error| error.state());
    state.first().or(worst_error).map(|finding| status_line(finding, lang))
}

/// The reasons why outputs were skipped.
fn read_errors(evidence: &Evidence) -> Vec<ReadError> {
    let damaged = evidence.nodes_error.clone().map(ReadError::DamagedNodes);
    damaged.into_iter().chain(evidence.is_over_limit.then_some(ReadError::TooManyNodes)).collect()
}

/// Drops the errors that are only quoted by a known line of a server or a tool.
fn client_errors(mut errors: Vec<Finding>, log: &Report) -> Vec<Finding> {
    errors.retain(|error| {
        // The log reader keeps only the first line of a kind, and may have cut or hidden its end.
        let is_same = |group: &&logs::LineGroup| {
            let first_word = group.line.split(' ').next().unwrap_or_default();
            error.proof.iter().any(|it| {
                it.line.contains(&group.line)
                    || it.number == group.number && it.line.contains(first_word)
            })
        };
        log.groups.iter().filter(is_same).all(|group| is_client_error(&group.line))
    });
    let mut errors = attach_wrappers(errors);
    errors.truncate(1 + ERRORS_MAX);
    errors
}

fn merge(
    mut log: Report,
    has_log_events: bool,
    state: &[Finding],
    errors: &[Finding],
    lang: Lang,
) -> Report {
    let worst_error = errors.iter().min_by_key(|error| error.state());
    let [from_state, from_error] =
        [state.first(), worst_error].map(|it| it.map(|it| status_line(it, lang)));
    // A quiet log does not refute an error that proves an outage.
    let [second, third] = if has_log_events {
        [log.status.take(), from_error]
    } else {
        [from_error, log.status.take()]
    };
    log.status = [from_state, second, third]
        .into_iter()
        .flatten()
        .min_by_key(|it| it.state == State::Unknown);
    let is_about_errors = |answer: &Answer| {
        let proof = &answer.what.proof;
        !errors.is_empty() && !proof.is_empty() && proof.iter().all(|it| is_client_error(&it.line))
    };
    let mut from_log: Vec<Answer> =
        log.answer.take().into_iter().chain(log.also.drain(..)).collect();
    from_log.retain(|answer| !is_about_errors(answer));
    let to_answers =
        |findings: &[Finding]| findings.iter().map(|it| it.answer(lang)).collect::<Vec<_>>();
    let is_down = state.first().is_some_and(|first| first.state() == State::Down);
    let is_fine = state.first().is_some_and(|first| first.rule.has_flag(Flag::Healthy));
    let state = if is_fine && (has_log_events || !errors.is_empty()) { &[] } else { state };
    let order = match (has_log_events, is_down) {
        (true, true) => [to_answers(state), from_log, to_answers(errors)],
        (true, false) => [from_log, to_answers(state), to_answers(errors)],
        (false, _) => [to_answers(state), to_answers(errors), from_log],
    };
    let mut answers = order.into_iter().flatten();
    Report { answer: answers.next(), also: answers.collect(), ..log }
}
