//! Cluster bus and replication links: connecting, framing and sending.

use std::{io, net::SocketAddr, rc::Rc, sync::Arc, time::Duration};

use slotscope_core::{
    cluster::bus,
    endpoint::Addr,
    id::LinkId,
    io::{DownReason, Input, Purpose},
};
use tokio::{
    io::AsyncReadExt as _,
    net::{self, TcpSocket, TcpStream, tcp::WriteHalf},
    task, time,
};

use super::{driver::Driver, listen, outbound::Outbound};

/// The minimum buffer space for a read. A heartbeat is about 3 KiB.
const READ_BYTES: usize = 16 << 10;
/// The upper limit of the connect timeout. Redis drops a link that is silent for half the node
/// timeout anyway.
const DIAL_MAX: Duration = Duration::from_secs(60);

/// Resolves a host name, and connects to the first address that answers.
pub(super) async fn dial_host(
    driver: Rc<Driver>,
    id: LinkId,
    host: Arc<str>,
    port: u16,
    purpose: Purpose,
    out: Rc<Outbound>,
) {
    let found = net::lookup_host((&*host, port)).await;
    match found.map(Iterator::collect::<Vec<SocketAddr>>) {
        Ok(targets) if !targets.is_empty() => connect(driver, id, &targets, purpose, out).await,
        Ok(_) | Err(_) => driver.link_down(id, DownReason::Unreachable),
    }
}

/// Resolves a host name for a sentinel.
pub(super) async fn resolve(driver: Rc<Driver>, host: Arc<str>) {
    let found = net::lookup_host((&*host, 0)).await.ok();
    let ip = found.and_then(|mut all| all.next()).map(|found| found.ip().to_canonical());
    driver.handle(Input::Resolved { host: &host, ip });
}

/// Connects, and serves the link until one side ends it.
pub(super) async fn dial(
    driver: Rc<Driver>,
    id: LinkId,
    to: Addr,
    purpose: Purpose,
    out: Rc<Outbound>,
) {
    connect(driver, id, &[SocketAddr::new(to.ip, to.port)], purpose, out).await;
}

/// Connects to the first target that answers, and serves the link.
async fn connect(
    driver: Rc<Driver>,
    id: LinkId,
    targets: &[SocketAddr],
    purpose: Purpose,
    out: Rc<Outbound>,
) {
    let timeout = driver.config(|config| match purpose {
        Purpose::Bus => Duration::from_millis(config.cluster_node_timeout_ms.max(100)),
        Purpose::Replication => Duration::from_secs(config.repl_timeout_s),
        // The node hangs up when its command's timeout is over.
        Purpose::Migration => DIAL_MAX,
        // A sentinel redials every second, and closes unresponsive links itself.
        Purpose::Watch => DIAL_MAX,
    });
    let to = targets.first().map_or(0, SocketAddr::port);
    // As in Redis, MIGRATE ignores the directive.
    let source = driver
        .config(|config| config.value("bind-source-addr"))
        .filter(|source| !source.is_empty() && purpose != Purpose::Migration);
    let connecting = async {
        driver.wait_until_reachable(to).await;
        match source {
            Some(source) => connect_from(&source, targets).await,
            None => TcpStream::connect(targets).await,
        }
    };
    let connected = time::timeout(timeout.min(DIAL_MAX), connecting).await;
    let stream = match connected {
        Err(_) => return driver.link_down(id, DownReason::Unreachable),
        Ok(Err(error)) => return driver.link_down(id, down_reason(&error)),
        Ok(Ok(stream)) => stream,
    };
    let local = match stream.local_addr() {
        // If a closed port is in the ephemeral range, the system may pick it as the source port
        // too, and TCP connects the socket to itself.
        Ok(local) if targets.contains(&local) => return driver.link_down(id, DownReason::Refused),
        Ok(local) => local.ip().to_canonical(),
        Err(error) => return driver.link_down(id, down_reason(&error)),
    };
    listen::set_socket_options(&stream, driver.config(|config| config.tcp_keepalive_s));
    driver.handle(Input::LinkUp { link: id, local });
    serve(driver, id, (stream, to), purpose, out).await;
}

