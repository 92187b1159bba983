//! The page's handle to a web worker that runs [`Job`]s. The other end is `web/job-worker.js`.
//!
//! `gloo-worker` hides the browser's `Worker` object, which is needed here to report a failed load or a crash, to
//! abort a running job, and to pass on the compiled module instead of fetching it again.

use std::{
    cell::{Cell, RefCell},
    collections::VecDeque,
    fmt,
    rc::Rc,
};

use gloo_events::EventListener;
use js_sys::{Array, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::MessageEvent;
use yew::Callback;

use super::UserFile;
use crate::worker::{Job, JobResult, WorkerError, decode_result, encode_job};

type ResponseCallback = Callback<Result<Vec<u8>, WorkerError>>;

/// A worker that starts with its first job, and again after a failure. It answers jobs in order.
///
/// Dropping it terminates the worker, and the callbacks of unfinished jobs are never called.
#[derive(Default)]
pub struct Worker(RefCell<Option<Connection>>);

impl Worker {
    /// Queues a job.
    pub fn send<J: Job>(&self, job: J, on_result: Callback<JobResult<J>>) {
        self.send_with_files(job, &[], on_result);
    }

    /// Queues a job that reads files.
    pub fn send_with_files<J: Job>(
        &self,
        job: J,
        files: &[UserFile],
        on_result: Callback<JobResult<J>>,
    ) {
        let on_response = Callback::from(move |response: Result<Vec<u8>, WorkerError>| {
            on_result.emit(response.and_then(|bytes| decode_result::<J>(&bytes)));
        });
        let posted = encode_job(job).and_then(|request| {
            self.post(&request, files, on_response.clone()).map_err(|_| WorkerError::Load)
        });
        if let Err(error) = posted {
            on_response.emit(Err(error));
        }
    }

    /// Aborts all jobs and frees the worker's memory. The next job starts a new worker.
    pub fn terminate(&self) {
        self.0.take();
    }

    fn post(
        &self,
        request: &[u8],
        files: &[UserFile],
        on_response: ResponseCallback,
    ) -> Result<(), JsValue> {
        let mut slot = self.0.borrow_mut();
        let healthy = slot.take().filter(|connection| !connection.shared.has_failed.get());
        let shared = &slot.insert(healthy.map_or_else(Connection::open, Ok)?).shared;
        let files: Array = files.iter().map(|file| &file.0).collect();
        shared.worker.post_message(&Array::of2(&Uint8Array::from(request), &files))?;
        shared.pending.borrow_mut().push_back(on_response);
        Ok(())
    }
}

impl fmt::Debug for Worker {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Worker").finish_non_exhaustive()
    }
}

/// A worker that has been started.
struct Connection {
    shared: Rc<Shared>,
    _listeners: [EventListener; 2],
}

/// The part of a connection that its event listeners use.
struct Shared {
    worker: web_sys::Worker,
    /// One callback for each unanswered job, oldest first.
    pending: RefCell<VecDeque<ResponseCallback>>,
    has_failed: Cell<bool>,
}

impl Connection {
    fn open() -> Result<Self, JsValue> {
        let worker = web_sys::Worker::new(&super::asset_url("job-worker.js"))?;
        worker.post_message(&wasm_bindgen::module())?;
        let shared =
            Rc::new(Shared { worker, pending: RefCell::default(), has_failed: Cell::new(false) });
        let listeners = ["message", "error"].map(|event_type| {
            let receiver = Rc::clone(&shared);
            EventListener::new(&shared.worker, event_type, move |event| receiver.receive(event))
        });
        Ok(Self { shared, _listeners: listeners })
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        self.shared.worker.terminate();
    }
}

impl Shared {
    fn receive(&self, event: &web_sys::Event) {
        let Some(message) = event.dyn_ref::<MessageEvent>() else {
            return self.fail(&WorkerError::Load);
        };
        match message.data().dyn_into::<Uint8Array>() {
            Ok(response) => {
                // The callback may send another job, so the borrow ends first.
                let callback = self.pending.borrow_mut().pop_front();
                if let Some(callback) = callback {
                    callback.emit(Ok(response.to_vec()));
                }
            }
            Err(text) => self.fail(&WorkerError::Crashed(text.as_string().unwrap_or_default())),
        }
    }

    /// After an exception the module's memory may be inconsistent, so all queued jobs fail too.
    fn fail(&self, error: &WorkerError) {
        self.has_failed.set(true);
        self.worker.terminate();
        for callback in self.pending.take() {
            callback.emit(Err(error.clone()));
        }
    }
}
