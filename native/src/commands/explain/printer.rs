//! Formats an explanation for a terminal.
//!
//! The top is what somebody on call needs: the state, the first answer and its first repair procedure. The timeline,
//! further answers, the servers and the list of log messages follow.

use std::collections::BTreeSet;

use slotscope_tutorial::{
    course,
    diagnose::{
        Label, answer_page,
        logs::{Answer, LineGroup, Report, Sentence, Weight},
        paste::Explanation,
        status::State,
    },
    repairs,
};

use crate::{
    commands::{lab, sheets::title},
    lang::{Lang, t},
    terminal::{escape_controls, format_columns},
};

/// Longer log lines are truncated.
const LINE_CHARS: usize = 300;
/// The most servers that are named next to a line.
const NAMED_MAX: usize = 6;

pub(super) struct Printer {
    pub lang: Lang,
    pub in_colour: bool,
}

impl Printer {
    /// The complete output.
    pub fn explanation(&self, explanation: &Explanation) -> String {
        let report = &explanation.report;
        let mut blocks: Vec<String> = Vec::new();
        if let Some(status) = &report.status {
            let code = if status.state == State::Down { "1;31" } else { "1" };
            blocks.push(format!("{}\n", self.paint(code, &status.text)));
        }
        let outage = report.outage.as_ref().map(|outage| self.sentence(Label::Outage, outage, ""));
        let first = report.answer.as_ref().map(|answer| self.answer(answer));
        blocks.push(first.into_iter().chain(outage).collect());
        let procedure = |id: &String| repairs::find(id, self.lang.into());
        let titles = |ids: &[String]| {
            let named = ids.iter().filter_map(procedure);
            named
                .map(|it| format!("    {} (slotscope repairs {})\n", it.title, it.id))
                .collect::<String>()
        };
        // Only the first procedure is printed in full. The others are needed later, or only if it
        // fails.
        let ids = report.answer.as_ref().map_or(&[][..], |answer| &answer.repairs);
        if ids.len() > 1 {
            blocks.push(titles(ids));
        }
        if let Some(procedure) = ids.first().and_then(procedure) {
            let text = procedure.to_text();
            let (heading, steps) = text.split_once('\n').unwrap_or((&text, ""));
            blocks.push(format!("{}\n{steps}", self.paint("1", heading)));
        }
        blocks.push(self.timeline(report));
        if !report.also.is_empty() {
            blocks.push(format!("{}\n", self.paint("1", &Label::Also.text(self.lang.into()))));
        }
        for answer in &report.also {
            blocks.push(self.answer(answer) + &titles(&answer.repairs));
        }
        blocks.push(
            explanation.notes.iter().map(|note| format!("{}\n", escape_controls(note))).collect(),
        );
        let rows: Vec<Vec<String>> = explanation.servers.iter().map(|row| row.to_vec()).collect();
        blocks.push(format_columns(&rows));
        if explanation.fits_lab {
            blocks.push(t!(self.lang, "explain-lab-hint") + "\n");
        }
        if report.lines > 0 || report.answer.is_none() {
            blocks.push(self.messages(report));
        }
        blocks.push(self.lessons(report));
        blocks.retain(|block| !block.is_empty());
        blocks.join("\n")
    }

    fn answer(&self, answer: &Answer) -> String {
        let mut text = self.sentence(Label::What, &answer.what, "");
        text += &self.sentence(answer.certainty.label(), &answer.why, "");
        for (number, candidate) in (1..).zip(&answer.candidates) {
            text += &format!("{number:>3}. {}\n", escape_controls(&candidate.cause));
            text += &format!(
                "     {}{}\n",
                Label::Check.prefix(self.lang.into()),
                escape_controls(&candidate.check)
            );
        }
        text += &self.sentence(Label::Advice, &answer.advice, &answer.lesson);
        if let Some(path) = answer_page(&answer.id) {
            let lang = slotscope_tutorial::Lang::from(self.lang).id();
            let url = format!("http://127.0.0.1:{}/{lang}/{path}", lab::PORT);
            text += &format!("{}\n", t!(self.lang, "explain-answer-page", url));
        }
        text
    }

