//! Converts lessons in the format of the first release.
//!
//! In that format, texts were longer, the world ran while the reader read, and `see` buttons jumped
//! to an event. This module rewrites such a lesson line by line, and then parses it like any other.
//! Lists and tables become paragraphs, and the events become stops. Keys that only the old page
//! used, such as `demo` and `teaches`, are dropped.
//!
//! To use newer features, an author has to rewrite the lesson: see `docs/writing-lessons.md`.

use super::{Cause, LineError, SourceError, front_matter, parse as parse_current, plan};
use crate::{
    Lang,
    action::Until,
    glossary,
    i18n::{Catalog, LOCALES},
    lesson::{
        model::Lesson,
        player::{Player, PlayerError, Press, StopContent},
    },
};

static MESSAGES: Catalog = Catalog::new(&LOCALES, "lesson");

/// Converted lessons go into the part about running a cluster.
const PART: &str = "part: 5";
/// The old format started at time 0. A converted lesson opens on a cluster that is already running.
const OPEN: &str = "open 4s";
/// Predicate fields that no longer exist, each with advice for the author.
const REMOVED_FIELDS: [(&str, &str); 1] =
    [("stale_reads", "an application no longer counts old answers: ask for `lost` or `errors`")];
/// How long the world runs before a screen that names no event.
const DEFAULT_DURATION: &str = "2s";
/// The layers that the old page always showed.
const LAYERS: &str = "show nodes bus ruler owners copies app halo wait ballot lost";

/// Whether a lesson has the old format, which has `goal:` rows in place of `can:`.
pub(super) fn is_first_release_format(text: &str) -> bool {
    let head = front_matter::split(text).map(|(front, ..)| front);
    head.is_ok_and(|front| front.lines().any(|line| line.starts_with("goal:")))
}

/// Converts and parses a lesson. `plan` is the text of its `plan.txt`.
pub(super) fn parse(text: &str, plan: &str) -> Result<Lesson, SourceError> {
    let mut converter = Converter::default();
    converter.write(text)?;
    let plan = converter.plan(plan);
    let lesson_plan = plan::parse(&plan).map_err(SourceError::Plan)?;
    let lesson =
        parse_current(&converter.text, &lesson_plan).map_err(
            |source_error| match source_error {
                SourceError::Markdown(error) => {
                    let line = converter
                        .lines
                        .get(error.line.wrapping_sub(1))
                        .copied()
                        .unwrap_or_default();
                    SourceError::Markdown(LineError { line, ..error })
                }
                SourceError::Plan(error) => SourceError::Plan(error),
            },
        )?;
    replace_unreachable_stops(lesson).map_err(|cause| SourceError::Plan(LineError::at(0, cause)))
}

/// Builds the lesson's source in the current format.
#[derive(Default)]
struct Converter {
    text: String,
    /// The original line number of each line of `text`.
    lines: Vec<usize>,
    screens: Vec<Screen>,
}

/// The rows to generate in `plan.txt` for a screen.
struct Screen {
    id: String,
    /// The condition at which the world stops.
    until: Option<String>,
    /// The port of the server to highlight.
    point: Option<String>,
}

/// A fenced block that is being read.
struct Fence<'a> {
    kind: &'a str,
    line: usize,
    rows: Vec<(usize, &'a str)>,
}

impl Converter {
    fn push_line(&mut self, line: usize, text: &str) {
        self.text.push_str(text);
        self.text.push('\n');
        self.lines.push(line);
    }

    /// A paragraph of its own.
    fn paragraph(&mut self, line: usize, text: &str) {
        self.push_line(line, text);
        self.push_line(line, "");
    }

    fn write(&mut self, text: &str) -> Result<(), LineError> {
        let (front, body, first) = front_matter::split(text)?;
        self.front(front);
        let lang = front.lines().find_map(|line| line.strip_prefix("lang:")).unwrap_or_default();
        let mut fence: Option<Fence<'_>> = None;
        for (line, text) in (first..).zip(body.lines()) {
            match &mut fence {
                Some(open) if text.starts_with("```") => {
                    let open = Fence { rows: core::mem::take(&mut open.rows), ..*open };
                    fence = None;
                    self.fence(&open)?;
                }
                Some(open) => open.rows.push((line, text)),
                None => match text.strip_prefix("```") {
                    Some(kind) => {
                        fence = Some(Fence { kind: kind.trim(), line, rows: Vec::new() });
                    }
                    None => self.line(line, text),
                },
            }
        }
        if let Some(open) = fence {
            return Err(LineError::at(open.line, Cause::UnterminatedBlock));
        }
        self.push_next_links(lang.trim());
        Ok(())
    }

