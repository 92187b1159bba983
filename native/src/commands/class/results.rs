//! What did each student answer, and how does that get into a spreadsheet?
//!
//! A seat knows its last answer only, and goes to somebody else when its student has left. Here all of it stays
//! until the class ends. The file is CSV (RFC 4180) in UTF-8. Names come from students, so no cell may be
//! taken for a formula.

use std::collections::{BTreeMap, BTreeSet};

use super::messages::Run;
use crate::lang::Lang;

/// More than a day of lessons asks.
const QUESTIONS_MAX: usize = 500;
/// Each seat may have changed hands a few times.
const STUDENTS_MAX: usize = 2000;
/// Without this mark at its beginning Excel reads a file in the code page of its country.
const IS_UTF_8: char = '\u{feff}';
/// With these a cell is a formula; in East Asian spreadsheets also with the wide ones.
const FORMULA: [char; 10] = ['=', '+', '-', '@', '\t', '\r', '＝', '＋', '－', '＠'];

/// What a student has answered.
#[derive(Debug)]
pub(super) enum StudentAnswers {
    /// One of the question's answers.
    Choice(usize),
    /// Words of their own.
    Words(String),
}

/// A question that somebody has answered.
#[derive(Debug)]
struct AnsweredQuestion {
    /// `09/first/Who asks first?`: lesson, screen and words; in a drill `drill-08/…/words`.
    id: String,
    /// The words of its answers.
    answers: Vec<String>,
    /// By the number of the student.
    chosen: BTreeMap<u64, StudentAnswers>,
}

/// All answers of a class.
#[derive(Debug, Default)]
pub(super) struct Results {
    /// By the number of the student.
    names: BTreeMap<u64, String>,
    /// By the number of the question.
    asked: BTreeMap<u64, AnsweredQuestion>,
}

impl Results {
    /// Somebody has joined.
    pub(super) fn join(&mut self, student: u64, name: &str) {
        if self.names.len() >= STUDENTS_MAX {
            // Somebody who joins again and again must not keep those out who come to answer.
            let is_idle = |one: &u64| self.asked.values().all(|of| !of.chosen.contains_key(one));
            let Some(idle) = self.names.keys().copied().rfind(is_idle) else { return };
            self.names.remove(&idle);
        }
        self.names.insert(student, name.into());
    }

    /// A student has chosen; the last choice counts.
    pub(super) fn answer(
        &mut self,
        student: u64,
        choice: StudentAnswers,
        (number, id, answers): (u64, &str, &[String]),
    ) {
        let has_room = self.asked.len() < QUESTIONS_MAX || self.asked.contains_key(&number);
        if has_room && self.names.contains_key(&student) {
            let new = || AnsweredQuestion {
                id: id.into(),
                answers: answers.into(),
                chosen: BTreeMap::new(),
            };
            self.asked.entry(number).or_insert_with(new).chosen.insert(student, choice);
        }
    }

    /// A row for each student, a column for each question, and one for each drill that was handed in.
    pub(super) fn csv(&self, runs: &[Run], lang: Lang) -> String {
        let title = lang.pick(
            ["Number", "Name", "Questions answered", "Runs handed in"],
            ["编号", "姓名", "答题数", "提交的运行"],
        );
        let questions = self.asked.values().map(|asked| asked.title(lang));
        let drills: BTreeSet<u8> = runs.iter().filter_map(Run::drill).collect();
        let verdicts = drills
            .iter()
            .map(|n| lang.pick(format!("Drill {n}: verdicts"), format!("演练 {n}：结论")));
        let titles = title.map(String::from).into_iter().chain(questions).chain(verdicts);
        let mut text = format!("{IS_UTF_8}{}", row(titles));
        for (student, name) in &self.names {
            let answers = || self.asked.values().map(|asked| asked.answer_of(*student));
            let own = || runs.iter().filter(|run| run.number == *student);
            let handed_in = own().count();
            let verdicts = drills.iter().map(|drill| {
                let tries = own().filter(|run| run.drill() == Some(*drill));
                let unjudged = lang.pick("not judged", "未评判");
                tries
                    .map(|run| run.verdict.as_deref().unwrap_or(unjudged))
                    .collect::<Vec<_>>()
                    .join(" → ")
            });
            let answered = answers().flatten().count();
            let first =
                [student.to_string(), name.clone(), answered.to_string(), handed_in.to_string()];
            let answers = answers().map(Option::unwrap_or_default);
            text += &row(first.into_iter().chain(answers).chain(verdicts));
        }
        text
    }
}

impl AnsweredQuestion {
    fn title(&self, lang: Lang) -> String {
        match self.id.splitn(3, '/').collect::<Vec<_>>().as_slice() {
            [lesson, _, words] => {
                if let Some(n) = lesson.strip_prefix("drill-").and_then(|n| n.parse::<u8>().ok()) {
                    return lang.pick(format!("Drill {n}: {words}"), format!("演练 {n}：{words}"));
                }
                let lesson = lesson.trim_start_matches('0');
                lang.pick(format!("Lesson {lesson}: {words}"), format!("第 {lesson} 课：{words}"))
            }
            _ => self.id.clone(),
        }
    }

    /// In its words; by its place if the teacher's page has told none.
    fn answer_of(&self, student: u64) -> Option<String> {
        Some(match self.chosen.get(&student)? {
            StudentAnswers::Choice(at) => {
                self.answers.get(*at).cloned().unwrap_or_else(|| format!("#{}", at + 1))
            }
            StudentAnswers::Words(words) => words.clone(),
        })
    }
}

fn row(cells: impl Iterator<Item = String>) -> String {
    cells.map(|text| cell(&text)).collect::<Vec<_>>().join(",") + "\r\n"
}

/// An apostrophe keeps text what it is. Where the comma belongs to numbers, spreadsheets begin a new cell at each
/// semicolon, also within quotes: so what follows one gets the same care.
fn cell(text: &str) -> String {
    let as_text = |part: &str| {
        let is_formula = part.trim_start_matches([' ', '"']).starts_with(FORMULA);
        format!("{}{part}", if is_formula { "'" } else { "" })
    };
    // The page tells the browser where Chinese words end; a search for an answer would stumble over that.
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
        for (text, written) in [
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
            assert_eq!(cell(text), written);
        }
    }

    #[test]
    fn whoever_only_joins_pushes_no_answer_out() {
        let mut results = Results::default();
        results.join(0, "Ada");
        results.answer(0, StudentAnswers::Choice(1), (1, "q", &[]));
        (1..3000).for_each(|student| results.join(student, "again"));
        results.join(3000, "Bo");
        results.answer(3000, StudentAnswers::Choice(0), (1, "q", &[]));
        let csv = results.csv(&[], Lang::En);
        assert_eq!(csv.lines().count(), 1 + STUDENTS_MAX);
        assert!(csv.contains("\n0,Ada,1,0,#2\r") && csv.ends_with("\n3000,Bo,1,0,#1\r\n"));
    }
}
