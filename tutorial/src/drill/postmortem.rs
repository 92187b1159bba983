//! A run as a post-mortem in Markdown, for a team's notes: alert, time line, what users felt, cause, what helps.

use super::{Debrief, Step, clock};

impl Debrief {
    /// The text; `link` is the address that opens this run, if it has one.
    #[must_use]
    pub fn post_mortem(&self, link: Option<&str>) -> String {
        let drill = self.shift.drill();
        let (story, words) = (&drill.story, drill.words);
        let list = |rows: Vec<String>| {
            rows.iter().map(|row| format!("- {row}")).collect::<Vec<_>>().join("\n")
        };
        let heading = |id: &str| format!("## {}", words.say(id));
        let judgement = &self.own.judgement;
        let mut parts = vec![
            format!("# {}", story.title),
            format!("**{}**", judgement.verdict().say(words)),
            list([judgement.sentences(words), self.remarks()].concat()),
            heading("head-time"),
            list(self.time_line()),
            heading("head-felt"),
            list(
                self.numbers()
                    .iter()
                    .map(|(name, what)| words.with("pair", &[("name", name), ("what", what)]))
                    .collect(),
            ),
            heading("head-cause"),
        ];
        parts.extend(story.cause.iter().cloned());
        parts.push(heading("head-repair"));
        parts.extend(story.repair.iter().cloned());
        parts.extend(link.map(|link| format!("<{link}>")));
        parts.join("\n\n") + "\n"
    }

    fn time_line(&self) -> Vec<String> {
        let drill = self.shift.drill();
        let (story, words) = (&drill.story, drill.words);
        let pair =
            |name: &String, what: &String| words.with("pair", &[("name", name), ("what", what)]);
        let mut rows = vec![(drill.script.open, pair(&story.from, &story.alert))];
        for (n, entry) in self.shift.entries().iter().enumerate() {
            let what = match &entry.step {
                Step::Line(line) => format!("`{line}`"),
                Step::Wait(ms) => words.count("waited", ms / 1000),
                Step::Hint => words.say("asked"),
                Step::Stage => words.say("looked"),
            };
            let price = self.prices.iter().find(|price| price.entry == n);
            let price =
                price.map(|price| words.list(price.say(words).into_iter().map(|(text, _)| text)));
            rows.push((entry.at, price.map_or_else(|| what.clone(), |price| pair(&what, &price))));
        }
        rows.push((self.own.left_at, words.say("closed")));
        rows.into_iter().map(|(at, what)| format!("{} {what}", clock(at))).collect()
    }
}
