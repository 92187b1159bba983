//! Drills in the page. They are a module of their own, in a worker: the first load has no room for them, and
//! one line may compute for seconds. The rules are in `slotscope_tutorial::drill`, the words in
//! `tutorial/drills/page.txt`, the looks in `style.css`.
//!
//! | file | what it answers |
//! | --- | --- |
//! | `worker` | what a wish of the page changes, and which screen follows |
//! | `runs` | how an address becomes a run, without playing again what was played |
//! | `progress` | what the browser remembers |
//! | `screens` | what the shelf, the incident and the debrief show; `tree` is what they are written with |
//! | `report` | what the pages of a class are told of a run |

mod progress;
pub mod report;
mod runs;
mod screens;
mod tree;
mod worker;

pub use runs::Runs;
pub use worker::WorkerState;
