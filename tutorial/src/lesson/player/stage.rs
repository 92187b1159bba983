//! What the stage shows at a stop: its layers, its highlights and its viewpoint.

use super::{Player, Stop, StopContent};
use crate::{Highlight, Layer, Viewpoint};

impl Player {
    /// The layers that are visible at a stop.
    #[must_use]
    pub fn layers(&self, stop: &Stop) -> Vec<&Layer> {
        let mut layers: Vec<&Layer> = Vec::new();
        for (index, screen) in self.lesson.screens.iter().enumerate().take(stop.screen + 1) {
            if screen.plan.show.iter().chain(&screen.plan.hide).any(Layer::is_figure) {
                layers.retain(|layer| !layer.is_figure());
            }
            layers.extend(&screen.plan.show);
            layers.retain(|layer| !screen.plan.hide.contains(layer));
            // A second quiz is a new situation, so its layers appear with the question, not with
            // the result.
            let answered = match stop.content {
                StopContent::Answered { quiz, .. } => quiz + 1,
                StopContent::Told | StopContent::Asked(0) => 0,
                StopContent::Asked(quiz) => quiz + 1,
            };
            let visible = if index < stop.screen { screen.quizzes.len().min(1) } else { answered };
            for quiz in screen.quizzes.iter().take(visible) {
                layers.retain(|layer| !quiz.show.iter().any(|new| new.replaces(layer)));
                layers.extend(&quiz.show);
            }
        }
        layers
    }

    /// The highlights at a stop.
    #[must_use]
    pub fn highlights(&self, stop: &Stop) -> &[Highlight] {
        let screen = self.screen(stop);
        match stop.content {
            StopContent::Answered { quiz, .. } | StopContent::Asked(quiz)
                if screen.quizzes.get(quiz).is_some_and(|quiz| !quiz.highlights.is_empty())
                    && (quiz > 0 || stop.content != StopContent::Asked(0)) =>
            {
                &screen.quizzes[quiz].highlights
            }
            _ => &screen.plan.highlights,
        }
    }

    /// The port of the server whose view is shown at a stop.
    #[must_use]
    pub fn viewpoint(&self, stop: &Stop) -> Option<u16> {
        let screen = self.screen(stop);
        match stop.content {
            StopContent::Answered { quiz, .. } => match screen.quizzes.get(quiz)?.viewpoint {
                Some(Viewpoint::Node(port)) => Some(port),
                Some(Viewpoint::All) => None,
                None => screen.plan.viewpoint,
            },
            StopContent::Told | StopContent::Asked(_) => screen.plan.viewpoint,
        }
    }
}
