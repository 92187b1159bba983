//! The state of a class: its students, the teacher's position, and the answers.
//!
//! This module uses no sockets and no clock: callers pass the time in milliseconds. All input from students is
//! bounded here, and each student has one answer per question, however often it is sent.

mod drill;

use std::net::IpAddr;

use slotscope_tutorial::class::protocol::{
    Answer, HandIn, Join, MAX_NAME_CHARS, Refusal, Student, StudentView, SubmittedRun,
    TeacherUpdate, TeacherView, drill_number,
};

use super::results::{Results, StudentAnswer};
use crate::lang::Lang;

/// Larger than any real class. Bounds the memory that repeated joins can use.
const MAX_STUDENTS: usize = 400;
/// Allows for several browsers on a shared device. Each extra student would be an extra vote.
const MAX_STUDENTS_PER_ADDRESS: usize = 4;
/// A student who has not polled for this long is offline. An open page polls every 20 s.
const OFFLINE_AFTER_MS: u64 = 45_000;

/// A question of a lesson has at most five answers.
const MAX_CHOICES: usize = 8;
/// The length of the longest link that the page creates.
const MAX_FRAGMENT_LEN: usize = 8_000;
/// Limits on Lab runs per student, and on all runs.
const MAX_LAB_RUNS_PER_STUDENT: usize = 5;
const MAX_RUNS: usize = 400;

/// Change counters that long polls wait on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Revisions {
    /// Counts the changes that all students see.
    pub student: u64,
    /// Counts all changes.
    pub teacher: u64,
}

/// A student who has joined.
#[derive(Clone, Debug)]
struct Participant {
    key: String,
    /// Shown for a student who gave no name.
    number: u64,
    name: String,
    address: IpAddr,
    last_seen_ms: u64,
    /// The question's number, and the index of the choice.
    answer: Option<(u64, usize)>,
    /// The question's number, and the free-text guess.
    guess: Option<(u64, String)>,
    /// The line that the student proposes in a drill.
    proposal: Option<String>,
}

/// The current or most recent question.
#[derive(Clone, Debug, Default)]
struct Question {
    /// Counts up, so that a late answer never counts for the next question.
    number: u64,
    /// Chosen by the teacher's page.
    id: String,
    choices: usize,
    /// The text of each choice.
    answers: Vec<String>,
    is_open: bool,
}

/// Everything that the server knows about a class.
#[derive(Debug)]
pub(super) struct ClassState {
    code: String,
    /// Whether all students may share one IP address.
    is_behind_router: bool,
    students: Vec<Participant>,
    /// Whether students follow the teacher.
    is_led: bool,
    fragment: String,
    question: Question,
    drill: drill::DrillState,
    countdown_end_ms: Option<u64>,
    runs: Vec<SubmittedRun>,
    results: Results,
    /// How many students have ever joined.
    join_count: u64,
    revisions: Revisions,
}

impl ClassState {
    pub(super) fn new(code: String, is_behind_router: bool) -> Self {
        Self {
            code,
            is_behind_router,
            students: Vec::new(),
            is_led: false,
            fragment: "#/learn".into(),
            question: Question::default(),
            drill: drill::DrillState::default(),
            countdown_end_ms: None,
            runs: Vec::new(),
            results: Results::default(),
            join_count: 0,
            // A first poll sends revision 0, and must return immediately.
            revisions: Revisions { student: 1, teacher: 1 },
        }
    }

    pub(super) const fn revisions(&self) -> Revisions {
        self.revisions
    }

