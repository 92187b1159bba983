//! Seeded tests of the servers' places and of the partition line, for clusters of any shape.

use slotscope_core::{
    rng::{Rng, Seed},
    sim::HostIdx,
};

use super::{
    Device, Frame, Layout, PartitionLine, Position, Rect, Staging,
    geometry::Point,
    layout::{Groups, REPLICA_SCALE, arrange},
};

/// The stages of common windows, with and without a terminal.
pub(super) fn frames() -> [Frame; 7] {
    [
        (Device::Desk, (848, 808)),
        (Device::Desk, (848, 480)),
        (Device::Desk, (688, 380)),
        (Device::Desk, (544, 460)),
        (Device::Phone, (390, 388)),
        (Device::Phone, (390, 320)),
        (Device::Projector, (768, 704)),
    ]
    .map(|(device, size)| Frame::new(device, Some(size), &Staging::default()))
}

fn groups(shard_sizes: &[usize], lone: usize) -> Groups {
    let mut hosts = (0..).map(HostIdx);
    let shards = shard_sizes.iter().map(|size| hosts.by_ref().take(*size).collect()).collect();
    Groups { shards, lone: hosts.take(lone).collect() }
}

/// Every even cluster of up to 30 servers, and random uneven ones.
fn clusters() -> Vec<Groups> {
    let even = (1..=30)
        .flat_map(|shards| (1..=30 / shards).map(move |size| groups(&vec![size; shards], 0)));
    let mut all: Vec<Groups> = even.chain((1..=30).map(|lone| groups(&[], lone))).collect();
    let mut rng = Rng::new(Seed([43; 16]));
    while all.len() < 600 {
        let largest = 1 + rng.index(7);
        let sizes: Vec<usize> = (0..=rng.index(12)).map(|_| 1 + rng.index(largest)).collect();
        let lone = rng.index(5);
        if sizes.iter().sum::<usize>() + lone <= 30 {
            all.push(groups(&sizes, lone));
        }
    }
    all
}

/// Lays out every cluster on every stage. A phone's stage grows as its style sheet lets it.
fn for_each_layout(mut check: impl FnMut(&Frame, &Groups, &Layout)) {
    for groups in clusters() {
        for mut frame in frames() {
            let needed = arrange(&frame, &groups).phone_height;
            if frame.device == Device::Phone && needed > frame.size.1 {
                let height = (0..u16::MAX).find(|height| f64::from(*height) >= needed).unwrap();
                frame = Frame::new(Device::Phone, Some((390, height)), &Staging::default());
            }
            check(&frame, &groups, &arrange(&frame, &groups));
        }
    }
}

fn square((x, y): Point, r: f64) -> Rect {
    Position { x, y, r }.bounds()
}

#[test]
fn up_to_thirty_servers_are_apart_inside_the_stage_and_large_enough_for_their_ports() {
    for_each_layout(|frame, groups, layout| {
        let context = || format!("{groups:?} on {:?}: {layout:?}", frame.size);
        assert_eq!(layout.places.len(), groups.shards.concat().len() + groups.lone.len());
        let replica = Position { r: layout.radius * REPLICA_SCALE, ..Position::default() };
        assert!(replica.fits_port(), "{}", context());
        // The squares include a failure ring.
        let squares: Vec<Rect> =
            layout.places.iter().map(|(_, at)| square(*at, layout.radius * 1.2)).collect();
        for (n, one) in squares.iter().enumerate() {
            assert!(one.area_outside(&frame.servers) < 0.01, "{}", context());
            assert!(squares[..n].iter().all(|other| other.overlap(one) == 0.0), "{}", context());
        }
    });
}

#[test]
fn four_shards_get_a_row_each() {
    let layout = arrange(&frames()[1], &groups(&[3; 4], 0));
    let rows: Vec<usize> = layout.places.chunk_by(|a, b| a.1.1 == b.1.1).map(<[_]>::len).collect();
    assert_eq!(rows, [3; 4]);
    assert!(layout.places.is_sorted_by(|a, b| a.1.1 <= b.1.1));
}

#[test]
fn adding_a_server_or_assigning_the_first_slots_moves_no_other_server() {
    for frame in frames() {
        for (before, after) in
            [(groups(&[2; 3], 0), groups(&[2; 3], 2)), (groups(&[], 6), groups(&[1; 3], 3))]
        {
            let after = arrange(&frame, &after).places;
            assert!(arrange(&frame, &before).places.iter().all(|place| after.contains(place)));
        }
    }
}

#[test]
fn an_outline_joins_servers_unless_another_is_between_them() {
    let [left, right, below] = [(0.0, 0.0), (200.0, 0.0), (0.0, 100.0)];
    let parts = super::group_outline(&[left, right, below], &[(100.0, 0.0)], 60.0);
    assert_eq!(parts, [(left, left), (left, below), (right, right), (below, below)]);
}

#[test]
fn a_line_separates_two_groups_and_touches_neither_a_server_nor_itself() {
    let mut rng = Rng::new(Seed([12; 16]));
    for_each_layout(|frame, _, layout| {
        let share = rng.below(1000);
        let servers: Vec<_> =
            layout.places.iter().map(|(_, at)| (*at, rng.chance(share))).collect();
        let is_inverted = servers.iter().any(|(upper, is_below)| {
            *is_below
                && servers
                    .iter()
                    .any(|(lower, is_below)| !is_below && lower.0 == upper.0 && lower.1 > upper.1)
        });
        let line = PartitionLine::new(frame, layout.radius, &servers);
        assert_eq!(line.is_none(), is_inverted, "{servers:?}");
        let Some(line) = line else { return };
        let context = || format!("{servers:?} on {:?}: {line:?}", frame.size);
        assert_eq!((line.points[0].0, line.points.last().unwrap().0), (0.0, frame.size.0));
        assert!(line.is_below((frame.centre.0, frame.app_row.0)), "{}", context());
        for (at, is_below) in &servers {
            assert_eq!(line.is_below(*at), *is_below, "{}", context());
            assert!(!line.crosses(&square(*at, layout.radius + 1.0)), "{}", context());
        }
        let parts: Vec<Rect> =
            line.segments().map(|(a, b)| Rect::between(a, b).grown(0.001)).collect();
        for (n, part) in parts.iter().enumerate().skip(1) {
            assert!(parts[..n - 1].iter().all(|other| other.overlap(part) == 0.0), "{}", context());
        }
    });
}
