//! What `worker.js` calls. On the host there is nothing to do: `cargo lab` builds it with the page.

fn main() {}

#[cfg(target_arch = "wasm32")]
mod door {
    use std::cell::RefCell;

    use slotscope_drills::{Runs, WorkerState, report as told};
    use slotscope_tutorial::drill::Practice;
    use wasm_bindgen::prelude::*;

    thread_local! {
        static DESK: RefCell<WorkerState> = RefCell::default();
        static PRACTICE: RefCell<Practice> = RefCell::default();
        static RUNS: RefCell<Runs> = RefCell::default();
    }

    /// Answers a request of the page.
    #[wasm_bindgen]
    pub fn serve(request: &[u8]) -> Result<Vec<u8>, String> {
        let request = postcard::from_bytes(request).map_err(|error| error.to_string())?;
        let reply = DESK.with_borrow_mut(|desk| desk.serve(&request));
        postcard::to_allocvec(&reply).map_err(|error| error.to_string())
    }

    /// Runs a line that was typed beside a lesson.
    #[wasm_bindgen]
    pub fn obey(attempt: &[u8]) -> Result<Vec<u8>, String> {
        let attempt = postcard::from_bytes(attempt).map_err(|error| error.to_string())?;
        let echo = PRACTICE.with_borrow_mut(|practice| practice.obey(attempt))?;
        postcard::to_allocvec(&echo).map_err(|error| error.to_string())
    }

    /// All drills, as JSON.
    #[wasm_bindgen]
    pub fn shelf(lang: &str) -> String {
        told::shelf(lang).to_string()
    }

    /// A run, as JSON.
    #[wasm_bindgen]
    pub fn report(run: &str, lang: &str) -> Result<String, String> {
        RUNS.with_borrow_mut(|runs| told::run(runs, run, lang)).map(|json| json.to_string())
    }

    /// What a line would answer after a run, as JSON.
    #[wasm_bindgen]
    pub fn peek(run: &str, line: &str, lang: &str) -> Result<String, String> {
        RUNS.with_borrow_mut(|runs| told::peek(runs, run, line, lang)).map(|json| json.to_string())
    }
}
