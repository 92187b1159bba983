//! The requests of a class: files of the page, and a few short messages.
//!
//! Whoever wants to hear of something new asks for it, and is answered when there is something, or
//! after twenty seconds. A phone that slept, changed its network or was reloaded just asks again, and
//! nothing is kept for those who do not.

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
    room::{Refusal, Room},
};
use crate::commands::lab::{
    Assets,
    serve::{file, guarded, is_ours, json_of, plain, text},
};

/// Whoever asks for news is answered after so long, if there are none.
const PATIENCE: Duration = Duration::from_secs(20);
/// Whoever asks too often, or guesses letters, waits for so long.
const BRAKE: Duration = Duration::from_secs(1);
/// A run in a link is the longest that is sent.
const BODY_MAX: usize = 16 << 10;
/// So many students sit behind one address, where a router makes one of them.
const CLASS: u64 = 40;

/// In this header pages say who they are. No other page can make a browser send it here.
const KEY: HeaderName = HeaderName::from_static("x-key");

/// What the requests share.
#[derive(Debug)]
pub(super) struct Class {
    assets: Assets,
    room: Mutex<Room>,
    pace: Mutex<RateLimiter>,
    /// How much there was to hear of, for the students and for the teacher.
    news: watch::Sender<(u64, u64)>,
    began: Instant,
    key: String,
    door: Value,
    is_behind_one: bool,
}

impl Class {
    pub(super) fn new(
        assets: Assets,
        room: Room,
        key: String,
        door: Value,
        is_behind_one: bool,
    ) -> Self {
        let news = watch::Sender::new(room.counts());
        let (room, pace) = (Mutex::new(room), Mutex::default());
        Self { assets, room, pace, news, began: Instant::now(), key, door, is_behind_one }
    }

    fn now_ms(&self) -> u64 {
        u64::try_from(self.began.elapsed().as_millis()).unwrap_or(u64::MAX)
    }

    fn room(&self) -> MutexGuard<'_, Room> {
        self.room.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Does something in the room, and wakes those who wait for it.
    fn change<T>(&self, deed: impl FnOnce(&mut Room) -> Result<T, Refusal>) -> Result<T, Refusal> {
        let mut room = self.room();
        let done = deed(&mut room);
        let counts = room.counts();
        drop(room);
        self.news.send_if_modified(|known| std::mem::replace(known, counts) != counts);
        done
    }

    fn allows(&self, from: IpAddr) -> bool {
        let times = if self.is_behind_one { CLASS } else { 1 };
        let mut pace = self.pace.lock().unwrap_or_else(PoisonError::into_inner);
        pace.allows(from, times, self.now_ms())
    }
}

/// Serves the class, forever.
pub(super) async fn serve(listeners: Vec<TcpListener>, class: Arc<Class>) -> io::Result<()> {
    let mut doors = tokio::task::JoinSet::new();
    for listener in listeners {
        let door = LimitedListener::new(listener, class.is_behind_one);
        let router = Router::new().fallback(answer).with_state(Arc::clone(&class));
        let service = router.into_make_service_with_connect_info::<RemoteAddr>();
        doors.spawn(async move { axum::serve(door, service).await });
    }
    match doors.join_next().await {
        Some(ended) => ended.map_err(io::Error::other)?,
        None => Ok(()),
    }
}

async fn answer(
    State(class): State<Arc<Class>>,
    ConnectInfo(RemoteAddr(from)): ConnectInfo<RemoteAddr>,
    request: Request,
) -> Response {
    let (head, body) = request.into_parts();
    let response = if !is_ours(&head.headers) {
        plain(StatusCode::FORBIDDEN, "The class answers to addresses of this machine only.\n")
    } else if !class.allows(from) {
        sleep(BRAKE).await;
        plain(
            StatusCode::TOO_MANY_REQUESTS,
            "Too many requests. Wait a few seconds and try again.\n",
        )
    } else {
        match head.uri.path() {
            "/" => Redirect::temporary("/class/").into_response(),
            "/class/" => file(&class.assets, &head.method, "/class/index.html", &head.headers),
            path => match path.strip_prefix("/api/") {
                Some(what) => match call(&class, from, what, &head, body).await {
                    Ok(said) => json_of(StatusCode::OK, &said),
                    Err(refusal) => refused(refusal).await,
                },
                None => file(&class.assets, &head.method, path, &head.headers),
            },
        }
    };
    guarded(response)
}

