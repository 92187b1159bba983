//! Tests that the diagram of a failover is complete and fits on one page.

use slotscope_core::sim::Action;

use super::*;
use crate::{
    i18n::{Lang, Messages},
    model::{Page, Settings},
    source::sim::{Sim, sized_lab_plan},
};

/// A page with a cluster of this size, whose third master was killed.
fn page(masters: u16, replicas: u16) -> Page {
    let mut page = Page::new(Settings::default(), 7).unwrap();
    let mut sim = Sim::new(sized_lab_plan(7, masters, replicas)).unwrap();
    sim.seek(Instant::from_millis(20_000));
    sim.act(Action::Kill(HostIdx(2)));
    sim.seek(Instant::from_millis(45_000));
    page.replace_run(sim);
    page
}

#[test]
fn a_diagram_spans_a_failover_from_cause_to_result() {
    let page = page(3, 1);
    let (from, to) = page.diagram_span();
    assert_eq!(from, Instant::from_millis(20_000));
    assert!(to < Instant::from_millis(35_000), "{to}");
    let hosts: Vec<HostIdx> = page.run.picture.all_hosts().collect();
    let diagram = SequenceDiagram::new(page.run.sim.history(), (from, to), &hosts);
    let has = |kind: MarkKind| diagram.events.iter().any(|m| m.mark.kind == kind);
    for kind in
        [MarkKind::Action, MarkKind::Pfail, MarkKind::Fail, MarkKind::Vote, MarkKind::Elected]
    {
        assert!(has(kind), "{kind:?} is missing");
    }
    let votes = diagram.hops.iter().filter(|hop| hop.kind == FlightKind::AuthAck);
    assert_eq!(votes.count(), 2);
    assert!(diagram.omitted_heartbeats > 50, "{}", diagram.omitted_heartbeats);
}

#[test]
fn every_run_fits_on_one_sheet() {
    for (masters, replicas) in [(3, 1), (8, 2)] {
        let mut page = page(masters, replicas);
        for lang in Lang::ALL {
            let svg = page.diagram(&Messages::new(lang));
            assert!(svg.contains("AUTH_ACK"), "{svg}");
            assert!(svg.contains(">7002<") && !svg.contains('⟨'), "{svg}");
            assert!(max_attribute(&svg, " y=") < 1000.0, "{masters} masters");
            // Dots stay on the lanes, even if some servers have none.
            assert!(max_attribute(&svg, " cx=") <= 480.0, "{masters} masters");
        }
        // The diagram of the whole run fits too.
        page.playback.zoom_s = 3600;
        let svg = page.diagram(&Messages::new(Lang::En));
        assert!(max_attribute(&svg, " y=") < 1000.0, "{masters} masters, all of the run");
    }
}

/// The largest number that an attribute has.
fn max_attribute(svg: &str, attribute: &str) -> f64 {
    let values = svg.split(attribute).skip(1).filter_map(|rest| rest.split('"').nth(1));
    values.filter_map(|value| value.parse().ok()).fold(0.0, f64::max)
}
