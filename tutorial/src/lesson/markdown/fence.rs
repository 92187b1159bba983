//! Fenced blocks with a type. `docs/writing-lessons.md` lists the types and their rows.

use slotscope_core::sim::{Action, Plan};

use super::{
    Cause, LineError, inline,
    order::NEXT,
    plan::validate_action,
    rows::{Row, parse_segment_row, rows},
};
use crate::{
    action::{BEGIN_AGAIN, LessonAction},
    lesson::{
        model::{
            ActionButton, ButtonInput, Check, Choice, LinkTarget, NextLink, Quiz, Screen,
            TimelineMoment, Viewpoint,
        },
        plan::{Highlight, Layer, Segment},
    },
    predicate::Query,
    text::Text,
};

/// Parses a fenced block of type `kind` into `screen`. Its content begins at line `first_line` of
/// the file.
pub(super) fn parse(
    kind: &str,
    first_line: usize,
    text: &str,
    (plan, lang): (&Plan, &str),
    screen: &mut Screen,
) -> Result<(), LineError> {
    let rows = || rows(first_line, text, lang);
    match kind {
        "command" => screen.command.extend(text.lines().map(str::to_owned)),
        "leaves-out" | "while" => {
            let spans = inline::parse(text.trim(), lang)
                .map_err(|cause| LineError::at(first_line, cause))?;
            let field =
                if kind == "while" { &mut screen.caption } else { &mut screen.simplifications };
            *field = spans;
        }
        "code" => {
            let reason = |row: &Row<'_>| match row.key {
                "reason" => row.text(),
                _ => Err(row.unknown_key("reason")),
            };
            screen.code.get_or_insert_default().reasons =
                rows()?.iter().map(reason).collect::<Result<_, _>>()?;
        }
        "times" => screen.timeline.extend(parse_timeline(&rows()?, first_line)?),
        "gate" => screen.quizzes.push(parse_quiz(&rows()?, first_line, plan)?),
        "sort" => screen.quizzes.extend(parse_sort(&rows()?, first_line, lang)?),
        "check" => screen.checks.push(parse_check(&rows()?, first_line)?),
        "album" => screen.checks.extend(parse_album(&rows()?)?),
        "do" => screen.buttons.push(parse_button(&rows()?, first_line, plan)?),
        "doors" => screen.next_links.extend(parse_links(&rows()?, first_line)?),
        _ => {
            let cause = Cause::UnknownBlockType(kind.into());
            return Err(LineError::at(first_line, cause));
        }
    }
    Ok(())
}

fn parse_action(row: &Row<'_>, plan: &Plan) -> Result<String, LineError> {
    // A placeholder may be a port, so such a line is validated later, when the inputs are known.
    if !row.value.contains('<') {
        validate_action(row.value, plan).map_err(|cause| row.error(cause))?;
    }
    Ok(row.value.into())
}

