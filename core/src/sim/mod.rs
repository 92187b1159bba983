//! The world: machines, a network, disks, clients and faults in virtual time.
//!
//! A run is a [`Plan`] and a journal of [`Operation`]s; the same two give the same run, bit for bit,
//! natively and in wasm. Checkpoints (clones) make any past moment reachable.

mod act;
pub mod apps;
mod boot;
mod check;
mod command_cost;
mod commands;
mod conn;
mod counterfactual;
mod data;
mod digest;
mod disk;
mod event;
mod event_report;
pub mod faults;
mod forecast;
mod host;
mod image;
mod invariant;
mod journal;
mod master_discovery;
mod net;
mod operation;
mod operator;
mod operator_actions;
mod options;
mod pasted;
mod pending_actions;
mod plan;
mod queue;
mod record;
mod replicated_writes;
mod report;
mod script;
mod sentinel_check;
mod sentinel_plan;
mod settled;
mod sweep;
pub mod sync;
pub mod syntax;
mod terminal;
mod time_travel;
mod views;
mod workload;
mod workload_options;
mod world;
mod world_state;

pub use act::FaultEffect;
pub use check::{Losses, MARKS, name as reason_name};
pub use counterfactual::{Change, Counterfactual, Search};
pub use event::{Event, EventRecord};
pub use forecast::{ForecastTarget, Forecaster, Odds};
pub use host::WALL_START_MS;
pub use image::MASTER_NAME;
pub use invariant::{Invariant, InvariantState};
pub use operation::{Operation, TimedOperation};
pub use options::{OperationError, Unit};
pub use pasted::{machines, pasted, ports_and_names};
pub use plan::{
    Action, AppPlan, ClientPlan, HostIdx, Known, NetPlan, NodePlan, Plan, Runs, TimedAction,
};
pub use record::{ClientEvent, Flight, FlightKind, Record, What};
pub use report::Detail;
pub use script::{play, play_with};
pub use sweep::{SeedReport, moving_seed_run, seed_run, sweep, sweep_seed, watched_seed_run};
pub use terminal::Terminal;
pub use time_travel::Watch;
pub use views::{HostView, Ledger};
pub use workload_options::WorkloadOptions;
pub use world::{RunEnd, World};

// Names of earlier releases.
pub use self::{
    Counterfactual as Turned, FaultEffect as Care, ForecastTarget as Stake, Forecaster as Outlook,
    Invariant as Promise, InvariantState as Kept, WorkloadOptions as Habits,
};
