//! Named applications: programs that use the servers through a simulated client library.
//!
//! Each submodule is one kind of application. Its state holds all applications of that kind, by
//! `AppId`, and implements `Application`. An operation calls `Turn::start_application` or
//! `Turn::find_application`, and then `Turn::with_application` to get the state and a `Context`.
//! Through the context an application sends requests and sets timers. The results come back later,
//! each as an `Input`.
//!
//! The library keeps connections and a slot map for each application, and follows `MOVED` and
//! `ASK`. It never repeats a request that failed.

mod client;
mod connection;
mod context;
pub mod load;
pub mod lock;
mod operation;
pub mod pipeline;
pub mod reader;
mod request;
mod routing;
mod runtime;
pub mod subscriber;
mod view;

use alloc::vec::Vec;

pub use operation::{APPLICATIONS_MAX, AppEvent, AppOperation, AppRefusal};
pub use request::Failure;
pub use view::{AppKind, AppView};

pub(super) use self::{
    context::Context,
    operation::validate_name,
    request::{Request, Response, Target},
    runtime::{Applications, Due},
};
use super::{HostIdx, world_state::State};
use crate::client::Value;

/// A named application. A name keeps its ID when it is started again, so a world has at most
/// [`APPLICATIONS_MAX`] IDs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct AppId(pub u16);

/// The state and the behaviour of all applications of one kind.
pub(super) trait Application: Default {
    /// Where the world keeps this state.
    fn of(state: &mut State) -> &mut Self;

    /// Handles an input of the application `cx.id()`.
    fn handle(&mut self, cx: &mut Context<'_, '_>, input: Input);
}

/// What happens to an application.
#[derive(Clone, Debug)]
pub(super) enum Input {
    /// A request has ended. Each request ends exactly once, unless the application stops first.
    Response(Response),
    /// The timer with this tag is due.
    Timer(u64),
    /// A server sent a subscriber `message`, `smessage` or `pmessage`, or an unrequested
    /// `sunsubscribe`. That word is the first item.
    Push { server: HostIdx, items: Vec<Value> },
    /// An established connection for subscriptions was lost, or closed after a timeout.
    Disconnected { server: HostIdx },
    /// The application is paused. It gets no input but `Resumed` or `Stopped`, and sends nothing.
    Paused,
    /// The pause is over. The responses and timers that it delayed come next.
    Resumed,
    /// The application has ended, as if killed. Its requests and timers are dropped.
    Stopped,
}