    fn front(&mut self, front: &str) {
        self.push_line(1, "---");
        let mut goals = Vec::new();
        for (line, text) in (2..).zip(front.lines()) {
            match text.split_once(':') {
                Some(("goal", goal)) => goals.push((line, goal.trim().replace('`', ""))),
                Some(("demo" | "needs" | "teaches", _)) => {}
                _ => self.push_line(line, text),
            }
        }
        let line = goals.first().map_or(1, |(line, _)| *line);
        let goals: Vec<String> = goals.into_iter().map(|(_, goal)| goal).collect();
        self.push_line(line, &format!("can: {}", goals.join(" ")));
        self.push_line(line, PART);
        self.push_line(line, "---");
    }

    /// Converts a line outside of fenced blocks.
    fn line(&mut self, line: usize, text: &str) {
        if let Some(title) = text.strip_prefix("## ") {
            let id = title.split_once("{#").and_then(|(_, id)| id.strip_suffix('}'));
            let id = id.unwrap_or_default().to_owned();
            self.screens.push(Screen { id, until: None, point: None });
            return self.push_line(line, &text.replace('`', ""));
        }
        let text = unlink_unknown_terms(text);
        let item = text.split_once(' ').filter(|(mark, _)| {
            let number = mark.strip_suffix('.');
            ["-", "*", "+"].contains(mark) || number.is_some_and(|n| n.parse::<u32>().is_ok())
        });
        if let Some((_, item)) = item {
            self.paragraph(line, &format!("• {}", item.trim()));
        } else if let Some(row) = text.strip_prefix('|') {
            let row = row.trim_end().trim_end_matches('|').replace("\\|", "\u{1}");
            if !row.chars().all(|c| " |:-".contains(c)) {
                let cells: Vec<&str> = row.split('|').map(str::trim).collect();
                self.paragraph(line, &cells.join(" · ").replace('\u{1}', "|"));
            }
        } else {
            self.push_line(line, &text);
        }
    }

    fn fence(&mut self, fence: &Fence<'_>) -> Result<(), LineError> {
        let trim = |text: &str| text.trim().to_owned();
        match fence.kind {
            "log" | "output" => {
                for (line, text) in fence.rows.iter().filter(|(_, text)| !text.trim().is_empty()) {
                    self.paragraph(*line, &format!("`` {} ``", text.trim()));
                }
            }
            "note" | "mistake" | "expert" => {
                let text: Vec<String> = fence.rows.iter().map(|(_, text)| trim(text)).collect();
                self.paragraph(fence.line, &unlink_unknown_terms(&text.join(" ")));
            }
            "see" => {
                for (line, row) in &fence.rows {
                    let (key, value) = row.split_once(':').unwrap_or((row, ""));
                    let Some(screen) = self.screens.last_mut() else { continue };
                    let value = value.trim();
                    match key.trim() {
                        // Lower-case events are the reader's actions. They happen on this screen,
                        // so they are not stops.
                        "event" if value.starts_with(char::is_uppercase) => {
                            let until = validate_predicate(*line, &format!("T: saw {value}"))?;
                            screen.until.get_or_insert(until);
                        }
                        "node" => {
                            screen.point.get_or_insert_with(|| value.to_owned());
                        }
                        _ => {}
                    }
                }
            }
            _ => {
                self.push_line(fence.line, &format!("```{}", fence.kind));
                self.rows(fence)?;
                self.push_line(fence.line, "```");
            }
        }
        Ok(())
    }

