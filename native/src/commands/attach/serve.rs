//! Serves the page, and the cluster's latest state at `/attach.json`.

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

use super::watch::{ClusterWatcher, POLL_INTERVAL};
use crate::{
    commands::{
        class::connection_limits::LimitedListener,
        lab::{
            Assets,
            serve::{
                file_response, is_trusted_request, json_response, text_response,
                with_security_headers,
            },
        },
    },
    terminal::print_line,
};

/// The longest wait of a long poll.
const LONG_POLL_TIMEOUT: Duration = Duration::from_secs(5);

#[derive(Clone, Debug)]
struct SharedState {
    assets: Assets,
    watch: Arc<ClusterWatcher>,
    /// The number of polls so far, and the latest status.
    revision: watch::Receiver<(u64, LiveStatus)>,
}

/// Polls the cluster and serves the result, forever. Prints a line whenever the state changes.
/// `status` has been printed already.
pub(super) async fn serve(
    listeners: Vec<TcpListener>,
    assets: Assets,
    watch: Arc<ClusterWatcher>,
    status: LiveStatus,
) -> io::Result<()> {
    let (sender, revision) = watch::channel((0, status));
    let shared = SharedState { assets, watch: Arc::clone(&watch), revision };
    let mut servers = JoinSet::new();
    for listener in listeners {
        let router = Router::new().fallback(handle_request).with_state(shared.clone());
        servers
            .spawn(async move { axum::serve(LimitedListener::new(listener, false), router).await });
    }
    let mut ticks = interval(POLL_INTERVAL);
    loop {
        tokio::select! {
            result = servers.join_next() => return match result {
                Some(result) => result.map_err(io::Error::other)?,
                None => Ok(()),
            },
            _ = ticks.tick() => {
                watch.update();
                let (revision, before) = (sender.borrow().0, sender.borrow().1.state());
                let status = watch.status();
                if status.state() != before {
                    print_line(&status.status(Lang::En).text);
                }
                sender.send_replace((revision + 1, status));
            }
        }
    }
}

async fn handle_request(State(mut shared): State<SharedState>, request: Request) -> Response {
    let (method, uri, headers) = (request.method(), request.uri(), request.headers());
    with_security_headers(if !is_trusted_request(headers) {
        text_response(
            StatusCode::FORBIDDEN,
            "This page answers to addresses of this machine only.\n",
        )
    } else if uri.path() != "/attach.json" {
        file_response(&shared.assets, method, uri, headers)
    } else if *method != Method::GET {
        text_response(StatusCode::METHOD_NOT_ALLOWED, "This page only shows the cluster.\n")
    } else {
        // With `?since=7`, wait for a revision other than 7.
        let since = uri.query().and_then(|query| query.strip_prefix("since=")?.parse().ok());
        drop(
            timeout(
                LONG_POLL_TIMEOUT,
                shared.revision.wait_for(|(revision, _)| Some(*revision) != since),
            )
            .await,
        );
        let (revision, status) = shared.revision.borrow().clone();
        json_response(StatusCode::OK, &shared.watch.to_json(revision, &status))
    })
}
