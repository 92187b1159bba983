//! The lab's static file server, and the HTTP helpers that `class` and `attach` share with it.
//!
//! To prevent DNS rebinding, a request is served only if its `Host` header names this machine.

use std::{io, net::IpAddr};

use axum::{
    Router,
    body::Body,
    extract::State,
    http::{HeaderMap, HeaderValue, Method, StatusCode, Uri, header},
    response::{IntoResponse as _, Redirect, Response},
};
use serde_json::Value;
use slotscope_tutorial::Lang;
use tokio::net::TcpListener;

use super::assets::{Asset, Assets};

/// The content security policy of a page that any site may show in a frame.
const EMBED_POLICY: &str = "object-src 'none'; base-uri 'self'";
/// The policy of everything else. A class and an answer show pages of their own origin in a frame.
const DEFAULT_POLICY: &str = "object-src 'none'; base-uri 'self'; frame-ancestors 'self'";
/// A build's folder is named after its content, so its files never change.
const CACHE_FOREVER: &str = "max-age=31536000, immutable";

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
    with_security_headers(respond(&assets, &method, &uri, &headers))
}

/// Adds the cache and security headers that every response needs, unless it has its own.
pub(crate) fn with_security_headers(mut response: Response) -> Response {
    let headers = [
        // Always revalidate. An unchanged file costs one 304 response.
        (header::CACHE_CONTROL, "no-cache"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::REFERRER_POLICY, "no-referrer"),
        (header::CONTENT_SECURITY_POLICY, DEFAULT_POLICY),
    ];
    for (name, value) in headers {
        response.headers_mut().entry(name).or_insert(HeaderValue::from_static(value));
    }
    response
}

fn respond(assets: &Assets, method: &Method, uri: &Uri, headers: &HeaderMap) -> Response {
    if !is_loopback_host(header_value(headers, &header::HOST)) {
        return text_response(
            StatusCode::FORBIDDEN,
            "The lab answers to names of this machine only.\n",
        );
    }
    let mut response = file_response(assets, method, uri, headers);
    // Only the lab allows this. `class` and `attach` serve the same files beside private data.
    if is_embed_page(uri) {
        let policy = HeaderValue::from_static(EMBED_POLICY);
        response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, policy);
    }
    response
}

/// Whether this is `/<language>/embed/`, or the `/?embed=yes` of earlier releases.
fn is_embed_page(uri: &Uri) -> bool {
    let folder = uri.path().strip_suffix("index.html").unwrap_or(uri.path());
    if folder == "/" {
        // The page reads the first value, too.
        let mut pairs = uri.query().unwrap_or_default().split('&');
        return pairs.find_map(|pair| pair.strip_prefix("embed=")) == Some("yes");
    }
    Lang::ALL.iter().any(|lang| folder == format!("/{}/embed/", lang.id()))
}

/// The value of a header, or "" if it is missing or not ASCII.
pub(crate) fn header_value<'a>(headers: &'a HeaderMap, name: &header::HeaderName) -> &'a str {
    headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or("")
}

/// Serves the site as a file server does: a file, a folder's index, or `404.html`.
pub(crate) fn file_response(
    assets: &Assets,
    method: &Method,
    uri: &Uri,
    headers: &HeaderMap,
) -> Response {
    if *method != Method::GET && *method != Method::HEAD {
        return text_response(StatusCode::METHOD_NOT_ALLOWED, "The lab only hands out files.\n");
    }
    let accepted = header_value(headers, &header::ACCEPT_ENCODING);
    // With two slashes at its start, the redirect below would name another host.
    let name = uri.path().trim_start_matches('/');
    if let Some(asset) = assets.find(name, accepted) {
        let mut tags = header_value(headers, &header::IF_NONE_MATCH).split(',');
        let is_cached = tags.any(|tag| tag.trim() == asset.etag);
        let status = if is_cached { StatusCode::NOT_MODIFIED } else { StatusCode::OK };
        let mut response = asset_response(asset, status, method);
        if name.starts_with("build-") {
            let forever = HeaderValue::from_static(CACHE_FOREVER);
            response.headers_mut().insert(header::CACHE_CONTROL, forever);
        }
        return response;
    }
    if assets.contains(&format!("{name}/index.html")) {
        // Relative links need the slash. Not permanent: another program may use this port later.
        let query = uri.query().map(|query| format!("?{query}")).unwrap_or_default();
        return Redirect::temporary(&format!("/{name}/{query}")).into_response();
    }
    match assets.find("404.html", accepted) {
        Some(page) => asset_response(page, StatusCode::NOT_FOUND, method),
        None => text_response(StatusCode::NOT_FOUND, "There is no such file in the lab.\n"),
    }
}

