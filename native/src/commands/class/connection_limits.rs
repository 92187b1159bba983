//! Limits the connections of each address, and closes idle ones.
//!
//! Connections are the first resource that the server would run out of.

use std::{
    collections::HashMap,
    io,
    net::{IpAddr, SocketAddr},
    pin::Pin,
    sync::{Arc, Mutex, PoisonError},
    task::{Context, Poll},
    time::Duration,
};

use axum::{
    extract::connect_info::Connected,
    serve::{IncomingStream, Listener},
};
use tokio::{
    io::{AsyncRead, AsyncWrite, ReadBuf},
    net::{TcpListener, TcpStream},
    time::{Instant, Sleep, sleep},
};

/// A browser opens six connections, and a device may run several browsers.
const MAX_PER_ADDRESS: usize = 32;
/// Enough for a whole class, with a margin for other clients.
const MAX_TOTAL: usize = 900;
/// Three times the long-poll timeout.
const IDLE_TIMEOUT: Duration = Duration::from_secs(60);

type ConnectionCounts = Arc<Mutex<HashMap<IpAddr, usize>>>;

/// A listener that drops connections over the limits.
#[derive(Debug)]
pub(crate) struct LimitedListener {
    listener: TcpListener,
    counts: ConnectionCounts,
    max_per_address: usize,
}

impl LimitedListener {
    pub(crate) fn new(listener: TcpListener, is_behind_router: bool) -> Self {
        let max_per_address = if is_behind_router { MAX_TOTAL } else { MAX_PER_ADDRESS };
        Self { listener, counts: ConnectionCounts::default(), max_per_address }
    }

    /// Reserves a connection for this address, if the limits allow it.
    fn try_acquire(&self, address: IpAddr) -> Option<ConnectionPermit> {
        let mut counts = self.counts.lock().unwrap_or_else(PoisonError::into_inner);
        let (total, count) =
            (counts.values().sum::<usize>(), counts.get(&address).copied().unwrap_or(0));
        if count >= self.max_per_address || total >= MAX_TOTAL {
            return None;
        }
        counts.insert(address, count + 1);
        Some(ConnectionPermit { counts: Arc::clone(&self.counts), address })
    }
}

impl Listener for LimitedListener {
    type Io = LimitedStream;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (LimitedStream, SocketAddr) {
        loop {
            let (stream, peer) = Listener::accept(&mut self.listener).await;
            if let Some(permit) = self.try_acquire(peer.ip()) {
                // Responses are small and latency matters.
                drop(stream.set_nodelay(true));
                return (
                    LimitedStream {
                        stream,
                        idle_timer: Box::pin(sleep(IDLE_TIMEOUT)),
                        _permit: permit,
                    },
                    peer,
                );
            }
        }
    }

    fn local_addr(&self) -> io::Result<SocketAddr> {
        self.listener.local_addr()
    }
}

/// Counts as one connection until it is dropped.
#[derive(Debug)]
struct ConnectionPermit {
    counts: ConnectionCounts,
    address: IpAddr,
}

impl Drop for ConnectionPermit {
    fn drop(&mut self) {
        let mut counts = self.counts.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(count) = counts.get_mut(&self.address) {
            *count = count.saturating_sub(1);
            if *count == 0 {
                counts.remove(&self.address);
            }
        }
    }
}

/// A connection with an idle timeout.
#[derive(Debug)]
pub(crate) struct LimitedStream {
    stream: TcpStream,
    idle_timer: Pin<Box<Sleep>>,
    _permit: ConnectionPermit,
}

impl LimitedStream {
    /// Resets the timer if `poll` made progress, and fails if the timer has expired.
    fn check_idle<T>(
        &mut self,
        poll: Poll<io::Result<T>>,
        cx: &mut Context<'_>,
    ) -> Poll<io::Result<T>> {
        if poll.is_ready() {
            self.idle_timer.as_mut().reset(Instant::now() + IDLE_TIMEOUT);
            return poll;
        }
        match Future::poll(self.idle_timer.as_mut(), cx) {
            Poll::Ready(()) => Poll::Ready(Err(io::ErrorKind::TimedOut.into())),
            Poll::Pending => Poll::Pending,
        }
    }
}

impl AsyncRead for LimitedStream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let poll = Pin::new(&mut self.stream).poll_read(cx, buffer);
        self.check_idle(poll, cx)
    }
}

impl AsyncWrite for LimitedStream {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let poll = Pin::new(&mut self.stream).poll_write(cx, bytes);
        self.check_idle(poll, cx)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}

/// The IP address of a client.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RemoteAddr(pub IpAddr);

impl Connected<IncomingStream<'_, LimitedListener>> for RemoteAddr {
    fn connect_info(stream: IncomingStream<'_, LimitedListener>) -> Self {
        Self(stream.remote_addr().ip().to_canonical())
    }
}
