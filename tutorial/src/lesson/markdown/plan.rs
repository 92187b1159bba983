//! Parses `plan.txt`: the scenes of a lesson and the plan of each screen, shared by all languages.
//!
//! First the main world, then other worlds (`scene`), then the screens in the order of the lesson.
//! `docs/writing-lessons.md` says what each row does.

use slotscope_core::{sim::Plan, time::Instant};

use super::{Cause, LineError, rows::parse_segment_row};
use crate::{
    action::{self, Inputs, LessonAction, Until, micros},
    lesson::plan::{ClientSetup, Highlight, Layer, Scene, ScreenPlan},
    world_rows,
};

/// A parsed `plan.txt`.
pub(super) struct LessonPlan {
    /// The worlds; the first is the main run.
    pub(super) scenes: Vec<Scene>,
    /// The id, plan and line number of each screen.
    pub(super) screen_plans: Vec<(String, ScreenPlan, usize)>,
    /// Action lines that start the main scene's applications without a slot map. Other scenes
    /// inherit them.
    plain_apps: Vec<String>,
}

pub(super) fn parse(text: &str) -> Result<LessonPlan, LineError> {
    let mut lesson_plan = LessonPlan {
        scenes: vec![empty_scene()],
        screen_plans: Vec::new(),
        plain_apps: Vec::new(),
    };
    for (line, text) in (1..).zip(text.lines()) {
        // A comment begins a line or follows a space, because a key may contain `#`.
        let text = text.split(" #").next().unwrap_or_default().trim();
        if text.is_empty() || text.starts_with('#') {
            continue;
        }
        let args: Vec<&str> = text.split_whitespace().collect();
        lesson_plan.parse_row(text, &args, line).map_err(|cause| LineError::at(line, cause))?;
    }
    if lesson_plan.scenes[0].plan.nodes.is_empty() {
        return Err(LineError::at(0, Cause::NoNodes));
    }
    Ok(lesson_plan)
}

fn empty_scene() -> Scene {
    let plan = world_rows::empty_plan();
    let open = Until::ElapsedMs(0);
    Scene { name: String::new(), is_test: false, plan, setup: Vec::new(), open, client: None }
}

/// When the applications of a plan begin.
const APPS_START_MS: u64 = 3000;

impl LessonPlan {
    fn parse_row(&mut self, text: &str, args: &[&str], line: usize) -> Result<(), Cause> {
        match args {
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
                    scene.client = self.scenes[0].client;
                    for line in &self.plain_apps {
                        insert_by_time(
                            &mut scene.setup,
                            Instant::from_millis(APPS_START_MS),
                            line.clone(),
                        );
                    }
                }
                self.scenes.push(scene);
                Ok(())
            }
            ["screen", id] => {
                if self.screen_plans.iter().any(|(known, ..)| known == id) {
                    return Err(Cause::DuplicateScreen((*id).into()));
                }
                self.screen_plans.push(((*id).to_owned(), ScreenPlan::default(), line));
                Ok(())
            }
            _ => {
                let rest = text.split_once(char::is_whitespace).map_or("", |(_, rest)| rest.trim());
                if self.screen_plans.is_empty() {
                    self.parse_scene_row(args, rest)
                } else {
                    self.parse_screen_row(args, rest)
                }
            }
        }
    }

    fn parse_scene_row(&mut self, args: &[&str], rest: &str) -> Result<(), Cause> {
        let Some(scene) = self.scenes.last_mut() else { return Ok(()) };
        match args {
            ["at", time, ..] => {
                let at = micros(time).ok_or(Cause::InvalidTime)?;
                let line = rest[time.len()..].trim();
                validate_action(line, &scene.plan)?;
                insert_by_time(&mut scene.setup, Instant::from_micros(u64::from(at)), line.into());
                Ok(())
            }
            ["client", .., "knows", _] => {
                let line = format!("app {}", args[1..].join(" "));
                validate_action(&line, &scene.plan)?;
                insert_by_time(&mut scene.setup, Instant::from_millis(APPS_START_MS), line.clone());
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
                scene.client =
                    Some(ClientSetup { seed_port: knows, has_slot_map: !map.is_empty() });
                Ok(())
            }
            _ => world_rows::parse_row(&mut scene.plan, args).ok_or(Cause::InvalidSceneRow),
        }
    }

    fn parse_screen_row(&mut self, args: &[&str], rest: &str) -> Result<(), Cause> {
        let Some((_, screen_plan, _)) = self.screen_plans.last_mut() else { return Ok(()) };
        let layers = || -> Result<Vec<Layer>, Cause> {
            let parse_layer =
                |text: &&str| Layer::parse(text).ok_or_else(|| Cause::UnknownLayer((*text).into()));
            args[1..].iter().map(parse_layer).collect()
        };
        match args {
            ["in", name] => {
                if self.scenes.iter().all(|scene| scene.name != *name) {
                    return Err(Cause::UnknownScene((*name).into()));
                }
                screen_plan.scene = Some((*name).to_owned());
            }
            ["was", old_ids @ ..] if !old_ids.is_empty() => {
                screen_plan.former_ids.extend(old_ids.iter().map(|id| (*id).to_owned()));
            }
            ["do", ..] => {
                validate_action(rest, &merge_scenes(&self.scenes))?;
                screen_plan.actions.push(rest.into());
            }
            ["show", _, ..] => screen_plan.show.extend(layers()?),
            ["hide", _, ..] => screen_plan.hide.extend(layers()?),
            ["point", points @ ..] if !points.is_empty() => {
                let points: Option<Vec<Highlight>> =
                    points.iter().map(|p| Highlight::parse(p)).collect();
                screen_plan.highlights = points.ok_or(Cause::InvalidHighlight)?;
            }
            ["eyes", port] => {
                screen_plan.viewpoint = Some(port.parse().map_err(|_| Cause::InvalidPort)?);
            }
            ["free"] => screen_plan.is_free_play = true,
            ["free", "network"] => {
                (screen_plan.is_free_play, screen_plan.is_network_only) = (true, true);
            }
            ["runs"] => screen_plan.keeps_running = true,
            [key, ..] if parse_segment_row(&mut screen_plan.segment, key, rest)? => {}
            _ => return Err(Cause::InvalidScreenRow),
        }
        Ok(())
    }
}

/// Inserts a setup action, keeping the list sorted by time.
fn insert_by_time(before: &mut Vec<(Instant, String)>, at: Instant, line: String) {
    let index = before.partition_point(|(earlier, _)| *earlier <= at);
    before.insert(index, (at, line));
}

/// A plan with the servers of all scenes, for validating the ports in action lines.
pub(super) fn merge_scenes(scenes: &[Scene]) -> Plan {
    let mut all = scenes[0].plan.clone();
    for node in scenes.iter().flat_map(|scene| &scene.plan.nodes) {
        if all.nodes.iter().all(|known| known.port != node.port) {
            all.nodes.push(node.clone());
        }
    }
    all
}

/// Parses an action line that has no placeholders.
pub(super) fn validate_action(line: &str, plan: &Plan) -> Result<LessonAction, Cause> {
    Ok(action::parse(line, plan, &Inputs::new())?)
}
