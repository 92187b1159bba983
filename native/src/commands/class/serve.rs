//! The HTTP server of a class: static files and the JSON API.
//!
//! Pages long-poll for changes. A phone that slept, switched networks or reloaded simply polls again, so the server
//! queues nothing for clients.

use std::{
    io,
    net::IpAddr,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use axum::{
    Router,
    body::{Body, to_bytes},
    extract::{ConnectInfo, Request, State},
    http::{HeaderName, Method, StatusCode, request::Parts},
    response::{IntoResponse as _, Redirect, Response},
};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use slotscope_tutorial::{
    Lang,
    class::protocol::{
        Answer, DrillResult, Endpoint as _, Facts, Guess, HandIn, Join, JoinInfo, Joined,
        KEY_HEADER, Propose, Refusal, RemoveProposal, ResultsCsv, StudentView, TeacherUpdate,
        TeacherView,
    },
    versions::{self, Fact},
};
use tokio::{
    net::TcpListener,
    sync::watch,
    time::{Instant, sleep, timeout},
};

use super::{
    connection_limits::{LimitedListener, RemoteAddr},
    rate_limit::RateLimiter,
    state::{ClassState, Revisions},
};
use crate::commands::lab::{
    Assets,
    serve::{
        file_response, header_value, is_trusted_request, json_response, text_response,
        with_security_headers,
    },
};

/// A long poll returns after this time even if nothing has changed.
const LONG_POLL_TIMEOUT: Duration = Duration::from_secs(20);
/// Slows down clients that exceed the rate limit or guess join codes.
const PENALTY_DELAY: Duration = Duration::from_secs(1);
/// The largest request holds the link to a run.
const MAX_BODY_BYTES: usize = 16 << 10;
/// Multiplies the rate limit when the whole class shares one address.
const STUDENTS_BEHIND_ROUTER: u64 = 40;

const KEY: HeaderName = HeaderName::from_static(KEY_HEADER);

/// The state that request handlers share.
#[derive(Debug)]
pub(super) struct ClassServer {
    assets: Assets,
    state: Mutex<ClassState>,
    limiter: Mutex<RateLimiter>,
    /// Wakes long polls.
    revisions: watch::Sender<Revisions>,
    started: Instant,
    teacher_key: String,
    join_info: JoinInfo,
    is_behind_router: bool,
}

impl ClassServer {
    pub(super) fn new(
        assets: Assets,
        state: ClassState,
        teacher_key: String,
        join_info: JoinInfo,
        is_behind_router: bool,
    ) -> Self {
        let revisions = watch::Sender::new(state.revisions());
        let (state, limiter) = (Mutex::new(state), Mutex::default());
        Self {
            assets,
            state,
            limiter,
            revisions,
            started: Instant::now(),
            teacher_key,
            join_info,
            is_behind_router,
        }
    }

    fn now_ms(&self) -> u64 {
        u64::try_from(self.started.elapsed().as_millis()).unwrap_or(u64::MAX)
    }

    fn state(&self) -> MutexGuard<'_, ClassState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Changes the state, and wakes the long polls that the change concerns.
    fn modify<T>(
        &self,
        action: impl FnOnce(&mut ClassState) -> Result<T, Refusal>,
    ) -> Result<T, Refusal> {
        let mut state = self.state();
        let result = action(&mut state);
        let revisions = state.revisions();
        drop(state);
        self.revisions.send_if_modified(|known| std::mem::replace(known, revisions) != revisions);
        result
    }

    fn try_acquire(&self, peer: IpAddr) -> bool {
        let multiplier = if self.is_behind_router { STUDENTS_BEHIND_ROUTER } else { 1 };
        let mut limiter = self.limiter.lock().unwrap_or_else(PoisonError::into_inner);
        limiter.try_acquire(peer, multiplier, self.now_ms())
    }
}

/// Serves the class, forever.
pub(super) async fn serve(listeners: Vec<TcpListener>, class: Arc<ClassServer>) -> io::Result<()> {
    let mut servers = tokio::task::JoinSet::new();
    for listener in listeners {
        let listener = LimitedListener::new(listener, class.is_behind_router);
        let router = Router::new().fallback(handle_request).with_state(Arc::clone(&class));
        let service = router.into_make_service_with_connect_info::<RemoteAddr>();
        servers.spawn(async move { axum::serve(listener, service).await });
    }
    match servers.join_next().await {
        Some(result) => result.map_err(io::Error::other)?,
        None => Ok(()),
    }
}

async fn handle_request(
    State(class): State<Arc<ClassServer>>,
    ConnectInfo(RemoteAddr(peer)): ConnectInfo<RemoteAddr>,
    request: Request,
) -> Response {
    let (head, body) = request.into_parts();
    let response = if !is_trusted_request(&head.headers) {
        text_response(
            StatusCode::FORBIDDEN,
            "The class answers to addresses of this machine only.\n",
        )
    } else if !class.try_acquire(peer) {
        sleep(PENALTY_DELAY).await;
        text_response(
            StatusCode::TOO_MANY_REQUESTS,
            "Too many requests. Wait a few seconds and try again.\n",
        )
    } else {
        match head.uri.path() {
            "/" => Redirect::temporary("/class/").into_response(),
            path => match path.strip_prefix("/api/") {
                Some(endpoint) => match handle_api(&class, peer, endpoint, &head, body).await {
                    Ok(body) => json_response(StatusCode::OK, &body),
                    Err(refusal) => refusal_response(refusal).await,
                },
                None => file_response(&class.assets, &head.method, &head.uri, &head.headers),
            },
        }
    };
    with_security_headers(response)
}

async fn refusal_response(refusal: Refusal) -> Response {
    if refusal == Refusal::WrongCode {
        sleep(PENALTY_DELAY).await;
    }
    let status = match refusal {
        Refusal::WrongCode | Refusal::Unauthorized => StatusCode::FORBIDDEN,
        Refusal::Full => StatusCode::SERVICE_UNAVAILABLE,
        Refusal::BadRequest => StatusCode::BAD_REQUEST,
    };
    json_response(status, &json!(refusal))
}

/// Handles a request to `/api/<endpoint>`.
async fn handle_api(
    class: &ClassServer,
    peer: IpAddr,
    endpoint: &str,
    head: &Parts,
    body: Body,
) -> Result<Value, Refusal> {
    let key = header_value(&head.headers, &KEY);
    let is_teacher = peer.is_loopback() && key == class.teacher_key;
    let empty = |()| json!({});
    if head.method == Method::GET {
        let since = head.uri.query().and_then(|query| query.strip_prefix("since="));
        let since = since.and_then(|since| since.parse().ok()).unwrap_or(0);
        return match endpoint {
            StudentView::PATH => {
                class.modify(|state| state.mark_online(key, class.now_ms()))?;
                wait_for_change(class, |revisions| revisions.student != since).await;
                Ok(json!(class.state().student_view(key, class.now_ms())))
            }
            TeacherView::PATH if is_teacher => {
                wait_for_change(class, |revisions| revisions.teacher != since).await;
                Ok(json!(class.state().teacher_view(class.now_ms())))
            }
            JoinInfo::PATH if is_teacher => Ok(json!(class.join_info)),
            ResultsCsv::PATH if is_teacher => {
                let tag = head.uri.query().and_then(|query| query.strip_prefix("lang="));
                let csv =
                    class.state().results(crate::lang::Lang::from_tag(tag.unwrap_or_default()));
                Ok(json!(ResultsCsv { csv }))
            }
            Facts::PATH => Ok(json!(facts())),
            TeacherView::PATH | JoinInfo::PATH | ResultsCsv::PATH => Err(Refusal::Unauthorized),
            _ => Err(Refusal::BadRequest),
        };
    }
    if head.method != Method::POST {
        return Err(Refusal::BadRequest);
    }
    let bytes = to_bytes(body, MAX_BODY_BYTES).await.map_err(|_| Refusal::BadRequest)?;
    let now_ms = class.now_ms();
    match endpoint {
        Join::PATH => {
            let (request, key) = (parse_body(&bytes)?, new_key()?);
            class.modify(|state| state.join(&request, key.clone(), peer, now_ms))?;
            Ok(json!(Joined { key }))
        }
        Answer::PATH => class.modify(|state| state.answer(key, parse_body(&bytes)?)).map(empty),
        HandIn::PATH => class.modify(|state| state.hand_in(key, parse_body(&bytes)?)).map(empty),
        TeacherUpdate::PATH if is_teacher => {
            class.modify(|state| state.update(parse_body(&bytes)?, now_ms)).map(empty)
        }
        Propose::PATH => class.modify(|state| state.propose(key, parse_body(&bytes)?)).map(empty),
        Guess::PATH => class.modify(|state| state.guess(key, &parse_body(&bytes)?)).map(empty),
        RemoveProposal::PATH if is_teacher => class
            .modify(|state| parse_body(&bytes).map(|request| state.remove_proposal(&request)))
            .map(empty),
        DrillResult::PATH if is_teacher => {
            class.modify(|state| state.set_verdict(&parse_body(&bytes)?)).map(empty)
        }
        TeacherUpdate::PATH | RemoveProposal::PATH | DrillResult::PATH => {
            Err(Refusal::Unauthorized)
        }
        _ => Err(Refusal::BadRequest),
    }
}

fn parse_body<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Refusal> {
    serde_json::from_slice(bytes).map_err(|_| Refusal::BadRequest)
}

/// The version-dependent facts in every language.
fn facts() -> Facts {
    let all = versions::facts().unwrap_or_default().into_iter();
    let translations =
        |fact: &Fact| Lang::ALL.map(|lang| (lang.id().to_owned(), fact.lines(lang.id()))).into();
    Facts(all.map(|fact| (fact.id.to_owned(), translations(&fact))).collect())
}

/// Waits until `is_new` holds, or the long poll times out.
async fn wait_for_change(class: &ClassServer, is_new: impl FnMut(&Revisions) -> bool) {
    let mut revisions = class.revisions.subscribe();
    drop(timeout(LONG_POLL_TIMEOUT, revisions.wait_for(is_new)).await);
}

/// A random key, so that no student can answer for another.
fn new_key() -> Result<String, Refusal> {
    let mut bytes = [0; 12];
    getrandom::fill(&mut bytes).map_err(|_| Refusal::Full)?;
    Ok(bytes.iter().map(|byte| format!("{byte:02x}")).collect())
}
