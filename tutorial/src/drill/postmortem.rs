//! Formats a run as a post-mortem in Markdown: alert, timeline, impact, cause and repair.

use slotscope_core::time::Instant;

use super::{Debrief, Drill, Step, format_clock};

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
    pub closed_at: Instant,
    /// Labelled rows of impact figures.
    pub impact_rows: Vec<(String, String)>,
    /// For a real run, paragraphs about the simulation of the same lines.
    pub simulation: Vec<String>,
}

impl PostMortem<'_> {
    /// Renders the report. `link` is the URL that opens this run, if it has one.
    #[must_use]
    pub fn to_markdown(&self, link: Option<&str>) -> String {
        let Drill { story, messages, script, .. } = self.drill;
        let heading = |id: &str| format!("## {}", messages.text(id));
        let pair =
            |name: &str, text: &str| messages.format("pair", &[("name", &name), ("what", &text)]);
        let alert = (script.alert_at, pair(&story.sender, &story.alert));
        let closed = (self.closed_at, messages.text("closed"));
        let mut parts = vec![
            format!("# {}", story.title),
            format!("**{}**", self.headline),
            list(self.findings.iter().cloned()),
            heading("head-time"),
            Self::timeline([&alert].into_iter().chain(&self.steps).chain([&closed])),
            heading("head-felt"),
            list(self.impact_rows.iter().map(|(name, text)| pair(name, text))),
        ];
        parts.extend((!self.simulation.is_empty()).then(|| heading("head-prices")));
        parts.extend(self.simulation.iter().cloned());
        parts.push(heading("head-cause"));
        parts.extend(story.cause.iter().cloned());
        parts.push(heading("head-repair"));
        parts.extend(story.repair.iter().cloned());
        if !story.procedures.is_empty() {
            let procedures =
                list(story.procedures.iter().map(|procedure| procedure.reference(*messages)));
            parts.extend([heading("head-procedures"), messages.text("procedures-how"), procedures]);
        }
        parts.extend(link.map(|link| format!("<{link}>")));
        parts.join("\n\n") + "\n"
    }

    /// Steps as a list, each with its time.
    pub fn timeline<'a>(steps: impl IntoIterator<Item = &'a (Instant, String)>) -> String {
        list(steps.into_iter().map(|(at, text)| format!("{} {text}", format_clock(*at))))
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
            findings: [self.outcome.judgement.sentences(drill.messages), self.remarks()].concat(),
            steps: (0..self.session.entries().len()).map(|entry| self.step(entry)).collect(),
            closed_at: self.outcome.closed_at,
            impact_rows: self.impact_rows(),
            simulation: Vec::new(),
        };
        report.to_markdown(link)
    }

    /// The time and description of an entry, including its effect.
    #[must_use]
    pub fn step(&self, n: usize) -> (Instant, String) {
        let (entry, messages) = (&self.session.entries()[n], self.session.drill().messages);
        let description = match &entry.step {
            Step::Line(line) => format!("`{line}`"),
            Step::Wait(ms) => messages.count("waited", ms / 1000),
            Step::Hint => messages.text("asked"),
            Step::Stage => messages.text("looked"),
        };
        let Some(effect) = self.effects.iter().find(|effect| effect.entry == n) else {
            return (entry.at, description);
        };
        let effect =
            messages.join_phrases(effect.describe(messages).into_iter().map(|(text, _)| text));
        (entry.at, messages.format("pair", &[("name", &description), ("what", &effect)]))
    }
}

fn list(rows: impl Iterator<Item = String>) -> String {
    rows.map(|row| format!("- {row}")).collect::<Vec<_>>().join("\n")
}
