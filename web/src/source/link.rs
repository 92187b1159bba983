//! A run in a link: plan, journal and moment, packed for the fragment of an address.
//!
//! ```text
//! "1" base64url( check:4  len plan  time  { len action }…  { 0 len future }… ) "." base64url( seen:4 )
//! ```
//!
//! What was seen at that moment is in it as a number: the same actions may lead elsewhere in another
//! version of the core, and a reader who was sent there has to know.
//!
//! A future is told by how many actions it shares with the run, and those it has of its own.
//!
//! The first character is the version of this layout. Lengths are varints, so that a link that
//! was cut short still yields its plan and its first actions.

use serde::{Deserialize, Serialize};
use slotscope_core::{
    sim::{Action, HostIdx, Plan, TimedAction},
    time::Instant,
};

use super::{base64, picture::Picture};

const VERSION: char = '1';
/// No run that a person made is longer than this; a longer text is not decoded.
const TEXT_MAX: usize = 64 * 1024;
/// Machines of a plan that a page takes from a link.
const NODES_MAX: usize = 64;
/// Applications of a plan that a page takes from a link.
const CLIENTS_MAX: usize = 8;

/// A run as it stands in a link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Run {
    /// What it started from.
    pub plan: Plan,
    /// What was done.
    pub journal: Vec<TimedAction>,
    /// The moment to show.
    pub at: Instant,
    /// What was seen at that moment, by [`seen`]; the first links did not say.
    #[serde(skip)]
    pub seen: Option<u32>,
    /// Other futures of it.
    #[serde(skip)]
    pub others: Vec<Future>,
}

/// Another future of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Future {
    /// What it started from, if that is not what the run started from.
    pub plan: Option<Plan>,
    /// What was done in it, from the beginning.
    pub journal: Vec<TimedAction>,
    /// When it parted from the run.
    pub parted: Instant,
    /// The moment at which it was left.
    pub left_at: Instant,
}

/// A future as it is packed: its plan if it has its own, shared actions, those it has alone, two
/// moments.
type Packed = (Option<Plan>, u32, Vec<TimedAction>, u64, u64);

/// What could be read of a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Opened {
    /// All of it.
    Whole(Run),
    /// The end is missing or was changed: this much can be read.
    Partial(Run),
    /// The link was made by another version of the page.
    OtherVersion(char),
    /// Nothing can be read.
    Damaged,
}

/// Packs a run.
#[must_use]
pub fn pack(run: &Run) -> String {
    let mut body = Vec::new();
    section(&mut body, &run.plan);
    varint(&mut body, run.at.as_micros());
    for action in &run.journal {
        section(&mut body, action);
    }
    for other in &run.others {
        let shared = run.journal.iter().zip(&other.journal).take_while(|(a, b)| a == b).count();
        let own = other.journal[shared..].to_vec();
        let shared = u32::try_from(shared).unwrap_or(0);
        let (parted, left_at) = (other.parted.as_micros(), other.left_at.as_micros());
        body.push(0);
        section(&mut body, &(&other.plan, shared, own, parted, left_at));
    }
    let mut bytes = check(&body).to_be_bytes().to_vec();
    bytes.append(&mut body);
    let mut text = String::from(VERSION);
    text.push_str(&base64::encode(&bytes));
    if let Some(seen) = run.seen {
        text.push('.');
        text.push_str(&base64::encode(&seen.to_be_bytes()));
    }
    text
}

/// What a reader sees of a run, as a number: who runs, follows whom and owns how much, and what the
/// applications went through. The digest of the world would not do: it changes with the code also
/// where the run stays what it was.
#[must_use]
pub fn seen(picture: &Picture) -> u32 {
    let mut facts: Vec<u64> = Vec::new();
    for view in &picture.views {
        let Some(view) = view else {
            facts.push(0);
            continue;
        };
        let me = view.myself();
        let master =
            me.master.and_then(|id| picture.ids.get(&id)).map_or(0, |at| picture.port(*at));
        facts.extend([1 + u64::from(master), view.current_epoch.0]);
        facts.extend(me.slots.iter().flat_map(|(a, b)| [a, b]).map(|slot| u64::from(slot.get())));
    }
    for app in &picture.ledgers {
        facts.extend([app.sent, app.acked, app.errors, app.lost]);
    }
    check(&facts.into_iter().flat_map(u64::to_be_bytes).collect::<Vec<u8>>())
}

