//! The lab's static file server, and the HTTP helpers that `class` and `attach` share with it.
//!
//! To prevent DNS rebinding, a request is served only if its `Host` header names this machine.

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
    axum::serve(listener, Router::new().fallback(handle_request).with_state(assets)).await
}

async fn handle_request(
    State(assets): State<Assets>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
) -> Response {
    with_security_headers(respond(&assets, &method, uri.path(), &headers))
}

/// Adds the cache and security headers that every response needs.
pub(crate) fn with_security_headers(mut response: Response) -> Response {
    let headers = [
        // Always revalidate. An unchanged file costs one 304 response.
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
    for (name, value) in headers {
        response.headers_mut().insert(name, HeaderValue::from_static(value));
    }
    response
}

fn respond(assets: &Assets, method: &Method, path: &str, headers: &HeaderMap) -> Response {
    if !is_loopback_host(header_value(headers, &header::HOST)) {
        return text_response(
            StatusCode::FORBIDDEN,
            "The lab answers to names of this machine only.\n",
        );
    }
    file_response(assets, method, path, headers)
}

/// The value of a header, or "" if it is missing or not ASCII.
pub(crate) fn header_value<'a>(headers: &'a HeaderMap, name: &header::HeaderName) -> &'a str {
    headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or("")
}

/// Serves a file of the page.
pub(crate) fn file_response(
    assets: &Assets,
    method: &Method,
    path: &str,
    headers: &HeaderMap,
) -> Response {
    if *method != Method::GET && *method != Method::HEAD {
        return text_response(StatusCode::METHOD_NOT_ALLOWED, "The lab only hands out files.\n");
    }
    let Some(asset) = assets.find(path, header_value(headers, &header::ACCEPT_ENCODING)) else {
        return text_response(StatusCode::NOT_FOUND, "There is no such file in the lab.\n");
    };
    let is_cached = header_value(headers, &header::IF_NONE_MATCH)
        .split(',')
        .any(|tag| tag.trim() == asset.etag);
    let mut response = Response::builder()
        .header(header::CONTENT_TYPE, asset.mime)
        .header(header::ETAG, asset.etag)
        .header(header::VARY, "accept-encoding");
    if let Some(encoding) = asset.encoding {
        response = response.header(header::CONTENT_ENCODING, encoding);
    }
    let built = if is_cached {
        response.status(StatusCode::NOT_MODIFIED).body(Body::empty())
    } else {
        response
            .header(header::CONTENT_LENGTH, asset.bytes.len())
            .body(if *method == Method::HEAD { Body::empty() } else { Body::from(asset.bytes) })
    };
    built.unwrap_or_else(|_| StatusCode::INTERNAL_SERVER_ERROR.into_response())
}

pub(crate) fn text_response(status: StatusCode, message: &'static str) -> Response {
    (status, message).into_response()
}

/// A `Host` header without its port.
fn host_name(host: &str) -> &str {
    match host.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
        Some((name, _)) => name,
        None => host.split_once(':').map_or(host, |(name, _)| name),
    }
}

/// Whether a `Host` header names this machine.
fn is_loopback_host(host: &str) -> bool {
    let name = host_name(host);
    name.eq_ignore_ascii_case("localhost")
        || name.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
}

/// Whether `Host` is `localhost` or an IP address, and `Origin`, if present, matches it. DNS rebinding needs a domain
/// name, so it fails this check.
pub(crate) fn is_trusted_request(headers: &HeaderMap) -> bool {
    let host = header_value(headers, &header::HOST);
    let name = host_name(host);
    let is_address = name.eq_ignore_ascii_case("localhost") || name.parse::<IpAddr>().is_ok();
    let is_same_origin = match headers.get(header::ORIGIN) {
        Some(_) => header_value(headers, &header::ORIGIN).strip_prefix("http://") == Some(host),
        None => true,
    };
    is_address && is_same_origin
}

/// A JSON response.
pub(crate) fn json_response(status: StatusCode, body: &Value) -> Response {
    (status, [(header::CONTENT_TYPE, "application/json")], body.to_string()).into_response()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_loopback_hosts_are_accepted() {
        for host in ["localhost:7379", "127.0.0.1", "127.0.0.1:1", "[::1]:7379", "LOCALHOST"] {
            assert!(is_loopback_host(host), "{host}");
        }
        for host in ["", "evil.example", "localhost.evil.example", "10.0.0.1:7379", "[::2]"] {
            assert!(!is_loopback_host(host), "{host}");
        }
    }

    fn headers(pairs: &[(header::HeaderName, &str)]) -> HeaderMap {
        pairs.iter().map(|(name, value)| (name.clone(), value.parse().unwrap())).collect()
    }

    #[test]
    fn responses_have_the_right_status_and_headers() {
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
