//! Binds listening sockets, and accepts or rejects connections.

use std::{
    io::{self, Write as _},
    net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, ToSocketAddrs as _},
    rc::Rc,
    time::Duration,
};

use anyhow::{anyhow, bail};
use slotscope_core::{
    config::Config,
    endpoint::Addr,
    io::{Input, Level, Purpose},
};
use socket2::{SockRef, TcpKeepalive};
use tokio::{
    net::{TcpListener, TcpStream},
    task, time,
};

use super::{client, driver::Driver, link};
use crate::platform::{
    error_text,
    net::{self, UnixListener},
};

/// The pause after a failed accept (most likely no file descriptors are left): the next one would
/// fail as well.
const ACCEPT_PAUSE: Duration = Duration::from_millis(100);

/// Binds `port` on each address of `bind`.
///
/// The error is the line for the log.
pub(super) fn bind(config: &Config, port: u16) -> anyhow::Result<Vec<TcpListener>> {
    let mut listeners = Vec::new();
    for named in &config.bind {
        let (name, optional) = match named.strip_prefix('-') {
            Some(name) => (name, true),
            None => (named.as_str(), false),
        };
        let bound = resolve(name, port).and_then(|address| bind_one(address, config.tcp_backlog));
        match bound {
            Ok(listener) => listeners.push(listener),
            // For example `-::1` without IPv6. A port in use is still an error.
            Err(error) if optional && error.kind() != io::ErrorKind::AddrInUse => {}
            Err(error) => {
                bail!(
                    "Could not create server TCP listening socket {name}:{port}: bind: {}",
                    error_text(&error)
                );
            }
        }
    }
    Ok(listeners)
}

fn resolve(name: &str, port: u16) -> io::Result<SocketAddr> {
    match name {
        "*" => Ok(SocketAddr::from((Ipv4Addr::UNSPECIFIED, port))),
        "::*" => Ok(SocketAddr::from((Ipv6Addr::UNSPECIFIED, port))),
        name => (name, port)
            .to_socket_addrs()?
            .next()
            .ok_or_else(|| io::ErrorKind::AddrNotAvailable.into()),
    }
}

fn bind_one(address: SocketAddr, backlog: u32) -> io::Result<TcpListener> {
    let socket = net::listener_socket(address)?;
    if address.is_ipv6() {
        socket.set_only_v6(true)?;
    }
    socket.bind(&address.into())?;
    socket.listen(i32::try_from(backlog).unwrap_or(i32::MAX))?;
    socket.set_nonblocking(true)?;
    TcpListener::from_std(socket.into())
}

/// Sets `TCP_NODELAY` and TCP keepalive.
pub(super) fn set_socket_options(stream: &TcpStream, keepalive_s: u64) {
    // These calls fail if the peer is gone, which the next read detects.
    drop(stream.set_nodelay(true));
    if keepalive_s > 0 {
        let after = Duration::from_secs(keepalive_s);
        let every = Duration::from_secs((keepalive_s / 3).max(1));
        let keepalive = TcpKeepalive::new().with_time(after).with_interval(every);
        drop(SockRef::from(stream).set_tcp_keepalive(&keepalive));
    }
}

/// Accepts clients, forever.
pub(super) async fn accept_clients(driver: Rc<Driver>, listener: TcpListener) {
    loop {
        match listener.accept().await {
            Ok((stream, peer)) => admit_client(&driver, stream, peer),
            Err(error) => back_off(&driver, &error).await,
        }
    }
}

/// Accepts nodes on the bus port, forever.
pub(super) async fn accept_bus_links(driver: Rc<Driver>, listener: TcpListener) {
    loop {
        match listener.accept().await {
            Ok((stream, peer)) => {
                let Ok(local) = stream.local_addr() else { continue };
                set_socket_options(&stream, driver.config(|config| config.tcp_keepalive_s));
                let id = driver.next_accepted_link();
                driver.add_link(id, Purpose::Bus, |out| {
                    link::serve(Rc::clone(&driver), id, (stream, 0), Purpose::Bus, out)
                });
                driver.handle(Input::LinkAccepted {
                    link: id,
                    remote: Addr { ip: peer.ip().to_canonical(), port: peer.port() },
                    local: local.ip().to_canonical(),
                });
            }
            Err(error) => back_off(&driver, &error).await,
        }
    }
}

async fn back_off(driver: &Driver, error: &io::Error) {
    driver.log(Level::Warning, &format!("Error accepting a connection: {}", error_text(error)));
    time::sleep(ACCEPT_PAUSE).await;
}