/// Unpacks what [`pack`] made, as far as it can be read.
#[must_use]
pub fn open(text: &str) -> Opened {
    let mut chars = text.chars();
    match chars.next() {
        Some(VERSION) => {}
        Some(other) if other.is_ascii_alphanumeric() => return Opened::OtherVersion(other),
        Some(_) | None => return Opened::Damaged,
    }
    if text.len() > TEXT_MAX {
        return Opened::Damaged;
    }
    let (text, seen) = chars.as_str().split_once('.').unwrap_or((chars.as_str(), ""));
    let seen = base64::decode_prefix(seen).0.try_into().ok().map(u32::from_be_bytes);
    let (bytes, clean) = base64::decode_prefix(text);
    let Some((sum, body)) = bytes.split_first_chunk::<4>() else { return Opened::Damaged };
    let mut rest = body;
    let Some(plan) = take::<Plan>(&mut rest).filter(fits) else { return Opened::Damaged };
    let nodes = plan.nodes.len();
    let mut whole = clean && check(body) == u32::from_be_bytes(*sum);
    let at = take_varint(&mut rest).unwrap_or_else(|| {
        whole = false;
        0
    });
    let mut journal: Vec<TimedAction> = Vec::new();
    while !rest.is_empty() && rest[0] != 0 {
        let last = journal.last().map_or(Instant::ZERO, |a| a.at);
        match take::<TimedAction>(&mut rest) {
            Some(action)
                if action.at >= last
                    && names_machines_below(&action, machines(nodes, &journal)) =>
            {
                journal.push(action);
            }
            Some(_) | None => {
                whole = false;
                break;
            }
        }
    }
    let machines = machines(nodes, &journal);
    let mut others = Vec::new();
    while whole && !rest.is_empty() {
        rest = &rest[1..];
        match take::<Packed>(&mut rest).and_then(|packed| future(&journal, packed, machines)) {
            Some(other) => others.push(other),
            None => whole = false,
        }
    }
    // A moment out of reach would keep the page busy for ever.
    let end = journal.last().map_or(Instant::ZERO, |a| a.at).plus_ms(600_000);
    let run = Run { plan, journal, at: Instant::from_micros(at).min(end), seen, others };
    if whole { Opened::Whole(run) } else { Opened::Partial(run) }
}

/// How many machines there are once these things were done.
fn machines(planned: usize, journal: &[TimedAction]) -> usize {
    let added = journal.iter().filter(|entry| matches!(entry.action, Action::Add(_))).count();
    planned + added
}

fn future(run: &[TimedAction], packed: Packed, machines: usize) -> Option<Future> {
    let (plan, shared, own, parted, left_at) = packed;
    if !plan.as_ref().is_none_or(fits) {
        return None;
    }
    let machines = plan.as_ref().map_or(machines, |plan| plan.nodes.len());
    let mut journal = run.get(..usize::try_from(shared).ok()?)?.to_vec();
    let added = own.iter().filter(|entry| matches!(entry.action, Action::Add(_))).count();
    let known = own.iter().all(|entry| names_machines_below(entry, machines + added));
    journal.extend(own);
    let in_order = journal.windows(2).all(|pair| pair[0].at <= pair[1].at);
    let end = journal.last().map_or(Instant::ZERO, |a| a.at).plus_ms(600_000);
    let left_at = Instant::from_micros(left_at).min(end);
    (known && in_order).then_some(Future {
        plan,
        journal,
        parted: Instant::from_micros(parted),
        left_at,
    })
}

/// FNV-1a: notices an edited link; it is no secret.
fn check(bytes: &[u8]) -> u32 {
    bytes.iter().fold(0x811C_9DC5, |sum, b| (sum ^ u32::from(*b)).wrapping_mul(0x0100_0193))
}

