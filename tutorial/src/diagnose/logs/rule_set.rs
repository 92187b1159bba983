//! The known kinds of log line, and the lookup of a line among them.
//!
//! A rule set is what [`super::source::edition`] has written, made ready for looking up: forms are found by
//! their first bytes, so a line is held against a few of them, not against a thousand.

use std::collections::BTreeMap;

use super::{
    Certainty, LineGroup, Reader, Refusal, Weight,
    clause::Clause,
    skeleton::{Letters, Skeleton},
    template::{Gaps, Template},
};
use crate::Lang;

/// Forms are shelved by so many first bytes.
const KEY: usize = 4;
/// A prime, and more than there are different beginnings.
const SHELVES: usize = 1021;

/// A kind of line.
#[derive(Clone, Copy, Debug)]
pub(super) struct Kind<'a> {
    pub(super) weight: Weight,
    pub(super) id: &'a str,
    pub(super) lesson: &'a str,
    pub(super) rule: &'a str,
    pub(super) words: &'a str,
}

/// A line that is known.
#[derive(Debug)]
pub(super) struct Found<'a, 't> {
    /// The place of its kind in the rule set.
    pub(super) place: usize,
    pub(super) kind: Kind<'a>,
    pub(super) gaps: Gaps<'a, 't>,
    /// Whether only a server would say this.
    pub(super) is_telling: bool,
}

/// Something that happens to servers, and the lines by which it is known.
#[derive(Debug)]
pub(super) struct Case<'a> {
    pub(super) id: &'a str,
    pub(super) lesson: &'a str,
    pub(super) gravity: Importance,
    pub(super) what: &'a str,
    /// The first finds the anchor.
    pub(super) clauses: Vec<Clause<'a>>,
    pub(super) causes: Vec<Cause<'a>>,
}

/// How much a case matters; the word behind its lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Importance {
    /// It does not pass with time.
    Lasting,
    Grave,
    Lesser,
    Usual,
}

/// A reason for a case or a finding, and its remedy.
#[derive(Debug)]
pub(super) struct Cause<'a> {
    pub(super) id: &'a str,
    pub(super) certainty: Certainty,
    pub(super) why: &'a str,
    pub(super) next: &'a str,
    /// The IDs of the causes that fit.
    pub(super) candidates: Vec<&'a str>,
    pub(super) clauses: Vec<Clause<'a>>,
}

/// What words of the operating system, or names of parts of a server, mean in whatever line they stand.
#[derive(Debug)]
pub(super) struct Reason<'a> {
    pub(super) id: &'a str,
    pub(super) why: &'a str,
    pub(super) next: &'a str,
    /// The words in small letters, with `|` between them.
    pub(super) signs: &'a str,
}

/// The words of a finding, a candidate, a piece of advice or a phrase.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Text<'a> {
    /// The lesson of a finding.
    pub(super) lesson: &'a str,
    pub(super) statement: &'a str,
    pub(super) next: &'a str,
}

impl<'a> Case<'a> {
    /// Cases whose ids begin alike are views of one thing.
    pub(super) fn family(&self) -> &'a str {
        self.id.split('.').next().unwrap_or_default()
    }
}

impl Importance {
    pub(super) fn of(word: &str) -> Option<Self> {
        match word {
            "lasting" => Some(Self::Lasting),
            "" => Some(Self::Grave),
            "lesser" => Some(Self::Lesser),
            "usual" => Some(Self::Usual),
            _ => None,
        }
    }
}

impl<'a> Cause<'a> {
    fn new(id: &'a str, certainty: &str, why: &'a str, next: &'a str, rows: &[&'a str]) -> Self {
        let certainty = match (id, certainty) {
            ("not-shown", _) | (_, "undecided") => Certainty::Undecided,
            (_, "shown") => Certainty::Shown,
            _ => Certainty::Likely,
        };
        let listed = rows.iter().filter_map(|row| row.strip_prefix("candidates "));
        let candidates = listed.flat_map(|ids| ids.split(' ')).collect();
        let clauses = rows.iter().copied().filter_map(Clause::read).collect();
        Self { id, certainty, why, next, candidates, clauses }
    }
}

