//! The output of the tools `app`, `map`, `jobs` and `hint`, for simulated and real drills.

use slotscope_core::time::Instant;

use super::{ClientImpact, Drill, DrillError, script};

/// The period that `app` reports on.
pub const APP_WINDOW_MS: u64 = 10_000;

/// Parses the argument of `sleep 30` or `wait 4m`; `None` if it is not a duration of up to an hour.
#[must_use]
pub fn sleep_ms(time: &str) -> Option<u64> {
    script::parse_duration_ms(time).or_else(|_| script::parse_duration_ms(&format!("{time}s"))).ok()
}

impl ClientImpact {
    /// The impact of writes that failed at these times.
    pub fn from_errors(moments: impl Iterator<Item = Instant>) -> Self {
        let mut seconds: Vec<u64> = moments.map(|at| at.as_millis() / 1000).collect();
        let errors = seconds.len() as u64;
        seconds.sort_unstable();
        seconds.dedup();
        Self { errors, bad_seconds: seconds.len() as u64, ..Self::default() }
    }
}

impl Drill {
    /// The port that a word names: `7002`, `redis-7002`, `127.0.0.1:7002`.
    ///
    /// # Errors
    /// If the drill has no such server.
    pub fn parse_port(&self, word: &str) -> Result<u16, DrillError> {
        let parts = word.split(|ch: char| !ch.is_ascii_digit());
        let mut numbers = parts.filter_map(|part| part.parse().ok());
        numbers.find(|port| self.script.host(*port).is_some()).ok_or_else(|| {
            DrillError::UnknownServer(self.messages, word.into(), self.script.ports())
        })
    }

    /// The message for a machine that cannot be reached.
    #[must_use]
    pub fn format_unreachable(&self, port: u16) -> String {
        let more = self.story.unreachable_note.as_ref().map(|more| format!("\n{more}"));
        self.messages.count("away", port) + &more.unwrap_or_default()
    }

    /// Formats a hint for a terminal, with the commands that print the procedures it mentions.
    #[must_use]
    pub fn format_hint(&self, hint: &str) -> String {
        let procedures =
            self.story.procedures_in(hint).map(|procedure| procedure.reference(self.messages));
        let output = self.messages.format("colleague", &[("what", &hint)]);
        procedures.fold(output, |text, line| format!("{text}\n  {line}"))
    }

    /// The output of `app`, from the writes of the last [`APP_WINDOW_MS`].
    pub fn format_app<'a>(
        &self,
        ok: usize,
        errors: impl Iterator<Item = &'a str>,
        impact: ClientImpact,
    ) -> String {
        let mut counted: Vec<(&str, u32)> = Vec::new();
        for error in errors {
            match counted.iter_mut().find(|(known, _)| *known == error) {
                Some((_, count)) => *count += 1,
                None => counted.push((error, 1)),
            }
        }
        let mut lines =
            vec![self.messages.format("app", &[("ok", &ok), ("failed", &impact.errors)])];
        lines.extend(counted.into_iter().map(|(error, count)| format!("  {count} x {error}")));
        lines.extend((impact.lost > 0).then(|| self.messages.count("app-missed", impact.lost)));
        lines.extend((impact.stale > 0).then(|| self.messages.count("app-stale", impact.stale)));
        lines.join("\n")
    }

    /// The output of `map`: one line per machine.
    #[must_use]
    pub fn format_map(&self) -> String {
        let join = |ports: &[u16]| ports.iter().map(u16::to_string).collect::<Vec<_>>().join(" ");
        if self.script.machines.is_empty() {
            return join(&self.script.ports());
        }
        let lines = self
            .script
            .machines
            .iter()
            .map(|machine| format!("{}: {}", machine.name, join(&machine.ports)));
        lines.collect::<Vec<_>>().join("\n")
    }

    /// The output of `jobs`.
    #[must_use]
    pub fn format_jobs(&self, stopped: &[String]) -> String {
        let jobs = &self.script.jobs;
        let lines = jobs.iter().map(|job| {
            let id = if stopped.contains(&job.name) { "job-stopped" } else { "job" };
            self.messages.format(id, &[("name", &job.name), ("what", &job.description)])
        });
        let last = self.messages.text(if jobs.is_empty() { "no-jobs" } else { "usage-jobs" });
        lines.chain([last]).collect::<Vec<_>>().join("\n")
    }

    /// The output of `jobs start NAME` or `jobs stop NAME`.
    ///
    /// # Errors
    /// If there is no such job.
    pub fn format_job_change(&self, name: &str, is_enabled: bool) -> Result<String, DrillError> {
        if self.script.jobs.iter().all(|job| job.name != name) {
            return Err(DrillError::UnknownJob(self.messages, name.into()));
        }
        Ok(self.messages.format(
            if is_enabled { "job-runs-now" } else { "job-stopped-now" },
            &[("name", &name)],
        ))
    }
}
