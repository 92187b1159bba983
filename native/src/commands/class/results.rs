//! Every answer of every student, exported as CSV.
//!
//! The class state keeps only each student's latest answer, and evicts offline students. The results keep everything
//! until the class ends. The file is RFC 4180 in UTF-8. Students choose their names, so cells are escaped against
//! formula injection.

use std::collections::{BTreeMap, BTreeSet};

use slotscope_tutorial::{class::protocol::SubmittedRun, course};

use crate::lang::{Lang, t};

/// More questions than a day of lessons has.
const MAX_QUESTIONS: usize = 500;
/// Several times the size of a class, because evicted students stay in the results.
const MAX_STUDENTS: usize = 2000;
/// Without this mark, Excel reads the file in the local code page.
const BYTE_ORDER_MARK: char = '\u{feff}';
/// A cell that starts with one of these is a formula. East Asian spreadsheets accept the full-width forms.
const FORMULA_PREFIXES: [char; 10] = ['=', '+', '-', '@', '\t', '\r', '＝', '＋', '－', '＠'];

/// What a student has answered.
#[derive(Debug)]
pub(super) enum StudentAnswer {
    /// One of the question's answers.
    Choice(usize),
    /// Free text.
    Text(String),
}

/// A question that somebody has answered.
#[derive(Debug)]
struct AnsweredQuestion {
    /// Lesson, screen and text, as in `09/first/Who asks first?`. In a drill: `drill-08/<time>/<text>`.
    id: String,
    /// The text of each choice.
    answers: Vec<String>,
    /// By the number of the student.
    responses: BTreeMap<u64, StudentAnswer>,
}

/// All answers of a class.
#[derive(Debug, Default)]
pub(super) struct Results {
    /// By the number of the student.
    names: BTreeMap<u64, String>,
    /// By the number of the question.
    questions: BTreeMap<u64, AnsweredQuestion>,
}

impl Results {
    /// Adds a student.
    pub(super) fn join(&mut self, student: u64, name: &str) {
        if self.names.len() >= MAX_STUDENTS {
            // Evict a student without answers, so that repeated joins cannot lock others out.
            let is_idle = |student: &u64| {
                self.questions.values().all(|question| !question.responses.contains_key(student))
            };
            let Some(idle) = self.names.keys().copied().rfind(is_idle) else { return };
            self.names.remove(&idle);
        }
        self.names.insert(student, name.into());
    }

    /// Records an answer, replacing the student's earlier one.
    pub(super) fn answer(
        &mut self,
        student: u64,
        choice: StudentAnswer,
        (number, id, answers): (u64, &str, &[String]),
    ) {
        let has_capacity =
            self.questions.len() < MAX_QUESTIONS || self.questions.contains_key(&number);
        if has_capacity && self.names.contains_key(&student) {
            let new = || AnsweredQuestion {
                id: id.into(),
                answers: answers.into(),
                responses: BTreeMap::new(),
            };
            self.questions.entry(number).or_insert_with(new).responses.insert(student, choice);
        }
    }

    /// A row for each student, a column for each question, and one for each drill that was handed in.
    pub(super) fn csv(&self, runs: &[SubmittedRun], lang: Lang) -> String {
        let headers = [
            t!(lang, "class-csv-number"),
            t!(lang, "class-csv-name"),
            t!(lang, "class-csv-answered"),
            t!(lang, "class-csv-runs"),
        ];
        let questions = self.questions.values().map(|question| question.title(lang));
        let drills: BTreeSet<u8> = runs.iter().filter_map(SubmittedRun::drill).collect();
        let verdicts = drills.iter().map(|n| t!(lang, "class-csv-verdicts", n));
        let titles = headers.into_iter().chain(questions).chain(verdicts);
        let mut text = format!("{BYTE_ORDER_MARK}{}", format_row(titles));
        for (student, name) in &self.names {
            let answers = || self.questions.values().map(|question| question.answer_text(*student));
            let own_runs = || runs.iter().filter(|run| run.number == *student);
            let handed_in = own_runs().count();
            let verdicts = drills.iter().map(|drill| {
                let tries = own_runs().filter(|run| run.drill() == Some(*drill));
                let unjudged = t!(lang, "class-csv-not-judged");
                tries
                    .map(|run| run.verdict.as_deref().unwrap_or(&unjudged))
                    .collect::<Vec<_>>()
                    .join(" → ")
            });
            let answered = answers().flatten().count();
            let first =
                [student.to_string(), name.clone(), answered.to_string(), handed_in.to_string()];
            let answers = answers().map(Option::unwrap_or_default);
            text += &format_row(first.into_iter().chain(answers).chain(verdicts));
        }
        text
    }
}

