//! Limits the connections of each address, and closes idle ones.
//!
//! A server runs out of connections long before it runs out of anything else. So one address holds a
//! few, and a connection on which nothing moves is closed.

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

/// A browser holds six; some people have two of them.
const OF_ONE: usize = 32;
/// The whole class at once, with room for strangers.
const OF_ALL: usize = 900;
/// A page that waits for news is answered every twenty seconds.
const SILENCE: Duration = Duration::from_secs(60);

type Held = Arc<Mutex<HashMap<IpAddr, usize>>>;

/// Listens, and counts.
#[derive(Debug)]
pub(crate) struct LimitedListener {
    listener: TcpListener,
    held: Held,
    of_one: usize,
}

impl LimitedListener {
    pub(crate) fn new(listener: TcpListener, is_behind_one: bool) -> Self {
        let of_one = if is_behind_one { OF_ALL } else { OF_ONE };
        Self { listener, held: Held::default(), of_one }
    }

    /// A place for one more connection of this address.
    fn place(&self, address: IpAddr) -> Option<ConnectionPermit> {
        let mut held = self.held.lock().unwrap_or_else(PoisonError::into_inner);
        let (all, has) = (held.values().sum::<usize>(), held.get(&address).copied().unwrap_or(0));
        if has >= self.of_one || all >= OF_ALL {
            return None;
        }
        held.insert(address, has + 1);
        Some(ConnectionPermit { held: Arc::clone(&self.held), address })
    }
}

impl Listener for LimitedListener {
    type Io = LimitedStream;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (LimitedStream, SocketAddr) {
        loop {
            let (stream, from) = Listener::accept(&mut self.listener).await;
            if let Some(place) = self.place(from.ip()) {
                // Answers are small, and somebody waits for each.
                drop(stream.set_nodelay(true));
                return (
                    LimitedStream { stream, silence: Box::pin(sleep(SILENCE)), _place: place },
                    from,
                );
            }
        }
    }

    fn local_addr(&self) -> io::Result<SocketAddr> {
        self.listener.local_addr()
    }
}

/// Frees its place when the connection ends.
#[derive(Debug)]
struct ConnectionPermit {
    held: Held,
    address: IpAddr,
}

impl Drop for ConnectionPermit {
    fn drop(&mut self) {
        let mut held = self.held.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(of_one) = held.get_mut(&self.address) {
            *of_one = of_one.saturating_sub(1);
            if *of_one == 0 {
                held.remove(&self.address);
            }
        }
    }
}

/// A connection that ends when nothing has moved on it for too long.
#[derive(Debug)]
pub(crate) struct LimitedStream {
    stream: TcpStream,
    silence: Pin<Box<Sleep>>,
    _place: ConnectionPermit,
}

impl LimitedStream {
    /// Whether this is the end: nothing moves now, and nothing has for too long.
    fn judge<T>(
        &mut self,
        moved: Poll<io::Result<T>>,
        cx: &mut Context<'_>,
    ) -> Poll<io::Result<T>> {
        if moved.is_ready() {
            self.silence.as_mut().reset(Instant::now() + SILENCE);
            return moved;
        }
        match Future::poll(self.silence.as_mut(), cx) {
            Poll::Ready(()) => Poll::Ready(Err(io::ErrorKind::TimedOut.into())),
            Poll::Pending => Poll::Pending,
        }
    }
}

impl AsyncRead for LimitedStream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        into: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let moved = Pin::new(&mut self.stream).poll_read(cx, into);
        self.judge(moved, cx)
    }
}

impl AsyncWrite for LimitedStream {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let moved = Pin::new(&mut self.stream).poll_write(cx, bytes);
        self.judge(moved, cx)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}

/// Where a request comes from.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RemoteAddr(pub IpAddr);

impl Connected<IncomingStream<'_, LimitedListener>> for RemoteAddr {
    fn connect_info(stream: IncomingStream<'_, LimitedListener>) -> Self {
        Self(stream.remote_addr().ip().to_canonical())
    }
}
