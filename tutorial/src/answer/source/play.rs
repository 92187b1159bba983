//! Plays the script of a scene, checks its assertions, and collects its transcript and frames.
//!
//! The world is changed only through its journal, so a replay of that journal gives the same run.

use slotscope_core::{
    config::Version,
    sim::{Action, HostIdx, Record, What, World},
    time::Instant,
};

use super::{
    error::{Cause, FileErrors, RunError},
    plan::{CommandStep, Scene, Step},
    transcript::{self, matches},
};
use crate::{
    Lang,
    answer::model::{Answer, AnswerRun, Entry, Exchange, Frame},
    predicate::{Mode, Predicate, Watcher, run_until},
};

/// How long a row may wait. It is longer than the 60 seconds for which a node stays forgotten.
const TIMEOUT_MS: u64 = 120_000;
/// Passes after `start` and after a frame, so that playback can stop before the next action.
const PAUSE_MS: u64 = 1;
/// How many log lines an error message quotes.
const LOG_TAIL_LINES: usize = 12;

/// A scene that is being played, or has been.
pub(super) struct Playback {
    pub(super) world: World,
    pub(super) starts_at: Instant,
    version: Version,
    lang: Lang,
    /// The first record after `start`.
    start_seq: u64,
    /// The transcript, with the sequence number of each entry's record.
    entries: Vec<(u64, Entry)>,
    frames: Vec<Frame>,
    /// The last command or log line since the previous frame.
    last: Option<Entry>,
    /// The commands that `tell` sent without waiting: the host, and the next record at that time.
    unawaited: Vec<(HostIdx, u64)>,
    /// The actual value of each `holds` row.
    pub(super) values: Vec<String>,
    /// The failed assertions, with line numbers.
    failures: Vec<(usize, RunError)>,
}

impl Playback {
    /// Plays a scene. A failed assertion does not stop it, but a timeout does.
    pub(super) fn play(
        scene: &Scene,
        version: Version,
        lang: Lang,
        errors: &mut FileErrors<'_>,
    ) -> Option<Self> {
        let mut plan = scene.plan.clone();
        // First, because the version decides which other directives exist.
        plan.config.insert(0, ("slotscope-like".into(), version.name().into()));
        let cause = |error| Cause::Run(version.name(), error);
        let world = errors
            .ok(scene.line, World::new(plan).map_err(RunError::InvalidWorld).map_err(cause))?;
        let mut playback = Self {
            world,
            starts_at: Instant::ZERO,
            version,
            lang,
            start_seq: 0,
            entries: Vec::new(),
            frames: Vec::new(),
            last: None,
            unawaited: Vec::new(),
            values: Vec::new(),
            failures: Vec::new(),
        };
        for (line, step) in &scene.steps {
            if let Err(error) = playback.apply(*line, step) {
                playback.failures.push((*line, error));
                break;
            }
        }
        playback.sleep(0);
        playback.entries.sort_by_key(|(seq, entry)| (entry.at(), *seq));
        // Counts and `never` would be wrong.
        if playback.failures.is_empty()
            && playback.world.records(0).first().is_some_and(|first| first.seq > 0)
        {
            playback.failures.push((scene.line, RunError::TooManyEvents));
        }
        for (line, error) in playback.failures.drain(..) {
            errors.push(line, cause(error));
        }
        Some(playback)
    }

    /// The finished run. Its frames have no captions yet.
    pub(super) fn to_run(&self, id: String, answer: &Answer) -> AnswerRun {
        let transcript: Vec<Entry> = self.entries.iter().map(|(_, entry)| entry.clone()).collect();
        let exchanges = transcript.iter().filter_map(|entry| match entry {
            Entry::Exchange(exchange) => Some(exchange.clone()),
            Entry::Log { .. } | Entry::Action { .. } => None,
        });
        AnswerRun {
            id,
            title: answer.heading().into(),
            path: answer.path(),
            version: self.version.name().into(),
            plan: self.world.plan().clone(),
            journal: self.world.operations().to_vec(),
            starts_at: self.starts_at,
            ends_at: self.world.now(),
            frames: self.frames.clone(),
            exchanges: exchanges.collect(),
            transcript,
        }
    }

    fn apply(&mut self, line: usize, step: &Step) -> Result<(), RunError> {
        // Finish this instant's events first, as a replay would.
        self.sleep(0);
        match step {
            Step::Start => {
                (self.starts_at, self.start_seq) = (self.world.now(), self.world.next_seq());
                self.entries.clear();
                self.last = None;
                self.sleep(PAUSE_MS);
            }
            Step::Act { actions, is_quiet } => self.act(actions, *is_quiet),
            Step::Apply { operations, is_quiet } => {
                for operation in operations {
                    if !is_quiet
                        && let Some(text) = transcript::describe_pause(operation, self.lang)
                    {
                        let entry = Entry::Action { at: self.world.now(), text };
                        self.entries.push((self.world.next_seq(), entry));
                    }
                    self.world.apply(operation.clone())?;
                }
            }
            Step::Command(command) => self.command(line, command)?,
            Step::Sleep { ms } => self.sleep(*ms),
            Step::Wait(predicate) => {
                if let (false, actual) = self.wait_for(predicate, TIMEOUT_MS) {
                    return Err(RunError::Timeout { predicate: predicate.text().into(), actual });
                }
            }
            Step::Holds(predicate) => {
                let (holds, actual) = self.wait_for(predicate, 0);
                self.values.push(format!("line {line}: {}; found: {actual}", predicate.text()));
                if !holds {
                    self.failures.push((
                        line,
                        RunError::False { predicate: predicate.text().into(), actual },
                    ));
                }
            }
            Step::Log { host, text } => self.log(*host, text)?,
            Step::Frame(frame) => {
                self.frames.push(frame.capture(&self.world, self.last.take()));
                self.sleep(PAUSE_MS);
            }
        }
        Ok(())
    }

