//! The lesson plans in `class/plans.toml`.

use std::sync::LazyLock;

use serde::Deserialize;

/// A sequence of lessons or drills that fills one class.
#[derive(Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct LessonPlan {
    /// The message id of the title.
    pub title: String,
    /// The steps, in order.
    pub steps: Vec<PlanStep>,
    /// Whether the plan also offers all other drills.
    #[serde(default)]
    pub lists_drills: bool,
}

/// One lesson, drill or Lab exercise of a plan.
#[derive(Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PlanStep {
    /// The URL fragment to open.
    pub target: String,
    /// How long the step takes.
    pub minutes: u32,
    /// The message id of the description.
    pub text: String,
}

impl LessonPlan {
    /// All plans, in display order.
    #[must_use]
    pub fn all() -> &'static [Self] {
        #[derive(Deserialize)]
        struct Table {
            plan: Vec<LessonPlan>,
        }
        static TABLE: LazyLock<Table> = LazyLock::new(|| {
            toml::from_str(include_str!("../../class/plans.toml"))
                .expect("a test parses plans.toml")
        });
        &TABLE.plan
    }

    /// The total duration.
    #[must_use]
    pub fn minutes(&self) -> u32 {
        self.steps.iter().map(|step| step.minutes).sum()
    }
}

#[cfg(test)]
mod tests {
    use std::{fs, path::Path};

    use super::*;
    use crate::{Lang, class::MESSAGES};

    fn has_folder(parent: &str, id: &str) -> bool {
        let mut entries = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(parent)).unwrap();
        entries.any(|entry| {
            entry.unwrap().file_name().to_string_lossy().starts_with(&format!("{id}-"))
        })
    }

    #[test]
    fn plans_take_as_long_as_their_titles_say() {
        for plan in LessonPlan::all() {
            let title = MESSAGES.text(Lang::En, &plan.title);
            assert!(title.contains(&format!("{} minutes", plan.minutes())), "{title}");
        }
    }

    #[test]
    fn every_step_has_a_text_and_an_existing_target() {
        for step in LessonPlan::all().iter().flat_map(|plan| &plan.steps) {
            let exists = match step.target.rsplit_once('/') {
                Some(("#/learn", id)) => has_folder("lessons", id),
                Some(("#/drills", id)) => has_folder("drills", id),
                _ => step.target == "#/lab",
            };
            assert!(exists && MESSAGES.contains(&step.text), "{step:?}");
        }
    }
}
