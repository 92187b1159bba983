//! Who is in the class, where is it, and what did it answer?
//!
//! The room knows no sockets and no clock: times come in as milliseconds. Whatever comes from a student
//! is bounded here, and a seat has one answer to a question, however often it is sent. What only a drill
//! needs is in `room/drill.rs`.

mod drill;

use std::net::IpAddr;

use super::{
    messages::{
        Answer, HandIn, Join, Run, Student, StudentView, TeacherUpdate, TeacherView, drill_of,
    },
    results::{Results, StudentAnswers},
};
use crate::lang::Lang;

/// More than any class; a stranger who takes seats takes no memory.
const SEATS_MAX: usize = 400;
/// A device has a laptop's and a phone's browser, and somebody borrows it. More would be more votes.
const SEATS_AT_ONE_ADDRESS: usize = 4;
/// Whoever has not asked for news for so long is not there: a waiting page asks every 20 s.
const GONE_AFTER_MS: u64 = 45_000;
/// Letters of a name.
const NAME_MAX: usize = 24;
/// A question of a lesson has at most five answers.
const CHOICES_MAX: usize = 8;
/// As long as the links that the page makes.
const PLACE_MAX: usize = 8_000;
/// Links of one student, and of all.
const RUNS_OF_ONE: usize = 5;
const RUNS_MAX: usize = 400;

/// What a request is refused for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Refusal {
    /// The letters are others.
    Letters,
    /// Nobody else can sit down, or a list takes no more.
    Full,
    /// The key belongs to no seat of this class.
    Stranger,
    /// It is not what the pages of the class send.
    Odd,
}

impl Refusal {
    /// As the pages know it.
    pub(super) const fn id(self) -> &'static str {
        match self {
            Self::Letters => "letters",
            Self::Full => "full",
            Self::Stranger => "stranger",
            Self::Odd => "odd",
        }
    }
}

/// Whether the class goes together.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Mode {
    /// Everybody for themselves.
    #[default]
    Free,
    /// Everybody is where the teacher is.
    Led,
}

/// One who has joined.
#[derive(Clone, Debug)]
struct Participant {
    key: String,
    /// Whoever gives no name is called by it.
    number: u64,
    name: String,
    address: IpAddr,
    seen_ms: u64,
    /// The number of a question, and which answer.
    answer: Option<(u64, usize)>,
    /// The number of a question without answers, and what was written for it.
    guess: Option<(u64, String)>,
    /// The line that they want typed in a drill.
    proposal: Option<String>,
}

/// The question that stands on the wall, or stood there last.
#[derive(Clone, Debug, Default)]
struct Question {
    /// Counts up, so that a late answer never counts for the next question.
    number: u64,
    /// As the teacher's page calls it.
    id: String,
    choices: usize,
    /// Their words.
    answers: Vec<String>,
    open: bool,
}

/// The class.
#[derive(Debug)]
pub(super) struct Room {
    letters: String,
    /// One address may hold them all: the class sits behind a router.
    is_behind_one: bool,
    seats: Vec<Participant>,
    mode: Mode,
    place: String,
    question: Question,
    drill: drill::Drill,
    ends_ms: Option<u64>,
    runs: Vec<Run>,
    results: Results,
    /// How many have ever joined.
    joined: u64,
    /// Counts what the students are to hear of.
    news: u64,
    /// Counts what the teacher is to hear of, too.
    events: u64,
}

impl Room {
    pub(super) fn new(letters: String, is_behind_one: bool) -> Self {
        Self {
            letters,
            is_behind_one,
            seats: Vec::new(),
            mode: Mode::default(),
            place: "#/learn".into(),
            question: Question::default(),
            drill: drill::Drill::default(),
            ends_ms: None,
            runs: Vec::new(),
            results: Results::default(),
            joined: 0,
            // Nobody who asks for the first time has heard of anything.
            news: 1,
            events: 1,
        }
    }

    /// How much there was to hear of, for the students and for the teacher.
    pub(super) const fn counts(&self) -> (u64, u64) {
        (self.news, self.events)
    }

