//! A run as a post-mortem in Markdown, for a team's notes: alert, time line, what users felt, cause, what helps.

use slotscope_core::time::Instant;

use super::{Debrief, Drill, Step, clock};

/// What is known of a run, be it simulated or on real processes.
#[derive(Clone, Debug)]
pub struct PostMortem<'a> {
    /// What was played.
    pub drill: &'a Drill,
    /// The verdict in a few words.
    pub headline: String,
    /// Its reasons, and remarks.
    pub findings: Vec<String>,
    /// What was done after the alert, and when.
    pub steps: Vec<(Instant, String)>,
    /// When the alert was closed.
    pub left_at: Instant,
    /// Rows of a name and its numbers.
    pub numbers: Vec<(String, String)>,
    /// Paragraphs about a simulation of the same lines, for a run that was none itself.
    pub simulation: Vec<String>,
}

impl PostMortem<'_> {
    /// The text; `link` is the address that opens this run, if it has one.
    #[must_use]
    pub fn markdown(&self, link: Option<&str>) -> String {
        let Drill { story, words, script, .. } = self.drill;
        let heading = |id: &str| format!("## {}", words.say(id));
        let pair = |name: &str, what: &str| words.with("pair", &[("name", &name), ("what", &what)]);
        let alert = (script.open, pair(&story.from, &story.alert));
        let closed = (self.left_at, words.say("closed"));
        let mut parts = vec![
            format!("# {}", story.title),
            format!("**{}**", self.headline),
            list(self.findings.iter().cloned()),
            heading("head-time"),
            Self::time_line([&alert].into_iter().chain(&self.steps).chain([&closed])),
            heading("head-felt"),
            list(self.numbers.iter().map(|(name, what)| pair(name, what))),
        ];
        parts.extend((!self.simulation.is_empty()).then(|| heading("head-prices")));
        parts.extend(self.simulation.iter().cloned());
        parts.push(heading("head-cause"));
        parts.extend(story.cause.iter().cloned());
        parts.push(heading("head-repair"));
        parts.extend(story.repair.iter().cloned());
        if !story.procedures.is_empty() {
            let procedures = list(story.procedures.iter().map(|it| it.how_to_read(*words)));
            parts.extend([heading("head-procedures"), words.say("procedures-how"), procedures]);
        }
        parts.extend(link.map(|link| format!("<{link}>")));
        parts.join("\n\n") + "\n"
    }

    /// Steps as a list, each with its time.
    pub fn time_line<'a>(steps: impl IntoIterator<Item = &'a (Instant, String)>) -> String {
        list(steps.into_iter().map(|(at, what)| format!("{} {what}", clock(*at))))
    }
}

impl Debrief {
    /// The post-mortem of a simulated run; `link` is the address that opens it, if it has one.
    #[must_use]
    pub fn post_mortem(&self, link: Option<&str>) -> String {
        let drill = self.session.drill();
        let report = PostMortem {
            drill,
            headline: self.headline(),
            findings: [self.own.judgement.sentences(drill.words), self.remarks()].concat(),
            steps: (0..self.session.entries().len()).map(|entry| self.step(entry)).collect(),
            left_at: self.own.left_at,
            numbers: self.numbers(),
            simulation: Vec::new(),
        };
        report.markdown(link)
    }

    /// When an entry was taken, and what it was, with its price.
    #[must_use]
    pub fn step(&self, n: usize) -> (Instant, String) {
        let (entry, words) = (&self.session.entries()[n], self.session.drill().words);
        let what = match &entry.step {
            Step::Line(line) => format!("`{line}`"),
            Step::Wait(ms) => words.count("waited", ms / 1000),
            Step::Hint => words.say("asked"),
            Step::Stage => words.say("looked"),
        };
        let Some(price) = self.prices.iter().find(|price| price.entry == n) else {
            return (entry.at, what);
        };
        let price = words.list(price.say(words).into_iter().map(|(text, _)| text));
        (entry.at, words.with("pair", &[("name", &what), ("what", &price)]))
    }
}

fn list(rows: impl Iterator<Item = String>) -> String {
    rows.map(|row| format!("- {row}")).collect::<Vec<_>>().join("\n")
}