fn asset_response(asset: Asset, status: StatusCode, method: &Method) -> Response {
    let mut response = Response::builder()
        .status(status)
        .header(header::CONTENT_TYPE, asset.mime)
        .header(header::ETAG, asset.etag)
        .header(header::VARY, "accept-encoding");
    if let Some(encoding) = asset.encoding {
        response = response.header(header::CONTENT_ENCODING, encoding);
    }
    let built = if status == StatusCode::NOT_MODIFIED {
        response.body(Body::empty())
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
        let page = respond(&assets, &Method::GET, &Uri::from_static("/"), &local);
        assert_eq!(page.status(), StatusCode::OK);
        assert_eq!(page.headers()[header::CONTENT_TYPE], "text/html; charset=utf-8");
        let tag = page.headers()[header::ETAG].to_str().unwrap().to_owned();
        let again = headers(&[(header::HOST, "localhost:1"), (header::IF_NONE_MATCH, &tag)]);
        assert_eq!(
            respond(&assets, &Method::GET, &Uri::from_static("/"), &again).status(),
            StatusCode::NOT_MODIFIED
        );
        let status = |method: Method, path: &str, host: &str| {
            respond(&assets, &method, &path.parse().unwrap(), &headers(&[(header::HOST, host)]))
                .status()
        };
        assert_eq!(status(Method::GET, "/x", "localhost"), StatusCode::NOT_FOUND);
        assert_eq!(status(Method::POST, "/", "localhost"), StatusCode::METHOD_NOT_ALLOWED);
        assert_eq!(status(Method::GET, "/", "evil.example"), StatusCode::FORBIDDEN);
    }

    /// The response of a lab with a small site.
    fn get(address: &str) -> Response {
        let dir = tempfile::tempdir().unwrap();
        for name in
            ["index.html", "404.html", "en/index.html", "zh/embed/index.html", "build-1/a.js"]
        {
            let path = dir.path().join(name);
            std::fs::create_dir_all(path.parent().unwrap()).unwrap();
            std::fs::write(path, name).unwrap();
        }
        let assets = Assets::Folder(dir.path().to_owned());
        let local = headers(&[(header::HOST, "localhost")]);
        with_security_headers(respond(&assets, &Method::GET, &address.parse().unwrap(), &local))
    }

    #[test]
    fn a_folder_is_redirected_to_its_index_on_this_host() {
        assert_eq!(get("/en/").status(), StatusCode::OK);
        assert_eq!(get("/en?theme=dark").headers()[header::LOCATION], "/en/?theme=dark");
        assert_eq!(get("//en").headers()[header::LOCATION], "/en/");
    }

    #[test]
    fn an_unknown_address_gets_the_not_found_page() {
        for address in ["/en/nothing/", "/zh", "/build-1/"] {
            let response = get(address);
            assert_eq!(response.status(), StatusCode::NOT_FOUND, "{address}");
            assert_eq!(response.headers()[header::CONTENT_TYPE], "text/html; charset=utf-8");
        }
    }

    #[test]
    fn only_the_files_of_a_build_are_cached_forever() {
        assert_eq!(get("/build-1/a.js").headers()[header::CACHE_CONTROL], CACHE_FOREVER);
        for address in ["/", "/en/", "/build-2/a.js"] {
            assert_eq!(get(address).headers()[header::CACHE_CONTROL], "no-cache", "{address}");
        }
    }

    #[test]
    fn only_embed_pages_can_be_framed_by_other_origins() {
        let policy = |address| get(address).headers()[header::CONTENT_SECURITY_POLICY].clone();
        for address in
            ["/zh/embed/", "/zh/embed/index.html", "/?lang=en&embed=yes", "/index.html?embed=yes"]
        {
            assert_eq!(policy(address), EMBED_POLICY, "{address}");
        }
        for address in
            ["/", "/en/?embed=yes", "/?embed=no&embed=yes", "/class/embed/", "/zh/embed/x"]
        {
            assert_eq!(policy(address), DEFAULT_POLICY, "{address}");
        }
    }
}
