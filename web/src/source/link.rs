//! Encodes a run (plan, journal and time) for the fragment of a URL.
//!
//! ```text
//! "1" base64url( check:4  len plan  time  { len action }…  { 0 len branch }… ) "." base64url( fingerprint:4 )
//! ```
//!
//! The last part is a fingerprint of the visible state. The same actions may have another result in
//! another version of the core, and the reader must be told.
//!
//! A branch is stored as the number of actions that it shares with the run, followed by its own
//! actions.
//!
//! The first character is the version of this layout. Version 2 stores an `Operation` in place of
//! each `Action`. It is written only if the run needs it, so that older pages open all other links.
//!
//! Lengths are varints, so that a link that was cut short still yields its plan and its first
//! actions.

use serde::{Deserialize, Serialize, de::DeserializeOwned};
use slotscope_core::{
    sim::{Action, Operation, Plan, TimedAction, TimedOperation},
    time::Instant,
};

use super::{app_counts::AppCounts, base64, picture::Picture};

const ACTIONS_VERSION: char = '1';
const OPERATIONS_VERSION: char = '2';
/// No run that a person made is longer than this; a longer text is not decoded.
const TEXT_MAX: usize = 64 * 1024;
/// The maximum number of nodes in a plan from a link.
const NODES_MAX: usize = 64;
/// The maximum number of applications in a plan from a link.
const CLIENTS_MAX: usize = 8;

/// The contents of a link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Run {
    /// The initial cluster.
    pub plan: Plan,
    /// The actions.
    pub journal: Vec<TimedOperation>,
    /// The moment to show.
    pub at: Instant,
    /// The result of [`fingerprint`] at that moment. The earliest links lack it.
    #[serde(skip)]
    pub fingerprint: Option<u32>,
    /// The other branches.
    #[serde(skip)]
    pub branches: Vec<LinkedBranch>,
}

/// Another branch of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkedBranch {
    /// Its plan, if that differs from the run's.
    pub plan: Option<Plan>,
    /// All of its actions, including the shared ones.
    pub journal: Vec<TimedOperation>,
    /// The time at which it forked.
    pub forked_at: Instant,
    /// The moment at which it was left.
    pub left_at: Instant,
}

/// An encoded branch: its plan, the number of shared actions, its own actions, and the times at
/// which it forked and was left.
type EncodedBranch<Entry> = (Option<Plan>, u32, Vec<Entry>, u64, u64);

/// The result of decoding a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DecodedLink {
    /// The complete run.
    Complete(Run),
    /// The link was truncated or edited. This is the readable part.
    Partial(Run),
    /// The link was made by another version of the page.
    OtherVersion(char),
    /// Nothing can be read.
    Damaged,
}

/// Encodes a run.
#[must_use]
pub fn encode(run: &Run) -> String {
    let mut entries = run.journal.iter().chain(run.branches.iter().flat_map(|it| &it.journal));
    if entries.all(|entry| entry.operation.as_action().is_some()) {
        encode_as(ACTIONS_VERSION, run, |journal| {
            journal.iter().filter_map(TimedOperation::to_action).collect()
        })
    } else {
        encode_as(OPERATIONS_VERSION, run, <[_]>::to_vec)
    }
}

fn encode_as<Entry: Serialize>(
    version: char,
    run: &Run,
    entries: fn(&[TimedOperation]) -> Vec<Entry>,
) -> String {
    let mut body = Vec::new();
    put_section(&mut body, &run.plan);
    put_varint(&mut body, run.at.as_micros());
    for entry in entries(&run.journal) {
        put_section(&mut body, &entry);
    }
    for other in &run.branches {
        let shared = run.journal.iter().zip(&other.journal).take_while(|(a, b)| a == b).count();
        let own = entries(&other.journal[shared..]);
        let shared = u32::try_from(shared).unwrap_or(0);
        let (forked_at, left_at) = (other.forked_at.as_micros(), other.left_at.as_micros());
        body.push(0);
        put_section(&mut body, &(&other.plan, shared, own, forked_at, left_at));
    }
    let mut bytes = checksum(&body).to_be_bytes().to_vec();
    bytes.append(&mut body);
    let mut text = String::from(version);
    text.push_str(&base64::encode(&bytes));
    if let Some(seen) = run.fingerprint {
        text.push('.');
        text.push_str(&base64::encode(&seen.to_be_bytes()));
    }
    text
}

