//! Lines on a lesson screen without a task run on a copy of the cluster, so that the story stays true.

use slotscope_core::{
    sim::{TimedOperation, World},
    time::Instant,
};
use slotscope_tutorial::{Lang, LineRequest, TypedLine};

/// The copy of the run at one stop, with what the reader has done to it.
#[derive(Debug)]
pub(super) struct ScratchRun {
    /// The index of the stop.
    pub stop: usize,
    /// The next request, without its line and language.
    next: LineRequest,
    is_changed: bool,
}

impl ScratchRun {
    pub(super) fn new(stop: usize, world: &World) -> Self {
        let past = world.operations().iter().filter(|entry| entry.at <= world.now());
        let next = LineRequest {
            line: String::new(),
            lang: String::new(),
            is_first: true,
            plan: world.plan().clone(),
            journal: past.cloned().collect(),
            at: world.now().plus_ms(1),
        };
        Self { stop, next, is_changed: false }
    }

    pub(super) fn request(&self, line: String, lang: Lang) -> LineRequest {
        LineRequest { line, lang: lang.id().into(), ..self.next.clone() }
    }

    /// Adds the actions of a line. Returns true for the first line that changes the copy.
    pub(super) fn apply(&mut self, typed: TypedLine) -> bool {
        let start_us = self.next.at.as_micros();
        let after = |us| Instant::from_micros(start_us + us);
        let actions = typed.actions.into_iter();
        self.next
            .journal
            .extend(actions.map(|(us, action)| TimedOperation::new(after(us), action)));
        (self.next.at, self.next.is_first) = (after(typed.duration_us).plus_ms(1), false);
        // Every change takes time.
        typed.duration_us > 0 && !core::mem::replace(&mut self.is_changed, true)
    }
}
