//! What does the room say while a drill is on the wall?
//!
//! Each seat stands behind one line and has one guess, so nobody can fill a list alone. Nothing here types a
//! line or plays a run: the teacher's page does both.

use std::cmp::Reverse;

use super::{Mode, Participant, RUNS_MAX, Refusal, Room, plain};
use crate::commands::class::{
    messages::{
        DrillResult, Guess, Poll, Propose, RemoveProposal, Run, StudentDrillView, Tally,
        TeacherDrillView, drill_of,
    },
    results::StudentAnswers,
};

/// Letters of a proposed line: enough for `--cluster call` with a setting, or a command with a node's name.
pub(super) const LINE_MAX: usize = 160;
/// Different lines; more than a speaker can read while the room waits.
pub(super) const PROPOSALS_MAX: usize = 12;
/// Letters of a guess: one line on the wall.
pub(super) const GUESS_MAX: usize = 60;
/// Runs of drills that one student hands in: a few tries at a few drills.
pub(super) const TRIES_OF_ONE: usize = 10;
/// Letters of a verdict with its numbers.
const VERDICT_MAX: usize = 200;

/// What the teacher's page has said of the drill.
#[derive(Debug, Default)]
pub(super) struct Drill {
    start: String,
    poll: Poll,
    line: String,
}

impl Room {
    /// A student stands behind this line, and behind no other.
    pub(in crate::commands::class) fn propose(
        &mut self,
        key: &str,
        said: Propose,
    ) -> Result<(), Refusal> {
        let line = said.line.map(|line| bounded(&line, LINE_MAX)).transpose()?;
        let number = self.seat(key)?.number;
        let others = self.seats.iter().filter(|seat| seat.number != number);
        let others = tally(others.filter_map(|seat| seat.proposal.as_ref()));
        // The same command in other letters seconds the first one.
        let same = |line: &String| others.iter().find(|it| it.text.eq_ignore_ascii_case(line));
        let line = line.map(|line| same(&line).map_or(line, |it| it.text.clone()));
        let is_new = line.as_ref().is_some_and(|line| others.iter().all(|it| it.text != *line));
        if is_new && others.len() >= PROPOSALS_MAX {
            return Err(Refusal::Full);
        }
        // Too late is no lie: the class has just gone on.
        let is_asked = self.mode == Mode::Led && self.has_drill();
        let seat = self.seat(key)?;
        if is_asked && seat.proposal != line {
            seat.proposal = line;
            self.news += 1;
            self.events += 1;
        }
        Ok(())
    }

    /// Words for the open question, if that has no answers to choose from. The last ones count.
    pub(in crate::commands::class) fn guess(
        &mut self,
        key: &str,
        said: &Guess,
    ) -> Result<(), Refusal> {
        let text = bounded(&said.text, GUESS_MAX)?;
        let question = &self.question;
        let is_open = question.open && question.choices == 0 && question.number == said.question;
        let seat = self.seat(key)?;
        if is_open {
            seat.guess = Some((said.question, text.clone()));
            let student = seat.number;
            self.results.answer(
                student,
                StudentAnswers::Words(text),
                (said.question, &self.question.id, &[]),
            );
            self.events += 1;
        }
        Ok(())
    }

    /// Takes these words off the lists. The results keep a guess.
    pub(in crate::commands::class) fn strike(&mut self, RemoveProposal { text }: &RemoveProposal) {
        for seat in &mut self.seats {
            seat.proposal.take_if(|line| line == text);
            seat.guess.take_if(|(_, guess)| guess == text);
        }
        self.news += 1;
        self.events += 1;
    }

    /// The verdict of a run, whoever has handed it in.
    pub(in crate::commands::class) fn judged(&mut self, said: &DrillResult) -> Result<(), Refusal> {
        let verdict = bounded(&said.verdict, VERDICT_MAX)?;
        for run in self.runs.iter_mut().filter(|run| run.run == said.run) {
            run.verdict = Some(verdict.clone());
        }
        self.events += 1;
        Ok(())
    }

    /// Unlike in the lab, two students may well have the same run: the same lines make it.
    pub(super) fn hand_in_drill(&mut self, key: &str, run: String) -> Result<(), Refusal> {
        let seat = self.seat(key)?;
        let (number, name) = (seat.number, seat.name.clone());
        let own = || self.runs.iter().filter(|it| it.number == number && it.drill().is_some());
        if own().any(|it| it.run == run) {
            return Ok(());
        }
        if own().count() >= TRIES_OF_ONE || self.runs.len() >= RUNS_MAX {
            return Err(Refusal::Full);
        }
        self.runs.push(Run { number, name, run, verdict: None });
        self.events += 1;
        Ok(())
    }

    /// The drill's part of what the teacher's page says.
    pub(super) fn lead_drill(
        &mut self,
        start: Option<String>,
        poll: Option<Poll>,
        line: Option<String>,
    ) {
        if let Some(start) = start.filter(|start| *start != self.drill.start) {
            // They were meant for another drill, or another cause.
            for seat in &mut self.seats {
                seat.proposal = None;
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

    /// Nobody is told the guesses of others: who sees them does not think.
    pub(super) fn drill_told(&self, seat: &Participant) -> Option<StudentDrillView> {
        self.has_drill().then(|| StudentDrillView {
            start: self.drill.start.clone(),
            poll: self.drill.poll,
            line: self.drill.line.clone(),
            answers: self.question.answers.clone(),
            proposals: self.proposals(),
            proposal: seat.proposal.clone(),
            guess: self.guess_of(seat).cloned(),
        })
    }

    pub(super) fn drill_seen(&self) -> Option<TeacherDrillView> {
        self.has_drill().then(|| TeacherDrillView {
            proposals: self.proposals(),
            guesses: tally(self.seats.iter().filter_map(|seat| self.guess_of(seat))),
        })
    }

    /// What was written there for the present question.
    pub(super) fn guess_of<'a>(&self, seat: &'a Participant) -> Option<&'a String> {
        seat.guess.as_ref().filter(|(of, _)| *of == self.question.number).map(|(_, text)| text)
    }

    fn has_drill(&self) -> bool {
        drill_of(&self.place).is_some()
    }

    fn proposals(&self) -> Vec<Tally> {
        tally(self.seats.iter().filter_map(|seat| seat.proposal.as_ref()))
    }
}

/// Plain words, or none. What is too long is not cut: half a line would be another command.
fn bounded(said: &str, most: usize) -> Result<String, Refusal> {
    Some(plain(said)).filter(|text| (1..=most).contains(&text.chars().count())).ok_or(Refusal::Odd)
}

/// Each text once, the most frequent first.
fn tally<'a>(texts: impl Iterator<Item = &'a String>) -> Vec<Tally> {
    let mut all: Vec<Tally> = Vec::new();
    for text in texts {
        match all.iter_mut().find(|it| it.text == *text) {
            Some(it) => it.count += 1,
            None => all.push(Tally { text: text.clone(), count: 1 }),
        }
    }
    all.sort_by_key(|it| Reverse(it.count));
    all
}
