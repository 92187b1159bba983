//! The lab's web server: files out, nothing in. `slotscope class` hands out the same files.
//!
//! Only names of this machine are served: a foreign page whose name was made to point here (DNS
//! rebinding) sends its own name as `Host` and gets nothing.

use std::{io, net::IpAddr};

use axum::{
    Router,
    body::Body,
    extract::State,
    http::{HeaderMap, HeaderValue, Method, StatusCode, Uri, header},
    response::{IntoResponse as _, Response},
};
use serde_json::Value;
use tokio::net::TcpListener;

use super::assets::Assets;

/// Serves `assets`, forever.
pub(super) async fn serve(listener: TcpListener, assets: Assets) -> io::Result<()> {
    axum::serve(listener, Router::new().fallback(answer).with_state(assets)).await
}

async fn answer(
    State(assets): State<Assets>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
) -> Response {
    guarded(respond(&assets, &method, uri.path(), &headers))
}

/// An answer with what browsers need to know of all of them.
pub(crate) fn guarded(mut response: Response) -> Response {
    let fixed = [
        // Ask again each time; an unchanged file costs one empty answer.
        (header::CACHE_CONTROL, "no-cache"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::REFERRER_POLICY, "no-referrer"),
        // Slides on this machine may show the lab in a frame.
        (
            header::CONTENT_SECURITY_POLICY,
            "object-src 'none'; base-uri 'none'; \
             frame-ancestors 'self' http://127.0.0.1:* http://localhost:*",
        ),
    ];
    for (name, value) in fixed {
        response.headers_mut().insert(name, HeaderValue::from_static(value));
    }
    response
}

fn respond(assets: &Assets, method: &Method, path: &str, headers: &HeaderMap) -> Response {
    if !is_here(text(headers, &header::HOST)) {
        return plain(StatusCode::FORBIDDEN, "The lab answers to names of this machine only.\n");
    }
    file(assets, method, path, headers)
}

/// What a header says, if it is there and says it in plain letters.
pub(crate) fn text<'a>(headers: &'a HeaderMap, name: &header::HeaderName) -> &'a str {
    headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or("")
}

/// A file of the page.
pub(crate) fn file(assets: &Assets, method: &Method, path: &str, headers: &HeaderMap) -> Response {
    if *method != Method::GET && *method != Method::HEAD {
        return plain(StatusCode::METHOD_NOT_ALLOWED, "The lab only hands out files.\n");
    }
    let Some(asset) = assets.find(path, text(headers, &header::ACCEPT_ENCODING)) else {
        return plain(StatusCode::NOT_FOUND, "There is no such file in the lab.\n");
    };
    let is_known =
        text(headers, &header::IF_NONE_MATCH).split(',').any(|tag| tag.trim() == asset.etag);
    let mut response = Response::builder()
        .header(header::CONTENT_TYPE, asset.mime)
        .header(header::ETAG, asset.etag)
        .header(header::VARY, "accept-encoding");
    if let Some(encoding) = asset.encoding {
        response = response.header(header::CONTENT_ENCODING, encoding);
    }
    let built = if is_known {
        response.status(StatusCode::NOT_MODIFIED).body(Body::empty())
    } else {
        response
            .header(header::CONTENT_LENGTH, asset.bytes.len())
            .body(if *method == Method::HEAD { Body::empty() } else { Body::from(asset.bytes) })
    };
    built.unwrap_or_else(|_| StatusCode::INTERNAL_SERVER_ERROR.into_response())
}

pub(crate) fn plain(status: StatusCode, words: &'static str) -> Response {
    (status, words).into_response()
}

/// A `Host` header without its port.
fn name_of(host: &str) -> &str {
    match host.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
        Some((name, _)) => name,
        None => host.split_once(':').map_or(host, |(name, _)| name),
    }
}

/// Whether a `Host` header names this machine.
fn is_here(host: &str) -> bool {
    let name = name_of(host);
    name.eq_ignore_ascii_case("localhost")
        || name.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
}

/// Whether the request was meant for this machine, and comes from a page of ours. A page whose name was
/// made to point here sends that name; addresses cannot be made to point elsewhere.
pub(crate) fn is_ours(headers: &HeaderMap) -> bool {
    let host = text(headers, &header::HOST);
    let name = name_of(host);
    let is_address = name.eq_ignore_ascii_case("localhost") || name.parse::<IpAddr>().is_ok();
    let is_same = match headers.get(header::ORIGIN) {
        Some(_) => text(headers, &header::ORIGIN).strip_prefix("http://") == Some(host),
        None => true,
    };
    is_address && is_same
}

/// An answer for a program.
pub(crate) fn json_of(status: StatusCode, said: &Value) -> Response {
    (status, [(header::CONTENT_TYPE, "application/json")], said.to_string()).into_response()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_names_of_this_machine() {
        for host in ["localhost:7379", "127.0.0.1", "127.0.0.1:1", "[::1]:7379", "LOCALHOST"] {
            assert!(is_here(host), "{host}");
        }
        for host in ["", "evil.example", "localhost.evil.example", "10.0.0.1:7379", "[::2]"] {
            assert!(!is_here(host), "{host}");
        }
    }

    fn headers(pairs: &[(header::HeaderName, &str)]) -> HeaderMap {
        pairs.iter().map(|(name, value)| (name.clone(), value.parse().unwrap())).collect()
    }

    #[test]
    fn files_are_answered_with_what_browsers_need() {
        let dir = tempfile::tempdir().unwrap();
        std::fs::write(dir.path().join("index.html"), "hello").unwrap();
        let assets = Assets::Folder(dir.path().to_owned());
        let local = headers(&[(header::HOST, "localhost:1")]);
        let page = respond(&assets, &Method::GET, "/", &local);
        assert_eq!(page.status(), StatusCode::OK);
        assert_eq!(page.headers()[header::CONTENT_TYPE], "text/html; charset=utf-8");
        let tag = page.headers()[header::ETAG].to_str().unwrap().to_owned();
        let again = headers(&[(header::HOST, "localhost:1"), (header::IF_NONE_MATCH, &tag)]);
        assert_eq!(respond(&assets, &Method::GET, "/", &again).status(), StatusCode::NOT_MODIFIED);
        let status = |method: Method, path: &str, host: &str| {
            respond(&assets, &method, path, &headers(&[(header::HOST, host)])).status()
        };
        assert_eq!(status(Method::GET, "/x", "localhost"), StatusCode::NOT_FOUND);
        assert_eq!(status(Method::POST, "/", "localhost"), StatusCode::METHOD_NOT_ALLOWED);
        assert_eq!(status(Method::GET, "/", "evil.example"), StatusCode::FORBIDDEN);
    }
}
