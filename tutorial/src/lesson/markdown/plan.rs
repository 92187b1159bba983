//! `plan.txt`: the worlds of a lesson and its clock, the same in all languages.
//!
//! First the main world, then other worlds (`scene`), then the screens in the order of the lesson.
//! `docs/writing-lessons.md` says what each row does.

use slotscope_core::{sim::Plan, time::Instant};

use super::{Cause, Wrong, rows::stretch_row};
use crate::{
    action::{self, Act, Filled, Until, micros},
    lesson::clock::{Client, Clock, Highlight, Layer, Scene},
    world_rows,
};

/// What a `plan.txt` says.
pub(super) struct Script {
    /// The worlds; the first is the main run.
    pub(super) scenes: Vec<Scene>,
    /// The clocks of the screens, each with its id and its line.
    pub(super) clocks: Vec<(String, Clock, usize)>,
    /// Applications of the main world that have no slot map: other worlds have them, too.
    plain_apps: Vec<String>,
}

pub(super) fn parse(text: &str) -> Result<Script, Wrong> {
    let mut script =
        Script { scenes: vec![empty_scene()], clocks: Vec::new(), plain_apps: Vec::new() };
    for (line, text) in (1..).zip(text.lines()) {
        // A comment begins a line or follows a blank: `#` may stand in a key.
        let text = text.split(" #").next().unwrap_or_default().trim();
        if text.is_empty() || text.starts_with('#') {
            continue;
        }
        let words: Vec<&str> = text.split_whitespace().collect();
        script.row(text, &words, line).map_err(|what| Wrong::at(line, what))?;
    }
    if script.scenes[0].plan.nodes.is_empty() {
        return Err(Wrong::at(0, Cause::NoNodes));
    }
    Ok(script)
}

fn empty_scene() -> Scene {
    let plan = world_rows::empty();
    let open = Until::Passed(0);
    Scene { name: String::new(), is_test: false, plan, before: Vec::new(), open, you: None }
}

/// When the applications of a plan begin.
const APPS_START_MS: u64 = 3000;

impl Script {
    fn row(&mut self, text: &str, words: &[&str], line: usize) -> Result<(), Cause> {
        match words {
            ["scene", name, kinds @ ..]
                if kinds.iter().all(|kind| ["alone", "test"].contains(kind)) =>
            {
                if self.scenes.iter().any(|scene| scene.name == *name) {
                    return Err(Cause::DuplicateScene((*name).into()));
                }
                let name = (*name).to_owned();
                let is_test = kinds.contains(&"test");
                let mut scene = Scene { name, is_test, ..empty_scene() };
                if !kinds.contains(&"alone") {
                    scene.plan = self.scenes[0].plan.clone();
                    scene.you = self.scenes[0].you;
                    for line in &self.plain_apps {
                        put(&mut scene.before, Instant::from_millis(APPS_START_MS), line.clone());
                    }
                }
                self.scenes.push(scene);
                Ok(())
            }
            ["screen", id] => {
                if self.clocks.iter().any(|(known, ..)| known == id) {
                    return Err(Cause::DuplicateScreen((*id).into()));
                }
                self.clocks.push(((*id).to_owned(), Clock::default(), line));
                Ok(())
            }
            _ => {
                let rest = text.split_once(char::is_whitespace).map_or("", |(_, rest)| rest.trim());
                if self.clocks.is_empty() {
                    self.of_world(words, rest)
                } else {
                    self.of_screen(words, rest)
                }
            }
        }
    }

    fn of_world(&mut self, words: &[&str], rest: &str) -> Result<(), Cause> {
        let Some(scene) = self.scenes.last_mut() else { return Ok(()) };
        match words {
            ["at", time, ..] => {
                let at = micros(time).ok_or(Cause::InvalidTime)?;
                let line = rest[time.len()..].trim();
                check_act(line, &scene.plan)?;
                put(&mut scene.before, Instant::from_micros(u64::from(at)), line.into());
                Ok(())
            }
            ["client", .., "knows", _] => {
                let line = format!("app {}", words[1..].join(" "));
                check_act(&line, &scene.plan)?;
                put(&mut scene.before, Instant::from_millis(APPS_START_MS), line.clone());
                if self.scenes.len() == 1 {
                    self.plain_apps.push(line);
                }
                Ok(())
            }
            ["open", ..] => {
                scene.open = Until::parse(rest)?;
                Ok(())
            }
            ["you", port, map @ ..] if matches!(map, [] | ["map"]) => {
                let knows = port.parse().map_err(|_| Cause::InvalidSceneRow)?;
                scene.you = Some(Client { knows, map: !map.is_empty() });
                Ok(())
            }
            _ => world_rows::read(&mut scene.plan, words).ok_or(Cause::InvalidSceneRow),
        }
    }

    fn of_screen(&mut self, words: &[&str], rest: &str) -> Result<(), Cause> {
        let Some((_, clock, _)) = self.clocks.last_mut() else { return Ok(()) };
        let layers = || -> Result<Vec<Layer>, Cause> {
            let read =
                |text: &&str| Layer::read(text).ok_or_else(|| Cause::UnknownLayer((*text).into()));
            words[1..].iter().map(read).collect()
        };
        match words {
            ["in", name] => {
                if self.scenes.iter().all(|scene| scene.name != *name) {
                    return Err(Cause::UnknownScene((*name).into()));
                }
                clock.scene = Some((*name).to_owned());
            }
            ["was", gone @ ..] if !gone.is_empty() => {
                clock.was.extend(gone.iter().map(|id| (*id).to_owned()));
            }
            ["do", ..] => {
                check_act(rest, &everybody(&self.scenes))?;
                clock.acts.push(rest.into());
            }
            ["show", _, ..] => clock.show.extend(layers()?),
            ["hide", _, ..] => clock.hide.extend(layers()?),
            ["point", points @ ..] if !points.is_empty() => {
                let points: Option<Vec<Highlight>> =
                    points.iter().map(|p| Highlight::read(p)).collect();
                clock.point = points.ok_or(Cause::InvalidHighlight)?;
            }
            ["eyes", port] => clock.eyes = Some(port.parse().map_err(|_| Cause::InvalidPort)?),
            ["free"] => clock.free = true,
            ["runs"] => clock.runs = true,
            [key, ..] if stretch_row(&mut clock.stretch, key, rest)? => {}
            _ => return Err(Cause::InvalidScreenRow),
        }
        Ok(())
    }
}

/// Adds something that is done before a world opens, at its place in time.
fn put(before: &mut Vec<(Instant, String)>, at: Instant, line: String) {
    let place = before.partition_point(|(earlier, _)| *earlier <= at);
    before.insert(place, (at, line));
}

/// The servers of all scenes, to see whether an action names one of them.
pub(super) fn everybody(scenes: &[Scene]) -> Plan {
    let mut all = scenes[0].plan.clone();
    for node in scenes.iter().flat_map(|scene| &scene.plan.nodes) {
        if all.nodes.iter().all(|known| known.port != node.port) {
            all.nodes.push(node.clone());
        }
    }
    all
}

/// An action must be one of this plan.
pub(super) fn check_act(line: &str, plan: &Plan) -> Result<Act, Cause> {
    Ok(action::parse(line, plan, &Filled::new())?)
}
