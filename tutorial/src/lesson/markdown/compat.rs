//! Converts lessons in the format of the first release.
//!
//! Their texts were longer, and their world ran while one read; buttons (`see`) jumped to a moment of it.
//! Such a lesson is written anew here, line by line, and then read like any other: lists and tables become
//! paragraphs, and the moments become the stops of the world. What was meant for the page of that time, as
//! `demo` or `teaches`, is left out.
//!
//! Whoever has such a lesson and wants more of it writes it anew: `docs/writing-lessons.md`.

use super::{Cause, Fault, Wrong, front, parse as parse_today, plan};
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

/// Lessons of that time are in the last part of the course.
const PART: &str = "part: 4";
/// Their world began with the lesson; now it has been running for a while.
const OPEN: &str = "open 4s";
/// What cannot be asked any more, and what can.
const GONE: [(&str, &str); 1] =
    [("stale_reads", "an application no longer counts old answers: ask for `lost` or `errors`")];
/// While one read a text without a moment of its own, the world ran for a while.
const MEANWHILE: &str = "2s";
/// What their page showed.
const LAYERS: &str = "show nodes bus ruler owners copies app halo wait ballot lost";

/// Whether it is one: a lesson has had one sentence in place of its goals since.
pub(super) fn is_one(text: &str) -> bool {
    let head = front::split(text).map(|(front, ..)| front);
    head.is_ok_and(|front| front.lines().any(|line| line.starts_with("goal:")))
}

/// Reads it; `plan` is the text of its `plan.txt`.
pub(super) fn parse(text: &str, plan: &str) -> Result<Lesson, Fault> {
    let mut writer = Writer::default();
    writer.write(text)?;
    let plan = writer.plan(plan);
    let script = plan::parse(&plan).map_err(Fault::Plan)?;
    let lesson = parse_today(&writer.text, &script).map_err(|fault| match fault {
        Fault::Words(wrong) => {
            let line = writer.lines.get(wrong.line.wrapping_sub(1)).copied().unwrap_or_default();
            Fault::Words(Wrong { line, ..wrong })
        }
        Fault::Plan(wrong) => Fault::Plan(wrong),
    })?;
    with_its_stops(lesson).map_err(|what| Fault::Plan(Wrong::at(0, what)))
}

/// The lesson as one would write it today.
#[derive(Default)]
struct Writer {
    text: String,
    /// For each line of it, that of the original.
    lines: Vec<usize>,
    screens: Vec<Screen>,
}

/// What `plan.txt` has to say of a screen.
struct Screen {
    id: String,
    /// The moment at which it is read.
    until: Option<String>,
    /// The server that it speaks of.
    point: Option<String>,
}

/// A fenced block that is being read.
struct Fence<'a> {
    kind: &'a str,
    line: usize,
    rows: Vec<(usize, &'a str)>,
}

impl Writer {
    fn put(&mut self, line: usize, text: &str) {
        self.text.push_str(text);
        self.text.push('\n');
        self.lines.push(line);
    }

    /// A paragraph of its own.
    fn paragraph(&mut self, line: usize, text: &str) {
        self.put(line, text);
        self.put(line, "");
    }

