//! Fenced blocks with a type. `docs/writing-lessons.md` lists the types and their rows.

use slotscope_core::sim::{Action, Plan};

use super::{
    Cause, Wrong, inline,
    order::NEXT,
    plan::check_act,
    rows::{Row, rows, stretch_row},
};
use crate::{
    action::{Act, BEGIN_AGAIN},
    lesson::{
        clock::{Highlight, Layer, Stretch},
        model::{
            ActionButton, Blank, Check, Choice, LinkTarget, NextLink, Quiz, Screen, TimelineMoment,
            Viewpoint,
        },
    },
    predicate::Query,
    text::Text,
};

/// Puts the content of a fence of type `kind`, whose first line is line `first` of its file, into
/// `screen`.
pub(super) fn parse(
    kind: &str,
    first: usize,
    text: &str,
    (plan, lang): (&Plan, &str),
    screen: &mut Screen,
) -> Result<(), Wrong> {
    let rows = || rows(first, text, lang);
    match kind {
        "command" => screen.command.extend(text.lines().map(str::to_owned)),
        "leaves-out" | "while" => {
            let words = inline::parse(text.trim(), lang).map_err(|what| Wrong::at(first, what))?;
            let place =
                if kind == "while" { &mut screen.meanwhile } else { &mut screen.leaves_out };
            *place = words;
        }
        "times" => screen.beats.extend(beats(&rows()?, first)?),
        "gate" => screen.quizzes.push(quiz(&rows()?, first, plan)?),
        "sort" => screen.quizzes.extend(sort(&rows()?, first, lang)?),
        "check" => screen.checks.push(check(&rows()?, first)?),
        "album" => screen.checks.extend(album(&rows()?)?),
        "do" => screen.deeds.push(deed(&rows()?, first, plan)?),
        "doors" => screen.doors.extend(doors(&rows()?, first)?),
        _ => {
            let what = Cause::UnknownBlockType(kind.into());
            return Err(Wrong::at(first, what));
        }
    }
    Ok(())
}

fn action(row: &Row<'_>, plan: &Plan) -> Result<String, Wrong> {
    // A blank may stand for a port: what it can be is tried once the blanks are known.
    if !row.value.contains('<') {
        check_act(row.value, plan).map_err(|what| row.wrong(what))?;
    }
    Ok(row.value.into())
}