/// Connects from `source`, an IP address or a name of this machine, to the first target that answers.
///
/// As in Redis, the system chooses the source address if this one cannot be used.
async fn connect_from(source: &str, targets: &[SocketAddr]) -> io::Result<TcpStream> {
    let sources: Vec<SocketAddr> =
        net::lookup_host((source, 0)).await.into_iter().flatten().collect();
    let mut last_error = io::ErrorKind::AddrNotAvailable.into();
    for target in targets {
        let mut usable = sources.iter().filter(|source| source.is_ipv4() == target.is_ipv4());
        let connected = match usable.find_map(|source| bound_socket(*source).ok()) {
            Some(socket) => socket.connect(*target).await,
            None => TcpStream::connect(target).await,
        };
        match connected {
            Ok(stream) => return Ok(stream),
            Err(error) => last_error = error,
        }
    }
    Err(last_error)
}

fn bound_socket(source: SocketAddr) -> io::Result<TcpSocket> {
    let socket = if source.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
    socket.bind(source)?;
    Ok(socket)
}

/// Serves a connected link until one side closes it. `to` is the dialled port, or 0 for an incoming
/// link.
pub(super) async fn serve(
    driver: Rc<Driver>,
    id: LinkId,
    (mut stream, to): (TcpStream, u16),
    purpose: Purpose,
    out: Rc<Outbound>,
) {
    let (mut read, write) = stream.split();
    let mut bytes = Vec::new();
    let why = loop {
        driver.wait_until_reachable(to).await;
        if let Err(error) = out.write_to(&write) {
            break down_reason(&error);
        }
        if purpose == Purpose::Migration
            && driver.node.borrow_mut().note_unsent(id, out.pending() as u64)
        {
            // Let clients run between the chunks of a migration.
            task::yield_now().await;
            driver.handle(Input::Wake);
        }
        bytes.reserve(READ_BYTES);
        tokio::select! {
            n = read.read_buf(&mut bytes) => match n {
                Ok(0) => break DownReason::Closed,
                Ok(_) => if let Err(why) = deliver(&driver, id, purpose, &mut bytes) {
                    break why;
                },
                Err(error) => break down_reason(&error),
            },
            ready = writable(&write, &out) => if let Err(error) = ready {
                break down_reason(&error);
            },
            () = out.changed() => {}
            () = driver.partition_changed() => {}
        }
        if purpose == Purpose::Replication {
            let pause = driver.take_delay();
            if !pause.is_zero() {
                time::sleep(pause).await;
            }
        }
        // Many links with full sockets must not keep the others waiting.
        task::coop::consume_budget().await;
    };
    driver.link_down(id, why);
}

/// Passes received data to the node, and keeps an incomplete frame in the buffer.
fn deliver(
    driver: &Rc<Driver>,
    id: LinkId,
    purpose: Purpose,
    bytes: &mut Vec<u8>,
) -> Result<(), DownReason> {
    match purpose {
        Purpose::Replication | Purpose::Migration | Purpose::Watch => {
            driver.handle(Input::Stream { link: id, bytes });
            bytes.clear();
        }
        Purpose::Bus => {
            let limit = driver.config(|config| config.bus_frame_limit);
            let mut offset = 0;
            // The node may hang up in the middle: the rest is ignored.
            while driver.has_link(id) {
                let rest = bytes.get(offset..).unwrap_or(&[]);
                match bus::cut(rest, limit) {
                    Ok(None) => break,
                    Ok(Some(len)) => {
                        driver.handle(Input::Frame { link: id, bytes: &rest[..len] });
                        offset += len;
                    }
                    // The node logs this.
                    Err(_) => return Err(DownReason::Garbage),
                }
            }
            bytes.drain(..offset);
        }
    }
    Ok(())
}

async fn writable(write: &WriteHalf<'_>, out: &Outbound) -> io::Result<()> {
    if out.pending() == 0 {
        return std::future::pending().await;
    }
    write.writable().await
}

fn down_reason(error: &io::Error) -> DownReason {
    match error.kind() {
        io::ErrorKind::ConnectionRefused => DownReason::Refused,
        io::ErrorKind::ConnectionReset
        | io::ErrorKind::ConnectionAborted
        | io::ErrorKind::BrokenPipe => DownReason::Reset,
        _ => DownReason::Unreachable,
    }
}