/// A fingerprint of the visible state: which nodes run, their masters, epochs and slots, and the
/// applications' counters. The world's digest is not suitable, because it also changes with code
/// changes that do not affect the run.
#[must_use]
pub fn fingerprint(picture: &Picture) -> u32 {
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
    let AppCounts { double_holders, stale_reads, missed_messages } = picture.app_counts;
    facts.extend([double_holders, stale_reads, missed_messages].into_iter().flatten());
    checksum(&facts.into_iter().flat_map(u64::to_be_bytes).collect::<Vec<u8>>())
}

/// Decodes the output of [`encode`], as far as it is intact.
#[must_use]
pub fn decode(text: &str) -> DecodedLink {
    let mut chars = text.chars();
    match chars.next() {
        Some(ACTIONS_VERSION) => decode_as::<TimedAction>(chars.as_str()),
        Some(OPERATIONS_VERSION) => decode_as::<TimedOperation>(chars.as_str()),
        Some(other) if other.is_ascii_alphanumeric() => DecodedLink::OtherVersion(other),
        Some(_) | None => DecodedLink::Damaged,
    }
}

/// Decodes the text after the version.
fn decode_as<Entry: DeserializeOwned + Into<TimedOperation>>(text: &str) -> DecodedLink {
    if text.len() >= TEXT_MAX {
        return DecodedLink::Damaged;
    }
    let (text, seen) = text.split_once('.').unwrap_or((text, ""));
    let seen = base64::decode_prefix(seen).0.try_into().ok().map(u32::from_be_bytes);
    let (bytes, clean) = base64::decode_prefix(text);
    let Some((sum, body)) = bytes.split_first_chunk::<4>() else { return DecodedLink::Damaged };
    let mut rest = body;
    let Some(plan) = take_section::<Plan>(&mut rest).filter(is_valid_plan) else {
        return DecodedLink::Damaged;
    };
    let nodes = plan.nodes.len();
    let mut is_complete = clean && checksum(body) == u32::from_be_bytes(*sum);
    let at = take_varint(&mut rest).unwrap_or_else(|| {
        is_complete = false;
        0
    });
    let mut journal: Vec<TimedOperation> = Vec::new();
    while !rest.is_empty() && rest[0] != 0 {
        let last = journal.last().map_or(Instant::ZERO, |a| a.at);
        match take_section::<Entry>(&mut rest).map(Entry::into) {
            Some(entry)
                if entry.at >= last && is_valid(&entry.operation, host_count(nodes, &journal)) =>
            {
                journal.push(entry);
            }
            Some(_) | None => {
                is_complete = false;
                break;
            }
        }
    }
    let machines = host_count(nodes, &journal);
    let mut others = Vec::new();
    while is_complete && !rest.is_empty() {
        rest = &rest[1..];
        match take_section::<EncodedBranch<Entry>>(&mut rest)
            .and_then(|packed| decode_branch(&journal, packed, machines))
        {
            Some(other) => others.push(other),
            None => is_complete = false,
        }
    }
    // Limit the time, because simulating a distant one would hang the page.
    let end = journal.last().map_or(Instant::ZERO, |a| a.at).plus_ms(600_000);
    let run = Run {
        plan,
        journal,
        at: Instant::from_micros(at).min(end),
        fingerprint: seen,
        branches: others,
    };
    if is_complete { DecodedLink::Complete(run) } else { DecodedLink::Partial(run) }
}

/// The number of hosts after these actions.
fn host_count(planned: usize, journal: &[TimedOperation]) -> usize {
    let added = journal
        .iter()
        .filter(|entry| matches!(entry.operation, Operation::Action(Action::Add(_))))
        .count();
    planned + added
}

fn decode_branch(
    run: &[TimedOperation],
    packed: EncodedBranch<impl Into<TimedOperation>>,
    machines: usize,
) -> Option<LinkedBranch> {
    let (plan, shared, own, forked_at, left_at) = packed;
    if !plan.as_ref().is_none_or(is_valid_plan) {
        return None;
    }
    let machines = plan.as_ref().map_or(machines, |plan| plan.nodes.len());
    let mut journal = run.get(..usize::try_from(shared).ok()?)?.to_vec();
    let own: Vec<TimedOperation> = own.into_iter().map(Into::into).collect();
    let machines = host_count(machines, &own);
    let known = own.iter().all(|entry| is_valid(&entry.operation, machines));
    journal.extend(own);
    let in_order = journal.windows(2).all(|pair| pair[0].at <= pair[1].at);
    let end = journal.last().map_or(Instant::ZERO, |a| a.at).plus_ms(600_000);
    let left_at = Instant::from_micros(left_at).min(end);
    (known && in_order).then_some(LinkedBranch {
        plan,
        journal,
        forked_at: Instant::from_micros(forked_at),
        left_at,
    })
}