    /// Adds a student, who is identified by `key` from now on.
    pub(super) fn join(
        &mut self,
        request: &Join,
        key: String,
        address: IpAddr,
        now_ms: u64,
    ) -> Result<(), Refusal> {
        if !request.code.trim().eq_ignore_ascii_case(&self.code) {
            return Err(Refusal::WrongCode);
        }
        let limit = if self.is_behind_router { MAX_STUDENTS } else { MAX_STUDENTS_PER_ADDRESS };
        let same_address = |student: &&Participant| student.address == address;
        if self.students.iter().filter(same_address).count() >= limit {
            self.evict_offline(|student| student.address == address, now_ms)?;
        } else if self.students.len() >= MAX_STUDENTS {
            self.evict_offline(|_| true, now_ms)?;
        }
        let name = sanitize_name(request.name.as_deref().unwrap_or_default());
        self.join_count += 1;
        let number = self.join_count;
        self.results.join(number, &name);
        let (answer, guess, proposal) = (None, None, None);
        self.students.push(Participant {
            key,
            number,
            name,
            address,
            last_seen_ms: now_ms,
            answer,
            guess,
            proposal,
        });
        self.revisions.teacher += 1;
        Ok(())
    }

    /// Removes the candidate who has been offline the longest. Online students are never removed.
    fn evict_offline(
        &mut self,
        is_candidate: impl Fn(&Participant) -> bool,
        now_ms: u64,
    ) -> Result<(), Refusal> {
        let students = (0..).zip(&self.students);
        let offline =
            students.filter(|(_, student)| is_candidate(student) && !is_online(student, now_ms));
        let (index, _) =
            offline.min_by_key(|(_, student)| student.last_seen_ms).ok_or(Refusal::Full)?;
        self.students.remove(index);
        Ok(())
    }

    fn student_mut(&mut self, key: &str) -> Result<&mut Participant, Refusal> {
        self.students.iter_mut().find(|student| student.key == key).ok_or(Refusal::Unauthorized)
    }

    /// Records that a student is online.
    pub(super) fn mark_online(&mut self, key: &str, now_ms: u64) -> Result<(), Refusal> {
        let student = self.student_mut(key)?;
        let is_back = !is_online(student, now_ms);
        student.last_seen_ms = now_ms;
        self.revisions.teacher += u64::from(is_back);
        Ok(())
    }

    pub(super) fn student_view(&self, key: &str, now_ms: u64) -> StudentView {
        let student = self.students.iter().find(|student| student.key == key);
        StudentView {
            revision: self.revisions.student,
            is_led: self.is_led,
            fragment: self.fragment.clone(),
            question: self.question.number,
            is_open: self.question.is_open,
            answer: student.and_then(|student| self.current_answer(student)),
            countdown_ms: self.countdown_ms(now_ms),
            drill: student.and_then(|student| self.student_drill_view(student)),
        }
    }

    pub(super) fn teacher_view(&self, now_ms: u64) -> TeacherView {
        let students = || self.students.iter();
        let count = |choice| {
            students().filter(|student| self.current_answer(student) == Some(choice)).count()
        };
        let summarize = |student: &Participant| Student {
            number: student.number,
            name: student.name.clone(),
            is_online: is_online(student, now_ms),
            has_answered: self.current_answer(student).is_some()
                || self.current_guess(student).is_some(),
        };
        TeacherView {
            revision: self.revisions.teacher,
            is_led: self.is_led,
            online: students().filter(|student| is_online(student, now_ms)).count(),
            students: students().map(summarize).collect(),
            question: self.question.id.clone(),
            is_open: self.question.is_open,
            counts: (0..self.question.choices).map(count).collect(),
            countdown_ms: self.countdown_ms(now_ms),
            runs: self.runs.clone(),
            drill: self.teacher_drill_view(),
        }
    }

    /// All answers so far, as CSV.
    pub(super) fn results(&self, lang: Lang) -> String {
        self.results.csv(&self.runs, lang)
    }

    /// The student's choice for the current question.
    fn current_answer(&self, student: &Participant) -> Option<usize> {
        student
            .answer
            .filter(|(number, _)| *number == self.question.number)
            .map(|(_, choice)| choice)
    }

    fn countdown_ms(&self, now_ms: u64) -> Option<u64> {
        self.countdown_end_ms.map(|ends| ends.saturating_sub(now_ms))
    }

