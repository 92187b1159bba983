//! What does the stage show at a stop, what do the words point at, and through whose eyes?

use super::{Face, Player, Stop};
use crate::{Eyes, Layer, Point};

impl Player {
    /// What the stage shows at a stop.
    #[must_use]
    pub fn layers(&self, stop: &Stop) -> Vec<&Layer> {
        let mut layers: Vec<&Layer> = Vec::new();
        for (at, screen) in self.lesson.screens.iter().enumerate().take(stop.screen + 1) {
            layers.extend(&screen.clock.show);
            layers.retain(|layer| !screen.clock.hide.contains(layer));
            // What a second question shows comes with it: it is a situation of its own.
            let answered = match stop.face {
                Face::Answered { gate, .. } => gate + 1,
                Face::Told | Face::Asked(0) => 0,
                Face::Asked(gate) => gate + 1,
            };
            let told = if at < stop.screen { screen.gates.len().min(1) } else { answered };
            for gate in screen.gates.iter().take(told) {
                layers.retain(|layer| !gate.show.iter().any(|new| new.replaces(layer)));
                layers.extend(&gate.show);
            }
        }
        layers
    }

    /// What the words of a stop speak of.
    #[must_use]
    pub fn points(&self, stop: &Stop) -> &[Point] {
        let screen = self.screen(stop);
        match stop.face {
            Face::Answered { gate, .. } | Face::Asked(gate)
                if screen.gates.get(gate).is_some_and(|gate| !gate.point.is_empty())
                    && (gate > 0 || stop.face != Face::Asked(0)) =>
            {
                &screen.gates[gate].point
            }
            _ => &screen.clock.point,
        }
    }

    /// Through whose eyes a stop is seen: a port.
    #[must_use]
    pub fn eyes(&self, stop: &Stop) -> Option<u16> {
        let screen = self.screen(stop);
        match stop.face {
            Face::Answered { gate, .. } => match screen.gates.get(gate)?.eyes {
                Some(Eyes::Node(port)) => Some(port),
                Some(Eyes::All) => None,
                None => screen.clock.eyes,
            },
            Face::Told | Face::Asked(_) => screen.clock.eyes,
        }
    }
}
