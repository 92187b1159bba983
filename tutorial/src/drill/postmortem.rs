//! Formats a run as a post-mortem in Markdown: alert, timeline, impact, cause and repair.

use slotscope_core::time::Instant;

use super::{Debrief, Drill, Step, clock};

/// The report of a simulated or real run.
#[derive(Clone, Debug)]
pub struct PostMortem<'a> {
    /// The drill that was played.
    pub drill: &'a Drill,
    /// The verdict in a few words.
    pub headline: String,
    /// The reasons for the verdict, and remarks.
    pub findings: Vec<String>,
    /// The user's steps, with their times.
    pub steps: Vec<(Instant, String)>,
    /// When the alert was closed.
    pub left_at: Instant,
    /// Labelled rows of impact figures.
    pub numbers: Vec<(String, String)>,
    /// For a real run, paragraphs about the simulation of the same lines.
    pub simulation: Vec<String>,
}

impl PostMortem<'_> {
    /// Renders the report. `link` is the URL that opens this run, if it has one.
    #[must_use]
    pub fn markdown(&self, link: Option<&str>) -> String {
        let Drill { story, words: messages, script, .. } = self.drill;
        let heading = |id: &str| format!("## {}", messages.say(id));
        let pair =
            |name: &str, text: &str| messages.with("pair", &[("name", &name), ("what", &text)]);
        let alert = (script.open, pair(&story.from, &story.alert));
        let closed = (self.left_at, messages.say("closed"));
        let mut parts = vec![
            format!("# {}", story.title),
            format!("**{}**", self.headline),
            list(self.findings.iter().cloned()),
            heading("head-time"),
            Self::time_line([&alert].into_iter().chain(&self.steps).chain([&closed])),
            heading("head-felt"),
            list(self.numbers.iter().map(|(name, text)| pair(name, text))),
        ];
        parts.extend((!self.simulation.is_empty()).then(|| heading("head-prices")));
        parts.extend(self.simulation.iter().cloned());
        parts.push(heading("head-cause"));
        parts.extend(story.cause.iter().cloned());
        parts.push(heading("head-repair"));
        parts.extend(story.repair.iter().cloned());
        if !story.procedures.is_empty() {
            let procedures =
                list(story.procedures.iter().map(|procedure| procedure.how_to_read(*messages)));
            parts.extend([heading("head-procedures"), messages.say("procedures-how"), procedures]);
        }
        parts.extend(link.map(|link| format!("<{link}>")));
        parts.join("\n\n") + "\n"
    }

    /// Steps as a list, each with its time.
    pub fn time_line<'a>(steps: impl IntoIterator<Item = &'a (Instant, String)>) -> String {
        list(steps.into_iter().map(|(at, text)| format!("{} {text}", clock(*at))))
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

    /// The time and description of an entry, including its effect.
    #[must_use]
    pub fn step(&self, n: usize) -> (Instant, String) {
        let (entry, messages) = (&self.session.entries()[n], self.session.drill().words);
        let description = match &entry.step {
            Step::Line(line) => format!("`{line}`"),
            Step::Wait(ms) => messages.count("waited", ms / 1000),
            Step::Hint => messages.say("asked"),
            Step::Stage => messages.say("looked"),
        };
        let Some(effect) = self.prices.iter().find(|effect| effect.entry == n) else {
            return (entry.at, description);
        };
        let effect = messages.list(effect.say(messages).into_iter().map(|(text, _)| text));
        (entry.at, messages.with("pair", &[("name", &description), ("what", &effect)]))
    }
}

fn list(rows: impl Iterator<Item = String>) -> String {
    rows.map(|row| format!("- {row}")).collect::<Vec<_>>().join("\n")
}
