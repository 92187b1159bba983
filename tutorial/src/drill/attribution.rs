//! Attributes effects to lines, by omitting each line alone and then together with its substitutes.
//!
//! A command that was sent twice makes no difference if either copy is omitted. So the search first
//! finds a set of redundant lines that can all be omitted together. If omitting another line
//! matters more once these are gone, it has substitutes among them. It then shares its effect with
//! the smallest group that shows this.
//!
//! Each replay takes a while, and a page must stay responsive. So the search is a function of the replays that
//! are known: it stops at the first one that is missing, and begins again when that has been played.

use std::collections::{BTreeMap, BTreeSet};

use super::{DrillSession, LineEffect, Outcome, Step, outcome::close_alert, session::SessionState};

/// The maximum number of replays in the search for substitutes, in addition to one per line.
const SEARCH_REPLAYS_MAX: usize = 40;

/// Entries of a run that are left out.
type Omitted = BTreeSet<usize>;

/// The run without some of its lines.
#[derive(Clone, Debug)]
struct Replay {
    effect: LineEffect,
    /// Lines that change the cluster only in this replay, such as a second `start` of the same
    /// server.
    activated: Vec<usize>,
}

/// The replays of one run.
#[derive(Clone, Debug, Default)]
pub(super) struct Attribution {
    replays: BTreeMap<Omitted, Replay>,
    /// The replay that is needed next; `None` when all effects are final.
    next: Option<Omitted>,
}

impl Attribution {
    pub(super) fn new(session: &DrillSession) -> Self {
        let next = session.checkpoints.last().map(|(entry, _)| Omitted::from([*entry]));
        Self { replays: BTreeMap::new(), next }
    }

    pub(super) const fn is_done(&self) -> bool {
        self.next.is_none()
    }

    /// Runs the next replay, and returns the effects known so far, in line order.
    pub(super) fn advance(&mut self, session: &DrillSession, actual: &Outcome) -> Vec<LineEffect> {
        if let Some(omitted) = self.next.take() {
            let (outcome, activated) = replay_without(session, actual, &omitted);
            let effect =
                LineEffect::compare(omitted.first().copied().unwrap_or_default(), actual, &outcome);
            self.replays.insert(omitted, Replay { effect, activated });
        }
        let mut effects = BTreeMap::new();
        let missing = self.search(session, &mut effects).err();
        self.next =
            missing.filter(|_| self.replays.len() < session.checkpoints.len() + SEARCH_REPLAYS_MAX);
        effects.into_values().collect()
    }

    fn without(&self, omitted: &Omitted) -> Result<&Replay, Omitted> {
        self.replays.get(omitted).ok_or_else(|| omitted.clone())
    }

    /// Fills in the effects. Stops at the first missing replay, and returns it as the error.
    fn search(
        &self,
        session: &DrillSession,
        effects: &mut BTreeMap<usize, LineEffect>,
    ) -> Result<(), Omitted> {
        let changes: Vec<usize> = session.checkpoints.iter().map(|(entry, _)| *entry).collect();
        let (mut redundant, mut candidates) = (Omitted::new(), Omitted::new());
        // The last line comes first: its replay is the shortest.
        for entry in changes.iter().rev() {
            let Replay { effect, activated } = self.without(&[*entry].into())?;
            effects.insert(*entry, effect.clone());
            redundant.extend(activated);
            candidates.extend(effect.is_negligible().then_some(*entry));
        }
        // A third `start` only acts when the first two are gone.
        let repeats = session.entries().iter().enumerate().filter(|(_, entry)| {
            !entry.is_change
                && redundant.iter().any(|index| session.entries()[*index].step == entry.step)
        });
        redundant.extend(repeats.map(|(n, _)| n).collect::<Vec<_>>());
        let redundant = self.with_redundant(redundant, &candidates)?;
        if redundant.is_empty() {
            return Ok(());
        }
        for entry in changes.into_iter().filter(|entry| !redundant.contains(entry)) {
            let Some(group) = self.group_of(entry, &redundant)? else { continue };
            let effect = &self.without(&group)?.effect;
            for member in &group {
                let others = group.iter().filter(|other| *other != member);
                let substitutes = others.map(|other| session.entries()[*other].at).collect();
                effects
                    .insert(*member, LineEffect { entry: *member, substitutes, ..effect.clone() });
            }
        }
        Ok(())
    }

    /// `redundant`, and as many of the candidates as the run can do without at the same time.
    fn with_redundant(
        &self,
        mut redundant: Omitted,
        candidates: &Omitted,
    ) -> Result<Omitted, Omitted> {
        let all = &redundant | candidates;
        if candidates.is_empty() || self.without(&all)?.effect.is_negligible() {
            return Ok(all);
        }
        for entry in candidates.iter().rev() {
            redundant.insert(*entry);
            if !self.without(&redundant)?.effect.is_negligible() {
                redundant.remove(entry);
            }
        }
        Ok(redundant)
    }

    /// A line and its substitutes; `None` if it has none.
    fn group_of(&self, entry: usize, redundant: &Omitted) -> Result<Option<Omitted>, Omitted> {
        let alone = &self.without(&[entry].into())?.effect;
        let costs_more = |group: &Omitted| {
            let effect = &self.without(group)?.effect;
            Ok::<_, Omitted>(
                !effect.is_negligible() && (alone.is_negligible() || effect.differs_from(alone)),
            )
        };
        let mut group = redundant | &Omitted::from([entry]);
        if !costs_more(&group)? {
            return Ok(None);
        }
        let joint = &self.without(&group)?.effect;
        for other in redundant {
            group.remove(other);
            if !costs_more(&group)? || self.without(&group)?.effect.differs_from(joint) {
                group.insert(*other);
            }
        }
        Ok(Some(group))
    }
}

/// Replays the run without these lines, and the others at their original times. Also returns the
/// lines that change the cluster only in this replay.
pub(super) fn replay_without(
    session: &DrillSession,
    actual: &Outcome,
    omitted: &Omitted,
) -> (Outcome, Vec<usize>) {
    let start = session.checkpoints.iter().rfind(|(entry, _)| Some(entry) <= omitted.first());
    let (first, state) = start.map_or((0, &session.initial), |(entry, state)| (*entry, state));
    let (mut state, mut activated) = (SessionState::clone(state), Vec::new());
    for (n, entry) in session.entries().iter().enumerate().skip(first) {
        state.drill_world.advance_to(entry.at);
        if matches!(entry.step, Step::Line(_)) && !omitted.contains(&n) {
            let changes = state.drill_world.changes;
            state.execute(&entry.step);
            activated
                .extend((state.drill_world.changes > changes && !entry.is_change).then_some(n));
        }
    }
    state.drill_world.advance_to(actual.closed_at);
    (close_alert(&mut state.drill_world, true), activated)
}