/// Moments of the run: each is an event and what is said of it.
fn beats(rows: &[Row<'_>], first: usize) -> Result<Vec<TimelineMoment>, Wrong> {
    let mut beats: Vec<TimelineMoment> = Vec::new();
    for row in rows {
        match (row.key, beats.last_mut()) {
            ("at", _) => {
                let ask = format!("T:after({})", row.value);
                Query::parse(&ask).map_err(|error| row.wrong(error))?;
                beats.push(TimelineMoment { ask, text: Text::new() });
            }
            ("what", Some(beat)) => beat.text = row.text()?,
            ("what", None) => return Err(row.wrong(Cause::RowWithoutAt)),
            _ => return Err(row.unknown("at, what")),
        }
    }
    if beats.len() < 2 || beats.iter().any(|beat| beat.text.is_empty()) {
        return Err(Wrong::at(first, Cause::IncompleteTimeline));
    }
    Ok(beats)
}

fn quiz(rows: &[Row<'_>], first: usize, plan: &Plan) -> Result<Quiz, Wrong> {
    const KNOWN: &str = "id, lead, question, choice, right, holds, why, action, line, until, plus, over, \
                         while, show, point, eyes, in, rule";
    let mut quiz = Quiz::default();
    for row in rows {
        match row.key {
            "id" => quiz.id = row.value.into(),
            "lead" => quiz.lead = row.text()?,
            "question" => quiz.question = row.text()?,
            "choice" | "right" => {
                let right = row.key == "right";
                quiz.choices.push(Choice { text: row.text()?, right, ..Choice::default() });
            }
            "holds" | "why" => {
                let Some(choice) = quiz.choices.last_mut() else {
                    return Err(row.wrong(Cause::RowWithoutChoice));
                };
                if row.key == "why" {
                    choice.why = row.text()?;
                } else {
                    let holds = super::predicate(row.value).map_err(|what| row.wrong(what))?;
                    choice.holds = Some(holds);
                }
            }
            "action" => quiz.acts.push(action(row, plan)?),
            "line" => quiz.lines.push(row.value.into()),
            "rule" => quiz.rule = row.text()?,
            "while" => quiz.meanwhile = row.text()?,
            "in" if row.value == "copy" => quiz.on_copy = true,
            "in" => quiz.scene = Some(row.value.into()),
            "eyes" => {
                quiz.eyes = Some(match row.value {
                    "all" => Viewpoint::All,
                    port => {
                        let port = port.parse().map_err(|_| row.wrong(Cause::InvalidViewpoint));
                        Viewpoint::Node(port?)
                    }
                });
            }
            "show" => {
                let layers = row.value.split_whitespace().map(Layer::read).collect();
                let layers: Option<Vec<Layer>> = layers;
                quiz.show = layers.ok_or_else(|| row.wrong(Cause::UnknownQuizLayer))?;
            }
            "point" => {
                let points: Option<Vec<Highlight>> =
                    row.value.split_whitespace().map(Highlight::read).collect();
                quiz.point = points.ok_or_else(|| row.wrong(Cause::InvalidHighlight))?;
            }
            _ => {
                let known = stretch_row(&mut quiz.stretch, row.key, row.value);
                if !known.map_err(|what| row.wrong(what))? {
                    return Err(row.unknown(KNOWN));
                }
            }
        }
    }
    if quiz.id.is_empty() || quiz.question.is_empty() || quiz.choices.len() < 2 {
        return Err(Wrong::at(first, Cause::IncompleteQuiz));
    }
    if quiz.rule.is_empty() {
        if quiz.choices.iter().all(|choice| !choice.why.is_empty()) {
            return Ok(quiz);
        }
        let what = Cause::QuizWithoutRule;
        return Err(Wrong::at(first, what));
    }
    if quiz.choices.iter().filter(|choice| choice.right).count() != 1 {
        let what = Cause::NotOneRightChoice;
        return Err(Wrong::at(first, what));
    }
    Ok(quiz)
}

/// Facts to sort into two columns: a question each, with the columns as answers.
fn sort(rows: &[Row<'_>], first: usize, lang: &str) -> Result<Vec<Quiz>, Wrong> {
    let (mut id, mut columns, mut rule) = ("", Vec::new(), Text::new());
    let mut facts: Vec<Quiz> = Vec::new();
    for row in rows {
        match row.key {
            "id" => id = row.value,
            "columns" => {
                let names = row.value.split('|').map(|name| inline::parse(name.trim(), lang));
                columns = names.collect::<Result<_, _>>().map_err(|what| row.wrong(what))?;
            }
            "first" | "second" => {
                let (question, at) = (row.text()?, usize::from(row.key == "second"));
                let choice = |(n, text): (usize, &Text)| Choice {
                    text: text.clone(),
                    right: n == at,
                    ..Choice::default()
                };
                let choices = columns.iter().enumerate().map(choice).collect();
                let id = format!("{id}-{}", facts.len() + 1);
                facts.push(Quiz { id, question, choices, sorts: true, ..Quiz::default() });
            }
            "why" => {
                let fact = facts.last_mut().ok_or_else(|| row.wrong(Cause::RowWithoutFact))?;
                let why = row.text()?;
                let wrong = fact.choices.iter_mut().filter(|choice| !choice.right);
                wrong.for_each(|choice| choice.why.clone_from(&why));
            }
            "rule" => rule = row.text()?,
            _ => return Err(row.unknown("id, columns, first, second, why, rule")),
        }
    }
    let is_told = |fact: &Quiz| fact.choices.iter().any(|choice| !choice.why.is_empty());
    if id.is_empty() || columns.len() != 2 || rule.is_empty() || !facts.iter().all(is_told) {
        let what = Cause::IncompleteSort;
        return Err(Wrong::at(first, what));
    }
    facts.iter_mut().for_each(|fact| fact.rule.clone_from(&rule));
    Ok(facts)
}

fn check(rows: &[Row<'_>], first: usize) -> Result<Check, Wrong> {
    let mut check = Check::default();
    for row in rows {
        match row.key {
            "id" => check.id = row.value.into(),
            "was" => check.was.push(row.value.into()),
            "words" => check.words = row.text()?,
            "optional" => check.optional = row.value == "yes",
            "clause" => {
                let clause = super::predicate(row.value).map_err(|what| row.wrong(what))?;
                check.clauses.push(clause);
            }
            "hint" => check.hints.push(row.text()?),
            _ => return Err(row.unknown("id, was, words, optional, clause, hint")),
        }
    }
    if check.id.is_empty() || check.words.is_empty() {
        return Err(Wrong::at(first, Cause::IncompleteCheck));
    }
    Ok(check)
}

/// Each refusal of a vote is a picture; all runs of the lesson fill the album.
fn album(rows: &[Row<'_>]) -> Result<Vec<Check>, Wrong> {
    let mut all: Vec<Check> = Vec::new();
    for row in rows {
        if row.key == "reason" {
            let clause = format!("T: saw Refused{{reason:{}}}", row.value);
            let clauses = vec![super::predicate(&clause).map_err(|what| row.wrong(what))?];
            let id = row.value.into();
            all.push(Check { id, optional: true, album: true, clauses, ..Check::default() });
            continue;
        }
        let last = all.last_mut().ok_or_else(|| row.wrong(Cause::RowWithoutReason))?;
        match row.key {
            "says" => last.words = row.text()?,
            "hint" => last.hints.push(row.text()?),
            _ => return Err(row.unknown("reason, says, hint")),
        }
    }
    Ok(all)
}

fn deed(rows: &[Row<'_>], first: usize, plan: &Plan) -> Result<ActionButton, Wrong> {
    let mut deed = ActionButton::default();
    let mut stretch = Stretch::default();
    for row in rows {
        match row.key {
            "label" => deed.label = row.text()?,
            "while" => deed.meanwhile = row.text()?,
            "action" => deed.acts.push(action(row, plan)?),
            "line" => deed.lines.push(row.value.into()),
            "blank" => deed.blanks.push(blank(row)?),
            _ => {
                let known = stretch_row(&mut stretch, row.key, row.value);
                if !known.map_err(|what| row.wrong(what))? {
                    return Err(row.unknown("label, action, line, blank, while, until, plus, over"));
                }
            }
        }
    }
    if deed.label.is_empty() {
        return Err(Wrong::at(first, Cause::ButtonWithoutLabel));
    }
    if stretch.until.is_some() || deed.acts.iter().any(|act| act == BEGIN_AGAIN) {
        deed.task = Some(stretch);
    }
    let value = |blank: &Blank| (blank.name.clone(), blank.values[0].clone());
    let filled = deed.blanks.iter().map(value).collect();
    for line in &deed.acts {
        let act =
            crate::action::parse(line, plan, &filled).map_err(|what| Wrong::at(first, what))?;
        let is_open = |action: &Action| matches!(action, Action::Command(_, words) if words.iter().any(|word| word.starts_with('<')));
        if matches!(act, Act::World(actions) if actions.iter().any(is_open)) {
            return Err(Wrong::at(first, Cause::UndeclaredPlaceholder(line.clone())));
        }
    }
    Ok(deed)
}

/// `key = shoe` is a field, `key = shoe | {shoe}:1` also says what the walk puts there, and
/// `by 7000 7001` are buttons.
fn blank(row: &Row<'_>) -> Result<Blank, Wrong> {
    if let Some((name, value)) = row.value.split_once('=') {
        let values = value.split('|').map(|value| value.trim().to_owned()).collect();
        let name = name.trim().into();
        return Ok(Blank { name, values, picks: false });
    }
    let mut words = row.value.split_whitespace().map(str::to_owned);
    let name = words.next().unwrap_or_default();
    let values: Vec<String> = words.collect();
    if values.len() < 2 {
        return Err(row.wrong(Cause::InvalidBlank));
    }
    Ok(Blank { name, values, picks: true })
}

fn doors(rows: &[Row<'_>], first: usize) -> Result<Vec<NextLink>, Wrong> {
    let mut doors: Vec<NextLink> = Vec::new();
    for row in rows {
        match row.key {
            "to" => {
                let words: Vec<&str> = row.value.split_whitespace().collect();
                let to = match words.as_slice() {
                    // It gets its number when all lessons are there.
                    ["next"] => LinkTarget::Lesson(NEXT.to_owned()),
                    ["lesson", id] => LinkTarget::Lesson((*id).to_owned()),
                    ["map"] => LinkTarget::Map,
                    ["lab"] => LinkTarget::Lab(None),
                    ["lab", scene] => LinkTarget::Lab(Some((*scene).to_owned())),
                    ["situation", id] => LinkTarget::Situation((*id).to_owned()),
                    _ => {
                        return Err(row.wrong(Cause::InvalidLinkTarget));
                    }
                };
                let (done, learned) = (Vec::new(), Text::new());
                doors.push(NextLink { to, label: Text::new(), opens: None, done, learned });
            }
            "opens" => match doors.last_mut() {
                Some(door) if ["commands", "move", "network", "all"].contains(&row.value) => {
                    door.opens = Some(row.value.to_owned());
                }
                _ => {
                    return Err(row.wrong(Cause::InvalidOpens));
                }
            },
            "label" => match doors.last_mut() {
                Some(door) => door.label = row.text()?,
                None => return Err(row.wrong(Cause::RowWithoutLink)),
            },
            "done" | "learned" => {
                let door = doors.last_mut().filter(|door| matches!(door.to, LinkTarget::Lab(_)));
                let door = door.ok_or_else(|| row.wrong(Cause::RowWithoutLabLink))?;
                if row.key == "learned" {
                    door.learned = row.text()?;
                } else {
                    door.done.push(super::predicate(row.value).map_err(|what| row.wrong(what))?);
                }
            }
            _ => return Err(row.unknown("to, opens, label, done, learned")),
        }
    }
    if doors.iter().any(|door| door.label.is_empty()) {
        return Err(Wrong::at(first, Cause::LinkWithoutLabel));
    }
    if doors.iter().any(|door| door.done.is_empty() != door.learned.is_empty()) {
        return Err(Wrong::at(first, Cause::IncompleteLabGoal));
    }
    Ok(doors)
}