    fn sleep(&mut self, ms: u64) {
        self.world.seek(self.world.now().plus_ms(ms));
    }

    /// Returns whether the predicate held in time, and the actual value.
    fn wait_for(&mut self, predicate: &Predicate, timeout_ms: u64) -> (bool, String) {
        let wanted = !matches!(predicate.mode, Mode::Never { .. });
        let mut watcher = Watcher::new(predicate.clone(), self.start_seq);
        let holds = run_until(&mut self.world, timeout_ms, |world| {
            watcher.evaluate(world).holds() == wanted
        });
        (holds, watcher.evaluate(&self.world).actual.clone())
    }

    fn act(&mut self, actions: &[Action], is_quiet: bool) {
        let (seq, at) = (self.world.next_seq(), self.world.now());
        if !is_quiet && let Some(text) = transcript::describe(actions, &self.world, self.lang) {
            self.entries.push((seq, Entry::Action { at, text }));
        }
        for action in actions {
            if let Action::Command(host, _) = action {
                self.unawaited.push((*host, seq));
            }
            self.world.act(action.clone());
        }
    }

    fn command(&mut self, line: usize, step: &CommandStep) -> Result<(), RunError> {
        for (host, args) in &step.requests {
            // There is one connection to each server, so earlier replies come first.
            while let Some(index) = self.unawaited.iter().position(|(to, _)| to == host) {
                let (_, since) = self.unawaited.remove(index);
                self.wait_for_reply(*host, since)?;
            }
            // Each command has its own instant, so that playback can stop between two of them.
            self.world.seek(Instant::from_micros(self.world.now().as_micros() + 1));
            let since = self.world.next_seq();
            self.world.act(Action::Command(*host, args.clone()));
            let reply = self.wait_for_reply(*host, since)?;
            for (line, expected) in step.expected.iter().filter(|(_, text)| !matches(&reply, text))
            {
                let error =
                    RunError::WrongReply { expected: expected.clone(), reply: reply.clone() };
                self.failures.push((*line, error));
            }
            if step.expected.is_empty() && reply.starts_with("(error)") {
                self.failures.push((line, RunError::UnexpectedError(reply.clone())));
            }
            if !step.is_quiet {
                let (reply, is_shortened) = transcript::shorten(&reply, &step.expected);
                let (at, port) = (self.world.now(), transcript::port(&self.world, *host));
                let command = transcript::command_line(args, &self.world);
                self.show(
                    since,
                    Entry::Exchange(Exchange { at, port, command, reply, is_shortened }),
                );
            }
        }
        Ok(())
    }

    /// The reply is empty if the server exits instead, as after `SHUTDOWN`.
    fn wait_for_reply(&mut self, host: HostIdx, since: u64) -> Result<String, RunError> {
        let record = self.wait_for_record(host, since, |what| {
            matches!(what, What::Answer(_) | What::Process { up: false })
        });
        let What::Answer(reply) = record.ok_or(RunError::NoReply)?.what else {
            return Ok(String::new());
        };
        Ok(transcript::replace_ids(reply.replace('\r', "").trim_end(), &self.world))
    }

    /// Shows the first matching line that the transcript does not have yet.
    fn log(&mut self, host: HostIdx, expected: &str) -> Result<(), RunError> {
        let is_match =
            |what: &What| matches!(what, What::Log { line, .. } if matches(line, expected));
        let (mut since, tail) = (self.start_seq, self.log_tail(host));
        while let Some(Record { seq, at, what: What::Log { line, .. }, .. }) =
            self.wait_for_record(host, since, is_match)
        {
            if self.entries.iter().all(|(shown, _)| *shown != seq) {
                let line = transcript::replace_ids(&line, &self.world);
                self.show(seq, Entry::Log { at, port: transcript::port(&self.world, host), line });
                return Ok(());
            }
            since = seq + 1;
        }
        Err(RunError::NoLogLine { expected: expected.into(), tail })
    }

    fn log_tail(&self, host: HostIdx) -> String {
        let records =
            self.world.records(self.start_seq).iter().filter(|record| record.host == Some(host));
        let lines: Vec<&str> = records
            .filter_map(|record| {
                if let What::Log { line, .. } = &record.what { Some(&**line) } else { None }
            })
            .collect();
        lines[lines.len().saturating_sub(LOG_TAIL_LINES)..].join("\n    ")
    }

    fn wait_for_record(
        &mut self,
        host: HostIdx,
        mut since: u64,
        is_match: impl Fn(&What) -> bool,
    ) -> Option<Record> {
        let mut found = None;
        run_until(&mut self.world, TIMEOUT_MS, |world| {
            let mut records = world.records(since).iter();
            found =
                records.find(|record| record.host == Some(host) && is_match(&record.what)).cloned();
            since = world.next_seq();
            found.is_some()
        });
        found
    }

    fn show(&mut self, seq: u64, entry: Entry) {
        self.last = Some(entry.clone());
        self.entries.push((seq, entry));
    }
}
