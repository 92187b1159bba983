//! Proposals, guesses and runs while the class plays a drill.
//!
//! Each student has one proposal and one guess, so nobody can fill a list alone. The server does not simulate the
//! drill: the teacher's page does.

use std::cmp::Reverse;

use slotscope_tutorial::class::protocol::{
    DrillResult, Guess, MAX_GUESS_CHARS, MAX_LINE_CHARS, PollKind, Propose, Refusal,
    RemoveProposal, StudentDrillView, SubmittedRun, Tally, TeacherDrillView, drill_number,
};

use super::{ClassState, MAX_RUNS, Participant, sanitize};
use crate::commands::class::results::StudentAnswer;

/// Distinct proposals. A speaker cannot read more while the class waits.
pub(super) const MAX_PROPOSALS: usize = 12;
/// Allows a few tries at a few drills.
pub(super) const MAX_DRILL_RUNS_PER_STUDENT: usize = 10;
/// Fits a verdict with its numbers.
const MAX_VERDICT_CHARS: usize = 200;

/// The drill fields of the teacher's updates.
#[derive(Debug, Default)]
pub(super) struct DrillState {
    start: String,
    poll: PollKind,
    line: String,
}

impl ClassState {
    /// Sets or withdraws the student's proposal.
    pub fn propose(&mut self, key: &str, request: Propose) -> Result<(), Refusal> {
        let line = request.line.map(|line| validate(&line, MAX_LINE_CHARS)).transpose()?;
        let number = self.student_mut(key)?.number;
        let others = self.students.iter().filter(|student| student.number != number);
        let others = tally(others.filter_map(|student| student.proposal.as_ref()));
        // A line that differs only in case seconds the existing proposal.
        let find_same =
            |line: &String| others.iter().find(|entry| entry.text.eq_ignore_ascii_case(line));
        let line = line.map(|line| find_same(&line).map_or(line, |entry| entry.text.clone()));
        let is_new =
            line.as_ref().is_some_and(|line| others.iter().all(|entry| entry.text != *line));
        if is_new && others.len() >= MAX_PROPOSALS {
            return Err(Refusal::Full);
        }
        // A late proposal is ignored, not rejected: the teacher has just moved on.
        let accepts_proposals = self.is_led && self.has_drill();
        let student = self.student_mut(key)?;
        if accepts_proposals && student.proposal != line {
            student.proposal = line;
            self.revisions.student += 1;
            self.revisions.teacher += 1;
        }
        Ok(())
    }

    /// Records a free-text answer to an open question without choices, replacing the student's earlier one.
    pub fn guess(&mut self, key: &str, request: &Guess) -> Result<(), Refusal> {
        let text = validate(&request.text, MAX_GUESS_CHARS)?;
        let question = &self.question;
        let is_open =
            question.is_open && question.choices == 0 && question.number == request.question;
        let student = self.student_mut(key)?;
        if is_open {
            student.guess = Some((request.question, text.clone()));
            let student_number = student.number;
            self.results.answer(
                student_number,
                StudentAnswer::Text(text),
                (request.question, &self.question.id, &[]),
            );
            self.revisions.teacher += 1;
        }
        Ok(())
    }

    /// Removes every proposal and guess with this text. Guesses stay in the results.
    pub fn remove_proposal(&mut self, RemoveProposal { text }: &RemoveProposal) {
        for student in &mut self.students {
            student.proposal.take_if(|line| line == text);
            student.guess.take_if(|(_, guess)| guess == text);
        }
        self.revisions.student += 1;
        self.revisions.teacher += 1;
    }

    /// Records the verdict for every student who handed in this run.
    pub fn set_verdict(&mut self, request: &DrillResult) -> Result<(), Refusal> {
        let verdict = validate(&request.verdict, MAX_VERDICT_CHARS)?;
        for run in self.runs.iter_mut().filter(|run| run.run == request.run) {
            run.verdict = Some(verdict.clone());
        }
        self.revisions.teacher += 1;
        Ok(())
    }

    /// Unlike Lab runs, identical drill runs from two students are both kept: the same lines give the same run.
    pub(super) fn hand_in_drill(&mut self, key: &str, run: String) -> Result<(), Refusal> {
        let student = self.student_mut(key)?;
        let (number, name) = (student.number, student.name.clone());
        let own_runs =
            || self.runs.iter().filter(|entry| entry.number == number && entry.drill().is_some());
        if own_runs().any(|entry| entry.run == run) {
            return Ok(());
        }
        if own_runs().count() >= MAX_DRILL_RUNS_PER_STUDENT || self.runs.len() >= MAX_RUNS {
            return Err(Refusal::Full);
        }
        self.runs.push(SubmittedRun { number, name, run, verdict: None });
        self.revisions.teacher += 1;
        Ok(())
    }

    /// Applies the drill fields of a teacher's update.
    pub(super) fn update_drill(
        &mut self,
        start: Option<String>,
        poll: Option<PollKind>,
        line: Option<String>,
    ) {
        if let Some(start) = start.filter(|start| *start != self.drill.start) {
            // The proposals were for another drill or another cause.
            for student in &mut self.students {
                student.proposal = None;
            }
            self.drill.start = start;
        }
        if let Some(poll) = poll {
            self.drill.poll = poll;
        }
        if let Some(line) = line {
            self.drill.line = line;
        }
    }

    /// Leaves out the guesses of other students, so that everyone thinks for themselves.
    pub(super) fn student_drill_view(&self, student: &Participant) -> Option<StudentDrillView> {
        self.has_drill().then(|| StudentDrillView {
            start: self.drill.start.clone(),
            poll: self.drill.poll,
            line: self.drill.line.clone(),
            answers: self.question.answers.clone(),
            proposals: self.proposals(),
            proposal: student.proposal.clone(),
            guess: self.current_guess(student).cloned(),
        })
    }

    pub(super) fn teacher_drill_view(&self) -> Option<TeacherDrillView> {
        self.has_drill().then(|| TeacherDrillView {
            proposals: self.proposals(),
            guesses: tally(self.students.iter().filter_map(|student| self.current_guess(student))),
        })
    }

    /// The student's free-text guess for the current question.
    pub(super) fn current_guess<'a>(&self, student: &'a Participant) -> Option<&'a String> {
        student
            .guess
            .as_ref()
            .filter(|(number, _)| *number == self.question.number)
            .map(|(_, text)| text)
    }

    fn has_drill(&self) -> bool {
        drill_number(&self.fragment).is_some()
    }

    fn proposals(&self) -> Vec<Tally> {
        tally(self.students.iter().filter_map(|student| student.proposal.as_ref()))
    }
}

/// Sanitizes text, and rejects it if it is empty or too long. A truncated line would be a different command.
fn validate(text: &str, limit: usize) -> Result<String, Refusal> {
    Some(sanitize(text))
        .filter(|text| (1..=limit).contains(&text.chars().count()))
        .ok_or(Refusal::BadRequest)
}

/// Counts equal texts, the most frequent first.
fn tally<'a>(texts: impl Iterator<Item = &'a String>) -> Vec<Tally> {
    let mut tallies: Vec<Tally> = Vec::new();
    for text in texts {
        match tallies.iter_mut().find(|entry| entry.text == *text) {
            Some(entry) => entry.count += 1,
            None => tallies.push(Tally { text: text.clone(), count: 1 }),
        }
    }
    tallies.sort_by_key(|entry| Reverse(entry.count));
    tallies
}
