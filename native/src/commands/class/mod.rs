//! `slotscope class`: the lab on the phones of a class, led from one laptop, without accounts and
//! without the internet.
//!
//! The pages are those of `web/class/`; they hold the ordinary page in a frame and steer it. Here is what
//! stands between them: who is there (`room.rs`), what they may ask for (`rate_limit.rs`, `connection_limits.rs`), what they
//! answered (`results.rs`), and the requests (`serve.rs`). The teacher's side answers this machine alone, and
//! needs the key in its address.

pub(crate) mod connection_limits;
mod messages;
mod qr_code;
mod rate_limit;
mod results;
mod room;
mod serve;

use std::{
    io::{self, IsTerminal as _, Write as _},
    net::{IpAddr, Ipv4Addr, SocketAddr, UdpSocket},
    path::PathBuf,
    sync::Arc,
};

use anyhow::{Context as _, bail};
use clap::Args;
use serde_json::json;
use tokio::{net::TcpListener, runtime, signal};

use self::{
    room::Room,
    serve::{Class, serve},
};
use crate::{
    commands::lab::{self, Assets},
    platform,
    terminal::{print, say},
};

pub(crate) const EXAMPLES: &str = "\
Examples:
  slotscope class                         asks whether the network of this machine may join
  slotscope class --bind 192.168.1.5      lets it join, at this address of this machine
  slotscope class --bind 127.0.0.1        only this machine, to try it

Students scan the picture that is printed, or type the address and the four letters. Nothing else of
this machine can be reached, nothing leaves the room, and Ctrl-C ends it.";

/// Beside the port of `slotscope lab`: it may be open as well.
const PORT: u16 = 7380;
/// Letters that nobody mistakes for others, and that make no words.
const LETTERS: &[u8; 16] = b"BCDFGHJKLMNPRTXZ";
/// An address for documentation, which is nobody's: the way to it is the way to all. Then neighbours in the
/// networks that Linux, Windows and macOS open for others: a laptop that is the network has no way to all.
const ELSEWHERE: [[u8; 4]; 4] =
    [[192, 0, 2, 1], [10, 42, 0, 2], [192, 168, 137, 2], [192, 168, 2, 2]];
/// Forty browsers hold six connections each.
const FILES: u64 = 2000;

#[derive(Args, Clone, Debug, Default)]
pub(crate) struct ClassArgs {
    /// The address of this machine at which students reach it; 0.0.0.0 for all of them.
    #[arg(long, value_name = "ADDRESS")]
    pub bind: Option<IpAddr>,
    /// Port of this machine [default: 7380, or a free one if that is taken].
    #[arg(long)]
    pub port: Option<u16>,
    /// All students come from one address, because a router stands between them and this machine.
    #[arg(long)]
    pub behind_router: bool,
    /// Do not open the browser.
    #[arg(long)]
    pub no_open: bool,
    /// Serve the page from this folder instead of the program's own.
    #[arg(long, value_name = "DIR")]
    pub dist: Option<PathBuf>,
}

/// Serves the class until Ctrl-C.
pub(crate) fn run(args: &ClassArgs) -> anyhow::Result<()> {
    let assets = Assets::open(args.dist.as_ref())?;
    if !assets.has("class/index.html") {
        bail!("this page was built without the classroom: `cargo lab-build` builds it");
    }
    let at = match args.bind {
        Some(at) => at,
        None => asked()?,
    };
    // Where the system allows fewer, fewer students can join.
    drop(platform::raise_open_file_limit(FILES));
    let runtime = runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .context("cannot start the class")?;
    runtime.block_on(async {
        let (listeners, port) = listen(at, args.port, PORT).await?;
        let (letters, key) = secrets()?;
        let reached = if at.is_unspecified() { here().unwrap_or(at) } else { at };
        let address = format!("http://{}", SocketAddr::new(reached, port));
        let link = format!("{address}/#{letters}");
        let picture = qr_code::drawn(&link)?;
        let door = json!({ "address": address, "letters": letters, "size": picture.size(), "picture": qr_code::path(&picture) });
        let teacher = format!("http://127.0.0.1:{port}/class/teach.html#{key}");
        tell(at, &teacher, &address, &letters, &picture);
        if !args.no_open {
            lab::open_browser(&teacher);
        }
        let room = Room::new(letters, args.behind_router);
        let class = Arc::new(Class::new(assets, room, key, door, args.behind_router));
        tokio::select! {
            ended = serve(listeners, class) => ended.context("the class's server failed"),
            stopped = signal::ctrl_c() => {
                stopped.context("cannot listen for Ctrl-C")?;
                say("");
                Ok(())
            }
        }
    })
}

