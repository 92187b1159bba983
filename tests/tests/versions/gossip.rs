//! What heartbeats carry: forgotten nodes, and reports of failures.

use std::collections::BTreeSet;

use super::rig::{LONG, Rig, SHORT, compare};

#[derive(Debug, PartialEq)]
struct Spread {
    /// What a third master holds about the dead one, from a master with slots and one without.
    reports: String,
    /// Those two were a majority.
    failed: bool,
    /// A node that was not told has forgotten it.
    forgotten_elsewhere: bool,
    /// FORGET for a node that is forgotten already is no error.
    again_is_ok: bool,
}

/// Rows: "who can report a failure", "FORGET on one node".
#[test]
fn who_reports_a_failure_and_whether_forget_spreads() {
    let spread = |reports: &str, failed, spreads| Spread {
        reports: reports.into(),
        failed,
        forgotten_elsewhere: spreads,
        again_is_ok: spreads,
    };
    let expected = [spread(":2", true, false), spread(":2", true, true), spread(":1", false, true)];
    compare((3, &[None]), scenario, &expected);
}

fn scenario(rig: &mut Rig) -> (Spread, BTreeSet<String>) {
    let (watcher, dead, slotless) = (1, 2, 3);
    rig.order(watcher, &format!("CONFIG SET cluster-node-timeout {LONG}"));
    rig.servers[dead].kill();
    for n in [0, slotless] {
        rig.until("it is suspected", |rig| {
            rig.has_flag(n, dead, "fail?") || rig.has_flag(n, dead, "fail")
        });
    }
    // Gossip names a node that is FAIL only by chance, so the count may need a few heartbeats more.
    rig.await_gossip(slotless, 0);
    let failed = rig.has_flag(0, dead, "fail");
    let count = format!("CLUSTER COUNT-FAILURE-REPORTS {}", rig.ids[dead]);
    rig.await_gossip(slotless, watcher);
    rig.until("the reports arrive", |rig| {
        let reports = rig.ask(watcher, &count);
        reports == ":2" || (reports == ":1" && !failed)
    });
    let reports = rig.ask(watcher, &count);

    rig.timeout(SHORT);
    let forget = format!("CLUSTER FORGET {}", rig.ids[dead]);
    rig.order(0, &forget);
    rig.await_gossip(0, watcher);
    let forgotten_elsewhere = rig.sees(watcher, dead).is_none();
    let again_is_ok = rig.ask(0, &forget) == "+OK";
    (Spread { reports, failed, forgotten_elsewhere, again_is_ok }, BTreeSet::new())
}