    /// Somebody sits down; `key` is theirs from now on.
    pub(super) fn join(
        &mut self,
        said: &Join,
        key: String,
        address: IpAddr,
        now_ms: u64,
    ) -> Result<(), Refusal> {
        if !said.letters.trim().eq_ignore_ascii_case(&self.letters) {
            return Err(Refusal::Letters);
        }
        let most = if self.is_behind_one { SEATS_MAX } else { SEATS_AT_ONE_ADDRESS };
        let here = |seat: &&Participant| seat.address == address;
        if self.seats.iter().filter(here).count() >= most {
            self.free_one(|seat| seat.address == address, now_ms)?;
        } else if self.seats.len() >= SEATS_MAX {
            self.free_one(|_| true, now_ms)?;
        }
        let name = name(said.name.as_deref().unwrap_or_default());
        self.joined += 1;
        let number = self.joined;
        self.results.join(number, &name);
        let (answer, guess, proposal) = (None, None, None);
        self.seats.push(Participant {
            key,
            number,
            name,
            address,
            seen_ms: now_ms,
            answer,
            guess,
            proposal,
        });
        self.events += 1;
        Ok(())
    }

    /// Takes the seat of whoever has been away for the longest time; those who are there keep theirs.
    fn free_one(
        &mut self,
        among: impl Fn(&Participant) -> bool,
        now_ms: u64,
    ) -> Result<(), Refusal> {
        let seats = (0..).zip(&self.seats);
        let away = seats.filter(|(_, seat)| among(seat) && !is_here(seat, now_ms));
        let (at, _) = away.min_by_key(|(_, seat)| seat.seen_ms).ok_or(Refusal::Full)?;
        self.seats.remove(at);
        Ok(())
    }

    fn seat(&mut self, key: &str) -> Result<&mut Participant, Refusal> {
        self.seats.iter_mut().find(|seat| seat.key == key).ok_or(Refusal::Stranger)
    }

    /// Notes that this student is there.
    pub(super) fn see(&mut self, key: &str, now_ms: u64) -> Result<(), Refusal> {
        let seat = self.seat(key)?;
        let is_back = !is_here(seat, now_ms);
        seat.seen_ms = now_ms;
        self.events += u64::from(is_back);
        Ok(())
    }

    /// What a student is told.
    pub(super) fn told(&self, key: &str, now_ms: u64) -> StudentView {
        let seat = self.seats.iter().find(|seat| seat.key == key);
        StudentView {
            news: self.news,
            led: self.mode == Mode::Led,
            place: self.place.clone(),
            question: self.question.number,
            open: self.question.open,
            answer: seat.and_then(|seat| self.answer_of(seat)),
            left: self.left_ms(now_ms),
            drill: seat.and_then(|seat| self.drill_told(seat)),
        }
    }

    /// What the teacher sees.
    pub(super) fn seen(&self, now_ms: u64) -> TeacherView {
        let seats = || self.seats.iter();
        let count = |choice| seats().filter(|seat| self.answer_of(seat) == Some(choice)).count();
        let student = |seat: &Participant| Student {
            number: seat.number,
            name: seat.name.clone(),
            here: is_here(seat, now_ms),
            answered: self.answer_of(seat).is_some() || self.guess_of(seat).is_some(),
        };
        TeacherView {
            news: self.events,
            led: self.mode == Mode::Led,
            here: seats().filter(|seat| is_here(seat, now_ms)).count(),
            seats: seats().map(student).collect(),
            question: self.question.id.clone(),
            open: self.question.open,
            counts: (0..self.question.choices).map(count).collect(),
            left: self.left_ms(now_ms),
            runs: self.runs.clone(),
            drill: self.drill_seen(),
        }
    }

    /// All that was answered so far, for a spreadsheet.
    pub(super) fn results(&self, lang: Lang) -> String {
        self.results.csv(&self.runs, lang)
    }

    /// What was answered there to the present question.
    fn answer_of(&self, seat: &Participant) -> Option<usize> {
        seat.answer.filter(|(of, _)| *of == self.question.number).map(|(_, choice)| choice)
    }