/// Whether others may join is for a person to say; without one, nobody else may.
fn asked() -> anyhow::Result<IpAddr> {
    let only_here = IpAddr::from(Ipv4Addr::LOCALHOST);
    let Some(here) = here() else { return Ok(only_here) };
    if !io::stdin().is_terminal() || !io::stdout().is_terminal() {
        return Ok(only_here);
    }
    print(&format!("Let everybody in the network of {here} join while this is running? [y/N] "));
    io::stdout().flush()?;
    let mut said = String::new();
    io::stdin().read_line(&mut said)?;
    let may = matches!(said.trim(), "y" | "Y" | "yes");
    Ok(if may { here } else { only_here })
}

/// This machine's address in its network. Nothing is sent: the system only says which one it would use.
fn here() -> Option<IpAddr> {
    let from = |there: [u8; 4]| {
        let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)).ok()?;
        socket.connect((Ipv4Addr::from(there), 9)).ok()?;
        let at = socket.local_addr().ok()?.ip();
        (!at.is_loopback() && !at.is_unspecified()).then_some(at)
    };
    ELSEWHERE.into_iter().find_map(from)
}

/// The door for others, and the one for this machine if that is another one: both have the same port.
pub(crate) async fn listen(
    at: IpAddr,
    asked: Option<u16>,
    usual: u16,
) -> anyhow::Result<(Vec<TcpListener>, u16)> {
    let mut doors = vec![IpAddr::from(Ipv4Addr::LOCALHOST)];
    if at.is_unspecified() {
        doors = vec![at];
    } else if !at.is_loopback() {
        doors.push(at);
    }
    let ports = asked.map_or_else(|| vec![usual, 0], |port| vec![port]);
    let mut trouble = None;
    'ports: for mut port in ports {
        let mut listeners = Vec::new();
        for door in &doors {
            match TcpListener::bind((*door, port)).await {
                Ok(listener) => {
                    port = listener.local_addr()?.port();
                    listeners.push(listener);
                }
                Err(error) => {
                    trouble = Some((*door, port, error));
                    continue 'ports;
                }
            }
        }
        return Ok((listeners, port));
    }
    let (door, port, error) = trouble.context("there is no port to listen on")?;
    let advice = match error.kind() {
        io::ErrorKind::AddrNotAvailable => "give --bind an address of this machine",
        _ => "leave out --port to get a free one",
    };
    bail!("cannot listen on port {port} of {door}: {advice} ({error})")
}

/// The letters for the students, and the key of the teacher.
fn secrets() -> anyhow::Result<(String, String)> {
    let mut bytes = [0; 20];
    getrandom::fill(&mut bytes).context("the system gives no random numbers")?;
    let (letters, key) = bytes.split_at(4);
    let letter = |byte: &u8| char::from(LETTERS[usize::from(byte % 16)]);
    let key = key.iter().map(|byte| format!("{byte:02x}")).collect();
    Ok((letters.iter().map(letter).collect(), key))
}

fn tell(at: IpAddr, teacher: &str, address: &str, letters: &str, picture: &qrcodegen::QrCode) {
    say(&format!("You:      {teacher}"));
    say(&format!("Students: {address}   letters: {letters}"));
    if at.is_loopback() {
        say("Only this machine can join. To let others join, run: slotscope class --bind ADDRESS");
    } else if io::stdout().is_terminal() {
        crate::terminal::print_raw(&qr_code::printed(picture));
    }
    say("Ctrl-C ends the class. To keep its answers, first press “Save the results” under “More”.");
}
