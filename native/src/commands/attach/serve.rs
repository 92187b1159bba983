//! The page of the lab, and beside it one address with the newest state of the cluster.

use std::{io, sync::Arc, time::Duration};

use axum::{
    Router,
    extract::{Request, State},
    http::{Method, StatusCode},
    response::Response,
};
use slotscope_tutorial::{Lang, diagnose::paste::LiveStatus};
use tokio::{
    net::TcpListener,
    sync::watch,
    task::JoinSet,
    time::{interval, timeout},
};

use super::watch::{EVERY, Watch};
use crate::{
    commands::{
        class::connection_limits::LimitedListener,
        lab::{
            Assets,
            serve::{file, guarded, is_ours, json_of, plain},
        },
    },
    terminal::say,
};

/// Whoever waits for the next look is answered after so long in any case.
const PATIENCE: Duration = Duration::from_secs(5);

#[derive(Clone, Debug)]
struct SharedState {
    assets: Assets,
    watch: Arc<Watch>,
    /// How often the cluster was looked at, and its state at the last look.
    turn: watch::Receiver<(u64, LiveStatus)>,
}

/// Looks at the cluster and serves what is seen, forever. The terminal gets a line whenever the state changes
/// from `status`, which it has already.
pub(super) async fn serve(
    listeners: Vec<TcpListener>,
    assets: Assets,
    watch: Arc<Watch>,
    status: LiveStatus,
) -> io::Result<()> {
    let (told, turn) = watch::channel((0, status));
    let bridge = SharedState { assets, watch: Arc::clone(&watch), turn };
    let mut doors = JoinSet::new();
    for listener in listeners {
        let router = Router::new().fallback(answer).with_state(bridge.clone());
        doors
            .spawn(async move { axum::serve(LimitedListener::new(listener, false), router).await });
    }
    let mut ticks = interval(EVERY);
    loop {
        tokio::select! {
            ended = doors.join_next() => return match ended {
                Some(ended) => ended.map_err(io::Error::other)?,
                None => Ok(()),
            },
            _ = ticks.tick() => {
                watch.look();
                let (turn, before) = (told.borrow().0, told.borrow().1.state());
                let status = watch.status();
                if status.state() != before {
                    say(&status.status(Lang::En).text);
                }
                told.send_replace((turn + 1, status));
            }
        }
    }
}

async fn answer(State(mut bridge): State<SharedState>, request: Request) -> Response {
    let (method, uri, headers) = (request.method(), request.uri(), request.headers());
    guarded(if !is_ours(headers) {
        plain(StatusCode::FORBIDDEN, "This page answers to addresses of this machine only.\n")
    } else if uri.path() != "/attach.json" {
        file(&bridge.assets, method, uri.path(), headers)
    } else if *method != Method::GET {
        plain(StatusCode::METHOD_NOT_ALLOWED, "This page only shows the cluster.\n")
    } else {
        // `?since=7`: as soon as there is something newer.
        let since = uri.query().and_then(|query| query.strip_prefix("since=")?.parse().ok());
        drop(timeout(PATIENCE, bridge.turn.wait_for(|(turn, _)| Some(*turn) != since)).await);
        let (turn, status) = bridge.turn.borrow().clone();
        json_of(StatusCode::OK, &bridge.watch.told(turn, &status))
    })
}
