//! The layers of the stage that a lesson shows.

use slotscope_core::time::Instant;
use slotscope_tutorial::{Layer, ReaderClient, Stop, StopContent};

use super::{LessonState, Settings};
use crate::scene::Staging;

impl LessonState {
    /// The layers of the Lab. `has_task` says whether this lesson has set a task there.
    pub(super) fn lab_staging(&self, has_task: bool) -> Staging {
        // The Lab keeps showing versions after a lesson about them.
        let player = self.player.as_ref().filter(|_| has_task);
        let mut screens = player.into_iter().flat_map(|player| &player.lesson().screens);
        let is_shown = screens.any(|screen| screen.plan.show.contains(&Layer::Version));
        let also = if is_shown { vec![Layer::Version] } else { Vec::new() };
        Staging { extra_layers: also, since: Instant::NEVER, ..Staging::default() }
    }

    /// The layers and highlights of the shown stop, or of the animation towards the next one.
    pub(super) fn staging(&self, settings: &Settings) -> Staging {
        let Some((player, shown)) = self.player.as_ref().zip(self.stop()) else {
            let layers = vec![Layer::Nodes, Layer::Owners, Layer::Copies, Layer::App];
            return Staging { layers: Some(layers), since: Instant::NEVER, ..Staging::default() };
        };
        // The layers of an answer would give it away, so they wait for the end of the animation.
        // Votes and lost writes are the exception: they only show what has just happened, and would
        // be missed otherwise.
        let target = self.transition.as_ref().and_then(|motion| player.stops().get(motion.stop));
        let stop = target.unwrap_or(shown);
        let is_animating = target.is_some();
        let reveals_answer = is_animating && matches!(stop.content, StopContent::Answered { .. });
        let drawn = if reveals_answer { shown } else { stop };
        let mut layers: Vec<Layer> = player.layers(drawn).into_iter().cloned().collect();
        if reveals_answer {
            let happens = |layer: &&Layer| matches!(layer, Layer::Ballot | Layer::Lost);
            layers.extend(player.layers(stop).into_iter().filter(happens).cloned());
        }
        let asks =
            matches!(stop.content, StopContent::Asked(_)) || player.screen(stop).quizzes.is_empty();
        let is_apart = layers.iter().any(|layer| matches!(layer, Layer::Between(..)));
        Staging {
            layers: Some(layers),
            highlights: if is_animating { Vec::new() } else { player.highlights(stop).to_vec() },
            // A ring adds nothing when only two servers are shown.
            ringed: asks && !is_animating && !is_apart,
            since: stop.from,
            // The client's slot map changes only once the reply has arrived.
            client: self.animated_client(stop).or_else(|| {
                if shown.run == stop.run { shown.client.clone() } else { stop.client.clone() }
            }),
            hovered: self.hovered_port,
            sparse: settings.narrow || settings.is_projected(),
            is_test: player.is_test(stop),
            extra_layers: Vec::new(),
        }
    }

    /// Whether the shown screen continues a run that the previous screen had left.
    #[must_use]
    pub fn has_returned_to_run(&self) -> bool {
        let Some((player, stop)) = self.player.as_ref().zip(self.next_stop().or(self.stop()))
        else {
            return false;
        };
        let mut earlier = player.stops().iter().rev().filter(|other| other.screen < stop.screen);
        earlier.next().is_some_and(|last| last.run != stop.run)
            && earlier.any(|other| other.run == stop.run)
    }

    /// The state of the reader's client after the replies that have been animated so far.
    fn animated_client(&self, stop: &Stop) -> Option<ReaderClient> {
        let heard = self.transition.as_ref()?.last_reply()?;
        let mut learned = stop.client_history.iter().rev();
        learned.find(|(asked_at, _)| *asked_at <= heard).map(|(_, you)| you.clone())
    }
}
