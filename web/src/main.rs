//! The two entry points of the WebAssembly module: `main` mounts the page, and `handleRequest` runs a job in a
//! web worker.

fn main() {
    // `main` also runs when a worker instantiates the module.
    #[cfg(target_arch = "wasm32")]
    if js_sys::Reflect::has(&js_sys::global(), &"document".into()) == Ok(true) {
        slotscope_web::start();
    }
    #[cfg(not(target_arch = "wasm32"))]
    println!("This is the page of Slotscope; `cargo lab` builds and serves it.");
}

#[cfg(target_arch = "wasm32")]
mod worker_entry {
    use std::cell::RefCell;

    use slotscope_web::worker::{Files, WorkerState};
    use wasm_bindgen::prelude::*;

    thread_local! {
        static STATE: RefCell<WorkerState> = RefCell::default();
    }

    #[wasm_bindgen]
    extern "C" {
        /// The result of `readInChunks` in `job-worker.js`.
        pub type JsFiles;
        #[wasm_bindgen(method, js_name = remaining)]
        fn js_remaining(this: &JsFiles) -> usize;
        #[wasm_bindgen(method, js_name = nextFile)]
        fn js_next_file(this: &JsFiles) -> Option<String>;
        #[wasm_bindgen(method, js_name = nextChunk)]
        fn js_next_chunk(this: &JsFiles) -> Option<Vec<u8>>;
    }

    impl Files for JsFiles {
        fn remaining(&self) -> usize {
            self.js_remaining()
        }

        fn next_file(&mut self) -> Option<String> {
            self.js_next_file()
        }

        fn next_chunk(&mut self) -> Option<Vec<u8>> {
            self.js_next_chunk()
        }
    }

    /// Runs an encoded job and returns its encoded result.
    #[wasm_bindgen(js_name = handleRequest)]
    pub fn handle_request(request: &[u8], mut files: JsFiles) -> Result<Vec<u8>, JsError> {
        Ok(STATE.with_borrow_mut(|state| state.handle(request, &mut files))?)
    }
}