impl AnsweredQuestion {
    fn title(&self, lang: Lang) -> String {
        match self.id.splitn(3, '/').collect::<Vec<_>>().as_slice() {
            [lesson, _, text] => {
                if let Some(n) = lesson.strip_prefix("drill-").and_then(|n| n.parse::<u8>().ok()) {
                    return t!(lang, "class-csv-drill-question", n, question = text);
                }
                let lesson = course::shown_number(lesson);
                t!(lang, "class-csv-lesson-question", n = lesson, question = text)
            }
            _ => self.id.clone(),
        }
    }

    /// The student's answer, or its position if the teacher's page sent no texts.
    fn answer_text(&self, student: u64) -> Option<String> {
        Some(match self.responses.get(&student)? {
            StudentAnswer::Choice(index) => {
                self.answers.get(*index).cloned().unwrap_or_else(|| format!("#{}", index + 1))
            }
            StudentAnswer::Text(text) => text.clone(),
        })
    }
}

fn format_row(cells: impl Iterator<Item = String>) -> String {
    cells.map(|text| escape_cell(&text)).collect::<Vec<_>>().join(",") + "\r\n"
}

/// Quotes a cell, and prefixes formulas with an apostrophe. In locales with a decimal comma, spreadsheets split cells
/// at semicolons, even inside quotes, so each part is escaped.
fn escape_cell(text: &str) -> String {
    let as_text = |part: &str| {
        let is_formula = part.trim_start_matches([' ', '"']).starts_with(FORMULA_PREFIXES);
        format!("{}{part}", if is_formula { "'" } else { "" })
    };
    // Invisible line-breaking hints would defeat a search for the text.
    let text = text.replace(['\u{200b}', '\u{2060}'], "");
    let text = text.split(';').map(as_text).collect::<Vec<_>>().join(";");
    if text.contains([',', ';', '"', '\r', '\n', '\t']) {
        return format!("\"{}\"", text.replace('"', "\"\""));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_cell_is_a_formula() {
        for (text, escaped) in [
            ("=1+1", "'=1+1"),
            ("+86 Li", "'+86 Li"),
            ("-2", "'-2"),
            ("@SUM(A1)", "'@SUM(A1)"),
            ("＝1", "'＝1"),
            ("\t=1", "\"'\t=1\""),
            ("\r=1", "\"'\r=1\""),
            ("Ada;=1+1", "\"Ada;'=1+1\""),
            ("=A(\"b\",1)", "\"'=A(\"\"b\"\",1)\""),
            ("\u{200b}=都不是\u{200b}", "'=都不是"),
            ("Jean-Luc", "Jean-Luc"),
            ("王小明", "王小明"),
        ] {
            assert_eq!(escape_cell(text), escaped);
        }
    }

    #[test]
    fn repeated_joins_do_not_evict_answers() {
        let mut results = Results::default();
        results.join(0, "Ada");
        results.answer(0, StudentAnswer::Choice(1), (1, "q", &[]));
        (1..3000).for_each(|student| results.join(student, "again"));
        results.join(3000, "Bo");
        results.answer(3000, StudentAnswer::Choice(0), (1, "q", &[]));
        let csv = results.csv(&[], Lang::En);
        assert_eq!(csv.lines().count(), 1 + MAX_STUDENTS);
        assert!(csv.contains("\n0,Ada,1,0,#2\r") && csv.ends_with("\n3000,Bo,1,0,#1\r\n"));
    }
}