/// FNV-1a. It detects accidental edits, and is not a security measure.
fn checksum(bytes: &[u8]) -> u32 {
    bytes.iter().fold(0x811C_9DC5, |sum, b| (sum ^ u32::from(*b)).wrapping_mul(0x0100_0193))
}

fn is_valid_plan(plan: &Plan) -> bool {
    let known = |m: u16| usize::from(m) < plan.nodes.len();
    (1..=NODES_MAX).contains(&plan.nodes.len())
        && plan.clients.len() <= CLIENTS_MAX
        && plan.clients.iter().all(|c| c.every_us >= 1000 && c.keys > 0)
        && plan.nodes.iter().all(|n| n.master.is_none_or(|m| known(m.0)))
}

fn is_valid(operation: &Operation, nodes: usize) -> bool {
    let is_within_limits = match operation.as_action() {
        Some(Action::App(app) | Action::AppWith(app, _) | Action::PlainApp(app, _)) => {
            app.client.every_us >= 1000 && app.client.keys > 0
        }
        _ => operation.validate().is_ok(),
    };
    is_within_limits && operation.hosts().iter().all(|host| usize::from(host.0) < nodes)
}

fn put_section<T: Serialize>(body: &mut Vec<u8>, value: &T) {
    // Plain data in memory always serialises.
    let bytes = postcard::to_allocvec(value).unwrap_or_default();
    put_varint(body, bytes.len() as u64);
    body.extend_from_slice(&bytes);
}

fn take_section<T: DeserializeOwned>(rest: &mut &[u8]) -> Option<T> {
    let len = usize::try_from(take_varint(rest)?).ok()?;
    let (bytes, after) = rest.split_at_checked(len)?;
    let (value, left) = postcard::take_from_bytes(bytes).ok()?;
    *rest = after;
    left.is_empty().then_some(value)
}