    /// A labelled sentence with the lines that show it; nothing if it is empty.
    fn sentence(&self, label: Label, sentence: &Sentence, lesson: &str) -> String {
        if sentence.text.is_empty() {
            return String::new();
        }
        let (label, words) =
            (self.paint("1", &label.prefix(self.lang.into())), escape_controls(&sentence.text));
        let mut text = format!("{label}{words}{}\n", self.lesson_link(lesson));
        for proof in &sentence.proof {
            let location = t!(self.lang, "explain-line-number", n = proof.number);
            let parts = [&proof.who, &location, &proof.at].map(String::as_str);
            let from: Vec<&str> = parts.into_iter().filter(|part| !part.is_empty()).collect();
            let quote = format!("    [{}] {}", from.join(", "), truncate(&proof.line));
            text += &format!("{}\n", self.paint("2", &quote));
        }
        text
    }

    fn timeline(&self, report: &Report) -> String {
        if report.timeline.is_empty() {
            return String::new();
        }
        let has_names = report.timeline.iter().any(|entry| !entry.who.is_empty());
        let rows = report.timeline.iter().map(|entry| {
            let who = has_names.then(|| entry.who.clone());
            let cells = [String::new(), entry.at.clone()].into_iter().chain(who);
            cells.chain([entry.text.clone()]).collect()
        });
        let table = format_columns(&rows.collect::<Vec<Vec<String>>>());
        format!(
            "{}\n{}",
            self.paint("1", &Label::Timeline.text(self.lang.into())),
            escape_controls(&table)
        )
    }

    /// Lists each distinct log message.
    fn messages(&self, report: &Report) -> String {
        let lang = self.lang;
        let lines = t!(lang, "explain-line-count", n = report.lines);
        let messages =
            t!(lang, "explain-message-count", n = report.groups.len() + report.unknown.len());
        let unknown = t!(lang, "explain-line-count", n = report.unknown_lines);
        let mut summary = vec![t!(lang, "explain-summary", lines, messages, unknown)];
        if report.cut_lines > 0 {
            summary.push(t!(lang, "explain-truncated-lines", n = report.cut_lines));
        }
        if report.unknown_left_out > 0 {
            summary.push(t!(lang, "explain-unlisted-lines", n = report.unknown_left_out));
        }
        let mut text = summary.join("\n") + "\n";
        // The merged output of `create-cluster logs` stays in chronological order.
        let is_merged =
            !report.groups.is_empty() && report.groups.iter().all(|group| group.at.contains(' '));
        if is_merged {
            text.push('\n');
            for group in &report.groups {
                let code = match group.weight {
                    Weight::Problem => "31",
                    Weight::Change => "1",
                    Weight::Routine | Weight::Unknown => "0",
                };
                let words = self.paint(code, &format!("{}{}", times(group), group.explanation));
                text += &format!("{}  {words}{}\n", group.at, self.lesson_link(&group.lesson));
            }
        }
        let listed = report.groups.iter().filter(|_| !is_merged).chain(&report.unknown);
        for weight in Weight::ALL {
            let section: String =
                listed.clone().filter(|it| it.weight == weight).map(|it| self.group(it)).collect();
            if !section.is_empty() {
                text +=
                    &format!("\n{}\n{section}", self.paint("1", &weight.heading(self.lang.into())));
            }
        }
        text
    }

    fn group(&self, group: &LineGroup) -> String {
        let at = if group.at.is_empty() { String::new() } else { format!("{} ", group.at) };
        let mut names: Vec<&str> =
            group.servers.iter().take(NAMED_MAX).map(String::as_str).collect();
        names.extend((group.servers.len() > NAMED_MAX).then_some("…"));
        let who = if names.is_empty() { String::new() } else { format!("[{}] ", names.join(", ")) };
        let line =
            format!("  {at}{}{who}{}\n", times(group), self.paint("2", &truncate(&group.line)));
        if group.explanation.is_empty() {
            return line;
        }
        let words = self
            .paint(if group.weight == Weight::Problem { "31" } else { "0" }, &group.explanation);
        let mixed = if group.is_mixed {
            format!(" {}", t!(self.lang, "explain-mixed-group"))
        } else {
            String::new()
        };
        format!("\n{line}  {words}{mixed}{}\n", self.lesson_link(&group.lesson))
    }