    fn write(&mut self, text: &str) -> Result<(), Wrong> {
        let (front, body, first) = front::split(text)?;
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
            return Err(Wrong::at(open.line, Cause::UnterminatedBlock));
        }
        self.doors(lang.trim());
        Ok(())
    }

    fn front(&mut self, front: &str) {
        self.put(1, "---");
        let mut goals = Vec::new();
        for (line, text) in (2..).zip(front.lines()) {
            match text.split_once(':') {
                Some(("goal", goal)) => goals.push((line, goal.trim().replace('`', ""))),
                Some(("demo" | "needs" | "teaches", _)) => {}
                _ => self.put(line, text),
            }
        }
        let line = goals.first().map_or(1, |(line, _)| *line);
        let goals: Vec<String> = goals.into_iter().map(|(_, goal)| goal).collect();
        self.put(line, &format!("can: {}", goals.join(" ")));
        self.put(line, PART);
        self.put(line, "---");
    }

    /// A line between blocks.
    fn line(&mut self, line: usize, text: &str) {
        if let Some(title) = text.strip_prefix("## ") {
            let id = title.split_once("{#").and_then(|(_, id)| id.strip_suffix('}'));
            let id = id.unwrap_or_default().to_owned();
            self.screens.push(Screen { id, until: None, point: None });
            return self.put(line, &text.replace('`', ""));
        }
        let text = with_known_terms(text);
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
            self.put(line, &text);
        }
    }

    fn fence(&mut self, fence: &Fence<'_>) -> Result<(), Wrong> {
        let words = |text: &str| text.trim().to_owned();
        match fence.kind {
            "log" | "output" => {
                for (line, text) in fence.rows.iter().filter(|(_, text)| !text.trim().is_empty()) {
                    self.paragraph(*line, &format!("`` {} ``", text.trim()));
                }
            }
            "note" | "mistake" | "expert" => {
                let text: Vec<String> = fence.rows.iter().map(|(_, text)| words(text)).collect();
                self.paragraph(fence.line, &with_known_terms(&text.join(" ")));
            }
            "see" => {
                for (line, row) in &fence.rows {
                    let (key, value) = row.split_once(':').unwrap_or((row, ""));
                    let Some(screen) = self.screens.last_mut() else { continue };
                    let value = value.trim();
                    match key.trim() {
                        // What a person did has no moment of its own: it was done on this screen.
                        "event" if value.starts_with(char::is_uppercase) => {
                            let until = predicate(*line, &format!("T: saw {value}"))?;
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
                self.put(fence.line, &format!("```{}", fence.kind));
                self.rows(fence)?;
                self.put(fence.line, "```");
            }
        }
        Ok(())
    }

    /// The rows of a block that there still is.
    fn rows(&mut self, fence: &Fence<'_>) -> Result<(), Wrong> {
        let mut is_right = false;
        let mut rule = None;
        for (line, row) in &fence.rows {
            let (key, value) = row.split_once(':').unwrap_or((row, ""));
            let value = with_known_terms(value.trim());
            match (fence.kind, key.trim()) {
                ("gate", "at") => {
                    let until = predicate(*line, &value)?;
                    if let Some(screen) = self.screens.last_mut() {
                        screen.until = Some(until);
                    }
                }
                ("check", "clause") => {
                    self.put(*line, &format!("clause: {}", predicate(*line, &value)?));
                }
                ("check", "say") => {}
                ("check", "hint-where" | "hint-idea" | "hint-command") => {
                    self.put(*line, &format!("hint: {value}"));
                }
                ("do", "command") => self.put(*line, &format!("line: {value}")),
                ("gate", key @ ("right" | "choice")) => {
                    is_right = key == "right";
                    self.put(*line, &format!("{key}: {value}"));
                }
                ("gate", "why") if is_right => rule = Some((*line, value)),
                ("gate" | "check" | "do", key) => self.put(*line, &format!("{key}: {value}")),
                _ => self.put(*line, row),
            }
        }
        if let Some((line, rule)) = rule {
            self.put(line, &format!("rule: {rule}"));
        }
        if fence.kind == "do" {
            // It stayed where it was, and the world ran on.
            self.put(fence.line, "until: 2s");
            self.put(fence.line, "over: 2s");
        }
        Ok(())
    }

    /// Ways on from the last screen.
    fn doors(&mut self, lang: &str) {
        let lang = Lang::of_id(lang).unwrap_or_default();
        let [map, lab] = ["link-to-map", "link-to-lab"].map(|id| MESSAGES.text(lang, id));
        let line = self.lines.last().copied().unwrap_or_default();
        for row in ["", "```doors", "to: map", &format!("label: {map}")] {
            self.put(line, row);
        }
        for row in ["to: lab", &format!("label: {lab}"), "```"] {
            self.put(line, row);
        }
    }

    /// `plan.txt` with what it would say of the screens.
    fn plan(&self, plan: &str) -> String {
        // Then a comment began at any `#`.
        let rows = plan.lines().map(|line| line.split('#').next().unwrap_or_default());
        let mut rows: Vec<String> = rows.map(str::to_owned).collect();
        rows.push(OPEN.to_owned());
        for (at, screen) in self.screens.iter().enumerate() {
            rows.push(format!("screen {}", screen.id));
            rows.extend((at == 0).then(|| LAYERS.to_owned()));
            let until = screen.until.as_deref().unwrap_or(MEANWHILE);
            rows.extend((at > 0).then(|| format!("until {until}")));
            rows.extend(screen.point.iter().map(|port| format!("point {port}")));
        }
        rows.join("\n")
    }
}

/// A predicate, if it can still be asked.
fn predicate(line: usize, text: &str) -> Result<String, Wrong> {
    if let Some((name, what)) = GONE.iter().find(|(name, _)| text.contains(name)) {
        return Err(Wrong::at(line, Cause::RemovedField { name, advice: what }));
    }
    super::predicate(text).map_err(|what| Wrong::at(line, what))
}

/// The text without links to words that the glossary no longer has: the words stay.
fn with_known_terms(text: &str) -> String {
    let mut rest = text;
    let mut done = String::new();
    while let Some((before, after)) = rest.split_once("](term:") {
        let (id, behind) = after.split_once(')').unwrap_or((after, ""));
        match before.rsplit_once('[') {
            Some((before, words)) if glossary::term(id).is_none() => {
                done.push_str(&format!("{before}{words}"));
            }
            _ => done.push_str(&format!("{before}](term:{id})")),
        }
        rest = behind;
    }
    done + rest
}

/// Plays the lesson as a reader would, and lets go of stops that never come: what they name may have
/// happened on the way to an earlier one.
fn with_its_stops(mut lesson: Lesson) -> Result<Lesson, PlayerError> {
    let mut player = Player::open(lesson.clone().into())?;
    for screen in 1..lesson.screens.len() {
        let before = player.clone();
        go_on(&mut player)?;
        if !player.last().found {
            lesson.screens[screen].clock.stretch.until = Until::parse(MEANWHILE).ok();
            player = before;
            player.translate(lesson.clone().into());
            go_on(&mut player)?;
        }
    }
    Ok(lesson)
}

/// Does what there is to do, and turns the page.
fn go_on(player: &mut Player) -> Result<(), PlayerError> {
    if let StopContent::Asked(_) = player.last().face {
        player.press(&Press::Answer(0))?;
    }
    for deed in 0..player.screen(player.last()).deeds.len() {
        player.press(&Press::Deed(deed, Vec::new()))?;
    }
    player.press(&Press::On)
}