fn fits(plan: &Plan) -> bool {
    let known = |m: u16| usize::from(m) < plan.nodes.len();
    (1..=NODES_MAX).contains(&plan.nodes.len())
        && plan.clients.len() <= CLIENTS_MAX
        && plan.clients.iter().all(|c| c.every_us >= 1000 && c.keys > 0)
        && plan.nodes.iter().all(|n| n.master.is_none_or(|m| known(m.0)))
}

fn names_machines_below(timed: &TimedAction, nodes: usize) -> bool {
    let known = |h: &HostIdx| usize::from(h.0) < nodes;
    match &timed.action {
        Action::Kill(h)
        | Action::Restart(h)
        | Action::Freeze(h)
        | Action::Thaw(h)
        | Action::DiskFull(h, _)
        | Action::ClockStep(h, _)
        | Action::Command(h, _)
        | Action::Move(_, h)
        | Action::Remove(h)
        | Action::Leave(h, _, _) => known(h),
        Action::Cut(a, b)
        | Action::Join(a, b)
        | Action::Latency(a, b, _)
        | Action::Loss(a, b, _) => known(a) && known(b),
        Action::Partition(groups) => groups.iter().flatten().all(known),
        Action::App(app) => app.client.every_us >= 1000 && app.client.keys > 0,
        Action::AppWith(app, habits) => {
            app.client.every_us >= 1000 && app.client.keys > 0 && habits.beside.iter().all(known)
        }
        Action::PlainApp(app, knows) => {
            app.client.every_us >= 1000 && app.client.keys > 0 && knows.iter().all(known)
        }
        Action::Heal
        | Action::Fix
        | Action::Add(_)
        | Action::AppEnds(_)
        | Action::Manage(_)
        | Action::Type(_)
        | Action::Interrupt => true,
    }
}

fn section<T: Serialize>(body: &mut Vec<u8>, value: &T) {
    // Plain data in memory always serialises.
    let bytes = postcard::to_allocvec(value).unwrap_or_default();
    varint(body, bytes.len() as u64);
    body.extend_from_slice(&bytes);
}

fn take<T: for<'a> Deserialize<'a>>(rest: &mut &[u8]) -> Option<T> {
    let len = usize::try_from(take_varint(rest)?).ok()?;
    let (bytes, after) = rest.split_at_checked(len)?;
    let (value, left) = postcard::take_from_bytes(bytes).ok()?;
    *rest = after;
    left.is_empty().then_some(value)
}

fn varint(to: &mut Vec<u8>, mut n: u64) {
    while n >= 0x80 {
        to.push((n & 0x7F) as u8 | 0x80);
        n >>= 7;
    }
    to.push((n & 0x7F) as u8);
}