fn put_varint(to: &mut Vec<u8>, mut n: u64) {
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
    use slotscope_core::sim::{HostIdx, NodePlan, Runs, apps::AppOperation};

    use super::*;

    fn run() -> Run {
        let mut plan = Plan::cluster(42, 3, 1);
        plan.config.push(("cluster-require-full-coverage".into(), "no".into()));
        let at = |ms, action| TimedOperation::new(Instant::from_millis(ms), action);
        Run {
            plan,
            journal: vec![
                at(1500, Action::Kill(HostIdx(2))),
                at(9000, Action::Restart(HostIdx(2))),
                at(9500, Action::Partition(vec![vec![HostIdx(0), HostIdx(3)]])),
            ],
            at: Instant::from_millis(12_431),
            fingerprint: None,
            branches: Vec::new(),
        }
    }

    #[test]
    fn a_link_holds_the_whole_run_and_is_short() {
        let text = encode(&run());
        assert_eq!(decode(&text), DecodedLink::Complete(run()));
        assert!(text.len() < 400, "{} characters", text.len());
    }

    /// Links from before sentinels still open. They stored a `bool` for cluster membership in place
    /// of `Runs`.
    #[test]
    fn runs_is_encoded_like_the_former_bool() {
        for (was_member, runs) in [(false, Runs::Stranger), (true, Runs::Member)] {
            let node = NodePlan { port: 7003, slots: Vec::new(), master: Some(HostIdx(0)), runs };
            let before = (node.port, &node.slots, node.master, was_member);
            assert_eq!(postcard::to_allocvec(&node), postcard::to_allocvec(&before));
        }
    }

    /// Links are kept in bookmarks and articles. A change to `Plan` or `Action` that breaks this
    /// test needs a new format version, and a decoder for the old one.
    #[test]
    fn a_link_of_the_first_version_opens() {
        const LINK: &str = "1VvmTV3UqBtg2AQDUKgAB2TYB1SqqVQAB2jYBq1X_fwAB2zYAAQAB3DYAAQEB3TYAAQIBAhR\
            jbHVzdGVyLW5vZGUtdGltZW91dAQ1MDAwHWNsdXN0ZXItcmVxdWlyZS1mdWxsLWNvdmVyYWdlAm5v6Af0AwGgjQZ\
            k6AeY3fYFBeDGWwACBsCopQQBAgng6sMEBgECAAMFmN32BRY";
        let mut run = run();
        // This was the last variant of `Action`, so inserting one before it changes the encoding.
        run.journal.push(TimedOperation::new(run.at, Action::Interrupt));
        assert_eq!(encode(&run), LINK);
        assert_eq!(decode(LINK), DecodedLink::Complete(run.clone()));
        run.fingerprint = Some(7);
        assert_eq!(decode(&format!("{LINK}.AAAABw")), DecodedLink::Complete(run));
    }

    /// The sample has every kind of operation, because links store the positions of their fields.
    #[test]
    fn a_link_of_the_second_version_opens() {
        let (lines, link) = include_str!("link-version-2.txt").split_once("\n\n").unwrap();
        let link: String = link.lines().collect();
        let mut run = run();
        for line in lines.lines() {
            let args: Vec<&str> = line.split(' ').collect();
            let operations = Operation::parse(&args, &[7000, 7001, 7002]).expect(line);
            run.journal.extend(operations.into_iter().map(|it| TimedOperation::new(run.at, it)));
        }
        assert_eq!(encode(&run), link);
        assert_eq!(decode(&link), DecodedLink::Complete(run));
    }

    #[test]
    fn an_operation_is_validated_in_the_run_and_in_a_branch() {
        for (operation, is_valid) in [
            (AppOperation::Pause { app: "A".into(), ms: Some(1000) }, true),
            (AppOperation::Pause { app: "A".into(), ms: Some(u64::MAX) }, false),
            (AppOperation::Stop { app: "A".repeat(1000) }, false),
            (AppOperation::Place { app: "A".into(), beside: HostIdx(6) }, false),
        ] {
            let (mut own, at) = (run(), run().at);
            own.journal.push(TimedOperation::new(at, Operation::App(operation)));
            let journal = own.journal.clone();
            let branches = vec![LinkedBranch { plan: None, journal, forked_at: at, left_at: at }];
            for linked in [own, Run { branches, ..run() }] {
                let decoded = decode(&encode(&linked));
                let expected = if is_valid {
                    DecodedLink::Complete(linked)
                } else {
                    DecodedLink::Partial(run())
                };
                assert_eq!(decoded, expected);
            }
        }
    }

    #[test]
    fn a_link_holds_other_branches() {
        let mut run = run();
        let mut journal = run.journal[..1].to_vec();
        let add = TimedOperation::new(Instant::from_millis(4000), Action::Add(7006));
        journal.push(add);
        let at = Instant::from_millis;
        run.branches = vec![
            LinkedBranch { plan: None, journal, forked_at: at(3000), left_at: at(8000) },
            LinkedBranch {
                plan: Some(Plan::cluster(3, 2, 1)),
                journal: Vec::new(),
                forked_at: at(1000),
                left_at: at(1000),
            },
        ];
        assert_eq!(decode(&encode(&run)), DecodedLink::Complete(run));
    }

    /// A truncated link decodes to a prefix of the run, never to a different run.
    #[test]
    fn a_link_that_was_cut_short_yields_its_beginning() {
        let whole = run();
        let text = encode(&whole);
        let mut best = None;
        for cut in 0..text.len() {
            match decode(&text[..cut]) {
                DecodedLink::Damaged => assert_eq!(best, None),
                DecodedLink::Partial(part) => {
                    assert_eq!(part.plan, whole.plan);
                    assert!(whole.journal.starts_with(&part.journal));
                    best = best.max(Some(part.journal.len()));
                }
                other @ (DecodedLink::Complete(_) | DecodedLink::OtherVersion(_)) => {
                    panic!("{cut}: {other:?}")
                }
            }
        }
        assert_eq!(best, Some(2));
    }

    #[test]
    fn one_changed_character_is_noticed() {
        let text = encode(&run());
        for place in 1..text.len() {
            let mut bytes = text.clone().into_bytes();
            bytes[place] = if bytes[place] == b'A' { b'B' } else { b'A' };
            if bytes == text.as_bytes() {
                continue;
            }
            let changed = String::from_utf8(bytes).unwrap();
            // The last character may carry unused bits only.
            if place + 1 < text.len() {
                assert!(!matches!(decode(&changed), DecodedLink::Complete(_)), "{place}");
            }
        }
    }

    #[test]
    fn other_versions_are_distinguished_from_garbage() {
        assert_eq!(decode("9abc"), DecodedLink::OtherVersion('9'));
        assert_eq!(decode(""), DecodedLink::Damaged);
        assert_eq!(decode("1%%%"), DecodedLink::Damaged);
        assert_eq!(decode("1AAAA"), DecodedLink::Damaged);
        assert_eq!(decode("你好"), DecodedLink::Damaged);
    }
}