    fn left_ms(&self, now_ms: u64) -> Option<u64> {
        self.ends_ms.map(|ends| ends.saturating_sub(now_ms))
    }

    /// An answer to the open question. The last one counts, and only once.
    pub(super) fn answer(&mut self, key: &str, said: Answer) -> Result<(), Refusal> {
        let (number, choice) = (self.question.number, said.answer);
        if choice >= self.question.choices {
            return Err(Refusal::Odd);
        }
        let is_open = self.question.open && said.question == Some(number);
        let seat = self.seat(key)?;
        // Too late is no lie: the class has just gone on.
        if is_open && seat.answer != Some((number, choice)) {
            seat.answer = Some((number, choice));
            let student = seat.number;
            self.results.answer(
                student,
                StudentAnswers::Choice(choice),
                (number, &self.question.id, &self.question.answers),
            );
            self.events += 1;
        }
        Ok(())
    }

    /// A run for the teacher, as the fragment of a link.
    pub(super) fn hand_in(&mut self, key: &str, HandIn { run }: HandIn) -> Result<(), Refusal> {
        if is_place(&run) && drill_of(&run).is_some() && run.contains("?run=") {
            return self.hand_in_drill(key, run);
        }
        if !is_place(&run) || !run.starts_with("#/lab?run=") {
            return Err(Refusal::Odd);
        }
        let (number, name) = {
            let seat = self.seat(key)?;
            (seat.number, seat.name.clone())
        };
        let of_lab = self.runs.iter().filter(|run| run.drill().is_none());
        let of_one = of_lab.filter(|run| run.number == number).count();
        let is_new = !self.runs.iter().any(|other| other.run == run);
        if is_new && of_one < RUNS_OF_ONE && self.runs.len() < RUNS_MAX {
            self.runs.push(Run { number, name, run, verdict: None });
            self.events += 1;
        }
        Ok(())
    }

    /// The teacher's page says where it is, or what the class shall do.
    pub(super) fn lead(&mut self, said: TeacherUpdate, now_ms: u64) -> Result<(), Refusal> {
        if [&said.place, &said.start].into_iter().flatten().any(|place| !is_place(place)) {
            return Err(Refusal::Odd);
        }
        self.lead_drill(said.start, said.poll, said.line);
        if let Some(led) = said.led {
            self.mode = if led { Mode::Led } else { Mode::Free };
        }
        if let Some(place) = said.place {
            self.place = place;
        }
        if let Some(id) = said.question {
            if id != self.question.id {
                let number = self.question.number + 1;
                self.question = Question { number, id, ..Question::default() };
            }
            if let Some(choices) = said.choices {
                self.question.choices = choices.min(CHOICES_MAX);
            }
            if let Some(answers) = said.answers {
                self.question.answers = answers;
            }
        }
        if let Some(open) = said.open {
            self.question.open = open;
        }
        if let Some(ms) = said.countdown {
            self.ends_ms = (ms > 0).then(|| now_ms.saturating_add(ms));
        }
        self.news += 1;
        self.events += 1;
        Ok(())
    }
}

const fn is_here(seat: &Participant, now_ms: u64) -> bool {
    now_ms.saturating_sub(seat.seen_ms) < GONE_AFTER_MS
}

/// A name as it can stand in a list.
fn name(said: &str) -> String {
    plain(said).chars().take(NAME_MAX).collect()
}

/// On one line, and without signs that turn the line round.
fn plain(said: &str) -> String {
    let is_plain = |c: &char| {
        !c.is_control()
            && !matches!(*c, '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{feff}')
    };
    let plain: String = said.chars().filter(is_plain).collect();
    plain.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Whether it is the part of an address from `#` on, as this page writes it: that can lead nowhere else.
fn is_place(said: &str) -> bool {
    let fits = |b: u8| b.is_ascii_alphanumeric() || b"/?=&-_.~".contains(&b);
    said.len() <= PLACE_MAX && said.strip_prefix("#/").is_some_and(|rest| rest.bytes().all(fits))
}

#[cfg(test)]
mod tests;
