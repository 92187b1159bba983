//! The layout that shows only two servers, and the position of a write between them.
//!
//! A sent write is first in the operating system's buffer, and then on the wire. That decides which
//! failures it survives, so both are drawn.

use slotscope_core::{
    sim::{Action, HostIdx, Record, What},
    time::Instant,
};

use super::{Frame, Layout, Scene};

/// Left, top, width, height.
pub type Rect = (f64, f64, f64, f64);

/// The maximum time between typing a write and replicating it.
const SEND_DELAY_MS: u64 = 1;

/// A machine: a server process, and the operating system that sends its data.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Machine {
    /// The server on the machine.
    pub host: HostIdx,
    /// The machine's outline.
    pub outline: Rect,
    /// The box of the operating system.
    pub system: Rect,
}

impl Machine {
    /// The position of a message in the operating system's buffer.
    #[must_use]
    pub fn outbox(&self) -> (f64, f64) {
        let (x, y, width, height) = self.system;
        (x + width / 2.0, y + height / 2.0)
    }
}

/// The layout of both machines.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TwoMachines {
    /// The sender of the data.
    pub from: Machine,
    /// The receiver.
    pub to: Machine,
    /// Whether the machines are drawn around the processes.
    pub has_machines: bool,
}

impl TwoMachines {
    /// Whether this server is one of the two.
    #[must_use]
    pub fn contains(&self, host: HostIdx) -> bool {
        host == self.from.host || host == self.to.host
    }

    /// The label of a message between the two servers.
    #[must_use]
    pub fn payload_label(&self, past: &[Record], ends: Ends, sent_at: Instant) -> Option<String> {
        payload_label(past, (self.from.host, self.to.host), ends, sent_at)
    }
}

/// A sender and a receiver.
pub type Ends = (HostIdx, HostIdx);

/// The label of a message between a master and its replica: the value of a write, or a tick for the
/// acknowledgement that WAIT needs. Heartbeats have none.
#[must_use]
pub fn payload_label(past: &[Record], pair: Ends, ends: Ends, sent_at: Instant) -> Option<String> {
    let upto = past.partition_point(|record| record.at <= sent_at);
    let mut typed = past[..upto].iter().rev().filter_map(|record| match &record.what {
        What::Did(Action::Command(host, args)) if *host == pair.0 => {
            Some((record.at, args.as_slice()))
        }
        _ => None,
    });
    let is = |word: &String, name: &str| word.eq_ignore_ascii_case(name);
    if ends == pair {
        let (at, args) = typed.next().filter(|(at, _)| at.plus_ms(SEND_DELAY_MS) >= sent_at)?;
        return match args {
            [set, _, value] if is(set, "SET") && at <= sent_at => Some(value.clone()),
            _ => None,
        };
    }
    let (waits_from, args) = typed.next().filter(|_| ends == (pair.1, pair.0))?;
    let mut since = past[..upto].iter().rev().take_while(|record| record.at >= waits_from);
    let is_over =
        since.any(|record| record.host == Some(pair.0) && matches!(record.what, What::Answer(_)));
    let waits = args.first().is_some_and(|word| is(word, "WAIT")) && !is_over;
    // A replica acknowledges only a write that it has received.
    let (written_at, _) = typed.next().filter(|_| waits)?;
    let write = past[..upto].iter().find_map(|record| match &record.what {
        What::Sent(flight) if record.at >= written_at && (flight.from, flight.to) == pair => {
            Some(flight)
        }
        _ => None,
    })?;
    let is_lost =
        |record: &Record| matches!(record.what, What::Lost { flight } if flight == write.id);
    let is_received = write.arrives_at <= sent_at && !past.iter().any(is_lost);
    is_received.then(|| "✓".into())
}