    /// Converts the rows of a block type that still exists.
    fn rows(&mut self, fence: &Fence<'_>) -> Result<(), LineError> {
        let mut is_right = false;
        let mut rule = None;
        for (line, row) in &fence.rows {
            let (key, value) = row.split_once(':').unwrap_or((row, ""));
            let value = unlink_unknown_terms(value.trim());
            match (fence.kind, key.trim()) {
                ("gate", "at") => {
                    let until = validate_predicate(*line, &value)?;
                    if let Some(screen) = self.screens.last_mut() {
                        screen.until = Some(until);
                    }
                }
                ("check", "clause") => {
                    self.push_line(
                        *line,
                        &format!("clause: {}", validate_predicate(*line, &value)?),
                    );
                }
                ("check", "say") => {}
                ("check", "hint-where" | "hint-idea" | "hint-command") => {
                    self.push_line(*line, &format!("hint: {value}"));
                }
                ("do", "command") => self.push_line(*line, &format!("line: {value}")),
                ("gate", key @ ("right" | "choice")) => {
                    is_right = key == "right";
                    self.push_line(*line, &format!("{key}: {value}"));
                }
                ("gate", "why") if is_right => rule = Some((*line, value)),
                ("gate" | "check" | "do", key) => self.push_line(*line, &format!("{key}: {value}")),
                _ => self.push_line(*line, row),
            }
        }
        if let Some((line, rule)) = rule {
            self.push_line(line, &format!("rule: {rule}"));
        }
        if fence.kind == "do" {
            // Old buttons stayed on their screen while the world kept running.
            self.push_line(fence.line, "until: 2s");
            self.push_line(fence.line, "over: 2s");
        }
        Ok(())
    }

    /// Appends the links of the last screen.
    fn push_next_links(&mut self, lang: &str) {
        let lang = Lang::of_id(lang).unwrap_or_default();
        let [map, lab] = ["link-to-map", "link-to-lab"].map(|id| MESSAGES.text(lang, id));
        let line = self.lines.last().copied().unwrap_or_default();
        for row in ["", "```doors", "to: map", &format!("label: {map}")] {
            self.push_line(line, row);
        }
        for row in ["to: lab", &format!("label: {lab}"), "```"] {
            self.push_line(line, row);
        }
    }

    /// The old `plan.txt`, followed by rows for each screen.
    fn plan(&self, plan: &str) -> String {
        // In the old format, any `#` began a comment.
        let rows = plan.lines().map(|line| line.split('#').next().unwrap_or_default());
        let mut rows: Vec<String> = rows.map(str::to_owned).collect();
        rows.push(OPEN.to_owned());
        for (at, screen) in self.screens.iter().enumerate() {
            rows.push(format!("screen {}", screen.id));
            rows.extend((at == 0).then(|| LAYERS.to_owned()));
            let until = screen.until.as_deref().unwrap_or(DEFAULT_DURATION);
            rows.extend((at > 0).then(|| format!("until {until}")));
            rows.extend(screen.point.iter().map(|port| format!("point {port}")));
        }
        rows.join("\n")
    }
}

/// Validates a predicate, with a special message for removed fields.
fn validate_predicate(line: usize, text: &str) -> Result<String, LineError> {
    if let Some((name, detail)) = REMOVED_FIELDS.iter().find(|(name, _)| text.contains(name)) {
        return Err(LineError::at(line, Cause::RemovedField { name, advice: detail }));
    }
    super::validate_predicate(text).map_err(|detail| LineError::at(line, detail))
}

/// Replaces links to removed glossary terms with their text.
fn unlink_unknown_terms(text: &str) -> String {
    let mut rest = text;
    let mut output = String::new();
    while let Some((before, after)) = rest.split_once("](term:") {
        let (id, tail) = after.split_once(')').unwrap_or((after, ""));
        match before.rsplit_once('[') {
            Some((before, label)) if glossary::term(id).is_none() => {
                output.push_str(&format!("{before}{label}"));
            }
            _ => output.push_str(&format!("{before}](term:{id})")),
        }
        rest = tail;
    }
    output + rest
}

/// Plays the lesson, and replaces each stop that is never reached with a fixed time. Its event may
/// already have happened before an earlier stop.
fn replace_unreachable_stops(mut lesson: Lesson) -> Result<Lesson, PlayerError> {
    let mut player = Player::open(lesson.clone().into())?;
    for screen in 1..lesson.screens.len() {
        let before = player.clone();
        finish_screen(&mut player)?;
        if !player.current_stop().is_reached {
            lesson.screens[screen].plan.segment.until = Until::parse(DEFAULT_DURATION).ok();
            player = before;
            player.translate(lesson.clone().into());
            finish_screen(&mut player)?;
        }
    }
    Ok(lesson)
}

/// Answers the quiz, presses every button, and goes to the next screen.
fn finish_screen(player: &mut Player) -> Result<(), PlayerError> {
    if let StopContent::Asked(_) = player.current_stop().content {
        player.press(&Press::Answer(0))?;
    }
    for button in 0..player.screen(player.current_stop()).buttons.len() {
        player.press(&Press::Button(button, Vec::new()))?;
    }
    player.press(&Press::Next)
}
