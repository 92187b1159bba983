//! What do the tools of a drill print? The same in a world and on real processes, so it is said here, from what
//! either of them has seen.

use slotscope_core::time::Instant;

use super::{ClientImpact, Drill, DrillError, script};

/// `app` looks back so far.
pub const APP_MS: u64 = 10_000;

/// How long `sleep 30` or `wait 4m` lasts; `None` if that is no time, or more than an hour.
#[must_use]
pub fn sleep_ms(time: &str) -> Option<u64> {
    script::ms(time).or_else(|_| script::ms(&format!("{time}s"))).ok()
}

impl ClientImpact {
    /// Of writes that failed at these moments.
    pub fn of_errors(moments: impl Iterator<Item = Instant>) -> Self {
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
    /// A sentence that lists the servers.
    pub fn port_in(&self, word: &str) -> Result<u16, DrillError> {
        let parts = word.split(|sign: char| !sign.is_ascii_digit());
        let mut numbers = parts.filter_map(|part| part.parse().ok());
        numbers
            .find(|port| self.script.host(*port).is_some())
            .ok_or_else(|| DrillError::UnknownServer(self.words, word.into(), self.script.ports()))
    }

    /// What one hears of a machine that cannot be reached.
    #[must_use]
    pub fn say_away(&self, port: u16) -> String {
        let more = self.story.away.as_ref().map(|more| format!("\n{more}"));
        self.words.count("away", port) + &more.unwrap_or_default()
    }

    /// A hint for a terminal, with how to read the procedures that it names.
    #[must_use]
    pub fn say_hint(&self, hint: &str) -> String {
        let procedures = self.story.procedures_in(hint).map(|it| it.how_to_read(self.words));
        let said = self.words.with("colleague", &[("what", &hint)]);
        procedures.fold(said, |text, line| format!("{text}\n  {line}"))
    }

    /// `app`, from the confirmed writes, the errors and the numbers of the last [`APP_MS`].
    pub fn say_app<'a>(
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
        let mut lines = vec![self.words.with("app", &[("ok", &ok), ("failed", &impact.errors)])];
        lines.extend(counted.into_iter().map(|(error, count)| format!("  {count} x {error}")));
        lines.extend((impact.lost > 0).then(|| self.words.count("app-missed", impact.lost)));
        lines.extend((impact.stale > 0).then(|| self.words.count("app-stale", impact.stale)));
        lines.join("\n")
    }

    /// `map`: a line for each machine.
    #[must_use]
    pub fn say_map(&self) -> String {
        let join = |ports: &[u16]| ports.iter().map(u16::to_string).collect::<Vec<_>>().join(" ");
        if self.script.machines.is_empty() {
            return join(&self.script.ports());
        }
        let lines =
            self.script.machines.iter().map(|it| format!("{}: {}", it.name, join(&it.ports)));
        lines.collect::<Vec<_>>().join("\n")
    }

    /// `jobs`
    #[must_use]
    pub fn say_jobs(&self, stopped: &[String]) -> String {
        let jobs = &self.script.jobs;
        let lines = jobs.iter().map(|job| {
            let id = if stopped.contains(&job.name) { "job-stopped" } else { "job" };
            self.words.with(id, &[("name", &job.name), ("what", &job.says)])
        });
        let last = self.words.say(if jobs.is_empty() { "no-jobs" } else { "usage-jobs" });
        lines.chain([last]).collect::<Vec<_>>().join("\n")
    }

    /// What `jobs start NAME` or `jobs stop NAME` answers.
    ///
    /// # Errors
    /// A sentence: there is no such job.
    pub fn say_job_set(&self, name: &str, runs: bool) -> Result<String, DrillError> {
        if self.script.jobs.iter().all(|job| job.name != name) {
            return Err(DrillError::UnknownJob(self.words, name.into()));
        }
        Ok(self
            .words
            .with(if runs { "job-runs-now" } else { "job-stopped-now" }, &[("name", &name)]))
    }
}
