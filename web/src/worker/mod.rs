//! Jobs that can take seconds, and so run in a web worker: reading logs and playing drills.
//!
//! The worker is a second instance of the page's own module, so the encoding of jobs can change freely. Nothing
//! here needs a browser: `platform::Worker` carries the bytes. To add a job, implement [`Job`] and add it to
//! [`Request`].

pub mod drill;
pub mod explain;

use serde::{Deserialize, Serialize, de::DeserializeOwned};
use slotscope_tutorial::{LineRequest, drill::LessonShell};

use drill::{DrillError, report};

/// A request to the worker, with the type of its response.
pub trait Job: Into<Request> {
    /// The response.
    type Output: Serialize + DeserializeOwned + 'static;

    /// Does the work, inside the worker.
    ///
    /// # Errors
    /// Depends on the job.
    fn run(self, state: &mut WorkerState, files: &mut dyn Files) -> JobResult<Self>;
}

/// The result of the job `J`.
pub type JobResult<J> = Result<<J as Job>::Output, WorkerError>;

/// Defines [`Request`] with one variant for each job, and dispatches on it.
macro_rules! requests {
    ($($variant:ident($job:ty),)+) => {
        /// Any job, as it is sent to the worker.
        #[derive(Debug, Serialize, Deserialize)]
        pub enum Request {
            $(#[doc = concat!("See [`", stringify!($job), "`].")] $variant(Box<$job>),)+
        }

        $(impl From<$job> for Request {
            fn from(job: $job) -> Self {
                Self::$variant(Box::new(job))
            }
        })+

        impl Request {
            fn run(self, state: &mut WorkerState, files: &mut dyn Files) -> postcard::Result<Vec<u8>> {
                match self {
                    $(Self::$variant(job) => postcard::to_allocvec(&job.run(state, files)),)+
                }
            }
        }
    };
}

requests! {
    ExplainLogs(explain::ExplainLogs),
    PlayDrill(drill::PlayDrill),
    LessonLine(LineRequest),
    ListDrills(report::ListDrills),
    ReportRun(report::ReportRun),
    PreviewLine(report::PreviewLine),
}

/// Why a job has no result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum WorkerError {
    /// The browser could not fetch or start the worker's script.
    #[error("the worker did not load")]
    Load,
    /// The worker threw an exception, for example after a panic. Holds the browser's message.
    #[error("{0}")]
    Crashed(String),
    /// A job or its result could not be encoded or decoded.
    #[error("{0}")]
    Codec(postcard::Error),
    /// The worker is healthy, but could not play the drill or the line.
    #[error(transparent)]
    Drill(#[from] DrillError),
}

/// The files that come with a job. They are read in chunks, so none has to fit into memory.
pub trait Files {
    /// How many files have not been opened yet.
    fn remaining(&self) -> usize;
    /// Opens the next file and returns its name.
    fn next_file(&mut self) -> Option<String>;
    /// Reads from the open file; `None` at its end.
    fn next_chunk(&mut self) -> Option<Vec<u8>>;
}

/// The state that a worker keeps between jobs.
#[derive(Debug, Default)]
pub struct WorkerState {
    runs: drill::RunCache,
    drill_view: drill::ViewState,
    lesson_shell: LessonShell,
}

impl WorkerState {
    /// Runs a job from [`encode_job`], and returns bytes for [`decode_result`].
    ///
    /// # Errors
    /// The bytes are not a [`Request`].
    pub fn handle(
        &mut self,
        request: &[u8],
        files: &mut dyn Files,
    ) -> Result<Vec<u8>, WorkerError> {
        postcard::from_bytes(request)
            .and_then(|request: Request| request.run(self, files))
            .map_err(WorkerError::Codec)
    }
}

/// Encodes a job for [`WorkerState::handle`].
///
/// # Errors
/// The job cannot be serialized.
pub fn encode_job(job: impl Job) -> Result<Vec<u8>, WorkerError> {
    postcard::to_allocvec::<Request>(&job.into()).map_err(WorkerError::Codec)
}

/// Decodes the worker's response to a job of type `J`.
///
/// # Errors
/// The job failed, or the bytes are not its result.
pub fn decode_result<J: Job>(response: &[u8]) -> JobResult<J> {
    postcard::from_bytes(response).map_err(WorkerError::Codec)?
}

#[cfg(test)]
mod testing {
    use std::vec::IntoIter;

    use super::*;

    /// Delivers one byte at a time, so that every possible chunk boundary occurs.
    struct MemoryFiles {
        files: IntoIter<(&'static str, Vec<u8>)>,
        open: IntoIter<u8>,
    }

    impl Files for MemoryFiles {
        fn remaining(&self) -> usize {
            self.files.len()
        }

        fn next_file(&mut self) -> Option<String> {
            let (name, bytes) = self.files.next()?;
            self.open = bytes.into_iter();
            Some(name.into())
        }

        fn next_chunk(&mut self) -> Option<Vec<u8>> {
            Some(vec![self.open.next()?])
        }
    }

    impl WorkerState {
        /// Runs a job through the same encoding as in a browser.
        pub(crate) fn run<J: Job>(&mut self, job: J) -> JobResult<J> {
            self.run_with_files(job, Vec::new())
        }

        pub(crate) fn run_with_files<J: Job>(
            &mut self,
            job: J,
            files: Vec<(&'static str, Vec<u8>)>,
        ) -> JobResult<J> {
            let mut files = MemoryFiles { files: files.into_iter(), open: IntoIter::default() };
            decode_result::<J>(&self.handle(&encode_job(job)?, &mut files)?)
        }
    }
}