/// Places these two servers on the left and on the right.
pub fn arrange(scene: &mut Scene, (from, to): (u16, u16), has_machines: bool) {
    let hosts = (scene.by_port(from).map(|n| n.host), scene.by_port(to).map(|n| n.host));
    let (Some(from), Some(to)) = hosts else { return };
    let mut frame = scene.frame;
    let room = frame.servers;
    frame.master =
        frame.master.min((room.height - frame.font_size * 5.0) / 2.4).min(frame.size.0 / 13.5);
    frame.centre.1 = frame.centre.1.min(room.bottom() - frame.master * 1.4 - frame.font_size * 2.0);
    let (width, y) = (frame.size.0, frame.centre.1);
    let from = machine(&frame, from, |x, length| (x, length));
    let to = machine(&frame, to, |x, length| (width - x - length, length));
    let places =
        vec![(from.host, (process_x(&frame), y)), (to.host, (width - process_x(&frame), y))];
    scene.layout = Layout { places, radius: frame.master, ..Layout::default() };
    scene.two_machines = Some(TwoMachines { from, to, has_machines });
}

/// The x coordinate of the left process.
fn process_x(frame: &Frame) -> f64 {
    frame.size.0 * 0.02 + frame.master * 1.4
}

/// `side` maps the left edge and width of a part of the left machine to this machine's side.
fn machine(frame: &Frame, host: HostIdx, side: impl Fn(f64, f64) -> (f64, f64)) -> Machine {
    let (y, r) = (frame.centre.1, frame.master);
    let (left, inner) = (frame.size.0 * 0.02, process_x(frame) + r * 1.25);
    let system = frame.size.0 * 0.16;
    let place = |(x, width): (f64, f64), up: f64, down: f64| (x, y - up, width, up + down);
    Machine {
        host,
        outline: place(
            side(left, inner + system + r * 0.2 - left),
            r + frame.font_size * 2.6,
            r * 1.4 + frame.font_size * 2.0,
        ),
        system: place(side(inner, system), r * 0.85, r * 0.85),
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::sim::Action;

    use super::*;
    use crate::{
        scene::{Staging, layout_tests::frames},
        source::sim::{Sim, lab_plan},
    };

    /// Nothing of one machine touches the other, and there is room for the wire.
    #[test]
    fn the_wire_has_room() {
        let mut sim = Sim::new(lab_plan(7)).unwrap();
        let picture = sim.picture();
        for frame in &frames() {
            let mut scene =
                super::super::build(&picture, sim.history(), None, frame, &Staging::default());
            arrange(&mut scene, (7002, 7005), true);
            let machines = scene.two_machines.unwrap();
            let (left, right) = (machines.from.outline, machines.to.outline);
            let wire = right.0 - left.0 - left.2;
            assert!(left.0 >= 0.0 && wire > frame.size.0 * 0.1, "{wire}");
            assert!((right.0 + right.2 - (frame.size.0 - left.0)).abs() < 0.01);
            assert!(left.1 > 0.0 && left.1 + left.3 < frame.floor + 1.0, "{left:?}");
            let outbox = machines.from.outbox();
            assert!(outbox.0 > scene.layout.places[0].1.0 + scene.layout.radius);
        }
    }

    /// Of all replication messages, only the write gets a label.
    #[test]
    fn a_write_on_its_way_carries_its_value() {
        let mut sim = Sim::new(lab_plan(7)).unwrap();
        sim.advance(Instant::from_millis(6000), || true);
        sim.act(Action::Command(HostIdx(2), ["SET", "foo", "v2"].map(String::from).to_vec()));
        sim.advance(Instant::from_millis(6500), || true);
        let picture = sim.picture();
        let mut scene = super::super::build(
            &picture,
            sim.history(),
            None,
            &Frame::default(),
            &Staging::default(),
        );
        arrange(&mut scene, (7002, 7005), true);
        let machines = scene.two_machines.unwrap();
        let past = sim.history().until(picture.now);
        let hops = sim.history().hops_since(0).iter();
        let loads =
            hops.filter_map(|hop| machines.payload_label(past, (hop.from, hop.to), hop.sent_at));
        assert_eq!(loads.collect::<Vec<_>>(), ["v2"]);
    }
}