    /// Records an answer to the open question, replacing the student's earlier one.
    pub(super) fn answer(&mut self, key: &str, request: Answer) -> Result<(), Refusal> {
        let (number, choice) = (self.question.number, request.answer);
        if choice >= self.question.choices {
            return Err(Refusal::BadRequest);
        }
        let is_open = self.question.is_open && request.question == Some(number);
        let student = self.student_mut(key)?;
        // A late answer is ignored, not rejected: the teacher has just moved on.
        if is_open && student.answer != Some((number, choice)) {
            student.answer = Some((number, choice));
            let student_number = student.number;
            self.results.answer(
                student_number,
                StudentAnswer::Choice(choice),
                (number, &self.question.id, &self.question.answers),
            );
            self.revisions.teacher += 1;
        }
        Ok(())
    }

    /// Stores a run for the teacher.
    pub(super) fn hand_in(&mut self, key: &str, HandIn { run }: HandIn) -> Result<(), Refusal> {
        if is_safe_fragment(&run) && drill_number(&run).is_some() && run.contains("?run=") {
            return self.hand_in_drill(key, run);
        }
        if !is_safe_fragment(&run) || !run.starts_with("#/lab?run=") {
            return Err(Refusal::BadRequest);
        }
        let (number, name) = {
            let student = self.student_mut(key)?;
            (student.number, student.name.clone())
        };
        let lab_runs = self.runs.iter().filter(|run| run.drill().is_none());
        let own_runs = lab_runs.filter(|run| run.number == number).count();
        let is_new = !self.runs.iter().any(|other| other.run == run);
        if is_new && own_runs < MAX_LAB_RUNS_PER_STUDENT && self.runs.len() < MAX_RUNS {
            self.runs.push(SubmittedRun { number, name, run, verdict: None });
            self.revisions.teacher += 1;
        }
        Ok(())
    }

    /// Applies an update from the teacher's page.
    pub(super) fn update(&mut self, request: TeacherUpdate, now_ms: u64) -> Result<(), Refusal> {
        if [&request.fragment, &request.start]
            .into_iter()
            .flatten()
            .any(|fragment| !is_safe_fragment(fragment))
        {
            return Err(Refusal::BadRequest);
        }
        self.update_drill(request.start, request.poll, request.line);
        if let Some(is_led) = request.is_led {
            self.is_led = is_led;
        }
        if let Some(fragment) = request.fragment {
            self.fragment = fragment;
        }
        if let Some(id) = request.question {
            if id != self.question.id {
                let number = self.question.number + 1;
                self.question = Question { number, id, ..Question::default() };
            }
            if let Some(choices) = request.choices {
                self.question.choices = choices.min(MAX_CHOICES);
            }
            if let Some(answers) = request.answers {
                self.question.answers = answers;
            }
        }
        if let Some(is_open) = request.is_open {
            self.question.is_open = is_open;
        }
        if let Some(ms) = request.countdown_ms {
            self.countdown_end_ms = (ms > 0).then(|| now_ms.saturating_add(ms));
        }
        self.revisions.student += 1;
        self.revisions.teacher += 1;
        Ok(())
    }
}

const fn is_online(student: &Participant, now_ms: u64) -> bool {
    now_ms.saturating_sub(student.last_seen_ms) < OFFLINE_AFTER_MS
}

/// Sanitizes and truncates a name.
fn sanitize_name(name: &str) -> String {
    sanitize(name).chars().take(MAX_NAME_CHARS).collect()
}

/// Collapses whitespace, and removes control, zero-width and bidirectional formatting characters.
fn sanitize(text: &str) -> String {
    let is_printable = |c: &char| {
        !c.is_control()
            && !matches!(*c, '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{feff}')
    };
    let printable: String = text.chars().filter(is_printable).collect();
    printable.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Whether `text` is a URL fragment as the page writes them, which cannot link to another site.
fn is_safe_fragment(text: &str) -> bool {
    let is_allowed = |b: u8| b.is_ascii_alphanumeric() || b"/?=&-_.~".contains(&b);
    text.len() <= MAX_FRAGMENT_LEN
        && text.strip_prefix("#/").is_some_and(|rest| rest.bytes().all(is_allowed))
}

#[cfg(test)]
mod tests;
