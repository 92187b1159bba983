//! Named applications and resyncs in a simulated cluster, driven by the lines that a user types.

#![cfg(test)]

mod load;
mod lock;
mod operations;
mod pipeline;
mod reader;
mod subscriber;
mod sync;

use slotscope_core::sim::{Event, Operation, OperationError, Plan, World};

/// A world without the default application, three seconds after its start.
fn start(plan: Plan) -> World {
    let mut world = World::new(Plan { clients: Vec::new(), ..plan }).unwrap();
    run(&mut world, 3000);
    world
}

/// The masters 7000 to 7002 and their replicas 7003 to 7005, with a node timeout of 5 s.
fn cluster(seed: u64) -> World {
    start(Plan::cluster(seed, 3, 1))
}

fn parse(world: &World, line: &str) -> Result<Vec<Operation>, OperationError> {
    Operation::parse(&line.split_whitespace().collect::<Vec<_>>(), &world.ports())
}

/// Applies a line, and checks that its operations can be written and parsed again.
#[track_caller]
fn apply(world: &mut World, line: &str) {
    for operation in parse(world, line).expect(line) {
        if operation.as_action().is_none() {
            let written = operation.to_line(&world.ports());
            assert_eq!(parse(world, &written), Ok(vec![operation.clone()]), "{written}");
        }
        world.apply(operation).expect(line);
    }
}

fn run(world: &mut World, ms: u64) {
    world.seek(world.now().plus_ms(ms));
}

fn events(world: &World) -> impl Iterator<Item = &Event> {
    world.events(0).iter().map(|record| &record.event)
}

/// Checks that the plan and the operations give the same run again.
#[track_caller]
fn assert_replays(world: &World) {
    let mut again = World::new(world.plan().clone()).unwrap();
    again.schedule(world.operations());
    again.seek(world.now());
    assert_eq!(again.digest(), world.digest());
    assert_eq!(again.events(0), world.events(0));
}
