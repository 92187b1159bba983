//! Uneven load: an application that reads many keys, and the data and costs that go with it.
//!
//! | line | what it does |
//! | --- | --- |
//! | `load fill 1000 [name key:%d] [size 8]` | sets `key:0` to `key:999` at once, on their masters |
//! | `load fill-set fans 10000` | adds that many members to a set |
//! | `load cost 1000us 50us`, `load cost off` | the time of a command, and of each element that it returns or frees |
//! | `load start [OPTIONS]` | starts the application, which is always named `load` |
//! | `load set OPTIONS` | changes options while it runs |
//! | `load write 80` | sets all copies of the hot key |
//!
//! | option, with its default | meaning |
//! | --- | --- |
//! | `rate 200` | reads a second |
//! | `keys 1000`, `name key:%d` | the ordinary keys, which it reads in turn; `{shop}:%d` shares a hash tag |
//! | `hot sale`, `share 0` | the hot key, which it creates if necessary, and its percentage of the reads |
//! | `copies 1` | with more, it writes `sale:0`, `sale:1` and so on, and reads them in turn |
//! | `cache off` | how long it keeps the hot key's value, such as `5s` |
//! | `from masters` | or `replicas`, or `both` |
//! | `big off` | a set that it reads whole, once a second |

mod application;
mod counts;
mod fill;
mod operation;
mod options;
mod view;

pub use counts::{ReadCounts, ServerReads, WAIT_HISTORY_MS, WAIT_STEP_MS, WaitSample};
pub use fill::FILLED_BYTES_MAX;
pub use operation::LoadOperation;
pub use options::{LoadOption, LoadSource};
pub use view::{HotCopy, LoadView};

use super::{AppKind, Application, Context, Input};
use crate::sim::{
    command_cost::CommandCost,
    world_state::{State, Turn},
};
use application::LoadApp;

/// The name of the application. A world has only one, which bounds the total rate.
pub const NAME: &str = "load";

/// The result of a [`LoadOperation`]. Single reads are counted, and not recorded.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LoadEvent {
    /// Keys, or members of a set, were written.
    Filled {
        /// How many the masters accepted.
        written: u64,
        /// How many were rejected, or had no running master.
        failed: u64,
    },
    /// Nothing was written, because the run would exceed [`FILLED_BYTES_MAX`].
    FillRefused,
}

/// The load of a world.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct LoadState {
    pub cost: CommandCost,
    /// The estimated memory of all that was filled in.
    filled_bytes: u64,
    app: Option<LoadApp>,
}

impl Application for LoadState {
    fn of(state: &mut State) -> &mut Self {
        &mut state.load
    }

    fn handle(&mut self, cx: &mut Context<'_, '_>, input: Input) {
        let Some(app) = &mut self.app else { return };
        match input {
            Input::Response(response) => app.on_response(cx.now(), response),
            Input::Timer(_) => app.tick(cx),
            Input::Resumed => app.counter.restart(cx.now()),
            Input::Paused | Input::Stopped => app.counter.clear_last_second(),
            Input::Push { .. } | Input::Disconnected { .. } => {}
        }
    }
}

impl Turn<'_> {
    pub(in crate::sim) fn apply_load(&mut self, op: &LoadOperation) {
        match op {
            LoadOperation::Fill { count, name, size } => self.fill_keys(*count, name, *size),
            LoadOperation::FillSet { key, members } => self.fill_set(key, *members),
            &LoadOperation::Cost { command_us, element_us } => {
                self.state.load.cost = CommandCost { command_us, element_us };
            }
            LoadOperation::Start(options) => {
                let Some(id) = self.start_application(NAME, AppKind::Load) else { return };
                self.with_application(id, |state: &mut LoadState, cx| {
                    let app = state.app.insert(LoadApp::default());
                    app.configure(cx, options);
                    app.tick(cx);
                });
            }
            LoadOperation::Set(options) => self.with_load(|app, cx| app.configure(cx, options)),
            LoadOperation::Write(value) => self.with_load(|app, cx| app.write(cx, *value)),
        }
    }

    fn with_load(&mut self, change: impl FnOnce(&mut LoadApp, &mut Context<'_, '_>)) {
        let Some(id) = self.find_application(NAME, AppKind::Load) else { return };
        self.with_application(id, |state: &mut LoadState, cx| {
            if let Some(app) = &mut state.app {
                change(app, cx);
            }
        });
    }
}