fn admit_client(driver: &Rc<Driver>, stream: TcpStream, peer: SocketAddr) {
    let refusal = driver.config(|config| refusal(config, driver.connections(), Some(peer.ip())));
    if let Some(refusal) = refusal {
        // Best effort: the client may not even read it.
        if let Ok(mut stream) = stream.into_std() {
            drop(stream.write_all(refusal.as_bytes()));
        }
        return driver.count_rejected();
    }
    set_socket_options(&stream, driver.config(|config| config.tcp_keepalive_s));
    let addr = |at: SocketAddr| Addr { ip: at.ip().to_canonical(), port: at.port() };
    let local = stream.local_addr().ok().map(addr);
    let remote = addr(peer);
    let (id, out) = driver.add_client(remote.to_string());
    driver.handle(Input::ClientUp { client: id, remote: Some(remote), local });
    task::spawn_local(client::serve(Rc::clone(driver), stream, id, out));
}

/// Binds the unix socket at `path`, replacing what an earlier process left there.
///
/// The error is the line for the log.
pub(super) fn bind_unix(path: &str, permissions: &str) -> anyhow::Result<UnixListener> {
    net::bind_unix(path, u32::from_str_radix(permissions, 8).unwrap_or(0))
        .map_err(|error| anyhow!("Failed opening Unix socket: bind: {}", error_text(&error)))
}

/// Accepts clients on the Unix socket, forever.
pub(super) async fn accept_unix_clients(driver: Rc<Driver>, listener: UnixListener) {
    loop {
        let stream = match listener.accept().await {
            Ok((stream, _)) => stream,
            Err(error) => {
                back_off(&driver, &error).await;
                continue;
            }
        };
        let refusal = driver.config(|config| refusal(config, driver.connections(), None));
        if let Some(refusal) = refusal {
            if let Ok(mut stream) = stream.into_std() {
                drop(stream.write_all(refusal.as_bytes()));
            }
            driver.count_rejected();
            continue;
        }
        let path = driver.config(|config| config.unixsocket.clone());
        let (id, out) = driver.add_client(format!("{path}:0"));
        driver.handle(Input::ClientUp { client: id, remote: None, local: None });
        task::spawn_local(client::serve_unix(Rc::clone(&driver), stream, id, out));
    }
}

/// The error reply for a client that must be rejected. `peer` is `None` for a Unix socket.
fn refusal(config: &Config, connections: usize, peer: Option<IpAddr>) -> Option<&'static str> {
    if connections >= usize::try_from(config.maxclients).unwrap_or(usize::MAX) {
        return Some(if config.cluster_enabled {
            "-ERR max number of clients + cluster connections reached\r\n"
        } else {
            "-ERR max number of clients reached\r\n"
        });
    }
    let is_local = peer.is_none_or(|peer| peer.to_canonical().is_loopback());
    let is_protected = config.protected_mode && config.requirepass.is_empty();
    (is_protected && !is_local).then_some(
        "-DENIED Redis is running in protected mode because protected mode is enabled and no \
         password is set for the default user. Only clients on this machine are served then. To \
         serve others, set a password with requirepass (from this machine: CONFIG SET requirepass \
         <password>), or turn the protection off with CONFIG SET protected-mode no if nobody else \
         can reach this port.\r\n",
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn remote_clients_need_a_password() {
        let mut config = Config::default();
        let local = IpAddr::from([127, 0, 0, 1]);
        let remote = IpAddr::from([10, 0, 0, 7]);
        assert_eq!(refusal(&config, 0, Some(local)), None);
        assert_eq!(refusal(&config, 0, "::ffff:127.0.0.1".parse().ok()), None);
        assert!(refusal(&config, 0, Some(remote)).is_some_and(|text| text.starts_with("-DENIED ")));
        config.requirepass = "secret".into();
        assert_eq!(refusal(&config, 0, Some(remote)), None);
        config.requirepass.clear();
        config.protected_mode = false;
        assert_eq!(refusal(&config, 0, Some(remote)), None);
        config.maxclients = 3;
        assert_eq!(refusal(&config, 2, Some(local)), None);
        let full = Some("-ERR max number of clients reached\r\n");
        assert_eq!(refusal(&config, 3, Some(local)), full);
        assert_eq!(refusal(&config, 3, None), full, "a unix socket is no exception");
    }

    #[tokio::test]
    async fn a_port_in_use_is_named() {
        let config = Config { bind: vec!["127.0.0.1".into(), "-::1".into()], ..Config::default() };
        let taken = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let port = taken.local_addr().unwrap().port();
        assert_eq!(
            bind(&config, port).unwrap_err().to_string(),
            format!(
                "Could not create server TCP listening socket 127.0.0.1:{port}: bind: Address \
                 already in use"
            )
        );
    }
}
