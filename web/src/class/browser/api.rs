//! The HTTP client for the class server.

use std::time::Duration;

use gloo_net::http::{Request, RequestBuilder};
use serde::{
    Serialize,
    de::{DeserializeOwned, IgnoredAny},
};
use slotscope_tutorial::class::protocol::{Endpoint, KEY_HEADER, StudentView, TeacherView};
use web_sys::{AbortSignal, RequestCache};
use yew::{Callback, platform::time::sleep};

use crate::{class::ApiError, platform};

/// The server answers a long poll within 20 s, so a slower request is lost.
const TIMEOUT_MS: u32 = 30_000;
/// Five attempts bridge a Wi-Fi outage of about three seconds.
const MAX_ATTEMPTS: u32 = 5;
const RETRY_DELAY: Duration = Duration::from_millis(700);
const RECONNECT_DELAY: Duration = Duration::from_millis(1500);
/// Merges a burst of answers or proposals into a few responses.
const BATCH_DELAY: Duration = Duration::from_millis(200);

/// A client that identifies itself with a student's or the teacher's key.
#[derive(Clone, Debug)]
pub struct Api {
    pub key: String,
}

/// A response that can be long-polled.
pub trait LongPoll: Endpoint + DeserializeOwned {
    fn revision(&self) -> u64;
    /// Whether many students may cause changes at the same time.
    fn is_bursty(&self) -> bool;
}

impl Api {
    /// The teacher's client. The key is the fragment of the URL.
    pub fn for_teacher() -> Self {
        Self { key: platform::fragment().trim_start_matches('#').into() }
    }

    /// Sends a GET request.
    pub async fn get<T: Endpoint + DeserializeOwned>(
        &self,
        query: &[(&str, &str)],
    ) -> Result<T, ApiError> {
        // `gloo-net` appends `&` to a query that is already in the URL, which the server does not accept.
        let request = Request::get(&format!("../api/{}", T::PATH)).query(query.iter().copied());
        fetch_json(self.configure(request).build()?).await
    }

    /// Sends a POST request once.
    pub async fn post<B: Endpoint + Serialize, T: DeserializeOwned>(
        &self,
        body: &B,
    ) -> Result<T, ApiError> {
        fetch_json(self.configure(Request::post(&format!("../api/{}", B::PATH))).json(body)?).await
    }

    /// Sends an idempotent POST request, and retries it after network errors.
    pub async fn send<B: Endpoint + Serialize>(&self, body: &B) -> Result<(), ApiError> {
        self.send_while(body, || true).await
    }

    /// Like [`Api::send`], but retries only while `is_wanted` holds.
    pub async fn send_while<B: Endpoint + Serialize>(
        &self,
        body: &B,
        is_wanted: impl Fn() -> bool,
    ) -> Result<(), ApiError> {
        for _ in (0..MAX_ATTEMPTS).take_while(|_| is_wanted()) {
            match self.post(body).await {
                Err(ApiError::Network) => sleep(RETRY_DELAY).await,
                result => return result.map(|IgnoredAny| ()),
            }
        }
        Err(ApiError::Network)
    }

    /// Long-polls and reports every result, until the server rejects the key.
    pub async fn poll<T: LongPoll>(self, on_result: Callback<Result<T, ApiError>>) {
        let mut revision = 0_u64;
        loop {
            let result = self.get::<T>(&[("since", revision.to_string().as_str())]).await;
            let delay = match &result {
                Ok(view) => {
                    revision = view.revision();
                    view.is_bursty().then_some(BATCH_DELAY)
                }
                Err(ApiError::Network) => Some(RECONNECT_DELAY),
                Err(ApiError::Refused(_)) => return on_result.emit(result),
            };
            on_result.emit(result);
            if let Some(delay) = delay {
                sleep(delay).await;
            }
        }
    }

    fn configure(&self, request: RequestBuilder) -> RequestBuilder {
        let timeout = AbortSignal::timeout_with_u32(TIMEOUT_MS);
        request
            .header(KEY_HEADER, &self.key)
            .cache(RequestCache::NoStore)
            .abort_signal(Some(&timeout))
    }
}

/// A rate-limit response is not JSON, so it becomes [`ApiError::Network`] and is retried.
async fn fetch_json<T: DeserializeOwned>(request: Request) -> Result<T, ApiError> {
    let response = request.send().await?;
    if response.ok() {
        Ok(response.json().await?)
    } else {
        Err(ApiError::Refused(response.json().await?))
    }
}

impl From<gloo_net::Error> for ApiError {
    fn from(_: gloo_net::Error) -> Self {
        Self::Network
    }
}

impl LongPoll for StudentView {
    fn revision(&self) -> u64 {
        self.revision
    }

    fn is_bursty(&self) -> bool {
        self.drill.is_some()
    }
}

impl LongPoll for TeacherView {
    fn revision(&self) -> u64 {
        self.revision
    }

    fn is_bursty(&self) -> bool {
        true
    }
}