/// All that is known about lines, in one language.
#[derive(Debug)]
pub struct RuleSet<'a> {
    kinds: Vec<Kind<'a>>,
    /// Forms by their first bytes, each with the place of its kind.
    shelves: Vec<Vec<(Template<'a>, usize)>>,
    /// Those with a gap in their first bytes.
    headless: Vec<(Template<'a>, usize)>,
    /// By their first letters.
    skeletons: Vec<Vec<(Skeleton<'a>, usize)>>,
    pub(super) cases: Vec<Case<'a>>,
    pub(super) reasons: Vec<Reason<'a>>,
    topics: Vec<Reason<'a>>,
    /// The causes of findings.
    causes: BTreeMap<&'a str, Cause<'a>>,
    /// By their sort and their ID.
    texts: BTreeMap<(&'a str, &'a str), Text<'a>>,
    pub(super) lang: Lang,
}

impl<'a> RuleSet<'a> {
    /// Reads what [`super::source::edition`] has written.
    #[must_use]
    pub fn read(edition: &'a str) -> Self {
        let mut rule_set = Self {
            kinds: Vec::new(),
            shelves: (0..SHELVES).map(|_| Vec::new()).collect(),
            headless: Vec::new(),
            skeletons: (0..SHELVES).map(|_| Vec::new()).collect(),
            cases: Vec::new(),
            reasons: Vec::new(),
            topics: Vec::new(),
            causes: BTreeMap::new(),
            texts: BTreeMap::new(),
            lang: Lang::default(),
        };
        for line in edition.lines() {
            let mut fields = line.split('\t');
            let mut next = || fields.next().unwrap_or_default();
            let (sort, id) = (next(), next());
            if sort == "lang" {
                rule_set.lang = Lang::of_tag(id).unwrap_or_default();
            } else if let Some(weight) = Weight::of(sort) {
                let kind = Kind { weight, id, lesson: next(), rule: next(), words: next() };
                rule_set.add_kind(kind, fields);
            } else {
                let text = Text { lesson: next(), statement: next(), next: next() };
                rule_set.add_block(sort, id, text, &fields.collect::<Vec<_>>());
            }
        }
        rule_set.cases.sort_by_key(|case| case.gravity);
        rule_set
    }

    fn add_kind(&mut self, kind: Kind<'a>, forms: impl Iterator<Item = &'a str>) {
        for form in forms.map(Template::new) {
            if let Some(skeleton) = Skeleton::of(&form)
                && let Some(shelf) = shelf(&skeleton.head).and_then(|at| self.skeletons.get_mut(at))
            {
                shelf.push((skeleton, self.kinds.len()));
            }
            let shelf = shelf(form.head).and_then(|at| self.shelves.get_mut(at));
            shelf.unwrap_or(&mut self.headless).push((form, self.kinds.len()));
        }
        self.kinds.push(kind);
    }

    fn add_block(&mut self, sort: &'a str, id: &'a str, text: Text<'a>, rows: &[&'a str]) {
        let Text { lesson: about, statement, next } = text;
        match sort {
            "reason" => self.reasons.push(Reason { id, why: statement, next, signs: about }),
            "topic" => self.topics.push(Reason { id, why: statement, next, signs: about }),
            "case" => {
                let (lesson, gravity) = about.split_once(' ').unwrap_or((about, ""));
                let gravity = Importance::of(gravity).unwrap_or(Importance::Grave);
                let clauses = rows.iter().copied().filter_map(Clause::read).collect();
                let causes = Vec::new();
                self.cases.push(Case { id, lesson, gravity, what: statement, clauses, causes });
            }
            "because" => {
                if let Some(case) = self.cases.last_mut() {
                    case.causes.push(Cause::new(id, about, statement, next, rows));
                }
            }
            "cause" => drop(self.causes.insert(id, Cause::new(id, about, statement, next, rows))),
            _ => {
                self.texts.insert((sort, id), text);
            }
        }
    }

    /// The words for a group of lines.
    #[must_use]
    pub fn heading(&self, weight: Weight) -> &'a str {
        // They stand before all lines, in this order.
        self.kinds.get(weight as usize).map_or("", |kind| kind.words)
    }

    /// Words around a report, by their name in `tutorial/logs/answers/phrases.txt`: `what`, `why`, `next`,
    /// `also`.
    #[must_use]
    pub fn phrase(&self, name: &str) -> &'a str {
        self.text("phrase", name).map_or("", |text| text.statement)
    }

    /// A block of `tutorial/logs/findings`, or a phrase.
    pub(super) fn text(&self, sort: &str, id: &str) -> Option<Text<'a>> {
        let texts: &BTreeMap<(&str, &str), Text<'a>> = &self.texts;
        texts.get(&(sort, id)).copied()
    }

    /// The cause of a finding.
    pub(super) fn cause(&self, id: &str) -> Option<&Cause<'a>> {
        self.causes.get(id)
    }

    /// One sentence: why an input is not read, and what to do.
    #[must_use]
    pub fn refusal(&self, refusal: Refusal) -> &'a str {
        self.phrase(match refusal {
            Refusal::TooLarge => "too-large",
            Refusal::Compressed => "compressed",
            Refusal::NotText => "not-text",
            Refusal::NotALog => "not-a-log",
        })
    }

    /// What a log says, each thing once, in the order in which it was said first. A [`Reader`] says more.
    #[must_use]
    pub fn explain(&self, log: &str) -> Vec<LineGroup> {
        Reader::list(self, log)
    }

    /// The reason of the operating system that a line gives.
    pub(super) fn reason(&self, line: &str) -> Option<&Reason<'a>> {
        signed(&self.reasons, line)
    }

    /// The part of a server that a line is about.
    pub(super) fn topic(&self, line: &str) -> Option<&Reason<'a>> {
        signed(&self.topics, line)
    }

    /// The kind whose form `text` has, from end to end.
    pub(super) fn look_up<'t>(&self, text: &'t str) -> Option<Found<'a, 't>> {
        let fit = |form: &Template<'a>| form.fit(text);
        self.first(self.shelf(text), fit).or_else(|| self.first(&self.headless, fit))
    }

    /// The kind that `text` begins with, if that leaves no doubt: the line may be damaged at its end.
    pub(super) fn look_up_loosely<'t>(&self, text: &'t str) -> Option<Found<'a, 't>> {
        let shelf = self.shelf(text);
        if shelf.is_empty() {
            return None;
        }
        self.first(shelf, |form| form.is_telling.then(|| form.fit(text))?)
            .or_else(|| {
                self.first(shelf, |form| form.is_telling.then(|| form.fit_loosely(text))?)
            })
            .or_else(|| {
                let mut begun = shelf.iter().filter(|(form, _)| form.begins_with(text));
                let place = begun.next()?.1;
                let kind = *self.kinds.get(place)?;
                let is_sure = begun.all(|(_, other)| *other == place) && !kind.words.contains('{');
                is_sure.then_some(Found { place, kind, gaps: Vec::new(), is_telling: true })
            })
    }

    /// The kind that a server's line was before it was cut, if no other has as much of its text.
    pub(super) fn look_up_stump<'t>(&self, text: &'t str) -> Option<Found<'a, 't>> {
        let fits =
            self.shelf(text).iter().filter_map(|(form, at)| Some((form.fit_stump(text)?, *at)));
        let mut fits: Vec<_> = fits.collect();
        let most = fits.iter().map(|((own, _), _)| *own).max()?;
        fits.retain(|((own, _), _)| *own == most);
        let ((_, gaps), place) = fits.pop()?;
        let kind = *self.kinds.get(place)?;
        let is_sure = fits.iter().all(|(_, other)| *other == place);
        is_sure.then_some(Found { place, kind, gaps, is_telling: true })
    }

    /// The kind that has the letters of `text`.
    pub(super) fn look_up_letters<'t>(&self, text: &'t str) -> Option<Found<'a, 't>> {
        let letters = Letters::of(text);
        self.skeletons.get(shelf(&letters.text)?)?.iter().find_map(|(skeleton, place)| {
            let (gaps, kind) = (skeleton.fit(text, &letters)?, *self.kinds.get(*place)?);
            Some(Found { place: *place, kind, gaps, is_telling: true })
        })
    }

    fn shelf(&self, text: &str) -> &[(Template<'a>, usize)] {
        shelf(text).and_then(|at| self.shelves.get(at)).map_or(&[], Vec::as_slice)
    }

    fn first<'t>(
        &self,
        forms: &[(Template<'a>, usize)],
        fit: impl Fn(&Template<'a>) -> Option<Gaps<'a, 't>>,
    ) -> Option<Found<'a, 't>> {
        forms.iter().find_map(|(form, place)| {
            let (gaps, kind) = (fit(form)?, *self.kinds.get(*place)?);
            Some(Found { place: *place, kind, gaps, is_telling: form.is_telling })
        })
    }
}

fn signed<'r, 'a>(list: &'r [Reason<'a>], line: &str) -> Option<&'r Reason<'a>> {
    let line = line.to_ascii_lowercase();
    list.iter().find(|it| it.signs.split('|').any(|sign| line.contains(sign)))
}

fn shelf(text: &str) -> Option<usize> {
    let key = u32::from_le_bytes(*text.as_bytes().first_chunk::<KEY>()?);
    Some(usize::try_from(key).ok()? % SHELVES)
}