/// Parses a `times` block: events, each with a description.
fn parse_timeline(rows: &[Row<'_>], first_line: usize) -> Result<Vec<TimelineMoment>, LineError> {
    let mut moments: Vec<TimelineMoment> = Vec::new();
    for row in rows {
        match (row.key, moments.last_mut()) {
            ("at", _) => {
                let ask = format!("T:after({})", row.value);
                Query::parse(&ask).map_err(|error| row.error(error))?;
                moments.push(TimelineMoment { query: ask, text: Text::new() });
            }
            ("what", Some(moment)) => moment.text = row.text()?,
            ("what", None) => return Err(row.error(Cause::RowWithoutAt)),
            _ => return Err(row.unknown_key("at, what")),
        }
    }
    if moments.len() < 2 || moments.iter().any(|moment| moment.text.is_empty()) {
        return Err(LineError::at(first_line, Cause::IncompleteTimeline));
    }
    Ok(moments)
}

fn parse_quiz(rows: &[Row<'_>], first_line: usize, plan: &Plan) -> Result<Quiz, LineError> {
    const KNOWN: &str = "id, lead, question, choice, right, holds, why, action, line, until, plus, over, \
                         while, show, point, eyes, in, rule";
    let mut quiz = Quiz::default();
    for row in rows {
        match row.key {
            "id" => quiz.id = row.value.into(),
            "lead" => quiz.intro = row.text()?,
            "question" => quiz.question = row.text()?,
            "choice" | "right" => {
                let right = row.key == "right";
                quiz.choices.push(Choice {
                    text: row.text()?,
                    is_right: right,
                    ..Choice::default()
                });
            }
            "holds" | "why" => {
                let Some(choice) = quiz.choices.last_mut() else {
                    return Err(row.error(Cause::RowWithoutChoice));
                };
                if row.key == "why" {
                    choice.feedback = row.text()?;
                } else {
                    let holds =
                        super::validate_predicate(row.value).map_err(|cause| row.error(cause))?;
                    choice.predicate = Some(holds);
                }
            }
            "action" => quiz.actions.push(parse_action(row, plan)?),
            "line" => quiz.shell_lines.push(row.value.into()),
            "rule" => quiz.explanation = row.text()?,
            "while" => quiz.caption = row.text()?,
            "in" if row.value == "copy" => quiz.on_copy = true,
            "in" => quiz.scene = Some(row.value.into()),
            "eyes" => {
                quiz.viewpoint = Some(match row.value {
                    "all" => Viewpoint::All,
                    port => {
                        let port = port.parse().map_err(|_| row.error(Cause::InvalidViewpoint));
                        Viewpoint::Node(port?)
                    }
                });
            }
            "show" => {
                let layers = row.value.split_whitespace().map(Layer::parse).collect();
                let layers: Option<Vec<Layer>> = layers;
                quiz.show = layers.ok_or_else(|| row.error(Cause::UnknownQuizLayer))?;
            }
            "point" => {
                let points: Option<Vec<Highlight>> =
                    row.value.split_whitespace().map(Highlight::parse).collect();
                quiz.highlights = points.ok_or_else(|| row.error(Cause::InvalidHighlight))?;
            }
            _ => {
                let known = parse_segment_row(&mut quiz.segment, row.key, row.value);
                if !known.map_err(|cause| row.error(cause))? {
                    return Err(row.unknown_key(KNOWN));
                }
            }
        }
    }
    if quiz.id.is_empty() || quiz.question.is_empty() || quiz.choices.len() < 2 {
        return Err(LineError::at(first_line, Cause::IncompleteQuiz));
    }
    if quiz.explanation.is_empty() {
        if quiz.choices.iter().all(|choice| !choice.feedback.is_empty()) {
            return Ok(quiz);
        }
        let cause = Cause::QuizWithoutRule;
        return Err(LineError::at(first_line, cause));
    }
    if quiz.choices.iter().filter(|choice| choice.is_right).count() != 1 {
        let cause = Cause::NotOneRightChoice;
        return Err(LineError::at(first_line, cause));
    }
    Ok(quiz)
}

/// Parses a `sort` block. Each fact becomes a quiz whose choices are the two columns.
fn parse_sort(rows: &[Row<'_>], first_line: usize, lang: &str) -> Result<Vec<Quiz>, LineError> {
    let (mut id, mut columns, mut rule) = ("", Vec::new(), Text::new());
    let mut facts: Vec<Quiz> = Vec::new();
    for row in rows {
        match row.key {
            "id" => id = row.value,
            "columns" => {
                let names = row.value.split('|').map(|name| inline::parse(name.trim(), lang));
                columns = names.collect::<Result<_, _>>().map_err(|cause| row.error(cause))?;
            }
            "first" | "second" => {
                let (question, at) = (row.text()?, usize::from(row.key == "second"));
                let choice = |(n, text): (usize, &Text)| Choice {
                    text: text.clone(),
                    is_right: n == at,
                    ..Choice::default()
                };
                let choices = columns.iter().enumerate().map(choice).collect();
                let id = format!("{id}-{}", facts.len() + 1);
                facts.push(Quiz { id, question, choices, is_sort: true, ..Quiz::default() });
            }
            "why" => {
                let fact = facts.last_mut().ok_or_else(|| row.error(Cause::RowWithoutFact))?;
                let why = row.text()?;
                let others = fact.choices.iter_mut().filter(|choice| !choice.is_right);
                others.for_each(|choice| choice.feedback.clone_from(&why));
            }
            "rule" => rule = row.text()?,
            _ => return Err(row.unknown_key("id, columns, first, second, why, rule")),
        }
    }
    let has_feedback = |fact: &Quiz| fact.choices.iter().any(|choice| !choice.feedback.is_empty());
    if id.is_empty() || columns.len() != 2 || rule.is_empty() || !facts.iter().all(has_feedback) {
        let cause = Cause::IncompleteSort;
        return Err(LineError::at(first_line, cause));
    }
    facts.iter_mut().for_each(|fact| fact.explanation.clone_from(&rule));
    Ok(facts)
}

fn parse_check(rows: &[Row<'_>], first_line: usize) -> Result<Check, LineError> {
    let mut check = Check::default();
    for row in rows {
        match row.key {
            "id" => check.id = row.value.into(),
            "was" => check.former_ids.push(row.value.into()),
            "words" => check.text = row.text()?,
            "optional" => check.optional = row.value == "yes",
            "clause" => {
                let clause =
                    super::validate_predicate(row.value).map_err(|cause| row.error(cause))?;
                check.clauses.push(clause);
            }
            "hint" => check.hints.push(row.text()?),
            _ => return Err(row.unknown_key("id, was, words, optional, clause, hint")),
        }
    }
    if check.id.is_empty() || check.text.is_empty() {
        return Err(LineError::at(first_line, Cause::IncompleteCheck));
    }
    Ok(check)
}

/// Parses an `album` block. Each reason to refuse a vote becomes a check that any run of the lesson
/// can meet.
fn parse_album(rows: &[Row<'_>]) -> Result<Vec<Check>, LineError> {
    let mut all: Vec<Check> = Vec::new();
    for row in rows {
        if row.key == "reason" {
            let clause = format!("T: saw Refused{{reason:{}}}", row.value);
            let clauses =
                vec![super::validate_predicate(&clause).map_err(|cause| row.error(cause))?];
            let id = row.value.into();
            all.push(Check { id, optional: true, album: true, clauses, ..Check::default() });
            continue;
        }
        let last = all.last_mut().ok_or_else(|| row.error(Cause::RowWithoutReason))?;
        match row.key {
            "says" => last.text = row.text()?,
            "hint" => last.hints.push(row.text()?),
            _ => return Err(row.unknown_key("reason, says, hint")),
        }
    }
    Ok(all)
}

fn parse_button(
    rows: &[Row<'_>],
    first_line: usize,
    plan: &Plan,
) -> Result<ActionButton, LineError> {
    let mut button = ActionButton::default();
    let mut segment = Segment::default();
    for row in rows {
        match row.key {
            "label" => button.label = row.text()?,
            "while" => button.caption = row.text()?,
            "action" => button.actions.push(parse_action(row, plan)?),
            "line" => button.shell_lines.push(row.value.into()),
            "blank" => button.inputs.push(parse_input(row)?),
            _ => {
                let known = parse_segment_row(&mut segment, row.key, row.value);
                if !known.map_err(|cause| row.error(cause))? {
                    return Err(
                        row.unknown_key("label, action, line, blank, while, until, plus, over")
                    );
                }
            }
        }
    }
    if button.label.is_empty() {
        return Err(LineError::at(first_line, Cause::ButtonWithoutLabel));
    }
    if segment.until.is_some() || button.actions.iter().any(|act| act == BEGIN_AGAIN) {
        button.task = Some(segment);
    }
    let value = |input: &ButtonInput| (input.name.clone(), input.values[0].clone());
    let inputs = button.inputs.iter().map(value).collect();
    for line in &button.actions {
        let act = crate::action::parse(line, plan, &inputs)
            .map_err(|cause| LineError::at(first_line, cause))?;
        let has_placeholder = |action: &Action| matches!(action, Action::Command(_, args) if args.iter().any(|arg| arg.starts_with('<')));
        if matches!(act, LessonAction::World(actions) if actions.iter().any(has_placeholder)) {
            return Err(LineError::at(first_line, Cause::UndeclaredPlaceholder(line.clone())));
        }
    }
    Ok(button)
}

/// `key = shoe` is a text field, `key = shoe | {shoe}:1` adds the value that the walk test enters,
/// and `by 7000 7001` is a row of buttons.
fn parse_input(row: &Row<'_>) -> Result<ButtonInput, LineError> {
    if let Some((name, value)) = row.value.split_once('=') {
        let values = value.split('|').map(|value| value.trim().to_owned()).collect();
        let name = name.trim().into();
        return Ok(ButtonInput { name, values, is_picker: false });
    }
    let mut parts = row.value.split_whitespace().map(str::to_owned);
    let name = parts.next().unwrap_or_default();
    let values: Vec<String> = parts.collect();
    if values.len() < 2 {
        return Err(row.error(Cause::InvalidBlank));
    }
    Ok(ButtonInput { name, values, is_picker: true })
}

fn parse_links(rows: &[Row<'_>], first_line: usize) -> Result<Vec<NextLink>, LineError> {
    let mut links: Vec<NextLink> = Vec::new();
    for row in rows {
        match row.key {
            "to" => {
                let args: Vec<&str> = row.value.split_whitespace().collect();
                let to = match args.as_slice() {
                    // Resolved after all lessons are loaded.
                    ["next"] => LinkTarget::Lesson(NEXT.to_owned()),
                    ["lesson", id] => LinkTarget::Lesson((*id).to_owned()),
                    ["map"] => LinkTarget::Map,
                    ["lab"] => LinkTarget::Lab(None),
                    ["lab", scene] => LinkTarget::Lab(Some((*scene).to_owned())),
                    ["situation", id] => LinkTarget::Situation((*id).to_owned()),
                    _ => {
                        return Err(row.error(Cause::InvalidLinkTarget));
                    }
                };
                let (done, learned) = (Vec::new(), Text::new());
                links.push(NextLink {
                    to,
                    label: Text::new(),
                    tools: None,
                    goal: done,
                    success_text: learned,
                });
            }
            "opens" => match links.last_mut() {
                Some(link) if ["commands", "move", "network", "all"].contains(&row.value) => {
                    link.tools = Some(row.value.to_owned());
                }
                _ => {
                    return Err(row.error(Cause::InvalidOpens));
                }
            },
            "label" => match links.last_mut() {
                Some(link) => link.label = row.text()?,
                None => return Err(row.error(Cause::RowWithoutLink)),
            },
            "done" | "learned" => {
                let link = links.last_mut().filter(|link| matches!(link.to, LinkTarget::Lab(_)));
                let link = link.ok_or_else(|| row.error(Cause::RowWithoutLabLink))?;
                if row.key == "learned" {
                    link.success_text = row.text()?;
                } else {
                    link.goal.push(
                        super::validate_predicate(row.value).map_err(|cause| row.error(cause))?,
                    );
                }
            }
            _ => return Err(row.unknown_key("to, opens, label, done, learned")),
        }
    }
    if links.iter().any(|link| link.label.is_empty()) {
        return Err(LineError::at(first_line, Cause::LinkWithoutLabel));
    }
    if links.iter().any(|link| link.goal.is_empty() != link.success_text.is_empty()) {
        return Err(LineError::at(first_line, Cause::IncompleteLabGoal));
    }
    Ok(links)
}
