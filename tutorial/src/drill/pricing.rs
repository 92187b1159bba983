//! Which lines are left out to price a line? First each one alone; then together with those that can replace it.
//!
//! A command that was sent twice makes no difference if either copy is left out. So the lines that the run can
//! do without, all at once, are found first. A line whose absence costs more once those are gone, too, has
//! stand-ins among them, and is priced together with the fewest that show it.
//!
//! Each replay takes a while, and a page must stay responsive. So the search is a function of the replays that
//! are known: it stops at the first one that is missing, and begins again when that has been played.

use std::collections::{BTreeMap, BTreeSet};

use super::{DrillSession, Outcome, Price, Step, aftermath::try_out, session::SessionState};

/// The search for stand-ins ends after so many replays, beside one for each line.
const SEARCH_REPLAYS_MAX: usize = 40;

/// Entries of a run that are left out.
type Omitted = BTreeSet<usize>;

/// The run without some of its lines.
#[derive(Clone, Debug)]
struct Replay {
    price: Price,
    /// Lines that changed nothing in the run, and do here: a second `start` of the same server.
    activated: Vec<usize>,
}

/// The replays of one run.
#[derive(Clone, Debug, Default)]
pub(super) struct Pricing {
    replays: BTreeMap<Omitted, Replay>,
    /// The replay that is needed next; `None` when all prices are final.
    next: Option<Omitted>,
}

impl Pricing {
    pub(super) fn new(session: &DrillSession) -> Self {
        let next = session.before.last().map(|(entry, _)| Omitted::from([*entry]));
        Self { replays: BTreeMap::new(), next }
    }

    pub(super) const fn is_done(&self) -> bool {
        self.next.is_none()
    }

    /// Plays one more replay. The prices that are known then, in the order of their lines.
    pub(super) fn advance(&mut self, session: &DrillSession, own: &Outcome) -> Vec<Price> {
        if let Some(omitted) = self.next.take() {
            let (outcome, activated) = replay_without(session, own, &omitted);
            let price = Price::of(omitted.first().copied().unwrap_or_default(), own, &outcome);
            self.replays.insert(omitted, Replay { price, activated });
        }
        let mut prices = BTreeMap::new();
        let missing = self.search(session, &mut prices).err();
        self.next =
            missing.filter(|_| self.replays.len() < session.before.len() + SEARCH_REPLAYS_MAX);
        prices.into_values().collect()
    }

    fn without(&self, omitted: &Omitted) -> Result<&Replay, Omitted> {
        self.replays.get(omitted).ok_or_else(|| omitted.clone())
    }

    /// Fills in the prices, up to the first replay that is missing.
    fn search(
        &self,
        session: &DrillSession,
        prices: &mut BTreeMap<usize, Price>,
    ) -> Result<(), Omitted> {
        let deeds: Vec<usize> = session.before.iter().map(|(entry, _)| *entry).collect();
        let (mut redundant, mut candidates) = (Omitted::new(), Omitted::new());
        // The last line comes first: its replay is the shortest.
        for entry in deeds.iter().rev() {
            let Replay { price, activated } = self.without(&[*entry].into())?;
            prices.insert(*entry, price.clone());
            redundant.extend(activated);
            candidates.extend(price.is_nothing().then_some(*entry));
        }
        // A third `start` only acts when the first two are gone.
        let repeats = session.entries().iter().enumerate().filter(|(_, entry)| {
            !entry.is_deed && redundant.iter().any(|it| session.entries()[*it].step == entry.step)
        });
        redundant.extend(repeats.map(|(n, _)| n).collect::<Vec<_>>());
        let redundant = self.with_redundant(redundant, &candidates)?;
        if redundant.is_empty() {
            return Ok(());
        }
        for entry in deeds.into_iter().filter(|entry| !redundant.contains(entry)) {
            let Some(group) = self.group_of(entry, &redundant)? else { continue };
            let price = &self.without(&group)?.price;
            for member in &group {
                let others = group.iter().filter(|other| *other != member);
                let stand_ins = others.map(|other| session.entries()[*other].at).collect();
                prices.insert(*member, Price { entry: *member, stand_ins, ..price.clone() });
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
        if candidates.is_empty() || self.without(&all)?.price.is_nothing() {
            return Ok(all);
        }
        for entry in candidates.iter().rev() {
            redundant.insert(*entry);
            if !self.without(&redundant)?.price.is_nothing() {
                redundant.remove(entry);
            }
        }
        Ok(redundant)
    }

    /// A line with its stand-ins; `None` if it has none.
    fn group_of(&self, entry: usize, redundant: &Omitted) -> Result<Option<Omitted>, Omitted> {
        let alone = &self.without(&[entry].into())?.price;
        let costs_more = |group: &Omitted| {
            let price = &self.without(group)?.price;
            Ok::<_, Omitted>(
                !price.is_nothing() && (alone.is_nothing() || price.differs_from(alone)),
            )
        };
        let mut group = redundant | &Omitted::from([entry]);
        if !costs_more(&group)? {
            return Ok(None);
        }
        let joint = &self.without(&group)?.price;
        for other in redundant {
            group.remove(other);
            if !costs_more(&group)? || self.without(&group)?.price.differs_from(joint) {
                group.insert(*other);
            }
        }
        Ok(Some(group))
    }
}

/// How the run ends without these lines, the others each at its time; and which of those act only now.
pub(super) fn replay_without(
    session: &DrillSession,
    own: &Outcome,
    omitted: &Omitted,
) -> (Outcome, Vec<usize>) {
    let start = session.before.iter().rfind(|(entry, _)| Some(entry) <= omitted.first());
    let (first, desk) = start.map_or((0, &session.first), |(entry, desk)| (*entry, desk));
    let (mut desk, mut activated) = (SessionState::clone(desk), Vec::new());
    for (n, entry) in session.entries().iter().enumerate().skip(first) {
        desk.drill_world.go_to(entry.at);
        if matches!(entry.step, Step::Line(_)) && !omitted.contains(&n) {
            let deeds = desk.drill_world.deeds;
            desk.take(&entry.step);
            activated.extend((desk.drill_world.deeds > deeds && !entry.is_deed).then_some(n));
        }
    }
    desk.drill_world.go_to(own.left_at);
    (try_out(&mut desk.drill_world, true), activated)
}