    /// A pointer to the lesson, or an empty string if there is none.
    fn lesson_link(&self, lesson: &str) -> String {
        match lesson {
            "" => String::new(),
            id => format!(" → {}", t!(self.lang, "explain-lesson", n = course::shown_number(id))),
        }
    }

    /// The lessons that teach what the log is about.
    fn lessons(&self, report: &Report) -> String {
        let answers = report.answer.iter().chain(&report.also).map(|answer| &answer.lesson);
        let all = report.groups.iter().map(|group| &group.lesson).chain(answers);
        let ids: BTreeSet<_> = all.filter_map(|id| Some((course::number(id)?, id))).collect();
        if ids.is_empty() {
            return String::new();
        }
        let mut text = format!("{}\n", t!(self.lang, "explain-lessons"));
        for (number, id) in ids {
            text += &format!("  {number:>2}  {} ({})\n", title(id, self.lang), course::name(id));
        }
        text
    }

    fn paint(&self, code: &str, text: &str) -> String {
        let text = escape_controls(text);
        if self.in_colour { format!("\x1b[{code}m{text}\x1b[0m") } else { text }
    }
}

fn times(group: &LineGroup) -> String {
    if group.count > 1 { format!("{}× ", group.count) } else { String::new() }
}

fn truncate(line: &str) -> String {
    line.chars().take(LINE_CHARS).chain(line.chars().nth(LINE_CHARS).map(|_| '…')).collect()
}

#[cfg(test)]
mod tests {
    use slotscope_tutorial::diagnose::{
        logs::{Candidate, Certainty, TimelineEntry},
        paste::Reader,
        status::Status,
    };

    use super::*;

    const LOG: &str = "\
1058:S 23 Nov 08:34:51.240 * MASTER <-> SLAVE sync started
1058:S 23 Nov 08:34:52.240 * MASTER <-> SLAVE sync started
1058:S 23 Nov 08:35:09.174 # Cluster state changed: fail
1058:S 23 Nov 08:35:10.174 # \x1b[2J\x07Nobody knows this
";

    fn explain(log: &str, lang: Lang, in_colour: bool) -> String {
        let mut reader = Reader::new(lang.into());
        reader.feed(log.as_bytes()).unwrap();
        Printer { lang, in_colour }.explanation(&reader.finish().unwrap())
    }

    #[test]
    fn the_answer_comes_first_and_then_what_matters_most() {
        let text = explain(LOG, Lang::En, false);
        let order = [
            "What happened: The replica stopped serving clients",
            "[line 3, 08:35:09.174] Cluster state changed: fail",
            "Why: ",
            "What to do now: ",
            "4 lines, 3 different messages",
            "08:35:09.174 Cluster state changed: fail",
            "08:34:51.240 2× MASTER",
            "Unrecognised lines",
            "08:35:10.174 Nobody knows this",
            " 7  Failure detection: PFAIL and FAIL (failure-detection)",
        ];
        let positions =
            order.map(|part| text.find(part).unwrap_or_else(|| panic!("no `{part}` in\n{text}")));
        assert!(positions.is_sorted(), "{text}");
        // Only the state may come before the answer.
        assert!(text[..positions[0]].trim_end().lines().count() <= 1, "{text}");
        assert!(!text.contains('\x1b') && !text.contains('\x07'));
        let text = explain(LOG, Lang::Zh, true);
        assert!(text.contains("从节点停止了服务") && text.contains("\x1b[31m"), "{text}");
    }

