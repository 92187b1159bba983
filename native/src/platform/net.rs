//! Sockets: free ports, quick refusals, and Unix sockets where the system has them.

use std::{
    io,
    net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream},
    rc::Rc,
    time::Duration,
};

use socket2::{Domain, Protocol, Socket, Type};
use tokio::net::tcp;

pub(crate) use self::system::{UnixListener, UnixStream, bind_unix};

/// A loopback connection is accepted or refused immediately.
const LOOPBACK_TIMEOUT: Duration = Duration::from_millis(500);
/// AirPlay Receiver listens on these, and is switched on in a new Mac.
const AIRPLAY_PORTS: [u16; 2] = [5000, 7000];

/// A TCP socket for this address, ready to be bound as a listener.
pub(crate) fn listener_socket(address: SocketAddr) -> io::Result<Socket> {
    let socket = Socket::new(Domain::for_address(address), Type::STREAM, Some(Protocol::TCP))?;
    // Lets a restarted node bind despite connections in `TIME_WAIT`. Windows allows that anyway,
    // and there the option would let two servers share a port.
    socket.set_reuse_address(cfg!(unix))?;
    Ok(socket)
}

/// Connects within the timeout. A closed port of this machine is refused at once.
pub(crate) fn connect(to: SocketAddr, timeout: Duration) -> io::Result<TcpStream> {
    system::connect(to, timeout)
}

/// Whether this loopback port is unused.
pub(crate) fn is_free(port: u16) -> bool {
    let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
    let can_bind = TcpListener::bind(address).is_ok();
    // On macOS and Windows the bind succeeds even if another program, such as AirPlay, listens on
    // all addresses.
    can_bind && (cfg!(target_os = "linux") || connect(address, LOOPBACK_TIMEOUT).is_err())
}

/// Whether AirPlay is the likely owner of this port.
pub(crate) fn is_airplay_port(port: u16) -> bool {
    cfg!(target_os = "macos") && AIRPLAY_PORTS.contains(&port)
}

/// The write half of a TCP or Unix socket.
pub(crate) trait Writer {
    /// Writes without blocking.
    fn try_write(&self, bytes: &[u8]) -> io::Result<usize>;

    /// Resolves when the socket is writable.
    fn writable(&self) -> impl Future<Output = io::Result<()>>;
}

impl Writer for tcp::WriteHalf<'_> {
    fn try_write(&self, bytes: &[u8]) -> io::Result<usize> {
        tcp::WriteHalf::try_write(self, bytes)
    }

    async fn writable(&self) -> io::Result<()> {
        tcp::WriteHalf::writable(self).await
    }
}

impl Writer for Rc<tcp::OwnedWriteHalf> {
    fn try_write(&self, bytes: &[u8]) -> io::Result<usize> {
        tcp::OwnedWriteHalf::try_write(self, bytes)
    }

    async fn writable(&self) -> io::Result<()> {
        tcp::OwnedWriteHalf::writable(self).await
    }
}

#[cfg(unix)]
mod system {
    use std::{fs, os::unix::fs::PermissionsExt as _};

    use tokio::net::unix::WriteHalf;
    pub(crate) use tokio::net::{UnixListener, UnixStream};

    use super::{Duration, SocketAddr, TcpStream, Writer, io};

    pub(super) fn connect(to: SocketAddr, timeout: Duration) -> io::Result<TcpStream> {
        TcpStream::connect_timeout(&to, timeout)
    }

    /// Listens at `path`. A `mode` of 0 leaves the permissions to the umask.
    pub(crate) fn bind_unix(path: &str, mode: u32) -> io::Result<UnixListener> {
        // As Redis does: the socket file of an earlier process would block the path forever.
        drop(fs::remove_file(path));
        let listener = UnixListener::bind(path)?;
        if mode != 0 {
            fs::set_permissions(path, fs::Permissions::from_mode(mode))?;
        }
        Ok(listener)
    }

    impl Writer for WriteHalf<'_> {
        fn try_write(&self, bytes: &[u8]) -> io::Result<usize> {
            WriteHalf::try_write(self, bytes)
        }

        async fn writable(&self) -> io::Result<()> {
            WriteHalf::writable(self).await
        }
    }
}

#[cfg(windows)]
mod system {
    use std::{os::windows::io::AsRawSocket as _, ptr};

    /// Stand-ins: [`bind_unix`] never returns one.
    pub(crate) use tokio::net::{TcpListener as UnixListener, TcpStream as UnixStream};
    use windows_sys::Win32::Networking::WinSock::{
        SIO_TCP_INITIAL_RTO, TCP_INITIAL_RTO_PARAMETERS, WSAIoctl,
    };

    use super::{Domain, Duration, Protocol, Socket, SocketAddr, TcpStream, Type, io};

    /// `TCP_INITIAL_RTO_UNSPECIFIED_RTT` and `TCP_INITIAL_RTO_NO_SYN_RETRANSMISSIONS`.
    const ONE_ATTEMPT: TCP_INITIAL_RTO_PARAMETERS =
        TCP_INITIAL_RTO_PARAMETERS { Rtt: u16::MAX, MaxSynRetransmissions: 0xfe };

    /// Windows repeats a refused attempt for two seconds, so a dead server would look like a frozen one.
    #[expect(unsafe_code, reason = "socket2 lacks this option")]
    pub(super) fn connect(to: SocketAddr, timeout: Duration) -> io::Result<TcpStream> {
        let socket = Socket::new(Domain::for_address(to), Type::STREAM, Some(Protocol::TCP))?;
        if to.ip().is_loopback() {
            let (parameters, mut returned) = (ONE_ATTEMPT, 0);
            let handle = usize::try_from(socket.as_raw_socket()).map_err(io::Error::other)?;
            let size = u32::try_from(size_of_val(&parameters)).map_err(io::Error::other)?;
            // SAFETY: the socket is open, and the input has the type and size that this option takes.
            // A system without the option fails the call, and is only slower.
            unsafe {
                WSAIoctl(
                    handle,
                    SIO_TCP_INITIAL_RTO,
                    (&raw const parameters).cast(),
                    size,
                    ptr::null_mut(),
                    0,
                    &raw mut returned,
                    ptr::null_mut(),
                    None,
                );
            }
        }
        socket.connect_timeout(&to.into(), timeout)?;
        Ok(socket.into())
    }

    pub(crate) fn bind_unix(_: &str, _: u32) -> io::Result<UnixListener> {
        Err(io::Error::new(
            io::ErrorKind::Unsupported,
            "Slotscope has no Unix sockets on Windows: remove the 'unixsocket' directive",
        ))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_port_with_a_listener_is_not_free() {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        assert!(!is_free(listener.local_addr().unwrap().port()));
    }
}