fn take_varint(rest: &mut &[u8]) -> Option<u64> {
    let mut n: u64 = 0;
    for shift in (0..64).step_by(7) {
        let (byte, after) = rest.split_first()?;
        *rest = after;
        n |= u64::from(byte & 0x7F) << shift;
        if byte & 0x80 == 0 {
            return Some(n);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use slotscope_core::sim::{NodePlan, Runs};

    use super::*;

    fn run() -> Run {
        let mut plan = Plan::cluster(42, 3, 1);
        plan.config.push(("cluster-require-full-coverage".into(), "no".into()));
        let at = |ms, action| TimedAction { at: Instant::from_millis(ms), action };
        Run {
            plan,
            journal: vec![
                at(1500, Action::Kill(HostIdx(2))),
                at(9000, Action::Restart(HostIdx(2))),
                at(9500, Action::Partition(vec![vec![HostIdx(0), HostIdx(3)]])),
            ],
            at: Instant::from_millis(12_431),
            seen: None,
            others: Vec::new(),
        }
    }

    #[test]
    fn a_link_holds_the_whole_run_and_is_short() {
        let text = pack(&run());
        assert_eq!(open(&text), Opened::Whole(run()));
        assert!(text.len() < 400, "{} characters", text.len());
    }

    /// Links made before there were sentinels still open: what a machine runs was a yes or no, whether
    /// it is a member of the cluster.
    #[test]
    fn what_a_machine_runs_is_stored_as_it_always_was() {
        for (was_member, runs) in [(false, Runs::Stranger), (true, Runs::Member)] {
            let node = NodePlan { port: 7003, slots: Vec::new(), master: Some(HostIdx(0)), runs };
            let before = (node.port, &node.slots, node.master, was_member);
            assert_eq!(postcard::to_allocvec(&node), postcard::to_allocvec(&before));
        }
    }

    /// People keep links, and articles do. A change of the plan or of an action that breaks this one needs
    /// another version of the layout, and a reader for this one.
    #[test]
    fn a_link_of_the_first_version_opens() {
        const KEPT: &str = "1VvmTV3UqBtg2AQDUKgAB2TYB1SqqVQAB2jYBq1X_fwAB2zYAAQAB3DYAAQEB3TYAAQIBAhR\
            jbHVzdGVyLW5vZGUtdGltZW91dAQ1MDAwHWNsdXN0ZXItcmVxdWlyZS1mdWxsLWNvdmVyYWdlAm5v6Af0AwGgjQZ\
            k6AeY3fYFBeDGWwACBsCopQQBAgng6sMEBgECAAMFmN32BRY";
        let mut run = run();
        // The last of all actions: none has come before it since.
        run.journal.push(TimedAction { at: run.at, action: Action::Interrupt });
        assert_eq!(pack(&run), KEPT);
        assert_eq!(open(KEPT), Opened::Whole(run.clone()));
        run.seen = Some(7);
        assert_eq!(open(&format!("{KEPT}.AAAABw")), Opened::Whole(run));
    }

    #[test]
    fn a_link_holds_other_futures() {
        let mut run = run();
        let mut journal = run.journal[..1].to_vec();
        let add = TimedAction { at: Instant::from_millis(4000), action: Action::Add(7006) };
        journal.push(add);
        let at = Instant::from_millis;
        run.others = vec![
            Future { plan: None, journal, parted: at(3000), left_at: at(8000) },
            Future {
                plan: Some(Plan::cluster(3, 2, 1)),
                journal: Vec::new(),
                parted: at(1000),
                left_at: at(1000),
            },
        ];
        assert_eq!(open(&pack(&run)), Opened::Whole(run));
    }

    /// However a link was cut, it is understood as less, never as something else.
    #[test]
    fn a_link_that_was_cut_short_yields_its_beginning() {
        let whole = run();
        let text = pack(&whole);
        let mut best = None;
        for cut in 0..text.len() {
            match open(&text[..cut]) {
                Opened::Damaged => assert_eq!(best, None),
                Opened::Partial(part) => {
                    assert_eq!(part.plan, whole.plan);
                    assert!(whole.journal.starts_with(&part.journal));
                    best = best.max(Some(part.journal.len()));
                }
                other @ (Opened::Whole(_) | Opened::OtherVersion(_)) => panic!("{cut}: {other:?}"),
            }
        }
        assert_eq!(best, Some(2));
    }

    #[test]
    fn one_changed_character_is_noticed() {
        let text = pack(&run());
        for place in 1..text.len() {
            let mut bytes = text.clone().into_bytes();
            bytes[place] = if bytes[place] == b'A' { b'B' } else { b'A' };
            if bytes == text.as_bytes() {
                continue;
            }
            let changed = String::from_utf8(bytes).unwrap();
            // The last character may carry unused bits only.
            if place + 1 < text.len() {
                assert!(!matches!(open(&changed), Opened::Whole(_)), "{place}");
            }
        }
    }

    #[test]
    fn other_versions_and_noise_are_told_apart() {
        assert_eq!(open("9abc"), Opened::OtherVersion('9'));
        assert_eq!(open(""), Opened::Damaged);
        assert_eq!(open("1%%%"), Opened::Damaged);
        assert_eq!(open("1AAAA"), Opened::Damaged);
        assert_eq!(open("你好"), Opened::Damaged);
    }
}