    #[test]
    fn every_part_of_a_report_is_printed_in_the_order_in_which_it_is_needed() {
        let sentence = |text: &str| Sentence { text: text.into(), proof: Vec::new() };
        let answer = |what: &str, repairs: &[&str]| Answer {
            what: sentence(what),
            why: sentence("A guess."),
            certainty: Certainty::Likely,
            candidates: vec![Candidate { cause: "A port.".into(), check: "Try it.".into() }],
            advice: sentence("Repair it."),
            repairs: repairs.iter().map(ToString::to_string).collect(),
            ..Answer::default()
        };
        let entry = TimelineEntry { at: "08:00".into(), who: "a".into(), text: "Started.".into() };
        let report = Report {
            status: Some(Status { state: State::Down, text: "DOWN now: no master.".into() }),
            outage: Some(sentence("9 seconds.")),
            timeline: vec![entry],
            answer: Some(answer("First.", &["start-server"])),
            also: vec![answer("Second.", &["start-server", "forget-node"])],
            ..Report::default()
        };
        let printer = Printer { lang: Lang::En, in_colour: false };
        let text = printer.explanation(&Explanation { report, ..Explanation::default() });
        let [start, forget] = ["start-server", "forget-node"]
            .map(|id| repairs::find(id, Lang::En.into()).unwrap().to_text());
        let order = [
            "DOWN now: no master.\n",
            "What happened: First.",
            "Likely cause (the lines do not prove it): A guess.",
            "  1. A port.\n     Check: Try it.\n",
            "What to do now: Repair it.",
            "Outage: 9 seconds.",
            &start,
            "Timeline\n  08:00  a  Started.\n",
            "What happened: Second.",
        ];
        let positions =
            order.map(|part| text.find(part).unwrap_or_else(|| panic!("no `{part}` in\n{text}")));
        assert!(positions[0] == 0 && positions.is_sorted(), "{text}");
        assert_eq!((text.matches(&start).count(), text.matches(&forget).count()), (1, 0));
        assert!(text[positions[8]..].contains("(slotscope repairs forget-node)"), "{text}");
    }

    #[test]
    fn a_pasted_cluster_has_its_state_first_and_its_servers_last() {
        let text =
            explain(include_str!("../../../../core/tests/copied-nodes/ghost.txt"), Lang::En, false);
        assert!(text.starts_with("DEGRADED now, as 10.0.0.1:7000 sees it: "), "{text}");
        let rows = "10.0.0.1:7000  master  0-5460\n10.0.0.4:7000  replica of 10.0.0.1:7000\n";
        assert!(text.contains(rows) && text.contains("`slotscope lab`"), "{text}");
        assert!(!text.contains("without an explanation"), "{text}");
    }

    #[test]
    fn merged_logs_are_listed_in_chronological_order() {
        const ROW: &str = "\
08:35:09.174 7004 # Cluster state changed: fail
08:35:09.180 7000 # Cluster state changed: fail
08:35:09.300 7004 # Start of election delayed for 612 milliseconds (rank #0, offset 243).
08:35:10.100 7004 # Cluster state changed: ok
08:35:10.200 7004 # Nobody knows this
";
        let text = explain(ROW, Lang::En, false);
        let listed: Vec<&str> = text.lines().filter(|line| line.starts_with("08:")).collect();
        assert_eq!(listed.len(), 4, "{text}");
        assert!(listed[1].starts_with("08:35:09.180 7000  "), "{text}");
        assert!(listed[2].contains("waits 612 ms") && text.contains("Nobody knows this"), "{text}");
    }

    #[test]
    fn an_error_links_to_its_page_and_names_its_lesson_by_the_shown_number() {
        let error = "(error) CLUSTERDOWN Hash slot not served\n";
        let text = explain(error, Lang::En, false);
        assert!(text.contains("http://127.0.0.1:7379/en/errors/slot-not-served/\n"), "{text}");
        let text = explain("(error) CLUSTERDOWN The cluster is down\n", Lang::Zh, false);
        assert!(text.contains("/zh/errors/clusterdown/\n") && text.contains("第 7 课"), "{text}");
    }

    #[test]
    fn an_empty_log_says_nothing() {
        assert_eq!(explain("\n\n", Lang::En, false).lines().count(), 1);
    }
}