async fn refused(refusal: Refusal) -> Response {
    if refusal == Refusal::Letters {
        sleep(BRAKE).await;
    }
    let status = match refusal {
        Refusal::Letters | Refusal::Stranger => StatusCode::FORBIDDEN,
        Refusal::Full => StatusCode::SERVICE_UNAVAILABLE,
        Refusal::Odd => StatusCode::BAD_REQUEST,
    };
    json_of(status, &json!({ "error": refusal.id() }))
}

/// One message, and what it is answered.
async fn call(
    class: &Class,
    from: IpAddr,
    what: &str,
    head: &Parts,
    body: Body,
) -> Result<Value, Refusal> {
    let key = text(&head.headers, &KEY);
    let is_teacher = from.is_loopback() && key == class.key;
    let done = |()| json!({});
    if head.method == Method::GET {
        let since = head.uri.query().and_then(|query| query.strip_prefix("since="));
        let since = since.and_then(|since| since.parse().ok()).unwrap_or(0);
        return match what {
            "now" => {
                class.change(|room| room.see(key, class.now_ms()))?;
                await_news(class, |(news, _)| *news != since).await;
                Ok(json!(class.room().told(key, class.now_ms())))
            }
            "class" if is_teacher => {
                await_news(class, |(_, events)| *events != since).await;
                Ok(json!(class.room().seen(class.now_ms())))
            }
            "door" if is_teacher => Ok(class.door.clone()),
            "results" if is_teacher => {
                let tag = head.uri.query().and_then(|query| query.strip_prefix("lang="));
                Ok(
                    json!({ "csv": class.room().results(crate::lang::Lang::of(tag.unwrap_or_default())) }),
                )
            }
            // The speaker's notes name them.
            "facts" => Ok(facts()),
            "class" | "door" | "results" => Err(Refusal::Stranger),
            _ => Err(Refusal::Odd),
        };
    }
    if head.method != Method::POST {
        return Err(Refusal::Odd);
    }
    let bytes = to_bytes(body, BODY_MAX).await.map_err(|_| Refusal::Odd)?;
    let now_ms = class.now_ms();
    match what {
        "join" => {
            let (said, key) = (read(&bytes)?, new_key()?);
            class.change(|room| room.join(&said, key.clone(), from, now_ms))?;
            Ok(json!({ "key": key }))
        }
        "answer" => class.change(|room| room.answer(key, read(&bytes)?)).map(done),
        "run" => class.change(|room| room.hand_in(key, read(&bytes)?)).map(done),
        "lead" if is_teacher => class.change(|room| room.lead(read(&bytes)?, now_ms)).map(done),
        "propose" => class.change(|room| room.propose(key, read(&bytes)?)).map(done),
        "guess" => class.change(|room| room.guess(key, &read(&bytes)?)).map(done),
        "strike" if is_teacher => {
            class.change(|room| read(&bytes).map(|said| room.strike(&said))).map(done)
        }
        "judged" if is_teacher => class.change(|room| room.judged(&read(&bytes)?)).map(done),
        "lead" | "strike" | "judged" => Err(Refusal::Stranger),
        _ => Err(Refusal::Odd),
    }
}

/// A message as its type.
fn read<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Refusal> {
    serde_json::from_slice(bytes).map_err(|_| Refusal::Odd)
}

/// What is so on which version, a line for each: by its id and the language.
fn facts() -> Value {
    let all = versions::facts().unwrap_or_default().into_iter();
    let of =
        |fact: &Fact| Value::from_iter(Lang::ALL.map(|lang| (lang.id(), fact.lines(lang.id()))));
    Value::Object(all.map(|fact| (fact.id.to_owned(), of(&fact))).collect())
}

/// Until there is something new, or it is time to say that there is not.
async fn await_news(class: &Class, is_new: impl FnMut(&(u64, u64)) -> bool) {
    let mut news = class.news.subscribe();
    drop(timeout(PATIENCE, news.wait_for(is_new)).await);
}

/// Nobody can guess another one's key, and answer for them.
fn new_key() -> Result<String, Refusal> {
    let mut bytes = [0; 12];
    getrandom::fill(&mut bytes).map_err(|_| Refusal::Full)?;
    Ok(bytes.iter().map(|byte| format!("{byte:02x}")).collect())
}
